//! Queries for the staff's open tasks. Each returns how many tasks of one kind are open, and the
//! time of the oldest one.

use diesel::dsl::{count_star, min};
use yepiao_assembly::board::Origin;
use yepiao_assembly::course::Phase;
use yepiao_assembly::list::Purpose;

use crate::base::connection::MultiBackend;
use crate::base::prelude::*;
use crate::governance::board::board_entries;
use crate::governance::duty_tick::{DutyHolder, duty_ticks};
use crate::governance::named_list::{ListRow, StoredListState, named_lists};
use crate::owners::claim::{ClaimStatus, claims};
use crate::owners::enrolment::enrolments;
use crate::owners::message::{MessageStatus, Topic, messages};
use crate::owners::roll_import::{ImportStatus, roll_imports};
use crate::upkeep::erasure::erasures;
use crate::voting::nomination::{NominationStatus, nominations};
use crate::voting::notice::{notices, postings};
use crate::voting::objection::objections;
use crate::voting::poll::polls;
use crate::voting::poll_step::{StepAction, poll_steps};
use crate::voting::ruling::{RulingState, rulings};

/// The number of open tasks, and the time since which the oldest one has been waiting.
pub type Backlog = (i64, Option<Timestamp>);

#[derive(Clone, Copy)]
pub enum ClaimKinds {
    All,
    /// Only the claims that enrol a phone.
    Registrations,
}

diesel::allow_tables_to_appear_in_same_query!(erasures, polls);
diesel::allow_tables_to_appear_in_same_query!(rulings, polls);
diesel::allow_tables_to_appear_in_same_query!(poll_steps, polls);

/// Counts the owners' claims that are ready for review.
pub fn claim_backlog(
    conn: &mut Connection,
    community: &CommunityId,
    kinds: ClaimKinds,
) -> Result<Backlog> {
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::state.eq(ClaimStatus::Open))
        .select((count_star(), min(enrolments::created_at)));
    let is_sent = enrolments::sent_at.is_not_null();
    match kinds {
        ClaimKinds::All => rows.filter(enrolments::way.is_null().or(is_sent)).first(conn),
        ClaimKinds::Registrations => {
            rows.filter(enrolments::way.is_not_null().and(is_sent)).first(conn)
        }
    }
}

/// Counts the roll imports that are still open.
pub fn import_backlog(conn: &mut Connection, community: &CommunityId) -> Result<Backlog> {
    let rows = roll_imports::table
        .filter(roll_imports::community_id.eq(community))
        .filter(roll_imports::state.eq(ImportStatus::Open));
    rows.select((count_star(), min(roll_imports::begun_at))).first(conn)
}

/// Counts the decided claims whose personal data must be erased by `cutoff`. Also returns the
/// earliest erasure time.
pub fn expiring_claim_backlog(
    conn: &mut Connection,
    community: &CommunityId,
    cutoff: Timestamp,
) -> Result<Backlog> {
    let rows = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::erase_at.le(cutoff));
    rows.select((count_star(), min(claims::erase_at))).first(conn)
}

/// Counts the messages that have failed since `since`, except those hidden from the staff's message
/// list.
pub fn failed_message_backlog(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Backlog> {
    let rows = messages::table
        .filter(messages::community_id.eq(community))
        .filter(messages::state.eq(MessageStatus::Failed));
    let rows = rows
        .filter(messages::unlisted.eq(false))
        .filter(messages::kind.ne(Topic::HIDDEN_FROM_STAFF));
    rows.filter(messages::at.ge(since)).select((count_star(), min(messages::at))).first(conn)
}

/// Counts the unanswered objections.
pub fn objection_backlog(conn: &mut Connection, poll: &PollId) -> Result<Backlog> {
    let rows = objections::table
        .filter(objections::poll_id.eq(poll))
        .filter(objections::answered_at.is_null());
    rows.select((count_star(), min(objections::at))).first(conn)
}

/// Counts the nominations whose reviews are not complete.
pub fn nomination_backlog(conn: &mut Connection, poll: &PollId) -> Result<Backlog> {
    let rows = nominations::table
        .filter(nominations::poll_id.eq(poll))
        .filter(nominations::form_queue.is_null())
        .filter(nominations::standing.eq(NominationStatus::InReview));
    rows.select((count_star(), min(nominations::created_at))).first(conn)
}

pub fn draft_notice_backlog(conn: &mut Connection, poll: &PollId) -> Result<Backlog> {
    let rows =
        notices::table.filter(notices::poll_id.eq(poll)).filter(notices::frozen_at.is_null());
    rows.select((count_star(), min(notices::created_at))).first(conn)
}

/// Counts the frozen notices for which no posting has been recorded.
pub fn unposted_notice_backlog(conn: &mut Connection, poll: &PollId) -> Result<Backlog> {
    let rows =
        notices::table.filter(notices::poll_id.eq(poll)).filter(notices::frozen_at.is_not_null());
    let unposted_rows =
        rows.filter(notices::id.ne_all(postings::table.select(postings::notice_id)));
    unposted_rows.select((count_star(), min(notices::frozen_at))).first(conn)
}

/// Returns the ids of up to `limit` active polls of a community, oldest first. A filed poll is active
/// again while a ruling on it awaits confirmation.
pub fn active_poll_ids(
    conn: &mut Connection,
    community: &CommunityId,
    limit: i64,
) -> Result<Vec<PollId>> {
    let with_proposal =
        rulings::table.filter(rulings::state.eq(RulingState::Proposed)).select(rulings::poll_id);
    let rows = polls::table.filter(polls::community_id.eq(community)).filter(
        polls::state.ne_all([Phase::Filed, Phase::Cancelled]).or(polls::id.eq_any(with_proposal)),
    );
    let rows =
        rows.filter(polls::id.ne_all(
            erasures::table.filter(erasures::done_at.is_not_null()).select(erasures::subject),
        ));
    rows.order((polls::created_at, polls::id)).limit(limit).select(polls::id).load(conn)
}

/// A reason why a filed poll may still have tasks.
#[derive(Clone, Copy)]
pub enum Filed {
    WithRulings,
    /// It was filed at or after this time.
    Since(Timestamp),
}

/// The filed polls of this kind, except erased ones.
pub fn filed_poll_ids(
    conn: &mut Connection,
    community: &CommunityId,
    filed: Filed,
) -> Result<Vec<PollId>> {
    let rows = polls::table.select(polls::id).into_boxed::<MultiBackend>();
    let rows = match filed {
        Filed::WithRulings => {
            rows.filter(polls::id.eq_any(rulings::table.select(rulings::poll_id)))
        }
        Filed::Since(since) => {
            let filings = poll_steps::table
                .filter(poll_steps::action.eq(StepAction::File))
                .filter(poll_steps::at.ge(since));
            rows.filter(polls::id.eq_any(filings.select(poll_steps::poll_id)))
        }
    };

    let erased = erasures::table.filter(erasures::done_at.is_not_null()).select(erasures::subject);
    let rows = rows
        .filter(polls::community_id.eq(community))
        .filter(polls::state.eq(Phase::Filed))
        .filter(polls::id.ne_all(erased));
    rows.order((polls::created_at, polls::id)).load(conn)
}

/// A poll that was cancelled.
pub struct Cancellation {
    pub poll: PollId,
    pub title: String,
    pub at: Timestamp,
}

/// Lists the public polls cancelled at or after `since`, oldest first.
pub fn list_public_cancellations(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<Cancellation>> {
    let rows = polls::table
        .filter(polls::community_id.eq(community))
        .filter(polls::state.eq(Phase::Cancelled));
    let titles: Vec<(PollId, String)> = rows
        .filter(polls::public_since.is_not_null())
        .select((polls::id, polls::title))
        .load(conn)?;
    if titles.is_empty() {
        return Ok(Vec::new());
    }

    let ids: Vec<&PollId> = titles.iter().map(|(id, _)| id).collect();
    let steps = poll_steps::table
        .filter(poll_steps::poll_id.eq_any(ids))
        .filter(poll_steps::action.eq(StepAction::Cancel));
    let steps = steps.filter(poll_steps::at.ge(since)).order((poll_steps::at, poll_steps::poll_id));
    let times: Vec<(PollId, Timestamp)> =
        steps.select((poll_steps::poll_id, poll_steps::at)).load(conn)?;

    let with_title = |(poll, at): (PollId, Timestamp)| {
        let (_, title) = titles.iter().find(|(id, _)| *id == poll)?;
        Some(Cancellation { poll, title: title.clone(), at })
    };
    Ok(times.into_iter().filter_map(with_title).collect())
}

/// Returns the content, time and poll news of the board entries that staff posted at or after
/// `since`, oldest first. Entries that were taken down are excluded.
pub fn list_manual_entries(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<(String, Timestamp, Option<String>)>> {
    let rows = board_entries::table
        .filter(board_entries::community_id.eq(community))
        .filter(board_entries::posted_at.ge(since));
    let rows = rows
        .filter(board_entries::origin.eq(Origin::Typed))
        .filter(board_entries::content.is_not_null());
    let columns = (
        board_entries::content.assume_not_null(),
        board_entries::posted_at,
        board_entries::poll_news,
    );
    rows.order(board_entries::number).select(columns).load(conn)
}

/// Returns the published lists that are still open, earliest deadline first. Petitions are
/// excluded.
pub fn list_open_consultations(
    conn: &mut Connection,
    community: &CommunityId,
    now: Timestamp,
) -> Result<Vec<ListRow>> {
    let rows = named_lists::table
        .filter(named_lists::community_id.eq(community))
        .filter(named_lists::purpose.ne(Purpose::Petition))
        .filter(named_lists::state.eq(StoredListState::Published))
        .filter(named_lists::closes_at.gt(now));
    rows.order((named_lists::closes_at, named_lists::id)).load(conn)
}

/// Returns the lists that are open for late entry or closed at or after `since`. Petitions are
/// excluded.
pub fn list_consultations_past_deadline(
    conn: &mut Connection,
    community: &CommunityId,
    now: Timestamp,
    since: Timestamp,
) -> Result<Vec<ListRow>> {
    let takes_late_entry =
        named_lists::state.eq(StoredListState::Published).and(named_lists::closes_at.le(now));
    let is_just_closed =
        named_lists::state.eq(StoredListState::Closed).and(named_lists::ended_at.ge(since));
    let rows = named_lists::table
        .filter(named_lists::community_id.eq(community))
        .filter(named_lists::purpose.ne(Purpose::Petition))
        .filter(takes_late_entry.or(is_just_closed));
    rows.order((named_lists::closes_at, named_lists::id)).load(conn)
}

/// Returns the duty, subject and time of each duty that a party marked as done, newest first.
pub fn list_newest_ticks(
    conn: &mut Connection,
    community: &CommunityId,
    party: DutyHolder,
    limit: i64,
) -> Result<Vec<(String, String, Timestamp)>> {
    let rows = duty_ticks::table
        .filter(duty_ticks::community_id.eq(community))
        .filter(duty_ticks::party.eq(party));
    let rows = rows
        .order((duty_ticks::ticked_at.desc(), duty_ticks::duty, duty_ticks::subject))
        .limit(limit);
    rows.select((duty_ticks::duty, duty_ticks::subject, duty_ticks::ticked_at)).load(conn)
}

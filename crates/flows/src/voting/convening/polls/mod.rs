//! Polls (表决), from the first draft until the result is filed.
//!
//! Every state change goes through [`apply`]. Only [`Course`] decides which step is allowed, based
//! on data loaded here in the same transaction. A flow that supplies its own data (candidates, a
//! result) takes a [`LockedPoll`], and then passes the [`Action`].
//!
//! [`load_public`] returns what visitors may see. A poll is public once its roll has been
//! published, even if it is later moved back to draft or cancelled.

mod agenda;
mod announce;
mod begin;
mod cleanup;
pub(crate) mod contact;
mod corrections;
mod deadlines;
mod decisions;
mod events;
mod gaps;
mod holidays;
mod late_canvassers;
mod locked;
mod meaning;
mod offers;
mod open;
mod origin;
mod paper_only;
mod people;
mod petition;
mod place;
mod plan;
mod reasons;
mod result;
mod result_sentences;
mod roll;
mod roll_check;
mod rules;
mod scope;
pub mod signed_result;
mod staff;
mod steps;
mod strikes;
mod term_guards;
mod time;
mod titles;

use std::ops::RangeBounds;

pub(crate) use agenda::copy_agenda;
pub(crate) use announce::prepare_announcement;
pub use announce::{Meeting, announce, load_announced_package};
pub use begin::{NewItem, PollContent, create, update};
pub(crate) use begin::{add_title_suffix, copy_poll_row};
pub(crate) use contact::copy_contact;
pub use contact::{Contact, MAX_LINE_LEN, set_contact, validate_box_places};
pub(crate) use corrections::current_version_id;
pub use corrections::{has_public_corrections, load_public_corrections};
pub use deadlines::{check_candidates_public, hides_candidate_details, retention_deadlines};
pub(crate) use decisions::{ItemDecision, list_decisions, load_decisions};
pub(crate) use events::emit_event;
pub(crate) use gaps::{GAP_START, check_no_gaps};
pub(crate) use holidays::add_missing_holidays;
pub use holidays::{MissingHolidays, find_missing_holidays};
pub use locked::{LockedPoll, lock, lock_at_version};
pub(crate) use locked::{lock_as_system, lock_public};
pub use open::notice_posted_since;
pub(crate) use open::waive_notice_period;
pub(crate) use origin::{find_in_lineage, find_term_convener, link, load_origins, record_origin};
pub use paper_only::VotingMethod;
pub(crate) use petition::link_petition;
pub(crate) use place::{follow_place, move_drafts};
pub use plan::{
    AnnouncementDay, CalendarPlan, Milestone, find_nomination_end, list_milestones, plan_calendar,
};
pub(crate) use plan::{
    find_promised_nomination_day, load_planning_defaults, local_day, plan_calendar_with,
    plan_first_assembly, propose_nomination_dates, propose_voting_year, read_history,
};
pub use reasons::{WaiverReasons, explanation, refused_period};
pub(crate) use reasons::{explain_latest_end, explained_error};
pub(crate) use result::{
    build_publish_action, load_finalize_action, postpone_finalization, publish_by_ruling,
    restart_objection_period, result_code, supersede_result,
};
pub use result::{objection_deadline, publish_result};
pub use result_sentences::ResultSentences;
pub(crate) use roll::{check_items, load_original_roll};
pub use roll::{find_official_totals, load_public_roll, publish_roll};
pub(crate) use roll_check::{RollFaults, RollOutline, find_refusal, predict_roll_faults};
pub use rules::choose_variants;
pub use scope::check_in_scope;
pub(crate) use scope::{find_effective_version, load_voter_list};
pub(crate) use staff::{
    add_appointment, check_no_conflict, check_no_interest, check_not_counted,
    check_person_has_no_conflict, dismiss_from_all_polls, list_serving_tellers, list_spare_tellers,
};
pub use staff::{appoint, dismiss, list_staff};
pub(crate) use steps::{
    build_candidates_action, cancel_by_ruling, count_unanswered, needs_ruling_to_cancel,
};
pub use steps::{
    cancel, count_open_objections, go_back, list_steps, open_nomination, publish_candidates,
};
pub use strikes::{RemovedCandidate, remove_candidate_by_chair};
pub(crate) use strikes::{log_pending_removals, mark_removed_candidates, remove_candidate};
pub use time::Announcement;
pub(crate) use time::take_time;
pub(crate) use titles::find_free_title;
use yepiao_assembly::course::{
    Act, Action, Actor, Course, CourseRefusal, LegalPeriod, NoticeRecord, NoticeRecords, Override,
    PeriodDates, PeriodEvidence,
};
use yepiao_assembly::meaning::PollMeaning;
use yepiao_assembly::role::Role as Office;
use yepiao_election::log::leaf::Entry as LogEntry;
use yepiao_election::package::{
    Agenda, AgendaItem, Annex, Candidate, CommitteeItem, Part, Warning, agenda_warnings,
};
use yepiao_election::rules::RuleSet;
use yepiao_store::accounts::community;
use yepiao_store::voting::poll::{self, Poll as Row};
use yepiao_store::voting::poll_origin::{self, Origin};
use yepiao_store::voting::poll_step::{self, Step, StepAction};
use yepiao_store::voting::{published, timer};

use crate::accounts::audit::Action as Entry;
use crate::accounts::prelude::*;
use crate::accounts::two_people::TwoPeople;
use crate::accounts::{community_rules, community_search, rehearsal};
use crate::base::expiry;
use crate::voting::convening::log;
use crate::voting::convening::notice_records::CurrentNotice;

/// A poll with its parsed columns. When polls are listed, the only related data loaded is the
/// agenda, the origin and the decisions.
#[derive(Debug)]
pub struct Poll {
    pub row: Row,
    /// The poll's state machine.
    pub course: Course,
    pub rules: RuleSet,
    /// The questions. The committee election includes the published candidates and the voting
    /// method from the rule set.
    pub items: Vec<AgendaItem>,
    /// Optional structured metadata for the poll and its questions.
    pub meaning: PollMeaning,
    /// The buildings and stairwells that vote. Empty if the whole community votes.
    pub scope: Vec<Part>,
    /// The poll's general attachments. Items and options have their own.
    pub annexes: Vec<Annex>,
    /// The run-off that follows this poll.
    pub run_off: Option<agenda::RunOff>,
    /// The contact details that are shown to owners, if they have been set.
    pub contact: Option<Contact>,
    /// Candidates removed from the ballot after the announcement.
    pub removed_candidates: Vec<RemovedCandidate>,
    /// The notice for the poll's current publication. It is not loaded when polls are listed.
    pub notice: Option<CurrentNotice>,
    /// The convener, and the polls that this one follows or was copied from.
    pub origin: Origin,
    /// The decision on each question. Empty until the poll is counted.
    decisions: Vec<ItemDecision>,
    /// The positions of the items that a ruling annulled.
    annulled: Vec<usize>,
}

impl<'a> From<&'a Poll> for Entity<'a> {
    fn from(poll: &'a Poll) -> Self {
        Self::from(&poll.row.id)
    }
}

impl Poll {
    /// Whether voting has ended and envelopes can still be entered.
    pub(crate) fn awaits_envelopes(&self, ctx: &mut Context<'_>) -> Result<bool> {
        Ok(self.phase() == Phase::Closed
            && yepiao_store::voting::log::by_poll(ctx.conn, &self.row.id)?
                .is_some_and(|log| log.closed_at.is_none()))
    }

    /// Builds a poll from its row alone, without loading related data.
    pub fn from_row(mut row: Row) -> Result<Self> {
        let course: Course = column::from_json("polls.course", &row.course)?;
        gaps::remove_stored_hints(&mut row, course.phase())?;
        let items: Vec<AgendaItem> = column::from_json("polls.items", &row.items)?;

        let mut rules = community_rules::parse_rules(&row.rules)?;
        // A draft uses the latest version of its rule set. The rules become final when the roll is
        // published.
        if course.phase() == Phase::Draft
            && let Some(text) = yepiao_election::rules::update_rules(&row.rules, &rules.rules().id)
        {
            row.rules = yepiao_election::rules::widen_rules(&text);
            rules = community_rules::parse_rules(&row.rules)?;
        }

        let mut poll = Self {
            meaning: column::from_json("polls.meaning", &row.meaning)?,
            scope: Vec::new(),
            annexes: Vec::new(),
            row,
            course,
            rules,
            run_off: None,
            items,
            contact: None,
            notice: None,
            origin: Origin::default(),
            removed_candidates: Vec::new(),
            decisions: Vec::new(),
            annulled: Vec::new(),
        };
        poll.set_voting_method();
        poll.restore_candidates()?;
        Ok(poll)
    }

    /// Builds a poll from its row, loading related data from other tables.
    pub fn read(ctx: &mut Context<'_>, row: Row) -> Result<Self> {
        let contact = contact::find(ctx, &row.id)?;
        let struck = strikes::list_removed_candidates(ctx, &row.id)?;
        let mut poll = Self { contact, removed_candidates: struck, ..Self::from_row(row)? };

        poll.origin = poll_origin::get(ctx.conn, &poll.row.id)?;
        agenda::load_agenda(ctx, &mut poll)?;
        reasons::reload_notice(ctx, &mut poll)?;
        load_decisions(ctx, std::slice::from_mut(&mut poll))?;
        Ok(poll)
    }

    /// Builds polls with only the related data needed to show their titles and status in a list.
    fn read_for_list(ctx: &mut Context<'_>, rows: Vec<Row>) -> Result<Vec<Self>> {
        let mut polls = rows.into_iter().map(Self::from_row).collect::<Result<Vec<_>>>()?;
        for poll in &mut polls {
            agenda::load_agenda(ctx, poll)?;
        }
        load_origins(ctx, &mut polls)?;
        load_decisions(ctx, &mut polls)?;
        Ok(polls)
    }

    /// The posting status of the notice for the current period.
    pub fn notices(&self) -> NoticeRecords {
        self.notice.as_ref().map_or_default(CurrentNotice::to_notice_records)
    }

    /// Whether `period` is the current legal period and its notice is not yet posted in all places.
    pub fn lacks_photos(&self, period: LegalPeriod) -> bool {
        self.notice.as_ref().is_some_and(|notice| notice.lacks_photos(period))
    }

    /// The chair's latest waiver of this legal period.
    pub(crate) fn find_waiver(&self, period: LegalPeriod) -> Option<&Override> {
        self.course.overrides().iter().rfind(|waiver| waiver.period == period)
    }

    /// The end of a legal period that has begun. `None` if it cannot be computed, or its notice is
    /// not posted everywhere yet.
    pub(crate) fn period_end(&self, period: LegalPeriod) -> Option<Timestamp> {
        if self.notices().get(&period) == Some(&NoticeRecord::Incomplete) {
            return None;
        }
        let dates = self.timetable().into_iter().find(|dates| dates.period == period)?;
        dates.ends.ok().map(|(_, end)| Timestamp::from_millis(end))
    }

    /// Returns the dates of every legal period that has begun.
    pub fn timetable(&self) -> Vec<PeriodDates> {
        self.course.timetable(&self.notices(), &self.rules)
    }

    pub const fn phase(&self) -> Phase {
        self.course.phase()
    }

    /// Refuses unless the poll is in one of these phases.
    pub(crate) fn check_phase(&self, allowed: impl RangeBounds<Phase>) -> Result<()> {
        if allowed.contains(&self.phase()) { Ok(()) } else { Err(self.wrong_phase().into()) }
    }

    pub(crate) fn check_is_in(&self, phase: Phase) -> Result<()> {
        self.check_phase(phase..=phase)
    }

    pub(crate) const fn wrong_phase(&self) -> Refusal {
        Refusal::Course(CourseRefusal::WrongPhase(self.phase()))
    }

    /// Checks that slips and papers can be issued now: from the announcement until voting ends.
    pub(crate) fn check_can_issue(&self) -> Result<()> {
        self.check_phase(Phase::Announced..=Phase::Open)
    }

    /// Whether somebody could know the totals. Tellers can open the boxes as soon as voting has
    /// ended, even if they record the opening later.
    pub(crate) fn are_totals_knowable(&self) -> bool {
        self.phase() >= Phase::Closed
    }

    /// Whether the poll is final, filed or cancelled.
    pub const fn has_ended(&self) -> bool {
        matches!(self.phase(), Phase::Final | Phase::Filed | Phase::Cancelled)
    }

    /// Removes all details except the names from the published candidates. Does not save the poll.
    pub fn strip_candidate_details(&mut self) -> Result<()> {
        let strip_details = |candidate: &Candidate| Candidate {
            name: candidate.name.clone(),
            building: String::new(),
            age_band: String::new(),
            political_status: None,
            occupation: None,
            resume: String::new(),
            plans: String::new(),
            photo: None,
        };
        let published = self.election().filter(|_| self.row.candidates.is_some());
        self.set_candidates(
            published.map(|election| election.candidates.iter().map(strip_details).collect()),
        )
    }

    /// The committee election among the questions. A poll has at most one.
    pub fn election(&self) -> Option<&CommitteeItem> {
        self.items.iter().find_map(|item| match item {
            AgendaItem::Committee(item) => Some(item),
            AgendaItem::Matter(_) | AgendaItem::Choice(_) => None,
        })
    }

    /// Whether any question is a choice between several options.
    pub(crate) fn has_choice(&self) -> bool {
        self.items.iter().any(|item| matches!(item, AgendaItem::Choice(_)))
    }

    /// Warnings to review before printing. Warnings about candidates appear only after the
    /// candidates are published.
    pub fn warnings(&self) -> Vec<Warning> {
        if self.row.candidates.is_none() {
            return Vec::new();
        }
        agenda_warnings(&self.items)
    }

    /// Sets the voting method of the committee election from the rule set.
    fn set_voting_method(&mut self) {
        for item in &mut self.items {
            if let AgendaItem::Committee(item) = item {
                item.vote = self.rules.rules().candidate_vote.value;
            }
        }
    }

    /// Puts the stored candidates into the committee election.
    fn restore_candidates(&mut self) -> Result<()> {
        let stored = self.row.candidates.as_deref();
        let candidates = stored.map(|text| column::from_json("polls.candidates", text));
        self.set_candidates(candidates.transpose()?)
    }

    /// Sets or removes the published candidates.
    fn set_candidates(&mut self, candidates: Option<Vec<Candidate>>) -> Result<()> {
        let json = candidates.as_ref().map(|list| column::to_json("polls.candidates", list));
        self.row.candidates = json.transpose()?;
        let candidates = candidates.unwrap_or_default();
        for item in &mut self.items {
            if let AgendaItem::Committee(item) = item {
                item.candidates.clone_from(&candidates);
            }
        }
        Ok(())
    }

    /// Builds the package as it would be announced now. If no roll is published yet, it uses the
    /// digest of an empty text instead.
    fn draft_package(&self, community: &Community) -> Agenda {
        let mut package = Agenda {
            version: 3,
            community: community.name.clone(),
            title: self.row.title.clone(),
            text: self.row.text.clone(),
            items: self.items.clone(),
            rules: self.rules.digest(),
            roll: self.course.roll().map_or_else(|| Digest::of(b""), |roll| roll.digest),
            extent: self.scope.clone(),
            annexes: self.annexes.clone(),
            follows: self.run_off_of().cloned().map(String::from),
            paper_only: None,
            ballot: None,
            participation_visible: None,
        };
        self.state_method(&mut package);
        package
    }
}

/// Loads a poll in the caller's community.
///
/// Fails if the operation needs personal data that has been erased. A member who faces recall in
/// the poll can only view it, and a candidate cannot run it.
pub fn load(ctx: &mut Context<'_>, access: &CommunityAccess, id: &PollId) -> Result<Poll> {
    let row = poll::by_id(ctx.conn, id)?.filter(|row| row.community_id == *access.community());
    let poll = Poll::read(ctx, row.ok_or(Error::NotFound)?)?;
    if poll.has_ended() && !access.permission().applies_after_erasure() {
        expiry::check_not_erased(ctx, id)?;
    }
    term_guards::check_impartial(ctx, access, &poll)?;
    Ok(poll)
}

/// Makes the scheduler retry the poll's refused steps, because any staff action may have unblocked
/// them.
pub(crate) fn retry_refused_steps(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    Ok(timer::retry_refused(ctx.conn, id, ctx.now)?)
}

/// Loads a poll without an access check, for background jobs.
pub fn load_as_system(ctx: &mut Context<'_>, id: &PollId) -> Result<Poll> {
    let row = poll::by_id(ctx.conn, id)?.ok_or(Error::NotFound)?;
    Poll::read(ctx, row)
}

/// Loads a public poll with its community. Fails with [`Error::NotFound`] if the poll is not
/// public.
pub fn load_public(ctx: &mut Context<'_>, id: &PollId) -> Result<(Poll, Community)> {
    let row = poll::by_id(ctx.conn, id)?
        .filter(|row| row.public_since.is_some())
        .ok_or(Error::NotFound)?;
    let community = community::get(ctx.conn, &row.community_id)?;
    Ok((Poll::read(ctx, row)?, community))
}

/// Returns only the community's name and the title of a public poll. `None` if there is no such
/// public poll.
pub fn find_public_titles(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<(String, String)>> {
    let Some(row) = poll::by_id(ctx.conn, id)?.filter(|row| row.public_since.is_some()) else {
        return Ok(None);
    };
    Ok(community::by_id(ctx.conn, &row.community_id)?.map(|community| (community.name, row.title)))
}

/// Builds the package from the poll's current data. After the announcement that data is frozen, so
/// this is the announced package.
pub fn package(ctx: &mut Context<'_>, poll: &Poll) -> Result<Agenda> {
    let community = community::get(ctx.conn, &poll.row.community_id)?;
    Ok(poll.draft_package(&community))
}

/// Returns a page of a community's polls, oldest first.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: TimeCursor<'_>,
    limit: i64,
) -> Result<Vec<Poll>> {
    let rows = poll::page(ctx.conn, access.community(), false, after, limit)?;
    Poll::read_for_list(ctx, rows)
}

/// Returns a page of a community's public polls. Fails with [`Error::NotFound`] if the community
/// does not exist.
pub fn public_page(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    after: TimeCursor<'_>,
    limit: i64,
) -> Result<Vec<Poll>> {
    community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
    let rows = poll::page(ctx.conn, community, true, after, limit)?;
    let mut polls = Poll::read_for_list(ctx, rows)?;

    // The notice determines whether voting will start on time.
    for poll in polls.iter_mut().filter(|poll| poll.phase() == Phase::Announced) {
        reasons::reload_notice(ctx, poll)?;
    }
    Ok(polls)
}

/// Returns a page of the public polls of all communities, newest first.
pub fn list_all_public_polls(
    ctx: &mut Context<'_>,
    words: Option<&str>,
    cursor: TimeCursor<'_>,
    limit: i64,
) -> Result<Vec<poll::PublicPoll>> {
    let pattern = community_search::build_public_filter(ctx, words)?.search;
    Ok(poll::public_page(ctx.conn, pattern.as_ref(), cursor, limit)?)
}

/// The end of the voting as printed on a slip, in local time: `3月27日24:00`. `None` before the
/// announcement.
pub fn format_voting_end(poll: &Poll) -> Option<String> {
    let (day, minutes) =
        poll.rules.rules().calendar.value.end_at(poll.ends_at()?.as_millis()).ok()?;
    let (hour, minute) = (minutes.div_euclid(60), minutes.rem_euclid(60));
    Some(format!("{}月{}日{:02}:{:02}", day.month(), day.day(), hour, minute))
}

/// Formats the announced first day of voting: `3月17日`.
pub fn format_first_voting_day(poll: &Poll) -> Option<String> {
    let day = local_day(poll, poll.announcement()?.opens).ok()?;
    Some(format!("{}月{}日", day.month(), day.day()))
}

/// Serializes the state machine for the database.
pub(crate) fn serialize_course(course: &Course) -> Result<String> {
    Ok(column::to_jcs("polls.course", course)?)
}

/// Stores a changed poll, unless somebody else changed it since it was read.
pub(crate) fn save(ctx: &mut Context<'_>, poll: &mut LockedPoll) -> Result<()> {
    if !poll::update(ctx.conn, &poll.row)? {
        return Err(Refusal::Stale.into());
    }
    poll.row.version = poll.row.version.saturating_add(1);
    Ok(())
}

/// Moves the poll to another state, or refuses with [`Refusal::Course`]. Updates publications, the
/// public list of steps and the audit log.
pub(crate) fn apply(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    action: Action,
    reasons: WaiverReasons,
) -> Result<()> {
    let now = take_time(ctx, poll)?;
    apply_at(ctx, access, poll, action, reasons, now)
}

/// Like [`apply`], for a step that took effect earlier. The list of steps has the real time.
pub(crate) fn apply_at(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    action: Action,
    mut reasons: WaiverReasons,
    at: Timestamp,
) -> Result<()> {
    let actor = access.actor();
    // Only the chair can override a period.
    if actor == Actor::Person(Office::Chair) && rehearsal::is_rehearsal(ctx, access.community())? {
        reasons.fill_rehearsal_defaults();
    }
    if matches!(action, Action::PublishRoll { .. } | Action::Announce { .. }) {
        term_guards::check_convener(ctx, access, poll)?;
        origin::record_mark(ctx, access, poll)?;
        poll.record_local_law()?;
    }

    let act =
        Act { by: actor, at: at.as_millis(), action, override_reason: reasons.general.clone() };
    let evidence = PeriodEvidence { notices: poll.notices(), reasons: reasons.by_period.clone() };
    match poll.course.apply(&act, &evidence, &poll.rules) {
        Ok(next) => {
            // Publishing a result waives no period. Its reason explains why unanswered objections
            // did not stop it.
            let publish_reason =
                reasons.general.filter(|_| matches!(act.action, Action::PublishResult { .. }));
            let mut reason = override_reason(&poll.course, &next).or(publish_reason);
            if matches!(act.action, Action::Announce { .. })
                && let Some(renewal_reason) =
                    term_guards::check_renewal_pause(ctx, poll, reasons.renewal.as_deref())?
            {
                reason =
                    Some(reason.into_iter().chain([renewal_reason]).collect::<Vec<_>>().join("\n"));
            }

            transition(ctx, Some(&access.caller().account), poll, act.action, reason, next)
        }
        Err(refusal) => Err(reasons::step_error(poll, &act, &reasons, refusal)),
    }
}

/// Applies a scheduled state change to the poll. The actor is the system, not a user.
pub(crate) fn apply_as_system(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    action: Action,
) -> Result<()> {
    let now = take_time(ctx, poll)?;
    apply_as_system_at(ctx, poll, action, now)
}

/// Like [`apply_as_system`], for a step that took effect earlier. The audit log has the real time.
pub(crate) fn apply_as_system_at(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    action: Action,
    at: Timestamp,
) -> Result<()> {
    let act = Act { by: Actor::Schedule, at: at.as_millis(), action, override_reason: None };
    let evidence = PeriodEvidence { notices: poll.notices(), ..PeriodEvidence::default() };
    let next = poll.course.apply(&act, &evidence, &poll.rules).map_err(Refusal::Course)?;
    transition(ctx, None, poll, act.action, None, next)
}

/// Takes one of the chair's steps on the authority of a ruling.
pub(crate) fn apply_by_ruling(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    people: &TwoPeople,
    action: Action,
    reason: Option<String>,
) -> Result<()> {
    let at = take_time(ctx, poll)?;
    let by = Actor::Person(Office::Chair);
    let act = Act { by, at: at.as_millis(), action, override_reason: reason };
    let evidence = PeriodEvidence { notices: poll.notices(), ..PeriodEvidence::default() };
    let next = poll.course.apply(&act, &evidence, &poll.rules).map_err(Refusal::Course)?;

    let waiver = override_reason(&poll.course, &next);
    transition(ctx, Some(people.second().account()), poll, act.action, waiver, next)
}

/// The reasons for the periods that this step waived. If there are several, each is labelled with
/// the period's name.
fn override_reason(previous: &Course, next: &Course) -> Option<String> {
    match next.overrides().get(previous.overrides().len()..)? {
        [] => None,
        [single] => Some(single.reason.clone()),
        several => Some(
            several
                .iter()
                .map(|entry| format!("{}：{}", entry.period.names()[0], entry.reason))
                .collect::<Vec<_>>()
                .join("\n"),
        ),
    }
}

fn transition(
    ctx: &mut Context<'_>,
    account: Option<&AccountId>,
    poll: &mut LockedPoll,
    action: Action,
    override_reason: Option<String>,
    next: Course,
) -> Result<()> {
    poll.course = next;
    match action {
        Action::PublishRoll { .. } => {
            poll.row.public_since = poll.row.public_since.or(Some(ctx.now));
        }
        Action::GoBack { to, .. } => update_after_revert(ctx, poll, to)?,
        Action::Cancel { .. } => {
            published::unpublish_roll(ctx.conn, &poll.row.id)?;
            timer::delete_pending_timers(ctx.conn, &poll.row.id)?;
            cleanup::delete_voting_secrets(ctx, &poll.row.id)?;
        }
        Action::MakeFinal { .. } => cleanup::delete_voting_secrets(ctx, &poll.row.id)?,
        _ => {}
    }

    let reason = action.reason().map(str::to_owned);
    // Once the poll has opened, every state change is recorded in its log. While the log waits for
    // envelopes, `closed` waits too, so that a poll which a wrong clock has closed can reopen.
    if poll.course.opening().is_some()
        && let Some(state) = poll.phase().logged()
        && !poll.awaits_envelopes(ctx)?
    {
        log::append(ctx, &poll.row.id, LogEntry::State { state, reason: reason.clone() })?;
    }

    record_step(ctx, account, poll, StepAction::from(&action), reason, override_reason)
}

/// Moves a closed poll back to voting at the corrected time `at`.
pub(crate) fn reopen(
    ctx: &mut Context<'_>,
    account: &AccountId,
    poll: &mut LockedPoll,
    at: Timestamp,
) -> Result<()> {
    poll.course.reopen(at.as_millis());
    timer::restart(ctx.conn, &poll.row.id, timer::TimerAction::Close)?;

    let reason = "电脑的时间改回到截止以前，恢复投票".to_owned();
    record_step(ctx, Some(account), poll, StepAction::GoBack, Some(reason), None)
}

/// Saves the poll, and records the step in the poll's public list of steps and in the audit log.
fn record_step(
    ctx: &mut Context<'_>,
    account: Option<&AccountId>,
    poll: &mut LockedPoll,
    action: StepAction,
    reason: Option<String>,
    override_reason: Option<String>,
) -> Result<()> {
    let phase = poll.phase();
    let round = i64::from(poll.course.version());
    let step = Step {
        poll_id: poll.row.id.clone(),
        seq: poll.row.next_step,
        at: poll.clamp_time(ctx.now),
        account_id: account.cloned(),
        action,
        state: phase,
        round,
        reason,
        override_reason,
    };

    poll.row.next_step = poll.row.next_step.saturating_add(1);
    poll.row.state = phase;
    poll.row.course = serialize_course(&poll.course)?;
    save(ctx, poll)?;
    poll_step::add(ctx.conn, &step)?;
    events::emit_step(ctx, poll, action);
    reasons::reload_notice(ctx, poll)?;

    let details = [
        ("action", action.as_str().into()),
        ("state", phase.word().into()),
        ("round", round.into()),
    ];
    audit::record(ctx, &poll.row.community_id, account, Entry::PollMoved, &poll.row.id, &details)
}

/// Updates what is published after the poll was moved back to an earlier state.
fn update_after_revert(ctx: &mut Context<'_>, poll: &mut LockedPoll, to: Phase) -> Result<()> {
    poll.set_candidates(None)?;
    match to {
        Phase::Draft => {
            poll.row.roll_version_id = None;
            poll.row.masked_digest = None;
            Ok(published::unpublish_roll(ctx.conn, &poll.row.id)?)
        }
        // The roll is published again for its whole period.
        Phase::RollPublished => roll::republish_roll(ctx, poll),
        _ => Ok(()),
    }
}

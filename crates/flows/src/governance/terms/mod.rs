//! Changes the terms of a community's committees. The rules are in [`yepiao_assembly::term`] and
//! [`yepiao_assembly::seats`], and [`committee`](crate::accounts::committee) loads and stores a term.

mod annulments;
mod catch_up;
mod elected;
mod elections;
mod entry;
mod events;
mod hand_over;
mod next_polls;
mod proposals;
mod sales;
mod tied_seats;

pub(crate) use annulments::follow_annulment;
pub use catch_up::{catch_up, list_communities_behind};
pub use elected::{ElectedPerson, load_elected_people};
pub(crate) use elections::apply_final_polls;
pub(crate) use elections::apply_tie_draw;
pub use entry::{NewMember, NewTerm, add_member, create_term, update_member, update_term};
pub use events::{record_event, withdraw_event};
pub use hand_over::{
    HandOverParties, list_annulled, list_former_communities, list_own_hand_overs,
    load_hand_over_parties,
};
pub use next_polls::{CommitteePollRequest, Recall, create_poll_draft};
pub use proposals::{
    OpenProposal, Submission, confirm_proposal, find_term_for_proposals, list_open_proposals,
    reject_proposal,
};
pub(crate) use sales::{compare_with_roll, list_contradicted_sales};
pub(crate) use tied_seats::{release_abandoned_seats, reserve_tied_seats};
use yepiao_assembly::board::{EntryKind, Origin};
use yepiao_assembly::notice::Window;
use yepiao_assembly::plan::Planner;
use yepiao_election::rules::{DayUnit, Period};
use yepiao_store::accounts::community;
use yepiao_store::governance::board::find_correction;

use crate::accounts::committee::load_law_and_today;
use crate::accounts::community_rules;
use crate::base::prelude::*;
use crate::governance::board::{self, NewEntry};

/// A notice about the committee.
#[derive(Default)]
struct Announcement {
    title_and_text: (String, String),
    /// The number of days on display, if not the legal period for a notice about the members.
    days: Option<u16>,
    /// The id of the earlier notice that this one corrects.
    corrects: Option<BoardEntryId>,
}

/// Posts a notice on the community's board, and returns its id. `actor` is the account that caused
/// it.
fn post_announcement(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    actor: Option<&AccountId>,
    announcement: Announcement,
) -> Result<BoardEntryId> {
    let Announcement { title_and_text: (title, text), days, corrects } = announcement;
    let (law, today) = load_law_and_today(ctx, community_id)?;
    let days = days.unwrap_or(law.members_notice_days.value);
    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    let rules =
        community_rules::parse_rules(&community_rules::rules_for_region(ctx, &community.rules)?)?;

    // As with a poll's periods, the display period cannot end on a non-working day (民法典 203).
    let until =
        Planner::new(rules.rules()).last_day(today, Period { count: days, unit: DayUnit::Days });
    let until = until.or_internal("a day beyond the calendar")?;

    // An entry can be corrected only once, and staff may already have corrected this one manually.
    let corrects = match corrects {
        Some(id) => find_correction(ctx.conn, &id)?.is_none().then_some(id),
        None => None,
    };

    let period = Some(Window { from: today, until });
    let link = Some("committee".to_owned());
    let entry = NewEntry {
        origin: Origin::Term,
        period,
        link,
        corrects,
        ..NewEntry::new(EntryKind::Committee, title, text)
    };
    Ok(board::post_entry(ctx, community_id, actor, entry)?.row.id)
}

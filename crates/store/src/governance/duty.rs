//! Loads the facts used to compute legal duties. Most queries cover many communities at once.

use diesel::dsl::{max, min};
use yepiao_assembly::board::EntryKind;
use yepiao_assembly::course::Phase;

use crate::StoredDate;
use crate::accounts::company_staff::company_staff;
use crate::base::file::{OwnerKind, files};
use crate::base::prelude::*;
use crate::governance::board::{BoardEntryRow, board_entries};
use crate::governance::meeting::{MeetingState, meetings};
use crate::governance::named_list::{ListRow, StoredListState, named_lists};
use crate::voting::count::results;
use crate::voting::poll::polls;
use crate::voting::poll_origin::poll_origins;

const ABOUT_COMPANY: &str = r#"%"subject":"property_company"%"#;
const ABOUT_RULES: [&str; 2] =
    [r#"%"subject":"rules_of_procedure"%"#, r#"%"subject":"management_rules"%"#];

/// A poll without its rules and state machine.
#[derive(Queryable, Selectable)]
#[diesel(table_name = polls)]
pub struct PollItemsRow {
    pub community_id: CommunityId,
    pub id: PollId,
    pub state: Phase,
    pub public_since: Option<Timestamp>,
    /// The questions, as JSON.
    pub items: String,
    /// Structured data about the purpose of the questions, as JSON.
    pub meaning: String,
}

/// A meeting without its minutes.
#[derive(Queryable, Selectable)]
#[diesel(table_name = meetings)]
pub struct MeetingPlanRow {
    pub community_id: CommunityId,
    pub id: MeetingId,
    pub state: MeetingState,
    pub day: StoredDate,
    /// Time, place and agenda, as JSON.
    pub plan: String,
}

/// The polls that are not cancelled, oldest first. A filed poll is left out if it was created
/// before `filed_since`, unless it is about the property company.
pub fn list_polls(
    conn: &mut Connection,
    communities: &[&CommunityId],
    filed_since: Timestamp,
) -> Result<Vec<PollItemsRow>> {
    let rows = polls::table
        .filter(polls::community_id.eq_any(communities))
        .filter(polls::state.ne(Phase::Cancelled))
        .filter(
            polls::state
                .ne(Phase::Filed)
                .or(polls::created_at.ge(filed_since))
                .or(polls::items.like(ABOUT_COMPANY)),
        );

    let mut rows: Vec<PollItemsRow> = rows.select(PollItemsRow::as_select()).load(conn)?;
    rows.sort_by(|one, other| one.id.cmp(&other.id));
    Ok(rows)
}

/// Returns the finalised polls that include a question about the community's rules.
pub fn list_polls_on_rules(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Vec<PollItemsRow>> {
    let [procedure, management] = ABOUT_RULES;
    let rows = polls::table
        .filter(polls::community_id.eq(community))
        .filter(polls::state.eq_any([Phase::Final, Phase::Filed]))
        .filter(polls::items.like(procedure).or(polls::items.like(management)));
    rows.select(PollItemsRow::as_select()).load(conn)
}

/// The ids of the petitions that are answered by a poll which is neither a draft nor cancelled.
pub fn list_answered_petitions(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Vec<Option<NamedListId>>> {
    let rows = polls::table
        .inner_join(poll_origins::table.on(poll_origins::poll_id.eq(polls::id)))
        .filter(polls::community_id.eq(community))
        .filter(polls::state.ne_all([Phase::Draft, Phase::Cancelled]));
    rows.select(poll_origins::petition_id).load(conn)
}

/// Returns the id, count time and certificate of each given poll that has been counted.
pub fn list_certificates(
    conn: &mut Connection,
    polls: &[&PollId],
) -> Result<Vec<(PollId, Timestamp, String)>> {
    let rows = results::table.filter(results::poll_id.eq_any(polls));
    rows.select((results::poll_id, results::counted_at, results::certificate)).load(conn)
}

/// Returns the given document folders that contain at least one file.
pub fn list_filled_folders(conn: &mut Connection, folders: &[&str]) -> Result<Vec<String>> {
    let rows = files::table
        .filter(files::owner_kind.eq(OwnerKind::PaperSheet))
        .filter(files::owner_id.eq_any(folders));
    rows.select(files::owner_id).load(conn)
}

/// The owners of the files in joint folders, such as `POLL/minutes,summary`, for the polls whose ids
/// lie in this range.
pub fn list_joint_folders(conn: &mut Connection, first: &str, last: &str) -> Result<Vec<String>> {
    let rows = files::table
        .filter(files::owner_kind.eq(OwnerKind::PaperSheet))
        .filter(files::owner_id.between(first, format!("{last}z")))
        .filter(files::owner_id.like("%/%,%"));
    rows.select(files::owner_id).distinct().order(files::owner_id).load(conn)
}

/// The published and the closed recorded votes about the property company or the community's rules.
pub fn list_recorded_votes(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<ListRow>> {
    let [procedure, management] = ABOUT_RULES;
    let content = named_lists::content;
    let rows = named_lists::table
        .filter(named_lists::community_id.eq_any(communities))
        .filter(named_lists::state.eq_any([StoredListState::Published, StoredListState::Closed]))
        .filter(
            content.like(ABOUT_COMPANY).or(content.like(procedure)).or(content.like(management)),
        );
    rows.load(conn)
}

pub fn list_meetings(
    conn: &mut Connection,
    communities: &[&CommunityId],
    terms: &[&TermId],
) -> Result<Vec<MeetingPlanRow>> {
    let rows = meetings::table
        .filter(meetings::community_id.eq_any(communities))
        .filter(meetings::term_id.eq_any(terms));
    rows.select(MeetingPlanRow::as_select()).load(conn)
}

/// Returns the board entries about service contracts, financial accounts and the maintenance fund,
/// with their JSON content.
pub fn list_entries(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<(BoardEntryRow, Option<String>)>> {
    let kinds = [EntryKind::ServiceContract, EntryKind::Accounts, EntryKind::Fund];
    let rows = board_entries::table
        .filter(board_entries::community_id.eq_any(communities))
        .filter(board_entries::kind.eq_any(kinds));
    rows.select((BoardEntryRow::as_select(), board_entries::content)).load(conn)
}

/// When each community last posted its rules on the board.
pub fn list_rules_postings(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<(CommunityId, Option<Timestamp>)>> {
    let rows = board_entries::table
        .filter(board_entries::community_id.eq_any(communities))
        .filter(board_entries::kind.eq(EntryKind::Rules))
        .group_by(board_entries::community_id);
    rows.select((board_entries::community_id, max(board_entries::posted_at))).load(conn)
}

/// Returns when each community's earliest property company account was added.
pub fn list_company_admissions(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<(CommunityId, Option<Timestamp>)>> {
    let rows = company_staff::table
        .filter(company_staff::community_id.eq_any(communities))
        .group_by(company_staff::community_id);
    rows.select((company_staff::community_id, min(company_staff::granted_at))).load(conn)
}

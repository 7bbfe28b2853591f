//! A community's issues (议事厅), and the objections to its named lists.

use std::cmp::Reverse;

use diesel::IntoSql as _;
use diesel::dsl::{count_star, max, min};
use diesel::sql_types::Bool;

use crate::base::file::{OwnerKind, files};
use crate::base::prelude::*;
use crate::upkeep::task::Backlog;
use crate::{StoredDate, load_where_in, plus_one};

/// Matches the `handling` of an issue with a reply that awaits approval. A reply's text cannot
/// match, because its quotation marks are escaped.
const HELD_PATTERN: &str = "%\"held\":%";

column_enum! {
    pub enum IssueState {
        /// Waiting to be accepted (等待受理). The staff have not written a summary yet.
        New,
        /// In progress (办理中). The issue has a summary and a responsible party.
        Open,
        /// Closed (已办结). For an objection to a list, this means answered (已答复).
        Closed,
    }
}

column_enum! {
    /// The party that is responsible for an issue.
    pub enum Party {
        /// The local branch of the Communist Party (党支部).
        #[allow(clippy::enum_variant_names, reason = "this party is the Communist Party")]
        PartyBranch,
        /// The residents' committee (居委会).
        ResidentsCommittee,
        /// The owners' committee (业委会).
        OwnersCommittee,
        /// The property company (物业).
        PropertyCompany,
    }
}

table! {
    #[derive(Debug)]
    pub struct Issue in issues (id) {
        /// UUIDv7.
        pub id: IssueId,
        pub community_id: CommunityId,
        /// The id of the named list, if the issue is an objection to one.
        pub list_id: Option<NamedListId>,
        /// The issue's number. Each community counts from 1, in order of arrival.
        pub number: i64,
        /// Row version, incremented on every update by staff and every addition.
        pub version: i64,
        /// When the issue was submitted.
        pub at: Timestamp,
        /// The reporter's masked name, such as `王**`.
        pub masked_name: String,
        /// The reporter's name, room and contact, and any replies that await approval, as encrypted
        /// JSON.
        pub person: String,
        /// The reporter's text, encrypted.
        pub text: String,
        /// SHA-256 of the secret that lets the reporter add photos, hexadecimal.
        pub secret_digest: String,
        pub state: IssueState,
        pub party: Option<Party>,
        /// The deadline for the answer.
        pub due: StoredDate,
        /// A summary that can be published.
        pub summary: Option<String>,
        /// The replies, the links and the details that the reporter shares with the property
        /// company, as JSON.
        pub handling: String,
        /// When `person`, `text` and the photos will be erased. `None` after the erasure.
        pub erase_at: Option<Timestamp>,
    }
}

/// Selects which of a community's issues a query reads.
#[derive(Debug, Clone, Copy)]
pub enum IssueScope<'s> {
    /// Issues and objections to lists.
    All,
    /// Issues, without objections to lists.
    Community,
    /// The objections to this list.
    List(&'s NamedListId),
    /// The issues that are assigned to this party.
    Party(Party),
}

diesel::allow_tables_to_appear_in_same_query!(issues, files);

/// The number for a new issue. The community must be locked.
pub fn next_number(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let last_number: Option<i64> = issues::table
        .filter(issues::community_id.eq(community))
        .select(max(issues::number))
        .first(conn)?;
    Ok(last_number
        .unwrap_or(0)
        .max(super::number_floor::last_issue(conn, community)?)
        .saturating_add(1))
}

pub fn add(conn: &mut Connection, issue: &Issue) -> Result<()> {
    diesel::insert_into(issues::table).values(issue).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &IssueId,
) -> Result<Option<Issue>> {
    let row = issues::table.find(id).filter(issues::community_id.eq(community));
    row.first_optional(conn)
}

pub fn list_by_ids(conn: &mut Connection, ids: &[&IssueId]) -> Result<Vec<Issue>> {
    load_where_in!(conn, issues::table, issues::id, ids)
}

pub fn by_number(
    conn: &mut Connection,
    community: &CommunityId,
    number: i64,
) -> Result<Option<Issue>> {
    let row =
        issues::table.filter(issues::community_id.eq(community)).filter(issues::number.eq(number));
    row.first_optional(conn)
}

/// Up to `limit` issues in one of these states with a number below `before`, newest first. With
/// `adds_held`, an issue is listed in any state if a reply to it awaits approval.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    scope: IssueScope<'_>,
    states: &[IssueState],
    adds_held: bool,
    before: i64,
    limit: i64,
) -> Result<Vec<Issue>> {
    let states: Vec<&str> = states.iter().map(|state| state.as_str()).collect();
    let is_held = adds_held.into_sql::<Bool>().and(issues::handling.like(HELD_PATTERN));
    let rows = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::state.eq_any(states).or(is_held))
        .filter(issues::number.lt(before))
        .order(issues::number.desc())
        .limit(limit);
    match scope {
        IssueScope::All => rows.load(conn),
        IssueScope::Community => rows.filter(issues::list_id.is_null()).load(conn),
        IssueScope::List(list) => rows.filter(issues::list_id.eq(list)).load(conn),
        IssueScope::Party(party) => rows.filter(issues::party.eq(party.as_str())).load(conn),
    }
}

/// Returns the number of issues in this state, and the arrival time of the oldest.
pub fn load_backlog(
    conn: &mut Connection,
    community: &CommunityId,
    scope: IssueScope<'_>,
    state: IssueState,
) -> Result<Backlog> {
    let rows =
        issues::table.filter(issues::community_id.eq(community)).filter(issues::state.eq(state));
    let figures = (count_star(), min(issues::at));
    match scope {
        IssueScope::All => rows.select(figures).first(conn),
        IssueScope::Community => rows.filter(issues::list_id.is_null()).select(figures).first(conn),
        IssueScope::List(list) => rows.filter(issues::list_id.eq(list)).select(figures).first(conn),
        IssueScope::Party(party) => {
            rows.filter(issues::party.eq(party.as_str())).select(figures).first(conn)
        }
    }
}

/// Counts the issues that were due before `today`. An objection that staff have accepted is never
/// overdue, even if it is unresolved.
pub fn load_overdue_backlog(
    conn: &mut Connection,
    community: &CommunityId,
    today: StoredDate,
) -> Result<Backlog> {
    let rows = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::due.lt(today))
        .filter(
            issues::state
                .eq(IssueState::New)
                .or(issues::state.eq(IssueState::Open).and(issues::list_id.is_null())),
        );
    rows.select((count_star(), min(issues::at))).first(conn)
}

/// Counts the issues that have a reply which awaits approval.
pub fn count_with_held_replies(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let rows = issues::table.filter(issues::community_id.eq(community));
    rows.filter(issues::handling.like(HELD_PATTERN)).count().get_result(conn)
}

/// The newest issues with this masked name that staff have not accepted yet.
pub fn list_newest_waiting(
    conn: &mut Connection,
    community: &CommunityId,
    masked_name: &str,
    limit: i64,
) -> Result<Vec<Issue>> {
    let rows = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::state.eq(IssueState::New));
    let rows = rows.filter(issues::masked_name.eq(masked_name)).order(issues::number.desc());
    rows.limit(limit).load(conn)
}

/// Returns a page of the issues that staff have accepted, newest first. With a `list`, these are the
/// objections to it.
pub fn page_accepted(
    conn: &mut Connection,
    community: &CommunityId,
    list: Option<&NamedListId>,
    before: i64,
    limit: i64,
) -> Result<Vec<Issue>> {
    let mut page: Vec<Issue> = Vec::new();
    // A single query for both states would read every waiting issue on its way.
    for state in [IssueState::Open, IssueState::Closed] {
        let rows = issues::table
            .filter(issues::community_id.eq(community))
            .filter(issues::state.eq(state))
            .filter(issues::number.lt(before))
            .order(issues::number.desc())
            .limit(limit);
        page.extend(match list {
            Some(list) => rows.filter(issues::list_id.eq(list)).load::<Issue>(conn)?,
            None => rows.filter(issues::list_id.is_null()).load(conn)?,
        });
    }

    page.sort_by_key(|issue| Reverse(issue.number));
    page.truncate(usize::try_from(limit).unwrap_or(0));
    Ok(page)
}

/// The size in bytes of each photo that belongs to an issue which staff have not accepted yet.
pub fn list_waiting_photo_sizes(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Vec<i64>> {
    let waiting_issues = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::state.eq(IssueState::New));
    let rows = files::table
        .filter(files::owner_kind.eq(OwnerKind::Claim))
        .filter(files::owner_id.eq_any(waiting_issues.select(issues::id)));
    rows.select(files::bytes).load(conn)
}

/// Saves the columns that staff can change, and increments the version. The community must be
/// locked.
pub fn save(conn: &mut Connection, issue: &Issue) -> Result<()> {
    let change = (
        issues::state.eq(issue.state),
        issues::party.eq(&issue.party),
        issues::due.eq(issue.due),
        issues::summary.eq(&issue.summary),
        issues::handling.eq(&issue.handling),
        issues::erase_at.eq(issue.erase_at),
        issues::version.eq(plus_one(issues::version)),
    );
    diesel::update(issues::table.find(&issue.id)).set(change).run(conn)
}

/// Saves the columns that the reporter can change, and increments the version. The community must
/// be locked.
pub fn save_addition(conn: &mut Connection, issue: &Issue) -> Result<()> {
    let change = (
        issues::text.eq(&issue.text),
        issues::state.eq(issue.state),
        issues::handling.eq(&issue.handling),
        issues::erase_at.eq(issue.erase_at),
        issues::version.eq(plus_one(issues::version)),
    );
    diesel::update(issues::table.find(&issue.id)).set(change).run(conn)
}

/// The number of withdrawn objections to a list.
pub fn count_withdrawn(
    conn: &mut Connection,
    community: &CommunityId,
    list: &NamedListId,
) -> Result<i64> {
    let rows =
        issues::table.filter(issues::community_id.eq(community)).filter(issues::list_id.eq(list));
    // No reply can match, because its quotation marks are escaped.
    rows.filter(issues::handling.like("%\"withdrawn\":%")).count().get_result(conn)
}

pub fn set_person(conn: &mut Connection, id: &IssueId, person: &str) -> Result<()> {
    diesel::update(issues::table.find(id)).set(issues::person.eq(person)).run(conn)
}

pub fn set_secret_digest(conn: &mut Connection, id: &IssueId, digest: &str) -> Result<()> {
    diesel::update(issues::table.find(id)).set(issues::secret_digest.eq(digest)).run(conn)
}

/// The id and erasure time of each issue whose personal data are due for erasure by `cutoff`,
/// earliest first.
pub fn list_expiring(
    conn: &mut Connection,
    community: &CommunityId,
    cutoff: Timestamp,
) -> Result<Vec<(IssueId, Timestamp)>> {
    let rows = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::erase_at.le(cutoff));
    rows.order(issues::erase_at).select((issues::id, issues::erase_at.assume_not_null())).load(conn)
}

pub fn postpone_erasure(conn: &mut Connection, id: &IssueId, until: Timestamp) -> Result<()> {
    diesel::update(issues::table.find(id)).set(issues::erase_at.eq(until)).run(conn)
}

/// Erases the reporter's details and text by overwriting them with the given encrypted values.
pub fn erase(conn: &mut Connection, id: &IssueId, person: &str, text: &str) -> Result<()> {
    let change = (
        issues::person.eq(person),
        issues::text.eq(text),
        issues::masked_name.eq("**"),
        issues::secret_digest.eq(""),
        issues::erase_at.eq(None::<Timestamp>),
    );
    diesel::update(issues::table.find(id)).set(change).run(conn)
}

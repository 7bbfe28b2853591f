//! Queries for an office's overview. Each query covers many communities or polls at once.

use diesel::dsl::{count_star, min, sql};
use diesel::sql_types::Bool;
use yepiao_assembly::course::Phase;

use crate::StoredDate;
use crate::accounts::community::communities;
use crate::accounts::invitation::{Grant, invitations};
use crate::accounts::membership::{Role, memberships};
use crate::base::prelude::*;
use crate::governance::duty_tick::{DutyTick, duty_ticks};
use crate::governance::issue::{IssueState, issues};
use crate::governance::petition::{PetitionRow, petitions};
use crate::governance::term::{TermRow, terms};
use crate::owners::roll::{Version, rolls};
use crate::upkeep::erasure::erasures;
use crate::voting::log::{TurnoutRow, turnouts};
use crate::voting::objection::objections;
use crate::voting::opening::openings;
use crate::voting::poll::{Poll, polls};
use crate::voting::poll_agenda::{PollAgenda, poll_agendas};
use crate::voting::trustee::trustee_boards;
use crate::voting::voter::{poll_voters, voter_lists};

const IS_NEWEST_ROLL_SQL: &str = "rolls.number = (SELECT max(other.number) FROM rolls other WHERE other.community_id = rolls.community_id AND other.complete)";
const IS_NEWEST_TERM_SQL: &str = "terms.number = (SELECT max(other.number) FROM terms other WHERE other.community_id = terms.community_id)";

/// A community's issues in one state.
#[derive(Queryable)]
pub struct IssueBacklog {
    pub community_id: CommunityId,
    pub state: IssueState,
    pub count: i64,
    /// The earliest response deadline among these issues.
    pub earliest_due: Option<StoredDate>,
}

/// The progress of preparations for a set of polls.
pub struct Preparations {
    /// The polls whose trustees are named, and whether those have made their keys.
    pub trustees: Vec<(PollId, bool)>,
    /// The polls whose voters are locked.
    pub with_voters: Vec<PollId>,
    /// The polls in which a voter has no credential yet.
    pub without_credentials: Vec<PollId>,
    /// The polls in which everything is locked.
    pub prepared: Vec<PollId>,
}

pub fn newest_rolls(conn: &mut Connection, communities: &[&CommunityId]) -> Result<Vec<Version>> {
    let rows = rolls::table
        .filter(rolls::community_id.eq_any(communities))
        .filter(sql::<Bool>(IS_NEWEST_ROLL_SQL));
    rows.select(Version::as_select()).load(conn)
}

pub fn newest_terms(conn: &mut Connection, communities: &[&CommunityId]) -> Result<Vec<TermRow>> {
    let rows = terms::table
        .filter(terms::community_id.eq_any(communities))
        .filter(sql::<Bool>(IS_NEWEST_TERM_SQL));
    rows.load(conn)
}

/// The polls of several communities that are not filed, cancelled or erased, unordered.
pub fn active_polls(conn: &mut Connection, communities: &[&CommunityId]) -> Result<Vec<Poll>> {
    let erasure_query = erasures::table
        .filter(erasures::community_id.eq_any(communities))
        .filter(erasures::done_at.is_not_null())
        .select(erasures::subject);
    let rows = polls::table
        .filter(polls::community_id.eq_any(communities))
        .filter(polls::state.ne_all([Phase::Filed, Phase::Cancelled]))
        .filter(polls::id.ne_all(erasure_query));
    rows.load(conn)
}

/// Returns the community and account of each chair, most recently appointed first.
pub fn list_chairs(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<(CommunityId, AccountId)>> {
    let rows = memberships::table
        .filter(memberships::community_id.eq_any(communities))
        .filter(memberships::role.eq(Role::Chair));
    let rows = rows.order((memberships::granted_at.desc(), memberships::account_id));
    rows.select((memberships::community_id, memberships::account_id)).load(conn)
}

/// The ids of the given communities that have a valid invitation for this role.
pub fn list_communities_inviting(
    conn: &mut Connection,
    communities: &[&CommunityId],
    role: Role,
    now: Timestamp,
) -> Result<Vec<Option<CommunityId>>> {
    let rows = invitations::table
        .filter(invitations::community_id.eq_any(communities))
        .filter(invitations::role.eq(Grant::Role(role)))
        .filter(invitations::ended.is_null())
        .filter(invitations::expires_at.gt(now));
    rows.select(invitations::community_id).load(conn)
}

pub fn handed_in_petitions(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<PetitionRow>> {
    let rows = petitions::table
        .filter(petitions::community_id.eq_any(communities))
        .filter(petitions::handed_in_at.is_not_null());
    rows.select(PetitionRow::as_select()).load(conn)
}

pub fn list_duty_ticks(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<DutyTick>> {
    duty_ticks::table.filter(duty_ticks::community_id.eq_any(communities)).load(conn)
}

/// Counts each community's new and open issues. Covers the same states as
/// [`crate::governance::issue::load_overdue_backlog`].
pub fn count_issues(
    conn: &mut Connection,
    communities: &[&CommunityId],
) -> Result<Vec<IssueBacklog>> {
    let rows = issues::table.filter(issues::community_id.eq_any(communities)).filter(
        issues::state
            .eq(IssueState::New)
            .or(issues::state.eq(IssueState::Open).and(issues::list_id.is_null())),
    );
    let rows = rows
        .group_by((issues::community_id, issues::state))
        .order((issues::community_id, issues::state));
    rows.select((issues::community_id, issues::state, count_star(), min(issues::due))).load(conn)
}

pub fn list_agendas(conn: &mut Connection, polls: &[&PollId]) -> Result<Vec<PollAgenda>> {
    poll_agendas::table.filter(poll_agendas::poll_id.eq_any(polls)).load(conn)
}

pub fn load_preparations(conn: &mut Connection, polls: &[&PollId]) -> Result<Preparations> {
    let boards = trustee_boards::table.filter(trustee_boards::poll_id.eq_any(polls));
    let lists =
        voter_lists::table.filter(voter_lists::poll_id.eq_any(polls)).filter(voter_lists::complete);
    let waiting = poll_voters::table
        .filter(poll_voters::poll_id.eq_any(polls))
        .filter(poll_voters::point.is_null());

    Ok(Preparations {
        without_credentials: waiting.select(poll_voters::poll_id).distinct().load(conn)?,
        trustees: boards
            .select((trustee_boards::poll_id, trustee_boards::list.is_not_null()))
            .load(conn)?,
        with_voters: lists.select(voter_lists::poll_id).load(conn)?,
        prepared: openings::table
            .filter(openings::poll_id.eq_any(polls))
            .select(openings::poll_id)
            .load(conn)?,
    })
}

/// Counts the unanswered objections of each poll. Polls without any are left out.
pub fn count_unanswered_objections(
    conn: &mut Connection,
    polls: &[&PollId],
) -> Result<Vec<(PollId, i64)>> {
    let rows = objections::table
        .filter(objections::poll_id.eq_any(polls))
        .filter(objections::answered_at.is_null());
    rows.group_by(objections::poll_id).select((objections::poll_id, count_star())).load(conn)
}

pub fn poll_turnouts(conn: &mut Connection, polls: &[&PollId]) -> Result<Vec<TurnoutRow>> {
    let rows = turnouts::table
        .inner_join(voter_lists::table.on(voter_lists::poll_id.eq(turnouts::poll_id)))
        .filter(turnouts::poll_id.eq_any(polls))
        .filter(voter_lists::poll_id.eq_any(polls));
    rows.select((
        turnouts::poll_id,
        turnouts::people,
        turnouts::area,
        turnouts::has_reached_quorum,
        voter_lists::people.nullable(),
        voter_lists::area.nullable(),
    ))
    .load(conn)
}

/// How many communities there are, without rehearsals. Both counts need only an index.
pub fn count_communities(conn: &mut Connection) -> Result<i64> {
    let all: i64 = communities::table.count().get_result(conn)?;
    let rehearsals: i64 = communities::table
        .filter(communities::rehearsal_of.is_not_null())
        .count()
        .get_result(conn)?;
    Ok(all.saturating_sub(rehearsals))
}

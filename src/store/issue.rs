//! An estate's issues (议事厅), and the objections to its named lists.

use diesel::dsl::{count_star, max, min};

use crate::store::prelude::*;
use crate::store::schema::{files, issues};
use crate::store::task::Backlog;
use crate::store::{Connection, Millis, Result, plus_one, text_enum};

text_enum! {
    pub(crate) enum IssueState {
        /// 等待受理: nobody has written its summary yet.
        New,
        /// 办理中: it has a summary and a responsible party.
        Open,
        /// 已办结. For an objection to a list: 已解决.
        Closed,
    }
}

text_enum! {
    /// Who is responsible for an issue.
    pub(crate) enum Party {
        /// 党支部.
        #[allow(clippy::enum_variant_names, reason = "this party is the Communist Party")]
        PartyBranch,
        /// 居委会.
        ResidentsCommittee,
        /// 业委会.
        OwnersCommittee,
        /// 物业.
        PropertyCompany,
    }
}

#[derive(Debug, Queryable, Selectable, Insertable)]
#[diesel(table_name = issues, treat_none_as_default_value = false)]
pub(crate) struct Issue {
    /// UUIDv7.
    pub(crate) id: String,
    pub(crate) community_id: String,
    /// The named list that this objects to.
    pub(crate) list_id: Option<String>,
    /// From 1 in each community, in order of arrival.
    pub(crate) number: i64,
    /// Row version, incremented on every update by the staff.
    pub(crate) version: i64,
    /// When it arrived.
    pub(crate) at: Millis,
    /// The raiser's masked name, such as `王**`.
    pub(crate) masked_name: String,
    /// Name, room and contact as sealed JSON.
    pub(crate) person: String,
    /// The sealed text.
    pub(crate) text: String,
    /// SHA-256 of the secret with which the raiser adds photos, hexadecimal.
    pub(crate) secret_digest: String,
    pub(crate) state: IssueState,
    pub(crate) party: Option<Party>,
    /// The last day for the answer, as `YYYY-MM-DD`.
    pub(crate) due: String,
    /// A summary that can be published.
    pub(crate) summary: Option<String>,
    /// JSON of `flows::issues::Handling`.
    pub(crate) handling: String,
    /// When person, text and photos are erased. `None` once they are.
    pub(crate) erase_at: Option<Millis>,
}

/// Which of a community's issues a query reads.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Scope<'s> {
    /// Issues and objections to lists.
    All,
    /// Issues, without objections to lists.
    Estate,
    /// The objections to this list.
    List(&'s str),
    /// What is assigned to this party.
    Party(Party),
}

/// The number for a new issue. The community must be locked.
pub(crate) fn next_number(conn: &mut Connection, community: &str) -> Result<i64> {
    let last: Option<i64> = issues::table.filter(issues::community_id.eq(community)).select(max(issues::number)).first(conn)?;
    Ok(last.unwrap_or(0).saturating_add(1))
}

pub(crate) fn add(conn: &mut Connection, issue: &Issue) -> Result<()> {
    diesel::insert_into(issues::table).values(issue).execute(conn)?;
    Ok(())
}

pub(crate) fn by_number(conn: &mut Connection, community: &str, number: i64) -> Result<Option<Issue>> {
    let row = issues::table.filter(issues::community_id.eq(community)).filter(issues::number.eq(number));
    Ok(row.select(Issue::as_select()).first(conn).optional()?)
}

/// Up to `limit` issues in one of these states with a number below `before`, newest first.
pub(crate) fn page(
    conn: &mut Connection,
    community: &str,
    (scope, states): (Scope<'_>, &[IssueState]),
    before: i64,
    limit: i64,
) -> Result<Vec<Issue>> {
    let states: Vec<&str> = states.iter().map(|state| state.as_str()).collect();
    let rows = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::state.eq_any(states))
        .filter(issues::number.lt(before))
        .order(issues::number.desc())
        .limit(limit)
        .select(Issue::as_select());
    Ok(match scope {
        Scope::All => rows.load(conn)?,
        Scope::Estate => rows.filter(issues::list_id.is_null()).load(conn)?,
        Scope::List(list) => rows.filter(issues::list_id.eq(list)).load(conn)?,
        Scope::Party(party) => rows.filter(issues::party.eq(party.as_str())).load(conn)?,
    })
}

/// How many issues are in this state, and when the oldest of them arrived.
pub(crate) fn backlog(conn: &mut Connection, community: &str, scope: Scope<'_>, state: IssueState) -> Result<Backlog> {
    let rows = issues::table.filter(issues::community_id.eq(community)).filter(issues::state.eq(state));
    let figures = (count_star(), min(issues::at));
    Ok(match scope {
        Scope::All => rows.select(figures).first(conn)?,
        Scope::Estate => rows.filter(issues::list_id.is_null()).select(figures).first(conn)?,
        Scope::List(list) => rows.filter(issues::list_id.eq(list)).select(figures).first(conn)?,
        Scope::Party(party) => rows.filter(issues::party.eq(party.as_str())).select(figures).first(conn)?,
    })
}

/// Counts the issues that were due before `today`. An objection that has its answer is not late, even if it is unresolved.
pub(crate) fn overdue_backlog(conn: &mut Connection, community: &str, today: &str) -> Result<Backlog> {
    let rows = issues::table
        .filter(issues::community_id.eq(community))
        .filter(issues::due.lt(today))
        .filter(issues::state.eq(IssueState::New).or(issues::state.eq(IssueState::Open).and(issues::list_id.is_null())));
    Ok(rows.select((count_star(), min(issues::at))).first(conn)?)
}

/// The newest issues with this masked name that are not taken up yet.
pub(crate) fn newest_waiting(conn: &mut Connection, community: &str, masked_name: &str, limit: i64) -> Result<Vec<Issue>> {
    let rows = issues::table.filter(issues::community_id.eq(community)).filter(issues::state.eq(IssueState::New));
    let rows = rows.filter(issues::masked_name.eq(masked_name)).order(issues::number.desc());
    Ok(rows.limit(limit).select(Issue::as_select()).load(conn)?)
}

/// The size in bytes of each photo of a community's issues that are not taken up yet.
pub(crate) fn waiting_photo_sizes(conn: &mut Connection, community: &str) -> Result<Vec<i64>> {
    let waiting = issues::table.filter(issues::community_id.eq(community)).filter(issues::state.eq(IssueState::New));
    let rows = files::table.filter(files::community_id.eq(community)).filter(files::owner_id.eq_any(waiting.select(issues::id)));
    Ok(rows.select(files::bytes).load(conn)?)
}

/// Stores what the staff can change, and increments the version. The community must be locked.
pub(crate) fn save(conn: &mut Connection, issue: &Issue) -> Result<()> {
    let change = (
        issues::state.eq(issue.state),
        issues::party.eq(&issue.party),
        issues::due.eq(&issue.due),
        issues::summary.eq(&issue.summary),
        issues::handling.eq(&issue.handling),
        issues::erase_at.eq(issue.erase_at),
        issues::version.eq(plus_one(issues::version)),
    );
    diesel::update(issues::table.find(&issue.id)).set(change).execute(conn)?;
    Ok(())
}

pub(crate) fn set_secret_digest(conn: &mut Connection, id: &str, digest: &str) -> Result<()> {
    diesel::update(issues::table.find(id)).set(issues::secret_digest.eq(digest)).execute(conn)?;
    Ok(())
}

/// The ids of the issues whose personal data are to be erased by `cutoff`, with that time, the earliest first.
pub(crate) fn list_expiring(conn: &mut Connection, community: &str, cutoff: Millis) -> Result<Vec<(String, Millis)>> {
    let rows = issues::table.filter(issues::community_id.eq(community)).filter(issues::erase_at.le(cutoff));
    Ok(rows.order(issues::erase_at).select((issues::id, issues::erase_at.assume_not_null())).load(conn)?)
}

pub(crate) fn postpone_erasure(conn: &mut Connection, id: &str, until: Millis) -> Result<()> {
    diesel::update(issues::table.find(id)).set(issues::erase_at.eq(until)).execute(conn)?;
    Ok(())
}

/// Overwrites the raiser's data and the text with the given sealed values.
pub(crate) fn erase(conn: &mut Connection, id: &str, person: &str, text: &str) -> Result<()> {
    let change = (
        issues::person.eq(person),
        issues::text.eq(text),
        issues::masked_name.eq("**"),
        issues::secret_digest.eq(""),
        issues::erase_at.eq(None::<Millis>),
    );
    diesel::update(issues::table.find(id)).set(change).execute(conn)?;
    Ok(())
}

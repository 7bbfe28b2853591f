//! Committees' terms of office, and a record of the polls whose results were applied to them.

use yepiao_assembly::course::Phase;

use crate::base::prelude::*;
use crate::plus_one;
use crate::voting::count::results;
use crate::voting::poll::polls;

table! {
    pub struct TermRow in terms (id) {
        pub id: TermId,
        pub community_id: CommunityId,
        pub number: i64,
        pub version: i64,
        /// Dates, members and events, as encrypted JSON.
        pub content: String,
        pub created_at: Timestamp,
    }
}

diesel::table! {
    term_polls (poll_id) {
        poll_id -> Text,
    }
}

diesel::allow_tables_to_appear_in_same_query!(term_polls, polls);

pub fn add(conn: &mut Connection, row: &TermRow) -> Result<()> {
    diesel::insert_into(terms::table).values(row).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &TermId,
) -> Result<Option<TermRow>> {
    let rows = terms::table.find(id).filter(terms::community_id.eq(community));
    rows.first_optional(conn)
}

/// The terms whose number is less than `before`, newest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    before: i64,
    limit: i64,
) -> Result<Vec<TermRow>> {
    let rows =
        terms::table.filter(terms::community_id.eq(community)).filter(terms::number.lt(before));
    rows.order(terms::number.desc()).limit(limit).load(conn)
}

/// Replaces a term's content and increments its version. The community must be locked.
pub fn update(conn: &mut Connection, id: &TermId, content: &str) -> Result<()> {
    let change = (terms::content.eq(content), terms::version.eq(plus_one(terms::version)));
    diesel::update(terms::table.find(id)).set(change).run(conn)
}

/// The final polls about a committee whose results are not applied yet, as pairs of community id
/// and poll id, oldest first. If `community` is `None`, all communities are searched.
pub fn list_unapplied_polls(
    conn: &mut Connection,
    community: Option<&CommunityId>,
) -> Result<Vec<(CommunityId, PollId)>> {
    let is_election = polls::items.like(r#"%"type":"committee"%"#);
    let rows = polls::table
        .filter(polls::state.eq_any([Phase::Final, Phase::Filed]))
        .filter(diesel::dsl::not(diesel::dsl::exists(
            term_polls::table.filter(term_polls::poll_id.eq(polls::id)),
        )))
        .filter(is_election.or(polls::items.like(r#"%"subject":"committee"%"#)));
    let rows = rows.order((polls::created_at, polls::id)).select((polls::community_id, polls::id));
    match community {
        Some(community) => rows.filter(polls::community_id.eq(community)).load(conn),
        None => rows.load(conn),
    }
}

/// The communities in which a ruling has corrected a result.
pub fn list_communities_with_corrections(conn: &mut Connection) -> Result<Vec<CommunityId>> {
    let rows = results::table.filter(results::corrections.is_not_null());
    let corrected: Vec<PollId> = rows.select(results::poll_id).load(conn)?;
    if corrected.is_empty() {
        return Ok(Vec::new());
    }

    polls::table.filter(polls::id.eq_any(&corrected)).select(polls::community_id).load(conn)
}

pub fn is_applied(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    Ok(term_polls::table.find(poll).count().get_result::<i64>(conn)? > 0)
}

pub fn mark_applied(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::insert_into(term_polls::table).values(term_polls::poll_id.eq(poll)).run(conn)
}

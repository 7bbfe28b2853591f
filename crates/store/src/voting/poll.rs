//! Polls (表决).

use yepiao_assembly::course::Phase;

use crate::StoreError;
use crate::accounts::community::{self, communities};
use crate::base::cursor::TimeCursor;
use crate::base::prelude::*;
use crate::base::search::{Pattern, matches_pattern};
use crate::plus_one;

table! {
    #[derive(Debug, AsChangeset)]
    pub struct Poll in polls (id) {
        /// The poll's id, which consists of 22 Base58 characters.
        pub id: PollId,
        #[diesel(skip_update)]
        pub community_id: CommunityId,
        /// Row version, incremented on every update.
        #[diesel(skip_update)]
        pub version: i64,
        /// The title, as printed on the ballot.
        pub title: String,
        /// Description; may be empty.
        pub text: String,
        /// JSON array of the questions, without candidates.
        pub items: String,
        /// Structured data about the purpose of the poll and its questions, as JSON.
        pub meaning: String,
        /// JSON array of the published candidates.
        pub candidates: Option<String>,
        /// The exact text of `rules.toml`.
        pub rules: String,
        /// Canonical JSON of the poll's state machine.
        pub course: String,
        /// The poll's state. It is copied from `course`, so that queries can filter by it.
        pub state: Phase,
        /// When the poll first became public.
        pub public_since: Option<Timestamp>,
        /// The published version of the roll.
        pub roll_version_id: Option<RollId>,
        /// SHA-256 of the published masked roll, hexadecimal.
        pub masked_digest: Option<String>,
        /// The number that the next step will get.
        pub next_step: i64,
        #[diesel(skip_update)]
        pub created_at: Timestamp,
    }
}

// A second definition of `polls`, because diesel allows only 16 columns in each.
diesel::table! {
    #[sql_name = "polls"]
    poll_counters (id) {
        id -> Text,
        state -> Text,
        next_objection -> BigInt,
    }
}

diesel::allow_tables_to_appear_in_same_query!(polls, communities);

pub fn add(conn: &mut Connection, poll: &Poll) -> Result<()> {
    diesel::insert_into(polls::table).values(poll).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &PollId) -> Result<Option<Poll>> {
    polls::table.find(id).first_optional(conn)
}

/// Like [`by_id`], for an id that another row refers to.
pub fn get(conn: &mut Connection, id: &PollId) -> Result<Poll> {
    by_id(conn, id)?.ok_or_else(|| StoreError::inconsistent(id, "does not exist"))
}

/// Locks a poll and its community until the transaction ends. Returns whether the poll exists.
///
/// To avoid deadlocks, a community must be locked before its polls and audit chain. It is locked
/// here because the transaction may go on to change the roll or the committee.
pub fn lock(conn: &mut Connection, id: &PollId) -> Result<bool> {
    let Some(community_id) = community_of(conn, id)? else { return Ok(false) };
    community::lock(conn, &community_id)?;

    // A no-op update takes the same lock as `SELECT … FOR UPDATE`, which is not available on both
    // engines.
    Ok(diesel::update(polls::table.find(id))
        .set(polls::next_step.eq(polls::next_step))
        .execute(conn)?
        == 1)
}

pub fn community_of(conn: &mut Connection, id: &PollId) -> Result<Option<CommunityId>> {
    polls::table.find(id).select(polls::community_id).first_optional(conn)
}

pub fn ids_by_state(conn: &mut Connection, state: Phase) -> Result<Vec<PollId>> {
    polls::table.filter(polls::state.eq(state)).order(polls::id).select(polls::id).load(conn)
}

pub fn ids_in_phases(
    conn: &mut Connection,
    community: &CommunityId,
    phases: &[Phase],
) -> Result<Vec<PollId>> {
    let rows = polls::table.filter(polls::community_id.eq(community));
    rows.filter(polls::state.eq_any(phases.to_vec())).select(polls::id).load(conn)
}

/// Whether another poll of the community has the same title, and is public and not yet final or
/// cancelled.
pub fn has_active_poll_with_same_title(conn: &mut Connection, poll: &Poll) -> Result<bool> {
    let rows = polls::table
        .filter(polls::community_id.eq(&poll.community_id))
        .filter(polls::id.ne(&poll.id));
    let rows = rows.filter(polls::title.eq(&poll.title)).filter(polls::public_since.is_not_null());
    let rows = rows.filter(polls::state.ne_all([Phase::Final, Phase::Filed, Phase::Cancelled]));
    diesel::select(diesel::dsl::exists(rows)).get_result(conn)
}

/// Returns a page of a community's polls, oldest first. The page starts after the given time and
/// id.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    only_public: bool,
    after: TimeCursor<'_>,
    limit: i64,
) -> Result<Vec<Poll>> {
    let rows = polls::table
        .filter(polls::community_id.eq(community))
        .filter(
            polls::created_at
                .gt(after.at)
                .or(polls::created_at.eq(after.at).and(polls::id.gt(after.id))),
        )
        .order((polls::created_at, polls::id))
        .limit(limit);

    if only_public {
        return rows.filter(polls::public_since.is_not_null()).load(conn);
    }
    rows.load(conn)
}

/// A row in the list of public polls.
#[derive(Queryable)]
pub struct PublicPoll {
    pub id: PollId,
    pub title: String,
    pub state: Phase,
    pub created_at: Timestamp,
    pub community: String,
}

/// Returns a page of public polls that are older than the cursor, newest first.
/// Rehearsals are excluded. `search` limits it to those whose title or community's name matches.
pub fn public_page(
    conn: &mut Connection,
    search: Option<&Pattern>,
    before: TimeCursor<'_>,
    limit: i64,
) -> Result<Vec<PublicPoll>> {
    let rows = polls::table
        .inner_join(communities::table.on(communities::id.eq(polls::community_id)))
        .filter(polls::public_since.is_not_null())
        .filter(communities::rehearsal_of.is_null())
        .filter(polls::created_at.le(before.at))
        .filter(polls::created_at.lt(before.at).or(polls::id.lt(before.id)))
        .order((polls::created_at.desc(), polls::id.desc()))
        .limit(limit)
        .select((polls::id, polls::title, polls::state, polls::created_at, communities::name));

    let Some(search) = search else { return rows.load(conn) };
    let matches_search =
        matches_pattern!(communities::name, search).or(matches_pattern!(polls::title, search));
    rows.filter(matches_search.or(communities::id.eq_any(&search.communities))).load(conn)
}

/// Updates a poll, unless it was changed since `poll.version`. Returns whether it was updated.
pub fn update(conn: &mut Connection, poll: &Poll) -> Result<bool> {
    let row = polls::table.find(&poll.id).filter(polls::version.eq(poll.version));
    let change = (poll, polls::version.eq(plus_one(polls::version)));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

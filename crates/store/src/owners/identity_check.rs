//! Identity checks of owners. Each is one staff member's approval.

use crate::base::prelude::*;
use crate::upkeep::erasure::erasure_holds;
use crate::voting::cast_session::cast_sessions;
use crate::{load_in_batches, plus_one};
use yepiao_election::channels::approval::Method;

column_enum! {
    /// Why a check was ended before it expired.
    pub enum CheckEnd { Replaced, Revoked, SignedOut }
}

table! {
    pub struct CheckRow in identity_checks (id) {
        pub id: IdentityCheckId,
        pub community_id: CommunityId,
        /// Consecutive within the community.
        pub number: i64,
        /// The owner's key on the roll.
        pub holder: OwnerId,
        /// The flat and name that the witness saw, encrypted.
        pub person: String,
        pub witness_id: AccountId,
        /// The account that had last reset the witness's password at the time of the check. Only
        /// version 0.5.0 wrote this, because later versions keep each account's history.
        pub reset_by: Option<AccountId>,
        pub checked_at: Timestamp,
        pub ended: Option<CheckEnd>,
        pub ended_by: Option<AccountId>,
        pub ended_at: Option<Timestamp>,
        /// The registration that this check approved.
        pub claim_id: Option<ClaimId>,
        pub method: Method,
        /// How often that registration has moved to another phone since the check.
        pub moves: i64,
    }
}

impl CheckRow {
    /// An approval from before a move does not count. Reviewers know the handwritten code, so one of
    /// them could move a registration whose receipt was posted in a group chat.
    pub const fn can_replace_slip(&self) -> bool {
        self.method.is_live() && self.moves == 0
    }

    pub fn is_revoked_photo(&self) -> bool {
        self.method == Method::Photo && self.ended == Some(CheckEnd::Revoked)
    }
}

diesel::table! {
    polls_without_checks (poll_id) {
        poll_id -> Text,
    }
}

diesel::allow_tables_to_appear_in_same_query!(identity_checks, erasure_holds);

pub fn add(conn: &mut Connection, row: &CheckRow) -> Result<()> {
    diesel::insert_into(identity_checks::table).values(row).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &IdentityCheckId,
) -> Result<Option<CheckRow>> {
    let row = identity_checks::table.find(id).filter(identity_checks::community_id.eq(community));
    row.first_optional(conn)
}

/// Lists the checks with a number below `before`, newest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    before: i64,
    limit: i64,
) -> Result<Vec<CheckRow>> {
    let rows = identity_checks::table
        .filter(identity_checks::community_id.eq(community))
        .filter(identity_checks::number.lt(before))
        .order(identity_checks::number.desc());
    rows.limit(limit).load(conn)
}

/// Lists an owner's checks, newest first.
pub fn list_by_holder(
    conn: &mut Connection,
    community: &CommunityId,
    holder: &OwnerId,
    limit: i64,
) -> Result<Vec<CheckRow>> {
    let rows = identity_checks::table
        .filter(identity_checks::community_id.eq(community))
        .filter(identity_checks::holder.eq(holder))
        .order(identity_checks::number.desc());
    rows.limit(limit).load(conn)
}

/// Lists the checks of these owners that nobody has ended, including expired ones.
pub fn list_current(
    conn: &mut Connection,
    community: &CommunityId,
    holders: &[OwnerId],
) -> Result<Vec<CheckRow>> {
    load_in_batches(holders, |holders| {
        let rows = identity_checks::table
            .filter(identity_checks::community_id.eq(community))
            .filter(identity_checks::holder.eq_any(holders))
            .filter(identity_checks::ended.is_null());
        rows.load(conn)
    })
}

/// Lists the checks of these registrations, newest first.
pub fn list_by_claims(conn: &mut Connection, claims: &[&ClaimId]) -> Result<Vec<CheckRow>> {
    let mut found: Vec<CheckRow> = load_in_batches(claims, |claims| {
        let rows = identity_checks::table.filter(identity_checks::claim_id.eq_any(claims));
        rows.load(conn)
    })?;

    found.sort_by_key(|row| std::cmp::Reverse(row.number));
    Ok(found)
}

/// Makes a check count for a registration, unless it already has one.
pub fn set_claim(conn: &mut Connection, id: &IdentityCheckId, claim: &ClaimId) -> Result<()> {
    let row = identity_checks::table.find(id).filter(identity_checks::claim_id.is_null());
    diesel::update(row).set(identity_checks::claim_id.eq(claim)).run(conn)
}

/// Records that a check's registration has moved, and ends the old phone's voting sessions.
pub fn record_move(conn: &mut Connection, id: &IdentityCheckId) -> Result<()> {
    diesel::update(identity_checks::table.find(id))
        .set(identity_checks::moves.eq(plus_one(identity_checks::moves)))
        .run(conn)?;
    diesel::delete(cast_sessions::table.filter(cast_sessions::check_id.eq(id))).run(conn)
}

/// Lists the ids of the checks that a witness has made after `since`.
pub fn list_ids_by_witness(
    conn: &mut Connection,
    community: &CommunityId,
    witness: &AccountId,
    since: Timestamp,
) -> Result<Vec<IdentityCheckId>> {
    let rows = identity_checks::table
        .filter(identity_checks::community_id.eq(community))
        .filter(identity_checks::checked_at.gt(since))
        .filter(identity_checks::witness_id.eq(witness));
    rows.select(identity_checks::id).load(conn)
}

/// Lists each witness's oldest and newest check among those made after `since` and not ended.
pub fn list_first_and_last(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<CheckRow>> {
    let ranges: Vec<(Option<i64>, Option<i64>)> = identity_checks::table
        .filter(identity_checks::community_id.eq(community))
        .filter(identity_checks::checked_at.gt(since))
        .filter(identity_checks::ended.is_null())
        .group_by(identity_checks::witness_id)
        .select((
            diesel::dsl::min(identity_checks::number),
            diesel::dsl::max(identity_checks::number),
        ))
        .load(conn)?;
    let numbers: Vec<i64> =
        ranges.into_iter().flat_map(|(first, last)| [first, last]).flatten().collect();

    let rows = identity_checks::table
        .filter(identity_checks::community_id.eq(community))
        .filter(identity_checks::number.eq_any(numbers));
    rows.load(conn)
}

/// Counts the checks made in a period, including ended ones, from the first and last number.
pub fn count_between(
    conn: &mut Connection,
    community: &CommunityId,
    from: Timestamp,
    until: Timestamp,
) -> Result<i64> {
    let numbers = || {
        identity_checks::table
            .filter(identity_checks::community_id.eq(community))
            .filter(identity_checks::checked_at.ge(from))
            .filter(identity_checks::checked_at.lt(until))
            .select(identity_checks::number)
    };
    let oldest_first = (identity_checks::checked_at, identity_checks::number);
    let newest_first = (identity_checks::checked_at.desc(), identity_checks::number.desc());

    let first: Option<i64> = numbers().order(oldest_first).first_optional(conn)?;
    let Some(first) = first else { return Ok(0) };
    let last: i64 = numbers().order(newest_first).first(conn)?;
    Ok(last.saturating_sub(first).saturating_add(1))
}

/// Ends a check and the voting sessions that rely on it. Returns false if it was ended before.
pub fn end(
    conn: &mut Connection,
    id: &IdentityCheckId,
    reason: CheckEnd,
    account: Option<&AccountId>,
    now: Timestamp,
) -> Result<bool> {
    let row = identity_checks::table.find(id).filter(identity_checks::ended.is_null());
    let change = (
        identity_checks::ended.eq(reason),
        identity_checks::ended_by.eq(account),
        identity_checks::ended_at.eq(now),
    );
    let changed_rows = diesel::update(row).set(change).execute(conn)?;

    // A session that rests on two approvals of a registration refers to only one of them.
    let row = identity_checks::table.find(id).select(identity_checks::claim_id);
    let claim: Option<ClaimId> = row.first_optional::<Option<ClaimId>>(conn)?.flatten();
    let mut ids = vec![id.clone()];
    ids.extend(list_by_claims(conn, &Vec::from_iter(&claim))?.into_iter().map(|row| row.id));

    diesel::delete(cast_sessions::table.filter(cast_sessions::check_id.eq_any(ids))).run(conn)?;
    Ok(changed_rows == 1)
}

/// Records that a voting session relies on a check. Returns false if the check was ended.
pub fn attach_session(
    conn: &mut Connection,
    id: &IdentityCheckId,
    session: &CastSessionId,
) -> Result<bool> {
    // This update only locks the row, so that a concurrent revocation cannot miss the session.
    let row = identity_checks::table.find(id).filter(identity_checks::ended.is_null());
    if diesel::update(row).set(identity_checks::ended_at.eq(None::<Timestamp>)).execute(conn)? == 0
    {
        return Ok(false);
    }

    diesel::update(cast_sessions::table.find(session))
        .set(cast_sessions::check_id.eq(id))
        .run(conn)?;
    Ok(true)
}

/// Whether a poll was announced by a release that had no such checks.
pub fn predates_checks(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    Ok(polls_without_checks::table.find(poll).count().get_result::<i64>(conn)? > 0)
}

/// Deletes the checks made before `cutoff`, except in communities where erasure is on hold.
pub fn delete_older(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    let on_hold = erasure_holds::table.select(erasure_holds::id);
    let rows = identity_checks::table
        .filter(identity_checks::checked_at.lt(cutoff))
        .filter(identity_checks::community_id.ne_all(on_hold));
    diesel::delete(rows).run(conn)
}

/// Lists the witnesses of a community's checks that have not been ended.
pub fn list_witness_ids(conn: &mut Connection, community: &CommunityId) -> Result<Vec<AccountId>> {
    let rows = identity_checks::table
        .filter(identity_checks::community_id.eq(community))
        .filter(identity_checks::ended.is_null());
    rows.select(identity_checks::witness_id).distinct().load(conn)
}

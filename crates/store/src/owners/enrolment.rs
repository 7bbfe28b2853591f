//! The part of a claim that enrols the owner's phone, and the ballots that it has opened.

use yepiao_election::channels::approval::Link;

use crate::base::prelude::*;
use crate::base::schema::{enrolments, opened_ballots};
use crate::ids::{ClaimId, CommunityId, PollId};
use crate::owners::claim::ClaimStatus;
use crate::{BATCH_SIZE, Connection, Result, Timestamp, column_enum, plus_one};

column_enum! {
    /// How an owner wants to prove who she is.
    pub enum Way {
        /// With a photo of her ID card. She then votes with her slip.
        Photo,
        /// In person or by video. She then votes with her slip.
        Live,
        /// She cannot get her slip, so she needs two live approvals.
        NoSlip,
    }
}

#[derive(Clone, Queryable, Selectable)]
#[diesel(table_name = enrolments)]
pub struct Enrolment {
    pub id: ClaimId,
    /// `None` for a claim that only corrects the roll.
    pub way: Option<Way>,
    /// When the owner last sent something for staff to review.
    pub sent_at: Option<Timestamp>,
    pub moves: i64,
    pub wrong_codes: i64,
}

pub fn get(conn: &mut Connection, id: &ClaimId) -> Result<Enrolment> {
    Ok(enrolments::table.find(id).select(Enrolment::as_select()).first(conn)?)
}

/// Lists the undecided claims, and the registrations that were decided after `since`.
pub fn list_recent(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<Enrolment>> {
    let is_recent = enrolments::way.is_not_null().and(enrolments::decided_at.gt(since));
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::state.ne(ClaimStatus::Withdrawn))
        .filter(enrolments::decided_at.is_null().or(is_recent));
    Ok(rows.select(Enrolment::as_select()).load(conn)?)
}

/// Lists the registrations of all communities that began before `cutoff` and are still undecided.
pub fn list_abandoned(conn: &mut Connection, cutoff: Timestamp) -> Result<Vec<ClaimId>> {
    let rows = enrolments::table
        .filter(enrolments::state.eq(ClaimStatus::Open))
        .filter(enrolments::created_at.lt(cutoff))
        .filter(enrolments::way.is_not_null())
        .filter(enrolments::sent_at.is_null().or(enrolments::sent_at.lt(cutoff)));
    Ok(rows.select(enrolments::id).load(conn)?)
}

/// Counts the registrations that were waiting for review at this time.
pub fn count_waiting(conn: &mut Connection, community: &CommunityId, at: Timestamp) -> Result<i64> {
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::way.is_not_null())
        .filter(enrolments::sent_at.le(at))
        .filter(enrolments::decided_at.is_null().or(enrolments::decided_at.gt(at)));
    Ok(rows.count().get_result(conn)?)
}

/// Counts the registrations that reached this state in a period, and are still in it.
pub fn count_decided(
    conn: &mut Connection,
    community: &CommunityId,
    state: ClaimStatus,
    from: Timestamp,
    until: Timestamp,
) -> Result<i64> {
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::state.eq(state))
        .filter(enrolments::way.is_not_null())
        .filter(enrolments::decided_at.gt(from))
        .filter(enrolments::decided_at.le(until));
    Ok(rows.count().get_result(conn)?)
}

pub fn set_way(conn: &mut Connection, id: &ClaimId, way: Way) -> Result<()> {
    diesel::update(enrolments::table.find(id)).set(enrolments::way.eq(way)).execute(conn)?;
    Ok(())
}

pub fn set_sent_at(conn: &mut Connection, id: &ClaimId, at: Option<Timestamp>) -> Result<()> {
    diesel::update(enrolments::table.find(id)).set(enrolments::sent_at.eq(at)).execute(conn)?;
    Ok(())
}

/// Counts an attempt at the handwritten code before it is checked. Returns whether it is allowed.
pub fn count_attempt(conn: &mut Connection, id: &ClaimId, max: i64) -> Result<bool> {
    let row = enrolments::table.find(id).filter(enrolments::wrong_codes.lt(max));
    let change = enrolments::wrong_codes.eq(plus_one(enrolments::wrong_codes));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Records a move to another phone, and forgets the attempts that led to it.
pub fn record_move(conn: &mut Connection, id: &ClaimId) -> Result<()> {
    let change = (enrolments::moves.eq(plus_one(enrolments::moves)), enrolments::wrong_codes.eq(0));
    diesel::update(enrolments::table.find(id)).set(change).execute(conn)?;
    Ok(())
}

pub fn set_photo_erasure(conn: &mut Connection, id: &ClaimId, at: Option<Timestamp>) -> Result<()> {
    let change = enrolments::photo_erase_at.eq(at);
    diesel::update(enrolments::table.find(id)).set(change).execute(conn)?;
    Ok(())
}

/// Lists the registrations whose photos are due for erasure, unless a poll still needs them.
pub fn list_old_photos(
    conn: &mut Connection,
    community: &CommunityId,
    now: Timestamp,
) -> Result<Vec<ClaimId>> {
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::photo_erase_at.le(now));
    Ok(rows.select(enrolments::id).load(conn)?)
}

/// A ballot that a registration has opened.
#[derive(PartialEq, Eq, Queryable, Selectable, Insertable)]
#[diesel(table_name = opened_ballots)]
pub struct OpenedBallot {
    pub claim_id: ClaimId,
    pub poll_id: PollId,
    /// The voter's number.
    pub number: i64,
    pub link: Link,
}

/// Records a ballot. Returns false if it was opened in the same way before.
pub fn add_opened_ballot(conn: &mut Connection, ballot: &OpenedBallot) -> Result<bool> {
    let is_new = !list_opened_ballots(conn, &[&ballot.claim_id])?.contains(ballot);
    if is_new {
        diesel::insert_into(opened_ballots::table).values(ballot).execute(conn)?;
    }
    Ok(is_new)
}

pub fn list_opened_ballots(
    conn: &mut Connection,
    claims: &[&ClaimId],
) -> Result<Vec<OpenedBallot>> {
    let mut found = Vec::new();
    for claims in claims.chunks(BATCH_SIZE) {
        let rows = opened_ballots::table.filter(opened_ballots::claim_id.eq_any(claims));
        found.extend(rows.select(OpenedBallot::as_select()).load::<OpenedBallot>(conn)?);
    }
    Ok(found)
}

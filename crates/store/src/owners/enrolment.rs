//! The part of a claim that enrols the owner's phone, and the ballots that it has opened.

use std::collections::{HashMap, HashSet};

use diesel::dsl::{exists, not};
use yepiao_election::channels::approval::Link;

use crate::base::prelude::*;
use crate::owners::claim::{ClaimStatus, RejectionReason};
use crate::owners::identity_check::{self, CheckRow, identity_checks};
use crate::{load_in_batches, plus_one};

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

// The columns of `claims` that enrol a phone.
table! {
    #[derive(Clone)]
    pub struct Enrolment in enrolments (id) named "claims" {
        pub id: ClaimId,
        /// `None` for a claim that only corrects the roll.
        pub way: Option<Way>,
        /// When the owner last sent something for staff to review.
        pub sent_at: Option<Timestamp>,
        pub moves: i64,
        pub wrong_codes: i64,
        /// Set once the claim is decided, for as long as it has a photo.
        pub photo_erase_at: Option<Timestamp>,
        /// Why it was rejected after it had changed the roll. The claim then stays confirmed.
        pub late_rejection: Option<RejectionReason>,
    }
    other columns {
        community_id: CommunityId,
        state: ClaimStatus,
        created_at: Timestamp,
        decided_at: Option<Timestamp>,
    }
}

diesel::allow_tables_to_appear_in_same_query!(identity_checks, enrolments);

pub fn get(conn: &mut Connection, id: &ClaimId) -> Result<Enrolment> {
    enrolments::table.find(id).select(Enrolment::as_select()).first(conn)
}

/// Lists those of these claims that enrol a phone.
pub fn list_with_way(conn: &mut Connection, ids: &[&ClaimId]) -> Result<Vec<Enrolment>> {
    load_in_batches(ids, |ids| {
        let rows = enrolments::table
            .filter(enrolments::id.eq_any(ids))
            .filter(enrolments::way.is_not_null());
        rows.select(Enrolment::as_select()).load(conn)
    })
}

/// Lists the undecided claims, and the registrations that were decided after `since` or have a photo.
pub fn list_recent(
    conn: &mut Connection,
    community: &CommunityId,
    since: Timestamp,
) -> Result<Vec<Enrolment>> {
    let is_alive = enrolments::decided_at.gt(since).or(enrolments::photo_erase_at.is_not_null());
    let is_recent = enrolments::way.is_not_null().and(is_alive);
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::state.ne(ClaimStatus::Withdrawn))
        .filter(enrolments::decided_at.is_null().or(is_recent));
    rows.select(Enrolment::as_select()).load(conn)
}

/// Lists the registrations of all communities that began before `cutoff` and are still undecided.
pub fn list_abandoned(conn: &mut Connection, cutoff: Timestamp) -> Result<Vec<ClaimId>> {
    let rows = enrolments::table
        .filter(enrolments::state.eq(ClaimStatus::Open))
        .filter(enrolments::created_at.lt(cutoff))
        .filter(enrolments::way.is_not_null())
        .filter(enrolments::sent_at.is_null().or(enrolments::sent_at.lt(cutoff)));
    rows.select(enrolments::id).load(conn)
}

/// Counts the registrations that were waiting for review at this time.
pub fn count_waiting(conn: &mut Connection, community: &CommunityId, at: Timestamp) -> Result<i64> {
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::way.is_not_null())
        .filter(enrolments::sent_at.le(at))
        .filter(enrolments::decided_at.is_null().or(enrolments::decided_at.gt(at)));
    rows.count().get_result(conn)
}

/// A registration that lacks an approval, although it is confirmed or needs no review.
pub struct Unfinished {
    pub created_at: Timestamp,
    pub is_confirmed: bool,
    pub is_rejected: bool,
    /// Whether the next step is up to staff, and [`count_waiting`] does not count it.
    pub is_waiting: bool,
}

/// Lists the registrations that began in a period and were unfinished at its end: those without a slip
/// that lacked two live approvals, and confirmed ones that had no approval, or had lost it.
pub fn list_unfinished(
    conn: &mut Connection,
    community: &CommunityId,
    from: Timestamp,
    until: Timestamp,
) -> Result<Vec<Unfinished>> {
    let checks = identity_checks::table
        .filter(identity_checks::claim_id.eq(enrolments::id.nullable()))
        .filter(identity_checks::checked_at.le(until))
        .filter(identity_checks::ended_at.is_null().or(identity_checks::ended_at.gt(until)));
    let lacks_approval = enrolments::decided_at.le(until).and(not(exists(checks)));
    let rows = enrolments::table
        .filter(enrolments::community_id.eq(community))
        .filter(enrolments::way.is_not_null())
        .filter(enrolments::way.eq(Way::NoSlip).or(lacks_approval))
        .filter(enrolments::state.eq_any([ClaimStatus::Open, ClaimStatus::Confirmed]))
        .filter(enrolments::created_at.gt(from))
        .filter(enrolments::created_at.le(until));
    let columns = (Enrolment::as_select(), enrolments::created_at, enrolments::decided_at);
    let rows: Vec<(Enrolment, Timestamp, Option<Timestamp>)> = rows.select(columns).load(conn)?;

    let ids: Vec<&ClaimId> = rows.iter().map(|(row, ..)| &row.id).collect();
    let mut by_claim: HashMap<Option<ClaimId>, Vec<CheckRow>> = HashMap::new();
    for check in identity_check::list_by_claims(conn, &ids)? {
        if check.checked_at <= until {
            by_claim.entry(check.claim_id.clone()).or_default().push(check);
        }
    }

    let to_unfinished = |(row, created_at, decided_at): (Enrolment, _, Option<Timestamp>)| {
        let checks = by_claim.remove(&Some(row.id.clone())).unwrap_or_default();
        let valid = checks.iter().filter(|check| check.ended_at.is_none_or(|at| at > until));
        let live = valid.clone().filter(|check| check.can_replace_slip());
        if live.map(|check| &check.witness_id).collect::<HashSet<_>>().len() >= 2 {
            return None;
        }

        let is_confirmed = decided_at.is_some_and(|at| at <= until);
        let is_sent = row.sent_at.is_some_and(|at| at <= until);
        let is_rejected = row.late_rejection.is_some();
        let is_waiting = match checks.first() {
            _ if is_rejected => false,
            _ if !is_confirmed => !is_sent,
            None => is_sent && row.way != Some(Way::Live),
            Some(newest) => valid.count() > 0 || (is_sent && newest.is_revoked_photo()),
        };
        Some(Unfinished { created_at, is_confirmed, is_rejected, is_waiting })
    };
    Ok(rows.into_iter().filter_map(to_unfinished).collect())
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
    rows.count().get_result(conn)
}

pub fn set_way(conn: &mut Connection, id: &ClaimId, way: Way) -> Result<()> {
    diesel::update(enrolments::table.find(id)).set(enrolments::way.eq(way)).run(conn)
}

pub fn set_sent_at(conn: &mut Connection, id: &ClaimId, at: Option<Timestamp>) -> Result<()> {
    diesel::update(enrolments::table.find(id)).set(enrolments::sent_at.eq(at)).run(conn)
}

pub fn set_late_rejection(
    conn: &mut Connection,
    id: &ClaimId,
    reason: Option<RejectionReason>,
) -> Result<()> {
    let change = enrolments::late_rejection.eq(reason);
    diesel::update(enrolments::table.find(id)).set(change).run(conn)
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
    diesel::update(enrolments::table.find(id)).set(change).run(conn)
}

pub fn set_photo_erasure(conn: &mut Connection, id: &ClaimId, at: Option<Timestamp>) -> Result<()> {
    let change = enrolments::photo_erase_at.eq(at);
    diesel::update(enrolments::table.find(id)).set(change).run(conn)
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
    rows.select(enrolments::id).load(conn)
}

table! {
    /// A ballot that a registration has opened.
    pub struct OpenedBallot in opened_ballots (claim_id, poll_id, number, link) {
        pub claim_id: ClaimId,
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        pub link: Link,
        pub slip_id: SlipId,
        /// A keyed digest of the serial in a link from the service.
        pub serial_digest: Option<String>,
        /// The registration's count of moves.
        pub moves: i64,
    }
}

/// Records a ballot. Returns false if the registration has opened it in the same way before.
pub fn save_opened_ballot(conn: &mut Connection, ballot: &OpenedBallot) -> Result<bool> {
    let key = (&ballot.claim_id, &ballot.poll_id, ballot.number, ballot.link);
    let is_new = diesel::delete(opened_ballots::table.find(key)).execute(conn)? == 0;
    diesel::insert_into(opened_ballots::table).values(ballot).run(conn)?;
    Ok(is_new)
}

pub fn find_by_serial(
    conn: &mut Connection,
    poll: &PollId,
    digest: &str,
) -> Result<Option<OpenedBallot>> {
    let row = opened_ballots::table
        .filter(opened_ballots::poll_id.eq(poll))
        .filter(opened_ballots::serial_digest.eq(digest));
    row.first_optional(conn)
}

pub fn list_opened_ballots(
    conn: &mut Connection,
    claims: &[&ClaimId],
) -> Result<Vec<OpenedBallot>> {
    load_in_batches(claims, |claims| {
        let rows = opened_ballots::table.filter(opened_ballots::claim_id.eq_any(claims));
        rows.load(conn)
    })
}

//! Gives the ballot link to an enrolled phone whose owner cannot get her slip.
//!
//! This takes two live approvals. A photo cannot be one of them, or a single insider could send a
//! forged photo and invent the call.

use yepiao_election::channels::approval::{Link, Method};
use yepiao_election::serial::Serial;
use yepiao_store::accounts::community;
use yepiao_store::owners::enrolment::{self, OpenedBallot};
use yepiao_store::voting::slip;
use yepiao_store::voting::voter::{self, Voter};

use crate::accounts::two_people::{Person, TwoPeople};
use crate::owners::claims::keys;
use crate::owners::identity_checks::{self, Check};
use crate::voting::balloting::casting::holders::Household;
use crate::voting::balloting::casting::{ballot_access, check_voting_runs, independence};
use crate::voting::balloting::check_offer;
use crate::voting::balloting::opening::slips::SlipLookup;
use crate::voting::balloting::opening::{self, voters};
use crate::voting::convening::prelude::*;

pub struct BallotLink {
    /// The flat to which the slip is addressed.
    pub unit: UnitAddress,
    /// The part of the link after `#`.
    pub fragment: Zeroizing<String>,
}

/// Two different people who have each approved the owner live.
pub(crate) struct Pair {
    pub(crate) people: TwoPeople,
    pub(crate) methods: [Method; 2],
}

pub(crate) fn find_pair(
    ctx: &mut Context<'_>,
    poll: &Poll,
    usable: &[Check],
) -> Result<Option<Pair>> {
    let mut approvers: Vec<(Person, Method)> = Vec::new();
    for check in usable.iter().rev().filter(|check| check.row.can_replace_slip()) {
        let second = independence::identify_witness(ctx, poll, &check.row)?;
        for (first, method) in &approvers {
            let people = TwoPeople::new(first.clone(), second.clone(), Refusal::SameHand);
            if let Ok(people) = people {
                return Ok(Some(Pair { people, methods: [*method, check.row.method] }));
            }
        }
        approvers.push((second, check.row.method));
    }
    Ok(None)
}

fn digest_serial(ctx: &Context<'_>, poll: &PollId, serial: &Serial) -> String {
    ctx.vault.keyed_digest("link_serial", &[poll, &serial.to_string()])
}

/// Finds the slip that a delivered link stands for. The link has its own serial, so that it can never
/// pass for the slip and open a ballot with a single approval.
pub(crate) fn find_slip(
    ctx: &mut Context<'_>,
    poll: &PollId,
    serial: &Serial,
) -> Result<Option<SlipLookup>> {
    let digest = digest_serial(ctx, poll, serial);
    let Some(OpenedBallot { number, slip_id, .. }) =
        enrolment::find_by_serial(ctx.conn, poll, &digest)?
    else {
        return Ok(None);
    };

    Ok(Some(if slip::voided_ids(ctx.conn, &[&slip_id])?.is_empty() {
        SlipLookup::Valid { number, slip: slip_id }
    } else {
        SlipLookup::Void { number }
    }))
}

/// Returns the id of the registration that this key enrols in the poll's community.
pub fn find_claim_id(ctx: &mut Context<'_>, poll: &PollId, key: &str) -> Result<ClaimId> {
    let (_, community) = polls::load_public(ctx, poll)?;
    Ok(keys::find_claim(ctx, &community.id, key)?.id)
}

/// Returns a link for each of the owner's votes, and logs its first delivery. The links that this
/// registration got before stop working.
pub fn deliver(ctx: &mut Context<'_>, poll_id: &PollId, key: &str) -> Result<Vec<BallotLink>> {
    let (poll, community) = polls::load_public(ctx, poll_id)?;
    check_voting_runs(&poll)?;
    if !check_offer::gives_links(ctx, &poll)? {
        return Err(Refusal::LinksNotOffered.into());
    }

    community::lock(ctx.conn, &community.id)?;
    let claim = keys::find_claim(ctx, &community.id, key)?.id;
    let checks = identity_checks::list_by_claims(ctx, &community.id, &[&claim])?;
    let check =
        checks.iter().find(|check| check.is_valid()).ok_or(Refusal::SecondApprovalNeeded)?;

    let mut links = Vec::new();
    let mut refusal = Refusal::NotOnFrozenRoll;
    for number in ballot_access::list_voter_numbers(ctx, &poll, &check.owner)? {
        let voter = voter::get(ctx.conn, poll_id, number)?;
        match deliver_one(ctx, &poll, &claim, &voter)? {
            Ok(link) => links.push(link),
            Err(reason) => refusal = reason,
        }
    }
    if links.is_empty() { Err(refusal.into()) } else { Ok(links) }
}

fn deliver_one(
    ctx: &mut Context<'_>,
    poll: &Poll,
    claim: &ClaimId,
    voter: &Voter,
) -> Result<Result<BallotLink, Refusal>> {
    let community = &poll.row.community_id;
    let household = Household::of_voter(ctx, community, voter)?;

    let mut usable = Vec::new();
    let mut refusal = Refusal::SecondApprovalNeeded;
    for check in identity_checks::list_by_claims(ctx, community, &[claim])? {
        if check.is_valid() && check.row.can_replace_slip() {
            match ballot_access::find_hindrance(ctx, poll, &household, &check)? {
                Some(hindrance) => refusal = hindrance,
                None => usable.push(check),
            }
        }
    }
    let Some(pair) = find_pair(ctx, poll, &usable)? else { return Ok(Err(refusal)) };

    let issued = slip::list_by_voter(ctx.conn, &voter.poll_id, voter.number)?;
    let Some(slip) = issued.iter().find(|slip| slip.void_at.is_none()) else {
        return Ok(Err(Refusal::SlipVoid));
    };
    let serial = Serial::random(ctx.rng);
    let credential = voters::credential(ctx, voter)?
        .or_inconsistent(&voter.poll_id, "is open but has no credentials")?;

    let ballot = OpenedBallot {
        claim_id: claim.clone(),
        poll_id: voter.poll_id.clone(),
        number: voter.number,
        link: Link::Service,
        slip_id: slip.id.clone(),
        serial_digest: Some(digest_serial(ctx, &voter.poll_id, &serial)),
        moves: enrolment::get(ctx.conn, claim)?.moves,
    };
    if enrolment::save_opened_ballot(ctx.conn, &ballot)? {
        let details = [
            ("voter", voter.number.into()),
            ("first", pair.people.first().account().as_str().into()),
            ("second", pair.people.second().account().as_str().into()),
        ];
        audit::record(ctx, community, None, Action::LinkDelivered, &voter.poll_id, &details)?;
    }

    let fragment = Zeroizing::new(format!("{}.{serial}", *credential));
    Ok(Ok(BallotLink { unit: opening::to_address(voter), fragment }))
}

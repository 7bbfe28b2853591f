//! Reports the status of a [request](super::requests) to the owner and the canvasser.
//!
//! The status depends only on what staff have done, never on the ballot log. It must not reveal who
//! has voted, because the chair can gain access to an owner's My Home page, and anyone can make a
//! request for any flat.

use yepiao_store::accounts::membership;
use yepiao_store::voting::slip::{self, Slip};
use yepiao_store::voting::voter_request::{self, VoterRequest};
use yepiao_store::voting::{paper, poll, poll_staff, slip_delivery, voter};

use crate::accounts::buildings::normalize_buildings;
use crate::accounts::staff;
use crate::owners::pass::{self, Owner};
use crate::voting::balloting::casting::callbacks;
use crate::voting::balloting::casting::requests::{self, RequestDetails, RequestKind, Way};
use crate::voting::convening::prelude::*;

/// A ticket's lifetime, which is longer than any voting period.
const TICKET_TTL: TimeDelta = TimeDelta::days(120);
/// The poll phases in which My Home shows requests.
const SHOWN_PHASES: [Phase; 5] =
    [Phase::Announced, Phase::Open, Phase::Closed, Phase::Counted, Phase::Published];

text_enum! {
    pub enum RequestState {
        Waiting,
        /// The new slip has been issued but not yet delivered.
        Ready,
        Delivered,
        /// The new slip was sent by SMS.
        Sent,
        /// Staff have handed over the paper ballot or closed the request. Both cases share one
        /// state, so that a stranger who made the request cannot learn that the flat votes on
        /// paper.
        Closed,
        /// Voting ended before the request was handled.
        Expired,
    }
}

impl RequestState {
    pub(crate) const fn is_pending(self) -> bool {
        matches!(self, Self::Waiting | Self::Ready)
    }
}

/// A request as its owner sees it.
pub struct RequestProgress {
    pub poll: PollId,
    pub way: Way,
    pub state: RequestState,
    pub requested_at: Timestamp,
    /// The deadline for handling the request. It is set only while the request is pending.
    pub due_at: Option<Timestamp>,
    /// When the latest paper ballot was handed over. This is shown only to the owner.
    pub issued_at: Option<Timestamp>,
    pub is_voting_over: bool,
    /// The name of the canvasser who will come.
    pub canvasser: Option<String>,
    /// Name and phone number of the poll's contact.
    pub contact: Option<(String, String)>,
}

/// A ticket's payload. It includes the delivery method, because other people may request a
/// different one for the same flat.
#[derive(Serialize, Deserialize)]
struct Ticket {
    request: VoterRequestId,
    way: Way,
}

fn ticket_scope(poll: &PollId) -> String {
    format!("request|{poll}")
}

/// Picks a voter's newest request of each kind. `rows` must be sorted oldest first.
pub(crate) fn pick_newest(rows: &[VoterRequest]) -> Vec<&VoterRequest> {
    let newest = |kind| {
        rows.iter()
            .filter(|row| row.wants == kind)
            .max_by_key(|row| row.ended_at.unwrap_or(Timestamp::MAX))
    };
    [RequestKind::Slip, RequestKind::Paper].into_iter().filter_map(newest).collect()
}

/// Derives a request's state. `slips` holds all of the voter's slips, and `delivery_recorded_at` is
/// when the valid slip's delivery was recorded.
pub(crate) fn derive_state(
    poll: &Poll,
    row: &VoterRequest,
    slips: &[Slip],
    delivery_recorded_at: Option<Timestamp>,
) -> RequestState {
    let state = match (row.ended_at, row.wants) {
        (None, _) => RequestState::Waiting,
        (Some(_), RequestKind::Paper) => RequestState::Closed,
        (Some(ended_at), RequestKind::Slip) => {
            let replacement = slips.iter().find(|slip| {
                slips.len() > 1 && slip.void_at.is_none() && slip.issued_at >= ended_at
            });
            match replacement {
                _ if delivery_recorded_at >= Some(ended_at) => RequestState::Delivered,
                Some(slip) if slip.sent.is_some() => RequestState::Sent,
                Some(_) => RequestState::Ready,
                None => RequestState::Closed,
            }
        }
    };

    if state.is_pending() && !requests::accepts_requests(poll) {
        RequestState::Expired
    } else {
        state
    }
}

fn load_state(ctx: &mut Context<'_>, poll: &Poll, row: &VoterRequest) -> Result<RequestState> {
    let slips = slip::list_by_voter(ctx.conn, &row.poll_id, row.number)?;
    let mut records = slip_delivery::list_by_voter(ctx.conn, &row.poll_id, row.number)?;
    records.retain(|record| {
        slips.iter().any(|slip| slip.id == record.slip_id && slip.void_at.is_none())
    });

    let ids: Vec<&DeliveryId> = records.iter().map(|record| &record.id).collect();
    let retractions = slip_delivery::retractions(ctx.conn, &ids)?;
    let delivery = records
        .iter()
        .rfind(|record| retractions.iter().all(|retraction| retraction.delivery_id != record.id));
    Ok(derive_state(poll, row, &slips, delivery.map(|record| record.recorded_at)))
}

/// Returns the earliest deadline among the undelivered replacement slips in the caller's buildings.
pub(crate) fn find_promised_delivery(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<Timestamp>> {
    for (row, building) in voter_request::list_awaiting_delivery(ctx.conn, &poll.row.id)? {
        if access.may_work_in(&building) && load_state(ctx, poll, &row)? == RequestState::Ready {
            return Ok(Some(requests::due_at(poll, row.asked_at)));
        }
    }
    Ok(None)
}

/// Returns the name of a canvasser who is assigned to this voter's building.
fn find_canvasser(ctx: &mut Context<'_>, poll: &Poll, number: i64) -> Result<Option<String>> {
    let community = &poll.row.community_id;
    let id = &poll.row.id;
    let voter = voter::get(ctx.conn, id, number)?;

    let needs_appointment =
        poll_staff::assigned_roles(ctx.conn, community, id)?.contains(&Role::Canvasser);
    let appointed = poll_staff::list_accounts(ctx.conn, id, Role::Canvasser)?;

    let mut names = Vec::new();
    let mut buildings = Vec::new();
    for person in membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)? {
        if person.membership.role == Role::Canvasser
            && (!needs_appointment || appointed.contains(&person.membership.account_id))
        {
            buildings.extend(staff::parse_buildings(&person.membership.buildings)?);
            names.resize(buildings.len(), person.name);
        }
    }

    let buildings = normalize_buildings(ctx, community, &buildings)?;
    let found = names.into_iter().zip(buildings).find(|(_, building)| *building == voter.building);
    Ok(found.map(|(name, _)| name))
}

fn load_progress(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &VoterRequest,
    way: Way,
) -> Result<RequestProgress> {
    let state = load_state(ctx, poll, row)?;
    let comes_to_door = state == RequestState::Ready || (state.is_pending() && !way.is_remote());
    Ok(RequestProgress {
        poll: poll.row.id.clone(),
        way,
        state,
        requested_at: row.asked_at,
        due_at: state.is_pending().then(|| requests::due_at(poll, row.asked_at)),
        issued_at: None,
        is_voting_over: !requests::accepts_requests(poll),
        canvasser: if comes_to_door { find_canvasser(ctx, poll, row.number)? } else { None },
        contact: poll.contact.as_ref().map(|contact| (contact.name.clone(), contact.phone.clone())),
    })
}

/// Returns a ticket for tracking a new request, along with the request's current status.
pub fn issue_ticket(
    ctx: &mut Context<'_>,
    poll: &PollId,
    request: VoterRequestId,
    details: &RequestDetails,
) -> Result<(Zeroizing<String>, RequestProgress)> {
    let until = ctx.now + TICKET_TTL;
    let ticket =
        pass::write_pass(ctx, &ticket_scope(poll), &Ticket { request, way: details.way }, until)?;
    let progress = find_by_ticket(ctx, poll, &ticket)?;
    Ok((ticket, progress))
}

pub fn find_by_ticket(
    ctx: &mut Context<'_>,
    poll: &PollId,
    ticket: &str,
) -> Result<RequestProgress> {
    let ticket: Ticket =
        pass::read_pass(ctx, &ticket_scope(poll), ticket).map_err(|error| match error {
            Error::Refused(_) => Error::NotFound,
            other => other,
        })?;
    let (loaded_poll, _) = polls::load_public(ctx, poll)?;
    let row = voter_request::by_id(ctx.conn, poll, &ticket.request)?.ok_or(Error::NotFound)?;
    load_progress(ctx, &loaded_poll, &row, ticket.way)
}

/// Lists the newest requests that anyone has made for an owner's flats, in polls that are not yet
/// final. Ownership comes from the frozen voter list, so someone who bought a flat later sees none.
pub fn list_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<RequestProgress>> {
    let mut own = Vec::new();
    for id in poll::ids_in_phases(ctx.conn, community, &SHOWN_PHASES)? {
        for (number, holders) in voter_request::list_requesters(ctx.conn, &id, &owner.holder)? {
            let holders: Vec<OwnerId> = column::from_json("poll_voters.holders", &holders)?;
            if !holders.contains(&owner.holder)
                || holders.iter().all(|holder| holder != owner.phone_holder())
            {
                continue;
            }

            let poll = polls::load_as_system(ctx, &id)?;
            let rows = voter_request::list_in_range(ctx.conn, &id, number, number)?;
            for row in pick_newest(&rows) {
                let callback = callbacks::open(ctx, row)?.pop().filter(|_| row.is_remote);
                let way = callback.map_or(row.wants.into(), |callback| callback.way);
                let mut progress = load_progress(ctx, &poll, row, way)?;

                // Unlike the holder of a ticket, the owner may know that the paper was handed over.
                if row.wants == RequestKind::Paper && progress.state == RequestState::Closed {
                    let hand_overs = paper::list_hand_overs(ctx.conn, &id, &[number])?;
                    progress.issued_at = hand_overs.into_iter().map(|(_, at)| at).max();
                }
                if progress.issued_at.is_some() {
                    progress.state = RequestState::Delivered;
                }
                own.push(progress);
            }
        }
    }

    Ok(own)
}

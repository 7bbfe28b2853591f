//! Requests for a paper ballot or a new slip. A request only informs the staff; it does not void or send anything.
//!
//! A request is closed when the slip is replaced, the paper ballot is handed over, somebody marks it as done, or the voting ends.
//! Casting a vote closes a request only if the request was made with the slip. Otherwise staff could create a request for every
//! home and learn who has voted by watching which requests disappear.

use std::collections::HashSet;

use crate::assembly::course::Phase;
use crate::election::roll::UnitAddress;
use crate::flows::accounts::audit::{self, Action};
use crate::flows::base::column;
use crate::flows::owners::rolls;
use crate::flows::voting::casting::{CastingPoll, session};
use crate::flows::voting::polls::{self, Poll};
use crate::flows::{CommunityAccess, Context, Error, Fault, FieldFault, Refusal, Result};
use crate::store::Millis;
use crate::store::voting::log::{self, Participation};
use crate::store::voting::voter;
pub(crate) use crate::store::voting::voter_request::RequestKind;
use crate::store::voting::voter_request::{self, VoterRequest};

/// Maximum length of each part of an address, in characters.
const MAX_ADDRESS_PART_LEN: usize = 100;

/// A request that the staff have not handled yet.
pub(crate) struct PendingRequest {
    pub(crate) id: String,
    /// The voter's number.
    pub(crate) number: i64,
    /// The address to which the voter's slip is delivered.
    pub(crate) unit: UnitAddress,
    /// The voter's masked name.
    pub(crate) name: String,
    /// The kind of request: paper ballot or new slip.
    pub(crate) kind: RequestKind,
    /// Whether the request was made with the voter's slip.
    pub(crate) has_slip: bool,
    /// When the request was first made.
    pub(crate) requested_at: Millis,
}

/// Who makes the request.
#[derive(Clone, Copy)]
enum Requester {
    /// Somebody who only entered the home's address.
    Anonymous,
    /// Somebody who has the slip.
    SlipHolder { has_voted: bool },
}

fn accepts_requests(poll: &Poll) -> bool {
    matches!(poll.phase(), Phase::Announced | Phase::Open)
}

/// Records a request from the session's voter. No second factor is required, because the voters who need a paper ballot are those
/// who cannot receive the code.
pub(crate) fn create_with_slip(ctx: &mut Context<'_>, poll: &CastingPoll, secret: &str, wants: RequestKind) -> Result<()> {
    let session = session::load_active_session(ctx, poll, secret)?;
    let has_voted = log::participation(ctx.conn, poll.poll_id(), &session.credential)?.is_some_and(|row| row.took_part());
    save_request(ctx, (poll.poll_id(), session.number), wants, Requester::SlipHolder { has_voted })
}

/// Records a request for the home at an address, in any format. The response is the same for every home on the roll.
pub(crate) fn create_by_address(ctx: &mut Context<'_>, poll: &str, address: &UnitAddress, wants: RequestKind) -> Result<()> {
    for (field, text) in [("building", &address.building), ("stair", &address.stair), ("room", &address.room)] {
        if text.chars().count() > MAX_ADDRESS_PART_LEN {
            return Err(Refusal::Field { field, reason: FieldFault::Long }.into());
        }
    }
    let (loaded_poll, community) = polls::load_public(ctx, poll)?;
    if !accepts_requests(&loaded_poll) || voter::find_voter_list(ctx.conn, poll)?.is_none() {
        return Err(Refusal::RequestsClosed.into());
    }
    let unit = rolls::normalize_address(ctx, &community.id, address)?;
    let numbers = voters_of_unit(ctx, poll, &unit)?;
    if numbers.is_empty() {
        polls::check_in_extent(ctx, &loaded_poll, address)?;
        return Err(Refusal::HomeUnknown.into());
    }
    numbers.into_iter().try_for_each(|number| save_request(ctx, (poll, number), wants, Requester::Anonymous))
}

/// Returns the numbers of the voters who own a unit. Also finds owners of several flats whose slip went to another flat.
fn voters_of_unit(ctx: &mut Context<'_>, poll: &str, unit: &UnitAddress) -> Result<Vec<i64>> {
    let mut numbers = voter::numbers_by_address(ctx.conn, poll, (&unit.building, &unit.stair, &unit.room))?;
    if numbers.is_empty() {
        for (number, units) in voter::list_other_units(ctx.conn, poll)? {
            let units: Vec<UnitAddress> = column::from_json("poll_voters.other_units", &units)?;
            numbers.extend(units.contains(unit).then_some(number));
        }
    }
    Ok(numbers)
}

fn save_request(ctx: &mut Context<'_>, (poll, number): (&str, i64), wants: RequestKind, requester: Requester) -> Result<()> {
    // Lock the poll, so that concurrent requests run one after another and the second one sees the first.
    if !accepts_requests(&polls::lock_as_system(ctx, poll)?) {
        return Err(Refusal::RequestsClosed.into());
    }
    let has_slip = matches!(requester, Requester::SlipHolder { .. });
    let ends_with_vote = matches!(requester, Requester::SlipHolder { has_voted: false });
    if let Some(existing) = voter_request::find_open_request(ctx.conn, (poll, number), wants)? {
        // Take `ends_with_vote` from the newest request. Otherwise a request repeated after voting would never be listed.
        return Ok(voter_request::renew(ctx.conn, &existing.id, existing.with_slip || has_slip, ends_with_vote)?);
    }
    let row = VoterRequest {
        id: ctx.new_id(),
        poll_id: poll.to_owned(),
        number,
        wants,
        with_slip: has_slip,
        ends_with_vote,
        asked_at: ctx.now,
        ended_at: None,
    };
    Ok(voter_request::add(ctx.conn, &row)?)
}

/// Lists the open requests, oldest first. A canvasser gets only the requests from their assigned buildings.
pub(crate) fn list(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<Vec<PendingRequest>> {
    if !accepts_requests(poll) {
        return Ok(Vec::new());
    }
    let mut rows = voter_request::list_open_requests(ctx.conn, &poll.row.id)?;
    rows.retain(|(_, voter)| access.may_work_in(&voter.building));
    let credentials = rows.iter().filter(|(row, _)| row.ends_with_vote).filter_map(|(_, voter)| voter.point.clone());
    let voters: Vec<_> = credentials.map(|credential| (poll.row.id.as_str(), credential)).collect();
    let participations = log::participations(ctx.conn, &voters)?;
    let used_credentials: HashSet<String> =
        participations.into_iter().filter(Participation::took_part).map(|row| row.credential).collect();
    rows.retain(|(row, voter)| !row.ends_with_vote || voter.point.as_ref().is_none_or(|point| !used_credentials.contains(point)));
    let requests = rows.into_iter().map(|(row, voter)| {
        Ok(PendingRequest {
            kind: row.wants,
            id: row.id,
            number: row.number,
            unit: UnitAddress { building: voter.building, stair: voter.stair, room: voter.room },
            name: voter.masked_name,
            has_slip: row.with_slip,
            requested_at: row.asked_at,
        })
    });
    requests.collect()
}

/// Marks a request as done, unless it is already closed. The caller must have locked the poll.
pub(crate) fn mark_done(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll, id: &str) -> Result<()> {
    let poll = poll.row.id.as_str();
    let row = voter_request::by_id(ctx.conn, poll, id)?.ok_or(Error::NotFound)?;
    let voter = voter::by_number(ctx.conn, poll, row.number)?.ok_or(Fault::Impossible("a request of nobody"))?;
    if !access.may_work_in(&voter.building) {
        return Err(Refusal::OtherBuilding.into());
    }
    if row.ended_at.is_some() {
        return Ok(());
    }
    voter_request::end(ctx.conn, (poll, row.number), row.wants, ctx.now)?;
    audit::record_in_community(
        ctx,
        access,
        Action::RequestDone,
        poll,
        &[("voter", row.number.into()), ("wants", row.wants.as_str().into())],
    )
}

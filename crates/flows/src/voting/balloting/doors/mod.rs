//! Reaching every home. [`homes`] lists each one's state and next action, and [`visits`] records
//! what canvassers report from the door. [`unreachable`](mod@unreachable) handles delivery by public
//! notice, [`register`] documents all deliveries, and [`ticks`] records who was seen at a ballot box.

pub mod flats;
pub mod homes;
pub mod photos;
pub mod register;
pub mod ticks;
pub mod unreachable;
pub mod visits;

use visits::Outcome;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::account;
use yepiao_store::voting::slip::{self, Slip};
use yepiao_store::voting::voter_request::{self, VoterRequest};
use yepiao_store::voting::{paper, visit};

use crate::voting::balloting::casting::callbacks;
use crate::voting::balloting::casting::request_states::{self, RequestState};
use crate::voting::balloting::casting::requests::{self, RequestKind, Way};
use crate::voting::balloting::opening::deliveries::{
    self, DeliveryMethod, Filter, SlipSummary, State,
};
use crate::voting::balloting::opening::slips;
use crate::voting::convening::prelude::*;

/// Number of households read per query.
const BATCH_SIZE: i64 = 1000;

/// A voter's household, with its slip and visits.
pub struct Household {
    /// The voter, the state of the slip and its deliveries.
    pub summary: SlipSummary,
    /// The state of the delivery that the household is waiting for. In a paper-only poll this is
    /// the paper ballot, because slips are never handed out.
    pub state: State,
    /// Whether the household has been handed a paper ballot.
    pub has_paper: bool,
    /// Whether that ballot answered a request from an owner who is away.
    pub has_postal_ballot: bool,
    /// The id of the valid printed slip.
    pub slip: Option<SlipId>,
    /// The slip's serial. The serial of a replacement slip is hidden until voting ends, because
    /// somebody who has the lost slip could use it together with the new serial.
    pub serial: Option<String>,
    /// The name of the person who delivered the slip.
    pub deliverer: Option<String>,
    /// The visits that were not withdrawn, oldest first.
    pub visits: Vec<Visit>,
    pub requests: Vec<DoorRequest>,
}

impl Household {
    fn find_request(&self, kind: RequestKind) -> Option<&DoorRequest> {
        self.requests.iter().find(|request| request.kind == kind)
    }
}

/// A pending request that an owner made online. Voting does not close it.
pub struct DoorRequest {
    pub id: VoterRequestId,
    pub kind: RequestKind,
    pub state: RequestState,
    /// The requested delivery methods, without duplicates.
    pub ways: Vec<Way>,
    /// Whether the request was made with the voter's slip.
    pub has_slip: bool,
    /// Whether the request came only from owners who are away.
    pub is_remote: bool,
    pub has_approved_address: bool,
    pub requested_at: Timestamp,
    pub due_at: Timestamp,
}

impl DoorRequest {
    fn open(
        ctx: &Context<'_>,
        poll: &Poll,
        row: &VoterRequest,
        state: RequestState,
    ) -> Result<Self> {
        let callbacks = callbacks::open(ctx, row)?;
        let is_requested = |way: &Way| {
            (!row.is_remote && *way == Way::from(row.wants))
                || callbacks.iter().any(|callback| callback.way == *way)
        };

        Ok(Self {
            id: row.id.clone(),
            kind: row.wants,
            state,
            ways: Way::ALL.iter().copied().filter(is_requested).collect(),
            has_slip: row.with_slip,
            is_remote: row.is_remote,
            has_approved_address: callbacks.iter().any(|callback| callback.is_address_approved),
            requested_at: row.asked_at,
            due_at: requests::due_at(poll, row.asked_at),
        })
    }
}

/// A visit to a household.
pub struct Visit {
    pub row: visit::Visit,
    pub outcome: Outcome,
    pub visitor: String,
    /// Whether the visit contradicts the recorded delivery: the slip was handed over again, or was
    /// refused after its delivery.
    pub has_conflict: bool,
    /// Whether a paper ballot was requested at this visit and has since been handed over.
    pub got_paper: bool,
}

/// Lists the households in the order of the roll, which is also the order of the visits. A
/// canvasser sees only their assigned buildings.
pub(crate) fn list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    filter: Filter<'_>,
) -> Result<Vec<Household>> {
    let mut households: Vec<Household> = Vec::new();
    loop {
        let after = households.last().map_or(0, |household| household.summary.number);
        let page = deliveries::list(ctx, access, poll, filter, after, BATCH_SIZE)?;
        if page.is_empty() {
            return Ok(households);
        }
        households.extend(load_households(ctx, poll, page)?);
    }
}

/// Loads one household. Fails if the caller is a canvasser who is not assigned to its building.
fn load(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
) -> Result<Household> {
    let Some(summary) = deliveries::find_by_voter(ctx, access, poll, number)? else {
        return Err(if access.allowed_buildings().is_some() {
            Refusal::OtherBuilding.into()
        } else {
            Error::NotFound
        });
    };
    load_households(ctx, poll, vec![summary])?.pop().ok_or(Error::NotFound)
}

fn group_by_voter<T>(rows: Vec<T>, number: impl Fn(&T) -> i64) -> HashMap<i64, Vec<T>> {
    let mut groups: HashMap<i64, Vec<T>> = HashMap::new();
    for row in rows {
        groups.entry(number(&row)).or_default().push(row);
    }
    groups
}

/// Adds slips, visits and names to a page of voters. The page must be in the order of the roll.
fn load_households(
    ctx: &mut Context<'_>,
    poll: &Poll,
    page: Vec<SlipSummary>,
) -> Result<Vec<Household>> {
    let (Some(first), Some(last)) = (page.first(), page.last()) else { return Ok(Vec::new()) };
    let id = &poll.row.id;
    let visits = visit::list_in_range(ctx.conn, id, first.number, last.number)?;

    let deliverers =
        page.iter().filter_map(SlipSummary::delivery).map(|record| &record.row.handed_by);
    let account_ids: BTreeSet<&AccountId> =
        visits.iter().map(|row| &row.visited_by).chain(deliverers).collect();
    let names: HashMap<AccountId, String> =
        account::names(ctx.conn, &Vec::from_iter(account_ids))?.into_iter().collect();

    let numbers: Vec<i64> = page.iter().map(|summary| summary.number).collect();
    let hand_overs = paper::list_hand_overs(ctx.conn, id, &numbers)?;
    let hand_overs = group_by_voter(hand_overs, |(number, _)| *number);

    let mut visits = group_by_voter(visits, |row| row.number);
    let mut slips_by_voter =
        group_by_voter(slip::list_in_range(ctx.conn, id, first.number, last.number)?, |row| {
            row.number
        });
    let request_rows = voter_request::list_in_range(ctx.conn, id, first.number, last.number)?;
    let mut requests_by_voter = group_by_voter(request_rows, |row| row.number);

    let to_household = |summary: SlipSummary| -> Result<Household> {
        let issued_slips = slips_by_voter.remove(&summary.number).unwrap_or_default();
        let valid_slip =
            issued_slips.iter().find(|slip| slip.void_at.is_none() && slip.sent.is_none());
        let slip_with_visible_serial = valid_slip
            .filter(|_| !poll.is_paper_only())
            .filter(|_| issued_slips.len() == 1 || poll.phase() > Phase::Open);

        let hand_overs = hand_overs.get(&summary.number).map_or(&[][..], Vec::as_slice);
        let state = if poll.is_paper_only() && !hand_overs.is_empty() {
            State::HandedOver(DeliveryMethod::InPerson)
        } else {
            summary.state
        };

        let own_visits = visits.remove(&summary.number).unwrap_or_default();
        let rows = own_visits.into_iter().filter(|row| is_valid_visit(row, &summary));
        let to_visit = |row: visit::Visit| -> Result<Visit> {
            let outcome = row.outcome;
            let visitor = names.get(&row.visited_by).cloned().unwrap_or_default();
            let got_paper = outcome == Outcome::WantsPaper
                && hand_overs.iter().any(|(_, at)| *at >= row.visited_at);
            let has_conflict = has_conflict(&row, outcome, &summary, valid_slip);
            Ok(Visit { has_conflict, got_paper, row, outcome, visitor })
        };

        let request_rows = requests_by_voter.remove(&summary.number).unwrap_or_default();
        let delivery_recorded_at = summary.delivery().map(|record| record.row.recorded_at);
        let mut pending_requests = Vec::new();
        for row in request_states::pick_newest(&request_rows) {
            let state =
                request_states::derive_state(poll, row, &issued_slips, delivery_recorded_at);
            if state.is_pending() {
                pending_requests.push(DoorRequest::open(ctx, poll, row, state)?);
            }
        }

        let was_posted = |row: &VoterRequest| {
            row.is_remote
                && row.wants == RequestKind::Paper
                && hand_overs.iter().any(|(_, at)| *at >= row.asked_at)
        };

        Ok(Household {
            state,
            has_paper: !hand_overs.is_empty(),
            has_postal_ballot: request_rows.iter().any(was_posted),
            requests: pending_requests,
            slip: valid_slip.map(|slip| slip.id.clone()),
            serial: slip_with_visible_serial
                .map(|slip| slips::decrypt_serial(ctx, slip))
                .transpose()?
                .map(|serial| serial.grouped()),
            deliverer: summary
                .delivery()
                .and_then(|record| names.get(&record.row.handed_by).cloned()),
            visits: rows.map(to_visit).collect::<Result<_, _>>()?,
            summary,
        })
    };

    page.into_iter().map(to_household).collect()
}

/// Whether a visit is still valid: neither the visit nor its delivery record was withdrawn.
fn is_valid_visit(visit: &visit::Visit, summary: &SlipSummary) -> bool {
    let mut retracted_records =
        summary.records.iter().filter(|record| record.retraction_reason.is_some());
    visit.withdrawn_at.is_none()
        && retracted_records.all(|record| visit.delivery_id.as_ref() != Some(&record.row.id))
}

fn has_conflict(
    visit: &visit::Visit,
    outcome: Outcome,
    summary: &SlipSummary,
    valid: Option<&Slip>,
) -> bool {
    if outcome == Outcome::Refused {
        return summary.delivery().is_some_and(|record| record.row.handed_at < visit.visited_at);
    }
    visit.delivery_id.is_none()
        && valid.is_some_and(|slip| visit.slip_id.as_ref() == Some(&slip.id))
}

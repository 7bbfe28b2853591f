//! API views of households and visits.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::views::rolls::Address;
use yepiao_api::{Rfc3339, to_rfc3339};
use yepiao_flows::owners::rolls::unknown;
use yepiao_flows::voting::casting::request_states::RequestState;
use yepiao_flows::voting::casting::requests::RequestKind;
use yepiao_flows::voting::doors;
use yepiao_flows::voting::doors::flats::Flat;
use yepiao_flows::voting::doors::visits::Outcome;
use yepiao_flows::voting::opening::deliveries::State as SlipState;

/// A voter's household, with its slip and visits.
#[derive(Serialize, ToSchema)]
#[schema(as = Door)]
pub(super) struct HouseholdView {
    /// The voter's number on the roll.
    number: i64,
    building: String,
    stair: String,
    #[schema(example = "501")]
    room: String,
    /// Masked name.
    name: String,
    /// Whether an unknown owner or an heir has to register before voting. If so, `name` is a
    /// placeholder.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    is_owner_unknown: bool,
    /// The slip's state. In a paper-only poll, `handed_over` refers to the paper ballot.
    state: SlipState,
    /// The id of the voter's printed slip that is currently valid.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    slip: Option<String>,
    /// The serial on the slip's stub. For a replacement slip, it is missing until voting has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    serial: Option<String>,
    /// The name of the person who delivered the slip.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    deliverer: Option<String>,
    /// The visits, oldest first, without withdrawn ones.
    visits: Vec<Visit>,
    /// The owner's outstanding online requests. Voting does not close a request.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    requests: Vec<DoorRequest>,
}

/// A request for a new slip or a paper ballot.
#[derive(Serialize, ToSchema)]
struct DoorRequest {
    wants: RequestKind,
    state: RequestState,
    /// Whether the owner is away and expects a call instead of a visit.
    away: bool,
    /// The time by which the owner was promised a visit or a call.
    due: Rfc3339,
}

impl From<doors::DoorRequest> for DoorRequest {
    fn from(request: doors::DoorRequest) -> Self {
        Self {
            wants: request.kind,
            state: request.state,
            away: request.is_remote,
            due: to_rfc3339(request.due_at),
        }
    }
}

/// A visit to a household.
#[derive(Serialize, ToSchema)]
struct Visit {
    id: String,
    outcome: Outcome,
    at: Rfc3339,
    /// The account of the person who made the visit.
    by: String,
    /// The name of the person who made the visit.
    visitor: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    come_back_at: Option<Rfc3339>,
    has_photo: bool,
    /// Whether this visit contradicts the recorded delivery, because it reports a second handover
    /// or a later refusal.
    conflicts: bool,
    /// Present and true if the voter asked for a paper ballot during this visit and has since
    /// received one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    got_paper: bool,
}

impl From<doors::Visit> for Visit {
    fn from(
        doors::Visit { row, outcome, visitor, has_conflict: conflicts, got_paper }: doors::Visit,
    ) -> Self {
        let at = to_rfc3339(row.visited_at);
        let come_back_at = row.come_back_at.map(to_rfc3339);
        Self {
            id: row.id.into(),
            outcome,
            at,
            by: row.visited_by.into(),
            visitor,
            come_back_at,
            has_photo: row.has_photo,
            conflicts,
            got_paper,
        }
    }
}

impl From<doors::Household> for HouseholdView {
    fn from(household: doors::Household) -> Self {
        let doors::Household { summary, state, slip, serial, deliverer, visits, requests, .. } =
            household;

        Self {
            number: summary.number,
            building: summary.unit.building,
            stair: summary.unit.stair,
            room: summary.unit.room,
            is_owner_unknown: [unknown::LABEL, unknown::DECEASED_LABEL]
                .contains(&summary.name.as_str()),
            name: summary.name,
            state,
            slip: slip.map(String::from),
            serial,
            deliverer,
            visits: visits.into_iter().map(Visit::from).collect(),
            requests: requests.into_iter().map(DoorRequest::from).collect(),
        }
    }
}

/// One of a voter's flats.
#[derive(Serialize, ToSchema)]
#[schema(as = VoterFlat)]
pub(super) struct FlatView {
    /// The voter's number on the roll.
    number: i64,
    address: Address,
    /// Masked name.
    name: String,
    /// Whether the voter's slip and ballot are delivered to this flat.
    is_main: bool,
    /// Up to five of the voter's other flats, with the main one first.
    others: Vec<Address>,
}

impl From<&Flat> for FlatView {
    fn from(flat: &Flat) -> Self {
        Self {
            number: flat.number,
            address: flat.unit.clone().into(),
            name: flat.name.clone(),
            is_main: flat.is_main,
            others: flat.others.iter().cloned().map(Address::from).collect(),
        }
    }
}

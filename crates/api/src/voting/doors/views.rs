//! API views of households and visits.

use yepiao_flows::voting::balloting::casting::request_states::RequestState;
use yepiao_flows::voting::balloting::casting::requests::{RequestKind, Way};
use yepiao_flows::voting::balloting::doors;
use yepiao_flows::voting::balloting::doors::flats::Flat;
use yepiao_flows::voting::balloting::doors::homes::{
    Home, HomeState, Mark, NextAction, Registration,
};
use yepiao_flows::voting::balloting::doors::visits::Outcome;
use yepiao_flows::voting::balloting::opening::deliveries::State as SlipState;
use yepiao_server::prelude::*;
use yepiao_store::TextEnum as _;
use yepiao_store::owners::claim::RejectionReason;

/// A developer can own hundreds of flats.
const MAX_OTHER_FLATS: usize = 5;

/// A voter's home, with its state, slip and visits.
#[response(as = VoterHome)]
pub(super) struct HomeView {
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
    is_owner_unknown: bool,
    /// Up to five of the voter's other flats, which share this ballot.
    other_flats: Vec<Address>,
    state: HomeState,
    /// Missing if there is nothing to do.
    action: Option<NextAction>,
    marks: Vec<Mark>,
    /// `wants_paper` or `wants_help`, if the home asked for it at a visit and has not got it yet.
    wish: Option<Outcome>,
    /// Whether its tick cannot be removed, because voting has ended since it was entered.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_tick_locked: bool,
    /// Missing once the home has taken part.
    registration: Option<HomeRegistration>,
    /// The slip's state. In a paper-only poll, `handed_over` refers to the paper ballot.
    delivery: SlipState,
    /// When the valid slip was handed over.
    delivered_at: Option<Rfc3339>,
    /// The id of the voter's printed slip that is currently valid.
    slip: Option<String>,
    /// The serial on the slip's stub. For a replacement slip, it is missing until voting has ended.
    serial: Option<String>,
    /// The name of the person who delivered the slip.
    deliverer: Option<String>,
    /// The visits, oldest first, without withdrawn ones.
    visits: Vec<Visit>,
    /// The owner's outstanding online requests. Voting does not close a request.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    requests: Vec<DoorRequest>,
}

/// The registration that says most about a home.
#[response]
struct HomeRegistration {
    /// The claim's reference number. Missing for a check that was made without a registration.
    number: Option<String>,
    /// When it was decided or, until then, sent.
    since: Rfc3339,
    /// Whether the owner cannot get her slip, and so needs two live approvals.
    no_slip: bool,
    rejection: Option<RejectionReason>,
    /// Why its approval does not open this poll's ballot.
    hindrance: Option<BilingualText>,
}

impl From<Registration> for HomeRegistration {
    fn from(registration: Registration) -> Self {
        Self {
            number: registration.number,
            since: to_rfc3339(registration.since),
            no_slip: registration.has_no_slip,
            rejection: registration.rejection,
            hindrance: registration.hindrance.map(|refusal| refusal.describe().text.into()),
        }
    }
}

/// A request for a new slip or a paper ballot.
#[convert(from = doors::DoorRequest)]
#[response]
struct DoorRequest {
    id: String,
    #[maps_to(kind)]
    wants: RequestKind,
    state: RequestState,
    /// The kinds of help that were asked for. `sms`, `post` and `proxy` come with a phone number.
    ways: Vec<Way>,
    /// Whether the request was made with the voter's slip. If not, anybody could have typed the
    /// address, so ask the owner before replacing the slip.
    #[maps_to(has_slip)]
    with_slip: bool,
    /// Whether the owner is away and expects a call instead of a visit.
    #[maps_to(is_remote)]
    away: bool,
    /// Whether staff have approved an address to post the ballot to.
    #[maps_to(has_approved_address)]
    has_address: bool,
    #[maps_to(requested_at)]
    since: Rfc3339,
    /// The time by which the owner was promised a visit or a call.
    #[maps_to(due_at)]
    due: Rfc3339,
}

/// A visit to a household.
#[convert(from = doors::Visit)]
#[response]
struct Visit {
    #[maps_to(row.id)]
    id: String,
    outcome: Outcome,
    #[maps_to(row.visited_at)]
    at: Rfc3339,
    /// The account of the person who made the visit.
    #[maps_to(row.visited_by)]
    by: String,
    /// The name of the person who made the visit.
    visitor: String,
    #[maps_to(row.come_back_at)]
    come_back_at: Option<Rfc3339>,
    #[maps_to(row.has_photo)]
    has_photo: bool,
    /// Whether this visit contradicts the recorded delivery, because it reports a second handover
    /// or a later refusal.
    #[maps_to(has_conflict)]
    conflicts: bool,
    /// Present and true if the voter asked for a paper ballot during this visit and has since
    /// received one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    got_paper: bool,
}

impl From<Home> for HomeView {
    fn from(home: Home) -> Self {
        let (state, action, wish) = (home.state(), home.action(), home.wish());
        let marks = Mark::ALL.iter().copied().filter(|mark| home.has_mark(*mark)).collect();
        let is_owner_unknown = home.is_owner_unknown();
        let other_flats = home.other_flats.into_iter().take(MAX_OTHER_FLATS);
        let household = home.household;
        let summary = household.summary;

        Self {
            delivered_at: summary.delivery().map(|record| to_rfc3339(record.row.handed_at)),
            number: summary.number,
            building: summary.unit.building,
            stair: summary.unit.stair,
            room: summary.unit.room,
            name: summary.name,
            is_owner_unknown,
            other_flats: other_flats.map(Address::from).collect(),
            state,
            action,
            marks,
            wish,
            is_tick_locked: home.is_tick_locked,
            registration: home.registration.map(HomeRegistration::from),
            delivery: household.state,
            slip: household.slip.map(String::from),
            serial: household.serial,
            deliverer: household.deliverer,
            visits: household.visits.into_iter().map(Visit::from).collect(),
            requests: household.requests.into_iter().map(DoorRequest::from).collect(),
        }
    }
}

/// One of a voter's flats.
#[convert(from = &Flat)]
#[response(as = VoterFlat)]
pub(super) struct FlatView {
    /// The voter's number on the roll.
    number: i64,
    #[maps_to(unit)]
    address: Address,
    /// Masked name.
    name: String,
    /// Whether the voter's slip and ballot are delivered to this flat.
    is_main: bool,
    /// Up to five of the voter's other flats, with the main one first.
    others: Vec<Address>,
}

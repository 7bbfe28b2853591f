//! The JSON types that show an owner's registrations, slip and paper ballots to staff.

use yepiao_flows::owners::claims::find_due_day;
use yepiao_flows::voting::balloting::opening::deliveries::{
    DeliveryRecord, SlipSummary, State as SlipState,
};
use yepiao_flows::voting::balloting::opening::voters::VoterFilter;
use yepiao_flows::voting::balloting::paper::{PaperState, PaperSummary};
use yepiao_store::owners::claim;
use yepiao_store::owners::claim::{Basis, ClaimStatus, RejectionReason};
use yepiao_store::voting::paper::InvalidReason;
use yepiao_store::voting::slip_delivery::{CorrectionReason, DeliveryMethod};

use crate::prelude::*;
use crate::views::rolls::Unit;

/// An owner registration, without personal data.
#[response]
pub struct Claim {
    id: String,
    /// The reference number that was given to the claimant.
    number: String,
    state: ClaimStatus,
    unit: Unit,
    basis: Basis,
    /// Whether the request only changes the phone number.
    is_phone_change: bool,
    /// The deadline for the staff's reply. Present only for a pending phone number change.
    #[schema(format = Date)]
    due_on: Option<String>,
    created_at: Rfc3339,
    decided_at: Option<Rfc3339>,
    /// The reason for a rejection.
    reason: Option<RejectionReason>,
    /// The version of the roll that contains the confirmed claim.
    roll: Option<String>,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
}

impl From<claim::Claim> for Claim {
    fn from(row: claim::Claim) -> Self {
        Self {
            due_on: find_due_day(&row).map(|day| day.to_string()),
            is_phone_change: row.is_phone_change,
            id: row.id.into(),
            number: row.number,
            state: row.state,
            unit: Unit { building: row.building, stair: row.stair, room: row.room },
            basis: row.basis,
            created_at: to_rfc3339(row.created_at),
            decided_at: row.decided_at.map(to_rfc3339),
            reason: row.reason,
            roll: row.roll_id.map(String::from),
            version: row.version,
        }
    }
}

/// A voter with the state of their slip.
#[convert(from = SlipSummary)]
#[response(as = SlipListed)]
pub struct SlipListItem {
    /// The voter's number on the roll.
    number: i64,
    #[maps_to(unit.building)]
    building: String,
    #[maps_to(unit.stair)]
    stair: String,
    #[maps_to(unit.to_string())]
    room: String,
    /// The address in `room`, split into its components.
    #[maps_to(unit.clone())]
    address: Address,
    /// Masked name.
    name: String,
    /// `waiting` (not delivered yet), `handed_over`, `sent` (by SMS), `not_sent` (the SMS failed)
    /// or `void` (and not replaced).
    state: SlipState,
    /// All delivery records of this voter, including earlier slips and records marked as wrong.
    #[maps_to(records)]
    deliveries: Vec<DeliveryListItem>,
}

/// A delivery record.
#[convert(from = DeliveryRecord)]
#[response(as = DeliveryListed)]
struct DeliveryListItem {
    #[maps_to(row.id)]
    id: String,
    #[maps_to(row.how)]
    how: DeliveryMethod,
    /// The account that delivered the slip.
    #[maps_to(row.handed_by)]
    handed_by: String,
    #[maps_to(row.handed_at)]
    handed_at: Rfc3339,
    /// The account that recorded the delivery.
    #[maps_to(row.recorded_by)]
    recorded_by: String,
    #[maps_to(row.recorded_at)]
    recorded_at: Rfc3339,
    /// Whether the delivered slip is the voter's currently valid one.
    #[maps_to(is_for_valid_slip)]
    current: bool,
    /// Why the record is wrong: `came_back`, `other_slip`, `other_person` or `other`. Missing if it
    /// is correct.
    #[maps_to(retraction_reason)]
    taken_back: Option<CorrectionReason>,
}

/// A paper ballot and its state.
#[response(as = PaperListed)]
pub struct PaperListItem {
    /// The serial on the envelope: `ABCD-EFGH`.
    serial: String,
    /// The voter's number on the roll.
    number: Option<i64>,
    room: Option<String>,
    /// The address in `room`, split into its components.
    address: Option<Address>,
    state: PaperState,
    /// Why the paper ballot is invalid.
    because: Option<InvalidReason>,
}

impl From<PaperSummary> for PaperListItem {
    fn from(summary: PaperSummary) -> Self {
        let (number, unit) = summary.voter.unzip();
        Self {
            serial: summary.serial,
            number,
            room: unit.as_ref().map(ToString::to_string),
            address: unit.map(Address::from),
            state: summary.state,
            because: summary.reason,
        }
    }
}

/// A filter for voters. If no condition is set, it matches all voters.
#[convert(into = VoterFilter)]
#[request(as = VoterFilter)]
pub struct VoterQuery {
    #[schema(max_length = 40)]
    building: Option<String>,
    #[schema(max_length = 40)]
    stair: Option<String>,
    /// A voter's number on the roll.
    number: Option<i64>,
    /// Several voters' numbers on the roll.
    #[serde(default)]
    numbers: Vec<i64>,
}

//! Owner registrations, as shown to the person who submitted them, and their second review.

use yepiao_flows::owners::claims;
use yepiao_flows::voting::balloting::late_owners::{OwnerChange, Verdict};
use yepiao_store::owners::claim::{Claim, ClaimStatus};
use yepiao_store::voting::late_owner::LateOwnerState;

use crate::prelude::*;
use crate::views::rolls::Unit;

/// An owner registration that the caller submitted.
#[response]
pub struct OwnClaim {
    number: String,
    /// Whether the request only changes the phone number.
    is_phone_change: bool,
    unit: Unit,
    state: ClaimStatus,
    created_at: Rfc3339,
    decided_at: Option<Rfc3339>,
    /// The deadline for the staff's reply. Present only for a pending phone number change.
    #[schema(format = Date)]
    due_on: Option<String>,
    /// The staff's answer.
    answer: Option<Zeroizing<String>>,
    /// True if it was submitted by a signed-in owner, and missing otherwise.
    signed_in: Option<bool>,
}

pub fn to_claimed_unit(claim: &Claim) -> Unit {
    Unit { building: claim.building.clone(), stair: claim.stair.clone(), room: claim.room.clone() }
}

impl From<claims::OwnClaim> for OwnClaim {
    fn from(claims::OwnClaim { claim, answer, was_signed_in }: claims::OwnClaim) -> Self {
        Self {
            signed_in: was_signed_in.then_some(true),
            due_on: claims::find_due_day(&claim).map(|day| day.to_string()),
            unit: to_claimed_unit(&claim),
            number: claim.number,
            is_phone_change: claim.is_phone_change,
            state: claim.state,
            created_at: to_rfc3339(claim.created_at),
            decided_at: claim.decided_at.map(to_rfc3339),
            answer,
        }
    }
}

/// Whether a change of owners applies to a poll that had already been announced.
#[response]
pub struct SecondReview {
    /// The change applies once this is `approved`.
    state: LateOwnerState,
    /// Whether the caller made the change, and therefore cannot review it.
    is_confirmed_by_caller: bool,
    /// The full names of the owners who are added.
    #[schema(required = false)]
    added: Vec<String>,
    /// The full names of the owners who are removed.
    #[schema(required = false)]
    removed: Vec<String>,
}

impl SecondReview {
    pub fn new(change: &OwnerChange, caller: &AccountId) -> Self {
        Self {
            state: change.row.state,
            is_confirmed_by_caller: change.row.confirmed_by == *caller,
            added: change.content.added.clone(),
            removed: change.content.removed.clone(),
        }
    }
}

/// `approve` applies the change of owners to the poll. `decline` raises an objection instead.
#[convert(into = Verdict)]
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SecondVerdict {
    Approve,
    Decline,
}

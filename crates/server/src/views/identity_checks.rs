//! Identity checks, as owners and staff see them.

use yepiao_election::channels::approval::Method;
use yepiao_flows::owners::identity_checks::{BallotAccess, Check, CheckState};
use yepiao_store::owners::identity_check::CheckEnd;

use crate::prelude::*;

#[convert(into = Method)]
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LiveMethod {
    InPerson,
    Video,
    Call,
}

/// Whether a check is valid, or why it is not. `roll_changed` usually means that the flat was sold.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum AdvanceCheckState {
    Valid,
    Expired,
    RollChanged,
    Replaced,
    Revoked,
    SignedOut,
}

/// Whether a check opens the owner's ballot in a poll.
#[response]
struct CheckedBallot {
    /// The poll's id.
    poll: String,
    /// The error code that using the check would return. Missing if it opens the ballot.
    hindrance: Option<&'static str>,
    /// What the owner can do about the hindrance.
    advice: Option<BilingualText>,
    /// Whether another poll ends before this one opens. Its hindrance then does not yet affect a
    /// registration's stage.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_later: bool,
}

impl From<BallotAccess> for CheckedBallot {
    fn from(BallotAccess { poll, hindrance, is_later }: BallotAccess) -> Self {
        let advice = hindrance.map(|refusal| refusal.describe().text.into());
        Self {
            poll: poll.into(),
            hindrance: hindrance.map(|refusal| refusal.describe().code),
            advice,
            is_later,
        }
    }
}

/// One staff member's approval of an owner's identity.
#[response]
pub struct AdvanceCheck {
    id: String,
    state: AdvanceCheckState,
    /// The witness's name.
    witness: String,
    method: Method,
    checked_at: Rfc3339,
    expires_at: Rfc3339,
    /// The name of the person who revoked the check, or made a newer one.
    ended_by: Option<String>,
    /// When the check was replaced or revoked, or the owner signed out everywhere.
    ended_at: Option<Rfc3339>,
    /// For a valid check, one entry for each running poll that covers the owner and accepts checks.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    ballots: Vec<CheckedBallot>,
}

impl From<Check> for AdvanceCheck {
    fn from(check: Check) -> Self {
        let state = match check.state {
            CheckState::Valid => AdvanceCheckState::Valid,
            CheckState::Expired => AdvanceCheckState::Expired,
            CheckState::RollChanged => AdvanceCheckState::RollChanged,
            CheckState::Ended(CheckEnd::Replaced) => AdvanceCheckState::Replaced,
            CheckState::Ended(CheckEnd::Revoked) => AdvanceCheckState::Revoked,
            CheckState::Ended(CheckEnd::SignedOut) => AdvanceCheckState::SignedOut,
        };
        Self {
            id: check.row.id.into(),
            state,
            witness: check.witness_name,
            method: check.row.method,
            checked_at: to_rfc3339(check.row.checked_at),
            expires_at: to_rfc3339(check.expires_at),
            ended_by: check.ended_by_name,
            ended_at: check.row.ended_at.map(to_rfc3339),
            ballots: check.ballots.into_iter().map(CheckedBallot::from).collect(),
        }
    }
}

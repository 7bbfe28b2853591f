//! A request for a slip or a paper ballot, as its owner sees it.

use yepiao_flows::voting::balloting::casting::request_states::{RequestProgress, RequestState};
use yepiao_flows::voting::balloting::casting::requests::Way;

use crate::prelude::*;

/// The status of a request for a slip or a paper ballot. It does not reveal whether the household
/// has voted.
#[response]
pub struct OwnRequest {
    /// The poll's id.
    poll: String,
    way: Way,
    state: RequestState,
    since: Rfc3339,
    /// The deadline for staff to visit or call. Present only in the states `waiting` and `ready`.
    due: Option<Rfc3339>,
    /// When the latest paper ballot was handed over or posted. Shown only to a signed-in owner, in
    /// the state `delivered`.
    issued_at: Option<Rfc3339>,
    /// Whether voting has ended or was cancelled.
    voting_over: bool,
    /// The name of the canvasser who will come. Missing if the building has none, or if no visit is
    /// pending.
    canvasser: Option<String>,
    /// The name of the poll's contact.
    contact_name: Option<String>,
    /// The phone number of the poll's contact.
    contact_phone: Option<String>,
}

impl From<RequestProgress> for OwnRequest {
    fn from(progress: RequestProgress) -> Self {
        let (contact_name, contact_phone) = progress.contact.unzip();
        Self {
            poll: progress.poll.into(),
            way: progress.way,
            state: progress.state,
            since: to_rfc3339(progress.requested_at),
            due: progress.due_at.map(to_rfc3339),
            issued_at: progress.issued_at.map(to_rfc3339),
            voting_over: progress.is_voting_over,
            canvasser: progress.canvasser,
            contact_name,
            contact_phone,
        }
    }
}

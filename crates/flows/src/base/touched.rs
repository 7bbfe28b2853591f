//! Notes what a transaction may have changed, so that derived data can follow before it commits.

use std::collections::{BTreeMap, BTreeSet};

use yepiao_election::disclosure::Facts;
use yepiao_store::accounts::feed::EventType;
use yepiao_store::ids::{CommunityId, PollId};

/// Locking a poll, appending to its log and writing an audit entry fill this in. Every change does
/// one of those, so no flow has to know what depends on its data.
#[derive(Default)]
pub struct Touched {
    /// The polls whose voting has ended. A final poll comes with its facts from before the change.
    pub(crate) polls: BTreeMap<PollId, Option<Facts>>,
    pub(crate) communities: BTreeSet<CommunityId>,
    /// The polls in which somebody has taken part for the first time.
    pub(crate) raised_turnouts: BTreeSet<PollId>,
    /// What the flows have emitted for each community's feed, in order.
    pub(crate) events: BTreeMap<CommunityId, Vec<EmittedEvent>>,
}

/// An event that has no position in its feed yet.
pub(crate) struct EmittedEvent {
    pub(crate) kind: EventType,
    pub(crate) poll: Option<PollId>,
    pub(crate) object: Option<String>,
}

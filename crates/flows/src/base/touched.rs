//! Notes what a transaction may have changed, so that derived data can follow before it commits.

use yepiao_election::disclosure::Facts;
use yepiao_store::accounts::feed::EventType;
use yepiao_store::voting::log::TurnoutRow;

use crate::base::prelude::*;

/// Locking a poll, appending to its log and writing an audit entry fill this in. Every change does
/// one of those, so no flow has to know what depends on its data.
#[derive(Default)]
pub struct Touched {
    /// The polls whose voting has ended. A final poll comes with its facts from before the change.
    pub(crate) polls: BTreeMap<PollId, Option<Facts>>,
    pub(crate) communities: BTreeSet<CommunityId>,
    /// The latest totals of the polls whose turnout was written.
    pub(crate) turnouts: BTreeMap<PollId, TurnoutRow>,
    /// What the flows have emitted for each community's feed, in order.
    pub(crate) events: BTreeMap<CommunityId, Vec<EmittedEvent>>,
}

impl Touched {
    pub(crate) fn note_turnout(&mut self, row: TurnoutRow) {
        self.turnouts.insert(row.poll_id.clone(), row);
    }
}

/// An event that has no position in its feed yet.
pub(crate) struct EmittedEvent {
    pub(crate) kind: EventType,
    pub(crate) poll: Option<PollId>,
    pub(crate) object: Option<String>,
}

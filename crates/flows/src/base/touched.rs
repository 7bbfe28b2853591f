//! Notes what a transaction may have changed, so that derived data can follow before it commits.

use std::collections::{BTreeMap, BTreeSet};

use yepiao_election::disclosure::Facts;
use yepiao_store::ids::{CommunityId, PollId};

/// Locking a poll, appending to its log and writing an audit entry fill this in. Every change does
/// one of those, so no flow has to know what depends on its data.
#[derive(Default)]
pub struct Touched {
    /// The polls whose voting has ended. A final poll comes with its facts from before the change.
    pub(crate) polls: BTreeMap<PollId, Option<Facts>>,
    pub(crate) communities: BTreeSet<CommunityId>,
}

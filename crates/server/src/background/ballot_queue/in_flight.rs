//! The credentials that have a ballot in progress.

use std::collections::HashSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::background::ballot_queue::limiter::CredentialKey;

#[derive(Default, Clone)]
pub(super) struct InFlightSet(Arc<Mutex<HashSet<CredentialKey>>>);

/// Marks a credential as having a ballot in progress, until dropped.
pub(super) struct InFlightGuard {
    in_flight: InFlightSet,
    key: CredentialKey,
}

impl InFlightSet {
    fn lock(&self) -> MutexGuard<'_, HashSet<CredentialKey>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Marks the credential as having a ballot in progress. Returns `None` if it already has one.
    pub(super) fn try_mark(&self, key: CredentialKey) -> Option<InFlightGuard> {
        // Create a guard only for the first ballot: dropping a second guard would remove the first
        // one's mark.
        let is_first = self.lock().insert(key.clone());
        if is_first { Some(InFlightGuard { in_flight: self.clone(), key }) } else { None }
    }

    pub(super) fn count(&self) -> usize {
        self.lock().len()
    }
}

impl Drop for InFlightGuard {
    fn drop(&mut self) {
        self.in_flight.lock().remove(&self.key);
    }
}

#[cfg(test)]
mod tests {
    use yepiao_store::ids::PollId;

    use super::*;

    #[test]
    fn a_second_ballot_is_refused_until_the_first_has_ended() {
        let in_flight = InFlightSet::default();
        let begin = |name: &str| in_flight.try_mark((PollId::new("poll"), name.to_owned()));
        let first = begin("a");
        let other = begin("b");
        assert!(first.is_some() && other.is_some() && begin("a").is_none() && begin("a").is_none());
        assert_eq!(in_flight.count(), 2);
        drop(first);
        assert!(begin("a").is_some());
    }
}

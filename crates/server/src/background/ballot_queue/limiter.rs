//! Rate limits for casting. Every credential has a general limit. If a credential sends invalid
//! hints, its ballots are checked without hints from then on. That takes three times as long, so
//! such a credential gets a lower limit.

use yepiao_store::ids::PollId;

use crate::state::limits::{KeyedLimiter, Uptime};

/// A poll's id and a credential.
pub(super) type CredentialKey = (PollId, String);

/// Maximum number of ballots per minute for one credential, including refused ballots.
const MAX_PER_MINUTE: u32 = 20;
/// Maximum number of ballots per minute for a credential that sent invalid hints.
const PENALTY_MAX_PER_MINUTE: u32 = 3;
/// Maximum number of credentials whose invalid hints are remembered.
const MAX_PENALIZED: usize = 20_000;

pub(super) struct CastLimiter {
    general: KeyedLimiter<CredentialKey>,
    penalty: KeyedLimiter<CredentialKey>,
    penalized_keys: quick_cache::sync::Cache<CredentialKey, ()>,
}

impl CastLimiter {
    pub(super) fn new(uptime: &Uptime) -> Self {
        Self {
            general: KeyedLimiter::new(MAX_PER_MINUTE, uptime),
            penalty: KeyedLimiter::new(PENALTY_MAX_PER_MINUTE, uptime),
            penalized_keys: quick_cache::sync::Cache::new(MAX_PENALIZED),
        }
    }

    /// Whether this credential may cast a ballot now.
    pub(super) fn may_cast(&self, key: &CredentialKey) -> bool {
        self.general.try_acquire(key) && (!self.is_penalized(key) || self.penalty.try_acquire(key))
    }

    /// Whether this credential has sent invalid hints.
    pub(super) fn is_penalized(&self, key: &CredentialKey) -> bool {
        self.penalized_keys.get(key).is_some()
    }

    /// Records that this credential sent invalid hints.
    pub(super) fn penalize(&self, key: CredentialKey) {
        self.penalized_keys.insert(key, ());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_hints_lower_the_rate_limit_only_for_the_offending_credential() {
        let limiter = CastLimiter::new(&Uptime::Since(std::time::Instant::now()));
        let key = |name: &str| (PollId::new("poll"), name.to_owned());
        let casts = |name: &str| (0..30).filter(|_| limiter.may_cast(&key(name))).count();

        limiter.penalize(key("a"));
        assert!(limiter.is_penalized(&key("a")) && !limiter.is_penalized(&key("b")));
        assert_eq!((casts("a"), casts("b")), (3, 20));
    }
}

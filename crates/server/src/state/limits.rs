//! Rate limits: requests per IP address, password and link attempts per IP address, and requests
//! per account. Also daily limits on uploads and submissions per IP address.

use std::hash::Hash;
use std::net::{IpAddr, Ipv6Addr};
use std::num::NonZeroU32;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use governor::middleware::NoOpMiddleware;
use governor::state::keyed::DefaultKeyedStateStore;
use governor::{Quota, RateLimiter};

use crate::prelude::*;
use crate::state::clock::Clock;
use crate::state::simulation::StandingClock;

/// Daily upload limit for visitors per IP address, in KiB. An office that helps owners can upload a
/// few hundred photos.
const UPLOAD_KIB_PER_DAY: u32 = 200 * 1024;
/// An IP address counts as a frequent submitter if it sends more than this many submissions of one
/// kind per day.
const SUBMISSIONS_PER_DAY: u32 = 10;
/// The hourly limit and burst size for test messages, each of which costs money.
const TEST_MESSAGES_PER_HOUR: u32 = 5;
/// The writes per minute for which one voter or witness may use the voting lane.
const VOTING_WRITES_PER_MINUTE: u32 = 60;
const DAY: Duration = Duration::from_hours(24);

/// The kind of request that a visitor submits to the preparatory group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Submission {
    /// A claim to own a unit (业主登记).
    Claim,
    /// A voter's report that they did not cast the recorded ballot (我没投过).
    Denial,
    /// A nomination form that is sent without a code.
    NominationForm,
    /// A new petition (联名).
    Petition,
    /// Any other objection.
    Objection,
    /// An issue (议事厅), or an objection to a consultation.
    Issue,
}

/// Rate limits per minute. The burst size equals the limit.
#[derive(Debug, Clone, Copy)]
pub struct Rates {
    /// The limit on requests from one IP address.
    pub address: u32,
    /// The limit on attempts to use a password or a secret link from one IP address.
    pub attempts: u32,
    /// The limit on requests from one account.
    pub account: u32,
}

impl Default for Rates {
    /// The defaults are high enough for an office that shares one IP address, but too low for
    /// brute-force guessing.
    fn default() -> Self {
        Self { address: 1200, attempts: 30, account: 600 }
    }
}

/// The time by which quotas refill. It never goes back.
#[derive(Debug, Clone)]
pub enum Uptime {
    Since(Instant),
    Simulated(Arc<StandingClock>),
}

impl Uptime {
    pub fn of(clock: &Clock) -> Self {
        clock.standing().cloned().map_or_else(|| Self::Since(Instant::now()), Self::Simulated)
    }
}

impl governor::clock::Clock for Uptime {
    type Instant = Duration;

    fn now(&self) -> Duration {
        match self {
            Self::Since(start) => start.elapsed(),
            Self::Simulated(clock) => clock.uptime(),
        }
    }
}

/// A rate limiter with a separate quota for each key. Unused keys are evicted after a while.
pub struct KeyedLimiter<K: Hash + Eq + Clone> {
    limiter: RateLimiter<K, DefaultKeyedStateStore<K>, Uptime, NoOpMiddleware<Duration>>,
    call_count: AtomicU32,
}

impl<K: Hash + Eq + Clone> KeyedLimiter<K> {
    pub fn new(per_minute: u32, uptime: &Uptime) -> Self {
        Self::with_quota(Quota::per_minute(to_non_zero(per_minute)), uptime)
    }

    fn with_daily_limit(max: u32, uptime: &Uptime) -> Self {
        let quota = DAY
            .checked_div(max)
            .and_then(Quota::with_period)
            .unwrap_or(Quota::per_hour(NonZeroU32::MIN));
        Self::with_quota(quota.allow_burst(to_non_zero(max)), uptime)
    }

    fn with_quota(quota: Quota, uptime: &Uptime) -> Self {
        let limiter = RateLimiter::new(quota, DefaultKeyedStateStore::default(), uptime.clone());

        Self { limiter, call_count: AtomicU32::new(0) }
    }

    pub(crate) fn try_acquire(&self, key: &K) -> bool {
        self.try_acquire_many(key, 1)
    }

    fn try_acquire_many(&self, key: &K, count: u32) -> bool {
        // Regularly drop callers without recent requests, so that the table does not grow.
        if self.call_count.fetch_add(1, Ordering::Relaxed) % 1024 == 1023 {
            self.limiter.retain_recent();
            self.limiter.shrink_to_fit();
        }
        matches!(self.limiter.check_key_n(key, to_non_zero(count)), Ok(Ok(())))
    }
}

fn to_non_zero(count: u32) -> NonZeroU32 {
    NonZeroU32::new(count).unwrap_or(NonZeroU32::MIN)
}

/// All rate limits of a service.
pub struct Limits {
    address: KeyedLimiter<IpAddr>,
    attempts: KeyedLimiter<IpAddr>,
    account: KeyedLimiter<String>,
    uploads: KeyedLimiter<IpAddr>,
    submissions: KeyedLimiter<(IpAddr, Submission)>,
    test_messages: KeyedLimiter<()>,
    voting_writes: KeyedLimiter<String>,
}

impl Limits {
    pub fn new(rates: Rates, uptime: &Uptime) -> Self {
        let test_quota = Quota::per_hour(to_non_zero(TEST_MESSAGES_PER_HOUR));
        Self {
            address: KeyedLimiter::new(rates.address, uptime),
            attempts: KeyedLimiter::new(rates.attempts, uptime),
            account: KeyedLimiter::new(rates.account, uptime),
            uploads: KeyedLimiter::with_daily_limit(UPLOAD_KIB_PER_DAY, uptime),
            submissions: KeyedLimiter::with_daily_limit(SUBMISSIONS_PER_DAY, uptime),
            test_messages: KeyedLimiter::with_quota(test_quota, uptime),
            voting_writes: KeyedLimiter::new(VOTING_WRITES_PER_MINUTE, uptime),
        }
    }

    /// Counts a request from an address. Returns whether it is allowed.
    pub(crate) fn allow_address(&self, address: IpAddr) -> bool {
        self.address.try_acquire(&client_network(address))
    }

    /// Counts an attempt to use a password or a secret link from this IP address. Returns whether
    /// it is allowed.
    pub(crate) fn allow_attempt(&self, address: IpAddr) -> bool {
        self.attempts.try_acquire(&client_network(address))
    }

    /// Counts a visitor's upload against the quota. Returns whether the file may be stored.
    pub(crate) fn allow_upload(&self, address: IpAddr, bytes: usize) -> bool {
        let kib = u32::try_from(bytes.div_ceil(1024)).unwrap_or(u32::MAX);
        self.uploads.try_acquire_many(&client_network(address), kib)
    }

    /// Counts a submission. Returns whether the IP address is within the daily limit for this kind.
    pub(crate) fn allow_submission(&self, address: IpAddr, kind: Submission) -> bool {
        self.submissions.try_acquire(&(client_network(address), kind))
    }

    /// Counts a test message against a limit that all operators share. Returns whether it may be
    /// sent.
    pub fn allow_test_message(&self) -> bool {
        self.test_messages.try_acquire(&())
    }

    /// Counts a write by a voter or a witness. Returns whether it may use the voting lane.
    pub(crate) fn allow_voting_write(&self, key: &str) -> bool {
        self.voting_writes.try_acquire(&key.to_owned())
    }

    /// Counts a request from an account. Returns whether it is allowed.
    pub(crate) fn allow_account(&self, account: &AccountId) -> bool {
        self.account.try_acquire(&account.to_string())
    }

    /// Counts a request whose bearer token is one of an account's API tokens. They share a quota of
    /// their own, so that a runaway client cannot stop its owner from revoking its token.
    pub(crate) fn allow_api_tokens(&self, account: &AccountId) -> bool {
        self.account.try_acquire(&format!("{account}/tokens"))
    }
}

/// An IPv6 address is reduced to its /64 network, because one household has 2^64 addresses.
pub fn client_network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => {
            let [a, b, c, d, ..] = address.segments();
            Ipv6Addr::new(a, b, c, d, 0, 0, 0, 0).into()
        }
        address => address,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(text: &str) -> IpAddr {
        text.parse().unwrap()
    }

    #[test]
    fn a_rate_limit_blocks_only_the_client_that_exceeds_it() {
        let limits =
            Limits::new(Rates { address: 2, attempts: 1, account: 1 }, &Uptime::of(&Clock::System));
        let ip = address("203.0.113.1");
        assert!(limits.allow_address(ip) && limits.allow_address(ip) && !limits.allow_address(ip));
        assert!(limits.allow_address(address("203.0.113.2")));
        assert!(limits.allow_attempt(ip) && !limits.allow_attempt(ip));
        assert!(
            limits.allow_account(&AccountId::new("a"))
                && !limits.allow_account(&AccountId::new("a"))
                && limits.allow_account(&AccountId::new("b"))
        );
    }

    #[test]
    fn uploads_and_submissions_have_a_daily_limit_per_address() {
        let limits = Limits::new(Rates::default(), &Uptime::of(&Clock::System));
        let ip = address("203.0.113.1");
        let other_ip = address("203.0.113.2");

        assert_eq!((0..30).filter(|_| limits.allow_upload(ip, 10 << 20)).count(), 20);
        assert!(limits.allow_upload(other_ip, 10 << 20));

        assert_eq!(
            (0..30).filter(|_| limits.allow_submission(ip, Submission::Objection)).count(),
            10
        );
        assert!(
            limits.allow_submission(ip, Submission::Denial)
                && limits.allow_submission(other_ip, Submission::Objection)
        );
    }

    #[test]
    fn ipv6_addresses_are_grouped_by_network_and_mapped_ones_count_as_ipv4() {
        assert_eq!(
            client_network(address("2001:db8:1:2:3:4:5:6")),
            client_network(address("2001:db8:1:2::1"))
        );
        assert_ne!(
            client_network(address("2001:db8:1:2::1")),
            client_network(address("2001:db8:1:3::1"))
        );
        assert_eq!(client_network(address("::ffff:203.0.113.1")), address("203.0.113.1"));
    }
}

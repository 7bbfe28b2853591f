//! Limits on SMS and files. A limit set on the System page overrides the configuration option, and
//! a community's own limit overrides the one for all communities.

pub use yepiao_store::base::budget_limit::LimitName;
use yepiao_store::base::budget_limit::{self, SERVICE_SCOPE, StoredLimit};
use yepiao_store::{Connection, StoreError};

/// The largest value of any limit.
pub const MAX_LIMIT: i64 = 100_000_000;

/// The values of all limits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of SMS per day for the whole service.
    pub sms_per_day: i64,
    /// Maximum number of SMS per day for one community.
    pub sms_per_estate: i64,
    /// How many codes one network address can request per hour for manually entered numbers.
    pub sms_per_address: i64,
    /// The file storage quota of one community, in MiB.
    pub estate_mib: i64,
    /// Maximum size of the database, in MiB. Set it when the service cannot measure the disk.
    pub database_mib: Option<i64>,
}

impl Limits {
    /// The defaults allow five communities of 30,000 flats each to vote on the same day.
    pub const DEFAULT: Self = Self {
        sms_per_day: 1_000_000,
        sms_per_estate: 200_000,
        sms_per_address: 30,
        estate_mib: 4096,
        database_mib: None,
    };

    /// Applies the overrides in `stored` for a community, or for [`SERVICE_SCOPE`].
    pub(crate) fn with_stored(mut self, stored: &[StoredLimit], community: &str) -> Self {
        for scope in [SERVICE_SCOPE, community] {
            for limit in stored.iter().filter(|limit| limit.scope == scope) {
                match limit.name {
                    LimitName::SmsPerDay => self.sms_per_day = limit.amount,
                    LimitName::SmsPerEstate => self.sms_per_estate = limit.amount,
                    LimitName::EstateMib => self.estate_mib = limit.amount,
                    LimitName::DatabaseMib => self.database_mib = Some(limit.amount),
                }
            }
        }
        self
    }

    /// Like [`Self::with_stored`], and reads the stored limits itself.
    pub fn load_for(self, conn: &mut Connection, community: &str) -> Result<Self, StoreError> {
        Ok(self.with_stored(&budget_limit::list_for(conn, community)?, community))
    }
}

/// Returns the usage at which the operator is warned, which is 80% of the limit.
pub(crate) const fn warning_level(limit: i64) -> i64 {
    limit.saturating_sub(limit.div_euclid(5))
}

/// Converts MiB to bytes.
pub(crate) const fn mib_to_bytes(mib: i64) -> i64 {
    mib.saturating_mul(1 << 20)
}

//! The use cases of the service, grouped in six areas. Every flow is a plain function that takes a
//! [`Context`] (database connection, time, randomness, keys) and its input. Flows do not depend on
//! HTTP or the system clock, so tests, the command line and the API call the same functions.
//!
//! The flows are divided into areas: [`base`], [`accounts`], [`owners`], [`voting`], [`governance`]
//! and [`upkeep`]. A flow imports only its own area and earlier ones. The few calls into a later
//! area go through [`reactions`].
//!
//! Errors: [`Error::Refused`] and [`Error::InvalidFields`] are shown to the caller, with a code
//! that the API translates. [`Error::NotFound`] means that an object does not exist or is hidden
//! from the caller; both cases must look the same. [`Error::Internal`] is a failure of the program
//! or the machine and is only logged. An error rolls back the transaction, so a refusal that must
//! be stored (such as a failed sign-in attempt) is returned inside `Ok` instead.
//!
//! [`access`](accounts::access) checks the permissions of staff. A flow that acts for a staff
//! member of a community takes an [`accounts::access::CommunityAccess`], which only that module can
//! create. Other flows take a plain id: public reads, owners' requests, scheduled work, and helpers
//! whose caller has checked the permission. Terms and petitions also check roles themselves.

// Clippy has settings that exempt tests from the panic lints, but none for these two lints.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]

pub mod accounts;
pub mod base;
mod enums;
pub mod governance;
pub mod owners;
mod reactions;
pub mod upkeep;
pub mod voting;

use std::num::TryFromIntError;

pub use accounts::access::CommunityAccess;
pub use accounts::roles::Permission;
use base::cache::Cache;
pub(crate) use base::internal_error::Faults;
pub use base::internal_error::{InternalError, OptionExt, ResultExt, inconsistent, write_error};
pub use base::refusal::{Description, Explanation, FieldError, InvalidField, Refusal, Samples};
pub(crate) use base::vault::StorageLocation;
use base::vault::{Vault, VaultError};
use chacha20::ChaCha20Rng;
use rand_core::Rng as _;
use yepiao_election::language::Text;
use yepiao_election::rules::HolidayTable;
use yepiao_store::ids::ProgramTokenId;
use yepiao_store::{Connection, StoreError, Timestamp};

/// The result of a flow.
pub type Result<T, E = Error> = std::result::Result<T, E>;

/// Why a flow failed.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The request is refused for a single reason.
    #[error("refused: {0:?}")]
    Refused(Refusal),
    /// The request is refused for a single reason, with an explanation that is specific to this
    /// request.
    #[error("refused: {0:?}")]
    Explained(Refusal, Box<Explanation>),
    /// The request is refused because of these fields.
    #[error("refused: fields that do not fit")]
    InvalidFields(Vec<InvalidField>),
    /// The object does not exist, or the caller is not allowed to know that it exists.
    #[error("there is no such thing")]
    NotFound,
    /// A fault of the program or the machine.
    #[error(transparent)]
    Internal(#[from] InternalError),
}

impl Error {
    /// Builds an error for one invalid field, identified by its JSON pointer, with a message in
    /// Chinese and English.
    pub fn field(
        pointer: impl Into<String>,
        code: &'static str,
        messages: Text<impl Into<String>>,
    ) -> Self {
        Self::InvalidFields(vec![InvalidField {
            pointer: pointer.into(),
            code,
            messages: messages.map(Into::into),
        }])
    }

    /// Whether this error was caused by a concurrent transaction, in which case a retry can
    /// succeed.
    pub const fn is_conflict(&self) -> bool {
        matches!(
            self,
            Self::Internal(InternalError::Store(StoreError::Duplicate | StoreError::Conflict))
        )
    }
}

impl From<StoreError> for Error {
    fn from(error: StoreError) -> Self {
        Self::Internal(error.into())
    }
}

impl From<VaultError> for Error {
    fn from(error: VaultError) -> Self {
        Self::Internal(error.into())
    }
}

impl From<TryFromIntError> for Error {
    #[track_caller]
    fn from(error: TryFromIntError) -> Self {
        Self::Internal(InternalError::from(error))
    }
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

/// Everything that a flow needs from its caller.
pub struct Context<'w> {
    /// A database connection, inside a transaction.
    pub conn: &'w mut Connection,
    pub now: Timestamp,
    /// A random generator, seeded by the operating system.
    pub rng: &'w mut ChaCha20Rng,
    /// The keys for personal data.
    pub vault: &'w Vault,
    /// The operator's holiday table, for years that the built-in table does not cover.
    pub holidays: Option<&'w HolidayTable>,
    /// The in-memory cache that all requests share.
    pub cache: &'w Cache,
    /// The kinds of SMS that the provider can send.
    pub sms: owners::messages::Coverage,
    /// Whether owners' phones can reach the service.
    pub has_public_address: bool,
    /// Whether the service runs on a laptop, which will never have a public address.
    pub is_laptop: bool,
    /// The configured limits on SMS and files.
    pub budgets: base::budgets::Limits,
    /// The permissions that were checked so far in this transaction.
    pub checked_permissions: Vec<accounts::access::CheckedPermission>,
    /// The id of the API token that the caller sent or signed in with, for the audit log.
    pub api_token: Option<ProgramTokenId>,
    pub touched: base::touched::Touched,
}

impl Context<'_> {
    /// Creates an entity's id.
    pub fn new_id<I: yepiao_store::ids::Id>(&mut self) -> I {
        I::from_text(self.new_uuid())
    }

    /// Creates a UUIDv7, which sorts by creation time.
    pub fn new_uuid(&mut self) -> String {
        let mut bytes = [0; 10];
        self.rng.fill_bytes(&mut bytes);
        let millis = u64::try_from(self.now).unwrap_or(0);
        uuid::Builder::from_unix_timestamp_millis(millis, &bytes).into_uuid().to_string()
    }
}

#[cfg(test)]
impl<'w> Context<'w> {
    /// A context without a holiday table, which can send codes and notices.
    fn for_test(
        conn: &'w mut Connection,
        now: Timestamp,
        rng: &'w mut ChaCha20Rng,
        vault: &'w Vault,
        cache: &'w Cache,
    ) -> Self {
        Self {
            conn,
            now,
            rng,
            vault,
            holidays: None,
            cache,
            sms: owners::messages::Coverage::Everything,
            has_public_address: true,
            is_laptop: false,
            budgets: base::budgets::Limits::DEFAULT,
            checked_permissions: Vec::new(),
            api_token: None,
            touched: base::touched::Touched::default(),
        }
    }
}

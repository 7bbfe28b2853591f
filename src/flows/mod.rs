//! The use cases of the service, one per file. Every flow is a plain function that takes a [`Context`] (database connection,
//! time, randomness, keys) and its input. Flows do not depend on HTTP or the system clock, so tests, the command line and the API
//! call the same functions.
//!
//! Errors: [`Error::Refused`] and [`Error::InvalidFields`] are shown to the caller, with a code that the API translates.
//! [`Error::NotFound`] means that an object does not exist or is hidden from the caller; both cases must look the same.
//! [`Error::Internal`] is a failure of the program or the machine and is only logged. An error rolls back the transaction, so a
//! refusal that must be stored (such as a failed sign-in attempt) is returned inside `Ok` instead.
//!
//! Only [`access`] checks rights. A flow that reads or changes a community's data takes an [`access::CommunityAccess`], which
//! only [`access`] can create.

pub(crate) mod access;
pub(crate) mod annexes;
pub(crate) mod audit;
pub(crate) mod audit_list;
pub(crate) mod board;
pub(crate) mod buildings;
pub(crate) mod cache;
pub(crate) mod card;
pub(crate) mod casting;
pub(crate) mod claimed_identity;
pub(crate) mod claims;
pub(crate) mod clock;
pub(crate) mod codes;
pub(crate) mod column;
pub(crate) mod committee;
pub(crate) mod communities;
pub(crate) mod counting;
pub(crate) mod demo;
pub(crate) mod documents;
pub(crate) mod doors;
pub(crate) mod duties;
pub(crate) mod estate_rules;
mod estate_search;
pub(crate) mod expiry;
mod fault;
pub(crate) mod fields;
pub(crate) mod files;
pub(crate) mod filing;
pub(crate) mod idempotency;
pub(crate) mod invite;
pub(crate) mod issues;
pub(crate) mod join;
pub(crate) mod law;
pub(crate) mod limits;
pub(crate) mod lists;
pub(crate) mod log;
pub(crate) mod mandates;
pub(crate) mod masked_lists;
pub(crate) mod me;
pub(crate) mod meetings;
pub(crate) mod memos;
mod message_spacing;
pub(crate) mod messages;
pub(crate) mod moving;
pub(crate) mod next_vote;
pub(crate) mod nominations;
pub(crate) mod notices;
pub(crate) mod objections;
pub(crate) mod offices;
pub(crate) mod opening;
pub(crate) mod overview;
pub(crate) mod owners;
pub(crate) mod paper;
pub(crate) mod password;
pub(crate) mod petitions;
pub(crate) mod polls;
mod reactions;
mod refusal;
pub(crate) mod rehearsal;
pub(crate) mod rehearsals;
pub(crate) mod reseal;
pub(crate) mod restart;
pub(crate) mod retention;
pub(crate) mod review;
pub(crate) mod roles;
pub(crate) mod rolls;
pub(crate) mod secrecy;
pub(crate) mod secrets;
pub(crate) mod session;
pub(crate) mod shares;
pub(crate) mod sign_in;
pub(crate) mod sms_holds;
pub(crate) mod sms_reports;
pub(crate) mod staff;
pub(crate) mod statement;
pub(crate) mod submission_limits;
pub(crate) mod system;
pub(crate) mod tasks;
pub(crate) mod terms;
pub(crate) mod ties;
pub(crate) mod timeline;
mod token;
pub(crate) mod vault;

use std::num::TryFromIntError;

pub(crate) use access::CommunityAccess;
use cache::Cache;
use chacha20::ChaCha20Rng;
pub(crate) use fault::{Fault, Faults, ResultExt, write_error};
use rand_core::Rng as _;
#[cfg(test)]
pub(crate) use refusal::Samples;
pub(crate) use refusal::{Description, Explanation, FieldFault, InvalidField, Refusal, refusals};
pub(crate) use roles::Right;
pub(crate) use vault::StorageLocation;
use vault::{Vault, VaultFault};

use crate::election::language::Text;
use crate::election::rules::HolidayTable;
use crate::store::{Connection, Millis, StoreError};

/// The result of a flow.
pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

/// Why a flow failed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    /// The request is refused for a single reason.
    #[error("refused: {0:?}")]
    Refused(Refusal),
    /// The request is refused for a single reason, with an explanation that is specific to this request.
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
    Internal(#[from] Fault),
}

impl Error {
    /// Builds an error for one invalid field, identified by its JSON pointer, with a message in Chinese and English.
    pub(crate) fn field(pointer: impl Into<String>, code: &'static str, messages: Text<impl Into<String>>) -> Self {
        Self::InvalidFields(vec![InvalidField { pointer: pointer.into(), code, messages: messages.map(Into::into) }])
    }

    /// Whether this error was caused by a concurrent transaction, in which case a retry can succeed.
    pub(crate) const fn is_conflict(&self) -> bool {
        matches!(self, Self::Internal(Fault::Store(StoreError::Duplicate | StoreError::Conflict)))
    }
}

impl From<StoreError> for Error {
    fn from(error: StoreError) -> Self {
        Self::Internal(error.into())
    }
}

impl From<VaultFault> for Error {
    fn from(error: VaultFault) -> Self {
        Self::Internal(error.into())
    }
}

impl From<TryFromIntError> for Error {
    #[track_caller]
    fn from(error: TryFromIntError) -> Self {
        Self::Internal(Fault::from(error))
    }
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

/// Everything that a flow needs from its caller.
pub(crate) struct Context<'w> {
    /// A database connection, inside a transaction.
    pub(crate) conn: &'w mut Connection,
    pub(crate) now: Millis,
    /// A random generator, seeded by the operating system.
    pub(crate) rng: &'w mut ChaCha20Rng,
    /// The keys for personal data.
    pub(crate) vault: &'w Vault,
    /// The operator's holiday table, for years that the built-in table does not cover.
    pub(crate) holidays: Option<&'w HolidayTable>,
    /// What is kept in memory between requests.
    pub(crate) cache: &'w Cache,
    /// Which SMS can be sent.
    pub(crate) sms: messages::Coverage,
    /// The rights that were checked so far in this transaction.
    pub(crate) checked_rights: Vec<access::CheckedRight>,
}

impl Context<'_> {
    /// Creates an id. It is a UUIDv7, so that ids sort by creation time.
    pub(crate) fn new_id(&mut self) -> String {
        let mut bytes = [0; 10];
        self.rng.fill_bytes(&mut bytes);
        let millis = u64::try_from(self.now).unwrap_or(0);
        uuid::Builder::from_unix_timestamp_millis(millis, &bytes).into_uuid().to_string()
    }
}

#[cfg(test)]
impl<'w> Context<'w> {
    /// A context without a holiday table, which can send codes and notices.
    fn for_test(conn: &'w mut Connection, now: Millis, rng: &'w mut ChaCha20Rng, vault: &'w Vault, cache: &'w Cache) -> Self {
        Self { conn, now, rng, vault, holidays: None, cache, sms: messages::Coverage::Notices, checked_rights: Vec::new() }
    }
}

//! The documents of a record of version 4, each of which has a public and an exact edition
//! (protocol.md Part I, 22).

mod documents;
mod public_copy;
mod publisher;

pub use documents::read_facts;
pub(super) use documents::{
    Approval, PublicRuling, PublicSheet, PublicSupplement, open_approvals, open_facts,
};
pub use public_copy::write_public_record;
pub use publisher::{PublicResultFiles, PublishError, Publisher};

/// Whether a record keeps exact areas apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordFormat {
    /// Versions 1 to 3, which have only a full edition.
    Single,
    /// Version 4.
    TwoEditions,
}

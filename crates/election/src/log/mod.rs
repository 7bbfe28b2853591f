//! The log: an append-only list of everything that happens after the opening of a poll, in one
//! Merkle tree.
//!
//! An archive alone cannot show that a ballot was left out, which is why the log exists. Every
//! accepted ballot is logged before the voter gets a [`receipt`]. A [`checkpoint`] is published and
//! cosigned during voting. After the close, the record contains the whole log, from which anyone
//! can derive both archives byte for byte. The [`opening`] fixes the voters, weights and
//! keys, and nothing is decrypted until the trustees have signed the [`closing`] statement.
//!
//! The log uses the C2SP formats so that existing witnesses and tools can monitor it. Only the
//! entries ([`leaf`]) and their meaning ([`replay`], [`rules`]) are specific to Yepiao.

pub mod checkpoint;
pub mod closing;
mod history;
pub mod leaf;
pub mod loss;
pub mod note;
pub mod opening;
pub mod receipt;
pub mod replay;
pub mod rules;
pub mod stage;
#[cfg(test)]
mod tests;
pub mod tree;

//! The log: an append-only list of everything that happens after the opening of a poll, in one
//! Merkle tree.
//!
//! Why a log beside the archives: an archive alone cannot show that a ballot was left out. Every
//! accepted ballot gets its index in the log before the voter is told so ([`receipt`]), the tree's
//! head is published and cosigned while people vote ([`checkpoint`]), and after the close the
//! record holds the whole log, from which both archives follow byte by byte ([`mod@derive`]). The
//! poll begins with a statement of who may vote with what weight and under which keys
//! ([`opening`]). It is decrypted only after the trustees have signed which tallies they decrypt
//! ([`closing`]).
//!
//! Why the formats of C2SP: logs, witnesses and tools for them exist, and others watch them. The
//! entries and their meaning are our own: [`leaf`], and [`replay`] under [`rules`].

pub mod checkpoint;
pub mod closing;
pub mod derive;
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

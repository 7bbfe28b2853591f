//! The owners' roll 业主名册: who may vote, and with what weight.
//!
//! The law counts voters rather than rows or flats, so the roll has three concepts. A *unit* (专有部分)
//! has one or more *right holders* (权利人). A *voter* (表决权人) is one set of right holders with all of
//! their units (建筑物区分所有权司法解释 9). A real election was annulled because one owner's fifteen flats
//! were counted as fifteen people.
//!
//! Identical sets of right holders are therefore merged. Sets that only overlap stay separate and
//! are flagged for review. Right holders without an ID number are never merged.

mod build;
mod changes;
mod finding;
mod mask;
mod order;
mod publish;
mod related;
mod row;
mod shares;

#[cfg(test)]
mod tests;

pub use build::{Counting, Holder, Roll, Unit, Voter};
pub use changes::{Change, Facet, Shown};
pub use finding::{Finding, RollFault};
pub use mask::masked_name;
pub use publish::{MaskedRoll, MaskedUnit, MaskedVoter, SALT_BYTES, Totals};
pub use row::{
    AreaBasis, DeveloperHolding, HolderRow, Identity, IdentityKind, UnitAddress, UnitUse,
};
pub use shares::shares;

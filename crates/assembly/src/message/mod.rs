//! SMS messages to owners: the kinds of messages ([`kind`]), their texts ([`text`], [`template`],
//! and `set` for the list that an operator registers), which signatures carriers refuse
//! (`signature`), which numbers take them ([`phone`]), quiet hours ([`quiet`]), how often a phone
//! gets a code ([`turn`]), and how a failed delivery is repeated ([`delivery`]). A gateway above
//! this layer sends them.

pub mod delivery;
pub mod kind;
pub mod phone;
pub mod quiet;
#[cfg(feature = "service")]
pub mod set;
#[cfg(feature = "service")]
pub mod signature;
pub mod template;
pub mod text;
pub mod turn;

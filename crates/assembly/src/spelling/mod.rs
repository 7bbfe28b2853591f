//! Reads and compares names, flats, floors, phone numbers and sums as people write them, and finds
//! them in a text.
//!
//! There are two kinds of functions here. [`width`], [`place`], [`part`], [`phone`] and
//! [`address::full_address`] give the form that is *stored*: digests are made of it, so a change
//! there changes who is who on a roll. All others only *find* something. Their folded forms are
//! never stored, and do not decide who counts as the same owner.

pub mod address;
#[cfg(feature = "service")]
pub mod agenda;
pub(crate) mod date;
#[cfg(feature = "service")]
pub mod flat;
#[cfg(feature = "service")]
pub mod floor;
pub mod fold;
pub mod listed;
#[cfg(feature = "service")]
pub mod mention;
pub mod name;
mod numeral;
pub(crate) mod part;
pub(crate) mod phone;
#[cfg(feature = "service")]
pub mod phone_search;
mod pieces;
pub(crate) mod place;
mod script;
#[cfg(feature = "service")]
pub mod sum;
#[cfg(test)]
#[cfg(feature = "service")]
mod tests;
pub(crate) mod width;

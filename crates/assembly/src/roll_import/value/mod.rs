//! Pure parsers for individual cells, with one module per kind of value. Only unambiguous
//! corrections are made, and they are reported.

pub(super) mod area;
pub(super) mod decimal;
pub(super) mod identity;
pub(super) mod name_breaks;
pub(super) mod owner;
pub(super) mod phone;
pub(super) mod relation;
pub(super) mod surname;
pub(super) mod word;

pub(super) use crate::spelling::{date, part, place, width};

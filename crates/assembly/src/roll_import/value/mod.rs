//! Reads single cells, one file for each kind of content. Pure functions of one text; certain
//! corrections are made and reported.

pub(super) mod area;
pub(super) mod decimal;
pub(super) mod identity;
pub(super) mod owner;
pub(super) mod phone;
pub(super) mod relation;
pub(super) mod surname;
pub(super) mod word;

pub(super) use crate::spelling::{date, part, place, width};

//! Tests of accounts, communities, staff and permissions.

pub(crate) mod api_tokens;
mod authenticator;
pub(crate) mod holiday_years;
pub(crate) mod names;
pub(crate) mod offices;
pub(crate) mod people;
pub(crate) mod second_factor;
pub(crate) mod sessions;
mod sign_ins;
mod warnings;

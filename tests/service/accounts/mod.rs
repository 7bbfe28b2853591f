//! Tests of accounts, communities, staff and permissions.

mod api_tokens;
mod authenticator;
mod events;
mod holiday_years;
mod names;
mod offices;
mod people;
mod second_factor;
mod sessions;
mod sign_ins;
mod warnings;
mod webhooks;

//! Routes for the roll of owners, their claims, and the messages to their phones.

pub(super) mod claims;
pub(super) mod flats;
pub(super) mod messages;
pub(super) mod pass;
pub(super) mod rolls;
pub(super) mod sms_state;

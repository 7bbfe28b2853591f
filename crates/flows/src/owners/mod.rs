//! Flows for the roll of owners, their claims, and the messages to their phones.

pub mod claimed_identity;
pub mod claims;
pub mod codes;
pub mod identity_checks;
pub(crate) mod masked_lists;
pub(super) mod message_spacing;
pub mod messages;
pub mod pass;
pub mod phone_changes;
pub mod raisers;
pub mod remembered;
pub mod rolls;
pub(crate) mod send_times;
pub mod sending;
pub mod sms_budget;
pub mod sms_health;
pub mod sms_holds;
pub mod sms_reports;
pub mod sms_signature;

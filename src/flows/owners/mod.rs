//! Flows for the roll of owners, their claims, and the messages to their phones.

pub(crate) mod claimed_identity;
pub(crate) mod claims;
pub(crate) mod codes;
pub(crate) mod masked_lists;
pub(super) mod message_spacing;
pub(crate) mod messages;
pub(crate) mod pass;
pub(crate) mod phone_changes;
pub(crate) mod raisers;
pub(crate) mod remembered;
pub(crate) mod rolls;
pub(crate) mod sending;
pub(crate) mod sms_budget;
pub(crate) mod sms_health;
pub(crate) mod sms_holds;
pub(crate) mod sms_reports;
pub(crate) mod sms_signature;

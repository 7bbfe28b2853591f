//! Queries for the roll of owners, their claims, and the messages to their phones.

pub(crate) mod claim;
pub(crate) mod code;
pub(crate) mod message;
pub(crate) mod message_payer;
pub(crate) mod raiser;
pub(crate) mod roll;
pub(crate) mod roll_contact;
pub(crate) mod roll_import;
pub(crate) mod roll_lookup;
pub(crate) mod roll_overlap;
pub(crate) mod roll_unit;
pub(crate) mod roll_word;
pub(crate) mod sms_count;
pub(crate) mod sms_hold;
pub(crate) mod sms_report;
pub(crate) mod sms_result;
pub(crate) mod sms_signature;

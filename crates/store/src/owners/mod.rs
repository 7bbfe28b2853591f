//! Queries for the roll of owners, their claims, and the messages to their phones.

pub mod check_request;
pub mod claim;
pub mod code;
pub mod enrolment;
pub mod identity_check;
pub mod message;
pub mod message_payer;
pub mod official_totals;
pub mod raiser;
pub mod roll;
pub mod roll_contact;
pub mod roll_import;
pub mod roll_lookup;
pub mod roll_namesake;
pub mod roll_overlap;
pub mod roll_unit;
pub mod roll_word;
pub mod sms_count;
pub mod sms_hold;
pub mod sms_report;
pub mod sms_result;
pub mod sms_signature;

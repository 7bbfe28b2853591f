//! Tests of the owner roll, owner registration and SMS.

mod addresses;
mod amendments;
mod claims;
mod decisions;
mod flat_reading;
mod flat_sync;
mod import_limits;
mod json_rows;
mod large;
mod messages;
mod namesakes;
mod old_files;
mod one_roll;
mod own_claims;
mod phone_changes;
mod roll_costs;
mod roll_doubts;
mod roll_questions;
mod roll_without_ids;
mod rolls;
mod rolls_brought;
mod rolls_kept;
mod sign_in;
mod sms_outages;
mod sms_providers;
mod sms_templates;

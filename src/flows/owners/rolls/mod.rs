//! The owner roll (业主名册): imports files, and creates and loads versions.
//!
//! A version never changes. It is stored unit by unit ([`content`]). Each unit is sealed and contains keyed digests instead of ID
//! numbers, so right holders can be told apart although the database holds no ID numbers. [`version::open`] rebuilds the roll,
//! its digest and the public list byte for byte, and fails if a byte differs.
//!
//! Rotating the vault's keys does not change these digests, because they are computed before sealing. The key for hashing ID
//! numbers never changes ([`crate::flows::base::secrets`]), because the numbers are not stored and could not be hashed again.
//!
//! Phone numbers are not part of a version, because they may change while a roll is frozen ([`contact`]).

pub(crate) mod amend;
pub(crate) mod complete;
pub(crate) mod contact;
pub(crate) mod content;
pub(crate) mod correct;
pub(crate) mod create;
pub(crate) mod decide;
pub(crate) mod decide_batch;
pub(crate) mod effects;
mod erase;
pub(crate) mod flats;
pub(crate) mod holders;
pub(crate) mod import;
pub(crate) mod import_changes;
pub(crate) mod lookup;
pub(crate) mod overlaps;
mod rehearse;
pub(crate) mod restore;
mod spelling;
pub(crate) mod stairs;
mod succession;
pub(crate) mod units;
pub(crate) mod upload;
pub(crate) mod version;
pub(crate) mod voters;
pub(crate) mod words;

pub(crate) use amend::{Amendment, UnitChange, amend};
pub(crate) use contact::{SmsNumber, find_sms_number, list_phones, load_sms_numbers};
pub(crate) use content::{Owner, Unit, UnitContent};
pub(crate) use erase::erase_unused_units;
pub(crate) use rehearse::copy_for_rehearsal;
pub(crate) use spelling::normalize_address;
pub(crate) use version::{
    StoredRoll, count_owners_and_buildings, find_holder, find_unit, get_unit, latest, load_part, lock_latest_version, open,
    open_part,
};

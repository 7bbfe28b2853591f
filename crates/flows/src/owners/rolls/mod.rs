//! The owner roll (业主名册): imports files, and creates and loads versions.
//!
//! A version never changes. It is stored unit by unit ([`content`]). Each unit is encrypted and
//! contains keyed digests instead of ID numbers, so right holders can be told apart although the
//! database holds no ID numbers. [`version::open`] rebuilds the roll, its digest and the public
//! list byte for byte, and fails if a byte differs.
//!
//! The digests cover the whole roll, so the version of an amendment does not store them. It is
//! checked against its `checksum` instead, and its digests are computed when it is opened. They
//! are stored once a poll uses the version.
//!
//! Rotating the vault's keys does not change these digests, because they are computed before
//! encryption. The key for hashing ID numbers never changes ([`crate::base::secrets`]), because the
//! numbers are not stored and could not be hashed again.
//!
//! Phone numbers are not part of a version, because they may change while a roll is frozen
//! ([`contact`]).

pub mod amend;
mod checksum;
pub mod complete;
pub mod contact;
pub mod content;
pub mod correct;
pub mod create;
pub mod decide;
pub mod decide_batch;
pub mod effects;
mod erase;
pub mod flats;
pub mod holders;
mod identities;
pub mod import;
pub mod import_changes;
pub mod kept;
pub mod lookup;
pub mod namesakes;
pub mod official_totals;
mod omitted;
mod outdated;
pub mod overlaps;
pub mod reading;
pub(crate) mod registrations;
mod rehearse;
mod related;
pub(crate) mod replay;
pub mod restore;
mod spelling;
pub mod stairs;
mod succession;
pub mod sync;
mod token_limits;
pub mod units;
pub mod unknown;
pub mod upload;
pub mod version;
pub mod voters;
pub(crate) mod voting_names;
pub mod words;

pub use amend::amend;
pub(crate) use amend::{Amendment, UnitChange};
pub(crate) use contact::{
    SmsNumber, find_number_to_call, find_sms_number, is_claimed_number, list_numbers_to_call,
    list_phones, load_sms_numbers,
};
pub use content::{Owner, Unit, UnitContent};
pub(crate) use erase::erase_unused_units;
pub use official_totals::latest_complete;
pub(crate) use rehearse::copy_for_rehearsal;
pub(crate) use spelling::check_new_flat;
pub use spelling::normalize_address;
pub(crate) use version::{StoredRoll, find_holder, find_unit, get_unit, load_part, open_part};
pub use version::{
    count_owners_and_buildings, latest, lock_latest_version, open, read_total, read_totals,
};

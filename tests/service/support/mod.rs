//! Helpers for the tests: a server, a database, and stand-ins for other systems.

pub(crate) mod assertions;
pub(crate) mod backups;
pub(crate) mod cluster;
pub(crate) mod database;
pub(crate) mod document;
pub(crate) mod exports;
pub(crate) mod gateway;
pub(crate) mod load;
pub(crate) mod lock_order;
pub(crate) mod masking;
pub(crate) mod operator;
pub(crate) mod pictures;
pub(crate) mod plans;
pub(crate) mod process;
pub(crate) mod queries;
pub(crate) mod races;
pub(crate) mod server;
pub(crate) mod sheets;
pub(crate) mod sms_mock;
pub(crate) mod sqlite;
pub(crate) mod stamp_authority;
pub(crate) mod totp;
pub(crate) mod values;
pub(crate) mod wait;
pub(crate) mod webhook_receiver;

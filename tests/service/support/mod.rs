//! Helpers for the tests: a server, a database, and stand-ins for other systems.

pub(crate) mod cluster;
pub(crate) mod election;
pub(crate) mod gateway;
pub(crate) mod identity_check;
pub(crate) mod lock_order;
pub(crate) mod owner;
pub(crate) mod pictures;
pub(crate) mod queries;
pub(crate) mod server;
pub(crate) mod sheets;
pub(crate) mod sms_mock;
pub(crate) mod sqlite;
pub(crate) mod stamp_authority;
pub(crate) mod totp;
pub(crate) mod wait;

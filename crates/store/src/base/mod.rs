//! Shared database infrastructure: connections, migrations, table declarations and column types.

pub mod budget_limit;
pub mod catalog;
pub mod clock;
pub(super) mod connection;
pub(super) mod copy;
pub mod cursor;
pub(super) mod date;
pub mod disk;
pub(super) mod error;
pub mod file;
pub(super) mod guards;
pub mod identity;
pub(super) mod migrate;
pub(super) mod pool;
pub(super) mod postgres;
pub(super) mod prelude;
pub mod public_url;
pub mod search;
pub mod size;
pub(super) mod storage;
pub mod stored_bytes;
pub(super) mod table;
pub(super) mod text;
pub(crate) mod time;
pub(super) mod together;

//! The state that all requests share: the service, its transactions, caches, limits and clock.

pub(super) mod annex_cache;
pub mod caches;
pub mod cast_token;
pub mod clock;
pub mod guide;
pub(crate) mod keys;
pub mod lanes;
pub mod limits;
pub mod metrics;
pub(super) mod open_files;
pub mod service;
pub mod shortcut;
pub mod simulation;
pub(crate) mod start_fault;
pub mod token;
pub mod tour;
pub mod transaction;
pub mod uploads;
pub(super) mod urls;
pub(super) mod workers;

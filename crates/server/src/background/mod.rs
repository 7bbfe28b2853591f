//! Work that runs outside a request: the ballot queue, counting, timers, backups, checks, alerts,
//! timestamps and webhooks.

pub mod alerts;
pub mod backups;
pub mod ballot_queue;
pub mod checks;
pub mod counting;
pub mod disk;
pub(crate) mod failures;
pub mod on_demand;
pub mod schedule;
pub mod time_stamps;
pub(crate) mod webhooks;

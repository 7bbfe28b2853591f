//! Work that runs outside a request: the ballot queue, counting, timers, backups, checks, alerts and time stamps.

pub(super) mod alerts;
pub(super) mod backups;
pub(super) mod ballot_queue;
pub(crate) mod checks;
pub(super) mod counting;
pub(super) mod disk;
pub(super) mod schedule;
pub(super) mod time_stamps;

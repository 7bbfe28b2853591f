//! Tests of running the service: setup, backups, failures, retention, and moving data.

pub(crate) mod alerts;
pub(crate) mod backups;
pub(crate) mod budgets;
pub(crate) mod demo_shortcut;
pub(crate) mod desk;
pub(crate) mod desktop;
pub(crate) mod durability;
pub(crate) mod first_start;
pub(crate) mod keys;
pub(crate) mod laptop;
pub(crate) mod machines;
pub(crate) mod moving;
pub(crate) mod rehearsal;
pub(crate) mod restores;
pub(crate) mod restoring;
pub(crate) mod retention;
#[cfg(target_os = "linux")]
pub(crate) mod setup;
pub(crate) mod system;
pub(crate) mod tasks;
mod test_hooks;
pub(crate) mod tls;

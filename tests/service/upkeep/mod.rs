//! Tests of running the service: setup, backups, failures, retention, and moving data.

mod alerts;
mod backups;
mod budgets;
mod demo_shortcut;
mod desk;
mod desktop;
mod durability;
mod first_start;
mod keys;
mod laptop;
mod machines;
mod moving;
mod obligations;
mod rehearsal;
mod restores;
mod restoring;
mod retention;
#[cfg(target_os = "linux")]
mod setup;
mod system;
mod tasks;
mod test_hooks;
mod tls;

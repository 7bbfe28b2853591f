//! Flows for running the service: retention, overviews, rehearsals, and moving data.

pub mod alerts;
pub mod audit_list;
pub mod clock_check;
pub mod demo;
pub mod failed_jobs;
pub mod home;
pub mod keys;
pub mod moving;
pub mod overview;
pub mod rehearsals;
pub mod reseal;
pub mod restoring;
pub mod retention;
pub mod system;
pub mod tasks;
pub mod usage;

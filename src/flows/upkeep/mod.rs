//! Flows for running the service: retention, overviews, rehearsals, and moving data.

pub(crate) mod alerts;
pub(crate) mod audit_list;
pub(crate) mod demo;
pub(crate) mod home;
pub(crate) mod keys;
pub(crate) mod moving;
pub(crate) mod overview;
pub(crate) mod rehearsals;
pub(crate) mod reseal;
pub(crate) mod retention;
pub(crate) mod system;
pub(crate) mod tasks;
pub(crate) mod usage;

//! Routes for running the service: health, retention, overviews, the demo, and the test clock.

pub(super) mod clock;
pub(super) mod demo;
pub(super) mod health;
pub(super) mod home;
pub(super) mod overview;
pub(super) mod retention;
pub(super) mod service;
pub(super) mod system;
pub(super) mod tasks;
pub(super) mod test_clock;
pub(super) mod test_outbox;
pub(super) mod test_simulation;
pub(super) mod usage;
pub(super) mod work;

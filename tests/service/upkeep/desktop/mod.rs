//! Tests `yepiao desktop` through its menu.

mod backups;
mod polls;
mod recovery;
mod replaced;
mod starting;
mod tour;
mod window;

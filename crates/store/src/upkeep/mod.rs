//! Queries across all areas: erasure, overviews, re-encryption, and moving data.

pub mod alert;
pub mod completeness;
pub mod contents;
pub mod dump;
pub mod erasure;
pub mod known_key;
pub mod moving;
pub mod overview;
pub mod sealed;
pub mod task;
pub mod transfer;
pub mod wipe;

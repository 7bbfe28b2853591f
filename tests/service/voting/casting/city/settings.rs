//! The size of a run, and the measurements that it can select.

use crate::support::load::env_number;

/// A measurement that `CITY_ROWS` can select. Memory is always measured.
#[derive(Clone, Copy)]
pub(super) enum Row {
    Ballots,
    Request,
    Idle,
    Overview,
    Opening,
}

impl Row {
    pub(super) fn is_chosen(self) -> bool {
        let name = match self {
            Self::Ballots => "ballots",
            Self::Request => "request",
            Self::Idle => "idle",
            Self::Overview => "overview",
            Self::Opening => "opening",
        };
        std::env::var("CITY_ROWS").ok().is_none_or(|rows| rows.split(',').any(|row| row == name))
    }
}

/// Returns the size of this run as a percentage of a full run.
pub(super) fn size() -> usize {
    usize::try_from(env_number("CITY_SIZE", 100)).unwrap()
}

/// Scales a full-size count to the size of this run.
pub(super) fn scale(full: usize) -> usize {
    (full * size()).div_ceil(100)
}

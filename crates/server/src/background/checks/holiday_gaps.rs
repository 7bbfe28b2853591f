//! Caches which polls are missing a holiday calendar, so that the service scans all polls only once
//! an hour.

use std::sync::{Mutex, PoisonError};

use yepiao_flows::voting::convening::polls::MissingHolidays;
use yepiao_store::ids::PollId;
use yepiao_store::{TimeDelta, Timestamp};

/// The time of the last full scan, and the ids of the polls that were missing a holiday calendar.
#[derive(Debug, Default)]
pub struct HolidayGaps(Mutex<Option<(Timestamp, Vec<PollId>)>>);

impl HolidayGaps {
    /// The polls to check again, or `None` if it is time to check all polls.
    pub(super) fn recall(&self, now: Timestamp) -> Option<Vec<PollId>> {
        let known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known
            .as_ref()
            .filter(|(at, _)| (TimeDelta::ZERO..TimeDelta::hours(1)).contains(&(now - *at)))
            .map(|(_, ids)| ids.clone())
    }

    pub(super) fn remember(&self, now: Timestamp, polls: &[MissingHolidays]) {
        let ids = polls.iter().map(|missing| missing.poll.clone()).collect();
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some((now, ids));
    }
}

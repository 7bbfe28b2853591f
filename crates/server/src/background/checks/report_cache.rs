//! Caches the results of a running service's health checks.

use std::sync::Mutex;

use yepiao_store::Timestamp;

use crate::background::checks::finding::Finding;
use crate::background::checks::holiday_gaps::HolidayGaps;

/// The findings of one run.
#[derive(Debug, Clone)]
pub struct Report {
    pub checked_at: Timestamp,
    pub findings: Vec<Finding>,
}

#[derive(Debug, Default)]
pub struct ReportCache {
    /// Locked while the checks run, so that they never run twice at once.
    pub(super) latest: Mutex<Option<Report>>,
    pub(super) holiday_gaps: HolidayGaps,
}

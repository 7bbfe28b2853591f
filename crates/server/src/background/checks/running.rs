//! Runs the health checks inside a running service, and caches the result.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use yepiao_flows::base::clock::Tolerance;
use yepiao_flows::voting::convening::polls::MissingHolidays;
use yepiao_store::{self as store, Connection, Link};

use crate::background::checks::{Finding, KeyedSetup, Setup, desktop, run_all};
use crate::prelude::*;

/// How long a report is cached. The checks are slow because they make network requests.
const MAX_REPORT_AGE: TimeDelta = TimeDelta::minutes(5);
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(20);

/// The findings of one run.
#[derive(Debug, Clone)]
pub struct Report {
    pub checked_at: Timestamp,
    pub findings: Vec<Finding>,
}

#[derive(Default)]
pub(crate) struct ReportCache {
    /// Locked while the checks run, so that they never run twice at once.
    latest: Mutex<Option<Report>>,
    holiday_gaps: HolidayGaps,
}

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

/// Returns a recent report, or a new one if `force_refresh` is set. This can block for seconds.
pub fn report(service: &Service, force_refresh: bool) -> Report {
    let mut latest = service.reports.latest.lock().unwrap_or_else(PoisonError::into_inner);
    let now = service.now();
    let is_recent =
        |report: &&Report| (TimeDelta::ZERO..MAX_REPORT_AGE).contains(&(now - report.checked_at));
    // A desktop's checks are quick, and its backup reminder must follow what the user just did.
    let may_reuse = !force_refresh && !service.is_desktop();
    if let Some(report) = latest.as_ref().filter(is_recent).filter(|_| may_reuse) {
        return report.clone();
    }

    latest.insert(Report { checked_at: now, findings: run(service, now, false) }).clone()
}

/// Runs the checks that contact no other machine and whose cost does not depend on the number of
/// communities.
pub(crate) fn run_brief(service: &Service) -> Vec<Finding> {
    run(service, service.now(), true)
}

fn run(service: &Service, now: Timestamp, is_brief: bool) -> Vec<Finding> {
    let setup = Setup {
        now,
        clock_tolerance: (!service.clock().is_movable())
            .then(|| Tolerance::while_running(service.has_public_address())),
        is_running: true,
        may_connect: !is_brief,
        is_brief,
        has_alert_webhook: Ok(service.alert_webhook.is_some()),
        stamp_authority: Ok(service.stamp_authority.as_ref()),
        public_url: service.public_url(),
        https_ca_file: service.https_ca_file.as_deref(),
        site: &service.site,
        proxy_count: service.proxy_count,
        database_url: service.database_url(),
        replication: service.replication,
        budgets: service.budget_limits,
        backup_folder: service.backup_folder(),
        holidays: Ok(service.holidays.as_ref()),
        holiday_gaps: Some(&service.reports.holiday_gaps),
        secrets: Ok(KeyedSetup {
            is_test: service.has_test_secrets,
            vault: &service.vault,
            sms: Ok(service.sms()),
            has_real_names: Ok(service.identity_service().is_configured()),
        }),
    };

    let findings = run_all(&setup, connect(service.database_url()));
    if service.is_desktop() { desktop::adapt(findings, service) } else { findings }
}

/// Opens a separate connection, so that the pool stays free for voters.
fn connect(url: &str) -> Result<(Connection, Link), String> {
    // Check for a missing SQLite file first, because connecting would create an empty database.
    if let Some(path) = store::sqlite_path(url).filter(|path| store::is_sqlite_file_missing(path)) {
        return Err(format!("{path} 不见了 (the file is gone)"));
    }

    Connection::open_with_timeout(url, Some(STATEMENT_TIMEOUT)).map_err(|error| error.to_string())
}

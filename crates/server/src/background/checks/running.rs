//! Runs the health checks inside a running service, and caches the result.

use std::sync::PoisonError;
use std::time::Duration;

use yepiao_flows::base::clock::Tolerance;
use yepiao_store::{self as store, Connection, TimeDelta, Timestamp};

use crate::background::checks::report_cache::Report;
use crate::background::checks::{Finding, KeyedSetup, Setup, desktop, run_all};
use crate::state::service::Service;

/// How long a report is cached. The checks are slow because they make network requests.
const MAX_REPORT_AGE: TimeDelta = TimeDelta::minutes(5);
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(20);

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
    let findings = run_server_checks(service, now, is_brief);

    if service.is_desktop() { desktop::adapt(findings, service) } else { findings }
}

fn run_server_checks(service: &Service, now: Timestamp, is_brief: bool) -> Vec<Finding> {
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

    // Check for a missing SQLite file first, because connecting would create an empty database.
    if let Some(path) = store::sqlite_path(service.database_url())
        .filter(|path| store::is_sqlite_file_missing(path))
    {
        return run_all(&setup, Err(format!("{path} 不见了 (the file is gone)")));
    }

    // Use a separate connection, so that the pool stays free for voters.
    let database = Connection::open_with_timeout(service.database_url(), Some(STATEMENT_TIMEOUT));
    run_all(&setup, database.map_err(|error| error.to_string()))
}

//! Runs the checks inside a running service, and keeps the result for a while.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use crate::api::background::checks::finding::Subject;
use crate::api::background::checks::{Finding, KeyedSetup, Level, Setup, Topic, run_all};
use crate::api::state::service::Service;
use crate::store::{Connection, Millis};

/// How long a report is reused. The checks read the whole audit log and ask other machines.
const MAX_REPORT_AGE_MS: Millis = 5 * 60_000;
const MAX_LISTED_AUDIT_LOGS: usize = 20;
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(20);

/// The findings of one run.
#[derive(Debug, Clone)]
pub(in crate::api) struct Report {
    pub(in crate::api) checked_at: Millis,
    pub(in crate::api) findings: Vec<Finding>,
}

/// The latest report. It is locked while the checks run, so that they never run twice at once.
#[derive(Debug, Default)]
pub(in crate::api) struct ReportCache(Mutex<Option<Report>>);

/// Returns a recent report, or a new one if `must_be_new` is set. This can block for seconds.
pub(in crate::api) fn report(service: &Service, must_be_new: bool) -> Report {
    let mut latest = service.reports().0.lock().unwrap_or_else(PoisonError::into_inner);
    let now = service.now();
    let is_recent = |report: &&Report| (0..MAX_REPORT_AGE_MS).contains(&now.saturating_sub(report.checked_at));
    if let Some(report) = latest.as_ref().filter(is_recent).filter(|_| !must_be_new) {
        return report.clone();
    }
    let setup = Setup {
        now,
        has_test_clock: service.clock().is_movable(),
        is_running: true,
        may_connect: true,
        public_url: service.public_url(),
        https_ca_file: service.https_ca_file(),
        site: service.site(),
        proxy_count: service.proxy_count(),
        database_url: service.database_url(),
        replication: service.replication(),
        backup_folder: service.backup_folder(),
        holidays: Ok(service.holidays()),
        secrets: Ok(KeyedSetup {
            is_test: service.has_test_secrets(),
            sms: Ok(service.sms()),
            has_real_names: Ok(service.identity_service().is_configured()),
        }),
    };
    // A connection of its own leaves the pool to the voters.
    let database = Connection::open_with_timeout(service.database_url(), Some(STATEMENT_TIMEOUT));
    let findings = run_all(&setup, database.map_err(|error| error.to_string()));
    latest.insert(Report { checked_at: now, findings: sum_up_audit_logs(findings) }).clone()
}

/// Replaces the findings about a city's intact audit logs by one, so that the others can be seen.
fn sum_up_audit_logs(mut findings: Vec<Finding>) -> Vec<Finding> {
    let is_intact_log = |finding: &Finding| finding.topic == Topic::AuditLog && finding.level == Level::Good;
    let count = findings.iter().filter(|finding| is_intact_log(finding)).count();
    if let Some(first) = findings.iter().position(is_intact_log).filter(|_| count > MAX_LISTED_AUDIT_LOGS) {
        findings.retain(|finding| !is_intact_log(finding));
        let state = [format!("{count} 份完整"), format!("{count} are intact")];
        findings.insert(first, Subject(Topic::AuditLog, ["操作日志", "audit logs"]).good(state));
    }
    findings
}

//! Verifies the audit logs. `doctor` reads every entry, while a running service reads only those
//! added since its last check.

use yepiao_flows::accounts::audit::{self, ChainStatus};
use yepiao_flows::accounts::audit_progress::{self, AuditProgress};
use yepiao_store::Connection;

use crate::background::checks::database::{CHECK_DATABASE_ADVICE, REPORT_TAMPERING};
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Setup, Topic};

/// Above this number of intact logs, a running service combines them into one finding, so that they
/// do not bury the other findings.
const MAX_LISTED_LOGS: usize = 20;

pub(super) fn check(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    let checked = if setup.is_running {
        audit_progress::verify_new_entries(conn, MAX_LISTED_LOGS)
    } else {
        audit::verify(conn).map(|chains| AuditProgress { log_count: chains.len(), chains })
    };
    let AuditProgress { log_count, chains } = match checked {
        Ok(progress) => progress,
        Err(error) => {
            return vec![
                Subject(Topic::AuditLog, ["操作记录", "audit log"])
                    .failed(&error, CHECK_DATABASE_ADVICE),
            ];
        }
    };

    let unlisted = log_count.saturating_sub(chains.len());
    let state = [format!("{unlisted} 份完整"), format!("{unlisted} are intact")];
    let summary = (unlisted > 0).then(|| {
        Subject(Topic::AuditLog, ["操作记录", "audit logs"]).good(state).worded([
            format!("{unlisted} 份操作记录都完整"),
            format!("{unlisted} audit logs are intact"),
        ])
    });
    summary.into_iter().chain(chains.iter().map(describe)).collect()
}

fn describe(chain: &ChainStatus) -> Finding {
    let zh = if chain.id == audit::SERVICE_CHAIN {
        "系统的操作记录".into()
    } else {
        format!("小区的操作记录 {}", chain.id)
    };
    let en = format!("audit log {}", chain.id);
    let subject = Subject(Topic::AuditLog, [&zh, &en]);

    let count = chain.valid_entry_count;
    let head = &chain.head_digest;
    match chain.fault {
        None => subject
            .good([format!("{count} 条，完整。校验值 {head}"), format!("{count} entries, {head}")])
            .worded([
                format!("记录完整，共 {count} 条。校验值是 {head}"),
                format!("The log is intact. Its length is {count}, and its latest hash is {head}"),
            ]),
        Some(cause) => {
            let state = [format!("断在 {count} {cause}；"), format!("broken at {count} {cause}; ")];
            subject.bad(state, REPORT_TAMPERING).worded([
                format!("第 {count} 条以后的记录对不上（{cause}）"),
                format!("The log is broken after entry {count} ({cause})"),
            ])
        }
    }
}

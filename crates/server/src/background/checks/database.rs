//! Checks the database, and what is stored in it.

use yepiao_election::language::Text;
use yepiao_flows::accounts::community_rules::holidays;
use yepiao_flows::upkeep::{moving, restoring};
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_flows::voting::convening::polls::{self, MissingHolidays};
use yepiao_store::base::catalog;
use yepiao_store::base::identity::{self, Identity};
use yepiao_store::voting::restoration;
use yepiao_store::{self as store, Connection, Link, StoreError};

use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Level, Setup, Topic, audit_logs, backup, sms};
use crate::state::clock::describe_time;

/// The advice for a query that failed.
pub(super) const CHECK_DATABASE_ADVICE: Text = [
    "请检查数据库是否在运行、磁盘有没有空间",
    "check that the database is running and has free disk space",
];
/// The advice for a database that somebody has changed by hand.
pub(super) const REPORT_TAMPERING: Text = [
    "数据库可能被人改过。请留好现在的数据库和所有备份，告诉街道、社区",
    "somebody may have changed the database: keep it and all backups, and tell the supervisor",
];

pub(super) fn check(
    setup: &Setup<'_>,
    database: Result<(Connection, Link), String>,
) -> Vec<Finding> {
    let subject = Subject(Topic::Database, ["数据库", "database"]);
    let (mut connection, link) = match database {
        Ok(database) => database,
        Err(cause) if setup.is_running => {
            return vec![subject.failed(&cause, CHECK_DATABASE_ADVICE)];
        }
        Err(cause) => return vec![subject.bad([&cause, &cause], ["", ""])],
    };

    let conn = &mut connection;
    let mut findings = Vec::new();
    if link.is_unencrypted() {
        let state = ["到数据库的连接没有加密（TLS）。", "it is reached without TLS. "];
        let advice = [
            "不是专用网络的话，请在地址里加上 sslmode=verify-full",
            "Unless the network is private, add sslmode=verify-full to its URL",
        ];
        let wording = "The database connection is not encrypted";
        findings.push(subject.note(state, advice).in_english(wording));
    }

    // The other checks would give advice that cannot help with missing data.
    if !setup.is_brief
        && let Some(incomplete) = check_completeness(conn)
    {
        findings.push(incomplete);
        return findings;
    }

    match check_schema_version(conn) {
        Ok(good) => findings.push(good),
        // The other checks need the tables of this version.
        Err(bad) => return [findings, vec![*bad]].concat(),
    }

    findings.extend(super::keys::check(conn, setup));
    findings.extend(super::alerts::check(conn, setup));
    findings.extend(super::time_stamps::check(conn, setup));
    findings.extend(super::webhooks::check(conn, setup.now));
    findings.extend(backup::check_origin(conn, setup));
    findings.push(check_guards(conn));
    if !setup.is_brief {
        findings.extend(backup::check_free_space(conn, setup));
        findings.extend(audit_logs::check(conn, setup));
    }

    findings.extend(sms::check_sending(conn, setup));
    findings.extend(super::budgets::check(conn, setup));
    findings.push(check_clock(conn, setup));
    findings.push(check_writing(conn));
    findings.extend(check_identity(conn, setup.replication));
    findings.push(check_restoration(conn));
    findings.extend(check_move(conn));
    if !setup.is_brief {
        findings.extend(super::slips::check(conn, setup));
        findings.extend(check_holidays(conn, setup));
    }
    findings
}

/// Checks for a partly restored database. Other checks report read errors.
fn check_completeness(conn: &mut Connection) -> Option<Finding> {
    let [zh, en] = restoring::find_partial_restore(conn).ok()??;

    Some(Subject(Topic::Database, ["资料不完整", "missing data"]).explained(Level::Bad, [&zh, &en]))
}

fn check_schema_version(conn: &mut Connection) -> Result<Finding, Box<Finding>> {
    let subject = Subject(Topic::Database, ["数据库版本", "form"]);
    let bad = match store::pending_names(conn) {
        Ok(pending) if pending.is_empty() => {
            return Ok(subject
                .good(["最新", "this program's"])
                .worded(["数据库已经是最新版本", "The database is up to date"]));
        }
        Ok(pending) => {
            let names = pending.join(", ");
            let advice = [
                format!("请运行 yepiao migrate： {names}"),
                format!("run yepiao migrate: {names}"),
            ];
            subject.bad(["", ""], advice).worded([
                "数据库还没有更新到本程序的版本",
                "The database has not been upgraded to this version",
            ])
        }
        Err(store::MigrationError::Store(error @ StoreError::Forbidden(_))) => {
            subject.failed(&error, StoreError::GRANT_ADVICE)
        }
        Err(fault) if matches!(catalog::has_table(conn, "schema_migrations"), Ok(false)) => {
            let advice = [
                "请运行 yepiao migrate，或者从备份恢复",
                "run yepiao migrate, or restore a backup",
            ];
            let wording = ["数据库里还没有业票的表", "Yepiao's tables were not found"];
            subject.failed(&fault, advice).worded(wording)
        }
        Err(fault) => subject.failed(
            &fault,
            ["请使用最后更新过这个数据库的程序版本", "use the version that last migrated it"],
        ),
    };
    Err(Box::new(bad))
}

fn check_guards(conn: &mut Connection) -> Finding {
    let subject = Subject(Topic::Database, ["记录的防改保护", "guards of the log"]);
    match store::missing_guards(conn) {
        Ok(missing) if missing.is_empty() => subject.good(["有", "there"]).worded([
            "已经开启，数据库不接受对已有记录的修改",
            "The database rejects changes to existing log entries",
        ]),
        Ok(missing) => {
            let tables = missing.join(", ");
            subject.failed(&tables, REPORT_TAMPERING).worded([
                format!("这些表的防改保护不见了：{tables}"),
                format!("These tables are no longer protected against changes: {tables}"),
            ])
        }
        Err(error) => subject.failed(&error, CHECK_DATABASE_ADVICE),
    }
}

/// Checks whether the system clock is plausible.
fn check_clock(conn: &mut Connection, setup: &Setup<'_>) -> Finding {
    let subject = Subject(Topic::Clock, ["时间", "clock"]);
    let [local_now, now] = describe_time(setup.now);
    let jump = setup.clock_tolerance.map_or(Ok(None), |limits| limits.find_jump(conn, setup.now));

    match jump {
        Ok(None) => subject
            .good([&local_now, &now])
            .worded([format!("现在是{local_now}"), format!("The time is {now}")]),
        Ok(Some(jump)) => {
            let [local_seen, seen] = describe_time(jump.last_seen_at);
            let [cause_zh, cause_en] = if jump.is_backward() {
                ["比上次运行的时间还早", "is earlier than when the service last ran"]
            } else {
                ["还没有人核对", "has not been confirmed"]
            };

            subject.bad(
                [
                    format!("{local_now} {cause_zh}，表决都停着。"),
                    format!("{now} {cause_en}, and all polls wait. "),
                ],
                [
                    format!(
                        "时间不对就改正；对的话在工作台确认，或者运行 yepiao admin confirm-clock。上次是{local_seen}"
                    ),
                    format!(
                        "Correct the clock if it is wrong; if it is right, confirm it in the staff console or run yepiao admin confirm-clock. The service last ran at {seen}"
                    ),
                ],
            ).in_english(format!("All polls are paused, because the time ({now}) {cause_en}"))
        }
        Err(error) => subject.failed(&error, CHECK_DATABASE_ADVICE),
    }
}

fn check_writing(conn: &mut Connection) -> Finding {
    let subject = Subject(Topic::Database, ["数据库写入", "writing"]);
    match store::check_writable(conn) {
        // `Busy` means that another connection is writing, so the database is writable.
        Ok(()) | Err(StoreError::Busy) => subject
            .good(["可以", "the database takes changes"])
            .worded(["数据库可以正常写入", "The database accepts changes"]),
        Err(StoreError::ReadOnly) => subject.bad(
            [
                "数据库是只读的，不能登录，也不能投票。",
                "the database is read-only: nobody can sign in or vote. ",
            ],
            ["请连接主库，或者解除只读", "Connect to the primary, or turn off read-only mode"],
        ),
        Err(error) => subject.failed(&error, CHECK_DATABASE_ADVICE),
    }
}

/// Checks whether the database is a copy that has not been used yet, and whether the failover
/// settings match the server's configuration.
fn check_identity(conn: &mut Connection, replication: Replication) -> Vec<Finding> {
    let subject = Subject(Topic::Database, ["备份和备库", "copies and standbys"]);
    let mut findings = Vec::new();
    // A standby does not expose its timeline. `check_writing` already reports it as read-only.
    if store::is_read_only(conn).unwrap_or(true) {
        return findings;
    }

    let current = Identity::query(conn);
    match identity::compare(conn, current.as_ref()) {
        Ok(change) if replication.may_have_lost_entries(change) => findings.push(subject.bad(
            [
                "这是备份或者刚升为主库的备库，可能缺少选票：",
                "this is a backup or a promoted standby and may lack votes: ",
            ],
            ["进行中的表决要等 yepiao admin resume", "polls will wait for yepiao admin resume"],
        )),
        Ok(_) => {}
        Err(error) => findings.push(subject.failed(&error, CHECK_DATABASE_ADVICE)),
    }

    if current.is_some_and(|current| !current.can_detect_failover()) {
        findings.push(subject.note(
            [
                "数据库不提供时间线，发现不了主备切换：",
                "the server does not tell its timeline, so a failover goes unnoticed: ",
            ],
            ["每次切换以后请运行 yepiao restore", "run yepiao restore after each failover"],
        ).in_english("Yepiao cannot detect a failover, because the server does not report its timeline"));
    }

    if replication == Replication::Synchronous && !store::waits_for_standby(conn).unwrap_or(false) {
        findings.push(subject.note(
            [
                "--replication 是 synchronous，但数据库提交时不等备库（synchronous_standby_names、synchronous_commit）：切换可能丢票；",
                "--replication is synchronous, but commits wait for no standby \
                 (synchronous_standby_names, synchronous_commit): a failover may lose votes; ",
            ],
            [
                "请设置同步备库，或者去掉 --replication",
                "set up a synchronous standby, or leave out --replication"
            ],
        ));
    }
    findings
}

/// Reports whether a database move prevents the service from starting.
fn check_move(conn: &mut Connection) -> Option<Finding> {
    let subject = Subject(Topic::Database, ["搬迁", "move"]);
    match moving::find_startup_blocker(conn) {
        Ok(blocker) => blocker.map(|advice| {
            subject
                .bad(["", ""], advice)
                .worded(["服务不能使用这个数据库", "The service cannot use this database"])
        }),
        Err(error) => Some(subject.failed(&error, CHECK_DATABASE_ADVICE)),
    }
}

/// Checks whether any polls are waiting for a checkpoint after a restore.
fn check_restoration(conn: &mut Connection) -> Finding {
    let subject = Subject(Topic::Database, ["恢复标记", "restoration mark"]);
    match restoration::oldest_pending_time(conn)
        .and_then(|mark| Ok((mark, restoration::waiting_polls(conn)?)))
    {
        Ok((None, _)) => subject
            .good(["没有", "none"])
            .worded(["没有等待确认的恢复", "No restore is waiting to be confirmed"]),
        Ok((Some(_), waiting)) if waiting.is_empty() => {
            let state = ["有，但没有表决在等：", "there, and no poll waits: "];
            let advice = ["运行 yepiao admin resume", "run yepiao admin resume"];
            subject.bad(state, advice).worded([
                "数据库从备份恢复过，还没有确认",
                "The database was restored, and the restore has not been confirmed yet",
            ])
        }
        Ok((Some(_), waiting)) => {
            let polls = waiting.join(", ");
            subject.bad(
                ["有：", "there: "],
                [
                    format!("这些表决停着，请照使用说明运行 yepiao admin resume：{polls}"),
                    format!(
                        "these polls are paused until you provide their last signed checkpoints (yepiao admin resume FILE…): {polls}"
                    ),
                ],
            ).worded(["数据库从备份恢复过，表决还没有继续", "The database was restored, and its polls have not resumed yet"])
        }
        Err(error) => subject.failed(&error, CHECK_DATABASE_ADVICE),
    }
}

/// Checks that holiday calendars exist for every year that new or running polls may need.
fn check_holidays(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    let subject = Subject(Topic::Holidays, ["放假安排", "holidays"]);
    let table = match &setup.holidays {
        Ok(table) => *table,
        Err(cause) => return vec![subject.bad([cause, cause], ["", ""])],
    };

    let known_gaps = setup.holiday_gaps.and_then(|gaps| gaps.recall(setup.now));
    let gaps_to_renew = setup.holiday_gaps.filter(|_| known_gaps.is_none());
    let (polls, year_for_new_polls) =
        match polls::find_missing_holidays(conn, setup.now, table, known_gaps) {
            Ok(missing) => missing,
            Err(error) => return vec![subject.failed(&error, CHECK_DATABASE_ADVICE)],
        };
    if let Some(gaps) = gaps_to_renew {
        gaps.remember(setup.now, &polls);
    }

    let mut findings = Vec::from_iter(year_for_new_polls.map(|year| {
        let state = [
            format!("还没有 {year} 年的，新的表决到时算不出期限。"),
            format!("{year} is missing, and new polls will not know when periods end. "),
        ];
        let advice = [
            "国务院每年 11 月公布下一年的；公布以后，请在“系统”的“放假安排”里录入",
            "The State Council announces next year's holidays in November. Enter them under “System”, “Holidays”",
        ];
        // Only a running service reports a failure, which alerts the operator. `doctor` reports a
        // note, because scripts depend on its exit code.
        let is_urgent = setup.is_running && holidays::is_urgent(year, setup.now);
        let level = if is_urgent { Level::Bad } else { Level::Note };
        subject.finding(level, state, advice).worded([format!("还没有 {year} 年的放假安排，新的表决到时算不出期限"), format!("The holidays for {year} are missing, so new polls cannot calculate their deadlines")])
    }));

    for MissingHolidays { poll, year, is_fixable } in &polls {
        let zh = format!("放假安排 {poll}");
        let en = format!("holidays {poll}");
        let subject = Subject(Topic::Holidays, [&zh, &en]);
        findings.push(if *is_fixable {
            subject.note(
                [
                    format!("{year} 年的没有，会算不出期限。"),
                    format!("{year} is missing in its rules. "),
                ],
                [
                    "先录入这一年，再请负责人退回草案、重新公示名册",
                    "Enter that year's holidays, then ask the chair to go back to the draft and publish the roll again",
                ],
            ).worded([format!("这次表决的规则里没有 {year} 年的放假安排，会算不出期限"), format!("This poll's rules lack the holidays for {year}")])
        } else {
            subject.note(
                [
                    format!("{year} 年的没有，规则已经定了："),
                    format!("{year} is missing in its rules, which stand: "),
                ],
                [
                    "到时不会自动进行，由负责人写明理由后办理，理由会公开",
                    "the poll will not advance automatically, so the chair must publish a reason to continue",
                ],
            ).worded([format!("这次表决的规则里没有 {year} 年的放假安排，规则已经不能改了"), format!("This poll's rules lack the holidays for {year}, and can no longer be changed")])
        });
    }

    if findings.is_empty() {
        let wording =
            ["表决要用到的放假安排都有了", "The calendar covers every year that polls need"];
        findings.push(subject.good(["够用", "long enough"]).worded(wording));
    }
    findings
}

//! Adapts the health checks to `yepiao desktop`, whose user has a menu instead of a command line.

use yepiao_flows::accounts::audit::SERVICE_CHAIN;
use yepiao_store::Connection;
use yepiao_store::accounts::audit;

use crate::BackupFolder;
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Level, Topic};
use crate::prelude::*;
use crate::state::clock::describe_time;
use crate::state::transaction;

/// Short enough that yesterday evening's work raises an alert in the morning.
const MAX_UNCOPIED_AGE: TimeDelta = TimeDelta::hours(8);

const BACK_UP: Text = [
    "请插上 U 盘，在屏幕最下面的任务栏里点开业票的黑色窗口，输入 2（备份到 U 盘），按回车键",
    "Plug in a USB stick, switch to Yepiao's own window, and choose 2 (Back up to a USB stick)",
];
const CONFIRM_CLOCK: Text = [
    "电脑的时间不对就改正；对的话，请在页面上方确认",
    "Correct the computer's clock if it is wrong. Otherwise, confirm it at the top of this page",
];
const RESTART_OR_RESTORE: Text = [
    "请关掉业票的黑色窗口，重新双击打开。还是不行，请插上备份 U 盘，在窗口里选 3（从备份恢复），并告诉街道、社区",
    "Close Yepiao's own window and start it again. If that does not help, plug in your backup \
     stick, choose 3 (Restore a backup) and tell your supervisor",
];

pub(super) fn adapt(findings: Vec<Finding>, service: &Service) -> Vec<Finding> {
    let adapted = findings.into_iter().filter_map(adapt_finding);

    adapted.chain(check_stick(service)).chain(check_replaced_data(service)).collect()
}

fn adapt_finding(finding: Finding) -> Option<Finding> {
    let advice = match finding.topic {
        // These concern a server that owners can reach, and its nightly backups.
        Topic::Messages
        | Topic::RealNames
        | Topic::Site
        | Topic::Proxy
        | Topic::Certificate
        | Topic::Alerts
        | Topic::Backup => return None,
        Topic::Clock if finding.level == Level::Bad => CONFIRM_CLOCK,
        Topic::Database | Topic::Secrets if finding.level == Level::Bad => RESTART_OR_RESTORE,
        _ => return Some(finding),
    };

    Some(Finding { advice: advice.map(String::from), ..finding })
}

/// Reports work that is not on a stick yet. Other checks report an unreadable database.
fn check_stick(service: &Service) -> Option<Finding> {
    let subject = Subject(Topic::Backup, ["备份到 U 盘", "backup to a USB stick"]);
    let changed_at = transaction::read(service, |ctx| last_change_time(ctx.conn)).ok()??;

    let Some(copied_at) = service.backup_folder().and_then(BackupFolder::read_copy_time) else {
        let state = [
            "还没有在这台电脑上备份过这份数据。电脑丢了、坏了，新办的事就找不回来了。",
            "there is none yet. If this computer is lost, so is the work done on it. ",
        ];
        return Some(subject.bad(state, BACK_UP));
    };

    let [zh, en] = describe_time(copied_at);
    let age = service.now() - copied_at;
    // A time in the future comes from a wrong clock, and says nothing about what was copied.
    if changed_at <= copied_at && age >= TimeDelta::ZERO {
        return Some(subject.good([format!("上次是{zh}"), format!("last made at {en}")]));
    }

    let level =
        if (TimeDelta::ZERO..MAX_UNCOPIED_AGE).contains(&age) { Level::Note } else { Level::Bad };
    let state = [
        format!("{zh} 以后办的事还没有备份。"),
        format!("work done since {en} has not been backed up. "),
    ];
    Some(subject.finding(level, state, BACK_UP))
}

fn check_replaced_data(service: &Service) -> Option<Finding> {
    service.has_expired_replaced_data().then(|| {
        Subject(Topic::Disk, ["恢复时换下来的旧数据该删了", "replaced data to erase"]).bad(
            [
                "旧数据还在这台电脑上，里面有业主的个人信息。",
                "data that a restore has replaced is still on this computer, with the owners' \
                 personal data. ",
            ],
            [
                "请在屏幕最下面的任务栏里点开业票的黑色窗口，输入 9，按回车键",
                "Switch to Yepiao's own window, and choose 9",
            ],
        )
    })
}

/// When staff last did something in any community.
fn last_change_time(conn: &mut Connection) -> Result<Option<Timestamp>, Error> {
    let mut latest = None;
    for (chain, next_number, _) in audit::list_heads(conn)? {
        if chain != SERVICE_CHAIN {
            let last_entry = audit::page(conn, &chain, next_number.saturating_sub(1), 1)?.pop();
            latest = latest.max(last_entry.map(|entry| entry.at));
        }
    }

    Ok(latest)
}

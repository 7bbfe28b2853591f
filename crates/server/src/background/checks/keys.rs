//! Checks that the configured secrets match the keys used to encrypt the stored data.

use yepiao_flows::upkeep::keys::{self, KeyFault};
use yepiao_store::Connection;

use crate::background::checks::finding::Subject;
use crate::background::checks::{CHECK_DATABASE_RUNS, Finding, Setup, Topic};

const SUBJECT: Subject<'static> = Subject(Topic::Secrets, ["密钥", "secrets"]);

/// Returns a finding for each missing or wrong key. A running service does not scan the data,
/// because it already did so at startup.
pub(super) fn check(conn: &mut Connection, setup: &Setup<'_>) -> Vec<Finding> {
    let Ok(keyed) = &setup.secrets else { return Vec::new() };
    let find_faults = if setup.is_running { keys::list_known_faults } else { keys::search_faults };
    match find_faults(conn, keyed.vault) {
        Ok(faults) => faults.iter().map(describe).collect(),
        Err(error) => vec![SUBJECT.failed(&error, CHECK_DATABASE_RUNS)],
    }
}

fn describe(fault: &KeyFault) -> Finding {
    let [zh, en] = fault.describe();
    if fault.is_lookup() {
        return SUBJECT.bad(
            [
                format!("{zh}，名册里的业主会对不上。"),
                format!("{en}, so owners are not found on the rolls. "),
            ],
            [
                "请照另外存着的密钥文件，把 [lookup] 这一节改回去，再重启服务",
                "Restore the [lookup] section from your copy of the secrets file, and restart the service",
            ],
        );
    }

    SUBJECT.bad(
        [
            format!("{zh}，用它加密的资料打不开。"),
            format!("{en}, so what it has sealed cannot be read. "),
        ],
        [
            "请从另外存着的密钥文件里把这一行抄回去，再重启服务。旧密钥要等 yepiao admin reseal 做完才能删",
            "Restore that line from your copy of the secrets file, and restart the service. Only remove an old key after running yepiao admin reseal",
        ],
    ).in_english(format!("{en}, so the data encrypted with it cannot be read"))
}

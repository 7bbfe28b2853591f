//! Checks that backups are being made.

use std::io;

use yepiao_election::language::Text;
use yepiao_flows::accounts::audit;
use yepiao_store::{Connection, TimeDelta};

use crate::background::backups::room;
use crate::background::checks::finding::Subject;
use crate::background::checks::{Finding, Level, Setup, Topic};
use crate::state::clock::describe_time;

/// Allows for one missed nightly backup.
const MAX_BACKUP_AGE: TimeDelta = TimeDelta::hours(48);

const BACK_UP_NOW: Text = [
    "请运行 yepiao backup --rotate，不成功的话它会说明原因；再看看每晚的自动备份开着没有",
    "run yepiao backup --rotate and fix any error it reports, then make sure that it runs every night",
];

pub(super) fn check(setup: &Setup<'_>) -> Finding {
    let subject = Subject(Topic::Backup, ["自动备份", "automatic backups"]);
    let Some(folder) = setup.backup_folder else {
        let state = [
            "没有设置。服务器一坏，选票就找不回来了。",
            "not set up: if this server fails, the votes are lost. ",
        ];
        let advice = [
            "请设置 YEPIAO_BACKUP_DIR，每晚运行 yepiao backup --rotate",
            "Set YEPIAO_BACKUP_DIR, and run yepiao backup --rotate every night",
        ];
        let wording = "Backups are not set up. If this server fails, the votes will be lost";
        return subject.note(state, advice).in_english(wording);
    };

    let path = folder.path().display();
    let backups = match folder.check_writable().and_then(|()| folder.list_past_backups(setup.now)) {
        Ok(backups) => backups,
        Err(error) => {
            let cause = match error.kind() {
                io::ErrorKind::NotFound => "没有这个文件夹".to_owned(),
                io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem => {
                    "没有写入的权限".to_owned()
                }
                io::ErrorKind::StorageFull => "磁盘已满".to_owned(),
                _ => error.to_string(),
            };
            return subject.bad(
                [
                    format!("{path} 不能用（{cause}），存不了备份和检查点；投票不受影响。"),
                    format!(
                        "{path} takes neither backups nor checkpoints ({error}); the voting goes on. "
                    ),
                ],
                [
                    "请检查磁盘挂上没有、有没有空间，运行服务的用户能不能写入",
                    "Check that the disk is mounted, has free space and is writable by the service's user",
                ],
            ).in_english(format!("Backups and checkpoints cannot be saved in {path} ({error}). Voting is not affected"));
        }
    };

    let Some(last) = backups.last() else {
        let state = [format!("{path} 里还没有备份；"), format!("there is none in {path} yet; ")];
        let wording = format!("There are no backups in {path} yet");
        return subject.bad(state, BACK_UP_NOW).in_english(wording);
    };

    let [local_time, time] = describe_time(last.made_at);
    let count = backups.len();
    if setup.now - last.made_at > MAX_BACKUP_AGE {
        let state = [
            format!("最近一份是{local_time} 的，已经超过两天；"),
            format!("the last good one, of {time}, is older than two days; "),
        ];
        return subject
            .bad(state, BACK_UP_NOW)
            .in_english(format!("The latest backup is more than two days old ({time})"));
    }

    let [zh, en, warning] = if room::shares_disk(setup.database_url, folder.path()) {
        [
            "。它和数据库在同一块磁盘上，请照使用说明定期复制到别处",
            ". That is the disk of the database, so copy them elsewhere regularly",
            ". They are on the same disk as the database, so copy them elsewhere regularly",
        ]
    } else {
        ["", "", ""]
    };
    subject.good([
        format!(
            "最近一份是{local_time} 的，共 {count} 份，在 {path}{zh}。密钥文件要另外存好，没有它，备份打不开"
        ),
        format!(
            "the last good one is of {time}; {count} in {path}{en}. They cannot be used without the secrets file"
        ),
    ]).in_english(format!("The latest backup is from {time}. Backups are kept in {path} ({count} in all){warning}. You need the secrets file to use them"))
}

/// Checks that the backups belong to this database. Other checks report read errors.
pub(super) fn check_origin(conn: &mut Connection, setup: &Setup<'_>) -> Option<Finding> {
    let folder = setup.backup_folder?;
    let is_foreign = folder.has_foreign_backups(audit::database_id(conn).ok()?.as_deref()).ok()?;
    let path = folder.path().display();
    is_foreign.then(|| {
        Subject(Topic::Backup, ["数据库和备份", "database and backups"]).bad(
            [
                format!("{path} 里的备份是另一个数据库的，所以不再自动备份。"),
                format!("those in {path} are of another database, so no more are made. "),
            ],
            [
                "原来的数据库丢了的话，请照使用说明从备份恢复；确实要从头开始，请把这些备份移到别处",
                "If that database was lost, follow the manual to restore it. To start afresh, move these backups elsewhere",
            ],
        ).in_english(format!("Backups have stopped, because those in {path} belong to another database"))
    })
}

/// Checks that there is space for the next backup. The age check would take two days to detect this
/// problem.
pub(super) fn check_free_space(conn: &mut Connection, setup: &Setup<'_>) -> Option<Finding> {
    let words =
        room::describe_space_shortage(conn, setup.database_url, setup.backup_folder?.path())?;
    Some(Subject(Topic::Backup, ["下一份备份", "next backup"]).explained(Level::Bad, words))
}

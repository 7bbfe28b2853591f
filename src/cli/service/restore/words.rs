//! The messages of `yepiao restore`.

use std::fmt::Display;

use yepiao_flows::upkeep::restoring::{Existing, RestoreError};
use yepiao_server::describe_time;
use yepiao_store::upkeep::contents::Contents;
use yepiao_store::{self as store, DumpError, MigrationError, StoreError, Timestamp};

use super::Restored;
use crate::cli::prelude::*;
use crate::cli::service::backup::INSTALL_POSTGRES_TOOLS;
use crate::cli::service::describe_start_fault;

const MAX_LISTED_COMMUNITIES: usize = 5;

pub(super) const NEEDS_SQLITE: Text = [
    "这是 SQLite 的备份。请先恢复到 SQLite 数据库，再用 yepiao move 搬到 PostgreSQL",
    "this is a SQLite backup. Restore it to a SQLite database, then run yepiao move",
];
pub(super) const NEEDS_POSTGRES: Text = [
    "这是 PostgreSQL 的备份。请用 --database 指定 PostgreSQL 数据库",
    "this is a PostgreSQL backup. Set --database to a PostgreSQL URL",
];
pub(super) const EMPTY_BACKUP: Text = [
    "这份备份是空的，不能用它替换现有的资料。请另选一份",
    "this backup is empty, so it cannot replace your data. Choose another one",
];
pub(super) const NO_BACKUP: Text = [
    "这个文件夹里没有存着资料的自动备份。请直接指定备份文件",
    "this folder has no automatic backup with any data. Specify a backup file instead",
];
pub(super) const FUTURE_BACKUP: Text = [
    "这份备份的日期比现在还晚，分不清哪一份最新。请核对电脑的时间，或者直接指定备份文件",
    "this backup is dated in the future, so it may not be the newest. Check the clock, or specify \
     a backup file",
];

/// Lists what a database or backup contains, in indented lines.
pub(in crate::cli) fn describe_contents(contents: &Contents, lang: Language) -> String {
    if contents.is_unused() {
        let line = lang.pick(
            "是空的：没有账号，也没有小区。",
            "It is empty: it has no accounts or communities.",
        );
        return format!("  {line}\n");
    }

    let mut lines = vec![
        (["小区：", "Communities: "], list_communities(&contents.communities, lang)),
        (["名册里的房屋：", "Units on the roll: "], contents.unit_count.to_string()),
        (["表决：", "Polls: "], contents.poll_count.to_string()),
        (["电子选票：", "Electronic ballots: "], contents.ballot_count.to_string()),
        (["工作人员账号：", "Staff accounts: "], contents.account_count.to_string()),
    ];
    if let Some(time) = contents.last_change_at {
        lines.push((["最后一条记录：", "Last activity: "], lang.select(describe_time(time))));
    }

    lines.into_iter().map(|(label, value)| format!("  {}{value}\n", lang.select(label))).collect()
}

fn list_communities(names: &[String], lang: Language) -> String {
    let count = names.len();
    let mut listed: Vec<String> =
        names.iter().take(MAX_LISTED_COMMUNITIES).map(|name| printable(name, 60)).collect();
    if count > MAX_LISTED_COMMUNITIES {
        listed.push("…".into());
    }

    match lang {
        _ if names.is_empty() => count.to_string(),
        Language::Chinese => format!("{count}（{}）", listed.join("、")),
        Language::English => format!("{count} ({})", listed.join(", ")),
    }
}

pub(super) fn ask_to_replace(existing: &Existing, lang: Language) -> CommandError {
    let heading = lang.pick(
        "没有恢复，因为已经有一个数据库：",
        "nothing was restored, because a database already exists:",
    );
    let state = match existing {
        Existing::Used(contents) => describe_contents(contents, lang),
        _ => lang
            .pick(
                "  它已经损坏、不完整，或者不是业票的。\n",
                "  It is damaged or incomplete, or belongs to another program.\n",
            )
            .to_owned(),
    };
    let advice = lang.pick(
        "确实要换成备份，请在命令后面加上 --replace。现在的数据库会另存一份。",
        "To replace it with the backup, add --replace. A copy of it will be saved.",
    );

    CommandError(format!("{heading}\n{state}{advice}"))
}

pub(super) fn describe_copy(path: &Path, lang: Language) -> String {
    let path = shown(path);

    lang.select([
        format!("原来的数据库已另存为 {path}\n里面有个人信息，不再需要时请删除。\n"),
        format!(
            "The previous database was saved as {path}\n\
             It contains personal data, so delete it when you no longer need it.\n"
        ),
    ])
}

pub(super) fn describe_outcome(url: &str, restored: &Restored, lang: Language) -> String {
    let database = printable(store::sqlite_path(url).unwrap_or("PostgreSQL"), 4096);
    let mut text = format!("{}{database}\n", lang.pick("已恢复到：", "Restored to: "));
    if restored.is_repeat {
        text.push_str(lang.pick(
            "这份备份已经恢复过，这次没有改动。\n",
            "This backup has already been restored, so nothing was changed.\n",
        ));
    }
    text.push_str(&describe_undone_changes(restored.since, lang));

    text.extend(restored.replaced.as_deref().map(|path| describe_copy(path, lang)));
    if let Some(contents) = &restored.newer_contents {
        text.push_str(lang.pick(
            "注意：原来的数据库比这份备份新，先不要删。选错了备份的话，请用另存的文件再恢复一次。它里面有：\n",
            "WARNING: that database is newer than the backup, so keep it for now. If you chose the \
             wrong backup, restore the saved file. It contains:\n",
        ));
        text.push_str(&describe_contents(contents, lang));
    }

    text + lang.pick(
        "已经恢复。进行中的表决先停着，下一步请运行 yepiao admin resume：它会拿备份文件夹（--backup-dir）里的检查点来核对；存在别处的，把文件名写在命令后面\n\
         在那以前，不会推送事件，也不会发短信通知。只是演练的话，不要运行它\n",
        "The database is marked as restored, and its open polls are paused. Next, run yepiao admin \
         resume. It reads the checkpoints in --backup-dir, and any others that you name.\n\
         Until then, no webhooks or SMS notices are sent, so skip that step in a rehearsal.\n",
    )
}

fn with_cause(message: &str, cause: &dyn Display) -> CommandError {
    CommandError(format!("{message} ({})", printable(&cause.to_string(), 600)))
}

/// Describes an error of the database that is being replaced.
pub(super) fn describe_target_error(error: StoreError, lang: Language) -> CommandError {
    if !matches!(error, StoreError::Busy) {
        return describe_start_fault(&error.into(), lang);
    }

    let message = lang.pick(
        "没有恢复，因为数据库正在使用。请先停止所有业票服务，关掉其他连着它的程序",
        "nothing was restored, because the database already exists and is in use. Stop every \
         instance of the service, and any other program that is connected to it",
    );
    CommandError::new(message)
}

pub(super) fn describe_failed_copy(error: &DumpError, lang: Language) -> CommandError {
    let message = lang.pick(
        "没有恢复，因为 pg_dump 没能另存现在的数据库。它已经损坏的话，请新建一个空数据库，恢复到那里",
        "nothing was restored, because pg_dump could not save the existing database. If that \
         database is damaged, create an empty one and restore into it",
    );

    with_cause(message, error)
}

pub(super) fn describe_damage(file: &Path, cause: &dyn Display, lang: Language) -> CommandError {
    let message = lang.pick(
        "这份备份已经损坏，或者不是业票的备份。数据库没有改动，请另选一份",
        "this backup is damaged, or is not a Yepiao backup. The database was not changed. Choose \
         another backup",
    );

    with_cause(&format!("{}: {message}", shown(file)), cause)
}

pub(super) fn describe_fault(file: &Path, fault: RestoreError, lang: Language) -> CommandError {
    let message = match fault {
        RestoreError::Store(error)
        | RestoreError::Dump(DumpError::Store(error))
        | RestoreError::Migration(MigrationError::Store(error)) => {
            let CommandError(cause) = describe_target_error(error, lang);
            let heading = lang.pick("恢复没有完成", "the restore failed");
            return CommandError(format!("{}: {heading}: {cause}", shown(file)));
        }
        RestoreError::Migration(_) | RestoreError::Dump(DumpError::Migration(_)) => [
            "这份备份是别的版本做的，请用那个版本或更新的版本恢复",
            "restore this backup with the version of Yepiao that made it, or a newer one",
        ],
        RestoreError::Dump(DumpError::CannotRun { .. }) => INSTALL_POSTGRES_TOOLS,
        RestoreError::Dump(DumpError::Failed(_)) => [
            "这份备份已经损坏，或者 pg_restore 的版本太旧。数据库没有改动",
            "this backup is damaged, or pg_restore is too old to read it. The database was not changed",
        ],
        RestoreError::Dump(DumpError::SeveralSchemas) => [
            "请用 pg_restore --single-transaction 把它导入空数据库，再运行 yepiao restore，不带文件",
            "load it into an empty database with pg_restore --single-transaction, then run yepiao \
             restore without a file",
        ],
        RestoreError::Dump(DumpError::Dependents(_)) => [
            "没有恢复，因为别的对象依赖业票的表。请先删除这些对象，恢复以后再重建",
            "nothing was restored, because other objects depend on Yepiao's tables. Drop these \
             objects, and create them again after the restore",
        ],
        _ => return describe_damage(file, &fault, lang),
    };

    with_cause(&format!("{}: {}", shown(file), lang.select(message)), &fault)
}

/// Describes which changes after `since`, other than votes, a restore may have undone, and how to
/// redo each.
pub(in crate::cli) fn describe_undone_changes(since: Option<Timestamp>, lang: Language) -> String {
    let Some([local_since, since]) = since.map(describe_time) else { return String::new() };
    lang.select([
        format!("{local_since} 以后办的事可能没有保存下来。请和每个小区的组长（工作台也会提醒）逐项核对，重办一遍：\n\
             \x20 · 通知单：挂失、作废的又能投票了，补发的不能用。请重新补发\n\
             \x20 · 人员：移除、解除职务的人又有了权限，改过的密码回到了原来的。请重新移除、重设\n\
             \x20 · 登录：程序令牌、换过的手机号、登录验证码的开关，都回到了备份的时候。请在“系统 → 登录安全”里核对，不该有的令牌再作废一次\n\
             \x20 · 当面核验：撤销过的又有效了，新做的不见了。请重新撤销，并通知业主重新核验\n\
             \x20 · 异议：“我没投过”、其他异议和答复不见了。请通知业主重新提出\n\
             \x20 · 其他：信封、委托、作废的选票、业主登记、名册更正、表决的步骤。请重新登记\n\
             \x20 · 公示中的结果：重新计票和处理决定不见了。请重办，并核对公示期的最后一天\n\
             \x20 · 撤下的内容：公告、正文、意见、答复又公开了，里面可能有个人信息。请马上重新撤下\n\
             \x20 · 记名表决、征求意见：这以后的答复不见了，修改和撤回的不算了。纸上的请重新录入；小区主页会请业主核对\n\
             \x20 · 联名：这以后的签名不见了，撤回的签名又算数了。联名的页面会请发起人和业主核对；不要向组长、委员提起有没有联名\n\
             \x20 · 议事厅、公告栏：问题、答复、公告不见了，业委会的会议和变动也一样。请重新登记、发布；新的编号会跳过一段，不和丢了的重复\n"),
        format!("Changes made after {since} may have been lost. Go through this list with each chair \
             (the staff console shows it too):\n\
             \x20 · slips: replaced or voided slips work again, and their replacements do not; \
             reissue them\n\
             \x20 · roles: removed or dismissed staff are back, and so are old passwords; remove \
             and reset them again\n\
             \x20 · sign-ins: revoked tokens work again; phone numbers and the sign-in code \
             setting have reverted. Check under System → Sign-ins\n\
             \x20 · ID checks: revoked checks work again, and recent ones are gone; revoke or \
             repeat them\n\
             \x20 · objections: \"I did not vote\", other objections and their answers are gone; \
             ask owners to raise them again\n\
             \x20 · envelopes, proxies, voided ballots, owner registrations, roll corrections, \
             poll steps: enter them again\n\
             \x20 · results on display: recounts and rulings are gone; repeat them, and check the deadline for objections\n\
             \x20 · content that was taken down is public again, perhaps with personal data; \
             take it down again at once\n\
             \x20 · consultations: responses, changes and withdrawals are gone; re-enter the \
             paper responses. Their pages ask owners to check\n\
             \x20 · petitions: signatures are gone, and withdrawn ones count again. Their pages \
             explain this. Never tell a chair whether a petition exists\n\
             \x20 · issues, replies, posts, committee meetings and changes: enter them again. \
             Numbering skips ahead to avoid duplicates\n"),
    ])
}

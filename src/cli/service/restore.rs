//! `yepiao restore FILE`: restores a database from a checked backup, and marks it as restored.
//!
//! The service signs nothing until the operator confirms the restore, because the backup may lack
//! the newest log entries, for which voters already hold receipts (protocol.md, part I, the log).

use std::path::{Path, PathBuf};

use chacha20::ChaCha20Rng;
use clap::{Arg, ArgMatches, Command, value_parser};
use rand_core::Rng as _;
use ring::digest::{SHA256, digest};
use tempfile::TempPath;
use yepiao_api::describe_time;
use yepiao_election::language::Language;
use yepiao_store::voting::restoration;
use yepiao_store::{self as store, Connection, StoreError};

use super::backup::{
    create_temp_file_beside, describe_backup_fault, sync_and_rename, verify_audit_log,
};
use super::{describe_start_fault, options};
use crate::cli::files::{fault, read};
use crate::cli::terminal::{print, shown};
use crate::cli::{Exit, Unusable, random, unix_seconds};

pub(super) fn command(lang: Language) -> Command {
    options::with_database(Command::new("restore"), lang)
        .about(lang.pick(
            "从备份恢复，并做标记；PostgreSQL 先用 pg_restore",
            "restore a backup (for PostgreSQL, run pg_restore first)",
        ))
        .arg(
            Arg::new("file")
                .value_name("FILE")
                .value_parser(value_parser!(PathBuf))
                .help(lang.pick("备份文件（SQLite）", "the backup file (SQLite)")),
        )
}

/// Migrates the database and marks it as restored. Returns the time of the latest activity in the
/// backup.
fn migrate_and_mark_restored(
    connection: &mut Connection,
    source: &str,
    rng: &mut ChaCha20Rng,
    lang: Language,
) -> Result<Option<i64>, Unusable> {
    let now = i64::try_from(unix_seconds(lang)?).unwrap_or(0).saturating_mul(1000);
    store::migrate(connection).map_err(|fault| describe_start_fault(&fault.into(), lang))?;

    let mut bytes = [0; 10];
    rng.fill_bytes(&mut bytes);
    let id = uuid::Builder::from_unix_timestamp_millis(u64::try_from(now).unwrap_or(0), &bytes)
        .into_uuid()
        .to_string();

    let mark_result = store::write(connection, |connection| {
        restoration::mark_restored(connection, &id, now, source)?;
        Ok(restoration::latest(connection)?.and_then(|row| row.kept_until))
    });
    mark_result.map_err(|error: StoreError| describe_start_fault(&error.into(), lang))
}

/// Describes which changes after `since`, other than votes, a restore may have undone, and how to
/// redo each.
pub(super) fn describe_undone_changes(since: Option<i64>, lang: Language) -> String {
    let Some([local_since, since]) = since.map(describe_time) else { return String::new() };
    match lang {
        Language::Chinese => format!(
            "{local_since} 以后办的事可能没有保存下来。请和每个小区的组长（工作台也会提醒）逐项核对，重办一遍：\n\
             \x20 · 通知单：挂失、作废的又能投票了，补发的不能用。请重新补发\n\
             \x20 · 人员：移除、解除职务的人又有了权限，改过的密码回到了原来的。请重新移除、重设\n\
             \x20 · 登录：程序令牌、换过的手机号、登录验证码的开关，都回到了备份的时候。请在“系统 → 登录安全”里核对，不该有的令牌再作废一次\n\
             \x20 · 当面核验：撤销过的又有效了，新做的不见了。请重新撤销，并通知业主重新核验\n\
             \x20 · 异议：“我没投过”、其他异议和答复不见了。请通知业主重新提出\n\
             \x20 · 其他：信封、委托、作废的选票、业主登记、名册更正、表决的步骤。请重新登记\n\
             \x20 · 撤下的内容：公告、正文、意见、答复又公开了，里面可能有个人信息。请马上重新撤下\n\
             \x20 · 记名表决、征求意见：这以后的答复不见了，修改和撤回的不算了。纸上的请重新录入；小区主页会请业主核对\n\
             \x20 · 联名：这以后的签名不见了，撤回的签名又算数了。联名的页面会请发起人和业主核对；不要向组长、委员提起有没有联名\n\
             \x20 · 议事厅、公告栏：问题、答复、公告不见了，业委会的会议和变动也一样。请重新登记、发布；新的编号会跳过一段，不和丢了的重复\n"
        ),
        Language::English => format!(
            "Changes made after {since} may have been lost. Go through this list with each chair \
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
             \x20 · content that was taken down is public again, perhaps with personal data; \
             take it down again at once\n\
             \x20 · consultations: responses, changes and withdrawals are gone; re-enter the \
             paper responses. Their pages ask owners to check\n\
             \x20 · petitions: signatures are gone, and withdrawn ones count again. Their pages \
             explain this. Never tell a chair whether a petition exists\n\
             \x20 · issues, replies, posts, committee meetings and changes: enter them again. \
             Numbering skips ahead to avoid duplicates\n"
        ),
    }
}

fn print_next_steps(what: &str, since: Option<i64>, lang: Language) -> Result<Exit, Unusable> {
    let next_step = lang.pick(
        "已经恢复。进行中的表决先停着，下一步请运行 yepiao admin resume：它会拿备份文件夹里的检查点来核对；存在别处的，把文件名写在命令后面",
        "marked as restored. Open polls are paused until you provide their latest checkpoints: \
         yepiao admin resume FILE… (those in the backup folder are read automatically)",
    );
    print(&format!("{what}\n{}{next_step}\n", describe_undone_changes(since, lang)), lang)?;
    Ok(Exit::Good)
}

/// Fails if the database or one of its journal files exists. SQLite would apply a leftover journal
/// to the restored database.
fn check_target_is_absent(target: &Path, lang: Language) -> Result<(), Unusable> {
    for suffix in [""].iter().chain(&store::SIDECAR_SUFFIXES) {
        let path = PathBuf::from(format!("{}{suffix}", target.display()));
        if path.try_exists().unwrap_or(true) {
            let what = lang.pick(
                "已经存在；请先停止服务，把数据库和旁边的 -wal、-journal 文件一起移走，不要删：最新的记录在里面",
                "already exists; stop the service, then move the database elsewhere along with \
                 its -wal or -journal file, which contains the newest entries",
            );
            return Err(Unusable(format!("{}: {what}", shown(&path))));
        }
    }
    Ok(())
}

/// Copies the journal files of a database that was not closed cleanly, so that its newest entries
/// are restored too. The copies are deleted when the returned value is dropped, unless SQLite has
/// already deleted them.
fn copy_journals(
    file: &Path,
    new_database: &Path,
    lang: Language,
) -> Result<Vec<TempPath>, Unusable> {
    let mut copied_journals = Vec::new();
    for end in ["-wal", "-journal"] {
        let from = PathBuf::from(format!("{}{end}", file.display()));
        if !from.exists() {
            continue;
        }

        let to = PathBuf::from(format!("{}{end}", new_database.display()));
        let bytes = read(&from, lang)?;
        let write_result = std::fs::write(&to, bytes).and_then(|()| TempPath::try_from_path(&to));
        copied_journals.push(write_result.map_err(|error| {
            fault(&to, lang.pick("不能写入", "cannot be written"), &error, lang)
        })?);
    }
    Ok(copied_journals)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, Unusable> {
    let url = options::database(matches);
    let mut rng = random(lang)?;
    let file = matches.get_one::<PathBuf>("file");
    let Some(target) = store::sqlite_path(url) else {
        if file.is_some() {
            return Err(Unusable(
                lang.pick(
                    "PostgreSQL 请用 pg_restore 恢复，然后运行 yepiao restore 不带文件",
                    "for PostgreSQL, run pg_restore, then yepiao restore without a file",
                )
                .into(),
            ));
        }

        let mut connection = options::connect(matches, lang)?;
        let since = migrate_and_mark_restored(&mut connection, "pg_restore", &mut rng, lang)?;
        return print_next_steps("PostgreSQL", since, lang);
    };

    let Some(file) = file else {
        return Err(Unusable(
            lang.pick("少了备份文件", "specify the backup file to restore").into(),
        ));
    };
    let target = Path::new(target);
    check_target_is_absent(target, lang)?;

    let bytes = read(file, lang)?;
    let new_database = create_temp_file_beside(target, lang)?;
    std::fs::write(new_database.path(), &bytes)
        .map_err(|error| fault(target, lang.pick("不能写入", "cannot be written"), &error, lang))?;
    let _journals = copy_journals(file, new_database.path(), lang)?;

    let mut copy = store::open_and_verify_backup(new_database.path())
        .map_err(|fault| describe_backup_fault(file, &fault, lang))?;
    verify_audit_log(file, &mut copy, lang)?;
    let since = migrate_and_mark_restored(
        &mut copy,
        &hex::encode(digest(&SHA256, &bytes)),
        &mut rng,
        lang,
    )?;
    drop(copy);

    // Verify the file again in its final state.
    drop(
        store::open_and_verify_backup(new_database.path())
            .map_err(|fault| describe_backup_fault(file, &fault, lang))?,
    );
    sync_and_rename(new_database, target, lang)?;
    print_next_steps(&shown(target), since, lang)
}

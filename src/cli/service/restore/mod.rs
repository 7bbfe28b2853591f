//! `yepiao restore`: replaces a database with a verified backup, and marks it as restored.
//!
//! The service signs nothing until the operator confirms the restore, because the backup may lack
//! the newest log entries, for which voters already hold receipts (protocol.md, part I, the log).

mod lost_polls;
mod postgres;
mod source;
mod sqlite;
mod startup;
mod words;

use rand_core::Rng as _;
use yepiao_flows::upkeep::restoring::{self, Existing, RestoreMark};
use yepiao_server::BackupFolder;
use yepiao_store::upkeep::contents::Contents;
use yepiao_store::{self as store, Connection, Timestamp};

pub(super) use self::lost_polls::LostPolls;
use self::source::{Data, Source};
pub(in crate::cli) use self::source::{find_newest, inspect};
pub(super) use self::startup::check_startup;
pub(in crate::cli) use self::words::{describe_contents, describe_undone_changes};
use super::backup::read_clock;
use super::{options, rotate};
use crate::cli::args::path_argument;
use crate::cli::files::folder_of;
use crate::cli::prelude::*;
use crate::cli::random;
use crate::cli::service::Explain as _;

pub(super) fn command(lang: Language) -> Command {
    options::with_database(Command::new("restore"), lang)
        .about(lang.pick("从备份恢复数据库", "restore the database from a backup"))
        .arg(path_argument("file", "FILE").help(lang.pick(
            "备份文件；写文件夹就用里面最新的备份。PostgreSQL 已经用别的办法恢复的，不用写",
            "a backup, or a folder to take the newest one from. Omit it if you have recovered \
             PostgreSQL in another way",
        )))
        .arg(flag("replace").requires("file").help(lang.pick(
            "数据库里已经有资料也恢复；原来的会另存一份",
            "replace a database that has data, after saving a copy of it",
        )))
        .arg(
            flag("dry-run").requires("file").help(
                lang.pick("只显示备份里有什么，不恢复", "only show what the backup contains"),
            ),
        )
        .arg(options::backup_dir_arg(lang))
        .args(super::simulation::clock_and_secrets_args(lang))
}

/// What to restore, and where.
pub(in crate::cli) struct Request<'r> {
    pub(in crate::cli) url: &'r str,
    pub(in crate::cli) file: &'r Path,
    /// Whether a database that has data may be replaced.
    pub(in crate::cli) may_replace: bool,
    pub(in crate::cli) backup_folder: Option<&'r BackupFolder>,
}

impl Request<'_> {
    /// The folder for temporary files and for the copy of the replaced database.
    fn work_folder(&self) -> PathBuf {
        match (store::sqlite_path(self.url), self.backup_folder) {
            (Some(path), _) => folder_of(&sqlite::follow_link(Path::new(path))).to_owned(),
            (None, Some(folder)) => folder.path().to_owned(),
            (None, None) if self.file.is_file() => folder_of(self.file).to_owned(),
            (None, None) => PathBuf::from("."),
        }
    }
}

/// The outcome of a restore.
pub(in crate::cli) struct Restored {
    /// The copy of the database that was replaced, if it had any data.
    pub(in crate::cli) replaced: Option<PathBuf>,
    /// What that database contained, if it was intact and had data that the backup lacks.
    newer_contents: Option<Contents>,
    /// Changes after this time may have been lost.
    pub(in crate::cli) since: Option<Timestamp>,
    /// Whether an earlier run had already done the work.
    pub(in crate::cli) is_repeat: bool,
}

/// The steps of a restore that differ between SQLite and PostgreSQL.
trait Engine {
    /// Examines the database that would be replaced. Fails if a service is using it.
    fn examine(&mut self, source: &Source) -> Result<Existing, CommandError>;

    /// Saves that database in a new file.
    fn save_copy(&mut self, path: &Path) -> Result<(), CommandError>;

    /// Verifies the backup and puts it in place in one step. Returns the time of its last activity.
    fn replace(
        &mut self,
        source: &Source,
        mark: &RestoreMark,
    ) -> Result<Option<Timestamp>, CommandError>;
}

/// Restores a backup without printing anything.
pub(in crate::cli) fn restore(
    request: &Request<'_>,
    lang: Language,
) -> Result<Restored, CommandError> {
    let source = Source::open(request.file, &request.work_folder(), lang)?;

    restore_from(&source, request, lang)
}

fn restore_from(
    source: &Source,
    request: &Request<'_>,
    lang: Language,
) -> Result<Restored, CommandError> {
    let refuse = |message| CommandError::at(&source.name, lang.select(message));
    let sqlite_path = store::sqlite_path(request.url).map(Path::new);
    let mut engine: Box<dyn Engine + '_> = match (&source.data, sqlite_path) {
        (Data::Sqlite(copy), Some(path)) => Box::new(sqlite::Sqlite::new(path, copy, lang)),
        (Data::Postgres(dump), None) => {
            Box::new(postgres::Postgres::connect(request.url, dump, lang)?)
        }
        (Data::Sqlite(_), None) => return Err(refuse(words::NEEDS_SQLITE)),
        (Data::Postgres(_), Some(_)) => return Err(refuse(words::NEEDS_POSTGRES)),
    };

    let mark = create_mark(&source.digest, lang)?;
    let existing = engine.examine(source)?;
    let replaced = match existing {
        Existing::Unused => None,
        Existing::JustRestored { kept_until } if !request.may_replace => {
            return Ok(Restored {
                replaced: None,
                newer_contents: None,
                since: kept_until,
                is_repeat: true,
            });
        }
        _ if source.contents.is_unused() => return Err(refuse(words::EMPTY_BACKUP)),
        _ if !request.may_replace => return Err(words::ask_to_replace(&existing, lang)),
        _ => {
            let folder = BackupFolder::new(request.work_folder());
            let path = folder.replaced_path(mark.at, sqlite_path.is_some());
            engine.save_copy(&path)?;
            Some(path)
        }
    };

    // The copy stays even after an error, because a lost connection may hide a successful commit.
    let since = engine.replace(source, &mark).map_err(|CommandError(message)| {
        let copy = replaced.as_deref().map(|path| words::describe_copy(path, lang));
        CommandError(format!("{message}\n{}", copy.unwrap_or_default()).trim_end().to_owned())
    })?;

    // The folder may still name the database that was replaced. If this fails, `doctor` and the
    // next backup report it.
    if let Some(folder) = request.backup_folder
        && folder_of(request.file).canonicalize().ok() == folder.path().canonicalize().ok()
    {
        drop(rotate::claim_folder(folder, &source.contents, lang));
    }

    let is_newer = |contents: &Contents| {
        !contents.communities.is_empty() && contents.last_change_at > source.contents.last_change_at
    };
    let newer_contents = match existing {
        Existing::Used(contents) => Some(contents).filter(is_newer),
        _ => None,
    };

    Ok(Restored { replaced, newer_contents, since, is_repeat: false })
}

fn create_mark(source: &str, lang: Language) -> Result<RestoreMark, CommandError> {
    let at = read_clock(lang)?;
    let mut bytes = [0; 10];
    random(lang)?.fill_bytes(&mut bytes);
    let id = uuid::Builder::from_unix_timestamp_millis(at.as_millis().unsigned_abs(), &bytes)
        .into_uuid();

    Ok(RestoreMark { id: id.to_string(), at, source: source.to_owned() })
}

/// Fails if only a part of a backup was loaded into the database.
pub(super) fn check_complete(
    connection: &mut Connection,
    lang: Language,
) -> Result<(), CommandError> {
    match restoring::find_partial_restore(connection).explain(lang)? {
        None => Ok(()),
        Some(message) => Err(CommandError(lang.select(message))),
    }
}

/// Marks a PostgreSQL database that the operator has recovered with other tools.
fn mark_recovered(matches: &ArgMatches, lang: Language) -> Result<Restored, CommandError> {
    if store::sqlite_path(options::database(matches)).is_some() {
        let message = lang.pick("少了备份文件", "specify the backup file to restore");
        return Err(CommandError::new(message));
    }

    let mut connection = options::connect(matches, lang)?;
    check_complete(&mut connection, lang)?;
    store::migrate(&mut connection).explain(lang)?;

    let mark = create_mark("pg_restore", lang)?;
    let since = store::write(&mut connection, |connection| mark.save(connection)).explain(lang)?;

    Ok(Restored { replaced: None, newer_contents: None, since, is_repeat: false })
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    super::simulation::adopt_time(matches, lang)?;

    let url = options::database(matches);
    let Some(path) = matches.get_one::<PathBuf>("file") else {
        print(&words::describe_outcome(url, &mark_recovered(matches, lang)?, lang), lang)?;
        return Ok(Exit::Good);
    };

    let file = if path.is_dir() { find_newest(path, lang)?.0 } else { path.clone() };
    let heading = format!("{}{}\n", lang.pick("备份：", "Backup: "), shown(&file));
    if matches.get_flag("dry-run") {
        print(&(heading + &describe_contents(&inspect(&file, lang)?, lang)), lang)?;
        return Ok(Exit::Good);
    }

    let backup_folder = options::backup_folder(matches);
    let request = Request {
        url,
        file: &file,
        may_replace: matches.get_flag("replace"),
        backup_folder: backup_folder.as_ref(),
    };
    let source = Source::open(&file, &request.work_folder(), lang)?;
    print(&(heading + &describe_contents(&source.contents, lang) + "\n"), lang)?;

    let restored = restore_from(&source, &request, lang)?;
    print(&words::describe_outcome(url, &restored, lang), lang)?;
    Ok(Exit::Good)
}

//! Tests `yepiao restore` as an operator would run it after losing a database.

mod both_engines;
mod postgres;
mod sqlite;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use diesel::connection::SimpleConnection as _;
use tempfile::TempDir;
use yepiao_store::Connection;
use yepiao_store::upkeep::contents::{self, Contents};

use crate::builders::OVERLAPPING;
use crate::support::backups::{find_dump_tools, list_names, new_backup, rotate};
use crate::support::cluster::Database;
use crate::support::server::{CommandOutput, Server, binary};

#[derive(Clone, Copy)]
enum Engine {
    Sqlite,
    Postgres,
}

impl Engine {
    fn create_database(self) -> Option<Database> {
        matches!(self, Self::Postgres).then(Database::new)
    }

    const fn extension(self) -> &'static str {
        match self {
            Self::Sqlite => "db",
            Self::Postgres => "dump",
        }
    }
}

/// What the operator saved of a service with one community and its roll.
struct Saved {
    backup: Vec<u8>,
    secrets: String,
    contents: Contents,
}

impl Saved {
    fn new(engine: Engine) -> Self {
        let server = Server::spawn(engine.create_database());
        let operator = server.operator();
        let community = operator.create_community("湖光小区");
        operator.add_staff(&community, "chair").import_roll(&community, OVERLAPPING.as_bytes());

        let contents = read_contents(server.database());
        assert!(contents.unit_count > 0 && contents.database_id.is_some(), "{contents:?}");
        let file = new_backup(&rotate(server.database(), server.folder(), "", &tools()));

        Self {
            backup: fs::read(file).unwrap(),
            secrets: fs::read_to_string(server.folder().join("secrets.toml")).unwrap(),
            contents,
        }
    }
}

/// A new machine with an empty database, to which the operator has copied a backup.
struct Machine {
    folder: TempDir,
    url: String,
    /// The backup's path, relative to the folder in which commands run.
    backup: String,
    saved: &'static Saved,
    _database: Option<Database>,
}

impl Machine {
    fn new(engine: Engine) -> Self {
        static SQLITE: LazyLock<Saved> = LazyLock::new(|| Saved::new(Engine::Sqlite));
        static POSTGRES: LazyLock<Saved> = LazyLock::new(|| Saved::new(Engine::Postgres));
        let saved = match engine {
            Engine::Sqlite => &*SQLITE,
            Engine::Postgres => &*POSTGRES,
        };

        let folder = tempfile::tempdir().unwrap();
        let backup = format!("backups/yepiao-auto-20200101T000000Z.{}", engine.extension());
        fs::create_dir(folder.path().join("backups")).unwrap();
        fs::write(folder.path().join(&backup), &saved.backup).unwrap();

        let database = engine.create_database();
        let url = match &database {
            Some(database) => database.url().to_owned(),
            None => format!("sqlite:{}/yepiao.db", folder.path().display()),
        };
        Self { folder, url, backup, saved, _database: database }
    }

    /// A machine whose database has changed since the backup was restored.
    fn in_use(engine: Engine) -> Self {
        let machine = Self::new(engine);
        machine.run(&["restore", &machine.backup]).ok();
        machine.execute("UPDATE communities SET name = '新名字'");

        machine
    }

    fn path(&self, name: impl AsRef<Path>) -> PathBuf {
        self.folder.path().join(name)
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(binary());
        command.args(["--lang", "en"]).args(arguments).current_dir(self.folder.path());
        command.env_clear().env("PATH", tools()).env("YEPIAO_SECRETS", &self.saved.secrets);
        command.env("YEPIAO_DATABASE", &self.url).env("YEPIAO_BACKUP_DIR", self.path("backups"));

        command
    }

    fn run(&self, arguments: &[&str]) -> CommandOutput {
        finish(&mut self.command(arguments))
    }

    fn replace_with(&self, backup: &str) -> CommandOutput {
        self.run(&["restore", backup, "--replace"])
    }

    fn execute(&self, sql: &str) {
        Connection::open(&self.url).unwrap().batch_execute(sql).unwrap();
    }

    fn list_backups(&self) -> Vec<String> {
        list_names(&self.path("backups"))
    }

    #[track_caller]
    fn assert_restored(&self) {
        assert_eq!(read_contents(&self.url), self.saved.contents);
    }

    /// Asserts that the database is as [`Self::in_use`] left it.
    #[track_caller]
    fn assert_unchanged(&self) {
        let expected =
            Contents { communities: vec!["新名字".into()], ..self.saved.contents.clone() };
        assert_eq!(read_contents(&self.url), expected);
    }
}

/// The folder of `pg_dump` and `pg_restore`, which the SQLite tests do not need.
fn tools() -> PathBuf {
    find_dump_tools().unwrap_or_default()
}

fn finish(command: &mut Command) -> CommandOutput {
    let output = command.output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();

    CommandOutput { code: output.status.code(), out: text(output.stdout), err: text(output.stderr) }
}

fn read_contents(url: &str) -> Contents {
    contents::read(&mut Connection::open(url).unwrap()).unwrap()
}

/// The file in which a restore says that it saved the previous database.
fn find_saved_copy(output: &str) -> Option<&str> {
    output.lines().find_map(|line| line.strip_prefix("The previous database was saved as "))
}

#[track_caller]
fn assert_says(output: &str, words: &str) {
    assert!(output.contains(words), "{words:?} is missing from:\n{output}");
}

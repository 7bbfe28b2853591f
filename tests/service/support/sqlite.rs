//! SQLite databases for tests.

use std::path::Path;
use std::sync::LazyLock;

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};

use crate::support::server::program;
use crate::support::wait::HANG_LIMIT;

/// Creates a database with empty tables, and returns its URL. It copies a template, because the
/// migrations take longer than most tests.
pub(crate) fn create_sqlite_database(folder: &Path) -> String {
    static TEMPLATE: LazyLock<Vec<u8>> = LazyLock::new(|| {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("template.db");
        program(&["migrate", "--database", &format!("sqlite:{}", file.display())]).ok();

        std::fs::read(file).unwrap()
    });

    let file = folder.join("yepiao.db");
    std::fs::write(&file, &*TEMPLATE).unwrap();

    format!("sqlite:{}", file.display())
}

/// Connects to the database of a running service. The connection waits for the service's locks.
pub(crate) fn connect_sqlite(path: &str) -> SqliteConnection {
    let mut connection = SqliteConnection::establish(path).unwrap();
    connection.batch_execute(&format!("PRAGMA busy_timeout = {}", HANG_LIMIT.as_millis())).unwrap();

    connection
}

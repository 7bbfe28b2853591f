//! Backs up a PostgreSQL database with `pg_dump`, and checks the file with `pg_restore`.

use std::io;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::Arc;

use diesel::sql_types::{Bool, Text};

use crate::base::migrate;
use crate::base::postgres::connect_first;
use crate::base::postgres::tunnel::{Encryption, Tunnel, TunnelError};
use crate::base::postgres::url::PostgresUrl;
use crate::base::prelude::*;
use crate::{MigrationError, StoreError};

/// Finds the tables and sequences at which `pg_dump` would fail. It also refuses to dump a table
/// whose row security hides rows from it.
const LIST_UNREADABLE_SQL: &str = "SELECT relname::text AS name, \
    format('%I.%I', nspname, relname) AS pattern, pg_table_is_visible(class.oid) AS is_visible \
    FROM pg_class class JOIN pg_namespace schema ON schema.oid = relnamespace \
    WHERE relkind IN ('r', 'p', 'S') AND nspname !~ '^pg_' AND nspname <> 'information_schema' \
    AND (NOT has_schema_privilege(schema.oid, 'USAGE') \
    OR NOT has_table_privilege(class.oid, 'SELECT') OR row_security_active(class.oid))";

#[derive(QueryableByName)]
struct UnreadableTable {
    #[diesel(sql_type = Text)]
    name: String,
    /// The quoted name with its schema, as `pg_dump` expects it.
    #[diesel(sql_type = Text)]
    pattern: String,
    /// Whether a query finds the table without naming its schema.
    #[diesel(sql_type = Bool)]
    is_visible: bool,
}

/// Why a dump could not be created, verified or loaded.
#[derive(Debug, thiserror::Error)]
pub enum DumpError {
    #[error("{0}")]
    NoConnection(String),
    #[error("{program}: {cause}")]
    CannotRun { program: &'static str, cause: io::Error },
    /// The tool exited with an error. This holds its output.
    #[error("{0}")]
    Failed(String),
    #[error("the dump cannot be read: {0}")]
    Unreadable(io::Error),
    #[error("the rows of the table {0} are cut off or malformed")]
    Malformed(String),
    #[error("the dump lacks the table {0}")]
    LacksTable(String),
    #[error("the dump has several installations in different schemas")]
    SeveralSchemas,
    /// Another program's views, foreign keys or functions keep our tables from being dropped.
    #[error("{}", .0.join("; "))]
    Dependents(Vec<String>),
    #[error(transparent)]
    Migration(#[from] MigrationError),
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// Writes a dump in PostgreSQL's custom format, then reads all of it back.
///
/// `pg_dump` connects through a tunnel, as the service does, so that `sslmode` means the same for
/// both. The password is passed in the environment, because other users can read a command line.
pub fn dump_to(url: &str, file: &Path) -> Result<(), DumpError> {
    let url = Arc::new(PostgresUrl::parse(url).map_err(DumpError::NoConnection)?);
    let (server, conn, link) = connect_first(&url).map_err(DumpError::NoConnection)?;

    let excluded = list_excluded_tables(&mut Connection::Postgres(conn))?;
    let is_encrypted = link.0.map(|tunnel| tunnel.is_encrypted);

    let encryption = is_encrypted
        .map(|is_encrypted| if is_encrypted { Encryption::Required } else { Encryption::Off });
    let tunnel = encryption
        .map(|encryption| Tunnel::open(url.clone(), server.clone(), encryption))
        .transpose();
    let tunnel = tunnel.map_err(|error| match error {
        TunnelError::Unreachable(error) => DumpError::NoConnection(error.to_string()),
        TunnelError::Tls(error) => DumpError::NoConnection(error),
    })?;
    if let Some(tunnel) = &tunnel {
        // A dump may wait long for a lock. Keepalives still end it if the server is gone.
        tunnel.set_probe(|_| true);
    }

    let (connection, password) =
        url.connection_string_and_password(server, tunnel.as_ref().map(|tunnel| tunnel.port));
    run("pg_dump", |command| {
        command
            .args([
                "--format=custom",
                "--encoding=UTF8",
                "--no-password",
                "--dbname",
                &connection,
                "--file",
            ])
            .arg(file)
            .args(excluded.iter().map(|pattern| format!("--exclude-table={pattern}")));
        // Disable GSS encryption, which the tunnel does not support.
        command
            .env("PGGSSENCMODE", "disable")
            .envs(password.map(|password| ("PGPASSWORD", password)));
    })?;

    run("pg_restore", |command| {
        command.arg("--file=-").arg(file);
    })
}

/// Lists the tables of other programs that our role cannot read. Ours are never excluded, because a
/// backup must fail rather than be incomplete.
fn list_excluded_tables(conn: &mut Connection) -> Result<Vec<String>, StoreError> {
    let mut tables: Vec<UnreadableTable> = diesel::sql_query(LIST_UNREADABLE_SQL).load(conn)?;

    let own_tables = migrate::list_own_tables()?;
    tables.retain(|table| !(table.is_visible && own_tables.contains(&table.name)));

    Ok(tables.into_iter().map(|table| table.pattern).collect())
}

fn run(program: &'static str, configure: impl FnOnce(&mut Command)) -> Result<(), DumpError> {
    let mut command = Command::new(program);
    configure(&mut command);

    let output = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped()).output();
    let output = output.map_err(|cause| DumpError::CannotRun { program, cause })?;
    check_status(program, &output)
}

pub(super) fn check_status(program: &str, output: &Output) -> Result<(), DumpError> {
    if output.status.success() {
        return Ok(());
    }

    let message = String::from_utf8_lossy(&output.stderr);
    Err(DumpError::Failed(format!(
        "{program} ({}): {}",
        output.status,
        message.trim().replace('\n', " ")
    )))
}

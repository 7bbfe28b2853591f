//! Backs up a PostgreSQL database with `pg_dump`, and checks the file with `pg_restore`.

use std::io;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::Arc;

use crate::base::postgres::connect_server;
use crate::base::postgres::tunnel::{Encryption, Tunnel, TunnelError};
use crate::base::postgres::url::PostgresUrl;
use crate::{MigrationError, StoreError};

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
    let mut errors = Vec::new();
    let reachable = url.servers.iter().find_map(|server| match connect_server(&url, server) {
        Ok((_, link)) => Some((server, link.0.map(|tunnel| tunnel.is_encrypted))),
        Err(error) => {
            errors.push(error);
            None
        }
    });
    let (server, is_encrypted) =
        reachable.ok_or_else(|| DumpError::NoConnection(errors.join("; ")))?;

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
            .arg(file);
        // Disable GSS encryption, which the tunnel does not support.
        command
            .env("PGGSSENCMODE", "disable")
            .envs(password.map(|password| ("PGPASSWORD", password)));
    })?;

    run("pg_restore", |command| {
        command.arg("--file=-").arg(file);
    })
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

//! Connects to PostgreSQL.
//!
//! The client library is compiled in without openssl, because the program uses only rustls for TLS.
//! The library also has no response timeout. So every network connection goes through its own
//! [`Tunnel`], which encrypts it and closes it when the server stops responding. A Unix socket is
//! used directly.

mod certificate;
mod dump;
pub(crate) mod dump_rows;
mod tls;
mod tunnel;
mod url;

use std::sync::Arc;
use std::time::Duration;

use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::{Bool, Text};
use diesel::{Connection as _, PgConnection, RunQueryDsl as _};

pub use self::certificate::read_validity;
pub use self::dump::{DumpError, dump_to};
pub use self::tls::tls_provider;
use self::tunnel::{Encryption, Tunnel, TunnelError};
use self::url::{PostgresUrl, Server, SslMode};
use crate::{Connection, Result, StoreError};

/// Session limits, in the units that PostgreSQL uses for them. They release the locks of a hung or
/// lost instance.
const SESSION_LIMITS: [(&str, u128); 4] = [
    ("idle_in_transaction_session_timeout", 20_000),
    ("tcp_keepalives_idle", 10),
    ("tcp_keepalives_interval", 5),
    ("tcp_keepalives_count", 3),
];

/// Turns `synchronous_commit` on. Otherwise a server crash could lose log entries for which voters
/// have receipts.
const ENABLE_SYNC_COMMIT_SQL: &str = "SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') = 'off'";

/// SQL expression that identifies a session in `pg_stat_activity`. After a failover, the process id
/// alone can match another session.
const SESSION_ID_SQL: &str = "pid || ' ' || extract(epoch FROM backend_start)";

/// Follows a TLS error if the operator never asked for TLS.
const DEFAULT_MODE_ADVICE: &str = "数据库在别的机器上时，默认要加密并核对证书。请在地址里加上 \
    sslrootcert=CA证书文件；专用网络里也可以改加 sslmode=disable (a database on another machine \
    needs a trusted certificate by default. Add sslrootcert=CA-FILE to its URL, or \
    sslmode=disable on a private network)";

/// The transport between a connection and its server. It holds the tunnel, if one is used.
#[derive(Default)]
pub struct Link(Option<Tunnel>);

impl Link {
    /// Whether the connection uses the network without TLS.
    pub fn is_unencrypted(&self) -> bool {
        self.0.as_ref().is_some_and(|tunnel| !tunnel.is_encrypted)
    }

    /// Whether the connection was closed because the server stopped responding.
    pub(crate) fn timed_out(&self) -> bool {
        self.0.as_ref().is_some_and(Tunnel::timed_out)
    }
}

/// Connects to the first server in the URL that accepts the connection. No statement may run longer
/// than `statement_timeout`.
pub(crate) fn connect(
    url: &str,
    statement_timeout: Option<Duration>,
) -> Result<(PgConnection, Link)> {
    let url = Arc::new(PostgresUrl::parse(url).map_err(StoreError::NoConnection)?);
    let (server, mut connection, link) = connect_first(&url).map_err(StoreError::NoConnection)?;

    let statement_limit = statement_timeout.map(|limit| ("statement_timeout", limit.as_millis()));
    set_session_limits(&mut connection, SESSION_LIMITS.into_iter().chain(statement_limit))?;

    if let Some(tunnel) = &link.0 {
        let session_query =
            format!("(SELECT {SESSION_ID_SQL} FROM pg_stat_activity WHERE pid = pg_backend_pid())");
        let session: String =
            diesel::select(sql::<Text>(&session_query)).get_result(&mut connection)?;
        let url = url.clone();
        let server = server.clone();
        tunnel.set_probe(move |elapsed| {
            statement_timeout.is_none_or(|limit| elapsed < limit)
                && is_session_active(&url, &server, &session)
        });
    }
    Ok((connection, link))
}

/// Connects to the first of the URL's servers that accepts the connection.
fn connect_first(url: &Arc<PostgresUrl>) -> Result<(&Server, PgConnection, Link), String> {
    let mut errors = Vec::new();
    for server in &url.servers {
        match connect_server(url, server) {
            Ok((connection, link)) => return Ok((server, connection, link)),
            Err(error) => errors.push(error),
        }
    }

    Err(errors.join("; "))
}

/// Connects to one server. Depending on `sslmode`, it tries with and without TLS, in the same order
/// as libpq.
fn connect_server(url: &Arc<PostgresUrl>, server: &Server) -> Result<(PgConnection, Link), String> {
    if server.is_socket() {
        let connection = PgConnection::establish(&url.connection_string(server, None))
            .map_err(|error| error.to_string())?;
        return Ok((connection, Link(None)));
    }

    let attempts: &[Encryption] = match url.mode {
        SslMode::Disable => &[Encryption::Off],
        SslMode::Allow => &[Encryption::Off, Encryption::Required],
        SslMode::Prefer => &[Encryption::IfOffered, Encryption::Off],
        SslMode::Require | SslMode::VerifyCa | SslMode::VerifyFull => &[Encryption::Required],
    };

    let mut errors = Vec::new();
    for &encryption in attempts {
        let (error, is_final) = match Tunnel::open(url.clone(), server.clone(), encryption) {
            Ok(tunnel) => {
                match PgConnection::establish(&url.connection_string(server, Some(tunnel.port))) {
                    Ok(connection) => return Ok((connection, Link(Some(tunnel)))),
                    Err(error) => {
                        // Strip the tunnel's address from the library's error message. It would
                        // confuse the user.
                        let error = error.to_string();
                        let cause = error
                            .split_once(" failed: ")
                            .map_or(error.as_str(), |(_, cause)| cause)
                            .trim()
                            .to_owned();
                        (cause, encryption == Encryption::IfOffered && !tunnel.is_encrypted)
                    }
                }
            }
            Err(TunnelError::Unreachable(error)) => (error.to_string(), true),
            Err(TunnelError::Tls(error))
                if url.has_default_mode && encryption == Encryption::Required =>
            {
                (format!("{error}. {DEFAULT_MODE_ADVICE}"), true)
            }
            Err(TunnelError::Tls(error)) => (error, false),
        };
        errors.push(error);
        if is_final {
            break;
        }
    }

    errors.dedup();
    Err(format!("{}:{}: {}", server.name(), server.port, errors.join("; ")))
}

/// Applies these limits to the session, but keeps any lower limit that the operator has configured.
fn set_session_limits(
    connection: &mut PgConnection,
    limits: impl Iterator<Item = (&'static str, u128)>,
) -> Result<()> {
    let limits: Vec<String> = limits.map(|(name, limit)| format!("('{name}', {limit})")).collect();
    Ok(connection.batch_execute(&format!(
        "SELECT set_config(name, most::text, false) FROM pg_settings JOIN (VALUES {}) AS limits \
         (name, most) USING (name) WHERE CASE WHEN vartype = 'integer' THEN setting::bigint NOT \
         BETWEEN 1 AND most END; {ENABLE_SYNC_COMMIT_SQL}",
        limits.join(", ")
    ))?)
}

/// Checks over a new connection whether the server is running a statement of `session`. This
/// distinguishes a slow response from a lost one.
fn is_session_active(url: &Arc<PostgresUrl>, server: &Server, session: &str) -> bool {
    let Ok((mut connection, _link)) = connect_server(url, server) else { return false };
    let query = format!(
        "EXISTS (SELECT 1 FROM pg_stat_activity WHERE state NOT LIKE 'idle%' AND wait_event_type \
         IS DISTINCT FROM 'Client' AND {SESSION_ID_SQL} = "
    );
    diesel::select(sql::<Bool>(&query).bind::<Text, _>(session).sql(")"))
        .get_result(&mut connection)
        .unwrap_or(false)
}

diesel::define_sql_function! {
    /// The value of a setting in this session.
    fn current_setting(name: Text) -> Text;
}

fn read_setting(connection: &mut PgConnection, name: &str) -> Result<String> {
    Ok(diesel::select(current_setting(name)).get_result(connection)?)
}

/// Whether PostgreSQL rejects writes in this session, for example on a standby or in a database set
/// to read-only.
pub fn is_read_only(connection: &mut Connection) -> Result<bool> {
    let Connection::Postgres(connection) = connection else { return Ok(false) };
    Ok(read_setting(connection, "transaction_read_only")? == "on")
}

/// Whether commits on PostgreSQL wait for a synchronous standby.
pub fn waits_for_standby(connection: &mut Connection) -> Result<bool> {
    let Connection::Postgres(connection) = connection else { return Ok(false) };
    Ok(!read_setting(connection, "synchronous_standby_names")?.is_empty()
        && read_setting(connection, "synchronous_commit")? != "local")
}

/// Terminates the sessions of other instances that hang in a statement while holding locks.
/// PostgreSQL's own timeouts do not end a `COPY` that is waiting for rows. Returns the number of
/// terminated sessions.
pub fn end_stalled_sessions(connection: &mut Connection) -> Result<usize> {
    let Connection::Postgres(connection) = connection else { return Ok(0) };
    let query = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = \
        current_database() AND usename = session_user AND application_name = \
        current_setting('application_name') AND backend_xid IS NOT NULL AND state = 'active' AND \
        wait_event_type = 'Client' AND state_change < now() - \
        current_setting('idle_in_transaction_session_timeout')::interval";
    Ok(diesel::sql_query(query).execute(connection)?)
}

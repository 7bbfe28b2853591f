//! Detects that the database was replaced since the service last wrote to it: by a backup file, an
//! imported dump or a promoted standby.

use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::{Integer, Text};

use self::database_identity::dsl;

use crate::base::prelude::*;

/// Id of the table's only row.
const ROW_ID: i64 = 1;

/// Identifiers that PostgreSQL reports about itself. Unlike table data, they are not copied to a
/// dump or a standby. A field is empty if the server does not report it.
#[derive(Queryable, Debug, Clone, Default, PartialEq, Eq)]
pub struct Identity {
    /// The id of the PostgreSQL cluster. Another server has the same id only if it is a physical
    /// copy of this one.
    cluster: String,
    /// Identifies this copy of the tables. It changes when a dump is imported, even into the same
    /// server.
    tables: String,
    /// This value changes when a standby is promoted, and after a point-in-time recovery.
    timeline: String,
}

impl Identity {
    /// Queries the server; `None` on SQLite. Do not call this inside a transaction: a denied query
    /// would abort it.
    pub fn query(conn: &mut Connection) -> Option<Self> {
        let Connection::Postgres(inner) = conn else { return None };
        let mut query = |expression| {
            diesel::RunQueryDsl::get_result(diesel::select(sql::<Text>(expression)), inner)
                .unwrap_or_default()
        };
        Some(Self {
            cluster: query("(SELECT system_identifier::text FROM pg_control_system())"),
            tables: query("'database_identity'::regclass::oid::text"),
            // Read the timeline from the WAL file name, because the control file is updated only at
            // the next checkpoint.
            timeline: query("left(pg_walfile_name(pg_current_wal_lsn()), 8)"),
        })
    }

    /// Whether the server reports enough to detect a failover.
    pub fn can_detect_failover(&self) -> bool {
        !self.timeline.is_empty()
    }
}

/// How a database differs from the one that the service last wrote to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdentityChange {
    None,
    /// The database has no stored identity yet.
    Unknown,
    /// The PostgreSQL cluster is the same, but its WAL timeline has changed.
    Failover,
    /// The database is a restored backup, or it is in a different PostgreSQL cluster.
    Copy,
}

#[derive(QueryableByName)]
struct UserVersion {
    #[diesel(sql_type = Integer)]
    user_version: i32,
}

diesel::table! {
    database_identity (id) {
        id -> BigInt,
        cluster -> Text,
        tables -> Text,
        timeline -> Text,
    }
}

/// Compares the stored identity with the result of [`Identity::query`].
pub fn compare(conn: &mut Connection, current: Option<&Identity>) -> Result<IdentityChange> {
    let Some(current) = current else {
        let header: UserVersion = diesel::sql_query("PRAGMA user_version").get_result(conn)?;
        return Ok(if header.user_version == 0 {
            IdentityChange::None
        } else {
            IdentityChange::Copy
        });
    };

    let row =
        dsl::database_identity.find(ROW_ID).select((dsl::cluster, dsl::tables, dsl::timeline));
    Ok(match row.first_optional::<Identity>(conn)? {
        None => IdentityChange::Unknown,
        Some(stored) if stored == *current => IdentityChange::None,
        Some(stored)
            if (&stored.cluster, &stored.tables) == (&current.cluster, &current.tables) =>
        {
            IdentityChange::Failover
        }
        Some(_) => IdentityChange::Copy,
    })
}

/// Locks the identity row until the transaction ends. Other instances that also found the database
/// replaced must wait.
pub fn lock(conn: &mut Connection) -> Result<()> {
    diesel::update(dsl::database_identity.find(ROW_ID))
        .set(dsl::timeline.eq(dsl::timeline))
        .run(conn)
}

/// Stores the identity, so that this database is no longer treated as a copy.
pub fn save(conn: &mut Connection, current: &Identity) -> Result<()> {
    let values = (
        dsl::cluster.eq(&current.cluster),
        dsl::tables.eq(&current.tables),
        dsl::timeline.eq(&current.timeline),
    );
    if diesel::update(dsl::database_identity.find(ROW_ID)).set(values).execute(conn)? == 0 {
        diesel::insert_into(dsl::database_identity)
            .values((dsl::id.eq(ROW_ID), values))
            .run(conn)?;
    }
    Ok(())
}

/// Clears the backup mark and the stored identity. Called after a restored copy of the database has
/// been handled.
pub(crate) fn clear(conn: &mut Connection) -> Result<()> {
    if matches!(conn, Connection::Sqlite(_)) {
        conn.batch_execute("PRAGMA user_version = 0")?;
    }
    diesel::delete(dsl::database_identity.find(ROW_ID)).run(conn)
}

/// Marks a SQLite file as a backup. The mark is in the file header, because the backup may have an
/// older schema.
pub fn mark_as_backup(copy: &mut Connection) -> Result<()> {
    Ok(copy.batch_execute("PRAGMA user_version = 1")?)
}

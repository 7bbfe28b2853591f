//! Keeps the service from starting on a partly restored PostgreSQL database.

use yepiao_flows::upkeep::restoring;
use yepiao_server::Service;
use yepiao_store::accounts::audit;
use yepiao_store::voting::restoration;
use yepiao_store::{self as store, Connection, StoreError};

use crate::cli::prelude::*;

/// Checks the database after an attempt to open it. Any earlier, another instance could still be
/// creating the tables.
pub(in crate::cli) fn check_startup(
    opened: Result<Service, CommandError>,
    url: &str,
    lang: Language,
) -> Result<Service, CommandError> {
    if store::sqlite_path(url).is_some() {
        return opened;
    }

    let Ok(mut connection) = Connection::open(url) else { return opened };
    let Ok(Some(advice)) = restoring::find_partial_restore(&mut connection) else { return opened };
    let advice = lang.select(advice);

    let service =
        opened.map_err(|CommandError(cause)| CommandError(format!("{cause}\n{advice}")))?;
    if looks_restored(&mut connection).unwrap_or(true) {
        return Err(CommandError(advice));
    }

    // A working service must survive an upgrade, even if somebody once dropped a foreign key.
    tracing::error!("{advice}");
    Ok(service)
}

/// A dump that was loaded into a new database awaits `admin resume`. One that was loaded into
/// existing tables has lost every audit log but the system's.
fn looks_restored(connection: &mut Connection) -> Result<bool, StoreError> {
    Ok(restoration::oldest_pending_time(connection)?.is_some()
        || audit::list_heads(connection)?.len() <= 1)
}

//! Checks that run at startup, before the periodic health checks begin.

use yepiao_flows::upkeep::keys::{self, KeyFault, KeyVerdict};
use yepiao_store::Connection;

use crate::state::service::Service;
use crate::state::start_fault::StartFault;

impl Service {
    /// Fails if the secrets belong to a different database. Commands call this before encrypting
    /// anything.
    pub fn check_keys(&self) -> Result<(), StartFault> {
        check_keys(&mut connect(self)?, self)
    }
}

/// Opens a connection without a timeout, because scanning a large database's encrypted data would
/// exceed the pool's timeout.
fn connect(service: &Service) -> Result<Connection, StartFault> {
    Ok(Connection::open_with_timeout(service.database_url(), None)?.0)
}

/// Fails if the secrets belong to a different database, and logs any missing keys.
fn check_keys(connection: &mut Connection, service: &Service) -> Result<(), StartFault> {
    match keys::check_at_start(connection, &service.vault)? {
        KeyVerdict::Usable(faults) => {
            for [_, fault] in faults.iter().map(KeyFault::describe) {
                tracing::error!(
                    "{fault}: what depends on it cannot be read. Put the key back and restart"
                );
            }
        }
        KeyVerdict::Foreign(faults) => {
            let [zh, en] = faults.first().map_or_default(KeyFault::describe);
            return Err(StartFault::Secrets(format!(
                "这份密钥打不开这个数据库：{zh}。请换回原来的密钥文件，不要生成新的 (they do not \
                 open this database: {en}. Put the original secrets file back; new keys cannot \
                 help)"
            )));
        }
    }
    Ok(())
}

/// Checks the keys, and logs an error if the database seems to have been lost.
pub(crate) fn check_before_serving(service: &Service) -> Result<(), StartFault> {
    let mut connection = connect(service)?;
    check_keys(&mut connection, service)?;
    if service.backup_folder().is_some_and(|folder| folder.shows_lost_database(&mut connection)) {
        tracing::error!(
            "the database is empty, and the backup folder has backups of another one: restore it, or move them away to begin anew"
        );
    }
    Ok(())
}

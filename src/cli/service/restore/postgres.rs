//! Restores a PostgreSQL database in a single transaction.

use yepiao_flows::upkeep::restoring::{self, Existing, RestoreError, RestoreMark};
use yepiao_store::upkeep::dump::{self, Dump};
use yepiao_store::{self as store, Connection, Timestamp};

use super::source::Source;
use super::{Engine, words};
use crate::cli::prelude::*;
use crate::cli::service::backup::{check_free_space, create_temp_file_beside, sync_and_rename};

pub(super) struct Postgres<'p> {
    url: &'p str,
    dump: &'p Dump,
    connection: Connection,
    lang: Language,
}

impl<'p> Postgres<'p> {
    pub(super) fn connect(
        url: &'p str,
        dump: &'p Dump,
        lang: Language,
    ) -> Result<Self, CommandError> {
        let connection =
            Connection::open(url).map_err(|error| words::describe_target_error(error, lang))?;

        Ok(Self { url, dump, connection, lang })
    }
}

impl Engine for Postgres<'_> {
    fn examine(&mut self, source: &Source) -> Result<Existing, CommandError> {
        dump::lock_out_instances(&mut self.connection)
            .and_then(|()| {
                Existing::examine(&mut self.connection, &source.contents, &source.digest)
            })
            .map_err(|error| words::describe_target_error(error, self.lang))
    }

    fn save_copy(&mut self, path: &Path) -> Result<(), CommandError> {
        check_free_space(&mut self.connection, self.url, path, self.lang)?;

        let file = create_temp_file_beside(path, self.lang)?;
        store::dump_to(self.url, file.path())
            .map_err(|fault| words::describe_failed_copy(&fault, self.lang))?;

        sync_and_rename(file, path, self.lang)
    }

    fn replace(
        &mut self,
        source: &Source,
        mark: &RestoreMark,
    ) -> Result<Option<Timestamp>, CommandError> {
        let result: Result<_, RestoreError> = store::write(&mut self.connection, |connection| {
            self.dump.load(connection)?;
            restoring::adopt(connection, mark)
        });

        result.map_err(|fault| words::describe_fault(&source.name, fault, self.lang))
    }
}

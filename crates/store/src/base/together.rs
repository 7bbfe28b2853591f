//! Sends several changes to PostgreSQL as one statement, because for a single row the round trip
//! costs more than the work.

use diesel::QueryResult;
use diesel::query_builder::{AstPass, QueryFragment};

use crate::base::connection::MultiBackend;
use crate::base::prelude::*;
use crate::{Connection, Result};

/// An `INSERT`, `UPDATE` or `DELETE` without `RETURNING`.
pub(crate) type Change<'q> = &'q dyn QueryFragment<MultiBackend>;

struct CombinedStatement<'q>(&'q [Change<'q>]);

impl QueryFragment<MultiBackend> for CombinedStatement<'_> {
    fn walk_ast<'b>(&'b self, mut pass: AstPass<'_, 'b, MultiBackend>) -> QueryResult<()> {
        let Some((last, others)) = self.0.split_last() else { return Ok(()) };
        for (index, change) in others.iter().enumerate() {
            pass.push_sql(if index == 0 { "WITH" } else { "," });
            pass.push_sql(&format!(" change_{index} AS ("));
            change.walk_ast(pass.reborrow())?;
            pass.push_sql(") ");
        }
        last.walk_ast(pass)
    }
}

impl diesel::RunQueryDsl<Connection> for CombinedStatement<'_> {}

/// Runs changes to different tables. No change may read what another one writes. Foreign keys
/// between them work, provided that the referenced row comes first.
pub(crate) fn execute_together(conn: &mut Connection, changes: &[Change<'_>]) -> Result<()> {
    let per_statement =
        if matches!(conn, Connection::Postgres(_)) { changes.len().max(1) } else { 1 };
    for changes in changes.chunks(per_statement) {
        CombinedStatement(changes).execute(conn)?;
    }
    Ok(())
}

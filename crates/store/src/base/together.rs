//! Sends several changes to PostgreSQL as one statement, because for a single row the round trip
//! costs more than the work.

use diesel::query_builder::{AstPass, Query, QueryFragment};
use diesel::query_dsl::methods::LoadQuery;

use crate::base::connection::MultiBackend;
use crate::base::prelude::*;

/// An `INSERT`, `UPDATE` or `DELETE` without `RETURNING`.
pub(crate) type Change<'q> = &'q dyn QueryFragment<MultiBackend>;

/// The changes as common table expressions of the last statement.
struct CombinedStatement<'q, Last> {
    changes: &'q [Change<'q>],
    last: Last,
}

impl<Last: QueryFragment<MultiBackend>> QueryFragment<MultiBackend>
    for CombinedStatement<'_, Last>
{
    fn walk_ast<'b>(&'b self, mut pass: AstPass<'_, 'b, MultiBackend>) -> QueryResult<()> {
        for (index, change) in self.changes.iter().enumerate() {
            pass.push_sql(if index == 0 { "WITH" } else { "," });
            pass.push_sql(&format!(" change_{index} AS ("));
            change.walk_ast(pass.reborrow())?;
            pass.push_sql(") ");
        }
        self.last.walk_ast(pass)
    }
}

impl<Last: Query> Query for CombinedStatement<'_, Last> {
    type SqlType = Last::SqlType;
}

impl<Last> diesel::RunQueryDsl<Connection> for CombinedStatement<'_, Last> {}

/// Runs changes to different tables, and returns the row that `last` returns. No statement may read
/// what another one writes. Foreign keys between them work, provided that the referenced row comes
/// first.
pub(crate) fn execute_together<'q, Last, Row>(
    conn: &mut Connection,
    changes: &'q [Change<'q>],
    last: Last,
) -> Result<Row>
where
    Last: Query + QueryFragment<MultiBackend> + 'q,
    BoxedStatement<'q, Last::SqlType>: LoadQuery<'q, Connection, Row>,
{
    if matches!(conn, Connection::Postgres(_)) {
        return CombinedStatement { changes, last }.get_result(conn);
    }

    for change in changes {
        CombinedStatement { changes: &[], last: change }.run(conn)?;
    }
    CombinedStatement { changes: &[], last }.get_result(conn)
}

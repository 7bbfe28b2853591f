//! The imports for queries. [`RunTypeErased`] replaces [`diesel::RunQueryDsl`], because it
//! compiles faster.
//!
//! Diesel compiles the code that prepares, binds and runs a statement once for each type of query
//! and each engine. Here a query becomes a trait object first, so that code is compiled once for
//! each type of row. The compiler still checks columns and rows, and prepared statements are still
//! cached, by their SQL.

use std::cell::OnceCell;
use std::marker::PhantomData;

use diesel::OptionalExtension as _;
use diesel::backend::Backend;
use diesel::dsl::Limit;
pub(crate) use diesel::expression_methods::*;
use diesel::query_builder::{AsQuery, AstPass, Query, QueryBuilder as _, QueryFragment, QueryId};
use diesel::query_dsl::methods::{LimitDsl, LoadQuery};
pub(crate) use diesel::{
    AsChangeset, Insertable, JoinOnDsl, QueryDsl, QueryResult, Queryable, QueryableByName,
    Selectable, SelectableHelper,
};

use crate::base::connection::{AnyConnection, MultiBackend};
pub(crate) use crate::ids::*;
pub(crate) use crate::{Connection, Result, Timestamp, column_enum, table};

type SqlBuilder = <MultiBackend as Backend>::QueryBuilder;

/// Any statement whose rows have the SQL type `R`.
pub(crate) struct BoxedStatement<'q, R> {
    query: Box<dyn QueryFragment<MultiBackend> + 'q>,
    sql: OnceCell<String>,
    rows: PhantomData<R>,
}

impl<'q, R> BoxedStatement<'q, R> {
    fn new(query: Box<dyn QueryFragment<MultiBackend> + 'q>) -> Self {
        Self { query, sql: OnceCell::new(), rows: PhantomData }
    }
}

impl<R> QueryFragment<MultiBackend> for BoxedStatement<'_, R> {
    fn walk_ast<'b>(&'b self, pass: AstPass<'_, 'b, MultiBackend>) -> QueryResult<()> {
        self.query.walk_ast(pass)
    }

    /// `MultiConnection` asks for the SQL in each of its passes over a statement, so it is kept.
    /// It always passes an empty `out`, so the bind parameters are numbered from 1.
    fn to_sql(&self, out: &mut SqlBuilder, backend: &MultiBackend) -> QueryResult<()> {
        if let Some(sql) = self.sql.get() {
            out.push_sql(sql);
            return Ok(());
        }

        let mut builder = match out {
            SqlBuilder::Postgres(_) => SqlBuilder::Postgres(Default::default()),
            SqlBuilder::Sqlite(_) => SqlBuilder::Sqlite(Default::default()),
        };
        self.query.to_sql(&mut builder, backend)?;
        out.push_sql(self.sql.get_or_init(|| builder.finish()));
        Ok(())
    }
}

impl<R> QueryId for BoxedStatement<'_, R> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<R> Query for BoxedStatement<'_, R> {
    type SqlType = R;
}

impl<R> diesel::RunQueryDsl<AnyConnection> for BoxedStatement<'_, R> {}

fn erase<'q, Q>(query: Q) -> BoxedStatement<'q, Q::SqlType>
where
    Q: AsQuery<Query: QueryFragment<MultiBackend> + 'q>,
{
    BoxedStatement::new(Box::new(query.as_query()))
}

/// The methods of [`diesel::RunQueryDsl`] that we use. Each one turns the query into a trait object
/// before running it, and fails with a [`StoreError`](crate::StoreError).
pub(crate) trait RunTypeErased: Sized {
    /// Returns the number of changed rows.
    fn execute(self, conn: &mut AnyConnection) -> Result<usize>
    where
        Self: QueryFragment<MultiBackend>,
    {
        Ok(diesel::RunQueryDsl::execute(BoxedStatement::<()>::new(Box::new(self)), conn)?)
    }

    /// Like `execute`, where the number of changed rows does not matter.
    fn run(self, conn: &mut AnyConnection) -> Result<()>
    where
        Self: QueryFragment<MultiBackend>,
    {
        self.execute(conn).map(drop)
    }

    /// Returns all rows.
    fn load<'q, U>(self, conn: &mut AnyConnection) -> Result<Vec<U>>
    where
        Self: AsQuery<Query: QueryFragment<MultiBackend> + 'q>,
        BoxedStatement<'q, Self::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        Ok(diesel::RunQueryDsl::load(erase(self), conn)?)
    }

    /// Returns the first row, or `NotFound`.
    fn get_result<'q, U>(self, conn: &mut AnyConnection) -> Result<U>
    where
        Self: AsQuery<Query: QueryFragment<MultiBackend> + 'q>,
        BoxedStatement<'q, Self::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        Ok(diesel::RunQueryDsl::get_result(erase(self), conn)?)
    }

    /// Returns the first row, if there is one.
    fn get_optional<'q, U>(self, conn: &mut AnyConnection) -> Result<Option<U>>
    where
        Self: AsQuery<Query: QueryFragment<MultiBackend> + 'q>,
        BoxedStatement<'q, Self::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        Ok(diesel::RunQueryDsl::get_result(erase(self), conn).optional()?)
    }

    /// Like `get_result`, with `LIMIT 1`.
    fn first<'q, U>(self, conn: &mut AnyConnection) -> Result<U>
    where
        Self: LimitDsl<Output: RunTypeErased + AsQuery<Query: QueryFragment<MultiBackend> + 'q>>,
        BoxedStatement<'q, <Limit<Self> as AsQuery>::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        LimitDsl::limit(self, 1).get_result(conn)
    }

    /// Like `get_optional`, with `LIMIT 1`.
    fn first_optional<'q, U>(self, conn: &mut AnyConnection) -> Result<Option<U>>
    where
        Self: LimitDsl<Output: RunTypeErased + AsQuery<Query: QueryFragment<MultiBackend> + 'q>>,
        BoxedStatement<'q, <Limit<Self> as AsQuery>::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        LimitDsl::limit(self, 1).get_optional(conn)
    }
}

impl<T: diesel::RunQueryDsl<AnyConnection>> RunTypeErased for T {}

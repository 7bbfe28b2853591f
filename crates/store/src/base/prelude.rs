//! The diesel imports for queries. [`RunTypeErased`] replaces [`diesel::RunQueryDsl`], because it
//! compiles faster.
//!
//! Diesel compiles the code that prepares, binds and runs a statement once for each type of query
//! and each engine. Here a query becomes a trait object first, so that code is compiled once for
//! each type of row. The compiler still checks columns and rows, and prepared statements are still
//! cached, by their SQL.

use std::marker::PhantomData;

use diesel::dsl::Limit;
pub(crate) use diesel::expression_methods::*;
use diesel::query_builder::{AsQuery, AstPass, Query, QueryFragment, QueryId};
use diesel::query_dsl::methods::{LimitDsl, LoadQuery};
pub(crate) use diesel::{
    AsChangeset, Insertable, JoinOnDsl, OptionalExtension, QueryDsl, QueryResult, Queryable,
    QueryableByName, Selectable, SelectableHelper,
};

use crate::base::connection::{AnyConnection, MultiBackend};

/// Any statement whose rows have the SQL type `R`.
pub(crate) struct BoxedStatement<'q, R>(Box<dyn QueryFragment<MultiBackend> + 'q>, PhantomData<R>);

impl<R> QueryFragment<MultiBackend> for BoxedStatement<'_, R> {
    fn walk_ast<'b>(&'b self, pass: AstPass<'_, 'b, MultiBackend>) -> QueryResult<()> {
        self.0.walk_ast(pass)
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

/// The methods of [`diesel::RunQueryDsl`] that we use. Each one turns the query into a trait object
/// before running it.
pub(crate) trait RunTypeErased: Sized {
    /// Returns the number of changed rows.
    fn execute(self, conn: &mut AnyConnection) -> QueryResult<usize>
    where
        Self: QueryFragment<MultiBackend>,
    {
        diesel::RunQueryDsl::execute(BoxedStatement::<()>(Box::new(self), PhantomData), conn)
    }

    /// Returns all rows.
    fn load<'q, U>(self, conn: &mut AnyConnection) -> QueryResult<Vec<U>>
    where
        Self: AsQuery<Query: QueryFragment<MultiBackend> + 'q>,
        BoxedStatement<'q, Self::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        diesel::RunQueryDsl::load(BoxedStatement(Box::new(self.as_query()), PhantomData), conn)
    }

    /// Returns the first row, or `NotFound`.
    fn get_result<'q, U>(self, conn: &mut AnyConnection) -> QueryResult<U>
    where
        Self: AsQuery<Query: QueryFragment<MultiBackend> + 'q>,
        BoxedStatement<'q, Self::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        diesel::RunQueryDsl::get_result(
            BoxedStatement(Box::new(self.as_query()), PhantomData),
            conn,
        )
    }

    /// Like `get_result`, with `LIMIT 1`.
    fn first<'q, U>(self, conn: &mut AnyConnection) -> QueryResult<U>
    where
        Self: LimitDsl<Output: RunTypeErased + AsQuery<Query: QueryFragment<MultiBackend> + 'q>>,
        BoxedStatement<'q, <Limit<Self> as AsQuery>::SqlType>: LoadQuery<'q, AnyConnection, U>,
    {
        LimitDsl::limit(self, 1).get_result(conn)
    }
}

impl<T: diesel::RunQueryDsl<AnyConnection>> RunTypeErased for T {}

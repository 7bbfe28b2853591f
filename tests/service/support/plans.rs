//! Shows how SQLite runs the queries of a service in this process, to test their cost without
//! timing them.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::Mutex;

use diesel::RunQueryDsl as _;
use diesel::sql_types::{Nullable, Text};
use diesel::sqlite::Sqlite;

use crate::support::server::Server;
use crate::support::sqlite::connect_sqlite;
use crate::support::wait::{Job, wait_for_round};

/// The queries that have mentioned each watched id. The ids keep parallel tests apart.
static QUERIES: Mutex<BTreeMap<String, Vec<String>>> = Mutex::new(BTreeMap::new());

#[derive(diesel::QueryableByName)]
struct Step {
    #[diesel(sql_type = Text)]
    detail: String,
}

pub(super) fn record(query: &dyn Display) {
    for (id, queries) in &mut *QUERIES.lock().unwrap() {
        queries.extend(Some(query.to_string()).filter(|text| text.contains(id.as_str())));
    }
}

/// Lists the steps of the queries about `id`, such as `SEARCH polls USING INDEX … (id=?)`.
pub(crate) fn list_steps(server: &Server, id: &str, requests: impl FnOnce()) -> Vec<String> {
    // The scheduler's pass over expired data mentions the ids too. It is next due in ten minutes.
    wait_for_round(&[server], &[Job::Scheduler]);

    QUERIES.lock().unwrap().insert(id.to_owned(), Vec::new());
    requests();
    let queries = QUERIES.lock().unwrap().remove(id).unwrap();

    let mut connection = connect_sqlite(server.database().strip_prefix("sqlite:").unwrap());
    let explain = |query: &String| {
        let sql = query.split(" -- binds").next().unwrap();
        let plan = diesel::sql_query(format!("EXPLAIN QUERY PLAN {sql}")).into_boxed::<Sqlite>();
        // The plan does not depend on the values, but diesel insists on one for each parameter.
        let plan =
            sql.matches('?').fold(plan, |plan, _| plan.bind::<Nullable<Text>, _>(None::<&str>));
        plan.load::<Step>(&mut connection).unwrap()
    };
    queries.iter().flat_map(explain).map(|step| step.detail).collect()
}

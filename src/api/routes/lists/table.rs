//! The table of a closed list, which is handed in.

use serde::Serialize;
use utoipa::ToSchema;

use crate::api::problem::Problem;
use crate::api::views::agenda::convert_all;
use crate::api::views::lists::ListPath;
use crate::api::views::rolls::Address;
use crate::api::{Answer, Call, PathParams, Router, add_routes, reply, to_rfc3339};
use crate::assembly::list::Way;
use crate::assembly::list::table::TableRow;
use crate::flows::lists::table::{self, Table};
use crate::flows::{Right, access, lists};

/// The voters whose lines count, in the order of the roll.
#[derive(Serialize, ToSchema)]
struct ListTable {
    /// SHA-256 of `table.csv`.
    digest: String,
    rows: Vec<ListTableRow>,
}

/// A voter whose line counts.
#[derive(Serialize, ToSchema)]
struct ListTableRow {
    units: Vec<Address>,
    name: String,
    /// In 0.01 m².
    area: u64,
    /// For each question the position of the chosen option, or `null`.
    answers: Vec<Option<usize>>,
    /// When the owner signed.
    #[schema(format = DateTime)]
    at: String,
    way: Way,
}

impl From<TableRow> for ListTableRow {
    fn from(TableRow { units, name, area, answers, at, way }: TableRow) -> Self {
        Self { units: convert_all(units), name, area, answers, at: to_rfc3339(at), way }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, show_table, download_table);
}

/// Returns the table with its digest.
async fn read_table(call: &Call, path: PathParams<ListPath>) -> Result<(Table, String), Problem> {
    let pending = call.write_signed_in_value(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::SeeLines)?;
        let list = lists::load(ctx, &access, &path.list)?;
        Ok((table::read(ctx, &access, &list)?, list.figures.digest.map(|digest| digest.to_string()).unwrap_or_default()))
    });
    pending.await
}

/// Read the table of a closed list.
///
/// It is recorded in the audit log.
#[utoipa::path(get, path = "/api/v1/communities/{community}/lists/{list}/table",
    tag = "lists", params(ListPath), responses((status = 200, description = "The table", body = ListTable)))]
async fn show_table(call: Call, path: PathParams<ListPath>) -> Answer {
    let (table, digest) = read_table(&call, path).await?;
    call.to_response(reply::json(200, &ListTable { digest, rows: convert_all(table.rows) }))
}

/// Download the table of a closed list.
///
/// The SHA-256 of this file is the list's published `digest`. The download is recorded in the audit log.
#[utoipa::path(get, path = "/api/v1/communities/{community}/lists/{list}/table.csv",
    tag = "lists", params(ListPath), responses((status = 200, description = "The file", body = String, content_type = "text/csv")))]
async fn download_table(call: Call, path: PathParams<ListPath>) -> Answer {
    let (table, _) = read_table(&call, path).await?;
    Ok(reply::file("text/csv; charset=utf-8", "table.csv", table.csv.as_bytes()))
}

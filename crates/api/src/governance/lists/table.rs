//! The final table of a closed list: every valid response with the voter's name, to be handed to
//! the authorities.

use yepiao_assembly::list::table::TableRow;
use yepiao_assembly::list::{LineMark, Way};
use yepiao_flows::governance::lists;
use yepiao_flows::governance::lists::table::{self, FinalTable};
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::lists::{ListPath, to_answer_fields};

/// The voters with a valid response, in the order of the roll.
#[response]
struct ListTable {
    /// SHA-256 of `table.csv`.
    digest: String,
    rows: Vec<ListTableRow>,
}

/// A voter with a valid response.
#[response]
struct ListTableRow {
    units: Vec<Address>,
    name: String,
    /// The area in 0.01 m².
    area: u64,
    /// For each question, the index of the chosen option, or `null` for no answer.
    answers: Vec<Option<usize>>,
    /// The indexes of all chosen options for each question. `answers` contains only the first
    /// option.
    choices: Vec<Vec<usize>>,
    /// When the owner signed.
    at: Rfc3339,
    way: Way,
    marks: Vec<LineMark>,
}

impl From<TableRow> for ListTableRow {
    fn from(TableRow { units, name, area, answers, at, way, marks }: TableRow) -> Self {
        let (answers, choices) = to_answer_fields(&answers);
        Self {
            units: convert_all(units),
            name,
            area,
            answers,
            choices,
            at: to_rfc3339(Timestamp::from_millis(at)),
            way,
            marks,
        }
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        show_table: Access::community(Permission::SeeLines),
        download_table: Access::community(Permission::SeeLines),
    });
}

/// Returns the table and its digest, and records the access in the audit log.
async fn load_table_and_log_access(
    call: &StaffCall,
    path: PathParams<ListPath>,
) -> Result<(FinalTable, String), Problem> {
    let table_future = call.write_value(move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        let final_table = table::load_and_log_access(ctx, access, &list)?;
        Ok((final_table, list.figures.digest.map_or_default(|digest| digest.to_string())))
    });
    table_future.await
}

/// Read the table of a closed list.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/table")]
#[responds(200, "The table", ListTable)]
async fn show_table(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let (table, digest) = load_table_and_log_access(&call, path).await?;
    call.to_response(reply::json(200, &ListTable { digest, rows: convert_all(table.rows) }))
}

/// Download the table of a closed list.
///
/// The SHA-256 of this file is the list's published `digest`. The download is recorded in the audit
/// log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/table.csv")]
#[responds(200, "The file", "text/csv")]
async fn download_table(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let (table, _) = load_table_and_log_access(&call, path).await?;
    Ok(reply::file("text/csv; charset=utf-8", "table.csv", table.csv.as_bytes()))
}

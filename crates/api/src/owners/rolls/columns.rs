//! The columns of an import, with samples of their content.

use yepiao_assembly::roll_import::{Column, Field};
use yepiao_server::prelude::*;

use crate::owners::rolls::imports::ImportPath;
use crate::owners::rolls::rows::load_preview;

/// The columns of an imported file.
#[response]
struct ImportColumns {
    sheets: Vec<SampledSheet>,
}

/// A worksheet that contains a roll.
#[response]
struct SampledSheet {
    /// The sheet's name; empty for text files.
    name: String,
    /// The line with the column headings.
    heading_line: Option<u32>,
    columns: Vec<SampledColumn>,
}

/// A column with the field that it maps to, and sample values.
#[response]
struct SampledColumn {
    /// The column's letters in the spreadsheet program: `A`, `AB`.
    letter: String,
    heading: String,
    /// The field that the column maps to: `building`, `room`, `area`, `name`, …, `ignored`. Missing
    /// if it was not recognised.
    field: Option<&'static str>,
    /// Up to three distinct values, with names, ID numbers and phone numbers masked. Empty if the
    /// column is empty.
    samples: Vec<String>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        list_columns: Access::community(Permission::SeeImports).read_only(),
    });
}

/// List the columns of an import with samples of their cells.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/columns")]
#[operation_id = "columns"]
#[responds(200, "All sheets with a roll", ImportColumns)]
async fn list_columns(call: StaffCall, path: PathParams<ImportPath>) -> Answer {
    let (draft, preview) = load_preview(&call, path.into_inner()).await?;
    let response = call.run_computation(move || {
        let samples = preview.samples(&draft.workbook);
        let column = |(column, samples): (Column, Vec<String>)| SampledColumn {
            letter: column.letter,
            heading: column.heading,
            field: column.field.map(Field::key),
            samples,
        };
        let sheets =
            preview.layouts.into_iter().zip(samples).map(|(layout, samples)| SampledSheet {
                name: layout.sheet,
                heading_line: layout.heading_line,
                columns: layout.columns.into_iter().zip(samples).map(column).collect(),
            });
        reply::json(200, &ImportColumns { sheets: sheets.collect() })
    });
    let response = response.await?;
    call.to_response(response)
}

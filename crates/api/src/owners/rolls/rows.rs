//! Routes for an import's rows: rows that were not accepted, automatic corrections, and the
//! unmasked data of one row.

use yepiao_assembly::roll_import::{self, Preview, RowPosition as Row};
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::import::{self, ImportDraft};
use yepiao_server::http::problem::Code;
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::serde_name;

use crate::owners::rolls::imports::{ImportPath, load_draft};
use crate::owners::rolls::names::{NameMasker, respond_with_names};
use crate::owners::rolls::paging::PageRange;
use crate::owners::rolls::views::{self, DecisionView};

/// Query parameters for filtering rows.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct RowsQuery {
    /// Which rows to list: `waiting`, `held`, `left_out` or `skipped`.
    state: String,
    /// The id of a cause. If given, only undecided rows with this cause are listed.
    #[param(max_length = 64)]
    cause: Option<String>,
    /// Whether to show unmasked names. Only the chair and members may do this. The access is
    /// recorded in the audit log.
    #[serde(default)]
    names: bool,
}

/// Query parameters for a page of corrections.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct CorrectionsQuery {
    /// Whether to show unmasked names. Only the chair and members may do this. The access is
    /// recorded in the audit log.
    #[serde(default)]
    names: bool,
}

/// A row with its problems.
#[response]
pub(super) struct ImportRow {
    #[serde(flatten)]
    at: views::RowLocation,
    /// The unit's address, if it is known.
    unit: Option<Address>,
    /// The owners' names. Names of natural persons are masked unless `names=true` is set.
    names: Vec<String>,
    /// Why the row needs a decision.
    reasons: Vec<Reason>,
    /// Decisions about the row.
    decisions: Vec<DecisionView>,
}

/// Why a row needs a decision.
#[response]
struct Reason {
    /// The problem's code: `id_lost_digits`, `id_check_digit`, `id_missing`, `area_missing`,
    /// `area_not_positive`, `area_implausible`, `unit_twice`, `unit_missing`, `owner_placeholder`,
    /// `owner_missing`, `owner_deceased`, `minor_without_guardian`, `two_owners_unclear`,
    /// `column_unknown`. `owner_placeholder` in the column `remark` means that the file marks the
    /// row as no longer true.
    code: String,
    /// The affected column, if exactly one is affected.
    column: Option<&'static str>,
    /// The cell's content; names, ID numbers and phone numbers are masked.
    found: String,
    /// The other rows that are involved in this problem.
    others: Vec<views::RowLocation>,
    /// Whether the row can be confirmed without changes.
    may_be_confirmed: bool,
}

/// An automatic correction.
#[response]
struct CorrectedCell {
    #[serde(flatten)]
    at: views::RowLocation,
    column: &'static str,
    /// The content in the file; names, ID numbers and phone numbers are masked.
    from: String,
    /// The corrected content. It is masked in the same way as the original content.
    to: String,
    /// The reason for the correction: `spacing`, `place`, `area_written`, `id_written`,
    /// `owners_divided`, …
    code: String,
}

/// Identifies a row.
#[request(as = WhichRow)]
struct RowSelector {
    /// The zero-based index of the table in the file. Tables that contain no roll are not counted.
    #[serde(default)]
    #[schema(default = 0, maximum = 256)]
    table: usize,
    #[schema(minimum = 1, example = 2)]
    line: u32,
}

/// A row with its unmasked data.
#[response(as = WholeRow)]
struct RowDetails {
    cells: Vec<CellDetails>,
}

/// A cell with its unmasked content.
#[response(as = WholeCell)]
struct CellDetails {
    letter: String,
    heading: String,
    field: Option<&'static str>,
    text: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        list_rows: Access::community(Permission::SeeImports).read_only().open_to(Scope::Roll),
        list_corrections: Access::community(Permission::SeeImports)
            .read_only()
            .open_to(Scope::Roll),
        show_row: Access::community(Permission::ImportRoll),
    });
}

/// Loads an unfinished import and computes its preview.
pub(super) async fn load_preview(
    call: &StaffCall,
    path: ImportPath,
) -> Result<(ImportDraft, Preview), Problem> {
    let draft = load_draft(call, path.import).await?;
    let result =
        call.run_computation(move || draft.preview().map(|preview| (draft, preview))).await?;
    result.map_err(|refusal| call.problem(refusal.into()))
}

/// List the rows of an import that are not accepted.
///
/// Lists rows that need a decision, are blocked by other rows or were excluded, and lines that are
/// not data rows.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/rows")]
#[responds(200, "A page, ordered by sheet and line", Page<ImportRow>)]
async fn list_rows(
    call: StaffCall,
    path: PathParams<ImportPath>,
    params: QueryParams<RowsQuery>,
) -> Answer {
    respond_with_names(&call, path.into_inner(), params.names, move |draft, preview, names| {
        build_rows_page(draft, &preview, names, &params)
    })
    .await
}

/// Returns the rows after the cursor, and the limit for their page.
fn paginate(mut sorted_rows: Vec<Row>, query: &PageQuery) -> Result<(Vec<Row>, i64)> {
    let (page_size, [table, line]) = query.parse()?;
    let parse_number = |text: &str| text.parse::<u32>().map_err(|_| Code::BadCursor);
    let after = match (table.is_empty(), line.is_empty()) {
        (true, true) => None,
        _ => Some(Row {
            table: usize::try_from(parse_number(&table)?).map_err(|_| Code::BadCursor)?,
            line: parse_number(&line)?,
        }),
    };

    sorted_rows.retain(|at| after.is_none_or(|after| *at > after));
    Ok((sorted_rows, page_size))
}

/// The rows that need a decision because of this cause.
pub(super) fn rows_with_cause(preview: &Preview, cause: &str) -> Result<Vec<Row>> {
    let matching_cause = preview.causes().into_iter().find(|candidate| candidate.id == cause);
    Ok(matching_cause.ok_or(Refusal::Field { field: "cause", reason: FieldError::Unknown })?.rows)
}

fn build_rows_page(
    draft: &ImportDraft,
    preview: &Preview,
    names: &mut NameMasker,
    query: &RowsQuery,
) -> Result<Reply> {
    let cause = query.cause.as_deref();
    let row_positions: Vec<Row> = match query.state.as_str() {
        "waiting" if cause.is_some() => rows_with_cause(preview, cause.unwrap_or_default())?,
        _ if cause.is_some() => {
            return Err(Refusal::Field { field: "cause", reason: FieldError::Unknown }.into());
        }
        "waiting" => {
            let mut row_positions: Vec<Row> =
                preview.waiting.iter().map(|issue| issue.at).collect();
            row_positions.dedup();
            row_positions
        }
        "held" => preview.held.clone(),
        "left_out" => preview.left_out.clone(),
        "skipped" => preview.skipped.clone(),
        _ => return Err(Refusal::Field { field: "state", reason: FieldError::Unknown }.into()),
    };

    let (records, page_size) = paginate(row_positions, &query.page())?;
    let key = |at: &Row| [at.table.to_string(), at.line.to_string()];
    reply::json(200, &Page::new(records, page_size, key, |at| row_view(draft, preview, names, at)))
}

/// Builds the view of a row that was not accepted, including its problems.
pub(super) fn row_view(
    draft: &ImportDraft,
    preview: &Preview,
    names: &mut NameMasker,
    at: Row,
) -> ImportRow {
    let parsed_row = preview.rows.iter().find(|row| row.at == at);
    let owners =
        parsed_row.iter().flat_map(|row| &row.names).map(|name| names.owner_name(name)).collect();
    let reasons = preview.waiting.iter().filter(|issue| issue.at == at).map(|issue| Reason {
        code: serde_name(issue.code),
        column: issue.column.map(roll_import::Field::key),
        found: names.cell_text(issue.column, &issue.found),
        others: issue.others.iter().map(|at| (*at).into()).collect(),
        may_be_confirmed: preview.may_confirm(at, issue.code),
    });

    ImportRow {
        at: at.into(),
        unit: parsed_row.map(|row| row.unit.clone().into()),
        names: owners,
        reasons: reasons.collect(),
        decisions: draft
            .decisions
            .iter()
            .filter(|recorded| recorded.decision.at == at)
            .map(DecisionView::from)
            .collect(),
    }
}

/// List the automatic corrections of an import.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/corrections")]
#[operation_id = "corrections"]
#[responds(200, "A page, ordered by sheet and line", Page<CorrectedCell>)]
async fn list_corrections(
    call: StaffCall,
    path: PathParams<ImportPath>,
    params: QueryParams<CorrectionsQuery>,
) -> Answer {
    respond_with_names(&call, path.into_inner(), params.names, move |_, preview, names| {
        let range = PageRange::parse(&params.page())?;
        let corrections = preview.corrected.into_iter().skip(range.offset);
        let page = range.to_page(corrections, |correction| CorrectedCell {
            at: correction.at.into(),
            column: correction.column.key(),
            from: names.cell_text(Some(correction.column), &correction.from),
            to: names.cell_text(Some(correction.column), &correction.to),
            code: serde_name(correction.code),
        });
        reply::json(200, &page)
    })
    .await
}

/// Get a row of an import with its unmasked data.
///
/// Use it to compare the row with documents. Only the chair and members may do this. The access is
/// recorded in the audit log.
#[route(POST, "/api/v1/communities/{community}/roll/imports/{import}/rows/look")]
#[operation_id = "look"]
#[responds(200, "The row", RowDetails)]
async fn show_row(
    call: StaffCall,
    path: PathParams<ImportPath>,
    body: Body<RowSelector>,
) -> Answer {
    let (draft, preview) = load_preview(&call, path.clone()).await?;

    call.write(body.raw_bytes(), move |ctx, access| {
        let RowSelector { table, line } = body.read()?;
        let cells =
            import::read_row(ctx, access, &path.import, Row { table, line }, &draft, &preview)?;

        let cells = cells.into_iter().map(|cell| CellDetails {
            letter: cell.letter,
            heading: cell.heading,
            field: cell.field.map(roll_import::Field::key),
            text: cell.text,
        });
        reply::json(200, &RowDetails { cells: cells.collect() })
    })
    .await
}

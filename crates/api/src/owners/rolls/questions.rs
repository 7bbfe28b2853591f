//! Exports an import's problem rows as a workbook for the supplier of the data to fill in, and
//! imports the answers.

use std::collections::BTreeSet;

use actix_web::web;
use yepiao_assembly::roll_import::{self, RowPosition};
use yepiao_flows::ResultExt as _;
use yepiao_flows::owners::rolls::{decide_batch, import};
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::XLSX_MEDIA_TYPE;

use crate::owners::rolls::causes::{BulkDecisionResult, save_batch};
use crate::owners::rolls::decisions::check_change;
use crate::owners::rolls::imports::{ImportPath, load_draft};
use crate::owners::rolls::rows::rows_with_cause;

/// Query parameters that select the rows for the workbook.
#[query_params]
#[serde(deny_unknown_fields)]
struct QuestionsQuery {
    /// Includes only the rows with this cause id. By default, all rows that need a decision are
    /// included.
    #[param(max_length = 64)]
    cause: Option<String>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        download_questions: Access::community(Permission::ImportRoll),
        upload_answers: Access::community(Permission::ImportRoll),
    });
}

/// Download an import's undecided rows as a workbook to fill in.
///
/// Give it to those who have the data, such as the developer or the property company. It has
/// addresses and owners' names, but no ID or phone numbers. Only the chair and members may download
/// it, and the download is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/questions")]
#[operation_id = "questions"]
#[responds(200, "A workbook", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")]
async fn download_questions(
    call: StaffCall,
    path: PathParams<ImportPath>,
    query: QueryParams<QuestionsQuery>,
) -> Answer {
    let draft = load_draft(&call, path.import.clone()).await?;

    let workbook = call.run_computation(move || {
        let preview = draft.preview()?;
        let rows: BTreeSet<RowPosition> = match &query.cause {
            Some(cause) => rows_with_cause(&preview, cause)?.into_iter().collect(),
            None => preview.waiting.iter().map(|issue| issue.at).collect(),
        };
        let bytes =
            roll_import::questions(&preview, &draft.file_digest, &rows).or_corrupt("a workbook")?;
        Ok((rows.len(), bytes))
    });
    let (rows, bytes) = workbook.await?.map_err(|failure| call.problem(failure))?;

    call.write_value(move |ctx, access| {
        Ok(import::record_workbook_export(ctx, access, &path.import, rows)?)
    })
    .await?;
    Ok(reply::file(XLSX_MEDIA_TYPE, "questions.xlsx", &bytes))
}

/// Upload the completed workbook of rows to review.
///
/// The answers replace the file's cells and are checked like any other cell. Only the chair and
/// members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/imports/{import}/answers")]
#[operation_id = "answer"]
#[header("If-Match", "The latest ETag")]
#[accepts("The workbook, 16 MiB at most")]
#[responds(201, "Applied", BulkDecisionResult, headers("ETag"))]
async fn upload_answers(
    call: StaffCall,
    path: PathParams<ImportPath>,
    payload: web::Payload,
) -> Answer {
    let version = call.if_match_version();
    call.check_access().await?;

    let bytes = call.receive_file(payload, roll_import::MAX_FILE).await?;
    let import_path = path.clone();
    let content = bytes.clone();
    let checked = check_change(&call, import_path, version, move |draft, meta| {
        Ok(decide_batch::check_answers(&draft, &content, meta)?)
    });
    let checked = checked.await?;

    call.write(bytes, move |ctx, access| {
        let version = version?;
        import::check_open(ctx, access, &path.import, version)?;
        let saved = save_batch(ctx, access, &path.import, version, checked.get()?)?;
        Ok(reply::with_version(saved, version.saturating_add(1)))
    })
    .await
}

//! Presents an import's problems as one question at a time, each with predefined answers.

use yepiao_assembly::roll_import::{
    Action, Cause, Field, Offer, OfferKind, Preview, Question, RowPosition,
};
use yepiao_flows::owners::rolls::decide_batch::{self, ChosenOffer};
use yepiao_flows::owners::rolls::import::ImportDraft;
use yepiao_server::prelude::*;

use crate::owners::rolls::causes::{BulkDecisionResult, save_batch};
use crate::owners::rolls::decisions::change_import;
use crate::owners::rolls::imports::ImportPath;
use crate::owners::rolls::names::{NameMasker, respond_with_names};
use crate::owners::rolls::views::RowLocation;

/// The number of upcoming rows shown with a question.
const FOLLOWING_ROWS: usize = 3;
/// The maximum number of line numbers listed for other questions that the same answer applies to.
const MAX_LISTED_LINES: usize = 8;
/// The maximum value of `skip`. It must match the OpenAPI document.
const MAX_SKIP: usize = 1_000_000;

/// Query parameters that select a question.
#[query_params]
#[serde(deny_unknown_fields)]
struct QuestionQuery {
    /// The id of a cause. By default, the first cause that is about rows.
    #[param(max_length = 64)]
    cause: Option<String>,
    /// The number of questions to skip. If this goes past the end, the cause's last question is
    /// returned.
    #[param(maximum = 1000000)]
    skip: Option<usize>,
    /// Whether to show names and remarks unmasked. Only the chair and members may do this. The
    /// access is recorded in the audit log.
    #[serde(default)]
    names: bool,
}

/// One question about a row, a flat or an ID number.
#[response]
struct ImportQuestion {
    /// The cause's id.
    cause: String,
    /// The row that identifies the question when it is answered.
    #[serde(flatten)]
    at: RowLocation,
    /// The number of earlier questions for this cause.
    skipped: usize,
    /// The total number of questions for this cause.
    count: usize,
    /// The rows that the question is about; at most seven.
    rows: Vec<QuestionRow>,
    /// The rows of the next questions, if each is about one row.
    following: Vec<QuestionRow>,
    /// The predefined answers. All are valid, and none is a recommendation. Send manual corrections
    /// to `…/causes/decisions`.
    answers: Vec<OfferedAnswer>,
}

/// A row that is shown with a question.
#[response]
struct QuestionRow {
    #[serde(flatten)]
    at: RowLocation,
    /// The unit's address. Unknown parts are empty.
    unit: Address,
    /// The owners' names, or whatever text the name cell contains.
    names: String,
    /// The ID numbers, always masked.
    id_numbers: String,
    area_centi_m2: Option<u64>,
    /// The cell in question. Empty if the row is only shown for comparison.
    found: String,
    /// The file's own remarks about the row, from any column.
    remarks: String,
}

/// A predefined answer.
#[response]
struct OfferedAnswer {
    id: String,
    /// The effect of the answer.
    ///
    /// - `confirm`: accept the row as it is.
    /// - `no_number`: import the owners without ID numbers.
    /// - `number_of`: assign the ID number to `names`.
    /// - `same_person`: assign all rows with this ID number to `names`.
    /// - `names`: read the cell as `names`.
    /// - `owner_unknown`: import the flat without an owner.
    /// - `word`: read the cell as `word`.
    /// - `keep_row`: assign the flat to `names`.
    /// - `together`: treat the rows as co-owners.
    /// - `drop_row`: exclude one of several rows for the same flat.
    /// - `leave_out`: exclude the row.
    kind: OfferKind,
    /// The people whom the answer is about.
    names: Vec<String>,
    /// The zero-based index of the owner (within the row) or the row (within the question) that the
    /// answer refers to.
    position: Option<usize>,
    word: Option<&'static str>,
    /// The area to use for the flat, if its rows disagree.
    area_centi_m2: Option<u64>,
    /// The lines that the answer leaves out.
    left_out: Vec<u32>,
    /// Whether a remark in the file explicitly supports this answer.
    matches_remark: bool,
    /// The number of other questions that `alike` would answer in the same way.
    alike: usize,
    /// The lines of the first eight of those questions.
    alike_lines: Vec<u32>,
}

/// A request to apply a predefined answer.
#[request]
struct NewOfferedAnswer {
    /// The cause's id.
    #[schema(max_length = 64)]
    cause: String,
    /// The question's `table`.
    #[serde(default)]
    #[schema(default = 0, maximum = 256)]
    table: usize,
    /// The question's `line`.
    #[schema(minimum = 1, example = 2)]
    line: u32,
    /// The answer's id.
    #[schema(max_length = 64, example = "number_of:0")]
    answer: String,
    /// Whether to also apply the answer to all similar questions with the same cause.
    #[serde(default)]
    #[schema(default = false)]
    alike: bool,
    /// A reason to record instead of the answer's default reason.
    #[serde(default)]
    #[schema(max_length = 500)]
    reason: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        show_question: Access::community(Permission::SeeImports).read_only(),
        answer_question: Access::community(Permission::ImportRoll),
    });
}

/// Get one question about an import, with its predefined answers.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/causes/question")]
#[operation_id = "show_import_question"]
#[responds(200, "The question", ImportQuestion)]
async fn show_question(
    call: StaffCall,
    path: PathParams<ImportPath>,
    query: QueryParams<QuestionQuery>,
) -> Answer {
    let QuestionQuery { cause, skip, names } = query.into_inner();
    respond_with_names(&call, path.into_inner(), names, move |draft, preview, names| {
        let skip =
            Some(skip.unwrap_or(0)).filter(|skip| *skip <= MAX_SKIP).ok_or(Code::BadCursor)?;

        let is_requested = |candidate: &Cause| {
            cause.as_ref().is_none_or(|id| candidate.id == *id) && preview.is_about_rows(candidate)
        };
        let cause = preview.causes().into_iter().find(is_requested).ok_or(Code::NotFound)?;
        let questions = preview.list_questions(&cause);
        let skipped = skip.min(questions.len().saturating_sub(1));
        let question = questions.get(skipped).ok_or(Code::NotFound)?;

        let next = questions.iter().skip(skipped.saturating_add(1)).take(FOLLOWING_ROWS);
        let next = next.filter(|other| question.rows.len() == 1 && other.rows.len() == 1);
        let following =
            next.filter_map(|other| build_row(&preview, &cause, other.at, names)).collect();
        let rows =
            question.rows.iter().filter_map(|at| build_row(&preview, &cause, *at, names)).collect();

        let capacity = decide_batch::remaining_capacity(draft);
        let answers = question.offers.iter().map(|offer| {
            build_answer(offer, &question.list_alike(offer, &questions, capacity), names)
        });
        let answers = answers.collect();

        let at = question.at.into();
        let count = questions.len();
        let view = ImportQuestion { cause: cause.id, at, skipped, count, rows, following, answers };
        reply::json(200, &view)
    })
    .await
}

fn build_row(
    preview: &Preview,
    cause: &Cause,
    at: RowPosition,
    names: &mut NameMasker,
) -> Option<QuestionRow> {
    let row = preview.show_row(at)?;
    Some(QuestionRow {
        at: at.into(),
        unit: row.unit.into(),
        names: names.cell_text(Some(Field::Name), &row.names),
        id_numbers: row.id_numbers,
        area_centi_m2: row.area,
        found: preview
            .find_reason(cause, at)
            .map_or_default(|reason| names.cell_text(reason.column, &reason.found)),
        remarks: names.remark_text(&row.remarks),
    })
}

fn build_answer(
    offer: &Offer,
    alike: &[(&Question, &Offer)],
    names: &mut NameMasker,
) -> OfferedAnswer {
    let left_out = offer.decisions.iter().filter(|decision| decision.action == Action::LeaveOut);
    OfferedAnswer {
        id: offer.id.clone(),
        kind: offer.kind,
        names: offer.names.iter().map(|name| names.owner_name(name)).collect(),
        position: offer.position,
        word: offer.word,
        area_centi_m2: offer.area,
        left_out: left_out.map(|decision| decision.at.line).collect(),
        matches_remark: offer.matches_remark,
        alike: alike.len(),
        alike_lines: alike
            .iter()
            .take(MAX_LISTED_LINES)
            .map(|(question, _)| question.at.line)
            .collect(),
    }
}

/// Answer a question about an import with a predefined answer.
///
/// The answer is stored as a batch of decisions, and undone like one. Only the chair and members
/// may do this.
#[route(POST, "/api/v1/communities/{community}/roll/imports/{import}/causes/answers")]
#[operation_id = "answer_import_question"]
#[header("If-Match", "The latest ETag")]
#[responds(201, "Decided", BulkDecisionResult, headers("ETag"))]
async fn answer_question(
    call: StaffCall,
    path: PathParams<ImportPath>,
    body: Body<NewOfferedAnswer>,
) -> Answer {
    let check = |draft: &ImportDraft, request: NewOfferedAnswer, origin| {
        let NewOfferedAnswer { cause, table, line, answer, alike, reason } = request;
        let chosen =
            ChosenOffer { cause, at: RowPosition { table, line }, offer: answer, alike, reason };
        Ok(decide_batch::check_offer(draft, &chosen, origin)?)
    };
    change_import(call, path.into_inner(), body, check, save_batch).await
}

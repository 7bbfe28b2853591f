//! Groups an import's undecided rows by cause (the problem they have), and applies one decision to
//! a whole group.

use std::collections::BTreeSet;

use yepiao_assembly::roll_import::{Field, Preview, RowPosition, Topic};
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::decide_batch::{self, NewBatchDecision};
use yepiao_flows::owners::rolls::import::{ImportDraft, RecordedDecision};
use yepiao_server::http::body::{Body, LARGE_BODY_LIMIT};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::serde_name;

use crate::owners::rolls::decisions::{change_import, parse_action};
use crate::owners::rolls::imports::ImportPath;
use crate::owners::rolls::names::{NameMasker, respond_with_names};
use crate::owners::rolls::paging::PageRange;
use crate::owners::rolls::rows::{ImportRow, row_view};
use crate::owners::rolls::views;

/// Maximum number of actions in one decision.
const MAX_ACTIONS: usize = 8;

/// The problems that need a decision, each with the number of affected rows.
#[response]
struct ImportCauses {
    /// Number of rows that need a decision.
    waiting: usize,
    /// Number of rows that are held back only because another row of the same unit needs a
    /// decision.
    held: usize,
    /// Number of rows that are accepted so far.
    taken: usize,
    causes: Vec<ImportCause>,
}

/// One problem of an import and the rows that have it. A row may have several problems.
#[response]
struct ImportCause {
    /// The cause's id. It stays valid while any row has this problem.
    id: String,
    /// The problem's code, the same as in a row's list of reasons.
    code: String,
    /// Distinguishes problems that have the same code.
    ///
    /// - `outdated`: the file marks the rows as out of date, using the text in `word`.
    /// - `odd_place`: the address does not look like a flat.
    /// - `one_number`: several owners share one ID number.
    /// - `number_twice`: one ID number appears with different names.
    /// - `name_comma`, `name_lines`, `name_picture`: a name contains a comma, a line break or a
    ///   picture.
    topic: Option<Topic>,
    /// The affected column, if exactly one is affected.
    column: Option<&'static str>,
    /// The text that all affected cells contain, such as `空置`. Missing if the cells differ.
    #[serde(skip_serializing_if = "String::is_empty")]
    word: String,
    /// The number of rows that have this problem.
    rows: usize,
    /// Whether the rows can be confirmed without changes.
    may_be_confirmed: bool,
    /// The first affected row.
    example: ImportRow,
}

/// A decision about all rows that have the same problem.
#[request]
struct NewCauseDecision {
    /// The cause's id.
    #[schema(max_length = 64)]
    cause: String,
    /// The actions to apply to each row, in order.
    #[schema(min_items = 1, max_items = 8)]
    actions: Vec<RowAction>,
    /// The reason for the decision. It is required if the rows are left out.
    #[serde(default)]
    #[schema(max_length = 500, example = "重复登记")]
    reason: String,
    /// Limits the decision to these rows. By default, it applies to all rows with this problem.
    rows: Option<Vec<RowRef>>,
}

/// What to do with a row.
#[request]
struct RowAction {
    /// `fix` replaces the content of `column` with `text`; `confirm` dismisses the problem `code`;
    /// `leave_out` excludes the row.
    #[schema(example = "leave_out")]
    action: String,
    column: Option<String>,
    /// The new cell text, parsed like a cell of the file. An empty string clears the cell.
    #[schema(max_length = 200)]
    text: Option<String>,
    code: Option<String>,
}

/// Identifies a row.
#[request(as = RowNamed)]
struct RowRef {
    /// The zero-based index of the table in the file. Tables that contain no roll are not counted.
    #[serde(default)]
    #[schema(default = 0, maximum = 256)]
    table: usize,
    #[schema(minimum = 1, example = 2)]
    line: u32,
}

/// The result of applying a decision to a batch of rows.
#[response(as = RowsDecided)]
pub(super) struct BulkDecisionResult {
    /// The batch's id. `DELETE …/decisions/{id}` with this id undoes all its decisions. To undo one
    /// row, use that row's id from the list of decisions.
    id: String,
    /// Number of rows decided.
    rows: usize,
    /// The number of selected rows that still need a decision afterwards.
    waiting: usize,
}

/// Saves a batch of decisions, and replies with what it decided.
pub(super) fn save_batch(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    import: &ImportId,
    version: i64,
    batch: &decide_batch::CheckedBatch,
) -> Result<Reply> {
    decide_batch::save(ctx, access, import, version, batch)?;
    let id = batch.id().to_owned();
    let view = BulkDecisionResult { id, rows: batch.row_count(), waiting: batch.pending_count() };
    reply::json(201, &view)
}

/// Query parameters for listing the causes of an import's problems.
#[query_params]
struct CausesQuery {
    /// Whether to show unmasked names. Only the chair and members may do this. The access is
    /// recorded in the audit log.
    #[serde(default)]
    names: bool,
}

/// Query parameters for listing decisions.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct DecisionsQuery {
    /// The id of a batch of decisions. If given, the batch's decisions are listed row by row.
    #[param(max_length = 100)]
    of: Option<String>,
    /// Whether to show unmasked names. Only the chair and members may do this. The access is
    /// recorded in the audit log.
    #[serde(default)]
    names: bool,
}

/// A decision, about one row or many.
#[response(as = DecisionMade)]
struct DecisionListItem {
    /// The decision's id, which is needed to undo it.
    id: String,
    /// The actions that were applied to each row.
    actions: Vec<ActionView>,
    /// Number of rows that the decision applies to.
    rows: usize,
    /// The position of the first row that the decision applies to.
    #[serde(flatten)]
    at: views::RowLocation,
    /// The address of the first row's unit, if it is known.
    unit: Option<Address>,
    /// The names of the owners in the first row, masked as in the list of rows. Empty if the row
    /// was left out.
    names: Vec<String>,
    #[serde(skip_serializing_if = "String::is_empty")]
    reason: String,
    /// The account that made the decision.
    by: String,
    decided_at: Rfc3339,
}

/// An action that was applied to a row.
#[response(as = ActionMade)]
#[derive(PartialEq, Eq)]
struct ActionView {
    action: views::ActionKind,
    /// The corrected column, for the action `fix`. The new text is not returned.
    column: Option<&'static str>,
    /// For `confirm`: the problem that was dismissed.
    code: Option<String>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        list_causes: Access::community(Permission::SeeImports).read_only().open_to(Scope::Roll),
        decide_cause: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
        list_decisions: Access::community(Permission::SeeImports).read_only(),
    });
}

/// List the reasons why rows of an import need a decision.
///
/// The rows are grouped by cause. Each cause needs only one decision, no matter how many rows it
/// affects.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/causes")]
#[operation_id = "causes"]
#[responds(200, "All causes, in the order in which they are best decided", ImportCauses)]
async fn list_causes(
    call: StaffCall,
    path: PathParams<ImportPath>,
    query: QueryParams<CausesQuery>,
) -> Answer {
    respond_with_names(&call, path.into_inner(), query.names, |draft, preview, names| {
        let waiting_rows: BTreeSet<RowPosition> =
            preview.waiting.iter().map(|issue| issue.at).collect();
        let causes = preview.causes().into_iter().filter_map(|cause| {
            Some(ImportCause {
                code: serde_name(cause.code),
                column: cause.column.map(Field::key),
                rows: cause.rows.len(),
                may_be_confirmed: cause.rows.iter().any(|at| preview.may_confirm(*at, cause.code)),
                topic: preview.topic_of_cause(&cause),
                example: row_view(draft, &preview, names, *cause.rows.first()?),
                word: cause.word,
                id: cause.id,
            })
        });

        let taken = preview.taken.chunk_by(|first, second| first.at == second.at).count();
        let view = ImportCauses {
            waiting: waiting_rows.len(),
            held: preview.held.len(),
            taken,
            causes: causes.collect(),
        };
        reply::json(200, &view)
    })
    .await
}

/// Apply one decision to all rows that have the same problem.
///
/// If the decision does not solve a row's problem, that row stays unchanged. Only the chair and
/// members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/imports/{import}/causes/decisions")]
#[header("If-Match", "The latest ETag")]
#[responds(201, "Decided", BulkDecisionResult, headers("ETag"))]
async fn decide_cause(
    call: StaffCall,
    path: PathParams<ImportPath>,
    body: Body<NewCauseDecision, LARGE_BODY_LIMIT>,
) -> Answer {
    let check = |draft: &ImportDraft, request: NewCauseDecision, origin| {
        Ok(decide_batch::check_batch_decision(draft, request.validate()?, origin)?)
    };
    change_import(call, path.into_inner(), body, check, save_batch).await
}

impl NewCauseDecision {
    fn validate(self) -> Result<NewBatchDecision, Refusal> {
        if self.actions.is_empty() || self.actions.len() > MAX_ACTIONS {
            let fault = if self.actions.is_empty() { FieldError::Empty } else { FieldError::Long };
            return Err(Refusal::Field { field: "actions", reason: fault });
        }

        let to_action = |action: RowAction| {
            let column = action.column.as_deref();
            parse_action(&action.action, column, action.text, action.code.as_deref())
        };
        let selected_rows = self.rows.map(|rows| {
            rows.iter().map(|row| RowPosition { table: row.table, line: row.line }).collect()
        });
        let actions = self.actions.into_iter().map(to_action).collect::<Result<_, _>>()?;
        Ok(NewBatchDecision { cause: self.cause, actions, selected_rows, reason: self.reason })
    }
}

/// List the decisions about an import.
///
/// A batch of decisions is listed as one item. Pass its id as `of` to list the batch row by row.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/decisions")]
#[operation_id = "decisions"]
#[responds(200, "A page, newest first", Page<DecisionListItem>)]
async fn list_decisions(
    call: StaffCall,
    path: PathParams<ImportPath>,
    query: QueryParams<DecisionsQuery>,
) -> Answer {
    respond_with_names(&call, path.into_inner(), query.names, move |draft, preview, names| {
        let range = PageRange::parse(&query.page())?;

        let groups = group_decisions(&draft.decisions, query.of.as_deref());
        if query.of.is_some() && groups.is_empty() {
            return Err(Code::NotFound.into());
        }

        let page = range.to_page(groups.into_iter().skip(range.offset), |(id, group)| {
            build_decision_item(draft, &preview, names, id, &group)
        });
        reply::json(200, &page)
    })
    .await
}

/// Groups decisions by id, newest first. With `batch_id`, returns only that batch's decisions, one
/// group per row.
fn group_decisions<'d>(
    decisions: &'d [RecordedDecision],
    batch_id: Option<&str>,
) -> Vec<(&'d str, Vec<&'d RecordedDecision>)> {
    let mut groups: Vec<(&str, Vec<&RecordedDecision>)> = Vec::new();
    let id = |recorded: &'d RecordedDecision| {
        if batch_id.is_some() { &recorded.id } else { recorded.batch_id().unwrap_or(&recorded.id) }
    };

    for recorded in decisions
        .iter()
        .filter(|recorded| batch_id.is_none_or(|batch_id| recorded.matches_id(batch_id)))
    {
        match groups.last_mut() {
            Some((last, group)) if *last == id(recorded) => group.push(recorded),
            _ => groups.push((id(recorded), vec![recorded])),
        }
    }

    if batch_id.is_none() {
        groups.reverse();
    }
    groups
}

fn build_decision_item(
    draft: &ImportDraft,
    preview: &Preview,
    names: &mut NameMasker,
    id: &str,
    group: &[&RecordedDecision],
) -> DecisionListItem {
    let mut actions = Vec::new();
    let mut rows = BTreeSet::new();
    for recorded in group {
        let views::DecisionView { action, column, code, .. } = views::DecisionView::from(*recorded);
        let action = ActionView { action, column, code };
        if !actions.contains(&action) {
            actions.push(action);
        }
        rows.insert(recorded.decision.at);
    }

    let at = rows.first().copied().unwrap_or(RowPosition { table: 0, line: 1 });
    let accepted = preview.taken.iter().filter(|accepted| accepted.at == at);
    let first = group.first();
    DecisionListItem {
        id: id.to_owned(),
        actions,
        rows: rows.len(),
        at: at.into(),
        unit: preview.unit(&draft.workbook, at).map(Into::into),
        names: accepted.map(|entry| names.owner_name(&entry.row.name)).collect(),
        reason: first.map_or_default(|recorded| recorded.reason.clone()),
        by: first.map_or_default(|recorded| recorded.by.to_string()),
        decided_at: to_rfc3339(first.map_or_default(|recorded| recorded.at)),
    }
}

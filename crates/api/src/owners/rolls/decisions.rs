//! Decisions about an import: which field each column maps to, and what to do with problem rows.

use serde::de::DeserializeOwned;
use yepiao_assembly::roll_import::{self, Field, RowCode, RowPosition};
use yepiao_flows::owners::rolls::decide;
use yepiao_flows::owners::rolls::import::{self, ImportDraft};
use yepiao_server::HandlerError;
use yepiao_server::http::problem::Code;
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::serde_name;

use crate::owners::rolls::imports::{ImportPath, load_import};
use crate::owners::rolls::views::ColumnMapping;

/// Path parameters of a decision.
#[path_params]
struct DecisionPath {
    /// The import's id.
    import: ImportId,
    /// The decision's id.
    decision: String,
}

/// The mapping from the file's columns to roll fields.
#[request(as = NewColumns)]
struct ColumnMappingBody {
    /// Maps a column's heading (`产权面积`) or letter (`E`) to a field: `building`, `stair`,
    /// `room`, `address`, `use`, `area`, `area_basis`, `certificate`, `name`, `id_kind`,
    /// `id_number`, `phone`, `share`, `developer`, `representative`, `guardian`, `remark`,
    /// `ignored`.
    #[schema(value_type = std::collections::BTreeMap<String, String>)]
    #[schema(example = json!({ "产权面积": "area" }))]
    columns: ColumnMapping,
}

/// A decision about a row.
#[request]
struct NewDecision {
    /// The zero-based index of the table in the file. Tables that contain no roll are not counted.
    #[serde(default)]
    #[schema(default = 0, maximum = 256)]
    table: usize,
    /// The row's line number in the spreadsheet. For an unrecognised column, this is the number of
    /// the heading line.
    #[schema(minimum = 1, example = 2)]
    line: u32,
    /// `fix` replaces the content of `column` with `text`; `confirm` dismisses the problem `code`;
    /// `leave_out` excludes the row.
    #[schema(example = "leave_out")]
    action: String,
    column: Option<String>,
    /// The new cell text, parsed like a cell of the file. An empty string clears the cell.
    #[schema(max_length = 200)]
    text: Option<String>,
    code: Option<String>,
    /// The reason for the decision. It is required if the row is left out.
    #[serde(default)]
    #[schema(max_length = 500, example = "重复登记")]
    reason: String,
}

/// A stored decision.
#[response(as = DecisionKept)]
struct CreatedDecision {
    /// The decision's id, which is needed to undo it.
    id: String,
}

impl NewDecision {
    fn validate(self) -> Result<decide::NewDecision, Refusal> {
        let action =
            parse_action(&self.action, self.column.as_deref(), self.text, self.code.as_deref())?;
        let at = RowPosition { table: self.table, line: self.line };
        decide::NewDecision { decision: roll_import::Decision { at, action }, reason: self.reason }
            .validate()
    }
}

pub(super) fn parse_action(
    action: &str,
    column: Option<&str>,
    text: Option<String>,
    code: Option<&str>,
) -> Result<roll_import::Action, Refusal> {
    let missing = |field| Refusal::Field { field, reason: FieldError::Empty };
    let unknown_value_error = |field| Refusal::Field { field, reason: FieldError::Unknown };

    match action {
        "leave_out" => Ok(roll_import::Action::LeaveOut),
        "fix" => {
            let column = Field::named(column.ok_or(missing("column"))?)
                .ok_or(unknown_value_error("column"))?;
            Ok(roll_import::Action::Fix { column, text: text.ok_or(missing("text"))? })
        }
        "confirm" => {
            let code = code.ok_or(missing("code"))?;
            let code = RowCode::ALL.into_iter().find(|candidate| serde_name(candidate) == code);
            Ok(roll_import::Action::Confirm { code: code.ok_or(unknown_value_error("code"))? })
        }
        _ => Err(unknown_value_error("action")),
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        set_columns: Access::community(Permission::ImportRoll),
        decide_row: Access::community(Permission::ImportRoll),
        undo_decision: Access::community(Permission::ImportRoll),
    });
}

/// The result of checking a change to an import, before anything is stored.
pub(super) enum CheckedChange<T> {
    /// The checked change, ready to be stored.
    Valid(T),
    Refused(Refusal),
    /// The change was not checked, because the import has ended or changed, or the request is
    /// invalid. The write transaction that follows runs its usual checks and reports the exact
    /// error.
    Unchecked,
}

impl<T> CheckedChange<T> {
    /// Keeps a refusal for the write transaction, which may find a stored reply to send instead.
    pub(super) fn new(result: Result<T, Error>) -> Result<Self> {
        match result {
            Err(Error::Refused(refusal)) => Ok(Self::Refused(refusal)),
            result => Ok(Self::Valid(result?)),
        }
    }

    /// Returns the checked change, or else the outcome of the steps that would have followed.
    pub(super) fn into_valid<Next>(self) -> Result<T, CheckedChange<Next>> {
        match self {
            Self::Valid(value) => Ok(value),
            Self::Refused(refusal) => Err(CheckedChange::Refused(refusal)),
            Self::Unchecked => Err(CheckedChange::Unchecked),
        }
    }

    pub(super) fn get(&self) -> Result<&T> {
        match self {
            Self::Valid(value) => Ok(value),
            Self::Refused(refusal) => Err((*refusal).into()),
            Self::Unchecked => Err(Refusal::Stale.into()),
        }
    }
}

/// Checks a change against the import version that the caller last read. The check runs without a
/// database connection. `check` also receives a new id, the caller's account and the current time.
pub(super) async fn check_change<T, F>(
    call: &StaffCall,
    path: ImportPath,
    version: Result<i64, Code>,
    check: F,
) -> Result<CheckedChange<T>, Problem>
where
    T: Send + 'static,
    F: FnOnce(ImportDraft, decide::DecisionOrigin) -> Result<T> + Send + 'static,
{
    let id = path.import.clone();
    let current =
        call.query_value(move |ctx, access| Ok(import::find_open_version(ctx, access, &id)?));
    if current.await?.is_none_or(|current| version.ok() != Some(current)) {
        return Ok(CheckedChange::Unchecked);
    }

    call.reserve_memory().await?;
    let loaded_import = call.query_value(move |ctx, access| {
        let (_, draft) = import::load(ctx, access, &path.import)?;
        let origin = decide::DecisionOrigin {
            id: ctx.new_uuid(),
            by: access.caller().account.clone(),
            at: ctx.now,
        };
        Ok((draft, origin))
    });
    let (draft, meta) = loaded_import.await?;
    let Some(draft) = draft.filter(|draft| version.is_ok_and(|version| version == draft.version))
    else {
        return Ok(CheckedChange::Unchecked);
    };

    let outcome = call.run_computation(move || match check(draft, meta) {
        Ok(value) => CheckedChange::Valid(value),
        Err(HandlerError::Code(Code::Refused(refusal))) => CheckedChange::Refused(refusal),
        Err(_) => CheckedChange::Unchecked,
    });
    outcome.await
}

/// Checks the change in a JSON body with [`check_change`], and saves it if the import is still at
/// the version that the caller last read. The reply has the next version.
pub(super) async fn change_import<B, T, const MAX: usize>(
    call: StaffCall,
    path: ImportPath,
    body: Body<B, MAX>,
    check: fn(&ImportDraft, B, decide::DecisionOrigin) -> Result<T>,
    save: fn(&mut Context<'_>, &CommunityAccess, &ImportId, i64, &T) -> Result<Reply>,
) -> Answer
where
    B: DeserializeOwned + ToSchema + Send + 'static,
    T: Send + 'static,
{
    let version = call.if_match_version();
    let request = body.clone();
    let checked = check_change(&call, path.clone(), version, move |draft, origin| {
        check(&draft, request.read()?, origin)
    });
    let checked = checked.await?;

    call.write(body.raw_bytes(), move |ctx, access| {
        let version = version?;
        import::check_open(ctx, access, &path.import, version)?;
        body.read()?;

        let saved = save(ctx, access, &path.import, version, checked.get()?)?;
        Ok(reply::with_version(saved, version.saturating_add(1)))
    })
    .await
}

/// Set which field each column of an import maps to.
///
/// Replaces the previous mapping and is also used for the community's next file. Only the chair and
/// members may do this.
#[route(PUT, "/api/v1/communities/{community}/roll/imports/{import}/columns")]
#[operation_id = "map"]
#[header("If-Match", "The latest ETag")]
#[responds(204, "Changed", headers("ETag"))]
async fn set_columns(
    call: StaffCall,
    path: PathParams<ImportPath>,
    body: Body<ColumnMappingBody>,
) -> Answer {
    let check = |draft: &ImportDraft, request: ColumnMappingBody, _| {
        let mapping = decide::parse_mapping(request.columns.into_iter().collect())?;
        Ok(decide::validate_mapping(draft, mapping)?)
    };
    change_import(call, path.into_inner(), body, check, |ctx, access, import, version, mapping| {
        decide::set_column_mapping(ctx, access, import, version, mapping)?;
        Ok(reply::no_content())
    })
    .await
}

/// Make a decision about a row of an import.
///
/// A later decision of the same kind replaces an earlier one. Only the chair and members may do
/// this.
#[route(POST, "/api/v1/communities/{community}/roll/imports/{import}/decisions")]
#[operation_id = "take"]
#[header("If-Match", "The latest ETag")]
#[responds(201, "Decided", CreatedDecision, headers("ETag"))]
async fn decide_row(
    call: StaffCall,
    path: PathParams<ImportPath>,
    body: Body<NewDecision>,
) -> Answer {
    let check = |draft: &ImportDraft, request: NewDecision, origin| {
        Ok(decide::check_decision(draft, &request.validate()?, origin)?)
    };
    change_import(call, path.into_inner(), body, check, |ctx, access, import, version, decision| {
        let id = decide::save(ctx, access, import, version, decision)?;
        reply::json(201, &CreatedDecision { id })
    })
    .await
}

/// Undo a decision about one row, or a whole batch of decisions.
///
/// Only the chair and members may do this.
#[route(DELETE, "/api/v1/communities/{community}/roll/imports/{import}/decisions/{decision}")]
#[operation_id = "undo"]
#[header("If-Match", "The latest ETag")]
#[responds(204, "Undone", headers("ETag"))]
async fn undo_decision(call: StaffCall, path: PathParams<DecisionPath>) -> Answer {
    let version = call.if_match_version();
    let (_, draft) = load_import(&call, path.import.clone()).await?;

    call.write(NO_BODY, move |ctx, access| {
        let Some(draft) = &draft else {
            // As on the other routes, report a missing version before reporting that the import has
            // ended.
            version?;
            return Err(Refusal::ImportEnded.into());
        };

        decide::find_decisions(draft, &path.decision)?;
        let version = version?;
        decide::undo_decision(ctx, access, &path.import, version, draft, &path.decision)?;
        Ok(reply::with_version(reply::no_content(), version.saturating_add(1)))
    })
    .await
}

//! Roll imports: upload a file, check it, and make it a version of the roll or discard it.

use std::collections::BTreeMap;

use actix_web::http::header::{HeaderValue, LOCATION};
use actix_web::{ResponseError as _, web};
use yepiao_assembly::roll_import::{self, Note, Preview, RowPosition as Row};
use yepiao_election::roll::Finding;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::complete::{CompletedImport, PreparedImport, ReplaceOptions};
use yepiao_flows::owners::rolls::create::SavedVersion;
use yepiao_flows::owners::rolls::import::{self, ImportDraft};
use yepiao_flows::owners::rolls::{complete, upload};
use yepiao_server::http::problem::Code;
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::{Unit, Weights};
use yepiao_store::TextEnum;
use yepiao_store::owners::roll_import::{Import, ImportStatus, ImportSummary};

use crate::owners::rolls::decisions::{CheckedChange, check_change};
use crate::owners::rolls::json_rows::explain_waiting_rows;
use crate::owners::rolls::versions::RollVersion;
use crate::owners::rolls::views::{ColumnMapping, ImportWarning, Sheet};

/// Path parameters of an import.
#[path_params]
pub(super) struct ImportPath {
    /// The community's id.
    pub(super) community: CommunityId,
    /// The import's id.
    pub(super) import: ImportId,
}

/// An entry in the list of imports.
#[convert(from = ImportSummary)]
#[response(as = ImportListed)]
struct ImportListItem {
    id: String,
    state: ImportStatus,
    /// The account that started the import.
    begun_by: String,
    begun_at: Rfc3339,
    #[schema(value_type = Option<String>, format = DateTime)]
    ended_at: Option<Rfc3339>,
    /// The roll version that was created from this import.
    #[maps_to(roll_id)]
    roll: Option<String>,
}

/// An import.
#[response]
pub(super) struct RollImport {
    id: String,
    state: ImportStatus,
    /// SHA-256 of the file.
    file_digest: String,
    /// The account that started the import.
    begun_by: String,
    begun_at: Rfc3339,
    /// The newest version of the roll when the file was uploaded; missing if there was none.
    base: Option<String>,
    /// The roll version that was created from this import.
    roll: Option<String>,
    /// The preview of the import's result. Missing once the import is completed or discarded.
    preview: Option<ImportPreview>,
    /// What the import changed. Present only in the response to rows that were sent with `take`.
    result: Option<ImportResult>,
}

/// What the import would produce if it were completed now.
#[response]
struct ImportPreview {
    sheets: Vec<Sheet>,
    /// The column mapping that users set by hand. Each key is a column's heading or letter, and
    /// each value is a field.
    #[schema(value_type = BTreeMap<String, String>)]
    columns: ColumnMapping,
    /// Fields that have no column in the file and therefore get default values.
    assumed: Vec<&'static str>,
    /// Notes on what was assumed about the file and which parts were left out. Notes that need
    /// checking come first.
    notes: Vec<ImportNote>,
    /// Number of rows that need a decision.
    waiting: usize,
    /// Number of rows that are held back only because another row of the same unit needs a
    /// decision.
    held: usize,
    /// The number of rows that users excluded.
    left_out: usize,
    /// The number of lines that are not data rows, such as totals, repeated headings and notes.
    skipped: usize,
    /// Number of automatic corrections.
    corrected: usize,
    /// The ids of decisions that have no effect.
    unused: Vec<String>,
    /// Number of accepted units, by use.
    units: BTreeMap<&'static str, usize>,
    /// Number of pairs of voters who share some right holders, but not all.
    overlaps: usize,
    /// Whether the community's rule set counts parking spaces as area. The totals below cover only
    /// the accepted rows.
    parking_counts: bool,
    with_parking: Weights,
    without_parking: Weights,
}

/// An assumption that the importer made about the file.
#[convert(from = Note)]
#[response]
struct ImportNote {
    /// The kind of note.
    #[schema(example = "area_chosen")]
    code: &'static str,
    /// Whether somebody should check this note, because the roll may otherwise be wrong or
    /// incomplete.
    check: bool,
    /// The note's text in Chinese.
    #[schema(example = "面积按“产证面积”；另有“套内面积”，未采用。")]
    zh: String,
    /// The note's text in English.
    en: String,
}

impl RollImport {
    fn new(row: Import, preview: Option<ImportPreview>) -> Self {
        let begun_at = to_rfc3339(row.begun_at);
        let Import { id, state, file_digest, begun_by, roll_id, base_id, .. } = row;
        Self {
            id: id.into(),
            state,
            file_digest,
            begun_by: begun_by.into(),
            begun_at,
            base: base_id.map(String::from),
            roll: roll_id.map(String::from),
            preview,
            result: None,
        }
    }
}

impl ImportPreview {
    fn new(draft: &ImportDraft, preview: Preview) -> Result<Self> {
        let notes = preview.notes().into_iter().cloned().map(ImportNote::from).collect();

        // An error is not expected here, because the preview accepts only rows that are valid in a
        // roll.
        let roll = preview.build_roll().map_err(|_| Refusal::RollContradicts)?;
        let mut units = BTreeMap::new();
        for unit in roll.units() {
            let count: &mut usize = units.entry(unit.purpose.as_str()).or_default();
            *count = count.saturating_add(1);
        }

        let totals = roll.totals();
        let is_overlap = |finding: &&Finding| matches!(finding, Finding::PartialOverlap { .. });
        let waiting_rows: std::collections::BTreeSet<Row> =
            preview.waiting.iter().map(|issue| issue.at).collect();
        let unused = preview.unused.iter().filter_map(|position| draft.decisions.get(*position));

        Ok(Self {
            sheets: preview.layouts.into_iter().map(Sheet::from).collect(),
            columns: draft
                .mapping
                .0
                .iter()
                .map(|(column, field)| (column.clone(), field.key().to_owned()))
                .collect(),
            assumed: preview.assumed.into_iter().map(roll_import::Field::key).collect(),
            notes,
            waiting: waiting_rows.len(),
            held: preview.held.len(),
            left_out: preview.left_out.len(),
            skipped: preview.skipped.len(),
            corrected: preview.corrected.len(),
            unused: unused.map(|recorded| recorded.id.clone()).collect(),
            units,
            overlaps: roll.findings().iter().filter(is_overlap).count(),
            parking_counts: totals.parking_counts,
            with_parking: totals.with_parking.into(),
            without_parking: totals.without_parking.into(),
        })
    }
}

/// Options for saving an import as a new version of the roll.
#[request(as = ImportOptions)]
struct CompleteImportBody {
    /// Whether the area of parking spaces is counted. Defaults to the setting in the community's
    /// rule set.
    parking_as_area: Option<bool>,
    /// The id of the newest roll version. It is required if the roll changed after the upload. By
    /// sending it, the caller confirms that the changes made since the import's `base` version may
    /// be overwritten.
    over: Option<RollId>,
    /// Whether units that are not in the file stay on the roll unchanged. Use it if the file covers
    /// only part of the community.
    #[serde(default)]
    #[schema(default = false)]
    keep_others: bool,
    /// The maximum number of units that the import may remove. Send the number from its list of
    /// changes. If more would be removed, the request is refused and the problem's `errors` list
    /// them.
    #[serde(default)]
    #[schema(default = 0, maximum = 100000)]
    most_removed: usize,
    /// The units for which the file applies despite the warning `correction_kept`. Copy each `unit`
    /// from the `warnings` in the import's list of changes.
    #[serde(default)]
    overwrite: Vec<Unit>,
    /// Has no effect.
    #[serde(rename = "require_heirs")]
    #[schema(deprecated)]
    _require_heirs: Option<bool>,
    /// Has no effect.
    #[serde(rename = "keep_corrections")]
    #[schema(deprecated)]
    _keep_corrections: Option<bool>,
}

/// The result of an import.
#[response(as = TakenRoll)]
struct ImportResult {
    /// Whether the import changed any unit, owner or phone number.
    changed: bool,
    /// Whether `version` was created by this import. Phone numbers are not part of a version, so
    /// this is false if nothing else changed.
    is_new_version: bool,
    /// The newest version of the roll.
    version: RollVersion,
    /// The units for which part of the file was ignored. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<ImportWarning>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        create_import: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
        list_imports: Access::community(Permission::SeeImports).read_only().open_to(Scope::Roll),
        show_import: Access::community(Permission::SeeImports).read_only().open_to(Scope::Roll),
        complete_import: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
        discard_import: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
    });
}

/// Upload a file with a roll and start an import.
///
/// Accepts `.xlsx`, `.xls`, `.et`, `.docx`, HTML, and `.csv` in UTF-8, GB18030 or UTF-16, regardless
/// of the file name. The roll does not change yet: resolve the flagged rows with `…/decisions`, then
/// finish with `…/take`. Only the chair and members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/imports")]
#[operation_id = "begin"]
#[accepts("The file, 16 MiB at most")]
#[responds(201, "The import", RollImport, headers("Location", "ETag"))]
async fn create_import(call: StaffCall, payload: web::Payload) -> Answer {
    start_import(call, payload, |content| Ok((upload::read(content)?, None))).await
}

/// Receives a roll, parses it with `read`, and stores it as a new import. If `read` returns options,
/// the import is completed with them in the same request.
pub(super) async fn start_import(
    call: StaffCall,
    payload: web::Payload,
    read: impl FnOnce(&[u8]) -> Result<(upload::File, Option<ReplaceOptions>)> + Send + 'static,
) -> Answer {
    let saved_mapping = call.query_value(|ctx, access| {
        let allowed = upload::check_may_begin(ctx, access);
        CheckedChange::new(allowed.and_then(|()| upload::load_saved_mapping(ctx, access)))
    });
    let saved_mapping = saved_mapping.await?;

    // A file that will be refused is received but not parsed. The write needs its bytes to
    // recognise a repeated request.
    let bytes = call.receive_file(payload, roll_import::MAX_FILE).await?;
    let file = match saved_mapping.into_valid() {
        Ok(saved_mapping) => {
            call.reserve_memory().await?;
            let content = bytes.clone();
            let packed = call.run_computation(move || -> Result<_> {
                let (file, options) = read(&content)?;
                Ok((file.pack(saved_mapping)?, options))
            });
            match packed.await?.map_err(|failure| call.problem(failure))? {
                (file, Some(options)) => return import_at_once(&call, bytes, file, options).await,
                (file, None) => CheckedChange::Valid(file),
            }
        }
        Err(refused) => refused,
    };

    call.write(bytes, move |ctx, access| {
        created_reply(upload::begin(ctx, access, file.get()?)?, None)
    })
    .await
}

fn format_location(community: &CommunityId, import: &ImportId) -> String {
    format!("/api/v1/communities/{community}/roll/imports/{import}")
}

fn created_reply(row: Import, result: Option<ImportResult>) -> Result<Reply> {
    let version = row.version;
    let location = format_location(&row.community_id, &row.id);
    let response = reply::json(201, &RollImport { result, ..RollImport::new(row, None) })?;
    Ok(reply::with_header(reply::with_version(response, version), "Location", location))
}

/// Starts an import of JSON rows and completes it. It stays open only if rows need review.
async fn import_at_once(
    call: &StaffCall,
    body: web::Bytes,
    file: upload::PackedFile,
    options: ReplaceOptions,
) -> Answer {
    if let Some(stored) = call.find_stored_reply(body.clone()).await? {
        return Ok(reply::send(stored));
    }

    let options = Arc::new(options);
    let begin_options = options.clone();
    let begun = call.write_value(move |ctx, access| {
        let row = upload::begin(ctx, access, &file)?;
        complete::check_may_replace(ctx, access, &row.id, &begin_options)?;
        Ok((ImportPath { community: row.community_id, import: row.id }, row.version))
    });
    let (path, version) = begun.await?;

    let answer = take_rows(call, body, &path, version, options).await;
    if answer.is_err() {
        // Open imports are limited, and the caller was not told about this one. If it cannot be
        // discarded now, it expires like any other.
        let discarded = call.write_value(move |ctx, access| {
            Ok(complete::discard_import(ctx, access, &path.import, version)?)
        });
        drop(discarded.await);
    }
    answer
}

/// Completes a new import of JSON rows. `rows_wait` is returned as `Ok`, because it names the import.
async fn take_rows(
    call: &StaffCall,
    body: web::Bytes,
    path: &ImportPath,
    version: i64,
    options: Arc<ReplaceOptions>,
) -> Answer {
    let prepared = Arc::new(prepare_import(call, path, Ok(version), Some(options), None).await?);
    if matches!(*prepared, CheckedChange::Refused(Refusal::RowsWait)) {
        let draft = load_draft(call, path.import.clone()).await?;
        let waiting = call.run_computation(move || draft.preview().map(|preview| preview.waiting));
        let waiting = waiting.await?.map_err(|refusal| call.problem(refusal.into()))?;

        let location = format_location(&path.community, &path.import);
        let problem = call.problem(explain_waiting_rows(&waiting, &location).into());
        let mut response = problem.error_response();
        if let Ok(location) = HeaderValue::try_from(location) {
            response.headers_mut().insert(LOCATION, location);
        }
        return Ok(response);
    }
    let has_changed_phones = write_row_batches(call, path, Ok(version), &prepared).await?;

    let id = path.import.clone();
    let response = call.write_reply(body, move |ctx, access| {
        import::check_open(ctx, access, &id, version)?;
        let (result, _) =
            save_import(ctx, access, &id, version, prepared.get()?, has_changed_phones)?;
        created_reply(import::load(ctx, access, &id)?.0, Some(result))
    });
    Ok(reply::send(response.await?))
}

/// Loads an import. If it is open, the request first reserves the memory for its file.
pub(super) async fn load_import(
    call: &StaffCall,
    id: ImportId,
) -> Result<(Import, Option<ImportDraft>), Problem> {
    let id_copy = id.clone();
    let version =
        call.query_value(move |ctx, access| Ok(import::find_open_version(ctx, access, &id_copy)?));
    if version.await?.is_some() {
        call.reserve_memory().await?;
    }
    call.query_value(move |ctx, access| Ok(import::load(ctx, access, &id)?)).await
}

/// Like [`load_import`], but refuses an import that has ended.
pub(super) async fn load_draft(call: &StaffCall, id: ImportId) -> Result<ImportDraft, Problem> {
    let (_, draft) = load_import(call, id).await?;
    draft.ok_or_else(|| call.problem(Refusal::ImportEnded.into()))
}

/// List a community's roll imports.
#[route(GET, "/api/v1/communities/{community}/roll/imports")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", Page<ImportListItem>)]
fn list_imports(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;
        let records = import::page(ctx, access, &after, limit)?;

        let page = Page::new(records, limit, |row| [row.id.to_string()], ImportListItem::from);
        reply::json(200, &page)
    })
}

/// Get an import with a preview of its result.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}")]
#[operation_id = "see"]
#[responds(200, "The import", RollImport, headers("ETag"))]
async fn show_import(call: StaffCall, path: PathParams<ImportPath>) -> Answer {
    let (row, draft) = load_import(&call, path.into_inner().import).await?;

    let response = call.run_computation(move || -> Result<Reply> {
        let preview = match &draft {
            Some(draft) => Some(ImportPreview::new(draft, draft.preview()?)?),
            None => None,
        };
        let version = row.version;
        Ok(reply::with_version(reply::json(200, &RollImport::new(row, preview))?, version))
    });
    let response = response.await?;
    call.to_response(response)
}

/// Make an import the next version of the roll.
///
/// The request is refused while rows need a decision. It is also refused if the roll changed after
/// the upload, unless `over` is the id of the newest version. On success, the uploaded file is
/// deleted. Only the chair and members may do this.
///
/// Confirmed claims, corrections and deaths survive if the file shows a unit as it was before them.
/// The response's `warnings` list these units. Any other value in the file applies, except a phone
/// number that its owner or staff removed.
///
/// If you get `rows_wait`, list the problems with `GET …/imports/{import}/causes`, and resolve each
/// with `POST …/causes/decisions`. Then try again with the `ETag` of the last decision.
#[route(POST, "/api/v1/communities/{community}/roll/imports/{import}/take")]
#[operation_id = "accept"]
#[header("If-Match", "The latest ETag")]
#[responds(201, "A new version", ImportResult, headers("Location"))]
#[responds(200, "No new version, although phone numbers may have changed", ImportResult)]
async fn complete_import(
    call: StaffCall,
    path: PathParams<ImportPath>,
    body: Body<CompleteImportBody>,
) -> Answer {
    let version = call.if_match_version();
    let request = body.read().ok();
    let parking_as_area = request.as_ref().and_then(|request| request.parking_as_area);
    let options = request.map(|request| {
        Arc::new(ReplaceOptions {
            overwritten_version_id: request.over,
            keep_other_units: request.keep_others,
            max_removed_units: request.most_removed,
            overwritten_units: request.overwrite.into_iter().map(Into::into).collect(),
        })
    });

    let prepared = Arc::new(prepare_import(&call, &path, version, options, parking_as_area).await?);
    let has_changed_phones = write_row_batches(&call, &path, version, &prepared).await?;

    call.write(body.raw_bytes(), move |ctx, access| {
        let version = version?;
        import::check_open(ctx, access, &path.import, version)?;
        body.read()?;
        let (result, roll) =
            save_import(ctx, access, &path.import, version, prepared.get()?, has_changed_phones)?;

        let location = format!("/api/v1/communities/{}/roll/versions/{roll}", path.community);
        let response = reply::json(if result.is_new_version { 201 } else { 200 }, &result)?;
        Ok(reply::with_header(response, "Location", location))
    })
    .await
}

/// Completes a prepared import. Also returns the id of the roll's newest version.
fn save_import(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
    prepared: &PreparedImport,
    has_changed_phones: bool,
) -> Result<(ImportResult, RollId)> {
    let CompletedImport { saved, has_changed } =
        complete::complete_import(ctx, access, id, version, prepared, has_changed_phones)?;

    let is_new_version = matches!(saved, SavedVersion::Created(_));
    let roll = saved.version();
    let roll_id = roll.id.clone();
    let result = ImportResult {
        changed: has_changed,
        is_new_version,
        version: RollVersion::from_row(roll)?,
        warnings: prepared.kept_units.iter().map(ImportWarning::from).collect(),
    };
    Ok((result, roll_id))
}

/// Checks an import, beginning with what needs no look at its rows, and prepares the data that will
/// be written. It only reads, so it does not block other writers. `options` is `None` if the
/// request is invalid.
async fn prepare_import(
    call: &StaffCall,
    path: &ImportPath,
    version: Result<i64, Code>,
    options: Option<Arc<ReplaceOptions>>,
    parking_as_area: Option<bool>,
) -> Result<CheckedChange<PreparedImport>, Problem> {
    let id = path.import.clone();
    let allowed = call.query_value(move |ctx, access| {
        let is_open = import::find_open_version(ctx, access, &id)?.is_some();
        let Some(options) = options.clone().filter(|_| is_open) else {
            return Ok(CheckedChange::Unchecked);
        };
        CheckedChange::new(complete::check_may_replace(ctx, access, &id, &options).map(|_| options))
    });
    let options = match allowed.await?.into_valid() {
        Ok(options) => options,
        Err(refused) => return Ok(refused),
    };

    let checked = check_change(call, path.clone(), version, move |draft, _| {
        Ok(complete::check_import(draft, parking_as_area)?)
    });
    let checked = match checked.await?.into_valid() {
        Ok(checked) => checked,
        Err(refused) => return Ok(refused),
    };

    let id = path.import.clone();
    call.query_value(move |ctx, access| {
        CheckedChange::new(complete::prepare_import(ctx, access, &id, &options, &checked))
    })
    .await
}

/// Writes the rows of a large import in batches, with one transaction per batch. Returns whether a
/// phone number changed.
async fn write_row_batches(
    call: &StaffCall,
    path: &ImportPath,
    version: Result<i64, Code>,
    prepared: &Arc<CheckedChange<PreparedImport>>,
) -> Result<bool, Problem> {
    let batch_count = prepared.get().map_or(0, PreparedImport::batch_count);
    let mut has_changed_phones = false;

    for batch in 0..batch_count {
        let path = path.clone();
        let prepared = prepared.clone();
        let written = call.write_value(move |ctx, access| {
            import::check_open(ctx, access, &path.import, version?)?;
            Ok(complete::write_batch(ctx, access, prepared.get()?, batch)?)
        });
        has_changed_phones |= written.await?;
    }
    Ok(has_changed_phones)
}

/// Discard an import and delete its file.
///
/// Only the chair and members may do this.
#[route(DELETE, "/api/v1/communities/{community}/roll/imports/{import}")]
#[operation_id = "discard"]
#[header("If-Match", "The latest ETag")]
#[responds(204, "Deleted")]
fn discard_import(call: StaffCall, path: PathParams<ImportPath>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(NO_BODY, move |ctx, access| {
        let version = version?;
        import::check_open(ctx, access, &path.import, version)?;
        complete::discard_import(ctx, access, &path.import, version)?;
        Ok(reply::no_content())
    })
}

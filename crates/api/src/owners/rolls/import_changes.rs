//! The changes that an import would make to the roll.

use yepiao_election::roll::Change;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::effects::Effects;
use yepiao_flows::owners::rolls::import_changes::{self, PreviewedImport};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::RollChange;

use crate::owners::rolls::imports::ImportPath;
use crate::owners::rolls::paging::PageRange;
use crate::owners::rolls::rows::load_preview;
use crate::owners::rolls::views::{ImportWarning, RollEffects};

/// Query parameters for listing an import's changes.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct ChangesQuery {
    /// Filters by kind of change: `added`, `removed` or `changed`. By default, all changes are
    /// listed.
    kind: Option<String>,
    /// Has no effect.
    #[serde(rename = "keep_corrections")]
    #[param(ignore)]
    _keep_corrections: Option<bool>,
}

/// What an import would change, compared with the newest version of the roll.
#[response]
struct ImportChanges {
    /// The id of the newest roll version. Missing if there is none.
    base: Option<String>,
    /// The number of units in the `base` version.
    units_before: usize,
    /// Number of units that would be added to the roll.
    added: usize,
    /// Number of units that would be removed from the roll. Units with an undecided row are not
    /// counted.
    removed: usize,
    /// Number of units that would change.
    changed: usize,
    /// The effects on owners if the file replaces the whole roll. Present only if there is a `base`
    /// and the request has neither `kind` nor `cursor`.
    effects: Option<RollEffects>,
    /// Like `effects`, but for an import with `keep_others`. It is also missing if the file covers
    /// every unit, or conflicts with the units that would be kept.
    effects_keeping_others: Option<RollEffects>,
    /// The units for which part of the file would be ignored. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<ImportWarning>,
    #[serde(flatten)]
    page: Page<RollChange>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "imports", {
        list_import_changes: Access::community(Permission::SeeImports)
            .read_only()
            .open_to(Scope::Roll),
    });
}

const fn change_kind(change: &Change) -> &'static str {
    match (&change.before, &change.after) {
        (None, _) => "added",
        (_, None) => "removed",
        _ => "changed",
    }
}

/// List what an import would change in the roll.
#[route(GET, "/api/v1/communities/{community}/roll/imports/{import}/changes")]
#[operation_id = "changes"]
#[responds(200, "A page, ordered by building, stairwell and room", ImportChanges)]
async fn list_import_changes(
    call: StaffCall,
    path: PathParams<ImportPath>,
    query: QueryParams<ChangesQuery>,
) -> Answer {
    let query = query.into_inner();
    let import_path = path.clone();
    let found = call.query_value(move |ctx, access| {
        let cached = import_changes::find_cached(ctx, access, &import_path.import)?;
        Ok((cached, Selection::parse(&query)?))
    });
    let (cached, selection) = found.await?;

    let diff = match cached {
        Some(diff) => diff,
        None => compare(&call, path.into_inner()).await?,
    };
    call.to_response(build_page(&diff, &selection))
}

/// The part of an import's changes that a request asks for.
struct Selection {
    kind: Option<String>,
    range: PageRange,
}

impl Selection {
    fn parse(query: &ChangesQuery) -> Result<Self> {
        let range = PageRange::parse(&query.page())?;

        let kind = query.kind.clone();
        if kind.as_deref().is_some_and(|kind| !["added", "removed", "changed"].contains(&kind)) {
            return Err(Refusal::Field { field: "kind", reason: FieldError::Unknown }.into());
        }
        Ok(Self { kind, range })
    }
}

async fn compare(
    call: &StaffCall,
    path: ImportPath,
) -> Result<Arc<import_changes::ImportChanges>, Problem> {
    call.reserve_memory().await?;

    // Another request may have done the work while this one waited.
    let id = path.import.clone();
    let cached =
        call.query_value(move |ctx, access| Ok(import_changes::find_cached(ctx, access, &id)?));
    if let Some(diff) = cached.await? {
        return Ok(diff);
    }

    let (draft, preview) = load_preview(call, path.clone()).await?;
    let import = PreviewedImport {
        id: path.import,
        version: draft.version,
        counting: draft.counting,
        preview,
    };
    drop(draft);
    call.query_value(move |ctx, access| Ok(import_changes::compare(ctx, access, &import)?)).await
}

fn build_page(diff: &import_changes::ImportChanges, selection: &Selection) -> Result<Reply> {
    let changes = &diff.changes.0;
    let count = |kind| changes.iter().filter(|change| change_kind(change) == kind).count();

    let kind = selection.kind.as_deref();
    let selected =
        changes.iter().filter(|change| kind.is_none_or(|kind| change_kind(change) == kind));
    let range = &selection.range;
    let page = range.to_page(selected.skip(range.offset).cloned(), RollChange::from);

    let shows_effects = kind.is_none() && range.offset == 0;
    let to_view =
        |effects: Option<Effects>| effects.filter(|_| shows_effects).map(RollEffects::from);
    let view = ImportChanges {
        base: diff.base().map(ToString::to_string),
        units_before: diff.units_before,
        added: count("added"),
        removed: count("removed"),
        changed: count("changed"),
        effects: to_view(diff.effects),
        effects_keeping_others: to_view(diff.effects_keeping_others),
        warnings: diff.kept_units.iter().map(ImportWarning::from).collect(),
        page,
    };
    reply::json(200, &view)
}

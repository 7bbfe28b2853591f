//! The changes that an import would make to the roll.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::rolls::RollChange;
use yepiao_api::{
    Access, Answer, Page, PageQuery, PathParams, QueryParams, Router, StaffCall, add_routes,
    parse_cursor_key,
};
use yepiao_election::roll::Change;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::import_changes::{compare_with_latest, predict_import};
use yepiao_flows::{FieldError, Permission, Refusal};

use crate::owners::rolls::imports::ImportPath;
use crate::owners::rolls::rows::load_preview;
use crate::owners::rolls::views::{ImportWarning, RollEffects};

/// Query parameters for listing an import's changes.
#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
struct ChangesQuery {
    /// Filters by kind of change: `added`, `removed` or `changed`. By default, all changes are
    /// listed.
    kind: Option<String>,
    /// Has no effect.
    #[serde(rename = "keep_corrections")]
    #[param(ignore)]
    _keep_corrections: Option<bool>,
    /// The `next` value from the previous page. Omit it for the first page.
    #[param(max_length = 4000)]
    cursor: Option<String>,
    /// Maximum number of items on the page: 1 to 200, by default 50.
    #[param(value_type = Option<i64>, minimum = 1, maximum = 200)]
    limit: Option<String>,
}

/// What an import would change, compared with the newest version of the roll.
#[derive(Serialize, ToSchema)]
struct ImportChanges {
    /// The id of the newest roll version. Missing if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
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
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    effects: Option<RollEffects>,
    /// Like `effects`, but for an import with `keep_others`. It is also missing if the file covers
    /// every unit, or conflicts with the units that would be kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    effects_keeping_others: Option<RollEffects>,
    /// The units for which part of the file would be ignored. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    warnings: Vec<ImportWarning>,
    #[serde(flatten)]
    page: Page<RollChange>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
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
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/roll/imports/{import}/changes",
    tag = "imports",
    operation_id = "changes",
    params(ImportPath, ChangesQuery),
    responses((
        status = 200,
        description = "A page, ordered by building, stairwell and room",
        body = ImportChanges
    ))
)]
async fn list_import_changes(
    call: StaffCall,
    path: PathParams<ImportPath>,
    query: QueryParams<ChangesQuery>,
) -> Answer {
    let (draft, preview) = load_preview(&call, path.clone()).await?;
    call.query(move |ctx, access| {
        let page = PageQuery::new(query.cursor.clone(), query.limit.clone());
        let limit = page.fetch_limit()?;
        let [after] = page.after_key()?;
        let offset: usize = parse_cursor_key(&after, 0)?;
        let kind_filter = query.kind.as_deref();
        if kind_filter
            .is_some_and(|kind_filter| !["added", "removed", "changed"].contains(&kind_filter))
        {
            return Err(Refusal::Field { field: "kind", reason: FieldError::Unknown }.into());
        }

        let diff = compare_with_latest(ctx, access, &preview, draft.counting)?;
        let count = |kind_filter| {
            diff.changes.iter().filter(|change| change_kind(change) == kind_filter).count()
        };
        let added = count("added");
        let removed = count("removed");
        let changed = count("changed");

        let mut predict = |keep_others| match diff
            .base
            .as_ref()
            .filter(|_| kind_filter.is_none() && after.is_empty())
        {
            Some(base) => predict_import(ctx, base, &preview, draft.counting, keep_others),
            None => Ok(None),
        };
        let effects = predict(false)?.map(RollEffects::from);
        let effects_keeping_others =
            if removed > 0 { predict(true)?.map(RollEffects::from) } else { None };

        let max_rows = usize::try_from(limit).unwrap_or(0);
        let filtered_changes = diff.changes.into_iter().filter(|change| {
            kind_filter.is_none_or(|kind_filter| change_kind(change) == kind_filter)
        });
        let records = filtered_changes.enumerate().skip(offset).take(max_rows).collect();
        let key = |(position, _): &(usize, Change)| [position.saturating_add(1).to_string()];
        let page = Page::new(records, limit, key, |(_, change)| RollChange::from(change));

        let base = diff.base.map(|base| base.id.into());
        let units_before = diff.units_before;
        reply::json(
            200,
            &ImportChanges {
                base,
                units_before,
                added,
                removed,
                changed,
                effects,
                effects_keeping_others,
                warnings: diff.kept_units.iter().map(ImportWarning::from).collect(),
                page,
            },
        )
    })
    .await
}

//! Versions of the roll.

use yepiao_election::roll::Finding;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls;
use yepiao_flows::owners::rolls::create::SavedVersion;
use yepiao_flows::owners::rolls::version::{self, Version};
use yepiao_flows::owners::rolls::{overlaps, restore, voters};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::{RollChange, RollVoter, Weights};
use yepiao_store::owners::roll::RollOrigin;

use crate::owners::rolls::decisions::CheckedChange;
use crate::owners::rolls::paging::PageRange;
use crate::owners::rolls::views::{ImportWarning, RollEffects};

/// Path parameters of a roll version.
#[path_params]
pub(super) struct VersionPath {
    /// The community's id.
    pub(super) community: CommunityId,
    /// The version's id.
    pub(super) version: RollId,
}

/// Path parameters that identify a pair of voters who share some right holders.
#[path_params]
struct OverlapPath {
    /// The community's id.
    community: CommunityId,
    /// The version's id.
    version: RollId,
    /// The `pair` id from the list of overlaps.
    pair: String,
}

/// Selects an older version to compare with.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct BaseVersionQuery {
    /// The id of the older version to compare with. Defaults to the previous version.
    #[param(max_length = 64)]
    since: Option<RollId>,
}

/// A version of the roll.
#[derive(Serialize, ToSchema)]
pub(super) struct RollVersion {
    id: String,
    /// Version number, from 1.
    number: i64,
    origin: RollOrigin,
    /// The number of residential units. The next three fields count the units with other uses.
    residential: u64,
    shops: u64,
    parking: u64,
    storage: u64,
    /// Whether the area of parking spaces is counted.
    parking_counts: bool,
    with_parking: Weights,
    without_parking: Weights,
    /// SHA-256 of a secret salt and the whole roll. The ID numbers are replaced by keyed digests
    /// before hashing. It can be `null` for an amendment that no poll has used, except when you get
    /// the version by its id.
    #[schema(required = true)]
    digest: Option<String>,
    /// SHA-256 of the public list (canonical JSON). It is `null` whenever `digest` is.
    #[schema(required = true)]
    masked_digest: Option<String>,
    /// The account that created this version.
    made_by: String,
    made_at: Rfc3339,
}

impl RollVersion {
    pub(super) fn from_row(row: &Version) -> Result<Self> {
        let totals = rolls::read_totals(row)?;
        Ok(Self {
            id: row.id.to_string(),
            number: row.number,
            origin: row.origin,
            residential: totals.residential,
            shops: totals.shops,
            parking: totals.parking,
            storage: totals.storage,
            parking_counts: row.parking_as_area,
            with_parking: totals.with_parking.into(),
            without_parking: totals.without_parking.into(),
            digest: row.digest.clone(),
            masked_digest: row.masked_digest.clone(),
            made_by: row.made_by.to_string(),
            made_at: to_rfc3339(row.made_at),
        })
    }
}

/// A roll version, with the number of possible problems of each kind.
#[response(as = RollVersionLooked)]
struct RollVersionDetails {
    #[serde(flatten)]
    version: RollVersion,
    /// The number of findings that need review, by kind: `partial_overlap`, `unidentified`,
    /// `representative_missing`, `representatives_differ`, `several_developers`,
    /// `only_uncounted_units`.
    findings: std::collections::BTreeMap<&'static str, usize>,
    /// The reason for an amendment.
    reason: Option<String>,
}

/// Display names of the uses of units.
pub(super) const USE_LABELS: &[(&str, Text)] = &[
    ("residential", ["住宅", "Flat"]),
    ("shop", ["商铺", "Shop"]),
    ("parking", ["车位", "Parking space"]),
    ("storage", ["储藏间", "Storage room"]),
];

const fn finding_as_str(finding: &Finding) -> &'static str {
    match finding {
        Finding::PartialOverlap { .. } => "partial_overlap",
        Finding::Unidentified { .. } => "unidentified",
        Finding::RepresentativeMissing { .. } => "representative_missing",
        Finding::RepresentativesDiffer { .. } => "representatives_differ",
        Finding::SeveralDevelopers { .. } => "several_developers",
        Finding::OnlyUncountedUnits { .. } => "only_uncounted_units",
    }
}

/// Two voters who share some right holders, but not all.
#[convert(from = overlaps::Overlap)]
#[response]
struct Overlap {
    /// The id of this pair of voters. It is the same in every version that contains them.
    pair: String,
    voters: Vec<RollVoter>,
    /// Masked names of the shared right holders.
    shared: Vec<String>,
    /// The decision about this pair of voters. Missing until one is made.
    decision: Option<OverlapDecision>,
}

/// The decision not to merge two voters who share some right holders.
#[convert(from = overlaps::OverlapDecision)]
#[response]
struct OverlapDecision {
    reason: String,
    /// The account that made the decision.
    #[maps_to(decided_by)]
    by: String,
    #[maps_to(decided_at)]
    at: Rfc3339,
}

/// The reason for not merging two voters who share some right holders.
#[request]
struct OverlapReason {
    #[schema(min_length = 1, max_length = 500, example = "夫妻一方单独所有的车位房")]
    reason: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "rolls", {
        list_versions: Access::community(Permission::SeeRoll).read_only().open_to(Scope::Roll),
        show_version: Access::community(Permission::SeeRoll).read_only(),
        list_changes: Access::community(Permission::SeeRoll).read_only().open_to(Scope::Roll),
        list_overlaps: Access::community(Permission::SeeImports).read_only(),
        decide_overlap: Access::community(Permission::ImportRoll),
        restore_version: Access::community(Permission::ImportRoll),
        preview_restoration: Access::community(Permission::ImportRoll),
    });
}

/// List the versions of the roll.
#[route(GET, "/api/v1/communities/{community}/roll/versions")]
#[operation_id = "list"]
#[responds(200, "A page, newest first", Page<RollVersion>)]
fn list_versions(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, before_number) = page.parse_numbered(i64::MAX)?;

        let mut records = Vec::new();
        for row in version::page(ctx, access, before_number, limit)? {
            records.push(RollVersion::from_row(&row)?);
        }
        reply::json(200, &Page::new(records, limit, |row| [row.number.to_string()], |row| row))
    })
}

/// Get a roll version, including the number of findings that need review.
#[route(GET, "/api/v1/communities/{community}/roll/versions/{version}")]
#[operation_id = "show"]
#[responds(200, "The version", RollVersionDetails)]
fn show_version(call: StaffCall, path: PathParams<VersionPath>) -> PendingAnswer {
    call.query(move |ctx, _| {
        let (row, roll) = version::load_roll(ctx, &path.community, &path.version)?;
        let row = version::with_digests(ctx, row, &roll)?;

        let mut findings = std::collections::BTreeMap::new();
        for finding in roll.findings() {
            let count: &mut usize = findings.entry(finding_as_str(finding)).or_default();
            *count = count.saturating_add(1);
        }

        let reason = version::reason(ctx, &row)?;
        let view = RollVersionDetails { version: RollVersion::from_row(&row)?, findings, reason };
        reply::json(200, &view)
    })
}

/// List the differences between a version and an older one.
#[route(GET, "/api/v1/communities/{community}/roll/versions/{version}/changes")]
#[operation_id = "changes"]
#[responds(200, "A page, ordered by building, stairwell and room", Page<RollChange>)]
fn list_changes(
    call: StaffCall,
    path: PathParams<VersionPath>,
    query: QueryParams<BaseVersionQuery>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let range = PageRange::parse(&query.page())?;
        let changes = voters::load_changes(ctx, access, &path.version, query.since.as_ref())?;
        let rows = changes.0.iter().skip(range.offset).cloned();
        reply::json(200, &range.to_page(rows, RollChange::from))
    })
}

/// List pairs of voters who share some right holders, but not all.
///
/// The two voters are not merged, but somebody has to check each pair. If more than ten voters
/// share one right holder, each of them is paired only with the next one.
#[route(GET, "/api/v1/communities/{community}/roll/versions/{version}/overlaps")]
#[responds(200, "A page, ordered by voter", Page<Overlap>)]
fn list_overlaps(
    call: StaffCall,
    path: PathParams<VersionPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let range = PageRange::parse(&page)?;
        let rows = overlaps::page(ctx, access, &path.version, range.offset, range.max_rows())?;
        reply::json(200, &range.to_page(rows, Overlap::from))
    })
}

/// Record why two overlapping voters are not merged.
///
/// Only the chair and members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/versions/{version}/overlaps/{pair}")]
#[responds(201, "Recorded", Overlap)]
fn decide_overlap(
    call: StaffCall,
    path: PathParams<OverlapPath>,
    body: Body<OverlapReason>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let roll = rolls::open(ctx, &path.community, &path.version)?;
        let overlap = overlaps::decide(ctx, access, &roll, &path.pair, &body.read()?.reason)?;
        reply::json(201, &Overlap::from(overlap))
    })
}

/// A request to restore an older version of the roll.
#[request(as = Restoration)]
struct RestoreVersionBody {
    /// The id of the newest version that the caller has seen.
    #[schema(max_length = 40)]
    base: RollId,
    /// The reason for restoring the version. It is stored with the new version.
    #[schema(min_length = 1, max_length = 1000, example = "收错了文件，只有一套房")]
    reason: String,
}

/// Restore an older version of the roll.
///
/// The content is copied into a new version, so no version is lost. A flat keeps its owners if one
/// of them registered after that version, which the preview shows. To take a registration back,
/// reject its claim with `undo`.
///
/// A poll follows the restore if it only undoes corrections that staff made since the roll was
/// published. Otherwise, publish the roll again. Polls whose meeting was announced keep their roll.
/// Only the chair and members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/versions/{version}/restore")]
#[operation_id = "restore"]
#[responds(201, "The new version", RollVersion)]
#[responds(200, "Nothing changes. The newest version", RollVersion)]
async fn restore_version(
    call: StaffCall,
    path: PathParams<VersionPath>,
    body: Body<RestoreVersionBody>,
) -> Answer {
    let bytes = body.raw_bytes();
    let prepared = call.query_value(move |ctx, access| {
        let RestoreVersionBody { base, reason } = body.read()?;
        CheckedChange::new(restore::prepare_restoration(ctx, access, &path.version, &base, &reason))
    });
    let prepared = prepared.await?;

    call.write(bytes, move |ctx, access| {
        let saved = restore::restore(ctx, access, prepared.get()?)?;
        let status = if matches!(saved, SavedVersion::Created(_)) { 201 } else { 200 };
        reply::json(status, &RollVersion::from_row(saved.version())?)
    })
    .await
}

/// What restoring an older version of the roll would do.
#[response]
struct RestorationPreview {
    #[serde(flatten)]
    effects: RollEffects,
    /// The number of units that would be added, changed or removed.
    changed_units: usize,
    /// The first 100 of those units, ordered by building, stairwell and room.
    changes: Vec<RollChange>,
    /// The units that keep their owners, because one of them registered after that version.
    warnings: Vec<ImportWarning>,
}

impl From<restore::Prediction> for RestorationPreview {
    fn from(prediction: restore::Prediction) -> Self {
        Self {
            effects: prediction.effects.into(),
            changed_units: prediction.changed_units,
            changes: prediction.changes.into_iter().map(RollChange::from).collect(),
            warnings: prediction.kept_units.iter().map(ImportWarning::from).collect(),
        }
    }
}

/// Preview which flats and owners restoring an older version of the roll would affect.
///
/// Only the chair and members may do this.
#[route(GET, "/api/v1/communities/{community}/roll/versions/{version}/preview")]
#[operation_id = "effects"]
#[responds(200, "The effects", RestorationPreview)]
fn preview_restoration(call: StaffCall, path: PathParams<VersionPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let prediction = restore::predict_restoration(ctx, access, &path.version)?;
        reply::json(200, &RestorationPreview::from(prediction))
    })
}

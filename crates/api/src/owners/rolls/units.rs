//! Units of the newest version of the roll, for staff.

use yepiao_assembly::roll_import::RowCode;
use yepiao_assembly::search::Search;
use yepiao_election::roll::{AreaBasis, IdentityKind, UnitUse};
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::correct::{
    CorrectedOwner, Correction, Prediction, correct, predict_correction,
};
use yepiao_flows::owners::rolls::reading::GivenUnit;
use yepiao_flows::owners::rolls::units::{self, UnitSummary};
use yepiao_server::http::paths::build_flat_link;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::unusual_values::UnusualValue;
use yepiao_store::TextEnum;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, pad_for_sorting, send_list};
use crate::owners::rolls::versions::{RollVersion, USE_LABELS};
use crate::owners::rolls::views::{LookupPurposeBody, RollEffects};

/// Path parameters of a unit.
#[path_params]
struct UnitPath {
    /// The unit's id.
    unit: UnitId,
}

/// Query parameters for filtering units.
#[query_params]
struct BuildingQuery {
    /// Returns only the units of this building. The name can be written in any format, such as `3`
    /// or `3号楼`.
    building: Option<String>,
}

/// A unit.
#[response]
pub(super) struct RollUnit {
    /// The unit's id. It changes when anything about the unit changes.
    id: String,
    /// The unit's stable path in the API, which survives a sale and an import.
    #[schema(required = false)]
    pub(super) link: String,
    #[serde(flatten)]
    unit: Address,
    #[serde(rename = "use")]
    purpose: UnitUse,
    /// The area in 0.01 m². Missing if the caller is a canvasser.
    area_centi_m2: Option<u64>,
    /// Masked names of the right holders.
    names: String,
}

impl From<UnitSummary> for RollUnit {
    fn from(summary: UnitSummary) -> Self {
        Self {
            id: summary.id.into(),
            link: build_flat_link(&summary.community, &summary.unit),
            unit: summary.unit.into(),
            purpose: summary.purpose,
            area_centi_m2: summary.area,
            names: summary.names,
        }
    }
}

impl ListRow for UnitSummary {
    const NAME: &'static str = "units";
    const TITLE: Text = ["房屋", "Flats"];
    const STATES: &'static [(&'static str, Text)] = USE_LABELS;
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("address"),
        Order::Desc("largest", |unit| pad_for_sorting(unit.area.unwrap_or_default())),
        Order::Asc("name", |unit| unit.names.clone()),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["楼栋", "Building"], |unit| Cell::text(&unit.unit.building)),
        Column(["单元", "Stairwell"], |unit| Cell::text(&unit.unit.stair)),
        Column(["房号", "Flat"], |unit| Cell::text(&unit.unit.room)),
        Column(["产权人", "Owners"], |unit| Cell::text(&unit.names)),
        Column(["面积（㎡）", "Area (m²)"], |unit| Cell::from_option(unit.area, Cell::Area)),
        Column(["用途", "Use"], Self::state_cell),
    ];
    const FILTERS: &'static [&'static str] = &["building"];

    fn key(&self) -> Vec<String> {
        vec![self.sort_key.clone()]
    }

    fn state(&self) -> &str {
        self.purpose.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_unit(&self.unit) || search.is_name(&self.names)
    }

    fn names(&self, _: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(self.owners.clone())
    }
}

/// A building with its number of units.
#[response]
struct Building {
    name: String,
    units: i64,
}

/// All buildings.
#[response]
struct Buildings {
    items: Vec<Building>,
}

/// A unit with its right holders.
#[convert(from = units::UnitOwners)]
#[response]
struct UnitOwners {
    #[serde(flatten)]
    unit: Address,
    owners: Vec<UnitOwner>,
    /// The co-owner who votes on behalf of all right holders.
    representative: Option<String>,
}

/// A right holder.
#[convert(from = units::OwnerDetails)]
#[response]
struct UnitOwner {
    name: String,
    /// The kind of ID number. Missing if there is no ID number.
    kind: Option<IdentityKind>,
    guardian: Option<String>,
    /// Whether the owner has died.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_deceased: bool,
    /// The last four characters of the ID number. Missing if the caller is a canvasser.
    last_four: Option<String>,
    /// Phone numbers, with the preferred one first. Empty if the caller is a canvasser.
    #[schema(value_type = Vec<String>)]
    phones: Vec<Zeroizing<String>>,
    /// When staff last added or changed the SMS number. Missing if the number came from the first
    /// roll, or if the caller is a canvasser.
    phone_changed_at: Option<Rfc3339>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "units", {
        list_units: Access::community(Permission::SeeUnits).read_only().open_to(Scope::Roll),
        list_buildings: Access::community(Permission::SeeUnits).read_only().open_to(Scope::Roll),
        show_owners: Access::community(Permission::LookAtOwners),
        correct_unit: Access::community(Permission::ImportRoll),
        preview_correction: Access::community(Permission::ImportRoll).changing_nothing(),
    });
}

/// List the units of the newest version of the roll.
///
/// Canvassers get only their assigned buildings.
#[route(GET, "/api/v1/communities/{community}/roll/units")]
#[operation_id = "list"]
#[responds(200, "A page, ordered by building, stairwell and room", ListPage<RollUnit>)]
fn list_units(
    call: StaffCall,
    filter: QueryParams<BuildingQuery>,
    query: QueryParams<ListQuery<UnitSummary>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), RollUnit::from, move |ctx, access, list| {
        let total = filter.building.is_none().then(|| units::count(ctx, access)).transpose()?;
        list.read_with_total(ctx, access, total, |ctx, access, [after], limit| {
            Ok(units::page(ctx, access, filter.building.as_deref(), &after, limit)?)
        })
    })
}

/// List the buildings with their number of units.
#[route(GET, "/api/v1/communities/{community}/roll/buildings")]
#[operation_id = "buildings"]
#[responds(200, "A page, ordered by name", Buildings)]
fn list_buildings(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let items = units::buildings(ctx, access)?
            .into_iter()
            .map(|(name, units)| Building { name, units })
            .collect();
        reply::json(200, &Buildings { items })
    })
}

/// Get a unit's right holders and their contact data.
///
/// The request and its purpose are recorded in the audit log. Canvassers see only names.
#[route(POST, "/api/v1/communities/{community}/roll/units/{unit}/look")]
#[operation_id = "look"]
#[responds(200, "The right holders", UnitOwners)]
fn show_owners(
    call: StaffCall,
    path: PathParams<UnitPath>,
    body: Body<LookupPurposeBody>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let details = units::read_owners(ctx, access, &path.unit, &body.read()?.purpose)?;

        reply::json(200, &UnitOwners::from(details))
    })
}

/// The correction of a unit. Fields that are omitted stay as they are.
#[request]
struct UnitCorrection {
    /// The reason for the correction, and the document that supports it. It is stored with the new
    /// version of the roll.
    #[schema(min_length = 1, max_length = 1000, example = "不动产权证书上是 89.56 平方米")]
    reason: String,
    /// Whether to remove the unit from the roll.
    #[serde(default)]
    #[schema(default = false)]
    leave_out: bool,
    /// The unit's use: `residential`, `shop`, `parking` or `storage`.
    #[serde(default, rename = "use")]
    purpose: Option<UnitUse>,
    /// The area in 0.01 m².
    #[schema(minimum = 1, maximum = 1000000000)]
    area_centi_m2: Option<u64>,
    /// The source of the area: `register`, `survey` or `contract`.
    area_basis: Option<AreaBasis>,
    /// The new, complete list of the unit's right holders.
    #[schema(max_items = 50)]
    owners: Option<Vec<OwnerCorrection>>,
    /// The codes of errors to overrule, because the values are right although they are unusual.
    #[serde(default)]
    confirm: Vec<UnusualValue>,
}

impl UnitCorrection {
    /// Returns the new data (`None` to remove the unit) and the reason for the correction.
    fn into_parts(self) -> (Option<Correction>, String) {
        let Self { reason, leave_out, purpose, area_centi_m2: area, area_basis, owners, confirm } =
            self;
        let owners = owners.map(convert_all);
        let unit = GivenUnit { purpose, area, area_basis };
        let confirmed = confirm.into_iter().map(RowCode::from).collect();
        ((!leave_out).then_some(Correction { unit, owners, confirmed }), reason)
    }
}

/// A right holder of a corrected unit.
#[convert(into = CorrectedOwner)]
#[request]
struct OwnerCorrection {
    #[schema(min_length = 1, max_length = 60)]
    name: Zeroizing<String>,
    /// The ID number as written on the document. If omitted, the right holder with this name keeps
    /// their ID number. Another number counts as a sale, so the phone numbers are not kept. Only a
    /// keyed digest and the last four characters are stored.
    #[schema(max_length = 40)]
    id_number: Option<Zeroizing<String>>,
    /// The phone number. If it is omitted, the known phone numbers are kept. If it is empty, the
    /// mobile ones are removed.
    #[schema(max_length = 30)]
    phone: Option<Zeroizing<String>>,
    /// Set to true to replace the existing mobile numbers with `phone`. Otherwise they are kept as
    /// secondary numbers.
    #[serde(default)]
    replaces_phones: bool,
    /// Whether the owner has died. No ballot is accepted in their name. Omit it to keep the mark.
    is_deceased: Option<bool>,
}

/// Correct a unit of the roll without uploading a file.
///
/// Creates a new roll version. Polls whose meeting is already announced keep their weights, and
/// accept new names once a second person has approved them. Other
/// polls get the correction when they are announced. If a phone number changes, the service logs
/// the change, notifies the old number and revokes that owner's passes. Only the chair and members
/// may do this.
///
/// A value that an import would hold for review gives 422, with the import's code in `errors`.
#[route(POST, "/api/v1/communities/{community}/roll/units/{unit}/correct")]
#[operation_id = "correct"]
#[responds(200, "The newest version of the roll", RollVersion)]
fn correct_unit(
    call: StaffCall,
    path: PathParams<UnitPath>,
    body: Body<UnitCorrection>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let (correction, reason) = body.read()?.into_parts();
        let version = correct(ctx, access, &path.unit, correction.as_ref(), &reason)?;
        reply::json(200, &RollVersion::from_row(&version)?)
    })
}

/// What a correction would do.
#[convert(from = Prediction)]
#[response]
struct CorrectionEffects {
    #[serde(flatten)]
    effects: RollEffects,
    /// The owners who are missing from the new list, as positions in the response of `look`.
    /// Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    removed_owners: Vec<usize>,
    /// The committee members and alternates who would lose the unit, and so perhaps their place.
    /// Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    affected_members: Vec<String>,
}

/// Preview how correcting a unit would affect owners.
///
/// It changes nothing. Only the chair and members may do this.
#[route(POST, "/api/v1/communities/{community}/roll/units/{unit}/preview")]
#[operation_id = "effects"]
#[responds(200, "The effects", CorrectionEffects)]
fn preview_correction(
    call: StaffCall,
    path: PathParams<UnitPath>,
    body: Body<UnitCorrection>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (correction, reason) = body.read()?.into_parts();
        let prediction = predict_correction(ctx, access, &path.unit, correction.as_ref(), &reason)?;
        reply::json(200, &CorrectionEffects::from(prediction))
    })
}

//! A flat as a resource with a stable address, for clients that sync the roll.

use yepiao_election::roll::{AreaBasis, UnitAddress, UnitUse};
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_flows::owners::rolls::flats::lock_flat;
use yepiao_flows::owners::rolls::reading::GivenUnit;
use yepiao_flows::owners::rolls::sync::{self, SavedFlat, SyncedFlat, SyncedOwner};
use yepiao_server::FlatPath;
use yepiao_server::http::body::IgnoredField;
use yepiao_server::http::call::Conditions;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::unusual_values::UnusualValue;

use crate::owners::rolls::units::RollUnit;

/// A flat and its owners. Omitted fields stay as they are.
#[request]
struct FlatContent {
    /// The default for a new flat is `residential`, unless its address indicates another use.
    #[serde(default, rename = "use")]
    purpose: Option<UnitUse>,
    /// The area in 0.01 m². A new flat needs it.
    #[schema(minimum = 1, maximum = 1000000000, example = 8956)]
    area_centi_m2: Option<u64>,
    /// The source of the area: `register`, `survey` or `contract`. The default for a new flat is
    /// `contract`.
    area_basis: Option<AreaBasis>,
    /// All of the flat's owners. A new flat needs at least one.
    #[schema(min_items = 1, max_items = 50)]
    owners: Option<Vec<FlatOwner>>,
    /// The codes of errors to overrule, because the values are right although they are unusual.
    /// A limited token cannot send any.
    #[serde(default)]
    confirm: Vec<UnusualValue>,

    #[serde(default, rename = "id")]
    _id: IgnoredField,
    #[serde(default, rename = "link")]
    _link: IgnoredField,
    #[serde(default, rename = "building")]
    _building: IgnoredField,
    #[serde(default, rename = "stair")]
    _stair: IgnoredField,
    #[serde(default, rename = "room")]
    _room: IgnoredField,
    #[serde(default, rename = "names")]
    _names: IgnoredField,
    #[serde(default, rename = "unreadable")]
    _unreadable: IgnoredField,
}

/// An owner of a flat.
#[convert(into = SyncedOwner)]
#[request]
struct FlatOwner {
    /// The full name, read as in an import, or `空置` if the flat's owner is unknown.
    #[schema(min_length = 1, max_length = 60, example = "王小明")]
    name: Zeroizing<String>,
    /// The kind of ID document in Chinese, such as `护照`. ID cards and companies do not need it.
    id_kind: Option<String>,
    /// If it is omitted or empty, the owner with this name keeps their ID number. Only a keyed
    /// digest and the last four characters are stored.
    #[schema(max_length = 40)]
    id_number: Option<Zeroizing<String>>,
    /// All of the owner's phone numbers, read as in an import. They replace the imported numbers if
    /// the owner is new to the flat or gets another mobile number, and are otherwise ignored. A
    /// number that the owner registered or staff entered always stays.
    phone: Option<Zeroizing<String>>,
    /// The name of a minor's guardian.
    #[schema(max_length = 60)]
    guardian: Option<Zeroizing<String>>,
}

/// A flat as it was saved.
#[response]
struct StoredFlat {
    #[serde(flatten)]
    flat: RollUnit,
    /// JSON pointers to the phone and ID numbers that could not be read, and were left out. Missing
    /// if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false, example = json!(["/owners/0/phone"]))]
    unreadable: Vec<String>,
}

impl From<FlatContent> for SyncedFlat {
    fn from(content: FlatContent) -> Self {
        Self {
            unit: GivenUnit {
                purpose: content.purpose,
                area: content.area_centi_m2,
                area_basis: content.area_basis,
            },
            confirmed: content.confirm.into_iter().map(Into::into).collect(),
            owners: content.owners.map(convert_all),
        }
    }
}

/// Returns the flat's id, which is its ETag, and keeps it current until the transaction ends. A
/// request without conditions needs neither.
fn lock_if_conditional(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    path: &FlatPath,
    conditions: &Conditions,
) -> yepiao_flows::Result<Option<UnitId>> {
    if conditions.is_empty() {
        return Ok(None);
    }
    lock_flat(ctx, access.community(), &path.to_address())
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "units", {
        show_flat: Access::community(Permission::SeeUnits).read_only().open_to(Scope::Roll),
        put_flat: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
        delete_flat: Access::community(Permission::ImportRoll).open_to(Scope::Roll),
    });
}

/// Get a flat by its address.
///
/// The address survives a sale and an import. You can spell it in any usual way, so `3号楼` and `3`
/// are the same building. The response's `link` has the roll's spelling, and its names are masked.
#[route(GET, "/api/v1/communities/{community}/roll/flats/{building}/{stair}/{room}")]
#[responds(200, "The flat", RollUnit, headers("ETag"))]
fn show_flat(call: StaffCall, path: PathParams<FlatPath>) -> PendingAnswer {
    let conditions = call.conditions();
    call.query(move |ctx, access| {
        let flat = sync::get(ctx, access, &path.to_address())?;
        let id = flat.id.clone();
        conditions.check_read(Some(id.as_str()))?;

        Ok(reply::with_version(reply::json(200, &RollUnit::from(flat))?, id))
    })
}

/// Create or update a flat and its owners.
///
/// Repeating the request changes nothing. A change works like a correction: it creates a version of
/// the roll, and an announced poll accepts a new owner only after a second person's approval. The
/// roll must exist already (`no_roll`).
///
/// A new value that an import would hold for review gives 422, with the import's code in `errors`.
/// A missing ID number is accepted.
///
/// A new flat gets 409 `flat_similar` if the roll lists its number with a stairwell or phase that
/// only one of the two addresses has. The error names the listed flat.
///
/// You get 409 `flat_outdated` if the request repeats what the flat had before a confirmed
/// registration or, with an API token, before a change by staff. A token that is limited to `roll`
/// cannot change any flat during a poll (`roll_in_use`), or a committee member's flat
/// (`member_flat`).
#[route(PUT, "/api/v1/communities/{community}/roll/flats/{building}/{stair}/{room}")]
#[optional_header("If-Match", "The flat's ETag, or `*` for a flat that must exist")]
#[optional_header("If-None-Match", "`*` for a flat that must be new")]
#[responds(200, "The flat", StoredFlat, headers("ETag"))]
#[responds(201, "A new flat", StoredFlat, headers("Location", "ETag"))]
async fn put_flat(call: StaffCall, path: PathParams<FlatPath>, body: Body<FlatContent>) -> Answer {
    let conditions = call.conditions();

    // Most requests are refused or change nothing, so they need not wait for the writer. Only the
    // writer can check a condition or find a stored reply.
    if conditions.is_empty() && call.header("idempotency-key").is_none() {
        let address = path.to_address();
        let body = body.clone();
        let unchanged = call.query_value(move |ctx, access| {
            let given = SyncedFlat::from(body.read()?);
            let is_change = sync::check_put(ctx, access, &address, &given)?;
            (!is_change).then(|| save_flat(ctx, access, &address, &given)).transpose()
        });
        if let Some(answer) = unchanged.await? {
            return Ok(reply::send(answer));
        }
    }

    call.write(body.raw_bytes(), move |ctx, access| {
        let current = lock_if_conditional(ctx, access, &path, &conditions)?;
        conditions.check_write(current.as_ref().map(UnitId::as_str))?;

        save_flat(ctx, access, &path.to_address(), &body.read()?.into())
    })
    .await
}

fn save_flat(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
    given: &SyncedFlat,
) -> Result<Reply> {
    let (status, flat) = match sync::put(ctx, access, address, given)? {
        SavedFlat::Existing(flat) => (200, flat),
        SavedFlat::Created(flat) => (201, flat),
    };

    let id = flat.id.clone();
    let stored = StoredFlat { flat: flat.into(), unreadable: given.list_unreadable() };
    let saved = reply::with_version(reply::json(status, &stored)?, id);
    Ok(if status == 201 { reply::with_header(saved, "Location", stored.flat.link) } else { saved })
}

/// Remove a flat from the roll.
///
/// Repeating the request changes nothing, but an address that was never on the roll gives 404. You
/// get 409 `flat_outdated` if an owner registered for the flat or, with an API token, if staff
/// entered its owner, area or use. A token that is limited to `roll` may also get `roll_in_use` or
/// `member_flat`.
#[route(DELETE, "/api/v1/communities/{community}/roll/flats/{building}/{stair}/{room}")]
#[optional_header("If-Match", "The flat's ETag")]
#[responds(204, "Removed")]
fn delete_flat(call: StaffCall, path: PathParams<FlatPath>) -> PendingAnswer {
    let conditions = call.conditions();
    call.write(NO_BODY, move |ctx, access| {
        // A missing flat gives 404 or 204, whatever the conditions (RFC 9110, 13.1.1 and 13.2.1).
        if let Some(current) = lock_if_conditional(ctx, access, &path, &conditions)? {
            conditions.check_write(Some(current.as_str()))?;
        }

        sync::delete(ctx, access, &path.to_address())?;
        Ok(reply::no_content())
    })
}

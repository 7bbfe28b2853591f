//! Communities (小区).

use yepiao_assembly::unsupported_place::UnsupportedPlace;
use yepiao_flows::accounts::access::{Caller, OfficeAccess};
use yepiao_flows::accounts::communities;
use yepiao_flows::accounts::communities::CommunitySearch;
use yepiao_flows::upkeep::rehearsals;
use yepiao_server::http::body::deserialize_nullable;
use yepiao_server::prelude::*;
use yepiao_store::accounts::community;

/// Query parameters for listing communities.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
struct CommunitiesQuery {
    /// Search text for the community's name or address.
    #[param(max_length = 100)]
    q: Option<String>,
    /// Returns only the communities of the subdistrict office with this id.
    #[param(max_length = 100)]
    office: Option<OfficeId>,
}

/// A community's data.
#[convert(into = communities::CommunityInput)]
#[request(as = CommunityInput)]
pub(crate) struct CommunityBody {
    /// The name by which the community is commonly known.
    #[schema(min_length = 1, max_length = 60, example = "湖光小区")]
    name: String,
    #[schema(min_length = 1, max_length = 200)]
    address: String,
    /// The local rule set. `GET /api/v1/public/places` lists them, with what each place allows.
    /// Changing it also changes the rules of the community's drafts.
    #[schema(example = "jilin-changchun")]
    rules: String,
    /// IANA name of the time zone. If omitted, the current value is kept, which is `Asia/Shanghai`
    /// for a new community.
    time_zone: Option<String>,
    /// The day on which the preparatory group 筹备组 was formed; `null` if unknown. If omitted, the
    /// value is not changed.
    #[serde(default, deserialize_with = "deserialize_nullable")]
    #[schema(value_type = Option<String>, format = Date)]
    group_formed_on: Option<Option<String>>,
    /// The community's place, if Yepiao has no rule set for it. `rules` must then be `national`, and
    /// new polls fail with `place_unsupported`. A new community takes it from `address` by default.
    /// Omit it to keep the current value, or send `null` to clear it.
    #[serde(default, deserialize_with = "deserialize_nullable")]
    #[schema(value_type = Option<UnsupportedPlace>)]
    unsupported_place: Option<Option<UnsupportedPlace>>,
    /// Send `true` once somebody has read what the place allows. This ends the `check_place` task.
    #[serde(default)]
    #[maps_to(is_place_checked)]
    place_checked: bool,
}

/// A community.
#[response]
pub(crate) struct Community {
    id: String,
    name: String,
    address: String,
    /// The local rule set.
    rules: String,
    /// The community's place, if Yepiao had no rule set for it when it was chosen. If it has one
    /// now, change `rules` to it.
    #[schema(value_type = Option<String>)]
    unsupported_place: Option<UnsupportedPlace>,
    /// IANA name of the time zone.
    time_zone: String,
    created_at: Rfc3339,
    /// The day on which the preparatory group was formed.
    #[schema(format = Date)]
    group_formed_on: Option<String>,
    /// For a rehearsal: the id of the real community. Missing otherwise.
    rehearsal_of: Option<String>,
    /// When the rehearsal will be deleted.
    wipe_at: Option<Rfc3339>,
    /// The id of its subdistrict office.
    office: Option<String>,
}

impl From<community::Community> for Community {
    fn from(row: community::Community) -> Self {
        Self {
            created_at: to_rfc3339(row.created_at),
            id: row.id.into(),
            name: row.name,
            address: row.address,
            rules: row.rules,
            unsupported_place: row.unsupported_place,
            time_zone: row.time_zone,
            group_formed_on: row.group_formed_on.map(|day| day.to_string()),
            rehearsal_of: row.rehearsal_of.map(String::from),
            wipe_at: row.wipe_at.map(to_rfc3339),
            office: row.office_id.map(String::from),
        }
    }
}

fn community_reply(status: u16, row: community::Community) -> Result<Reply> {
    let version = row.version;
    Ok(reply::with_version(reply::json(status, &Community::from(row))?, version))
}

fn created_reply(row: community::Community) -> Result<Reply> {
    let location = format!("/api/v1/communities/{}", row.id);
    Ok(reply::with_header(community_reply(201, row)?, "Location", location))
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "communities", {
        list_communities: Access::account().read_only(),
        create_community: Access::operator(),
        show_community: Access::community(Permission::See).read_only(),
        update_community: Access::community(Permission::Change),
        begin_rehearsal: Access::community(Permission::Conduct),
        end_rehearsal: Access::community(Permission::Conduct),
        create_in_office: Access::office(),
    });
}

/// List communities.
///
/// Returns the communities in which the caller has a role, and those of the caller's offices.
/// Operators get all communities.
#[route(GET, "/api/v1/communities")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", Page<Community>)]
fn list_communities(
    call: StaffCall<Caller>,
    query: QueryParams<CommunitiesQuery>,
) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let (limit, [after]) = query.page().parse()?;

        let search = CommunitySearch {
            words: query.q.as_deref(),
            office: query.office.as_ref(),
            community: None,
        };
        let rows = communities::page(ctx, caller, &search, &after, limit)?;
        reply::json(200, &Page::new(rows, limit, |row| [row.id.to_string()], Community::from))
    })
}

/// Create a community.
///
/// Only operators may do this.
#[route(POST, "/api/v1/communities")]
#[operation_id = "found"]
#[responds(201, "Created", Community, headers("Location", "ETag"))]
fn create_community(call: StaffCall<Caller>, body: Body<CommunityBody>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, caller| {
        created_reply(communities::create(ctx, caller, body.read()?.into())?)
    })
}

/// Create a community that belongs to a subdistrict office.
///
/// Operators, the office's staff and those of its district may do this.
#[route(POST, "/api/v1/offices/{office}/communities")]
#[responds(201, "Created", Community, headers("Location", "ETag"))]
fn create_in_office(call: StaffCall<OfficeAccess>, body: Body<CommunityBody>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        created_reply(communities::create_in_office(ctx, access, body.read()?.into())?)
    })
}

/// Get a community.
#[route(GET, "/api/v1/communities/{community}")]
#[operation_id = "show"]
#[responds(200, "The community", Community, headers("ETag"))]
fn show_community(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| community_reply(200, communities::get(ctx, access)?))
}

/// Change a community's data.
///
/// Only operators, the chair, and the staff of its subdistrict office or district may do this.
#[route(PUT, "/api/v1/communities/{community}")]
#[operation_id = "change"]
#[header("If-Match", "The latest ETag")]
#[responds(200, "Changed", Community, headers("ETag"))]
fn update_community(call: StaffCall, body: Body<CommunityBody>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        community_reply(200, communities::update(ctx, access, version?, body.read()?.into())?)
    })
}

/// Begin a rehearsal (彩排).
///
/// Creates a separate community with the same flats, the same staff and fictional owners. Legal
/// waiting periods do not apply in it, and it is deleted after a week. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/rehearsal")]
#[operation_id = "rehearse"]
#[responds(201, "Created", Community, headers("Location", "ETag"))]
fn begin_rehearsal(call: StaffCall) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| created_reply(rehearsals::begin(ctx, access)?))
}

/// End a rehearsal.
///
/// Deletes the community in the URL with all its data. That community must be a rehearsal. Only its
/// chair may do this.
#[route(DELETE, "/api/v1/communities/{community}/rehearsal")]
#[responds(204, "Deleted")]
fn end_rehearsal(call: StaffCall) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        rehearsals::end(ctx, access)?;
        Ok(reply::no_content())
    })
}

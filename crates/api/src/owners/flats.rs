//! The addresses on a community's roll, for the field in which an owner picks their flat.

use yepiao_flows::owners::rolls::flats;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;

#[query_params]
#[serde(deny_unknown_fields)]
struct FlatsQuery {
    /// A value from `buildings`, spelled exactly the same. Use an empty string for units that have
    /// no building on the roll.
    building: Option<String>,
}

/// Addresses on the newest roll, without any information about the owners.
#[response(as = EstateFlats)]
struct CommunityFlats {
    /// The building names. Empty if there is no roll.
    buildings: Vec<String>,
    /// The first 2,000 units of the requested building.
    flats: Vec<Address>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_flats: Public,
    });
}

/// List a community's buildings and the units in one building.
#[route(GET, "/api/v1/public/communities/{community}/flats")]
#[responds(200, "The addresses", CommunityFlats)]
fn list_flats(
    call: Call,
    path: PathParams<CommunityPath>,
    query: QueryParams<FlatsQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let buildings = flats::list_buildings(ctx, &path.community)?;
        let flats = match query.building.as_ref().filter(|building| buildings.contains(building)) {
            Some(building) => convert_all(flats::list_flats(ctx, &path.community, building)?),
            None => Vec::new(),
        };
        Ok(reply::with_no_cache(reply::json(200, &CommunityFlats { buildings, flats })?))
    })
}

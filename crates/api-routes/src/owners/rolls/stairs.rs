//! The stairs of the roll, from which staff choose the extent of a poll.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::{Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes};
use yepiao_assembly::extent::FEW_VOTERS;
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::owners::rolls::stairs::{self, Stair};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, list_stairs);
}

/// The units of one stair that give a vote.
#[derive(Serialize, ToSchema)]
struct RollStair {
    building: String,
    /// Empty for the units of a building that belong to no stair.
    stair: String,
    area_centi_m2: u64,
    /// The numbers of their voters. Count each number once to get the voters of several stairs.
    voters: Vec<u32>,
}

/// All stairs.
#[derive(Serialize, ToSchema)]
struct RollStairs {
    items: Vec<RollStair>,
    /// An extent with fewer voters than this gets a warning, because its totals can show choices.
    few_voters: u64,
}

/// List the stairs of the newest version of the roll, with their voters and area.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/roll/stairs",
    tag = "units",
    operation_id = "roll_stairs",
    params(CommunityPath),
    responses((
        status = 200,
        description = "By building and stair; none if there is no roll",
        body = RollStairs
    ))
)]
fn list_stairs(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::SeeRoll)?;
        let to_view = |Stair { building, name, area, voters }| RollStair {
            building,
            stair: name,
            area_centi_m2: area,
            voters: voters.into_iter().collect(),
        };
        let items = stairs::list(ctx, &access)?.into_iter().map(to_view).collect();
        reply::json(200, &RollStairs { items, few_voters: FEW_VOTERS })
    })
}

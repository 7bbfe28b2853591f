//! The stairwells on the roll, from which staff choose the scope of a poll.

use yepiao_flows::owners::rolls::stairs::{self, Stair};
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "units", {
        list_stairs: Access::community(Permission::SeeRoll).read_only(),
    });
}

/// A summary of the units with voting rights in one stairwell.
#[response]
struct RollStair {
    building: String,
    /// The stairwell's name. Empty for units that are not in a stairwell.
    stair: String,
    area_centi_m2: u64,
    /// The voter numbers for these units. Remove duplicates when you combine several stairwells.
    voters: Vec<u32>,
}

/// All stairwells.
#[response]
struct RollStairs {
    items: Vec<RollStair>,
}

/// List the stairwells of the newest version of the roll, with their voters and area.
#[route(GET, "/api/v1/communities/{community}/roll/stairs")]
#[operation_id = "roll_stairs"]
#[responds(200, "By building and stairwell; none if there is no roll", RollStairs)]
fn list_stairs(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let to_view = |Stair { building, name, area, voters }| RollStair {
            building,
            stair: name,
            area_centi_m2: area,
            voters: voters.into_iter().collect(),
        };
        let items = stairs::list(ctx, access)?.into_iter().map(to_view).collect();
        reply::json(200, &RollStairs { items })
    })
}

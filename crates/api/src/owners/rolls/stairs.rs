//! The stairwells on the roll, from which staff choose the scope of a poll.

use yepiao_flows::owners::rolls::stairs::{self, Stair};
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "units", {
        list_stairs: Access::community(Permission::SeeRoll).read_only(),
    });
}

/// A summary of the units with voting rights in one stairwell.
#[convert(from = Stair)]
#[response]
struct RollStair {
    building: String,
    /// The stairwell's name. Empty for units that are not in a stairwell.
    #[maps_to(name)]
    stair: String,
    #[maps_to(area)]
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
        let items = stairs::list(ctx, access)?.into_iter().map(RollStair::from).collect();
        reply::json(200, &RollStairs { items })
    })
}

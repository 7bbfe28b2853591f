//! The voters in a version of the roll.

use yepiao_assembly::search::Search;
use yepiao_flows::owners::rolls::voters::{VoterPager, VoterSummary};
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::rolls::RollVoter;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, pad_for_sorting, send_list};
use crate::owners::rolls::versions::VersionPath;

/// The number of units that count towards a voter's weight.
fn counted_unit_count(voter: &VoterSummary) -> usize {
    voter.masked.units.iter().filter(|unit| unit.counts).count()
}

impl ListRow for VoterSummary {
    const NAME: &'static str = "voters";
    const TITLE: Text = ["表决权人", "Voters"];
    const STATES: &'static [(&'static str, Text)] =
        &[("several", ["几套房", "Several units"]), ("one", ["一套房", "One unit"])];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("number"),
        Order::Desc("largest", |voter| pad_for_sorting(voter.masked.area)),
        Order::Desc("most_units", |voter| pad_for_sorting(counted_unit_count(voter))),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["序号", "Number"], |voter| Cell::Number(voter.masked.number.into())),
        Column(["业主", "Owner"], |voter| Cell::text(&voter.masked.name)),
        Column(["面积（㎡）", "Area (m²)"], |voter| Cell::Area(voter.masked.area)),
        Column(["房屋", "Units"], |voter| {
            let units: Vec<String> =
                voter.masked.units.iter().map(|unit| unit.address.to_string()).collect();
            Cell::Text(units.join("、"))
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.masked.number.to_string()]
    }

    fn state(&self) -> &str {
        if counted_unit_count(self) > 1 { "several" } else { "one" }
    }

    fn matches(&self, search: &Search) -> bool {
        let masked = &self.masked;
        masked.units.iter().any(|unit| search.is_unit(&unit.address))
            || masked.name.split('、').any(|name| search.is_name(name))
            || search.is_number(&masked.number.to_string())
    }

    fn names(&self, _: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(self.owners.clone())
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "rolls", {
        list_voters: Access::community(Permission::SeeRoll).read_only(),
    });
}

/// List the voters of a roll version, masked as on the public roll.
#[route(GET, "/api/v1/communities/{community}/roll/versions/{version}/voters")]
#[operation_id = "voters"]
#[responds(200, "A page, ordered by number", ListPage<RollVoter>)]
fn list_voters(
    call: StaffCall,
    path: PathParams<VersionPath>,
    query: QueryParams<ListQuery<VoterSummary>>,
) -> PendingAnswer {
    send_list(
        call,
        query.into_inner(),
        |voter| RollVoter::from(voter.masked),
        move |ctx, access, list| {
            let voters = VoterPager::load(ctx, access, &path.version, list.is_name_search())?;
            let total = i64::try_from(voters.count()).ok();
            list.read_with_total(ctx, access, total, |_, _, [after], limit| {
                let after: u32 = parse_cursor_key(&after, 0)?;
                Ok(voters.page(after, usize::try_from(limit).unwrap_or_default()))
            })
        },
    )
}

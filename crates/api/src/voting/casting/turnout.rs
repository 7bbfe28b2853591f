//! Turnout by number of people and by area. Choices are never shown.

use yepiao_assembly::search::Search;
use yepiao_flows::accounts::staff;
use yepiao_flows::voting::balloting::casting::estimate::{self, Coverage};
use yepiao_flows::voting::balloting::casting::turnout::{self, Turnout};
use yepiao_flows::voting::convening::{log, polls};
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::PeopleAndArea;
use yepiao_server::views::estimate::TurnoutEstimate;

use crate::list::{Column, ListRow, Order, accepts_workbook, send_workbook};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        show_turnout: Public,
        count_by_stair: Access::poll(Permission::SeeTurnout).read_only(),
        count_by_day: Access::poll(Permission::SeeTurnout).read_only(),
    });
}

/// The turnout, together with the total number and area of all eligible voters.
#[convert(from = Turnout)]
#[response(as = Turnout)]
struct TurnoutView {
    took_part: PeopleAndArea,
    entitled: PeopleAndArea,
}

/// Turnout of a whole poll.
#[response]
struct PollTurnout {
    /// The turnout so far. It is missing during voting if the rule set requires it to be hidden.
    turnout: Option<TurnoutView>,
    /// Whether the area in `took_part` is rounded down to a multiple of 5% of the roll. It is until
    /// the last ballot has been logged, because each increase would identify a flat.
    area_is_rounded: bool,
    /// Whether two thirds of the voters and of the area have taken part, judging by the exact
    /// figures. It is missing whenever `turnout` is.
    quorum_reached: Option<bool>,
    /// Present while ballot boxes may hold votes that `turnout` lacks. It is `unknown` if they could
    /// be so many that `turnout` says little, and otherwise `partial`.
    coverage: Option<Coverage>,
}

/// The turnout of one stairwell (单元).
#[response(as = OfStair)]
struct StairTurnout {
    building: String,
    stair: String,
    turnout: TurnoutView,
    /// The number of voters whose valid slip or paper ballot was delivered (已送达).
    handed_over: u64,
    /// The names of the canvassers assigned to this building.
    canvassers: Vec<String>,
    /// The recorded voters plus those ticked at a ballot box. Present if the poll has an `estimate`.
    estimated: Option<PeopleAndArea>,
}

impl StairTurnout {
    fn with_boxes(&self) -> &PeopleAndArea {
        self.estimated.as_ref().unwrap_or(&self.turnout.took_part)
    }
}

fn count_to_cell(count: u64) -> Cell {
    Cell::from_option(i64::try_from(count).ok(), Cell::Number)
}

impl ListRow for StairTurnout {
    const NAME: &'static str = "turnout";
    const TITLE: Text = ["投票情况", "Turnout"];
    const ORDERS: &'static [Order<Self>] = &[Order::Natural("address")];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["楼栋", "Building"], |row| Cell::text(&row.building)),
        Column(["单元", "Stairwell"], |row| Cell::text(&row.stair)),
        Column(["三长", "Canvassers"], |row| Cell::Text(row.canvassers.join("、"))),
        Column(["应投人数", "Voters"], |row| count_to_cell(row.turnout.entitled.people)),
        Column(["已投人数", "Voted"], |row| count_to_cell(row.turnout.took_part.people)),
        Column(["应投面积", "Eligible area"], |row| Cell::Area(row.turnout.entitled.area)),
        Column(["已投面积", "Area that has voted"], |row| {
            Cell::Area(row.turnout.took_part.area)
        }),
        // It includes paper ballots, but people's formulas refer to the released heading.
        Column(["通知单已送达", "Slips delivered"], |row| count_to_cell(row.handed_over)),
        Column(["已投和已投箱人数", "Voted or seen at a box"], |row| {
            count_to_cell(row.with_boxes().people)
        }),
        Column(["已投和已投箱面积", "Area including the boxes"], |row| {
            Cell::Area(row.with_boxes().area)
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.building.clone(), self.stair.clone()]
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_in(&self.building)
    }
}

/// Turnout of all stairwells that the caller may see.
#[response(as = Stairs)]
struct TurnoutByStair {
    stairs: Vec<StairTurnout>,
    estimate: Option<TurnoutEstimate>,
}

/// The cumulative turnout at the end of a day.
#[response]
struct TurnoutDay {
    /// The date in the community's time zone.
    #[schema(format = Date)]
    day: String,
    took_part: PeopleAndArea,
    /// `took_part` plus the ticks entered by then. Present while ballot boxes may hold votes.
    estimated: Option<PeopleAndArea>,
}

/// The turnout by day.
#[response]
struct TurnoutDays {
    /// One entry per day, from the opening until today or the end of voting. The last entry is the
    /// total turnout.
    days: Vec<TurnoutDay>,
    entitled: PeopleAndArea,
}

/// Get a poll's turnout by number of people and by area.
#[route(GET, "/api/v1/public/polls/{poll}/turnout")]
#[operation_id = "public"]
#[responds(200, "The turnout so far", PollTurnout)]
async fn show_turnout(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    let poll = call.casting_poll(&path.poll).await?;
    call.query_anonymous(move |ctx| {
        let has_voting_ended = log::head(ctx, poll.poll_id())?.leaves_public;
        let turnout = turnout::public_turnout(ctx, &poll, has_voting_ended)?;
        let coverage = match turnout.filter(|_| !has_voting_ended) {
            Some(recorded) => {
                let stored = polls::load_as_system(ctx, poll.poll_id())?;
                estimate::judge_recorded(ctx, &stored, recorded)?
            }
            None => None,
        };

        let shown =
            if has_voting_ended { turnout } else { turnout.map(Turnout::with_rounded_area) };
        let view = PollTurnout {
            turnout: shown.map(TurnoutView::from),
            area_is_rounded: !has_voting_ended,
            quorum_reached: turnout.map(Turnout::has_quorum),
            coverage,
        };
        Ok(reply::with_one_minute_cache(reply::json(200, &view)?))
    })
    .await
}

/// Get turnout and delivered slips by building and stairwell.
///
/// Canvassers get only their assigned buildings. Like the list endpoints, it returns `.xlsx` if the
/// `Accept` header asks for it.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/turnout")]
#[operation_id = "by_stair"]
#[responds(200, "The turnout so far", TurnoutByStair)]
async fn count_by_stair(call: StaffCall, path: PathParams<PollPath>) -> Answer {
    let view = call.query_value(move |ctx, access| {
        let (stairs, estimate) = turnout::by_stair(ctx, access, &path.poll)?;
        let canvassers_by_building = staff::canvassers_by_building(ctx, access)?;

        let stairs = stairs.into_iter().map(|(stairwell, counts)| {
            let (building, stair) = stairwell;
            StairTurnout {
                canvassers: canvassers_by_building.get(&building).cloned().unwrap_or_default(),
                building,
                stair,
                turnout: counts.turnout.into(),
                handed_over: counts.delivered_count,
                estimated: counts.estimated.map(PeopleAndArea::from),
            }
        });
        let stairs = stairs.collect();
        Ok(TurnoutByStair { stairs, estimate: estimate.map(TurnoutEstimate::from) })
    });
    let view = view.await?;

    if accepts_workbook(&call) {
        send_workbook(&call, view.stairs, 0).await
    } else {
        call.to_response(reply::json(200, &view))
    }
}

/// Get the turnout by day.
///
/// Paper ballots are included; voided ballots are not. Canvassers get only their assigned
/// buildings.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/turnout/days")]
#[responds(200, "The turnout so far", TurnoutDays)]
fn count_by_day(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let daily = turnout::daily_turnout(ctx, access, &path.poll)?;

        let days = daily.days.into_iter().map(|one| TurnoutDay {
            day: one.day.to_string(),
            took_part: one.took_part.into(),
            estimated: one.estimated.map(PeopleAndArea::from),
        });
        let view = TurnoutDays { days: days.collect(), entitled: daily.entitled.into() };
        reply::json(200, &view)
    })
}

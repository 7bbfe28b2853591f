//! Turnout by number of people and by area. Choices are never shown.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::render::workbook::Cell;
use yepiao_api::views::PeopleAndArea;
use yepiao_api::{
    Answer, Call, PathParams, PendingAnswer, PollPath, PublicPollPath, Router, add_routes,
};
use yepiao_assembly::search::Search;
use yepiao_election::language::Text;
use yepiao_flows::Permission;
use yepiao_flows::accounts::{access, staff};
use yepiao_flows::voting::casting::turnout::{self, Turnout};
use yepiao_flows::voting::log;

use crate::list::{Column, ListRow, Order, accepts_workbook, send_workbook};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, show_turnout, count_by_stair, count_by_day);
}

/// The turnout, together with the total number and area of all eligible voters.
#[derive(Serialize, ToSchema)]
#[schema(as = Turnout)]
struct TurnoutView {
    took_part: PeopleAndArea,
    entitled: PeopleAndArea,
}

impl From<Turnout> for TurnoutView {
    fn from(turnout: Turnout) -> Self {
        Self { took_part: turnout.took_part.into(), entitled: turnout.entitled.into() }
    }
}

/// Turnout of a whole poll.
#[derive(Serialize, ToSchema)]
#[schema(as = OfAll)]
struct PollTurnout {
    /// The turnout so far. It is missing during voting if the rule set requires it to be hidden.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    turnout: Option<TurnoutView>,
}

/// The turnout of one stairwell (单元).
#[derive(Serialize, ToSchema)]
#[schema(as = OfStair)]
struct StairTurnout {
    building: String,
    stair: String,
    turnout: TurnoutView,
    /// The number of voters whose valid slip was delivered (已送达).
    handed_over: u64,
    /// The names of the canvassers assigned to this building.
    canvassers: Vec<String>,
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
        Column(["通知单已送达", "Slips delivered"], |row| count_to_cell(row.handed_over)),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.building.clone(), self.stair.clone()]
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_in(&self.building)
    }
}

/// Turnout of all stairwells that the caller may see.
#[derive(Serialize, ToSchema)]
#[schema(as = Stairs)]
struct TurnoutByStair {
    stairs: Vec<StairTurnout>,
}

/// The cumulative turnout at the end of a day.
#[derive(Serialize, ToSchema)]
struct TurnoutDay {
    /// The date in the community's time zone.
    #[schema(format = Date)]
    day: String,
    took_part: PeopleAndArea,
}

/// The turnout by day.
#[derive(Serialize, ToSchema)]
struct TurnoutDays {
    /// One entry per day, from the opening until today or the end of voting. The last entry is the
    /// total turnout.
    days: Vec<TurnoutDay>,
    entitled: PeopleAndArea,
}

/// Get a poll's turnout by number of people and by area.
#[utoipa::path(
    get,
    path = "/api/v1/public/polls/{poll}/turnout",
    tag = "voting",
    operation_id = "public",
    security(()),
    params(PublicPollPath),
    responses((status = 200, description = "The turnout so far", body = PollTurnout))
)]
async fn show_turnout(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    let poll = call.casting_poll(&path.poll).await?;
    call.query_anonymous(move |ctx| {
        let has_voting_ended = log::head(ctx, poll.poll_id())?.leaves_public;
        let turnout = turnout::public_turnout(ctx, &poll, has_voting_ended)?.map(TurnoutView::from);
        Ok(reply::with_one_minute_cache(reply::json(200, &PollTurnout { turnout })?))
    })
    .await
}

/// Get turnout and delivered slips by building and stairwell.
///
/// Canvassers get only their assigned buildings. Like the list endpoints, it returns `.xlsx` if the
/// `Accept` header asks for it.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/turnout",
    tag = "voting",
    operation_id = "by_stair",
    params(PollPath),
    responses((status = 200, description = "The turnout so far", body = TurnoutByStair))
)]
async fn count_by_stair(call: Call, path: PathParams<PollPath>) -> Answer {
    let stairs = call.query_signed_in_value(move |ctx, caller| {
        let access = access::authorize_poll(
            ctx,
            caller,
            &path.community,
            &path.poll,
            Permission::SeeTurnout,
        )?;
        let stairs = turnout::by_stair(ctx, &access, &path.poll)?.into_iter();
        let canvassers_by_building = staff::canvassers_by_building(ctx, &access)?;

        let stairs = stairs.map(|((building, stair), counts)| {
            let turnout::StairTurnout { turnout, delivered_count: handed_over } = counts;
            let canvassers = canvassers_by_building.get(&building).cloned().unwrap_or_default();
            StairTurnout { building, stair, turnout: turnout.into(), handed_over, canvassers }
        });
        Ok(stairs.collect())
    });
    let stairs = stairs.await?;

    if accepts_workbook(&call) {
        send_workbook(&call, stairs, 0).await
    } else {
        call.to_response(reply::json(200, &TurnoutByStair { stairs }))
    }
}

/// Get the turnout by day.
///
/// Paper ballots are included; voided ballots are not. Canvassers get only their assigned
/// buildings.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/turnout/days",
    tag = "voting",
    params(PollPath),
    responses((status = 200, description = "The turnout so far", body = TurnoutDays))
)]
fn count_by_day(call: Call, path: PathParams<PollPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize_poll(
            ctx,
            caller,
            &path.community,
            &path.poll,
            Permission::SeeTurnout,
        )?;
        let turnout::DailyTurnout { took_part, entitled } =
            turnout::daily_turnout(ctx, &access, &path.poll)?;

        let days = took_part
            .into_iter()
            .map(|(day, weight)| TurnoutDay { day: day.to_string(), took_part: weight.into() });
        reply::json(200, &TurnoutDays { days: days.collect(), entitled: entitled.into() })
    })
}

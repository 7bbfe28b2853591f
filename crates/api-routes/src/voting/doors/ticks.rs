//! The ticks from the lists at the ballot boxes (票箱打勾名单).

use std::collections::HashMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::render::print;
use yepiao_api::render::print::frame::Frame;
use yepiao_api::{
    Access, Body, PathParams, PendingAnswer, PollPath, Rfc3339, Router, StaffCall, add_routes,
    to_rfc3339,
};
use yepiao_flows::Permission;
use yepiao_flows::voting::casting::estimate;
use yepiao_flows::voting::doors::flats::{self, Flat, Stairwell};
use yepiao_flows::voting::doors::ticks::{self, TickEntry, TickStage};
use yepiao_flows::voting::polls;
use yepiao_store::Timestamp;

use crate::voting::doors::views::FlatView;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
        list_ticks: Access::poll(Permission::SeeTurnout),
        enter_ticks: Access::poll(Permission::DeliverSlips),
        print_tick_list: Access::poll(Permission::SeeTurnout),
        list_unmatched_ticks: Access::poll(Permission::EmptyBoxes),
    });
}

/// The ticks of all stairwells that the caller may see.
#[derive(Serialize, ToSchema)]
struct TickList {
    /// Ticks can be changed only at the stage `entering`.
    stage: TickStage,
    stairs: Vec<StairTicks>,
}

/// The ticks of one stairwell.
#[derive(Serialize, ToSchema)]
struct StairTicks {
    building: String,
    stair: String,
    /// When its ticks were last entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    entered_at: Option<Rfc3339>,
    /// Whether the estimate is incomplete until its ticks are entered.
    is_awaited: bool,
    flats: Vec<FlatView>,
    /// The numbers of the ticked voters.
    ticked: Vec<i64>,
    /// The ticked voters who cannot be unticked, because voting has ended since.
    locked: Vec<i64>,
}

/// Changes to one stairwell's ticks. Voters who are not named keep their state.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewTicks {
    building: String,
    stair: String,
    /// The numbers of the voters to tick.
    #[serde(default)]
    tick: Vec<i64>,
    /// The numbers of the voters who were ticked by mistake.
    #[serde(default)]
    untick: Vec<i64>,
}

/// The ticked voters for whom no envelope has been recorded.
#[derive(Serialize, ToSchema)]
struct UnmatchedTicks {
    /// The list is complete at the stage `boxes_emptied`.
    stage: TickStage,
    /// One flat for each voter.
    flats: Vec<FlatView>,
}

/// List the flats that were ticked at a ballot box, by stairwell.
///
/// An owner of several flats is listed under each. Canvassers get only their assigned buildings.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/ticks",
    tag = "voting",
    params(PollPath),
    responses((status = 200, description = "All stairwells", body = TickList))
)]
fn list_ticks(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;
        let flats = flats::list_visible(ctx, access, &poll)?;
        let tick_times = ticks::load(ctx, &path.poll)?;
        let awaited = estimate::find(ctx, &poll)?.map_or_default(|found| found.awaited);
        let entry_times: HashMap<Stairwell, Timestamp> = ticks::list_entered_stairs(ctx, &poll)?
            .into_iter()
            .map(|row| ((row.building, row.stair), row.last_entered_at))
            .collect();

        let to_view = |flats: &[Flat]| {
            let unit = &flats.first()?.unit;
            let stairwell = (unit.building.clone(), unit.stair.clone());
            let ticked = flats.iter().filter_map(|flat| tick_times.get_key_value(&flat.number));
            let locked = ticked.clone().filter(|(_, at)| ticks::is_locked(&poll, **at));

            Some(StairTicks {
                entered_at: entry_times.get(&stairwell).copied().map(to_rfc3339),
                is_awaited: awaited.contains(&stairwell),
                building: stairwell.0,
                stair: stairwell.1,
                flats: flats.iter().map(FlatView::from).collect(),
                ticked: ticked.map(|(number, _)| *number).collect(),
                locked: locked.map(|(number, _)| *number).collect(),
            })
        };
        let stairs = flats::group_by_stairwell(&flats).filter_map(to_view).collect();
        reply::json(200, &TickList { stage: ticks::find_stage(ctx, &poll)?, stairs })
    })
}

/// Enter one stairwell's ticks from the list at a ballot box.
///
/// Send a stairwell without ticks too, so that the estimate of turnout becomes complete. Ticks can
/// be entered from the start of voting until somebody states how many envelopes a box held. Those
/// entered during voting cannot be removed once it has ended.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/ticks",
    tag = "voting",
    params(PollPath),
    request_body = NewTicks,
    responses((status = 204, description = "Entered"))
)]
fn enter_ticks(call: StaffCall, path: PathParams<PollPath>, body: Body<NewTicks>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;

        let NewTicks { building, stair, tick, untick } = body.read()?;
        let tick = tick.into_iter().collect();
        let untick = untick.into_iter().collect();
        ticks::enter(ctx, access, &poll, TickEntry { building, stair, tick, untick })?;
        Ok(reply::no_content())
    })
}

/// Get the printable list on which whoever minds a ballot box ticks flats (票箱打勾名单).
///
/// It is always blank, and has no names. Canvassers get only their assigned buildings.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/ticks/sheet",
    tag = "voting",
    params(PollPath),
    responses((status = 200, description = "HTML", body = String, content_type = "text/html"))
)]
fn print_tick_list(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query(move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;
        let flats = flats::list_visible(ctx, access, &poll)?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        Ok(reply::page(&print::doors::render_tick_list(&frame, &flats, poll.ballot()).to_html()))
    })
}

/// List the ticked flats for which no envelope has been recorded.
///
/// The result discloses their number. Only tellers and the chair may see the list.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/ticks/unmatched",
    tag = "voting",
    params(PollPath),
    responses((status = 200, description = "The flats", body = UnmatchedTicks))
)]
fn list_unmatched_ticks(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let flats = ticks::list_unmatched_flats(ctx, &poll)?.iter().map(FlatView::from).collect();
        reply::json(200, &UnmatchedTicks { stage: ticks::find_stage(ctx, &poll)?, flats })
    })
}

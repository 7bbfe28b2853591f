//! The ticks from the lists at the ballot boxes (票箱打勾名单).

use yepiao_flows::voting::balloting::doors::flats;
use yepiao_flows::voting::balloting::doors::ticks::{self, TickEntry, TickStage};
use yepiao_server::prelude::*;
use yepiao_server::render::print;
use yepiao_server::render::print::frame::Frame;

use crate::voting::doors::views::FlatView;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        enter_ticks: Access::poll(Permission::DeliverSlips),
        print_tick_list: Access::poll(Permission::SeeTurnout),
        list_unmatched_ticks: Access::poll(Permission::EmptyBoxes),
    });
}

/// Changes to one stairwell's ticks. Voters who are not named keep their state.
#[request]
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
#[response]
struct UnmatchedTicks {
    /// The list is complete at the stage `boxes_emptied`.
    stage: TickStage,
    /// One flat for each voter.
    flats: Vec<FlatView>,
}

/// Enter one stairwell's ticks from the list at a ballot box.
///
/// Ticks can be entered from the start of voting until somebody states how many envelopes a box
/// held. Those entered during voting cannot be removed once it has ended.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/ticks")]
#[responds(204, "Entered")]
fn enter_ticks(call: StaffCall, body: Body<NewTicks>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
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
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/ticks/sheet")]
#[responds(200, "HTML", "text/html")]
fn print_tick_list(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.query_with_poll(move |ctx, access, poll| {
        let flats = flats::list_visible(ctx, access, &poll)?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        Ok(reply::page(&print::doors::render_tick_list(&frame, &flats, poll.ballot()).to_html()))
    })
}

/// List the ticked flats for which no envelope has been recorded.
///
/// The result discloses their number. Only tellers and the chair may see the list.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/ticks/unmatched")]
#[responds(200, "The flats", UnmatchedTicks)]
fn list_unmatched_ticks(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let flats =
            ticks::list_unmatched_flats(ctx, access, &poll)?.iter().map(FlatView::from).collect();
        reply::json(200, &UnmatchedTicks { stage: ticks::find_stage(ctx, &poll)?, flats })
    })
}

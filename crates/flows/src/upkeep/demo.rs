//! The state of the demo's polls, for the guided tour.

use yepiao_election::serial::Serial;
use yepiao_store::voting::{log, voter};

use crate::voting::balloting::opening::slips::{self, SlipLookup};
use crate::voting::convening::prelude::*;

/// The stage of the poll, as the tour shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum TourStage {
    /// Owners can vote.
    Voting,
    /// Voting has ended, and no result is published yet.
    Closed,
    /// The result is published.
    Result,
    /// The poll was cancelled, or does not exist.
    Stopped,
}

pub fn load_stage(ctx: &mut Context<'_>, poll: &PollId) -> Result<TourStage> {
    let poll = match polls::load_as_system(ctx, poll) {
        Err(Error::NotFound) => return Ok(TourStage::Stopped),
        result => result?,
    };
    Ok(match poll.phase() {
        // Check the time too, because the poll stays open for about a second after the demo clock
        // jumps past its end.
        Phase::Open if poll.ends_at().is_some_and(|ends| ctx.now < ends) => TourStage::Voting,
        Phase::Open | Phase::Closed | Phase::Counted => TourStage::Closed,
        Phase::Published | Phase::Final | Phase::Filed => TourStage::Result,
        _ => TourStage::Stopped,
    })
}

/// Whether a slip is valid and its voter has not voted yet, either with the slip or on paper.
pub fn is_slip_unused(ctx: &mut Context<'_>, poll: &PollId, serial: &Serial) -> Result<bool> {
    let Some(SlipLookup::Valid { number, .. }) = slips::find(ctx, poll, serial)? else {
        return Ok(false);
    };
    let Some(credential) = voter::by_number(ctx.conn, poll, number)?.and_then(|voter| voter.point)
    else {
        return Ok(false);
    };
    Ok(log::participation(ctx.conn, poll, &credential)?.is_none())
}

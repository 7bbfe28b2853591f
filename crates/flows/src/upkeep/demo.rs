//! The state of the demo's polls, for the guided tour.

use serde::Serialize;
use yepiao_assembly::course::Phase;
use yepiao_election::serial::Serial;
use yepiao_store::ids::{CommunityId, PollId};
use yepiao_store::owners::claim::{self, Claim, ClaimStatus};
use yepiao_store::voting::nomination::{self, NominationStatus};
use yepiao_store::voting::{log, voter};

use crate::voting::opening::slips::{self, SlipLookup};
use crate::voting::polls;
use crate::{Context, Error, Result};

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

/// The visitor's next step in the tour, from owner registration to publishing the candidates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CandidacyStep {
    Register,
    /// The registration is waiting for staff.
    Approve,
    Nominate,
    Review,
    Publish,
    /// The candidates are published.
    Done,
}

/// The visitor's progress towards becoming a candidate.
pub struct Candidacy {
    pub community: CommunityId,
    pub step: CandidacyStep,
    /// The latest registration. It must be a visitor's, because simulated owners never register.
    pub claim: Option<Claim>,
}

/// Returns `None` if the poll does not exist, was cancelled, or was moved back to before its
/// nominations.
pub fn load_candidacy(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<Candidacy>> {
    let poll = match polls::load_as_system(ctx, poll) {
        Err(Error::NotFound) => return Ok(None),
        result => result?,
    };
    let community = poll.row.community_id.clone();
    let claim = claim::page(ctx.conn, &community, "", i64::MAX)?
        .into_iter()
        .rfind(|claim| matches!(claim.state, ClaimStatus::Open | ClaimStatus::Confirmed));

    let step = match (poll.phase(), &claim) {
        (Phase::Draft | Phase::RollPublished | Phase::Cancelled, _) => return Ok(None),
        (Phase::Nominating, None) => CandidacyStep::Register,
        (Phase::Nominating, Some(claim)) => find_claimant_step(ctx, &poll.row.id, claim)?,
        _ => CandidacyStep::Done,
    };

    Ok(Some(Candidacy { community, step, claim }))
}

fn find_claimant_step(
    ctx: &mut Context<'_>,
    poll: &PollId,
    claim: &Claim,
) -> Result<CandidacyStep> {
    if claim.state == ClaimStatus::Open {
        return Ok(CandidacyStep::Approve);
    }

    let holder = claim::find_holder(ctx.conn, &claim.id)?;
    let nominations = nomination::all(ctx.conn, poll)?;
    let is_nominated = nominations.iter().any(|row| {
        holder.as_ref() == Some(&row.holder) && row.standing != NominationStatus::Withdrawn
    });

    Ok(if !is_nominated {
        CandidacyStep::Nominate
    } else if nominations.iter().any(|row| row.standing == NominationStatus::InReview) {
        CandidacyStep::Review
    } else {
        CandidacyStep::Publish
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

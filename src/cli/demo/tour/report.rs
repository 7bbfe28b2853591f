//! Works out where the visitor is. It reads the database, so that the tour also leads on after a
//! reload, a rejection or a detour through the staff console.

use serde::{Deserialize, Serialize};
use yepiao_assembly::course::Phase;
use yepiao_election::log::leaf::{Entry, Leaf};
use yepiao_election::roll::UnitAddress;
use yepiao_flows::owners::claims;
use yepiao_flows::upkeep::demo::{self, TourStage};
use yepiao_flows::voting::balloting::enrolments::standing::{self, Stage};
use yepiao_flows::voting::convening::{nominations, polls};
use yepiao_flows::{Context, Error, Result, ResultExt as _};
use yepiao_store::ids::{CommunityId, PollId};
use yepiao_store::owners::claim::{self, Claim, ClaimStatus};
use yepiao_store::voting::nomination::{self, Nomination, NominationStatus};
use yepiao_store::voting::{candidate_draw, log, voter};

use super::roll::Owner;
use super::visit::{Election, OwnSlip, RollChoice, State, Turnout};

/// Where the visitor is. At `Registered`, `Nominated`, `Drawing`, `Published` and `Voted`, the
/// simulated people have work to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Position {
    Start,
    ChooseFlat,
    Register,
    Registered,
    /// Her photo is in the queue, and she reviews it as a member.
    Approve,
    Nominate,
    Nominated,
    Review,
    /// A public draw of the candidates' order is waiting for its number.
    Drawing,
    Published,
    Vote,
    Voted,
    Verify,
    /// The election was cancelled, or could not be set up.
    Stopped,
}

/// The body of `GET /api/tour`.
#[derive(Serialize, Deserialize)]
pub(super) struct Report {
    pub(super) position: Position,
    pub(super) election: Option<ElectionReport>,
    pub(super) is_busy: bool,
    /// Whether the roll is the visitor's own, so that other devices can only vote.
    pub(super) is_private: bool,
    /// Whether phones can reach the tour.
    pub(super) is_shared: bool,
    pub(super) can_upload: bool,
    pub(super) failure: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct ElectionReport {
    community: String,
    poll: String,
    /// The owner whom the visitor plays.
    pub(super) visitor: Owner,
    /// The name under which she stands for election, if she does.
    pub(super) nominee: Option<String>,
    /// Her number on the voter list. It is looked up only until she has a slip.
    pub(super) voter: Option<u64>,
    slip: Option<OwnSlip>,
    /// The tracker of her latest ballot, which she may have cast on another device.
    tracker: Option<String>,
    neighbours: Turnout,
}

struct Submissions {
    /// Where her claims alone would put her.
    after_claims: Position,
    /// The visitor's latest confirmed claim.
    registration: Option<Claim>,
    /// The visitor's nominations and forms.
    nominations: Vec<Nomination>,
    rivals: Vec<Nomination>,
}

pub(super) fn locate(
    ctx: &mut Context<'_>,
    state: &State,
) -> Result<(Position, Option<ElectionReport>)> {
    let Some(election) = &state.election else {
        let position = match state.roll {
            _ if state.failure.is_some() => Position::Stopped,
            RollChoice::Open | RollChoice::Sample => Position::Start,
            RollChoice::Uploaded(_) | RollChoice::Own(_) => Position::ChooseFlat,
        };
        return Ok((position, None));
    };

    let poll = PollId::new(&election.poll);
    let phase = match polls::load_as_system(ctx, &poll) {
        Err(Error::NotFound) => return Ok((Position::Stopped, None)),
        result => result?.phase(),
    };

    let submissions = load_submissions(ctx, election)?;
    let report = describe(ctx, election, &submissions)?;

    let position = match phase {
        Phase::Draft | Phase::RollPublished => Position::Registered,
        Phase::Nominating if is_draw_pending(ctx, &poll)? => Position::Drawing,
        Phase::Nominating => locate_before_publishing(election, &submissions),
        Phase::CandidatesPublished | Phase::Announced => Position::Published,
        Phase::Open if demo::load_stage(ctx, &poll)? == TourStage::Voting => {
            match (&election.slip, &report.tracker) {
                (None, _) => Position::Published,
                (Some(_), None) => Position::Vote,
                (Some(_), Some(_)) => Position::Voted,
            }
        }
        Phase::Open | Phase::Closed | Phase::Counted => Position::Voted,
        Phase::Published | Phase::Final | Phase::Filed => Position::Verify,
        Phase::Cancelled => Position::Stopped,
    };
    Ok((position, Some(report)))
}

fn is_draw_pending(ctx: &mut Context<'_>, poll: &PollId) -> Result<bool> {
    Ok(candidate_draw::all(ctx.conn, poll)?.last().is_some_and(|draw| draw.seed.is_none()))
}

fn locate_before_publishing(election: &Election, submissions: &Submissions) -> Position {
    let awaits_colleagues = |row: &Nomination| {
        row.standing == NominationStatus::InReview
            && !election.reviewed.contains(&(row.id.to_string(), row.version))
    };

    // The visitor may also have reopened a rival's review.
    if submissions.nominations.iter().chain(&submissions.rivals).any(awaits_colleagues) {
        Position::Nominated
    } else if election.has_all_rivals {
        Position::Review
    } else if submissions.nominations.iter().any(is_standing) {
        Position::Nominated
    } else {
        submissions.after_claims
    }
}

/// `claims` are oldest first. The tour follows each of the visitor's with one that adds her number.
fn locate_by_claims(ctx: &mut Context<'_>, claims: &[Claim]) -> Result<Position> {
    let mut position = Position::Register;
    let mut stage = None;

    for claim in claims.iter().filter(|claim| claim.state != ClaimStatus::Withdrawn) {
        let standing = standing::load(ctx, claim)?;
        if standing.enrolment.way.is_some() {
            stage = Some(standing.stage());
            position = Position::Registered;
        } else if claim.state == ClaimStatus::Open {
            return Ok(Position::Registered);
        } else if claim.state == ClaimStatus::Confirmed {
            position = Position::Nominate;
        }
    }

    Ok(match (stage, position) {
        (Some(Stage::NeedsPhoto | Stage::Rejected), _) => Position::Register,
        (Some(Stage::InReview), Position::Nominate) => Position::Approve,
        _ => position,
    })
}

const fn is_standing(row: &Nomination) -> bool {
    matches!(row.standing, NominationStatus::InReview | NominationStatus::Accepted)
}

fn load_submissions(ctx: &mut Context<'_>, election: &Election) -> Result<Submissions> {
    let poll = PollId::new(&election.poll);
    let claims = claim::page(ctx.conn, &CommunityId::new(&election.community), "", i64::MAX)?;

    let (rivals, mut nominations): (Vec<Nomination>, Vec<Nomination>) =
        nomination::all(ctx.conn, &poll)?
            .into_iter()
            .partition(|row| election.rivals.contains(row.id.as_str()));
    nominations.extend(nomination::page_forms(ctx.conn, &poll, "", i64::MAX)?);

    Ok(Submissions {
        after_claims: locate_by_claims(ctx, &claims)?,
        registration: claims.into_iter().rfind(|claim| claim.state == ClaimStatus::Confirmed),
        nominations,
        rivals,
    })
}

fn describe(
    ctx: &mut Context<'_>,
    election: &Election,
    submissions: &Submissions,
) -> Result<ElectionReport> {
    let poll = PollId::new(&election.poll);
    let registration = submissions.registration.as_ref();

    let registered_owner = registration.map(|claim| to_owner(ctx, claim)).transpose()?.flatten();
    let nomination = submissions.nominations.iter().find(|row| is_standing(row));
    let nominee = nomination.map(|row| nominations::nominee_name(ctx, row)).transpose()?.flatten();

    let (voter, tracker) = match (&election.slip, registration) {
        (Some(slip), _) => (Some(slip.number), find_tracker(ctx, &poll, slip.number)?),
        (None, Some(claim)) => (find_voter(ctx, &poll, claim)?, None),
        (None, None) => (None, None),
    };

    Ok(ElectionReport {
        community: election.community.clone(),
        poll: election.poll.clone(),
        visitor: registered_owner.unwrap_or_else(|| election.suggested_owner.clone()),
        nominee: nominee.map(|name| name.to_string()),
        voter,
        slip: election.slip.clone(),
        tracker,
        neighbours: election.neighbours,
    })
}

fn to_owner(ctx: &Context<'_>, claim: &Claim) -> Result<Option<Owner>> {
    let unit = UnitAddress {
        building: claim.building.clone(),
        stair: claim.stair.clone(),
        room: claim.room.clone(),
    };

    Ok(claims::claimant_name(ctx, claim)?.map(|name| Owner { unit, name: name.to_string() }))
}

fn find_voter(ctx: &mut Context<'_>, poll: &PollId, claim: &Claim) -> Result<Option<u64>> {
    let Some(holder) = claim::find_holder(ctx.conn, &claim.id)? else { return Ok(None) };

    for voter in voter::all(ctx.conn, poll)? {
        let holders: Vec<String> =
            serde_json::from_str(&voter.holders).or_corrupt("poll_voters.holders")?;
        if holders.iter().any(|key| key == holder.as_str()) {
            return Ok(voter.number.try_into().ok());
        }
    }
    Ok(None)
}

fn find_tracker(ctx: &mut Context<'_>, poll: &PollId, number: u64) -> Result<Option<String>> {
    let voter = voter::by_number(ctx.conn, poll, number.try_into().unwrap_or_default())?;
    let Some(credential) = voter.and_then(|voter| voter.point) else { return Ok(None) };

    let participation = log::participation(ctx.conn, poll, &credential)?;
    let Some(index) = participation.and_then(|row| row.ballot_idx) else { return Ok(None) };

    let Some(row) = log::leaf(ctx.conn, poll, index)? else { return Ok(None) };
    Ok(match Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?.entry {
        Entry::Ballot { sha256, .. } => Some(sha256.to_base64()),
        _ => None,
    })
}

//! Statistics that show staff how well a poll's totals hide individual choices. Staff see only
//! counts, never an area or a home.

use std::collections::HashSet;

use yepiao_election::exposure::{ByChannel, ChannelTotals};
use yepiao_store::ids::PollId;
use yepiao_store::voting::{count, log, voter};

use crate::voting::polls::Poll;
use crate::voting::{counting, opening, paper};
use crate::{Context, Error, Refusal, Result};

/// The areas of a poll's voters, in 0.01 m². Empty before the voters are frozen.
#[derive(Default)]
pub struct VoterAreas {
    pub all: Vec<u64>,
    /// The areas of voters with a counted electronic ballot.
    pub electronic: Vec<u64>,
    /// The areas of voters with a counted paper ballot.
    pub paper: Vec<u64>,
}

pub fn read_areas(ctx: &mut Context<'_>, poll: &PollId) -> Result<VoterAreas> {
    let mut areas = VoterAreas::default();
    if voter::find_voter_list(ctx.conn, poll)?.is_none() {
        return Ok(areas);
    }

    let voted: HashSet<String> = log::voted_credentials(ctx.conn, poll)?.into_iter().collect();
    let on_paper: HashSet<String> =
        log::paper_voter_credentials(ctx.conn, poll)?.into_iter().collect();
    for (credential, area) in voter::credentials_and_areas(ctx.conn, poll)? {
        let area = u64::try_from(area)?;
        areas.all.push(area);
        match credential {
            Some(credential) if on_paper.contains(&credential) => areas.paper.push(area),
            Some(credential) if voted.contains(&credential) => areas.electronic.push(area),
            _ => {}
        }
    }
    Ok(areas)
}

/// Returns the paper totals (available once two tellers agree) and the electronic totals (available
/// once decrypted).
pub fn read_totals(
    ctx: &mut Context<'_>,
    poll: &Poll,
    areas: &VoterAreas,
) -> Result<ByChannel<ChannelTotals>> {
    let paper = match paper::load_totals_in_force(ctx, poll) {
        Ok(totals) => Some(ChannelTotals::from_papers(
            areas.paper.clone(),
            &totals.ballot_questions,
            &totals.questions,
        )),
        Err(Error::Refused(Refusal::PapersNotAgreed)) => None,
        Err(error) => return Err(error),
    };

    let Some(outcome) = count::outcome(ctx.conn, &poll.row.id)? else {
        return Ok(ByChannel { electronic: None, paper });
    };

    let [people, area] = counting::parse_results(&outcome)?;
    let opened = opening::load_active_opening(ctx, poll)?;
    let electronic = ChannelTotals::from_ballots(
        areas.electronic.clone(),
        &opened.election.parameters().questions,
        &people,
        &area,
    );
    Ok(ByChannel { electronic: Some(electronic), paper })
}

//! The neighbours receive their slips and vote. They work in batches, so that the visitor can vote
//! in the meantime.

use std::cmp::Reverse;
use std::collections::VecDeque;

use serde_json::Value;
use yepiao_election::ballot::make::Selection;
use yepiao_election::parameters::{Election, Question};

use super::setup::SEATS;
use super::visit::Turnout;
use crate::cli::CommandError;
use crate::cli::demo::script::api::{list, text};
use crate::cli::demo::script::slips::{self, Slip};
use crate::cli::demo::script::stage::Stage;
use crate::cli::demo::script::voting::{self, Voter};

/// The turnout that the neighbours aim for, by people and by area.
const TURNOUT_PERCENT: u64 = 80;
/// A batch takes about a second, which is how long an order may have to wait.
const BATCH_SIZE: usize = 12;
/// Every second voter drops one of the favourites, given by rank, for an outsider. This varies the
/// ballots, and leaves each favourite a majority even among seven owners.
const DROPPED_RANKS: [usize; 7] = [4, 3, 2, 1, 0, 4, 3];

pub(super) struct Neighbours {
    election: Election,
    /// The candidates' places on the ballot, from the most to the least popular.
    ranking: Vec<usize>,
    /// The slips that have yet to be delivered. The voters' come first.
    slips: VecDeque<Slip>,
    pub(super) turnout: Turnout,
}

impl Neighbours {
    /// `nominee` is the name of the visitor, whom most neighbours vote for.
    pub(super) fn new(
        stage: &Stage,
        own_slip: &Slip,
        mut slips: Vec<Slip>,
        nominee: Option<&str>,
    ) -> Result<Self, CommandError> {
        slips.sort_by_key(|slip| Reverse(slip.area));
        let expected = count_voters(own_slip, &slips);

        let poll = stage.fetch_poll()?;
        let candidates = list(&poll, "items").iter().flat_map(|item| list(item, "candidates"));
        let mut ranking: Vec<(usize, &Value)> = candidates.enumerate().collect();
        ranking.sort_by_key(|(_, candidate)| Some(text(candidate, "name").as_str()) != nominee);

        Ok(Self {
            election: voting::fetch_election(stage)?,
            ranking: ranking.into_iter().map(|(place, _)| place).collect(),
            slips: slips.into(),
            turnout: Turnout { voted: 0, expected },
        })
    }

    pub(super) fn is_done(&self) -> bool {
        self.slips.is_empty()
    }

    /// Handles the next batch of slips.
    pub(super) fn work(&mut self, stage: &Stage) {
        // The others' slips wait until enough have voted, so that they can stand in for a voter.
        let missing = self.turnout.expected.saturating_sub(self.turnout.voted);
        let size = if missing == 0 { BATCH_SIZE } else { missing.min(BATCH_SIZE) };
        let batch: Vec<Slip> = self.slips.drain(..size.min(self.slips.len())).collect();

        // A neighbour may be unable to vote, for example because the visitor has voided the slip.
        let delivered: Vec<&Slip> =
            batch.iter().filter(|slip| hand_over(stage, slip).is_ok()).collect();

        let questions = &self.election.parameters().questions;
        let to_voter = |(slip, turn)| {
            let choices = questions.iter().map(|question| self.choose(question, turn)).collect();
            Voter { slip, choices, phone: None }
        };
        let turns = self.turnout.voted..self.turnout.expected;
        let voters: Vec<Voter<'_>> = delivered.into_iter().zip(turns).map(to_voter).collect();

        let voted = voting::cast(stage, &self.election, &voters).voted;
        self.turnout.voted = self.turnout.voted.saturating_add(voted);
    }

    /// The choices of the voter whose turn it is.
    fn choose(&self, question: &Question, turn: usize) -> Selection {
        let mut chosen: Vec<usize> = self.ranking.iter().copied().take(SEATS).collect();

        let swap = turn.div_euclid(2);
        let dropped = DROPPED_RANKS.iter().cycle().nth(swap).and_then(|rank| chosen.get_mut(*rank));
        let outsider = self.ranking.iter().skip(SEATS).cycle().nth(swap);
        if let (false, Some(dropped), Some(outsider)) = (turn.is_multiple_of(2), dropped, outsider)
        {
            *dropped = *outsider;
        }

        // The visitor may have added a proposal, or changed the number of seats.
        chosen.retain(|place| *place < question.answers.len());
        chosen.truncate(question.max.try_into().unwrap_or(SEATS));
        Selection::Answers((0..question.answers.len()).map(|at| chosen.contains(&at)).collect())
    }
}

/// Has the first member hand over a slip. The second can then still approve photos.
pub(super) fn hand_over(stage: &Stage, slip: &Slip) -> Result<(), CommandError> {
    let [member, _] = &stage.reviewers;

    slips::deliver(stage, member, slip, "in_person")
}

/// How many of `slips` must be used, in their order, to reach the turnout with the visitor.
fn count_voters(own_slip: &Slip, slips: &[Slip]) -> usize {
    let add = |(people, area): (u64, u64), slip: &Slip| {
        (people.saturating_add(1), area.saturating_add(slip.area))
    };
    let is_enough =
        |part: u64, all: u64| part.saturating_mul(100) >= all.saturating_mul(TURNOUT_PERCENT);

    let mut present = (1, own_slip.area);
    let all = slips.iter().fold(present, add);
    slips
        .iter()
        .take_while(|slip| {
            let is_needed = !is_enough(present.0, all.0) || !is_enough(present.1, all.1);
            present = add(present, slip);
            is_needed
        })
        .count()
}

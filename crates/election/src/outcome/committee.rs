//! Decides a committee (业主委员会) election. Candidates need a majority to qualify, and seats are then
//! filled in rank order.

use std::cmp::Ordering;

use serde::{Deserialize, Serialize};

use super::majority::{Approval, Both, Majority, Standing, participates, participation, times};
use super::turnout::{OutcomeFault, Readings, Turnout};
use crate::rules::{BlankBallots, Ranking};
use crate::weight::Weight;

/// Totals of an election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CommitteeVotes {
    /// The turnout.
    pub turnout: Turnout,
    /// Votes in favour of each candidate, in the published order.
    pub favour: Vec<Weight>,
}

/// Seats and rules of the committee.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Committee {
    /// Seats to fill.
    pub seats: usize,
    /// The minimum number of members needed to form a committee.
    pub least: usize,
    /// The greatest number of alternates 候补委员.
    pub alternates: usize,
    /// How candidates who have both majorities are ranked.
    #[serde(skip)]
    pub ranking: Ranking,
    /// Whether blank and invalid ballots count towards turnout.
    #[serde(skip)]
    pub blank: BlankBallots,
}

/// A tie that affects the result. It is only reported here, and is broken by a run-off or by
/// drawing lots, as the rule set specifies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tie {
    /// Positions in the published order, ascending.
    pub candidates: Vec<usize>,
    /// The number of seats that the tied candidates compete for.
    pub seats: usize,
    /// The number of alternate places that they compete for, or whose order is undecided.
    pub alternates: usize,
}

/// The outcome of an election.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CommitteeVerdict {
    /// The quorum was not reached (未达参与比例), so there is no decision.
    TooFewTookPart,
    /// Too few candidates won both majorities to form a committee.
    TooFewElected,
    /// All seats can be filled, but a tie leaves some of the winners undecided.
    Tied,
    /// There is a committee, with seats left empty 缺额.
    SeatsEmpty,
    /// All seats are filled.
    Complete,
}

/// An election outcome under one definition of turnout. Candidates are identified by their position
/// in the published list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitteeReading {
    /// Those who took part.
    pub took_part: Weight,
    /// Participation compared with the two-thirds quorum.
    pub participation: Both<Standing>,
    /// Each candidate's votes compared with one half, in the published order.
    pub approvals: Vec<Approval>,
    /// The candidates who won a seat outright, in rank order.
    pub elected: Vec<usize>,
    /// The confirmed alternates, in rank order.
    pub alternates: Vec<usize>,
    /// Ties that affect the result.
    pub ties: Vec<Tie>,
    /// The outcome.
    pub verdict: CommitteeVerdict,
}

impl Committee {
    /// Decides an election (民法典 278 (3), 指导规则 31).
    pub fn decide(
        &self,
        votes: &CommitteeVotes,
    ) -> Result<Readings<CommitteeReading>, OutcomeFault> {
        self.decide_without(votes, &[])
    }

    /// Like [`Self::decide`], but skips the struck-off candidates whose positions are in `struck`.
    /// The next candidates move up to fill the seats and alternate places.
    pub fn decide_without(
        &self,
        votes: &CommitteeVotes,
        struck: &[usize],
    ) -> Result<Readings<CommitteeReading>, OutcomeFault> {
        if self.seats == 0 || self.seats < self.least {
            return Err(OutcomeFault::Seats);
        }
        if let Some(candidate) =
            votes.favour.iter().position(|favour| !favour.within(votes.turnout.valid))
        {
            return Err(OutcomeFault::MoreThanBallots(candidate));
        }

        Readings::of(self.blank, |rule| {
            Ok(self.read(votes, struck, votes.turnout.took_part(rule)?))
        })
    }

    pub(super) fn read(
        &self,
        votes: &CommitteeVotes,
        struck: &[usize],
        took_part: Weight,
    ) -> CommitteeReading {
        let approvals: Vec<Approval> = votes
            .favour
            .iter()
            .map(|favour| Majority::Ordinary.approval(*favour, took_part))
            .collect();

        let mut reading = CommitteeReading {
            took_part,
            participation: participation(took_part, votes.turnout.total),
            approvals,
            elected: Vec::new(),
            alternates: Vec::new(),
            ties: Vec::new(),
            verdict: CommitteeVerdict::TooFewTookPart,
        };
        if participates(took_part, votes.turnout.total) {
            self.fill_seats(votes, struck, &mut reading);
        }
        reading
    }

    fn fill_seats(&self, votes: &CommitteeVotes, struck: &[usize], reading: &mut CommitteeReading) {
        let took_part = reading.took_part;
        let order = |a: Weight, b: Weight| compare(self.ranking, a, b, took_part);
        let qualifies = |candidate: &usize, approval: &Approval| {
            approval.carried && !struck.contains(candidate)
        };
        let all = votes.favour.iter().zip(&reading.approvals).enumerate();
        let carried = all.filter(|(candidate, (_, approval))| qualifies(candidate, approval));
        let mut passed: Vec<(usize, Weight)> =
            carried.map(|(candidate, (favour, _))| (candidate, *favour)).collect();
        passed.sort_by(|(a, first), (b, second)| order(*first, *second).then(a.cmp(b)));

        let groups = passed.chunk_by(|(_, a), (_, b)| order(*a, *b).is_eq());
        let groups = groups.map(|tied| tied.iter().map(|(candidate, _)| *candidate).collect());
        let Self { seats, least, alternates, .. } = *self;
        let seating = Vacancies { seats, least, alternates }.fill(groups);

        reading.elected = seating.elected;
        reading.alternates = seating.alternates;
        reading.ties = seating.ties;
        reading.verdict = seating.verdict;
    }
}

/// The places that an election can fill. The fields are those of [`Committee`].
pub(crate) struct Vacancies {
    pub(crate) seats: usize,
    pub(crate) least: usize,
    pub(crate) alternates: usize,
}

/// The part of a [`CommitteeReading`] that says who gets which place.
#[derive(PartialEq, Eq)]
pub(crate) struct Seating {
    pub(crate) elected: Vec<usize>,
    pub(crate) alternates: Vec<usize>,
    pub(crate) ties: Vec<Tie>,
    pub(crate) verdict: CommitteeVerdict,
}

impl CommitteeReading {
    pub(super) fn seating(&self) -> Seating {
        Seating {
            elected: self.elected.clone(),
            alternates: self.alternates.clone(),
            ties: self.ties.clone(),
            verdict: self.verdict,
        }
    }
}

impl Vacancies {
    /// Fills the places from groups of qualified candidates with equal rank, best first.
    pub(crate) fn fill(&self, groups: impl Iterator<Item = Vec<usize>>) -> Seating {
        let (mut elected, mut alternates, mut ties) = (Vec::new(), Vec::new(), Vec::new());
        let mut seats = self.seats;
        let mut places = self.alternates;
        for candidates in groups {
            let seated = candidates.len().min(seats);
            let as_alternates = candidates.len().saturating_sub(seated).min(places);
            seats = seats.saturating_sub(seated);
            places = places.saturating_sub(as_alternates);

            // A tie is harmless if all the tied candidates get a seat, or none gets anything. A tie
            // among alternates matters, because their order decides who fills a vacancy.
            if seated == candidates.len() {
                elected.extend(candidates);
            } else if as_alternates == candidates.len() && as_alternates == 1 {
                alternates.extend(candidates);
            } else if seated > 0 || as_alternates > 0 {
                if as_alternates == candidates.len() {
                    alternates.extend(&candidates);
                }
                ties.push(Tie { candidates, seats: seated, alternates: as_alternates });
            }
        }

        let filled = self.seats.saturating_sub(seats);
        let verdict = if filled < self.least || filled == 0 {
            CommitteeVerdict::TooFewElected
        } else if elected.len() < filled {
            CommitteeVerdict::Tied
        } else if seats > 0 {
            CommitteeVerdict::SeatsEmpty
        } else {
            CommitteeVerdict::Complete
        };
        Seating { elected, alternates, ties, verdict }
    }
}

/// Compares two candidates or offers by rank: `Less` comes first, `Equal` is a tie.
pub(crate) fn compare(ranking: Ranking, a: Weight, b: Weight, took_part: Weight) -> Ordering {
    let people = b.people.cmp(&a.people);
    let area = b.area.cmp(&a.area);
    match ranking {
        Ranking::PeopleThenArea => people.then(area),
        Ranking::AreaThenPeople => area.then(people),
        Ranking::SumOfRatios => ratios(b, took_part).cmp(&ratios(a, took_part)),
    }
}

/// people/P + area/A over the common denominator P·A. Both products are below 2¹⁰⁶.
fn ratios(favour: Weight, took_part: Weight) -> u128 {
    times(favour.people, took_part.area).saturating_add(times(favour.area, took_part.people))
}

/// Whether a "choose up to `seats`" ballot is likely to leave too few candidates with a majority.
///
/// With at least twice as many candidates as seats, the average vote share is at most one half. A
/// real election with 54 candidates for 8 seats failed this way. Voting on each candidate
/// separately avoids the problem.
pub fn choose_up_to_is_unreachable(candidates: usize, seats: usize) -> bool {
    candidates >= seats.saturating_mul(2)
}

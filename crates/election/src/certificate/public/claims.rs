//! Checks the outcomes in a public certificate against the ranges that its head counts allow.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use serde::Serialize;

use super::content::{
    PublicApproval, PublicChoice, PublicChoiceReading, PublicCommittee, PublicCommitteeReading,
    PublicDecision, PublicItem, PublicOption, Votes,
};
use super::ranges::{Possible, Rank};
use crate::certificate::CertificateFault;
use crate::outcome::{
    CommitteeVerdict, Majority, MatterVerdict, Readings, Seating, Tie, Vacancies,
};
use crate::package::Agenda;
use crate::rules::{Ranking, Rules};
use crate::strike::Strike;
use crate::weight::Weight;

/// What a public record shows about an item's outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AreaCheck {
    /// The head counts settle it, whichever homes are behind them.
    Implied,
    /// The head counts allow it, and only the full record proves it. This is no warning.
    Attested,
}

impl AreaCheck {
    const fn of(is_certain: bool) -> Self {
        if is_certain { Self::Implied } else { Self::Attested }
    }
}

impl PublicDecision {
    /// Checks each item. Fails if no areas within the ranges give one of its outcomes.
    pub fn area_checks(
        &self,
        agenda: &Agenda,
        rules: &Rules,
        strikes: &[Strike],
    ) -> Result<Vec<AreaCheck>, CertificateFault> {
        let total = self.participation.entitled;
        let ranking = rules.ranking.value;

        let check_item = |(position, item): (usize, &PublicItem)| {
            let figures =
                |took_part| Figures { options: item.options(), took_part, total, ranking };
            let check = match item {
                PublicItem::Matter(matter) => check_both(&matter.readings, |reading| {
                    let figures = figures(reading.took_part.into());
                    figures.check_verdict(matter.majority, &[reading.approval], reading.verdict)
                }),
                PublicItem::Choice(choice) => check_both(&choice.readings, |reading| {
                    let is_first_round = agenda.follows.is_none();
                    figures(reading.took_part.into()).check_choice(choice, reading, is_first_round)
                }),
                PublicItem::Committee(election) => check_both(&election.readings, |reading| {
                    let strikes = strikes.iter().filter(|strike| strike.item == position);
                    let struck = strikes.map(|strike| strike.candidate).collect();
                    figures(reading.took_part.into()).check_election(election, reading, &struck)
                }),
            };
            check.ok_or(CertificateFault::Impossible { item: position })
        };
        self.items.iter().enumerate().map(check_item).collect()
    }
}

/// `check` returns whether an outcome is certain, or `None` if it is impossible. So do the methods
/// of [`Figures`].
fn check_both<T>(readings: &Readings<T>, check: impl Fn(&T) -> Option<bool>) -> Option<AreaCheck> {
    check(&readings.otherwise)?;
    check(&readings.by_rule).map(AreaCheck::of)
}

fn require(condition: bool) -> Option<()> {
    condition.then_some(())
}

/// The figures of one item under one reading.
struct Figures<'a> {
    options: &'a [PublicOption],
    took_part: Votes,
    total: Weight,
    ranking: Ranking,
}

impl Figures<'_> {
    fn votes(&self, option: usize) -> Option<Votes> {
        Some(self.options.get(option)?.both)
    }

    fn rank(&self, own: usize, other: usize) -> Option<Rank> {
        Some(Rank::of(self.ranking, self.votes(own)?, self.votes(other)?, self.took_part))
    }

    fn check_quorum(&self, is_reached: bool) -> Option<bool> {
        let quorum = Possible::quorum(self.took_part, self.total);
        quorum.allows(is_reached).then(|| quorum.is_certain())
    }

    fn check_majority(&self, majority: Majority, option: usize, carried: bool) -> Option<bool> {
        let possible = Possible::majority(majority, self.votes(option)?, self.took_part);
        possible.allows(carried).then(|| possible.is_certain())
    }

    fn check_approvals(
        &self,
        majority: Majority,
        approvals: &[PublicApproval],
    ) -> Option<Vec<bool>> {
        let approvals = approvals.iter().enumerate();
        approvals.map(|(option, one)| self.check_majority(majority, option, one.carried)).collect()
    }

    /// Checks a proposal or a choice. The votes against follow the options that have `approvals`.
    fn check_verdict(
        &self,
        majority: Majority,
        approvals: &[PublicApproval],
        verdict: MatterVerdict,
    ) -> Option<bool> {
        let has_quorum = verdict != MatterVerdict::TooFewTookPart;
        let is_quorum_certain = self.check_quorum(has_quorum)?;
        let are_approvals_certain = !self.check_approvals(majority, approvals)?.contains(&false);
        let winners = approvals.iter().filter(|approval| approval.carried).count();
        require(winners <= 1)?;
        if !has_quorum {
            return Some(is_quorum_certain);
        }

        require((verdict == MatterVerdict::Carried) == (winners == 1))?;
        let is_rejected = verdict == MatterVerdict::Rejected;
        let is_rejection_certain = winners == 1
            || self.check_majority(Majority::Ordinary, approvals.len(), is_rejected)?;
        Some(is_quorum_certain && are_approvals_certain && is_rejection_certain)
    }

    fn check_choice(
        &self,
        choice: &PublicChoice,
        reading: &PublicChoiceReading,
        is_first_round: bool,
    ) -> Option<bool> {
        let PublicChoiceReading { approvals, verdict, run_off, .. } = reading;
        let is_certain = self.check_verdict(choice.majority, approvals, *verdict)?;
        let carried = approvals.iter().position(|approval| approval.carried);
        require(reading.winner == carried.filter(|_| *verdict == MatterVerdict::Carried))?;

        if is_first_round && *verdict == MatterVerdict::NoDecision {
            Some(self.check_run_off(approvals.len(), run_off)? && is_certain)
        } else {
            run_off.is_empty().then_some(is_certain)
        }
    }

    fn check_run_off(&self, offers: usize, run_off: &[usize]) -> Option<bool> {
        require(run_off.is_sorted_by(|one, next| one < next))?;
        require(run_off.last().is_some_and(|last| *last < offers))?;

        let mut is_certain = true;
        for offer in 0..offers {
            let others = || (0..offers).filter(|other| *other != offer);
            let ranks: Vec<Rank> = others().filter_map(|other| self.rank(other, offer)).collect();
            let must = ranks.iter().filter(|other| other.best.is_lt()).count() < 2;

            let own = self.votes(offer)?.most();
            let rivals = || others().filter_map(|other| self.votes(other)).map(Votes::least);
            let may = ranks.iter().filter(|other| other.worst.is_lt()).count() < 2
                || rivals().all(|rival| rival.people <= own.people)
                || rivals().all(|rival| rival.area <= own.area);

            require(if run_off.contains(&offer) { may } else { !must })?;
            is_certain &= must == may;
        }
        Some(is_certain)
    }

    fn check_election(
        &self,
        election: &PublicCommittee,
        reading: &PublicCommitteeReading,
        struck: &BTreeSet<usize>,
    ) -> Option<bool> {
        let has_quorum = reading.verdict != CommitteeVerdict::TooFewTookPart;
        let is_quorum_certain = self.check_quorum(has_quorum)?;
        let certain_approvals = self.check_approvals(Majority::Ordinary, &reading.approvals)?;
        if !has_quorum {
            let is_empty = reading.elected.is_empty() && reading.alternates.is_empty();
            return (is_empty && reading.ties.is_empty()).then_some(is_quorum_certain);
        }

        let qualifies = |candidate: &usize| {
            reading.approvals.get(*candidate).is_some_and(|approval| approval.carried)
                && !struck.contains(candidate)
        };
        let groups = list_groups(reading, self.options.len())?;
        let placed: Vec<usize> = groups.concat();
        let rest: Vec<usize> = (0..self.options.len())
            .filter(|candidate| !placed.contains(candidate) && !struck.contains(candidate))
            .collect();
        require(placed.iter().all(qualifies))?;
        require(BTreeSet::from_iter(&placed).len() == placed.len())?;

        let runners_up: Vec<usize> = rest.iter().copied().filter(qualifies).collect();
        let vacancies = Vacancies {
            seats: election.seats,
            least: election.least,
            alternates: election.alternate_places,
        };
        let order = groups.iter().cloned().chain(runners_up.iter().map(|one| vec![*one]));
        require(vacancies.fill(order) == reading.seating())?;

        let is_order_certain = self.check_order(&groups, reading.elected.len(), &runners_up)?;
        let is_full = placed.len() >= election.seats.saturating_add(election.alternate_places);
        let is_certain = |candidate: &usize| certain_approvals.get(*candidate) == Some(&true);
        let is_out = |candidate: &usize| {
            let is_ahead =
                |one: &usize| self.rank(*one, *candidate).is_some_and(|r| r.worst.is_lt());
            (is_certain(candidate) && !qualifies(candidate))
                || (is_full && placed.iter().all(is_ahead))
        };
        Some(
            is_quorum_certain
                && is_order_certain
                && placed.iter().all(is_certain)
                && rest.iter().all(is_out),
        )
    }

    /// The first `elected` groups are the members, whose order is no part of the outcome.
    fn check_order(&self, groups: &[Vec<usize>], elected: usize, rest: &[usize]) -> Option<bool> {
        let groups = groups.iter().enumerate();
        let placed: Vec<(usize, usize)> =
            groups.flat_map(|(place, group)| group.iter().map(move |one| (place, *one))).collect();

        let mut is_certain = true;
        for (position, (place, own)) in placed.iter().enumerate() {
            let later = placed.iter().skip(position.saturating_add(1)).copied();
            for (other_place, other) in later.chain(rest.iter().map(|one| (usize::MAX, *one))) {
                let Rank { best, worst, may_be_level } = self.rank(*own, other)?;
                if other_place == *place {
                    require(may_be_level)?;
                    is_certain &= (best, worst) == (Ordering::Equal, Ordering::Equal);
                } else if other_place < elected {
                    require(best.is_le())?;
                } else {
                    require(best.is_lt())?;
                    is_certain &= worst.is_lt();
                }
            }
        }
        Some(is_certain)
    }
}

/// Lists the candidates who have a place or a tie, in groups of equal rank, best first. Returns
/// `None` if the reading names more candidates than it can have.
fn list_groups(reading: &PublicCommitteeReading, candidates: usize) -> Option<Vec<Vec<usize>>> {
    let PublicCommitteeReading { elected, alternates, ties, .. } = reading;
    let tied = ties.iter().flat_map(|tie| &tie.candidates).count();
    require([elected.len(), alternates.len(), tied].iter().all(|count| *count <= candidates))?;
    let is_group = |tie: &Tie| tie.candidates.len() > 1 && tie.candidates.is_sorted();
    require(ties.iter().all(is_group))?;

    let group_of = |alternate: &usize| {
        let tie = ties.iter().find(|tie| tie.candidates.contains(alternate));
        tie.map_or_else(|| vec![*alternate], |tie| tie.candidates.clone())
    };
    let for_seats = ties.iter().filter(|tie| tie.seats > 0).map(|tie| tie.candidates.clone());
    let later = for_seats
        .chain(alternates.iter().map(group_of))
        .chain(ties.iter().map(|tie| tie.candidates.clone()));

    let mut groups: Vec<Vec<usize>> = elected.iter().map(|member| vec![*member]).collect();
    for group in later {
        if !groups.contains(&group) {
            groups.push(group);
        }
    }
    Some(groups)
}

impl PublicCommitteeReading {
    pub(super) fn seating(&self) -> Seating {
        Seating {
            elected: self.elected.clone(),
            alternates: self.alternates.clone(),
            ties: self.ties.clone(),
            verdict: self.verdict,
        }
    }
}

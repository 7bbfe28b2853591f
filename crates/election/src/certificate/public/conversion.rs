//! Builds the public items from exact ones, apart from their sentences.

use super::content::{
    HeadStanding, PublicApproval, PublicBallots, PublicChoice, PublicChoiceReading,
    PublicCommittee, PublicCommitteeReading, PublicDecision, PublicItem, PublicMatter,
    PublicMatterReading, PublicOption, PublicQuorum, PublicTurnoutByChannel, TookPart, Votes,
};
use crate::area_bounds::AreaBounds;
use crate::certificate::{
    Candidate, ChoiceResult, CommitteeResult, Decision, DecisionItem, MatterResult, OptionTotals,
    TurnoutByChannel,
};
use crate::channels::public_turnout::{PublicParticipation, PublicTurnout};
use crate::outcome::{Approval, Readings, Turnout, compare_with_quorum};

struct Converter {
    participation: PublicParticipation,
    bounds: AreaBounds,
}

/// Returns `None` if a head count exceeds the turnout.
pub(super) fn convert(exact: &Decision, turnout: &PublicTurnout) -> Option<PublicDecision> {
    let participation = turnout.participation;
    let converter = Converter { participation, bounds: AreaBounds::new(&turnout.areas) };
    let convert_item = |item: &DecisionItem| match item {
        DecisionItem::Committee(item) => converter.committee(item).map(PublicItem::Committee),
        DecisionItem::Matter(item) => converter.matter(item).map(PublicItem::Matter),
        DecisionItem::Choice(item) => converter.choice(item).map(PublicItem::Choice),
    };

    Some(PublicDecision {
        phi: exact.phi.clone(),
        uuid: exact.uuid.clone(),
        origin: exact.origin.clone(),
        files: exact.files.clone(),
        rules: exact.rules,
        extent: exact.extent.clone(),
        roll: exact.roll,
        participation,
        items: exact.items.iter().map(convert_item).collect::<Option<_>>()?,
        checkpoint: exact.checkpoint,
    })
}

impl Converter {
    fn committee(&self, item: &CommitteeResult) -> Option<PublicCommittee> {
        let readings = convert_readings(&item.readings, |reading| {
            let (took_part, participation) = self.took_part(reading.took_part.people)?;
            Some(PublicCommitteeReading {
                took_part,
                participation,
                approvals: reading.approvals.iter().map(convert_approval).collect(),
                elected: reading.elected.clone(),
                alternates: reading.alternates.clone(),
                ties: reading.ties.clone(),
                verdict: reading.verdict,
            })
        })?;

        Some(PublicCommittee {
            title: item.title.clone(),
            seats: item.seats,
            least: item.least,
            alternate_places: item.alternate_places,
            each: item.each,
            turnout: self.turnout(item.turnout),
            options: self.options(&item.options)?,
            readings,
            elected: item.elected.clone(),
            alternates: item.alternates.clone(),
            sentences: Vec::new(),
        })
    }

    fn matter(&self, item: &MatterResult) -> Option<PublicMatter> {
        let readings = convert_readings(&item.readings, |reading| {
            let (took_part, participation) = self.took_part(reading.took_part.people)?;
            let approval = convert_approval(&reading.approval);
            let verdict = reading.verdict;
            Some(PublicMatterReading { took_part, participation, approval, verdict })
        })?;

        Some(PublicMatter {
            title: item.title.clone(),
            subject: item.subject,
            majority: item.majority,
            turnout: self.turnout(item.turnout),
            options: self.options(&item.options)?.try_into().ok()?,
            readings,
            sentences: Vec::new(),
        })
    }

    fn choice(&self, item: &ChoiceResult) -> Option<PublicChoice> {
        let readings = convert_readings(&item.readings, |reading| {
            let (took_part, participation) = self.took_part(reading.took_part.people)?;
            Some(PublicChoiceReading {
                took_part,
                participation,
                approvals: reading.approvals.iter().map(convert_approval).collect(),
                verdict: reading.verdict,
                winner: reading.winner,
                run_off: reading.run_off.clone(),
            })
        })?;

        Some(PublicChoice {
            title: item.title.clone(),
            subject: item.subject,
            majority: item.majority,
            turnout: self.turnout(item.turnout),
            options: self.options(&item.options)?,
            readings,
            winner: item.winner.clone(),
            run_off: item.run_off.clone(),
            sentences: Vec::new(),
        })
    }

    fn turnout(&self, exact: TurnoutByChannel) -> PublicTurnoutByChannel {
        let convert = |channel: Turnout| PublicBallots {
            total: self.participation.entitled,
            valid: channel.valid.into(),
            blank: channel.blank.into(),
            invalid: channel.invalid.into(),
        };
        PublicTurnoutByChannel {
            electronic: convert(exact.electronic),
            paper: convert(exact.paper),
            both: convert(exact.both),
        }
    }

    fn options(&self, exact: &[OptionTotals]) -> Option<Vec<PublicOption>> {
        let convert = |option: &OptionTotals| {
            Some(PublicOption {
                name: option.name.clone(),
                electronic: option.electronic.into(),
                paper: option.paper.into(),
                both: self.votes(option.both.people)?,
            })
        };
        exact.iter().map(convert).collect()
    }

    fn votes(&self, people: u64) -> Option<Votes> {
        Some(Votes { people, area_range: self.bounds.range(people)? })
    }

    fn took_part(&self, people: u64) -> Option<(TookPart, PublicQuorum)> {
        let PublicParticipation { entitled, took_part, .. } = self.participation;
        let votes = self.votes(people)?;
        let standing = compare_with_quorum(votes.least(), entitled);

        let is_all = people == took_part.people;
        let quorum =
            PublicQuorum { people: standing.people, area: is_all.then_some(standing.area) };
        Some((if is_all { TookPart::All(took_part) } else { TookPart::Valid(votes) }, quorum))
    }
}

fn convert_readings<T, U>(
    exact: &Readings<T>,
    convert: impl Fn(&T) -> Option<U>,
) -> Option<Readings<U>> {
    Some(Readings { by_rule: convert(&exact.by_rule)?, otherwise: convert(&exact.otherwise)? })
}

const fn convert_approval(exact: &Approval) -> PublicApproval {
    PublicApproval {
        standing: HeadStanding { people: exact.standing.people },
        carried: exact.carried,
    }
}

/// Copies the fields that depend on the areas of answers. An item of another type stays as it is,
/// so that the comparison with the certificate reports it.
pub(super) fn adopt_outcome(own: &mut PublicItem, stated: &PublicItem) {
    match (own, stated) {
        (PublicItem::Committee(own), PublicItem::Committee(stated)) => {
            for (own, stated) in pair_readings(&mut own.readings, &stated.readings) {
                adopt_approvals(&mut own.approvals, &stated.approvals);
                own.elected.clone_from(&stated.elected);
                own.alternates.clone_from(&stated.alternates);
                own.ties.clone_from(&stated.ties);
                own.verdict = stated.verdict;
            }
            own.elected = name(&own.options, &own.readings.by_rule.elected);
            own.alternates = name(&own.options, &own.readings.by_rule.alternates);
        }
        (PublicItem::Matter(own), PublicItem::Matter(stated)) => {
            for (own, stated) in pair_readings(&mut own.readings, &stated.readings) {
                own.approval.carried = stated.approval.carried;
                own.verdict = stated.verdict;
            }
        }
        (PublicItem::Choice(own), PublicItem::Choice(stated)) => {
            for (own, stated) in pair_readings(&mut own.readings, &stated.readings) {
                adopt_approvals(&mut own.approvals, &stated.approvals);
                own.verdict = stated.verdict;
                own.winner = stated.winner;
                own.run_off.clone_from(&stated.run_off);
            }
            own.winner = name(&own.options, own.readings.by_rule.winner.as_slice()).pop();
            own.run_off = name(&own.options, &own.readings.by_rule.run_off);
        }
        _ => {}
    }
}

const fn pair_readings<'a, T>(
    own: &'a mut Readings<T>,
    stated: &'a Readings<T>,
) -> [(&'a mut T, &'a T); 2] {
    [(&mut own.by_rule, &stated.by_rule), (&mut own.otherwise, &stated.otherwise)]
}

fn adopt_approvals(own: &mut [PublicApproval], stated: &[PublicApproval]) {
    for (own, stated) in own.iter_mut().zip(stated) {
        own.carried = stated.carried;
    }
}

/// A forged list can be very long, so this takes no more positions than there are options.
fn name(options: &[PublicOption], positions: &[usize]) -> Vec<Candidate> {
    let name = |position: &usize| {
        Some(Candidate { position: *position, name: options.get(*position)?.name.clone() })
    };
    positions.iter().take(options.len()).filter_map(name).collect()
}

//! Notes shown with a valid result. They cover ballot secrecy, how voters were identified, and any
//! second tally.

use std::collections::{BTreeMap, HashMap};

use yepiao_crypto::group::Encoding;

use crate::certificate::{
    CountedItem, Decision, DecisionItem, OptionTotals, SecondTallyItem, TurnoutByChannel,
    follow_majorities,
};
use crate::channels::line::Line;
use crate::channels::turnout::Participation;
use crate::credential::CredentialList;
use crate::exposure::count_unique;
use crate::log::opening::Opening;
use crate::log::replay::History;
use crate::outcome::{Turnout, few_paper_ballots_show_choices};
use crate::roll;
use crate::rules::{Identification, NonResponse, Rules, Window};
use crate::strike::Strike;
use crate::time::DAY_MS;
use crate::weight::Weight;

/// Remarks on a record without faults.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Remarks {
    /// The rule set.
    pub rules: Option<RulesSummary>,
    /// The roll totals with and without parking spaces, if they differ.
    pub parking: Option<roll::Totals>,
    /// How long people could vote.
    pub window: Option<VoteWindow>,
    /// Cosigners listed in the opening who did not sign the checkpoint. Missing signatures can
    /// indicate a forked log.
    pub uncosigned: Vec<String>,
    /// The number of voters whose area is unique. Their weight links their credential to their
    /// home, so the log reveals whether and when they voted (protocol.md Part I, 16).
    pub unique_areas: u64,
    /// Whether one to nine people voted on paper. Totals can reveal choices in larger groups too
    /// (protocol.md Part I, 16).
    pub few_papers: bool,
    /// Participation by ID method.
    pub levels: BTreeMap<Identification, Weight>,
    /// Answers chosen by exactly one, all but one, or all of a channel's voters. Other totals can
    /// reveal choices too.
    pub exposed: Vec<ExposedChoice>,
    /// The second tally, if the rule set counts non-voters with the majority.
    pub second: Option<SecondTally>,
}

/// The rule set's name and the values that are only assumed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RulesSummary {
    /// Its short name.
    pub id: String,
    /// Its display name.
    pub name: String,
    /// The keys of the rules whose values are assumptions.
    pub assumed: Vec<&'static str>,
}

/// The voting period, in Unix milliseconds. A duration outside the rule set's range is not a fault,
/// because the chair may approve it with a reason.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VoteWindow {
    /// When voting opened.
    pub from: u64,
    /// The deadline, including any extension.
    pub until: u64,
    /// The duration that the rule set requires, excluding any extension.
    pub days: Window,
    /// Whether the planned duration was within that range.
    pub kept: bool,
}

/// A voting channel whose totals are published separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TallyPart {
    /// Electronic ballots, including assisted ones.
    Electronic,
    /// Paper.
    Paper,
}

/// Who chose an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChosenBy {
    /// Exactly one voter in the channel.
    One,
    /// All but one of the channel's voters.
    AllButOne,
    /// All of the channel's voters.
    All,
}

/// An answer whose total reveals how one voter chose, or all of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExposedChoice {
    /// Position of the item, from 0.
    pub item: usize,
    /// The answer's index in the item's totals, or `None` for blank ballots.
    pub answer: Option<usize>,
    /// The channel whose totals reveal the choice.
    pub apart: TallyPart,
    /// How many voters chose the answer.
    pub chosen_by: ChosenBy,
    /// The number of voters in this channel with the same area as the exposed voter. A value of 1
    /// identifies a home. It is 0 if the vote was unanimous.
    pub among: u64,
}

/// The second tally. A non-voter counts in it only with proof of delivery and a warning. Records
/// contain neither, so this tally includes every non-voter and is an upper bound.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SecondTally {
    /// The combined weight of the non-voters.
    pub silent: Weight,
    /// The second tally for each item.
    pub items: Vec<SecondTallyItem>,
}

/// The parts of an audited record that the remarks are computed from.
pub(super) struct RecordFacts<'a> {
    pub(super) areas: &'a CredentialList,
    pub(super) history: &'a History,
    pub(super) opening: Option<&'a Opening>,
    pub(super) roll: Option<roll::Totals>,
    pub(super) cosigned: &'a [String],
    pub(super) lines: &'a [Line],
    pub(super) rules: &'a Rules,
    pub(super) assumed_rules: &'a [&'static str],
    pub(super) items: &'a [CountedItem],
    pub(super) participation: Option<Participation>,
    pub(super) outcome: Option<&'a Decision>,
    pub(super) strikes: &'a [Strike],
}

impl Remarks {
    pub(super) fn of(facts: &RecordFacts<'_>) -> Self {
        let papers = u64::try_from(facts.history.papers.len()).unwrap_or(u64::MAX);
        let Rules { id, name, .. } = facts.rules;
        Self {
            rules: Some(RulesSummary {
                id: id.clone(),
                name: name.clone(),
                assumed: facts.assumed_rules.to_vec(),
            }),
            parking: facts.roll.filter(|totals| totals.with_parking != totals.without_parking),
            window: window(facts),
            uncosigned: uncosigned(facts),
            unique_areas: count_unique(facts.areas.entries().iter().map(|entry| entry.weight)),
            few_papers: few_paper_ballots_show_choices(papers),
            levels: levels(facts),
            exposed: facts.outcome.map_or_else(Vec::new, |outcome| exposed(facts, &outcome.items)),
            second: second(facts),
        }
    }
}

fn window(facts: &RecordFacts<'_>) -> Option<VoteWindow> {
    let from = facts.history.opened?;
    let planned = facts.opening?.closing.at;
    let days = facts.rules.vote_window_days.value;
    let length = planned.saturating_sub(from);
    let day = DAY_MS.unsigned_abs();
    let allowed = u64::from(days.min).saturating_mul(day)..=u64::from(days.max).saturating_mul(day);
    let until = facts.history.extended.unwrap_or(planned);
    Some(VoteWindow { from, until, days, kept: allowed.contains(&length) })
}

fn uncosigned(facts: &RecordFacts<'_>) -> Vec<String> {
    let named = facts
        .opening
        .into_iter()
        .flat_map(|opening| &opening.cosigners)
        .map(|cosigner| &cosigner.name);
    named.filter(|name| !facts.cosigned.contains(name)).cloned().collect()
}

fn counts(numbers: impl Iterator<Item = u64>) -> HashMap<u64, u64> {
    let mut counts: HashMap<u64, u64> = HashMap::new();
    for number in numbers {
        let count = counts.entry(number).or_default();
        *count = count.saturating_add(1);
    }
    counts
}

fn levels(facts: &RecordFacts<'_>) -> BTreeMap<Identification, Weight> {
    let mut levels: BTreeMap<Identification, Weight> = BTreeMap::new();
    let ballots = facts.history.counting().map(|ballot| (ballot.index, ballot.credential));
    let papers = facts.history.papers.iter().map(|paper| (paper.index, paper.credential));
    for (index, credential) in ballots.chain(papers) {
        let line = find_line(facts.lines, index);
        let (Some(line), Some(area)) = (line, area(facts, &credential)) else { continue };
        let sum = levels.entry(line.level).or_default();
        // A record without faults cannot overflow here, because its turnout is within the roll.
        *sum = sum.plus(Weight { people: 1, area }).unwrap_or(*sum);
    }
    levels
}

pub(super) fn count_ballots_by_level(
    history: &History,
    lines: &[Line],
) -> BTreeMap<Identification, usize> {
    let mut counts: BTreeMap<Identification, usize> = BTreeMap::new();
    for line in history.counting().filter_map(|ballot| find_line(lines, ballot.index)) {
        let count = counts.entry(line.level).or_default();
        *count = count.saturating_add(1);
    }
    counts
}

fn find_line(lines: &[Line], index: u64) -> Option<&Line> {
    lines.get(lines.binary_search_by_key(&index, |line| line.index).ok()?)
}

fn area(facts: &RecordFacts<'_>, credential: &Encoding) -> Option<u64> {
    Some(facts.areas.find(credential)?.1.weight)
}

fn exposed(facts: &RecordFacts<'_>, items: &[DecisionItem]) -> Vec<ExposedChoice> {
    let areas = |credentials: Vec<Encoding>| {
        counts(credentials.iter().filter_map(|credential| area(facts, credential)))
    };
    let groups = [
        (
            TallyPart::Electronic,
            areas(facts.history.counting().map(|ballot| ballot.credential).collect()),
        ),
        (
            TallyPart::Paper,
            areas(facts.history.papers.iter().map(|paper| paper.credential).collect()),
        ),
    ];

    let mut exposed = Vec::new();
    for (at, item) in items.iter().enumerate() {
        let turnout = item.turnout();
        let options = item.options();
        for (apart, areas) in &groups {
            for (answer, votes) in answers(*apart, turnout, options) {
                let found = chosen_by(votes, all(*apart, turnout), areas);
                exposed.extend(found.map(|(chosen_by, among)| ExposedChoice {
                    item: at,
                    answer,
                    apart: *apart,
                    chosen_by,
                    among,
                }));
            }
        }
    }
    exposed
}

/// An item's turnout in one channel.
fn channel_turnout(apart: TallyPart, turnout: TurnoutByChannel) -> Turnout {
    match apart {
        TallyPart::Electronic => turnout.electronic,
        TallyPart::Paper => turnout.paper,
    }
}

fn all(apart: TallyPart, turnout: TurnoutByChannel) -> Weight {
    let Turnout { valid, blank, invalid, .. } = channel_turnout(apart, turnout);
    Weight::sum([valid, blank, invalid]).unwrap_or_default()
}

/// Lists the votes for each answer, followed by the blank ballots.
fn answers(
    apart: TallyPart,
    turnout: TurnoutByChannel,
    options: &[OptionTotals],
) -> Vec<(Option<usize>, Weight)> {
    let votes = |option: &OptionTotals| match apart {
        TallyPart::Electronic => option.electronic,
        TallyPart::Paper => option.paper,
    };
    let chosen = options.iter().enumerate().map(|(at, option)| (Some(at), votes(option)));
    chosen.chain([(None, channel_turnout(apart, turnout).blank)]).collect()
}

/// Checks whether `votes` out of `all` reveals a choice. If so, also returns how many voters have
/// the same area as the exposed voter.
fn chosen_by(votes: Weight, all: Weight, areas: &HashMap<u64, u64>) -> Option<(ChosenBy, u64)> {
    let voters_with_area = |area: u64| areas.get(&area).copied().unwrap_or_default();
    let rest = all.less(votes);
    match (votes.people, rest.people) {
        (0, _) => None,
        (1, _) => Some((ChosenBy::One, voters_with_area(votes.area))),
        (_, 0) => Some((ChosenBy::All, 0)),
        (_, 1) => Some((ChosenBy::AllButOne, voters_with_area(rest.area))),
        _ => None,
    }
}

fn second(facts: &RecordFacts<'_>) -> Option<SecondTally> {
    if facts.rules.non_response.value != NonResponse::FollowsMajority {
        return None;
    }

    let participation = facts.participation?;
    let outcome = facts.outcome?;
    let silent = participation.entitled.less(participation.took_part);
    let blank = facts.rules.blank_or_invalid.value;
    let items =
        follow_majorities(facts.items, &outcome.items, facts.strikes, silent, blank).ok()?;
    Some(SecondTally { silent, items })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// There are five voters, two of whom have the same area.
    #[test]
    fn total_reveals_a_choice_when_one_voter_or_all_but_one_chose_it() {
        let areas = counts([10, 10, 30, 40, 50].into_iter());
        let w = |people, area| Weight { people, area };
        let all = w(5, 140);
        for (votes, expected) in [
            (w(0, 0), None),
            (w(1, 30), Some((ChosenBy::One, 1))),
            (w(1, 10), Some((ChosenBy::One, 2))),
            (w(2, 40), None),
            (w(3, 90), None),
            (w(4, 100), Some((ChosenBy::AllButOne, 1))),
            (w(4, 130), Some((ChosenBy::AllButOne, 2))),
            (all, Some((ChosenBy::All, 0))),
        ] {
            assert_eq!(chosen_by(votes, all, &areas), expected, "{votes:?}");
        }
        // With only one or two voters, a single vote is still reported as `One`.
        assert_eq!(chosen_by(w(1, 30), w(2, 40), &areas), Some((ChosenBy::One, 1)));
        assert_eq!(chosen_by(w(1, 30), w(1, 30), &areas), Some((ChosenBy::One, 1)));
    }
}

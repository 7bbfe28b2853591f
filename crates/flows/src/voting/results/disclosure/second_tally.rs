//! The second tally (从多), which adds silent owners to the majority if the rules ask for it.
//!
//! It decides nothing, so it avoids the words of the certified result, such as "passed" and "valid".

use yepiao_election::certificate::{
    Decision, DecisionItem, OptionTotals, SecondReading, read_second_tally,
};
use yepiao_election::outcome::{CommitteeReading, CommitteeVerdict, MatterVerdict};
use yepiao_election::record::Edition;
use yepiao_election::rules::NonResponse;
use yepiao_election::weight::SquareMetres;
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::count;

use super::silent;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting;

const NO_VOTER_LIST: Text = [
    "本系统不知道谁在政府平台上投了票，所以无法把没有投票的业主计入多数意见。",
    "Yepiao does not know who voted on the government's platform, so it cannot add non-voters to \
     the majority.",
];
const NOBODY: Text = [
    "没有业主有送达记录而没有投票，所以没有可以计入多数意见的票。",
    "No owner with a recorded delivery failed to vote, so nobody is added to the majority.",
];
const NO_MAJORITY: Text = [
    "没有哪一种意见在人数和面积上都过半，无从计入。",
    "No answer has more than half by both number and area, so nobody is added.",
];
const NO_QUORUM: Text = ["参与的仍不到三分之二。", "Turnout is still below two thirds."];

/// The second tally of a poll's current result, in words.
pub struct SecondTally {
    /// The number of owners who were added to the majority.
    pub silent_people: u64,
    /// Their area. `None` in the public edition.
    pub silent_area: Option<u64>,
    /// Says who was added, and that the result does not change.
    pub explanation: Text<String>,
    /// A line for each item that has not been annulled. Empty if nobody was added.
    pub lines: Vec<Text<String>>,
}

impl SecondTally {
    fn new(
        silent: Weight,
        edition: Edition,
        explanation: Text<String>,
        lines: Vec<Text<String>>,
    ) -> Self {
        let silent_area = (edition == Edition::Full).then_some(silent.area);
        Self { silent_people: silent.people, silent_area, explanation, lines }
    }

    fn empty(reason: Text, edition: Edition) -> Self {
        Self::new(Weight::ZERO, edition, reason.map(str::to_owned), Vec::new())
    }

    /// Returns the Chinese paragraphs for a printout.
    pub(super) fn into_printed(self) -> Vec<String> {
        let [explanation, _] = self.explanation;
        let mut paragraphs = vec![format!("另行统计（不是表决结果）：{explanation}")];
        paragraphs.extend(self.lines.into_iter().map(|[zh, _]| format!("另计{zh}")));
        paragraphs
    }
}

/// Returns `None` if the rules have no second tally, or if the deliveries have been erased.
pub fn load(ctx: &mut Context<'_>, poll: &Poll, edition: Edition) -> Result<Option<SecondTally>> {
    let id = &poll.row.id;
    let is_promised = poll.rules.rules().non_response.value == NonResponse::FollowsMajority;
    if !is_promised || poll.list_items_in_force().is_empty() || erasure::is_erased(ctx.conn, id)? {
        return Ok(None);
    }
    if poll.omits_platform_votes() {
        return Ok(Some(SecondTally::empty(NO_VOTER_LIST, edition)));
    }

    let silent = silent::weigh(ctx, poll)?;
    if silent == Weight::ZERO {
        return Ok(Some(SecondTally::empty(NOBODY, edition)));
    }

    let outcome = count::outcome(ctx.conn, id)?.ok_or(Refusal::NotCounted)?;
    let decision = Decision::read(&outcome.certificate).or_corrupt("results.certificate")?;
    let strikes = counting::list_effective_strikes(ctx, poll)?;
    let agenda = polls::package(ctx, poll)?;
    let readings = read_second_tally(&agenda, &poll.rules, &decision, &strikes, silent)
        .or_internal("a second tally that does not fit the result")?;

    let items = decision.items.iter().zip(&readings).enumerate();
    let lines = items.filter(|(position, _)| !poll.is_annulled(*position)).map(
        |(position, (item, reading))| describe_item(position, item, reading.as_ref(), edition),
    );
    Ok(Some(SecondTally::new(silent, edition, explain(silent, edition), lines.collect())))
}

fn explain(silent: Weight, edition: Edition) -> Text<String> {
    let [zh, en] = format_weight(silent, edition);
    [
        format!("按议事规则，把有送达记录而没有投票的 {zh}计入多数意见。这项统计不改变表决结果。"),
        format!(
            "Under the rules of procedure, owners who have a recorded delivery but did not vote \
             ({en}) are added to the majority. This tally does not change the certified result."
        ),
    ]
}

fn describe_item(
    position: usize,
    item: &DecisionItem,
    reading: Option<&SecondReading>,
    edition: Edition,
) -> Text<String> {
    let [zh, en] = match reading {
        None => NO_MAJORITY.map(str::to_owned),
        Some(SecondReading::Matter(votes, reading)) => {
            let [favour_zh, favour_en] = format_weight(votes.favour, edition);
            let [against_zh, against_en] = format_weight(votes.against, edition);
            let votes = [
                format!("同意 {favour_zh}；反对 {against_zh}"),
                format!("In favour: {favour_en}. Against: {against_en}"),
            ];
            join(format_weight(reading.took_part, edition), votes, judge_proposal(reading.verdict))
        }
        Some(SecondReading::Choice(votes, reading)) => {
            let votes = list_votes(item.options(), votes, 0..votes.len(), edition);
            join(format_weight(reading.took_part, edition), votes, judge_choice(reading.verdict))
        }
        Some(SecondReading::Committee(votes, reading)) => {
            describe_election(item.options(), &votes.favour, reading, edition)
        }
    };

    let number = position.saturating_add(1);
    [format!("第 {number} 项：{zh}"), format!("Item {number}: {en}")]
}

/// Names only the candidates with a majority, because the others gain no votes.
fn describe_election(
    candidates: &[OptionTotals],
    votes: &[Weight],
    reading: &CommitteeReading,
    edition: Edition,
) -> Text<String> {
    let approvals = reading.approvals.iter().enumerate();
    let leaders: Vec<usize> =
        approvals.filter(|(_, approval)| approval.carried).map(|(position, _)| position).collect();
    if leaders.is_empty() {
        return NO_MAJORITY.map(str::to_owned);
    }

    let verdict = match reading.verdict {
        CommitteeVerdict::TooFewTookPart => NO_QUORUM,
        CommitteeVerdict::TooFewElected => [
            "过半的候选人仍不足最低人数。",
            "Too few candidates have a majority to form a committee.",
        ],
        CommitteeVerdict::Tied | CommitteeVerdict::SeatsEmpty | CommitteeVerdict::Complete => {
            ["这样算，以上候选人的票数过半。", "On this count, these candidates have a majority."]
        }
    };
    let votes = list_votes(candidates, votes, leaders, edition);
    join(format_weight(reading.took_part, edition), votes, verdict)
}

const fn judge_proposal(verdict: MatterVerdict) -> Text {
    match verdict {
        MatterVerdict::TooFewTookPart => NO_QUORUM,
        MatterVerdict::Carried => {
            ["这样算，同意的达到所需比例。", "On this count, enough owners are in favour."]
        }
        MatterVerdict::Rejected | MatterVerdict::NoDecision => {
            ["这样算，同意的没有达到所需比例。", "On this count, too few owners are in favour."]
        }
    }
}

const fn judge_choice(verdict: MatterVerdict) -> Text {
    match verdict {
        MatterVerdict::TooFewTookPart => NO_QUORUM,
        MatterVerdict::Carried => [
            "这样算，得票最多的方案达到所需比例。",
            "On this count, the leading option has enough votes.",
        ],
        MatterVerdict::Rejected | MatterVerdict::NoDecision => {
            ["这样算，没有方案达到所需比例。", "On this count, no option has enough votes."]
        }
    }
}

fn list_votes(
    options: &[OptionTotals],
    votes: &[Weight],
    positions: impl IntoIterator<Item = usize>,
    edition: Edition,
) -> Text<String> {
    let describe = |position: usize| {
        let name = &options.get(position)?.name;
        let [zh, en] = format_weight(*votes.get(position)?, edition);
        Some((format!("{name} {zh}"), format!("{name}: {en}")))
    };

    let (zh, en): (Vec<String>, Vec<String>) = positions.into_iter().filter_map(describe).unzip();
    [zh.join("；"), en.join(". ")]
}

fn join(turnout: Text<String>, votes: Text<String>, verdict: Text) -> Text<String> {
    let [turnout_zh, turnout_en] = turnout;
    let [votes_zh, votes_en] = votes;
    let [verdict_zh, verdict_en] = verdict;
    [
        format!("参与 {turnout_zh}；{votes_zh}。{verdict_zh}"),
        format!("Turnout: {turnout_en}. {votes_en}. {verdict_en}"),
    ]
}

/// The public edition has no area, because subtracting the silent owners would give an answer's.
fn format_weight(Weight { people, area }: Weight, edition: Edition) -> Text<String> {
    let area = SquareMetres(area);
    match edition {
        Edition::Public => [format!("{people} 人"), people.to_string()],
        Edition::Full => [format!("{people} 人、{area} ㎡"), format!("{people} with {area} m²")],
    }
}

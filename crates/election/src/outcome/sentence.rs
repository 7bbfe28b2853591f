//! Describes results in legal wording, in Chinese and English. These sentences are defined only
//! here.

use super::choice::ChoiceReading;
use super::committee::{CommitteeReading, CommitteeVerdict, Seating};
use super::majority::{Approval, Both, Majority, Standing, participates, participation};
use super::matter::{MatterReading, MatterVerdict};
use crate::language::Language::{self, Chinese, English};
use crate::language::Text;
use crate::rules::BlankBallots;
use crate::strike::Strike;
use crate::weight::{SquareMetres, Weight};

/// Formats a weight, for example `489 人、面积 41523.45 ㎡`.
pub(crate) fn describe_weight(language: Language, weight: Weight) -> String {
    let people = describe_people(language, weight.people);
    let area = SquareMetres(weight.area);
    match language {
        Chinese => format!("{people}、面积 {area} ㎡"),
        English => format!("{people} with {area} m²"),
    }
}

pub(crate) fn describe_people(language: Language, people: u64) -> String {
    match (language, people) {
        (Chinese, _) => format!("{people} 人"),
        (English, 1) => "1 owner".to_owned(),
        (English, _) => format!("{people} owners"),
    }
}

/// Describes how people and area compare with a threshold, using `words` for each comparison.
fn describe_comparison(
    language: Language,
    standing: Both<Standing>,
    words: impl Fn(Standing) -> &'static str,
) -> String {
    let people = words(standing.people);
    let area = words(standing.area);
    match (language, people == area) {
        (Chinese, true) => format!("都{people}"),
        (Chinese, false) => format!("人数{people}，面积{area}"),
        (English, true) => format!("both {people}"),
        (English, false) => format!("{people} by people and {area} by area"),
    }
}

fn describe_quorum(language: Language, standing: Both<Standing>) -> String {
    describe_comparison(language, standing, |standing| match (language, standing) {
        (Chinese, Standing::Above) => "超过三分之二",
        (Chinese, Standing::Exactly) => "达到三分之二",
        (Chinese, Standing::Below) => "未达到三分之二",
        (English, Standing::Above) => "more than two thirds",
        (English, Standing::Exactly) => "exactly two thirds",
        (English, Standing::Below) => "less than two thirds",
    })
}

fn describe_approval(language: Language, majority: Majority, approval: Approval) -> String {
    describe_comparison(language, approval.standing, |standing| {
        match (language, majority, standing) {
            (Chinese, Majority::Ordinary, Standing::Above) => "过半数",
            (Chinese, Majority::Ordinary, Standing::Exactly) => "恰为半数、未过半数",
            (Chinese, Majority::Ordinary, Standing::Below) => "未过半数",
            (Chinese, Majority::Special, Standing::Above) => "超过四分之三",
            (Chinese, Majority::Special, Standing::Exactly) => "达到四分之三",
            (Chinese, Majority::Special, Standing::Below) => "未达到四分之三",
            (English, Majority::Ordinary, Standing::Above) => "more than half",
            (English, Majority::Ordinary, Standing::Exactly) => "exactly half, not more",
            (English, Majority::Ordinary, Standing::Below) => "not more than half",
            (English, Majority::Special, Standing::Above) => "more than three quarters",
            (English, Majority::Special, Standing::Exactly) => "exactly three quarters",
            (English, Majority::Special, Standing::Below) => "less than three quarters",
        }
    })
}

/// States whether the quorum was reached (Civil Code, article 278, second paragraph).
pub fn participation_sentence(language: Language, took_part: Weight, total: Weight) -> String {
    if took_part == Weight::ZERO {
        let all = describe_weight(language, total);
        return match language {
            Chinese => format!(
                "无人参加表决（全体 {all}），未达参与比例，未形成有效决定（民法典第二百七十八条）。"
            ),
            English => format!(
                "Nobody took part (of {all}): too few for an effective decision (Civil Code, article 278)."
            ),
        };
    }
    participation_in_figures(language, took_part, total)
}

/// Describes an item or candidate with zero turnout. Comparing zero with zero would misleadingly
/// suggest that the thresholds were met.
pub(crate) fn nobody_sentence(language: Language, about: &str) -> String {
    match language {
        Chinese => format!("{about}：无人参加表决，未形成有效决定（民法典第二百七十八条）。"),
        English => {
            format!("{about}: nobody took part, no effective decision (Civil Code, article 278).")
        }
    }
}

/// Like [`participation_sentence`], but includes the figures even for zero turnout, as certificates
/// from the first release do.
pub(crate) fn participation_in_figures(
    language: Language,
    took_part: Weight,
    total: Weight,
) -> String {
    let part = describe_weight(language, took_part);
    let all = describe_weight(language, total);
    let standing = describe_quorum(language, participation(took_part, total));
    let [zh, en] = if participates(took_part, total) {
        ["表决有效", "the vote is valid"]
    } else {
        ["未达参与比例，未形成有效决定", "too few for an effective decision"]
    };
    match language {
        Chinese => format!(
            "参加表决的业主 {part}（全体 {all}），{standing}，{zh}（民法典第二百七十八条）。"
        ),
        English => {
            format!("{part} took part of {all}, {standing}: {en} (Civil Code, article 278).")
        }
    }
}

/// The outcome of a matter called `title`.
pub fn matter_sentence(
    language: Language,
    title: &str,
    majority: Majority,
    favour: Weight,
    reading: &MatterReading,
) -> String {
    if reading.took_part == Weight::ZERO {
        return nobody_sentence(language, title);
    }
    matter_in_figures(language, title, majority, favour, reading)
}

/// As [`matter_sentence`], with figures even if nobody took part.
pub(crate) fn matter_in_figures(
    language: Language,
    title: &str,
    majority: Majority,
    favour: Weight,
    reading: &MatterReading,
) -> String {
    let votes = describe_weight(language, favour);
    let standing = describe_approval(language, majority, reading.approval);

    let verdict = match (language, reading.verdict) {
        (Chinese, MatterVerdict::TooFewTookPart) => "未达参与比例，未形成有效决定",
        (Chinese, MatterVerdict::Carried) => "通过",
        (Chinese, MatterVerdict::Rejected) => "未通过",
        (Chinese, MatterVerdict::NoDecision) => "未形成有效决定",
        (English, MatterVerdict::TooFewTookPart) => "too few took part, no effective decision",
        (English, MatterVerdict::Carried) => "carried",
        (English, MatterVerdict::Rejected) => "rejected",
        (English, MatterVerdict::NoDecision) => "no effective decision",
    };

    match language {
        Chinese => {
            format!("{title}：同意 {votes}，{standing}，{verdict}（民法典第二百七十八条）。")
        }
        English => format!(
            "{title}: {votes} in favour, {standing} of those who took part: {verdict} (Civil Code, article 278)."
        ),
    }
}

/// Describes the outcome for the candidate at this position, or returns an empty string if there is
/// none. For zero turnout, use [`nobody_sentence`] instead.
pub fn candidate_sentence(
    language: Language,
    name: &str,
    favour: Weight,
    reading: &CommitteeReading,
    candidate: usize,
) -> String {
    let Some(approval) = reading.approvals.get(candidate) else { return String::new() };
    let votes = describe_weight(language, favour);
    let standing = describe_approval(language, Majority::Ordinary, *approval);

    let [chinese, english] = reading.seating().describe_place(candidate, approval.carried);
    match language {
        Chinese => {
            format!("{name}得到 {votes}同意，{standing}，{chinese}（民法典第二百七十八条）。")
        }
        English => format!(
            "{name}: {votes} in favour, {standing} of those who took part: {english} (Civil Code, article 278)."
        ),
    }
}

/// The outcome for a candidate who was struck off; empty if the reading has no such candidate.
pub fn struck_sentence(
    language: Language,
    favour: Weight,
    reading: &CommitteeReading,
    strike: &Strike,
) -> String {
    let Some(approval) = reading.approvals.get(strike.candidate) else { return String::new() };
    let name = &strike.name;
    let votes = describe_weight(language, favour);
    let standing = describe_approval(language, Majority::Ordinary, *approval);

    let effect = strike.describe_effect(language);
    match language {
        Chinese => format!("{name}得到 {votes}同意，{standing}；{effect}。"),
        English => {
            format!("{name}: {votes} in favour, {standing} of those who took part; {effect}.")
        }
    }
}

impl Strike {
    pub(crate) fn describe_effect(&self, language: Language) -> String {
        let cause = self.cause.describe(language);
        match (language, &self.reason) {
            (Chinese, None) => format!("{cause}，不能当选"),
            (Chinese, Some(reason)) => format!("{cause}，不能当选（{reason}）"),
            (English, None) => format!("{cause} and gets no seat"),
            (English, Some(reason)) => format!("{cause} and gets no seat ({reason})"),
        }
    }
}

/// Describes the overall outcome of a committee election.
pub fn committee_sentence(language: Language, seats: usize, reading: &CommitteeReading) -> String {
    reading.seating().describe(language, seats)
}

impl Seating {
    pub(crate) fn describe_place(&self, candidate: usize, is_carried: bool) -> Text {
        let tied = self.ties.iter().find(|tie| tie.candidates.contains(&candidate));
        if self.verdict == CommitteeVerdict::TooFewTookPart {
            ["未达参与比例，未形成有效决定", "too few took part, no effective decision"]
        } else if self.elected.contains(&candidate) {
            ["当选", "elected"]
        } else if tied.is_some_and(|tie| tie.seats > 0) {
            ["得票相同，席位待定", "tied for a seat, not decided"]
        } else if self.alternates.contains(&candidate) && tied.is_some() {
            ["候补，次序待定", "alternate, order not decided"]
        } else if self.alternates.contains(&candidate) {
            ["候补", "alternate"]
        } else if tied.is_some() {
            ["得票相同，候补待定", "tied for a place as alternate, not decided"]
        } else if is_carried {
            ["名次在后，未当选", "not elected by rank"]
        } else {
            ["未当选", "not elected"]
        }
    }

    pub(crate) fn describe(&self, language: Language, seats: usize) -> String {
        let elected = self.elected.len();
        let open: usize = self.ties.iter().map(|tie| tie.seats).sum();
        let [zh, en] = match self.verdict {
            CommitteeVerdict::TooFewTookPart => {
                let text = [
                    "业主委员会选举未达参与比例，未形成有效决定。",
                    "Election of the committee: too few took part, no effective decision.",
                ];
                return language.select(text).to_owned();
            }
            CommitteeVerdict::TooFewElected => [
                "，不足最低人数，业主委员会未能产生",
                ", fewer than the least number: no committee comes about",
            ],
            CommitteeVerdict::Tied => [
                &*format!("，另有 {open} 席得票相同，待定"),
                &*format!("; a tie leaves {open} open"),
            ],
            CommitteeVerdict::SeatsEmpty => ["，有缺额", "; the others stay empty"],
            CommitteeVerdict::Complete => ["", ""],
        };
        match language {
            Chinese => format!("应选 {seats} 人，当选 {elected} 人{zh}。"),
            English => format!("{elected} elected for {seats} seats{en}."),
        }
    }
}

/// Describes the outcome of a choice, then the votes for each offer. `answers` has the name and
/// votes of each offer, followed by "none of these" and "abstain".
pub fn choice_sentences(
    language: Language,
    title: &str,
    majority: Majority,
    answers: &[(&str, Weight)],
    reading: &ChoiceReading,
) -> Vec<String> {
    if reading.took_part == Weight::ZERO {
        return vec![nobody_sentence(language, title)];
    }

    let offers = answers.iter().zip(&reading.approvals).map(|((name, favour), approval)| {
        let votes = describe_weight(language, *favour);
        let standing = describe_approval(language, majority, *approval);
        match language {
            Chinese => format!("“{name}”得到 {votes}同意，{standing}。"),
            English => format!("“{name}”: {votes} in favour, {standing} of those who took part."),
        }
    });

    let against = answers.get(reading.approvals.len()).map_or(Weight::ZERO, |(_, votes)| *votes);
    let outcome = ChoiceWording {
        title,
        names: answers.iter().map(|(name, _)| *name).collect(),
        verdict: reading.verdict,
        winner: reading.winner,
        run_off: &reading.run_off,
        against: describe_weight(language, against),
        both_exceed_half: ["都过半数", "both more than half"],
    };
    std::iter::once(outcome.describe(language)).chain(offers).collect()
}

/// What the sentence about a choice's outcome needs, in either edition.
pub(crate) struct ChoiceWording<'a> {
    pub(crate) title: &'a str,
    pub(crate) names: Vec<&'a str>,
    pub(crate) verdict: MatterVerdict,
    pub(crate) winner: Option<usize>,
    pub(crate) run_off: &'a [usize],
    /// The votes for "none of these".
    pub(crate) against: String,
    pub(crate) both_exceed_half: Text,
}

impl ChoiceWording<'_> {
    pub(crate) fn describe(&self, language: Language) -> String {
        let Self { title, against, both_exceed_half: [both_zh, both_en], .. } = self;
        let quote = |offers: &[usize]| {
            let names = offers.iter().filter_map(|offer| self.names.get(*offer));
            let names: Vec<String> = names.map(|name| format!("“{name}”")).collect();
            names.join(if language == Chinese { "、" } else { ", " })
        };
        let winner = quote(self.winner.as_slice());
        let run_off = quote(self.run_off);

        let verdict = match (language, self.verdict) {
            (Chinese, MatterVerdict::TooFewTookPart) => "未达参与比例，未形成有效决定".to_owned(),
            (Chinese, MatterVerdict::Carried) => format!("选定{winner}"),
            (Chinese, MatterVerdict::Rejected) => {
                format!("{against}选择“都不同意”，{both_zh}，各方案均未通过")
            }
            (Chinese, MatterVerdict::NoDecision) => {
                "没有一个方案的人数和面积都达到所需的多数，未形成有效决定".to_owned()
            }
            (English, MatterVerdict::TooFewTookPart) => {
                "too few took part, no effective decision".to_owned()
            }
            (English, MatterVerdict::Carried) => format!("{winner} is chosen"),
            (English, MatterVerdict::Rejected) => {
                format!("{against} chose none of them, {both_en}: all offers are rejected")
            }
            (English, MatterVerdict::NoDecision) => {
                "no offer has the majority of both people and area, no effective decision"
                    .to_owned()
            }
        };

        match (language, run_off.is_empty()) {
            (Chinese, true) => format!("{title}：{verdict}（民法典第二百七十八条）。"),
            (Chinese, false) => {
                format!("{title}：{verdict}（民法典第二百七十八条）。可以就{run_off}再次表决。")
            }
            (English, true) => format!("{title}: {verdict} (Civil Code, article 278)."),
            (English, false) => {
                format!(
                    "{title}: {verdict} (Civil Code, article 278). A run-off may be held among {run_off}."
                )
            }
        }
    }
}

/// States that only the part of the community labelled `scope` voted.
pub(crate) fn scope_sentence(language: Language, scope: &str) -> String {
    match language {
        Chinese => format!("表决范围：{scope}。以下的“全体”指这个范围内的业主。"),
        English => {
            format!("Extent of the vote: {scope}. All totals below are those of its owners.")
        }
    }
}

/// Labels an alternative tally so that it is not mistaken for the result. Pass `None` for the
/// second tally, which counts non-voters with the majority.
pub fn reading_label(language: Language, blank: Option<BlankBallots>) -> &'static str {
    match (language, blank) {
        (Chinese, Some(BlankBallots::Participates)) => "对照（空白票、无效票计入参加表决）：",
        (Chinese, Some(BlankBallots::DoesNotParticipate)) => {
            "对照（空白票、无效票不计入参加表决）："
        }
        (Chinese, None) => "另计（按议事规则，已送达而未表决的计入多数）：",
        (English, Some(BlankBallots::Participates)) => {
            "For comparison, if blank and invalid ballots take part: "
        }
        (English, Some(BlankBallots::DoesNotParticipate)) => {
            "For comparison, if blank and invalid ballots do not take part: "
        }
        (English, None) => {
            "Counted apart, with the silent added to the majority by the rules of procedure: "
        }
    }
}

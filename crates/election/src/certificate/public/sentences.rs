//! Puts a public certificate into words, from its own fields alone. The sentences are signed, so
//! rewording one needs a new format.

use std::collections::BTreeSet;

use super::content::{
    PublicApproval, PublicChoice, PublicChoiceReading, PublicCommittee, PublicCommitteeReading,
    PublicDecision, PublicItem, PublicMatter, PublicMatterReading, PublicOption, PublicQuorum,
    TookPart, Votes,
};
use super::ranges::Possible;
use crate::certificate::decide::sentences;
use crate::certificate::describe_scope;
use crate::language::Language::{self, Chinese, English};
use crate::language::Text;
use crate::outcome::{
    ChoiceWording, CommitteeVerdict, Majority, MatterVerdict, Standing, describe_people,
    describe_weight, nobody_sentence, participation_sentence,
};
use crate::rules::{Ranking, Rules};
use crate::strike::Strike;
use crate::weight::Weight;

pub(super) fn write(decision: &mut PublicDecision, rules: &Rules, strikes: &[Strike]) {
    let blank = rules.blank_or_invalid.value;
    let scope = describe_scope(&decision.extent);

    for (position, item) in decision.items.iter_mut().enumerate() {
        let (written, field) = match item {
            PublicItem::Matter(matter) => {
                let describe = |language, reading: &_| describe_matter(language, matter, reading);
                (sentences(&matter.readings, blank, describe), &mut matter.sentences)
            }
            PublicItem::Choice(choice) => {
                let describe = |language, reading: &_| describe_choice(language, choice, reading);
                (sentences(&choice.readings, blank, describe), &mut choice.sentences)
            }
            PublicItem::Committee(election) => {
                let struck: Vec<&Strike> =
                    strikes.iter().filter(|strike| strike.item == position).collect();
                let describe = |language, reading: &_| {
                    describe_election(language, election, reading, rules.ranking.value, &struck)
                };
                (sentences(&election.readings, blank, describe), &mut election.sentences)
            }
        };
        *field = scope.iter().cloned().chain(written).collect();
    }
}

fn describe_turnout(
    language: Language,
    (took_part, quorum): (TookPart, PublicQuorum),
    total: Weight,
    is_reached: bool,
) -> String {
    let people = match took_part {
        TookPart::All(all) => return participation_sentence(language, all, total),
        TookPart::Valid(Votes { people: 0, .. }) => {
            return participation_sentence(language, Weight::ZERO, total);
        }
        TookPart::Valid(votes) => describe_people(language, votes.people),
    };

    let [zh, en] = if is_reached {
        [
            "人数和面积都达到三分之二，表决有效",
            "at least two thirds of both owners and area: the vote is valid",
        ]
    } else if quorum.people == Standing::Below {
        [
            "人数未达到三分之二，未达参与比例，未形成有效决定",
            "less than two thirds of the owners: too few for an effective decision",
        ]
    } else {
        [
            "人数达到三分之二，面积未达到三分之二，未达参与比例，未形成有效决定",
            "two thirds of the owners but not of the area: too few for an effective decision",
        ]
    };
    let all = describe_weight(language, total);
    match language {
        Chinese => format!("参加表决的业主 {people}（全体 {all}），{zh}（民法典第二百七十八条）。"),
        English => format!("{people} took part of {all}, {en} (Civil Code, article 278)."),
    }
}

/// Returns the votes, and how they compare with the majority. The smallest possible area is given
/// only if it proves the majority.
fn describe_votes(
    language: Language,
    majority: Majority,
    (votes, approval): (Votes, PublicApproval),
    took_part: TookPart,
) -> [String; 2] {
    let (reached, missed, share) = match majority {
        Majority::Ordinary => ("过半数", "未过半数", "a majority"),
        Majority::Special => ("达到四分之三", "未达到四分之三", "three quarters"),
    };
    let has_heads = match majority {
        Majority::Ordinary => approval.standing.people == Standing::Above,
        Majority::Special => approval.standing.people != Standing::Below,
    };
    let is_implied =
        approval.carried && Possible::majority(majority, votes, took_part.into()).is_certain();

    let people = describe_people(language, votes.people);
    let least = votes.area_range.least.div_euclid(100);
    let figures = match (language, is_implied) {
        (Chinese, true) => format!("{people}、面积不少于 {least} ㎡"),
        (English, true) => format!("{people} with at least {least} m²"),
        (_, false) => people,
    };
    let standing = match (language, approval.carried, has_heads) {
        (Chinese, true, _) if is_implied => format!("都{reached}"),
        (Chinese, true, _) => format!("人数和面积都{reached}"),
        (Chinese, false, true) => format!("人数{reached}，面积{missed}"),
        (Chinese, false, false) => format!("人数{missed}"),
        (English, true, _) => format!("{share} of both owners and area"),
        (English, false, true) => format!("{share} of owners but not of area"),
        (English, false, false) => format!("which is not {share}"),
    };
    [figures, standing]
}

fn is_nobody(took_part: TookPart) -> bool {
    Votes::from(took_part).people == 0
}

fn describe_matter(
    language: Language,
    matter: &PublicMatter,
    reading: &PublicMatterReading,
) -> Vec<String> {
    let PublicMatterReading { took_part, participation, approval, verdict } = *reading;
    let has_quorum = verdict != MatterVerdict::TooFewTookPart;
    let total = matter.turnout.both.total;
    let turnout = describe_turnout(language, (took_part, participation), total, has_quorum);

    let title = &matter.title;
    if is_nobody(took_part) {
        return vec![turnout, nobody_sentence(language, title)];
    }

    let [favour, ..] = &matter.options;
    let [votes, standing] =
        describe_votes(language, matter.majority, (favour.both, approval), took_part);
    let [zh, en] = match verdict {
        MatterVerdict::TooFewTookPart => {
            ["未达参与比例，未形成有效决定", "too few took part, no effective decision"]
        }
        MatterVerdict::Carried => ["通过", "carried"],
        MatterVerdict::Rejected | MatterVerdict::NoDecision => ["未通过", "not carried"],
    };
    let outcome = match language {
        Chinese => format!("{title}：同意 {votes}，{standing}，{zh}（民法典第二百七十八条）。"),
        English => {
            format!("{title}: {votes} in favour, {standing}: {en} (Civil Code, article 278).")
        }
    };
    vec![turnout, outcome]
}

fn describe_choice(
    language: Language,
    choice: &PublicChoice,
    reading: &PublicChoiceReading,
) -> Vec<String> {
    let PublicChoiceReading { took_part, participation, verdict, winner, .. } = *reading;
    let has_quorum = verdict != MatterVerdict::TooFewTookPart;
    let total = choice.turnout.both.total;
    let turnout = describe_turnout(language, (took_part, participation), total, has_quorum);
    if is_nobody(took_part) {
        return vec![turnout, nobody_sentence(language, &choice.title)];
    }

    let against = choice.options.get(reading.approvals.len()).map_or(0, |one| one.both.people);
    let outcome = ChoiceWording {
        title: &choice.title,
        names: choice.options.iter().map(|option| option.name.as_str()).collect(),
        verdict,
        winner,
        run_off: &reading.run_off,
        against: describe_people(language, against),
        both_exceed_half: ["人数和面积都过半数", "a majority of both owners and area"],
    };

    let offers = choice.options.iter().zip(&reading.approvals).map(|(offer, approval)| {
        let name = &offer.name;
        let [votes, standing] =
            describe_votes(language, choice.majority, (offer.both, *approval), took_part);
        match language {
            Chinese => format!("“{name}”得到 {votes}同意，{standing}。"),
            English => format!("“{name}”: {votes} in favour, {standing}."),
        }
    });
    [turnout, outcome.describe(language)].into_iter().chain(offers).collect()
}

fn describe_election(
    language: Language,
    election: &PublicCommittee,
    reading: &PublicCommitteeReading,
    ranking: Ranking,
    struck: &[&Strike],
) -> Vec<String> {
    let PublicCommitteeReading { took_part, participation, verdict, .. } = *reading;
    let has_quorum = verdict != CommitteeVerdict::TooFewTookPart;
    let total = election.turnout.both.total;
    let seating = reading.seating();
    let mut outcome = seating.describe(language, election.seats);
    let positions: Vec<usize> = struck.iter().map(|strike| strike.candidate).collect();
    match (language, describe_ranking(&election.options, reading, ranking, &positions)) {
        (Chinese, Some([zh, _])) => outcome.push_str(zh),
        (English, Some([_, en])) => outcome = format!("{outcome} {en}"),
        (_, None) => {}
    }

    let turnout = describe_turnout(language, (took_part, participation), total, has_quorum);
    let mut lines = vec![turnout, outcome];
    for (candidate, (option, approval)) in
        election.options.iter().zip(&reading.approvals).enumerate()
    {
        let name = &option.name;
        let [votes, standing] =
            describe_votes(language, Majority::Ordinary, (option.both, *approval), took_part);
        let strike = struck.iter().find(|strike| strike.candidate == candidate);
        let [zh, en] = seating.describe_place(candidate, approval.carried);

        lines.push(match (language, strike.map(|strike| strike.describe_effect(language))) {
            (Chinese, Some(effect)) => format!("{name}得到 {votes}同意，{standing}；{effect}。"),
            (English, Some(effect)) => format!("{name}: {votes} in favour, {standing}; {effect}."),
            (_, None) if is_nobody(took_part) => nobody_sentence(language, name),
            (Chinese, None) => {
                format!("{name}得到 {votes}同意，{standing}，{zh}（民法典第二百七十八条）。")
            }
            (English, None) => {
                format!("{name}: {votes} in favour, {standing}: {en} (Civil Code, article 278).")
            }
        });
    }
    lines
}

/// Explains an order that the candidates' head counts do not. `struck` has positions.
pub fn describe_ranking(
    options: &[PublicOption],
    reading: &PublicCommitteeReading,
    ranking: Ranking,
    struck: &[usize],
) -> Option<Text> {
    let candidates = options.iter().zip(&reading.approvals).enumerate();
    let qualified: Vec<u64> = candidates
        .filter(|(candidate, (_, approval))| approval.carried && !struck.contains(candidate))
        .map(|(_, (option, _))| option.both.people)
        .collect();
    if reading.verdict == CommitteeVerdict::TooFewTookPart || qualified.len() < 2 {
        return None;
    }

    match ranking {
        Ranking::PeopleThenArea => (BTreeSet::from_iter(&qualified).len() < qualified.len())
            .then_some([
                "得票人数相同的，按面积排名。",
                "Candidates with equal votes are ranked by area.",
            ]),
        Ranking::AreaThenPeople => {
            Some(["候选人按得票的面积排名。", "Candidates are ranked by the area of their votes."])
        }
        Ranking::SumOfRatios => Some([
            "候选人按得票的人数比例与面积比例之和排名。",
            "Candidates are ranked by the sum of their shares of owners and area.",
        ]),
    }
}

//! A notice's legally significant sentences: the counting rules and the effect of not voting.

use yepiao_election::outcome::{Language, Majority};
use yepiao_election::package::{Agenda, AgendaItem, CommitteeItem};
use yepiao_election::rules::{Formation, NonResponse, Ranking, Rules, TieRule};

use super::choice::describe_winning_majority;

const QUORUM: &str = "须由专有部分面积占比三分之二以上且人数占比三分之二以上的业主参与表决。";

/// Describes the quorum and the majority that each item needs (民法典 278).
pub(super) fn describe_counting(package: &Agenda) -> String {
    let sentences = package.items.iter().map(|item| {
        let title = item.title();
        let rule = describe_rule(item);
        match item {
            AgendaItem::Committee(item) => format!("\n{title}：{rule}，应选 {} 人。", item.seats),
            AgendaItem::Choice(_) | AgendaItem::Matter(_) => format!("\n{title}：{rule}。"),
        }
    });
    std::iter::once(format!("按人数和专有部分面积分别计算。{QUORUM}")).chain(sentences).collect()
}

fn describe_rule(item: &AgendaItem) -> &'static str {
    match (item, item.subject().majority()) {
        (AgendaItem::Committee(_), _) => {
            "候选人得到参与表决面积过半数且人数过半数同意的，按名次当选"
        }
        (AgendaItem::Choice(_), majority) => describe_winning_majority(majority),
        (AgendaItem::Matter(_), Majority::Ordinary) => "须经参与表决面积过半数且人数过半数同意",
        (AgendaItem::Matter(_), Majority::Special) => {
            "须经参与表决面积四分之三以上且人数四分之三以上同意"
        }
    }
}

/// Describes the counting rules by item number, grouping items that share a rule.
pub(super) fn describe_counting_by_number(package: &Agenda) -> String {
    let mut groups: Vec<(&str, Vec<String>)> = Vec::new();
    for (number, rule) in (1_u32..).zip(package.items.iter().map(describe_rule)) {
        match groups.iter_mut().find(|(known, _)| *known == rule) {
            Some((_, numbers)) => numbers.push(number.to_string()),
            None => groups.push((rule, vec![number.to_string()])),
        }
    }

    let sentences =
        groups.iter().map(|(rule, numbers)| format!("第{}项，{rule}。", numbers.join("、")));
    std::iter::once(QUORUM.to_owned()).chain(sentences).collect()
}

/// How candidates and offers are ranked.
pub(super) const fn describe_ranking_order(rules: &Rules) -> &'static str {
    match rules.ranking.value {
        Ranking::PeopleThenArea => "先比得票人数，再比面积",
        Ranking::AreaThenPeople => "先比得票面积，再比人数",
        Ranking::SumOfRatios => "按得票人数占比与面积占比之和排列",
    }
}

/// How candidates are ranked, and what decides a tie.
pub(super) fn describe_ranking(rules: &Rules) -> String {
    let order = describe_ranking_order(rules);
    let tie = match rules.tie.value {
        TieRule::Revote => "再次投票",
        TieRule::Lot => "抽签",
    };
    format!("候选人的名次{order}；并列而影响当选的，{tie}决定。")
}

/// States the minimum number of members needed to form a committee. Empty for a by-election.
pub(super) fn describe_minimum_size(
    item: &CommitteeItem,
    rules: &Rules,
    formation: Formation,
) -> String {
    match item.committee(rules, formation).least {
        0 | 1 => String::new(),
        least => format!("如果得票过半的不足 {least} 人，业主委员会就不能产生。"),
    }
}

/// Describes the effect of not voting.
pub const fn silence_words(language: Language, rule: NonResponse) -> &'static str {
    match (language, rule) {
        (Language::Chinese, NonResponse::NotParticipating) => {
            "没有投票的，不计入参与表决，也不算同意。"
        }
        (Language::Chinese, NonResponse::FollowsMajority) => {
            "没有投票的，不计入参与表决。按议事规则，选票已送达而没有投票的，另行统计时计入多数意见，该统计单独公布。"
        }
        (Language::English, NonResponse::NotParticipating) => {
            "Who does not vote does not take part and is not in favour."
        }
        (Language::English, NonResponse::FollowsMajority) => {
            "Who does not vote does not take part. By the rules of procedure a second, separate count adds those who were handed a ballot to the majority."
        }
    }
}

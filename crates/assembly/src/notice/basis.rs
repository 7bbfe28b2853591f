//! Drafts a notice's legal basis (法律依据), citing national law and then local law.

use std::collections::BTreeSet;

use yepiao_election::rules::{Basis, Ruled, Rules};

use crate::convener::Convener;
use crate::notice::{Kind, Known};

/// The marker in a rule's source that introduces articles specific to the first meeting.
const FIRST_MEETING: &str = "首次会议另见";

/// The citations for a notice.
pub(super) fn cite(kind: Kind, rules: &Rules, known: &Known) -> String {
    let national = if known.convener == Convener::PreparatoryGroup {
        kind.legal_basis()
    } else {
        cite_for_later_meeting(kind)
    };

    let is_first = known.is_first_meeting;
    let articles: BTreeSet<(&str, u8)> = list_sources(kind, rules)
        .into_iter()
        .flatten()
        .flat_map(|source| source.split(FIRST_MEETING).take(if is_first { 2 } else { 1 }))
        .flat_map(parse_articles)
        .filter(|(law, _)| !national.contains(law))
        .collect();

    let mut text = national.to_owned();
    let mut previous = "";
    for (law, article) in articles {
        text.push_str(&if law == previous { "、".to_owned() } else { format!("；{law}") });
        text.push_str(&format!("第{}条", format_numeral(article)));
        previous = law;
    }
    text
}

/// National law without articles 10 to 12 of 指导规则, which are about the preparatory group.
const fn cite_for_later_meeting(kind: Kind) -> &'static str {
    match kind {
        Kind::Roll => {
            "《最高人民法院关于审理建筑物区分所有权纠纷案件适用法律若干问题的解释》第八条、第九条"
        }
        Kind::DraftRules => "《中华人民共和国民法典》第二百七十八条",
        Kind::CandidateMethod | Kind::CallForCandidates | Kind::Candidates => {
            "《业主大会和业主委员会指导规则》第三十一条"
        }
        _ => kind.legal_basis(),
    }
}

/// The sources of the rules behind a notice, with `None` for any not verified against the statute.
fn list_sources(kind: Kind, rules: &Rules) -> Vec<Option<&str>> {
    fn statute<T>(rule: &Ruled<T>) -> Option<&str> {
        (rule.basis == Basis::L).then_some(&rule.source)
    }

    match kind {
        Kind::GroupFormed => vec![statute(&rules.chair_body)],
        Kind::Roll => vec![statute(&rules.roll_publish_days), statute(&rules.merge_owner)],
        Kind::CandidateMethod | Kind::CallForCandidates => {
            vec![statute(&rules.seats), statute(&rules.alternates)]
        }
        Kind::Candidates => vec![statute(&rules.candidate_publish_days)],
        Kind::Meeting => vec![statute(&rules.notice_days), statute(&rules.channel)],
        Kind::VotingOpens | Kind::Reminder | Kind::Extension => vec![statute(&rules.channel)],
        Kind::Result => vec![statute(&rules.result_publish_days)],
        Kind::Filing => vec![statute(&rules.filing_days)],
        Kind::DraftRules | Kind::Counting | Kind::FirstCommitteeMeeting | Kind::Correction => {
            Vec::new()
        }
    }
}

/// Parses the law and articles from a source such as `《吉林省物业管理条例》第 37、38 条：…`. Empty for other
/// formats.
fn parse_articles(source: &str) -> Vec<(&str, u8)> {
    let Some(law) = source.split_inclusive('》').next().filter(|law| law.starts_with('《'))
    else {
        return Vec::new();
    };
    let numbers =
        source.strip_prefix(law).and_then(|rest| rest.strip_prefix('第')?.split_once('条'));
    let numbers = numbers.into_iter().flat_map(|(numbers, _)| numbers.split('、'));
    numbers.filter_map(|number| Some((law, number.trim().parse().ok()?))).collect()
}

/// Formats a number in Chinese numerals (`三十七`), or in digits from 100 up.
fn format_numeral(number: u8) -> String {
    let digit = |value: u8| {
        let mut digits = "一二三四五六七八九".chars().zip(1..);
        digits.find(|(_, known)| *known == value).map(|(digit, _)| digit)
    };
    let tens = number.div_euclid(10);
    let ones = number.rem_euclid(10);
    if tens > 9 {
        return number.to_string();
    }
    [digit(tens).filter(|_| tens > 1), (tens > 0).then_some('十'), digit(ones)]
        .into_iter()
        .flatten()
        .collect()
}

#[cfg(test)]
mod tests {
    use yepiao_election::rules::{RuleSet, find_place};

    use super::*;

    #[test]
    fn a_notice_cites_the_applicable_local_articles() {
        let local = |text: &str, kind: Kind, is_first_meeting: bool| {
            let known = Known { is_first_meeting, ..Known::default() };
            let cited = cite(kind, RuleSet::parse(text.as_bytes()).unwrap().rules(), &known);
            cited.strip_prefix(kind.legal_basis()).unwrap().to_owned()
        };

        let jilin = find_place("jilin").unwrap();
        assert_eq!(
            local(jilin, Kind::Meeting, false),
            "；《吉林省物业管理条例》第三十七条、第三十八条"
        );
        assert_eq!(
            local(jilin, Kind::Roll, false),
            "；《吉林省物业管理条例》第二十八条、第三十二条"
        );

        let shanghai = find_place("shanghai").unwrap();
        assert_eq!(local(shanghai, Kind::Meeting, true), "；《上海市住宅物业管理规定》第十九条");
        assert_eq!(local(shanghai, Kind::Meeting, false), "");

        // Shandong's period is an assumption, so its article is not cited.
        assert_eq!(local(find_place("shandong").unwrap(), Kind::Candidates, false), "");
        for kind in Kind::ALL {
            assert_eq!(
                local(include_str!("../../../election/src/rules/national.toml"), kind, true),
                ""
            );
        }
        assert_eq!([7, 10, 20, 112].map(format_numeral), ["七", "十", "二十", "112"]);
    }
}

//! Warnings that could change how a reader interprets the result in a valid record.

use yepiao_election::certificate::DecisionItem;
use yepiao_election::envelope::EnvelopeCounts;
use yepiao_election::language::{Language, Text};
use yepiao_election::outcome::{CommitteeVerdict, Readings};
use yepiao_election::record::AuditedRecord;
use yepiao_election::rules::Identification;

use super::{ballots, remarks};
use crate::cli::verify::sheet::describe_counts;

pub(super) fn list_warnings(record: &AuditedRecord, lang: Language) -> Vec<String> {
    let report = &record.report;
    let mut warnings = Vec::new();

    let items = record.decision.iter().flat_map(|decision| &decision.items);
    for (number, item) in (1_usize..).zip(items) {
        for [zh, en] in find_open_seats(item).into_iter().chain(find_other_reading(item)) {
            warnings.push(
                lang.select([format!("第 {number} 项：{zh}"), format!("Item {number}: {en}")]),
            );
        }
    }

    warnings.extend(ballots::describe_losses(record, lang));
    warnings.extend(remarks::window(report, lang));
    warnings.extend(remarks::describe_missing_cosigners(report, lang));

    let weakly_identified = record.ballots_by_level().get(&Identification::Digits);
    let counts = [
        (report.voids.len(), ["张选票被工作人员作废。", "Ballots that the staff declared void"]),
        (
            record.decision.as_ref().map_or(0, |_| record.strikes.len()),
            ["名候选人在公告以后退出或被除名。", "Candidates removed after the announcement"],
        ),
        (
            weakly_identified.copied().unwrap_or_default(),
            [
                "人只核对了身份证号后四位。",
                "Voters identified only by the last four digits of their ID number",
            ],
        ),
    ];
    warnings.extend(describe_counts(&counts, lang));
    warnings.extend(
        EnvelopeCounts::of(&record.envelopes).map(|counts| remarks::envelopes(counts, lang)),
    );
    warnings
}

fn find_open_seats(item: &DecisionItem) -> Option<Text> {
    let DecisionItem::Committee(result) = item else { return None };
    match result.readings.by_rule.verdict {
        CommitteeVerdict::Tied => {
            Some(["有候选人得票相同，要另行决定。", "a tie has to be decided separately."])
        }
        CommitteeVerdict::SeatsEmpty => Some(["有席位空缺。", "some seats remain empty."]),
        CommitteeVerdict::Complete
        | CommitteeVerdict::TooFewElected
        | CommitteeVerdict::TooFewTookPart => None,
    }
}

fn find_other_reading(item: &DecisionItem) -> Option<Text> {
    let differs = match item {
        DecisionItem::Committee(result) => {
            let Readings { by_rule, otherwise } = &result.readings;
            by_rule.verdict != otherwise.verdict
                || by_rule.elected.len() != otherwise.elected.len()
                || by_rule.elected.iter().any(|candidate| !otherwise.elected.contains(candidate))
        }
        DecisionItem::Matter(result) => {
            result.readings.by_rule.verdict != result.readings.otherwise.verdict
        }
        DecisionItem::Choice(result) => {
            result.readings.by_rule.verdict != result.readings.otherwise.verdict
        }
    };
    differs.then_some([
        "结果取决于空白票、无效票算不算参与，这里按本次的规则算。",
        "the result depends on whether blank and invalid ballots count as turnout. This report \
         follows the poll's rules.",
    ])
}

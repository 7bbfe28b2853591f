//! Warnings that could change how a reader interprets the result in a valid record.

use yepiao_election::certificate::DecisionItem;
use yepiao_election::envelope::EnvelopeCounts;
use yepiao_election::language::{Language, Text};
use yepiao_election::outcome::CommitteeVerdict;
use yepiao_election::rules::Identification;

use super::{Checked, ballots, disclosure, remarks};
use crate::cli::verify::sheet::describe_counts;

pub(super) fn list_warnings(checked: &Checked, lang: Language) -> Vec<String> {
    let record = &checked.record;
    let report = &record.report;
    let mut warnings = disclosure::list_lines(checked, lang, |line| line.warning);

    let items = record.decision.iter().flat_map(|decision| &decision.items);
    for (number, item) in (1_usize..).zip(items) {
        if let Some([zh, en]) = find_open_seats(item) {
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

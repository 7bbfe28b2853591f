//! Describes individual ballots in the text report: voided ones, lost ones and those with a
//! receipt.

use yepiao_election::language::Language;
use yepiao_election::log::leaf::Entry;
use yepiao_election::log::loss::{Loss, LostVotes};
use yepiao_election::log::receipt::Receipt;
use yepiao_election::log::replay::{Fate, LoggedBallot, LoggedVoid};
use yepiao_election::record::{AuditedRecord, Edition, RecordFormat, RecordReport, RecordStage};
use yepiao_election::weight::SquareMetres;

use crate::cli::terminal::{printable, wrap_hanging};
use crate::cli::verify::human::TEXT;

/// The maximum number of voided ballots listed. The JSON report has all of them.
const MAX_LISTED: usize = 50;

/// Lists who voided each ballot and why, and the reason for any cancellation.
pub(super) fn decisions(report: &RecordReport, lang: Language) -> String {
    let mut text = String::new();
    for void in report.voids.iter().take(MAX_LISTED) {
        let LoggedVoid { ballot, index, .. } = void;
        let reason = describe_void_reason(void, lang);
        let line = lang.select([
            format!("第 {ballot} 条的选票由第 {index} 条作废。{reason}"),
            format!("Ballot {ballot} was voided by entry {index}. {reason}"),
        ]);
        text.push_str(&wrap_hanging("  · ", &line));
    }

    let more = report.voids.len().saturating_sub(MAX_LISTED);
    if more > 0 {
        text.push_str(&lang.select([
            format!("  · 还有 {more} 张作废的选票，用 --json 看全部\n"),
            format!("  · and {more} more voided; --json lists all of them\n"),
        ]));
    }

    if let Some(cancelled) = &report.cancelled {
        let reason = printable(&cancelled.reason, TEXT);
        let line = lang.select([
            format!("第 {} 条：表决取消。理由：{reason}", cancelled.index),
            format!("Entry {}: the poll was cancelled. Reason: {reason}", cancelled.index),
        ]);
        text.push_str(&wrap_hanging("  · ", &line));
    }
    text
}

/// Describes the log position of a receipt's ballot, and whether it counts.
pub(super) fn found(record: &AuditedRecord, index: u64, lang: Language) -> String {
    let place = lang.select([
        format!("这张选票在公开记录第 {index} 条"),
        format!("the ballot is entry {index} of the log"),
    ]);
    let Some(ballot) = record.ballot(index) else { return place };

    let voids = &record.report.voids;
    let void = |by: u64| {
        voids.binary_search_by_key(&by, |void| void.index).ok().and_then(|at| voids.get(at))
    };
    let status = match ballot.fate {
        Fate::Counts if record.report.stage == RecordStage::Cancelled => lang
            .pick(
                "，表决已取消，所有选票都不计",
                "; the poll was cancelled, so no ballots are counted",
            )
            .to_owned(),
        Fate::Counts => match find_counted_area(record, ballot).map(SquareMetres) {
            Some(area) => lang.select([
                format!("，按 {area} ㎡ 计入结果"),
                format!(", and counts with {area} m²"),
            ]),
            None => lang.pick("，计入结果", ", and counts").to_owned(),
        },
        Fate::Void(by) => {
            let reason = void(by).map_or_default(|void| describe_void_reason(void, lang));
            lang.select([
                format!("，没有计入：第 {by} 条把它作废了。{reason}"),
                format!(", but does not count: entry {by} voided it. {reason}"),
            ])
        }
        Fate::Replaced(by) => lang.select([
            format!("，没有计入：同一位业主又投了一次，以第 {by} 条为准"),
            format!(", but does not count: the voter replaced it with entry {by}"),
        ]),
        Fate::Paper(by) => lang.select([
            format!("，没有计入：同一位业主用了纸质选票，见第 {by} 条"),
            format!(", but does not count: the voter voted on paper (entry {by})"),
        ]),
    };
    format!("{place}{status}")
}

/// The area with which a ballot counts. Its owner cannot look that up in a public record.
pub(super) fn find_counted_area(record: &AuditedRecord, ballot: &LoggedBallot) -> Option<u64> {
    let is_counted = ballot.counts() && record.report.stage != RecordStage::Cancelled;
    let area = record.area_of(&ballot.credential)?;
    (is_counted && record.report.format == RecordFormat::TwoEditions).then_some(area)
}

/// Describes each loss of log entries, followed by the receipts submitted for lost ballots.
pub(in crate::cli) fn describe_losses(
    record: &AuditedRecord,
    figures: Edition,
    lang: Language,
) -> Vec<String> {
    let losses = record.losses.iter().map(|one| describe_loss(one, lang));
    losses.chain(record.lost_votes.map(|votes| lost_votes(votes, figures, lang))).collect()
}

/// Describes a loss of log entries and its effect on voters.
fn describe_loss(loss: &Loss, lang: Language) -> String {
    let Loss { index, kept, size, .. } = loss;
    let entries = size.saturating_sub(*kept);
    let last = size.saturating_sub(1);
    lang.select([
        format!(
            "服务器从备份恢复过，丢了 {entries} 条记录（原来的第 {kept} 条到第 {last} 条，见第 \
             {index} 条）。这期间投的票没有计入，\
             除非那位业主后来又投了一次：请问清楚有没有通知到他们。"
        ),
        format!(
            "The service was restored from a backup and lost {entries} entries (originally \
             {kept} to {last}; see entry {index}). The lost votes do not count, so ask whether \
             everyone affected was told to vote again."
        ),
    ])
}

/// Gives the number of receipts for lost ballots, and the voting weight missing from the result.
fn lost_votes(votes: LostVotes, figures: Edition, lang: Language) -> String {
    let receipts = votes.receipts;
    let people = votes.uncounted.people;
    let area = SquareMetres(votes.uncounted.area);
    let area = match figures {
        Edition::Full => lang.select([format!("（{area} 平方米）"), format!(" ({area} m²)")]),
        Edition::Public => String::new(),
    };

    lang.select([
        format!("业主交回了 {receipts} 份丢失选票的回执。其中 {people} 人{area}没有票计入结果。"),
        format!(
            "Receipts handed in for lost ballots: {receipts}. Of those voters, still not counted: \
             {people}{area}."
        ),
    ])
}

/// Explains that a saved checkpoint covers lost entries.
pub(super) fn describe_lost_checkpoint(loss: &Loss, lang: Language) -> String {
    let Loss { index, kept, .. } = loss;
    lang.select([
        format!("签名时的第 {kept} 条以后，在服务器从备份恢复时丢了，公开记录第 {index} 条写明了"),
        format!(
            "the entries it covers from {kept} onwards were lost in a restore (see entry \
             {index})"
        ),
    ])
}

/// Explains that a receipt's ballot was lost, and whether the voter voted again.
pub(super) fn lost(
    record: &AuditedRecord,
    loss: &Loss,
    receipt: &Receipt,
    lang: Language,
) -> String {
    let again = match &receipt.leaf.entry {
        Entry::Ballot { credential, .. } => record
            .ballots
            .iter()
            .find(|ballot| ballot.credential == *credential && ballot.counts())
            .map(|ballot| ballot.index),
        _ => None,
    };
    let next = match again {
        Some(again) => lang.select([
            format!("；这位业主后来又投了一次，第 {again} 条计入结果"),
            format!("; the voter voted again, and entry {again} counts"),
        ]),
        None => lang.select([
            "；这位业主没有另外的电子选票：没有用纸质选票的话，请提出异议".to_owned(),
            "; the voter has no other electronic ballot, and should object unless they voted on \
             paper"
                .to_owned(),
        ]),
    };

    let lost = lang.select([
        format!("这张选票在服务器从备份恢复时丢了，没有计入（见第 {} 条）", loss.index),
        format!("the ballot was lost in a restore and does not count (see entry {})", loss.index),
    ]);
    format!("{lost}{next}")
}

fn describe_void_reason(void: &LoggedVoid, lang: Language) -> String {
    let reason = printable(&void.reason, TEXT);
    let authority = printable(&void.authority, TEXT);
    lang.select([
        format!("理由：{reason}。决定人：{authority}"),
        format!("Reason: {reason}. Decided by: {authority}"),
    ])
}

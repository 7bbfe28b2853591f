//! Lists the remarks about a record's result: its disclosure, and what the verifier itself noticed.

use yepiao_election::disclosure::{Level, Line, Period, Remark};
use yepiao_election::envelope::EnvelopeCounts;
use yepiao_election::outcome::CommitteeVerdict;
use yepiao_election::record::AuditedRecord;
use yepiao_election::rules::Identification;
use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::outcome::Outcome;
use super::{Checked, ballots, remarks};
use crate::cli::prelude::*;

/// The maximum length of a line, which leaves room for the longest reason and names.
const MAX_LINE_CHARS: usize = 2_000;

/// A record does not show whether the platform was used, so this is a fact and not a warning.
const PAPER_BALLOTS_ONLY: Text = [
    "按规则，网上表决只能用政府的平台，这份档案里只有纸质选票。如果有业主在平台上投了票，这里就只是部分结果。",
    "The rules allow online votes only on the government's platform, so this record has only paper \
     ballots. If any owners voted on the platform, this is a partial result.",
];

/// Returns the selected remarks, escaped for display.
pub(super) fn list_lines(
    checked: &Checked,
    lang: Language,
    is_wanted: impl Fn(&Line) -> bool,
) -> Vec<String> {
    let lines = list_all(checked).into_iter().filter(is_wanted);
    lines.map(|line| printable(&lang.select([line.zh, line.en]), MAX_LINE_CHARS)).collect()
}

pub(super) fn list_at_level(checked: &Checked, lang: Language, level: Level) -> Vec<String> {
    list_lines(checked, lang, |line| line.level == level)
}

/// Returns the headline for a valid record whose result should not get a green tick.
pub(super) fn find_reservation(checked: &Checked) -> Option<Text> {
    let disclosure = checked.disclosure.as_ref()?;
    if checked.is_superseded() {
        Some([
            "档案检查通过，但不是最新的结果",
            "The record is valid, but its result is out of date",
        ])
    } else if disclosure.items.iter().any(|item| item.annulled) {
        Some(["档案检查通过，但有结果已被撤销", "The record is valid, but a result was annulled"])
    } else if disclosure.needs_ruling() {
        Some(["档案检查通过，但结果有疑问", "The record is valid, but its result is in doubt"])
    } else if disclosure.level() == Level::Warning {
        Some([
            "档案检查通过，但有情况需要注意",
            "The record is valid, but its result has a warning",
        ])
    } else {
        None
    }
}

fn list_all(checked: &Checked) -> Vec<Line> {
    let record = &checked.record;
    let report = &record.report;
    let mut lines = checked.disclosure.as_ref().map_or_default(|one| one.lines.clone());

    let result = checked.result();
    if record.has_official_platform && result.is_some() {
        lines.push(Line::new(Remark::OfficialPlatform, PAPER_BALLOTS_ONLY));
    }

    let items = result.iter().flat_map(|result| &result.items);
    for (position, item) in items.enumerate() {
        if let Some(text) = find_open_seats(item.outcome) {
            lines.push(Line::new(Remark::OpenSeats, text).about_item(position));
        }
    }

    // A disclosure weighs the losses. Without a result, nothing shows that they are harmless.
    let loss = if checked.disclosure.is_some() { Remark::Explanation } else { Remark::CouldChange };
    lines.extend(to_lines(loss, |lang| ballots::describe_losses(record, checked.figures, lang)));
    if !is_window_disclosed(checked) {
        lines.extend(to_lines(classify_window(record), |lang| remarks::window(report, lang)));
    }
    lines.extend(to_lines(Remark::MissingCosigner, |lang| {
        remarks::describe_missing_cosigners(report, lang)
    }));
    lines.extend(describe_counts(record, result.map_or(0, |_| record.strikes.len())));
    lines
}

fn to_lines<I: IntoIterator<Item = String>>(
    remark: Remark<'_>,
    describe: impl Fn(Language) -> I,
) -> Vec<Line> {
    let texts = describe(Language::Chinese).into_iter().zip(describe(Language::English));
    texts.map(|(zh, en)| Line::new(remark, [zh, en])).collect()
}

/// Whether the disclosure already reports a short voting period, of about the length that the log
/// shows. The two differ a little, because the opening is logged just after its scheduled time.
fn is_window_disclosed(checked: &Checked) -> bool {
    let Some(window) = checked.record.report.remarks.window else { return false };
    let length = window.until.saturating_sub(window.from);

    let mut periods = checked.disclosure.iter().flat_map(|disclosure| &disclosure.facts.periods);
    periods.any(|short| {
        short.period == Period::VoteWindow
            && short.actual_ms.abs_diff(length) < HOUR_MS.unsigned_abs()
    })
}

/// Says in which direction the voting period breaks the rules, if it does.
fn classify_window(record: &AuditedRecord) -> Remark<'static> {
    let is_long = record.report.remarks.window.is_some_and(|window| {
        let days = window.until.saturating_sub(window.from).div_euclid(DAY_MS.unsigned_abs());
        days >= u64::from(window.days.max)
    });
    if is_long { Remark::LongVotingPeriod } else { Remark::ShortPeriod }
}

fn describe_counts(record: &AuditedRecord, strikes: usize) -> Vec<Line> {
    let weakly_identified = record.ballots_by_level().get(&Identification::Digits);
    let envelopes = EnvelopeCounts::of(&record.envelopes).unwrap_or_default();
    let counts = [
        (
            Remark::Voids,
            record.report.voids.len(),
            ["张选票被工作人员作废。", "Ballots that the staff declared void"],
        ),
        (
            Remark::Strikes,
            strikes,
            ["名候选人在公告以后退出或被除名。", "Candidates removed after the announcement"],
        ),
        (
            Remark::WeakIdentification,
            weakly_identified.copied().unwrap_or_default(),
            [
                "人只核对了身份证号后四位。",
                "Voters identified only by the last four digits of their ID number",
            ],
        ),
        (
            Remark::SpecialEnvelopes,
            envelopes.proxy,
            ["张纸质选票是委托代投的。", "Paper ballots cast by proxy"],
        ),
        (
            Remark::SpecialEnvelopes,
            envelopes.guardian,
            ["张纸质选票是监护人代投的。", "Paper ballots cast by a guardian"],
        ),
        (
            Remark::SpecialEnvelopes,
            envelopes.help,
            ["张纸质选票是上门帮扶填写的。", "Paper ballots cast with assistance"],
        ),
        (
            Remark::SpecialEnvelopes,
            // Recording a box's envelopes after voting has ended is the ordinary procedure.
            envelopes.afterwards.saturating_sub(record.boxed_envelopes()),
            ["张纸质选票是两人事后补录的。", "Paper ballots entered later by two tellers"],
        ),
    ];

    let mut lines = Vec::new();
    for (remark, count, [zh, en]) in counts.into_iter().filter(|(_, count, _)| *count > 0) {
        lines.push(Line::new(remark, [format!("有 {count} {zh}"), format!("{en}: {count}.")]));
    }
    lines
}

const fn find_open_seats(outcome: Outcome<'_>) -> Option<Text> {
    let Outcome::Election { verdict, .. } = outcome else { return None };
    match verdict {
        CommitteeVerdict::Tied => {
            Some(["有候选人得票相同，要另行决定。", "a tie has to be decided separately."])
        }
        CommitteeVerdict::SeatsEmpty => Some(["有席位空缺。", "some seats remain empty."]),
        CommitteeVerdict::Complete
        | CommitteeVerdict::TooFewElected
        | CommitteeVerdict::TooFewTookPart => None,
    }
}

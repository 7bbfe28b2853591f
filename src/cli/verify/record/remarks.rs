//! The notes in the text report, which give context for the result.

use yepiao_election::language::Language;
use yepiao_election::log::opening::Maker;
use yepiao_election::record::{AuditedRecord, RecordReport};
use yepiao_election::rules::Identification;
use yepiao_election::weight::{SquareMetres, Weight};

use super::{Checked, edition};
use crate::cli::terminal::{printable, wrap_hanging};
use crate::cli::verify::human::TEXT;

/// Renders all notes as a bulleted list, which may be empty.
pub(super) fn remarks(checked: &Checked, lang: Language) -> String {
    let record = &checked.record;
    let report = &record.report;
    let mut notes = Vec::new();
    notes.extend(edition::describe_secrecy(checked, lang).map(str::to_owned));
    notes.extend(edition::suggest_exact(checked, lang).map(str::to_owned));
    notes.extend(describe_parking(report, lang));
    notes.extend(describe_assumed_rules(report, lang));
    notes.extend(
        report.opening.as_ref().filter(|_| !is_paper_only(report)).map(|opening| {
            describe_credential_issuer(opening.credentials.made_by, lang).to_owned()
        }),
    );
    notes.extend(levels(record, lang));
    notes.iter().map(|line| wrap_hanging("  · ", line)).collect()
}

/// Whether all ballots were on paper, so that nobody can have misused a credential.
pub(super) const fn is_paper_only(report: &RecordReport) -> bool {
    report.log.ballots == 0 && report.log.papers > 0
}

const fn describe_credential_issuer(maker: Maker, lang: Language) -> &'static str {
    match maker {
        Maker::Authority => lang.pick(
            "投票资格码由投票系统以外的人制作。",
            "The credentials were generated outside the service.",
        ),
        Maker::Service => lang.pick(
            "投票资格码由投票系统自己制作：管系统的人能替没有投票的业主投票，请核对参加名单。",
            "The service generated the credentials itself, so its operator could cast ballots in \
             the name of owners who did not vote. Check the participation list.",
        ),
    }
}

/// Describes the voting period if its length is outside the range set by the rules.
pub(super) fn window(report: &RecordReport, lang: Language) -> Option<String> {
    const HOUR: u64 = 3_600_000;
    let window = report.remarks.window.filter(|window| !window.kept)?;
    let hours = window.until.saturating_sub(window.from).div_euclid(HOUR);
    let days = hours.div_euclid(24);
    let hours = hours.rem_euclid(24);
    let least = window.days.min;
    let most = window.days.max;

    Some(lang.select([
        format!("投票历时 {days} 天 {hours} 小时，规则是 {least} 到 {most} 天：应有公布过的理由，请查公告。"),
        format!("Voting lasted {days} days and {hours} hours, but the rules require {least} to \
             {most} days. Check the notices for a published reason."),
    ]))
}

/// Gives the totals with and without parking spaces, if they differ.
fn describe_parking(report: &RecordReport, lang: Language) -> Option<String> {
    let totals = report.remarks.parking?;
    let figures = |weight: Weight| {
        lang.select([
            format!("{} 人、{} ㎡", weight.people, SquareMetres(weight.area)),
            format!("{} owners with {} m²", weight.people, SquareMetres(weight.area)),
        ])
    };
    let with = figures(totals.with_parking);
    let without = figures(totals.without_parking);

    Some(lang.select(if totals.parking_counts {
        [
            format!("车位计入面积，全体是 {with}；不计入则是 {without}。本次按规则计入。"),
            format!(
                "The rules include parking in the area, giving {with}. Without parking, there \
                 would be {without}."
            ),
        ]
    } else {
        [
            format!("车位不计入面积，全体是 {without}；计入则是 {with}。本次按规则不计入。"),
            format!(
                "The rules exclude parking from the area, giving {without}. With parking, there \
                 would be {with}."
            ),
        ]
    }))
}

pub(super) fn describe_missing_cosigners(report: &RecordReport, lang: Language) -> Option<String> {
    let names: Vec<String> =
        report.remarks.uncosigned.iter().map(|name| printable(name, TEXT)).collect();
    let names = names.join(lang.pick("、", ", "));
    (!names.is_empty()).then(|| {
        lang.select([
            format!("约定的见证人没有在公开记录的防改码上签名：{names}。请问清楚原因。"),
            format!("These appointed witnesses did not cosign the checkpoint: {names}. Ask why."),
        ])
    })
}

/// Lists the rules that have no legal source, so that nobody mistakes them for law.
fn describe_assumed_rules(report: &RecordReport, lang: Language) -> Option<String> {
    let assumed = &report.remarks.rules.as_ref()?.assumed;
    let count = assumed.len();
    let keys = assumed.join(lang.pick("、", ", "));
    (count > 0).then(|| {
        lang.select([
            format!("规则里有 {count} 项没有法律出处，是假定的：{keys}。"),
            format!("{count} rule settings are assumptions with no legal source: {keys}."),
        ])
    })
}

/// Describes how voters were identified, with a warning if ID digits were used.
pub(super) fn levels(record: &AuditedRecord, lang: Language) -> Option<String> {
    let levels = record.ballots_by_level();
    let papers = record.report.log.papers;
    if levels.is_empty() && papers == 0 {
        return None;
    }

    let electronic = levels.iter().map(|(level, count)| {
        let name = level_name(*level, lang);
        lang.select([format!("{name} {count} 人"), format!("{count} {name}")])
    });
    let paper = lang.select(if record.has_signed_ballots() {
        [format!("在记名选票上签名 {papers} 人"), format!("{papers} by a signature on the ballot")]
    } else {
        [
            format!("纸质选票在信封上签名 {papers} 人"),
            format!("{papers} by a signature on the envelope of a paper ballot"),
        ]
    });
    let each = electronic.chain((papers > 0).then_some(paper));
    let each = each.collect::<Vec<_>>().join(lang.pick("，", ", "));

    let mut text = lang.select([
        format!("怎样核验是不是本人：{each}。"),
        format!("How voters were identified: {each}."),
    ]);
    if levels.contains_key(&Identification::Digits) {
        text.push_str(lang.pick(
            "只核对身份证号后四位很弱：知道这四位的人都能冒充。",
            " The last digits of an ID number are weak proof: anyone who knows them can \
             impersonate the owner.",
        ));
    }
    Some(text)
}

pub(super) fn level_name(level: Identification, lang: Language) -> &'static str {
    lang.select(match level {
        Identification::Sms => ["短信验证码", "by SMS code"],
        Identification::Witness => ["一位工作人员核对本人", "by one live ID check"],
        Identification::Photo => ["核对证件照片", "by a photo of the ID"],
        Identification::TwoWitnesses => {
            ["两位工作人员核对本人（不用通知单）", "by two live ID checks instead of the slip"]
        }
        Identification::Official => ["官方实名认证", "by an official real-name service"],
        Identification::Digits => {
            ["身份证号后四位", "by the last four digits of the ID number (weak)"]
        }
    })
}

/// The note on assumed rules, shortened for the printable report.
pub(super) fn count_assumed_rules(record: &AuditedRecord, lang: Language) -> Option<String> {
    let count = record.report.remarks.rules.as_ref().map_or(0, |rules| rules.assumed.len());
    (count > 0).then(|| {
        lang.select([
            format!("规则里有 {count} 项没有法律出处，是假定的。"),
            format!("Rule settings with no legal source: {count}."),
        ])
    })
}

/// Explains why no second tally is shown. Counting every non-voter would suggest a verdict for
/// which the record has no evidence.
pub(super) fn second(silent: Weight, lang: Language) -> String {
    let people = silent.people;
    let area = SquareMetres(silent.area);
    let text = lang.select([
        format!("规则里写明，选票已送达而没有投票的，另行统计时计入多数。没有表决的业主 {people} 人、面积 \
             {area} ㎡，档案里没有他们的送达记录，所以这里无法核对这项统计。它不改变表决结果。"),
        format!("The rules ask for a separate tally that counts non-voters with the majority. {people} \
             owners with {area} m² did not vote. They count only if their ballot was delivered, \
             which the record does not show, so that tally cannot be checked here. It does not \
             change the result."),
    ]);
    wrap_hanging("  ", &text)
}

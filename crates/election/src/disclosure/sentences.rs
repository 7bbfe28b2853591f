//! Puts a disclosure into Chinese and English. The sentences are not signed, so they can be
//! reworded without affecting older records.

use super::{
    Addendum, Disclosure, Doubt, Facts, IncidentKind, ItemDisclosure, Level, Line, Margin, Period,
    Remark, Returned, ShortPeriod, Stands, Subject, Sums, may_have_lowered_turnout,
};
use crate::certificate::{Decision, DecisionItem};
use crate::head_counts::Edition;
use crate::language::{Language, Text};
use crate::outcome::{describe_people, describe_weight};
use crate::ruling::{Remedy, Ruling};
use crate::time::{DAY_MS, HOUR_MS, MINUTE_MS};
use crate::weight::Weight;

const CLEAN: Text = [
    "没有未计入或有争议的选票，各项期限没有缩短。",
    "No ballots are uncounted or disputed, and no legal period was shortened.",
];
const CLEAN_AT_COUNT: Text = [
    "计票时没有未计入或有争议的选票，各项期限没有缩短。",
    "At the count, no ballots were left out or disputed, and no period was shortened.",
];
const CLEAN_WITH_SPARE_ENVELOPES: Text = [
    "交了票的业主都有一张票计入，各项期限没有缩短。",
    "Every owner who returned a ballot has a counted vote, and no period was shortened.",
];
const NOT_STATED: Text = [
    "这份档案没有说明期限是否缩短、纸质选票有无争议，请查公告。",
    "This record does not state shortened periods or disputed paper ballots. Check the notices.",
];
const SUPERSEDED: Text = [
    "这个结果后来被更正或撤销过，请重新下载选举档案。",
    "This result was later corrected or annulled. Download the record again.",
];
const MISCOUNT: Text = [
    "有工作人员答复异议时说纸质选票数错了，此后没有重新计票。",
    "A staff member upheld an objection that paper ballots were miscounted. They have not \
     been recounted since.",
];
const COURT: Text = [
    "期限不足的，即使不影响结果，法院也可能应业主的请求撤销决定。",
    "If an owner asks, a court may annul a decision because of a shortened period, even if it did \
     not affect the outcome.",
];
const ANNULLED: Text = ["结果已撤销，不再有效。", "the result was annulled and has no effect."];
const NON_VOTERS_COULD: Text = [
    "没有投票的业主如果投了票，可能改变结果。",
    "the owners who did not vote could have changed the outcome.",
];
const NON_VOTERS_COULD_NOT: Text = [
    "没有投票的业主即使都投票，也不会改变结果。",
    "the owners who did not vote could not have changed the outcome.",
];
const DEPENDS_ON_INVALID: Text = [
    "结果取决于空白票、无效票算不算参与，这里按本次的规则算。",
    "the result depends on whether blank and invalid ballots count as turnout. It follows the \
     poll's rules.",
];

pub(super) fn describe(disclosure: &Disclosure, subject: &Subject<'_>) -> Vec<Line> {
    let Disclosure { stated, facts, items, .. } = disclosure;
    let edition = disclosure.edition;
    let Subject { decision, rulings, .. } = subject;
    let mut lines = Vec::new();

    if facts.corrections > rulings.len() {
        lines.push(Line::new(Remark::Superseded, SUPERSEDED));
    }
    for ruling in *rulings {
        lines.push(Line::new(Remark::Ruling, describe_ruling(ruling, rulings)));
    }
    if facts.miscount {
        lines.push(Line::new(Remark::Miscount, MISCOUNT));
    }

    let could_change = items.iter().any(|item| item.could_change);
    for (remark, text) in describe_facts(facts, edition) {
        lines.push(Line::weighed(refine(remark, facts, decision), text, could_change));
    }
    if !facts.periods.is_empty() {
        lines.push(Line::new(Remark::Explanation, COURT));
    }

    for (position, (item, result)) in items.iter().zip(&decision.items).enumerate() {
        let item_lines = describe_item(item, result, facts, decision, edition);
        lines.extend(item_lines.into_iter().map(|line| line.about_item(position)));
    }
    if let Some(stands) = &facts.stands {
        lines.push(Line::new(Remark::Ruling, describe_stands(stands)));
    }
    lines.extend(facts.describe_warnings());

    if !stated {
        lines.push(Line::new(Remark::NotStated, NOT_STATED));
    } else if lines.iter().all(|line| line.level == Level::Fact) {
        lines.insert(0, Line::new(Remark::Clean, describe_clean(facts, subject)));
    }
    lines
}

fn describe_facts(
    facts: &Facts,
    edition: Edition,
) -> impl Iterator<Item = (Remark<'_>, Text<String>)> {
    let returned =
        if facts.has_signed_ballots() { Returned::SIGNED_BALLOT } else { Returned::ENVELOPE };

    let doubts = facts.doubts.iter().map(move |(doubt, weight)| {
        (Remark::Doubt(*doubt), describe_doubt(*doubt, format_weight(*weight, edition), returned))
    });
    let incidents =
        facts.incidents.iter().map(move |one| (Remark::Incident(one.kind), one.describe(returned)));
    let addenda = facts
        .addenda
        .iter()
        .map(move |one| (Remark::Addendum(one), one.describe(returned, edition)));
    let periods = facts.periods.iter().map(|one| (Remark::ShortPeriod, describe_period(one)));
    doubts.chain(incidents).chain(addenda).chain(periods)
}

/// Adjusts the remarks whose importance depends on other facts. If two lines report one slip, the
/// less precise one only explains the other.
fn refine<'a>(remark: Remark<'a>, facts: &Facts, decision: &Decision) -> Remark<'a> {
    let are_links_weighed =
        || facts.addenda.iter().any(|one| matches!(one, Addendum::LinkedAccounts { .. }));
    let are_only_boxes_rejected = || {
        let excluded = Sums::of_excluded_boxes(facts).map(|sums| sums.uncounted);
        facts.count(IncidentKind::BoxSealedLate) > 0
            && excluded.as_ref() == facts.doubts.get(&Doubt::Rejected)
    };

    match remark {
        Remark::Incident(IncidentKind::StaffInvited) if are_links_weighed() => Remark::Explanation,
        Remark::Doubt(Doubt::Rejected) if are_only_boxes_rejected() => Remark::Explanation,
        Remark::Addendum(Addendum::StaffNamesake { item, candidate, .. })
            if may_take_seat(decision, *item, *candidate) =>
        {
            Remark::NamesakeWon
        }
        _ => remark,
    }
}

fn may_take_seat(decision: &Decision, item: usize, candidate: usize) -> bool {
    let Some(DecisionItem::Committee(election)) = decision.items.get(item) else { return false };
    let reading = &election.readings.by_rule;
    reading.elected.contains(&candidate)
        || reading.ties.iter().any(|tie| tie.seats > 0 && tie.candidates.contains(&candidate))
}

fn describe_clean(facts: &Facts, subject: &Subject<'_>) -> Text {
    if facts.incidents.iter().any(|incident| incident.kind.is_uncounted_envelope()) {
        CLEAN_WITH_SPARE_ENVELOPES
    } else if subject.is_record {
        CLEAN_AT_COUNT
    } else {
        CLEAN
    }
}

fn describe_item(
    item: &ItemDisclosure,
    result: &DecisionItem,
    facts: &Facts,
    decision: &Decision,
    edition: Edition,
) -> Vec<Line> {
    if item.annulled {
        return vec![Line::new(Remark::Annulled, ANNULLED)];
    }

    let entitled = decision.participation.entitled;
    let has_doubts = Sums::all(facts, entitled) != Sums::default();
    let has_omission = facts.weigh_omitted().all != Weight::ZERO;
    let [ballots_zh, ballots_en] = match (has_omission, has_doubts) {
        (true, true) => ["名册的遗漏和存疑的选票", "the omitted owners and the doubtful ballots"],
        (true, false) => ["名册的遗漏", "the omitted owners"],
        (false, _) => name_doubtful_ballots(facts),
    };

    let mut lines = Vec::new();
    // Totals that may be miscounted cannot show that an outcome is safe.
    if item.could_change {
        let text = [
            format!("{ballots_zh}可能改变结果。"),
            format!("{ballots_en} could change the outcome."),
        ];
        lines.push(Line::new(Remark::CouldChange, text));
    } else if !facts.miscount && (has_doubts || has_omission) {
        let text = [
            format!("{ballots_zh}不会改变结果。"),
            format!("{ballots_en} could not change the outcome."),
        ];
        lines.push(Line::new(Remark::Explanation, text));
    }

    let has_non_voters = decision.participation.took_part != entitled;
    if item.non_voters_could_change {
        lines.push(Line::new(Remark::CouldChange, NON_VOTERS_COULD));
    } else if !facts.miscount && has_non_voters && may_have_lowered_turnout(facts) {
        lines.push(Line::new(Remark::Explanation, NON_VOTERS_COULD_NOT));
    }

    if item.depends_on_invalid {
        lines.push(Line::new(Remark::DependsOnInvalid, DEPENDS_ON_INVALID));
    }
    if !lines.is_empty() {
        lines.push(Line::new(Remark::Explanation, describe_margin(&item.margin, result, edition)));
    }
    lines
}

/// A forgotten hand-out is named separately, because nobody has disputed that ballot.
fn name_doubtful_ballots(facts: &Facts) -> Text {
    let has_dispute =
        facts.doubts.keys().any(|doubt| doubt.is_blocking() || *doubt == Doubt::Doubled);

    if !facts.doubts.contains_key(&Doubt::Unrecorded) {
        ["未计入或有争议的选票", "the uncounted or disputed ballots"]
    } else if has_dispute {
        [
            "未计入、有争议或漏登发放的选票",
            "the ballots that are uncounted, are disputed or lack a recorded hand-out",
        ]
    } else {
        ["未计入或漏登发放的选票", "the ballots that are uncounted or lack a recorded hand-out"]
    }
}

pub(super) fn format_weight(weight: Weight, edition: Edition) -> Text<String> {
    [Language::Chinese, Language::English].map(|language| match edition {
        Edition::Public => describe_people(language, weight.people),
        Edition::Full => describe_weight(language, weight),
    })
}

fn describe_margin(margin: &Margin, result: &DecisionItem, edition: Edition) -> Text<String> {
    let [took_part_zh, took_part_en] = format_weight(margin.took_part, edition);
    let [quorum_zh, quorum_en] = format_weight(margin.quorum, edition);
    let [votes_zh, votes_en] = format_weight(margin.votes, edition);
    let [majority_zh, majority_en] = format_weight(margin.majority, edition);
    let [name_zh, name_en] = match (result, result.options().get(margin.option)) {
        (DecisionItem::Matter(_), _) | (_, None) => ["“同意”", "The proposal"],
        (_, Some(option)) => [option.name.as_str(); 2],
    };

    let mut zh = format!(
        "参与 {took_part_zh}（至少要 {quorum_zh}）。{name_zh}得到 {votes_zh}（至少要 {majority_zh}）。"
    );
    let mut en = format!(
        "{took_part_en} took part (needed: {quorum_en}). {name_en} has the votes of {votes_en} \
         (needed: {majority_en})."
    );

    if let Some(rival) = margin.rival.and_then(|position| result.options().get(position)) {
        let name = &rival.name;
        let [rival_zh, rival_en] = format_weight(rival.both, edition);
        zh.push_str(&format!("下一名{name}得到 {rival_zh}。"));
        en.push_str(&format!(" The next candidate, {name}, has those of {rival_en}."));
    }
    [zh, en]
}

fn describe_doubt(
    doubt: Doubt,
    [weight_zh, weight_en]: Text<String>,
    returned: Returned,
) -> Text<String> {
    let Returned { noun, measure, plural, capitalized, .. } = returned;
    let [zh, en]: Text<&str> = match doubt {
        Doubt::Voided => {
            ["选票被工作人员作废，没有重投", "Ballots voided by staff and not cast again"]
        }
        Doubt::Reverted => [
            "最后一张选票被工作人员作废，计入的是先前投的",
            "Ballots voided by staff, so that an earlier ballot counts",
        ],
        Doubt::Lost => {
            ["选票在恢复备份时丢失，没有重投", "Ballots lost in a restore and not cast again"]
        }
        Doubt::Replaced => [
            &format!("业主否认交过{noun}，已换票重投"),
            &format!("{capitalized} that the owners disowned and replaced with a new ballot"),
        ],
        Doubt::Challenged => {
            ["异议成立，涉及的选票仍然计入", "Ballots that are counted despite an upheld objection"]
        }
        Doubt::Excluded => [
            "异议成立，涉及的业主没有选票计入",
            "Owners named in an upheld objection who have no counted ballot",
        ],
        Doubt::Rejected => [
            &format!("交回的{noun}不合要求，没有计入"),
            &format!("{capitalized} rejected and not counted"),
        ],
        Doubt::Unreturned => {
            ["领了纸质选票，没有交回", "Paper ballots handed out and not returned"]
        }
        Doubt::Doubled => [
            &format!("交回了不止一{measure}{noun}，只计入其中一{measure}（列为有争议）"),
            &format!("Voters with several {plural}, of which one is counted (treated as disputed)"),
        ],
        Doubt::Unrecorded => [
            "工作人员漏登了发放，选票照常计入",
            "Paper ballots counted without a recorded hand-out",
        ],
    };

    [format!("{zh}：{weight_zh}。"), format!("{en}: {weight_en}.")]
}

fn describe_period(short: &ShortPeriod) -> Text<String> {
    let [name_zh, name_en] = match short.period {
        Period::Roll => ["名册公示期", "The display of the roll"],
        Period::Candidates => ["候选人公示期", "The display of the candidates"],
        Period::Notice => ["会议公告期", "The notice period"],
        Period::VoteWindow => ["投票期", "The voting period"],
        Period::ResultComment => ["结果公示期", "The objection period"],
    };
    let unit = if short.working_days { ["个工作日", "working day"] } else { ["天", "day"] };
    let [required_zh, required_en] = format_count(short.required_days.into(), unit);
    let [actual_zh, actual_en] = format_duration(short.actual_ms);

    // Legal periods consist of whole days, so 15 times 24 hours can be less than 15 days.
    let summary = [
        format!("{name_zh}不足：应满 {required_zh}，实际历时 {actual_zh}。"),
        format!(
            "{name_en} lasted {actual_en} and ended before the required {required_en} were up."
        ),
    ];
    append_reason(summary, &short.reason)
}

/// Rounds a duration down to its largest unit.
pub(super) fn format_duration(millis: u64) -> Text<String> {
    let units =
        [(DAY_MS, ["天", "day"]), (HOUR_MS, ["小时", "hour"]), (MINUTE_MS, ["分钟", "minute"])];
    let (length, unit) = units
        .into_iter()
        .find(|(length, _)| millis >= length.unsigned_abs())
        .unwrap_or((1000, ["秒", "second"]));
    format_count(millis.div_euclid(length.unsigned_abs()), unit)
}

pub(super) fn format_count(count: u64, [zh, en]: Text) -> Text<String> {
    let plural = if count == 1 { "" } else { "s" };
    [format!("{count} {zh}"), format!("{count} {en}{plural}")]
}

fn describe_ruling(ruling: &Ruling, rulings: &[Ruling]) -> Text<String> {
    let [by_zh, by_en] = join_names(&ruling.by);
    let summary = match &ruling.remedy {
        Remedy::Recount { .. } => [
            format!("经{by_zh}决定，纸质选票已重新计票，原来的结果由本结果取代。"),
            format!(
                "{by_en} had the paper ballots recounted. This result replaces the earlier one."
            ),
        ],
        Remedy::Annul { items } => {
            let [items_zh, items_en] = name_items(items);
            [format!("{by_zh}决定撤销{items_zh}的结果。"), format!("{by_en} annulled {items_en}.")]
        }
        Remedy::Order { items, issuer, number, .. } => {
            let [items_zh, items_en] = name_items(items);
            [
                format!("{issuer}撤销了{items_zh}的结果（{number}），由{by_zh}登记确认。"),
                format!("{issuer} annulled {items_en} in order {number}, as recorded by {by_en}."),
            ]
        }
        Remedy::Revoke { ruling: position } => {
            let items = rulings.get(*position).and_then(|revoked| revoked.remedy.annuls());
            let [items_zh, items_en] = name_items(items.unwrap_or_default());
            [
                format!("{by_zh}收回了对{items_zh}的撤销。"),
                format!("{by_en} revoked the annulment of {items_en}."),
            ]
        }
    };
    append_reason(summary, &ruling.reason)
}

fn describe_stands(stands: &Stands) -> Text<String> {
    let [by_zh, by_en] = join_names(&stands.by);
    let summary =
        [format!("{by_zh}决定维持结果。"), format!("{by_en} ruled that the result stands.")];
    append_reason(summary, &stands.reason)
}

pub(super) fn join_names(names: &[String]) -> Text<String> {
    [names.join("、"), names.join(if names.len() == 2 { " and " } else { ", " })]
}

fn name_items(positions: &[usize]) -> Text<String> {
    let numbers: Vec<String> =
        positions.iter().map(|position| position.saturating_add(1).to_string()).collect();
    let noun = if numbers.len() == 1 { "item" } else { "items" };
    [format!("第 {} 项", numbers.join("、")), format!("{noun} {}", numbers.join(", "))]
}

/// Quotes a reason on the same line, so that it cannot pass for one of our own sentences.
pub(super) fn append_reason([zh, en]: Text<String>, reason: &str) -> Text<String> {
    let reason = reason.replace('\n', " ");
    [format!("{zh}理由：“{reason}”"), format!("{en} Reason: “{reason}”")]
}

//! The `remarks` field of the JSON report, which gives context for the result.

use std::collections::BTreeMap;

use serde::Serialize;
use yepiao_election::certificate::{SecondTallyItem, Sentence};
use yepiao_election::head_counts::Shown;
use yepiao_election::log::opening::Maker;
use yepiao_election::record::{AuditedRecord, Remarks, RulesSummary, VoteWindow};
use yepiao_election::roll;
use yepiao_election::rules::Identification;
use yepiao_election::weight::Weight;

#[derive(Serialize)]
pub(super) struct RemarksObject<'r> {
    rules: Option<RulesObject<'r>>,
    parking: Option<roll::Totals>,
    window: Option<WindowObject>,
    uncosigned: &'r [String],
    made_by: Option<Maker>,
    levels: Shown<'r, BTreeMap<Identification, Weight>>,
    second: Option<Second<'r>>,
}

#[derive(Serialize)]
struct RulesObject<'r> {
    id: &'r str,
    name: &'r str,
    assumed: &'r [&'static str],
}

#[derive(Serialize)]
struct WindowObject {
    from: u64,
    until: u64,
    min_days: u16,
    max_days: u16,
    kept: bool,
}

#[derive(Serialize)]
struct Second<'r> {
    silent: Weight,
    items: Vec<SecondItem<'r>>,
}

#[derive(Serialize)]
struct SecondItem<'r> {
    title: &'r str,
    sentences: &'r [Sentence],
}

pub(super) fn remarks(record: &AuditedRecord) -> RemarksObject<'_> {
    let report = &record.report;
    let Remarks { rules, parking, window, uncosigned, levels, second, .. } = &report.remarks;

    RemarksObject {
        rules: rules.as_ref().map(|RulesSummary { id, name, assumed }| RulesObject {
            id,
            name,
            assumed,
        }),
        parking: *parking,
        window: window.map(|VoteWindow { from, until, days, kept }| WindowObject {
            from,
            until,
            min_days: days.min,
            max_days: days.max,
            kept,
        }),
        uncosigned,
        made_by: report.opening.as_ref().map(|opening| opening.credentials.made_by),
        levels: report.edition.show(levels),
        second: second.as_ref().map(|second| Second {
            silent: second.silent,
            items: second.items.iter().map(second_item).collect(),
        }),
    }
}

fn second_item(item: &SecondTallyItem) -> SecondItem<'_> {
    SecondItem { title: &item.title, sentences: &item.sentences }
}

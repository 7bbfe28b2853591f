//! Tells owners how a corrected result differs from the original one.

use crate::voting::convening::polls::signed_result::{ItemKind, ItemTotals, Verdict};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::{self, Version};

/// Returns a line for each item whose outcome has changed, or nothing for an uncorrected result.
pub(super) fn describe(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let current = counting::certified_result(ctx, &poll.row.id)?.result;
    if current.supersedes.is_none() {
        return Ok(Vec::new());
    }

    let original = counting::load_result(ctx, &poll.row.id, Version::Original)?.result;
    let mut lines = Vec::new();
    for (number, (before, after)) in (1_u32..).zip(original.items.iter().zip(&current.items)) {
        // A recount may have replaced the first winners, so naming them would spare the real ones.
        if after.is_annulled() {
            let effect = if after.kind == ItemKind::Committee { "，无人当选" } else { "" };
            lines.push(format!("第 {number} 项的结果已撤销{effect}。"));
            continue;
        }

        let changes = list_changes(before, after);
        if !changes.is_empty() {
            lines.push(format!("与最初的计票结果相比，第 {number} 项：{}。", changes.join("；")));
        }
    }

    if lines.is_empty() {
        lines.push("与最初的计票结果相比，各项的结论没有变。".to_owned());
    }
    Ok(lines)
}

fn list_changes(before: &ItemTotals, after: &ItemTotals) -> Vec<String> {
    let old = &before.readings.by_rule;
    let new = &after.readings.by_rule;

    let mut changes = Vec::new();
    if old.verdict != new.verdict {
        let [from, to] = [old.verdict, new.verdict].map(name_verdict);
        changes.push(format!("由“{from}”改为“{to}”"));
    }

    for (status, earlier, later) in [
        ("当选", old.elected.as_slice(), new.elected.as_slice()),
        ("列入候补", old.alternates.as_slice(), new.alternates.as_slice()),
        ("中选", old.winner.as_slice(), new.winner.as_slice()),
        ("进入第二轮", old.run_off.as_slice(), new.run_off.as_slice()),
    ] {
        let added = join_names(after, later, earlier);
        let removed = join_names(before, earlier, later);
        changes.extend(added.map(|names| format!("{names}改为{status}")));
        changes.extend(removed.map(|names| format!("{names}不再{status}")));
    }

    if old.ties != new.ties {
        changes.push("票数相同的情况有变化".to_owned());
    }
    changes
}

/// Names the candidates or options that are in `positions` but not in `except`, if there are any.
fn join_names(item: &ItemTotals, positions: &[usize], except: &[usize]) -> Option<String> {
    let names: Vec<&str> = positions
        .iter()
        .filter(|position| !except.contains(position))
        .filter_map(|position| item.options.get(*position))
        .map(|option| option.name.as_str())
        .collect();
    (!names.is_empty()).then(|| names.join("、"))
}

const fn name_verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::TooFewTookPart => "参与不足",
        Verdict::Carried => "通过",
        Verdict::Rejected => "未通过",
        Verdict::NoDecision => "未形成决定",
        Verdict::TooFewElected => "当选人数不足",
        Verdict::Tied => "票数相同，名额待定",
        Verdict::SeatsEmpty => "名额未选满",
        Verdict::Complete => "名额已选满",
        Verdict::Annulled => "已撤销",
    }
}

//! The remarks that only the service can make, because they are not part of the record.

use yepiao_election::disclosure::{Addendum, Facts, Line, Remark};

use super::caveats;
use super::later::can_sign_warnings;
use crate::voting::balloting::early_end;
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::{self, Awaited, Ruling, RulingKind};
use crate::voting::results::{basis, staffing};

pub(super) fn list_lines(ctx: &mut Context<'_>, poll: &Poll, facts: &Facts) -> Result<Vec<Line>> {
    let mut lines: Vec<Line> =
        rulings::list_public(ctx, poll)?.iter().filter_map(describe_ruling).collect();

    for addendum in &facts.addenda {
        if let Addendum::LinkedAccounts { names, .. } = addendum {
            lines.extend(describe_late_confirmation(&staffing::list_confirmed_late(
                ctx, poll, names,
            )?));
        }
    }
    if let Some(awaited) = rulings::find_awaited(ctx, poll)? {
        lines.push(Line::new(Remark::PendingRuling, describe_wait(awaited)));
    }
    if let Some(lost) = basis::find_lost(ctx, poll)? {
        lines.push(Line::new(Remark::Annulled, lost.describe()));
    }
    if can_sign_warnings(ctx, poll)? {
        return Ok(lines);
    }

    if let Some(early_end) = early_end::find(ctx, poll)? {
        lines.push(Line::new(Remark::ShortPeriod, early_end.describe()));
    }
    for caveat in caveats::list(ctx, poll)? {
        lines.push(Line::new(Remark::LocalLaw, caveat.explain()));
    }
    Ok(lines)
}

fn describe_late_confirmation(names: &[String]) -> Option<Line> {
    if names.is_empty() {
        return None;
    }

    let text = [
        format!("{}开始办事以后，已经由同事当面确认。确认以前的操作不能补认。", names.join("、")),
        format!(
            "A colleague confirmed these accounts late, which does not cover their earlier acts: \
             {}.",
            names.join(", ")
        ),
    ];
    Some(Line::new(Remark::ConfirmedLate, text))
}

const fn describe_wait(awaited: Awaited) -> Text {
    match awaited {
        Awaited::Ruling => [
            "在两人共同作出处理决定以前，这个结果不生效。",
            "This result has no effect until two people have ruled on it.",
        ],
        Awaited::Recount => [
            "纸质选票正在重新计票，计完以前，这个结果不生效。",
            "This result has no effect until the paper ballots have been recounted.",
        ],
    }
}

/// Describes a ruling, unless the record already does.
fn describe_ruling(ruling: &Ruling) -> Option<Line> {
    let proposer = ruling.proposed_by.name();
    let Some(confirmation) = &ruling.confirmation else {
        let order = ruling.proposal.order.as_ref()?;
        let issuer = &order.issuer;
        let number = &order.number;
        let text = [
            format!("{proposer}登记了{issuer}的撤销文书（{number}），还没有核实，结果暂时不变。"),
            format!(
                "{proposer} recorded annulment order {number} from {issuer}. The result stands \
                 until the order is confirmed."
            ),
        ];
        return Some(Line::new(Remark::PendingRuling, text));
    };

    let [step_zh, step_en] = match ruling.proposal.kind {
        RulingKind::Publish => ["公布结果", "published the result"],
        RulingKind::Finalize => ["让结果生效", "made the result final"],
        _ => return None,
    };
    let confirmer = confirmation.by.name();
    let reason = &ruling.proposal.reason;
    let text = [
        format!("{proposer}、{confirmer}决定{step_zh}，理由：{reason}"),
        format!("{proposer} and {confirmer} {step_en}. Reason: {reason}"),
    ];
    Some(Line::new(Remark::StepByColleagues, text))
}

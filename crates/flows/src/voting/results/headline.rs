//! Says in a few words why a result has a warning. Pages and the poster show these words in place
//! of "the poll is valid" (表决有效).

use yepiao_assembly::caveat::Caveat;
use yepiao_election::disclosure::{Addendum, Disclosure, IncidentKind, Level};

use crate::voting::convening::prelude::*;
use crate::voting::results::basis;
use crate::voting::results::disclosure::caveats;
use crate::voting::results::rulings::{self, Awaited, RulingKind, RulingState};

const AWAITS_RULING: Text = ["结果有疑问，暂不生效", "The result is in doubt and on hold"];
const AWAITS_RECOUNT: Text = ["正在重新计票，结果未定", "A recount is under way"];
const ALL_ANNULLED: Text = ["表决已撤销", "The result has been annulled"];
const PARTLY_ANNULLED: Text = ["部分事项已撤销", "Partly annulled"];
const RECOUNTED: Text = ["已重新计票", "Recounted"];
const ORDER_PENDING: Text = ["撤销文书待核实", "Annulment order not yet confirmed"];
const BASIS_LOST: Text = ["前一次表决结果已变", "An earlier result was overturned"];
const MISCOUNT: Text = ["计票有误", "Miscount admitted"];
const COULD_CHANGE: Text = ["存疑选票可能影响结果", "Doubtful ballots could change the outcome"];
const OWNERS_OMITTED: Text = ["名册有遗漏，结果存疑", "Roll incomplete and outcome in doubt"];
const SHORT_PERIOD: Text = ["法定期限不足", "Legal period shortened"];
const NOTICE_UNPROVEN: Text = ["公告期无法核实", "Notice period unproven"];
const REJECTED_ALONE: Text = ["异议由一人驳回", "Objection rejected by one person"];
const STAFF_RESET: Text = ["工作人员密码被重置", "Staff password reset"];
const STANDS: Text = ["经复核维持结果", "Upheld by a ruling"];
const REVOKED: Text = ["处理决定已收回", "Ruling revoked"];
const IRREGULAR: Text = ["程序有疑点", "Procedure in doubt"];

/// Names a recount and the most serious other cause. Returns `None` if the result has no warning.
pub fn describe_warning(
    ctx: &mut Context<'_>,
    poll: &Poll,
    disclosure: &Disclosure,
) -> Result<Option<Text<String>>> {
    if disclosure.level() != Level::Warning {
        return Ok(None);
    }

    let status = match rulings::find_awaited(ctx, poll)? {
        Some(Awaited::Ruling) => Some(AWAITS_RULING),
        Some(Awaited::Recount) => Some(AWAITS_RECOUNT),
        None => disclosure.items.iter().all(|item| item.annulled).then_some(ALL_ANNULLED),
    };
    if status.is_some() {
        return Ok(Some(join(status.as_slice())));
    }

    let rulings = rulings::list_public(ctx, poll)?;
    let has_ruling = |kind: RulingKind, state: RulingState| {
        rulings.iter().any(|ruling| ruling.proposal.kind == kind && ruling.state == state)
    };

    let caveat = caveats::list(ctx, poll)?.into_iter().next();
    let local_cause = caveat.as_ref().map(Caveat::headline);
    let recount = has_ruling(RulingKind::Recount, RulingState::Confirmed).then_some(RECOUNTED);
    let causes = [
        // No other cause says that the figures are incomplete.
        local_cause.filter(|_| caveat == Some(Caveat::Partial)),
        has_ruling(RulingKind::Order, RulingState::Proposed).then_some(ORDER_PENDING),
        basis::find_lost(ctx, poll)?.map(|_| BASIS_LOST),
        name_irregularity(disclosure),
        local_cause,
        disclosure.facts.stands.as_ref().map(|_| STANDS),
        has_ruling(RulingKind::Revoke, RulingState::Confirmed).then_some(REVOKED),
    ];
    let cause = causes.into_iter().flatten().next();
    let cause = cause.or_else(|| recount.is_none().then_some(IRREGULAR));

    let clauses: Vec<Text> = recount.into_iter().chain(cause).collect();
    Ok(Some(join(&clauses)))
}

/// The disclosure's levels decide whether there is a warning. This only chooses words for it.
fn name_irregularity(disclosure: &Disclosure) -> Option<Text> {
    let Disclosure { facts, items, lines, .. } = disclosure;
    if !lines.iter().any(|line| line.level == Level::Warning && !line.has_own_field) {
        return None;
    }

    let has_addendum = |is_kind: fn(&Addendum) -> bool| facts.addenda.iter().any(is_kind);
    let could_change = items.iter().any(|item| item.could_change);
    let has_omission = has_addendum(|one| matches!(one, Addendum::OwnersOmitted { .. }));
    let causes = [
        (items.iter().any(|item| item.annulled), PARTLY_ANNULLED),
        (facts.miscount, MISCOUNT),
        (could_change && has_omission, OWNERS_OMITTED),
        (could_change, COULD_CHANGE),
        (!facts.periods.is_empty(), SHORT_PERIOD),
        (has_addendum(|one| matches!(one, Addendum::NoticeUnproven { .. })), NOTICE_UNPROVEN),
        (has_addendum(|one| matches!(one, Addendum::RejectedAlone { .. })), REJECTED_ALONE),
        (facts.incidents.iter().any(|one| one.kind == IncidentKind::StaffReset), STAFF_RESET),
    ];
    let cause = causes.into_iter().find_map(|(applies, text)| applies.then_some(text));
    Some(cause.unwrap_or(IRREGULAR))
}

fn join(clauses: &[Text]) -> Text<String> {
    let (zh, en): (Vec<&str>, Vec<&str>) = clauses.iter().map(|[zh, en]| (*zh, *en)).unzip();
    [zh.join("，"), en.join(". ")]
}

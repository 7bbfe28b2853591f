//! Says what to do when the people that a ruling needs are missing or away.

use yepiao_assembly::english::describe_deadline;

use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::doubts::Dispute;
use crate::voting::results::rulings::panel::{Panel, Requirement};
use crate::voting::results::rulings::{Ruling, RulingKind};

/// An invitation from the laptop's menu or the command line links the account to nobody, so it
/// always adds a person.
pub(crate) const INVITE_SUPERVISOR: Text = [
    "请系统管理员邀请一位街道或社区的人当监督人（业票装在自己电脑上的，到黑色窗口里输入 6；装在服务器上的，用命令 admin invite --role supervisor --community 小区编号）。",
    "Ask the operator to invite somebody from the subdistrict or residents' committee as a supervisor. On a laptop, choose 6 in Yepiao's own window. On a server, use the command “admin invite --role supervisor --community ID”.",
];

const NO_PAIR: Text =
    ["现在凑不齐能作这项决定的两个人。", "There are no two people who can make this ruling."];
const NO_PAIR_TO_ANNUL: Text = [
    "如果要撤销有疑问的事项，现在凑不齐两个人。",
    "If you want to annul the items in doubt, you need more people.",
];
const SUPERVISOR_AWAY: Text = [
    "要由监督人确认。监督人来不了，可以另请一位：",
    "A supervisor must confirm this. If they are away, you can bring in another.",
];
const RECORD_AGAIN: Text = [
    "登记这份文书的人已经不能参加处理。请另一位点“提出别的处理决定”，照原样再登记一次。",
    "Whoever recorded this order can no longer rule. Somebody else must record it again with the same issuer and number.",
];
const PERIOD_RUNS_ON: Text = [
    "只是提出重新计票，结果到期仍会生效。确实数错了，请先到“异议”录入，并答复“纸质选票数错了”。",
    "A proposed recount does not stop the result from becoming final. If the count is wrong, first enter an objection and admit the miscount.",
];

fn suggest_invitation([zh, en]: Text) -> Text<String> {
    let [invite_zh, invite_en] = INVITE_SUPERVISOR;
    [format!("{zh}{invite_zh}"), format!("{en} {invite_en}")]
}

/// Advises on a result that is waiting for somebody to propose a ruling.
pub(super) fn advise_on_doubt(panel: &Panel, dispute: &Dispute) -> Option<Text<String>> {
    if !panel.has_pair(Requirement::Staff) {
        return Some(suggest_invitation(NO_PAIR));
    }

    let cannot_annul =
        !dispute.doubtful_items.is_empty() && !panel.has_pair(Requirement::Uninvolved);
    cannot_annul.then(|| suggest_invitation(NO_PAIR_TO_ANNUL))
}

/// Advises somebody who cannot confirm this proposal themselves.
pub(super) fn advise_on_proposal(
    poll: &Poll,
    panel: &Panel,
    dispute: &Dispute,
    ruling: &Ruling,
    requirement: Requirement,
) -> Result<Vec<Text<String>>> {
    let proposer = &ruling.proposed_by;

    let mut advice = Vec::new();
    if !panel.qualifies(proposer, requirement) {
        advice.push(RECORD_AGAIN.map(str::to_owned));
        if !panel.has_pair(requirement) {
            advice.push(suggest_invitation(NO_PAIR));
        }
    } else if panel.list_confirmers(proposer, requirement).is_empty() {
        advice.push(suggest_invitation(NO_PAIR));
    } else if panel.needs_overseer(proposer, requirement)
        && !panel.list_overseers(Requirement::Staff).is_empty()
    {
        advice.push(suggest_invitation(SUPERVISOR_AWAY));
        if let Some(end) = panel.find_end_of_wait(ruling, &dispute.rulings) {
            advice.push(describe_end_of_wait(poll, end)?);
        }
    }

    if ruling.proposal.kind == RulingKind::Recount && dispute.awaited().is_none() {
        advice.push(PERIOD_RUNS_ON.map(str::to_owned));
    }
    Ok(advice)
}

fn describe_end_of_wait(poll: &Poll, end: Timestamp) -> Result<Text<String>> {
    let calendar = &poll.rules.rules().calendar.value;
    let [zh, en] =
        describe_deadline(calendar, end.as_millis()).or_internal("a day beyond the calendar")?;
    Ok([
        format!("过了 {zh}，监督人还没有答复的，另一位同事就可以确认重新计票。"),
        format!(
            "If no supervisor has answered by {en}, another colleague can confirm the recount."
        ),
    ])
}

//! Notice text for a choice among bids, covering the winning condition and the run-off.
//!
//! No law provides for a run-off, so the first notice has to announce it.

use yepiao_election::outcome::Majority;
use yepiao_election::package::{Agenda, AgendaItem};
use yepiao_election::rules::Rules;

use super::known::or_gap;
use super::words::describe_ranking_order;

pub(super) fn has_choice(package: &Agenda) -> bool {
    package.items.iter().any(|item| matches!(item, AgendaItem::Choice(_)))
}

/// Describes the majority that a bid needs, without a full stop.
pub(super) const fn describe_winning_majority(majority: Majority) -> &'static str {
    match majority {
        Majority::Ordinary => {
            "一个方案须经参与表决面积过半数且人数过半数同意才算选定，得票最多不等于选定"
        }
        Majority::Special => {
            "一个方案须经参与表决面积四分之三以上且人数四分之三以上同意才算选定，得票最多不等于选定"
        }
    }
}

/// Explains what happens if no bid wins. Empty if the poll has no choice item.
pub(super) fn describe_run_off(package: &Agenda, rules: &Rules) -> String {
    const REJECTION: &str = "选“都不同意”的面积和人数都过半数的，各方案均未通过。";
    if !has_choice(package) {
        String::new()
    } else if package.follows.is_some() {
        format!("{REJECTION}本轮仍没有选定的，不再进行第三轮。")
    } else {
        format!(
            "{REJECTION}参与表决达到三分之二、既没有选定也没有否决的，\
             可以就前两名的方案进行第二轮表决，另行公告，只限一次。名次{}；与第二名并列的，\
             以及得票人数或面积最多的，也进入第二轮。",
            describe_ranking_order(rules)
        )
    }
}

/// The paragraph with which a run-off's notice begins. Empty for other polls.
pub(super) fn introduce_run_off(
    package: &Agenda,
    first_title: &str,
    is_paper_only: bool,
) -> String {
    if package.follows.is_none() {
        return String::new();
    }

    let slips = if is_paper_only { "" } else { "和投票通知单" };
    format!(
        "本次是“{}”的第二轮表决。第一轮没有选定方案，现只在得票领先的方案中再选一次，方案的内容不变。\
         第一轮的票{slips}不能用于本轮，投过的业主也请重新投票。\n",
        or_gap(first_title)
    )
}

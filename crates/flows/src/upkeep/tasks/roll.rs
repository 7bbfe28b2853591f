//! Tasks about a poll's roll and voters.

use yepiao_assembly::english::english_flat;
use yepiao_store::voting::late_owner::{self, LateOwnerState};

use crate::base::prelude::*;
use crate::owners::rolls::overlaps::Overlap;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::poll_words as words;
use crate::upkeep::tasks::polls::PollFacts;
use crate::upkeep::tasks::task::{Area, GROUP, Screen, Stakes, Task, Template};
use crate::voting::balloting::casting::ballot_access;
use crate::voting::balloting::late_owners;
use crate::voting::convening::polls::{Poll, RollFaults};

/// An import can affect thousands of flats, so only the first few are named.
const MAX_NAMED: u8 = 5;

const REVIEW_LATE_OWNER: Template = Template {
    kind: TaskKind::Todo(Todo::CheckRoll),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["{} 的业主登记要第二个人复核", "The registration for {} needs a second reviewer"],
    hint: ["复核通过以后，这位业主才能投票", "The owner cannot vote until it is approved"],
    button: ["去复核", "Review"],
    screen: Screen::Community("claims?claim=ID"),
};

const REVIEW_OWNER_CHANGE: Template = Template {
    title: ["{} 的业主变更要第二个人复核", "The change of owner for {} needs a second reviewer"],
    hint: [
        "复核通过以后，变更才用于这次表决",
        "The change applies to this poll only once it is approved",
    ],
    screen: Screen::Poll("heirs"),
    ..REVIEW_LATE_OWNER
};

const ASK_FOR_REVIEW: [&str; 2] =
    ["请另一位工作人员复核您改的 {}", "Ask a colleague to review your change to {}"];

const REPEAT_CHECKS: Template = Template {
    title: ["{}核验过的业主要重新核验", "Owners who were checked by {} need a new ID check"],
    hint: [
        "核验人可能经手过通知单，或者需要回避。请通知这些业主找另一位工作人员核验，或者用纸质选票",
        "This witness may have handled the slips, or has a conflict of interest. Tell the owners to see another staff member or vote on paper",
    ],
    button: ["看是哪些户", "See the flats"],
    screen: Screen::Poll("homes?mark=hindered"),
    ..REVIEW_LATE_OWNER
};

pub(super) fn list_roll_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let poll = facts.poll;
    let mut tasks = Vec::new();
    match poll.phase() {
        // A registration or correction can add a fault.
        Phase::RollPublished | Phase::Nominating | Phase::CandidatesPublished => {
            let faults = &facts.counted.obligations.roll;
            tasks.extend(find_import_task(faults).or_else(|| find_voter_task(faults)));
            tasks.extend(find_overlap_task(&faults.overlaps));
        }
        Phase::Announced | Phase::Open => {
            tasks = list_review_tasks(ctx, &facts.counted.access.caller().account, poll)?;

            let barred = ballot_access::list_barred_witnesses(ctx, poll)?.join("、");
            if !barred.is_empty() {
                tasks.push(REPEAT_CHECKS.build().with_name(&barred).with_subject("checks"));
            }
        }
        _ => {}
    }
    Ok(tasks)
}

/// Returns the task for a fault of the roll as a whole.
pub(super) fn find_import_task(faults: &RollFaults) -> Option<Task> {
    faults.refusals.iter().find_map(|refusal| match refusal {
        Refusal::RollCountsOtherwise => Some(words::IMPORT_AGAIN.build()),
        Refusal::OfficialTotalsMissing | Refusal::RollIncomplete => {
            Some(words::COMPLETE_ROLL.build())
        }
        _ => None,
    })
}

/// Returns the task for a fault in who votes, other than an overlap.
pub(super) fn find_voter_task(faults: &RollFaults) -> Option<Task> {
    if faults.refusals.contains(&Refusal::ScopeEmpty) {
        return Some(words::CORRECT_SCOPE.build());
    }
    (faults.namesakes > 0).then(|| words::CHECK_NAMESAKES.build().with_count(faults.namesakes))
}

fn find_overlap_task(undecided: &[Overlap]) -> Option<Task> {
    let mut task = words::DECIDE_OVERLAPS.build().with_count(undecided.len());
    task.details = undecided.iter().take(MAX_NAMED.into()).map(describe_overlap).collect();
    (!undecided.is_empty()).then(|| task.with_subject("overlaps").with_stakes(Stakes::High))
}

fn describe_overlap(overlap: &Overlap) -> Text<String> {
    let units = overlap.voters.iter().filter_map(|voter| voter.units.first());
    let (chinese, english): (Vec<String>, Vec<String>) =
        units.map(|unit| (unit.address.to_string(), english_flat(&unit.address))).unzip();
    [
        format!("{}：核对以后才能发布会议公告。", chinese.join(" 和 ")),
        format!("Review {} before you announce the meeting.", english.join(" and ")),
    ]
}

fn list_review_tasks(ctx: &mut Context<'_>, caller: &AccountId, poll: &Poll) -> Result<Vec<Task>> {
    let mut tasks = Vec::new();
    for row in late_owner::list(ctx.conn, &poll.row.id, LateOwnerState::Waiting, MAX_NAMED.into())?
    {
        let (mut template, subject) = match late_owners::find_claim(ctx, &row)? {
            Some(claim) => (REVIEW_LATE_OWNER, claim.number),
            None => (REVIEW_OWNER_CHANGE, row.id.to_string()),
        };
        if row.confirmed_by == *caller {
            template.title = ASK_FOR_REVIEW;
            template.button = ["查看", "View"];
        }

        let task = template.build().with_subject(&subject);
        let flat = row.address();
        tasks.push(task.with_words([flat.to_string().as_str(), english_flat(&flat).as_str()]));
    }
    Ok(tasks)
}

//! A poll's door-to-door tasks: delivering slips and reminding voters.

use yepiao_election::outcome::least_participation;

use crate::upkeep::tasks::backlog_words::describe_backlog;
use crate::upkeep::tasks::backlogs::{BacklogKind, count_undelivered_slips};
use crate::upkeep::tasks::days::count_days;
use crate::upkeep::tasks::poll_words as words;
use crate::upkeep::tasks::polls::{PollFacts, find_readiness_day, mark_urgent_during_voting};
use crate::upkeep::tasks::task::{Stakes, Task};
use crate::voting::balloting::casting::estimate::Estimate;
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::casting::request_states;
use crate::voting::balloting::casting::turnout::{self, Turnout};
use crate::voting::balloting::team;
use crate::voting::convening::prelude::*;
use crate::voting::guidance::timeline::VotingProgress;

/// How many days before the last day of voting to suggest an extension, if turnout is below two
/// thirds.
const EXTENSION_LEAD_DAYS: i64 = 3;

const EXTENSION_POSSIBLE: Text = [
    "记完如果不够，截止以前还可以延长一次投票。",
    "If turnout then looks too low, you can extend voting once before it ends.",
];

/// Team members are excluded, because they check owners' documents and may not do so for an owner
/// whose slip they delivered.
const DELIVERERS_WITH_TEAM: &[Role] = &[Role::Chair, Role::Canvasser];

/// Describes how far turnout is below the quorum in people and area. Returns `None` if it is met.
fn describe_shortfall(needed: Weight, took_part: Weight) -> Option<Text<String>> {
    let people = needed.people.saturating_sub(took_part.people);
    let area = needed.area.saturating_sub(took_part.area);
    let people = (people > 0).then(|| {
        [
            format!("{people} 人"),
            format!("{people} {}", if people == 1 { "person" } else { "people" }),
        ]
    });
    let metres = format!("{}.{:02}", area.div_euclid(100), area.rem_euclid(100));
    let area = (area > 0).then(|| [format!("{metres} ㎡"), format!("{metres} m²")]);

    match (people, area) {
        (Some([people_zh, people_en]), Some([area_zh, area_en])) => {
            Some([format!("{people_zh}、{area_zh}"), format!("{people_en} and {area_en}")])
        }
        (people, area) => people.or(area),
    }
}

/// Warns after voting that turnout is below two thirds. The boxes must have been emptied.
pub(super) fn warn_of_shortfall(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
) -> Result<Option<Text<String>>> {
    let poll = facts.poll;
    let insight = Insight::of(ctx, &facts.counted.access, poll)?;
    let (Turnout { took_part, entitled }, _) = turnout::total_for(ctx, poll, insight)?;
    let Some([zh, en]) = describe_shortfall(least_participation(entitled), took_part) else {
        return Ok(None);
    };

    Ok(Some([
        format!("参与的业主离三分之二还差 {zh}。不够也要计票、公布，以后才能重新表决。"),
        format!(
            "Turnout is {en} short of two thirds. You must still count and publish the \
             result before you can hold another poll."
        ),
    ]))
}

/// Asks for visits, and says how many votes the boxes could still add.
fn describe_visits([zh, en]: Text<String>, estimate: Option<&Estimate>) -> Task {
    let mut task = words::REMIND_VOTERS.build().with_words([&zh, &en]);
    if let Some(Estimate { papers_out: count @ 1.., .. }) = estimate {
        task.details.push([
            format!("另有 {count} 户的纸质选票还在外面。看到投进票箱的，请记为已投箱。"),
            format!("Paper ballots still out: {count}. Mark the homes that were seen at a box."),
        ]);
    }
    task
}

/// Lists what to do about a turnout that is below the quorum, even with the homes seen at a box.
fn list_turnout_tasks(
    facts: &PollFacts<'_>,
    needed: Weight,
    took_part: Weight,
    estimate: Option<&Estimate>,
) -> Result<Vec<Task>> {
    let due = find_readiness_day(facts.poll)?;
    let is_time_to_extend = facts.poll.find_extension_limit().is_some()
        && due.is_some_and(|due| count_days(facts.today, due) <= EXTENSION_LEAD_DAYS);

    // Until somebody marks who used a box, a shortfall says nothing if most votes could be there.
    let is_blind = estimate.is_some_and(|one| one.ticked == 0 && one.papers_out > took_part.people);
    let mut tasks = Vec::new();
    if is_blind {
        let mut task = words::ENTER_TICKS.build();
        task.details.extend(is_time_to_extend.then(|| EXTENSION_POSSIBLE.map(str::to_owned)));
        tasks.push(task);
    } else if let Some(shortfall) = describe_shortfall(needed, took_part) {
        tasks.push(describe_visits(shortfall, estimate));
        tasks.extend(is_time_to_extend.then(|| words::EXTEND_VOTING.build()));
    }

    Ok(tasks.into_iter().map(|task| task.with_due(due)).collect())
}

/// Lists the tasks to remind voters and deliver slips. Both can be done until voting ends.
pub(super) fn list_door_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let poll = facts.poll;
    let mut tasks = Vec::new();
    if !matches!(poll.phase(), Phase::Announced | Phase::Open | Phase::Closed) {
        return Ok(tasks);
    }

    let due = find_readiness_day(poll)?;
    // The number of voters who can stay away without turnout falling below two thirds.
    let mut spare_count = usize::MAX;
    if let Some(&VotingProgress { turnout, required_turnout, ref estimate, .. }) = facts.turnout {
        let estimate = estimate.as_ref();
        let took_part = estimate.map_or(turnout.took_part, |estimate| estimate.took_part);
        if !required_turnout.within(took_part) {
            spare_count =
                usize::try_from(turnout.entitled.people.saturating_sub(required_turnout.people))?;
            tasks = list_turnout_tasks(facts, required_turnout, took_part, estimate)?;
        }
    }

    let backlog = facts.counted.tasks.iter().find(|one| one.kind == BacklogKind::Deliveries);
    let count = usize::try_from(match backlog {
        Some(backlog) => backlog.count,
        None => count_undelivered_slips(ctx, &facts.counted.access, poll)?,
    })?;
    let task = describe_backlog(BacklogKind::Deliveries, count).filter(|_| count > 0);
    let Some(task) = task.and_then(|task| super::paper_only::adapt_delivery(task, poll, count))
    else {
        return Ok(tasks);
    };

    let mut task = if poll.phase() == Phase::Closed {
        let title =
            [format!("补登 {count} 户的送达记录"), format!("Deliveries not yet recorded: {count}")];
        let hint = [
            "送到了的请在计票完成以前登记，以后不能再补",
            "Record all deliveries before the count is finished",
        ];
        Task { title, hint: hint.map(str::to_owned), button: ["去登记", "Record"], ..task }
    } else if let Some(promised_at) =
        request_states::find_promised_delivery(ctx, &facts.counted.access, poll)?
    {
        let hint = [
            "有补发的通知单，答应了业主送到的时间，请先送",
            "Deliver replacement slips first, because those owners were promised a delivery time",
        ];
        let promised_day = polls::local_day(poll, promised_at)?;
        Task {
            hint: hint.map(str::to_owned),
            due: Some(due.map_or(promised_day, |due| due.min(promised_day))),
            ..task
        }
    } else {
        mark_urgent_during_voting(task.with_due(due), poll)
    };

    if !poll.is_paper_only() && !team::list(ctx, poll)?.is_empty() {
        task.roles = DELIVERERS_WITH_TEAM;
    }

    // Reminders cannot raise turnout to two thirds while this many voters have no slip.
    if count > spare_count {
        tasks.insert(0, task.with_stakes(Stakes::Vote));
    } else {
        tasks.push(task);
    }
    Ok(tasks)
}

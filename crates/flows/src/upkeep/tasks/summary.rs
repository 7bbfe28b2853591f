//! Selects the tasks that an office's overview shows for a community.
//!
//! Wording, deadlines and urgency come from the modules that build the full task list. Only the
//! selection differs: it uses data that the overview loads in bulk, shows the whole count as one
//! task, and keeps a duty visible even if the committee has drafted a poll for it.

use yepiao_assembly::duties::Duty;
use yepiao_store::upkeep::overview::IssueBacklog;

use crate::accounts::committee::{self, StoredTerm};
use crate::accounts::prelude::*;
use crate::governance::duties::OpenDuty;
use crate::upkeep::overview::{ChairState, PollCounts};
use crate::upkeep::tasks::backlog_words::describe_backlog;
use crate::upkeep::tasks::duty_tasks::DutyFacts;
use crate::upkeep::tasks::objections::set_objection_deadline;
use crate::upkeep::tasks::task::{self, Task};
use crate::upkeep::tasks::{
    BacklogKind, community, next_step, petitions, poll_words, polls, repeats,
};
use crate::voting::convening::polls::{Poll, load_as_system};
use crate::voting::guidance::obligations::try_unprepared_opening;

/// The data that the overview has loaded for one community.
pub(crate) struct CommunityFacts<'f> {
    pub(crate) now: Timestamp,
    pub(crate) today: Date,
    pub(crate) chair: ChairState,
    /// The account ids of the community's chairs.
    pub(crate) chairs: Vec<&'f AccountId>,
    pub(crate) has_roll: bool,
    pub(crate) polls: &'f [Poll],
    pub(crate) counts: &'f PollCounts,
    pub(crate) term: Option<&'f StoredTerm>,
    /// The number of committee changes awaiting the office's approval.
    pub(crate) proposal_count: usize,
    pub(crate) duties: &'f [OpenDuty],
    pub(crate) issues: &'f [IssueBacklog],
}

/// Lists the tasks that a supervisor sees, most urgent first.
pub(crate) fn summarize_tasks(
    ctx: &mut Context<'_>,
    community: &Community,
    facts: &CommunityFacts<'_>,
) -> Result<Vec<Task>> {
    let mut tasks = Vec::new();
    for poll in facts.polls {
        tasks
            .extend(summarize_poll(ctx, facts, poll)?.into_iter().map(|task| task.with_poll(poll)));
    }

    // If there is a term, the duty to hold an election already covers this. Drafts are ignored, so
    // that they cannot hide a failed election from the office.
    let last_election = facts
        .polls
        .iter()
        .rfind(|poll| poll.election().is_some() && poll.row.public_since.is_some());
    let failed_election =
        last_election.filter(|poll| facts.term.is_none() && repeats::has_failed(poll));
    tasks.extend(failed_election.map(|poll| repeats::ELECT_AGAIN.build().with_poll(poll)));

    let chair_task = describe_backlog(BacklogKind::ChairMissing, 1);
    tasks.extend(match facts.chair {
        ChairState::Missing => chair_task,
        ChairState::Invited => chair_task.map(community::to_invitation_reminder),
        ChairState::Joined => {
            describe_backlog(BacklogKind::RollMissing, 1).filter(|_| !facts.has_roll)
        }
    });
    if facts.proposal_count > 0 {
        tasks.extend(describe_backlog(BacklogKind::TermProposals, facts.proposal_count));
    }
    tasks.extend(facts.issues.iter().filter_map(community::describe_issues));

    let has_successor = facts.term.is_some_and(|stored| {
        facts.chairs.iter().any(|chair| committee::is_successor(&stored.term, facts.today, chair))
    });
    let duty_facts = DutyFacts {
        duties: facts.duties,
        polls: facts.polls.iter().collect(),
        term: facts.term,
        has_successor,
    };
    for open_duty in duty_facts.list_standalone() {
        let task = if open_duty.duty == Duty::AnswerPetition {
            let answer = duty_facts.find_answer(open_duty);
            // The overview does not load all the notices on which a poll's dates depend.
            let answer = answer.map(|poll| load_as_system(ctx, &poll.row.id)).transpose()?;
            Some(petitions::describe_supervision(ctx, community, open_duty, answer.as_ref())?)
        } else {
            duty_facts.find_task(open_duty)
        };
        let tickable_duty = open_duty.duty.is_about_petition().then_some(open_duty.duty);
        tasks.extend(task.map(|task| Task { tickable_duty, ..task }));
    }

    task::sort_by_urgency(&mut tasks, facts.today);
    Ok(tasks.into_iter().map(|task| task.offer_to(&[Role::Supervisor])).collect())
}

fn summarize_poll(
    ctx: &mut Context<'_>,
    facts: &CommunityFacts<'_>,
    poll: &Poll,
) -> Result<Vec<Task>> {
    if let Some(task) = polls::find_lapse_task(ctx, poll)? {
        return Ok(vec![task]);
    }

    let id = &poll.row.id;
    let counts = facts.counts;
    let objections = counts
        .objections
        .get(id)
        .and_then(|count| describe_backlog(BacklogKind::Objections, *count));

    let next_step_task = match poll.phase() {
        Phase::Announced => {
            let blockers = if counts.preparations.prepared.contains(id) {
                Vec::new()
            } else {
                try_unprepared_opening(poll, &counts.preparations, facts.now).list_blockers()
            };
            next_step::find_opening_task(poll, &blockers, false, facts.now)?
        }
        Phase::Closed => Some(next_step::set_count_wait(poll_words::FINISH_COUNT.build(), poll)?),
        Phase::Counted if objections.is_none() => {
            Some(next_step::build_publishing_task(poll, facts.duties))
        }
        Phase::Published | Phase::Final => {
            let task = next_step::find_filing_task(poll, facts.duties, facts.today)
                .map(|task| Task { tickable_duty: None, ..task });
            task.or_else(|| {
                counts.unanswered_filings.contains(id).then(|| poll_words::REVIEW_FILING.build())
            })
        }
        _ => None,
    };

    let objections = objections
        .map(|task| set_objection_deadline(task, poll, facts.duties, facts.now))
        .transpose()?;
    Ok(polls::find_meeting_notice_task(poll, facts.now)?
        .into_iter()
        .chain(objections)
        .chain(next_step_task)
        .collect())
}

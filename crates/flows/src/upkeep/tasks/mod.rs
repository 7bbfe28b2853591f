//! A community's task list, which covers its polls, lists, term, meetings, accounts, issues and
//! roll.
//!
//! Tasks are computed on each request and never stored. Each has at most one deadline and can be
//! done now. Work that is waiting for a date or for another task is not listed. The staff console
//! displays parts of this list and never calculates deadlines itself.
//!
//! [`backlogs`] counts the pending items, which is all that `GET /api/v1/work` returns. The other
//! modules add dates, wording and order, to those counts and to each poll's
//! [obligations](crate::voting::guidance::obligations).

mod backlog_words;
pub mod backlogs;
mod board_notices;
mod cancellations;
mod candidates;
mod community;
mod confirmations;
mod days;
mod delays;
mod doors;
mod duty_tasks;
mod duty_words;
mod failed_jobs;
mod filed_polls;
mod kind;
mod lists;
mod next_step;
mod objections;
mod paper_only;
mod papers;
mod petitions;
mod place;
mod poll_words;
mod polls;
mod repeats;
mod roll;
mod rulings;
mod running;
mod seats;
mod summary;
mod task;
mod team;
mod term;
mod term_words;

pub use backlogs::BacklogKind;
pub use duty_words::label_duty;
pub use polls::find_filing_deadline;
pub(crate) use running::count_stages;
pub use running::{RunningList, RunningMeeting, RunningPoll};
pub(crate) use summary::{CommunityFacts, summarize_tasks};
pub use task::{Area, Task, Urgency};
use yepiao_assembly::duties::Duty;
use yepiao_store::TextEnum as _;
use yepiao_store::governance::duty_tick::DutyHolder;
use yepiao_store::governance::meeting::{self, MeetingState};
use yepiao_store::upkeep::task as rows;

use crate::Permission;
use crate::accounts::committee::{self, StoredTerm};
use crate::accounts::prelude::*;
use crate::governance::duties::{self, OpenDuty};
use crate::governance::meetings;
use crate::owners::sms_health;
use crate::upkeep::failed_jobs::FailedJobs;
use crate::upkeep::tasks::backlogs::{CommunityBacklogs, WorkScope};
use crate::upkeep::tasks::duty_tasks::DutyFacts;
use crate::upkeep::tasks::kind::TaskKind;
use crate::voting::convening::polls::propose_voting_year;
use crate::voting::guidance::timeline::load_voting_progress;

/// Maximum number of completed duties to list.
const MAX_DONE: i64 = 20;

/// The data for a community's home screen in the staff console.
pub struct CommunityTasks {
    pub today: Date,
    /// The caller's own tasks, followed by other people's. Each group is sorted by urgency.
    pub tasks: Vec<Task>,
    pub polls: Vec<RunningPoll>,
    pub lists: Vec<RunningList>,
    pub meetings: Vec<RunningMeeting>,
    /// Newest first.
    pub done: Vec<DoneTask>,
    /// The newest term, if the caller may see it.
    pub term: Option<StoredTerm>,
    /// The year in which voting would take place for an election started today, and for any other
    /// poll. `None` if the caller may not start a poll.
    pub voting_years: Option<(i16, i16)>,
}

/// A duty that was marked as done.
pub struct DoneTask {
    pub duty: Duty,
    pub subject: String,
    pub title: Text<String>,
    pub at: Timestamp,
}

/// Computes a community's tasks. Chairs, members and supervisors also see each other's tasks, while
/// other staff see only their own.
pub fn load(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    failures: &FailedJobs,
) -> Result<CommunityTasks> {
    let sees_all_tasks = access.has_permission(Permission::SeeTerm);
    let community = communities::get(ctx, access)?;
    let outage = sms_health::read_outage(ctx, sms_health::Audience::Staff)?;
    let today = communities::local_date(&community, ctx.now)?;
    let scope = if sees_all_tasks { WorkScope::Community } else { WorkScope::Own };
    let backlogs = backlogs::load_community_backlogs(ctx, access, community, &outage, scope)?;
    let term =
        if sees_all_tasks { committee::find_current(ctx, access.community())? } else { None };
    let open_duties = list_all_duties(ctx, access, &backlogs)?;
    let recalls = term::list_own_recalls(ctx, access, term.as_ref())?;

    let mut tasks = failed_jobs::list_tasks(ctx, access, &failures.list())?;
    let mut running_polls = Vec::new();
    let mut failed_polls = Vec::new();
    for counted in &backlogs.polls {
        let is_recalled = recalls.contains(&counted.poll.row.id);
        let turnout = load_voting_progress(ctx, &counted.access, &counted.poll)?;
        tasks.extend(rulings::list_ruling_tasks(ctx, counted)?);

        // A ruling makes a filed poll active again, but must not bring back its old tasks.
        let is_filed = counted.poll.phase() == Phase::Filed;
        if !is_filed {
            tasks.extend(polls::list_poll_tasks(
                ctx,
                counted,
                turnout.as_ref(),
                &open_duties,
                is_recalled,
            )?);
        }
        tasks.extend(confirmations::list_tasks(ctx, &counted.access, &counted.poll)?);

        // These two tasks are community-level actions, so even a candidate or a member facing
        // recall may do them.
        if sees_all_tasks && !is_filed {
            tasks.extend(
                delays::find_notice_task(ctx, &counted.poll)?
                    .map(|task| task.offer_to(access.roles())),
            );
            let repeat_task =
                repeats::find_repeat_task(ctx, &counted.poll, &open_duties, term.as_ref())?;
            failed_polls.extend(repeat_task.as_ref().map(|_| &counted.poll));
            tasks.extend(repeat_task.map(|task| task.offer_to(access.roles())));
        }

        // A poll that reached no decision needs no filing, so it ends with its objection period.
        let has_ended = counted.poll.has_ended() && counted.poll.has_decided_nothing();
        if !has_ended || tasks.iter().any(|task| task.poll.as_ref() == Some(&counted.poll.row.id)) {
            running_polls.push(running::describe_poll(ctx, counted, turnout, today, is_recalled)?);
        }
    }
    running_polls
        .sort_by_key(|poll| !matches!(poll.phase, Phase::Open | Phase::Closed | Phase::Counted));

    let cancelled = if sees_all_tasks {
        cancellations::list_recent(ctx, &backlogs.community)?
    } else {
        Vec::new()
    };
    tasks.extend(community::list_community_tasks(ctx, access, &backlogs, cancelled.last())?);

    let lists = running::list_open_consultations(ctx, access, &backlogs.community)?;
    if sees_all_tasks {
        let mut list_tasks = lists::list_tasks_after_deadline(ctx, &backlogs.community)?;
        list_tasks.extend(lists.iter().filter_map(|list| lists::find_reminder(list, today)));
        tasks.extend(list_tasks.into_iter().map(|task| task.offer_to(access.roles())));
        tasks.extend(cancellations::list_notice_tasks(ctx, access, &cancelled)?);
        tasks.extend(filed_polls::list_tasks(ctx, access, term.as_ref())?);
    }

    let duty_facts = DutyFacts {
        duties: &open_duties,
        polls: backlogs.polls.iter().map(|counted| &counted.poll).collect(),
        term: term.as_ref(),
        has_successor: term::has_successor(ctx, term.as_ref(), &open_duties)?,
    };
    for open_duty in duty_facts.list_standalone() {
        let answer = duty_facts.find_answer(open_duty);
        if open_duty.duty == Duty::AnswerPetition && !access.has_permission(Permission::Prepare) {
            let task =
                petitions::describe_supervision(ctx, &backlogs.community, open_duty, answer)?;
            tasks.push(task.offer_to(access.roles()));
            continue;
        }

        // If a draft poll exists, its tasks replace the duty to start one.
        let mut drafts = backlogs
            .polls
            .iter()
            .map(|counted| &counted.poll)
            .filter(|poll| polls::is_draft_for(poll, open_duty.duty))
            .filter(|_| !repeats::has_alternate(open_duty, term.as_ref()))
            .chain(answer);
        if drafts
            .any(|draft| tasks.iter().any(|task: &Task| task.poll.as_ref() == Some(&draft.row.id)))
        {
            continue;
        }
        if failed_polls.iter().any(|poll| repeats::would_fulfil(poll, open_duty, term.as_ref())) {
            continue;
        }

        if open_duty.duty == Duty::AnswerPetition && answer.is_none() {
            tasks.push(
                petitions::build_start_poll_task(ctx, &backlogs.community, open_duty)?
                    .offer_to(access.roles()),
            );
            continue;
        }

        let Some(task) = duty_facts.find_task(open_duty) else {
            continue;
        };
        tasks.push(adapt_to_meeting(ctx, access, task, today)?.offer_to(access.roles()));
    }

    if let Some(stored_term) = &term {
        tasks.extend(term::list_undated_tasks(ctx, access, stored_term, &backlogs, &open_duties)?);
        term::put_reinstatements_first(&stored_term.term, &mut tasks);
        term::put_draw_first(ctx, access, &stored_term.term, &mut tasks)?;
    }

    restrict_completion_to_own_duties(&mut tasks, &backlogs.duties);
    tasks.retain(|task| sees_all_tasks || task.is_mine);
    task::sort_by_urgency(&mut tasks, today);
    tasks.sort_by_key(|task| !task.is_mine);

    let meetings = term.as_ref().map_or_else(
        || Ok(Vec::new()),
        |stored| running::list_coming_meetings(ctx, stored, today),
    )?;
    let done = list_done(ctx, access, term.as_ref())?;

    let voting_years = if access.has_permission(Permission::Prepare) {
        let election = propose_voting_year(ctx, &backlogs.community, true)?;
        // An election takes longest, so if it fits in this year, any other poll does too.
        let other = if election == today.year() {
            election
        } else {
            propose_voting_year(ctx, &backlogs.community, false)?
        };
        Some((election, other))
    } else {
        None
    };

    Ok(CommunityTasks {
        today,
        tasks,
        polls: running_polls,
        lists,
        meetings,
        done,
        term,
        voting_years,
    })
}

/// Lets the caller mark only their own duties as done, because the committee and the supervisors
/// track theirs separately.
fn restrict_completion_to_own_duties(tasks: &mut [Task], own_duties: &[OpenDuty]) {
    for task in tasks {
        let is_own = |duty: &Duty| {
            own_duties
                .iter()
                .any(|own| own.duty == *duty && task.subject.as_ref() == Some(&own.subject))
        };
        task.tickable_duty = task.tickable_duty.filter(is_own);
    }
}

/// The duty to post a meeting's outcome arises on the morning of its day. Once the minutes are
/// entered, only the posting is left.
fn adapt_to_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    task: Task,
    today: Date,
) -> Result<Task> {
    let id = task.subject.as_deref().filter(|_| task.kind == TaskKind::Duty(Duty::PostResolutions));
    let Some(row) = id
        .map(|id| meeting::find(ctx.conn, access.community(), &MeetingId::new(id)))
        .transpose()?
        .flatten()
    else {
        return Ok(task);
    };

    if row.state == MeetingState::Held {
        return Ok(Task {
            title: ["公告会议结果", "Post the meeting's outcome"].map(str::to_owned),
            hint: [
                "会议记录已经填好；传上委员签过字的记录，就能公告",
                "The minutes are entered. They can be posted once a signed copy is uploaded",
            ]
            .map(str::to_owned),
            button: ["去公告", "Post"],
            ..task
        });
    }

    if Date::from(row.day) != today {
        return Ok(task);
    }

    let time = meetings::parse_stored_plan(&row.plan)?.time;
    let hint = [
        format!("会议定在今天 {time}，开完会再填"),
        format!("The meeting is today at {time}. Enter the minutes afterwards"),
    ];
    Ok(Task { hint, ..task })
}

/// Lists the caller's duties. A supervisor also sees the duties that only the committee has.
fn list_all_duties(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    backlogs: &CommunityBacklogs,
) -> Result<Vec<OpenDuty>> {
    let mut open_duties = backlogs.duties.clone();
    if access.has_permission(Permission::SeeTerm) && !access.has_permission(Permission::Prepare) {
        let poll_duties =
            backlogs.polls.iter().flat_map(|counted| counted.duties.clone()).collect();
        for other in
            duties::list_duties_of(ctx, DutyHolder::Committee, &backlogs.community, poll_duties)?
        {
            // Supervisors track petition duties separately and mark them as done themselves.
            if !other.duty.is_about_petition()
                && !open_duties
                    .iter()
                    .any(|own| own.duty == other.duty && own.subject == other.subject)
            {
                open_duties.push(other);
            }
        }
    }
    Ok(open_duties)
}

/// Builds the default task for a legal duty. `poll` is the id of the poll that the duty arises
/// from.
fn describe_duty(open_duty: &OpenDuty, poll: Option<&PollId>) -> Task {
    let OpenDuty { duty, subject, about, due, .. } = open_duty;
    // A duty that follows from a decision outlasts the poll, so its task is not attached to the
    // poll.
    let poll = poll.filter(|_| polls::is_about_result(*duty) || *duty == Duty::FirstMeeting);
    let task = Task::for_duty(*duty);
    let name = about.as_deref().unwrap_or_default();

    let task = Task {
        about: about.clone().filter(|_| !task.title.iter().any(|title| title.contains("{}"))),
        poll: poll.cloned(),
        tickable_duty: open_duty.can_be_ticked().then_some(*duty),
        ..task.with_name(name).with_subject(subject).with_deadline(Some(due))
    };
    if poll.is_none() || *duty != Duty::FirstMeeting {
        return task;
    }

    // Until the result is final there is no term, and the meeting is marked as done or recorded
    // with the poll's documents.
    Task {
        hint: [
            "现在就开，不要等结果生效。打印《当选名单》，会上手填分工、签字；开完会记为办好，名单可以以后再传",
            "Meet now, without waiting for the final result. Write the positions on the printed list of elected members and sign it. Then mark this as done. You can upload the list later",
        ]
        .map(str::to_owned),
        button: ["去打印、上传", "Print and upload"],
        screen: poll_words::OFFICERS_SCREEN.to_owned(),
        is_screen_of_poll: true,
        ..task
    }
}

fn list_done(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    term: Option<&StoredTerm>,
) -> Result<Vec<DoneTask>> {
    let party = match (
        access.has_permission(Permission::Prepare),
        access.has_permission(Permission::SeeTerm),
    ) {
        (true, _) => DutyHolder::Committee,
        (false, true) => DutyHolder::Supervisor,
        (false, false) => return Ok(Vec::new()),
    };

    let to_done = |(duty, subject, at): (String, String, Timestamp)| {
        let duty = Duty::parse(&duty)?;
        let member = term.and_then(|StoredTerm { term, .. }| {
            term.find_member(&term.events().iter().find(|event| event.id == subject)?.member)
        });
        let task = Task::for_duty(duty);
        let task = match member {
            Some(member) => task.with_name(&member.name),
            None => task.with_words(["委员", "a member"]),
        };
        Some(DoneTask { duty, subject, title: task.title, at })
    };

    Ok(rows::list_newest_ticks(ctx.conn, access.community(), party, MAX_DONE)?
        .into_iter()
        .filter_map(to_done)
        .collect())
}

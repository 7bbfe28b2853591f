//! The tasks for one poll's questions, notices and backlogs, combined with those from
//! [`next_step`], [`doors`] and [`papers`].

use yepiao_assembly::duties::Duty;
use yepiao_assembly::finding::Finding;
use yepiao_assembly::notice::Kind;
use yepiao_assembly::plan::History;
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_election::rules::Ruled;
use yepiao_store::accounts::community;
use yepiao_store::governance::duty_tick::DutyHolder;
use yepiao_store::voting::poll_step::StepAction;

use crate::Permission;
use crate::accounts::committee::{self, PollPurpose};
use crate::base::law;
use crate::governance::duties::{self, OpenDuty};
use crate::upkeep::tasks::backlog_words::describe_backlog;
use crate::upkeep::tasks::backlogs::{self, BacklogKind, PollBacklogs};
use crate::upkeep::tasks::kind::TaskKind;
use crate::upkeep::tasks::objections::set_objection_deadline;
use crate::upkeep::tasks::petitions::{self, PetitionPlan};
use crate::upkeep::tasks::task::{Stakes, Task};
use crate::upkeep::tasks::{candidates, doors, next_step, papers, poll_words as words, seats};
use crate::voting::balloting::casting::requests;
use crate::voting::convening::nominations;
use crate::voting::convening::prelude::*;
use crate::voting::guidance::obligations::UpcomingStep;
use crate::voting::guidance::review;
use crate::voting::guidance::timeline::VotingProgress;
use crate::voting::reports::notices::{self, RequiredNotice};

pub(super) const MIN_TELLERS: usize = 2;

/// The service never learns the choices, so it cannot print this list with the result notice.
const POST_CHOICES: Text = [
    "当地要求公布每户的选择。请照着签了名的选票，按房号另抄一份名单，和结果公告一起张贴、拍照",
    "Local law requires each flat's choices to be posted. List them by flat from the signed \
     ballots, and post and photograph that list with the result notice",
];

/// A warning for the counting task, which is listed first although deliveries cannot be recorded
/// after it.
const DELIVERIES_FIRST: Text = [
    "计票完成以后就不能再补送达记录；送到了还没登记的，请先登记。",
    "Deliveries cannot be recorded after the count, so record them first.",
];

const NOTICE_TOO_LATE: Text = [
    "该贴的时候已经过了；现在补上只是留档",
    "The posting date has passed. You can still do this so that your records are complete",
];

const LATE_POSTING_NOTE: Text = [
    "现在贴仍然有效。公示期按贴好的日子算，贴得越晚，下一步就越晚。",
    "You can still post it now. The notice period runs from the day you post it, so the next step will be later too.",
];

const AGENDA_REFUSALS: [Refusal; 4] =
    [Refusal::AgendaBreaksRules, Refusal::PackageUnsound, Refusal::NotSmall, Refusal::PollTooLarge];

/// Whether [`list_poll_tasks`] lists the duty.
pub(super) const fn is_about_result(duty: Duty) -> bool {
    matches!(duty, Duty::PostResult | Duty::FileResult | Duty::ReportDecision)
}

/// Whether the poll will fulfil the duty as soon as it is public.
pub(super) fn is_draft_for(poll: &Poll, duty: Duty) -> bool {
    let settles_company = matches!(duty, Duty::VoteOnContract | Duty::ChooseCompany)
        && poll.items.iter().any(|item| item.subject() == Subject::PropertyCompany);
    let fills_seats =
        PollPurpose::of_election(&poll.items).is_some_and(|purpose| purpose.fulfils(duty));
    poll.row.public_since.is_none() && (settles_company || fills_seats)
}

/// Whether the poll was started in response to the duty's petition.
pub(super) fn is_answer_to(poll: &Poll, open_duty: &OpenDuty) -> bool {
    open_duty.duty == Duty::AnswerPetition
        && poll.origin.petition_id.as_deref() == Some(&open_duty.subject)
}

/// Returns the deadline for filing a poll's result and its legal source, or `None` if no filing is
/// due.
pub fn find_filing_deadline(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Ruled<Date>>> {
    let community = community::by_id(ctx.conn, &poll.row.community_id)?.ok_or(Error::NotFound)?;
    let poll_duties = duties::list_poll_duties(law::of_community(&community)?, poll)?;
    let open_duties = duties::list_duties_of(ctx, DutyHolder::Committee, &community, poll_duties)?;
    Ok(find_duty(&open_duties, poll, &[Duty::FileResult, Duty::ReportDecision])
        .map(|open_duty| open_duty.due.clone()))
}

/// The data from which a poll's tasks are computed.
pub(super) struct PollFacts<'f> {
    pub(super) poll: &'f Poll,
    pub(super) counted: &'f PollBacklogs,
    /// The open duties of the whole community.
    pub(super) duties: &'f [OpenDuty],
    /// `None` in a rehearsal, which has no required notices or waiting periods.
    pub(super) history: Option<History>,
    pub(super) today: Date,
    pub(super) turnout: Option<&'f VotingProgress>,
    /// What blocks the next step.
    pub(super) blockers: Vec<Refusal>,
    /// How many more tellers the poll needs by now.
    pub(super) missing_tellers: usize,
}

impl PollFacts<'_> {
    pub(super) fn has_backlog(&self, kind: BacklogKind) -> bool {
        self.counted.tasks.iter().any(|backlog| backlog.kind == kind)
    }

    /// Whether the announced last day for nominations has not passed.
    pub(super) fn is_nomination_running(&self) -> bool {
        self.history
            .as_ref()
            .and_then(|history| history.nomination_until)
            .is_some_and(|day| self.today <= day)
    }

    /// Whether a notice or an objection should be dealt with first, even if the next step allows it.
    pub(super) fn is_step_premature(&self) -> bool {
        self.has_backlog(BacklogKind::Objections)
            || (self.history.is_some() && self.counted.obligations.awaits_notice(self.poll.phase()))
    }
}

/// Lists a poll's tasks in the recommended order. `is_recalled` is true if the poll proposes to
/// recall the caller.
pub(super) fn list_poll_tasks(
    ctx: &mut Context<'_>,
    counted: &PollBacklogs,
    turnout: Option<&VotingProgress>,
    duties: &[OpenDuty],
    is_recalled: bool,
) -> Result<Vec<Task>> {
    let poll = &counted.poll;
    let access = &counted.access;
    let sees_all_tasks = access.has_permission(Permission::SeeTerm);
    let mut missing_tellers = 0;
    if sees_all_tasks && matches!(poll.phase(), Phase::Announced | Phase::Open) {
        missing_tellers = MIN_TELLERS.saturating_sub(polls::list_serving_tellers(ctx, poll)?.len());
    }
    let facts = PollFacts {
        poll,
        counted,
        duties,
        history: polls::read_history(ctx, poll)?,
        today: polls::local_day(poll, ctx.now)?,
        turnout,
        blockers: counted.obligations.next.as_ref().map_or_default(UpcomingStep::list_blockers),
        missing_tellers,
    };

    let petition_note = facts
        .history
        .as_ref()
        .and_then(|history| petitions::describe_delay_warning(poll, history, ctx.now));
    if let Some(mut task) = find_lapse_task(ctx, poll)? {
        task.details.extend(petition_note);
        return Ok(vec![task.with_poll(poll).offer_to(if is_recalled {
            &[]
        } else {
            access.roles()
        })]);
    }

    let mut tasks = Vec::from_iter(find_question_task(&facts));
    tasks.extend(super::team::find_naming_task(ctx, &facts)?);
    if sees_all_tasks {
        tasks.extend(seats::find_seat_task(ctx, poll)?);
    }
    if sees_all_tasks || access.roles().contains(&Role::Canvasser) {
        tasks.extend(doors::list_door_tasks(ctx, &facts)?);
    }

    tasks.extend(list_notice_tasks(ctx, &facts)?);
    if sees_all_tasks && notices::find_notice_without_ruling(ctx, poll)?.is_some() {
        tasks.push(describe_notices(&[Kind::Correction], false));
    }
    let is_counting = matches!(poll.phase(), Phase::Closed | Phase::Counted);
    if sees_all_tasks && facts.history.is_some() && !is_counting {
        tasks
            .extend(notices::list_unposted_corrections(ctx, poll)?.iter().map(describe_correction));
    }

    tasks.extend(list_backlog_tasks(ctx, &facts)?);
    if access.has_permission(Permission::SeeNominations) {
        tasks.extend(candidates::find_form_task(ctx, poll)?);
        tasks.extend(candidates::find_shortage_task(poll));
    }

    let is_list_blocked = facts.blockers.contains(&Refusal::NomineeInDoubt);
    let may_have_doubts = is_list_blocked || poll.phase() >= Phase::Announced;
    let doubts = if may_have_doubts && access.has_permission(Permission::SeeNominations) {
        nominations::list_doubts(ctx, poll)?
    } else {
        Vec::new()
    };
    tasks.extend(doubts.iter().map(|doubt| candidates::describe_doubt(doubt, poll.phase())));

    if sees_all_tasks && !is_list_blocked {
        tasks.extend(super::roll::list_roll_tasks(ctx, &facts)?);
        let has_pending_deliveries =
            tasks.iter().any(|task| task.kind == TaskKind::Backlog(BacklogKind::Deliveries));
        for mut task in next_step::list_next_step_tasks(ctx, &facts)? {
            if has_pending_deliveries && poll.phase() == Phase::Closed {
                task.details.push(DELIVERIES_FIRST.map(str::to_owned));
            }
            task.details.extend(next_step::describe_group_limit(&facts));
            tasks.push(task);
        }
    }

    super::team::warn_before_announcing(ctx, poll, &mut tasks)?;
    super::team::offer_canvassers(ctx, &facts, &mut tasks)?;
    super::team::add_key_task(ctx, &facts, &mut tasks)?;
    if missing_tellers == 0 {
        tasks.extend(papers::find_paper_task(ctx, &facts)?);
    }
    tasks.extend(papers::find_sealing_task(ctx, &facts)?);
    tasks.extend(papers::find_box_photo_task(ctx, &facts)?);

    if let Some(task) = tasks.iter_mut().find(|task| task.stakes == Stakes::Vote) {
        task.details.extend(petition_note);
    }

    let mut roles = access.roles().to_vec();
    let leads_election = access.has_permission(Permission::Prepare)
        && poll.election().is_some()
        && !poll.has_ended();
    // A nominee or a member facing recall may not act in this poll, so no task is theirs.
    if is_recalled
        || (leads_election && nominations::is_nominee(ctx, poll, &access.caller().account)?)
    {
        roles.clear();
    }

    let draft_duty = duties.iter().find(|open_duty| is_draft_for(poll, open_duty.duty));
    let petition_plan = facts
        .history
        .as_ref()
        .map(|history| PetitionPlan::for_existing_poll(poll, history))
        .transpose()?
        .flatten();

    let finish = |task: Task| {
        let task = super::paper_only::adapt_task(task, poll)
            .with_deadline(draft_duty.map(|open_duty| &open_duty.due))
            .with_poll(poll)
            .offer_to(&roles);
        match &petition_plan {
            Some(plan) => plan.adapt_task(task, poll.phase()),
            None => task,
        }
    };
    Ok(tasks.into_iter().map(finish).collect())
}

/// Returns the task to count or cancel a poll whose voting period passed without voting being
/// opened. Such a poll has no other tasks.
pub(super) fn find_lapse_task(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Task>> {
    let Some(end) = poll.ends_at().filter(|_| poll.has_lapsed(ctx.now)) else {
        return Ok(None);
    };

    let task = match poll.find_missed_start(ctx)? {
        Some(_) => words::COUNT_LAPSED.build().with_step(StepAction::Open),
        None => words::CANCEL_LAPSED.build(),
    };
    Ok(Some(Task { waits_since: Some(find_last_day(poll, end)?), ..task }))
}

/// Describes any problem with the questions that would block the next step.
fn find_question_fault(poll: &Poll) -> Option<Text> {
    let has_too_few_options =
        |item: &AgendaItem| matches!(item, AgendaItem::Choice(choice) if choice.offers.len() < 2);
    if poll.items.is_empty() {
        Some(["还没有要表决的事项", "There is nothing to vote on yet"])
    } else if polls::check_no_gaps(poll).is_err() {
        Some(["还有标着“请填写”的地方", "Some blanks still need filling in"])
    } else {
        poll.items
            .iter()
            .any(has_too_few_options)
            .then_some(["至少要有两个方案", "The question needs at least two options"])
    }
}

pub(super) fn find_question_task(facts: &PollFacts<'_>) -> Option<Task> {
    let poll = facts.poll;
    if poll.phase() >= Phase::Announced {
        return None;
    }

    let refusal = facts.blockers.iter().find(|refusal| AGENDA_REFUSALS.contains(refusal));
    let fault = find_question_fault(poll).map(|fault| fault.map(str::to_owned));
    let fault = fault.or_else(|| refusal.map(|refusal| refusal.describe().text));
    let hint = fault.or_else(|| review::list_text_findings(poll).first().map(Finding::words))?;
    let stakes = if poll.phase() == Phase::Draft { Stakes::Usual } else { Stakes::High };
    Some(Task { hint, stakes, ..words::FINISH_QUESTIONS.build() })
}

/// Groups the unposted notices into batches that are written or posted together.
fn list_notice_batches<'f>(facts: &PollFacts<'f>) -> Vec<Vec<&'f RequiredNotice>> {
    let mut batches: Vec<Vec<&RequiredNotice>> = Vec::new();
    let notices = facts.counted.obligations.list_valid_notices();
    for notice in notices.filter(|notice| !notice.is_posted()) {
        match batches
            .iter_mut()
            .find(|batch| batch.iter().all(|other| notice.can_be_grouped_with(other)))
        {
            Some(batch) => batch.push(notice),
            None => batches.push(vec![notice]),
        }
    }
    batches
}

/// Returns one task per batch of notices, with the deadline and urgency of its first notice.
fn list_notice_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let poll = facts.poll;
    let mut tasks = Vec::new();
    for batch in list_notice_batches(facts) {
        let Some(notice) = batch.first() else { continue };
        let kinds: Vec<Kind> = batch.iter().map(|notice| notice.kind).collect();
        let mut task = describe_notices(&kinds, notice.is_frozen());
        if kinds.contains(&Kind::Result) && poll.posts_choices() {
            task.hint = POST_CHOICES.map(str::to_owned);
        }

        let is_late = notice.phase < poll.phase();
        let Some(history) =
            facts.history.as_ref().filter(|_| !is_late || poll.phase() <= Phase::Open)
        else {
            // Posting the notice now has no effect in a rehearsal, or if it belongs to an earlier
            // phase and voting is over.
            let hint = if is_late { NOTICE_TOO_LATE.map(str::to_owned) } else { task.hint.clone() };
            tasks.push(Task { hint, stakes: Stakes::Nothing, ..task });
            continue;
        };

        let mut task =
            task.with_due(review::find_posting_day(poll, history, notice.kind, notice.phase)?);
        task.details.extend(petitions::explain_posting_day(poll, history, notice.phase, task.due));
        tasks.push(match (notice.kind, poll.phase()) {
            (Kind::Meeting, Phase::Announced) => escalate_meeting_notice(task, poll, ctx.now)?,
            (Kind::Roll | Kind::Candidates, _)
                if !is_late && task.due.is_some_and(|due| due < facts.today) =>
            {
                task.details.push(LATE_POSTING_NOTE.map(str::to_owned));
                task
            }
            _ => task,
        });
    }

    Ok(tasks)
}

/// Builds the task to post a correction. Until it is posted, owners who read only the physical
/// boards will rely on the old notice.
pub(super) fn describe_correction(id: &NoticeId) -> Task {
    Task {
        screen: format!("notices/{id}"),
        ..words::POST_NOTICE.build().with_words(Kind::Correction.names()).with_subject(id)
    }
}

pub(super) fn describe_notices(kinds: &[Kind], is_frozen: bool) -> Task {
    let template = if is_frozen { words::POST_NOTICE } else { words::WRITE_NOTICE };
    let (zh, en): (Vec<&str>, Vec<&str>) =
        kinds.iter().map(|kind| kind.names()).map(|[zh, en]| (zh, en)).unzip();
    let codes: Vec<&str> = kinds.iter().map(|kind| kind.word()).collect();

    let task = template.build().with_words([zh.join("》《").as_str(), en.join(", ").as_str()]);
    let subject = kinds.first().map(|kind| kind.word().to_owned());
    Task { subject, ..task.with_subject(&codes.join(",")) }
}

fn escalate_meeting_notice(mut task: Task, poll: &Poll, now: Timestamp) -> Result<Task> {
    task.details.extend(next_step::describe_late_notice(poll, now)?);
    Ok(Task {
        stakes: Stakes::Vote,
        law: Some(poll.rules.rules().notice_days.with_value(())),
        ..task
    })
}

/// Returns the task for an announced poll's meeting notice, without querying the database.
pub(super) fn find_meeting_notice_task(poll: &Poll, now: Timestamp) -> Result<Option<Task>> {
    let notice = poll
        .notice
        .as_ref()
        .filter(|_| poll.phase() == Phase::Announced && polls::notice_posted_since(poll).is_none());
    let Some(notice) = notice else { return Ok(None) };
    let task = describe_notices(&[Kind::Meeting], notice.is_frozen())
        .with_due(review::find_meeting_posting_day(poll)?);
    escalate_meeting_notice(task, poll, now).map(Some)
}

/// Lists the tasks for a poll's backlogs: objections, nominations, requests and the tellers' work.
fn list_backlog_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let poll = facts.poll;
    let mut tasks = Vec::new();
    for backlog in
        facts.counted.tasks.iter().filter(|backlog| backlog.kind != BacklogKind::Deliveries)
    {
        let task = match backlog.kind {
            BacklogKind::Nominations => describe_reviews(ctx, facts, backlog.count)?,
            kind => describe_backlog(kind, backlog.count),
        };
        let Some(task) = task else { continue };

        let since = match backlog.kind {
            BacklogKind::Nominations => backlog.oldest_at.max(find_start_of_reviews(ctx, poll)?),
            _ => backlog.oldest_at,
        };
        let waits_since = since.map(|at| polls::local_day(poll, at)).transpose()?;
        let task = match backlog.due {
            Some(until) => papers::warn_about_unrecorded_envelopes(
                next_step::set_count_wait(task, poll)?,
                poll,
                until,
            ),
            None if backlog.kind == BacklogKind::VoterRequests => {
                let due = backlog
                    .oldest_at
                    .map(|at| polls::local_day(poll, requests::due_at(poll, at)))
                    .transpose()?;
                Task { due, waits_since, ..task }
            }
            None => Task { waits_since, ..task },
        };

        let is_objections = backlog.kind == BacklogKind::Objections;
        tasks.push(if is_objections {
            set_objection_deadline(task, poll, facts.duties, ctx.now)?
        } else {
            task
        });
    }

    Ok(tasks)
}

/// Nominations arrive while the roll is on display, but cannot be reviewed until this step.
fn find_start_of_reviews(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Timestamp>> {
    let steps = polls::list_steps(ctx, poll, -1, i64::MAX)?;
    Ok(steps.iter().rfind(|step| step.action == StepAction::OpenNomination).map(|step| step.at))
}

/// Builds the task to review nominations, each of which needs two reviewers. It counts those that
/// the caller can still review or, if there are none, those waiting for a colleague.
fn describe_reviews(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
    waiting: i64,
) -> Result<Option<Task>> {
    let caller = &facts.counted.access.caller().account;
    let done = nominations::count_awaiting_other_reviewer(ctx, facts.poll, caller)?;
    let left = waiting.saturating_sub(i64::try_from(done)?);
    if left > 0 {
        return Ok(describe_backlog(BacklogKind::Nominations, left));
    }

    let Some(task) = describe_backlog(BacklogKind::Nominations, waiting) else { return Ok(None) };
    let title = [
        format!("{waiting} 份报名等同事审查"),
        format!("Nominations waiting for a colleague: {waiting}"),
    ];

    let community = &facts.poll.row.community_id;
    // A community without a committee already has a separate task to invite a colleague.
    if backlogs::is_chair_alone(ctx, community)?
        && committee::find_current(ctx, community)?.is_some()
    {
        return Ok(Some(Task {
            title,
            hint: [
                "要两个人审查，现在只有您一个账号；请邀请一位不参选的委员加入",
                "Two reviewers are needed, but you have the only account. Invite a member who is not a candidate",
            ]
            .map(str::to_owned),
            button: ["去邀请", "Invite"],
            screen: "term".to_owned(),
            is_screen_of_poll: false,
            ..task
        }));
    }

    // After the deadline, these reviews block publishing the candidates.
    Ok(Some(Task {
        title,
        hint: [
            "现在要另一位同事登录来办，请提醒他",
            "Remind a colleague to sign in and review them",
        ]
        .map(str::to_owned),
        button: ["看报名情况", "See the nominations"],
        stakes: if facts.is_nomination_running() { Stakes::Nothing } else { task.stakes },
        ..task
    }))
}

pub(super) fn find_duty<'d>(
    duties: &'d [OpenDuty],
    poll: &Poll,
    kinds: &[Duty],
) -> Option<&'d OpenDuty> {
    duties.iter().find(|open_duty| {
        kinds.contains(&open_duty.duty) && open_duty.subject == poll.row.id.as_str()
    })
}

/// Returns the last day of a period whose exclusive end is `end`.
pub(super) fn find_last_day(poll: &Poll, end: Timestamp) -> Result<Date> {
    polls::local_day(poll, end.just_before())
}

/// Returns the deadline for preparations. It is the day before voting begins, but never earlier
/// than the announcement.
pub(super) fn find_preparation_deadline(poll: &Poll) -> Result<Option<Date>> {
    let Some(meeting) = poll.announcement() else { return Ok(None) };
    // After a late notice, use the postponed start date that the owners were given, even if it has
    // passed.
    let start = poll
        .find_expected_start(meeting.at)
        .map_or_else(|| polls::local_day(poll, meeting.opens), Ok)?;
    let eve = start.yesterday().ok();
    Ok(eve.max(Some(polls::local_day(poll, meeting.at)?)))
}

/// Returns the due date for work that should be done before voting but is still possible during it.
pub(super) fn find_readiness_day(poll: &Poll) -> Result<Option<Date>> {
    if poll.phase() == Phase::Announced {
        return find_preparation_deadline(poll);
    }
    poll.ends_at().map(|end| find_last_day(poll, end)).transpose()
}

/// Tells staff to act now if voting has begun, so that the due date does not suggest that there is
/// time to spare.
pub(super) fn mark_urgent_during_voting(mut task: Task, poll: &Poll) -> Task {
    if poll.phase() == Phase::Open {
        let [zh, en] = &task.hint;
        task.hint = [
            format!("投票已经开始，请马上办。{zh}"),
            format!("Voting has begun, so do it now. {en}"),
        ];
    }
    task
}

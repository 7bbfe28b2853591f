//! The task for a poll's next step. Until the step can be taken, its missing prerequisites are
//! listed instead.

use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::course::{CourseRefusal, LegalPeriod};
use yepiao_assembly::duties::Duty;
use yepiao_assembly::english::describe_deadline;
use yepiao_assembly::finding::Finding;
use yepiao_assembly::plan::Planner;
use yepiao_election::package::Scope;
use yepiao_store::accounts::membership;
use yepiao_store::voting::poll_step::StepAction;

use crate::Permission;
use crate::governance::duties::OpenDuty;
use crate::upkeep::tasks::backlogs::BacklogKind;
use crate::upkeep::tasks::candidates::find_empty_list_task;
use crate::upkeep::tasks::papers::warn_about_unrecorded_envelopes;
use crate::upkeep::tasks::polls::{
    MIN_TELLERS, PollFacts, find_duty, find_preparation_deadline, find_question_task,
    find_readiness_day, mark_urgent_during_voting,
};
use crate::upkeep::tasks::task::{SOON_DAYS, Stakes, Task};
use crate::upkeep::tasks::{days, describe_duty, doors, poll_words as words, roll, term};
use crate::voting::balloting::team::{self, Member, MemberState};
use crate::voting::convening::nominations;
use crate::voting::convening::prelude::*;
use crate::voting::guidance::obligations::CountProgress;
use crate::voting::guidance::review;
use crate::voting::reports::filing::{self, FilingWait};
use crate::voting::results::disclosure::caveats;
use crate::voting::results::{rulings, ties};

/// Results become final automatically. A task appears only if that has not happened within this
/// long.
const FINAL_GRACE: TimeDelta = TimeDelta::minutes(15);

/// Lists the chair's next step or its missing prerequisites.
pub(super) fn list_next_step_tasks(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
) -> Result<Vec<Task>> {
    let poll = facts.poll;
    Ok(match poll.phase() {
        Phase::Draft => Vec::from_iter(find_draft_task(facts)),
        Phase::RollPublished | Phase::CandidatesPublished => {
            Vec::from_iter(find_task_after_period(ctx, facts)?)
        }
        Phase::Nominating => Vec::from_iter(find_nomination_task(ctx, facts)?),
        Phase::Announced | Phase::Open => {
            find_opening_task(poll, &facts.blockers, facts.history.is_none(), ctx.now)?
                .into_iter()
                .chain(find_teller_task(ctx, facts)?)
                .collect()
        }
        Phase::Closed => Vec::from_iter(find_count_task(ctx, facts)?),
        Phase::Counted if is_step_due(ctx, facts)? => {
            vec![build_publishing_task(poll, facts.duties)]
        }
        Phase::Published | Phase::Final => list_result_tasks(ctx, facts)?,
        Phase::Counted | Phase::Filed | Phase::Cancelled => Vec::new(),
    })
}

/// Warns if voting is planned to end after the preparatory group's deadline, so that the group can
/// request an extension well before the announcement.
pub(super) fn describe_group_limit(facts: &PollFacts<'_>) -> Option<Text<String>> {
    let concerns = review::find_date_concerns(facts.poll, facts.history.as_ref()?, None).ok()?;
    let concern = concerns.iter().find(|one| matches!(one.finding, Finding::GroupLimit(_)))?;

    let [zh, en] = concern.finding.words();
    Some([
        format!("照现在的日程，{zh}，请先问街道能否延长。"),
        format!("{en}. Ask the subdistrict office for more time."),
    ])
}

fn find_draft_task(facts: &PollFacts<'_>) -> Option<Task> {
    let faults = &facts.counted.obligations.roll;
    if let Some(task) = roll::find_import_task(faults) {
        return Some(task);
    }

    match facts.blockers.first() {
        _ if facts.is_step_premature() => None,
        None => Some(words::PUBLISH_ROLL.build().with_step(StepAction::PublishRoll)),
        Some(Refusal::ScopeEmpty | Refusal::NamesakesUnanswered) => roll::find_voter_task(faults),
        Some(Refusal::OverlapsUndecided) => {
            Some(words::DECIDE_OVERLAPS.build().with_count(faults.overlaps.len()))
        }
        // The community's tasks and the task for the questions cover the other blockers.
        Some(_) => None,
    }
}

/// Whether to offer the next step. A newer roll is dealt with at the announcement itself.
fn is_step_due(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<bool> {
    let mut blockers = facts.blockers.clone();
    blockers.retain(|refusal| *refusal != Refusal::NewerRoll);
    Ok(!facts.is_step_premature() && !is_blocked(ctx, facts.poll, &blockers)?)
}

/// Whether these blockers prevent the step. If the year's holidays are unknown, the provisional
/// schedule says when the period is over.
pub(super) fn is_blocked(ctx: &mut Context<'_>, poll: &Poll, blockers: &[Refusal]) -> Result<bool> {
    let is_undated =
        |refusal: &Refusal| matches!(refusal, Refusal::Course(CourseRefusal::Calendar(_)));
    if blockers.is_empty() {
        return Ok(false);
    }
    if !blockers.iter().all(is_undated) {
        return Ok(true);
    }

    let today = polls::local_day(poll, ctx.now)?;
    let stages = polls::plan_calendar(ctx, poll)?.stages;
    let stage = stages.into_iter().find(|stage| stage.phase == poll.phase());
    Ok(stage.and_then(|stage| stage.until).is_some_and(|until| today <= until))
}

fn find_task_after_period(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let poll = facts.poll;
    let now = ctx.now;
    if facts.blockers.contains(&Refusal::CandidatesChanged) {
        if let Some(task) = find_empty_list_task(ctx, poll)? {
            return Ok(Some(task));
        }

        let hint = [
            "名单公布以后有了变化，要重新公布",
            "The candidate list has changed since it was published",
        ]
        .map(str::to_owned);
        // The published list is wrong, so only the remaining reviews take priority over this task.
        let stakes =
            if facts.has_backlog(BacklogKind::Nominations) { Stakes::High } else { Stakes::Vote };
        return Ok(Some(Task { hint, stakes, ..words::PUBLISH_CANDIDATES.build() }));
    }

    if !is_step_due(ctx, facts)? {
        return Ok(None);
    }

    let has_candidates = poll.phase() == Phase::CandidatesPublished;
    let task = if poll.election().is_some() && !has_candidates {
        words::OPEN_NOMINATION.build().with_step(StepAction::OpenNomination)
    } else if find_question_task(facts).is_some() {
        return Ok(None);
    } else if facts.blockers.contains(&Refusal::NewerRoll) {
        words::PUBLISH_NEWER_ROLL.build()
    } else {
        words::ANNOUNCE.build().with_step(StepAction::Announce)
    };

    let period = if has_candidates { LegalPeriod::Candidates } else { LegalPeriod::Roll };
    let waits_since = poll
        .period_end(period)
        .filter(|end| *end <= now)
        .map(|end| polls::local_day(poll, end))
        .transpose()?;
    Ok(Some(Task { waits_since, ..task }))
}

fn find_nomination_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    if let Some(task) = find_empty_list_task(ctx, facts.poll)? {
        return Ok(Some(task));
    }
    let template = match facts.blockers.as_slice() {
        _ if facts.is_nomination_running() || facts.is_step_premature() => return Ok(None),
        [] => words::PUBLISH_CANDIDATES,
        [Refusal::Course(CourseRefusal::NoCandidates)]
            if nominations::count_forms(ctx, facts.poll)?.waiting == 0 =>
        {
            words::FIND_CANDIDATES
        }
        _ => return Ok(None),
    };

    let mut task = template.build();
    if nominations::has_copied_nominations(ctx, facts.poll)? {
        let words = [
            "有的报名是从上一次带过来的，请先问问他们是不是还参选。",
            "Some nominations were carried over from the last poll. Check that those people still \
             want to stand.",
        ];
        task.details.push(words.map(str::to_owned));
    }
    Ok(Some(task))
}

/// Returns the task for the first preparation step in `missing`.
fn find_preparation_task(poll: &Poll, missing: &[Refusal], now: Timestamp) -> Result<Option<Task>> {
    let in_order = [
        (Refusal::TrusteesUnnamed, words::NAME_TRUSTEES),
        (Refusal::VotersNotFrozen, words::LOCK_VOTERS),
        (Refusal::TrusteesMissing, words::MAKE_KEYS),
        (Refusal::PointsMissing, words::MAKE_CREDENTIALS),
        (Refusal::Course(CourseRefusal::NoOpening), words::LOCK_OPENING),
    ];
    let mut templates = in_order
        .into_iter()
        .filter(|(refusal, _)| missing.contains(refusal))
        .map(|(_, template)| template);
    let Some(template) = templates.next() else { return Ok(None) };

    let mut task = template.build().with_due(find_preparation_deadline(poll)?);
    if poll.announcement().is_some_and(|meeting| meeting.opens <= now)
        && poll.find_expected_start(now).is_none()
    {
        let words = [
            "原定的开始时间已经过了。办完剩下的几步才能开始投票，截止时间不会因此推后。",
            "The planned start time has passed. Voting can start once the remaining steps are done, but the end date stays the same.",
        ];
        task.details.push(words.map(str::to_owned));
        task.details.extend(describe_last_start(poll, now));
    } else if templates.next().is_some() {
        let words = [
            "后面还有几步，都要在这一天以前办完，请早点开始。",
            "More steps follow, and all must be done by that day. Start early.",
        ];
        task.details.push(words.map(str::to_owned));
    }

    // Until the notice is posted, its own task carries this warning.
    if polls::notice_posted_since(poll).is_some() {
        task.details.extend(describe_late_notice(poll, now)?);
    }
    Ok(Some(task))
}

/// Warns that the meeting notice was posted late.
///
/// The task to decide when voting starts appears only after the setup is locked, but staff need to
/// know earlier. Returns `None` once the notice period is over, because voting is no longer
/// delayed.
pub(super) fn describe_late_notice(poll: &Poll, now: Timestamp) -> Result<Option<Text<String>>> {
    let Some(late) = poll.find_late_notice(now).filter(|late| !late.is_over) else {
        return Ok(None);
    };

    let today = polls::local_day(poll, now)?;
    let rules = poll.rules.rules();
    if let Some(day) = poll.find_expected_start(now) {
        let words = [
            "公告贴晚了，投票要等到{}，由您手动开始。",
            "The notice was posted late, so you will need to start voting yourself on {}.",
        ];
        return Ok(Some(days::fill_day(words, day, today)));
    }

    let [since_zh, since_en] = days::format_day(late.since, today);
    let [last_zh, last_en] = days::format_day(late.last_day, today);
    let [holiday_zh, holiday_en] =
        days::describe_holiday(&rules.calendar.value, late.since, rules.notice_days.value)
            .unwrap_or_default();
    Ok(Some([
        format!(
            "会议公告没有按时贴好：从{since_zh}算，公告期到{last_zh}才满{holiday_zh}。\
             投票不会自动开始，截止时间也不推后。全部锁定以后，可以等期满再开始，\
             或者公开写明理由、提前开始。请在公告栏和业主群里告诉业主。"
        ),
        format!(
            "The notice was posted late, on {since_en}, and must stay up until \
             {last_en}{holiday_en}. Voting will not start automatically, and the end date stays \
             the same. Once everything is locked, start voting after that day, or publish a \
             reason to start sooner. Let the owners know."
        ),
    ]))
}

fn describe_last_start(poll: &Poll, now: Timestamp) -> Option<Text<String>> {
    let last_start = poll.find_last_start()?;
    let rules = poll.rules.rules();
    let min = rules.vote_window_days.value.min;
    if last_start < now {
        return Some([
            format!(
                "剩下的时间不到规定的 {min} 天：仍要开始的，须公开写明理由；也可以取消，重新发起：到“进度”，在最上面选好这次表决，再点“退回或取消”。"
            ),
            format!(
                "Fewer than the required {min} days are left. To start anyway, you must publish a reason. You can also select this vote under “Progress”, cancel it and start again."
            ),
        ]);
    }

    describe_deadline(&rules.calendar.value, last_start.as_millis()).ok().map(|[zh, en]| {
        [
            format!("最晚 {zh} 开始，才够规定的 {min} 天。"),
            format!("Voting must start by {en} to last the required {min} days."),
        ]
    })
}

/// After a late notice, the lawful course is to wait for the notice period to end and then open
/// voting manually. Returns `None` if the notice is not posted yet, or if waiting would leave too
/// few days, in which case the chair has to decide.
fn find_late_start_task(poll: &Poll, now: Timestamp) -> Result<Option<Task>> {
    let late = poll.find_late_notice(now).filter(|_| polls::notice_posted_since(poll).is_some());
    if let Some(late) = late.filter(|late| late.is_over) {
        let mut task = words::BEGIN_VOTING
            .build()
            .with_step(StepAction::Open)
            .with_due(late.last_day.tomorrow().ok());
        task.details.extend(describe_last_start(poll, now));
        return Ok(Some(task));
    }

    let Some(first_day) = poll.find_expected_start(now) else { return Ok(None) };
    let [zh, en] = days::format_day(first_day, polls::local_day(poll, now)?);
    let task = words::AWAIT_NOTICE.build().with_words([zh.as_str(), en.as_str()]);
    Ok(Some(task.with_step(StepAction::Open)))
}

/// Returns the task for whatever keeps voting from starting automatically.
pub(super) fn find_opening_task(
    poll: &Poll,
    blockers: &[Refusal],
    is_rehearsal: bool,
    now: Timestamp,
) -> Result<Option<Task>> {
    if let Some(task) = find_preparation_task(poll, blockers, now)? {
        return Ok(Some(task));
    }
    if let Some(task) = find_late_start_task(poll, now)? {
        return Ok(Some(task));
    }

    let Some(&Refusal::Course(refusal)) = blockers.first() else { return Ok(None) };
    let is_unposted = refusal == CourseRefusal::NoticeNotPosted;
    // The notice has its own task.
    if is_unposted && !is_rehearsal {
        return Ok(None);
    }

    let can_be_waived = is_unposted
        || matches!(refusal, CourseRefusal::PeriodRuns { .. } | CourseRefusal::Calendar(_));
    let mut task = words::DECIDE_OPENING.build().with_due(find_preparation_deadline(poll)?);
    if poll.find_late_notice(now).is_some() {
        let words = [
            "会议公告没有按时贴好，等公告期满又不够投票的天数。可以公开写明理由、照常开始，或者取消后重新公告。",
            "The notice was posted late, and waiting would leave too few days for voting. Publish a reason and start anyway, or cancel and announce the meeting again.",
        ];
        task.details.push(words.map(str::to_owned));
    }

    let hint = polls::explanation(poll, refusal)
        .map_or_else(|| task.hint.clone(), |explanation| explanation.messages);
    Ok(Some(Task { hint, step: can_be_waived.then_some(StepAction::Open), ..task }))
}

fn find_teller_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    // A colleague on the team becomes a teller by joining, and has a task of their own until then.
    let is_invited = |member: &&Member| member.state == MemberState::Invited;
    if facts.missing_tellers == 0
        || facts.missing_tellers <= team::list(ctx, facts.poll)?.iter().filter(is_invited).count()
    {
        return Ok(None);
    }

    let mut task = words::NAME_TELLERS.build().with_due(find_readiness_day(facts.poll)?);
    if membership::count(ctx.conn, &facts.poll.row.community_id, Role::Teller)?
        < i64::try_from(MIN_TELLERS)?
    {
        task.hint = [
            "他们清点纸质选票。先邀请两位加入，再把他们选进这次表决",
            "Tellers count the paper ballots. Invite two people, then assign them to this poll",
        ]
        .map(str::to_owned);
    }
    Ok(Some(mark_urgent_during_voting(task, facts.poll)))
}

/// Sets how long a counting task has been waiting, because the count has no legal deadline.
pub(super) fn set_count_wait(task: Task, poll: &Poll) -> Result<Task> {
    Ok(Task {
        waits_since: poll.ends_at().map(|end| polls::local_day(poll, end)).transpose()?,
        ..task
    })
}

fn find_count_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let own_work = [
        BacklogKind::Envelopes,
        BacklogKind::PaperCount,
        BacklogKind::PaperSeal,
        BacklogKind::LogUnconfirmed,
    ];
    if own_work.into_iter().any(|kind| facts.has_backlog(kind)) {
        return Ok(None);
    }

    let mut task = match &facts.counted.obligations.count {
        Some(CountProgress { entries_until: Some(until), .. }) => {
            let task = set_count_wait(words::CALL_TELLERS.build(), facts.poll)?;
            return Ok(Some(warn_about_unrecorded_envelopes(task, facts.poll, *until)));
        }
        Some(count) if count.papers_pending => words::CALL_TELLERS.build(),
        Some(count) if count.lacks_shares() && count.is_tallied => words::CALL_TRUSTEES.build(),
        Some(count) if count.lacks_shares() => words::FINISH_COUNT.build(),
        _ => return Ok(None),
    };

    task.details.extend(doors::warn_of_shortfall(ctx, facts)?);
    set_count_wait(task, facts.poll).map(Some)
}

/// Returns the task to publish the result, once the votes are counted.
pub(super) fn build_publishing_task(poll: &Poll, duties: &[OpenDuty]) -> Task {
    let deadline = find_duty(duties, poll, &[Duty::PostResult]).map(|open_duty| &open_duty.due);
    let mut task = Task::for_duty(Duty::PostResult)
        .with_stakes(Stakes::High)
        .with_step(StepAction::PublishResult)
        .with_deadline(deadline);
    if poll.has_decided_nothing() {
        let words = [
            "没有形成决定，结果也要公布；公布以后可以重新表决。",
            "No decision was reached. You must still publish the result before you can hold \
             another poll.",
        ];
        task.details.push(words.map(str::to_owned));
    } else if poll.election().is_some_and(|election| election.scope == Scope::Whole)
        && !poll.has_elected_nobody()
    {
        let words = [
            "公布以后，当选的委员还要开会推选主任；那个期限按计票的日子算，请早点公布。",
            "The elected committee must then meet and choose its director. The time allowed for that \
             meeting starts on the day of the count, so publish the result soon.",
        ];
        task.details.push(words.map(str::to_owned));
    }
    task
}

/// Returns the single task for filing a poll's result.
pub(super) fn find_filing_task(poll: &Poll, duties: &[OpenDuty], today: Date) -> Option<Task> {
    let open_duty = find_duty(duties, poll, &[Duty::FileResult, Duty::ReportDecision])?;
    let mut task = describe_duty(open_duty, Some(&poll.row.id));
    if poll.has_elected_nobody() {
        let words = [
            "没有选出委员，备案的是表决决定的其他事项。",
            "Nobody was elected, so only the poll's other decisions are filed.",
        ];
        task.details.push(words.map(str::to_owned));
    }

    let has_time = days::count_days(today, open_duty.due.value) > SOON_DAYS;
    // Some places post a result for the whole filing period, so filing cannot wait for it.
    let rules = poll.rules.rules();
    let final_on = match polls::objection_deadline(poll) {
        Some(at) => polls::local_day(poll, at).ok(),
        // The period starts when the notice is posted, which is today at the earliest.
        None => Planner::new(rules).last_day(today, rules.result_comment_days.value).ok(),
    };
    let can_wait = has_time && final_on.is_none_or(|day| day <= open_duty.due.value);
    if poll.phase() == Phase::Final || task.tickable_duty.is_some() || !can_wait {
        return Some(task);
    }

    let hint = [
        "结果生效以后再交，可以先备材料",
        "You can prepare the documents now and submit them once the result is final",
    ];
    Some(Task { hint: hint.map(str::to_owned), stakes: Stakes::Nothing, ..task })
}

fn list_result_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let poll = facts.poll;
    let mut tasks = Vec::new();
    if poll.phase() == Phase::Published && is_step_due(ctx, facts)? {
        let end = poll.period_end(LegalPeriod::ResultComment).filter(|_| facts.history.is_some());
        if end.is_none_or(|end| end + FINAL_GRACE <= ctx.now) {
            tasks.push(words::MAKE_FINAL.build().with_step(StepAction::MakeFinal));
        }
    }

    // Once the result is final, the term asks for this. A pending ruling could end the tie.
    if poll.phase() == Phase::Published
        && ties::awaits_tie_break(ctx, poll)?
        && rulings::find_awaited(ctx, poll)?.is_none()
    {
        tasks.push(term::describe_tie(ctx, poll.row.id.clone())?.with_stakes(Stakes::Usual));
    }
    if ties::awaits_alternate_draw(ctx, poll)? {
        tasks.push(words::DRAW_ALTERNATES.build());
    }

    // Submitting the filing fulfils the duty, so the remaining tasks have no deadline.
    tasks.extend(filing::find_progress(ctx, poll)?.and_then(|(_, wait)| {
        match wait {
            FilingWait::Answer if !facts.counted.access.has_permission(Permission::Prepare) => {
                Some(words::REVIEW_FILING.build())
            }
            FilingWait::Answer => Some(words::RECORD_ANSWER.build()),
            FilingWait::Correction => Some(words::CORRECT_FILING.build()),
            FilingWait::Resubmission => Some(words::RESUBMIT_FILING.build()),
            FilingWait::LastStep => (poll.phase() == Phase::Final)
                .then(|| words::RECORD_FILING.build().with_step(StepAction::File)),
        }
    }));

    let awaits_offices = facts
        .duties
        .iter()
        .any(|open_duty| matches!(open_duty.duty, Duty::FirstMeeting | Duty::EnterOffices));
    if let Some(filing_task) = find_filing_task(poll, facts.duties, facts.today) {
        if poll.phase() == Phase::Final
            && !awaits_offices
            && review::find_officer_concern(ctx, poll)?.is_some()
        {
            tasks.push(Task {
                due: filing_task.due,
                law: filing_task.law.clone(),
                ..words::UPLOAD_OFFICERS.build()
            });
        }
        tasks.push(put_rules_first(ctx, poll, filing_task)?);
    }
    Ok(tasks)
}

/// Rewords the filing task while the assembly lacks the rules without which it does not exist.
fn put_rules_first(ctx: &mut Context<'_>, poll: &Poll, task: Task) -> Result<Task> {
    let Some(caveat @ Caveat::RulesNotAdopted { .. }) = caveats::find_unfinished(ctx, poll)? else {
        return Ok(task);
    };

    let title = [
        "先就没有通过的文件重新表决，再办备案",
        "Vote again on the documents that did not pass, and then file",
    ];
    let [zh, en] = caveat.describe();
    let hint = [
        format!("{zh}。重新表决赶不上备案期限的，请先告诉街道"),
        format!(
            "{en}. If the new vote will end after the filing deadline, tell the subdistrict office"
        ),
    ];
    Ok(Task { title: title.map(str::to_owned), hint, ..task })
}

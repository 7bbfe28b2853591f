//! The tasks of one poll. A step is listed only when it can be taken: until then its place is taken by what is missing.

use jiff::civil::Date;

use crate::assembly::course::{CourseRefusal, LegalPeriod, Phase};
use crate::assembly::duties::Duty;
use crate::assembly::finding::Finding;
use crate::assembly::notice::Kind;
use crate::assembly::plan::History;
use crate::election::language::Text;
use crate::election::outcome::Subject;
use crate::election::package::AgendaItem;
use crate::election::rules::Ruled;
use crate::election::weight::Weight;
use crate::flows::accounts::committee::PollPurpose;
use crate::flows::accounts::roles::Role;
use crate::flows::base::law;
use crate::flows::governance::duties::{self, OpenDuty};
use crate::flows::owners::rolls::{self, overlaps};
use crate::flows::upkeep::tasks::backlog_words::describe_backlog;
use crate::flows::upkeep::tasks::backlogs::{BacklogKind, PollBacklogs};
use crate::flows::upkeep::tasks::kind::TaskKind;
use crate::flows::upkeep::tasks::objections::date_objections;
use crate::flows::upkeep::tasks::petitions::PetitionPlan;
use crate::flows::upkeep::tasks::task::{SOON_DAYS, Stakes, Task};
use crate::flows::upkeep::tasks::{days, describe_duty, poll_words as words};
use crate::flows::voting::casting::{request_states, requests};
use crate::flows::voting::doors::register;
use crate::flows::voting::filing::{self, FilingWait};
use crate::flows::voting::notices::{PostingStatus, RequiredNotice};
use crate::flows::voting::polls::{self, Poll};
use crate::flows::voting::timeline::{self, PhaseProgress};
use crate::flows::voting::{nominations, review};
use crate::flows::{Context, Error, Refusal, Result, Right};
use crate::store::Millis;
use crate::store::accounts::{community, membership};
use crate::store::governance::duty_tick::DutyHolder;
use crate::store::voting::poll_step::StepAction;
use crate::store::voting::{opening, paper, poll_staff, slip_delivery};

/// A result becomes final by itself. Only if that has not happened after so long is it somebody's task, in milliseconds.
const FINAL_GRACE_MS: Millis = 15 * 60 * 1000;
const MIN_TELLERS: usize = 2;
/// The count's task comes first, but ends the time for these records.
const DELIVERIES_FIRST: Text = [
    "开票以后就不能再补送达记录；送到了还没登记的，请先登记。",
    "Deliveries cannot be recorded after the count, so record them first.",
];

/// Whether [`list_poll_tasks`] lists the duty.
pub(super) const fn is_about_result(duty: Duty) -> bool {
    matches!(duty, Duty::PostResult | Duty::FileResult | Duty::ReportDecision)
}

/// Whether the poll will fulfil the duty as soon as it is public.
pub(super) fn is_draft_for(poll: &Poll, duty: Duty) -> bool {
    let settles_company = matches!(duty, Duty::VoteOnContract | Duty::ChooseCompany)
        && poll.items.iter().any(|item| item.subject() == Subject::PropertyCompany);
    let fills_seats = PollPurpose::of_election(&poll.items).is_some_and(|purpose| purpose.fulfils(duty));
    poll.row.public_since.is_none() && (settles_company || fills_seats)
}

/// Whether the poll was begun on the petition that the duty arises from.
pub(super) fn is_answer_to(poll: &Poll, open_duty: &OpenDuty) -> bool {
    open_duty.duty == Duty::AnswerPetition && poll.origin.petition_id.as_ref() == Some(&open_duty.subject)
}

/// The date of the task to file a poll's result, with its source. `None` if there is no such task.
pub(crate) fn find_filing_deadline(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Ruled<Date>>> {
    let estate = community::by_id(ctx.conn, &poll.row.community_id)?.ok_or(Error::NotFound)?;
    let poll_duties = duties::list_poll_duties(law::of_community(&estate)?, poll)?;
    let open_duties = duties::list_duties_of(ctx, DutyHolder::Committee, &estate, poll_duties)?;
    Ok(find_duty(&open_duties, poll, &[Duty::FileResult, Duty::ReportDecision]).map(|open_duty| open_duty.due.clone()))
}

/// What is known about a poll before its tasks are worked out.
struct PollFacts<'f> {
    poll: &'f Poll,
    counted: &'f PollBacklogs,
    /// The open duties of the whole estate.
    duties: &'f [OpenDuty],
    /// `None` in a rehearsal, which needs no notices and waits for no period.
    history: Option<History>,
    today: Date,
}

impl PollFacts<'_> {
    fn has_backlog(&self, kind: BacklogKind) -> bool {
        self.counted.tasks.iter().any(|backlog| backlog.kind == kind)
    }

    /// Whether the chair's next step has to wait for a notice or for an answer.
    fn is_step_held(&self) -> bool {
        let is_missing = |notice: &RequiredNotice| notice.phase == self.poll.phase() && !notice.is_posted();
        self.has_backlog(BacklogKind::Objections)
            || (self.history.is_some() && self.counted.required_notices.iter().any(is_missing))
    }
}

/// Lists a poll's tasks in the order in which they are best done. `is_recalled` says that it asks for the caller's recall.
pub(super) fn list_poll_tasks(
    ctx: &mut Context<'_>,
    counted: &PollBacklogs,
    duties: &[OpenDuty],
    is_recalled: bool,
) -> Result<Vec<Task>> {
    let (poll, access) = (&counted.poll, &counted.access);
    let history = polls::read_history(ctx, poll)?;
    let facts = PollFacts { poll, counted, duties, history, today: polls::local_day(poll, ctx.now)? };
    let oversees = access.has_right(Right::SeeTerm);
    if let Some(task) = find_lapse_task(poll, ctx.now)? {
        return Ok(vec![task.with_poll(poll).offer_to(if is_recalled { &[] } else { access.roles() })]);
    }
    let mut tasks = Vec::from_iter(find_question_task(poll));
    if oversees || access.roles().contains(&Role::Canvasser) {
        tasks.extend(list_door_tasks(ctx, &facts)?);
    }
    tasks.extend(list_notice_tasks(&facts)?);
    tasks.extend(list_counted_tasks(ctx, &facts)?);
    if oversees {
        let lacks_deliveries = tasks.iter().any(|task| task.kind == TaskKind::Backlog(BacklogKind::Deliveries));
        for mut task in list_road_tasks(ctx, &facts)? {
            if lacks_deliveries && poll.phase() == Phase::Closed {
                task.details.push(DELIVERIES_FIRST.map(str::to_owned));
            }
            tasks.push(task);
        }
    }
    if tasks.iter().all(|task| task.kind != words::NAME_TELLERS.kind) {
        tasks.extend(find_paper_task(ctx, &facts)?);
    }
    tasks.extend(find_box_photo_task(ctx, &facts)?);

    let mut roles = access.roles().to_vec();
    let leads_election = access.has_right(Right::Prepare) && poll.election().is_some() && !poll.has_ended();
    // Somebody whom a poll is about would be refused whatever they did in it.
    if is_recalled || (leads_election && nominations::is_nominee(ctx, poll, &access.caller().account)?) {
        roles.clear();
    }
    let draft_duty = duties.iter().find(|open_duty| is_draft_for(poll, open_duty.duty));
    let petition_plan = facts.history.as_ref().map(|history| PetitionPlan::of_poll(poll, history)).transpose()?.flatten();
    let finish = |task: Task| {
        let task = task.with_deadline(draft_duty.map(|open_duty| &open_duty.due)).with_poll(poll).offer_to(&roles);
        match &petition_plan {
            Some(plan) => plan.adapt_task(task, poll.phase()),
            None => task,
        }
    };
    Ok(tasks.into_iter().map(finish).collect())
}

/// The only task of a poll whose days of voting have passed without its opening.
pub(super) fn find_lapse_task(poll: &Poll, now: Millis) -> Result<Option<Task>> {
    let end = poll.course.ends().filter(|_| poll.has_lapsed(now));
    let last_day = end.map(|end| find_last_day(poll, end)).transpose()?;
    Ok(last_day.map(|day| Task { waits_since: Some(day), ..words::CANCEL_LAPSED.build() }))
}

/// What is wrong with the questions in such a way that a step would be refused.
fn find_question_fault(poll: &Poll) -> Option<Text> {
    let lacks_offers = |item: &AgendaItem| matches!(item, AgendaItem::Choice(choice) if choice.offers.len() < 2);
    if poll.items.is_empty() {
        Some(["还没有要表决的事项", "There is nothing to vote on yet"])
    } else if polls::check_no_gaps(poll).is_err() {
        Some(["还有标着“请填写”的地方", "Some marked gaps are not filled in"])
    } else {
        poll.items.iter().any(lacks_offers).then_some(["至少要有两个方案", "A choice needs at least two offers"])
    }
}

fn find_question_task(poll: &Poll) -> Option<Task> {
    if poll.phase() >= Phase::Announced {
        return None;
    }
    let fault = find_question_fault(poll).map(|fault| fault.map(str::to_owned));
    let hint = fault.or_else(|| review::list_text_findings(poll).first().map(Finding::words))?;
    let stakes = if poll.phase() == Phase::Draft { Stakes::Usual } else { Stakes::High };
    Some(Task { hint, stakes, ..words::FINISH_QUESTIONS.build() })
}

fn list_notice_tasks(facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let (poll, mut tasks) = (facts.poll, Vec::new());
    for notice in facts.counted.required_notices.iter().filter(|notice| !notice.is_posted()) {
        let is_frozen = matches!(notice.status, PostingStatus::Unposted { .. });
        let template = if is_frozen { words::POST_NOTICE } else { words::WRITE_NOTICE };
        let task = template.build().with_words(notice.kind.names()).with_subject(notice.kind.word());
        let is_late = notice.phase < poll.phase();
        let Some(history) = facts.history.as_ref().filter(|_| !is_late || poll.phase() <= Phase::Open) else {
            // In a rehearsal, and for the earlier notices after the voting, hanging it now makes up for nothing.
            tasks.push(task.with_stakes(Stakes::Nothing));
            continue;
        };
        let task = task.with_due(review::find_posting_day(poll, history, (notice.kind, notice.phase))?);
        tasks.push(match (notice.kind, poll.phase()) {
            (Kind::Meeting, Phase::Announced) => {
                Task { stakes: Stakes::Vote, law: Some(poll.rules.rules().notice_days.with_value(())), ..task }
            }
            (_, Phase::Draft) => task.with_stakes(Stakes::Usual),
            _ => task,
        });
    }
    Ok(tasks)
}

/// The tasks that are only counted: objections, nominations, requests and the tellers' work.
fn list_counted_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let (poll, mut tasks) = (facts.poll, Vec::new());
    for backlog in facts.counted.tasks.iter().filter(|backlog| backlog.kind != BacklogKind::Deliveries) {
        let task = match backlog.kind {
            BacklogKind::Nominations => describe_reviews(ctx, facts, backlog.count)?,
            kind => describe_backlog(kind, backlog.count),
        };
        let Some(task) = task else { continue };
        let waits_since = backlog.oldest_at.map(|at| polls::local_day(poll, at)).transpose()?;
        let task = match backlog.due {
            Some(until) => warn_of_envelopes(date_count(task, poll)?, poll, until),
            None if backlog.kind == BacklogKind::VoterRequests => {
                let due = backlog.oldest_at.map(|at| polls::local_day(poll, requests::due_at(poll, at))).transpose()?;
                Task { due, waits_since, ..task }
            }
            None => Task { waits_since, ..task },
        };
        let is_objections = backlog.kind == BacklogKind::Objections;
        tasks.push(if is_objections { date_objections(task, poll, facts.duties, ctx.now)? } else { task });
    }
    Ok(tasks)
}

/// Each nomination needs two people, so those that the caller has seen to wait for a colleague.
fn describe_reviews(ctx: &mut Context<'_>, facts: &PollFacts<'_>, waiting: i64) -> Result<Option<Task>> {
    let done = nominations::count_left_to_others(ctx, facts.poll, &facts.counted.access.caller().account)?;
    let left = waiting.saturating_sub(i64::try_from(done)?);
    if left > 0 {
        return Ok(describe_backlog(BacklogKind::Nominations, left));
    }
    Ok(describe_backlog(BacklogKind::Nominations, waiting).map(|task| Task {
        title: [format!("{waiting} 份报名等同事审查"), format!("Nominations that wait for a colleague: {waiting}")],
        hint: ["现在要另一位同事登录来办，请提醒他", "It is a colleague's turn; please remind one"].map(str::to_owned),
        button: ["看报名情况", "See the nominations"],
        stakes: Stakes::Nothing,
        ..task
    }))
}

pub(super) fn find_duty<'d>(duties: &'d [OpenDuty], poll: &Poll, kinds: &[Duty]) -> Option<&'d OpenDuty> {
    duties.iter().find(|open_duty| kinds.contains(&open_duty.duty) && open_duty.subject == poll.row.id)
}

/// The day that ends with `end`, or in which it lies.
pub(super) fn find_last_day(poll: &Poll, end: Millis) -> Result<Date> {
    polls::local_day(poll, end.saturating_sub(1))
}

/// The chair's next step, or what it needs first.
fn list_road_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let poll = facts.poll;
    Ok(match poll.phase() {
        Phase::Draft => Vec::from_iter(find_draft_task(ctx, facts)?),
        Phase::RollPublished | Phase::CandidatesPublished => Vec::from_iter(find_task_after_period(ctx, facts)?),
        Phase::Nominating => Vec::from_iter(find_nomination_task(ctx, facts)?),
        Phase::Announced | Phase::Open => {
            find_opening_task(facts, ctx.now)?.into_iter().chain(find_teller_task(ctx, facts)?).collect()
        }
        Phase::Closed => Vec::from_iter(find_count_task(ctx, facts)?),
        Phase::Counted => Vec::from_iter(find_publishing_task(poll, facts.duties).filter(|_| !facts.is_step_held())),
        Phase::Published | Phase::Final => list_result_tasks(ctx, facts)?,
        Phase::Filed | Phase::Cancelled => Vec::new(),
    })
}

fn find_draft_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let (poll, access) = (facts.poll, &facts.counted.access);
    // Without a roll, the estate has the task to import one.
    let Some(version) = rolls::latest(ctx, access.community())? else { return Ok(None) };
    if version.parking_as_area != poll.rules.rules().parking_as_area.value {
        return Ok(Some(words::IMPORT_AGAIN.build()));
    }
    if facts.is_step_held() || polls::check_no_gaps(poll).is_err() {
        return Ok(None);
    }
    let undecided = match overlaps::count_undecided(ctx, access.community(), &version.id, &poll.extent) {
        // The roll was erased.
        Err(Error::Refused(_)) => return Ok(None),
        undecided => undecided?,
    };
    Ok(Some(match undecided {
        _ if polls::has_empty_part(ctx, poll, &version.id)? => words::CORRECT_EXTENT.build(),
        0 => words::PUBLISH_ROLL.build().with_step(StepAction::PublishRoll),
        count => words::DECIDE_OVERLAPS.build().with_count(count),
    }))
}

/// Whether the legal period of the poll's phase ended before `at`. Without the year's holidays, the provisional plan decides.
fn is_period_over(ctx: &mut Context<'_>, facts: &PollFacts<'_>, period: LegalPeriod, at: Millis) -> Result<bool> {
    if facts.history.is_none() {
        return Ok(true);
    }
    if let Some(end) = facts.poll.period_end(period) {
        return Ok(end <= at);
    }
    let stage = polls::plan_calendar(ctx, facts.poll)?.stages.into_iter().find(|stage| stage.phase == facts.poll.phase());
    Ok(stage.and_then(|stage| stage.until).is_none_or(|until| until < facts.today))
}

fn find_task_after_period(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let (poll, now) = (facts.poll, ctx.now);
    let has_candidates = poll.phase() == Phase::CandidatesPublished;
    if has_candidates && nominations::differs_from_published(ctx, poll)? {
        let hint = ["名单公布以后有了变化，要重新公布", "The list has changed since it was published"].map(str::to_owned);
        return Ok(Some(Task { hint, ..words::PUBLISH_CANDIDATES.build() }));
    }
    let period = if has_candidates { LegalPeriod::Candidates } else { LegalPeriod::Roll };
    if facts.is_step_held() || !is_period_over(ctx, facts, period, now)? {
        return Ok(None);
    }
    if poll.election().is_some() && !has_candidates {
        return Ok(Some(words::OPEN_NOMINATION.build().with_step(StepAction::OpenNomination)));
    }
    Ok(find_question_task(poll).is_none().then(|| words::ANNOUNCE.build().with_step(StepAction::Announce)))
}

fn find_nomination_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let is_running = facts.history.as_ref().and_then(|history| history.nomination_until).is_some_and(|day| facts.today <= day);
    if is_running || facts.is_step_held() || facts.has_backlog(BacklogKind::Nominations) {
        return Ok(None);
    }
    let (candidates, _) = nominations::preview_candidates(ctx, facts.poll)?;
    let template = if candidates.is_empty() { words::FIND_CANDIDATES } else { words::PUBLISH_CANDIDATES };
    Ok(Some(template.build()))
}

/// The day before the voting begins, by which everything has to be ready, unless it was announced on its first day.
fn find_eve_of_voting(poll: &Poll) -> Result<Option<Date>> {
    let Some(meeting) = poll.course.announced() else { return Ok(None) };
    let eve = polls::local_day(poll, meeting.opens)?.yesterday().ok();
    Ok(eve.max(Some(polls::local_day(poll, meeting.at)?)))
}

/// The day for what the voting needs from its start, but can still get while it runs.
fn find_readiness_day(poll: &Poll) -> Result<Option<Date>> {
    if poll.phase() == Phase::Announced {
        return find_eve_of_voting(poll);
    }
    poll.course.ends().map(|end| find_last_day(poll, end)).transpose()
}

/// Once the voting runs, such a task's date is only the last chance, and must not be read as time to spare.
fn urge_during_voting(mut task: Task, poll: &Poll) -> Task {
    if poll.phase() == Phase::Open {
        let [zh, en] = &task.hint;
        task.hint = [format!("投票已经开始，请马上办。{zh}"), format!("Voting has begun, so do it now. {en}")];
    }
    task
}

/// The next of the preparations for the voting, given what is missing.
pub(super) fn find_preparation_task(poll: &Poll, missing: &[Refusal], now: Millis) -> Result<Option<Task>> {
    let in_order = [
        (Refusal::TrusteesUnnamed, words::NAME_TRUSTEES),
        (Refusal::VotersNotFrozen, words::LOCK_VOTERS),
        (Refusal::TrusteesMissing, words::MAKE_KEYS),
        (Refusal::PointsMissing, words::MAKE_CREDENTIALS),
        (Refusal::Course(CourseRefusal::NoOpening), words::LOCK_OPENING),
    ];
    let mut templates = in_order.into_iter().filter(|(refusal, _)| missing.contains(refusal)).map(|(_, template)| template);
    let Some(template) = templates.next() else { return Ok(None) };
    let mut task = template.build().with_due(find_eve_of_voting(poll)?);
    if poll.course.announced().is_some_and(|meeting| meeting.opens <= now) {
        let words = [
            "原定的开始时间已经过了。办完剩下的几步才能开始投票，截止时间不会因此推后。",
            "The voting was to have begun. It can once the remaining steps are done, but its end does not move.",
        ];
        task.details.push(words.map(str::to_owned));
    } else if templates.next().is_some() {
        let words = [
            "后面还有几步，都要在这一天以前办完，请早点开始。",
            "More steps follow, and all have to be done by that day. Begin early.",
        ];
        task.details.push(words.map(str::to_owned));
    }
    Ok(Some(task))
}

fn find_opening_task(facts: &PollFacts<'_>, now: Millis) -> Result<Option<Task>> {
    let (poll, blockers) = (facts.poll, &facts.counted.opening_blockers);
    let missing: Vec<Refusal> = blockers.iter().map(|(refusal, _)| *refusal).collect();
    if let Some(task) = find_preparation_task(poll, &missing, now)? {
        return Ok(Some(task));
    }
    let Some((refusal, explanation)) = blockers.first() else { return Ok(None) };
    let is_unposted = *refusal == Refusal::Course(CourseRefusal::NoticeNotPosted);
    // The notice has its own task.
    if is_unposted && facts.history.is_some() {
        return Ok(None);
    }
    let can_be_waived =
        is_unposted || matches!(refusal, Refusal::Course(CourseRefusal::PeriodRuns { .. } | CourseRefusal::Calendar(_)));
    let task = words::DECIDE_OPENING.build().with_due(find_eve_of_voting(poll)?);
    let hint = explanation.as_ref().map_or_else(|| task.hint.clone(), |explanation| explanation.messages.clone());
    Ok(Some(Task { hint, step: can_be_waived.then_some(StepAction::Open), ..task }))
}

fn find_teller_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let staff = poll_staff::page(ctx.conn, &facts.poll.row.id, ("", ""), i64::MAX)?;
    if staff.iter().filter(|(appointment, _)| appointment.role == Role::Teller).count() >= MIN_TELLERS {
        return Ok(None);
    }
    let mut task = words::NAME_TELLERS.build().with_due(find_readiness_day(facts.poll)?);
    if membership::count(ctx.conn, &facts.poll.row.community_id, Role::Teller)? < i64::try_from(MIN_TELLERS)? {
        task.hint = [
            "他们清点纸质选票。先邀请两位加入，再把他们选进这次表决",
            "They count the paper ballots. First invite two, then choose them for this vote",
        ]
        .map(str::to_owned);
    }
    Ok(Some(urge_during_voting(task, facts.poll)))
}

/// No rule sets a day for the count, so its task says how long it has waited.
pub(super) fn date_count(task: Task, poll: &Poll) -> Result<Task> {
    Ok(Task { waits_since: poll.course.ends().map(|end| polls::local_day(poll, end)).transpose()?, ..task })
}

fn find_count_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let own_work = [BacklogKind::Envelopes, BacklogKind::PaperCount, BacklogKind::PaperSeal, BacklogKind::LogUnconfirmed];
    if own_work.into_iter().any(|kind| facts.has_backlog(kind)) {
        return Ok(None);
    }
    let task = match timeline::load_phase_progress(ctx, facts.poll)? {
        Some(PhaseProgress::Counting { entries_until: Some(until), .. }) => {
            warn_of_envelopes(words::CALL_TELLERS.build(), facts.poll, until)
        }
        Some(PhaseProgress::Counting { papers_pending: true, .. }) => words::CALL_TELLERS.build(),
        Some(PhaseProgress::Counting { submitted_count, required_trustee_count, .. })
            if submitted_count < required_trustee_count =>
        {
            words::CALL_TRUSTEES.build()
        }
        _ => return Ok(None),
    };
    date_count(task, facts.poll).map(Some)
}

/// The task to publish a result that is counted.
pub(super) fn find_publishing_task(poll: &Poll, duties: &[OpenDuty]) -> Option<Task> {
    let deadline = find_duty(duties, poll, &[Duty::PostResult]).map(|open_duty| &open_duty.due);
    let task = words::PUBLISH_RESULT.build().with_step(StepAction::PublishResult).with_deadline(deadline);
    (poll.phase() == Phase::Counted).then_some(task)
}

/// The one task that stands for a poll's filing.
pub(super) fn find_filing_task(poll: &Poll, duties: &[OpenDuty], today: Date) -> Option<Task> {
    let open_duty = find_duty(duties, poll, &[Duty::FileResult, Duty::ReportDecision])?;
    let task = describe_duty(open_duty, Some(&poll.row.id));
    let has_time = days::count_days(today, open_duty.due.value) > SOON_DAYS;
    if poll.phase() == Phase::Final || task.tickable_duty.is_some() || !has_time {
        return Some(task);
    }
    let hint = ["结果生效以后再交，可以先备材料", "Hand it in once the result is final; the papers can be prepared now"];
    Some(Task { hint: hint.map(str::to_owned), stakes: Stakes::Nothing, ..task })
}

fn list_result_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let (poll, mut tasks) = (facts.poll, Vec::new());
    if poll.phase() == Phase::Published {
        let earlier = ctx.now.saturating_sub(FINAL_GRACE_MS);
        if !facts.is_step_held() && is_period_over(ctx, facts, LegalPeriod::ResultComment, earlier)? {
            tasks.push(words::MAKE_FINAL.build().with_step(StepAction::MakeFinal));
        }
    }
    // Handing in ends the duty, so what is left has no date.
    tasks.extend(filing::find_progress(ctx, poll)?.and_then(|(_, wait)| match wait {
        FilingWait::Answer => Some(words::RECORD_ANSWER.build()),
        FilingWait::Correction => Some(words::CORRECT_FILING.build()),
        FilingWait::LastStep => (poll.phase() == Phase::Final).then(|| words::RECORD_FILING.build().with_step(StepAction::File)),
    }));
    let awaits_offices = facts.duties.iter().any(|open_duty| matches!(open_duty.duty, Duty::FirstMeeting | Duty::EnterOffices));
    if let Some(filing_task) = find_filing_task(poll, facts.duties, facts.today) {
        if poll.phase() == Phase::Final && !awaits_offices && review::find_officer_concern(ctx, poll)?.is_some() {
            tasks.push(Task { due: filing_task.due, law: filing_task.law.clone(), ..words::UPLOAD_OFFICERS.build() });
        }
        tasks.push(filing_task);
    }
    Ok(tasks)
}

/// How many people and how much area are missing. `None` if nothing is.
fn describe_shortfall(needed: Weight, took_part: Weight) -> Option<Text<String>> {
    let (people, area) = (needed.people.saturating_sub(took_part.people), needed.area.saturating_sub(took_part.area));
    let people =
        (people > 0).then(|| [format!("{people} 人"), format!("{people} {}", if people == 1 { "person" } else { "people" })]);
    let metres = format!("{}.{:02}", area.div_euclid(100), area.rem_euclid(100));
    let area = (area > 0).then(|| [format!("{metres} ㎡"), format!("{metres} m²")]);
    match (people, area) {
        (Some([people_zh, people_en]), Some([area_zh, area_en])) => {
            Some([format!("{people_zh}、{area_zh}"), format!("{people_en} and {area_en}")])
        }
        (people, area) => people.or(area),
    }
}

/// What has to be done at the owners' doors: reminders, and slips. Both can be done until the voting ends.
fn list_door_tasks(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Vec<Task>> {
    let (poll, mut tasks) = (facts.poll, Vec::new());
    if !matches!(poll.phase(), Phase::Announced | Phase::Open | Phase::Closed) {
        return Ok(tasks);
    }
    let due = find_readiness_day(poll)?;
    // How many people can be left out without losing the two thirds.
    let mut spare_count = usize::MAX;
    if poll.phase() == Phase::Open
        && let Some(PhaseProgress::Voting { turnout, required_turnout }) = timeline::load_phase_progress(ctx, poll)?
        && let Some([zh, en]) = describe_shortfall(required_turnout, turnout.took_part)
    {
        spare_count = usize::try_from(turnout.entitled.people.saturating_sub(required_turnout.people))?;
        tasks.push(words::REMIND_VOTERS.build().with_words([zh.as_str(), en.as_str()]).with_due(due));
    }
    let count = match facts.counted.tasks.iter().find(|backlog| backlog.kind == BacklogKind::Deliveries) {
        Some(backlog) => usize::try_from(backlog.count)?,
        None if slip_delivery::has_slips(ctx.conn, &poll.row.id)? => {
            register::count_unreached_voters(ctx, poll, facts.counted.access.allowed_buildings())?
        }
        None => 0,
    };
    let Some(task) = describe_backlog(BacklogKind::Deliveries, count).filter(|_| count > 0) else { return Ok(tasks) };
    let task = if poll.phase() == Phase::Closed {
        let title = [format!("补登 {count} 户的送达记录"), format!("Deliveries that are not on record: {count}")];
        let hint = ["送到了的请在计票完成以前登记，以后不能再补", "Record those that were made before the count is done"];
        Task { title, hint: hint.map(str::to_owned), button: ["去登记", "Record"], ..task }
    } else if let Some(promised_at) = request_states::find_promised_delivery(ctx, &facts.counted.access, poll)? {
        let hint =
            ["有补发的通知单，答应了业主送到的时间，请先送", "A new slip was promised by a certain time: bring that first"];
        let promised_day = polls::local_day(poll, promised_at)?;
        Task { hint: hint.map(str::to_owned), due: Some(due.map_or(promised_day, |due| due.min(promised_day))), ..task }
    } else {
        urge_during_voting(task.with_due(due), poll)
    };
    // Reminders cannot bring the two thirds while so many have no slip.
    if count > spare_count {
        tasks.insert(0, task.with_stakes(Stakes::Vote));
    } else {
        tasks.push(task);
    }
    Ok(tasks)
}

fn find_paper_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let (poll, access, id) = (facts.poll, &facts.counted.access, &facts.poll.row.id);
    let template = match poll.phase() {
        Phase::Announced | Phase::Open if access.is_appointed(ctx, id, &[Role::Teller])? => words::PRINT_PAPERS,
        Phase::Announced | Phase::Open if access.has_right(Right::SeeTerm) => words::ASK_FOR_PAPERS,
        _ => return Ok(None),
    };
    let is_due = opening::is_prepared(ctx.conn, id)? && paper::count(ctx.conn, id)? == 0;
    Ok(find_readiness_day(poll)?.filter(|_| is_due).map(|day| urge_during_voting(template.build().with_due(Some(day)), poll)))
}

/// The end of the envelopes' entry is no day to wait for, since the count stands still until then. So it is no task's date.
fn warn_of_envelopes(mut task: Task, poll: &Poll, until: Millis) -> Task {
    if let Ok([zh, en]) = poll.rules.rules().calendar.value.end_in_words(until) {
        task.details.push([
            format!("票箱里的信封请现在就登记；到 {zh} 还没有登记的，不再计入。"),
            format!("The envelopes in the boxes should be recorded now. Those that are not by {en} do not count."),
        ]);
    }
    task
}

fn find_box_photo_task(ctx: &mut Context<'_>, facts: &PollFacts<'_>) -> Result<Option<Task>> {
    let (poll, access) = (facts.poll, &facts.counted.access);
    let template = match poll.phase() {
        Phase::Closed if access.is_appointed(ctx, &poll.row.id, &[Role::Teller])? => words::PHOTOGRAPH_BOXES,
        Phase::Counted | Phase::Published | Phase::Final if access.has_right(Right::SeeFiling) => words::UPLOAD_BOX_PHOTOS,
        _ => return Ok(None),
    };
    Ok(filing::lacks_box_photos(ctx, poll)?.then(|| template.build()))
}

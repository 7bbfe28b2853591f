//! The tasks for a committee's term, such as inviting members and following up on changes to the
//! roll.

use yepiao_assembly::duties::Duty;
use yepiao_assembly::english::english_flat;
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::term::{Event, EventKind, Member, Office, Term};
use yepiao_store::accounts::membership::{self, Role};

use crate::accounts::committee::{self, StoredTerm};
use crate::accounts::prelude::*;
use crate::governance::duties::OpenDuty;
use crate::governance::terms;
use crate::upkeep::tasks::backlogs::{BacklogKind, CommunityBacklogs};
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Stakes, Task};
use crate::upkeep::tasks::{days, term_words as words};
use crate::voting::results::ties;

/// How many days after an election the committee director is reminded about members without an
/// account.
const INVITATION_REMINDER_DAYS: i64 = 60;
/// How many days the committee director is reminded after the last deputy leaves. The reminder ends
/// because a committee may choose to have no deputy.
const DEPUTY_REMINDER_DAYS: i64 = 60;

/// The ids of the running polls that ask for the caller's recall.
pub(super) fn list_own_recalls(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    term: Option<&StoredTerm>,
) -> Result<Vec<PollId>> {
    let Some(stored_term) = term else { return Ok(Vec::new()) };
    let Some(member) = stored_term.term.find_seat(&access.caller().account) else {
        return Ok(Vec::new());
    };
    let polls = committee::list_running_polls(ctx, stored_term)?.into_iter();
    Ok(polls.filter(|poll| poll.recalled.contains(&member.id)).map(|poll| poll.id).collect())
}

/// Whether a hand-over is due, and somebody is there to take over.
pub(super) fn has_successor(
    ctx: &mut Context<'_>,
    term: Option<&StoredTerm>,
    duties: &[OpenDuty],
) -> Result<bool> {
    match term.filter(|_| has_duty(duties, Duty::HandOver)) {
        Some(stored_term) => Ok(committee::list_leaving_staff(ctx, stored_term)?.is_some()),
        None => Ok(false),
    }
}

fn has_duty(duties: &[OpenDuty], duty: Duty) -> bool {
    duties.iter().any(|open_duty| open_duty.duty == duty)
}

pub(super) fn describe_invitation(director: &Member) -> Task {
    let template =
        if director.invitation.is_some() { words::REMIND_DIRECTOR } else { words::INVITE_DIRECTOR };
    template.build().with_member(director)
}

/// Lists the term's tasks other than its legal duties.
pub(super) fn list_undated_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    counted: &CommunityBacklogs,
    duties: &[OpenDuty],
) -> Result<Vec<Task>> {
    let (law, today) = committee::load_law_and_today(ctx, &stored_term.community)?;
    let term = &stored_term.term;
    let has_caretaker =
        term.caretaker.as_ref().is_some_and(|caretaker| caretaker.account.is_some());
    let asks_for_chair =
        counted.tasks.iter().any(|backlog| backlog.kind == BacklogKind::ChairMissing);

    let mut tasks = Vec::new();
    if term.is_annulled() {
        let has_chair = membership::count(ctx.conn, &stored_term.community, Role::Chair)? > 0;
        tasks.extend((!has_chair && !asks_for_chair).then(|| words::TERM_ANNULLED.build()));
    } else if term.has_ended(today) {
        tasks.extend(
            term.find_typist(&access.caller().account, today).map(|_| words::CORRECT_TERM.build()),
        );
        if !has_caretaker {
            tasks.push(Task {
                law: Some(law.after_term.with_value(())),
                ..words::TERM_ENDED.build()
            });
        } else if committee::list_leaving_staff(ctx, stored_term)?
            .is_some_and(|leaving| !leaving.is_empty())
        {
            tasks.push(words::HAND_OVER_TO_CARETAKER.build().with_subject(&stored_term.id));
        }
    } else {
        if !has_caretaker && !asks_for_chair && committee::needs_caretaker(ctx, stored_term)? {
            tasks.push(words::INVITE_CARETAKER.build().with_stakes(Stakes::Nothing));
        }

        let doubted = term.members.iter().filter(|member| member.is_in_doubt());
        tasks.extend(doubted.map(|member| words::MEMBER_IN_DOUBT.build().with_member(member)));

        for (tied_poll, _) in term.seating().open_ties() {
            tasks.extend(find_tie_task(ctx, PollId::new(tied_poll), counted)?);
        }
        for sale in terms::list_contradicted_sales(ctx, stored_term, today)? {
            tasks.extend(find_sale_task(term, &sale, today));
        }

        tasks.extend(has_lost_deputy(term, today).then(|| words::CHOOSE_DEPUTY.build()));
        let absent_count = term.sitting().filter(|member| member.account.is_none()).count();
        let is_new = term.poll.is_some()
            && days::count_days(term.starts_on, today) <= INVITATION_REMINDER_DAYS;
        if is_new
            && absent_count > 0
            && term.director().is_some_and(|member| member.account.is_some())
        {
            tasks.push(words::INVITE_MEMBERS.build().with_count(absent_count));
        }

        let absent_director = term
            .director()
            .filter(|member| member.account.is_none() && !has_duty(duties, Duty::HandOver));
        if let Some(director) = absent_director {
            let mut task = describe_invitation(director).with_stakes(Stakes::Nothing);
            if director.invitation.is_none() {
                task.hint = [
                    "主任已经有账号的，选出那个账号就行",
                    "If the committee director has an account here, select that account",
                ]
                .map(str::to_owned);
            }
            tasks.push(task);
        }
    }

    Ok(tasks.into_iter().map(|task| task.offer_to(access.roles())).collect())
}

/// The task to resolve a tie, unless a re-vote on it has begun.
fn find_tie_task(
    ctx: &mut Context<'_>,
    tied_poll: PollId,
    counted: &CommunityBacklogs,
) -> Result<Option<Task>> {
    for poll in counted.polls.iter().map(|other| &other.poll) {
        if poll.revote_of() == Some(&tied_poll) && !ties::is_outdated_revote(ctx, poll)? {
            return Ok(None);
        }
    }
    describe_tie(ctx, tied_poll).map(Some)
}

pub(super) fn describe_tie(ctx: &mut Context<'_>, tied_poll: PollId) -> Result<Task> {
    let template =
        if ties::awaits_seed(ctx, &tied_poll)? { words::ENTER_SEED } else { words::SETTLE_TIE };
    Ok(Task { poll: Some(tied_poll), ..template.build() })
}

/// Whether the last deputy left recently. Returns false if there is no director either, because a
/// separate legal duty then requires choosing all officers again.
fn has_lost_deputy(term: &Term, today: Date) -> bool {
    let deputies = term.members.iter().filter(|member| member.office == Office::Deputy);
    let has_left = deputies
        .filter_map(Member::left_on)
        .any(|day| days::count_days(day, today) <= DEPUTY_REMINDER_DAYS);
    has_left
        && term.director().is_some()
        && term.sitting().all(|member| member.office != Office::Deputy)
}

/// Replaces the tasks to fill a seat with the draw that decides who is next in line.
pub(super) fn put_draw_first(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    term: &Term,
    tasks: &mut Vec<Task>,
) -> Result<()> {
    let fills_seat = |task: &Task| task.kind == TaskKind::Duty(Duty::FillSeat);
    let Some(vacancy) = tasks.iter().find(|task| fills_seat(task)) else { return Ok(()) };
    let Some(poll) = ties::find_awaited_draw(ctx, term)? else { return Ok(()) };

    let draw = Task {
        poll: Some(poll),
        due: vacancy.due,
        law: vacancy.law.clone(),
        ..words::DRAW_FOR_VACANCY.build()
    };
    tasks.retain(|task| !fills_seat(task));
    tasks.retain(|task| task.kind != draw.kind || task.poll != draw.poll);
    tasks.push(draw.offer_to(access.roles()));
    Ok(())
}

/// Hides the duties that follow from a departure while staff are asked to undo it.
pub(super) fn put_reinstatements_first(term: &Term, tasks: &mut Vec<Task>) {
    let is_reinstatement = |task: &Task| task.kind == TaskKind::Todo(Todo::ReinstateMember);
    let is_in_question = |event: &&Event| {
        tasks.iter().filter(|task| is_reinstatement(task)).any(|task| {
            task.subject.as_ref() == Some(&event.id) || task.member.as_ref() == Some(&event.member)
        })
    };
    let events: Vec<&Event> = term.events().iter().filter(is_in_question).collect();
    if events.is_empty() {
        return;
    }

    let mut members = events.iter().filter_map(|event| term.find_member(&event.member));
    let may_deputy_return = members.any(|member| member.office == Office::Deputy);

    tasks.retain(|task| match task.kind {
        TaskKind::Duty(Duty::FillSeat) => false,
        TaskKind::Duty(_) => events.iter().all(|event| task.subject.as_ref() != Some(&event.id)),
        TaskKind::Todo(Todo::ChooseDeputy) => !may_deputy_return,
        TaskKind::Backlog(_) | TaskKind::Todo(_) => true,
    });
    // Two members may be waiting for the same alternate to step down.
    tasks.dedup_by(|one, other| is_reinstatement(one) && one.subject == other.subject);
}

/// The task to undo a departure. Its subject is the event to undo next. There is none if the owners
/// have filled the seat in an election since.
fn find_reinstatement_task(
    term: &Term,
    member: &Member,
    sale: &Event,
    today: Date,
) -> Option<Task> {
    let can_undo = |event: &Event| term.without_event(&event.id, today).is_ok();
    if can_undo(sale) {
        return Some(words::REINSTATE_MEMBER.build().with_member(member).with_subject(&sale.id));
    }

    let mut later = term.events().iter().rev().take_while(|event| event.id != sale.id);
    let succession = later.find(|event| event.kind == EventKind::SteppedIn && can_undo(event))?;
    Some(words::FREE_SEAT.build().with_member(member).with_subject(&succession.id))
}

/// The task for a member who left after a sale, but whom the roll lists as the owner of their flat.
fn find_sale_task(term: &Term, sale: &Event, today: Date) -> Option<Task> {
    let seller = term.find_member(&sale.member)?;
    let holding = seller.holding.as_ref()?;

    // The roll itself suggested this sale, and has been changed back since.
    if holding.is_in_doubt {
        return find_reinstatement_task(term, seller, sale, today);
    }

    let parts = [&holding.unit.building, &holding.unit.stair, &holding.unit.room];
    let flat = parts
        .into_iter()
        .filter(|part| !part.is_empty())
        .map(String::as_str)
        .collect::<Vec<_>>()
        .join("-");
    let segment =
        flat.replace('%', "%25").replace('/', "%2F").replace('#', "%23").replace('?', "%3F");

    let task = words::RECORD_SALE
        .build()
        .with_words([label_unit(&holding.unit).as_str(), english_flat(&holding.unit).as_str()]);
    Some(Task {
        screen: task.screen.replace("ID", &segment),
        subject: Some(seller.id.clone()),
        ..task
    })
}

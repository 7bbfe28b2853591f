//! Records membership changes, posts them on the board, and updates the members' access.

use jiff::civil::Date;
use yepiao_assembly::term::proposal::Change;
use yepiao_assembly::term::{Event, EventKind, TermError, notices};
use yepiao_store::ids::{AccountId, BoardEntryId};

use crate::accounts::audit::{self, Action};
use crate::accounts::committee::{StoredTerm, load_law_and_today, roles};
use crate::governance::terms::proposals::{Submission, submit};
use crate::governance::terms::{Announcement, post_announcement, sales};
use crate::{CommunityAccess, Context, Error, Refusal, Result};

pub(super) fn convert_fault(error: TermError) -> Error {
    match error {
        TermError::NotSitting => Refusal::NotSitting.into(),
        TermError::NoVacancy => Refusal::NoVacancy.into(),
        TermError::NotNext => Refusal::NotNextAlternate.into(),
        TermError::EventStands => Refusal::EventStands.into(),
        TermError::Day => {
            let messages = [
                "日期要在任期之内，不能早于这位委员上任或席位空出的那天",
                "The date must be within the term, and not before the member took the seat or the seat became vacant",
            ];
            Error::field("/day", "outside_term", messages)
        }
    }
}

pub(super) fn new_event(ctx: &mut Context<'_>, kind: EventKind, member: &str, day: Date) -> Event {
    Event {
        id: ctx.new_uuid(),
        kind,
        member: member.to_owned(),
        day,
        poll: None,
        notice: None,
        posted_on: None,
    }
}

/// Applies an event and posts it on the board. A member who leaves loses access. The caller saves
/// the term.
pub(super) fn apply_event(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    event: &Event,
) -> Result<()> {
    stored_term.term.apply(event.clone()).map_err(convert_fault)?;

    let (law, today) = load_law_and_today(ctx, &stored_term.community)?;
    let name = stored_term.term.find_member(&event.member).map_or("", |member| &member.name);
    let days = if event.kind == EventKind::SteppedIn {
        &law.alternate_notice_days
    } else {
        &law.members_notice_days
    };
    let title_and_text = notices::describe_event(&stored_term.term, law, name, event, today);
    let notice = post_announcement(
        ctx,
        &stored_term.community,
        actor,
        Announcement { title_and_text, days: days.value, corrects: None },
    )?;
    if let Some(recorded_event) = stored_term.term.events.last_mut() {
        recorded_event.notice = Some(notice.into());
        recorded_event.posted_on = Some(today);
    }

    if event.kind.is_departure() {
        roles::end_access(ctx, stored_term, actor, &event.member)?;
    }

    let kind: &str = event.kind.into();
    // The audit log cannot be erased, so it must not say why a member left.
    let details = [
        ("event", event.id.as_str().into()),
        ("change", if event.kind.is_departure() { "left" } else { kind }.into()),
    ];
    audit::record(
        ctx,
        &stored_term.community,
        actor,
        Action::TermEventRecorded,
        &stored_term.id,
        &details,
    )
}

/// Builds a manually entered event. `day` defaults to today.
pub(super) fn build_manual_event(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    kind: EventKind,
    member: &str,
    day: Option<Date>,
) -> Result<Event> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    if day.is_some_and(|day| day > today) {
        return Err(Error::field(
            "/day",
            "future",
            [
                "这一天还没有到；请到那天再登记",
                "This date is in the future. Record the change once it has happened",
            ],
        ));
    }
    if stored_term.term.has_ended(today) {
        return Err(Refusal::TermEnded.into());
    }
    Ok(new_event(ctx, kind, member, day.unwrap_or(today.max(stored_term.term.starts_on))))
}

/// Records that a member left or joined on `day`, by default today.
pub fn record_event(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    kind: EventKind,
    member: &str,
    day: Option<Date>,
) -> Result<Submission> {
    let event = build_manual_event(ctx, stored_term, kind, member, day)?;
    submit(ctx, access, stored_term, Change::Event(event))
}

pub(super) fn apply_manual_event(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    event: &Event,
) -> Result<()> {
    apply_event(ctx, stored_term, Some(by), event)?;
    stored_term.save(ctx)
}

/// Undoes an event that was recorded by mistake, and posts a correction.
pub fn withdraw_event(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    id: &str,
) -> Result<Submission> {
    if stored_term.term.events.iter().all(|event| event.id != id) {
        return Err(Error::NotFound);
    }
    submit(ctx, access, stored_term, Change::Undo(id.to_owned()))
}

pub(super) fn apply_withdrawal(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    id: &str,
) -> Result<()> {
    let actor = Some(by);
    let event = stored_term
        .term
        .events
        .iter()
        .find(|event| event.id == id)
        .cloned()
        .ok_or(Refusal::EventStands)?;
    let name =
        stored_term.term.find_member(&event.member).map_or_default(|member| member.name.clone());
    let (law, today) = load_law_and_today(ctx, &stored_term.community)?;

    if !event.kind.is_departure() {
        roles::end_access(ctx, stored_term, actor, &event.member)?;
        stored_term.term.keep_undone_seat(&event, today);
    }
    stored_term.term.withdraw(id).map_err(convert_fault)?;
    if event.kind.is_departure() {
        roles::restore_access(ctx, stored_term, actor, &event.member)?;
    }
    if event.kind == EventKind::SoldFlat {
        sales::rematch_member_to_roll(ctx, stored_term, &event.member)?;
    }

    let title_and_text = notices::describe_withdrawal(&stored_term.term, &name, &event);
    let correction = Announcement {
        title_and_text,
        days: law.members_notice_days.value,
        corrects: event.notice.map(BoardEntryId::new),
    };
    post_announcement(ctx, &stored_term.community, actor, correction)?;

    audit::record(
        ctx,
        &stored_term.community,
        actor,
        Action::TermEventWithdrawn,
        &stored_term.id,
        &[("event", id.into())],
    )?;
    stored_term.save(ctx)
}

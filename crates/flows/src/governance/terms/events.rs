//! Records membership changes, and carries out the effects of any change to the seats.

use yepiao_assembly::seats::{Effect, Fact, list_effects};
use yepiao_assembly::term::proposal::Change;
use yepiao_assembly::term::{Event, EventKind, Term, TermError, notices};

use crate::accounts::committee::suspension::{self, Annulment};
use crate::accounts::committee::{StoredTerm, load_law_and_today, roles};
use crate::accounts::prelude::*;
use crate::governance::terms::proposals::{Submission, submit};
use crate::governance::terms::{Announcement, post_announcement, sales};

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

/// Updates the members' access and posts notices, after facts were added to the term `before` or
/// withdrawn from it. The caller saves the term.
pub(super) fn follow_seats(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    before: &Term,
) -> Result<()> {
    let after = stored_term.term.seating().clone();
    for effect in list_effects(before.seating(), &after) {
        match effect {
            Effect::Suspend => suspension::suspend_roles(ctx, stored_term, actor, Annulment::Now),
            Effect::Resume => suspension::reinstate(ctx, stored_term, actor, before.ends_on()),
            Effect::EndAccess(id) => roles::end_access(ctx, stored_term, actor, id),
            Effect::RestoreAccess(id) => roles::restore_access(ctx, stored_term, actor, id),
            Effect::Retract(event) => retract_event(ctx, stored_term, actor, event),
            Effect::Announce(event) => announce_event(ctx, stored_term, actor, event),
        }?;
    }
    Ok(())
}

/// Records facts that follow from a poll, and saves the term.
pub(super) fn record_facts(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    facts: Vec<Fact>,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let before = stored_term.term.clone();
    stored_term.term.record(facts, today);
    follow_seats(ctx, stored_term, None, &before)?;
    stored_term.save(ctx)
}

fn announce_event(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    event: &Event,
) -> Result<()> {
    let (law, today) = load_law_and_today(ctx, &stored_term.community)?;
    let name = stored_term.term.find_member(&event.member).map_or("", |member| &member.name);
    let days = (event.kind == EventKind::SteppedIn).then_some(law.alternate_notice_days.value);
    let title_and_text = notices::describe_event(&stored_term.term, law, name, event, today);
    let announcement = Announcement { title_and_text, days, corrects: None };
    let notice = post_announcement(ctx, &stored_term.community, actor, announcement)?;
    stored_term.term.set_notice(&event.id, &notice);

    let kind: &str = event.kind.into();
    // The audit log cannot be erased, so it must not say why a member left.
    let details = [
        ("event", event.id.as_str().into()),
        ("change", if event.kind.is_departure() { "left" } else { kind }.into()),
    ];
    stored_term.log(ctx, actor, Action::TermEventRecorded, &details)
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
        let messages = [
            "这一天还没有到；请到那天再登记",
            "This date is in the future. Record the change once it has happened",
        ];
        return Err(Error::field("/day", "future", messages));
    }
    if stored_term.term.has_ended(today) {
        return Err(Refusal::TermEnded.into());
    }
    let day = day.unwrap_or(today.max(stored_term.term.starts_on));
    Ok(Event::new(ctx.new_uuid(), kind, member, day))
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

/// Records an event that no poll decided. The caller saves the term.
pub(super) fn apply_event(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    event: Event,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let before = stored_term.term.clone();
    stored_term.term.apply(event, today).map_err(convert_fault)?;
    follow_seats(ctx, stored_term, actor, &before)
}

/// Undoes an event that was recorded by mistake, and posts a correction.
pub fn withdraw_event(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    id: &str,
) -> Result<Submission> {
    if stored_term.term.events().iter().all(|event| event.id != id) {
        return Err(Error::NotFound);
    }
    submit(ctx, access, stored_term, Change::Undo(id.to_owned()))
}

/// Withdraws an event that no poll decided. The caller saves the term.
pub(super) fn apply_withdrawal(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    id: &str,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let after = stored_term.term.without_event(id, today).map_err(convert_fault)?;
    let before = std::mem::replace(&mut stored_term.term, after);
    follow_seats(ctx, stored_term, actor, &before)
}

fn retract_event(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    event: &Event,
) -> Result<()> {
    let member = stored_term.term.find_member_mut(&event.member);
    let name = member.map_or_default(|member| member.name.clone());
    if event.kind == EventKind::SoldFlat {
        sales::rematch_member_to_roll(ctx, stored_term, &event.member)?;
    }

    let title_and_text = notices::describe_withdrawal(&stored_term.term, &name, event);
    let corrects = event.notice.as_ref().map(BoardEntryId::new);
    let correction = Announcement { title_and_text, days: None, corrects };
    post_announcement(ctx, &stored_term.community, actor, correction)?;

    let details = [("event", event.id.as_str().into())];
    stored_term.log(ctx, actor, Action::TermEventWithdrawn, &details)
}

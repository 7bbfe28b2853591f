//! Records changes of the members, with their notice and what they mean for access.

use jiff::civil::Date;

use crate::assembly::term::{Event, EventKind, TermFault, notices};
use crate::flows::audit::{self, Action};
use crate::flows::committee::{StoredTerm, load_law_and_today, roles};
use crate::flows::terms::{Announcement, announce, sales};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result};

pub(super) fn convert_fault(fault: TermFault) -> Error {
    match fault {
        TermFault::NotSitting => Refusal::NotSitting.into(),
        TermFault::NoVacancy => Refusal::NoVacancy.into(),
        TermFault::NotNext => Refusal::NotNextAlternate.into(),
        TermFault::EventStands => Refusal::EventStands.into(),
        TermFault::Day => {
            let messages = [
                "日期要在任期之内，不能早于这位委员上任或席位空出的那天",
                "The day has to be within the term, and not before the member took the seat or the seat became vacant",
            ];
            Error::field("/day", "outside_term", messages)
        }
    }
}

pub(super) fn new_event(ctx: &mut Context<'_>, kind: EventKind, member: &str, day: Date) -> Event {
    Event { id: ctx.new_id(), kind, member: member.to_owned(), day, poll: None, notice: None }
}

/// Applies and announces an event, and ends the access of a member who leaves. The caller saves the term.
pub(super) fn apply_event(ctx: &mut Context<'_>, stored: &mut StoredTerm, by: Option<&str>, event: &Event) -> Result<()> {
    stored.term.apply(event.clone()).map_err(convert_fault)?;
    let (law, _) = load_law_and_today(ctx, &stored.community)?;
    let name = stored.term.find_member(&event.member).map_or("", |member| &member.name);
    let days = if event.kind == EventKind::SteppedIn { &law.alternate_notice_days } else { &law.members_notice_days };
    let title_and_text = notices::describe_event(&stored.term, law, name, event);
    let notice = announce(ctx, &stored.community, by, Announcement { title_and_text, days: days.value, corrects: None })?;
    if let Some(recorded) = stored.term.events.last_mut() {
        recorded.notice = Some(notice);
    }
    if event.kind.is_departure() {
        roles::end_access(ctx, stored, by, &event.member)?;
    }
    let kind: &str = event.kind.into();
    // The log cannot be erased, so it does not say why somebody left.
    let details = [("event", event.id.as_str().into()), ("change", if event.kind.is_departure() { "left" } else { kind }.into())];
    audit::record(ctx, &stored.community, by, Action::TermEventRecorded, &stored.id, &details)
}

/// Records what has happened to a member on `day`, by default today.
pub(crate) fn record_event(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored: &mut StoredTerm,
    (kind, member): (EventKind, &str),
    day: Option<Date>,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, access.community())?;
    if day.is_some_and(|day| day > today) {
        return Err(Error::field(
            "/day",
            "future",
            ["这一天还没有到；请到那天再登记", "This day has not come yet; record it then"],
        ));
    }
    if stored.term.has_ended(today) {
        return Err(Refusal::TermEnded.into());
    }
    let event = new_event(ctx, kind, member, day.unwrap_or(today.max(stored.term.starts_on)));
    apply_event(ctx, stored, Some(&access.caller().account), &event)?;
    stored.save(ctx)
}

/// Takes back an event that was recorded by mistake, and posts a correction.
pub(crate) fn withdraw_event(ctx: &mut Context<'_>, access: &CommunityAccess, stored: &mut StoredTerm, id: &str) -> Result<()> {
    let by = Some(access.caller().account.as_str());
    let event = stored.term.events.iter().find(|event| event.id == id).cloned().ok_or(Error::NotFound)?;
    let name = stored.term.find_member(&event.member).map(|member| member.name.clone()).unwrap_or_default();
    if !event.kind.is_departure() {
        roles::end_access(ctx, stored, by, &event.member)?;
    }
    stored.term.withdraw(id).map_err(convert_fault)?;
    if event.kind.is_departure() {
        roles::restore_access(ctx, stored, by, &event.member)?;
    }
    if event.kind == EventKind::SoldFlat {
        sales::look_up_again(ctx, stored, &event.member)?;
    }
    let (law, _) = load_law_and_today(ctx, access.community())?;
    let title_and_text = notices::describe_withdrawal(&stored.term, &name, &event);
    let correction = Announcement { title_and_text, days: law.members_notice_days.value, corrects: event.notice };
    announce(ctx, access.community(), by, correction)?;
    audit::record_in_community(ctx, access, Action::TermEventWithdrawn, &stored.id, &[("event", id.into())])?;
    stored.save(ctx)
}

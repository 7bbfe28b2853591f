//! The steps before a meeting: drafting it, posting its agenda, and cancelling it.

use jiff::civil::Time;
use yepiao_assembly::english::english_date;
use yepiao_assembly::meeting::{Plan, words};
use yepiao_assembly::notice::draft::spoken;
use yepiao_assembly::spelling::agenda::strip_numbering;
use yepiao_assembly::term::Term;
use yepiao_store::accounts::community;
use yepiao_store::governance::meeting::{self, MeetingRow, MeetingState};

use crate::accounts::committee;
use crate::accounts::prelude::*;
use crate::base::fields::invalid_field;
use crate::base::limits::MAX_MEETINGS_PER_TERM;
use crate::governance::board::{self, NewEntry};
use crate::governance::meetings::{
    Meeting, PLAN_COLUMN, build_entry, find_first_day, load_law_and_date, load_term_in_office,
    lock_meeting, save_and_log,
};

pub(super) const MAX_AGENDA_ITEMS: usize = 20;
/// Maximum length of an agenda item, in characters.
const MAX_ITEM_LEN: usize = 200;
const MAX_PLACE_LEN: usize = 100;
const MAX_REASON_LEN: usize = 200;

/// A meeting's plan as entered, before validation.
pub struct PlanInput {
    pub day: String,
    pub time: String,
    pub place: String,
    pub agenda: Vec<String>,
    pub demanded_on: Option<String>,
}

fn validate_plan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    input: &PlanInput,
    term: &Term,
) -> Result<(Date, Plan)> {
    let Ok(day) = input.day.parse::<Date>() else {
        let messages = ["请填写日期，例如 2027-03-01", "Enter a date such as 2027-03-01"];
        return Err(invalid_field("day", "unknown", messages));
    };
    let first_day = find_first_day(ctx, access, term)?;
    if day < first_day || day > term.ends_on() {
        let messages = [
            format!(
                "会议要在本届当选以后、任期届满以前召开：{}至{}",
                spoken(first_day),
                spoken(term.ends_on())
            ),
            format!(
                "The meeting must be held between the election ({}) and the end of the term ({})",
                english_date(first_day),
                english_date(term.ends_on())
            ),
        ];
        return Err(Error::field("/day", "outside_term", messages));
    }

    let Ok(time) = input.time.parse::<Time>() else {
        let messages = ["请填写几点开会，例如 19:00", "Enter a time such as 19:00"];
        return Err(invalid_field("time", "unknown", messages));
    };
    let place = fields::line("place", &input.place, MAX_PLACE_LEN)?;

    if !(1..=MAX_AGENDA_ITEMS).contains(&input.agenda.len()) {
        let messages = [
            format!("请写 1 到 {MAX_AGENDA_ITEMS} 项议程"),
            format!("Enter 1 to {MAX_AGENDA_ITEMS} agenda items"),
        ];
        let code = if input.agenda.is_empty() { "empty" } else { "too_long" };
        return Err(Error::field("/agenda", code, messages));
    }
    let mut agenda = Vec::new();
    for (index, item) in input.agenda.iter().enumerate() {
        let item = fields::line_at(format!("/agenda/{index}"), item, MAX_ITEM_LEN)?;
        agenda.push(strip_numbering(&item).to_owned());
    }

    let demanded_on = input
        .demanded_on
        .as_deref()
        .map(|text| parse_request_date(text, first_day, day))
        .transpose()?;
    Ok((
        day,
        Plan {
            time: format!("{:02}:{:02}", time.hour(), time.minute()),
            place,
            agenda,
            demanded_on,
        },
    ))
}

fn parse_request_date(text: &str, first_day: Date, meeting_day: Date) -> Result<Date> {
    text.parse().ok().filter(|day| (first_day..=meeting_day).contains(day)).ok_or_else(|| {
        let messages = [
            "提议的日期要在本届任期内，不能晚于开会日期",
            "The date of the request must be within the committee's term and no later than the \
             meeting",
        ];
        invalid_field("demanded_on", "outside_term", messages)
    })
}

/// Creates a draft. The date may be in the past, to record a meeting that was held without this
/// service.
pub fn create_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    input: &PlanInput,
) -> Result<Meeting> {
    community::lock(ctx.conn, access.community())?;
    let stored_term = committee::require_current(ctx, access.community())?;
    let (day, plan) = validate_plan(ctx, access, input, &stored_term.term)?;
    if usize::try_from(meeting::count(ctx.conn, access.community(), &stored_term.id)?)?
        >= MAX_MEETINGS_PER_TERM
    {
        return Err(Refusal::MeetingsFull.into());
    }

    let row = MeetingRow {
        id: ctx.new_id(),
        community_id: access.community().to_owned(),
        term_id: stored_term.id,
        version: 1,
        state: MeetingState::Draft,
        day: day.into(),
        plan: column::to_json(PLAN_COLUMN, &plan)?,
        minutes: None,
        called_on: None,
        agenda_entry: None,
        notice_entry: None,
        created_at: ctx.now,
    };

    meeting::add(ctx.conn, &row)?;
    audit::record_in_community(ctx, access, Action::MeetingDrafted, &row.id, &[])?;
    Ok(Meeting { row, day, called_on: None, plan, minutes: None })
}

pub fn update_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    version: i64,
    input: &PlanInput,
) -> Result<Meeting> {
    let meeting = lock_meeting(ctx, access, id, Some(version), &[MeetingState::Draft])?;
    let stored_term = committee::load_term(ctx, access.community(), &meeting.row.term_id)?;
    let (day, plan) = validate_plan(ctx, access, input, &stored_term.term)?;
    load_term_in_office(ctx, &meeting.row, day)?;
    save_and_log(ctx, access, Meeting { day, plan, ..meeting }, Action::MeetingDrafted)
}

/// Deletes a meeting that has no posted notice and no signed minutes.
pub fn discard_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
) -> Result<()> {
    let meeting = lock_meeting(ctx, access, id, None, &[MeetingState::Draft, MeetingState::Held])?;
    if meeting.called_on.is_some() {
        return Err(Refusal::MeetingState.into());
    }
    super::minutes::check_minutes_unsigned(ctx, &meeting)?;

    meeting::remove(ctx.conn, id)?;
    audit::record_in_community(ctx, access, Action::MeetingDiscarded, id, &[])
}

/// Posts the agenda on the board. Shorter notice than the law requires is allowed, because some
/// meetings are urgent; the minutes then show the posting date.
pub fn post_agenda(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    version: i64,
) -> Result<Meeting> {
    let mut meeting = lock_meeting(ctx, access, id, Some(version), &[MeetingState::Draft])?;
    let today = load_law_and_date(ctx, access)?.today;
    if meeting.day < today {
        return Err(Refusal::MeetingPast.into());
    }
    load_term_in_office(ctx, &meeting.row, meeting.day)?;

    let title = format!("{}通知", words::title(meeting.day));
    let text = words::announce(meeting.day, &meeting.plan);
    let entry = board::post_staff_entry(ctx, access, build_entry(title, text))?;

    meeting.row.state = MeetingState::Called;
    meeting.row.agenda_entry = Some(entry.row.id);
    meeting.called_on = Some(today);
    save_and_log(ctx, access, meeting, Action::MeetingCalled)
}

/// Cancels a meeting, and posts a board entry that replaces its agenda.
pub fn cancel_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    reason: &str,
) -> Result<Meeting> {
    let mut meeting = lock_meeting(ctx, access, id, None, &[MeetingState::Called])?;
    let reason = fields::line("reason", reason, MAX_REASON_LEN)?;

    let title = format!("{}取消", words::title(meeting.day));
    let text = words::call_off(meeting.day, &meeting.plan, &reason);
    let agenda = meeting
        .row
        .agenda_entry
        .as_ref()
        .map(|entry| board::load_entry(ctx, access.community(), entry))
        .transpose()?;
    let corrects = agenda.filter(|entry| entry.corrected_by.is_none()).map(|entry| entry.row.id);
    let entry =
        board::post_staff_entry(ctx, access, NewEntry { corrects, ..build_entry(title, text) })?;

    meeting.row.state = MeetingState::Cancelled;
    meeting.row.notice_entry = Some(entry.row.id);
    save_and_log(ctx, access, meeting, Action::MeetingCancelled)
}

//! The committee's meetings. A meeting is drafted, announced and held; then its minutes are signed
//! and its resolutions posted.

pub mod evidence;
pub mod minutes;
pub mod plan;

use yepiao_assembly::board::{EntryKind, Origin};
use yepiao_assembly::duties::Law;
use yepiao_assembly::meeting::{Attendee, Minutes, Plan};
use yepiao_assembly::term::Term;
use yepiao_store::StoredDate;
use yepiao_store::accounts::community;
use yepiao_store::governance::meeting::{self, MeetingRow, MeetingState};
use yepiao_store::voting::count;

use crate::accounts::committee;
use crate::accounts::prelude::*;
use crate::governance::board::NewEntry;

const PLAN_COLUMN: &str = "meetings.plan";
const MINUTES_COLUMN: &str = "meetings.minutes";

pub struct Meeting {
    pub row: MeetingRow,
    pub day: Date,
    pub called_on: Option<Date>,
    pub plan: Plan,
    pub minutes: Option<Minutes>,
}

/// The law that applies to a community, and today's date in its time zone.
pub struct LawAndDate {
    pub today: Date,
    pub law: &'static Law,
}

pub fn load_law_and_date(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<LawAndDate> {
    let (law, today) = committee::load_law_and_today(ctx, access.community())?;
    Ok(LawAndDate { today, law })
}

pub(crate) fn parse_stored_plan(text: &str) -> Result<Plan> {
    Ok(column::from_json(PLAN_COLUMN, text)?)
}

/// The first day on which a committee can meet. Its first meeting is due a week after the election,
/// which is before the result is final and the term begins.
fn find_first_day(ctx: &mut Context<'_>, access: &CommunityAccess, term: &Term) -> Result<Date> {
    let outcome = term
        .poll
        .as_deref()
        .map(|poll| count::outcome(ctx.conn, &PollId::new(poll)))
        .transpose()?
        .flatten();
    let Some(outcome) = outcome else { return Ok(term.starts_on) };
    Ok(communities::local_date(&communities::get(ctx, access)?, outcome.counted_at)?
        .min(term.starts_on))
}

/// A notice about a meeting, for the community's board.
fn build_entry(title: String, text: String) -> NewEntry {
    NewEntry { origin: Origin::Meeting, ..NewEntry::new(EntryKind::Committee, title, text) }
}

fn decode_meeting(ctx: &Context<'_>, row: MeetingRow) -> Result<Meeting> {
    let decrypt_minutes = |sealed_minutes: &str| {
        ctx.vault.open_json::<Minutes>(StorageLocation(MINUTES_COLUMN, &row.id), sealed_minutes)
    };
    let minutes = row.minutes.as_deref().map(decrypt_minutes).transpose()?;
    Ok(Meeting {
        day: row.day.into(),
        called_on: row.called_on.map(Date::from),
        plan: parse_stored_plan(&row.plan)?,
        minutes,
        row,
    })
}

pub fn load_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
) -> Result<Meeting> {
    let row = meeting::find(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    decode_meeting(ctx, row)
}

/// One page of meetings, latest first, starting after the meeting with this day and id. An empty
/// day gives the first page.
pub fn list_meetings(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    day: &str,
    id: &str,
    limit: i64,
) -> Result<Vec<Meeting>> {
    let day = if day.is_empty() { "9999-12-31" } else { day };
    let rows = meeting::page(ctx.conn, access.community(), day, id, limit)?;
    rows.into_iter().map(|row| decode_meeting(ctx, row)).collect()
}

/// Locks the community and loads a meeting for a change. Refused unless the meeting is in one of
/// `states` and, if `version` is given, still has that version.
fn lock_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    version: Option<i64>,
    states: &[MeetingState],
) -> Result<Meeting> {
    community::lock(ctx.conn, access.community())?;
    let meeting = load_meeting(ctx, access, id)?;
    if version.is_some_and(|version| version != meeting.row.version) {
        return Err(Refusal::Stale.into());
    }
    if states.contains(&meeting.row.state) {
        Ok(meeting)
    } else {
        Err(Refusal::MeetingState.into())
    }
}

fn save_and_log(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    mut meeting: Meeting,
    action: Action,
) -> Result<Meeting> {
    let row = &mut meeting.row;
    row.version = row.version.saturating_add(1);
    row.day = meeting.day.into();
    row.called_on = meeting.called_on.map(StoredDate::from);
    row.plan = column::to_json(PLAN_COLUMN, &meeting.plan)?;
    if let Some(minutes) = &meeting.minutes {
        let location = StorageLocation(MINUTES_COLUMN, &row.id);
        row.minutes = Some(ctx.vault.seal_json(ctx.rng, location, minutes)?);
    }

    meeting::update(ctx.conn, row)?;
    audit::record_in_community(ctx, access, action, &row.id, &[])?;
    Ok(meeting)
}

/// Loads the term that a meeting belongs to. Refused if a later term has begun by `day`, because
/// another committee decides from then on.
fn load_term_in_office(ctx: &mut Context<'_>, row: &MeetingRow, day: Date) -> Result<Term> {
    let meeting_term = committee::load_term(ctx, &row.community_id, &row.term_id)?;
    let all_terms = committee::list_terms(ctx, &row.community_id, i64::MAX, i64::MAX)?;
    if all_terms
        .iter()
        .any(|other| other.number > meeting_term.number && other.term.starts_on <= day)
    {
        return Err(Refusal::TermReplaced.into());
    }
    Ok(meeting_term.term)
}

impl Meeting {
    /// Returns a member's departure date if it was on or before the meeting. Such a member still
    /// counts if the departure was only announced afterwards.
    pub fn find_departure(&self, term: &Term, member: &Attendee) -> Option<Date> {
        term.find_member(&member.id)?.left_on().filter(|day| *day <= self.day)
    }
}

/// The members who count on `day`, all initially marked as absent.
pub fn list_members(term: &Term, day: Date) -> Vec<Attendee> {
    let sitting_members = term.deciding_on(day).into_iter();
    sitting_members
        .map(|member| Attendee {
            id: member.id.clone(),
            name: member.name.clone(),
            office: member.office.title().to_owned(),
            is_present: false,
            left_on: None,
        })
        .collect()
}

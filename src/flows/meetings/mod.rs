//! The committee's meetings: planned, posted, held, signed, and posted again with their resolutions.

pub(crate) mod minutes;
pub(crate) mod plan;

use jiff::civil::Date;

use crate::assembly::duties::Law;
use crate::assembly::meeting::{Attendee, Minutes, Plan};
use crate::assembly::term::Term;
use crate::flows::audit::{self, Action};
use crate::flows::{
    CommunityAccess, Context, Error, Fault, Refusal, Result, StorageLocation, column, committee, communities, law,
};
use crate::store::community;
use crate::store::meeting::{self, MeetingRow, MeetingState};

const PLAN_COLUMN: &str = "meetings.plan";
const MINUTES_COLUMN: &str = "meetings.minutes";

pub(crate) struct Meeting {
    pub(crate) row: MeetingRow,
    pub(crate) day: Date,
    pub(crate) called_on: Option<Date>,
    pub(crate) plan: Plan,
    pub(crate) minutes: Option<Minutes>,
}

/// An estate's day and law.
pub(crate) struct Setting {
    pub(crate) today: Date,
    pub(crate) law: &'static Law,
}

pub(crate) fn load_setting(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Setting> {
    let estate = communities::get(ctx, access)?;
    Ok(Setting { today: communities::local_date(&estate, ctx.now)?, law: law::of_community(&estate)? })
}

pub(crate) fn parse_stored_day(text: &str) -> Result<Date> {
    Ok(text.parse().ok().ok_or(Fault::Impossible("a meeting on a day that is none"))?)
}

pub(crate) fn parse_stored_plan(text: &str) -> Result<Plan> {
    Ok(column::from_json(PLAN_COLUMN, text)?)
}

fn read(ctx: &Context<'_>, row: MeetingRow) -> Result<Meeting> {
    let open = |sealed: &str| ctx.vault.open_json::<Minutes>(StorageLocation(MINUTES_COLUMN, &row.id), sealed);
    let minutes = row.minutes.as_deref().map(open).transpose()?;
    let called_on = row.called_on.as_deref().map(parse_stored_day).transpose()?;
    Ok(Meeting { day: parse_stored_day(&row.day)?, called_on, plan: parse_stored_plan(&row.plan)?, minutes, row })
}

pub(crate) fn load(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<Meeting> {
    let row = meeting::find(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    read(ctx, row)
}

/// The meetings before the one with this day and id, latest first. An empty day begins with the latest.
pub(crate) fn page(ctx: &mut Context<'_>, access: &CommunityAccess, (day, id): (&str, &str), limit: i64) -> Result<Vec<Meeting>> {
    let day = if day.is_empty() { "9999-12-31" } else { day };
    let rows = meeting::page(ctx.conn, access.community(), (day, id), limit)?;
    rows.into_iter().map(|row| read(ctx, row)).collect()
}

/// Loads a meeting in order to change it. Whoever changes something that they have read names its version.
fn lock(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &str,
    version: Option<i64>,
    states: &[MeetingState],
) -> Result<Meeting> {
    community::lock(ctx.conn, access.community())?;
    let meeting = load(ctx, access, id)?;
    if version.is_some_and(|version| version != meeting.row.version) {
        return Err(Refusal::Stale.into());
    }
    if states.contains(&meeting.row.state) { Ok(meeting) } else { Err(Refusal::MeetingState.into()) }
}

fn save(ctx: &mut Context<'_>, access: &CommunityAccess, mut meeting: Meeting, action: Action) -> Result<Meeting> {
    let row = &mut meeting.row;
    row.version = row.version.saturating_add(1);
    row.day = meeting.day.to_string();
    row.called_on = meeting.called_on.map(|day| day.to_string());
    row.plan = column::to_json(PLAN_COLUMN, &meeting.plan)?;
    if let Some(minutes) = &meeting.minutes {
        row.minutes = Some(ctx.vault.seal_json(ctx.rng, StorageLocation(MINUTES_COLUMN, &row.id), minutes)?);
    }
    meeting::update(ctx.conn, row)?;
    audit::record_in_community(ctx, access, action, &row.id, &[])?;
    Ok(meeting)
}

/// The term of a meeting on this day. Refused from the first day of a later term, when another committee decides.
fn load_term_in_office(ctx: &mut Context<'_>, row: &MeetingRow, day: Date) -> Result<Term> {
    let own = committee::load(ctx, &row.community_id, &row.term_id)?;
    let all = committee::page(ctx, &row.community_id, i64::MAX, i64::MAX)?;
    if all.iter().any(|other| other.number > own.number && other.term.starts_on <= day) {
        return Err(Refusal::TermReplaced.into());
    }
    Ok(own.term)
}

/// Who has a seat on a day. Nobody is present yet.
pub(crate) fn list_members(term: &Term, day: Date) -> Vec<Attendee> {
    let sitting = term.sitting_on(day).into_iter();
    sitting
        .map(|member| Attendee {
            id: member.id.clone(),
            name: member.name.clone(),
            office: member.office.title().to_owned(),
            is_present: false,
        })
        .collect()
}

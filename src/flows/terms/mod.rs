//! Changes the terms of an estate's committees. The rules are in [`crate::assembly::term`], and
//! [`committee`](crate::flows::committee) loads and stores a term.

mod elections;
mod entry;
mod events;
mod next_polls;
mod sales;

pub(crate) use elections::{apply_final_polls, apply_lot, list_behind};
pub(crate) use entry::{NewMember, NewTerm, TermUpdate, add_member, create, update, update_member};
pub(crate) use events::{record_event, withdraw_event};
pub(crate) use next_polls::{NextPoll, Recall, begin_poll};
pub(crate) use sales::compare_with_roll;

use crate::assembly::board::EntryKind;
use crate::assembly::notice::Window;
use crate::assembly::plan::add_days;
use crate::assembly::term::TermDuty;
use crate::flows::board::{self, NewEntry};
use crate::flows::committee::{StoredTerm, list_running_polls, load_law_and_today};
use crate::flows::{Context, Result, ResultExt as _};
use crate::store::duty_tick::{self, Party};
use crate::store::TextEnum as _;

/// The open duties of the current term. An election that is under way is all that a vacancy or the term's end asks for.
pub(crate) fn list_duties(ctx: &mut Context<'_>, stored: &StoredTerm) -> Result<Vec<TermDuty>> {
    let (law, today) = load_law_and_today(ctx, &stored.community)?;
    let running = list_running_polls(ctx, stored)?;
    let mut duties = stored.term.list_duties(law, today);
    duties.retain(|open| !running.iter().any(|poll| poll.is_public && poll.purpose.fulfils(open.duty)));
    let ticks = duty_tick::list(ctx.conn, &stored.community, Party::Committee)?;
    duties.retain(|open| !ticks.iter().any(|(duty, subject)| duty == open.duty.as_str() && open.event.as_ref() == Some(subject)));
    Ok(duties)
}

/// A notice about the committee.
struct Announcement {
    title_and_text: (String, String),
    /// How long it hangs.
    days: u16,
    /// The id of the notice that it corrects.
    corrects: Option<String>,
}

/// Posts a notice on the estate's board, and returns its id. `by` is the account that caused it.
fn announce(ctx: &mut Context<'_>, community: &str, by: Option<&str>, announcement: Announcement) -> Result<String> {
    let Announcement { title_and_text: (title, text), days, corrects } = announcement;
    let (_, today) = load_law_and_today(ctx, community)?;
    let until = add_days(today, days.into()).or_fault("a day beyond the calendar")?;
    // The staff may have corrected that notice by hand, and an entry is corrected only once.
    let corrects = match corrects {
        Some(id) => board::find_correction(&crate::store::board::list(ctx.conn, community)?, &id).is_none().then_some(id),
        None => None,
    };
    let (period, link) = (Some(Window { from: today, until }), Some("committee".to_owned()));
    let entry = NewEntry { period, link, corrects, ..NewEntry::new(EntryKind::Committee, title, text) };
    Ok(board::post(ctx, community, by, entry)?.row.id)
}

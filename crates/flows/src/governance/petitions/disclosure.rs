//! Limits what a petition's initiator can learn about the roll.
//!
//! Any owner can start a petition and enter a signature for any neighbour, so the initiator sees
//! only the flat and name that were typed. Areas are hidden. So is the running total, because its
//! changes would reveal each signer's area.

use yepiao_assembly::list::LineMark;
use yepiao_store::governance::petition::{self, UnknownNames};

use crate::base::prelude::*;
use crate::governance::lists::lines::RankedLine;
use crate::governance::petitions::Petition;

/// The base daily limit on entered names that are not on the roll. It increases by one for every
/// hundred owners.
const UNKNOWN_NAMES_PER_DAY: u64 = 30;

/// Whether the signers' roll data is visible only to supervisors. Submitting the petition lifts
/// this restriction, unless it could be submitted without support.
pub fn is_roll_withheld(petition: &Petition) -> bool {
    petition.has_roll() && !petition.is_handed_in_with_support()
}

/// Whether a signature can be redacted to show only the details that were typed.
///
/// This is false for the initiator's own first signature. It is also false for signatures from
/// older releases, which did not store those details and already showed the roll data.
pub(super) const fn has_entered_details(line: &RankedLine) -> bool {
    line.content.petition_note.is_some() && line.row.number > 1
}

/// Replaces a signature's roll data with the entered details and a zero area. Returns whether it
/// was redacted.
fn redact_roll_data(line: &mut RankedLine) -> bool {
    let has_entered_details = has_entered_details(line);
    let content = &mut line.content;
    let Some(note) = content.petition_note.as_mut().filter(|_| has_entered_details) else {
        return false;
    };

    note.is_from_changed_number = false;
    line.marks.retain(|mark| *mark != LineMark::ChangedNumber);
    content.units = vec![note.unit.clone()];
    content.names = vec![note.name.clone()];
    content.area = 0;
    true
}

/// Redacts the signatures for the initiator. Returns whether anything was removed.
pub fn reduce_for_initiator(petition: &Petition, lines: &mut [RankedLine]) -> bool {
    let mut is_redacted = false;
    if is_roll_withheld(petition) {
        for line in lines {
            is_redacted |= redact_roll_data(line);
        }
    }
    is_redacted
}

fn load_todays_unknown_names(ctx: &mut Context<'_>, petition: &Petition) -> Result<UnknownNames> {
    let stored = petition::load_unknown_names(ctx.conn, &petition.row.id)?;
    Ok(if ctx.now < stored.since + TimeDelta::days(1) {
        stored
    } else {
        UnknownNames { count: 0, since: ctx.now }
    })
}

/// Fails once the initiator has entered too many unknown names today. Correct names are then
/// rejected too, because accepting them would confirm who owns a flat.
pub(super) fn check_may_look_up(ctx: &mut Context<'_>, petition: &Petition) -> Result<()> {
    let limit = UNKNOWN_NAMES_PER_DAY.saturating_add(petition.entitled().people / 100);
    if load_todays_unknown_names(ctx, petition)?.count < i64::try_from(limit)? {
        Ok(())
    } else {
        Err(Refusal::TooManyUnknownNames.into())
    }
}

/// Counts a name that is not on the roll. The petition must be locked.
pub(super) fn count_unknown_name(ctx: &mut Context<'_>, petition: &Petition) -> Result<()> {
    let today = load_todays_unknown_names(ctx, petition)?;
    let names = UnknownNames { count: today.count.saturating_add(1), ..today };
    Ok(petition::save_unknown_names(ctx.conn, &petition.row.id, names)?)
}

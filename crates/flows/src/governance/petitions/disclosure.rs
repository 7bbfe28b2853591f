//! What an initiator learns of the roll. Any owner can open a petition and enter any neighbour, so
//! a signature shows them only the flat and the name that were typed, and no area. A running total
//! would give each area away as a difference.

use yepiao_assembly::list::LineMark;
use yepiao_election::time::DAY_MS;
use yepiao_store::governance::petition::{self, UnknownNames};

use crate::governance::lists::lines::RankedLine;
use crate::governance::petitions::Petition;
use crate::{Context, Refusal, Result};

/// How many names that are not on the roll an initiator may enter in a day. Every hundred owners
/// add one.
const UNKNOWN_NAMES_PER_DAY: u64 = 30;

/// Whether the signers' roll data is visible only to supervisors. Submitting the petition lifts
/// this restriction, unless it could be submitted without support.
pub fn is_roll_withheld(petition: &Petition) -> bool {
    petition.has_roll() && !petition.is_handed_in_with_support()
}

/// Whether a line can be reduced to what was typed. The initiator's own first line stays, and so
/// does a line of an older program, which kept no note and has shown the line already.
pub(super) const fn has_typed_form(line: &RankedLine) -> bool {
    line.content.petition_note.is_some() && line.row.number > 1
}

/// Replaces what the roll says in a line by what was typed, and its area by 0. Returns whether it
/// did.
fn reduce_to_typed(line: &mut RankedLine) -> bool {
    let has_typed_form = has_typed_form(line);
    let content = &mut line.content;
    let Some(note) = content.petition_note.as_mut().filter(|_| has_typed_form) else {
        return false;
    };
    note.is_from_changed_number = false;
    line.marks.retain(|mark| *mark != LineMark::ChangedNumber);
    (content.units, content.names, content.area) =
        (vec![note.unit.clone()], vec![note.name.clone()], 0);
    true
}

/// Reduces the lines to what the initiator may see of them. Returns whether anything was left out.
pub fn reduce_for_initiator(petition: &Petition, lines: &mut [RankedLine]) -> bool {
    let mut is_reduced = false;
    if is_roll_withheld(petition) {
        for line in lines {
            is_reduced |= reduce_to_typed(line);
        }
    }
    is_reduced
}

fn load_todays_unknown_names(ctx: &mut Context<'_>, petition: &Petition) -> Result<UnknownNames> {
    let stored = petition::load_unknown_names(ctx.conn, &petition.row.id)?;
    Ok(if ctx.now < stored.since.saturating_add(DAY_MS) {
        stored
    } else {
        UnknownNames { count: 0, since: ctx.now }
    })
}

/// Refuses once the initiator has entered too many unknown names today. Right names are refused
/// too, because each answer says whether somebody owns a flat.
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
    Ok(petition::save_unknown_names(
        ctx.conn,
        &petition.row.id,
        UnknownNames { count: today.count.saturating_add(1), ..today },
    )?)
}

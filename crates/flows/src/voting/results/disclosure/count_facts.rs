//! Collects the facts about the voting and the count, before the tally sheet fixes them.

use yepiao_election::disclosure::{Addendum, Facts, Incident};

use crate::voting::balloting::scales::Scales;
use crate::voting::balloting::{doors, late_owners, opening, paper};
use crate::voting::convening::prelude::*;
use crate::voting::results::disclosure::{doubts, find_upheld_omissions};
use crate::voting::results::staffing;

pub(super) fn collect(ctx: &mut Context<'_>, poll: &Poll) -> Result<Facts> {
    let mut facts = Facts { incidents: list_incidents(ctx, poll)?, ..Facts::default() };
    let mut scales = doubts::add_to_facts(ctx, poll, &mut facts)?;

    facts.addenda = list_fixed(ctx, poll, &facts, &mut scales)?;
    facts.fit_addenda_into_log();
    facts.addenda.extend(find_upheld_omissions(ctx, poll)?);
    Ok(facts)
}

fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let mut incidents = opening::service_key::list_incidents(ctx, poll)?;
    incidents.extend(paper::list_incidents(ctx, poll)?);
    incidents.extend(late_owners::list_incidents(ctx, poll)?);
    incidents.extend(opening::schedule::list_incidents(ctx, poll)?);
    incidents.extend(staffing::list_incidents(ctx, poll)?);
    Ok(Incident::fit_into_log(incidents))
}

/// Lists the addenda that no longer change once the tally sheet is logged.
fn list_fixed(
    ctx: &mut Context<'_>,
    poll: &Poll,
    facts: &Facts,
    scales: &mut Scales,
) -> Result<Vec<Addendum>> {
    // The first source to name a voter gets that voter's weight, so excluded boxes must come first.
    let mut addenda = paper::list_addenda(ctx, poll, scales)?;
    addenda.extend(staffing::list_addenda(ctx, poll, scales)?);
    addenda.extend(staffing::namesakes::list_addenda(ctx, poll)?);
    addenda.extend(doors::ticks::list_addenda(ctx, poll)?);

    let unreturned = scales.weigh_unreturned();
    if unreturned != Weight::ZERO
        && (facts.are_boxes_unsafe() || paper::linked::has_linked_box(ctx, poll)?)
    {
        addenda.push(Addendum::BoxesUnsafe { unreturned });
    }
    Ok(addenda)
}

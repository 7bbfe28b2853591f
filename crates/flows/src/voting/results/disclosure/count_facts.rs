//! Collects the facts about the voting and the count, before the tally sheet fixes them.

use yepiao_election::disclosure::{Addendum, Facts};
use yepiao_election::weight::Weight;

use crate::voting::balloting::paper;
use crate::voting::balloting::scales::Scales;
use crate::voting::convening::polls::Poll;
use crate::voting::results::disclosure::{doubts, find_upheld_omissions, incidents};
use crate::{Context, Result};

type Source = fn(&mut Context<'_>, &Poll, &mut Scales) -> Result<Vec<Addendum>>;

/// These concern the voting and the count, so they are fixed once the tally sheet is logged. The
/// first source to name a voter gets that voter's weight, so excluded boxes must come first.
const FIXED_SOURCES: &[Source] = &[
    paper::list_addenda,
    crate::voting::results::staffing::list_addenda,
    crate::voting::results::staffing::namesakes::list_addenda,
    crate::voting::balloting::doors::ticks::list_addenda,
];

pub(super) fn collect(ctx: &mut Context<'_>, poll: &Poll) -> Result<Facts> {
    let mut facts = Facts { incidents: incidents::list(ctx, poll)?, ..Facts::default() };
    let mut scales = doubts::add_to_facts(ctx, poll, &mut facts)?;

    facts.addenda = list_fixed(ctx, poll, &facts, &mut scales)?;
    facts.fit_addenda_into_log();
    facts.addenda.extend(find_upheld_omissions(ctx, poll)?);
    Ok(facts)
}

/// Lists the addenda that no longer change once the tally sheet is logged.
fn list_fixed(
    ctx: &mut Context<'_>,
    poll: &Poll,
    facts: &Facts,
    scales: &mut Scales,
) -> Result<Vec<Addendum>> {
    let mut addenda = Vec::new();
    for source in FIXED_SOURCES {
        addenda.extend(source(ctx, poll, scales)?);
    }

    let unreturned = scales.weigh_unreturned();
    if unreturned != Weight::ZERO
        && (facts.are_boxes_unsafe() || paper::linked::has_linked_box(ctx, poll)?)
    {
        addenda.push(Addendum::BoxesUnsafe { unreturned });
    }
    Ok(addenda)
}

//! Run-offs (第二轮表决): if enough owners took part but no option has both majorities, they choose
//! among the leading options.
//!
//! A run-off is a [second round](super::second_round). The certificate says which options take
//! part. There is no third round.

use yepiao_assembly::meaning::ItemMeaning;
use yepiao_election::package::{AgendaItem, ChoiceItem};

use crate::voting::convening::prelude::*;
use crate::voting::results::ties::second_round::{SecondRound, check_result_published};
use crate::voting::results::{counting, repeat};

/// The undecided choices of a counted poll by position, each with only the options that go into the
/// run-off.
fn list_run_off_items(
    ctx: &mut Context<'_>,
    first_round: &Poll,
) -> Result<BTreeMap<usize, (AgendaItem, ItemMeaning)>> {
    if !first_round.has_choice() {
        return Ok(BTreeMap::new());
    }
    let results = counting::certified_result(ctx, &first_round.row.id)?.result.items;

    let mut items = BTreeMap::new();
    for (position, (item, result)) in first_round.items.iter().zip(results).enumerate() {
        let leaders = result.readings.by_rule.run_off;
        if let AgendaItem::Choice(choice) = item
            && !leaders.is_empty()
        {
            let offers =
                leaders.iter().filter_map(|offer| choice.offers.get(*offer).cloned()).collect();
            let title = SecondRound::RunOff.mark_title(&choice.title);
            let run_off = AgendaItem::Choice(ChoiceItem { title, offers, ..choice.clone() });
            items.insert(position, (run_off, first_round.meaning.of_item(position).clone()));
        }
    }
    Ok(items)
}

/// Whether the poll's published result calls for a run-off that has not been created. Staff may
/// instead have put the question to a fresh poll, for example with new offers.
pub(crate) fn awaits_run_off(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if check_result_published(poll).is_err() || poll.run_off.is_some() {
        return Ok(false);
    }

    for position in list_run_off_items(ctx, poll)?.into_keys() {
        if !is_asked_afresh(ctx, poll, position)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A draft may be abandoned, and another building may vote on a question with the same title.
fn is_asked_afresh(ctx: &mut Context<'_>, poll: &Poll, position: usize) -> Result<bool> {
    let Some(id) = repeat::find_repeat_of_item(ctx, poll, position)? else { return Ok(false) };

    let later = polls::load_as_system(ctx, &id)?;
    Ok(later.row.public_since.is_some() && later.scope == poll.scope)
}

/// Creates the run-off for all undecided choices of `first_round`.
pub fn create_run_off(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    first_round: &LockedPoll,
) -> Result<Poll> {
    check_result_published(first_round)?;
    if first_round.run_off.is_some() {
        return Err(Refusal::RunOffBegun.into());
    }

    let items = list_run_off_items(ctx, first_round)?;
    if items.is_empty() {
        return Err(Refusal::NoRunOff.into());
    }
    SecondRound::RunOff.create(ctx, access, first_round, items.into_values().collect())
}

//! Counts the homes that a caller may see.

use yepiao_store::TextEnum;

use crate::base::prelude::*;
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::doors::flats::Stairwell;
use crate::voting::balloting::doors::homes::{
    BATCH_SIZE, HomeReader, HomeState, Mark, NextAction, Selection,
};
use crate::voting::balloting::doors::ticks::TickStage;

pub struct Summary {
    pub insight: Insight,
    pub tick_stage: TickStage,
    pub by_state: Vec<(HomeState, usize)>,
    pub by_mark: Vec<(Mark, usize)>,
    /// The stairwells in the order of the roll.
    pub stairs: Vec<Stairwell>,
    /// The numbers of the voters whose next action is to print a ballot.
    pub to_print: Vec<i64>,
    /// The number of homes that could not be reached, and are not in a public notice yet.
    pub unreachable: usize,
    /// The numbers of the voters who own several flats, and need no further visit.
    pub done_with_several: BTreeSet<i64>,
}

fn start_counts<T: TextEnum + Copy>() -> Vec<(T, usize)> {
    T::ALL.iter().map(|value| (*value, 0)).collect()
}

fn count<T: Copy>(counts: &mut [(T, usize)], applies: impl Fn(T) -> bool) {
    for (_, count) in counts.iter_mut().filter(|(value, _)| applies(*value)) {
        *count = count.saturating_add(1);
    }
}

impl HomeReader<'_> {
    pub fn summarise(&self, ctx: &mut Context<'_>) -> Result<Summary> {
        let mut summary = Summary {
            insight: self.insight,
            tick_stage: self.tick_stage,
            by_state: start_counts(),
            by_mark: start_counts(),
            stairs: Vec::new(),
            to_print: Vec::new(),
            unreachable: 0,
            done_with_several: BTreeSet::new(),
        };

        let mut after = 0;
        loop {
            let homes = self.page(ctx, Selection::default(), after, BATCH_SIZE)?;
            let Some(last) = homes.last() else { return Ok(summary) };
            after = last.household.summary.number;

            for home in homes {
                let own_state = home.state();
                count(&mut summary.by_state, |state| state == own_state);
                count(&mut summary.by_mark, |mark| home.has_mark(mark));
                if home.action() == Some(NextAction::PrintPaper) {
                    summary.to_print.push(home.household.summary.number);
                }
                if own_state.is_done() && !home.other_flats.is_empty() {
                    summary.done_with_several.insert(home.household.summary.number);
                }
                if self.notices.needs_notice(&home.household) {
                    summary.unreachable = summary.unreachable.saturating_add(1);
                }

                let unit = home.household.summary.unit;
                let stairwell = (unit.building, unit.stair);
                // Searching from the end is quick, because the roll is sorted by address.
                if !summary.stairs.iter().rev().any(|known| *known == stairwell) {
                    summary.stairs.push(stairwell);
                }
            }
        }
    }
}

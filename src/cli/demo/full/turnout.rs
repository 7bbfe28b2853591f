//! Decides who votes, when and how. It is deterministic, so turnout always reaches two thirds.

use std::collections::BTreeMap;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};

use crate::cli::demo::script::slips::Slip;

/// The number of voters on each day so far. Turnout peaks at the start, and again when the
/// canvassers visit.
pub(super) const BY_DAY: [usize; 9] = [96, 118, 74, 52, 38, 33, 55, 43, 18];
/// Every second voter uses paper. Encrypting and checking the other ballots is most of the demo's
/// work.
const ON_PAPER: usize = 2;
/// Every nth non-voter was never at home and has no slip.
const NOT_REACHED: usize = 9;
/// The range of variation in how likely voters are to vote.
const VOTER_SPREAD: u32 = 1000;
/// The range of variation between stairwells, on the same scale.
const STAIRWELL_SPREAD: u32 = 450;

/// The voters who vote on a given day.
#[derive(Default)]
pub(super) struct Day<'s> {
    /// The voters who use their phones.
    pub(super) electronic: Vec<&'s Slip>,
    /// The voters who use paper ballots.
    pub(super) paper: Vec<&'s Slip>,
}

/// All voters, divided into three groups.
pub(super) struct Turnout<'s> {
    /// The voters who take part, grouped by day.
    pub(super) days: Vec<Day<'s>>,
    /// The voters whose slips were not delivered.
    pub(super) not_reached: Vec<&'s Slip>,
    /// The voters who have a slip but have not voted, in roll order.
    pub(super) waiting: Vec<&'s Slip>,
}

/// Assigns each voter to a group.
pub(super) fn plan(slips: &[Slip]) -> Turnout<'_> {
    let mut rng = ChaCha20Rng::from_seed([7; 32]);
    let mut stairs = BTreeMap::new();
    let mut queue: Vec<&Slip> = slips.iter().collect();
    queue.sort_by_cached_key(|slip| {
        let stair = *stairs
            .entry((&slip.building, &slip.stair))
            .or_insert_with(|| rng.next_u32().rem_euclid(STAIRWELL_SPREAD));
        let individual = rng.next_u32().rem_euclid(VOTER_SPREAD);
        // The developer and the shops own large areas, so they tend to vote early.
        if slip.is_personal() { individual.saturating_add(stair) } else { individual.div_euclid(2) }
    });

    let mut queue = queue.into_iter().zip(1_usize..);
    let day = |count| {
        let mut day = Day::default();
        for (slip, place) in queue.by_ref().take(count) {
            if place.is_multiple_of(ON_PAPER) {
                day.paper.push(slip);
            } else {
                day.electronic.push(slip);
            }
        }
        day
    };
    let mut turnout = Turnout {
        days: BY_DAY.into_iter().map(day).collect(),
        not_reached: Vec::new(),
        waiting: Vec::new(),
    };

    for (slip, place) in queue {
        if place.is_multiple_of(NOT_REACHED) {
            turnout.not_reached.push(slip);
        } else {
            turnout.waiting.push(slip);
        }
    }

    turnout.waiting.sort_by_key(|slip| slip.number);
    turnout
}

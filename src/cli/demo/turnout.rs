//! Decides who votes, when and how. It is deterministic, so turnout always reaches two thirds.

use std::collections::BTreeMap;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};

use super::voting::Slip;

/// Voters on each day of the voting until today: many at first, and more again when the canvassers
/// go round.
pub(super) const BY_DAY: [usize; 9] = [96, 118, 74, 52, 38, 33, 55, 43, 18];
/// Every second voter uses paper. Encrypting and checking the other ballots is most of the demo's
/// work.
const ON_PAPER: usize = 2;
/// Every nth non-voter was never at home and has no slip.
const NOT_REACHED: usize = 9;
/// How much voters differ in their readiness to vote.
const VOTER_SPREAD: u32 = 1000;
/// How much stairwells differ, on the same scale.
const STAIR_SPREAD: u32 = 450;

/// The voters of one day.
#[derive(Default)]
pub(super) struct Day<'s> {
    /// Those who vote on a phone.
    pub(super) electronic: Vec<&'s Slip>,
    /// Those who vote on paper.
    pub(super) paper: Vec<&'s Slip>,
}

/// Every voter, in one of three groups.
pub(super) struct Turnout<'s> {
    /// Those who vote, from the first day on.
    pub(super) days: Vec<Day<'s>>,
    /// Those whose slip was not delivered.
    pub(super) not_reached: Vec<&'s Slip>,
    /// Those who have a slip and have not voted, in the order of the roll.
    pub(super) waiting: Vec<&'s Slip>,
}

/// Divides the voters.
pub(super) fn plan(slips: &[Slip]) -> Turnout<'_> {
    let mut rng = ChaCha20Rng::from_seed([7; 32]);
    let mut stairs = BTreeMap::new();
    let mut queue: Vec<&Slip> = slips.iter().collect();
    queue.sort_by_cached_key(|slip| {
        let stair = *stairs
            .entry((&slip.building, &slip.stair))
            .or_insert_with(|| rng.next_u32().rem_euclid(STAIR_SPREAD));
        let own = rng.next_u32().rem_euclid(VOTER_SPREAD);
        // The developer and the shops own large areas, so they tend to vote early.
        if slip.is_personal() { own.saturating_add(stair) } else { own.div_euclid(2) }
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

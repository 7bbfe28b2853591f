//! Finds small discrete logarithms with the baby-step giant-step algorithm (Shanks 1971).
//!
//! Decryption gives a total m as the point `m·G`; m is at most the total weight. With b baby steps
//! there are `bound / 2b` giant steps: a point and its negative have the same y coordinate, so one
//! look-up answers for both sides of a giant step.
//!
//! We use b = 3·√bound because a poll decrypts about twenty totals with one table, and the combined
//! cost of building and searching is lowest at `√(bound·totals/2)`. The table takes 16 MiB at the
//! largest bound. See `benches/README.md` for measurements.

use rayon::prelude::*;

use super::group::{Encoding, Point, Scalar};

/// The largest supported logarithm. In units of 0.01 m², 10^11 is a billion square metres, far more
/// than any community.
pub const MAX: u64 = 100_000_000_000;

/// The number of points that share one field inversion when they are encoded.
const BATCH: u64 = 256;

/// Baby steps for each unit of √bound.
const BABY_STEP_FACTOR: u64 = 3;

/// The number of baby steps computed by one parallel task.
const STEPS_PER_TASK: u64 = 1 << 14;

/// A lookup table of the generator's multiples 0..=b, keyed by y coordinate. It can be reused for
/// any logarithm up to the same bound.
pub struct Table {
    /// An open-addressed hash table. A slot's high half holds 32 bits of the y coordinate of i·G,
    /// and its low half holds i + 1. Empty slots are 0. Colliding steps are all stored, and every
    /// match is verified.
    slots: Vec<u64>,
    /// The number of baby steps, b.
    steps: u64,
    bound: u64,
}

impl Table {
    /// Builds a table for logarithms in `0..=bound`. The bound is capped at [`MAX`].
    pub fn new(bound: u64) -> Self {
        let bound = bound.min(MAX);
        let steps = bound
            .isqrt()
            .saturating_add(1)
            .saturating_mul(BABY_STEP_FACTOR)
            .min(bound.saturating_add(1));

        // Keep at least half of the slots empty, so that probes stay short.
        let length = steps.saturating_add(2).saturating_mul(2).next_power_of_two();
        let mut table =
            Self { slots: vec![0; usize::try_from(length).unwrap_or(usize::MAX)], steps, bound };

        let parts = 0..=steps.checked_div(STEPS_PER_TASK).unwrap_or_default();
        let keys = |part: u64| {
            let first = part.saturating_mul(STEPS_PER_TASK);
            let mut next = Point::generator_times(&Scalar::from(first));
            let mut keys = Vec::new();
            let mut left = STEPS_PER_TASK.min(steps.saturating_add(1).saturating_sub(first));
            while left > 0 {
                let count = BATCH.min(left);
                keys.extend(encode_sequence(&mut next, Point::generator(), count).iter().map(key));
                left = left.saturating_sub(count);
            }
            keys
        };

        let keys: Vec<Vec<u64>> = parts.into_par_iter().map(keys).collect();
        for (index, key) in (1_u64..).zip(keys.into_iter().flatten()) {
            table.insert(key, index);
        }
        table
    }

    /// Inserts a baby step, using linear probing.
    fn insert(&mut self, key: u64, index: u64) {
        let mut at = key;
        while let Some(slot) =
            slot_index(at, self.slots.len()).and_then(|position| self.slots.get_mut(position))
        {
            if *slot == 0 {
                *slot = (key & KEY_MASK) | index;
                return;
            }
            at = at.wrapping_add(1);
        }
    }

    /// Returns the baby steps that may match this key.
    fn steps_at(&self, key: u64) -> impl Iterator<Item = u64> {
        let slot = move |at: u64| {
            slot_index(at, self.slots.len()).and_then(|position| self.slots.get(position)).copied()
        };
        let probed =
            (0..).map_while(move |offset| slot(key.wrapping_add(offset)).filter(|slot| *slot != 0));
        probed
            .filter(move |slot| slot & KEY_MASK == key & KEY_MASK)
            .map(|slot| (slot & !KEY_MASK).saturating_sub(1))
    }

    /// The m in `0..=bound` with `m·G = point`, or `None` if there is none.
    pub fn find(&self, point: &Point) -> Option<u64> {
        // m = k·stride ± i with i ≤ steps: giant steps of 2·steps + 1 cover every number once.
        let stride = self.steps.saturating_mul(2).saturating_add(1);
        let back = -Point::generator().times_public(&Scalar::from(stride));
        let giant_steps = self.bound.checked_div(stride)?.saturating_add(1);

        let mut next = *point;
        let mut first = 0_u64;
        while first <= giant_steps {
            let count = BATCH.min(giant_steps.saturating_sub(first).saturating_add(1));
            for (k, encoding) in (first..).zip(encode_sequence(&mut next, back, count)) {
                for i in self.steps_at(key(&encoding)) {
                    let middle = k.saturating_mul(stride);
                    for m in [middle.checked_add(i), middle.checked_sub(i)].into_iter().flatten() {
                        if m <= self.bound
                            && Point::generator().times_public(&Scalar::from(m)) == *point
                        {
                            return Some(m);
                        }
                    }
                }
            }
            first = first.saturating_add(count);
        }
        None
    }
}

/// Encodes `count` points, `next, next + step, …`, and advances `next` past them.
fn encode_sequence(next: &mut Point, step: Point, count: u64) -> Vec<Encoding> {
    let points: Vec<Point> = (0..count)
        .map(|_| {
            let point = *next;
            *next = point + step;
            point
        })
        .collect();
    Encoding::of_all(&points)
}

/// The mask for a slot's y-coordinate bits. The remaining bits hold the step number.
const KEY_MASK: u64 = !0xffff_ffff;

/// Eight bytes of the y coordinate. The sign bit is in the last byte and left out, so P and −P have
/// the same key.
fn key(encoding: &Encoding) -> u64 {
    let [a, b, c, d, e, f, g, h, ..] = *encoding.as_bytes();
    u64::from_le_bytes([a, b, c, d, e, f, g, h])
}

/// The slot where a search begins. It is chosen by the low bits, because the high ones are stored
/// in the slot. The length is a power of two.
fn slot_index(at: u64, length: usize) -> Option<usize> {
    let mask = u64::try_from(length).ok()?.checked_sub(1)?;
    usize::try_from(at & mask).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_logarithms_only_up_to_the_bound() {
        for bound in [0, 1, 2, 3, 10, 300] {
            let table = Table::new(bound);
            for m in 0..=bound {
                assert_eq!(
                    table.find(&Point::generator_times(&Scalar::from(m))),
                    Some(m),
                    "{m} of {bound}"
                );
            }
            assert_eq!(table.find(&Point::generator_times(&Scalar::from(bound + 1))), None);
            assert_eq!(table.find(&Point::generator_times(&-Scalar::ONE)), None);
        }
    }

    #[test]
    fn finds_logarithms_up_to_the_maximum_weight() {
        let table = Table::new(u64::MAX);
        for m in [0, 1, 1 << 30, 99_999_999_999, MAX] {
            assert_eq!(table.find(&Point::generator_times(&Scalar::from(m))), Some(m));
        }
        assert_eq!(table.find(&Point::generator_times(&Scalar::from(MAX + 1))), None);
    }
}

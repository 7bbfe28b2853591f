//! `Σ scalar·point` for many points (Pippenger's method). Each lane takes one byte of the scalars,
//! so it adds each point once.

use std::arch::x86_64::{_MM_HINT_T0, _mm_prefetch};
use std::ptr;

use super::curve::{Coordinates, IDENTITY, Points, load_fields, store_fields};
use super::field::Bytes;
use super::group_by_eight;

/// Returns the weighted sum, broadcast to every lane.
#[target_feature(enable = "avx512ifma,avx512dq")]
pub(super) fn sum_weighted(
    scalars: &[&Bytes],
    points: impl Iterator<Item = Coordinates>,
) -> Points {
    let mut summands = Vec::with_capacity(scalars.len().next_multiple_of(8));
    for group in group_by_eight(points, IDENTITY) {
        summands.extend_from_slice(&store_fields(Points::load(&group).prepare().each_ref()));
    }

    let mut total = Points::identity();
    for word in [24, 16, 8, 0] {
        let lanes =
            [0, 1, 2, 3, 4, 5, 6, 7].map(|byte| sort_by_byte(scalars, &summands, word | byte));
        for sum in sum_lanes(&lanes).store().into_iter().rev() {
            total.double(8);
            total.add(&Points::load(&[sum; 8]).prepare());
        }
    }
    total
}

/// Summands with non-zero factors, sorted by descending factor.
type Lane<'s> = Vec<(u8, &'s Coordinates)>;

/// Sorts the summands by one byte of their scalars. This runs 32 times per sum, so it uses a
/// counting sort.
fn sort_by_byte<'s>(scalars: &[&Bytes], summands: &'s [Coordinates], index: usize) -> Lane<'s> {
    let read = |scalar: &Bytes| scalar.get(index).copied().unwrap_or(0);
    // This array first counts each factor, and then holds its next output position.
    let mut positions = [0_usize; 256];
    for scalar in scalars {
        if let Some(count) = positions.get_mut(usize::from(read(scalar))) {
            *count = count.wrapping_add(1);
        }
    }

    let mut end = 0_usize;
    for position in positions.iter_mut().rev() {
        let count = *position;
        *position = end;
        end = end.wrapping_add(count);
    }

    // The positions for factor 0 start past the end of the lane, so those summands are dropped.
    let mut lane = vec![(0, &IDENTITY); positions[0]];
    for (scalar, summand) in scalars.iter().zip(summands) {
        let factor = read(scalar);
        if let Some(position) = positions.get_mut(usize::from(factor))
            && let Some(entry) = lane.get_mut(*position)
        {
            *entry = (factor, summand);
            *position = position.wrapping_add(1);
        }
    }
    lane
}

/// `Σ factor·summand` in each lane, as the sum over f from 1 to 255 of all summands whose factor is
/// f or more.
#[target_feature(enable = "avx512ifma,avx512dq")]
fn sum_lanes(lanes: &[Lane<'_>; 8]) -> Points {
    let identity_summand = store_fields(Points::identity().prepare().each_ref())[0];
    // At index f − 1, the sum of the summands whose factor is f or more.
    let mut partial_sums = vec![Points::identity(); 255];
    let mut running = Points::identity();
    let mut previous_factors = [0; 8];

    // One extra step with factor 0 fills in each lane's remaining partial sums.
    for step in 0..=lanes.iter().map(Vec::len).max().unwrap_or(0) {
        let mut summands = [&identity_summand; 8];
        let mut mask = 1;
        for ((lane, previous), summand) in
            lanes.iter().zip(&mut previous_factors).zip(&mut summands)
        {
            let (factor, next) = lane.get(step).copied().unwrap_or((0, &identity_summand));
            if factor < *previous {
                for complete in partial_sums
                    .get_mut(usize::from(factor)..usize::from(*previous))
                    .unwrap_or_default()
                {
                    complete.copy_lanes(mask, &running);
                }
            }

            *previous = factor;
            *summand = next;
            mask <<= 1;

            // Prefetch the next summand, because each lane reads half a megabyte in random order.
            if let Some((_, [first, _, third, [.., last]])) = lane.get(step.wrapping_add(1)) {
                _mm_prefetch::<_MM_HINT_T0>(first.as_ptr().cast());
                _mm_prefetch::<_MM_HINT_T0>(third.as_ptr().cast());
                _mm_prefetch::<_MM_HINT_T0>(ptr::from_ref(last).cast());
            }
        }
        running.add(&load_fields(summands));
    }

    let mut total = Points::identity();
    for sum in &partial_sums {
        total.add(&sum.prepare());
    }
    total
}

//! `Σ scalar·point` for many points (Pippenger's method). Each lane takes one byte of the scalars,
//! so it adds each point once.

use std::arch::x86_64::{_MM_HINT_T0, _mm_prefetch};
use std::ptr;

use super::curve::{Coordinates, IDENTITY, Points, load_fields, store_fields};
use super::field::Bytes;
use super::group_by_eight;

/// The sum, in every lane.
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

/// Summands with their factors, the greatest first. None has the factor 0.
type Lane<'s> = Vec<(u8, &'s Coordinates)>;

/// Each summand with this byte of its scalar. A counting sort, because it runs 32 times for each
/// sum.
fn sort_by_byte<'s>(scalars: &[&Bytes], summands: &'s [Coordinates], index: usize) -> Lane<'s> {
    let read = |scalar: &Bytes| scalar.get(index).copied().unwrap_or(0);
    // First how many have each factor, then where the next of them goes.
    let mut places = [0_usize; 256];
    for scalar in scalars {
        if let Some(count) = places.get_mut(usize::from(read(scalar))) {
            *count = count.wrapping_add(1);
        }
    }
    let mut end = 0_usize;
    for place in places.iter_mut().rev() {
        (*place, end) = (end, end.wrapping_add(*place));
    }
    // The places for the factor 0 begin at the lane's end, so those summands are left out.
    let mut lane = vec![(0, &IDENTITY); places[0]];
    for (scalar, summand) in scalars.iter().zip(summands) {
        let factor = read(scalar);
        if let Some(place) = places.get_mut(usize::from(factor))
            && let Some(entry) = lane.get_mut(*place)
        {
            *entry = (factor, summand);
            *place = place.wrapping_add(1);
        }
    }
    lane
}

/// `Σ factor·summand` in each lane, as the sum over f from 1 to 255 of all summands whose factor is
/// f or more.
#[target_feature(enable = "avx512ifma,avx512dq")]
fn sum_lanes(lanes: &[Lane<'_>; 8]) -> Points {
    let nothing = store_fields(Points::identity().prepare().each_ref())[0];
    // At index f − 1, the sum of the summands whose factor is f or more.
    let mut partial_sums = vec![Points::identity(); 255];
    let mut running = Points::identity();
    let mut factors_before = [0; 8];
    // In the step after its last summand a lane has the factor 0, and so gives the rest of its
    // partial sums.
    for step in 0..=lanes.iter().map(Vec::len).max().unwrap_or(0) {
        let mut summands = [&nothing; 8];
        let mut mask = 1;
        for ((lane, before), summand) in lanes.iter().zip(&mut factors_before).zip(&mut summands) {
            let (factor, next) = lane.get(step).copied().unwrap_or((0, &nothing));
            if factor < *before {
                for complete in partial_sums
                    .get_mut(usize::from(factor)..usize::from(*before))
                    .unwrap_or_default()
                {
                    complete.copy_lanes(mask, &running);
                }
            }
            (*before, *summand, mask) = (factor, next, mask << 1);
            // Prefetches the next summand: a lane reads half a megabyte in random order.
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

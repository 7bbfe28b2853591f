//! Splits an amount over units by area (民法典 283), to the fen.
//!
//! No law says how to round. Each share is rounded down, and the fen left over go to the largest
//! remainders, so the shares add up to the amount and each is less than one fen from exact.

use super::order::compare;
use super::row::UnitAddress;
use crate::weight::exact_sum;

/// Returns each unit's share in fen, in input order. Ties between remainders go to the earlier
/// address. If the total area is zero, all shares are 0.
pub fn shares(amount: u64, units: &[(&UnitAddress, u64)]) -> Vec<u64> {
    let total = exact_sum(units.iter().map(|(_, area)| *area));
    let divide = |(address, area): &(_, u64)| {
        let product = u128::from(amount).saturating_mul(u128::from(*area));
        let quotient = u64::try_from(product.checked_div(total)?).ok()?;
        Some((quotient, product.checked_rem(total)?, *address))
    };
    let Some(mut shares) =
        units.iter().map(divide).collect::<Option<Vec<(u64, u128, &UnitAddress)>>>()
    else {
        return vec![0; units.len()];
    };

    let left = shares.iter().fold(amount, |left, (floor, ..)| left.saturating_sub(*floor));
    let mut ranked: Vec<_> = shares.iter_mut().collect();
    ranked.sort_by(|(_, first, one), (_, second, other)| {
        second.cmp(first).then_with(|| compare(one, other))
    });
    for (share, ..) in ranked.into_iter().take(usize::try_from(left).unwrap_or(usize::MAX)) {
        *share = share.saturating_add(1);
    }

    shares.into_iter().map(|(share, ..)| share).collect()
}

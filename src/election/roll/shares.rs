//! Splits an amount over units by area (民法典 283), to the fen.
//!
//! No law says how to round. Each share is rounded down, and the fen left over go to the largest remainders, so the shares add up
//! to the amount and each is less than one fen from exact.

use super::order::compare;
use super::publish::MaskedRoll;
use super::row::UnitAddress;

/// The share of each unit in fen, in the order given. Of equal remainders the earlier address gets the fen. Without any area all
/// shares are 0.
pub fn shares(amount: u64, units: &[(&UnitAddress, u64)]) -> Vec<u64> {
    let total = units.iter().map(|(_, area)| u128::from(*area)).fold(0, u128::saturating_add);
    let divide = |(address, area): &(_, u64)| {
        let product = u128::from(amount).saturating_mul(u128::from(*area));
        Some((u64::try_from(product.checked_div(total)?).ok()?, product.checked_rem(total)?, *address))
    };
    let Some(mut shares) = units.iter().map(divide).collect::<Option<Vec<(u64, u128, &UnitAddress)>>>() else {
        return vec![0; units.len()];
    };
    let left = shares.iter().fold(amount, |left, (floor, ..)| left.saturating_sub(*floor));
    let mut ranked: Vec<_> = shares.iter_mut().collect();
    ranked.sort_by(|(_, first, one), (_, second, other)| second.cmp(first).then_with(|| compare(one, other)));
    for (share, ..) in ranked.into_iter().take(usize::try_from(left).unwrap_or(usize::MAX)) {
        *share = share.saturating_add(1);
    }
    shares.into_iter().map(|(share, ..)| share).collect()
}

impl MaskedRoll {
    /// The [`shares`] of all units, voter by voter. Accounts of the fund are kept by unit, so one that gives no vote pays too.
    pub fn shares(&self, amount: u64) -> Vec<u64> {
        let units = self.voters.iter().flat_map(|voter| &voter.units);
        shares(amount, &units.map(|unit| (&unit.address, unit.area)).collect::<Vec<_>>())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Units with different addresses, whose areas are often equal.
    fn units() -> impl Strategy<Value = Vec<(UnitAddress, u64)>> {
        let address = |room: usize| UnitAddress { building: "1".into(), stair: String::new(), room: room.to_string() };
        let areas = proptest::collection::vec(prop_oneof![1..4_u64, 1..100_000_u64, 1..=u64::MAX], 1..40);
        areas.prop_map(move |areas| areas.into_iter().enumerate().map(|(room, area)| (address(room), area)).collect())
    }

    fn split(amount: u64, units: &[(UnitAddress, u64)]) -> Vec<u64> {
        shares(amount, &units.iter().map(|(address, area)| (address, *area)).collect::<Vec<_>>())
    }

    proptest! {
        #[test]
        fn shares_add_up_to_the_amount(amount: u64, units in units()) {
            prop_assert_eq!(split(amount, &units).into_iter().map(u128::from).sum::<u128>(), u128::from(amount));
        }

        #[test]
        fn each_share_is_within_one_fen(amount in 0..1_u64 << 53, units in units()) {
            let total: u128 = units.iter().map(|(_, area)| u128::from(*area)).sum();
            for (share, (_, area)) in split(amount, &units).into_iter().zip(&units) {
                prop_assert!((u128::from(share) * total).abs_diff(u128::from(amount) * u128::from(*area)) < total);
            }
        }

        #[test]
        fn the_order_of_units_changes_nothing(
            amount: u64,
            (units, shuffled) in units().prop_flat_map(|units| (Just(units.clone()), Just(units).prop_shuffle())),
        ) {
            let expected = split(amount, &units);
            for (share, unit) in split(amount, &shuffled).into_iter().zip(&shuffled) {
                prop_assert_eq!(share, expected[units.iter().position(|other| other == unit).unwrap()]);
            }
        }
    }
}

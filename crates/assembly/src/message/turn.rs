//! Rate limits for one-time codes. Carriers deliver one code a minute to a number, five an hour and
//! ten a day, and silently drop the rest. Codes are therefore queued per number, whoever requested
//! them.

use yepiao_election::time::{DAY_MS, HOUR_MS};

/// The carriers' limits, as a number of codes per window of milliseconds.
const LIMITS: [(usize, i64); 3] = [(1, 60_000), (5, HOUR_MS), (KEPT, DAY_MS)];
/// The number of past send times needed to schedule the next code.
pub const KEPT: usize = 10;
/// A safety margin for variation in delivery time, in milliseconds.
const MARGIN: i64 = 2_000;

/// The earliest time from `now` when a phone may be sent another code. `turns` lists past and
/// scheduled send times in ascending order.
pub fn next_turn(turns: &[i64], now: i64) -> i64 {
    let turns = || turns.iter().rev();
    let free = LIMITS.iter().filter_map(|(most, within)| {
        let nth = turns().nth(most.saturating_sub(1))?;
        Some(nth.saturating_add(*within).saturating_add(MARGIN))
    });
    free.fold(now, i64::max)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: i64 = 1_000;

    /// The send times for a number of codes requested at once.
    fn turns(codes: usize) -> Vec<i64> {
        let mut turns = Vec::new();
        for _ in 0..codes {
            turns.push(next_turn(&turns, 0));
        }
        turns
    }

    #[test]
    fn queued_codes_stay_within_carrier_rate_limits() {
        let turns = turns(25);
        assert_eq!((turns[0], turns[1]), (0, 62 * SECOND));
        for (most, within) in LIMITS {
            assert!(
                turns.windows(most + 1).all(|some| some[most] - some[0] > within),
                "{most}: {turns:?}"
            );
        }
        assert!(
            turns[4] < 5 * 62 * SECOND
                && turns[5] > HOUR_MS
                && turns[9] < 2 * HOUR_MS
                && turns[10] > DAY_MS,
            "{turns:?}"
        );
    }

    #[test]
    fn after_a_pause_a_code_goes_out_at_once() {
        assert_eq!(next_turn(&[], 7), 7);
        assert_eq!(next_turn(&[0], 62 * SECOND), 62 * SECOND);
        assert_eq!(next_turn(&turns(10), 26 * HOUR_MS), 26 * HOUR_MS);
        assert_eq!(next_turn(&[i64::MAX], 0), i64::MAX);
    }
}

//! Prints each figure as soon as it is known.

use std::time::Instant;

/// A bound on a ratio, in hundredths.
#[derive(Clone, Copy)]
pub(super) enum Target {
    AtLeast(u128),
    AtMost(u128),
}

pub(super) struct Report {
    engine: &'static str,
    begun: Instant,
    pub(super) missed: usize,
}

impl Report {
    pub(super) fn new(engine: &'static str) -> Self {
        Self { engine, begun: Instant::now(), missed: 0 }
    }

    pub(super) fn note(&self, text: &str) {
        self.print("", text);
    }

    /// Prints the ratio of `many` to `few`, with its target and the underlying figures.
    pub(super) fn ratio(&mut self, what: &str, many: u128, few: u128, aim: Target, figures: &str) {
        let (is_met, aim) = match aim {
            Target::AtLeast(bound) => {
                (100 * many >= bound * few, format!("at least {}", hundredths(bound)))
            }
            Target::AtMost(bound) => {
                (100 * many <= bound * few, format!("at most {}", hundredths(bound)))
            }
        };
        self.judge(
            is_met,
            &format!("{what}: {} (aim: {aim}); {figures}", hundredths(100 * many / few.max(1))),
        );
    }

    /// Prints memory use against its limit, both in MiB.
    pub(super) fn memory(&mut self, used: u64, limit: u64) {
        self.judge(
            used <= limit,
            &format!(
                "memory of an instance through all of this: {used} MiB (aim: at most {limit} MiB)"
            ),
        );
    }

    fn judge(&mut self, is_met: bool, text: &str) {
        self.missed += usize::from(!is_met);
        self.print(if is_met { "met" } else { "MISSED" }, text);
    }

    fn print(&self, verdict: &str, text: &str) {
        println!("{} {:4} s {verdict:6} {text}", self.engine, self.begun.elapsed().as_secs());
    }
}

pub(super) fn hundredths(number: u128) -> String {
    format!("{}.{:02}", number / 100, number % 100)
}

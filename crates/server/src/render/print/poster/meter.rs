//! A bar that compares a share with its threshold.

use maud::{Html, html};
use yepiao_election::area_bounds::AreaRange;
use yepiao_election::outcome::Majority;
use yepiao_flows::voting::convening::polls::signed_result::ItemTotals;

use super::to_basis_points;

const WHOLE: u128 = 10_000;
const TWO_THIRDS: u128 = 6_667;

/// A share that lies between `least` and `most`. All fields are in hundredths of a percent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Meter {
    pub(super) least: u128,
    pub(super) most: u128,
    pub(super) threshold: u128,
}

impl Meter {
    pub(super) fn for_turnout(part: u64, total: u64) -> Self {
        let share = to_basis_points(part, total).unwrap_or(0);
        Self { least: share, most: share, threshold: TWO_THIRDS }
    }

    /// The head count of the option at `position`. `None` if nobody took part.
    pub(super) fn for_people(item: &ItemTotals, position: usize) -> Option<Self> {
        let people = item.options.get(position)?.votes.both.people;
        let share = to_basis_points(people, item.readings.by_rule.took_part.people)?;
        Some(Self { least: share, most: share, threshold: find_threshold(item) })
    }

    /// The range that the option's head count implies, narrowed by the verdict on its area.
    pub(super) fn for_area(item: &ItemTotals, position: usize) -> Option<Self> {
        let range = item.options.get(position)?.votes.both.area_range?;
        let threshold = find_threshold(item);

        // If blank ballots are left out, the item's turnout is a range too.
        let took_part = item.readings.by_rule.took_part;
        let exact = took_part.area.map(|area| AreaRange { least: area, most: area });
        let took_part = exact.or(took_part.area_range)?;
        let least = to_basis_points(range.least, took_part.most)?;
        let most = to_basis_points(range.most, took_part.least)?.min(WHOLE);

        Some(match item.has_area_majority(position) {
            Some(true) => Self { least: least.max(threshold), most, threshold },
            Some(false) => Self { least, most: most.min(threshold), threshold },
            None => Self { least, most, threshold },
        })
    }

    /// Renders an SVG, because printers omit CSS backgrounds.
    pub(super) fn render(self) -> Html {
        html! {
            svg.meter viewBox="0 0 10000 100" preserveAspectRatio="none" aria-hidden="true" {
                rect y="20" width=(WHOLE) height="60" fill="#ddd" {}
                @if self.most > self.least {
                    rect y="20" width=(self.most) height="60" fill="#9cc4c0" {}
                }
                rect y="20" width=(self.least) height="60" fill="#4d918b" {}
                rect x=(self.threshold.saturating_sub(25)) width="50" height="100" {}
            }
        }
    }
}

fn find_threshold(item: &ItemTotals) -> u128 {
    match item.required_majority() {
        Majority::Ordinary => 5_000,
        Majority::Special => 7_500,
    }
}

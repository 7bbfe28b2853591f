//! Compares a teller's count with the recorded numbers of papers and with another teller's count.
//!
//! Tellers enter only totals, because a list of individual ballots with their areas would reveal
//! the choices of everyone whose area is unique.

use serde::{Deserialize, Serialize};

use super::sheet::{QuestionTotals, Serials};
use crate::weight::Weight;

/// A hand count of the physical ballots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pile {
    /// Ballots that were printed but not issued (未用).
    pub unused: u64,
    /// 有效: envelopes that were opened.
    pub valid: u64,
    /// Void ballots (作废).
    pub void: u64,
    /// 重复: envelopes that stay sealed.
    pub duplicate: u64,
}

impl Pile {
    /// Returns the categories whose counts differ from the recorded ones.
    pub fn unbalanced(&self, recorded: &Serials) -> Vec<&'static str> {
        let pairs = [
            ("unused", self.unused, recorded.unused),
            ("valid", self.valid, recorded.valid),
            ("void", self.void, recorded.void),
            ("duplicate", self.duplicate, recorded.duplicate),
        ];
        let differing = pairs.into_iter().filter(|(_, counted, recorded)| counted != recorded);
        differing.map(|(name, ..)| name).collect()
    }
}

/// Lists where two tellers' totals differ, as JSON pointers (RFC 6901) such as `/0/options/2/area`.
///
/// The values are left out so that the tellers recount instead of copying each other. Both lists
/// must have the same shape ([`super::check::counted`]).
pub fn differences(first: &[QuestionTotals], second: &[QuestionTotals]) -> Vec<String> {
    let mut paths = Vec::new();
    for (at, (first, second)) in first.iter().zip(second).enumerate() {
        for (option, (first, second)) in first.options.iter().zip(&second.options).enumerate() {
            push_differences(&mut paths, &format!("/{at}/options/{option}"), *first, *second);
        }
        push_differences(&mut paths, &format!("/{at}/valid"), first.valid, second.valid);
        push_differences(&mut paths, &format!("/{at}/blank"), first.blank, second.blank);
        push_differences(&mut paths, &format!("/{at}/invalid"), first.invalid, second.invalid);
    }
    paths
}

fn push_differences(paths: &mut Vec<String>, place: &str, first: Weight, second: Weight) {
    if first.people != second.people {
        paths.push(format!("{place}/people"));
    }
    if first.area != second.area {
        paths.push(format!("{place}/area"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counted(options: [(u64, u64); 2], invalid: Weight) -> QuestionTotals {
        let weight = |(people, area)| Weight { people, area };
        QuestionTotals {
            options: options.map(weight).to_vec(),
            valid: weight((3, 300)),
            blank: Weight::ZERO,
            invalid,
        }
    }

    #[test]
    fn differences_report_paths_without_revealing_counts() {
        let first = [
            counted([(2, 200), (1, 100)], Weight::ZERO),
            counted([(3, 300), (0, 0)], Weight { people: 1, area: 80 }),
        ];
        let second = [
            counted([(2, 201), (1, 100)], Weight::ZERO),
            counted([(3, 300), (0, 0)], Weight { people: 2, area: 90 }),
        ];
        assert_eq!(differences(&first, &first), Vec::<String>::new());
        assert_eq!(
            differences(&first, &second),
            ["/0/options/0/area", "/1/invalid/people", "/1/invalid/area"]
        );
    }

    #[test]
    fn paper_count_is_checked_against_the_records() {
        let recorded = Serials {
            printed: 9,
            issued: 6,
            unused: 3,
            returned: 5,
            outstanding: 1,
            valid: 3,
            void: 1,
            duplicate: 1,
        };
        let pile = Pile { unused: 3, valid: 3, void: 1, duplicate: 1 };
        assert!(pile.unbalanced(&recorded).is_empty());
        assert_eq!(
            Pile { unused: 2, duplicate: 0, ..pile }.unbalanced(&recorded),
            ["unused", "duplicate"]
        );
    }
}

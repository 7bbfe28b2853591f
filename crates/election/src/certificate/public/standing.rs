//! Says what a public item's result amounts to, as [`ItemStanding::of`] and
//! [`crate::certificate::DecisionItem::in_force`] do for an exact one.

use super::content::PublicItem;
use crate::certificate::{Candidate, ItemStanding, Verdict};
use crate::outcome::CommitteeVerdict;

impl<'a> ItemStanding<'a> {
    /// Applies any annulment to a public item.
    pub fn of_public(item: &'a PublicItem, is_annulled: bool) -> Self {
        let (status, leaders): (Verdict, &[Candidate]) = match item {
            PublicItem::Committee(item) => (item.readings.by_rule.verdict.into(), &item.elected),
            PublicItem::Choice(item) => {
                (item.readings.by_rule.verdict.into(), item.winner.as_slice())
            }
            PublicItem::Matter(item) => (item.readings.by_rule.verdict.into(), &[]),
        };
        Self::new(status, leaders, is_annulled)
    }
}

impl PublicItem {
    /// Returns the item without any outcome that has no effect.
    #[must_use]
    pub fn in_force(mut self, is_annulled: bool) -> Self {
        match &mut self {
            Self::Committee(item) if is_annulled => {
                item.sentences.clear();
                item.elected.clear();
                item.alternates.clear();
                for reading in [&mut item.readings.by_rule, &mut item.readings.otherwise] {
                    reading.elected.clear();
                    reading.alternates.clear();
                }
            }
            Self::Committee(item)
                if item.readings.by_rule.verdict == CommitteeVerdict::TooFewElected =>
            {
                item.elected.clear();
            }
            Self::Choice(item) if is_annulled => {
                item.sentences.clear();
                item.winner = None;
                item.run_off.clear();
                for reading in [&mut item.readings.by_rule, &mut item.readings.otherwise] {
                    reading.winner = None;
                    reading.run_off.clear();
                }
            }
            Self::Matter(item) if is_annulled => item.sentences.clear(),
            Self::Committee(_) | Self::Choice(_) | Self::Matter(_) => {}
        }
        self
    }
}

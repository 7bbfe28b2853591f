//! Says what an item's signed result amounts to. The certificate's `elected` lists everybody who had
//! enough votes, even if the item was annulled or no committee was formed.

use serde::{Deserialize, Serialize};

use super::{Candidate, DecisionItem};
use crate::outcome::{CommitteeVerdict, MatterVerdict};

/// The verdict on a matter, a choice or an election. An annulment overrides the figures.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Annulled,
    TooFewTookPart,
    Carried,
    Rejected,
    NoDecision,
    TooFewElected,
    Tied,
    SeatsEmpty,
    Complete,
}

impl From<MatterVerdict> for Verdict {
    fn from(verdict: MatterVerdict) -> Self {
        match verdict {
            MatterVerdict::TooFewTookPart => Self::TooFewTookPart,
            MatterVerdict::Carried => Self::Carried,
            MatterVerdict::Rejected => Self::Rejected,
            MatterVerdict::NoDecision => Self::NoDecision,
        }
    }
}

impl From<CommitteeVerdict> for Verdict {
    fn from(verdict: CommitteeVerdict) -> Self {
        match verdict {
            CommitteeVerdict::TooFewTookPart => Self::TooFewTookPart,
            CommitteeVerdict::TooFewElected => Self::TooFewElected,
            CommitteeVerdict::Tied => Self::Tied,
            CommitteeVerdict::SeatsEmpty => Self::SeatsEmpty,
            CommitteeVerdict::Complete => Self::Complete,
        }
    }
}

/// What an item has decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct ItemStanding<'a> {
    /// The verdict or annulment.
    pub status: Verdict,
    /// The candidates who take a seat, by rank, or the chosen option.
    pub winners: &'a [Candidate],
}

impl<'a> ItemStanding<'a> {
    /// Applies any annulment to a signed item.
    pub fn of(item: &'a DecisionItem, is_annulled: bool) -> Self {
        let (status, leaders): (Verdict, &[Candidate]) = match item {
            DecisionItem::Committee(result) => {
                (result.readings.by_rule.verdict.into(), &result.elected)
            }
            DecisionItem::Choice(result) => {
                (result.readings.by_rule.verdict.into(), result.winner.as_slice())
            }
            DecisionItem::Matter(result) => (result.readings.by_rule.verdict.into(), &[]),
        };
        Self::new(status, leaders, is_annulled)
    }

    pub(super) fn new(verdict: Verdict, leaders: &'a [Candidate], is_annulled: bool) -> Self {
        let status = if is_annulled { Verdict::Annulled } else { verdict };
        let has_effect = !matches!(status, Verdict::Annulled | Verdict::TooFewElected);
        let winners = if has_effect { leaders } else { &[] };
        Self { status, winners }
    }
}

impl DecisionItem {
    /// Returns the item as reports show it, without any outcome that has no effect. An annulled item
    /// keeps only its figures and how they compare with the majorities.
    #[must_use]
    pub fn in_force(mut self, is_annulled: bool) -> Self {
        if is_annulled {
            self.sentences_mut().clear();
        }

        match &mut self {
            Self::Committee(result) if is_annulled => {
                result.elected.clear();
                result.alternates.clear();
                for reading in [&mut result.readings.by_rule, &mut result.readings.otherwise] {
                    reading.elected.clear();
                    reading.alternates.clear();
                }
            }
            Self::Committee(result)
                if result.readings.by_rule.verdict == CommitteeVerdict::TooFewElected =>
            {
                result.elected.clear();
            }
            Self::Choice(result) if is_annulled => {
                result.winner = None;
                result.run_off.clear();
                for reading in [&mut result.readings.by_rule, &mut result.readings.otherwise] {
                    reading.winner = None;
                    reading.run_off.clear();
                }
            }
            Self::Committee(_) | Self::Choice(_) | Self::Matter(_) => {}
        }
        self
    }
}

//! Adds up the ballots that the facts put in doubt.

use std::collections::BTreeMap;

use super::{Addendum, Doubt, Facts, IncidentKind};
use crate::outcome::Disputed;
use crate::weight::Weight;

/// The doubtful ballots, grouped by what it would take to put them right.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Sums {
    /// Voters whose ballot might have to be added.
    pub(super) uncounted: Weight,
    /// Voters whose ballot might have to be removed, or replaced by a different one.
    pub(super) counted: Weight,
}

impl Sums {
    /// The ballots that can hold up a result.
    pub(super) fn blocking(facts: &Facts, entitled: Weight) -> Self {
        let mut sums = Self::of_doubts(facts, Doubt::is_blocking);
        sums.add_lost_entries(facts, entitled);
        if let Some(excluded) = Self::of_excluded_boxes(facts) {
            // An upheld objection moves a voter from `rejected` to a doubt that is added above.
            sums.add_uncounted(excluded.uncounted.at_most(facts.weight_of(Doubt::Rejected)));
            sums.add_counted(excluded.counted);
        }
        sums
    }

    pub(super) fn all(facts: &Facts, entitled: Weight) -> Self {
        let mut sums = Self::of_doubts(facts, |doubt| doubt != Doubt::Unreturned);
        sums.add_uncounted(weigh_missing_envelopes(facts));
        sums.add_lost_entries(facts, entitled);

        for difference in sum_box_corrections(facts) {
            let weight = estimate(difference.unsigned_abs(), entitled);
            if difference < 0 {
                sums.add_uncounted(weight);
            } else {
                sums.add_counted(weight);
            }
        }
        sums.add_counted(weigh_counted_from_late_boxes(facts, entitled));

        for addendum in &facts.addenda {
            match addendum {
                Addendum::LinkedAccounts { weight, .. }
                | Addendum::ReplacementCounted { weight, .. }
                | Addendum::ObjectionsUpheld { weight, .. }
                | Addendum::OriginalCounted { weight, .. } => sums.add_counted(*weight),
                Addendum::EntriesLost { .. }
                | Addendum::BoxAccepted { .. }
                | Addendum::BoxesExcluded { .. }
                | Addendum::StaffNamesake { .. }
                | Addendum::RejectedAlone { .. }
                | Addendum::BoxesUnsafe { .. }
                | Addendum::NoticeUnproven { .. }
                | Addendum::OwnersOmitted { .. }
                | Addendum::SheetMisdated { .. }
                | Addendum::TicksUnmatched { .. }
                | Addendum::SignedBallots
                | Addendum::Unknown => {}
            }
        }
        sums
    }

    pub(super) fn of_excluded_boxes(facts: &Facts) -> Option<Self> {
        facts.addenda.iter().find_map(|addendum| match *addendum {
            Addendum::BoxesExcluded { uncounted, counted } => Some(Self { uncounted, counted }),
            _ => None,
        })
    }

    fn of_doubts(facts: &Facts, is_included: impl Fn(Doubt) -> bool) -> Self {
        let mut sums = Self::default();
        for (doubt, weight) in facts.doubts.iter().filter(|(doubt, _)| is_included(**doubt)) {
            match doubt {
                Doubt::Replaced => {}
                Doubt::Reverted | Doubt::Challenged | Doubt::Doubled | Doubt::Unrecorded => {
                    sums.add_counted(*weight);
                }
                Doubt::Voided
                | Doubt::Lost
                | Doubt::Excluded
                | Doubt::Rejected
                | Doubt::Unreturned => sums.add_uncounted(*weight),
            }
        }
        sums
    }

    /// A changed vote moves a result further than a missing one, so this assumes as many changes as
    /// possible. Missing votes with a receipt are already weighed as `lost`.
    fn add_lost_entries(&mut self, facts: &Facts, entitled: Weight) {
        let mut most_votes = 0;
        let mut most_changes = 0;
        for addendum in &facts.addenda {
            let Addendum::EntriesLost { votes, changes, .. } = *addendum else { continue };
            most_votes = votes.max(most_votes);
            most_changes = changes.max(most_changes);
        }

        let unknown = u64::from(most_votes).saturating_sub(facts.weight_of(Doubt::Lost).people);
        let changed = unknown.min(u64::from(most_changes));
        self.add_counted(estimate(changed, entitled));
        self.add_uncounted(estimate(unknown.saturating_sub(changed), entitled));
    }

    fn add_counted(&mut self, weight: Weight) {
        self.counted = self.counted.saturating_plus(weight);
    }

    fn add_uncounted(&mut self, weight: Weight) {
        self.uncounted = self.uncounted.saturating_plus(weight);
    }

    pub(super) fn to_disputed(self, non_voters: Weight) -> Disputed {
        Disputed {
            removed: self.counted,
            added: self.uncounted.at_most(non_voters).saturating_plus(self.counted),
        }
    }
}

/// Not voting is no doubt, unless envelopes could have vanished from a box.
fn weigh_missing_envelopes(facts: &Facts) -> Weight {
    for addendum in &facts.addenda {
        if let Addendum::BoxesUnsafe { unreturned } = addendum {
            return *unreturned;
        }
    }
    if facts.are_boxes_unsafe() { facts.weight_of(Doubt::Unreturned) } else { Weight::ZERO }
}

/// Returns the net change for each box, so that a correction that was taken back weighs nothing.
fn sum_box_corrections(facts: &Facts) -> impl Iterator<Item = i64> {
    let mut differences: BTreeMap<_, i64> = BTreeMap::new();
    for incident in &facts.incidents {
        let change = match incident.kind {
            IncidentKind::BoxRaised => i64::from(incident.count),
            IncidentKind::BoxLowered => i64::from(incident.count).saturating_neg(),
            _ => continue,
        };
        let difference = differences.entry(&incident.ballot_box).or_default();
        *difference = difference.saturating_add(change);
    }
    differences.into_values()
}

fn weigh_counted_from_late_boxes(facts: &Facts, entitled: Weight) -> Weight {
    if let Some(excluded) = Sums::of_excluded_boxes(facts) {
        return excluded.counted;
    }

    // Records of 0.6.0 state only the numbers of envelopes.
    let rejected = facts.count(IncidentKind::EnvelopeLate);
    estimate(facts.count(IncidentKind::BoxSealedLate).saturating_sub(rejected), entitled)
}

/// Gives the average area to ballots whose voters nobody can name, up to the whole roll.
fn estimate(people: u64, entitled: Weight) -> Weight {
    let average = entitled.area.div_ceil(entitled.people.max(1));
    Weight { people, area: average.saturating_mul(people) }.at_most(entitled)
}

//! Says how the facts can change after the count. The trustees do not sign later statements, so
//! verifiers accept only the changes that honest events can cause.

use super::{Addendum, Doubt, Facts, Period};
use crate::weight::{Weight, exact_sum};

/// A later objection or receipt can only move a voter towards the start of one of these lists.
const ESCALATIONS: [[Doubt; 4]; 2] = [
    [Doubt::Lost, Doubt::Excluded, Doubt::Rejected, Doubt::Unreturned],
    [Doubt::Challenged, Doubt::Doubled, Doubt::Unrecorded, Doubt::Replaced],
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Timing {
    /// It is stated with the tally sheet or never.
    AtCount,
    /// It was true at the count, but an older release may not have stated it.
    Belated,
    /// It can arise after the count.
    Ongoing,
}

impl Addendum {
    const fn timing(&self) -> Timing {
        match self {
            Self::LinkedAccounts { .. }
            | Self::ReplacementCounted { .. }
            | Self::OriginalCounted { .. }
            | Self::BoxAccepted { .. }
            | Self::BoxesExcluded { .. }
            | Self::BoxesUnsafe { .. }
            | Self::TicksUnmatched { .. }
            | Self::SignedBallots
            | Self::StaffNamesake { .. } => Timing::AtCount,
            Self::NoticeUnproven { .. } | Self::SheetMisdated { .. } => Timing::Belated,
            Self::RejectedAlone { .. }
            | Self::ObjectionsUpheld { .. }
            | Self::EntriesLost { .. }
            | Self::OwnersOmitted { .. }
            | Self::Unknown => Timing::Ongoing,
        }
    }

    /// Returns the part that no later event removes.
    fn to_lasting(&self) -> Option<Self> {
        match *self {
            // A mistaken import can be undone, and a colleague can review a rejection.
            Self::OwnersOmitted { upheld: Weight::ZERO, .. }
            | Self::RejectedAlone { .. }
            | Self::ObjectionsUpheld { .. } => None,
            Self::OwnersOmitted { upheld, .. } => {
                Some(Self::OwnersOmitted { omitted: upheld, upheld })
            }
            _ => Some(self.clone()),
        }
    }
}

impl Facts {
    /// Whether any of these facts is of a kind that can arise after the count.
    pub fn may_postdate_count(&self) -> bool {
        self.miscount
            || self.stands.is_some()
            || self.corrections > 0
            || ESCALATIONS
                .iter()
                .flatten()
                .any(|doubt| doubt.is_blocking() && self.doubts.contains_key(doubt))
            || self.addenda.iter().any(|one| one.timing() == Timing::Ongoing)
            || self.periods.iter().any(|short| short.period == Period::ResultComment)
    }

    /// Undoes every change since the `earlier` statement that no honest event explains. `ruled`
    /// holds the facts of the last ruling, if there has been one since.
    pub(crate) fn carry_over(&mut self, earlier: &Self, ruled: Option<&Self>) {
        let latest = ruled.unwrap_or(earlier);
        self.miscount |= latest.miscount;
        self.keep_doubts(earlier);
        self.keep_doubts(latest);
        self.keep_warnings(earlier);

        // Even an addition could clear a doubt, such as a box correction that cancels out another.
        self.incidents.clone_from(&earlier.incidents);
        self.addenda.retain(|one| one.timing() != Timing::AtCount || earlier.addenda.contains(one));

        let addenda = earlier.addenda.iter().filter_map(Addendum::to_lasting).collect();
        self.include(&Self { addenda, ..Self::default() });

        // A miscount replaces the figure in its answer, and a recount then settles it.
        if !self.miscount && ruled.is_none() {
            self.keep_disputed_figure(earlier);
        }
    }

    fn keep_doubts(&mut self, earlier: &Self) {
        for doubts in ESCALATIONS {
            let mut moved = Weight::ZERO;
            for doubt in doubts {
                let stated = moved.saturating_plus(self.weight_of(doubt));
                self.add(doubt, earlier.weight_of(doubt).less(stated));
                moved = stated.less(earlier.weight_of(doubt));
            }
        }
    }

    /// A figure shrinks only when its owners are named, or turn out to have been omitted.
    fn keep_disputed_figure(&mut self, earlier: &Self) {
        let (count, weight) = self.find_disputed_figure();
        let (earlier_count, earlier_weight) = earlier.find_disputed_figure();
        let missing = earlier_weight.less(weight);

        let named = self.doubts.iter().filter(|(doubt, _)| doubt.is_blocking());
        let people = named.map(|(_, weight)| weight.people);
        let identified = exact_sum(people.chain([self.weigh_omitted().upheld.people]));
        if missing == Weight::ZERO || identified >= u128::from(missing.people.max(1)) {
            return;
        }

        self.addenda.retain(|one| !matches!(one, Addendum::ObjectionsUpheld { .. }));
        self.addenda.push(Addendum::ObjectionsUpheld {
            count: count.max(earlier_count),
            weight: weight.at_least(earlier_weight),
        });
    }

    fn find_disputed_figure(&self) -> (u32, Weight) {
        let figure = self.addenda.iter().find_map(|one| match *one {
            Addendum::ObjectionsUpheld { count, weight } => Some((count, weight)),
            _ => None,
        });
        figure.unwrap_or_default()
    }
}

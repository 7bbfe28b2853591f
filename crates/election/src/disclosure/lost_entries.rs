//! Works out how many of the entries that a restore lost could have affected the count.

use super::Addendum;
use crate::log::loss::Loss;
use crate::log::stage::Standing;
use crate::rules::{Conflict, Revote};

/// What a log shows about its lost entries.
pub struct LostEntries {
    /// The losses that happened before the tally sheet.
    pub losses: Vec<Loss>,
    /// The index of the `close` entry.
    pub close: Option<u64>,
    pub revote: Revote,
    pub conflict: Conflict,
    /// The surviving ballots of each voter.
    pub voters: Vec<Standing>,
    /// The index on each receipt for a lost ballot, with its voter's surviving ballots.
    pub receipts: Vec<(u64, Standing)>,
}

impl LostEntries {
    /// Adds up the entries in these losses, up to the `u32::MAX` that an addendum can state.
    pub fn count(losses: &[Loss]) -> u32 {
        let sizes = losses.iter().map(|loss| loss.size.saturating_sub(loss.kept));
        to_count(sizes.fold(0, u64::saturating_add))
    }

    /// Returns `None` if nothing was lost.
    pub fn to_addendum(&self) -> Option<Addendum> {
        let mut before_close = self.losses.clone();
        before_close.retain(|loss| self.close.is_none_or(|close| loss.kept <= close));

        let recast = self.receipts.iter().filter(|(index, voter)| {
            let loss = before_close.iter().rfind(|loss| (loss.kept..loss.size).contains(index));
            loss.is_some_and(|loss| voter.paper.or(voter.last) >= Some(loss.kept))
        });
        let votes = Self::count(&before_close).saturating_sub(to_count(recast.count()));

        let kept = before_close.iter().map(|loss| loss.kept).max().unwrap_or(0);
        let replaceable = self.voters.iter().filter(|voter| self.could_replace(voter, kept));
        let changes = votes.min(to_count(replaceable.count()));

        let count = Self::count(&self.losses);
        (count > 0).then_some(Addendum::EntriesLost { count, votes, changes })
    }

    /// Whether the voter's counted ballot is among the first `kept` entries, and the rules allowed
    /// a later one to replace it.
    fn could_replace(&self, voter: &Standing, kept: u64) -> bool {
        let may_vote_again = match self.revote {
            Revote::No => false,
            Revote::Once => voter.ballots < 2,
            Revote::UntilClose => true,
        };
        let is_older = voter.paper.is_none() && voter.last.is_some_and(|index| index < kept);
        is_older && (may_vote_again || self.conflict == Conflict::Paper)
    }
}

fn to_count(number: impl TryInto<u32>) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}

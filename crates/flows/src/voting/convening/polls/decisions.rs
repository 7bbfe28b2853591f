//! Reads the decisions of a counted poll. Its phase alone does not show them, because a poll that
//! misses the quorum also becomes final.

use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_store::governance::duty;

use crate::voting::convening::polls::signed_result::{ItemTotals, SignedResult, Verdict};
use crate::voting::convening::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ItemDecision {
    /// Turnout was too low, no option reached the required majority, or the item was annulled.
    Undecided,
    Rejected,
    /// The proposal passed, a committee was elected, or the option at this position won.
    Carried(Option<usize>),
}

impl Poll {
    /// Whether the poll has been counted, but its result is not final yet.
    pub(crate) const fn has_provisional_result(&self) -> bool {
        matches!(self.phase(), Phase::Counted | Phase::Published)
    }

    /// Whether a ruling has annulled the item at this position.
    pub fn is_annulled(&self, item: usize) -> bool {
        self.annulled.contains(&item)
    }

    /// Lists the positions of all items, or of none before the count.
    pub(crate) fn list_counted_items(&self) -> impl Iterator<Item = usize> {
        0..self.decisions.len()
    }

    /// Lists the positions of the items that have been counted and not annulled.
    pub(crate) fn list_items_in_force(&self) -> Vec<usize> {
        self.list_counted_items().filter(|item| !self.is_annulled(*item)).collect()
    }

    /// Whether the owners voted on this subject and passed none of its proposals.
    pub(crate) fn has_failed_to_pass(&self, subject: Subject) -> bool {
        self.list_decisions_on(subject).next().is_some() && !self.has_passed(subject)
    }

    /// Whether the owners passed a proposal on this subject.
    pub(crate) fn has_passed(&self, subject: Subject) -> bool {
        self.list_decisions_on(subject).any(|decision| matches!(decision, ItemDecision::Carried(_)))
    }

    fn list_decisions_on(&self, subject: Subject) -> impl Iterator<Item = ItemDecision> {
        let counted = self.items.iter().zip(&self.decisions);
        counted.filter(move |(item, _)| item.subject() == subject).map(|(_, decision)| *decision)
    }

    /// Whether the result is partial, because the notices sent owners to the official platform and
    /// Yepiao counts only its own paper ballots.
    pub fn omits_platform_votes(&self) -> bool {
        !self.rules.rules().takes_electronic_votes() && !self.is_paper_only()
    }

    /// Lists the items that are still undecided after the count.
    pub(crate) fn list_undecided(&self) -> impl Iterator<Item = &AgendaItem> {
        self.items
            .iter()
            .zip(&self.decisions)
            .filter(|(_, decision)| **decision == ItemDecision::Undecided)
            .map(|(item, _)| item)
    }

    /// Whether the poll has been counted and every item is undecided. A partial result cannot show
    /// that, unless it was annulled.
    pub fn has_decided_nothing(&self) -> bool {
        let is_unknown = self.omits_platform_votes() && !self.list_items_in_force().is_empty();
        !self.decisions.is_empty()
            && !is_unknown
            && self.decisions.iter().all(|decision| *decision == ItemDecision::Undecided)
    }

    /// Whether the election has been counted and at least one seat was filled.
    pub fn has_elected_members(&self) -> bool {
        !self.decisions.is_empty() && self.election().is_some() && !self.has_elected_nobody()
    }

    /// Whether the election has been counted and no seat was filled.
    pub(crate) fn has_elected_nobody(&self) -> bool {
        self.list_undecided().any(|item| matches!(item, AgendaItem::Committee(_)))
    }
}

/// Loads the decisions of all counted polls in a single query.
pub(crate) fn load_decisions(ctx: &mut Context<'_>, polls: &mut [Poll]) -> Result<()> {
    let is_counted = |poll: &&Poll| (Phase::Counted..=Phase::Filed).contains(&poll.phase());
    let ids: Vec<&PollId> = polls.iter().filter(is_counted).map(|poll| &poll.row.id).collect();
    if ids.is_empty() {
        return Ok(());
    }

    for (id, _, certificate) in duty::list_certificates(ctx.conn, &ids)? {
        if let Some(poll) = polls.iter_mut().find(|poll| poll.row.id == id) {
            let result = SignedResult::parse(&certificate)?;
            poll.decisions = list_decisions(&result);
            poll.annulled = result.annulled;
        }
    }
    Ok(())
}

/// Reads the decisions from a certificate. The signature is not verified, because that would take
/// extra queries for each poll. This is used only for tasks, labels and suggestions. Result figures
/// and committee members always come from a verified certificate.
pub(crate) fn list_decisions(result: &SignedResult) -> Vec<ItemDecision> {
    let to_decision = |item: &ItemTotals| match item.readings.by_rule.verdict {
        Verdict::Carried | Verdict::Complete | Verdict::SeatsEmpty | Verdict::Tied => {
            ItemDecision::Carried(item.readings.by_rule.winner)
        }
        Verdict::Rejected => ItemDecision::Rejected,
        Verdict::TooFewTookPart
        | Verdict::NoDecision
        | Verdict::TooFewElected
        | Verdict::Annulled => ItemDecision::Undecided,
    };
    result.items.iter().map(to_decision).collect()
}

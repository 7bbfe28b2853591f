//! Finds the doubts that keep a result from becoming final, and the rulings that settle them.

use yepiao_election::disclosure::{Doubt, Facts, Stands};
use yepiao_election::record::Edition;

use crate::voting::balloting::findings::{self, Upheld};
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::{Ruling, RulingKind, list};
use crate::voting::results::{counting, disclosure};

text_enum! {
    /// What a result is waiting for.
    pub enum Awaited { Ruling, Recount }
}

impl Awaited {
    pub(crate) const fn to_refusal(self) -> Refusal {
        match self {
            Self::Ruling => Refusal::RulingNeeded,
            Self::Recount => Refusal::RecountRunning,
        }
    }
}

/// A poll's rulings, and the doubts that they have not settled.
#[derive(Default)]
pub(super) struct Dispute {
    pub(super) rulings: Vec<Ruling>,
    pub(super) facts: Facts,
    upheld: Vec<Upheld>,
    pub(super) has_miscount: bool,
    /// The items that voided or disputed ballots, an excluded box or omitted owners could change.
    pub(super) doubtful_items: Vec<usize>,
    /// If a miscount is admitted, the items that could change if no paper ballot can be trusted.
    pub(super) miscounted_items: Vec<usize>,
}

impl Dispute {
    pub(super) fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let mut dispute = Self { rulings: list(ctx, poll)?, ..Self::default() };
        if !poll.has_provisional_result() {
            return Ok(dispute);
        }

        dispute.facts = disclosure::load_facts(ctx, poll)?;
        let facts = &dispute.facts;
        let has_no_doubts = facts.doubts.is_empty() && facts.addenda.is_empty() && !facts.miscount;
        if has_no_doubts || facts.stands.is_some() || poll.list_items_in_force().is_empty() {
            return Ok(dispute);
        }

        dispute.upheld = findings::list_upheld(ctx, poll)?;
        dispute.doubtful_items = list_contested(ctx, poll, facts.clone())?;
        if facts.miscount {
            let papers = counting::certified_result(ctx, &poll.row.id)?.result.participation.paper;
            let mut with_papers = facts.clone();
            with_papers.add(Doubt::Challenged, papers);
            dispute.miscounted_items = list_contested(ctx, poll, with_papers)?;
            dispute.has_miscount = true;
        }
        Ok(dispute)
    }

    /// Whether a proposal would let the result stand against doubts that its author never saw.
    pub(super) fn has_outgrown(&self, ruling: &Ruling) -> bool {
        ruling.proposal.kind == RulingKind::Stands
            && !covers_doubts(ruling, &self.facts, &self.upheld)
    }

    pub(super) fn awaited(&self) -> Option<Awaited> {
        if self.rulings.iter().any(Ruling::is_running_recount) {
            return Some(Awaited::Recount);
        }
        (self.has_miscount || !self.doubtful_items.is_empty()).then_some(Awaited::Ruling)
    }
}

fn list_contested(ctx: &mut Context<'_>, poll: &Poll, facts: Facts) -> Result<Vec<usize>> {
    let items = disclosure::assess(ctx, poll, facts, Edition::Full)?.items;
    let mut positions = poll.list_items_in_force();
    positions.retain(|position| items.get(*position).is_some_and(|item| item.contested));
    Ok(positions)
}

/// Returns what has to happen before the result can become final, apart from the objection period.
pub fn find_awaited(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Awaited>> {
    if !poll.has_provisional_result() {
        return Ok(None);
    }
    Ok(Dispute::load(ctx, poll)?.awaited())
}

/// Refuses while the result is waiting for a ruling or a recount.
pub(crate) fn check_settled(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    find_awaited(ctx, poll)?.map_or(Ok(()), |awaited| Err(awaited.to_refusal().into()))
}

/// Whether a ruling has dealt with this objection.
pub(crate) fn has_settled(ctx: &mut Context<'_>, poll: &Poll, objection: i64) -> Result<bool> {
    Ok(list(ctx, poll)?.iter().any(|ruling| ruling.settles(objection)))
}

/// Completes the facts with what the rulings say. Their doubts must already be filled in.
pub(crate) fn apply_to_facts(facts: Facts, rulings: &[Ruling], upheld: &[Upheld]) -> Result<Facts> {
    let recount = rulings.iter().find(|ruling| ruling.is_finished_recount());
    let miscount = match recount {
        Some(recount) => !covers_miscounts(recount, upheld),
        None => upheld.iter().any(|objection| objection.miscount),
    };

    // A recount changes the margins, so an earlier ruling that the result stands no longer applies.
    let stands = rulings.iter().rfind(|ruling| {
        ruling.is_confirmed(RulingKind::Stands)
            && recount.is_none_or(|recount| recount.number < ruling.number)
            && covers_doubts(ruling, &facts, upheld)
    });

    let stands = stands.map(describe_stands).transpose()?;
    let corrections = rulings.iter().filter(|ruling| ruling.correction.is_some()).count();
    Ok(Facts { miscount, stands, corrections, ..facts })
}

fn covers_doubts(ruling: &Ruling, facts: &Facts, upheld: &[Upheld]) -> bool {
    ruling.doubts == facts.doubts
        && facts.weigh_omitted().upheld.within(ruling.omitted)
        && covers_miscounts(ruling, upheld)
}

fn covers_miscounts(ruling: &Ruling, upheld: &[Upheld]) -> bool {
    let mut miscounts = upheld.iter().filter(|objection| objection.miscount);
    miscounts.all(|objection| ruling.objections.get(&objection.number) == Some(&true))
}

fn describe_stands(ruling: &Ruling) -> Result<Stands> {
    Ok(Stands { by: ruling.authors()?.names().into(), reason: ruling.proposal.reason.clone() })
}

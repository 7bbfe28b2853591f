//! Tells a staff member what is in dispute and what they can do about it.

use crate::Permission;
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::counters::Counters;
use crate::voting::results::rulings::advice::{advise_on_doubt, advise_on_proposal};
use crate::voting::results::rulings::doubts::Dispute;
use crate::voting::results::rulings::options::{is_open, list_options};
use crate::voting::results::rulings::panel::{Panel, Requirement};
use crate::voting::results::rulings::proposals::{check_confirmer, may_withdraw};
use crate::voting::results::rulings::{
    Awaited, Ruling, RulingKind, RulingOption, RulingState, list, oversight,
};

pub struct Overview {
    pub awaited: Option<Awaited>,
    pub has_miscount: bool,
    pub doubtful_items: Vec<usize>,
    /// What the caller can propose.
    pub options: Vec<RulingOption>,
    pub proposals: Vec<OpenProposal>,
    /// The confirmed and revoked rulings.
    pub rulings: Vec<Ruling>,
    /// Whether a recount is running in which the caller may count.
    pub can_count: bool,
    /// Whether the chair has left no colleague who could review her answers to objections.
    pub is_chair_alone: bool,
    /// What to do if the awaited ruling lacks people.
    pub(crate) advice: Option<Text<String>>,
}

pub struct OpenProposal {
    pub ruling: Ruling,
    /// Why the caller cannot confirm the proposal.
    pub obstacle: Option<Refusal>,
    pub can_withdraw: bool,
    /// The names of the people who can confirm it.
    pub confirmers: Vec<String>,
    /// What the caller can do if those people are missing or away.
    pub advice: Vec<Text<String>>,
}

/// Whether a doubt, a recount or a proposal is waiting for somebody.
pub(crate) fn is_pending(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if poll.phase() < Phase::Closed {
        return Ok(false);
    }

    let dispute = Dispute::load(ctx, poll)?;
    let has_proposal = dispute.rulings.iter().any(|ruling| ruling.state == RulingState::Proposed);
    Ok(has_proposal || dispute.awaited().is_some())
}

/// Whether an objection or a doubt is open, or rests on a ruling that two people could revoke.
pub(crate) fn is_disputed(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if polls::count_open_objections(ctx, poll)? > 0 || is_pending(ctx, poll)? {
        return Ok(true);
    }

    let dispute = Dispute::load(ctx, poll)?;
    Ok(list_options(ctx, poll, &dispute)?.iter().any(|option| option.kind == RulingKind::Revoke))
}

pub(crate) fn is_recount_proposed(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    for ruling in list(ctx, poll)? {
        if ruling.state == RulingState::Proposed
            && ruling.proposal.kind == RulingKind::Recount
            && Panel::load(ctx, poll)?.qualifies(&ruling.proposed_by, Requirement::Staff)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

pub fn load_overview(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Overview> {
    let caller = &access.caller().account;
    let dispute = Dispute::load(ctx, poll)?;
    let panel = Panel::load(ctx, poll)?;
    let mut options = list_options(ctx, poll, &dispute)?;

    let mut proposals = Vec::new();
    for ruling in
        dispute.rulings.iter().filter(|ruling| is_open(ruling, &dispute, &options, &panel))
    {
        let requirement = panel.requirement_at(ruling, &dispute.rulings, ctx.now);
        let obstacle = check_confirmer(&panel, ruling, caller, requirement).err();
        let advice = if obstacle.is_none() || ruling.needs_scan() {
            Vec::new()
        } else {
            advise_on_proposal(poll, &panel, &dispute, ruling, requirement)?
        };

        proposals.push(OpenProposal {
            obstacle,
            advice,
            can_withdraw: may_withdraw(&panel, ruling, caller),
            confirmers: panel.list_confirmers(&ruling.proposed_by, requirement),
            ruling: ruling.clone(),
        });
    }

    let may_propose = |kind, revokes| {
        panel.admit(caller, Requirement::of(kind, revokes, &dispute.rulings)).is_ok()
    };
    options.retain_mut(|option| match option.kind {
        // The chair needs no ruling for these steps.
        RulingKind::Publish | RulingKind::Finalize
            if access.has_permission(Permission::Conduct) =>
        {
            false
        }
        RulingKind::Revoke => {
            option.rulings.retain(|number| may_propose(RulingKind::Revoke, Some(*number)));
            !option.rulings.is_empty()
        }
        kind => may_propose(kind, None),
    });

    let awaited = dispute.awaited();
    let can_count = awaited == Some(Awaited::Recount)
        && Counters::find(ctx, poll)?.is_some_and(|counters| counters.check(caller).is_ok());
    let advice = advise_on_doubt(&panel, &dispute);

    let mut rulings = dispute.rulings;
    rulings.retain(|ruling| ruling.confirmation.is_some());
    Ok(Overview {
        awaited,
        has_miscount: dispute.has_miscount,
        doubtful_items: dispute.doubtful_items,
        options,
        proposals,
        rulings,
        can_count,
        is_chair_alone: oversight::is_chair_alone(ctx, poll)?,
        advice,
    })
}

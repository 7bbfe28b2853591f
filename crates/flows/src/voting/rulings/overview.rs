//! Tells a staff member what is in dispute and what they can do about it.

use yepiao_assembly::course::Phase;

use crate::voting::paper::recount;
use crate::voting::polls::Poll;
use crate::voting::rulings::doubts::Dispute;
use crate::voting::rulings::options::list_options;
use crate::voting::rulings::panel::{Panel, Requirement};
use crate::voting::rulings::proposals::{check_confirmer, may_withdraw};
use crate::voting::rulings::{Awaited, Ruling, RulingKind, RulingOption, RulingState};
use crate::{CommunityAccess, Context, Permission, Refusal, Result};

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
}

pub struct OpenProposal {
    pub ruling: Ruling,
    /// Why the caller cannot confirm the proposal.
    pub obstacle: Option<Refusal>,
    pub can_withdraw: bool,
    /// The names of the people who can confirm it.
    pub confirmers: Vec<String>,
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

pub fn load_overview(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Overview> {
    let caller = &access.caller().account;
    let dispute = Dispute::load(ctx, poll)?;
    let panel = Panel::load(ctx, poll)?;
    let mut options = list_options(ctx, poll, &dispute)?;

    let is_open = |ruling: &&Ruling| {
        ruling.state == RulingState::Proposed
            && !dispute.has_outgrown(ruling)
            && options.iter().any(|option| option.allows(&ruling.proposal))
    };
    let describe = |ruling: &Ruling| {
        let proposal = &ruling.proposal;
        let requirement = Requirement::of(proposal.kind, proposal.revokes, &dispute.rulings);
        OpenProposal {
            obstacle: check_confirmer(&panel, ruling, caller, requirement).err(),
            can_withdraw: may_withdraw(&panel, ruling, caller),
            confirmers: panel.list_confirmers(&ruling.proposed_by, requirement),
            ruling: ruling.clone(),
        }
    };
    let proposals = dispute.rulings.iter().filter(is_open).map(describe).collect();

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
        && panel.admit(caller, Requirement::Staff).is_ok()
        && recount::can_join(ctx, poll, caller)?;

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
    })
}

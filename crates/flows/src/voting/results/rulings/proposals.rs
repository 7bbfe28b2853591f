//! Proposing, confirming and withdrawing rulings.
//!
//! Each person can have one open proposal. Nobody has to reject it before proposing something else,
//! so no single colleague can block the others. Orders come from outside, so no other proposal
//! replaces them.

use yepiao_store::base::file::StoredMediaType;
use yepiao_store::voting::{objection, ruling as rows};

use crate::accounts::two_people::TwoPeople;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::doubts::Dispute;
use crate::voting::results::rulings::options::{is_open, list_options};
use crate::voting::results::rulings::panel::{Panel, Requirement};
use crate::voting::results::rulings::{
    Confirmation, Order, Proposal, Ruling, RulingKind, RulingState, effects, find, list,
};

const MAX_REASON_LEN: usize = 400;
/// The record format's limit for an order's issuer and number, in characters.
const MAX_ORDER_FIELD_LEN: usize = 100;
const MAX_WITNESSES: usize = 5;
/// How many unconfirmed orders one person can put on the public result.
const MAX_PENDING_ORDERS: usize = 5;

/// Proposes a ruling, replacing the caller's earlier proposal unless that is an order.
pub fn propose(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    proposal: Proposal,
) -> Result<()> {
    let caller = &access.caller().account;
    let proposal = validate(proposal)?;
    let dispute = Dispute::load(ctx, poll)?;
    if !list_options(ctx, poll, &dispute)?.iter().any(|option| option.allows(&proposal)) {
        return Err(Refusal::RulingNotPossible.into());
    }

    let requirement = Requirement::of(proposal.kind, proposal.revokes, &dispute.rulings);
    let proposed_by = Panel::load(ctx, poll)?.admit(caller, requirement)?.clone();

    let is_order = proposal.order.is_some();
    let is_own = |earlier: &Ruling| earlier.proposed_by.account() == caller;
    let own_orders = dispute.rulings.iter().filter(|one| is_own(one) && one.is_pending_order());
    if is_order && own_orders.count() >= MAX_PENDING_ORDERS {
        return Err(Refusal::RulingNotPossible.into());
    }

    drop_proposals(ctx, poll, |earlier| {
        let is_replaced =
            if is_order { earlier.needs_scan() } else { earlier.proposal.order.is_none() };
        is_own(earlier) && is_replaced
    })?;
    let ruling = Ruling {
        number: rows::count(ctx.conn, &poll.row.id)?.saturating_add(1),
        state: RulingState::Proposed,
        proposal,
        proposed_by,
        proposed_at: polls::take_time(ctx, poll)?,
        confirmation: None,
        scan: None,
        omitted: dispute.facts.weigh_omitted().upheld,
        doubts: dispute.facts.doubts,
        objections: objection::list_miscount_flags(ctx.conn, &poll.row.id)?,
        correction: None,
        first_count: None,
    };
    ruling.save(ctx, poll)?;
    record(ctx, access, poll, Action::RulingProposed, &ruling)
}

/// Checks that a proposal has exactly the fields of its kind, and tidies its texts.
fn validate(mut proposal: Proposal) -> Result<Proposal> {
    let kind = proposal.kind;
    let presence = [
        (
            "items",
            !proposal.items.is_empty(),
            matches!(kind, RulingKind::Annul | RulingKind::Order),
        ),
        ("witnesses", !proposal.witnesses.is_empty(), kind == RulingKind::Recount),
        ("order", proposal.order.is_some(), kind == RulingKind::Order),
        ("revokes", proposal.revokes.is_some(), kind == RulingKind::Revoke),
    ];
    for (field, is_given, is_needed) in presence {
        if is_given != is_needed {
            let reason = if is_needed { FieldError::Empty } else { FieldError::Unknown };
            return Err(Refusal::Field { field, reason }.into());
        }
    }
    if proposal.seals_broken && kind != RulingKind::Annul {
        return Err(Refusal::Field { field: "seals_broken", reason: FieldError::Unknown }.into());
    }

    proposal.reason = fields::line("reason", &proposal.reason, MAX_REASON_LEN)?;
    proposal.items.sort_unstable();
    proposal.items.dedup();
    if kind == RulingKind::Recount {
        proposal.witnesses = fields::witnesses(&proposal.witnesses, MAX_WITNESSES)?;
    }
    if let Some(Order { issuer, number }) = &mut proposal.order {
        *issuer = fields::line("order/issuer", issuer, MAX_ORDER_FIELD_LEN)?;
        *number = fields::line("order/number", number, MAX_ORDER_FIELD_LEN)?;
    }
    Ok(proposal)
}

pub(super) fn check_confirmer(
    panel: &Panel,
    ruling: &Ruling,
    account: &AccountId,
    requirement: Requirement,
) -> Result<TwoPeople, Refusal> {
    let people = panel.pair(&ruling.proposed_by, account, requirement)?;
    if ruling.needs_scan() { Err(Refusal::OrderScanMissing) } else { Ok(people) }
}

/// Confirms somebody else's proposal and carries it out.
pub fn confirm(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    number: i64,
) -> Result<()> {
    let mut ruling = find_proposal(ctx, poll, number)?;
    let dispute = Dispute::load(ctx, poll)?;
    let panel = Panel::load(ctx, poll)?;
    if !is_open(&ruling, &dispute, &list_options(ctx, poll, &dispute)?, &panel) {
        return Err(Refusal::RulingNotPossible.into());
    }

    let requirement = panel.requirement_at(&ruling, &dispute.rulings, ctx.now);
    let people = check_confirmer(&panel, &ruling, &access.caller().account, requirement)?;

    ruling.state = RulingState::Confirmed;
    let at = polls::take_time(ctx, poll)?;
    ruling.confirmation = Some(Confirmation { by: people.second().clone(), at });
    ruling.save(ctx, poll)?;
    record(ctx, access, poll, Action::RulingConfirmed, &ruling)?;

    drop_proposals(ctx, poll, |other| {
        let mut items = other.proposal.items.iter();
        other.duplicates(&ruling) && items.all(|item| ruling.proposal.items.contains(item))
    })?;
    effects::carry_out(ctx, poll, ruling, &people)?;
    drop_outdated_proposals(ctx, poll)
}

/// Whether an account may withdraw a proposal. An unconfirmed order is shown in public, so those
/// who vouch for orders can dismiss a false one.
pub(super) fn may_withdraw(panel: &Panel, ruling: &Ruling, account: &AccountId) -> bool {
    ruling.proposed_by.account() == account
        || panel.list_overseers(Requirement::Authority).contains(&account)
            && ruling.proposal.kind == RulingKind::Order
}

pub fn withdraw(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
) -> Result<()> {
    let ruling = find_proposal(ctx, poll, number)?;
    if !may_withdraw(&Panel::load(ctx, poll)?, &ruling, &access.caller().account) {
        return Err(Refusal::NotOwnProposal.into());
    }

    drop_proposals(ctx, poll, |proposal| proposal.number == number)?;
    record(ctx, access, poll, Action::RulingWithdrawn, &ruling)
}

/// Drops the open proposals after a ruling or after the result became final. An order does not
/// depend on what the team decides, so it stays.
pub(crate) fn drop_outdated_proposals(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<()> {
    drop_proposals(ctx, poll, |ruling| ruling.proposal.kind != RulingKind::Order)
}

fn drop_proposals(
    ctx: &mut Context<'_>,
    poll: &Poll,
    should_drop: impl Fn(&Ruling) -> bool,
) -> Result<()> {
    for mut ruling in list(ctx, poll)? {
        if ruling.state == RulingState::Proposed && should_drop(&ruling) {
            files::delete_all(ctx, Owner(Kind::Document, &scan_folder(poll, ruling.number)))?;
            ruling.state = RulingState::Withdrawn;
            ruling.save(ctx, poll)?;
        }
    }
    Ok(())
}

fn find_proposal(ctx: &mut Context<'_>, poll: &Poll, number: i64) -> Result<Ruling> {
    let ruling = find(ctx, poll, number)?;
    if ruling.state != RulingState::Proposed {
        return Err(Refusal::RulingNotPossible.into());
    }
    Ok(ruling)
}

/// The scan is kept in a folder of the poll, so that it is erased with the poll's other documents.
fn scan_folder(poll: &Poll, number: i64) -> String {
    format!("{}/ruling-{number}", poll.row.id)
}

/// Attaches the scan to the caller's proposed order. It cannot be replaced, because the second
/// person may already have read it. Recording the same order again replaces the whole entry.
pub fn save_scan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
    scan: &SanitisedFile,
) -> Result<()> {
    let mut ruling = find_proposal(ctx, poll, number)?;
    if *ruling.proposed_by.account() != access.caller().account {
        return Err(Refusal::NotOwnProposal.into());
    }
    if !ruling.needs_scan() {
        return Err(Refusal::RulingNotPossible.into());
    }

    let folder = scan_folder(poll, number);
    files::save(ctx, access.community(), Owner(Kind::Document, &folder), scan, None)?;
    ruling.scan = Some(Digest::of(scan.content()));
    ruling.save(ctx, poll)?;
    drop_proposals(ctx, poll, |earlier| {
        earlier.duplicates(&ruling) && earlier.proposed_by.account() == ruling.proposed_by.account()
    })?;
    record(ctx, access, poll, Action::OrderScanned, &ruling)
}

/// Returns an order's scan and logs the access, because orders name the parties.
pub fn open_scan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
) -> Result<(StoredMediaType, Zeroizing<Vec<u8>>)> {
    let ruling = find(ctx, poll, number)?;
    let folder = scan_folder(poll, number);
    let owner = Owner(Kind::Document, &folder);
    let file = files::list(ctx, owner)?.pop().ok_or(Error::NotFound)?;

    record(ctx, access, poll, Action::LookedAtOrder, &ruling)?;
    let (file, bytes) = files::open(ctx, owner, &file.id)?;
    Ok((file.media, bytes))
}

fn record(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    action: Action,
    ruling: &Ruling,
) -> Result<()> {
    let details = [("number", ruling.number.into())];
    audit::record_in_community(ctx, access, action, &poll.row.id, &details)
}

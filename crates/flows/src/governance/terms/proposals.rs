//! Applies manually entered changes to a term, either immediately or once a second approver
//! confirms them.
//!
//! All such changes go through [`submit`]. Whether one needs approval depends on its effect on the
//! committee, not on the route that it came from.
//!
//! A supervisor must approve a chair's new term, later end date, by-election winner or replacement
//! of a member. A community's first term needs no approval.
//!
//! A chair or the operator must approve a supervisor's new term or new dates, the director's
//! departure, and a departure that leaves too few members. If the committee has its own chair, the
//! same goes for a new director, a by-election winner, and a seat's name or account. Caretakers
//! count as supervisors here. Neither needs approval once the committee has lapsed.
//!
//! Demoting another chair needs the approval of a chair or the operator, whoever enters it, unless
//! the committee has lapsed.

use yepiao_assembly::duties::Law;
use yepiao_assembly::term::proposal::{Change, Proposal, Side};
use yepiao_assembly::term::{EventKind, Member, Office, Term, add_years};

use crate::Permission;
use crate::accounts::committee::sides::{self, CommitteeStatus};
use crate::accounts::committee::{
    StoredTerm, find_current, guards, load_law_and_today, lock_current, roles,
};
use crate::accounts::prelude::*;
use crate::governance::terms::entry;
use crate::governance::terms::events::{apply_event, apply_withdrawal, convert_fault};

/// The outcome of submitting a manually entered change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Submission {
    InForce,
    Waiting,
}

/// A proposal, and what the caller can do about it.
pub struct OpenProposal {
    pub proposal: Proposal,
    pub may_confirm: bool,
    pub may_reject: bool,
}

/// Validates a change, and returns the term as it would be afterwards.
fn preview(term: &Term, change: &Change, today: Date) -> Result<Term> {
    let mut after = term.clone();
    match change {
        Change::NewTerm(new_term) => after = Term::clone(new_term),
        Change::Settings(settings) => entry::set_settings(&mut after, settings)?,
        Change::Details(details) => {
            let member = after.find_member_mut(&details.member).ok_or(Refusal::NotSitting)?;
            member.name.clone_from(&details.name);
            member.holding.clone_from(&details.holding);
            member.account = details.account.clone().or(member.account.take());
        }
        Change::Event(event) => after.apply(event.clone(), today).map_err(convert_fault)?,
        Change::NewMember(member, event) => {
            after.enrol(Member::clone(member));
            after.apply(event.clone(), today).map_err(convert_fault)?;
        }
        Change::Undo(event) => after = term.without_event(event, today).map_err(convert_fault)?,
        Change::InForce => {}
    }
    Ok(after)
}

/// The current term before and after a change.
struct Effect<'t> {
    before: &'t Term,
    after: &'t Term,
}

impl Effect<'_> {
    /// Pairs each sitting member with their updated entry, or `None` if they lose their seat.
    fn pairs(&self) -> impl Iterator<Item = (&Member, Option<&Member>)> {
        self.before.sitting().map(|old| (old, self.after.sitting().find(|new| new.id == old.id)))
    }

    /// The accounts that lose their seat, or the director's office.
    fn list_demoted_accounts(&self) -> Vec<AccountId> {
        let keeps_rank = |old: &Member, new: &Member| {
            new.account == old.account
                && (old.office != Office::Director || new.office == Office::Director)
        };
        let demoted = self.pairs().filter(|(old, new)| new.is_none_or(|new| !keeps_rank(old, new)));
        demoted.filter_map(|(old, _)| old.account.as_deref()).map(AccountId::new).collect()
    }

    fn unseats_director(&self) -> bool {
        self.pairs().any(|(old, new)| old.office == Office::Director && new.is_none())
    }

    /// Whether the change records an election win, which the service cannot verify.
    fn adds_elected_member(&self) -> bool {
        let mut added = self.after.events().iter().skip(self.before.events().len());
        added.any(|event| event.kind == EventKind::Elected)
    }

    /// Each member or alternate whose name changes, before and after.
    fn renamed(&self) -> impl Iterator<Item = (&Member, &Member)> {
        let pairs = self
            .before
            .members
            .iter()
            .filter_map(|old| Some((old, self.after.find_member(&old.id)?)));
        pairs.filter(|(old, new)| old.name != new.name)
    }

    fn moves_seat_to_other_account(&self) -> bool {
        self.pairs().any(|(old, new)| {
            old.account.is_some() && new.is_some_and(|new| new.account != old.account)
        })
    }

    /// Whether the term's dates change, other than by shortening a new term to match the
    /// community's rules of procedure.
    fn changes_dates(&self, committee_status: CommitteeStatus, today: Date) -> bool {
        let before = self.before;
        let after = self.after;
        let is_fitted = committee_status == CommitteeStatus::Interim
            && after.ends_on() < before.ends_on()
            && add_years(today, 1).is_some_and(|day| after.ends_on() > day);
        after.starts_on != before.starts_on || (after.ends_on() != before.ends_on() && !is_fitted)
    }
}

/// Whether a change entered by the subdistrict office's side needs the committee's consent.
fn needs_committee(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    effect: &Effect<'_>,
    committee_status: CommitteeStatus,
    law: &Law,
    today: Date,
    is_own_entry: bool,
) -> Result<bool> {
    let before = effect.before;
    let after = effect.after;
    if effect.unseats_director()
        || after.has_too_few(law)
        || (!is_own_entry && effect.changes_dates(committee_status, today))
    {
        return Ok(true);
    }
    if committee_status != CommitteeStatus::Working {
        return Ok(false);
    }

    let appoints_director = match (before.director(), after.director()) {
        (Some(old), Some(new)) if old.id == new.id => match &new.account {
            // Linking the chair to their own seat grants no new permissions.
            Some(account) if old.account.is_none() => {
                before.is_caretaker(account)
                    || !roles::is_chair(ctx, community, &AccountId::new(account))?
            }
            _ => false,
        },
        (old, new) => {
            old.is_some() || (new.is_some() && after.events().len() == before.events().len())
        }
    };

    Ok(appoints_director
        || effect.adds_elected_member()
        || effect.renamed().next().is_some()
        || effect.moves_seat_to_other_account())
}

/// The side that has to confirm a change, if any. `after` is its result.
fn find_second_approver(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    change: &Change,
    after: &Term,
) -> Result<Option<Side>> {
    let community = access.community();
    let caller = &access.caller().account;
    let before = &stored_term.term;
    let (law, today) = load_law_and_today(ctx, community)?;
    let side = sides::find_side(access, Some(stored_term));
    let committee_status = sides::find_committee_status(ctx, stored_term)?;
    if side == Side::Street && committee_status == CommitteeStatus::Lapsed {
        return Ok(None);
    }

    let typist = before.find_typist(caller, today);
    let is_own_entry = typist.is_some_and(|typist| typist.latest_end.is_none());
    if matches!(change, Change::NewTerm(_)) {
        // A term that begins later is the next term, not a correction of this one.
        let is_correction =
            is_own_entry && (before.has_ended(today) || after.starts_on <= before.starts_on);
        return Ok((!is_correction).then_some(if side == Side::Street {
            Side::Committee
        } else {
            Side::Street
        }));
    }

    let effect = Effect { before, after };
    for account in &effect.list_demoted_accounts() {
        if account != caller
            && committee_status != CommitteeStatus::Lapsed
            && roles::is_chair(ctx, community, account)?
        {
            return Ok(Some(Side::Committee));
        }
    }

    if side == Side::Street {
        return Ok(needs_committee(
            ctx,
            community,
            &effect,
            committee_status,
            law,
            today,
            is_own_entry,
        )?
        .then_some(Side::Committee));
    }

    let latest_end = typist
        .and_then(|typist| typist.latest_end)
        .unwrap_or(before.ends_on())
        .max(before.ends_on());
    let extends = !is_own_entry && after.ends_on() > latest_end;
    let replaces_member =
        !is_own_entry && effect.renamed().any(|(old, new)| !old.may_be_same_person(new));
    Ok((extends || replaces_member || effect.adds_elected_member()).then_some(Side::Street))
}

/// Applies a change that the account `by` entered, and saves the term. If the change starts a new
/// term, that term replaces `stored_term`. `is_checked` means that the change needed a second
/// approver.
fn apply(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    change: Change,
    is_checked: bool,
) -> Result<()> {
    match change {
        Change::NewTerm(term) => {
            let community = stored_term.community.clone();
            let previous = Some(stored_term.clone());
            *stored_term = entry::begin_term(ctx, &community, by, previous, *term, is_checked)?;
            return Ok(());
        }
        Change::Settings(settings) => entry::apply_settings(ctx, stored_term, by, &settings)?,
        Change::Details(details) => entry::apply_details(ctx, stored_term, by, details)?,
        Change::Event(event) => apply_event(ctx, stored_term, Some(by), event)?,
        Change::NewMember(member, event) => {
            stored_term.term.enrol(*member);
            apply_event(ctx, stored_term, Some(by), event)?;
        }
        Change::Undo(event) => apply_withdrawal(ctx, stored_term, Some(by), &event)?,
        Change::InForce => {
            stored_term.term.is_unconfirmed = false;
            entry::announce_members(ctx, &stored_term.community, by, &mut stored_term.term)?;
        }
    }
    stored_term.save(ctx)
}

/// Applies a change without a supervisor's approval. Owners see it marked as unconfirmed.
fn apply_unconfirmed(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    by: &AccountId,
    mut change: Change,
) -> Result<()> {
    let id = ctx.new_uuid();
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let term = match &mut change {
        Change::NewTerm(new_term) => &mut **new_term,
        _ => &mut stored_term.term,
    };

    term.is_unconfirmed = true;
    term.propose(Proposal {
        id,
        by: by.to_string(),
        on: today,
        waits_for: Side::Street,
        change: Change::InForce,
    });
    apply(ctx, stored_term, by, change, true)
}

/// Applies a manually entered change, or stores it as a proposal if it needs a second approver.
pub(super) fn submit(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    change: Change,
) -> Result<Submission> {
    let by = &access.caller().account;
    let (_, today) = load_law_and_today(ctx, access.community())?;
    let after = preview(&stored_term.term, &change, today)?;

    match find_second_approver(ctx, access, stored_term, &change, &after)? {
        None => apply(ctx, stored_term, by, change, false)?,
        Some(Side::Street) if !sides::has_supervisor(ctx, access.community(), None)? => {
            apply_unconfirmed(ctx, stored_term, by, change)?;
        }
        Some(waits_for) => {
            let id = ctx.new_uuid();
            let details = [("proposal", id.as_str().into())];
            stored_term.log(ctx, Some(by), Action::TermProposed, &details)?;
            stored_term.term.propose(Proposal {
                id,
                by: by.to_string(),
                on: today,
                waits_for,
                change,
            });
            stored_term.save(ctx)?;
            return Ok(Submission::Waiting);
        }
    }
    Ok(Submission::InForce)
}

fn describe_options(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    proposal: Proposal,
) -> Result<OpenProposal> {
    let caller = &access.caller().account;
    let may_confirm = sides::is_second_party(ctx, access, stored_term, &proposal)?
        && !guards::is_account_being_recalled(ctx, stored_term, caller)?;
    // A change that is already in force can only be corrected by another entry. Until then its
    // proposal stays open, so that the "unconfirmed" mark can still be removed.
    let may_reject = (may_confirm || proposal.by == caller.as_str()) && !proposal.is_in_force();
    Ok(OpenProposal { proposal, may_confirm, may_reject })
}

/// The open proposals of a term, oldest first.
pub fn list_open_proposals(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
) -> Result<Vec<OpenProposal>> {
    if stored_term.term.proposals.is_empty() {
        return Ok(Vec::new());
    }

    let (_, today) = load_law_and_today(ctx, access.community())?;
    stored_term
        .term
        .open_proposals(today)
        .map(|proposal| describe_options(ctx, access, stored_term, proposal.clone()))
        .collect()
}

/// Requires the given permission or the operator role. The operator has no permissions over a term,
/// but acts as second approver if nobody else can.
fn check_permission_or_operator(access: &CommunityAccess, permission: Permission) -> Result<()> {
    if access.has_permission(permission) || access.caller().is_operator {
        Ok(())
    } else {
        Err(Refusal::Forbidden.into())
    }
}

/// The current term, for somebody who may see its proposals.
pub fn find_term_for_proposals(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Option<StoredTerm>> {
    check_permission_or_operator(access, Permission::SeeTerm)?;
    find_current(ctx, access.community())
}

/// Locks the current term and takes an open proposal out of it. The caller saves the term.
fn take_proposal(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &str,
) -> Result<(StoredTerm, OpenProposal)> {
    check_permission_or_operator(access, Permission::KeepTerm)?;
    let mut stored_term = lock_current(ctx, access.community())?.ok_or(Error::NotFound)?;
    guards::check_no_own_recall(ctx, access, &stored_term)?;

    let open = list_open_proposals(ctx, access, &stored_term)?
        .into_iter()
        .find(|open| open.proposal.id == id);
    stored_term.term.proposals.retain(|proposal| proposal.id != id);
    Ok((stored_term, open.ok_or(Error::NotFound)?))
}

/// Applies a proposal. If the term has changed and the proposal is no longer valid, this fails just
/// as entering it again would.
pub fn confirm_proposal(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<()> {
    let (mut stored_term, OpenProposal { proposal, may_confirm, .. }) =
        take_proposal(ctx, access, id)?;
    if !may_confirm {
        return Err(Refusal::NotSecondParty.into());
    }

    let details = [("proposal", id.into())];
    let by = Some(&access.caller().account);
    stored_term.log(ctx, by, Action::TermProposalConfirmed, &details)?;

    let Proposal { by, waits_for, change, .. } = proposal;
    let by = AccountId::new(by);
    // The operator can stand in for a missing supervisor, but the change is not shown as approved
    // by the subdistrict office.
    if waits_for == Side::Street && !roles::is_supervisor(access) {
        apply_unconfirmed(ctx, &mut stored_term, &by, change)
    } else {
        apply(ctx, &mut stored_term, &by, change, true)
    }
}

/// Turns a proposal down, or withdraws the caller's own.
pub fn reject_proposal(ctx: &mut Context<'_>, access: &CommunityAccess, id: &str) -> Result<()> {
    let (mut stored_term, open) = take_proposal(ctx, access, id)?;
    if !open.may_reject {
        return Err(Refusal::NotSecondParty.into());
    }

    let details = [("proposal", id.into())];
    stored_term.log(ctx, Some(&access.caller().account), Action::TermProposalRejected, &details)?;
    stored_term.save(ctx)
}

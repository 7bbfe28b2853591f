//! Chooses the display titles for the roles `chair` and `member`. They are 组长 and 成员 in a
//! preparatory group, and 主任 and 委员 in a committee.

use yepiao_assembly::term::Office;

use crate::accounts::committee::{StoredTerm, find_current, load_law_and_today, sides};
use crate::accounts::prelude::*;

/// Determines which titles a user sees in a community.
#[derive(Default)]
pub struct Titles {
    /// Whether the chair and members belong to a committee.
    pub has_committee: bool,
    /// The user's own office on the committee.
    pub seat: Option<Office>,
}

/// Whether the committee is in charge of the staff console. The preparatory group is in charge
/// until the hand-over, and a caretaker is once the term has ended.
fn is_committee_in_charge(ctx: &mut Context<'_>, stored_term: &StoredTerm) -> Result<bool> {
    let term = &stored_term.term;
    if term.is_annulled() {
        return Ok(false);
    }
    if term.caretaker.as_ref().is_some_and(|caretaker| caretaker.account.is_some())
        && term.has_ended(load_law_and_today(ctx, &stored_term.community)?.1)
    {
        return Ok(false);
    }

    // A chair who enters a committee manually is assumed to be its chair, unless the director turns
    // out to be somebody else.
    let follows_group =
        term.poll.is_some() || term.director().is_some_and(|director| director.account.is_some());
    if stored_term.number > 1 || term.handed_over_on.is_some() || !follows_group {
        return Ok(true);
    }

    let chairs = sides::list_accounts(ctx, &stored_term.community, Role::Chair)?;
    Ok(chairs.iter().all(|chair| term.find_seat(chair).is_some()))
}

pub(crate) fn load_titles(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Titles> {
    let current = find_current(ctx, access.community())?;
    let Some(stored_term) = current.filter(|stored| !stored.term.is_annulled()) else {
        return Ok(Titles::default());
    };

    let account = &access.caller().account;
    let seat = stored_term.term.find_seat(account).map(|member| member.office);
    let has_committee = seat.is_some()
        || (!stored_term.term.is_caretaker(account) && is_committee_in_charge(ctx, &stored_term)?);
    Ok(Titles { has_committee, seat })
}

/// Whether the holder of this invitation joins a committee's staff.
pub(crate) fn is_link_to_committee(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    invitation: &InvitationId,
) -> Result<bool> {
    let Some(stored_term) = find_current(ctx, community)? else { return Ok(false) };
    let term = &stored_term.term;
    if term.caretaker.as_ref().is_some_and(|caretaker| caretaker.invitation == invitation.as_str())
    {
        return Ok(false);
    }
    Ok(term.sitting().any(|member| member.invitation.as_deref() == Some(invitation.as_str()))
        || is_committee_in_charge(ctx, &stored_term)?)
}

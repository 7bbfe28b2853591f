//! Decides whether a public text is marked as entered on another body's behalf (代录). The rule is in
//! [`yepiao_assembly::relay`].

use yepiao_assembly::convener::Convener;
use yepiao_assembly::relay::{Body, Enterer};
use yepiao_assembly::term::{Office, Term};
use yepiao_store::accounts::{account, membership, office};

use crate::accounts::committee::{self, StoredTerm, sides};
use crate::accounts::prelude::*;

/// Returns the account's role if it does not speak for `body`.
pub fn find(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
    body: Body,
) -> Result<Option<Enterer>> {
    let role = find_role(ctx, community, account)?;
    let Some(current) = committee::find_current(ctx, community)? else {
        return Ok(role.mark_for(body, false));
    };

    // A caretaker is appointed by a supervisor and acts as chair without being on the committee.
    if body == Body::Committee
        && current.term.is_caretaker(account)
        && current.term.find_seat(account).is_none()
    {
        return Ok(Some(role));
    }

    // Members of a committee whose term has ended do not speak for the group that replaces it.
    let has_committee = current.term.find_seat(account).is_some() || is_in_office(ctx, &current)?;
    Ok(role.mark_for(body, has_committee))
}

/// Like [`find`], for a poll and its notices. The group that held an election still has to publish
/// and file the result, so it keeps its status until the hand-over.
pub(crate) fn find_in_poll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
    body: Body,
) -> Result<Option<Enterer>> {
    let is_outgoing_group = |term: &Term| {
        term.poll.is_some() && term.handed_over_on.is_none() && term.find_seat(account).is_none()
    };
    if body == Body::StandIn
        && committee::find_current(ctx, community)?
            .is_some_and(|current| is_outgoing_group(&current.term))
    {
        return Ok(find_role(ctx, community, account)?.mark_for(body, false));
    }
    find(ctx, community, account, body)
}

/// Returns the role under which an account's actions are published. A committee role takes
/// precedence, because its holder is an interested party regardless of their other roles.
pub(crate) fn find_role(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<Enterer> {
    let memberships = membership::list_in_community(ctx.conn, community, account)?;
    let has_role = |role: Role| memberships.iter().any(|membership| membership.role == role);
    Ok(if has_role(Role::Chair) {
        find_title(ctx, community, account)?.unwrap_or(Enterer::Chair)
    } else if has_role(Role::Member) {
        find_title(ctx, community, account)?.unwrap_or(Enterer::Member)
    } else if sides::supervises(ctx, community, account)? {
        Enterer::Supervisor
    } else if account::by_id(ctx.conn, account)?.is_some_and(|account| account.operator) {
        Enterer::Operator
    } else {
        Enterer::Staff
    })
}

/// Returns the account's committee title, which owners know better than its staff role.
fn find_title(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<Option<Enterer>> {
    let office = committee::find_current(ctx, community)?
        .and_then(|current| Some(current.term.find_seat(account)?.office));
    Ok(office.map(|office| {
        if office == Office::Director { Enterer::Director } else { Enterer::CommitteeMember }
    }))
}

pub(crate) fn has_committee_in_office(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<bool> {
    committee::find_current(ctx, community)?
        .map_or(Ok(false), |current| is_in_office(ctx, &current))
}

fn is_in_office(ctx: &mut Context<'_>, current: &StoredTerm) -> Result<bool> {
    let (_, today) = committee::load_law_and_today(ctx, &current.community)?;
    Ok(!current.term.has_ended(today))
}

/// Returns the name with which a body signs an entry. If the community is assigned to a subdistrict
/// office, that office signs with its actual name.
pub fn resolve_signer_name(
    ctx: &mut Context<'_>,
    community: &Community,
    signer: Convener,
) -> Result<String> {
    let street = community.office_id.as_ref().filter(|_| signer == Convener::StreetOffice);
    Ok(match street.map(|id| office::by_id(ctx.conn, id)).transpose()?.flatten() {
        Some(street) if street.name.ends_with("街道") => format!("{}办事处", street.name),
        Some(street) => street.name,
        None => signer.signature(&community.name),
    })
}

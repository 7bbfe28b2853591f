//! Matches members to flats on the roll, and detects when a new roll version shows that a member
//! has sold their flat.

use jiff::ToSpan as _;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::term::ownership::{Holder, Holding, Ownership, find_only_holding};
use yepiao_assembly::term::{Event, EventKind, Member, Office};
use yepiao_store::owners::roll;

use crate::accounts::committee::{
    StoredTerm, find_current, guards, load_law_and_today, lock_current, roles,
};
use crate::base::prelude::*;
use crate::governance::terms::events::{apply_event, apply_withdrawal};
use crate::owners::rolls::{self, Unit, holders};

/// For how many days after a member's sale the roll is checked for the seller's name.
const SALE_CHECK_DAYS: i64 = 180;

/// Finds the owner with this name in a flat, in version `number` of the roll. `unit` may be spelled
/// as the user typed it.
pub(super) fn find_holding(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    unit: &UnitAddress,
    name: &str,
) -> Result<Option<Holding>> {
    let address = rolls::normalize_address(ctx, community, unit)?;
    Ok(holders::find_unit(ctx, community, number, &address)?
        .and_then(|unit| unit.find_holding(name)))
}

/// Looks up a flat by name in the newest roll for each member who has no flat yet.
pub(super) fn match_flats_by_name(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    members: &mut [Member],
) -> Result<()> {
    let names: Vec<String> = members
        .iter()
        .filter(|member| member.holding.is_none())
        .map(|member| typed::name(&member.name))
        .collect();
    if names.is_empty() {
        return Ok(());
    }

    let number = roll::latest_version_number(ctx.conn, community)?;
    let units = holders::list_units_by_name(ctx, community, number, &names, |holder| {
        names.contains(&holder.name)
    })?;
    for member in members.iter_mut().filter(|member| member.holding.is_none()) {
        member.holding = find_only_holding(&units, &member.name);
    }
    Ok(())
}

/// Matches a member to the newest roll again after a recorded sale was undone. If the roll does not
/// list the member, their flat is cleared, so that the next roll version does not remove them
/// again.
pub(super) fn rematch_member_to_roll(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    id: &str,
) -> Result<()> {
    let Some(member) = stored_term.term.find_member_mut(id) else { return Ok(()) };
    let number = roll::latest_version_number(ctx.conn, &stored_term.community)?;
    if let Some(old_holding) = member.holding.take() {
        member.holding =
            holders::find_unit(ctx, &stored_term.community, number, &old_holding.unit)?
                .and_then(|unit| old_holding.renew(&unit));
    }
    match_flats_by_name(ctx, &stored_term.community, std::slice::from_mut(member))
}

/// Compares the committee with the newest roll. Called whenever a version is added; `actor` is the
/// account that made it, and `saved` are its new and changed units.
pub(crate) fn compare_with_roll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    actor: &AccountId,
    saved: &[&Unit],
) -> Result<()> {
    if find_current(ctx, community)?.is_none() {
        return Ok(());
    }
    let Some(mut stored_term) = lock_current(ctx, community)? else { return Ok(()) };

    let before = stored_term.term.members.clone();
    for member in stored_term.term.members.iter_mut().filter(|member| member.holding.is_none()) {
        if is_first_named_owner(ctx, community, saved, member)? {
            match_flats_by_name(ctx, community, std::slice::from_mut(member))?;
        }
    }

    reinstate_listed_owners(ctx, &mut stored_term, actor)?;
    remove_members_who_sold(ctx, &mut stored_term, actor)?;
    if stored_term.term.members == before { Ok(()) } else { stored_term.save(ctx) }
}

/// Whether one of the `saved` units has the member's name, and had no name in the previous version.
/// A buyer does not count, because they are more likely a namesake than the member.
fn is_first_named_owner(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    saved: &[&Unit],
    member: &Member,
) -> Result<bool> {
    let name = typed::name(&member.name);
    for unit in saved {
        if unit.content.owners.iter().any(|owner| owner.name == name) {
            let previous = roll::latest_version_number(ctx.conn, community)?.saturating_sub(1);
            if !holders::has_named_owner(ctx, community, previous, &unit.address)? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Lists the recent sales after which the newest roll has the seller as the flat's owner.
pub(crate) fn list_contradicted_sales(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    today: Date,
) -> Result<Vec<Event>> {
    let StoredTerm { community, term, .. } = stored_term;
    let since = today.saturating_sub(SALE_CHECK_DAYS.days());

    let mut sales = Vec::new();
    for event in term.events() {
        let seller = term.find_member(&event.member).filter(|member| member.left_on().is_some());
        if let Some(holding) = seller.and_then(|seller| seller.holding.as_ref())
            && event.kind == EventKind::SoldFlat
            && event.day >= since
        {
            let number = roll::latest_version_number(ctx.conn, community)?;
            let unit = holders::find_unit(ctx, community, number, &holding.unit)?;
            sales.extend(unit.and_then(|unit| holding.renew(&unit)).map(|_| event.clone()));
        }
    }
    Ok(sales)
}

/// Brings back the members whom only a mistake on the roll removed, unless their seats are taken.
fn reinstate_listed_owners(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: &AccountId,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    for sale in list_contradicted_sales(ctx, stored_term, today)? {
        if sale.is_from_roll
            && !stored_term.term.has_ended(today)
            && stored_term.term.without_event(&sale.id, today).is_ok()
            && !guards::is_account_being_recalled(ctx, stored_term, actor)?
        {
            apply_withdrawal(ctx, stored_term, None, &sale.id)?;
        }
    }
    Ok(())
}

/// Removes a member who has sold their flat, and flags members whose ownership is unclear. The
/// caller saves the term.
fn remove_members_who_sold(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: &AccountId,
) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    if stored_term.term.has_ended(today) {
        return Ok(());
    }

    let mut sellers = Vec::new();
    for (id, ownership) in compare_holdings(ctx, stored_term)? {
        let Some(holding) =
            stored_term.term.find_member_mut(&id).and_then(|member| member.holding.as_mut())
        else {
            continue;
        };
        match ownership {
            Ownership::Kept(renewed_holding) => *holding = renewed_holding,
            // A member who is already flagged is waiting for a person's decision.
            Ownership::Sold if !holding.is_in_doubt => {
                holding.is_in_doubt = true;
                sellers.push(id);
            }
            Ownership::Sold | Ownership::Unclear => holding.is_in_doubt = true,
        }
    }

    // Several sales at once more likely mean that the imported file is wrong, so those members are
    // only flagged.
    if let [seller] = sellers.as_slice()
        && may_remove_automatically(ctx, stored_term, actor, seller)?
    {
        let day = today.max(stored_term.term.starts_on);
        let sale = Event::new(ctx.new_uuid(), EventKind::SoldFlat, seller, day);
        apply_event(ctx, stored_term, None, Event { is_from_roll: true, ..sale })?;
    }
    Ok(())
}

/// Whether a roll version made by the account `actor` may remove this member automatically. Without
/// this check, a member could remove the chair or dissolve the committee by editing flats, and a
/// member facing recall could remove the people who run it.
fn may_remove_automatically(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    actor: &AccountId,
    seller: &str,
) -> Result<bool> {
    if guards::is_account_being_recalled(ctx, stored_term, actor)? {
        return Ok(false);
    }

    // Whoever lost their own access through a typo could not correct it.
    let own_seats = guards::list_own_seats(ctx, stored_term, actor)?;
    if own_seats.iter().any(|seat| seat.id == seller) {
        return Ok(false);
    }

    let term = &stored_term.term;
    let (law, _) = load_law_and_today(ctx, &stored_term.community)?;
    let Some(member) = term.sitting().find(|member| member.id == seller) else { return Ok(true) };
    let filled_seats = usize::from(term.seats()).saturating_sub(term.count_vacancies());
    if !term.has_too_few(law)
        && law.has_too_few(filled_seats.saturating_sub(1), term.seats().into())
    {
        return Ok(false);
    }

    match &member.account.as_ref().map(AccountId::new) {
        Some(account) => Ok(!roles::is_chair(ctx, &stored_term.community, account)?),
        None if member.office == Office::Director => {
            Ok(!term.is_caretaker(actor) && roles::is_chair(ctx, &stored_term.community, actor)?)
        }
        None => Ok(true),
    }
}

/// The ownership status of each current member and alternate according to the newest roll, with the
/// member's id.
fn compare_holdings(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<Vec<(String, Ownership)>> {
    let community = &stored_term.community;
    let number = roll::latest_version_number(ctx.conn, community)?;

    let mut tracked_members = Vec::new();
    let mut missing_members = Vec::new();
    for member in stored_term.term.members.iter().filter(|member| member.left_on().is_none()) {
        let Some(holding) = &member.holding else { continue };
        let current_unit = holders::find_unit(ctx, community, number, &holding.unit)?;
        if current_unit.as_ref().is_none_or(|unit| holding.renew(unit).is_none()) {
            missing_members.push(holding.holder.clone());
        }
        tracked_members.push((member.id.clone(), holding, current_unit));
    }

    let is_missing =
        |holder: &Holder| missing_members.iter().any(|member| holder.resembles(member));
    let others = if missing_members.is_empty() {
        Vec::new()
    } else {
        holders::list_units(ctx, community, number, &missing_members, is_missing)?
    };

    Ok(tracked_members
        .into_iter()
        .map(|(id, holding, current_unit)| (id, holding.compare(current_unit.as_ref(), &others)))
        .collect())
}

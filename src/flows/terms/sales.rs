//! Finds members on the roll, and notices when a new version leaves one without a flat.

use crate::assembly::roll_import::typed;
use crate::assembly::term::ownership::{Holder, Holding, Ownership, find_only_holding};
use crate::assembly::term::{EventKind, Member};
use crate::election::roll::UnitAddress;
use crate::flows::committee::{StoredTerm, find_current, guards, load_law_and_today, lock_current, roles};
use crate::flows::rolls::{self, holders};
use crate::flows::terms::events::{apply_event, new_event};
use crate::flows::{Context, Result};
use crate::store::roll;

/// Finds the person of this name on a flat of the roll's version `number`. `unit` may be spelled as somebody typed it.
pub(super) fn find_holding(
    ctx: &mut Context<'_>,
    (community, number): (&str, i64),
    unit: &UnitAddress,
    name: &str,
) -> Result<Option<Holding>> {
    let address = rolls::normalize_address(ctx, community, unit)?;
    Ok(holders::find_unit(ctx, community, number, &address)?.and_then(|unit| unit.find_holding(name)))
}

/// Gives each of these members who has no flat yet the one that the newest roll has for their name.
pub(super) fn match_by_name(ctx: &mut Context<'_>, community: &str, members: &mut [Member]) -> Result<()> {
    let names: Vec<String> =
        members.iter().filter(|member| member.holding.is_none()).map(|member| typed::name(&member.name)).collect();
    if names.is_empty() {
        return Ok(());
    }
    let number = roll::latest_version_number(ctx.conn, community)?;
    let units = holders::list_units(ctx, community, number, |holder| names.contains(&holder.name))?;
    for member in members.iter_mut().filter(|member| member.holding.is_none()) {
        member.holding = find_only_holding(&units, &member.name);
    }
    Ok(())
}

/// After a sale was taken back: keeps following the member only if the roll has them, so that its next version does not end the
/// seat again.
pub(super) fn look_up_again(ctx: &mut Context<'_>, stored: &mut StoredTerm, id: &str) -> Result<()> {
    let Some(member) = stored.term.find_member_mut(id) else { return Ok(()) };
    let number = roll::latest_version_number(ctx.conn, &stored.community)?;
    if let Some(old) = member.holding.take() {
        member.holding = holders::find_unit(ctx, &stored.community, number, &old.unit)?.and_then(|unit| old.renew(&unit));
    }
    match_by_name(ctx, &stored.community, std::slice::from_mut(member))
}

/// Compares the committee with the newest roll. Called whenever a version is added; `by` is the account that made it.
pub(crate) fn compare_with_roll(ctx: &mut Context<'_>, community: &str, by: &str) -> Result<()> {
    if find_current(ctx, community)?.is_none() {
        return Ok(());
    }
    let Some(mut stored) = lock_current(ctx, community)? else { return Ok(()) };
    let before = stored.term.members.clone();
    if roll::latest_version_number(ctx.conn, community)? == 1 {
        match_by_name(ctx, community, &mut stored.term.members)?;
    }
    end_sold_seats(ctx, &mut stored, Some(by))?;
    if stored.term.members == before { Ok(()) } else { stored.save(ctx) }
}

/// Ends the seat of a member who has sold, and marks those about whom the roll leaves doubt. The caller saves the term.
pub(super) fn end_sold_seats(ctx: &mut Context<'_>, stored: &mut StoredTerm, by: Option<&str>) -> Result<()> {
    let (_, today) = load_law_and_today(ctx, &stored.community)?;
    if stored.term.has_ended(today) {
        return Ok(());
    }
    let mut sellers = Vec::new();
    for (id, ownership) in compare_holdings(ctx, stored)? {
        let Some(holding) = stored.term.find_member_mut(&id).and_then(|member| member.holding.as_mut()) else { continue };
        match ownership {
            Ownership::Kept(renewed) => *holding = renewed,
            // A doubt stays until a person resolves it.
            Ownership::Sold if !holding.is_in_doubt => {
                holding.is_in_doubt = true;
                sellers.push(id);
            }
            Ownership::Sold | Ownership::Unclear => holding.is_in_doubt = true,
        }
    }
    // Several sales at once are more likely a wrong file, so they stay doubts.
    if let [seller] = sellers.as_slice()
        && may_unseat(ctx, stored, by, seller)?
    {
        let event = new_event(ctx, EventKind::SoldFlat, seller, today.max(stored.term.starts_on));
        apply_event(ctx, stored, None, &event)?;
    }
    Ok(())
}

/// Whether a roll that `by` has made ends this member's seat by itself. Otherwise a member could unseat the chair by correcting
/// a flat, and a member under recall those who run it.
fn may_unseat(ctx: &mut Context<'_>, stored: &StoredTerm, by: Option<&str>, seller: &str) -> Result<bool> {
    let Some(by) = by else { return Ok(true) };
    if guards::is_account_being_recalled(ctx, stored, by)? {
        return Ok(false);
    }
    let Some(account) = stored.term.find_member(seller).and_then(|member| member.account.as_deref()) else { return Ok(true) };
    Ok(!roles::is_chair(ctx, &stored.community, account)? || roles::is_chair(ctx, &stored.community, by)?)
}

/// What the newest roll says about each member who has not left, by id.
fn compare_holdings(ctx: &mut Context<'_>, stored: &StoredTerm) -> Result<Vec<(String, Ownership)>> {
    let community = stored.community.as_str();
    let number = roll::latest_version_number(ctx.conn, community)?;
    let (mut followed, mut missing) = (Vec::new(), Vec::new());
    for member in stored.term.members.iter().filter(|member| member.left_on.is_none()) {
        let Some(holding) = &member.holding else { continue };
        let own = holders::find_unit(ctx, community, number, &holding.unit)?;
        if own.as_ref().is_none_or(|unit| holding.renew(unit).is_none()) {
            missing.push(&holding.holder);
        }
        followed.push((member.id.clone(), holding, own));
    }
    let is_missing = |holder: &Holder| missing.iter().any(|member| holder.resembles(member));
    let others = if missing.is_empty() { Vec::new() } else { holders::list_units(ctx, community, number, is_missing)? };
    Ok(followed.into_iter().map(|(id, holding, own)| (id, holding.compare(own.as_ref(), &others))).collect())
}

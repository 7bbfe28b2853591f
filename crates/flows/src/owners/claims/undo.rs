//! Takes back a claim that was confirmed by mistake.

use yepiao_assembly::roll_import::UNKNOWN_OWNER;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus};

use crate::accounts::prelude::*;
use crate::owners::claims::review::{get, reject};
use crate::owners::claims::{PersonalData, late};
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::registrations::{self, Registration};
use crate::owners::rolls::version::Version;
use crate::owners::rolls::{self, Amendment, Owner, UnitChange, UnitContent, official_totals};

/// Rejects a confirmed claim and reverts its change to the roll. Like any correction, this is
/// published, and needs a second person in polls whose roll is frozen.
pub(crate) fn undo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    version: i64,
    reason: &str,
    answer: Option<&str>,
) -> Result<Claim> {
    late::lock_frozen_polls(ctx, access.community())?;
    let claim = get(ctx, access, id)?;
    if claim.version != version {
        return Err(Refusal::Stale.into());
    }
    if claim.state != ClaimStatus::Confirmed {
        return reject(ctx, access, id, version, reason, answer);
    }

    let Some(registration) = find_undoable(ctx, &claim)? else {
        let messages = [
            "这个登记不能撤销：它只改了手机号，材料已经删除，或者这一户后来又换了业主。请直接更正名册上的这一户",
            "This registration cannot be undone: it only changed a phone number, its data has been \
             erased, or the flat has changed hands since. Correct the flat on the roll instead",
        ];
        return Err(fields::invalid_field("undo", "unknown", messages));
    };

    let base = rolls::latest(ctx, access.community())?.ok_or(Error::NotFound)?;
    let new_content = revert(ctx, &base, &registration)?;
    let change = UnitChange { unit: registration.current.address, new_content };
    let amendment = Amendment { change, phones: GivenPhones::new() };
    let roll_reason = format!("撤销业主登记 {}", claim.number);
    rolls::amend(ctx, access, Some(&base.id), amendment, Cause::Claim(id), &roll_reason)?;

    claim::reopen(ctx.conn, id)?;
    audit::record_in_community(ctx, access, Action::ClaimUndone, id, &[])?;
    reject(ctx, access, id, version, reason, answer)
}

/// Returns the unit without the registration, or `None` to remove it. A unit that the official
/// totals need exists whoever owns it, so it stays with an unknown owner.
fn revert(
    ctx: &mut Context<'_>,
    base: &Version,
    registration: &Registration,
) -> Result<Option<UnitContent>> {
    let current = &registration.current.content;
    let reverted = registration.revert();
    if reverted.is_some() || official_totals::may_remove_unit(ctx, base, current.purpose)? {
        return Ok(reverted);
    }

    let owners = vec![Owner::new(ctx.vault, &base.community_id, UNKNOWN_OWNER.to_owned(), None)];
    Ok(Some(UnitContent { developer: None, representative: None, owners, ..*current }))
}

pub(super) fn find_undoable(ctx: &mut Context<'_>, claim: &Claim) -> Result<Option<Registration>> {
    if claim.state != ClaimStatus::Confirmed || PersonalData::unseal(ctx, claim)?.is_none() {
        return Ok(None);
    }

    let base = rolls::latest(ctx, &claim.community_id)?.ok_or(Error::NotFound)?;
    let registration = registrations::load(ctx, &base, std::slice::from_ref(claim))?.pop();
    Ok(registration.filter(Registration::is_in_force))
}

//! The chair's rulings on a nominee who has died or can no longer stand.
//!
//! Rejecting a nominee normally takes two reviewers, so these powers are narrow. Except for a
//! death, each ruling must agree with the roll or the committee. A removal is reported to the
//! nominee, and either they or any reviewer can send the nomination back to review.

use yepiao_assembly::message::set::Decision;
use yepiao_assembly::term::ownership::{Holding, OwnedUnit, Ownership};
use yepiao_store::voting::nomination::NominationStatus;

use crate::accounts::prelude::*;
use crate::owners::rolls::{self, holders, lookup, version};
use crate::owners::{claims, messages};
use crate::voting::convening::nominations::StoredNomination;
use crate::voting::convening::nominations::eligibility::{
    RollDoubt, find_doubt, find_holding_by_key, trace,
};
use crate::voting::convening::nominations::entry::{Target, lock};
use crate::voting::convening::nominations::order::check_list_editable;

text_enum! {
    /// Why the chair removed a nominee before the announcement.
    pub enum RemovalCause { Died, NotOnRoll, Duplicate, Sitting }
}

/// Removes a nominee before the announcement. The nomination then counts as rejected.
pub fn remove_nominee(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
    cause: RemovalCause,
) -> Result<StoredNomination> {
    let (mut stored, poll) = lock(ctx, access, target)?;
    check_list_editable(&poll)?;
    if matches!(stored.row.standing, NominationStatus::Rejected | NominationStatus::Withdrawn) {
        return Err(Refusal::StruckAlready.into());
    }

    let doubt = find_doubt(ctx, &poll, &stored)?;
    let is_justified = match cause {
        RemovalCause::Died => true,
        RemovalCause::NotOnRoll => doubt == Some(RollDoubt::NotOnRoll),
        RemovalCause::Duplicate => doubt == Some(RollDoubt::Duplicate),
        RemovalCause::Sitting => doubt == Some(RollDoubt::Sitting),
    };
    if !is_justified {
        return Err(Refusal::NomineeNotInDoubt.into());
    }

    let mut content = stored.content()?;
    content.removal = Some(cause);
    // The message also exposes a false report of a death. Someone who was nominated twice is still
    // a candidate, so it would mislead them.
    if let Some(phone) = content.phone.as_ref().filter(|_| cause != RemovalCause::Duplicate) {
        let decision = Decision::NominationRejected;
        messages::notify_of_decision(ctx, access.community(), decision, phone, &[])?;
    }
    stored.save_content(ctx, content)?;

    let details = [("poll", poll.row.id.as_str().into()), ("cause", cause.as_str().into())];
    audit::record_in_community(ctx, access, Action::NomineeRemoved, &stored.row.id, &details)?;
    Ok(stored)
}

/// Whether `new` could be the same person as `last`: a namesake in another unit, or a corrected
/// spelling in the same one. This keeps a nomination from being handed to someone else.
fn could_be_same_person(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    last: &Holding,
    new: &Holding,
) -> Result<bool> {
    // Unlike two ID numbers, the identities that merges generate can differ for one person.
    let mut holder = new.holder.clone();
    if has_merged_identity(ctx, community, last)? || has_merged_identity(ctx, community, new)? {
        holder.identity = None;
    }

    if new.unit != last.unit {
        return Ok(last.holder.resembles(&holder));
    }
    let unit = OwnedUnit { address: new.unit.clone(), is_flat: true, holders: vec![holder] };
    Ok(!matches!(last.compare(Some(&unit), &[]), Ownership::Sold))
}

fn has_merged_identity(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holding: &Holding,
) -> Result<bool> {
    let history = lookup::list_history(ctx, community, std::slice::from_ref(&holding.unit))?;
    let owners = history.iter().flat_map(|unit| &unit.content.owners);
    let mut identities =
        owners.filter(|owner| owner.is_merged()).filter_map(rolls::Owner::identity);
    Ok(identities.any(|identity| holding.holder.identity.as_ref() == Some(&identity.number)))
}

/// Links a nominee who could not be found to their entry on the roll. The reviews stay valid.
pub fn match_nominee(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
    address: &UnitAddress,
    name: &str,
) -> Result<StoredNomination> {
    let (stored, poll) = lock(ctx, access, target)?;
    let address = claims::validate_unit(address)?;
    let name = fields::line("name", name, 60)?;
    if find_doubt(ctx, &poll, &stored)? != Some(RollDoubt::NotOnRoll) {
        return Err(Refusal::NomineeNotInDoubt.into());
    }

    let community = access.community();
    let unit = version::find_typed_unit(ctx, community, &address)?.map(holders::to_owned_unit);
    let holder = rolls::find_holder(ctx, community, &address, &name, None)?;
    let (unit, holder) = unit.zip(holder).ok_or(Refusal::NomineeMismatch)?;

    let mut traced = trace(ctx, community, &stored)?;
    let holding =
        find_holding_by_key(ctx, community, &unit, &holder.key).ok_or(Refusal::NomineeMismatch)?;
    if !could_be_same_person(ctx, community, &traced.holding, &holding)? {
        return Err(Refusal::NomineeMismatch.into());
    }

    traced.link(holding, holder.key);
    let stored = traced.save(ctx)?;

    let details = [("poll", poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Action::NomineeMatched, &stored.row.id, &details)?;
    Ok(stored)
}

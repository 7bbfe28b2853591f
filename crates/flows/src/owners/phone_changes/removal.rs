//! An owner removes their own number from the roll.

use yepiao_store::owners::roll_unit;

use crate::accounts::prelude::*;
use crate::owners::pass::Owner;
use crate::owners::phone_changes::batch::{Batch, Outcome};
use crate::owners::phone_changes::{Cause, PhoneUpdate, notices};
use crate::owners::rolls;
use crate::owners::rolls::contact::GivenNumbers;

/// Removes an owner's number at their own request. The roll must be locked.
///
/// This is recorded like a change by staff, because codes then go to a co-owner, and because staff
/// could trigger it using a number that they control. The old number is notified, unless it has
/// just received the code.
pub fn remove_own_number(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<()> {
    let update = PhoneUpdate::new(owner.holder.clone(), Some(GivenNumbers::Removed));

    let mut batch = Batch::load(ctx, community, std::slice::from_ref(&update))?;
    let mut outcome = Outcome::default();
    batch.apply(ctx, &update, &mut outcome);
    if outcome.changed == 0 {
        return Ok(());
    }
    batch.write(ctx)?;

    let version = rolls::latest(ctx, community)?.ok_or(Refusal::NoRoll)?;
    let unit =
        roll_unit::find_in_version(ctx.conn, community, version.number, &owner.unit.sort_key())?;
    let subject = unit.as_ref().map_or(community.as_str(), |unit| unit.id.as_str());

    let mut details = Vec::new();
    if let Some(check) = &owner.check {
        let cause = Cause::Correction(subject);
        notices::notify_old_numbers(ctx, community, cause, &outcome.old_numbers)?;
        details.push(("check", serde_json::Value::from(check.as_str())));
    }
    audit::record(ctx, community, None, Action::OwnPhoneRemoved, subject, &details)
}

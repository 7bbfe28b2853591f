//! An owner removes their own number from the roll.

use yepiao_store::owners::roll_unit;

use crate::accounts::audit::{self, Action};
use crate::owners::pass::Owner;
use crate::owners::phone_changes::PhoneUpdate;
use crate::owners::phone_changes::batch::{Batch, Outcome};
use crate::owners::rolls;
use crate::owners::rolls::contact::GivenNumbers;
use crate::{Context, Refusal, Result};

/// It is remembered like a change by the staff, because the owner's codes go to a co-owner
/// afterwards, and because the staff could do it with a number of their own. The old number is not
/// told: it has just got the code. The roll must be locked.
pub fn remove_own_number(ctx: &mut Context<'_>, community: &str, owner: &Owner) -> Result<()> {
    let update = PhoneUpdate {
        holder: owner.holder.clone(),
        given: Some(GivenNumbers::Removed),
        ..PhoneUpdate::default()
    };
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
    audit::record(
        ctx,
        community,
        None,
        Action::OwnPhoneRemoved,
        unit.as_ref().map_or(community, |unit| unit.id.as_str()),
        &[],
    )
}

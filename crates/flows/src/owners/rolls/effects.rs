//! What a change of the roll would do to the owners. Staff see it before they make the change.

use yepiao_election::roll::Counting;

use crate::owners::phone_changes;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::compare_units;
use crate::owners::rolls::version::{Version, compute_holder_keys};
use crate::{Context, Refusal, Result, reactions};

pub struct Effects {
    /// The answers in running surveys and signed votes that would stop counting.
    pub lapsing_lines: u64,
    /// The right holders whose number for SMS would be given, changed or removed.
    pub changed_phones: usize,
}

/// The effects of a version with these units and numbers that follows `base`. Writes nothing.
pub(super) fn predict(
    ctx: &mut Context<'_>,
    base: &Version,
    counting: Counting,
    units: Vec<Unit>,
    phones: GivenPhones,
) -> Result<Effects> {
    let community = base.community_id.as_str();
    let roll = Unit::build_roll(&units, counting).map_err(|_| Refusal::RollContradicts)?;
    let holder_keys = compute_holder_keys(ctx, community, &roll);
    let lapsing_lines = reactions::count_lapsing_lines(ctx, community, &roll, &holder_keys)?;
    drop(roll);
    let updates = compare_units(ctx, community, Some(base), units, phones)?.phones;
    Ok(Effects {
        lapsing_lines,
        changed_phones: phone_changes::count_changes(ctx, community, &updates)?,
    })
}

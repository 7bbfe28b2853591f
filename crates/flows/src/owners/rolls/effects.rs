//! Predicts how a roll change would affect the owners, so that staff can review it first.

use yepiao_election::roll::Counting;

use crate::owners::phone_changes;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::compare_units;
use crate::owners::rolls::registrations;
use crate::owners::rolls::version::{Version, compute_holder_keys};
use crate::{Context, Refusal, Result, reactions};

#[derive(Clone, Copy)]
pub struct Effects {
    /// The number of responses to open surveys and recorded votes that would stop counting.
    pub lapsing_lines: u64,
    /// The number of right holders whose SMS number would be added, changed or removed.
    pub changed_phones: usize,
    /// The number of confirmed claims whose claimant would no longer be listed for the unit.
    pub lost_registrations: usize,
    /// The number of right holders who would stay in their unit but lose their ID number.
    pub lost_id_numbers: usize,
}

/// Predicts the effects of replacing `base` with these units and numbers. Writes nothing.
pub(super) fn predict(
    ctx: &mut Context<'_>,
    base: &Version,
    counting: Counting,
    units: Vec<Unit>,
    phones: GivenPhones,
) -> Result<Effects> {
    let community = &base.community_id;
    let roll = Unit::build_roll(&units, counting).map_err(|_| Refusal::RollContradicts)?;
    let holder_keys = compute_holder_keys(ctx, community, &roll);
    let lapsing_lines = reactions::count_lapsing_responses(ctx, community, &roll, &holder_keys)?;
    drop(roll);

    let lost_registrations = registrations::count_lost(ctx, base, &units)?;
    let old_units = Unit::list_by_version(ctx, community, base.number)?;
    let difference = compare_units(ctx, community, Some(base), old_units, units, phones)?;
    Ok(Effects {
        lapsing_lines,
        lost_registrations,
        lost_id_numbers: difference.lost_id_numbers,
        changed_phones: phone_changes::count_changes(ctx, community, &difference.phones)?,
    })
}

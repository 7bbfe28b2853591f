//! Previews the changes that an import would make to the roll.

use std::collections::{BTreeSet, HashSet};

use yepiao_assembly::roll_import::Preview;
use yepiao_election::roll::{Change, Counting};

use crate::owners::rolls::complete::{add_other_units, carry_decisions, collect_phones};
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::effects::{self, Effects};
use crate::owners::rolls::kept::KeptUnit;
use crate::owners::rolls::unknown;
use crate::owners::rolls::version::{Version, latest, load_roll};
use crate::{CommunityAccess, Context, Error, Refusal, Result};

/// The differences between the newest version of the roll and an import's accepted rows.
#[derive(Default)]
pub struct ImportChanges {
    /// The newest version; `None` if there is none.
    pub base: Option<Version>,
    /// Number of units in the newest version.
    pub units_before: usize,
    /// The changes, ordered by building, stairwell and room. A unit with an undecided row does not
    /// count as removed.
    pub changes: Vec<Change>,
    pub kept_units: Vec<KeptUnit>,
}

/// Compares an import with the newest version of the roll.
pub fn compare_with_latest(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    preview: &Preview,
    counting: Counting,
) -> Result<ImportChanges> {
    let community = access.community();
    let Some(base) = latest(ctx, community)? else {
        return Ok(ImportChanges::default());
    };

    // Hash the import's ID numbers, so that they can be compared with the keyed digests in the
    // stored roll.
    let mut units = Unit::from_preview(ctx.vault, community, preview);
    let kept_units =
        carry_decisions(ctx, &base, &mut units, &mut GivenPhones::new(), preview, &HashSet::new())?;
    let new = Unit::build_roll(&units, counting).map_err(|_| Refusal::RollContradicts)?;
    let old = load_roll(ctx, community, &base.id)?.1;

    let waiting_units = list_waiting_units(preview);
    let mut changes = unknown::list_labelled_changes(&old, &new);
    changes.retain(|change| {
        change.after.is_some() || !waiting_units.contains(&change.address.sort_key())
    });
    Ok(ImportChanges { base: Some(base), units_before: old.units().len(), changes, kept_units })
}

/// The sort keys of the units that have an undecided row.
fn list_waiting_units(preview: &Preview) -> BTreeSet<String> {
    preview.rows.iter().map(|row| row.unit.sort_key()).collect()
}

/// Predicts how an import's accepted rows would affect the owners in version `base`. Units with
/// undecided rows stay unchanged. Returns `None` if the rows conflict with the retained units.
pub fn predict_import(
    ctx: &mut Context<'_>,
    base: &Version,
    preview: &Preview,
    counting: Counting,
    keep_other_units: bool,
) -> Result<Option<Effects>> {
    let community = &base.community_id;
    let mut units = Unit::from_preview(ctx.vault, community, preview);
    let waiting_units = list_waiting_units(preview);
    if keep_other_units || !waiting_units.is_empty() {
        add_other_units(ctx, base, &mut units, |key| {
            keep_other_units || waiting_units.contains(key)
        })?;
    }

    let mut phones = collect_phones(ctx, community, &preview.taken);
    carry_decisions(ctx, base, &mut units, &mut phones, preview, &HashSet::new())?;
    match effects::predict(ctx, base, counting, units, phones) {
        Err(Error::Refused(Refusal::RollContradicts)) => Ok(None),
        predicted => predicted.map(Some),
    }
}

//! Keeps merged owners merged when a file replaces the roll.

use std::collections::HashMap;

use yepiao_assembly::spelling::name;
use yepiao_store::ids::OwnerId;

use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::version::Version;
use crate::{Context, Result};

/// Repeats the merges of `base` in every unit that still has the same name without an ID number.
/// The file's phone numbers move to the merged owner.
pub(in crate::owners::rolls) fn carry_merges(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut [Unit],
    phones: &mut GivenPhones,
) -> Result<()> {
    let imported_owners = || units.iter().flat_map(|unit| &unit.content.owners);
    if imported_owners().all(|owner| owner.identity().is_some()) {
        return Ok(());
    }

    let community = &base.community_id;
    let mut merged = HashMap::new();
    Unit::for_each_in_version(ctx, community, base.number, |_, unit| {
        for owner in unit.content.owners.into_iter().filter(Owner::is_merged) {
            merged.insert((unit.address.clone(), name::to_key(&owner.name)), owner);
        }
    })?;
    let names_by_identity: HashMap<String, String> = imported_owners()
        .filter_map(|owner| Some((owner.identity()?.number.clone(), owner.name.clone())))
        .collect();

    for Unit { address, content } in units {
        let identities: Vec<_> =
            content.owners.iter().filter_map(Owner::identity).cloned().collect();
        for owner in content.owners.iter_mut().filter(|owner| owner.identity().is_none()) {
            let holding = (address.clone(), name::to_key(&owner.name));
            let Some(earlier) = merged.remove(&holding) else { continue };
            let Some(identity) = earlier.identity() else { continue };

            // An old answer must not make the new file contradict itself.
            let is_renamed =
                names_by_identity.get(&identity.number).is_some_and(|name| *name != earlier.name);
            if is_renamed || identities.contains(identity) {
                continue;
            }

            move_numbers(
                phones,
                &owner.key(ctx.vault, community, address),
                &OwnerId::new(&identity.number),
            );
            owner.merge_into(identity, &earlier.name);
        }
        content.owners.sort();
    }
    Ok(())
}

fn move_numbers(phones: &mut GivenPhones, from: &OwnerId, to: &OwnerId) {
    let Some(GivenNumbers::Imported(numbers)) = phones.remove(from) else { return };
    let target = phones.entry(to.to_owned()).or_insert_with(|| GivenNumbers::Imported(Vec::new()));
    if let GivenNumbers::Imported(all) = target {
        all.extend(numbers);
    }
}

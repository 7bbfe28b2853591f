//! Keeps owners' identities when a file without ID numbers replaces the roll.

use yepiao_assembly::spelling::name;

use crate::base::prelude::*;
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::registrations::Person;
use crate::owners::rolls::version::Version;

/// Gives the owners of `base` that satisfy `is_carried` their identity back, in every unit that
/// still has the same name without an ID number. The file's phone numbers move to that identity.
pub(super) fn carry_identities(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut [Unit],
    phones: &mut GivenPhones,
    is_carried: fn(&Owner) -> bool,
) -> Result<()> {
    let imported_owners = || units.iter().flat_map(|unit| &unit.content.owners);
    if imported_owners().all(|owner| owner.identity().is_some()) {
        return Ok(());
    }

    let community = &base.community_id;
    let mut known: HashMap<_, Vec<Owner>> = HashMap::new();
    Unit::for_each_in_version(ctx, community, base.number, |_, unit| {
        let carried: Vec<Owner> = unit.content.owners.into_iter().filter(is_carried).collect();
        if !carried.is_empty() {
            known.insert(unit.address, carried);
        }
    })?;
    let names_by_identity: HashMap<String, String> = imported_owners()
        .filter_map(|owner| Some((owner.identity()?.number.clone(), owner.name.clone())))
        .collect();

    for Unit { address, content } in units {
        let Some(carried) = known.get(address) else { continue };
        let carried = Person::list(carried);
        let mut identities: Vec<_> =
            content.owners.iter().filter_map(Owner::identity).cloned().collect();

        for owner in content.owners.iter_mut().filter(|owner| owner.identity().is_none()) {
            let Some(earlier) = find_only_namesake(&carried, owner) else { continue };
            let Some(identity) = earlier.identity() else { continue };

            // The old roll must not make the new file contradict itself.
            let name = names_by_identity.get(&identity.number).unwrap_or(&earlier.name);
            let is_renamed = !name::is_same(name, &earlier.name);
            if is_renamed || identities.contains(identity) {
                continue;
            }

            let old_key = owner.key(ctx.vault, community, address);
            move_numbers(phones, &old_key, &OwnerId::new(&identity.number));
            owner.take_identity_from(earlier, name);
            identities.push(identity.clone());
        }
        content.owners.sort();
    }
    Ok(())
}

/// A name that two of a unit's owners share identifies neither.
fn find_only_namesake<'o>(people: &[Person<'o>], owner: &Owner) -> Option<&'o Owner> {
    let wanted = Person::of(owner);
    let mut namesakes = people.iter().filter(|person| person.has_name_of(&wanted));
    namesakes.next().filter(|_| namesakes.next().is_none()).map(|person| person.owner)
}

fn move_numbers(phones: &mut GivenPhones, from: &OwnerId, to: &OwnerId) {
    let Some(GivenNumbers::Imported(numbers)) = phones.remove(from) else { return };
    let target = phones.entry(to.to_owned()).or_insert_with(|| GivenNumbers::Imported(Vec::new()));
    if let GivenNumbers::Imported(all) = target {
        all.extend(numbers);
    }
}

//! Detects changes of ownership between two roll versions. These redirect a flat's codes to another
//! holder's phone, even if no stored number changes.

use yepiao_election::roll::UnitUse;

use crate::base::prelude::*;
use crate::base::vault::Vault;
use crate::owners::phone_changes::{Arrival, PhoneUpdate};
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::registrations::Person;

/// Collects one update for each right holder whose number a new version can change.
pub(super) struct Successions<'s> {
    vault: &'s Vault,
    community: &'s CommunityId,
    /// The keys of the right holders on the previous version.
    known: HashSet<OwnerId>,
    updates: BTreeMap<OwnerId, PhoneUpdate>,
}

impl<'s> Successions<'s> {
    pub(super) fn new<'u>(
        vault: &'s Vault,
        community: &'s CommunityId,
        old_units: impl Iterator<Item = &'u Unit>,
    ) -> Self {
        let known = old_units.flat_map(|unit| unit.list_holder_keys(vault, community)).collect();
        Self { vault, community, known, updates: BTreeMap::new() }
    }

    fn list_holders<'u>(&self, unit: &'u Unit) -> BTreeMap<OwnerId, Person<'u>> {
        let key = |owner: &Owner| owner.key(self.vault, self.community, &unit.address);
        unit.content.owners.iter().map(|owner| (key(owner), Person::of(owner))).collect()
    }

    fn update(&mut self, holder: &OwnerId) -> &mut PhoneUpdate {
        self.updates
            .entry(holder.to_owned())
            .or_insert_with(|| PhoneUpdate::new(holder.clone(), None))
    }

    fn add_arrival(&mut self, holder: &OwnerId, arrival: Arrival) {
        let is_newcomer = !self.known.contains(holder);
        let update = self.update(holder);
        update.is_newcomer = is_newcomer;
        update.arrivals.push(arrival);
    }

    /// Pairs a flat's outgoing holders with its incoming ones, first by name and then in order.
    pub(super) fn compare(&mut self, old: &Unit, new: &Unit) {
        // Skip parking spaces and storage rooms. Neighbours often trade them, and they carry no
        // response of their own.
        let is_flat =
            |unit: &Unit| matches!(unit.content.purpose, UnitUse::Residential | UnitUse::Shop);
        if !is_flat(old) && !is_flat(new) {
            return;
        }

        // If such a unit becomes a flat, all its holders count as new. Otherwise staff could hide a
        // change by temporarily relabelling a flat as a parking space.
        let mut outgoing = if is_flat(old) { self.list_holders(old) } else { BTreeMap::new() };
        let mut incoming = self.list_holders(new);
        incoming.retain(|key, _| outgoing.remove(key).is_none());

        let mut newcomers = Vec::new();
        for (key, person) in incoming {
            let namesake = outgoing.extract_if(.., |_, old| old.has_name_of(&person)).next();
            let Some((old_key, old_person)) = namesake else {
                newcomers.push(key);
                continue;
            };

            let arrival = if is_merge_undone(&old_person, &person) {
                // After a mistaken merge, the phone number may be the other person's.
                Arrival::Replaces(old_key)
            } else if old_person.is(&person) {
                Arrival::Continues(old_key)
            } else {
                Arrival::Namesake(old_key)
            };
            self.add_arrival(&key, arrival);
        }

        let mut outgoing = outgoing.into_keys();
        for key in newcomers {
            self.add_arrival(&key, outgoing.next().map_or(Arrival::Joins, Arrival::Replaces));
        }
        for key in outgoing {
            self.update(&key).has_left = true;
        }
    }

    /// Adds the numbers that were typed or imported.
    pub(super) fn into_updates(mut self, phones: GivenPhones) -> Vec<PhoneUpdate> {
        for (holder, given) in phones {
            self.update(&holder).given = Some(given);
        }
        self.updates.into_values().collect()
    }
}

/// Whether an owner was merged with a namesake, and now has no identity.
const fn is_merge_undone(old: &Person<'_>, new: &Person<'_>) -> bool {
    old.owner.is_merged() && new.owner.identity().is_none()
}

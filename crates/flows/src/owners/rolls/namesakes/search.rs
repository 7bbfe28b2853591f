//! Finds the namesakes in one pass over the roll, without comparing owners in pairs.

use std::sync::Arc;

use yepiao_assembly::spelling::name;
use yepiao_election::roll::{Counting, DeveloperHolding, Identity};

use crate::base::cache::{Cache, Cached};
use crate::base::expiry;
use crate::base::prelude::*;
use crate::base::vault::Vault;
use crate::owners::masked_lists::ROLL_LOADS;
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::version::Version;

/// Approximate memory needed for a unit's address and its owner's name and key.
const BYTES_PER_UNIT: usize = 512;

/// All owners with one name.
#[derive(Clone)]
pub struct Question {
    /// A keyed digest of the name.
    pub id: String,
    /// Ordered by their first unit.
    pub owners: Vec<Namesake>,
}

/// Somebody whom the roll treats as one person.
#[derive(Clone)]
pub struct Namesake {
    pub(super) key: OwnerId,
    pub(super) identity: Option<Identity>,
    pub name: String,
    pub units: Vec<UnitAddress>,
    pub has_id_number: bool,
    /// Whether an answer has given this person any of their units.
    pub is_merged: bool,
}

/// The questions of a version, ordered by their first unit.
pub(super) struct Questions(pub(super) Vec<Question>);

impl Cached for Questions {
    fn size_in_bytes(&self) -> usize {
        let owners = self.0.iter().flat_map(|question| &question.owners);
        let unit_count = owners.map(|owner| owner.units.len()).fold(1, usize::saturating_add);
        unit_count.saturating_mul(BYTES_PER_UNIT)
    }
}

pub(super) fn load_questions(ctx: &mut Context<'_>, version: &Version) -> Result<Arc<Questions>> {
    expiry::check_not_erased(ctx, &version.id)?;

    let cache: &Cache = ctx.cache;
    cache.get_or_load(&version.id, || -> Result<Questions> {
        let _slot = ROLL_LOADS.wait();
        let mut search = Search::default();
        Unit::for_each_in_version(ctx, &version.community_id, version.number, |_, unit| {
            search.add_unit(unit, version.counting());
        })?;
        Ok(search.into_questions(ctx.vault, &version.community_id))
    })
}

type Holding = (UnitAddress, Owner);

#[derive(Default)]
struct Search {
    /// The holdings under each name, with the position at which the name first appeared.
    by_name: HashMap<String, (usize, Vec<Holding>)>,
    developer_names: HashSet<String>,
}

impl Search {
    fn add_unit(&mut self, Unit { address, content }: Unit, counting: Counting) {
        for owner in content.owners {
            let name_key = name::to_key(&owner.name);
            let affects_count = match content.developer {
                None => counting.counts(content.purpose),
                // Unsold units are one voter already, so the first can stand for all of them.
                Some(DeveloperHolding::Unsold) => self.developer_names.insert(name_key.clone()),
                Some(DeveloperHolding::Undelivered) => false,
            };

            if owner.is_merged() || (affects_count && !owner.is_unknown()) {
                let position = self.by_name.len();
                let entry = self.by_name.entry(name_key);
                let (_, holdings) = entry.or_insert_with(|| (position, Vec::with_capacity(1)));
                holdings.push((address.clone(), owner));
            }
        }
    }

    fn into_questions(self, vault: &Vault, community: &CommunityId) -> Questions {
        let mut questions = Vec::new();
        for (name_key, (position, holdings)) in self.by_name {
            let lacks_id_number = holdings.iter().any(|(_, owner)| owner.last_four().is_none());
            if holdings.len() > 1 && lacks_id_number {
                let id = vault.keyed_digest("namesakes", &[community, &name_key]);
                let owners = group_by_person(vault, community, holdings);
                questions.push((position, Question { id, owners }));
            }
        }

        questions.sort_unstable_by_key(|(position, _)| *position);
        Questions(questions.into_iter().map(|(_, question)| question).collect())
    }
}

fn group_by_person(
    vault: &Vault,
    community: &CommunityId,
    holdings: Vec<Holding>,
) -> Vec<Namesake> {
    let mut people: Vec<Namesake> = Vec::new();
    let mut positions = HashMap::new();

    for (address, owner) in holdings {
        let key = owner.key(vault, community, &address);
        let has_id_number = owner.last_four().is_some();
        let position = *positions.entry(key.clone()).or_insert(people.len());

        if let Some(person) = people.get_mut(position) {
            person.units.push(address);
            person.has_id_number |= has_id_number;
            person.is_merged |= owner.is_merged();
        } else {
            people.push(Namesake {
                key,
                identity: owner.identity().cloned(),
                units: vec![address],
                has_id_number,
                is_merged: owner.is_merged(),
                name: owner.name,
            });
        }
    }
    people
}

//! Finds the namesakes whom staff can accept as one person without asking each of them.

use yepiao_assembly::spelling::name;

use crate::base::prelude::*;
use crate::owners::rolls::contact::{self, NumbersByHolder};
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::namesakes::{Namesake, Question};
use crate::owners::rolls::version::Version;

/// A couple may share a number. One under more names is an agent's or an office's, and says nothing
/// about who the owner is.
const MAX_NAMES_PER_NUMBER: usize = 2;

/// Returns the ids of the questions whose owners can be merged and all share a private number.
pub(super) fn find_likely_same<'q>(
    ctx: &mut Context<'_>,
    version: &Version,
    questions: impl Iterator<Item = &'q Question>,
    phones: &NumbersByHolder,
) -> Result<HashSet<&'q str>> {
    let mut candidates: Vec<(&str, &str)> = Vec::new();
    for question in questions {
        let id_number_count = question.owners.iter().filter(|owner| owner.has_id_number).count();
        if id_number_count < 2 {
            let numbers = list_common_numbers(&question.owners, phones);
            candidates.extend(numbers.into_iter().map(|number| (question.id.as_str(), number)));
        }
    }
    // The rest reads the whole roll.
    if candidates.is_empty() {
        return Ok(HashSet::new());
    }

    let names = load_names(ctx, version)?;
    let holders: Vec<OwnerId> = names.keys().cloned().collect();
    let all_phones = contact::load_all_numbers(ctx, &version.community_id, &holders)?;

    let mut names_by_number: HashMap<&str, HashSet<&str>> = HashMap::new();
    for (holder, name) in &names {
        for number in all_phones.get(holder).into_iter().flatten() {
            names_by_number.entry(number.as_str()).or_default().insert(name);
        }
    }

    candidates.retain(|(_, number)| {
        names_by_number.get(number).is_some_and(|names| names.len() <= MAX_NAMES_PER_NUMBER)
    });
    Ok(candidates.into_iter().map(|(id, _)| id).collect())
}

/// Lists the numbers that every one of these owners has.
fn list_common_numbers<'p>(owners: &[Namesake], phones: &'p NumbersByHolder) -> Vec<&'p str> {
    let Some((first, others)) = owners.split_first() else { return Vec::new() };
    let numbers_of = |owner: &Namesake| {
        phones.get(&owner.key).into_iter().flatten().map(|number| number.as_str())
    };

    numbers_of(first)
        .filter(|number| others.iter().all(|other| numbers_of(other).any(|own| own == *number)))
        .collect()
}

/// Loads the normalised name of every right holder in a version.
fn load_names(ctx: &mut Context<'_>, version: &Version) -> Result<HashMap<OwnerId, String>> {
    let vault = ctx.vault;
    let community = &version.community_id;

    let mut names = HashMap::new();
    Unit::for_each_in_version(ctx, community, version.number, |_, unit| {
        for owner in &unit.content.owners {
            names.insert(owner.key(vault, community, &unit.address), name::to_key(&owner.name));
        }
    })?;
    Ok(names)
}

//! Finds voters who share a right holder or a name.
//!
//! A housing agency can own a share of every flat (共有产权房), and a developer can stand in
//! thousands of rows without its number. Relating each of these voters to every other would take
//! gigabytes, so the findings about one voter are limited.

use std::collections::{BTreeSet, HashMap};

use super::build::{Holder, Voter};
use super::finding::Finding;

/// Up to this many voters with the same right holder are all paired with each other. A finding also
/// names at most this many namesakes.
const FEW: usize = 10;

/// The pairs of voters who share a right holder, in the order of their numbers.
pub(super) fn find_overlaps(voters: &[Voter], holders: &[Holder]) -> Vec<Finding> {
    let mut memberships: Vec<(usize, &Voter)> = voters
        .iter()
        .flat_map(|voter| voter.holders.iter().map(move |holder| (*holder, voter)))
        .collect();
    memberships.sort_unstable_by_key(|(holder, voter)| (*holder, voter.number));
    let mut pairs = Vec::new();
    for sharing in memberships.chunk_by(|(one, _), (other, _)| one == other) {
        // A chain keeps most pairs, and their decisions, when one voter is added or removed.
        let reach = if sharing.len() <= FEW { FEW } else { 1 };
        for (next, (_, first)) in (1..).zip(sharing) {
            pairs
                .extend(sharing.iter().skip(next).take(reach).map(|(_, second)| [*first, *second]));
        }
    }
    let list_numbers = |pair: &[&Voter; 2]| pair.map(|voter| voter.number);
    pairs.sort_unstable_by_key(list_numbers);
    pairs.dedup_by_key(|pair| list_numbers(pair));
    let to_finding = |pair: &[&Voter; 2]| {
        let [first, second] = pair.map(|voter| &voter.holders);
        let (fewer, more) =
            if first.len() <= second.len() { (first, second) } else { (second, first) };
        let shared = fewer.iter().filter(|holder| more.binary_search(holder).is_ok());
        let shared = shared.filter_map(|holder| Some(holders.get(*holder)?.name.clone())).collect();
        Finding::PartialOverlap { voters: list_numbers(pair), shared }
    };
    pairs.iter().map(to_finding).collect()
}

/// The right holders without a number, each with the first other voters who have a right holder of
/// the same name.
pub(super) fn find_unidentified(voters: &[Voter], holders: &[Holder]) -> Vec<Finding> {
    let memberships = || {
        voters.iter().flat_map(|voter| {
            voter.holders.iter().filter_map(move |holder| Some((voter, holders.get(*holder)?)))
        })
    };
    let unidentified =
        || memberships().filter(|(voter, holder)| !voter.developer && holder.identity.is_none());
    let mut of_name: HashMap<&str, BTreeSet<u32>> =
        unidentified().map(|(_, holder)| (holder.name.as_str(), BTreeSet::new())).collect();
    for (voter, holder) in memberships() {
        if let Some(numbers) = of_name.get_mut(holder.name.as_str()) {
            numbers.insert(voter.number);
        }
    }
    let to_finding = |(voter, holder): (&Voter, &Holder)| {
        let same = of_name.get(holder.name.as_str()).into_iter().flatten().copied();
        let same_name = same.filter(|other| *other != voter.number).take(FEW).collect();
        Finding::Unidentified { voter: voter.number, name: holder.name.clone(), same_name }
    };
    unidentified().map(to_finding).collect()
}

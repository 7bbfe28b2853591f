//! Finds voters who share a right holder or a name.
//!
//! A housing agency can own a share of every flat (共有产权房), and a developer can appear in thousands
//! of rows without an ID number. Listing every pair of such voters would take gigabytes, so the
//! number of findings per voter is capped.

use std::collections::{BTreeSet, HashMap};

use super::build::{Holder, Voter};
use super::finding::Finding;

/// The largest group of overlapping voters for which every pair is reported. It also limits the
/// namesakes listed in a finding.
const MAX_RELATED: usize = 10;

/// The pairs of voters who share a right holder, in the order of their numbers.
pub(super) fn find_overlaps(voters: &[Voter], holders: &[Holder]) -> Vec<Finding> {
    let mut memberships: Vec<(usize, &Voter)> = voters
        .iter()
        .flat_map(|voter| voter.holders.iter().map(move |holder| (*holder, voter)))
        .collect();
    memberships.sort_unstable_by_key(|(holder, voter)| (*holder, voter.number));

    let mut pairs = Vec::new();
    for sharing in memberships.chunk_by(|(one, _), (other, _)| one == other) {
        // In a large group, pair each voter only with the next. Most pairs, and the decisions on
        // them, then survive when a voter is added or removed.
        let reach = if sharing.len() <= MAX_RELATED { MAX_RELATED } else { 1 };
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

/// Reports each right holder without an ID number, along with the first few voters who share the
/// name.
pub(super) fn find_unidentified(voters: &[Voter], holders: &[Holder]) -> Vec<Finding> {
    let memberships = || {
        voters.iter().flat_map(|voter| {
            voter.holders.iter().filter_map(move |holder| Some((voter, holders.get(*holder)?)))
        })
    };
    let unidentified =
        || memberships().filter(|(voter, holder)| !voter.developer && holder.identity.is_none());

    let mut voters_by_name: HashMap<&str, BTreeSet<u32>> =
        unidentified().map(|(_, holder)| (holder.name.as_str(), BTreeSet::new())).collect();
    for (voter, holder) in memberships() {
        if let Some(numbers) = voters_by_name.get_mut(holder.name.as_str()) {
            numbers.insert(voter.number);
        }
    }

    let to_finding = |(voter, holder): (&Voter, &Holder)| {
        let same = voters_by_name.get(holder.name.as_str()).into_iter().flatten().copied();
        let same_name = same.filter(|other| *other != voter.number).take(MAX_RELATED).collect();
        Finding::Unidentified { voter: voter.number, name: holder.name.clone(), same_name }
    };
    unidentified().map(to_finding).collect()
}

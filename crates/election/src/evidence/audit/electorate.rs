//! Checks that the electorate is consistent and matches the voter details stored in each response.

use std::collections::{HashMap, HashSet};

use super::CheckedList;
use super::opening::Scope;
use crate::evidence::list::{LineLeaf, Opening, Purpose, Voter, Voters};
use crate::roll::UnitAddress;
use crate::weight::Weight;

pub(super) fn is_possible(electorate: &Voters, opening: &Opening) -> bool {
    let is_whole_roll = electorate.has_roll && electorate.others == Weight::ZERO;
    if !is_whole_roll && opening.purpose != Purpose::Petition {
        return false;
    }

    let scope = Scope::new(opening);
    let mut units = HashSet::new();
    let mut keys = HashSet::new();
    let mut sole_holders = HashSet::new();
    electorate.voters.iter().all(|voter| {
        // Two developers vote together for their unsold flats, and separately, under the same key,
        // for a flat that they own jointly.
        let is_distinct = voter.holders.len() > 1
            || (keys.insert(&voter.key)
                && voter.holders.iter().all(|holder| sole_holders.insert(holder)));

        is_distinct
            && voter.area > 0
            && (!electorate.has_roll || !voter.units.is_empty())
            && voter.units.iter().all(|unit| scope.covers(unit) && units.insert(unit))
    })
}

/// A response's voter details may differ from the electorate only if the roll changed during the
/// consultation.
pub(super) fn agrees_with_lines(electorate: &Voters, list: &CheckedList) -> bool {
    if list.opening.purpose != Purpose::Petition {
        let is_roll_unchanged =
            list.disclosure.is_some_and(|disclosure| disclosure.electorate.roll_versions == 0);
        return !is_roll_unchanged || has_every_signer(electorate, list);
    }

    let signers: HashSet<&String> = list.lines.iter().map(|line| &line.voter).collect();
    electorate.voters.iter().all(|voter| signers.contains(&voter.key))
        && if electorate.has_roll {
            has_every_signer(electorate, list)
        } else {
            list.conduct.is_some_and(|conduct| conduct.changed_voters == 0)
        }
}

fn has_every_signer(electorate: &Voters, list: &CheckedList) -> bool {
    let by_first_unit: HashMap<Option<&UnitAddress>, &Voter> =
        electorate.voters.iter().map(|voter| (voter.units.first(), voter)).collect();
    let has_signer = |line: &LineLeaf| {
        by_first_unit.get(&line.units.first()).is_some_and(|voter| {
            // A withdrawal from a petition has no holders.
            voter.key == line.voter
                && voter.matches_line(line)
                && (line.holders.is_empty() || voter.holders == line.holders)
        })
    };

    // Releases from before signed evidence used the latest roll, even after the deadline.
    list.lines.iter().filter(|line| line.number > list.end.joined).all(has_signer)
}

//! Checks that each identity number belongs to one right holder.

use std::collections::{BTreeMap, BTreeSet};

use yepiao_election::roll::IdentityKind;

use super::cells::shown;
use super::code::{OTHERS, RowCode, RowPosition};
use super::draft::Draft;
use super::field::Field;

/// Flags every row of an ID number that appears under two names, since either name could be wrong.
pub(super) fn compare(drafts: &mut [Draft]) {
    let mut names: BTreeMap<String, BTreeSet<(String, IdentityKind)>> = BTreeMap::new();
    let mut rows: BTreeMap<String, BTreeSet<RowPosition>> = BTreeMap::new();
    for draft in drafts.iter() {
        for owner in &draft.owners {
            if let Some(identity) = &owner.identity {
                names
                    .entry(identity.number.clone())
                    .or_default()
                    .insert((owner.name.clone(), identity.kind));
                rows.entry(identity.number.clone()).or_default().insert(draft.at);
            }
        }
    }
    names.retain(|_, names| names.len() > 1);

    for draft in drafts.iter_mut() {
        let identities = draft.owners.iter().filter_map(|owner| owner.identity.as_ref());
        let numbers = identities.map(|identity| identity.number.clone());
        let Some(number) = numbers.into_iter().find(|number| names.contains_key(number)) else {
            continue;
        };

        let at = draft.at;
        let with_number = rows.get(&number).into_iter().flatten().copied();
        let others = with_number.filter(|other| *other != at).take(OTHERS).collect();
        // This cannot be confirmed, because the roll allows only one name per ID number.
        draft.forbid_confirming(RowCode::TwoOwnersUnclear);
        let found = shown(Some(Field::IdNumber), &number);
        draft.add_problem(RowCode::TwoOwnersUnclear, Field::IdNumber, found, others);
        draft.doubts.disputed_number = Some(number);
    }
}

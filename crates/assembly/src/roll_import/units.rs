//! Compares the rows of one unit with each other.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::iter;

use yepiao_election::roll::{AreaBasis, DeveloperHolding, Identity, UnitAddress, UnitUse};
use yepiao_election::weight::{SquareMetres, exact_sum};

use super::code::{Correction, OTHERS, Repair, RowCode, RowPosition};
use super::draft::{Draft, Owner};
use super::field::Field;
use super::layout::mentions_transfer;
use super::notes::Note;
use super::reading::Reading;
use super::value::area::area;
use super::value::date;
use super::value::relation::Relation;

/// Normalises rooms and developer-held units, and fills gaps from other rows of the same unit.
pub(super) fn compare(reading: &mut Reading) {
    flag_date_serials(&mut reading.drafts);
    resolve_developer(&mut reading.drafts);
    let certified = mark_shared_certificates(&mut reading.drafts);
    reading.note(certified, Note::one_certificate);
    fill_from_same_unit(&mut reading.drafts);
    skip_non_owners(reading);
    flag_area_outliers(&mut reading.drafts);
}

/// Marks people who share a certificate as co-owners, unless a remark mentions a sale. Returns the
/// number of rows marked.
fn mark_shared_certificates(drafts: &mut [Draft]) -> usize {
    let mut count = 0_usize;
    for mut rows in group_multi_row_units(drafts) {
        rows.retain(|draft| draft.relation != Some(Relation::Other));

        // Text such as 办理中 (pending) is not a certificate number.
        let certificate =
            find_unique_value(&rows, |draft| Some(draft.certificate.clone())).unwrap_or_default();
        let is_one_owner = are_alike(&rows, |draft| draft.owners.clone());
        if certificate.bytes().filter(u8::is_ascii_digit).count() >= 3
            && !is_one_owner
            && find_unique_value(&rows, |draft| Some(draft.resold)) == Some(false)
        {
            rows.retain(|draft| draft.owners.iter().all(|owner| owner.share.is_none()));
            count = count.saturating_add(rows.len());
            for draft in rows {
                draft.co_owned = true;
            }
        }
    }
    count
}

/// Skips relatives and tenants. A unit with no listed owner is flagged for review instead of
/// dropped.
fn skip_non_owners(reading: &mut Reading) {
    let is_other = |draft: &Draft| draft.relation == Some(Relation::Other);
    if !reading.drafts.iter().any(is_other) {
        return;
    }

    let owned: HashSet<UnitAddress> = reading
        .drafts
        .iter()
        .filter(|draft| !is_other(draft))
        .map(|draft| draft.address.clone())
        .collect();
    reading.skip(|draft| is_other(draft) && owned.contains(&draft.address), Note::non_owners);
    for draft in reading.drafts.iter_mut().filter(|draft| is_other(draft)) {
        draft.flag_for_review(RowCode::OwnerPlaceholder, Field::Name, "家属或租户");
    }
}

/// The number of homes needed for a meaningful median area.
const MIN_HOMES_FOR_MEDIAN: usize = 20;
/// An area this many times above or below the median is an outlier.
const OUTLIER_FACTOR: u64 = 5;

/// Flags likely decimal errors, such as 895.6 m² among flats of 90 m². Villas are exempt.
fn flag_area_outliers(drafts: &mut [Draft]) {
    let Some(median) = find_median_area(drafts.iter().filter_map(Draft::home_area)) else { return };
    for draft in drafts {
        draft.flag_if_outlier(median);
    }
}

/// Returns `None` if there are too few homes.
pub(super) fn find_median_area(home_areas: impl Iterator<Item = u64>) -> Option<u64> {
    let mut areas: Vec<u64> = home_areas.collect();
    areas.sort_unstable();
    areas.get(areas.len().div_euclid(2)).copied().filter(|_| areas.len() >= MIN_HOMES_FOR_MEDIAN)
}

impl Draft {
    /// The area, if this is a home other than a villa.
    pub(super) fn home_area(&self) -> Option<u64> {
        self.area.filter(|_| self.likely_use() == UnitUse::Residential && !self.villa)
    }

    pub(super) fn flag_if_outlier(&mut self, median: u64) {
        let Some(area) = self.home_area() else { return };
        if area > median.saturating_mul(OUTLIER_FACTOR)
            || area.saturating_mul(OUTLIER_FACTOR) < median
        {
            self.flag_for_review(
                RowCode::AreaImplausible,
                Field::Area,
                &SquareMetres(area).to_string(),
            );
        }
    }
}

/// Flags rooms that became date serials. For example, `3-2` turns into `46083` (2 March 2026).
fn flag_date_serials(drafts: &mut [Draft]) {
    let is_day = |draft: &&mut Draft| date::is_day_number(&draft.address.room);
    let (days, others): (Vec<&mut Draft>, Vec<&mut Draft>) =
        drafts.iter_mut().filter(|draft| !draft.address.room.is_empty()).partition(is_day);
    // These may be real rooms if five-digit numbers are in use.
    if days.len() >= others.len() || others.iter().any(|draft| draft.address.room.len() >= 5) {
        return;
    }

    for draft in days.into_iter().filter(|draft| !draft.room_typed) {
        let room = std::mem::take(&mut draft.address.room);
        draft.flag_for_review(RowCode::UnitMissing, Field::Room, &room);
    }
}

/// Replaces `开发商` on unsold units with the developer's name, if the roll has exactly one developer.
fn resolve_developer(drafts: &mut [Draft]) {
    let mut known: BTreeMap<Identity, String> = BTreeMap::new();
    for draft in drafts.iter().filter(|draft| {
        draft.developer == Some(DeveloperHolding::Unsold) && draft.problems.is_empty()
    }) {
        if let [owner] = draft.owners.as_slice()
            && let Some(identity) = &owner.identity
        {
            known.insert(identity.clone(), owner.name.clone());
        }
    }

    let only = known.iter().next().filter(|_| known.len() == 1);
    for draft in drafts.iter_mut().filter(|draft| draft.has_developer_alias) {
        match only {
            Some((identity, name)) => {
                let owner = Owner {
                    name: name.clone(),
                    identity: Some(identity.clone()),
                    share: None,
                    phones: Vec::new(),
                };
                draft.owners = vec![owner];
                draft.correct(Field::Name, "开发商", name, Repair::OwnerPlaceholder);
            }
            None => draft.flag_for_review(RowCode::OwnerPlaceholder, Field::Name, "开发商"),
        }
    }
}

/// Groups the rows by unit, omitting units with only one row.
fn group_multi_row_units(drafts: &mut [Draft]) -> Vec<Vec<&mut Draft>> {
    fn to_key(draft: &Draft) -> [&str; 3] {
        [&draft.address.building, &draft.address.stair, &draft.address.room]
    }

    let mut rows: Vec<&mut Draft> =
        drafts.iter_mut().filter(|draft| !draft.address.room.is_empty()).collect();
    rows.sort_by(|one, other| to_key(one).cmp(&to_key(other)));

    let mut units = Vec::new();
    let mut rows = rows.into_iter().peekable();
    while let Some(first) = rows.next() {
        let mut unit =
            Vec::from_iter(iter::from_fn(|| rows.next_if(|draft| draft.address == first.address)));
        if !unit.is_empty() {
            unit.insert(0, first);
            units.push(unit);
        }
    }
    units
}

/// The value that the rows agree on, or `None` if it is missing or they conflict.
fn find_unique_value<T: PartialEq>(
    rows: &[&mut Draft],
    of: impl Fn(&Draft) -> Option<T>,
) -> Option<T> {
    let mut values = rows.iter().filter_map(|draft| of(draft));
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

/// Ranks area bases by legal precedence (建筑物区分所有权司法解释 8).
const fn rank_area_basis(basis: AreaBasis) -> u8 {
    match basis {
        AreaBasis::Register => 0,
        AreaBasis::Survey => 1,
        AreaBasis::Contract => 2,
    }
}

/// Fills a row's missing values from other rows of the same unit.
fn fill_from_same_unit(drafts: &mut [Draft]) {
    for rows in group_multi_row_units(drafts) {
        let area = find_unique_value(&rows, |draft| draft.area);
        let purpose = find_unique_value(&rows, |draft| draft.purpose);
        let basis =
            rows.iter().filter_map(|draft| draft.basis).min_by_key(|basis| rank_area_basis(*basis));
        let representative = find_unique_value(&rows, |draft| draft.representative.clone());
        let certificate = rows.iter().map(|draft| draft.certificate.clone()).max();
        let holding = find_unique_value(&rows, |draft| draft.developer);

        for draft in rows {
            let is_blank = draft
                .problems
                .iter()
                .any(|wait| wait.code == RowCode::AreaMissing && wait.found.trim().is_empty());
            if let Some(centi) = area.filter(|_| draft.area.is_none() && is_blank) {
                draft.area = Some(centi);
                draft.problems.retain(|wait| wait.code != RowCode::AreaMissing);
                let to = SquareMetres(centi).to_string();
                draft.correct(Field::Area, "", &to, Repair::FromSameUnit);
            }

            draft.purpose = draft.purpose.or(purpose);
            // The basis does not affect the count, so all rows get the most reliable one.
            draft.basis = basis;
            draft.developer = draft.developer.or(holding);
            draft.representative = draft.representative.take().or_else(|| representative.clone());
            if draft.certificate.is_empty() {
                draft.certificate = certificate.clone().unwrap_or_default();
            }
        }
    }
}

/// Drops duplicate rows and flags those that are not clearly co-owners. Also finds the rows held
/// back by a flagged row of the same unit.
pub(super) fn settle(drafts: &mut Vec<Draft>) -> (Vec<Correction>, BTreeSet<RowPosition>) {
    let mut repeated = Vec::new();
    let mut duplicates: BTreeSet<RowPosition> = BTreeSet::new();
    for rows in group_multi_row_units(drafts) {
        let mut kept: Vec<&mut Draft> = Vec::new();
        for draft in rows {
            match kept.iter().take(OTHERS).find(|first| is_duplicate(first, draft)) {
                Some(first) => {
                    duplicates.insert(draft.at);
                    repeated.push(Correction {
                        at: draft.at,
                        column: Field::Room,
                        from: draft.address.to_string(),
                        to: first.at.line.to_string(),
                        code: Repair::RowRepeated,
                    });
                }
                None => kept.push(draft),
            }
        }

        // Outdated rows are reviewed first, and hold back the unit's other rows until then.
        kept.retain(|draft| !draft.is_outdated());
        if kept.len() > 1 && !are_co_owners(&mut kept) {
            flag_duplicate_unit(kept);
        }
    }

    flag_incomplete_shares(drafts);
    drafts.retain(|draft| !duplicates.contains(&draft.at));

    let mut held = BTreeSet::new();
    for rows in group_multi_row_units(drafts) {
        if rows.iter().any(|draft| !draft.problems.is_empty()) {
            let free = rows.iter().filter(|draft| draft.problems.is_empty());
            held.extend(free.map(|draft| draft.at));
        }
    }
    (repeated, held)
}

/// Flags units whose shares total less than 100%, which suggests a missing co-owner.
fn flag_incomplete_shares(drafts: &mut [Draft]) {
    if drafts.iter().flat_map(|draft| &draft.owners).all(|owner| owner.share.is_none()) {
        return;
    }

    let mut shares: HashMap<UnitAddress, Option<u64>> = HashMap::new();
    for draft in drafts.iter() {
        let sum = shares.entry(draft.address.clone()).or_insert(Some(0));
        for owner in &draft.owners {
            let part = owner.share.as_deref().and_then(per_ten_thousand);
            *sum = part.and_then(|part| (*sum)?.checked_add(part));
        }
    }

    for draft in drafts.iter_mut().filter(|draft| !draft.owners.is_empty()) {
        if let Some(Some(1..9_900)) = shares.get(&draft.address) {
            let found: Vec<&str> =
                draft.owners.iter().filter_map(|owner| owner.share.as_deref()).collect();
            draft.flag_for_review(RowCode::TwoOwnersUnclear, Field::Share, &found.join("、"));
        }
    }
}

/// Whether a row duplicates an earlier one, ignoring phone numbers.
fn is_duplicate(first: &Draft, later: &Draft) -> bool {
    let owners = |draft: &Draft| {
        let names = draft
            .owners
            .iter()
            .map(|owner| (owner.name.clone(), owner.identity.clone(), owner.share.clone()));
        names.collect::<BTreeSet<_>>()
    };
    let same_facts = first.area == later.area
        && first.likely_use() == later.likely_use()
        && first.developer == later.developer;
    let known =
        !later.owners.is_empty() && later.owners.iter().all(|owner| owner.identity.is_some());
    let are_unflagged = first.problems.is_empty() && later.problems.is_empty();
    are_unflagged
        && known
        && same_facts
        && owners(first) == owners(later)
        && first.representative == later.representative
}

/// Whether a unit's rows are clearly co-owners. They must agree on the unit, name different people
/// and show joint ownership through complete shares, a representative, a merged cell or the word
/// 共有.
fn are_co_owners(rows: &mut [&mut Draft]) -> bool {
    let has_one_area = are_alike(rows, |draft| draft.area.unwrap_or(0));
    let agree = are_alike(rows, |draft| draft.developer)
        && are_alike(rows, Draft::likely_use)
        && are_alike(rows, |draft| draft.representative.clone().unwrap_or_default());

    let mut holders = BTreeSet::new();
    let twice =
        !rows.iter().flat_map(|draft| &draft.owners).all(|owner| holders.insert(owner.key()));
    if !agree || twice || !has_one_area {
        for draft in rows {
            draft.doubts.unconfirmable.push(RowCode::UnitTwice);
            draft.doubts.only_areas_differ = agree && !twice;
        }
        return false;
    }

    if rows.iter().any(|draft| draft.confirmed.contains(&RowCode::UnitTwice)) {
        for draft in rows {
            draft.used.push(RowCode::UnitTwice);
        }
        return true;
    }

    let owners: Vec<&Owner> = rows.iter().flat_map(|draft| &draft.owners).collect();
    let representative = rows.iter().find_map(|draft| draft.representative.as_ref());
    let represented =
        representative.is_some_and(|name| owners.iter().any(|owner| owner.name == *name));
    let later = rows.iter().skip(1).all(|draft| draft.co_owned);
    let is_declared = rows.iter().any(|draft| draft.co_owned && !draft.owners.is_empty());
    // 共有 in the buyers' row does not make the seller a co-owner.
    let has_one_history = are_alike(rows, |draft| mentions_transfer(&draft.remarks));
    represented
        || (has_one_history && (later || (is_declared && shares_are_consistent(&owners))))
        || shares_are_complete(&owners)
}

fn are_alike<T: PartialEq>(rows: &[&mut Draft], of: impl Fn(&Draft) -> T) -> bool {
    find_unique_value(rows, |draft| Some(of(draft))).is_some()
}

/// Whether the shares are consistent with a declared co-ownership (共有).
fn shares_are_consistent(owners: &[&Owner]) -> bool {
    let mut shares = owners.iter().filter_map(|owner| owner.share.as_deref());
    shares_are_complete(owners) || shares.all(|share| per_ten_thousand(share).is_none())
}

/// Whether every owner has a share and the shares total 100%.
fn shares_are_complete(owners: &[&Owner]) -> bool {
    let parts: Option<Vec<u64>> =
        owners.iter().map(|owner| per_ten_thousand(owner.share.as_deref()?)).collect();
    // Allow for rounding, as with thirds.
    parts.is_some_and(|parts| (9_900..=10_100).contains(&exact_sum(parts)))
}

/// `50%`, `1/2` or `0.5` in ten-thousandths.
fn per_ten_thousand(share: &str) -> Option<u64> {
    let number = |text: &str| area(text).centi();
    if let Some(percent) = share.strip_suffix('%') {
        return number(percent);
    }
    if let Some((part, whole)) = share.split_once('/') {
        return number(part)?.checked_mul(10_000)?.checked_div(number(whole)?);
    }
    if let Some((whole, part)) = share.split_once("分之") {
        return number(part)?.checked_mul(10_000)?.checked_div(number(whole)?);
    }
    let part = number(share)?;
    if part <= 100 { part.checked_mul(100) } else { Some(part) }
}

fn flag_duplicate_unit(rows: Vec<&mut Draft>) {
    let all: Vec<RowPosition> = rows.iter().map(|draft| draft.at).collect();
    for draft in rows {
        let others = all.iter().copied().filter(|at| *at != draft.at).take(OTHERS).collect();
        let address = draft.address.to_string();
        // Bypass `flag_for_review`, because confirmations have already been checked.
        draft.add_problem(RowCode::UnitTwice, Field::Room, address, others);
    }
}

//! Rebuilds the roll as it would be with all its amendments, but without its later imports.

use yepiao_election::package::{Part, extent_covers};
use yepiao_election::roll::Counting;
use yepiao_store::owners::roll::{self, RollOrigin};
use yepiao_store::owners::{claim, roll_unit};

use crate::accounts::prelude::*;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::{NewVersion, NextVersion, RemovalLimit, prepare_version};
use crate::owners::rolls::version::{Version, latest};

/// Units by their sort key.
type Units = BTreeMap<String, Unit>;

/// What the imports did to a unit.
#[derive(Clone, Copy)]
pub(crate) enum ImportEffect {
    Added,
    Removed,
    Changed,
}

pub(crate) struct Replay {
    base: Version,
    newest: Version,
    newest_units: Units,
    /// The units of `base`, with the later amendments inside the scope.
    units: Units,
    is_amended: bool,
    /// The units inside the scope that differ in the newest version.
    pub(crate) differences: Vec<(UnitAddress, ImportEffect)>,
}

impl Replay {
    /// `base` is the last version before the first import that followed `published`.
    pub(crate) fn load(
        ctx: &mut Context<'_>,
        published: &Version,
        base: Version,
        newest: Version,
        scope: &[Part],
    ) -> Result<Self> {
        let mut units = load_units(ctx, &base)?;
        let mut edits = list_edits(ctx, published, &newest)?;
        edits.retain(|edit| edit.version > base.number && extent_covers(scope, &edit.unit.address));

        let is_amended = !edits.is_empty();
        for Edit { unit, is_added, .. } in edits {
            let key = unit.address.sort_key();
            if is_added {
                units.insert(key, unit);
            } else {
                units.remove(&key);
            }
        }

        let newest_units = load_units(ctx, &newest)?;
        let mut differences = compare(&units, &newest_units);
        differences.retain(|(address, _)| extent_covers(scope, address));
        Ok(Self { base, newest, newest_units, units, is_amended, differences })
    }

    /// Returns a version that has these units inside the scope, and stores one if there is none.
    /// The caller must have locked the roll.
    pub(crate) fn into_version(
        self,
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
    ) -> Result<Version> {
        let Self { base, newest, newest_units, units, is_amended, differences } = self;
        if !is_amended {
            return Ok(base);
        }
        if differences.is_empty() && base.parking_as_area == newest.parking_as_area {
            return Ok(newest);
        }

        // Versions cannot branch, so a second one returns the community to its newest roll. The two
        // cancel out, and must not affect phone numbers, candidates or seats.
        let reason = format!("表决用的名册：第 {} 版，加上后来的更正", base.number);
        let replayed = store(ctx, access, units, base.counting(), &reason)?;

        let reason = format!("小区的名册仍和第 {} 版一样", newest.number);
        store(ctx, access, newest_units, newest.counting(), &reason)?;
        Ok(replayed)
    }
}

/// A row that a version ended or added.
struct Edit {
    version: i64,
    unit: Unit,
    is_added: bool,
}

/// Lists the edits of single units in order. Restoring a version counts as an edit where it takes
/// back a correction, but a confirmed claim stays until it is undone itself.
fn list_edits(ctx: &mut Context<'_>, since: &Version, newest: &Version) -> Result<Vec<Edit>> {
    let community = &since.community_id;
    let count = newest.number.saturating_sub(since.number);
    let mut versions = roll::page(ctx.conn, community, newest.number.saturating_add(1), count)?;
    versions.retain(|version| version.is_amendment() || version.is_restoration());

    let claims = claim::list_confirmed(ctx.conn, community)?;
    let claimed: BTreeSet<RollId> = claims.into_iter().filter_map(|claim| claim.roll_id).collect();

    let mut corrected_keys = BTreeSet::new();
    let mut claimed_keys = BTreeSet::new();
    let mut edits = Vec::new();
    for version in versions.into_iter().rev() {
        let mut rows = roll_unit::list_changed(ctx.conn, community, version.number)?;
        if version.is_restoration() {
            rows.retain(|row| {
                corrected_keys.contains(&row.place) && !claimed_keys.contains(&row.place)
            });
        }
        rows.sort_by_key(|row| row.since);

        let keys =
            if claimed.contains(&version.id) { &mut claimed_keys } else { &mut corrected_keys };
        for row in rows {
            let unit = Unit::open(ctx.vault, &row)?;
            let is_added = row.since == version.number;
            edits.push(Edit { version: version.number, unit, is_added });
            keys.insert(row.place);
        }
    }
    Ok(edits)
}

fn load_units(ctx: &mut Context<'_>, version: &Version) -> Result<Units> {
    let units = super::restore::load_units(ctx, version)?;
    Ok(units.into_iter().map(|unit| (unit.address.sort_key(), unit)).collect())
}

fn compare(old: &Units, new: &Units) -> Vec<(UnitAddress, ImportEffect)> {
    let keys: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
    let find_effect = |key: &String| match (old.get(key), new.get(key)) {
        (None, Some(unit)) => Some((unit.address.clone(), ImportEffect::Added)),
        (Some(unit), None) => Some((unit.address.clone(), ImportEffect::Removed)),
        (Some(before), Some(after)) if before != after => {
            Some((after.address.clone(), ImportEffect::Changed))
        }
        _ => None,
    };
    keys.into_iter().filter_map(find_effect).collect()
}

fn store(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    units: Units,
    counting: Counting,
    reason: &str,
) -> Result<Version> {
    let new = NewVersion {
        id: ctx.new_id(),
        previous: latest(ctx, access.community())?,
        origin: RollOrigin::Import,
        reason: Some(reason),
        counting,
        units: units.into_values().collect(),
        phones: GivenPhones::new(),
        removal_limit: RemovalLimit::Any,
    };

    let (next, _) = prepare_version(ctx, access, new)?;
    match next {
        NextVersion::Unchanged(version) => Ok(version),
        NextVersion::New(prepared) => {
            prepared.begin(ctx)?;
            prepared.write(ctx, 0..prepared.row_count())?;
            prepared.make_visible(ctx)
        }
    }
}

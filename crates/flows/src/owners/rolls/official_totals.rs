//! Keeps registrations from setting a quorum.
//!
//! A roll that began with a registration lists only the owners who came forward, so any few of them
//! would be a majority. It is *complete* from the first version that matches the official number
//! and area of the community's units. Until then, no poll or consultation can use it, and petitions
//! work as if there were no roll.
//!
//! A complete roll can be corrected like any other, but cannot fall below the official number of
//! units. A roll that began with an import is always complete. Nothing here reads a unit.

use yepiao_election::roll::UnitUse;
use yepiao_election::weight::SquareMetres;
pub use yepiao_store::owners::official_totals::OfficialTotals;
use yepiao_store::owners::{official_totals, roll};

use crate::Explanation;
use crate::accounts::committee::guards;
use crate::accounts::prelude::*;
use crate::owners::rolls::version::{Version, latest, lock_latest_version, read_totals};

/// Official documents often round the total, so a difference below 1 m² is ignored.
const AREA_ROUNDING: u64 = 100;
const MAX_UNITS: u64 = 1_000_000;
/// In 0.01 m².
const MAX_AREA: u64 = 100_000_000_000;
const MAX_SOURCE_LEN: usize = 100;

/// The units that count in a vote. Parking spaces are included only if the rules count them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Size {
    pub units: u64,
    /// In 0.01 m².
    pub area: u64,
}

impl Size {
    pub fn of_version(version: &Version) -> Result<Self> {
        Self::measure(version, version.parking_as_area)
    }

    fn measure(version: &Version, parking_as_area: bool) -> Result<Self> {
        let totals = read_totals(version)?;
        let parking = if parking_as_area { totals.parking } else { 0 };
        let weight = if parking_as_area { totals.with_parking } else { totals.without_parking };

        let counts = [totals.residential, totals.shops, totals.storage, parking];
        let units = counts.into_iter().fold(0, u64::saturating_add);
        Ok(Self { units, area: weight.area })
    }

    pub const fn of_official(totals: &OfficialTotals) -> Self {
        Self { units: totals.units.unsigned_abs(), area: totals.area.unsigned_abs() }
    }

    const fn matches(self, other: Self) -> bool {
        self.units == other.units && self.area.abs_diff(other.area) < AREA_ROUNDING
    }
}

/// False if the roll began with a registration, or if there is none yet.
pub fn began_with_import(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    Ok(roll::by_number(ctx.conn, community, 1)?.is_some_and(|first| !first.is_amendment()))
}

/// Returns the figures that this version must match. Those that treat parking spaces differently
/// do not apply, because a roll that lacks its parking spaces would still match them.
pub fn find(ctx: &mut Context<'_>, version: &Version) -> Result<Option<OfficialTotals>> {
    let official = official_totals::find(ctx.conn, &version.community_id)?;
    Ok(official.filter(|official| official.parking_as_area == version.parking_as_area))
}

/// Returns the figures if this version or an earlier one has matched them.
pub(crate) fn find_matched(
    ctx: &mut Context<'_>,
    version: &Version,
) -> Result<Option<OfficialTotals>> {
    let Some(official) = find(ctx, version)? else { return Ok(None) };

    let has_matched = official.matched_in.is_some_and(|number| number <= version.number)
        || Size::of_version(version)?.matches(Size::of_official(&official));
    Ok(has_matched.then_some(official))
}

/// Whether a quorum or a threshold may be computed from this version.
pub fn is_complete(ctx: &mut Context<'_>, version: &Version) -> Result<bool> {
    Ok(began_with_import(ctx, &version.community_id)? || find_matched(ctx, version)?.is_some())
}

/// Returns the newest version, unless it is incomplete.
pub fn latest_complete(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<Version>> {
    let Some(version) = latest(ctx, community)? else { return Ok(None) };
    Ok(is_complete(ctx, &version)?.then_some(version))
}

/// Refuses an incomplete version, and says what is missing.
pub(crate) fn check_complete(ctx: &mut Context<'_>, version: &Version) -> Result<()> {
    if is_complete(ctx, version)? {
        return Ok(());
    }

    let official = find(ctx, version)?.ok_or(Refusal::OfficialTotalsMissing)?;
    let messages = describe_gap(Size::of_version(version)?, Size::of_official(&official));
    let explanation = Explanation { messages, latest: None, fields: Vec::new() };
    Err(Error::Explained(Refusal::RollIncomplete, Box::new(explanation)))
}

/// Compares a roll with figures that it does not match, and says what to do about it.
pub fn describe_gap(roll: Size, official: Size) -> [String; 2] {
    let [advice_zh, advice_en] = match roll.units.cmp(&official.units) {
        std::cmp::Ordering::Less => [
            "请导入缺少的房屋，只要房号和面积，不用姓名",
            "Import the missing flats with their areas. They need no names",
        ],
        std::cmp::Ordering::Equal => {
            ["请在名册里核对各套房的面积", "Check the area of each flat on the roll"]
        }
        std::cmp::Ordering::Greater => {
            ["请看名册里有没有同一套房写了两遍", "Check whether the roll lists a flat twice"]
        }
    };

    let [roll_area, official_area] = [roll.area, official.area].map(SquareMetres);
    [
        format!(
            "名册上有 {} 套、{roll_area} 平方米，全小区应有 {} 套、{official_area} 平方米。{advice_zh}。总数填错了的，请更正总数。",
            roll.units, official.units
        ),
        format!(
            "The roll's flats number {} and cover {roll_area} m², but the official totals are {} and {official_area} m². {advice_en}. If the official totals were mistyped, correct them.",
            roll.units, official.units
        ),
    ]
}

/// Enters or corrects the official figures. New figures have to be matched anew.
pub fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    size: Size,
    source: &str,
) -> Result<()> {
    // Wrong figures would block the chair's own recall.
    guards::check_not_under_recall(ctx, access)?;

    let community = access.community();
    let newest = lock_latest_version(ctx, community)?.ok_or(Refusal::NoRoll)?;
    if began_with_import(ctx, community)? {
        return Err(Refusal::OfficialTotalsUnneeded.into());
    }

    let units = validate_figure("units", size.units, MAX_UNITS)?;
    let area = validate_figure("area_centi_m2", size.area, MAX_AREA)?;
    let source = fields::line("source", source, MAX_SOURCE_LEN)?;

    let unchanged = find(ctx, &newest)?.filter(|old| Size::of_official(old) == size);
    let matched_now = Size::of_version(&newest)?.matches(size).then_some(newest.number);
    let matched_in = unchanged.and_then(|old| old.matched_in).or(matched_now);

    let details = [
        ("units", units.into()),
        ("area_centi_m2", area.into()),
        ("source", source.as_str().into()),
    ];
    let row = OfficialTotals {
        community_id: community.clone(),
        units,
        area,
        parking_as_area: newest.parking_as_area,
        source,
        matched_in,
    };
    official_totals::save(ctx.conn, &row)?;
    audit::record_in_community(ctx, access, Action::OfficialTotalsEntered, &newest.id, &details)
}

fn validate_figure(field: &str, value: u64, max: u64) -> Result<i64> {
    if !(1..=max).contains(&value) {
        let messages =
            ["请照文件填一个大于 0 的数字", "Enter the positive number from the document"];
        return Err(fields::invalid_field(field, "out_of_range", messages));
    }
    Ok(i64::try_from(value)?)
}

/// Whether the newest version may lose a unit with this use and still be [admitted](admit_version).
pub(crate) fn may_remove_unit(
    ctx: &mut Context<'_>,
    newest: &Version,
    purpose: UnitUse,
) -> Result<bool> {
    let official = official_totals::find(ctx.conn, &newest.community_id)?;
    let Some(official) = official.filter(|official| official.matched_in.is_some()) else {
        return Ok(true);
    };

    let is_counted = purpose != UnitUse::Parking || official.parking_as_area;
    let size = Size::measure(newest, official.parking_as_area)?;
    Ok(!is_counted || size.units > Size::of_official(&official).units)
}

/// Notes that a new version completes the roll, or refuses one that would make it incomplete again.
/// An open recorded vote follows the newest version, so a check at its start would not be enough.
pub(super) fn admit_version(ctx: &mut Context<'_>, version: &Version) -> Result<()> {
    let community = &version.community_id;
    let Some(official) = official_totals::find(ctx.conn, community)? else { return Ok(()) };

    // A version that changes whether parking spaces count must not escape the lower limit.
    let size = Size::measure(version, official.parking_as_area)?;
    let wanted = Size::of_official(&official);

    if official.matched_in.is_some() && size.units < wanted.units {
        return Err(Refusal::BelowOfficialTotals.into());
    }
    if official.matched_in.is_none() && size.matches(wanted) {
        let matched = OfficialTotals { matched_in: Some(version.number), ..official };
        official_totals::save(ctx.conn, &matched)?;
    }
    Ok(())
}

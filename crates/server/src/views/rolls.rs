//! The units and voters of a roll, as shown to the public.

use yepiao_election::roll::{self, Change, Facet, MaskedUnit, MaskedVoter, UnitAddress, UnitUse};
use yepiao_election::weight::Weight;
use yepiao_flows::owners::rolls::{official_totals, unknown};
use yepiao_flows::voting::balloting::late_owners::Disclosure;

use crate::http::page::PageQuery;
use crate::prelude::*;

/// The size of the whole community according to an official document. Parking spaces are included
/// only if the roll counts them.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfficialTotals {
    /// The number of homes, shops and storage rooms.
    #[schema(minimum = 1, maximum = 1_000_000, example = 780)]
    pub units: u64,
    /// Their total area, in 0.01 m².
    #[schema(minimum = 1, example = 6_398_824)]
    pub area_centi_m2: u64,
    /// The document that the figures come from. It is public.
    #[schema(min_length = 1, max_length = 100, example = "2009 年房产测绘报告")]
    pub source: String,
}

impl From<official_totals::OfficialTotals> for OfficialTotals {
    fn from(row: official_totals::OfficialTotals) -> Self {
        let size = official_totals::Size::of_official(&row);
        Self { units: size.units, area_centi_m2: size.area, source: row.source }
    }
}

/// The address of a unit.
#[convert(into = UnitAddress)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Unit {
    /// The building (楼栋).
    #[serde(default)]
    #[schema(max_length = 40, example = "3栋")]
    pub(super) building: String,
    /// The stairwell (单元). Empty if there is none.
    #[serde(default)]
    #[schema(max_length = 40, example = "2单元")]
    pub(super) stair: String,
    /// The room number (房号).
    #[schema(min_length = 1, max_length = 40, example = "501室")]
    pub(super) room: String,
}

/// The address of a unit.
#[convert(from = UnitAddress)]
#[response]
#[derive(Clone)]
pub struct Address {
    /// The building (楼栋).
    building: String,
    /// The stairwell (单元). Empty if there is none.
    stair: String,
    /// The room number (房号).
    room: String,
}

/// A number of people and the total area that they own.
#[convert(from = Weight)]
#[response]
#[derive(Clone, Copy)]
pub struct Weights {
    people: u64,
    /// Area in 0.01 m².
    #[maps_to(area)]
    area_centi_m2: u64,
}

/// The string that serde writes for an enum value.
pub fn serde_name(value: impl Serialize) -> String {
    serde_json::to_value(value)
        .ok()
        .and_then(|value| value.as_str().map(str::to_owned))
        .unwrap_or_default()
}

/// A voter as shown on the public roll.
#[response]
pub struct RollVoter {
    /// The voter's number on the roll, starting at 1. Voters are ordered by their first unit.
    number: u32,
    /// The masked name, such as `王**`. Multiple names are joined with `、`.
    name: String,
    area_centi_m2: u64,
    units: Vec<RollVoterUnit>,
    /// Whether the owner is unknown and has to register before voting. If so, `name` is a
    /// placeholder.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_owner_unknown: bool,
}

/// A flat whose owners were identified or changed after the announcement.
#[convert(from = Disclosure)]
#[response]
pub struct LateOwner {
    /// The flat.
    unit: Address,
    /// The two staff members who checked the title document.
    checked_by: Vec<String>,
    /// When the second staff member gave their approval.
    approved_at: Rfc3339,
    /// Whether an old or new owner's name is also listed for another flat. Votes are neither split
    /// nor merged after the announcement.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    involves_other_flats: bool,
}

/// A unit of a voter.
#[response]
struct RollVoterUnit {
    #[serde(flatten)]
    unit: Address,
    #[serde(rename = "use")]
    purpose: UnitUse,
    area_centi_m2: u64,
    /// Whether the unit's area counts towards the voter's weight.
    counts: bool,
    /// Whether the unit was added or corrected after the roll was published. This field appears
    /// only on the public roll.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    corrected: bool,
}

impl From<MaskedVoter> for RollVoter {
    fn from(voter: MaskedVoter) -> Self {
        Self::with_corrections(voter, &[])
    }
}

impl RollVoter {
    /// Builds the view of a voter and marks the units that were corrected.
    pub fn with_corrections(voter: MaskedVoter, corrections: &[Change]) -> Self {
        let unit = |unit: MaskedUnit| RollVoterUnit {
            corrected: corrections.iter().any(|change| change.address == unit.address),
            unit: unit.address.into(),
            purpose: unit.purpose,
            area_centi_m2: unit.area,
            counts: unit.counts,
        };

        let units = voter.units.into_iter().map(unit).collect();
        Self {
            is_owner_unknown: voter.name == unknown::LABEL,
            number: voter.number,
            name: voter.name,
            area_centi_m2: voter.area,
            units,
        }
    }
}

/// How a unit changed between two versions of the roll.
#[convert(from = Change)]
#[response]
pub struct RollChange {
    #[serde(flatten)]
    #[maps_to(address)]
    unit: Address,
    /// The unit before the change. Missing if the unit was added.
    before: Option<PublicUnit>,
    /// The unit after the change. Missing if the unit was removed.
    after: Option<PublicUnit>,
    /// The names of the unit's properties that changed.
    facets: Vec<Facet>,
}

/// A unit as shown on the public roll.
#[convert(from = roll::Shown)]
#[response(as = UnitShown)]
struct PublicUnit {
    #[serde(rename = "use")]
    purpose: UnitUse,
    #[maps_to(area)]
    area_centi_m2: u64,
    /// The masked names of the unit's right holders.
    name: String,
}

/// Query parameters for filtering a list of voters.
#[paged]
#[query_params]
#[serde(deny_unknown_fields)]
pub struct VotersQuery {
    /// The unit's building (楼栋), written in any format.
    #[serde(default)]
    building: String,
    /// The unit's stairwell (单元).
    #[serde(default)]
    stair: String,
    /// The unit's room number (房号), or its whole address. If omitted, all voters are listed.
    #[serde(default)]
    room: String,
}

/// A parsed [`VotersQuery`].
pub struct VotersFilter {
    /// Number of rows to read.
    pub limit: i64,
    /// The page starts after this voter number.
    pub after_number: u32,
    /// If set, only the voters of this unit are returned. The address is not normalised yet.
    pub unit: Option<UnitAddress>,
}

impl VotersQuery {
    pub fn parse(&self) -> Result<VotersFilter, Code> {
        let (limit, after_number) = self.page().parse_numbered(0)?;

        let unit = (!self.room.trim().is_empty()).then(|| UnitAddress {
            building: self.building.clone(),
            stair: self.stair.clone(),
            room: self.room.clone(),
        });
        Ok(VotersFilter { limit, after_number, unit })
    }
}

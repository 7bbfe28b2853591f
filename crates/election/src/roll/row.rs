//! The rows that a roll is built from: one for each unit and right holder.
//!
//! Rows have no phone numbers, because those do not affect ownership and can change while the roll
//! is frozen. The law also forbids keeping unnecessary data (个人信息保护法 6, 19).

use serde::{Deserialize, Serialize};

/// A unit's address, spelled as it was announced.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnitAddress {
    /// The building (楼栋).
    pub building: String,
    /// The stairwell (单元), or empty if there is none.
    pub stair: String,
    /// The flat number (房号).
    pub room: String,
}

/// The unit's use (用途).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UnitUse {
    /// A home (住宅).
    Residential,
    /// A shop (商铺).
    Shop,
    /// A parking space (车位). Its area counts only if the rule set says so (指导规则 25).
    Parking,
    /// A storage room (储藏) with its own area, which always counts.
    Storage,
}

/// The source of a unit's area, from most to least authoritative (建筑物区分所有权司法解释 8).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AreaBasis {
    /// 登记: the real-estate register.
    Register,
    /// 实测: the survey, where nothing is registered yet.
    Survey,
    /// 合同: the sales contract, where nothing is surveyed yet.
    Contract,
}

/// Why a unit counts as the developer's 建设单位持有 (建筑物区分所有权司法解释 9).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeveloperHolding {
    /// The unit has not been sold (未售).
    Unsold,
    /// 未交付: sold, but not handed over; the row may name the buyer.
    Undelivered,
}

/// The kind of an identity number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IdentityKind {
    /// An individual's ID card (居民身份证), passport or similar document.
    Person,
    /// An organisation's unified social credit code (统一社会信用代码).
    Organisation,
}

/// The ID number that identifies a right holder across rows. The importer normalises it to
/// half-width characters with no spaces and an upper-case X.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Identity {
    /// Whether the number belongs to a person or an organisation.
    pub kind: IdentityKind,
    /// The number itself.
    pub number: String,
}

/// Omits the number, which must not appear in a log.
impl std::fmt::Debug for Identity {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?}(…)", self.kind)
    }
}

/// One right holder of one unit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HolderRow {
    /// The unit.
    pub address: UnitAddress,
    /// The unit's use (用途).
    pub purpose: UnitUse,
    /// The floor area (专有面积) in 0.01 m².
    pub area: u64,
    /// The source of the area (面积依据).
    pub area_basis: AreaBasis,
    /// The title certificate number (权证号), or empty if none has been issued.
    pub certificate: String,
    /// The right holder's name (权利人姓名).
    pub name: String,
    /// The ID number (证件号码). Holders without one are never merged.
    pub identity: Option<Identity>,
    /// The ownership share (份额), as it was entered.
    pub share: Option<String>,
    /// Why the developer holds the unit (建设单位持有), if it does.
    pub developer: Option<DeveloperHolding>,
    /// The person who votes for a co-owned unit (表决代表, 指导规则 25).
    pub representative: Option<String>,
    /// The guardian (监护人) of a minor or a person without legal capacity (民法典 19-23).
    pub guardian: Option<String>,
}

impl std::fmt::Display for UnitAddress {
    /// `3-2-501`, without the parts that are empty.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let parts = [&self.building, &self.stair, &self.room];
        let mut parts = parts.into_iter().filter(|part| !part.is_empty());
        f.write_str(parts.next().map_or("", String::as_str))?;
        parts.try_for_each(|part| write!(f, "-{part}"))
    }
}

//! Units whose owner is unknown (业主不详). They count in both totals, but nobody can act for them
//! until the owner registers.
//!
//! The roll's format requires a name, so these units have a placeholder instead. Its mask, `待**`,
//! is covered by the roll's digests and stays in the record. People are shown [`LABEL`].

use yepiao_election::roll::{self, Change, MaskedRoll, Roll, Voter};
use yepiao_store::owners::roll_unit;

use crate::base::prelude::*;
use crate::owners::rolls::content::{Owner, Unit, UnitContent};

/// Visitors can cause [`is_mostly_nameless`], so it reads only this many units.
const SAMPLE_SIZE: i64 = 100;

/// Takes the place of the masked name on screens and printouts.
pub const LABEL: &str = "业主不详，请登记";
/// The same for a flat whose owners have all died.
pub const DECEASED_LABEL: &str = "业主已故，请登记";
pub const LABELS: [&str; 2] = [LABEL, DECEASED_LABEL];

/// An import stores the first of these. API clients can also confirm the word in their file.
const PLACEHOLDERS: &[&str] = &[
    "待查",
    "待定",
    "待核实",
    "待确认",
    "待补",
    "待补充",
    "不详",
    "业主不详",
    "不明",
    "未知",
    "未登记",
    "未填",
    "未入住",
    "暂无",
    "暂缺",
    "无",
    "无人",
    "无主",
    "无名氏",
    "空",
    "空白",
    "空置",
    "空房",
    "空户",
    "业主",
    "户主",
    "房主",
    "房东",
    "出租",
    "租户",
    "租客",
    "unknown",
    "vacant",
];

fn is_placeholder(name: &str) -> bool {
    PLACEHOLDERS.iter().any(|word| word.eq_ignore_ascii_case(name))
}

impl Owner {
    /// Whether this entry stands in for an owner whom nobody knows.
    pub(crate) fn is_unknown(&self) -> bool {
        self.identity().is_none() && is_placeholder(&self.name)
    }
}

impl UnitContent {
    /// Whether the roll names nobody who could vote for this unit.
    pub fn is_owner_unknown(&self) -> bool {
        self.developer.is_none() && self.is_nameless()
    }

    pub(crate) fn is_nameless(&self) -> bool {
        self.owners.iter().all(Owner::is_unknown)
    }
}

/// Whether most of the roll's first units have no name, or there is no roll.
pub fn is_mostly_nameless(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    let rows = roll_unit::page(ctx.conn, community, None, "", SAMPLE_SIZE)?;
    let units: Vec<Unit> =
        rows.iter().map(|row| Unit::open(ctx.vault, row)).collect::<Result<_>>()?;

    let named_count = units.iter().filter(|unit| !unit.content.is_owner_unknown()).count();
    Ok(units.is_empty() || named_count.saturating_mul(2) < units.len())
}

fn is_owner_unknown(roll: &Roll, unit: &roll::Unit) -> bool {
    let mut holders = unit.holders.iter().filter_map(|(holder, _)| roll.holders().get(*holder));
    unit.developer.is_none()
        && holders.all(|holder| holder.identity.is_none() && is_placeholder(&holder.name))
}

/// Returns the voter's unit if its owner is unknown. Such a voter never has a second unit.
pub(crate) fn find_unit<'r>(roll: &'r Roll, voter: &Voter) -> Option<&'r UnitAddress> {
    let unit = roll.units().get(*voter.units.first()?)?;
    is_owner_unknown(roll, unit).then_some(&unit.address)
}

/// Prepares the masked form of `roll` for display. The result no longer matches its digest.
pub(crate) fn label_voters(roll: &Roll, mut masked: MaskedRoll) -> MaskedRoll {
    for (voter, shown) in roll.voters().iter().zip(&mut masked.voters) {
        if find_unit(roll, voter).is_some() {
            LABEL.clone_into(&mut shown.name);
        }
    }
    masked
}

fn list_units(roll: &Roll) -> HashSet<&UnitAddress> {
    let units = roll.units().iter().filter(|unit| is_owner_unknown(roll, unit));
    units.map(|unit| &unit.address).collect()
}

/// Lists the differences between two rolls for display.
pub(crate) fn list_labelled_changes(older: &Roll, newer: &Roll) -> Vec<Change> {
    let unknown_before = list_units(older);
    let unknown_after = list_units(newer);
    let mut changes = newer.changes_since(older);

    for Change { address, before, after, .. } in &mut changes {
        for (side, unknown) in [(before, &unknown_before), (after, &unknown_after)] {
            if let Some(shown) = side
                && unknown.contains(&*address)
            {
                LABEL.clone_into(&mut shown.name);
            }
        }
    }
    changes
}

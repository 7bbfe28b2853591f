//! Deletes data that were used only by erased versions of a roll. Other data must stay, because an
//! unchanged unit's row belongs to several versions, and the phone numbers belong to all versions.

use yepiao_store::owners::{roll, roll_contact, roll_namesake, roll_unit};
use yepiao_store::upkeep::erasure;

use crate::base::prelude::*;
use crate::owners::rolls::content::Unit;

/// Number of units read per query.
const BATCH_SIZE: i64 = 500;

/// Deletes the units that are in no retained version, and the phone numbers of people who own no
/// remaining unit. The community must be locked.
pub(crate) fn erase_unused_units(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    let erasures = erasure::list(ctx.conn, community)?.into_iter();
    let erased_ids: HashSet<String> =
        erasures.filter(|row| row.done_at.is_some()).map(|row| row.subject).collect();
    let versions = roll::page(ctx.conn, community, i64::MAX, i64::MAX)?.into_iter();
    let retained_numbers: BTreeSet<i64> = versions
        .filter(|version| !erased_ids.contains(version.id.as_str()))
        .map(|version| version.number)
        .collect();

    let mut holders = HashSet::new();
    let mut after = String::new();
    loop {
        let rows = roll_unit::page_all_versions(ctx.conn, community, &after, BATCH_SIZE)?;
        let Some(last) = rows.last() else { break };
        after = last.id.to_string();
        for row in rows {
            if row.until.is_some_and(|until| {
                retained_numbers.range(row.since..).next().is_none_or(|first| *first >= until)
            }) {
                roll_unit::erase(ctx.conn, &row)?;
            } else {
                let unit = Unit::open(ctx.vault, &row)?;
                holders.extend(unit.list_holder_keys(ctx.vault, community));
            }
        }
    }

    let answers = roll_namesake::list(ctx.conn, community)?;
    let answered_keys = answers.iter().map(|(holder, _)| holder);
    let unused_keys: Vec<&OwnerId> = answered_keys.filter(|key| !holders.contains(*key)).collect();
    roll_namesake::delete(ctx.conn, community, &unused_keys)?;

    let contacts = roll_contact::holders(ctx.conn, community)?.into_iter();
    let unused_ids: Vec<String> =
        contacts.filter(|(_, holder)| !holders.contains(holder)).map(|(id, _)| id).collect();
    Ok(roll_contact::delete(ctx.conn, &unused_ids)?)
}

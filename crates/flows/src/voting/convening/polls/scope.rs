//! A poll's scope (表决范围), meaning the buildings and stairwells that vote. Its roll is derived from
//! a version of the community's roll by [`rolls::open_part`].

use std::sync::Arc;

use yepiao_assembly::english::english_part;
use yepiao_assembly::scope::add_to_title;
use yepiao_election::package::{Part, extent_label};
use yepiao_election::roll::Roll;

use crate::Explanation;
use crate::owners::masked_lists::MaskedList;
use crate::voting::convening::polls::{Context, Error, Refusal, current_version_id};
use crate::voting::convening::prelude::*;

impl Poll {
    /// Returns the title for printouts and lists, including the scope if it is limited.
    pub fn title_with_scope(&self) -> String {
        add_to_title(&self.row.title, &self.scope)
    }
}

/// Returns the index of the first building or stairwell that has no voters.
pub(super) fn find_empty_part(scope: &[Part], roll: &Roll) -> Option<usize> {
    let unit_positions = roll.voters().iter().flat_map(|voter| &voter.units);
    let units = unit_positions.filter_map(|unit| roll.units().get(*unit));
    scope.iter().position(|part| !units.clone().any(|unit| part.covers(&unit.address)))
}

/// Validates a new scope. The scope determines who is on the roll, so it cannot change once the
/// roll is published.
pub(super) fn check_new_scope(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if poll.phase() != Phase::Draft {
        let messages = [
            "名册已经公示，表决范围不能再改；要改，请先在“进度”里退回草稿，改好后重新公示名册",
            "You cannot change who votes once the roll is published. Go back to the draft, make the change and publish the roll again",
        ];
        return Err(Error::field("/extent", "extent_fixed", messages));
    }
    if poll.scope.is_empty() {
        return Ok(());
    }

    let community = &poll.row.community_id;
    let Some(version) = rolls::latest(ctx, community)? else {
        let messages = [
            "请先导入业主名册，再选楼栋和单元",
            "Import the roll first, then choose buildings and stairwells",
        ];
        return Err(Error::field("/extent", "no_roll", messages));
    };

    let roll = rolls::load_part(ctx, community, &version.id, &poll.scope)?;
    let Some(position) = find_empty_part(&poll.scope, &roll) else { return Ok(()) };

    let label = poll.scope.get(position).map_or_default(Part::label);
    let label_en = poll.scope.get(position).map_or_default(english_part);
    let messages = [
        format!("名册上的“{label}”没有有表决权的房屋；请照名册上的写法选楼栋和单元"),
        format!(
            "No units in {label_en} can vote. Enter the building and stairwell as they appear on the roll"
        ),
    ];
    Err(Error::field(format!("/extent/{position}"), "no_unit", messages))
}

/// Returns the roll version that applies to a poll. This is the published version with its
/// corrections, or the newest version if the poll is a draft.
pub(crate) fn find_effective_version(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<RollId>> {
    match current_version_id(ctx, poll)? {
        Some(version) => Ok(Some(version)),
        None => Ok(rolls::latest(ctx, &poll.row.community_id)?.map(|version| version.id)),
    }
}

/// The voters of a poll according to this version of the roll.
pub(crate) fn load_voter_list(
    ctx: &mut Context<'_>,
    poll: &Poll,
    version: &RollId,
) -> Result<Arc<MaskedList>> {
    rolls::version::load_masked_part(ctx, &poll.row.community_id, version, &poll.scope)
}

/// Fails with an explanation if the address is outside the poll's scope. The result depends only on
/// the address, so it does not reveal whether the flat exists.
pub fn check_in_scope(ctx: &mut Context<'_>, poll: &Poll, typed: &UnitAddress) -> Result<()> {
    if poll.scope.is_empty() {
        return Ok(());
    }

    let unit = rolls::normalize_address(ctx, &poll.row.community_id, typed)?;
    // An address with no building or stairwell may just be incomplete, and could still be in scope.
    let may_cover = |part: &Part| {
        part.covers(&unit) || (part.building == unit.building && unit.stair.is_empty())
    };
    if unit.building.is_empty() || poll.scope.iter().any(may_cover) {
        return Ok(());
    }

    let label = extent_label(&poll.scope);
    let label_en = poll.scope.iter().map(english_part).collect::<Vec<_>>().join(" and ");
    let messages = [
        format!("这次只由{label}的业主表决。您填的房号不在这个范围里，不用投票，不是名册漏登"),
        format!(
            "Only owners in {label_en} can take part in this poll, so this flat is not included. \
             This is not a mistake in the roll"
        ),
    ];
    let explanation = Box::new(Explanation { messages, latest: None, fields: Vec::new() });
    Err(Error::Explained(Refusal::OutsideScope, explanation))
}

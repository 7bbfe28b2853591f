//! Discloses the decisions about the roll that affect the quorum or let somebody vote.

use yepiao_assembly::notice::{Kind, Notice, Part};
use yepiao_election::package::extent_covers;
use yepiao_election::weight::SquareMetres;

use crate::owners::rolls::official_totals::Size;
use crate::owners::rolls::{namesakes, unknown, voting_names};
use crate::voting::balloting::late_owners;
use crate::voting::convening::nominations::{self, FormCounts, RollDoubt};
use crate::voting::convening::prelude::*;

/// A notice has to fit on a board, so longer lists are truncated and followed by a total.
const MAX_LISTED_UNITS: usize = 60;

/// Appends disclosures to a draft. Roll and result notices list the affected flats, and the
/// candidate notice states how many forms were left out.
pub(super) fn add_to_notice(ctx: &mut Context<'_>, poll: &Poll, draft: &mut Notice) -> Result<()> {
    let notes = match draft.kind {
        Kind::Roll => describe_roll(ctx, poll)?,
        Kind::Candidates => describe_excluded_forms(ctx, poll)?,
        Kind::Result => describe_late_changes(ctx, poll)?,
        _ => return Ok(()),
    };

    if let Some(part) = draft.parts.iter_mut().find(|part| part.part == Part::Matter) {
        part.text.push_str(&notes);
    }
    Ok(())
}

fn describe_late_changes(ctx: &mut Context<'_>, poll: &Poll) -> Result<String> {
    let approvals = late_owners::list_disclosures(ctx, poll)?;
    let mut units: Vec<UnitAddress> = approvals.into_iter().map(|approval| approval.unit).collect();
    units.sort_by_key(UnitAddress::sort_key);
    units.dedup();

    // The signed disclosure explains the changes, but does not name the flats.
    let mut notes = describe("业主变更的房号", &[units]);

    for candidate in nominations::list_doubts(ctx, poll)? {
        if candidate.doubt == RollDoubt::NotOnRoll {
            let name = candidate.name;
            notes.push_str(&format!("\n候选人{name}已不在最新的业主名册上，任职资格待核实。"));
        }
    }
    Ok(notes)
}

/// Returns a paragraph that counts the forms which nobody reviewed, or nothing if there are none.
fn describe_excluded_forms(ctx: &mut Context<'_>, poll: &Poll) -> Result<String> {
    let FormCounts { waiting, dismissed } = nominations::count_forms(ctx, poll)?;
    let total = waiting.saturating_add(dismissed);
    if total == 0 {
        return Ok(String::new());
    }

    Ok(format!(
        "\n另有 {total} 份网上报名表没有进入审查：未核对本人 {waiting} 份，已退回 {dismissed} 份。交过表的业主可以凭报名回执提出异议。"
    ))
}

fn describe_roll(ctx: &mut Context<'_>, poll: &Poll) -> Result<String> {
    let Some(version) = polls::current_version_id(ctx, poll)? else { return Ok(String::new()) };
    let community = &poll.row.community_id;
    let summary = namesakes::summarize(ctx, community, &version, &poll.scope)?;

    let roll = rolls::load_part(ctx, community, &version, &poll.scope)?;
    let voters = roll.voters().iter();
    let unknown_units =
        voters.filter_map(|voter| unknown::find_unit(&roll, voter)).cloned().collect();

    // A false report of death would take a vote away, so owners must be able to see it.
    let mut bereaved = voting_names::list_bereaved_units(ctx, community, &version)?;
    bereaved.retain(|unit| extent_covers(&poll.scope, unit));

    let official = polls::find_official_totals(ctx, poll)?.map(|official| {
        let Size { units, area } = Size::of_official(&official);
        let area = SquareMetres(area);
        format!(
            "\n名册从业主登记开始建立。全小区共 {units} 套、{area} 平方米，依据：{}。",
            official.source
        )
    });

    let notes = [
        official.unwrap_or_default(),
        describe("业主同名，经核对是同一个人的", &summary.merged),
        describe("业主同名，经核对不都是同一个人的", &summary.separate),
        describe("业主同名，尚未核对，暂按不同的人计算的", &summary.unanswered),
        describe("业主不详，已计入总数，请业主凭产权证明登记后投票的", &[unknown_units]),
        describe("有业主已故，请继承人带证明材料登记后投票的", &[bereaved]),
    ];
    Ok(notes.concat())
}

/// Returns a paragraph that lists these groups of units, or nothing if there are none.
fn describe(heading: &str, groups: &[Vec<UnitAddress>]) -> String {
    let total = groups.iter().flatten().count();
    if total == 0 {
        return String::new();
    }

    let mut remaining = MAX_LISTED_UNITS;
    let mut listed = Vec::new();
    for group in groups {
        let units: Vec<String> = group.iter().take(remaining).map(ToString::to_string).collect();
        remaining = remaining.saturating_sub(units.len());
        if !units.is_empty() {
            listed.push(units.join("、"));
        }
    }

    let rest =
        if total > MAX_LISTED_UNITS { format!(" 等，共 {total} 套") } else { String::new() };
    format!("\n{heading}：{}{rest}。", listed.join("；"))
}

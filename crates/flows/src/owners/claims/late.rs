//! Handles claims that are confirmed after a poll's roll was frozen.

use yepiao_assembly::spelling::name;
use yepiao_store::owners::claim::Claim;
use yepiao_store::voting::poll;

use crate::base::prelude::*;
use crate::base::statement::Statement;
use crate::owners::claims::{PersonalData, address, claimant_name};
use crate::owners::rolls;
use crate::{CommunityAccess, reactions};

/// Why a confirmed claim becomes an objection to a poll's roll.
#[derive(Clone, Copy)]
pub(crate) enum LateClaim {
    /// The claimant is not on the frozen roll.
    NotOnRoll,
    /// The claimant can vote after a second review, but may have another vote already.
    MayCountTwice,
    /// The second approver did not allow the claimant to vote.
    Declined,
}

/// Locks the community and its polls with a frozen roll, and returns the ids of those polls.
pub(super) fn lock_frozen_polls(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<PollId>> {
    rolls::lock_latest_version(ctx, community)?;

    let mut ids = Vec::new();
    for row in poll::page(ctx.conn, community, true, TimeCursor::START, i64::MAX)? {
        if (Phase::Announced..Phase::Final).contains(&row.state) {
            poll::lock(ctx.conn, &row.id)?;
            ids.push(row.id);
        }
    }
    Ok(ids)
}

/// A claim that has just been confirmed.
pub(super) struct Confirmed<'c> {
    pub(super) claim: &'c Claim,
    /// The unit's area, unless only a phone number changed.
    pub(super) changed_area: Option<u64>,
}

/// Passes a claim on to these polls, and returns the number of objections that it raised.
pub(super) fn report_to_polls(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    polls: &[PollId],
    confirmed: &Confirmed<'_>,
) -> Result<u64> {
    let claim = confirmed.claim;
    let mut count: u64 = 0;

    for poll in polls {
        let area_in_review = reactions::offer_late_owner(ctx, access, poll, claim)?;
        let objection = match area_in_review {
            Some(area) => has_other_unit(ctx, claim)?.then_some((area, LateClaim::MayCountTwice)),
            None => confirmed.changed_area.map(|area| (area, LateClaim::NotOnRoll)),
        };

        if let Some((area, reason)) = objection {
            raise_objection(ctx, poll, claim, area, reason)?;
            count = count.saturating_add(1);
        }
    }
    Ok(count)
}

/// Whether the claimant's name is also listed for another unit.
fn has_other_unit(ctx: &mut Context<'_>, claim: &Claim) -> Result<bool> {
    let community = &claim.community_id;
    let Some(claimant) = claimant_name(ctx, claim)? else { return Ok(false) };
    let Some(version) = rolls::latest(ctx, community)? else { return Ok(false) };

    let names = std::slice::from_ref(&*claimant);
    let units =
        rolls::holders::list_units_by_name(ctx, community, version.number, names, |holder| {
            name::is_same(&holder.name, &claimant)
        })?;
    Ok(units.len() > 1)
}

/// Objects to a poll's roll in the claimant's name, stating the weight that is affected.
pub(crate) fn raise_objection(
    ctx: &mut Context<'_>,
    poll: &PollId,
    claim: &Claim,
    area: u64,
    reason: LateClaim,
) -> Result<()> {
    let Some(person) = PersonalData::unseal(ctx, claim)? else { return Ok(()) };
    let unit = address(claim);
    let whole = area.div_euclid(100);
    let hundredths = area.rem_euclid(100);
    let explanation = match reason {
        LateClaim::NotOnRoll => "",
        LateClaim::MayCountTwice => {
            "名册上另有同名业主；如果是同一个人，本次表决多算了 1 人，面积不受影响。"
        }
        LateClaim::Declined => "复核没有通过，登记人不能参加本次表决。",
    };
    let text = format!(
        "业主登记 {} 在会议公告之后确认：{unit}，涉及 1 人、{whole}.{hundredths:02} 平方米。本次表决的名册已经锁定。{explanation}",
        claim.number
    );

    // An objection needs contact details, but a claim does not.
    let contact = if person.phone.is_empty() { "没有留电话" } else { person.phone.as_str() };
    let statement = Statement::new(&person.name, &unit.to_string(), contact, Zeroizing::new(text));
    reactions::after_late_claim(ctx, poll, statement)
}

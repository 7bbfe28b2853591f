//! The register of deliveries (送达登记表). For each voter, it shows how and to whom the slip was
//! delivered, or the failed attempts.

use std::collections::{BTreeSet, HashMap, HashSet};

use yepiao_assembly::course::Phase;
use yepiao_election::roll::UnitAddress;
use yepiao_store::Timestamp;
use yepiao_store::accounts::account;
use yepiao_store::ids::AccountId;
use yepiao_store::voting::voter::VoterSummary;
use yepiao_store::voting::{paper, slip_delivery, unreached};

use crate::accounts::audit::{self, Action};
use crate::owners::rolls;
use crate::voting::casting::{holders, participants};
use crate::voting::doors::Household;
use crate::voting::doors::photos::{self, PhotoRule};
use crate::voting::doors::unreachable::DeliveryNotices;
use crate::voting::doors::visits::Recipient;
use crate::voting::late_owners;
use crate::voting::opening::deliveries::{Filter, SlipSummary};
use crate::voting::paper::hand_out_lists::{self, Citation};
use crate::voting::polls::Poll;
use crate::{CommunityAccess, Context, Result};

const VOTERS_PER_PAGE: i64 = 50;

/// One voter's row in the delivery register.
pub struct RegisterRow {
    /// The household with its visits.
    pub household: Household,
    /// The person who received the slip, if recorded.
    pub recipient: Recipient,
    /// Whether the photo rule requires a photo of this delivery and there is none.
    pub lacks_photo: bool,
    /// When the public notice that lists this flat was posted, if there is one.
    pub notice_posted_since: Option<Timestamp>,
    /// When the voter received a paper ballot, and the name of the person who handed it over.
    pub paper_handover: Option<(Timestamp, String)>,
    /// The stairwell list on which the household signed for its paper ballot.
    pub signature_list: Option<Citation>,
    /// Whether an owner was unknown, has died or has changed. The register must then not assume
    /// that the person whom it names received the delivery.
    pub is_recipient_uncertain: bool,
}

/// Returns when and by which account each voter was handed a paper. It must not show returned
/// papers, as they reveal who voted.
fn load_paper_handouts(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<HashMap<i64, (Timestamp, AccountId)>> {
    let papers = paper::all(ctx.conn, &poll.row.id)?.into_iter();
    Ok(papers.filter_map(|paper| paper.number.zip(paper.handed_at.zip(paper.handed_by))).collect())
}

/// Counts the voters who have no recorded delivery, in all buildings or in the given ones. After
/// the count, voters who took part are excluded, because they clearly had their slip. Before the
/// count they are included, because otherwise the number would tell staff who has voted.
pub(crate) fn count_unreached_voters(
    ctx: &mut Context<'_>,
    poll: &Poll,
    buildings: Option<&[String]>,
) -> Result<usize> {
    let id = &poll.row.id;
    let notices = DeliveryNotices::read(ctx, poll)?;
    let is_wanted =
        |voter: &VoterSummary| buildings.is_none_or(|names| names.contains(&voter.building));
    let is_notified = |voter: &VoterSummary| notices.posted_since(&to_address(voter)).is_some();

    if poll.phase() >= Phase::Counted {
        let voted = participants::participant_numbers(ctx, id)?;
        let voters = unreached::list(ctx.conn, id)?;
        return Ok(voters
            .iter()
            .filter(|voter| {
                is_wanted(voter) && !is_notified(voter) && !voted.contains(&voter.number)
            })
            .count());
    }

    // The staff console requests this count after most actions, so avoid loading the voters.
    let count = match buildings {
        Some(buildings) => unreached::count_in_buildings(ctx.conn, id, buildings)?,
        None if poll.is_paper_only() => unreached::count_by_scan(ctx.conn, id)?,
        None => unreached::count(ctx.conn, id)?,
    };
    let listed = unreached::list_in_rooms(ctx.conn, id, &notices.list_possible_rooms())?;
    Ok(usize::try_from(count)?.saturating_sub(
        listed.iter().filter(|voter| is_wanted(voter) && is_notified(voter)).count(),
    ))
}

/// Like [`count_unreached_voters`], but zero if a paper-only poll has only unknown owners left to
/// reach, because they cannot be given a paper ballot.
pub(crate) fn count_due_deliveries(
    ctx: &mut Context<'_>,
    poll: &Poll,
    buildings: Option<&[String]>,
) -> Result<usize> {
    if poll.is_paper_only() && !has_unreached_known_owner(ctx, poll, buildings)? {
        return Ok(0);
    }
    count_unreached_voters(ctx, poll, buildings)
}

/// Whether any voter with a known owner is still awaiting delivery. Voters are read in pages,
/// because the first page usually contains one.
fn has_unreached_known_owner(
    ctx: &mut Context<'_>,
    poll: &Poll,
    buildings: Option<&[String]>,
) -> Result<bool> {
    let notices = DeliveryNotices::read(ctx, poll)?;
    let mut after = i64::MIN;
    loop {
        let voters = unreached::page(ctx.conn, &poll.row.id, buildings, after, VOTERS_PER_PAGE)?;
        let Some(last) = voters.last() else { return Ok(false) };
        after = last.number;

        for unit in voters.iter().map(to_address) {
            if notices.posted_since(&unit).is_none()
                && let Some(household) = holders::Household::find(ctx, poll, &unit)?
                && household.load_expected_owners(ctx)?.check_known().is_ok()
            {
                return Ok(true);
            }
        }
    }
}

fn to_address(voter: &VoterSummary) -> UnitAddress {
    UnitAddress {
        building: voter.building.clone(),
        stair: voter.stair.clone(),
        room: voter.room.clone(),
    }
}

/// Marks the voters who need no slip any more, so that a list of open deliveries agrees with
/// [`count_unreached_voters`].
pub fn mark_served(ctx: &mut Context<'_>, poll: &Poll, slips: &mut [SlipSummary]) -> Result<()> {
    let (Some(first), Some(last)) = (slips.first(), slips.last()) else { return Ok(()) };
    let with_paper: HashSet<i64> =
        slip_delivery::list_voters_with_paper(ctx.conn, &poll.row.id, first.number, last.number)?
            .into_iter()
            .collect();
    let notices = DeliveryNotices::read(ctx, poll)?;

    for slip in slips.iter_mut().filter(|slip| slip.state.needs_delivery()) {
        slip.is_served_otherwise =
            with_paper.contains(&slip.number) || notices.posted_since(&slip.unit).is_some();
    }
    Ok(())
}

fn list_uncertain_recipients(ctx: &mut Context<'_>, poll: &Poll) -> Result<HashSet<i64>> {
    let Some(version) = &poll.row.roll_version_id else { return Ok(HashSet::new()) };
    let roll = rolls::load_part(ctx, &poll.row.community_id, version, &poll.scope)?;
    Ok(late_owners::list_shown_names(ctx, poll, &roll)?.into_keys().map(i64::from).collect())
}

/// Reads the register. The access is logged, because it shows names and signatures.
pub fn read(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    filter: Filter<'_>,
) -> Result<Vec<RegisterRow>> {
    let households = super::list(ctx, access, poll, filter)?;
    let notices = DeliveryNotices::read(ctx, poll)?;
    let rule = photos::read_rule(ctx, poll)?;
    let papers = load_paper_handouts(ctx, poll)?;
    let citations = hand_out_lists::load_citations(ctx, poll)?;
    let uncertain = list_uncertain_recipients(ctx, poll)?;
    let accounts: BTreeSet<&AccountId> = papers.values().map(|(_, account)| account).collect();
    let names: HashMap<AccountId, String> =
        account::names(ctx.conn, &Vec::from_iter(accounts))?.into_iter().collect();

    audit::record_in_community(
        ctx,
        access,
        Action::LookedAtDeliveries,
        &poll.row.id,
        &[("voters", households.len().into())],
    )?;

    let to_row = |household: Household| -> Result<RegisterRow> {
        let delivery = household.summary.delivery().map(|record| &record.row.id);
        let visit = delivery.and_then(|id| {
            household.visits.iter().find(|visit| visit.row.delivery_id.as_ref() == Some(id))
        });
        let recipient =
            visit.map(|visit| Recipient::decrypt(ctx, &visit.row)).transpose()?.unwrap_or_default();

        let photo_required =
            rule == PhotoRule::Always || rule == PhotoRule::Unsigned && !recipient.has_signed();
        let lacks_photo =
            delivery.is_some() && photo_required && visit.is_none_or(|visit| !visit.row.has_photo);

        let notice_posted_since = notices.posted_since(&household.summary.unit);
        let paper_handover = papers
            .get(&household.summary.number)
            .map(|(at, by)| (*at, names.get(by).cloned().unwrap_or_default()));
        Ok(RegisterRow {
            signature_list: citations.get(&household.summary.number).copied(),
            is_recipient_uncertain: uncertain.contains(&household.summary.number),
            household,
            recipient,
            lacks_photo,
            notice_posted_since,
            paper_handover,
        })
    };

    households.into_iter().map(to_row).collect()
}

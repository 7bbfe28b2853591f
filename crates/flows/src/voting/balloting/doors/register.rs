//! The register of deliveries (送达登记表). For each voter, it shows how and to whom the slip was
//! delivered, or the failed attempts.

use yepiao_store::accounts::account;
use yepiao_store::voting::voter::VoterSummary;
use yepiao_store::voting::{paper, unreached};

use crate::owners::rolls::unknown;
use crate::voting::balloting::casting::insight::Insight;
use crate::voting::balloting::doors::Household;
use crate::voting::balloting::doors::photos::{self, PhotoRule};
use crate::voting::balloting::doors::unreachable::DeliveryNotices;
use crate::voting::balloting::doors::visits::Recipient;
use crate::voting::balloting::late_owners;
use crate::voting::balloting::opening::deliveries::Filter;
use crate::voting::balloting::paper::hand_out_lists::{self, Citation};
use crate::voting::convening::prelude::*;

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

/// Like [`count_unreached_voters`], without the unknown owners in a paper-only poll, who cannot be
/// given a ballot. These are the homes with [`Mark::Undelivered`](super::homes::Mark).
pub(crate) fn count_due_deliveries(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<usize> {
    let skipped_names: &[&str] = if poll.is_paper_only() { &unknown::LABELS } else { &[] };
    count_unreached_voters(ctx, Some(access), poll, skipped_names)
}

/// Counts the voters in the reader's buildings who have no recorded delivery. Those who took part
/// clearly had their slip, but are left out only once the reader may know about them.
pub(crate) fn count_unreached_voters(
    ctx: &mut Context<'_>,
    reader: Option<&CommunityAccess>,
    poll: &Poll,
    skipped_names: &[&str],
) -> Result<usize> {
    let id = &poll.row.id;
    let buildings = reader.and_then(CommunityAccess::allowed_buildings);
    let skips_participants = match (poll.phase(), reader) {
        (Phase::Open | Phase::Closed, Some(access)) => {
            Insight::of(ctx, access, poll)?.sees_participation(poll)
        }
        (phase, _) => phase >= Phase::Counted,
    };
    let scope = unreached::Scope { buildings, skips_participants, skipped_names };

    // The console requests this count after most actions, so avoid checking every voter.
    let count = if buildings.is_none() && !poll.is_paper_only() {
        unreached::count(ctx.conn, id, skips_participants)?
    } else {
        unreached::count_by_scan(ctx.conn, id, scope)?
    };

    let notices = DeliveryNotices::read(ctx, poll)?;
    let mut notified =
        unreached::list_in_rooms(ctx.conn, id, scope, &notices.list_possible_rooms())?;
    notified.retain(|voter| notices.posted_since(&to_address(voter)).is_some());
    Ok(usize::try_from(count)?.saturating_sub(notified.len()))
}

fn to_address(voter: &VoterSummary) -> UnitAddress {
    let [building, stair, room] = [&voter.building, &voter.stair, &voter.room].map(String::clone);
    UnitAddress { building, stair, room }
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
    // The register shows only hand-outs, because returned papers would reveal who voted.
    let papers = paper::all(ctx.conn, &poll.row.id)?.into_iter();
    let papers: HashMap<i64, (Timestamp, AccountId)> =
        papers.filter_map(|paper| paper.number.zip(paper.handed_at.zip(paper.handed_by))).collect();
    let citations = hand_out_lists::load_citations(ctx, poll)?;
    let uncertain = list_uncertain_recipients(ctx, poll)?;
    let accounts: BTreeSet<&AccountId> = papers.values().map(|(_, account)| account).collect();
    let names: HashMap<AccountId, String> =
        account::names(ctx.conn, &Vec::from_iter(accounts))?.into_iter().collect();

    let details = [("voters", households.len().into())];
    audit::record_in_community(ctx, access, Action::LookedAtDeliveries, &poll.row.id, &details)?;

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

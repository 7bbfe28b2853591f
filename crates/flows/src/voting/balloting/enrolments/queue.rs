//! The one queue of registrations, corrections and changes of number, oldest first.

use yepiao_store::owners::claim::ClaimStatus;
use yepiao_store::owners::enrolment::{self, Unfinished, Way};
use yepiao_store::owners::roll;
use yepiao_store::upkeep::task;

use crate::Permission;
use crate::owners::claims::{self, photo};
use crate::owners::identity_checks::VALID_FOR;
use crate::owners::pass::Owner;
use crate::owners::rolls::{Unit, voting_names};
use crate::voting::balloting::enrolments::review;
use crate::voting::balloting::enrolments::standing::{self, Stage, Standing};
use crate::voting::convening::prelude::*;

/// Staff have a day to review a registration.
const REVIEW_DUE: TimeDelta = TimeDelta::days(1);
/// How many entries each part of the queue shows.
const MAX_ENTRIES: usize = 200;

pub struct Entry {
    pub standing: Standing,
    pub waits_since: Timestamp,
    pub due_at: Timestamp,
    /// Whether the roll has the claimant's name for this flat.
    pub is_listed: bool,
    /// Whether another phone is enrolled for this flat.
    pub is_repeat: bool,
}

#[derive(Default)]
pub struct Part {
    pub entries: Vec<Entry>,
    /// Includes the entries that are not shown.
    pub count: usize,
}

#[derive(Default)]
pub struct Queue {
    pub in_review: Part,
    pub live_checks: Part,
    pub rejected: Part,
    pub enrolled_count: usize,
    /// The number of photos that only a colleague may review, and the reason for the oldest.
    pub for_colleagues: Option<(usize, Refusal)>,
}

/// Loads the queue that the caller can work on. It reads every registration that could be valid,
/// because an approval can lapse without any change to it.
pub fn load(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Queue> {
    let recent = enrolment::list_recent(ctx.conn, access.community(), ctx.now - VALID_FOR)?;
    let mut standings = standing::load_with_claims(ctx, access.community(), recent)?;
    standings.sort_by_key(find_start_of_wait);

    let mut queue = Queue::default();
    let mut enrolled_flats = HashSet::new();
    let mut waiting = Vec::new();
    for standing in standings {
        match standing.stage() {
            Stage::Enrolled => {
                queue.enrolled_count = queue.enrolled_count.saturating_add(1);
                let valid = standing.checks.iter().filter(|check| check.is_valid());
                enrolled_flats.extend(valid.map(|check| check.owner.unit.clone()));
            }
            Stage::InReview | Stage::NeedsLiveCheck | Stage::Rejected => waiting.push(standing),
            Stage::NeedsPhoto | Stage::Ended => {}
        }
    }

    let applicants = find_applicants(ctx, access.community(), waiting)?;
    let owners: Vec<&Owner> = applicants.iter().map(|applicant| &applicant.owner).collect();
    let can_change_roll = access.has_permission(Permission::DecideClaims);
    let hindrances = review::list_hindrances(ctx, access, &owners)?;

    for (Applicant { standing, owner, is_listed }, hindrance) in
        applicants.into_iter().zip(hindrances)
    {
        let stage = standing.stage();
        let can_add_to_roll =
            can_change_roll && !is_listed && standing.claim.state == ClaimStatus::Open;
        if let Some(refusal) = hindrance
            && stage == Stage::InReview
            && standing.enrolment.way.is_some()
            && (refusal == Refusal::ReviewerBarred
                || (!can_add_to_roll && has_photo(ctx, &standing)?))
        {
            let (count, _) = queue.for_colleagues.get_or_insert((0, refusal));
            *count = count.saturating_add(1);
            continue;
        }

        let part = match stage {
            Stage::InReview => &mut queue.in_review,
            Stage::Rejected => &mut queue.rejected,
            _ => &mut queue.live_checks,
        };
        part.count = part.count.saturating_add(1);
        if part.entries.len() < MAX_ENTRIES {
            let waits_since = find_start_of_wait(&standing);
            let time =
                if standing.claim.is_phone_change { claims::PHONE_CHANGE_DUE } else { REVIEW_DUE };
            let is_repeat = enrolled_flats.contains(&owner.unit);
            let due_at = waits_since + time;
            part.entries.push(Entry { standing, waits_since, due_at, is_listed, is_repeat });
        }
    }
    Ok(queue)
}

fn has_photo(ctx: &mut Context<'_>, standing: &Standing) -> Result<bool> {
    Ok(match standing.enrolment.way {
        None => false,
        Some(Way::Photo) => true,
        Some(Way::Live | Way::NoSlip) => photo::find(ctx, &standing.claim.id)?.is_some(),
    })
}

fn find_start_of_wait(standing: &Standing) -> Timestamp {
    standing.enrolment.sent_at.unwrap_or(standing.claim.created_at)
}

struct Applicant {
    standing: Standing,
    owner: Owner,
    is_listed: bool,
}

/// Matches claimants with the newest roll, without a query for each one.
fn find_applicants(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    standings: Vec<Standing>,
) -> Result<Vec<Applicant>> {
    let addresses: Vec<UnitAddress> =
        standings.iter().map(|standing| claims::address(&standing.claim)).collect();
    let newest = roll::latest_version_number(ctx.conn, community)?;
    let units = voting_names::load_units_by_number(ctx, community, newest, &addresses)?;
    let by_address: HashMap<&UnitAddress, &Unit> =
        units.iter().map(|unit| (&unit.address, unit)).collect();

    let mut applicants = Vec::new();
    for standing in standings {
        let Some(identity) = claims::find_identity(ctx, &standing.claim)? else { continue };
        let unit = by_address.get(&identity.unit);
        let listed = unit.and_then(|unit| identity.list_named_owners(ctx, community, unit).pop());

        let is_listed = listed.is_some();
        let owner = listed.unwrap_or_else(|| identity.to_unlisted_owner(ctx, community));
        applicants.push(Applicant { standing, owner, is_listed });
    }
    Ok(applicants)
}

/// What became of the registrations that could be used in a poll.
pub struct PublicCounts {
    pub approved: i64,
    pub waiting: i64,
    pub rejected: i64,
}

/// Counts the registrations as they stand now, or as they stood when voting ended.
pub fn count_for_poll(ctx: &mut Context<'_>, poll: &Poll) -> Result<PublicCounts> {
    let community = &poll.row.community_id;
    let until = poll.ends_at().map_or(ctx.now, |end| end.min(ctx.now));
    let from = until - VALID_FOR;
    let unfinished = enrolment::list_unfinished(ctx.conn, community, from, until)?;
    let count_unfinished = |is_counted: fn(&Unfinished) -> bool| {
        i64::try_from(unfinished.iter().filter(|one| is_counted(one)).count())
    };

    let confirmed =
        enrolment::count_decided(ctx.conn, community, ClaimStatus::Confirmed, from, until)?;
    let rejected =
        enrolment::count_decided(ctx.conn, community, ClaimStatus::Rejected, from, until)?;
    let in_review = enrolment::count_waiting(ctx.conn, community, until)?;
    Ok(PublicCounts {
        approved: confirmed.saturating_sub(count_unfinished(|one| one.is_confirmed)?),
        waiting: in_review.saturating_add(count_unfinished(|one| one.is_waiting)?),
        rejected: rejected.saturating_add(count_unfinished(|one| one.is_rejected)?),
    })
}

/// Counts the claims that wait for staff, and returns since when the oldest has waited. This is
/// cheap, because it leaves out the registrations whose approver has been barred since.
pub(crate) fn count_backlog(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    kinds: task::ClaimKinds,
) -> Result<task::Backlog> {
    let (in_review, oldest) = task::claim_backlog(ctx.conn, community, kinds)?;
    let mut waiting =
        enrolment::list_unfinished(ctx.conn, community, ctx.now - VALID_FOR, ctx.now)?;
    waiting.retain(|one| one.is_waiting);

    let times = waiting.iter().map(|one| one.created_at).chain(oldest);
    Ok((in_review.saturating_add(i64::try_from(waiting.len())?), times.min()))
}

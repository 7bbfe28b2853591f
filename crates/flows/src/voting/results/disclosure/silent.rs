//! Finds the owners whom a second tally adds to the majority.

use yepiao_store::voting::{ballot, paper, unreached, voter};

use crate::base::cache::Cached;
use crate::voting::balloting::casting::turnout::voted_credentials;
use crate::voting::balloting::doors::unreachable::DeliveryNotices;
use crate::voting::balloting::opening::to_address;
use crate::voting::convening::prelude::*;

struct SilentOwners(Weight);

impl Cached for SilentOwners {
    fn size_in_bytes(&self) -> usize {
        size_of::<Self>()
    }
}

/// Adds up the voters of a counted poll who have a recorded delivery and never answered.
pub(super) fn weigh(ctx: &mut Context<'_>, poll: &Poll) -> Result<Weight> {
    // Anybody can request a result, and the count has put an end to ballots and deliveries.
    let cache = ctx.cache;
    let silent = cache.get_or_load(&poll.row.id, || add_up(ctx, poll).map(SilentOwners))?;
    Ok(silent.0)
}

fn add_up(ctx: &mut Context<'_>, poll: &Poll) -> Result<Weight> {
    let id = &poll.row.id;

    // An owner whose ballot was voided or rejected did answer, perhaps against the majority.
    let mut used_credentials = voted_credentials(ctx, id)?;
    let voided = ballot::list_voided(ctx.conn, id)?;
    used_credentials.extend(voided.into_iter().map(|(credential, _)| credential));
    let papers = paper::all(ctx.conn, id)?.into_iter();
    let returned: HashSet<i64> = papers.filter_map(|one| one.returned_at.and(one.number)).collect();

    let unreached: HashSet<i64> =
        unreached::list(ctx.conn, id)?.into_iter().map(|voter| voter.number).collect();
    let notices = DeliveryNotices::read(ctx, poll)?;
    let is_in_time = |posted_at| poll.ends_at().is_some_and(|end| posted_at < end);

    let mut silent = Weight::ZERO;
    for voter in voter::all(ctx.conn, id)? {
        let has_answered = returned.contains(&voter.number)
            || voter.point.as_ref().is_some_and(|point| used_credentials.contains(point));
        let is_reached = !unreached.contains(&voter.number)
            || notices.posted_since(&to_address(&voter)).is_some_and(is_in_time);

        if is_reached && !has_answered {
            silent = silent
                .plus(Weight { people: 1, area: u64::try_from(voter.area)? })
                .or_inconsistent(poll, "has more area than a roll can have")?;
        }
    }
    Ok(silent)
}

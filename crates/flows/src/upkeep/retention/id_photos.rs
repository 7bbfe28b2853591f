//! Decides when the photos of registrations are erased.

use yepiao_store::owners::enrolment;
use yepiao_store::voting::poll_step;

use crate::base::expiry::{CLAIM_RETENTION_DAYS, add_days};
use crate::voting::convening::prelude::*;

/// Lists the registrations whose photos are due. One that has opened a ballot is evidence for as
/// long as owners can sue over that poll.
pub(super) fn list_due(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<ClaimId>> {
    let mut claims = enrolment::list_old_photos(ctx.conn, community, ctx.now)?;
    let ballots = enrolment::list_opened_ballots(ctx.conn, &Vec::from_iter(&claims))?;

    let mut disputable = BTreeSet::new();
    for poll in ballots.iter().map(|ballot| &ballot.poll_id).collect::<BTreeSet<_>>() {
        if can_be_disputed(ctx, poll)? {
            disputable.insert(poll);
        }
    }

    let evidence = ballots.iter().filter(|ballot| disputable.contains(&ballot.poll_id));
    let needed: HashSet<&ClaimId> = evidence.map(|ballot| &ballot.claim_id).collect();
    claims.retain(|claim| !needed.contains(claim));
    Ok(claims)
}

fn can_be_disputed(ctx: &mut Context<'_>, poll: &PollId) -> Result<bool> {
    if !polls::load_as_system(ctx, poll)?.has_ended() {
        return Ok(true);
    }
    let ended_at = poll_step::ended_at(ctx.conn, poll)?;
    Ok(ended_at.is_none_or(|end| ctx.now < add_days(end, CLAIM_RETENTION_DAYS)))
}

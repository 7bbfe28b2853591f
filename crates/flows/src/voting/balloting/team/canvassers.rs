//! Adds a canvasser (三长) to a poll with one link, and decides when a late one needs confirming.

use yepiao_store::accounts::event::EventKind;
use yepiao_store::accounts::invitation::{self, Invitation};
use yepiao_store::accounts::{audit, membership};

use crate::Permission;
use crate::accounts::access;
use crate::accounts::history::History;
use crate::accounts::invite::{self, InvitationLink, RoleOffer};
use crate::accounts::two_people::{Link, LinkCause};
use crate::voting::convening::prelude::*;

/// The acts with which a canvasser vouches for a voter or a proxy.
const APPROVALS: [Action; 3] =
    [Action::OwnerChecked, Action::VoterAttested, Action::MandateRecorded];

/// The acts that make a canvasser the first of a paper ballot's two people.
const HAND_OUTS: [Action; 3] =
    [Action::PapersIssued, Action::PaperHandedOver, Action::StairwellHandedOut];

/// Creates an invitation that also appoints its holder for this poll.
pub fn invite_canvasser(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    offer: RoleOffer,
) -> Result<InvitationLink> {
    if offer.role != Role::Canvasser {
        return Err(Refusal::Field { field: "role", reason: FieldError::Unknown }.into());
    }

    // Operators may invite staff, but only the chair appoints them.
    let chair = access::authorize(ctx, access.caller(), access.community(), Permission::Conduct)?;
    let poll = polls::lock(ctx, &chair, poll)?;
    polls::check_not_counted(&poll)?;

    let link = invite::create_for_role(ctx, &chair, offer)?;
    invitation::set_poll(ctx.conn, &link.id, &poll.row.id)?;
    Ok(link)
}

/// Appoints an account if the invitation that it has just accepted names a poll.
pub(crate) fn appoint_invited(
    ctx: &mut Context<'_>,
    invitation: &Invitation,
    account: &AccountId,
) -> Result<()> {
    let (Some(poll), Some(chair)) = (&invitation.poll_id, &invitation.invited_by) else {
        return Ok(());
    };

    let poll = polls::lock_as_system(ctx, poll)?;
    if poll.phase() >= Phase::Counted {
        return Ok(());
    }
    polls::add_appointment(ctx, &poll, account, Role::Canvasser, chair)
}

/// Whether this is the invitation of a canvasser who has done nothing that needs a second person.
/// The inviter could have recorded the same deliveries and visits with their own account.
pub(crate) fn is_harmless(
    ctx: &mut Context<'_>,
    poll: &Poll,
    history: &History,
    link: &Link,
) -> Result<bool> {
    if link.cause != LinkCause::Invitation || !has_only_canvassed(ctx, poll, history)? {
        return Ok(false);
    }

    let account = &history.account.id;
    let mut has_taken = |actions: [Action; 3]| {
        let period = link.from..=link.until.unwrap_or(Timestamp::MAX);
        let actions = actions.map(Action::as_str);
        audit::has_taken(ctx.conn, &poll.row.community_id, account, period, &actions)
    };
    if has_taken(APPROVALS)? {
        return Ok(false);
    }
    if !has_taken(HAND_OUTS)? {
        return Ok(true);
    }

    let canvasser = poll.identify_at(ctx, account, link.from)?;
    for teller in polls::list_serving_tellers(ctx, poll)? {
        if poll.identify(ctx, &teller)?.is_linked_to(&canvasser) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Roles that were removed count too, so that removing one cannot hide what was done with it.
fn has_only_canvassed(ctx: &mut Context<'_>, poll: &Poll, history: &History) -> Result<bool> {
    let community = &poll.row.community_id;
    let granted_count = history
        .list(EventKind::Added)
        .filter(|event| event.community_id.as_ref() == Some(community) && event.subject.is_none())
        .count();

    let memberships = membership::list_in_community(ctx.conn, community, &history.account.id)?;
    Ok(granted_count == 1 && memberships.iter().map(|held| held.role).eq([Role::Canvasser]))
}

//! Marks the canvassers whom the meeting notice does not name.

use yepiao_store::accounts::event::{self, Event, EventKind};
use yepiao_store::accounts::{audit, membership};
use yepiao_store::voting::poll_staff;

use crate::accounts::history::{self, History};
use crate::accounts::two_people::LinkCause;
use crate::voting::convening::prelude::*;

/// Treats a canvasser who is about to be appointed like a late arrival if the meeting notice does
/// not name her. Her inviter could otherwise hide an account from the notice by appointing it later.
pub(super) fn link_if_unnamed(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<()> {
    let meeting = poll.meeting();
    let community = meeting.community;
    let roles = membership::list_in_community(ctx.conn, community, account)?;
    let canvasser = roles.iter().find(|held| held.role == Role::Canvasser);
    let Some(canvasser) = canvasser.filter(|_| meeting.notice_at < ctx.now) else { return Ok(()) };

    let dismissed = Action::PollStaffDismissed.as_str();
    let has_served = audit::list_actions_on(ctx.conn, community, dismissed, meeting.poll)?
        .iter()
        .any(|entry| entry.at > meeting.notice_at && entry.details.contains(account.as_str()));
    let is_named = has_served
        || roles.iter().any(|held| matches!(held.role, Role::Chair | Role::Member))
        || !poll_staff::list(ctx.conn, meeting.poll, account)?.is_empty();
    let links = meeting.list_links(&History::load(ctx, account)?);
    if is_named || links.iter().any(|link| link.cause == LinkCause::Invitation) {
        return Ok(());
    }

    let invitation = Event {
        community_id: Some(community.clone()),
        by_id: canvasser.granted_by.clone(),
        as_of: canvasser.granted_at,
        subject: Some(meeting.poll.to_string()),
        ..history::new_event(ctx, EventKind::Invited, account)
    };
    Ok(event::add(ctx.conn, &invitation)?)
}

//! Lists what a result discloses about the staff: who was added after the meeting notice, and which
//! accounts were used while somebody else could have been using them.

use std::collections::BTreeSet;

use yepiao_election::disclosure::{Incident, IncidentKind};
use yepiao_store::Millis;
use yepiao_store::accounts::audit;
use yepiao_store::accounts::event::{self, EventKind};
use yepiao_store::owners::identity_check;

use crate::accounts::audit::Action;
use crate::accounts::history::History;
use crate::accounts::two_people::LinkCause;
use crate::voting::polls::Poll;
use crate::{Context, Result};

pub(crate) fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let now = ctx.now;
    let notice_at = poll.meeting().notice_at;

    let mut added = BTreeSet::new();
    let mut announced = BTreeSet::new();
    for event in event::list_in_community(ctx.conn, &poll.row.community_id)? {
        let is_for_poll = event.subject.as_deref().is_none_or(|id| id == poll.row.id.as_str());
        if event.kind == EventKind::Added && is_for_poll && notice_at < event.at {
            added.insert(event.account_id);
        } else if event.kind == EventKind::ResetAnnounced {
            announced.insert(event.account_id);
        }
    }

    let mut added_names = Vec::new();
    let mut invited_names = Vec::new();
    let mut reset_names = Vec::new();
    for account in added.union(&announced) {
        let history = History::load(ctx, account)?;
        let name = poll.load_posted_name(ctx, &history, now)?;
        let causes = list_used_links(ctx, poll, &history)?;

        if causes.contains(&LinkCause::Reset) {
            reset_names.push(name.clone());
        }
        if causes.contains(&LinkCause::Invitation) {
            invited_names.push(name);
        } else if added.contains(account) {
            added_names.push(name);
        }
    }

    let incidents = [
        Incident::named(IncidentKind::StaffAdded, added_names),
        Incident::named(IncidentKind::StaffInvited, invited_names),
        Incident::named(IncidentKind::StaffReset, reset_names),
    ];
    Ok(incidents.into_iter().flatten().collect())
}

/// Lists the causes of the disclosed links during which the account did anything.
fn list_used_links(
    ctx: &mut Context<'_>,
    poll: &Poll,
    history: &History,
) -> Result<Vec<LinkCause>> {
    let community = &poll.row.community_id;
    let account = &history.account.id;

    // An identity check can open a ballot years after it was made.
    let has_checked = identity_check::has_witnessed(ctx.conn, community, account)?;
    let start = if has_checked { Millis::MIN } else { poll.row.created_at };

    let mut causes = Vec::new();
    for link in poll.meeting().list_links(history) {
        let Some(from) = link.disclosed_from else { continue };
        let period = from.max(start)..=link.until.unwrap_or(Millis::MAX);
        if audit::has_acted(ctx.conn, community, account, period, Action::Joined.as_str())? {
            causes.push(link.cause);
        }
    }
    Ok(causes)
}

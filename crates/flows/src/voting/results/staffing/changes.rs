//! Lists what a result discloses about the staff: who was added after the meeting notice, which
//! accounts somebody else could have been using, and how many ballots depend on that.

use yepiao_election::disclosure::{Addendum, Incident, IncidentKind};
use yepiao_store::accounts::audit;
use yepiao_store::accounts::event::{self, EventKind};
use yepiao_store::voting::late_owner::{self, LateOwnerState};
use yepiao_store::voting::voter;

use crate::accounts::history::History;
use crate::accounts::two_people::{Link, LinkCause};
use crate::voting::balloting::scales::Scales;
use crate::voting::balloting::team::pairs::{Act, Pairs};
use crate::voting::balloting::team::{canvassers, list_workers};
use crate::voting::balloting::{casting, paper};
use crate::voting::convening::prelude::*;

#[derive(Default)]
struct ChangedAccounts {
    /// The accounts that were given a role after the meeting notice.
    added: BTreeSet<AccountId>,
    /// The accounts whose reset was announced in a notice of its own.
    announced: BTreeSet<AccountId>,
}

impl ChangedAccounts {
    fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let notice_at = poll.meeting().notice_at;

        let mut changed = Self::default();
        for event in event::list_in_community(ctx.conn, &poll.row.community_id)? {
            let is_for_poll = event.subject.as_deref().is_none_or(|id| id == poll.row.id.as_str());
            if event.kind == EventKind::Added && is_for_poll && notice_at < event.at {
                changed.added.insert(event.account_id);
            } else if event.kind == EventKind::ResetAnnounced {
                changed.announced.insert(event.account_id);
            }
        }
        Ok(changed)
    }

    fn all(&self) -> impl Iterator<Item = &AccountId> {
        self.added.union(&self.announced)
    }
}

pub(crate) fn list_incidents(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let now = ctx.now;
    let changed = ChangedAccounts::load(ctx, poll)?;
    let is_late_reset = |link: &Link| {
        link.cause == LinkCause::Reset && !poll.meeting().was_announced_since(link.from)
    };

    let mut added_names = Vec::new();
    let mut invited_names = Vec::new();
    let mut reset_names = Vec::new();
    for account in changed.all() {
        let history = History::load(ctx, account)?;
        let name = poll.load_posted_name(ctx, &history, now)?;
        let links = list_used_links(ctx, poll, &history)?;

        if links.iter().any(is_late_reset) {
            reset_names.push(name.clone());
        }
        if links.iter().any(|link| link.cause == LinkCause::Invitation) {
            invited_names.push(name);
        } else if changed.added.contains(account) {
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

/// Weighs the ballots for which both people of a step could have been one person. The addendum is
/// listed even if there are none, because readers would otherwise have to assume the worst.
pub(crate) fn list_addenda(
    ctx: &mut Context<'_>,
    poll: &Poll,
    scales: &mut Scales,
) -> Result<Vec<Addendum>> {
    let histories = list_linked_histories(ctx, poll)?;
    if histories.is_empty() {
        return Ok(Vec::new());
    }

    let mut pairs = Pairs::new(poll);
    let mut voters = BTreeSet::new();
    voters.extend(casting::linked::list_voters(ctx, poll, &mut pairs)?);
    voters.extend(paper::linked::list_voters(ctx, poll, &mut pairs)?);
    voters.extend(list_linked_owner_changes(ctx, poll, &mut pairs)?);

    let mut staff = list_workers(ctx, poll)?;
    staff.extend(ChangedAccounts::load(ctx, poll)?.all().cloned());

    let now = ctx.now;
    let mut names = Vec::new();
    for history in &histories {
        let account = &history.account.id;
        let was_used = staff.contains(account) && !list_used_links(ctx, poll, history)?.is_empty();
        if was_used || pairs.linked.contains(account) {
            names.push(poll.load_posted_name(ctx, history, now)?);
        }
    }

    // An incident shortens a long list of names, so that it fits into the log.
    let Some(Incident { names, .. }) = Incident::named(IncidentKind::StaffInvited, names) else {
        return Ok(Vec::new());
    };
    let weighed = scales.weigh_counted(voters);
    Ok(vec![Addendum::LinkedAccounts { names, count: weighed.count, weight: weighed.weight }])
}

/// Picks from the `names` of linked accounts those that a colleague has confirmed since.
pub(crate) fn list_confirmed_late(
    ctx: &mut Context<'_>,
    poll: &Poll,
    names: &[String],
) -> Result<Vec<String>> {
    let confirmed: BTreeSet<AccountId> =
        event::list_in_community(ctx.conn, &poll.row.community_id)?
            .into_iter()
            .filter(|event| event.kind == EventKind::HolderConfirmed)
            .map(|event| event.account_id)
            .collect();

    let mut late_names = Vec::new();
    for account in &confirmed {
        let history = History::load(ctx, account)?;
        // Only a confirmation ends an account's newest link.
        let links = poll.meeting().list_links(&history);
        let Some(confirmed_at) = links.last().and_then(|link| link.until) else { continue };

        // Confirming one of two namesakes must not seem to cover the other.
        let name = poll.load_posted_name(ctx, &history, confirmed_at)?;
        let is_listed_once = names.iter().filter(|listed| **listed == name).count() == 1;
        if is_listed_once && !list_used_links(ctx, poll, &history)?.is_empty() {
            late_names.push(name);
        }
    }
    Ok(late_names)
}

/// Lists the community's present and former staff who have had a link during this poll.
fn list_linked_histories(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<History>> {
    let mut accounts = audit::accounts(ctx.conn, &poll.row.community_id)?;
    accounts.sort_unstable();

    let mut histories = Vec::new();
    for account in accounts {
        let history = History::load(ctx, &account)?;
        if !poll.meeting().list_links(&history).is_empty() {
            histories.push(history);
        }
    }
    Ok(histories)
}

/// Lists the voters whose new owner one person could have both entered and approved.
fn list_linked_owner_changes(
    ctx: &mut Context<'_>,
    poll: &Poll,
    pairs: &mut Pairs<'_>,
) -> Result<Vec<i64>> {
    let mut voters = Vec::new();
    for row in late_owner::list(ctx.conn, &poll.row.id, LateOwnerState::Approved, i64::MAX)? {
        let Some((reviewer, reviewed_at)) = row.reviewed_by.as_ref().zip(row.reviewed_at) else {
            continue;
        };
        let edit = [Act::new(&row.confirmed_by, row.confirmed_at)];
        let review = [Act::new(reviewer, reviewed_at)];

        if pairs.are_linked(ctx, &edit, &review)? {
            voters.extend(voter::find_number(ctx.conn, &poll.row.id, &row.address())?);
        }
    }
    Ok(voters)
}

/// Lists the disclosed links during which the account did anything that matters.
fn list_used_links(ctx: &mut Context<'_>, poll: &Poll, history: &History) -> Result<Vec<Link>> {
    let community = &poll.row.community_id;
    let account = &history.account.id;

    let mut used = Vec::new();
    for link in poll.meeting().list_links(history) {
        let Some(from) = link.disclosed_from else { continue };
        let period = from..=link.until.unwrap_or(Timestamp::MAX);
        if audit::has_acted(ctx.conn, community, account, period, Action::Joined.as_str())?
            && !canvassers::is_harmless(ctx, poll, history, &link)?
        {
            used.push(link);
        }
    }
    Ok(used)
}

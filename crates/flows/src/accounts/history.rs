//! Records what happens to staff accounts, so that an act can be judged later by the facts of its
//! time. [`super::two_people`] draws the conclusions.

use std::collections::hash_map::{Entry, HashMap};

use yepiao_assembly::spelling::name;
use yepiao_store::accounts::account::{self, Account};
use yepiao_store::accounts::event::{self, Event, EventKind};
use yepiao_store::accounts::invitation::Invitation;
use yepiao_store::accounts::{audit, membership};

use crate::accounts::prelude::*;

/// Marks somebody who joins after the meeting notice with the name of an earlier staff member.
const NEWCOMER_SUFFIX: &str = "（增补）";

/// An account with its events, oldest first.
pub(crate) struct History {
    pub(crate) account: Account,
    pub(crate) events: Vec<Event>,
}

impl History {
    pub(crate) fn load(ctx: &mut Context<'_>, id: &AccountId) -> Result<Self> {
        let account = account::by_id(ctx.conn, id)?.or_inconsistent(id, "does not exist")?;

        // Ids do not order the events of one millisecond, and an answer must follow its subject.
        let mut events = event::list(ctx.conn, id)?;
        events.sort_by_key(|event| {
            (event.at, event.subject.is_some() && event.kind != EventKind::Invited)
        });
        Ok(Self { account, events })
    }

    pub(crate) fn list(&self, kind: EventKind) -> impl DoubleEndedIterator<Item = &Event> {
        self.events.iter().filter(move |event| event.kind == kind)
    }

    /// Finds the first event of this kind that refers to `subject`.
    pub(crate) fn find_about(&self, kind: EventKind, subject: &str) -> Option<&Event> {
        self.list(kind).find(|event| event.subject.as_deref() == Some(subject))
    }

    /// Lists the name that the account had at `since`, followed by all its later names.
    pub(crate) fn list_names(&self, since: Timestamp) -> impl Iterator<Item = &str> {
        let changes = self.list(EventKind::Renamed).filter(move |event| event.at > since);
        changes.filter_map(|event| event.name.as_deref()).chain([self.account.name.as_str()])
    }

    pub(crate) fn name_at(&self, at: Timestamp) -> &str {
        self.list_names(at).next().unwrap_or(&self.account.name)
    }
}

/// Loads each account's history only once, for long lists of acts by a few people.
#[derive(Default)]
pub(crate) struct Histories(HashMap<AccountId, History>);

impl Histories {
    pub(crate) fn load(&mut self, ctx: &mut Context<'_>, account: &AccountId) -> Result<&History> {
        let history = match self.0.entry(account.to_owned()) {
            Entry::Occupied(entry) => entry.into_mut(),
            Entry::Vacant(entry) => entry.insert(History::load(ctx, account)?),
        };
        Ok(history)
    }
}

/// Returns the name that an account had at this time.
pub fn load_name_at(ctx: &mut Context<'_>, account: &AccountId, at: Timestamp) -> Result<String> {
    Ok(History::load(ctx, account)?.name_at(at).to_owned())
}

/// Builds an event that happens now and has none of the optional fields.
pub(crate) fn new_event(ctx: &mut Context<'_>, kind: EventKind, account: &AccountId) -> Event {
    Event {
        id: ctx.new_uuid(),
        account_id: account.to_owned(),
        kind,
        at: ctx.now,
        community_id: None,
        by_id: None,
        as_of: ctx.now,
        subject: None,
        name: None,
    }
}

pub(super) fn record_rename(
    ctx: &mut Context<'_>,
    account: &AccountId,
    former: &str,
) -> Result<()> {
    let event =
        Event { name: Some(former.to_owned()), ..new_event(ctx, EventKind::Renamed, account) };
    Ok(event::add(ctx.conn, &event)?)
}

pub(super) fn record_reset(
    ctx: &mut Context<'_>,
    link: &Invitation,
    account: &AccountId,
) -> Result<()> {
    let event = Event {
        by_id: link.invited_by.clone(),
        as_of: link.created_at,
        ..new_event(ctx, EventKind::Reset, account)
    };
    Ok(event::add(ctx.conn, &event)?)
}

/// Records an invitation before its role is granted, unless the account is already on the staff.
pub(super) fn record_invitation(
    ctx: &mut Context<'_>,
    link: &Invitation,
    account: &AccountId,
) -> Result<()> {
    let mut name = None;
    if let Some(community) = &link.community_id {
        if !membership::list_in_community(ctx.conn, community, account)?.is_empty() {
            return Ok(());
        }
        name = find_distinct_name(ctx, community, account)?;
    }

    let event = Event {
        community_id: link.community_id.clone(),
        by_id: link.invited_by.clone(),
        as_of: link.created_at,
        name,
        ..new_event(ctx, EventKind::Invited, account)
    };
    Ok(event::add(ctx.conn, &event)?)
}

/// Returns a marked name if anybody else has worked in the community under this account's name.
/// Former staff count too, because they may be on a posted notice.
fn find_distinct_name(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<Option<String>> {
    let own_name = History::load(ctx, account)?.account.name;
    for other in audit::accounts(ctx.conn, community)?.iter().filter(|id| *id != account) {
        let history = History::load(ctx, other)?;
        if history.list_names(Timestamp::MIN).any(|used| name::is_same(used, &own_name)) {
            return Ok(Some(format!("{own_name}{NEWCOMER_SUFFIX}")));
        }
    }
    Ok(None)
}

/// Records that an account was given a role in the community, or in one of its polls.
pub(crate) fn record_role(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    poll: Option<&PollId>,
    account: &AccountId,
    role: Role,
) -> Result<()> {
    // The meeting notice does not list the people who only oversee a poll.
    if matches!(role, Role::Supervisor | Role::Auditor) {
        return Ok(());
    }

    let event = Event {
        community_id: Some(community.to_owned()),
        subject: poll.map(PollId::to_string),
        ..new_event(ctx, EventKind::Added, account)
    };
    Ok(event::add(ctx.conn, &event)?)
}

//! The only ways to get a [`LockedPoll`].

use std::ops::{Deref, DerefMut};

use yepiao_store::ids::{Entity, PollId};
use yepiao_store::voting::poll;

use crate::voting::convening::polls::{
    Poll, load, load_as_system, load_public, retry_refused_steps,
};
use crate::{CommunityAccess, Context, Error, Refusal, Result, reactions};

/// A poll that this transaction has created, or has read after locking it and its community. Nobody
/// else can change it or submit an objection until the transaction ends.
///
/// A function that relies on the lock takes this type, so it cannot be given a poll that was only
/// loaded:
///
/// ```compile_fail,E0308
/// use yepiao_flows::voting::convening::polls::{self, Poll};
/// use yepiao_flows::{CommunityAccess, Context};
///
/// fn cancel(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &mut Poll) {
///     let _ = polls::cancel(ctx, access, poll, "The roll is wrong.");
/// }
/// ```
#[derive(Debug)]
pub struct LockedPoll(Poll);

impl LockedPoll {
    /// Stores a new poll, which no other transaction can see yet.
    pub(super) fn insert(ctx: &mut Context<'_>, poll: Poll) -> Result<Self> {
        poll::add(ctx.conn, &poll.row)?;
        Ok(Self(poll))
    }

    pub(crate) fn reload(self, ctx: &mut Context<'_>) -> Result<Self> {
        load_as_system(ctx, &self.row.id).map(Self)
    }
}

impl Deref for LockedPoll {
    type Target = Poll;

    fn deref(&self) -> &Poll {
        &self.0
    }
}

impl DerefMut for LockedPoll {
    fn deref_mut(&mut self) -> &mut Poll {
        &mut self.0
    }
}

impl From<LockedPoll> for Poll {
    fn from(poll: LockedPoll) -> Self {
        poll.0
    }
}

impl<'a> From<&'a LockedPoll> for Entity<'a> {
    fn from(poll: &'a LockedPoll) -> Self {
        Self::from(&poll.0)
    }
}

/// Like [`load`], but locks the poll.
pub fn lock(ctx: &mut Context<'_>, access: &CommunityAccess, id: &PollId) -> Result<LockedPoll> {
    // Checked first, so that staff cannot hold another community's lock.
    if poll::community_of(ctx.conn, id)?.as_ref() != Some(access.community()) {
        return Err(Error::NotFound);
    }
    poll::lock(ctx.conn, id)?;
    retry_refused_steps(ctx, id)?;

    let poll = load(ctx, access, id)?;
    reactions::after_poll_locked(ctx, &poll)?;
    Ok(LockedPoll(poll))
}

/// Like [`lock`], but fails if somebody else has changed the poll since `version`.
pub fn lock_at_version(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &PollId,
    version: i64,
) -> Result<LockedPoll> {
    let poll = lock(ctx, access, id)?;
    if poll.row.version == version { Ok(poll) } else { Err(Refusal::Stale.into()) }
}

/// Like [`load_as_system`], but locks the poll.
pub(crate) fn lock_as_system(ctx: &mut Context<'_>, id: &PollId) -> Result<LockedPoll> {
    poll::lock(ctx.conn, id)?;

    let poll = load_as_system(ctx, id)?;
    reactions::after_poll_locked(ctx, &poll)?;
    Ok(LockedPoll(poll))
}

/// Like [`load_public`], but locks the poll.
pub(crate) fn lock_public(ctx: &mut Context<'_>, id: &PollId) -> Result<LockedPoll> {
    poll::lock(ctx.conn, id)?;

    let (poll, _) = load_public(ctx, id)?;
    Ok(LockedPoll(poll))
}

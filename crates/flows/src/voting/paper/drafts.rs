//! The keys that protect each teller's count while it is in progress.
//!
//! A ballot's area can identify its voter, so the ballots that a teller types never leave the
//! browser. The browser stores them under a key that the service gives only to that teller. This
//! lets the work survive a sign-out without exposing it to a colleague on the same computer.

use rand_core::Rng as _;
use serde::{Deserialize, Serialize};
use yepiao_store::ids::AccountId;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::paper;
use zeroize::Zeroizing;

use crate::accounts::audit::Action;
use crate::voting::memos::{self, MemoContent};
use crate::voting::paper::counters::Counters;
use crate::voting::paper::recount;
use crate::voting::polls::Poll;
use crate::{CommunityAccess, Context, Refusal, Result};

#[derive(Serialize, Deserialize)]
struct DraftKey {
    account: AccountId,
    key: Zeroizing<String>,
}

impl MemoContent for DraftKey {
    const KIND: MemoKind = MemoKind::DraftKey;
    const ACTION: Action = Action::PaperCountBegun;
}

/// Returns the caller's 256-bit key in hexadecimal, and creates it on first use. The caller must
/// have locked the poll.
pub fn load_or_create_key(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Zeroizing<String>> {
    let counter = recount::check_counter(ctx, access, poll)?;
    if paper::find_count(ctx.conn, &poll.row.id)?.is_some_and(|count| count.sheet.is_some()) {
        return Err(Refusal::PapersCounted.into());
    }
    if let Some(counters) = Counters::find(ctx, poll)? {
        counters.check(counter.account())?;
    }

    let stored = memos::list::<DraftKey>(ctx, poll)?;
    if let Some(own) = stored.into_iter().find(|memo| memo.content.account == *counter.account()) {
        return Ok(own.content.key);
    }

    let mut bytes = Zeroizing::new([0_u8; 32]);
    ctx.rng.fill_bytes(bytes.as_mut_slice());
    let created = DraftKey {
        account: counter.account().to_owned(),
        key: Zeroizing::new(hex::encode(bytes.as_slice())),
    };
    memos::add(ctx, access, poll, &created)?;
    Ok(created.key)
}

/// Deletes a poll's keys, which makes the drafts in every browser unreadable.
pub(crate) fn delete_keys(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    memos::remove_all::<DraftKey>(ctx, poll)
}

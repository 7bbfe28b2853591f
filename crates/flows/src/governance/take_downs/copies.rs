//! Encrypted copies of removed content, which supervisors can read until they are erased.

use yepiao_election::package::Annex;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::{account, community};
use yepiao_store::base::file::File;
use yepiao_store::governance::take_down::{self, Subject, TakeDownRow};
use yepiao_store::upkeep::erasure;

use crate::accounts::prelude::*;
use crate::base::expiry::{ERASURE_NOTICE_DAYS, add_days};
use crate::governance::petitions::supervision;
use crate::voting::convening::annexes;

pub(super) const COPY_COLUMN: &str = "take_downs.sealed";
/// Sorts after every id.
pub(super) const AFTER_ALL_IDS: &str = "z";

/// A text as it appeared before it was taken down.
#[derive(Serialize, Deserialize)]
pub struct Original {
    pub title: String,
    pub text: String,
    pub annexes: Vec<Annex>,
    /// For an entry of the board, the JSON whose digest is printed on it.
    pub frozen: Option<String>,
    /// For a list or a comment, the JSON needed to restore it.
    #[serde(default)]
    pub(super) fields: Option<String>,
}

impl Original {
    pub(super) const fn of_text(title: String, text: String) -> Self {
        Self { title, text, annexes: Vec::new(), frozen: None, fields: None }
    }
}

#[derive(Serialize, Deserialize)]
pub struct RetainedCopy {
    pub original: Original,
    pub reason: String,
    /// Each account that has read the copy, and when it last did. For a petition, this is the only
    /// log.
    pub readers: Vec<(AccountId, Timestamp)>,
}

pub(super) fn seal(ctx: &mut Context<'_>, id: &TakeDownId, copy: &RetainedCopy) -> Result<()> {
    let sealed_copy = ctx.vault.seal_json(ctx.rng, StorageLocation(COPY_COLUMN, id), copy)?;
    Ok(take_down::set_copy(ctx.conn, id, &sealed_copy)?)
}

/// Fails with [`Refusal::Erased`] if there is no copy.
pub(super) fn open(ctx: &mut Context<'_>, id: &TakeDownId) -> Result<RetainedCopy> {
    let sealed_copy = take_down::find_copy(ctx.conn, id)?.ok_or(Refusal::Erased)?;
    let copy = ctx.vault.open_json(StorageLocation(COPY_COLUMN, id), &sealed_copy)?;
    Ok(copy)
}

/// A supervisor who is also on the committee learns nothing about petitions.
fn may_see(access: &CommunityAccess, subject: Subject) -> bool {
    subject != Subject::Petition || supervision::may_read_names(access)
}

/// One page of the take-downs that a supervisor may see, newest first. `before` is empty for the
/// first page.
pub(super) fn list_page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before: &str,
    limit: i64,
) -> Result<Vec<TakeDownRow>> {
    let subjects: Vec<Subject> =
        Subject::ALL.iter().copied().filter(|subject| may_see(access, *subject)).collect();
    let before = if before.is_empty() { AFTER_ALL_IDS } else { before };
    Ok(take_down::page(ctx.conn, access.community(), &subjects, before, limit)?)
}

/// Returns an account's name, or an empty string if the account no longer exists.
pub fn load_name(ctx: &mut Context<'_>, account: &AccountId) -> Result<String> {
    Ok(account::by_id(ctx.conn, account)?.map_or_default(|account| account.name))
}

/// Opens a copy for a supervisor, and records the access.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &TakeDownId,
) -> Result<(TakeDownRow, RetainedCopy)> {
    // Erasure takes the same lock, so an erased copy is not written back.
    community::lock(ctx.conn, access.community())?;
    let row = take_down::by_id(ctx.conn, access.community(), id)?;
    let row = row.filter(|row| may_see(access, row.subject)).ok_or(Error::NotFound)?;
    let copy = open_and_log_access(ctx, access, &row)?;
    Ok((row, copy))
}

/// Opens a copy, and adds the caller to its readers. The community must be locked, and the
/// permission checked.
pub(super) fn open_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    row: &TakeDownRow,
) -> Result<RetainedCopy> {
    let mut copy = open(ctx, &row.id)?;
    let reader = &access.caller().account;
    copy.readers.retain(|(account, _)| account != reader);
    copy.readers.push((reader.clone(), ctx.now));
    seal(ctx, &row.id, &copy)?;

    if row.subject != Subject::Petition {
        let details = [("subject", row.subject.as_str().into())];
        audit::record_in_community(
            ctx,
            access,
            Action::LookedAtTakenDown,
            &row.subject_id,
            &details,
        )?;
    }
    Ok(copy)
}

/// Opens an attachment that is kept with a copy, and records the access.
pub fn load_file_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &TakeDownId,
    digest: &str,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let (row, _) = load_and_log_access(ctx, access, id)?;
    if !row.files.split_whitespace().any(|stored_digest| stored_digest == digest) {
        return Err(Error::NotFound);
    }
    annexes::open(ctx, access.community(), digest)
}

/// Returns whether erasure is on hold, and the copies that are due to be postponed or erased.
fn list_due(ctx: &mut Context<'_>, community: &CommunityId) -> Result<(bool, Vec<TakeDownId>)> {
    let is_held = erasure::find_hold(ctx.conn, community)?.is_some();
    let until = if is_held { add_days(ctx.now, ERASURE_NOTICE_DAYS) } else { ctx.now };
    Ok((is_held, take_down::list_expiring(ctx.conn, community, until)?))
}

/// Whether [`erase_or_postpone`] has anything to do.
pub fn has_pending_work(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    Ok(!list_due(ctx, community)?.1.is_empty())
}

/// Erases the expired copies of a locked community.
///
/// During a hold, their expiry is postponed instead, so that lifting the hold does not erase them
/// immediately. Nothing is logged, because a copy may belong to a petition.
pub(crate) fn erase_or_postpone(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    let (is_held, ids) = list_due(ctx, community)?;
    for id in &ids {
        if is_held {
            let erase_at = add_days(ctx.now, ERASURE_NOTICE_DAYS.saturating_add(1));
            take_down::postpone_erasure(ctx.conn, id, erase_at)?;
        } else {
            take_down::erase_copy(ctx.conn, id)?;
        }
    }
    Ok(())
}

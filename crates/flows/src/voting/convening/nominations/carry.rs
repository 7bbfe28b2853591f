//! Copies nominations to another poll, with their form, reviews and photo. The receipt from a
//! cancelled poll opens the copy.

use yepiao_election::serial::Serial;
use yepiao_store::voting::nomination;
use yepiao_store::voting::nomination::NominationStatus;

use crate::base::files;
use crate::voting::convening::nominations::publish::{list_struck_ids, published_ids, shows_photo};
use crate::voting::convening::nominations::{
    Kind, Owner, Row, StoredNomination, convert_refusal, load, load_all, seal_content,
};
use crate::voting::convening::prelude::*;

/// Copies tied candidates and their published photos into the re-vote. `positions` are indices into
/// the published list.
pub(crate) fn copy_tied_candidates(
    ctx: &mut Context<'_>,
    source: &Poll,
    positions: &[usize],
    target: &Poll,
) -> Result<()> {
    let ids = published_ids(ctx, source)?;
    for position in positions {
        let id =
            ids.get(*position).or_inconsistent(source, "has a tie with an unknown candidate")?;
        let stored = load(ctx, source, id)?;
        copy_nomination(ctx, stored, target, |photo| shows_photo(source, photo))?;
    }
    Ok(())
}

/// Lists the nominations that were not rejected, withdrawn or struck off, including waiting forms.
fn list_active(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<StoredNomination>> {
    let struck_ids = list_struck_ids(ctx, poll)?;
    let active = load_all(ctx, poll)?.into_iter().filter(super::offices::is_active);
    Ok(active.filter(|stored| !struck_ids.contains(&stored.row.id)).collect())
}

/// Whether the poll has nominations, but no active one. An erased poll has none at all.
pub(crate) fn have_all_dropped_out(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let has_any = !nomination::all(ctx.conn, &poll.row.id)?.is_empty();
    Ok(has_any && list_active(ctx, poll)?.is_empty())
}

/// Copies the active nominations that have not been erased, and returns how many.
pub(crate) fn copy_active_nominations(
    ctx: &mut Context<'_>,
    source: &Poll,
    target: &Poll,
) -> Result<usize> {
    let mut nominations = list_active(ctx, source)?;
    nominations.retain(|stored| stored.content.is_some());

    let count = nominations.len();
    for stored in nominations {
        let photo_digest =
            stored.content.as_ref().and_then(|content| content.nomination.form().photo);
        let current_photo = photo_digest.map(|photo| photo.to_string());
        copy_nomination(ctx, stored, target, |photo| current_photo.as_deref() == Some(photo))?;
    }

    copy_waiting_forms(ctx, source, target)?;
    Ok(count)
}

fn copy_waiting_forms(ctx: &mut Context<'_>, source: &Poll, target: &Poll) -> Result<()> {
    for row in nomination::page_forms(ctx.conn, &source.row.id, "", i64::MAX)? {
        if row.standing != NominationStatus::InReview {
            continue;
        }

        // The photo was deleted when the source poll stopped taking forms.
        let mut stored = StoredNomination::open(ctx, row)?;
        if let Some(content) = &mut stored.content {
            content.nomination.remove_photo();
        }
        copy_nomination(ctx, stored, target, |_| false)?;
    }
    Ok(())
}

/// Returns the nomination that a receipt stands for now. If its poll was cancelled, that is the
/// newest copy in a public poll.
pub(super) fn follow_restarts(ctx: &mut Context<'_>, original: Row) -> Result<(Row, Poll)> {
    let (poll, _) = polls::load_public(ctx, &original.poll_id)?;
    if poll.phase() == Phase::Cancelled {
        for copy in nomination::list_copies(ctx.conn, &original)? {
            let restarted = polls::load_as_system(ctx, &copy.poll_id)?;
            if restarted.row.public_since.is_some() {
                return Ok((copy, restarted));
            }
        }
    }
    Ok((original, poll))
}

/// Withdraws a nomination from a cancelled poll, so that no restart copies it, and from the drafts
/// that already have. The community must be locked.
pub(super) fn withdraw_from_restarts(
    ctx: &mut Context<'_>,
    stored: &mut StoredNomination,
    poll: &Poll,
) -> Result<()> {
    for copy in nomination::list_copies(ctx.conn, &stored.row)? {
        if polls::load_as_system(ctx, &copy.poll_id)?.row.public_since.is_none() {
            StoredNomination::open(ctx, copy)?.erase(ctx)?;
        }
    }

    let mut content = stored.content()?;
    if !published_ids(ctx, poll)?.contains(&stored.row.id) {
        return stored.erase(ctx);
    }
    let withdrawn = content.nomination.withdraw(ctx.now.as_millis(), Phase::Nominating);
    content.nomination = withdrawn.map_err(convert_refusal)?;
    stored.save_content(ctx, content)
}

/// Whether the poll has copied nominations that have not been withdrawn. A copy keeps the
/// original's creation time, so it is older than its poll.
pub(crate) fn has_copied_nominations(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let is_copy = |row: &Row| {
        row.created_at < poll.row.created_at && row.standing != NominationStatus::Withdrawn
    };
    Ok(poll.revote_of().is_none() && nomination::all(ctx.conn, &poll.row.id)?.iter().any(is_copy))
}

fn copy_nomination(
    ctx: &mut Context<'_>,
    stored: StoredNomination,
    target: &Poll,
    include_photo: impl Fn(&str) -> bool,
) -> Result<()> {
    let content =
        stored.content.or_inconsistent(&stored.row.id, "has been erased and cannot be copied")?;

    let copy_id: NominationId = ctx.new_id();
    for photo in files::list(ctx, Owner(Kind::Nomination, &stored.row.id))? {
        if include_photo(&photo.digest) {
            let original = Owner(Kind::Nomination, &stored.row.id);
            files::copy(ctx, original, &photo, Owner(Kind::Nomination, &copy_id))?;
        }
    }

    let row = Row {
        poll_id: target.row.id.clone(),
        version: 1,
        number: Serial::random(ctx.rng).to_string(),
        content: Some(seal_content(ctx, &copy_id, &content)?),
        id: copy_id,
        ..stored.row
    };
    Ok(nomination::add(ctx.conn, &row)?)
}

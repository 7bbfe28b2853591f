//! Limits each owner to one nomination, without letting a forged one block the real one.
//!
//! One staff member can create a nomination in any owner's name. An online form may therefore be
//! reviewed alongside another nomination for the same owner. As soon as one of them is proved to
//! come from the owner, the others are withdrawn.

use yepiao_assembly::course::Phase;
use yepiao_store::voting::nomination::{self, NominationStatus};

use crate::accounts::audit::{self, Action};
use crate::voting::nominations::review::find_phone_change;
use crate::voting::nominations::{Content, Row, StoredNomination};
use crate::voting::polls::Poll;
use crate::{Context, Result};

/// Whether one of `nominations` prevents this holder from being nominated with `new`.
pub(super) fn is_duplicate(
    ctx: &mut Context<'_>,
    poll: &Poll,
    nominations: &[Row],
    holder: &str,
    new: &Content,
) -> Result<bool> {
    for row in nominations.iter().filter(|row| is_current_for(row, holder)) {
        let existing = StoredNomination::open(ctx, row.clone())?;
        let involves_form = new.is_sent_without_code
            || existing.content.as_ref().is_some_and(|content| content.is_sent_without_code);
        if !involves_form || is_proved(ctx, poll, &existing)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Withdraws the owner's unproved nominations if `stored` is proved to be theirs.
pub(super) fn withdraw_superseded(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
) -> Result<()> {
    if poll.phase() >= Phase::Announced
        || stored.row.standing == NominationStatus::Withdrawn
        || !is_proved(ctx, poll, stored)?
    {
        return Ok(());
    }

    for row in nomination::all(ctx.conn, &poll.row.id)? {
        if row.id == stored.row.id || !is_current_for(&row, &stored.row.holder) {
            continue;
        }
        let mut other = StoredNomination::open(ctx, row)?;
        if is_proved(ctx, poll, &other)? {
            continue;
        }

        other.withdraw(ctx, poll)?;
        let details =
            [("poll", poll.row.id.as_str().into()), ("replaced_by", stored.row.id.as_str().into())];
        let community = &poll.row.community_id;
        audit::record(ctx, community, None, Action::NominationWithdrawn, &other.row.id, &details)?;
    }
    Ok(())
}

fn is_current_for(row: &Row, holder: &str) -> bool {
    row.holder == holder && row.standing != NominationStatus::Withdrawn
}

/// Whether the nominee's identity has a proof that one staff member could not have forged. A code
/// does not count if staff recently changed the owner's phone number.
fn is_proved(ctx: &mut Context<'_>, poll: &Poll, stored: &StoredNomination) -> Result<bool> {
    let Some(content) = &stored.content else { return Ok(false) };
    if content.identified.by_document.len() >= 2 {
        return Ok(true);
    }

    let phone_change = find_phone_change(ctx, &poll.row.community_id, stored)?;
    Ok(content.identified.by_code && phone_change.is_none())
}

//! Limits each owner to one nomination, without letting a forged one block the real one.
//!
//! One staff member can create a nomination in any owner's name. An online form may therefore be
//! reviewed alongside another nomination for the same owner, and a rejected nomination may be
//! followed by a new one. As soon as one is proved to come from the owner, the rest are withdrawn.

use yepiao_assembly::roll_import::typed;
use yepiao_store::voting::nomination::{self, NominationStatus};

use crate::voting::convening::nominations::review::find_phone_change;
use crate::voting::convening::nominations::{Content, Row, StoredNomination};
use crate::voting::convening::prelude::*;

/// Whether one of `nominations` prevents this holder from being nominated with `new`.
pub(super) fn is_duplicate(
    ctx: &mut Context<'_>,
    poll: &Poll,
    nominations: &[Row],
    holder: &OwnerId,
    new: &Content,
) -> Result<bool> {
    for row in nominations.iter().filter(|row| is_current_for(row, holder)) {
        let existing = StoredNomination::open(ctx, row.clone())?;
        let involves_form = new.is_sent_without_code
            || existing.content.as_ref().is_some_and(|content| content.is_sent_without_code);
        let can_coexist = involves_form || row.standing == NominationStatus::Rejected;
        if !can_coexist || is_proved(ctx, poll, &existing)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Withdraws the owner's unproved nominations if `stored` is proved to be theirs.
pub(super) fn withdraw_superseded(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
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

/// Refuses to accept an owner twice. A code sent to a recently changed number is enough for
/// acceptance, but does not withdraw the owner's other nominations.
pub(super) fn check_accepted_once(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
) -> Result<()> {
    if stored.row.standing != NominationStatus::Accepted || is_proved(ctx, poll, stored)? {
        return Ok(());
    }

    let is_accepted_already = nomination::all(ctx.conn, &poll.row.id)?.iter().any(|row| {
        row.id != stored.row.id
            && row.holder == stored.row.holder
            && row.standing == NominationStatus::Accepted
    });
    if is_accepted_already { Err(Refusal::NominatedAlready.into()) } else { Ok(()) }
}

/// Whether the same owner has another nomination or form. Dismissed forms count, because a forger
/// could otherwise hide the real form by dismissing it.
pub(super) fn has_other_submission(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
    nominations: &[Row],
) -> Result<bool> {
    let Some(content) = &stored.content else { return Ok(false) };
    let Some(holder) = find_holder_key(ctx, poll, stored)? else { return Ok(false) };
    if nominations.iter().any(|row| row.id != stored.row.id && is_current_for(row, &holder)) {
        return Ok(true);
    }

    let name = typed::name(&content.nomination.form().name);
    for row in nomination::page_forms(ctx.conn, &poll.row.id, "", i64::MAX)? {
        if row.id == stored.row.id {
            continue;
        }

        // Comparing names first avoids a roll lookup for every form.
        let other = StoredNomination::open(ctx, row)?;
        let has_same_name = typed::name(&other.content()?.nomination.form().name) == name;
        if has_same_name && find_holder_key(ctx, poll, &other)?.as_ref() == Some(&holder) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the nominee's key on the roll. An unchecked form does not store one, so it is looked up.
fn find_holder_key(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
) -> Result<Option<OwnerId>> {
    if !stored.is_unchecked_form() {
        return Ok(Some(stored.row.holder.clone()));
    }

    let content = stored.content()?;
    let form = content.nomination.form();
    let holder = rolls::find_holder(ctx, &poll.row.community_id, &form.unit, &form.name, None)?;
    Ok(holder.map(|holder| holder.key))
}

fn is_current_for(row: &Row, holder: &OwnerId) -> bool {
    row.holder == *holder && row.standing != NominationStatus::Withdrawn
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

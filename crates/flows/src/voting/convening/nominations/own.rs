//! Lets a signed-in owner manage their nominations with their owner token.
//!
//! Staff could obtain a token by changing a phone number on the roll. A new number must therefore
//! be a week old before it can be used to edit or withdraw a nomination. When a number changes, the
//! old number is notified and the owner is signed out.

use yepiao_store::voting::nomination::{self, NominationStatus};

use crate::base::expiry;
use crate::base::limits::NEW_NUMBER_WAIT_DAYS;
use crate::owners::pass::{self, Owner};
use crate::owners::phone_changes;
use crate::voting::convening::nominations::nominee::{add_self_nomination, save_consent};
use crate::voting::convening::nominations::{
    FormInput, Row, StoredNomination, check_nominations_open,
};
use crate::voting::convening::prelude::*;

pub struct ListedNomination {
    pub row: Row,
    pub poll_title: String,
}

/// The owner's newest nomination in each public poll, newest first.
pub fn list_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<ListedNomination>> {
    if owner.phone_lender.is_some() {
        return Ok(Vec::new());
    }
    let mut rows = nomination::list_public_by_holder(ctx.conn, community, &owner.holder)?;

    // A forged nomination that was withdrawn can be newer than the real one, and must not hide it.
    rows.sort_by_key(|(row, _)| row.standing == NominationStatus::Withdrawn);
    let mut seen_polls = BTreeSet::new();
    rows.retain(|(row, _)| seen_polls.insert(row.poll_id.clone()));

    rows.sort_by(|(one, _), (other, _)| other.id.cmp(&one.id));
    Ok(rows.into_iter().map(|(row, poll_title)| ListedNomination { row, poll_title }).collect())
}

/// Finds the owner's newest nomination in a poll. Nominations are personal, so an owner who signed
/// in with a co-owner's phone is refused.
fn find_newest(
    ctx: &mut Context<'_>,
    poll: &Poll,
    owner: &Owner,
) -> Result<Option<StoredNomination>> {
    if owner.phone_lender.is_some() {
        return Err(Refusal::OwnPhoneNeeded.into());
    }
    let listed = list_own(ctx, &poll.row.community_id, owner)?
        .into_iter()
        .find(|listed| listed.row.poll_id == poll.row.id);
    listed.map(|listed| StoredNomination::open(ctx, listed.row)).transpose()
}

/// Returns the owner's newest nomination in a poll. A remembered sign-in is enough to read it.
pub fn find_own(
    ctx: &mut Context<'_>,
    poll: &PollId,
    secret: &str,
) -> Result<(StoredNomination, Poll)> {
    let (poll, _) = polls::load_public(ctx, poll)?;
    let owner = pass::authenticate_remembered(ctx, &poll.row.community_id, secret)?;
    Ok((find_newest(ctx, &poll, &owner)?.ok_or(Refusal::NominationUnknown)?, poll))
}

/// Submits the owner's form. This accepts a pending recommendation if there is one, and creates a
/// self-nomination otherwise.
pub fn submit_own(
    ctx: &mut Context<'_>,
    poll: &PollId,
    secret: &str,
    input: &FormInput,
) -> Result<(StoredNomination, Poll)> {
    let poll = polls::lock_public(ctx, poll)?;
    let community = &poll.row.community_id;
    let owner = pass::authenticate_by_code(ctx, community, secret)?;
    poll.election().ok_or(Refusal::NothingToElect)?;

    let phone = rolls::find_sms_number(ctx, community, &owner.holder)?;
    let recommended = find_newest(ctx, &poll, &owner)?
        .filter(|stored| stored.row.standing == NominationStatus::AwaitsConsent);
    let id = if let Some(mut stored) = recommended {
        save_consent(ctx, &poll, &mut stored, phone, input)?.id
    } else {
        check_nominations_open(&poll)?;
        // A former owner can still sign in, and may still be on the roll that this poll published.
        pass::check_on_roll(ctx, community, &owner)?;
        add_self_nomination(ctx, &poll, &owner, phone, input)?.id
    };
    Ok((super::load(ctx, &poll, &id)?, poll.into()))
}

/// Returns the nomination with this number if `secret` is an owner token that is allowed to edit
/// it.
pub(super) fn find_by_pass(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
) -> Result<(StoredNomination, Poll)> {
    let row = nomination::by_number(ctx.conn, number)?.ok_or(Refusal::NominationUnknown)?;
    let conceal = |error: Error| match error {
        Error::Refused(_) | Error::NotFound => Error::from(Refusal::NominationUnknown),
        other => other,
    };
    let (poll, community) = polls::load_public(ctx, &row.poll_id).map_err(conceal)?;
    let owner = pass::authenticate_remembered(ctx, &community.id, secret).map_err(conceal)?;
    if owner.holder != row.holder || owner.phone_lender.is_some() {
        return Err(Refusal::NominationUnknown.into());
    }

    let community = &poll.row.community_id;
    let stored = StoredNomination::open(ctx, row)?;
    let phone = rolls::find_sms_number(ctx, community, &owner.holder)?;
    let changed_at = phone_changes::find_last_change(ctx, community, &owner.holder)?;

    // Only the nominee is told that a fresh code is required. This is checked last, because the
    // phone number may have changed in the meantime.
    pass::authenticate_by_code(ctx, community, secret)?;
    let is_new = changed_at.is_some_and(|at| ctx.now < expiry::add_days(at, NEW_NUMBER_WAIT_DAYS));
    if is_new && stored.content.as_ref().is_some_and(|content| content.phone != phone) {
        return Err(Refusal::NomineeNumberNew.into());
    }

    Ok((stored, poll))
}

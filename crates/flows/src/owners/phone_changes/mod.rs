//! Changes of the number at which an owner gets SMS. Whoever has that number can act as the owner,
//! and staff can set it.
//!
//! So [`save`] is the only function that gives a number; an owner can only take their own away
//! ([`removal`]). It logs each change, tells the old number ([`notices`]), ends the owner's passes,
//! and remembers the change, so that lists, petitions, nominations and polls can mark what it may
//! have decided.
//!
//! A number also changes when nobody types one: a flat gets a right holder with another key, who
//! has another number. The roll reports that as an [`Arrival`].

mod batch;
mod history;
pub mod notices;
pub mod removal;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use yepiao_election::time::DAY_MS;
use yepiao_store::Millis;
use yepiao_store::owners::roll_contact;

use crate::accounts::audit::{self, Action};
use crate::owners::phone_changes::batch::{Batch, Outcome};
use crate::owners::phone_changes::history::History;
use crate::owners::rolls::contact::{BATCH_SIZE, GivenNumbers, Phones};
use crate::{CommunityAccess, Context, Result};

/// How long after a change a nomination or a poll's voter list is marked for it: 90 days.
pub(crate) const MARKED_FOR_MS: Millis = 90 * DAY_MS;

/// How a right holder came to a flat that the roll already knew. The strings are the keys of those
/// who left it.
pub enum Arrival {
    /// Nobody left.
    Joins,
    /// In the place of somebody with another name: a sale, or a corrected name.
    Replaces(String),
    /// In the place of somebody with the same name: an ID number was added, corrected or removed.
    Continues(String),
}

impl Arrival {
    fn predecessor(&self) -> Option<&str> {
        match self {
            Self::Joins => None,
            Self::Replaces(key) | Self::Continues(key) => Some(key),
        }
    }
}

/// Everything in one act that can change a right holder's number.
#[derive(Default)]
pub struct PhoneUpdate {
    /// The right holder's lookup key.
    pub(crate) holder: String,
    pub given: Option<GivenNumbers>,
    pub(crate) arrivals: Vec<Arrival>,
    /// Whether the holder arrives without having been on the previous version of the roll.
    pub(crate) is_newcomer: bool,
    /// Whether the holder was taken off a flat, with nobody in their place.
    pub(crate) has_left: bool,
}

/// The act that changes numbers, with the id that the audit log names.
#[derive(Clone, Copy)]
pub enum Cause<'c> {
    /// The estate's first roll. Its numbers are no change.
    FirstRoll,
    /// An import, or the restoration of a version.
    WholeRoll(&'c str),
    /// The correction of a unit.
    Correction(&'c str),
    Claim(&'c str),
}

/// Stores the numbers. The caller must have locked the roll, and `updates` must name each right
/// holder only once.
pub(super) fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    cause: Cause<'_>,
    updates: &[PhoneUpdate],
) -> Result<()> {
    let community = access.community();
    let mut outcome = Outcome::default();
    for updates in updates.chunks(BATCH_SIZE) {
        let mut batch = Batch::load(ctx, community, updates)?;
        for update in updates {
            if matches!(cause, Cause::FirstRoll) {
                batch.apply_first_roll(update);
            } else {
                batch.apply(ctx, update, &mut outcome);
            }
        }
        batch.write(ctx)?;
    }
    let (action, object) = match cause {
        Cause::WholeRoll(id) => (Action::RollPhonesChanged, id),
        Cause::Correction(id) => (Action::UnitPhoneChanged, id),
        Cause::Claim(id) => (Action::ClaimPhoneChanged, id),
        Cause::FirstRoll => return Ok(()),
    };
    if outcome.changed == 0 {
        return Ok(());
    }
    let told = notices::tell_old_numbers(ctx, community, cause, &outcome.old_numbers)?;
    audit::record_in_community(
        ctx,
        access,
        action,
        object,
        &[("owners", outcome.changed.into()), ("told", told.into())],
    )
}

/// How many right holders' numbers [`save`] would change. Writes nothing.
pub(super) fn count_changes(
    ctx: &mut Context<'_>,
    community: &str,
    updates: &[PhoneUpdate],
) -> Result<usize> {
    let mut outcome = Outcome::default();
    for updates in updates.chunks(BATCH_SIZE) {
        let mut batch = Batch::load(ctx, community, updates)?;
        for update in updates {
            batch.apply(ctx, update, &mut outcome);
        }
    }
    Ok(outcome.changed)
}

/// When the staff last changed or first gave this right holder's number.
pub(crate) fn find_last_change(
    ctx: &mut Context<'_>,
    community: &str,
    holder: &str,
) -> Result<Option<Millis>> {
    Ok(roll_contact::find(ctx.conn, community, holder)?
        .and_then(|contact| contact.number_changed_at))
}

/// The right holders whose number was changed at `since` or later, each with the last change. It
/// takes one statement.
pub(crate) fn list_changes_since(
    ctx: &mut Context<'_>,
    community: &str,
    since: Millis,
) -> Result<BTreeMap<String, Millis>> {
    Ok(roll_contact::list_changed_since(ctx.conn, community, since)?.into_iter().collect())
}

/// The right holders whose number was changed in this time, even if it was changed again later.
pub(crate) fn list_changed_during(
    ctx: &mut Context<'_>,
    community: &str,
    time: &Range<Millis>,
) -> Result<BTreeSet<String>> {
    let mut holders = BTreeSet::new();
    let mut changed_later = Vec::new();
    for (holder, at) in list_changes_since(ctx, community, time.start)? {
        if at < time.end {
            holders.insert(holder);
        } else {
            changed_later.push(holder);
        }
    }
    for batch in changed_later.chunks(BATCH_SIZE) {
        for contact in roll_contact::list_by_holders(ctx.conn, community, batch)? {
            if History::read(&contact)?.changed_during(time) {
                holders.insert(contact.holder);
            }
        }
    }
    Ok(holders)
}

/// Whether the right holder's number is another than at the time `at`. It is not, if it was changed
/// and changed back. A change in the same millisecond counts as later.
pub(crate) fn differs_from_number_at(
    ctx: &mut Context<'_>,
    community: &str,
    holder: &str,
    at: Millis,
) -> Result<bool> {
    let Some(contact) = roll_contact::find(ctx.conn, community, holder)? else { return Ok(false) };
    let number = history::digest_number(ctx, community, Phones::open(ctx, &contact)?.sms_number());
    Ok(History::read(&contact)?.had_other_number(at, number.as_deref()))
}

/// A count that grows with each change of the right holder's number, also with one that is undone
/// later.
pub(super) fn find_number_version(
    ctx: &mut Context<'_>,
    community: &str,
    holder: &str,
) -> Result<i64> {
    Ok(roll_contact::find(ctx.conn, community, holder)?.map_or(0, |contact| contact.number_version))
}

//! Tracks changes to an owner's SMS number. Staff can set the number, and whoever controls it can
//! act as the owner.
//!
//! Numbers are therefore only set through [`save`], although owners can remove their own
//! ([`removal`]). It logs each change, notifies the old number ([`notices`]) and revokes the
//! owner's tokens. It also records the change, so that consultations, petitions, nominations and
//! polls can flag anything that it may have affected.
//!
//! A flat's number also changes when the flat passes to a holder with a different key and number.
//! The roll reports that as an [`Arrival`].

mod batch;
mod history;
pub mod notices;
pub mod removal;

use std::ops::Range;

use yepiao_store::owners::roll_contact::{self, Contact};

use crate::accounts::prelude::*;
use crate::owners::phone_changes::batch::{Batch, Outcome};
use crate::owners::phone_changes::history::History;
use crate::owners::rolls::contact::{BATCH_SIZE, GivenNumbers, GivenPhones, Phones};

/// How long a number change is flagged on nominations and voter lists.
pub(crate) const MARKED_FOR: TimeDelta = TimeDelta::days(90);

/// How a right holder was added to an existing flat. Each string is the previous holder's key.
pub enum Arrival {
    /// The holder was added without replacing anyone.
    Joins,
    /// The holder replaces someone with a different name, after a sale or a name correction.
    Replaces(OwnerId),
    /// The holder has the same name but a new key, because their ID number was added or removed.
    Continues(OwnerId),
    /// The holder has the same name but another ID number. They may be a buyer, so they do not get
    /// the previous holder's phone numbers.
    Namesake(OwnerId),
}

impl Arrival {
    fn predecessor(&self) -> Option<&OwnerId> {
        match self {
            Self::Joins => None,
            Self::Replaces(key) | Self::Continues(key) | Self::Namesake(key) => Some(key),
        }
    }
}

/// All changes from one operation that can affect a right holder's number.
pub struct PhoneUpdate {
    /// The right holder's lookup key.
    pub(crate) holder: OwnerId,
    pub given: Option<GivenNumbers>,
    pub(crate) arrivals: Vec<Arrival>,
    /// Whether the holder was absent from the previous version of the roll.
    pub(crate) is_newcomer: bool,
    /// Whether the holder was taken off a flat, with nobody in their place.
    pub(crate) has_left: bool,
}

impl PhoneUpdate {
    pub(crate) const fn new(holder: OwnerId, given: Option<GivenNumbers>) -> Self {
        Self { holder, given, arrivals: Vec::new(), is_newcomer: false, has_left: false }
    }
}

/// The operation that changes numbers, with the id to record in the audit log.
#[derive(Clone, Copy)]
pub enum Cause<'c> {
    /// The community's first roll, or the first owner of a flat that had no name. Their numbers do
    /// not count as changes.
    FirstNumbers,
    /// An import, or the restoration of a version.
    WholeRoll(&'c str),
    /// The correction of a unit.
    Correction(&'c str),
    Claim(&'c str),
}

/// Stores the numbers. The caller must have locked the roll, and `updates` must name each right
/// holder only once. Returns whether any number differs from before, which is never the case for
/// [`Cause::FirstNumbers`].
pub(super) fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    cause: Cause<'_>,
    updates: &[PhoneUpdate],
) -> Result<bool> {
    let community = access.community();
    let mut outcome = Outcome::default();
    for updates in updates.chunks(BATCH_SIZE) {
        let mut batch = Batch::load(ctx, community, updates)?;
        for update in updates {
            if matches!(cause, Cause::FirstNumbers) {
                batch.apply_first_numbers(ctx, update);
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
        Cause::FirstNumbers => return Ok(false),
    };
    if outcome.changed == 0 {
        return Ok(outcome.has_edited_numbers);
    }

    let notified_count = notices::notify_old_numbers(ctx, community, cause, &outcome.old_numbers)?;
    let details = [("owners", outcome.changed.into()), ("told", notified_count.into())];
    audit::record_in_community(ctx, access, action, object, &details)?;
    Ok(outcome.has_edited_numbers)
}

/// How many right holders' numbers [`save`] would change. Writes nothing.
pub(super) fn count_changes(
    ctx: &mut Context<'_>,
    community: &CommunityId,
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

/// Whether [`save`] would store anything for this update, even a secondary number.
pub(super) fn would_write(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    update: &PhoneUpdate,
) -> Result<bool> {
    let mut batch = Batch::load(ctx, community, std::slice::from_ref(update))?;
    batch.apply(ctx, update, &mut Outcome::default());
    Ok(batch.is_edited())
}

/// What new numbers would do to a right holder's SMS number.
pub(super) enum NumberChange {
    Unchanged,
    Changed,
    /// The holder would be left without an SMS number.
    Lost,
    /// A number that the holder or staff removed would be used again.
    Reinstated,
}

pub(super) fn predict(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
    given: &GivenNumbers,
) -> Result<NumberChange> {
    let contact = roll_contact::find(ctx.conn, community, holder)?;
    classify(ctx, community, contact.as_ref(), given)
}

/// Keeps a known holder's numbers only if they give the holder a new SMS number. Any others could
/// be stale, such as a number that staff removed or replaced.
pub(super) fn drop_stale_numbers(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    phones: &mut GivenPhones,
) -> Result<()> {
    let holders: Vec<OwnerId> = phones.keys().cloned().collect();
    for holders in holders.chunks(BATCH_SIZE) {
        for contact in roll_contact::list_by_holders(ctx.conn, community, holders)? {
            let Some(given) = phones.get(&contact.holder) else { continue };
            let change = classify(ctx, community, Some(&contact), given)?;
            if !matches!(change, NumberChange::Changed) {
                phones.remove(&contact.holder);
            }
        }
    }
    Ok(())
}

fn classify(
    ctx: &Context<'_>,
    community: &CommunityId,
    contact: Option<&Contact>,
    given: &GivenNumbers,
) -> Result<NumberChange> {
    let (before, history) = match contact {
        Some(contact) => (Phones::open(ctx, contact)?, History::read(contact)?),
        None => Default::default(),
    };
    let mut after = before.clone();
    after.add(given);

    let number = history::digest_number(ctx, community, after.sms_number());
    Ok(if after.sms_number() == before.sms_number() {
        NumberChange::Unchanged
    } else if after.sms_number().is_none() {
        NumberChange::Lost
    } else if before.sms_number().is_none() && history.contains(number.as_deref()) {
        NumberChange::Reinstated
    } else {
        NumberChange::Changed
    })
}

/// Returns when staff last set or changed this right holder's number.
pub(crate) fn find_last_change(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Option<Timestamp>> {
    Ok(roll_contact::find(ctx.conn, community, holder)?
        .and_then(|contact| contact.number_changed_at))
}

/// Returns the time of the last number change for each holder with a change at or after `since`,
/// using a single query.
pub(crate) fn list_changes_since(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    since: Timestamp,
) -> Result<BTreeMap<OwnerId, Timestamp>> {
    Ok(roll_contact::list_changed_since(ctx.conn, community, since)?.into_iter().collect())
}

/// Returns the holders whose number changed during `time`, even if it changed again later.
pub(crate) fn list_changed_during(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    time: &Range<Timestamp>,
) -> Result<BTreeSet<OwnerId>> {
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

/// Whether the holder's current number differs from their number at the time `at`. A change in the
/// same millisecond counts as later.
pub(crate) fn differs_from_number_at(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
    at: Timestamp,
) -> Result<bool> {
    let Some(contact) = roll_contact::find(ctx.conn, community, holder)? else { return Ok(false) };
    let number = history::digest_number(ctx, community, Phones::open(ctx, &contact)?.sms_number());
    Ok(History::read(&contact)?.had_other_phone_number(at, number.as_deref()))
}

/// Returns a counter that increases with every change of the holder's number, even if the change is
/// later reverted.
pub(super) fn find_number_version(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<i64> {
    Ok(roll_contact::find(ctx.conn, community, holder)?.map_or(0, |contact| contact.number_version))
}

//! Applies phone number updates to a few hundred right holders at a time, because one import can
//! change every number in a community.

use yepiao_store::owners::roll_contact::{self, Contact};

use crate::base::prelude::*;
use crate::owners::phone_changes::history::{History, digest_number};
use crate::owners::phone_changes::notices::OldNumber;
use crate::owners::phone_changes::{Arrival, PhoneUpdate};
use crate::owners::rolls::contact::{BATCH_SIZE, GivenNumbers, Phones};

/// A right holder's row, decrypted. The default is a holder without a row.
#[derive(Clone, Default, PartialEq, Eq)]
struct Record {
    id: Option<String>,
    phones: Phones,
    version: i64,
    changed_at: Option<Timestamp>,
    history: History,
}

impl Record {
    fn old_number(&self) -> Option<OldNumber> {
        let number = self.phones.sms_number()?;
        Some(OldNumber { number: Zeroizing::new(number.to_owned()), since: self.changed_at })
    }
}

#[derive(Default)]
pub(super) struct Outcome {
    /// The number of right holders whose number was given, changed or removed.
    pub(super) changed: usize,
    pub(super) old_numbers: Vec<OldNumber>,
    /// Whether any stored number changed, even one that gets no SMS.
    pub(super) has_edited_numbers: bool,
}

pub(super) struct Batch<'c> {
    community: &'c CommunityId,
    records: BTreeMap<OwnerId, Record>,
    /// The keys of the records that have to be written.
    edited: BTreeSet<OwnerId>,
}

impl<'c> Batch<'c> {
    /// Loads the rows of these right holders and their predecessors.
    pub(super) fn load(
        ctx: &mut Context<'_>,
        community: &'c CommunityId,
        updates: &[PhoneUpdate],
    ) -> Result<Self> {
        let predecessors =
            updates.iter().flat_map(|update| &update.arrivals).filter_map(Arrival::predecessor);
        let holders: Vec<OwnerId> =
            updates.iter().map(|update| &update.holder).chain(predecessors).cloned().collect();

        let mut records = BTreeMap::new();
        for holders in holders.chunks(BATCH_SIZE) {
            for contact in roll_contact::list_by_holders(ctx.conn, community, holders)? {
                let phones = Phones::open(ctx, &contact)?;
                let history = History::read(&contact)?;
                let version = contact.number_version;
                let changed_at = contact.number_changed_at;
                records.insert(
                    contact.holder,
                    Record { id: Some(contact.id), phones, version, changed_at, history },
                );
            }
        }
        Ok(Self { community, records, edited: BTreeSet::new() })
    }

    fn get(&self, holder: &OwnerId) -> Record {
        self.records.get(holder).cloned().unwrap_or_default()
    }

    fn set(&mut self, holder: &OwnerId, record: Record) {
        if record != self.get(holder) {
            self.records.insert(holder.to_owned(), record);
            self.edited.insert(holder.to_owned());
        }
    }

    /// Returns the holder's record with the new numbers added. A holder whose lookup key changed
    /// keeps their existing numbers.
    fn with_new_numbers(&self, ctx: &Context<'_>, update: &PhoneUpdate) -> Record {
        let mut record = self.get(&update.holder);
        for arrival in &update.arrivals {
            if let Arrival::Continues(key) = arrival
                && record.phones.is_empty()
            {
                record.phones = self.get(key).phones;
            }
        }
        if let Some(given) = &update.given
            && !self.imports_removed_number(ctx, update)
        {
            record.phones.add(given);
        }
        record
    }

    /// Whether a file still has a number that the owner or staff removed. Its other numbers for
    /// this holder are just as old, and may have been removed with it.
    fn imports_removed_number(&self, ctx: &Context<'_>, update: &PhoneUpdate) -> bool {
        let Some(GivenNumbers::Imported(numbers) | GivenNumbers::OfFlat { numbers, .. }) =
            &update.given
        else {
            return false;
        };
        let is_imported = |digest: &String| {
            let to_digest = |number: &String| digest_number(ctx, self.community, Some(number));
            numbers.iter().filter_map(to_digest).any(|imported| imported == *digest)
        };

        let predecessors = update.arrivals.iter().filter_map(Arrival::predecessor);
        let records = predecessors.chain([&update.holder]).filter_map(|key| self.records.get(key));
        records.flat_map(|record| record.history.list_removed()).any(is_imported)
    }

    pub(super) fn apply_first_numbers(&mut self, ctx: &Context<'_>, update: &PhoneUpdate) {
        let record = self.with_new_numbers(ctx, update);
        self.set(&update.holder, record);
    }

    /// Applies an update, comparing the new number with the holder's previous number and with those
    /// of the previous owners of their flats.
    pub(super) fn apply(&mut self, ctx: &Context<'_>, update: &PhoneUpdate, outcome: &mut Outcome) {
        let own = self.get(&update.holder);
        let mut record = self.with_new_numbers(ctx, update);
        outcome.has_edited_numbers |= record.phones != own.phones;

        let load_predecessor =
            |arrival: &Arrival| arrival.predecessor().map_or_default(|key| self.get(key));
        let mut earlier: Vec<Record> = update.arrivals.iter().map(load_predecessor).collect();
        let departed = own.old_number().filter(|_| update.has_left);
        // A new holder has no history, so only their predecessors are compared.
        if !update.is_newcomer || own.phones.sms_number().is_some() {
            earlier.push(own);
        }

        let phones = record.phones.clone();
        let differs = |other: &Record| other.phones.sms_number() != phones.sms_number();
        let is_changed = earlier.iter().any(differs);

        // A new holder key inherits the phone history, so that changing the key cannot hide a
        // change of phone number. An existing owner who acquires another flat does not inherit that
        // flat's phone numbers, because the responses for their other flats would then be flagged.
        let inherits_history =
            |arrival: &Arrival| update.is_newcomer || matches!(arrival, Arrival::Continues(_));
        for (index, other) in earlier.iter().enumerate() {
            record.changed_at = record.changed_at.max(other.changed_at);
            if !update.arrivals.get(index).is_none_or(inherits_history) {
                continue;
            }
            record.history.inherit(&other.history);
            if is_changed || earlier.len() > 1 {
                let number = digest_number(ctx, self.community, other.phones.sms_number());
                record.history.add(other.changed_at, ctx.now, number.clone());
                if matches!(update.given, Some(GivenNumbers::Removed)) {
                    record.history.mark_removed(number.as_deref());
                }
            }
        }

        if is_changed {
            record.changed_at = record.changed_at.max(Some(ctx.now));
            record.version = record.version.saturating_add(1);
        }
        self.set(&update.holder, record);

        for arrival in &update.arrivals {
            if let Arrival::Continues(key) | Arrival::Namesake(key) = arrival
                && differs(&self.get(key))
            {
                self.revoke_passes(key);
            }
        }

        outcome.changed =
            outcome.changed.saturating_add(usize::from(is_changed || departed.is_some()));
        let differing = earlier.iter().filter(|other| differs(other));
        outcome.old_numbers.extend(differing.filter_map(Record::old_number).chain(departed));
    }

    pub(super) fn is_edited(&self) -> bool {
        !self.edited.is_empty()
    }

    fn revoke_passes(&mut self, holder: &OwnerId) {
        let record = self.get(holder);
        if record.id.is_some() {
            self.set(holder, Record { version: record.version.saturating_add(1), ..record });
        }
    }

    /// Replaces the edited rows. Deleting and inserting them takes a few statements; updating would
    /// take one for each.
    pub(super) fn write(mut self, ctx: &mut Context<'_>) -> Result<()> {
        let mut old_ids = Vec::new();
        let mut rows = Vec::new();
        for holder in self.edited {
            let Some(record) = self.records.remove(&holder) else { continue };
            old_ids.extend(record.id.clone());
            let id = record.id.unwrap_or_else(|| ctx.new_uuid());
            let phones = record.phones.seal(ctx, &id)?;
            rows.push(Contact {
                id,
                community_id: self.community.to_owned(),
                holder,
                phones,
                changed_at: ctx.now,
                number_version: record.version,
                number_changed_at: record.changed_at,
                number_history: record.history.to_column()?,
            });
        }

        roll_contact::delete(ctx.conn, &old_ids)?;
        Ok(roll_contact::add(ctx.conn, &rows)?)
    }
}

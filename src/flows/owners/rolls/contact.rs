//! Phone numbers of right holders. A new roll file replaces numbers from older files, but keeps those that the holder provided
//! and staff verified.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::assembly::message::phone::takes_sms;
use crate::flows::base::fields;
use crate::flows::{Context, Fault, Result, StorageLocation};
use crate::store::owners::roll_contact::{self, Contact};

/// Column in which phone numbers are sealed.
const PHONES_COLUMN: &str = "roll_contacts.phones";
/// Maximum number of right holders in one database query.
const BATCH_SIZE: usize = 500;
/// Maximum number of phone numbers of one right holder.
const MAX_PHONES: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum PhoneSource {
    /// The right holder provided the number and staff verified it.
    Person,
    /// The number was imported from a roll file.
    File,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Phone {
    number: Zeroizing<String>,
    source: PhoneSource,
}

fn decrypt_phones(ctx: &Context<'_>, contact: &Contact) -> Result<Vec<Phone>, Fault> {
    ctx.vault.open_json(StorageLocation(PHONES_COLUMN, &contact.id), &contact.phones)
}

fn seal_phones(ctx: &mut Context<'_>, id: &str, phones: &[Phone]) -> Result<String> {
    Ok(ctx.vault.seal_json(ctx.rng, StorageLocation(PHONES_COLUMN, id), &phones)?)
}

/// Lists a right holder's phone numbers, verified ones before imported ones. If a number is shown to a person, the caller must
/// record that in the audit log.
pub(crate) fn list_phones(ctx: &mut Context<'_>, community: &str, holder: &str) -> Result<Vec<Zeroizing<String>>> {
    let Some(contact) = roll_contact::find(ctx.conn, community, holder)? else { return Ok(Vec::new()) };
    Ok(decrypt_phones(ctx, &contact)?.into_iter().map(|phone| phone.number).collect())
}

/// A right holder's preferred phone number for SMS. `None` if none of their numbers can receive SMS; an error if the numbers
/// cannot be read.
pub(crate) type SmsNumber = Result<Option<Zeroizing<String>>, Fault>;

/// Returns the first number that can receive SMS. `numbers` is sorted by preference.
fn first_sms_number(numbers: Vec<Zeroizing<String>>) -> Option<Zeroizing<String>> {
    numbers.into_iter().find(|number| takes_sms(number))
}

/// Returns the number to use for SMS to a right holder, if there is one.
pub(crate) fn find_sms_number(ctx: &mut Context<'_>, community: &str, holder: &str) -> Result<Option<Zeroizing<String>>> {
    Ok(first_sms_number(list_phones(ctx, community, holder)?))
}

/// Returns the SMS number of each of these right holders. Holders without any phone number are omitted.
pub(crate) fn load_sms_numbers(
    ctx: &mut Context<'_>,
    community: &str,
    holders: &[String],
) -> Result<BTreeMap<String, SmsNumber>> {
    let mut numbers = BTreeMap::new();
    // Query in batches: databases limit the number of values in a query, and `holders` may cover a whole roll.
    for batch in holders.chunks(BATCH_SIZE) {
        for contact in roll_contact::list_by_holders(ctx.conn, community, batch)? {
            let phones = decrypt_phones(ctx, &contact);
            if !phones.as_ref().is_ok_and(Vec::is_empty) {
                let pick_sms_number =
                    |phones: Vec<Phone>| first_sms_number(phones.into_iter().map(|phone| phone.number).collect());
                numbers.insert(contact.holder, phones.map(pick_sms_number));
            }
        }
    }
    Ok(numbers)
}

/// Stores a phone number as the right holder's preferred one. The holder provided it and staff verified it.
pub(crate) fn add_verified_phone(ctx: &mut Context<'_>, community: &str, holder: &str, phone: &str) -> Result<()> {
    let verified_phone = Phone { number: Zeroizing::new(fields::phone(phone)?), source: PhoneSource::Person };
    let existing = roll_contact::find(ctx.conn, community, holder)?;
    let mut phones = match &existing {
        Some(contact) => decrypt_phones(ctx, contact)?,
        None => Vec::new(),
    };
    phones.retain(|phone| phone.number != verified_phone.number);
    phones.insert(0, verified_phone);
    phones.truncate(MAX_PHONES);
    let new_row = save_phones(ctx, community, holder, existing, &phones)?;
    Ok(roll_contact::add(ctx.conn, new_row.as_slice())?)
}

/// A right holder's lookup key, and the phone numbers that a roll file lists for this holder.
pub(super) type ImportedPhones = (String, Vec<String>);

/// Stores the phone numbers from a roll file. `entries` must contain each right holder only once.
pub(super) fn save_imported_phones(ctx: &mut Context<'_>, community: &str, entries: &[ImportedPhones]) -> Result<()> {
    for batch in entries.chunks(BATCH_SIZE) {
        save_phone_batch(ctx, community, batch)?;
    }
    Ok(())
}

fn save_phone_batch(ctx: &mut Context<'_>, community: &str, entries: &[ImportedPhones]) -> Result<()> {
    let holders: Vec<String> = entries.iter().map(|(holder, _)| holder.clone()).collect();
    let existing = roll_contact::list_by_holders(ctx.conn, community, &holders)?;
    let mut new_rows = Vec::new();
    let mut existing: BTreeMap<String, Contact> = existing.into_iter().map(|contact| (contact.holder.clone(), contact)).collect();
    for (holder, numbers) in entries {
        let contact = existing.remove(holder);
        let old_phones = match &contact {
            Some(contact) => decrypt_phones(ctx, contact)?,
            None => Vec::new(),
        };
        let mut phones: Vec<Phone> = old_phones.iter().filter(|phone| phone.source == PhoneSource::Person).cloned().collect();
        for number in numbers {
            if !phones.iter().any(|phone| *phone.number == *number) {
                phones.push(Phone { number: Zeroizing::new(number.clone()), source: PhoneSource::File });
            }
        }
        phones.truncate(MAX_PHONES);
        if phones != old_phones {
            new_rows.extend(save_phones(ctx, community, holder, contact, &phones)?);
        }
    }
    Ok(roll_contact::add(ctx.conn, &new_rows)?)
}

/// Replaces a right holder's phone numbers. If the holder has no row yet, returns a new row that the caller must insert.
fn save_phones(
    ctx: &mut Context<'_>,
    community: &str,
    holder: &str,
    existing: Option<Contact>,
    phones: &[Phone],
) -> Result<Option<Contact>> {
    let changed_at = ctx.now;
    if let Some(contact) = existing {
        let phones = seal_phones(ctx, &contact.id, phones)?;
        roll_contact::replace(ctx.conn, &contact.id, &phones, changed_at)?;
        return Ok(None);
    }
    let id = ctx.new_id();
    let phones = seal_phones(ctx, &id, phones)?;
    let contact = Contact { id, community_id: community.to_owned(), holder: holder.to_owned(), phones, changed_at };
    Ok(Some(contact))
}

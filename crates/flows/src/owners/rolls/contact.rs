//! Phone numbers of right holders. A new roll file replaces numbers from older files, but keeps
//! those that the holder provided and staff verified. Only [`crate::owners::phone_changes`] writes
//! them.

use yepiao_assembly::message::phone::takes_sms;
use yepiao_store::owners::roll_contact::{self, Contact};

use crate::base::prelude::*;
use crate::owners::phone_changes::MARKED_FOR;

/// Column in which phone numbers are encrypted.
const PHONES_COLUMN: &str = "roll_contacts.phones";
/// Maximum number of right holders in one database query.
pub(in crate::owners) const BATCH_SIZE: usize = 500;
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
    /// The sort key of the flat that brought this number, if it came as [`GivenNumbers::OfFlat`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    flat: Option<String>,
    /// Whether an applicant chose this number in a claim.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_claimed: bool,
}

impl Phone {
    fn new(number: &str, source: PhoneSource) -> Self {
        Self { number: Zeroizing::new(number.to_owned()), source, flat: None, is_claimed: false }
    }
}

/// An update to a right holder's phone numbers.
pub enum GivenNumbers {
    /// The numbers listed in a roll file.
    Imported(Vec<String>),
    /// The numbers listed for one of the holder's several flats, given by its sort key. They replace
    /// only what that flat brought before, or else the flats would overwrite each other's numbers.
    OfFlat { flat: String, numbers: Vec<String> },
    /// A number that the holder provided and staff verified. It becomes the preferred number.
    Verified(Zeroizing<String>),
    /// Like `Verified`, for a number from an approved claim.
    Claimed(Zeroizing<String>),
    /// A verified number that replaces the holder's mobile numbers. Landlines are kept.
    Replacing(Zeroizing<String>),
    /// Removes the holder's mobile numbers, for example after they were reassigned. Landlines are
    /// kept, because no form allows entering them again.
    Removed,
}

impl GivenNumbers {
    pub(crate) fn verified(phone: &str) -> Result<Self, Refusal> {
        Ok(Self::Verified(Zeroizing::new(fields::phone(phone)?)))
    }
}

/// Phone number updates, keyed by the right holder's lookup key.
pub type GivenPhones = BTreeMap<OwnerId, GivenNumbers>;

/// A right holder's numbers, sorted by preference.
#[derive(Clone, Default, PartialEq, Eq)]
pub(in crate::owners) struct Phones(Vec<Phone>);

impl Phones {
    pub(in crate::owners) fn open(
        ctx: &Context<'_>,
        contact: &Contact,
    ) -> Result<Self, InternalError> {
        ctx.vault.open_json(StorageLocation(PHONES_COLUMN, &contact.id), &contact.phones).map(Self)
    }

    pub(in crate::owners) fn seal(&self, ctx: &mut Context<'_>, id: &str) -> Result<String> {
        Ok(ctx.vault.seal_json(ctx.rng, StorageLocation(PHONES_COLUMN, id), &self.0)?)
    }

    pub(in crate::owners) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The first number that can receive SMS.
    pub(in crate::owners) fn sms_number(&self) -> Option<&str> {
        self.0.iter().map(|phone| phone.number.as_str()).find(|number| takes_sms(number))
    }

    pub(in crate::owners) fn add(&mut self, given: &GivenNumbers) {
        let Self(phones) = self;
        match given {
            GivenNumbers::Imported(numbers) => {
                phones.retain(|phone| phone.source == PhoneSource::Person);
                for number in numbers {
                    if !phones.iter().any(|phone| *phone.number == *number) {
                        phones.push(Phone::new(number, PhoneSource::File));
                    }
                }
            }
            GivenNumbers::OfFlat { flat, numbers } => add_for_flat(phones, flat, numbers),
            GivenNumbers::Verified(number) | GivenNumbers::Claimed(number) => {
                let is_new = phones.iter().all(|phone| phone.number != *number || phone.is_claimed);
                let is_claimed = is_new && matches!(given, GivenNumbers::Claimed(_));
                phones.retain(|phone| phone.number != *number);
                phones.insert(0, Phone { is_claimed, ..Phone::new(number, PhoneSource::Person) });
            }
            GivenNumbers::Replacing(number) => {
                phones.retain(|phone| is_landline(&phone.number));
                phones.insert(0, Phone::new(number, PhoneSource::Person));
            }
            GivenNumbers::Removed => phones.retain(|phone| is_landline(&phone.number)),
        }
        phones.truncate(MAX_PHONES);
    }
}

/// Puts new numbers before the other imported ones. None is pushed out of a full list, because its
/// flat would bring it back.
fn add_for_flat(phones: &mut Vec<Phone>, flat: &str, numbers: &[String]) {
    phones.retain(|phone| phone.flat.as_deref() != Some(flat) || numbers.contains(&phone.number));

    let mut position = phones.partition_point(|phone| phone.source == PhoneSource::Person);
    for number in numbers {
        if phones.len() < MAX_PHONES && !phones.iter().any(|phone| *phone.number == *number) {
            let flat = Some(flat.to_owned());
            phones.insert(position, Phone { flat, ..Phone::new(number, PhoneSource::File) });
            position = position.saturating_add(1);
        }
    }
}

/// Mobile numbers are stored with a leading 1, or with 00 and the code of Hong Kong, Macao or
/// Taiwan.
fn is_landline(number: &str) -> bool {
    !number.starts_with('1') && !number.starts_with("00")
}

/// Lists a right holder's phone numbers, verified ones before imported ones. If a number is shown
/// to a person, the caller must record that in the audit log.
pub(crate) fn list_phones(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Vec<Zeroizing<String>>> {
    let Some(contact) = roll_contact::find(ctx.conn, community, holder)? else {
        return Ok(Vec::new());
    };
    Ok(Phones::open(ctx, &contact)?.0.into_iter().map(|phone| phone.number).collect())
}

/// Returns the number that staff may call to approve a holder. It must have come with the roll,
/// because whoever chose or changed it could answer the call. Only SMS numbers are tracked.
pub(crate) fn find_number_to_call(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Option<Zeroizing<String>>> {
    let Some(contact) = roll_contact::find(ctx.conn, community, holder)? else { return Ok(None) };
    if contact.number_changed_at.is_some_and(|at| ctx.now < at + MARKED_FOR) {
        return Ok(None);
    }

    let Phones(phones) = Phones::open(ctx, &contact)?;
    let phone = phones.into_iter().find(|phone| takes_sms(&phone.number));
    Ok(phone.filter(|phone| phone.source == PhoneSource::File).map(|phone| phone.number))
}

/// Like [`find_number_to_call`], for a voter's holders.
pub(crate) fn list_numbers_to_call(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holders: &[OwnerId],
) -> Result<Vec<Zeroizing<String>>> {
    let mut numbers = Vec::new();
    for holder in holders {
        let number = find_number_to_call(ctx, community, holder)?;
        numbers.extend(number.filter(|one| !numbers.contains(one)));
    }
    Ok(numbers)
}

/// Whether one of these holders got this number from a claim.
pub(crate) fn is_claimed_number(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holders: &[OwnerId],
    number: &str,
) -> Result<bool> {
    for contact in roll_contact::list_by_holders(ctx.conn, community, holders)? {
        let Phones(phones) = Phones::open(ctx, &contact)?;
        if phones.iter().any(|phone| phone.is_claimed && *phone.number == number) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A right holder's preferred phone number for SMS. `None` if none of their numbers can receive
/// SMS; an error if the numbers cannot be read.
pub type SmsNumber = Result<Option<Zeroizing<String>>, InternalError>;

/// Returns the number to use for SMS to a right holder, if there is one.
pub(crate) fn find_sms_number(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
) -> Result<Option<Zeroizing<String>>> {
    Ok(list_phones(ctx, community, holder)?.into_iter().find(|number| takes_sms(number)))
}

/// Returns the SMS number of each of these right holders. Holders without any phone number are
/// omitted.
pub(crate) fn load_sms_numbers(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holders: &[OwnerId],
) -> Result<BTreeMap<OwnerId, SmsNumber>> {
    let mut numbers = BTreeMap::new();
    // Query in batches: databases limit the number of values in a query, and `holders` may cover a
    // whole roll.
    for batch in holders.chunks(BATCH_SIZE) {
        for contact in roll_contact::list_by_holders(ctx.conn, community, batch)? {
            let phones = Phones::open(ctx, &contact);
            if !phones.as_ref().is_ok_and(Phones::is_empty) {
                let pick_sms_number = |phones: Phones| {
                    phones.sms_number().map(|number| Zeroizing::new(number.to_owned()))
                };
                numbers.insert(contact.holder, phones.map(pick_sms_number));
            }
        }
    }
    Ok(numbers)
}

/// Phone numbers, including landlines, by the right holder's lookup key.
pub(super) type NumbersByHolder = HashMap<OwnerId, Vec<Zeroizing<String>>>;

/// Returns all phone numbers of these right holders.
pub(super) fn load_all_numbers(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    holders: &[OwnerId],
) -> Result<NumbersByHolder> {
    let mut numbers = NumbersByHolder::new();
    for batch in holders.chunks(BATCH_SIZE) {
        for contact in roll_contact::list_by_holders(ctx.conn, community, batch)? {
            let Phones(phones) = Phones::open(ctx, &contact)?;
            numbers.insert(contact.holder, phones.into_iter().map(|phone| phone.number).collect());
        }
    }
    Ok(numbers)
}

//! The sender's details and text of an objection or issue, which can be submitted without an
//! account.
//!
//! The sender is not looked up on the roll, because the response would reveal who is on it, and
//! people who are missing from it must be able to object too. Senders often mention neighbours and
//! phone numbers, so both parts are encrypted and only a summary is published.

use yepiao_assembly::spelling::mention::{Detail, Person};
use yepiao_election::roll::masked_name;
use zeroize::{Zeroize, ZeroizeOnDrop};

use crate::base::prelude::*;

/// Maximum number of unanswered statements of one kind.
pub(crate) const MAX_UNANSWERED: i64 = 1000;
/// How many of the newest waiting statements are decrypted to check a new one for duplicates. Only
/// those with the same masked name count, and the write lock is held meanwhile.
pub(crate) const DUPLICATE_CHECK_LIMIT: i64 = 20;
/// Maximum length of a published summary, in characters.
pub(crate) const MAX_SUMMARY_LEN: usize = 200;
/// Maximum length of a statement's text and of an answer, in characters.
pub(crate) const MAX_TEXT_LEN: usize = 2000;

/// The sender's details.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
pub struct Objector {
    /// The sender's name (姓名).
    pub name: String,
    /// Room number (房号).
    pub room: String,
    /// A phone number or another way to contact the sender.
    pub contact: String,
    /// The flat that an objection is about. It may be a neighbour's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[zeroize(skip)]
    pub flat: Option<UnitAddress>,
    /// Present if the sender was signed in as an owner. The name, room and contact then come from
    /// the roll.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[zeroize(skip)]
    pub sign_in: Option<SignIn>,
}

/// The owner who sent a statement.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignIn {
    /// The owner's lookup key.
    pub(crate) holder: OwnerId,
    /// The lookup key of the right holder whose phone received the code.
    pub(crate) phone_holder: OwnerId,
    /// The browser in which the owner was checked in person, if they did not use a code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) device: Option<IdentityCheckId>,
}

impl Objector {
    /// Returns the sender's details in a form that can be searched for in a text.
    pub(crate) fn to_person(&self) -> Person {
        let mut person = Person::default();
        person.add_name(&self.name);
        person.add_typed_flat(&self.room);
        person.add_contact(&self.contact);
        person
    }
}

/// Rejects a summary that contains the sender's name, flat or contact details, or anybody's phone
/// number.
pub(crate) fn check_summary(sender: &Person, field: &str, text: &str) -> Result<()> {
    refuse_first_detail(field, sender.find_in(text).into_iter().map(|(detail, _)| detail))
}

/// Like [`check_summary`], but an answer may say which number to call.
pub(crate) fn check_answer(sender: &Person, field: &str, text: &str) -> Result<()> {
    let details = sender.find_in(text).into_iter().map(|(detail, _)| detail);
    refuse_first_detail(field, details.filter(|detail| *detail != Detail::OtherNumber))
}

fn refuse_first_detail(field: &str, mut details: impl Iterator<Item = Detail>) -> Result<()> {
    let messages = match details.next() {
        None => return Ok(()),
        Some(Detail::Name | Detail::Contact) => [
            "这里有提出人的姓名或电话。这段话会公开，请去掉，可以写“某业主”",
            "This text will be published. Remove the person's name or phone number and write “an owner” instead",
        ],
        Some(Detail::Flat) => [
            "这里有提出人的房号。这段话会公开，请去掉，可以写“某户”",
            "This text will be published. Remove the person's flat number and write “a flat” instead",
        ],
        Some(Detail::OtherNumber) => [
            "这里有电话或证件号码。这段话会公开，请去掉",
            "This text will be published. Remove the phone or ID number",
        ],
    };
    Err(fields::invalid_field(field, "personal_data", messages))
}

fn validate_flat(flat: &UnitAddress) -> Result<UnitAddress, Refusal> {
    let optional = |field, part: &str| {
        if part.is_empty() { Ok(String::new()) } else { fields::line(field, part, 40) }
    };
    Ok(UnitAddress {
        building: optional("flat/building", &flat.building)?,
        stair: optional("flat/stair", &flat.stair)?,
        room: fields::line("flat/room", &flat.room, 40)?,
    })
}

#[derive(Clone, PartialEq, Eq)]
pub struct Statement {
    pub person: Objector,
    pub text: Zeroizing<String>,
}

/// The storage locations of the sender's details and of the text, in that order.
pub(crate) type Locations<'l> = [StorageLocation<'l>; 2];

impl Statement {
    pub fn new(name: &str, room: &str, contact: &str, text: Zeroizing<String>) -> Self {
        let person = Objector {
            name: name.to_owned(),
            room: room.to_owned(),
            contact: contact.to_owned(),
            flat: None,
            sign_in: None,
        };
        Self { person, text }
    }

    /// Returns the placeholder that replaces a statement after its retention period.
    pub(crate) fn erased() -> Self {
        Self {
            person: Objector::default(),
            text: Zeroizing::new("（保存期限已满，已删除）".to_owned()),
        }
    }

    /// Returns the cleaned statement, or an error that lists all invalid fields.
    pub(crate) fn validate(&self) -> Result<Self> {
        let Objector { name, room, contact, flat, sign_in } = &self.person;
        let name = fields::line("name", name, 40);
        let room = fields::line("room", room, 60);
        let contact = fields::line("contact", contact, 100);
        let text = fields::text("text", &self.text, MAX_TEXT_LEN).map(Zeroizing::new);
        let flat = flat.as_ref().map(validate_flat).transpose();
        fields::accept_all!(name, room, contact, text, flat);

        Ok(Self { person: Objector { name, room, contact, flat, sign_in: sign_in.clone() }, text })
    }

    /// The sender's name as lists show it, such as `王**`.
    pub(crate) fn masked_name(&self) -> String {
        masked_name(&self.person.name, None)
    }

    /// Encrypts the sender's details and the text, and returns them in that order.
    pub(crate) fn seal(
        &self,
        ctx: &mut Context<'_>,
        [person_at, text_at]: Locations<'_>,
    ) -> Result<[String; 2]> {
        Ok([
            ctx.vault.seal_json(ctx.rng, person_at, &self.person)?,
            ctx.vault.seal(ctx.rng, text_at, self.text.as_bytes())?,
        ])
    }

    pub(crate) fn open(
        ctx: &Context<'_>,
        [person_at, text_at]: Locations<'_>,
        person: &str,
        text: &str,
    ) -> Result<Self> {
        Ok(Self {
            person: ctx.vault.open_json(person_at, person)?,
            text: ctx.vault.open_text(text_at, text)?,
        })
    }
}

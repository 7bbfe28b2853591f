//! Contact details for owners: how to reach the preparatory group, where to get paper ballots, and
//! where the ballot boxes are.
//!
//! They are not part of the announced package, because they change when somebody falls ill or a box
//! is moved. They are printed on every slip and shown on the owners' page, so they are not
//! encrypted. They can be changed until the result is final.

use yepiao_assembly::roll_import::typed;
use yepiao_store::voting::poll_contact::{self, PollContact};

use crate::accounts::audit::{self, Action as Entry};
use crate::base::prelude::*;
use crate::voting::convening::polls::{CommunityAccess, Context, LockedPoll, Refusal, save};

/// Maximum number of ballot boxes; a slip has no room for more.
const MAX_BOXES: usize = 4;
/// Maximum length of a line on a slip, in characters. A line holds a place, the opening hours, or a
/// name and phone number.
pub const MAX_LINE_LEN: usize = 40;
/// Maximum length of the name and of the phone number, in characters each. They must fit on one
/// line with a space between them.
const MAX_NAME_OR_PHONE_LEN: usize = 19;
const BOXES_COLUMN: &str = "poll_contacts.boxes";
/// Minimum number of digits in a phone number. Hotlines such as 12345 are the shortest.
const MIN_PHONE_DIGITS: usize = 5;

/// A poll's contact details, which are shown to owners.
#[derive(Debug, Clone)]
pub struct Contact {
    /// The contact person's name, such as `王书记`.
    pub name: String,
    /// The phone number, such as `0431-88880000`.
    pub phone: String,
    /// The office's address, where paper ballots are also available.
    pub place: String,
    pub hours: Option<String>,
    /// Places of the ballot boxes.
    pub boxes: Vec<String>,
}

impl Contact {
    /// Formats the name and phone number as they are printed on a slip: `王书记 0431-88880000`.
    pub fn format_line(&self) -> String {
        format!("{} {}", self.name, self.phone)
    }

    fn validate(self) -> Result<Self> {
        let phone = validate_phone(&self.phone);
        let name = fields::line("name", &self.name, MAX_NAME_OR_PHONE_LEN);
        let place = fields::line("place", &self.place, MAX_LINE_LEN);
        let boxes = validate_box_places(&self.boxes);
        let hours = self.hours.map(|hours| fields::line("hours", &hours, MAX_LINE_LEN)).transpose();
        fields::accept_all!(phone, name, place, hours, boxes);
        Ok(Self { name, phone, place, hours, boxes })
    }
}

/// Validates a number that owners call: a mobile phone, a landline or a hotline.
fn validate_phone(text: &str) -> Result<String, Refusal> {
    let phone = typed::half_width(&fields::line("phone", text, MAX_NAME_OR_PHONE_LEN)?);
    let digits = phone.bytes().filter(u8::is_ascii_digit).count();
    if digits < MIN_PHONE_DIGITS
        || !phone.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b' ' | b'-' | b'+'))
    {
        return Err(Refusal::Field { field: "phone", reason: FieldError::Characters });
    }
    Ok(phone)
}

/// Validates the locations of the ballot boxes. They must all fit on a slip.
pub fn validate_box_places(boxes: &[String]) -> Result<Vec<String>, Refusal> {
    if boxes.len() > MAX_BOXES {
        return Err(Refusal::Field { field: "boxes", reason: FieldError::Large });
    }
    boxes.iter().map(|place| fields::line("boxes", place, MAX_LINE_LEN)).collect()
}

/// Returns the contact details that are shown to owners, if they have been set.
pub(crate) fn find(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<Contact>> {
    let Some(row) = poll_contact::find(ctx.conn, poll)? else { return Ok(None) };
    let boxes = column::from_json(BOXES_COLUMN, &row.boxes)?;
    Ok(Some(Contact {
        name: row.name,
        phone: row.phone,
        place: row.place,
        hours: row.hours,
        boxes,
    }))
}

/// Copies the contact of one poll, if it was set, to another.
pub(crate) fn copy_contact(ctx: &mut Context<'_>, source: &PollId, target: &PollId) -> Result<()> {
    let Some(row) = poll_contact::find(ctx.conn, source)? else { return Ok(()) };
    Ok(poll_contact::set(ctx.conn, &PollContact { poll_id: target.to_owned(), ..row })?)
}

/// Sets or replaces the contact details that are shown to owners.
pub fn set_contact(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    contact: Contact,
) -> Result<()> {
    poll.check_phase(..Phase::Final)?;

    let contact = contact.validate()?;
    let Contact { name, phone, place, hours, boxes } = contact.clone();
    let boxes = column::to_json(BOXES_COLUMN, &boxes)?;
    let row = PollContact { poll_id: poll.row.id.clone(), name, phone, place, hours, boxes };
    poll_contact::set(ctx.conn, &row)?;

    poll.contact = Some(contact);
    // Saving increments the poll's version, so clients that have the old contact reload it.
    save(ctx, poll)?;
    audit::record_in_community(ctx, access, Entry::PollContactSet, &poll.row.id, &[])
}

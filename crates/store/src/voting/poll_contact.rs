//! The contact details that a poll shows to owners.

use crate::base::prelude::*;

table! {
    /// A poll's contact details. All fields are public.
    #[derive(Debug, AsChangeset)]
    pub struct PollContact in poll_contacts (poll_id) {
        pub poll_id: PollId,
        pub name: String,
        pub phone: String,
        /// The office's address.
        pub place: String,
        /// Opening hours.
        pub hours: Option<String>,
        /// JSON array of the locations of the ballot boxes.
        pub boxes: String,
    }
}

pub fn find(conn: &mut Connection, poll: &PollId) -> Result<Option<PollContact>> {
    poll_contacts::table.find(poll).first_optional(conn)
}

/// Sets or replaces the contact. The caller must have locked the poll.
pub fn set(conn: &mut Connection, contact: &PollContact) -> Result<()> {
    let row = poll_contacts::table.find(&contact.poll_id);
    if diesel::update(row).set(contact).execute(conn)? == 0 {
        diesel::insert_into(poll_contacts::table).values(contact).run(conn)?;
    }
    Ok(())
}

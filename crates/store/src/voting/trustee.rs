//! Trustees of polls, their access links, and the messages of the key ceremony.

use crate::base::prelude::*;
use crate::plus_one;

table! {
    /// The state of a poll's key ceremony.
    #[derive(Debug)]
    pub struct KeyCeremony in trustee_boards (poll_id) {
        pub poll_id: PollId,
        /// How many holders of the joint key are needed to decrypt. `None` if there is no joint
        /// key.
        pub threshold: Option<i64>,
        /// Number of submitted messages. Transactions update this column to lock the ceremony's
        /// row.
        pub messages: i64,
        /// The account that appointed the trustees.
        pub named_by: AccountId,
        /// When the trustees were appointed.
        pub named_at: Timestamp,
        /// `trustees.json`; set once all messages are submitted.
        pub list: Option<String>,
    }
}

table! {
    #[derive(Debug, Clone)]
    pub struct TrusteeRow in trustee_seats (poll_id, place) {
        pub poll_id: PollId,
        /// The trustee's number, from 1.
        pub place: i64,
        /// The trustee's name, which is public.
        pub name: String,
        /// The trustee's number among the holders of the joint key, from 1. `None` if the trustee
        /// has an individual key.
        pub member: Option<i64>,
        /// SHA-256 of the secret in the trustee's access link, hexadecimal.
        pub link_digest: String,
    }
}

table! {
    /// A message from a trustee's program.
    #[derive(Debug, Clone)]
    pub struct Message in trustee_messages (poll_id, place, step) {
        pub poll_id: PollId,
        /// The trustee's number.
        pub place: i64,
        /// The step of the key ceremony, starting at 1.
        pub step: i64,
        /// The message as submitted.
        pub message: String,
        /// When the message was submitted.
        pub at: Timestamp,
    }
}

/// Appoints the trustees of a poll that has none.
pub fn appoint(
    conn: &mut Connection,
    ceremony: &KeyCeremony,
    trustees: &[TrusteeRow],
) -> Result<()> {
    diesel::insert_into(trustee_boards::table).values(ceremony).run(conn)?;
    for trustee in trustees {
        diesel::insert_into(trustee_seats::table).values(trustee).run(conn)?;
    }
    Ok(())
}

/// Deletes a poll's trustees and their messages.
pub fn remove_all(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::delete(trustee_messages::table.filter(trustee_messages::poll_id.eq(poll))).run(conn)?;
    diesel::delete(trustee_seats::table.filter(trustee_seats::poll_id.eq(poll))).run(conn)?;
    diesel::delete(trustee_boards::table.find(poll)).run(conn)
}

pub fn find_ceremony(conn: &mut Connection, poll: &PollId) -> Result<Option<KeyCeremony>> {
    trustee_boards::table.find(poll).first_optional(conn)
}

/// Like [`find_ceremony`], but locks the row. Nobody can submit messages or appoint trustees until
/// the transaction ends.
pub fn lock(conn: &mut Connection, poll: &PollId) -> Result<Option<KeyCeremony>> {
    // A no-op update takes the same lock as `SELECT … FOR UPDATE`, which is not available on both
    // engines.
    let row = diesel::update(trustee_boards::table.find(poll))
        .set(trustee_boards::messages.eq(trustee_boards::messages));
    row.returning(trustee_boards::all_columns).get_optional(conn)
}

/// Like [`lock`], but also increments the message count.
pub fn lock_and_increment(conn: &mut Connection, poll: &PollId) -> Result<Option<KeyCeremony>> {
    let update = diesel::update(trustee_boards::table.find(poll))
        .set(trustee_boards::messages.eq(plus_one(trustee_boards::messages)));
    update.returning(trustee_boards::all_columns).get_optional(conn)
}

/// Completes the key ceremony by storing `trustees.json`.
pub fn complete_ceremony(conn: &mut Connection, poll: &PollId, list: &str) -> Result<()> {
    diesel::update(trustee_boards::table.find(poll)).set(trustee_boards::list.eq(list)).run(conn)
}

/// Returns the trustees of a poll, ordered by number.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<TrusteeRow>> {
    let rows =
        trustee_seats::table.filter(trustee_seats::poll_id.eq(poll)).order(trustee_seats::place);
    rows.load(conn)
}

pub fn by_link_digest(conn: &mut Connection, digest: &str) -> Result<Option<TrusteeRow>> {
    let row = trustee_seats::table.filter(trustee_seats::link_digest.eq(digest));
    row.first_optional(conn)
}

/// Replaces a trustee's link. Returns whether there is such a trustee.
pub fn replace_link(
    conn: &mut Connection,
    poll: &PollId,
    number: i64,
    digest: &str,
) -> Result<bool> {
    let row = trustee_seats::table.find((poll, number));
    Ok(diesel::update(row).set(trustee_seats::link_digest.eq(digest)).execute(conn)? == 1)
}

/// Returns all messages of a poll, ordered by step and trustee.
pub fn messages(conn: &mut Connection, poll: &PollId) -> Result<Vec<Message>> {
    let rows = trustee_messages::table.filter(trustee_messages::poll_id.eq(poll));
    let rows = rows.order((trustee_messages::step, trustee_messages::place));
    rows.load(conn)
}

pub fn add(conn: &mut Connection, message: &Message) -> Result<()> {
    diesel::insert_into(trustee_messages::table).values(message).run(conn)
}

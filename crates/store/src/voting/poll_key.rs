//! The signing keys of polls.

use crate::base::prelude::*;

column_enum! {
    /// The kind of document that a key signs.
    pub enum Purpose {
        /// Checkpoints of the public log.
        Log,
        /// Receipts for ballots.
        Receipt,
        /// The certificate of the result.
        Certificate,
        /// The tally sheet of the paper ballots.
        Paper,
        /// The closing statement of a paper-only poll whose trustee is the service.
        Trustee,
    }
}

table! {
    pub struct PollKey in poll_keys (id) {
        /// UUIDv7.
        pub id: String,
        pub poll_id: PollId,
        /// The kind of document that it signs.
        pub purpose: Purpose,
        /// The seed from which the signing key is derived, or the trustee's key file. It is
        /// encrypted.
        pub seed: String,
    }
}

pub fn add(conn: &mut Connection, key: &PollKey) -> Result<()> {
    diesel::insert_into(poll_keys::table).values(key).run(conn)
}

pub fn find(conn: &mut Connection, poll: &PollId, purpose: Purpose) -> Result<Option<PollKey>> {
    let rows =
        poll_keys::table.filter(poll_keys::poll_id.eq(poll)).filter(poll_keys::purpose.eq(purpose));
    rows.first_optional(conn)
}

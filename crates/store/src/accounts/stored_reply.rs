//! Stored replies for `Idempotency-Key`.

use crate::base::prelude::*;

table! {
    /// A response that is stored for an idempotency key.
    pub struct ReplyRow in answers (scope, key) {
        /// The account that owns the idempotency key.
        pub scope: String,
        /// Digest of the idempotency key that the client chose.
        pub key: String,
        /// Digest of method, route and body.
        pub request_digest: String,
        /// The encrypted reply.
        pub answer: String,
        /// When it was sent.
        pub created_at: Timestamp,
    }
}

/// Stores a reply. Returns `StoreError::Duplicate` if a concurrent request with the same key stored
/// one first.
pub fn add(conn: &mut Connection, reply: &ReplyRow) -> Result<()> {
    diesel::insert_into(answers::table).values(reply).run(conn)
}

pub fn find(conn: &mut Connection, scope: &str, key: &str) -> Result<Option<ReplyRow>> {
    answers::table.find((scope, key)).first_optional(conn)
}

/// Deletes replies stored before `cutoff`.
pub fn delete_expired(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    diesel::delete(answers::table.filter(answers::created_at.lt(cutoff))).run(conn)
}

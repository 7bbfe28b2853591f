//! One-time codes for staff accounts. Unlike owners' codes, they do not belong to a community.

use self::staff_codes::dsl;
use crate::base::prelude::*;
use crate::owners::code::code_limits;
use crate::{column_plus, plus_one};

table! {
    /// Both digests are computed with a secret key.
    pub struct StaffCode in staff_codes (id) {
        /// UUIDv7.
        pub id: String,
        /// Digest of the account, and of the phone that got the code.
        pub recipient_digest: String,
        pub digest: String,
        /// Number of attempts to enter the code.
        pub attempts: i64,
        pub expires_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, code: &StaffCode) -> Result<()> {
    diesel::insert_into(staff_codes::table).values(code).run(conn)
}

/// Counts an attempt at each of a recipient's codes that has attempts left, and returns their ids
/// and digests.
pub fn increment_attempts(
    conn: &mut Connection,
    recipient: &str,
    now: Timestamp,
    max: i64,
) -> Result<Vec<(String, String)>> {
    let rows = staff_codes::table
        .filter(dsl::recipient_digest.eq(recipient))
        .filter(dsl::expires_at.gt(now));
    let update = diesel::update(rows.filter(dsl::attempts.lt(max)))
        .set(dsl::attempts.eq(plus_one(dsl::attempts)));
    update.returning((dsl::id, dsl::digest)).load(conn)
}

/// Returns whether there was such a code.
pub fn delete(conn: &mut Connection, id: &str) -> Result<bool> {
    Ok(diesel::delete(staff_codes::table.find(id)).execute(conn)? == 1)
}

/// Deletes a code that nobody has tried yet. Returns whether there was one.
pub fn delete_untried(conn: &mut Connection, id: &str) -> Result<bool> {
    Ok(diesel::delete(staff_codes::table.find(id).filter(dsl::attempts.eq(0))).execute(conn)? == 1)
}

pub fn delete_expired(conn: &mut Connection, now: Timestamp) -> Result<()> {
    diesel::delete(staff_codes::table.filter(dsl::expires_at.lt(now))).run(conn)
}

/// Takes one use off the rate limit for `key`.
pub fn refund_rate_limit(conn: &mut Connection, key: &str) -> Result<()> {
    let row = code_limits::table.find(key).filter(code_limits::sent.gt(0));
    diesel::update(row).set(code_limits::sent.eq(column_plus(code_limits::sent, -1))).run(conn)
}

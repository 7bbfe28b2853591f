//! Requests for an in-person identity check.

use crate::base::prelude::*;

table! {
    pub struct CheckRequest in check_requests (id) {
        pub id: IdentityCheckId,
        pub community_id: CommunityId,
        /// A keyed digest of the community and the serial.
        pub serial_digest: String,
        /// The flat and name as typed, encrypted.
        pub person: String,
        pub expires_at: Timestamp,
        /// The registration that a check would approve.
        pub claim_id: Option<ClaimId>,
    }
}

pub fn add(conn: &mut Connection, request: &CheckRequest) -> Result<()> {
    diesel::insert_into(check_requests::table).values(request).run(conn)
}

pub fn by_serial(conn: &mut Connection, digest: &str) -> Result<Option<CheckRequest>> {
    let row = check_requests::table.filter(check_requests::serial_digest.eq(digest));
    row.first_optional(conn)
}

pub fn is_waiting(conn: &mut Connection, id: &IdentityCheckId, now: Timestamp) -> Result<bool> {
    let row = check_requests::table.find(id).filter(check_requests::expires_at.gt(now));
    Ok(row.count().get_result::<i64>(conn)? > 0)
}

pub fn delete(conn: &mut Connection, id: &IdentityCheckId) -> Result<()> {
    diesel::delete(check_requests::table.find(id)).run(conn)
}

pub fn delete_by_claim(conn: &mut Connection, claim: &ClaimId) -> Result<()> {
    let rows = check_requests::table.filter(check_requests::claim_id.eq(claim));
    diesel::delete(rows).run(conn)
}

pub fn delete_expired(conn: &mut Connection, now: Timestamp) -> Result<()> {
    let rows = check_requests::table.filter(check_requests::expires_at.le(now));
    diesel::delete(rows).run(conn)
}

//! One-time secrets. A voter gets one together with the credential, as proof that the second factor
//! was checked.

use crate::BATCH_SIZE;
use crate::base::prelude::*;

table! {
    /// The one-time secret issued with a credential.
    pub struct CredentialSecret in releases (id) {
        /// SHA-256 of the secret. The secret itself is kept by the voter's browser.
        pub id: String,
        pub slip_id: SlipId,
        pub expires_at: Timestamp,
    }
}

/// Inserts a one-time secret and deletes expired ones.
pub fn add(conn: &mut Connection, release: &CredentialSecret, now: Timestamp) -> Result<()> {
    diesel::delete(releases::table.filter(releases::expires_at.le(now))).run(conn)?;
    diesel::insert_into(releases::table).values(release).run(conn)
}

/// Consumes a slip's one-time secret. If calls run concurrently, only one returns true.
pub fn consume(conn: &mut Connection, id: &str, slip: &SlipId, now: Timestamp) -> Result<bool> {
    let row = releases::table
        .find(id)
        .filter(releases::slip_id.eq(slip))
        .filter(releases::expires_at.gt(now));
    Ok(diesel::delete(row).execute(conn)? == 1)
}

/// Deletes all one-time secrets of these slips.
pub fn delete_by_slips(conn: &mut Connection, slips: &[&SlipId]) -> Result<()> {
    for slips in slips.chunks(BATCH_SIZE) {
        diesel::delete(releases::table.filter(releases::slip_id.eq_any(slips.iter().copied())))
            .run(conn)?;
    }
    Ok(())
}

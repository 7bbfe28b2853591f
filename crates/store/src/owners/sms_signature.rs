//! The carrier registration status of the SMS signature, as last reported by the provider. There is
//! at most one row.

use crate::base::prelude::*;

table! {
    pub struct SignatureState in sms_signatures (signature) {
        pub signature: String,
        /// A JSON list of the carriers that have not registered the signature.
        pub faults: String,
        /// When to query the provider again.
        pub due_at: Timestamp,
    }
}

pub fn find(conn: &mut Connection) -> Result<Option<SignatureState>> {
    sms_signatures::table.first_optional(conn)
}

pub fn add(conn: &mut Connection, state: &SignatureState) -> Result<()> {
    diesel::insert_into(sms_signatures::table).values(state).run(conn)
}

pub fn delete(conn: &mut Connection) -> Result<()> {
    diesel::delete(sms_signatures::table).run(conn)
}

pub fn make_due(conn: &mut Connection) -> Result<()> {
    diesel::update(sms_signatures::table).set(sms_signatures::due_at.eq(0)).run(conn)
}

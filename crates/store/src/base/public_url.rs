//! Stores the public URL with which the service was last started.

use diesel::connection::SimpleConnection as _;

use crate::base::prelude::*;

/// Two instances may start at once, and neither must fail.
const ENSURE_ROW_SQL: &str =
    "INSERT INTO public_url (id, url) VALUES (1, '') ON CONFLICT DO NOTHING";

diesel::table! {
    public_url (id) {
        id -> BigInt,
        url -> Text,
    }
}

/// Returns `None` if no service has saved its URL yet.
pub fn load(conn: &mut Connection) -> Result<Option<String>> {
    public_url::table.select(public_url::url).first_optional(conn)
}

/// Replaces the saved URL.
pub fn save(conn: &mut Connection, url: &str) -> Result<()> {
    conn.batch_execute(ENSURE_ROW_SQL)?;
    diesel::update(public_url::table).set(public_url::url.eq(url)).run(conn)
}

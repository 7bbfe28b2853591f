//! Reads and writes JSON columns. The `column` argument identifies the column (`table.column`) for
//! error messages. For sealed columns, see [`Vault`](super::vault::Vault).

use serde::de::DeserializeOwned;
use yepiao_election::jcs;

use crate::base::prelude::*;

pub(crate) fn from_json<T: DeserializeOwned>(
    column: &'static str,
    text: &str,
) -> Result<T, InternalError> {
    serde_json::from_str(text).or_corrupt(column)
}

pub fn to_json<T: Serialize + ?Sized>(
    column: &'static str,
    value: &T,
) -> Result<String, InternalError> {
    serde_json::to_string(value).or_corrupt(column)
}

/// Returns the canonical JSON (RFC 8785) of a value. Use it for columns that are hashed or
/// published.
pub fn to_jcs<T: Serialize>(column: &'static str, value: &T) -> Result<String, InternalError> {
    String::from_utf8(jcs::to_jcs(value).or_corrupt(column)?).or_corrupt(column)
}

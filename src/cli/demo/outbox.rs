//! Reads the demo's simulated SMS messages.

use serde_json::Value;

use super::people::text;
use crate::cli::client::{Client, RequestError};

/// The one-time codes sent to a phone, oldest first.
pub(super) fn codes(client: &Client, phone: &str) -> Result<Vec<String>, RequestError> {
    let outbox: Vec<Value> =
        serde_json::from_str(&client.get("api/test-outbox")?).unwrap_or_default();
    let ours = outbox
        .iter()
        .filter(|message| text(message, "phone") == phone && text(message, "template") == "code");
    let code = |message: &Value| {
        let content = text(message, "text");
        content
            .split(|c: char| !c.is_ascii_digit())
            .find(|digits| digits.len() == 6)
            .map(str::to_owned)
    };
    Ok(ours.filter_map(code).collect())
}

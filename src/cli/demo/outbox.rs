//! Reads the demo's simulated SMS messages.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::cli::client::{Client, RequestError};

#[derive(Deserialize)]
struct Message {
    phone: String,
    template: String,
    text: String,
}

/// The one-time codes sent to each phone, oldest first.
pub(super) fn codes_by_phone(
    client: &Client,
) -> Result<BTreeMap<String, Vec<String>>, RequestError> {
    let outbox: Vec<Message> =
        serde_json::from_str(&client.get("api/test-outbox")?).unwrap_or_default();

    let mut codes: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for Message { phone, template, text } in outbox {
        if template.starts_with("otp_") {
            let code = text.split(|c: char| !c.is_ascii_digit()).find(|digits| digits.len() == 6);
            codes.entry(phone).or_default().extend(code.map(str::to_owned));
        }
    }

    Ok(codes)
}

/// The one-time codes sent to a phone, oldest first.
pub(super) fn codes(client: &Client, phone: &str) -> Result<Vec<String>, RequestError> {
    Ok(codes_by_phone(client)?.remove(phone).unwrap_or_default())
}

//! API tokens and the clients that use them.

use jiff::SignedDuration;
use serde_json::{Value, json};

use crate::support::server::{PASSWORD, Person, Server};

pub(crate) const TOKENS: &str = "/api/v1/me/tokens";

pub(crate) fn token_request(mut settings: Value) -> Value {
    settings["name"] = json!("每周报表");
    settings["password"] = json!(PASSWORD);
    settings
}

/// Creates a token with these settings, and returns a client that sends it as its bearer token.
pub(crate) fn create_client<'s>(owner: &Person<'s>, settings: Value) -> Person<'s> {
    let created = owner.post(TOKENS, &token_request(settings)).ok(201);
    let mut client = owner.clone();
    client.token = created["token"].as_str().unwrap().to_owned();
    client
}

/// The settings of a token that expires after this many seconds.
pub(crate) fn expiring_in(server: &Server, seconds: i64) -> Value {
    json!({ "expires_at": (server.now() + SignedDuration::from_secs(seconds)).to_string() })
}

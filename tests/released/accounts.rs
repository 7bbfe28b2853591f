//! Signs in with the authenticator app, recovery codes and API token that a release set up.

use serde_json::{Value, json};

use super::service::{PASSWORD, Service};
use super::stored::Stored;
use super::totp;
use super::upgrade::opened;

/// Returns the status of the operator's attempt to sign in.
fn sign_in(service: &Service, code: Option<&str>) -> u16 {
    let body = json!({ "login": "yunwei", "password": PASSWORD, "code": code }).to_string();
    let headers = [("Content-Type", "application/json")];

    service.send("POST", "/api/v1/sessions", &headers, body.as_bytes()).status_code
}

pub(crate) fn an_authenticator_app_still_guards_its_account(stored: &Stored) {
    let service = opened(stored);
    let secrets: Value = serde_json::from_str(&stored.text("passes/operator.json")).unwrap();
    assert_eq!(sign_in(&service, None), 403);

    // Setting up the app used the current code.
    service.wait(30);
    assert_eq!(sign_in(&service, Some(&totp::compute_code(service.now()))), 201);
    assert_eq!(sign_in(&service, secrets["unused_code"].as_str()), 201);
    assert_eq!(sign_in(&service, secrets["used_code"].as_str()), 422);

    let bearer = format!("Bearer {}", secrets["token"].as_str().unwrap());
    let answer = service.send("GET", "/api/v1/communities", &[("Authorization", &bearer)], b"");
    assert_eq!(answer.status_code, 200);
}

//! Text messages that the service has sent, and the codes in them.

use serde_json::{Value, json};

use crate::support::gateway::GatewayKey;
use crate::support::server::{Answer, Server};
use crate::support::values::merge;
use crate::support::wait::wait_for;

/// Waits until a message with the given template is sent to the phone.
#[track_caller]
pub(crate) fn is_told_of(server: &Server, phone: &str, template: &str) {
    wait_for(&format!("{template} for {phone}"), || {
        let outbox = server.get("/api/test-outbox").ok(200);
        outbox
            .as_array()
            .unwrap()
            .iter()
            .any(|message| message["phone"] == phone && message["template"] == template)
    });
}

pub(crate) fn list_sms_messages(server: &Server, phone: &str) -> Vec<String> {
    let outbox = server.get("/api/test-outbox").ok(200);
    outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|sms| sms["phone"] == phone)
        .map(|sms| sms["text"].as_str().unwrap().to_owned())
        .collect()
}

/// Requests a code, waits for it to reach `phone`, and adds the code and its challenge to `body`.
#[track_caller]
pub(crate) fn with_code(
    server: &Server,
    path: &str,
    request: &Value,
    phone: &str,
    body: Value,
) -> Value {
    let list_codes = || {
        list_sms_messages(server, phone)
            .into_iter()
            .filter(|text| text.contains("验证码"))
            .collect::<Vec<_>>()
    };
    let before = list_codes().len();
    if before > 0 {
        // A phone gets one code a minute.
        server.wait(61);
    }

    let challenge = server.post(path, request).ok(202)["challenge"].clone();
    wait_for("the code", || {
        server.run_jobs_if_simulated();
        list_codes().len() > before
    });
    let code: String =
        list_codes().pop().unwrap().chars().filter(char::is_ascii_digit).take(6).collect();
    merge(body, &json!({ "challenge": challenge, "code": code }))
}

pub(crate) fn reports(server: &Server, id: &str, state: &str) -> Answer {
    let body = json!({ "reports": [{ "id": id, "state": state }] });
    server
        .request("POST", "/api/v1/messages/reports")
        .signed(&GatewayKey::demo())
        .json(&body)
        .send()
}

pub(crate) fn show_state(server: &Server) -> Value {
    server.get("/api/v1/public/sms").ok(200)
}

/// Returns the texts sent to a phone with the given template, oldest first.
pub(crate) fn received_messages(server: &Server, phone: &str, template: &str) -> Vec<String> {
    let outbox = server.get("/api/test-outbox").ok(200);
    let to = outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["phone"] == phone && message["template"] == template);
    to.map(|message| message["text"].as_str().unwrap().to_owned()).collect()
}

//! Slips that are sent by SMS, and the release of their credentials.

use serde_json::{Value, json};

use super::nominations::codes;
use super::{ORIGIN, Open, Page, Voter, next_code, received_messages};
use crate::support::database::count_rows;
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::support::wait::wait_for_some;

/// The phone number of the owner of 1-1-101 on the frozen roll.
pub(crate) const PHONE: &str = "13804310000";

/// Advances to noon, because slips are not sent at night, and signs the chair in again.
pub(crate) fn advance_to_noon<'s>(server: &'s Server, chair: &Person<'s>) -> Person<'s> {
    server.wait_until(12);
    server.sign_in(&chair.login, PASSWORD)
}

pub(crate) fn send_sms_slip(chair: &Person<'_>, poll: &str, number: i64) -> Answer {
    chair.request("POST", &format!("{poll}/voters/{number}/slip/send")).send()
}

/// Waits for the next message to [`PHONE`], skipping the first `before`.
#[track_caller]
pub(crate) fn next_message(server: &Server, template: &str, before: usize) -> String {
    wait_for_some(template, || received_messages(server, PHONE, template).get(before).cloned())
}

/// Returns the serial of the next SMS slip, skipping the first `before`.
#[track_caller]
pub(crate) fn next_serial(server: &Server, before: usize) -> String {
    extract_serial(&next_message(server, "slip_with_link", before))
}

/// Extracts the serial from an SMS slip, asserting that its URL contains no secret.
#[track_caller]
pub(crate) fn extract_serial(text: &str) -> String {
    assert!(text.contains(" vote.example.cn/r ") && !text.contains('#'), "{text}");
    read_serial(text)
}

/// Joins the halves of the serial in a message about a slip.
#[track_caller]
pub(crate) fn read_serial(text: &str) -> String {
    let half = |label| text.split_once(label).unwrap().1.get(..4).unwrap();
    format!("{}-{}", half("前四位 "), half("后四位 "))
}

pub(crate) fn asks(server: &Server, serial: &str) -> Answer {
    server.post("/api/v1/public/sent-slips/code", &json!({ "serial": serial }))
}

pub(crate) fn release_credential(
    server: &Server,
    serial: &str,
    challenge: &str,
    code: &str,
    last_four: &str,
) -> Answer {
    let body =
        json!({ "serial": serial, "challenge": challenge, "code": code, "last_four": last_four });
    server.post("/api/v1/public/sent-slips/release", &body)
}

/// Requests a code and returns the challenge and the code received.
#[track_caller]
pub(crate) fn obtain_code(server: &Server, serial: &str) -> (String, String) {
    let before = codes(server, PHONE).len();
    let sent = asks(server, serial).ok(201);
    assert_eq!(sent["phone"], "138****0000");
    (sent["challenge"].as_str().unwrap().to_owned(), next_code(server, PHONE, before))
}

/// Starts a voting session with a release token.
pub(crate) fn start_released_session(open: &Open<'_>, voter: &Voter, release: &Value) -> Page {
    let nonce = open.nonce();
    let body = json!({ "credential": voter.credential.to_string(), "serial": voter.serial, "nonce": nonce,
        "proof": open.proof(voter, &nonce, ORIGIN), "release": release });
    let begun = open.server.post(&open.path("cast-sessions"), &body).ok(201);
    let text = |name: &str| begun[name].as_str().unwrap().to_owned();
    Page { session: text("session"), pairing: text("pairing") }
}

/// Counts the voters whose private credential or phone number is still stored.
pub(crate) fn count_stored_secrets(server: &Server) -> i64 {
    count_rows(server, "poll_voters WHERE credential IS NOT NULL OR phone IS NOT NULL")
}

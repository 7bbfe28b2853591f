//! A poll's notices, from their draft to the notice boards.

use serde_json::{Value, json};

use crate::support::pictures::photo;
use crate::support::server::{Answer, Person};
use crate::support::values::escaped;

const GAP: &str = "【请填写】";

/// Drafts a notice of the given kind and returns its path and content.
pub(crate) fn begun(chair: &Person<'_>, poll: &str, kind: &Value) -> (String, Value) {
    let made = chair.post(&format!("{poll}/notices"), kind).ok(201);
    (format!("{poll}/notices/{}", made["id"].as_str().unwrap()), made)
}

/// Returns the draft with all placeholders filled in.
pub(crate) fn filled(draft: &Value, places: &Value) -> Value {
    let mut parts = draft["parts"].clone();
    for part in parts.as_array_mut().unwrap() {
        part["text"] = json!(part["text"].as_str().unwrap().replace(GAP, "小区门卫室"));
    }
    let mut body = json!({ "parts": parts, "places": places });
    if !draft["window"].is_null() {
        body["window"] = draft["window"].clone();
    }
    body
}

pub(crate) fn request_freeze(chair: &Person<'_>, notice: &str, etag: &str) -> Answer {
    chair.request("POST", &format!("{notice}/freeze")).header("If-Match", etag).send()
}

/// Freezes a notice announcing the preparatory group, and returns its path and content.
pub(crate) fn frozen(chair: &Person<'_>, poll: &str, places: &Value) -> (String, Value) {
    let (notice, draft) = begun(chair, poll, &json!({ "kind": "group_formed" }));
    chair.put(&notice, "\"1\"", &filled(&draft, places)).ok(200);
    let frozen = request_freeze(chair, &notice, "\"2\"").ok(200);
    (notice, frozen)
}

/// Records the state of a notice board, with a photo.
pub(crate) fn seen(person: &Person<'_>, notice: &str, query: &str) -> Answer {
    person
        .request("POST", &format!("{notice}/postings?{query}"))
        .raw("application/octet-stream", &photo(64, 48))
        .send()
}

pub(crate) fn freeze_notice(chair: &Person<'_>, poll: &str, kind: &str) -> String {
    let (notice, draft) = begun(chair, poll, &json!({ "kind": kind }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);
    request_freeze(chair, &notice, "\"2\"").ok(200);
    notice
}

pub(crate) fn record_posting(chair: &Person<'_>, notice: &str) {
    seen(chair, notice, &format!("place={}&seen=hangs", escaped("大门"))).ok(201);
}

//! Committee meetings and their minutes.

use serde_json::{Value, json};

use crate::support::pictures::PAPER;
use crate::support::server::{Answer, Person};

pub(crate) const GUEST: &str = "社区的欧阳书记";

pub(crate) fn plan(day: &Value) -> Value {
    json!({
        "day": day,
        "time": "19:00",
        "place": "活动室",
        "agenda": ["修<东门>门禁", "补种草坪"]
    })
}

pub(crate) fn step(person: &Person<'_>, meeting: &str, name: &str) -> Answer {
    person
        .request("POST", &format!("{meeting}/{name}"))
        .header("If-Match", &person.get(meeting).etag())
        .send()
}

/// Records minutes in which the first `present` members attended. `agreed` gives the number of
/// votes for each resolution.
pub(crate) fn record(
    person: &Person<'_>,
    meeting: &str,
    present: usize,
    agreed: &[usize],
) -> Answer {
    let shown = person.get(meeting);
    let ids: Vec<Value> = shown.ok(200)["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member["id"].clone())
        .collect();

    let resolutions: Vec<Value> = agreed
        .iter()
        .map(|count| json!({ "text": "修<东门>门禁", "agreed": ids[..*count] }))
        .collect();
    let minutes = json!({ "present": ids[..present], "guests": GUEST, "resolutions": resolutions });
    person.put(&format!("{meeting}/minutes"), &shown.etag(), &minutes)
}

pub(crate) fn scan(person: &Person<'_>, meeting: &str) -> Answer {
    person
        .request("POST", &format!("{meeting}/scans"))
        .raw("application/octet-stream", PAPER.as_bytes())
        .send()
}

/// Returns the duties in the person's only community.
pub(crate) fn duties(person: &Person<'_>) -> Vec<Value> {
    person.get("/api/v1/work").ok(200)["communities"][0]["duties"]
        .as_array()
        .cloned()
        .unwrap_or_default()
}

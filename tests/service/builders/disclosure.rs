//! Reads what a result discloses on its page, in its printouts and in its record.

use serde_json::{Value, json};

use super::Open;
use crate::support::assertions::assert_contains;
use crate::support::server::program;

pub(crate) fn weight(people: u64) -> Value {
    json!({ "people": people, "area": people * 8000 })
}

pub(crate) fn read_disclosure(open: &Open<'_>) -> Value {
    open.server.get(&open.path("result")).ok(200)["disclosure"].clone()
}

pub(crate) fn read_sheet(open: &Open<'_>, name: &str) -> String {
    let sheet = open.poll.chair.get(&format!("{}/sheets/{name}", open.poll.path));
    assert_eq!(sheet.status, 200, "{}", sheet.text);
    sheet.text
}

/// Verifies both editions of the record, and returns the full one's disclosure.
pub(crate) fn verify_record(open: &Open<'_>) -> Value {
    let records = [open.server.get(&open.path("record")).bytes, open.download_full_record()];
    let [public, full] = records.map(|record| {
        let file = open.server.folder().join("record.zip");
        std::fs::write(&file, record).unwrap();

        let report = program(&["verify", "--json", file.to_str().unwrap()]).ok();
        serde_json::from_str::<Value>(&report).unwrap()["disclosure"].take()
    });

    assert_eq!(public["level"], full["level"], "{public}\n{full}");
    full
}

/// Asserts that the result and the summary of a counted poll contain these sentences. So must the
/// notice, the poster and the minutes, unless a sentence belongs only in the full report.
#[track_caller]
pub(crate) fn assert_disclosed(open: &Open<'_>, sentences: &[&str]) {
    let chair = &open.poll.chair;
    let preview = chair
        .request("POST", &format!("{}/preview", open.poll.path))
        .header("If-Match", &chair.get(&open.poll.path).etag())
        .json(&json!({ "step": "publish_result" }))
        .send()
        .ok(200);
    assert_eq!(preview["disclosure"], read_disclosure(open));

    assert_contains(&preview["disclosure"].to_string(), sentences);
    assert_contains(&read_sheet(open, "summary"), sentences);

    let lines = preview["disclosure"]["lines"].as_array().unwrap();
    let notice = preview["notice"].to_string();
    let [poster, minutes] = ["poster", "minutes"].map(|name| read_sheet(open, name));
    for sentence in sentences {
        let is_posted = lines
            .iter()
            .filter(|line| line["level"] != "fact" || line["with_figures"] == true)
            .any(|line| line["zh"].as_str().unwrap().contains(sentence));
        if is_posted {
            for text in [&notice, &poster, &minutes] {
                assert_contains(text, &[sentence]);
            }
        }
    }
}

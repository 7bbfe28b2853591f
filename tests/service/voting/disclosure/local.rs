//! Helpers for polls under the law of a particular place.

use crate::builders::notices::begun;
use crate::builders::tellers::Desk;
use crate::builders::{make_key, read_sheet};
use crate::prelude::*;

pub(super) fn proposal(subject: &str, title: &str) -> Value {
    json!({ "type": "matter", "subject": subject, "title": title, "text": "全文如下。" })
}

/// Creates a community in this place and a poll with these rule changes, and publishes the roll.
pub(super) fn publish_in<'s>(
    server: &'s Server,
    place: &str,
    roll: &str,
    body: &Value,
    changes: &[Value],
) -> Announced<'s> {
    PollBuilder::new(server).place(place).roll(roll).body(body).rule_changes(changes).publish_roll()
}

/// Announces and opens a poll whose tellers were appointed in time, so that its result is clean.
pub(super) fn open_with_desk<'s>(
    server: &'s Server,
    mut poll: Announced<'s>,
) -> (Open<'s>, Desk<'s>) {
    poll.wait(server, 16 * DAY);
    let logins = [0, 1].map(|_| poll.appoints("teller").login);
    let is_paper_only = poll.announce()["paper_only"] == true;

    let open = if is_paper_only { open_on_paper(server, poll) } else { Open::of(server, poll) };
    let desk = Desk::with_tellers(&open, logins.map(|login| server.sign_in(&login, PASSWORD)));
    (open, desk)
}

fn open_on_paper<'s>(server: &'s Server, mut poll: Announced<'s>) -> Open<'s> {
    poll.create_voters("只用纸质选票");
    let trustees = make_key(server, &poll);
    poll.prepares();

    poll.wait(server, 21 * DAY);
    Open::without_slips(server, poll, trustees)
}

pub(super) fn read_result(open: &Open<'_>) -> Value {
    open.server.get(&open.path("result")).ok(200)
}

/// Returns the result notice, the poster, the summary and the minutes of a published result.
pub(super) fn read_printouts(open: &Open<'_>) -> Vec<String> {
    let (_, notice) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    let sheets = ["poster", "summary", "minutes"].map(|name| read_sheet(open, name));
    [notice.to_string()].into_iter().chain(sheets).collect()
}

/// Whether the timeline has a warning with this code.
pub(super) fn is_warned(open: &Open<'_>, code: &str) -> bool {
    let timeline = open.poll.chair.get(&format!("{}/road", open.poll.path)).ok(200);
    timeline["warnings"].as_array().unwrap().iter().any(|warning| warning["code"] == code)
}

/// Returns what `yepiao verify` tells people about the record, on one line.
pub(super) fn read_report(open: &Open<'_>) -> String {
    let file = open.server.folder().join("record.zip");
    std::fs::write(&file, open.server.get(&open.path("record")).bytes).unwrap();

    let report = program(&["verify", file.to_str().unwrap()]).ok();
    Vec::from_iter(report.split_whitespace()).join(" ")
}

/// Returns the current term's warning, which must be the same for staff and owners.
pub(super) fn read_term_warning(open: &Open<'_>) -> Value {
    let community = &open.poll.community;
    let public = open.server.get(&format!("/api/v1/public/communities/{community}/terms/current"));
    let warning = public.ok(200)["term"]["election_warning"].clone();

    let term = crate::builders::terms::current(&open.poll.chair, community);
    assert_eq!(term["election_warning"], warning);
    warning
}

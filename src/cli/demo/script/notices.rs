//! Writes the poll's notices, and posts them on every board.

use rayon::prelude::*;
use serde_json::{Value, json};
use yepiao_election::time::DAY_MS;

use super::api::{escaped, list, text};
use super::stage::{Stage, UNTIL_MORNING_MS, day};
use crate::cli::prelude::*;

/// A drawing of a board with a notice. It is small because the service re-encodes it for every
/// posting.
const BOARD: &[u8] = include_bytes!("../assets/board.png");
/// Where owners find the staff, and where the votes are counted.
pub(super) const OFFICE: Text = ["小区北门活动室", "Community room, north gate"];
/// How long owners can object to the members of the preparatory group.
const GROUP_OBJECTIONS_MS: i64 = 8 * DAY_MS;

pub(crate) struct Notice {
    /// The notice's kind in the API.
    kind: &'static str,
    name: Text,
}

pub(crate) const GROUP: Notice =
    Notice { kind: "group_formed", name: ["筹备组名单", "the preparatory group's members"] };
pub(crate) const ROLL: Notice = Notice { kind: "roll", name: ["名册", "the roll"] };
pub(crate) const CALL_FOR_CANDIDATES: Notice =
    Notice { kind: "call_for_candidates", name: ["报名通知", "the call for candidates"] };
pub(super) const CANDIDATES: Notice =
    Notice { kind: "candidates", name: ["候选人名单", "the candidates"] };
pub(super) const MEETING: Notice =
    Notice { kind: "meeting", name: ["会议公告", "the announcement"] };
pub(crate) const COUNTING: Notice =
    Notice { kind: "counting", name: ["计票的安排", "the time and place of the count"] };
pub(super) const RESULT: Notice = Notice { kind: "result", name: ["结果", "the result"] };

/// Posts a notice, and skips the period of the same name.
pub(super) fn display(stage: &Stage, notice: &Notice) -> Result<(), CommandError> {
    post(stage, notice)?;

    // If the end is unknown, the next step fails with the service's own explanation.
    let Some(end) = stage.fetch_end_of(notice.kind)? else { return Ok(()) };
    stage.skip_to(end.saturating_add(UNTIL_MORNING_MS))
}

/// Posts a notice, unless the poll already has one of its kind.
pub(crate) fn post(stage: &Stage, notice: &Notice) -> Result<(), CommandError> {
    let is_issued =
        |row: &Value| text(row, "kind") == notice.kind && row.get("frozen_at").is_some();
    if stage.chair.all(&stage.in_poll("notices"))?.iter().any(is_issued) {
        return Ok(());
    }

    if stage.fetch_poll()?.get("contact").is_none() {
        set_contact(stage)?;
    }
    issue(stage, notice)?;

    let [zh, en] = notice.name;
    stage.report([&format!("张贴了{zh}。"), &format!("Posted {en} on the notice boards.")])
}

/// Sets the contact shown on notices, slips and the owners' page.
fn set_contact(stage: &Stage) -> Result<(), CommandError> {
    let contact = json!({
        "name": stage.write(["筹备组值班", "Preparatory group"]),
        "phone": "0431-00000000",
        "place": stage.write(OFFICE),
        "hours": stage.write(["每天9点到17点", "Daily, 9:00 to 17:00"]),
        "boxes": [stage.write(OFFICE)],
    });

    stage.change_poll("PUT", "contact", &contact)?;
    stage.report(["填写了联系人。", "Set the contact person for owners."])
}

/// Drafts a notice, fills in its blanks, freezes it and photographs it on every board.
pub(super) fn issue(stage: &Stage, notice: &Notice) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let draft = chair.post(&stage.in_poll("notices"), &json!({ "kind": notice.kind }))?;
    let path = stage.in_poll(&format!("notices/{}", text(&draft, "id")));

    let now = stage.now()?;
    let mut parts = list(&draft, "parts").to_vec();
    for part in &mut parts {
        let Some(answer) = fill_blank(stage, notice, &text(part, "part"), now) else { continue };
        if let Some(Value::String(wording)) = part.get_mut("text") {
            *wording = wording.replace("【请填写】", &answer);
        }
    }

    let places = list(&draft, "places");
    let completed = json!({ "parts": parts, "places": places, "window": draft.get("window") });
    chair.send("PUT", &path, "\"1\"", &completed)?;
    chair.request("POST", &format!("{path}/freeze"), "\"2\"", None)?;

    // Post two at a time, because the service limits concurrent uploads from one address.
    places.par_iter().with_min_len(places.len().div_euclid(2)).try_for_each(|place| {
        let place = escaped(place.as_str().unwrap_or_default());
        chair.upload(&format!("{path}/postings?seen=hangs&place={place}"), BOARD)?;
        Ok(())
    })
}

/// What the chair writes in the blank of this part of a notice.
fn fill_blank(stage: &Stage, notice: &Notice, part: &str, now: i64) -> Option<String> {
    let format_date = |millis| day(millis).strftime("%Y年%-m月%-d日").to_string();

    match (notice.kind, part) {
        ("group_formed", "matter") => Some(format_date(now)),
        ("group_formed", "objections") => {
            Some(format_date(now.saturating_add(GROUP_OBJECTIONS_MS)))
        }
        ("counting", "place_and_way") => Some(stage.write(OFFICE).to_owned()),
        _ => None,
    }
}

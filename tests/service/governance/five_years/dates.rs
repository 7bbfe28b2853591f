//! Invariants of the task list. No task appears twice, and all routes report the same dates.

use std::collections::BTreeSet;

use serde_json::Value;

use super::community::{Simulation, items, text};

/// Each group lists task kinds that are stages of a single duty.
const STAGES: [&[&str]; 4] = [
    &["first_meeting", "enter_offices", "upload_officers"],
    &["file_result", "report_decision", "record_filing"],
    &["invite_director", "hand_over"],
    &["vote_on_contract", "choose_company", "sign_contract"],
];

pub(super) fn assert_no_duplicates(list: &Value) {
    let tasks = items(&list["tasks"]);
    let count_distinct =
        |name: fn(&Value) -> String| tasks.iter().map(name).collect::<BTreeSet<_>>().len();
    assert_eq!(count_distinct(|task| task["key"].to_string()), tasks.len(), "{list}");
    assert_eq!(
        count_distinct(|task| format!("{} {}", task["title"], task["about"])),
        tasks.len(),
        "{list}"
    );

    for kinds in STAGES {
        let stages: Vec<&Value> =
            tasks.iter().filter(|task| kinds.contains(&text(&task["kind"]))).collect();
        // Two polls can wait for their filing at once.
        let polls: BTreeSet<&str> =
            stages.iter().filter_map(|task| task["poll"].as_str()).collect();
        assert!(stages.len() <= if kinds == STAGES[1] { polls.len() } else { 1 }, "{list}");
    }
}

/// Compares the list with the other routes that screens use.
pub(super) fn assert_same_dates(community: &Simulation<'_>, list: &Value) {
    let chair = &community.chair;
    let tasks = items(&list["tasks"]);

    // If a route gives no subject, its date must match any one task of this kind.
    let compare = |route: &str, kind: &Value, subject: &Value, due: &Value| {
        let is_match = |task: &&Value| {
            task["kind"] == *kind && (subject.is_null() || task["subject"] == *subject)
        };
        let dates: Vec<&Value> = tasks.iter().filter(is_match).map(|task| &task["due"]).collect();
        assert!(dates.is_empty() || dates.contains(&due), "{route} has {kind} on {due}: {list}");
    };

    for duty in items(&chair.get("/api/v1/work").ok(200)["communities"][0]["duties"]) {
        compare("work", &duty["duty"], &duty["subject"], &duty["due"]);
        let awaits_director =
            duty["duty"] == "hand_over" && tasks.iter().any(|task| task["kind"] == "enter_offices");
        assert!(
            awaits_director || tasks.iter().any(|task| task["due"] == duty["due"]),
            "no task has the date of {duty}: {list}"
        );
    }

    for duty in items(&community.term()["outlook"]["duties"]) {
        compare("terms", &duty["duty"], &duty["event"], &duty["due"]);
    }

    let row = community.clerk.get(&community.overview).ok(200)["items"][0].take();
    for other in items(&row["tasks"]) {
        let own = tasks.iter().find(|task| task["key"] == other["key"]);
        // The overview keeps showing a duty after a draft poll's tasks have replaced it in the
        // list.
        let has_same_date = |task: &Value| task["due"] == other["due"];
        let is_in_draft =
            || tasks.iter().any(|task| task["poll"].is_string() && has_same_date(task));
        assert!(own.map_or_else(is_in_draft, has_same_date), "the overview has {other}: {list}");
    }

    for task in tasks
        .iter()
        .filter(|task| task["kind"] == "file_result" || task["kind"] == "report_decision")
    {
        assert!(
            items(&row["tasks"]).iter().any(|other| other["key"] == task["key"]),
            "the overview lacks {task}: {row}"
        );
    }

    for date in items(&row["overdue"]).iter().chain(row.get("next")) {
        compare("the overview", &date["kind"], &Value::Null, &date["day"]);
    }

    for task in tasks {
        if task["area"] == "meeting" && task["kind"] != "regular_meeting" {
            let meeting = chair
                .get(&format!("{}/meetings/{}", community.path, text(&task["subject"])))
                .ok(200);
            let deadline = items(&meeting["deadlines"])
                .iter()
                .find(|deadline| deadline["duty"] == task["kind"])
                .unwrap();
            assert_eq!(deadline["due"], task["due"], "{task}");
        } else if STAGES[1].contains(&text(&task["kind"])) {
            let timeline = chair
                .get(&format!("{}/polls/{}/road", community.path, text(&task["poll"])))
                .ok(200);
            let filing =
                items(&timeline["plan"]).iter().find(|stage| stage["state"] == "filed").unwrap();
            assert_eq!(filing["until"], task["due"], "the road and {task}");
        }
    }
}

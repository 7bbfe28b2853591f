//! Simulates the staff between the visitor's steps in the tour. It only handles pending work,
//! because the visitor may have done some in the staff console.

use serde_json::{Value, json};
use yepiao_server::state::clock::parse_rfc3339;

use super::people::{list, text};
use super::skip::UNTIL_MORNING_MS;
use super::stage::Stage;
use super::{objections, timeline};
use crate::cli::CommandError;

/// Approves the corrections of the roll. The visitor reviews her photo herself.
pub(super) fn approve_corrections(stage: &Stage<'_>) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let claims = format!("{}/claims", stage.community);

    for claim in chair.all(&claims)?.iter().filter(|claim| text(claim, "state") == "open") {
        let path = format!("{claims}/{}", text(claim, "id"));
        let (details, etag) = chair.look(&path)?;
        if details.get("enrolment").is_some() {
            continue;
        }

        let approval = to_approval(stage, &details);
        match chair.send("POST", &format!("{path}/confirm"), &etag, &approval) {
            // Staff would not guess what is meant either.
            Err(error) if error.code == "flat_similar" || error.code == "field_invalid" => {
                reject_as_unclear(stage, &path)?;
            }
            approved => drop(approved?),
        }
    }

    Ok(())
}

/// Rejects the claim at `path`, because its flat or its owner cannot be found.
pub(super) fn reject_as_unclear(stage: &Stage<'_>, path: &str) -> Result<(), CommandError> {
    let [_, reviewer] = stage.reviewers()?;
    let answer = stage.write([
        "看不出是哪一套房、哪一位业主。请写全楼栋、单元、房号和姓名。",
        "We cannot tell which flat or owner this is. Give the building, stairwell, room and full name.",
    ]);

    let (_, etag) = reviewer.look(path)?;
    let rejection = json!({ "reason": "unit_unknown", "answer": answer });
    reviewer.send("POST", &format!("{path}/reject"), &etag, &rejection)?;
    Ok(())
}

/// Accepts any flat and name, without taking anyone else off the roll.
fn to_approval(stage: &Stage<'_>, details: &Value) -> Value {
    let (change, unit) = if details.get("on_roll").is_none() {
        let unit = json!({ "use": "residential", "area_centi_m2": 9789, "area_basis": "register" });
        ("new_unit", Some(unit))
    } else if details.get("is_name_on_roll") == Some(&Value::Bool(true)) {
        ("contact", None)
    } else {
        ("joins", None)
    };

    let answer = stage.write([
        "演示里不核对证明，登记直接通过。",
        "Approved without checking your documents, because this is practice.",
    ]);

    json!({
        "base": text(details, "base"),
        "becomes": change,
        "unit": unit,
        "confirm": ["area_implausible", "owner_placeholder", "two_owners_unclear"],
        "answer": answer
    })
}

pub(super) fn skip_nomination_period(stage: &Stage<'_>) -> Result<(), CommandError> {
    let (poll, _) = stage.chair()?.get(&format!("api/v1/public/polls/{}", stage.poll))?;
    let Some(end) = parse_rfc3339(&text(&poll, "nomination_ends")) else { return Ok(()) };

    stage.advance_clock_to(end.as_millis().saturating_add(UNTIL_MORNING_MS))
}

/// Deals with the loose ends that a visitor may have left, which would block the announcement.
pub(super) fn clear_obstacles(stage: &Stage<'_>) -> Result<(), CommandError> {
    if let Some(newest) = timeline::find_newest_roll(stage)? {
        timeline::resolve_overlaps(stage, &newest)?;
    }

    objections::answer_all(stage)?;
    reopen_unfinished_reviews(stage)
}

/// After a split decision, there would be no third reviewer to settle it.
fn reopen_unfinished_reviews(stage: &Stage<'_>) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let nominations = chair.all(&stage.path("nominations"))?;

    for nomination in nominations.iter().filter(|row| text(row, "standing") == "in_review") {
        let path = stage.path(&format!("nominations/{}", text(nomination, "id")));
        let (details, etag) = chair.look(&path)?;
        let nominee = details.get("nominee").unwrap_or(&Value::Null);

        if !list(nominee, "reviews").is_empty() {
            chair.request("POST", &format!("{path}/reopen"), &etag, None)?;
        }
    }

    Ok(())
}

/// Marks the committee's other duties as done, because they fell due in the skipped weeks.
pub(super) fn tick_duties(stage: &Stage<'_>) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let (today, _) = chair.get(&format!("{}/tasks", stage.community))?;
    let is_own = |task: &&Value| task.get("mine") == Some(&Value::Bool(true));

    for task in list(&today, "tasks").iter().filter(is_own) {
        let Some(duty) = task.get("tickable_duty").and_then(Value::as_str) else { continue };
        let path = format!("{}/duties/{duty}/{}/tick", stage.community, text(task, "subject"));
        chair.request("PUT", &path, "", None)?;
    }

    Ok(())
}

//! What the preparatory group does with the visitor's registration. Each function does only what is
//! left to do, because she may have done part of it in the staff console.

use serde_json::{Value, json};
use yepiao_assembly::roll_import::typed;

use super::roll::Owner;
use crate::cli::CommandError;
use crate::cli::demo::script::api::{flag, object, text, tolerate};
use crate::cli::demo::script::stage::Stage;

/// An invented number. The tour sends no SMS, and shows the codes on its pages instead.
const PHONE: &str = "19900010501";

/// Puts the visitor on the roll with an invented mobile number, which a photo registration never
/// does. She needs SMS codes for her nomination, and to vote on a phone that she has not
/// registered. If she has skipped the step, the tour registers `visitor`.
pub(super) fn register(stage: &Stage, visitor: &Owner) -> Result<(), CommandError> {
    approve_corrections(stage)?;

    let Some(path) = find_latest_claim(stage)? else {
        return add_number(stage, &json!(visitor.unit), &visitor.name);
    };
    let (details, _) = stage.chair.look(&path)?;
    let claim = object(&details, "claim");
    let claimant = object(&details, "claimant");

    let mobile = typed::mobile(&text(claimant, "phone"));
    if details.get("enrolment").is_none() && mobile.is_some_and(|phone| phone.starts_with('1')) {
        return Ok(());
    }
    add_number(stage, object(claim, "unit"), &text(claimant, "name"))?;

    // If the colleagues could not find her flat, neither could she as the reviewer.
    if text(claim, "state") == "open" && find_latest_claim(stage)?.as_ref() == Some(&path) {
        reject_as_unclear(stage, &path)?;
    }
    Ok(())
}

/// Returns the path of the latest claim that is open or confirmed.
fn find_latest_claim(stage: &Stage) -> Result<Option<String>, CommandError> {
    let claims = stage.in_community("claims");
    let stands = |claim: &Value| matches!(text(claim, "state").as_str(), "open" | "confirmed");

    let latest = stage.chair.all(&claims)?.into_iter().rfind(stands);
    Ok(latest.map(|claim| format!("{claims}/{}", text(&claim, "id"))))
}

fn add_number(stage: &Stage, unit: &Value, name: &str) -> Result<(), CommandError> {
    let claim = json!({ "unit": unit, "name": name, "phone": PHONE });
    stage.post(&stage.in_public_community("claims"), &claim)?;
    approve_corrections(stage)
}

/// Approves the corrections of the roll. The visitor reviews her photo herself.
fn approve_corrections(stage: &Stage) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let claims = stage.in_community("claims");

    for claim in chair.all(&claims)?.iter().filter(|claim| text(claim, "state") == "open") {
        let path = format!("{claims}/{}", text(claim, "id"));
        let (details, etag) = chair.look(&path)?;
        if details.get("enrolment").is_some() {
            continue;
        }

        let approval = to_approval(stage, &details);
        let sent = chair.send("POST", &format!("{path}/confirm"), &etag, &approval);
        // Staff would not guess what is meant either.
        if tolerate(&["flat_similar", "field_invalid"], sent)?.is_none() {
            reject_as_unclear(stage, &path)?;
        }
    }

    Ok(())
}

/// Rejects the claim at `path`, because its flat or its owner cannot be found.
fn reject_as_unclear(stage: &Stage, path: &str) -> Result<(), CommandError> {
    let [_, reviewer] = &stage.reviewers;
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
fn to_approval(stage: &Stage, details: &Value) -> Value {
    let (change, unit) = if details.get("on_roll").is_none() {
        let unit = json!({ "use": "residential", "area_centi_m2": 9789, "area_basis": "register" });
        ("new_unit", Some(unit))
    } else if flag(details, "is_name_on_roll") {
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

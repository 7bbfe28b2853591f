//! Simulates the neighbouring community's staff between the visitor's steps. It only handles
//! pending work, because the visitor may have done some in the staff console.

use serde_json::{Value, json};
use yepiao_assembly::course::Phase;

use super::people::{list, text};
use super::stage::Stage;
use super::timeline;
use crate::cli::CommandError;

pub(super) fn catch_up(stage: &Stage<'_>) -> Result<(), CommandError> {
    let (_, phase) = stage.fetch_poll()?;
    approve_registrations(stage)?;
    give_first_reviews(stage)?;

    if phase == Phase::CandidatesPublished {
        post_candidates(stage)?;
    }

    Ok(())
}

fn approve_registrations(stage: &Stage<'_>) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let claims = format!("{}/claims", stage.community);

    for claim in chair.all(&claims)?.iter().filter(|claim| text(claim, "state") == "open") {
        let path = format!("{claims}/{}", text(claim, "id"));
        let response = chair.request("POST", &format!("{path}/look"), "", None)?;
        let approval = to_approval(&stage.client.json(&response)?);
        chair.send("POST", &format!("{path}/confirm"), &response.etag, &approval)?;
    }

    Ok(())
}

/// Accepts any flat and name, without taking anyone else off the roll.
fn to_approval(details: &Value) -> Value {
    let (change, unit) = if details.get("on_roll").is_none() {
        let unit = json!({ "use": "residential", "area_centi_m2": 9789, "area_basis": "register" });
        ("new_unit", Some(unit))
    } else if details.get("is_name_on_roll") == Some(&Value::Bool(true)) {
        ("contact", None)
    } else {
        ("joins", None)
    };

    json!({
        "base": text(details, "base"),
        "becomes": change,
        "unit": unit,
        "answer": "演示里不核对证明，登记直接通过。"
    })
}

/// Each nomination needs two reviews. The second is left to the visitor, who acts as the chair.
fn give_first_reviews(stage: &Stage<'_>) -> Result<(), CommandError> {
    let [deputy, _] = stage.reviewers()?;
    let nominations = deputy.all(&stage.path("nominations"))?;

    for nomination in nominations.iter().filter(|row| text(row, "standing") == "in_review") {
        let path = stage.path(&format!("nominations/{}", text(nomination, "id")));
        let response = deputy.request("POST", &format!("{path}/look"), "", None)?;
        let details = stage.client.json(&response)?;
        let nominee = details.get("nominee").unwrap_or(&Value::Null);

        // A paper nomination cannot be reviewed until staff have seen the nominee's ID.
        if nominee.get("identified_by_code") != Some(&Value::Bool(true)) {
            continue;
        }

        // Start again if the visitor has reviewed it already. After a split decision, there would
        // be no third reviewer to settle it.
        let version = if list(nominee, "reviews").is_empty() {
            response.etag
        } else {
            stage.chair()?.request("POST", &format!("{path}/reopen"), &response.etag, None)?.etag
        };
        deputy.send(
            "POST",
            &format!("{path}/reviews"),
            &version,
            &json!({ "verdict": "accept" }),
        )?;
    }

    Ok(())
}

fn post_candidates(stage: &Stage<'_>) -> Result<(), CommandError> {
    let notices = stage.chair()?.all(&stage.path("notices"))?;
    if notices.iter().any(|notice| text(notice, "kind") == "candidates") {
        return Ok(());
    }

    timeline::notice(stage, "candidates", &[])
}

//! Imports and publishes the roll.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use yepiao_assembly::roll_import::typed;

use super::api::{flag, list, number, text};
use super::stage::Stage;
use crate::cli::CommandError;

/// The reason recorded for treating two voters with a common owner as separate.
const OVERLAP_REASON: &str = "已核对权证：一户单独所有，一户与他人共有，不是同一表决权人";

/// Imports a roll, and answers every question that would leave a warning.
pub(crate) fn import(stage: &Stage, csv: &str) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let imports = stage.in_community("roll/imports");
    let import = format!("{imports}/{}", text(&chair.upload(&imports, csv.as_bytes())?, "id"));

    confirm_rows(stage, &import)?;
    chair.send("POST", &format!("{import}/take"), &chair.fetch_etag(&import)?, &json!({}))?;

    settle_namesakes(stage)?;
    resolve_overlaps(stage)
}

/// Confirms the rows that the importer has doubts about, such as those of co-owners.
fn confirm_rows(stage: &Stage, import: &str) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let reason = stage.write(["试用时自动确认", "Confirmed automatically in the tour"]);
    let mut answered = BTreeSet::new();

    // If a cause remains, the next step fails with the importer's own explanation.
    loop {
        let causes = chair.get(&format!("{import}/causes"))?;
        let is_new = |cause: &&Value| answered.insert(text(cause, "id"));
        let Some(cause) = list(&causes, "causes").iter().find(is_new) else { return Ok(()) };

        let action = json!({ "action": "confirm", "code": text(cause, "code") });
        let decision = json!({ "cause": text(cause, "id"), "actions": [action], "reason": reason });
        let etag = chair.fetch_etag(import)?;
        chair.send("POST", &format!("{import}/causes/decisions"), &etag, &decision)?;
    }
}

fn settle_namesakes(stage: &Stage) -> Result<(), CommandError> {
    let namesakes = stage.in_community("roll/namesakes");
    let (questions, _) = stage.chair.look(&namesakes)?;
    let answers: Vec<Value> = list(&questions, "items")
        .iter()
        .map(|question| json!({ "question": text(question, "id"), "verdict": judge(question) }))
        .collect();

    // Merging owners makes a new version of the roll, on which the next answers must build.
    for answers in answers.chunks(100) {
        let body = json!({ "base": find_newest_version(stage)?, "answers": answers });
        stage.chair.post(&format!("{namesakes}/answers"), &body)?;
    }
    Ok(())
}

/// Two companies cannot have the same name, but two people can.
fn judge(question: &Value) -> &'static str {
    let numbers = list(question, "owners").iter().filter(|it| flag(it, "has_id_number")).count();

    if typed::is_organisation(&text(question, "name")) && numbers < 2 {
        "same"
    } else {
        "different"
    }
}

/// Decides that voters with a common owner are separate.
pub(crate) fn resolve_overlaps(stage: &Stage) -> Result<(), CommandError> {
    let version = find_newest_version(stage)?;
    let path = stage.in_community(&format!("roll/versions/{version}/overlaps"));
    let decision = json!({ "reason": OVERLAP_REASON });

    let overlaps = stage.chair.get(&path)?;
    for overlap in list(&overlaps, "items").iter().filter(|row| row.get("decision").is_none()) {
        stage.chair.post(&format!("{path}/{}", text(overlap, "pair")), &decision)?;
    }
    Ok(())
}

fn find_newest_version(stage: &Stage) -> Result<String, CommandError> {
    let versions = stage.chair.all(&stage.in_community("roll/versions"))?;
    let newest = versions.iter().max_by_key(|version| number(version, "number"));

    newest
        .map(|version| text(version, "id"))
        .ok_or_else(|| stage.error(["请先导入业主名册", "Import the owners first"]))
}

pub(super) fn publish(stage: &Stage) -> Result<(), CommandError> {
    let version = json!({ "roll_version": find_newest_version(stage)? });

    stage.change_poll("POST", "publish-roll", &version)?;
    stage.report(["公示了名册。", "Published the roll."])
}

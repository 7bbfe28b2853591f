//! Creates the community, its staff and its election, up to the day on which nominations open.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use yepiao_assembly::roll_import::typed;
use yepiao_election::language::Text;
use yepiao_election::time::DAY_MS;

use super::roll::Owner;
use crate::cli::demo::people::{Person, STAFF, StaffMember, list, text};
use crate::cli::demo::stage::Stage;
use crate::cli::demo::{password, timeline};
use crate::cli::{CommandError, random};

pub(super) const SEATS: usize = 5;
/// There are still more candidates than seats if the visitor rejects her own nomination.
pub(super) const RIVAL_COUNT: usize = SEATS + 1;

/// The English names of the first of [`STAFF`]. The tour needs no canvasser.
const ENGLISH_NAMES: [&str; 7] = [
    "Gao Zhiyuan",
    "Zhou Shuhua",
    "Sun Lixin",
    "Ma Xiaoyan",
    "Zheng Wenbo",
    "Wu Xiulan",
    "Han Jianmin",
];
const ENGLISH_AUDITOR: &str = "Lin Siqi";

/// The community's name and address.
pub(super) struct Place {
    name: Text,
    address: Text,
}

pub(super) const SAMPLE_PLACE: Place =
    Place { name: ["湖光小区", "Lakeside"], address: ["湖光路 1 号", "1 Lakeside Road"] };
pub(super) const OWN_PLACE: Place =
    Place { name: ["我的小区", "My community"], address: ["试用地址", "Practice address"] };

/// The title is signed into the record, so a copy of it cannot pass for a real result.
const TITLE: Text = ["业主委员会选举（试用，不作数）", "Committee election (practice only)"];

pub(super) fn create_community(
    stage: &mut Stage<'_>,
    invitation: &str,
    place: &Place,
    owners: &[Owner],
) -> Result<(), CommandError> {
    // Nobody needs it, because the tour's pages sign in without one.
    let password = password(&mut random(stage.lang)?);

    for (member, english_name) in STAFF.iter().zip(ENGLISH_NAMES) {
        let member = name_member(stage, member, english_name, owners);

        if stage.people.is_empty() {
            stage.people.push(Person::join(stage.client, &member, &password, invitation)?);
            let (name, address) = (stage.write(place.name), stage.write(place.address));
            stage.community = timeline::create_community(stage, name, address, "national")?;
        } else {
            stage.add_staff(&member, &password)?;
        }
    }

    // Only the visitor acts as the auditor, who downloads the full record in the last step.
    let [.., auditor] = &STAFF;
    let auditor = name_member(stage, auditor, ENGLISH_AUDITOR, owners);
    let link = text(&stage.invitation(&auditor)?, "link");
    Person::join(stage.client, &auditor, &password, &link)?;
    Ok(())
}

/// Names a staff member in the tour's language. Staff cannot review a nominee who has their name,
/// so the other language is used if an owner has it.
fn name_member(
    stage: &Stage<'_>,
    member: &StaffMember,
    english_name: &'static str,
    owners: &[Owner],
) -> StaffMember {
    let usual = stage.write([member.name, english_name]);
    let spare = stage.write([english_name, member.name]);
    let is_taken = owners.iter().any(|owner| owner.name.eq_ignore_ascii_case(usual));
    member.renamed(if is_taken { spare } else { usual })
}

/// Imports the roll as the chair, and answers every question that would leave a warning.
pub(super) fn import_roll(stage: &Stage<'_>, csv: &str) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let imports = format!("{}/roll/imports", stage.community);

    let file = Some(("application/octet-stream", csv.as_bytes()));
    let created = chair.request("POST", &imports, "", file)?;
    let import = format!("{imports}/{}", text(&stage.client.json(&created)?, "id"));

    confirm_rows(stage, &import)?;
    let (_, etag) = chair.get(&import)?;
    chair.send("POST", &format!("{import}/take"), &etag, &json!({}))?;

    settle_namesakes(stage)?;
    timeline::resolve_overlaps(stage, &timeline::find_newest_roll(stage)?.unwrap_or_default())
}

/// Repeats the confirmations that the visitor's file needed, such as those for co-owners.
fn confirm_rows(stage: &Stage<'_>, import: &str) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let reason = stage.write(["试用时自动确认", "Confirmed automatically in the tour"]);
    let mut answered = BTreeSet::new();

    // If a cause remains, the next step fails with the importer's own explanation.
    loop {
        let (causes, _) = chair.get(&format!("{import}/causes"))?;
        let is_new = |cause: &&Value| answered.insert(text(cause, "id"));
        let Some(cause) = list(&causes, "causes").iter().find(is_new) else { return Ok(()) };

        let action = json!({ "action": "confirm", "code": text(cause, "code") });
        let decision = json!({ "cause": text(cause, "id"), "actions": [action], "reason": reason });
        let (_, etag) = chair.get(import)?;
        chair.send("POST", &format!("{import}/causes/decisions"), &etag, &decision)?;
    }
}

fn settle_namesakes(stage: &Stage<'_>) -> Result<(), CommandError> {
    let chair = stage.chair()?;
    let namesakes = format!("{}/roll/namesakes", stage.community);

    let (questions, _) = chair.look(&namesakes)?;
    let answers: Vec<Value> = list(&questions, "items")
        .iter()
        .map(|question| json!({ "question": text(question, "id"), "verdict": judge(question) }))
        .collect();

    // Merging owners makes a new version of the roll, on which the next answers must build.
    for answers in answers.chunks(100) {
        let body = json!({ "base": timeline::find_newest_roll(stage)?, "answers": answers });
        chair.post(&format!("{namesakes}/answers"), &body)?;
    }
    Ok(())
}

/// Two companies cannot have the same name, but two people can.
fn judge(question: &Value) -> &'static str {
    let has_number = |owner: &&Value| owner.get("has_id_number") == Some(&Value::Bool(true));
    let numbers = list(question, "owners").iter().filter(has_number).count();

    if typed::is_organisation(&text(question, "name")) && numbers < 2 {
        "same"
    } else {
        "different"
    }
}

/// Drafts the election and announces its preparatory group.
pub(super) fn create_poll(stage: &mut Stage<'_>) -> Result<(), CommandError> {
    let agenda = json!({
        "title": stage.write(TITLE),
        "items": [{
            "type": "committee",
            "title": stage.write(["选举业主委员会委员", "Members of the committee"]),
            "scope": "whole",
            "seats": SEATS,
        }],
    });
    let poll = stage.chair()?.post(&format!("{}/polls", stage.community), &agenda)?;
    stage.poll = text(&poll, "id");

    // Tellers who are appointed after the announcement would leave a warning in the result.
    stage.appoint("teller")?;
    timeline::set_contact(stage)?;

    let now = stage.now()?;
    timeline::announce_group(stage, now, now.saturating_add(8 * DAY_MS))
}

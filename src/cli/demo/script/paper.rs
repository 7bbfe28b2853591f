//! Paper ballots. One teller hands them out and the other collects the envelopes. After voting
//! closes, they count independently and seal the signed tally sheet.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use yepiao_election::ballot::make::Selection;
use yepiao_election::paper::QuestionTotals;

use super::api::{FILE, flag, list, number, object, text, tolerate};
use super::notices::OFFICE;
use super::slips::Slip;
use super::stage::{Stage, rfc3339};
use super::{opinions, staff, voting};
use crate::cli::CommandError;
use crate::cli::client::RequestError;
use crate::cli::simulate::paper::{PaperBallot, add_up};

/// The number of counting rounds. A visitor's own entry can spoil the first one.
const ROUNDS: usize = 2;
/// A placeholder image of the signed tally sheet.
const SHEET: &[u8] = include_bytes!("../assets/sheet.png");
/// A placeholder image of the opened ballot box.
const BOX: &[u8] = include_bytes!("../assets/box.png");

/// Registers the printed envelopes.
pub(crate) fn print(stage: &Stage, count: usize) -> Result<(), CommandError> {
    let [issuer, _] = &stage.tellers;

    issuer.post(&stage.in_poll("papers"), &json!({ "count": count }))?;
    Ok(())
}

/// Issues paper ballots to these voters, and returns their serial numbers.
pub(crate) fn hand_out(stage: &Stage, voters: &[&Slip]) -> Result<Vec<String>, CommandError> {
    let [issuer, _] = &stage.tellers;
    let voters: Vec<Value> = voters.iter().map(|slip| json!({ "number": slip.number })).collect();

    let issued = issuer
        .post(&stage.in_poll("papers/issue"), &json!({ "voters": voters, "handed": true }))?;
    Ok(list(&issued, "papers").iter().map(|paper| text(paper, "serial")).collect())
}

/// Issues and collects these voters' paper ballots. `envelope` is the condition that the teller
/// records.
pub(crate) fn vote(stage: &Stage, voters: &[&Slip], envelope: &str) -> Result<(), CommandError> {
    let [_, collector] = &stage.tellers;

    for serial in hand_out(stage, voters)? {
        let returned = json!({ "serial": serial, "envelope": envelope });
        collector.post(&stage.in_poll("papers/return"), &returned)?;
    }
    Ok(())
}

/// Completes the tellers' remaining work after voting closes.
pub(super) fn count(stage: &Stage) -> Result<(), CommandError> {
    let papers = stage.chair.get(&stage.in_poll("papers"))?;
    if number(object(&papers, "balance"), "printed") == 0 || papers.get("sealed_at").is_some() {
        return Ok(());
    }

    let [first, _] = &stage.tellers;
    staff::reinstate(stage, &stage.tellers)?;
    staff::appoint(stage, &stage.tellers)?;
    open_box(stage)?;
    first.upload(&stage.in_poll("documents/boxes"), BOX)?;

    let valid = enter_totals(stage)?;
    // Only the tellers who counted can seal the sheet, and a visitor may have added one of them.
    if tolerate(&["counted_by_others"], seal(stage))?.is_none() {
        let reason = json!({ "reason": "演示：由演示的两位计票人重新清点" });
        first.post(&stage.in_poll("papers/begin-anew"), &reason)?;
        enter_totals(stage)?;
        seal(stage)?;
    }

    stage.report([
        &format!("两位计票人各自清点了 {valid} 张纸质选票，结果一致，签字封存。"),
        &format!("Two tellers counted {valid} paper ballots separately, and sealed the sheet."),
    ])
}

/// Records the opening of the ballot box, unless a visitor has already done so.
fn open_box(stage: &Stage) -> Result<(), CommandError> {
    let [teller, _] = &stage.tellers;
    let boxes = teller.get(&stage.in_poll("papers/boxes"))?;
    if !list(&boxes, "openings").is_empty() {
        return Ok(());
    }

    if flag(&boxes, "takes_entries") {
        let review = teller.get(&stage.in_poll("papers/review"))?;
        balance_boxes(stage, &boxes, &review)?;
        settle_doubles(stage, &review)?;

        for fault in list(&review, "disputed").iter().filter(|one| one.get("objection").is_none()) {
            let sound = json!({ "serial": text(fault, "serial"), "envelope": "sound" });
            teller.post(&stage.in_poll("papers/reversals"), &sound)?;
        }
    }

    let opening = json!({
        "opened_at": rfc3339(stage.now()?),
        "place": stage.write(OFFICE),
        "boxes": "北门活动室的票箱",
        "witnesses": ["郑文博", "刘远伟", "钱涛思"],
        "seals_intact": true,
        "remark": "",
    });
    teller.post(&stage.in_poll("papers/boxes"), &opening)?;
    Ok(())
}

/// Confirms that each box held only the envelopes that a visitor has scanned from it, if any. This
/// also rejects any correction or extra envelope that the visitor has left pending.
fn balance_boxes(stage: &Stage, boxes: &Value, review: &Value) -> Result<(), CommandError> {
    let poll = stage.fetch_poll()?;
    let is_unfinished = |one: &&Value| {
        text(one, "state") != "balanced"
            || one.get("proposal").is_some()
            || !list(review, "pending").is_empty()
    };

    // A visitor may have removed the box from the contact details.
    let unnamed = [json!({ "box": stage.write(OFFICE) })];
    let named = list(boxes, "boxes");
    let all = if named.is_empty() { unnamed.as_slice() } else { named };

    for ballot_box in all.iter().filter(is_unfinished) {
        let seal = json!({
            "box": text(ballot_box, "box"),
            "sealed_at": poll.pointer("/meeting/closes"),
            "envelopes": number(ballot_box, "scanned"),
            "reason": "演示：箱里没有别的信封",
        });

        for teller in &stage.tellers {
            tolerate(&["box_confirmed"], teller.post(&stage.in_poll("papers/boxes/seals"), &seal))?;
        }
    }
    Ok(())
}

/// Chooses the original envelope wherever a visitor has also returned a replacement.
fn settle_doubles(stage: &Stage, review: &Value) -> Result<(), CommandError> {
    for double in list(review, "doubles").iter().filter(|one| list(one, "settled_by").is_empty()) {
        let choice = json!({ "serial": double.pointer("/envelopes/0/serial") });

        for person in stage.tellers.iter().chain([&stage.chair]) {
            let sent = person.post(&stage.in_poll("papers/settlements"), &choice);
            tolerate(&["replacement_issuer", "same_person"], sent)?;
        }
    }
    Ok(())
}

/// Both tellers enter their totals until they agree. Returns the number of valid ballots.
fn enter_totals(stage: &Stage) -> Result<u64, CommandError> {
    let [first, second] = &stage.tellers;
    let papers = first.get(&stage.in_poll("papers"))?;
    let held = |state| number(object(&papers, "balance"), state);
    let pile = json!({
        "unused": held("unused"),
        "valid": held("valid"),
        "void": held("void"),
        "duplicate": held("duplicate"),
    });
    let tally = json!({ "pile": pile, "questions": read_papers(stage)? });

    for teller in [first, second].repeat(ROUNDS) {
        let sent = teller.post(&stage.in_poll("papers/tally"), &tally);
        tolerate(&["tally_given", "papers_counted"], sent)?;
    }
    Ok(held("valid"))
}

/// Invents the choices on all valid paper ballots, and adds them up.
fn read_papers(stage: &Stage) -> Result<Vec<QuestionTotals>, CommandError> {
    let [teller, _] = &stage.tellers;
    let election = voting::fetch_election(stage)?;
    let areas = fetch_areas(stage)?;
    let mandates = stage.chair.all(&stage.in_poll("mandates"))?;

    let read = |paper: &Value| {
        let voter = number(paper, "number");
        let mut choices = opinions::choose(&election.parameters().questions, voter);

        // A proxy leaves an item blank unless the owner authorised them to vote on it.
        let is_used = |it: &&Value| number(it, "number") == voter && text(it, "state") == "used";
        let authority = mandates.iter().rev().filter(is_used).find_map(|it| it.get("authority"));
        for (choice, item) in choices.iter_mut().zip(0_u64..) {
            if authority.is_some_and(|it| !list(it, "items").contains(&item.into())) {
                *choice = Selection::Blank;
            }
        }
        PaperBallot { choices, area: areas.get(&voter).copied().unwrap_or(0) }
    };

    let papers = teller.all(&stage.in_poll("papers/list"))?;
    let valid = papers.iter().filter(|paper| text(paper, "state") == "valid");
    add_up(&election, valid.map(read))
        .ok_or_else(|| stage.error(["纸质选票的面积太大", "the paper ballots' area is too large"]))
}

/// Maps each voter's number to their area in 0.01 m².
fn fetch_areas(stage: &Stage) -> Result<BTreeMap<u64, u64>, CommandError> {
    let path = stage.in_community("roll/versions");
    let poll = stage.fetch_poll()?;
    let versions = stage.chair.all(&path)?;
    let published = versions.iter().find(|it| it.get("digest") == poll.pointer("/roll/digest"));
    let published = published.map_or_default(|version| text(version, "id"));

    let voters = stage.chair.all(&format!("{path}/{published}/voters"))?;
    Ok(voters.iter().map(|it| (number(it, "number"), number(it, "area_centi_m2"))).collect())
}

/// One teller uploads a scan of the signed tally sheet, and the other views and seals it.
fn seal(stage: &Stage) -> Result<(), RequestError> {
    let [first, second] = &stage.tellers;
    let path = stage.in_poll("papers/scan");

    let uploaded = stage.client.json(&first.request("PUT", &path, "", Some((FILE, SHEET)))?)?;
    second.request("GET", &path, "", None)?;
    second.post(&stage.in_poll("papers/seal"), &json!({ "scan": text(&uploaded, "scan") }))?;
    Ok(())
}

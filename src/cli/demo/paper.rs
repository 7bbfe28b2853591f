//! Paper ballots. One teller hands them out and the other collects the envelopes. After voting
//! closes, they count independently and seal the signed tally sheet.

use std::collections::BTreeMap;

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use serde::Serialize;
use serde_json::{Value, json};
use yepiao_election::ballot::make::Selection;
use yepiao_election::parameters::Question;

use super::people::{Person, list, number, text};
use super::stage::{Stage, rfc3339};
use super::voting::{self, CANDIDATE_SUPPORT, Slip};
use crate::cli::CommandError;
use crate::cli::client::RequestError;

/// The number of envelopes printed.
const PRINTED: usize = 290;
pub(super) const BOX_NAME: &str = "小区北门活动室";
/// The number of counting rounds. A visitor's own entry can spoil the first one.
const ROUNDS: usize = 2;

/// A placeholder image of the signed tally sheet.
const SHEET: &[u8] = include_bytes!("sheet.png");
/// A placeholder image of the opened ballot box.
const BOX: &[u8] = include_bytes!("box.png");

/// A number of voters and their total area in 0.01 m².
#[derive(Debug, Clone, Copy, Default, Serialize)]
struct Votes {
    people: u64,
    area: u64,
}

impl Votes {
    fn add(&mut self, area: u64) {
        self.people = self.people.saturating_add(1);
        self.area = self.area.saturating_add(area);
    }
}

/// The paper totals for one question, in the API's format.
#[derive(Debug, Clone, Serialize)]
struct Counted {
    options: Vec<Votes>,
    valid: Votes,
    blank: Votes,
    invalid: Votes,
}

impl Counted {
    fn new(question: &Question) -> Self {
        let none = Votes::default();
        Self {
            options: vec![none; question.answers.len()],
            valid: none,
            blank: none,
            invalid: none,
        }
    }

    fn add(&mut self, selection: &Selection, area: u64) {
        let Selection::Answers(marks) = selection else { return self.blank.add(area) };
        self.valid.add(area);
        for (votes, _) in self.options.iter_mut().zip(marks).filter(|(_, mark)| **mark) {
            votes.add(area);
        }
    }
}

/// Registers the printed envelopes.
pub(super) fn print(stage: &Stage<'_>) -> Result<(), CommandError> {
    let [issuer, _] = stage.tellers()?;
    issuer.post(&stage.path("papers"), &json!({ "count": PRINTED }))?;
    Ok(())
}

/// Issues paper ballots to these voters, and returns their serial numbers.
pub(super) fn hand_out(stage: &Stage<'_>, voters: &[&Slip]) -> Result<Vec<String>, CommandError> {
    let [issuer, _] = stage.tellers()?;
    let voters: Vec<Value> = voters.iter().map(|slip| json!({ "number": slip.number })).collect();
    let issued =
        issuer.post(&stage.path("papers/issue"), &json!({ "voters": voters, "handed": true }))?;
    Ok(list(&issued, "papers").iter().map(|paper| text(paper, "serial")).collect())
}

/// Issues and collects these voters' paper ballots. `envelope` is the condition that the teller
/// records.
pub(super) fn vote(
    stage: &Stage<'_>,
    voters: &[&Slip],
    envelope: &str,
) -> Result<(), CommandError> {
    let [_, collector] = stage.tellers()?;
    for serial in hand_out(stage, voters)? {
        collector.post(
            &stage.path("papers/return"),
            &json!({ "serial": serial, "envelope": envelope }),
        )?;
    }
    Ok(())
}

/// Confirms that each box held only the envelopes that a visitor has scanned from it, if any. This
/// also rejects any correction or extra envelope that the visitor has left pending.
fn balance_boxes(stage: &Stage<'_>, boxes: &Value, review: &Value) -> Result<(), CommandError> {
    let (poll, _) = stage.fetch_poll()?;
    let is_unfinished = |one: &&Value| {
        text(one, "state") != "balanced"
            || one.get("proposal").is_some()
            || !list(review, "pending").is_empty()
    };

    // A visitor may have removed the box from the contact details.
    let unnamed = [json!({ "box": BOX_NAME })];
    let named = list(boxes, "boxes");
    let all = if named.is_empty() { unnamed.as_slice() } else { named };

    for ballot_box in all.iter().filter(is_unfinished) {
        let seal = json!({
            "box": text(ballot_box, "box"),
            "sealed_at": poll.pointer("/meeting/closes"),
            "envelopes": number(ballot_box, "scanned"),
            "reason": "演示：箱里没有别的信封"
        });

        for teller in stage.tellers()? {
            match teller.post(&stage.path("papers/boxes/seals"), &seal) {
                Err(refused) if refused.code != "box_confirmed" => return Err(refused.into()),
                _ => {}
            }
        }
    }
    Ok(())
}

/// Chooses the original envelope wherever a visitor has also returned a replacement.
fn settle_doubles(stage: &Stage<'_>, review: &Value) -> Result<(), CommandError> {
    let [first, second] = stage.tellers()?;
    for double in list(review, "doubles").iter().filter(|one| list(one, "settled_by").is_empty()) {
        let choice = json!({ "serial": double.pointer("/envelopes/0/serial") });
        for person in [first, second, stage.chair()?] {
            match person.post(&stage.path("papers/settlements"), &choice) {
                Err(refused)
                    if !matches!(refused.code.as_str(), "replacement_issuer" | "same_person") =>
                {
                    return Err(refused.into());
                }
                _ => {}
            }
        }
    }
    Ok(())
}

/// Records the opening of the ballot box, unless a visitor has already done so.
fn open_box(stage: &Stage<'_>, teller: &Person<'_>) -> Result<(), CommandError> {
    let (boxes, _) = teller.get(&stage.path("papers/boxes"))?;
    if !list(&boxes, "openings").is_empty() {
        return Ok(());
    }

    if boxes.get("takes_entries") == Some(&Value::Bool(true)) {
        let (review, _) = teller.get(&stage.path("papers/review"))?;
        balance_boxes(stage, &boxes, &review)?;
        settle_doubles(stage, &review)?;

        for fault in list(&review, "disputed").iter().filter(|one| one.get("objection").is_none()) {
            let sound = json!({ "serial": text(fault, "serial"), "envelope": "sound" });
            teller.post(&stage.path("papers/reversals"), &sound)?;
        }
    }

    let opening = json!({ "opened_at": rfc3339(stage.now()?), "place": "小区北门活动室", "boxes": "北门活动室的票箱",
        "witnesses": ["郑文博", "刘远伟", "钱涛思"], "seals_intact": true, "remark": "" });
    teller.post(&stage.path("papers/boxes"), &opening)?;
    Ok(())
}

/// Maps each voter's number to their area in 0.01 m².
fn fetch_areas(stage: &Stage<'_>) -> Result<BTreeMap<u64, u64>, CommandError> {
    let chair = stage.chair()?;
    let versions = format!("{}/roll/versions", stage.community);
    let (poll, _) = stage.fetch_poll()?;
    let all = chair.all(&versions)?;
    let published =
        all.iter().find(|version| version.get("digest") == poll.pointer("/roll/digest"));
    let voters = chair
        .all(&format!("{versions}/{}/voters", text(published.unwrap_or(&Value::Null), "id")))?;
    Ok(voters
        .iter()
        .map(|voter| (number(voter, "number"), number(voter, "area_centi_m2")))
        .collect())
}

/// Tallies all valid paper ballots. The choices are derived from the voter's number, so an
/// interrupted count can be resumed.
fn read_papers(stage: &Stage<'_>, teller: &Person<'_>) -> Result<Vec<Counted>, CommandError> {
    let election = voting::election(stage)?;
    let areas = fetch_areas(stage)?;
    let questions = &election.parameters().questions;
    let mandates = stage.chair()?.all(&stage.path("mandates"))?;

    let mut totals: Vec<Counted> = questions.iter().map(Counted::new).collect();
    for paper in teller
        .all(&stage.path("papers/list"))?
        .iter()
        .filter(|paper| text(paper, "state") == "valid")
    {
        let voter = number(paper, "number");
        let used = mandates.iter().filter(|mandate| {
            number(mandate, "number") == voter && text(mandate, "state") == "used"
        });
        let authority = used.filter_map(|mandate| mandate.get("authority")).next_back();
        let mut rng = ChaCha20Rng::seed_from_u64(voter);
        let choices = voting::choice(questions, &CANDIDATE_SUPPORT, &mut rng);
        for ((counted, choice), item) in totals.iter_mut().zip(choices).zip(0_u64..) {
            // A proxy leaves an item blank unless the owner authorised them to vote on it.
            let is_authorised =
                authority.is_none_or(|authority| list(authority, "items").contains(&item.into()));
            counted.add(
                &if is_authorised { choice } else { Selection::Blank },
                areas.get(&voter).copied().unwrap_or(0),
            );
        }
    }
    Ok(totals)
}

/// Both tellers enter their totals until they agree.
fn enter_totals(stage: &Stage<'_>) -> Result<(), CommandError> {
    let [first, second] = stage.tellers()?;
    let (state, _) = first.get(&stage.path("papers"))?;
    let held = |name: &str| number(state.get("balance").unwrap_or(&Value::Null), name);
    let pile = json!({
        "unused": held("unused"),
        "valid": held("valid"),
        "void": held("void"),
        "duplicate": held("duplicate")
    });
    let tally = json!({ "pile": pile, "questions": read_papers(stage, first)? });

    for teller in [first, second].repeat(ROUNDS) {
        match teller.post(&stage.path("papers/tally"), &tally) {
            Err(refused) if !matches!(refused.code.as_str(), "tally_given" | "papers_counted") => {
                return Err(refused.into());
            }
            _ => {}
        }
    }
    Ok(())
}

/// One teller uploads a scan of the signed tally sheet, and the other views and seals it.
fn seal(stage: &Stage<'_>, first: &Person<'_>, second: &Person<'_>) -> Result<(), RequestError> {
    let uploaded = first.request(
        "PUT",
        &stage.path("papers/scan"),
        "",
        Some(("application/octet-stream", SHEET)),
    )?;
    second.request("GET", &stage.path("papers/scan"), "", None)?;
    let scan = text(&stage.client.json(&uploaded)?, "scan");
    second.post(&stage.path("papers/seal"), &json!({ "scan": scan }))?;
    Ok(())
}

/// Completes the tellers' remaining work after voting closes.
pub(super) fn count(stage: &Stage<'_>) -> Result<(), CommandError> {
    let (papers, _) = stage.chair()?.get(&stage.path("papers"))?;
    if number(papers.get("balance").unwrap_or(&Value::Null), "printed") == 0 {
        return Ok(());
    }

    stage.reinstate("teller")?;
    stage.appoint("teller")?;
    let [first, second] = stage.tellers()?;
    open_box(stage, first)?;
    first.request(
        "POST",
        &stage.path("documents/boxes"),
        "",
        Some(("application/octet-stream", BOX)),
    )?;

    let (state, _) = first.get(&stage.path("papers"))?;
    if state.get("sealed_at").is_some() {
        return Ok(());
    }

    enter_totals(stage)?;
    match seal(stage, first, second) {
        // Only the tellers who counted can seal the sheet, and a visitor added one of them.
        Err(refused) if refused.code == "counted_by_others" => {
            first.post(
                &stage.path("papers/begin-anew"),
                &json!({ "reason": "演示：由演示的两位计票人重新清点" }),
            )?;
            enter_totals(stage)?;
            seal(stage, first, second)?;
        }
        sealed => sealed?,
    }

    let count = number(state.get("balance").unwrap_or(&Value::Null), "valid");
    stage.report_event(
        &format!("开箱：两位计票人各自清点 {count} 张纸质选票，结果一致，签字封存"),
        &format!(
            "the boxes are opened: two tellers count {count} paper ballots separately, agree and seal the sheet"
        ),
    )
}

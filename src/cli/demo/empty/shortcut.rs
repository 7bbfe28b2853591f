//! Handles the empty demo's requests to skip ahead in a poll.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::ballot::make::Selection;
use yepiao_election::parameters::Question;
use yepiao_server::state::shortcut::{Shortcut, SkipError, SkipReport, SkipRequest, SkipTarget};

use crate::cli::demo::script::api::{list, number, text};
use crate::cli::demo::script::nominations::{self, Form};
use crate::cli::demo::script::stage::Stage;
use crate::cli::demo::script::trustees::Trustee;
use crate::cli::demo::script::voting::{self, Voter};
use crate::cli::demo::script::{self, Milestone, slips, staff};
use crate::cli::prelude::*;

#[derive(Debug)]
pub(super) struct DemoShortcut {
    /// The local URL of the demo's service.
    url: String,
    lang: Language,
    /// The trustees of each poll. The lock also serialises concurrent requests.
    trustees: Mutex<BTreeMap<String, Vec<Trustee>>>,
    is_ready: AtomicBool,
}

impl DemoShortcut {
    pub(super) fn new(url: String, lang: Language) -> Self {
        Self { url, lang, trustees: Mutex::default(), is_ready: AtomicBool::new(false) }
    }

    pub(super) fn mark_ready(&self) {
        self.is_ready.store(true, Ordering::Release);
    }
}

impl Shortcut for DemoShortcut {
    fn is_ready(&self) -> bool {
        self.is_ready.load(Ordering::Acquire)
    }

    fn skip(&self, request: &SkipRequest) -> Result<SkipReport, SkipError> {
        let mut trustees = self.trustees.lock().unwrap_or_else(PoisonError::into_inner);
        let mut stage = Stage::new(self.url.clone(), self.lang);
        select_poll(&mut stage, request.poll.as_deref())
            .map_err(|CommandError(reason)| SkipError(reason))?;

        let outcome = advance(&stage, request, trustees.entry(stage.poll.clone()).or_default());
        let mut did = stage.narration.into_sentences();
        match outcome {
            Ok(poll) => Ok(SkipReport {
                did,
                state: text(&poll, "state"),
                version: number(&poll, "version"),
            }),
            Err(CommandError(reason)) => {
                did.push(format!("{}{reason}", self.lang.pick("无法继续：", "Cannot continue: ")));
                Err(SkipError(did.join(" ")))
            }
        }
    }
}

/// Selects a poll of the demo's community: the one with this ID, or else the newest.
fn select_poll(stage: &mut Stage, id: Option<&str>) -> Result<(), CommandError> {
    let communities = stage.chair.all("api/v1/communities")?;
    stage.community = communities.first().map_or_default(|community| text(community, "id"));

    let polls = stage.chair.all(&stage.in_community("polls"))?;
    let poll = polls.iter().rfind(|poll| id.is_none_or(|id| text(poll, "id") == id));
    let Some(poll) = poll else {
        return Err(stage.error(["没有找到表决，请先创建", "No poll was found. Create one first"]));
    };

    stage.poll = text(poll, "id");
    Ok(())
}

/// Takes the poll to the requested stage, and returns it.
fn advance(
    stage: &Stage,
    request: &SkipRequest,
    trustees: &mut Vec<Trustee>,
) -> Result<Value, CommandError> {
    let goal = match request.to {
        SkipTarget::Nominating => Milestone::Nominating,
        SkipTarget::Reviewed => Milestone::Reviewed,
        SkipTarget::Open => Milestone::Open,
        SkipTarget::Published => Milestone::Published,
    };

    if request.neighbours && goal > Milestone::Nominating {
        script::run_to(stage, Milestone::Nominating, trustees)?;
        if stage.fetch_phase()? == Phase::Nominating {
            nominate_neighbours(stage)?;
        }
    }
    if request.neighbours && goal > Milestone::Open {
        script::run_to(stage, Milestone::Open, trustees)?;
        if stage.fetch_phase()? == Phase::Open {
            let_neighbours_vote(stage)?;
        }
    }

    script::run_to(stage, goal, trustees)?;
    Ok(stage.fetch_poll()?)
}

/// Nominates owners until there is one more nominee than there are seats, or no owners remain.
fn nominate_neighbours(stage: &Stage) -> Result<(), CommandError> {
    let [clerk, _] = &stage.reviewers;
    let units = stage.in_community("roll/units");

    let is_active =
        |row: &&Value| matches!(text(row, "standing").as_str(), "in_review" | "accepted");
    let active = clerk.all(&stage.in_poll("nominations"))?.iter().filter(is_active).count();
    let seats = usize::try_from(stage.fetch_seats()?).unwrap_or_default();
    let missing = seats.saturating_add(1).saturating_sub(active);

    let mut added = Vec::new();
    for unit in clerk.all(&units)? {
        if added.len() == missing {
            break;
        }

        let path = format!("{units}/{}/look", text(&unit, "id"));
        let details = clerk.post(&path, &json!({ "purpose": "identity" }))?;
        let is_adult = |owner: &&Value| {
            text(owner, "kind") != "organisation" && text(owner, "guardian").is_empty()
        };
        let Some(owner) = list(&details, "owners").iter().find(is_adult) else { continue };

        let address = json!({
            "building": text(&unit, "building"),
            "stair": text(&unit, "stair"),
            "room": text(&unit, "room"),
        });
        let form = Form::placeholder(stage);
        added.extend(nominations::enter(stage, &address, &text(owner, "name"), &form)?);
    }

    let count = added.len();
    stage.report([
        &format!("{count} 位邻居交了自荐表。"),
        &format!("Neighbours who handed in a nomination form: {count}."),
    ])
}

fn let_neighbours_vote(stage: &Stage) -> Result<(), CommandError> {
    staff::appoint(stage, &stage.tellers)?;
    let election = voting::fetch_election(stage)?;
    let slips = slips::print(stage, None)?;

    let choose = || election.parameters().questions.iter().map(choose_first_answers).collect();
    let voters: Vec<_> =
        slips.iter().map(|slip| Voter { slip, choices: choose(), phone: None }).collect();
    let count = voting::cast(stage, &election, &voters).into_result()?;

    stage.report([
        &format!("{count} 位邻居投了票，都选排在最前面的选项。"),
        &format!("Neighbours who voted for the first answers on the ballot: {count}."),
    ])
}

/// The choices are predictable, so that the programmer can find their own ballot in the totals.
fn choose_first_answers(question: &Question) -> Selection {
    let positions = (0_u32..).take(question.answers.len());
    Selection::Answers(positions.map(|position| position < question.max).collect())
}

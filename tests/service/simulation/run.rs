//! One election in progress. Staff work until nothing is left to do, and the plan interrupts them.

use std::collections::BTreeSet;

use jiff::SignedDuration;
use serde_json::Value;

use super::client::{Actor, Client, Reply, Stage, fragment, text};
use super::disturbances::{Backup, Disturbance, Quirk};
use super::failure::Invariant;
use super::history::History;
use super::invariants::Verified;
use super::ledger::{Ledger, PollLedger};
use super::machine::{Engine, Machine};
use super::plan::{Entry, Plan, Setting};
use super::staff::Trustee;
use super::step::Step;
use super::trace;
use super::world::World;
use super::world::round::Round;

/// How many tasks and waits a poll may take after the last disturbance.
const MOST_TURNS: usize = 100;
/// Staff who wait this many times in a row, for a date or for a day, are stuck as well.
const MOST_WAITS: usize = 10;

/// What has become of one of the plan's entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    Waiting,
    /// It was refused, or the service showed that it was impossible.
    Skipped,
    /// The world ruled it out before any request was made, for example because of another entry.
    Impossible,
    Begun,
    Ended,
    /// The attempt to end or correct it came to nothing.
    Lasting,
}

pub(super) struct Run<'p> {
    pub(super) plan: &'p Plan,
    pub(super) setting: Setting,
    pub(super) progress: Vec<Progress>,
    pub(super) world: World,
    pub(super) ledger: Ledger,
    pub(super) machine: Machine,
    pub(super) client: Client,
    pub(super) community: String,
    /// The position of the poll that staff are looking at.
    pub(super) focus: usize,
    /// How far the machine's clock is ahead of the true time.
    pub(super) skew: SignedDuration,
    pub(super) quirks: BTreeSet<Quirk>,
    pub(super) trustees: Vec<Trustee>,
    pub(super) backup: Option<Backup>,
    pub(super) verified: Vec<Verified>,
    /// The results that have been compared with their signed files.
    pub(super) checked_results: Vec<Value>,
    pub(super) account_count: usize,
    /// The tasks and waits since the last disturbance or the start of the poll.
    pub(super) turns: usize,
    pub(super) history: Option<History>,
    visited: BTreeSet<Stage>,
}

impl<'p> Run<'p> {
    pub(super) fn start(plan: &'p Plan, engine: Engine) -> Self {
        let world = World::new(plan.setting.has_co_owners());
        let mut machine = Machine::new(plan.setting, engine);
        let client = Client::new(machine.start(world.now), world.now);

        Self {
            plan,
            setting: plan.setting,
            progress: vec![Progress::Waiting; plan.entries.len()],
            world,
            ledger: Ledger { polls: vec![PollLedger::default()], ..Ledger::default() },
            machine,
            client,
            community: String::new(),
            focus: 0,
            skew: SignedDuration::ZERO,
            quirks: BTreeSet::new(),
            trustees: Vec::new(),
            backup: None,
            verified: Vec::new(),
            checked_results: Vec::new(),
            account_count: 0,
            turns: 0,
            history: None,
            visited: BTreeSet::new(),
        }
    }

    pub(super) fn play(&mut self) {
        let link = self.machine.administer(&["invite", "--role", "operator"], self.world.now);
        if self.found_community(fragment(&link)).is_none() {
            self.give_up();
        }

        let mut waits = 0;
        loop {
            self.turns += 1;
            if self.turns > MOST_TURNS || waits > MOST_WAITS {
                self.give_up();
            }

            self.pass(SignedDuration::from_mins(1));
            self.focus = self.ledger.polls.len() - 1;
            self.replace_lost_chair();

            let stage = self.read_stage();
            self.note_committee(stage);
            self.check_dates(stage);
            self.check_views();
            self.enter(stage);

            if self.take_turn(stage).is_some() || self.is_interrupted() {
                waits = 0;
                continue;
            }
            if stage < Stage::Final {
                waits += usize::from(self.wait(stage).is_some());
                continue;
            }

            if !self.list_sitting().is_empty() {
                self.enter(Stage::Term);
            }
            if self.before(Step::Rest).is_some() {
                return;
            }
        }
    }

    pub(super) fn give_up(&self) -> ! {
        let refusal = self.client.last_refusal.take();
        let tasks = self.list_tasks();
        let kinds: Vec<&str> = tasks.iter().map(|task| text(&task["kind"])).collect();

        let symptom = format!("stuck at {:?} {}", self.client.stage, text(&refusal["code"]));
        Invariant::StaffCanFinish.fail(symptom.trim(), format!("tasks: {kinds:?}\n{refusal}"))
    }

    /// Runs the plan's errands when a stage is first reached.
    pub(super) fn enter(&mut self, stage: Stage) {
        self.client.stage = stage;
        if !self.visited.insert(stage) {
            return;
        }

        for (_, errand) in self.plan.errands.iter().filter(|(at, _)| *at == stage) {
            trace(format_args!("errand {}", errand.name));
            (errand.run)(&self.scene());
            self.client.forget_last_write();
        }
    }

    /// Lets the next disturbance that is due happen. If there is one, this returns `None`, so that
    /// staff drop what they were doing and look at their tasks again.
    pub(super) fn before(&mut self, step: Step) -> Option<()> {
        let is_due = |position: &usize| {
            let entry = &self.plan.entries[*position];
            match self.progress[*position] {
                Progress::Waiting => entry.poll <= self.focus && entry.before.is_due_before(step),
                Progress::Begun => {
                    entry.until.is_some_and(|until| until.is_due_before(step) || step == Step::Rest)
                }
                Progress::Skipped | Progress::Impossible | Progress::Ended | Progress::Lasting => {
                    false
                }
            }
        };
        let Some(position) = (0..self.progress.len()).find(is_due) else { return Some(()) };

        self.advance_entry(position);
        let entry = &self.plan.entries[position];
        if self.progress[position] == Progress::Begun && entry.until == Some(entry.before) {
            self.advance_entry(position);
        }

        self.turns = 0;
        None
    }

    /// Brings forward the end of every chosen disturbance that has one.
    pub(super) fn end_disturbances(&mut self, is_chosen: fn(&Disturbance) -> bool) {
        for (position, entry) in self.plan.entries.iter().enumerate() {
            let is_running = self.progress[position] == Progress::Begun && entry.until.is_some();
            if is_running && is_chosen(entry.disturbance) {
                self.advance_entry(position);
            }
        }
    }

    fn advance_entry(&mut self, position: usize) {
        let entry = self.plan.entries[position];

        self.progress[position] = if self.progress[position] == Progress::Waiting {
            trace(format_args!("BEGIN {entry}"));
            let call_count = self.client.calls.borrow().len();
            match (entry.disturbance.begin)(self, entry.value) {
                Some(()) => Progress::Begun,
                None if self.client.calls.borrow().len() == call_count => Progress::Impossible,
                None => Progress::Skipped,
            }
        } else {
            trace(format_args!("END {entry}"));
            let ending = entry.disturbance.ending.as_ref().expect("this disturbance has no end");
            (ending.act)(self, entry.value).map_or(Progress::Lasting, |()| Progress::Ended)
        };

        if let Some(history) = &mut self.history {
            history.note(format!("{entry} ({:?})", self.progress[position]));
        }
    }

    pub(super) fn list_happened(&self) -> impl Iterator<Item = &Entry> {
        let entries = self.plan.entries.iter().zip(&self.progress);

        entries.filter_map(|(entry, progress)| match progress {
            Progress::Waiting | Progress::Skipped | Progress::Impossible => None,
            Progress::Begun | Progress::Ended | Progress::Lasting => Some(entry),
        })
    }

    pub(super) fn is_interrupted(&self) -> bool {
        self.turns == 0
    }

    pub(super) fn read_stage(&self) -> Stage {
        let poll = self.read_public("");
        let follows_order = self.ledger.polls[..self.focus].iter().any(|one| one.order.is_some());

        match text(&poll["state"]) {
            // A draft has no public page.
            "" | "draft" => Stage::Draft,
            "roll_published" | "nominating" => Stage::Nomination,
            "candidates_published" => Stage::Candidates,
            "announced" => Stage::Announced,
            "open" => Stage::Voting,
            "closed" => Stage::Counting,
            "counted" => Stage::Counted,
            "published" => Stage::Published,
            "final" | "filed" => Stage::Final,
            // A ruling on an earlier poll can take away the reason for a later one.
            "cancelled" if follows_order => Stage::Final,
            "cancelled" if self.entered().is_abandoned => Stage::Final,
            _ => Invariant::StaffCanFinish.fail("a lawful vote was cancelled", &poll["cancelled"]),
        }
    }

    pub(super) fn round(&self) -> &Round {
        &self.world.rounds[self.focus]
    }

    pub(super) fn round_mut(&mut self) -> &mut Round {
        &mut self.world.rounds[self.focus]
    }

    pub(super) fn entered(&self) -> &PollLedger {
        &self.ledger.polls[self.focus]
    }

    pub(super) fn entered_mut(&mut self) -> &mut PollLedger {
        &mut self.ledger.polls[self.focus]
    }

    /// Turns to another poll for the duration of `work`.
    pub(super) fn in_poll<T>(&mut self, position: usize, work: impl FnOnce(&mut Self) -> T) -> T {
        let previous = std::mem::replace(&mut self.focus, position);
        let outcome = work(self);
        self.focus = previous;
        outcome
    }

    pub(super) fn community_path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}{rest}", self.community)
    }

    pub(super) fn poll_path(&self, rest: &str) -> String {
        self.community_path(&format!("/polls/{}{rest}", self.entered().id))
    }

    pub(super) fn public_path(&self, rest: &str) -> String {
        format!("/api/v1/public/polls/{}{rest}", self.entered().id)
    }

    /// Reads one of the poll's screens. Like the other readers, it returns `Null` if refused.
    pub(super) fn read(&self, actor: Actor, rest: &str) -> Value {
        self.client.get(actor, &self.poll_path(rest)).accepted().unwrap_or_default()
    }

    pub(super) fn read_public(&self, rest: &str) -> Value {
        self.client.get(Actor::Visitor, &self.public_path(rest)).accepted().unwrap_or_default()
    }

    pub(super) fn read_community(&self, rest: &str) -> Value {
        self.client.get(Actor::Chair, &self.community_path(rest)).accepted().unwrap_or_default()
    }

    pub(super) fn post(&self, actor: Actor, rest: &str, body: &Value) -> Reply {
        self.client.post(actor, &self.poll_path(rest), body)
    }

    /// Has the chair take one of the steps that need the poll's version.
    pub(super) fn conduct(&self, rest: &str, body: &Value) -> Reply {
        let request = self.client.request(Actor::Chair, "POST", &self.poll_path(rest));

        request.version_of(&self.poll_path("")).json(body).send()
    }
}

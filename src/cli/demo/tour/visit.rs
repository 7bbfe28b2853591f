//! The state of one visit, which the request handlers and the [`Director`](super::Director) share.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use serde::{Deserialize, Serialize};
use serde_json::Value;
use yepiao_election::language::{Language, Text};
use yepiao_flows::{self as flows, Context, ResultExt as _};
use yepiao_server::state::guide::{Guide, Order, Source};

use super::access::{Access, is_needed_to_vote, is_roll_import};
use super::report::{self, Report};
use super::roll::Owner;
use super::upload::{self, Upload};

const ONLY_HERE: Text = [
    "自己的名册只能在运行业票的这台电脑上导入，而且不能加 --public-url。",
    "You can upload a roll only on the computer that runs the tour, and not with --public-url.",
];
const ALREADY_BEGUN: Text = [
    "这次试用已经开始了。要换名册，请先在右上角的菜单里选“重新开始”。",
    "This tour has already begun. To use another roll, choose “Start over” in the menu.",
];

/// The slip on which the visitor votes.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct OwnSlip {
    /// The voter's number.
    pub(super) number: u64,
    pub(super) room: String,
    pub(super) url: String,
    /// The days that were skipped between publishing the candidates and voting.
    pub(super) days_later: i64,
}

/// How far the neighbours have come with their voting.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Turnout {
    pub(super) voted: usize,
    pub(super) expected: usize,
}

/// What the database cannot say about the election.
#[derive(Clone)]
pub(super) struct Election {
    pub(super) community: String,
    pub(super) poll: String,
    /// The owner whom the visitor plays, unless she registers as somebody else.
    pub(super) suggested_owner: Owner,
    /// The nominations that the tour entered. All others are the visitor's.
    pub(super) rivals: BTreeSet<String>,
    pub(super) has_all_rivals: bool,
    /// The ids and versions of the nominations that the colleagues have dealt with.
    pub(super) reviewed: BTreeSet<(String, i64)>,
    pub(super) slip: Option<OwnSlip>,
    pub(super) neighbours: Turnout,
}

/// The visitor's choice of roll.
#[derive(Clone, Default)]
pub(super) enum RollChoice {
    #[default]
    Open,
    /// She has yet to choose her flat, and can still change the file.
    Uploaded(Arc<Upload>),
    Sample,
    Own(Arc<Upload>),
}

#[derive(Clone, Default)]
pub(super) struct State {
    pub(super) roll: RollChoice,
    pub(super) election: Option<Election>,
    /// The order that is waiting or in progress, with the language of the page that sent it.
    pub(super) order: Option<(Order, Language)>,
    /// Why the last order failed.
    pub(super) failure: Option<String>,
    /// Whether the visitor has sent a roll through the staff console. It may be a real one.
    has_console_import: bool,
    wants_restart: bool,
}

impl State {
    const fn is_private(&self) -> bool {
        self.has_console_import || matches!(self.roll, RollChoice::Uploaded(_) | RollChoice::Own(_))
    }

    pub(super) const fn is_busy(&self) -> bool {
        self.order.is_some() || self.wants_restart
    }
}

pub(super) struct Visit {
    run_id: String,
    access: Access,
    state: Mutex<State>,
}

impl fmt::Debug for Visit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Visit({})", self.run_id)
    }
}

impl Visit {
    pub(super) fn new(run_id: String, access: Access) -> Self {
        Self { run_id, access, state: Mutex::default() }
    }

    /// Locks the state. Release it before sending a request, whose handler would wait for it.
    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn wants_restart(&self) -> bool {
        self.state().wants_restart
    }

    pub(super) fn election(&self) -> Option<Election> {
        self.state().election.clone()
    }

    pub(super) fn update_election(&self, change: impl FnOnce(&mut Election)) {
        self.state().election.as_mut().map(change);
    }
}

impl Guide for Visit {
    fn run_id(&self) -> &str {
        &self.run_id
    }

    fn admits(&self, source: &Source, method: &str, path: &str) -> bool {
        let mut state = self.state();
        let is_this_computer = self.access.is_this_computer(source);

        // The tour's own import comes before its election.
        if state.election.is_some() && is_roll_import(method, path) {
            state.has_console_import |= is_this_computer;
            return is_this_computer;
        }

        let poll = state.election.as_ref().map(|election| election.poll.as_str());
        !state.is_private() || is_this_computer || is_needed_to_vote(method, path, poll)
    }

    fn report(&self, ctx: &mut Context<'_>, source: &Source) -> flows::Result<Value> {
        // Read the state before the database, so that a page that sees a finished job also sees its
        // changes.
        let state = self.state().clone();
        let (position, election) = report::locate(ctx, &state)?;

        let report = Report {
            position,
            election,
            is_busy: state.is_busy(),
            is_private: state.is_private(),
            is_shared: self.access.is_shared,
            can_upload: self.access.is_this_computer(source),
            failure: state.failure,
        };
        Ok(serde_json::to_value(report).or_corrupt("the tour's report")?)
    }

    fn upload(&self, source: &Source, file: &[u8]) -> Result<(), Text<String>> {
        if !self.access.is_this_computer(source) {
            return Err(ONLY_HERE.map(str::to_owned));
        }

        let upload = upload::read(file)?;

        let mut state = self.state();
        if matches!(state.roll, RollChoice::Sample | RollChoice::Own(_)) {
            return Err(ALREADY_BEGUN.map(str::to_owned));
        }
        state.roll = RollChoice::Uploaded(Arc::new(upload));
        Ok(())
    }

    fn describe_upload(&self, source: &Source) -> Option<Value> {
        let RollChoice::Uploaded(upload) = self.state().roll.clone() else { return None };

        self.access.is_this_computer(source).then(|| upload.describe())
    }

    fn order(&self, order: Order, lang: Language) {
        let mut state = self.state();

        // A repeated click or a second tab may send an order that no longer applies.
        match (order, state.roll.clone()) {
            (Order::Restart, _) => return state.wants_restart = true,
            _ if state.is_busy() => return,
            (Order::Sample, RollChoice::Open | RollChoice::Uploaded(_)) => {
                state.roll = RollChoice::Sample;
            }
            (Order::Own { owner }, RollChoice::Uploaded(upload))
                if owner < upload.roll.owners.len() =>
            {
                state.roll = RollChoice::Own(upload);
            }
            (Order::Advance, _) if state.election.is_some() => {}
            _ => return,
        }

        state.order = Some((order, lang));
        state.failure = None;
    }
}

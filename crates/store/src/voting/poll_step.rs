//! The state transitions (steps) of polls, with the reasons that staff entered.

use yepiao_assembly::course::{Action, Phase};

use crate::base::prelude::*;

column_enum! {
    /// A step either runs an [`Action`] of the state machine, or grants an exception for a notice
    /// not posted as required.
    pub enum StepAction {
        PublishRoll,
        OpenNomination,
        PublishCandidates,
        Announce,
        Open,
        Extend,
        Close,
        Count,
        PublishResult,
        MakeFinal,
        File,
        GoBack,
        Cancel,
        ExcuseNotice,
    }
}

impl From<&Action> for StepAction {
    fn from(action: &Action) -> Self {
        match action {
            Action::PublishRoll { .. } => Self::PublishRoll,
            Action::OpenNomination { .. } => Self::OpenNomination,
            Action::PublishCandidates { .. } => Self::PublishCandidates,
            Action::Announce { .. } => Self::Announce,
            Action::Open { .. } => Self::Open,
            Action::Extend { .. } => Self::Extend,
            Action::Close => Self::Close,
            Action::Count { .. } => Self::Count,
            Action::PublishResult { .. } => Self::PublishResult,
            Action::MakeFinal { .. } => Self::MakeFinal,
            Action::File => Self::File,
            Action::GoBack { .. } => Self::GoBack,
            Action::Cancel { .. } => Self::Cancel,
        }
    }
}

table! {
    /// A recorded step (state transition) of a poll.
    #[derive(Debug, Clone)]
    pub struct Step in poll_steps (poll_id, seq) {
        pub poll_id: PollId,
        /// Number of the step in its poll, from 0.
        pub seq: i64,
        pub at: Timestamp,
        /// The account that performed the step; `None` if a timer did. Not public.
        pub account_id: Option<AccountId>,
        /// The name of the action.
        pub action: StepAction,
        /// The poll's state after the step.
        pub state: Phase,
        /// The poll's round number after the step.
        pub round: i64,
        /// The reason for going back to an earlier state, or for cancelling the poll.
        pub reason: Option<String>,
        /// The reason for not waiting until a legal period ended.
        pub override_reason: Option<String>,
    }
}

pub fn add(conn: &mut Connection, step: &Step) -> Result<()> {
    diesel::insert_into(poll_steps::table).values(step).run(conn)
}

/// Returns a page of a poll's steps with a number greater than `after`.
pub fn page(conn: &mut Connection, poll: &PollId, after: i64, limit: i64) -> Result<Vec<Step>> {
    let rows =
        poll_steps::table.filter(poll_steps::poll_id.eq(poll)).filter(poll_steps::seq.gt(after));
    rows.order(poll_steps::seq).limit(limit).load(conn)
}

/// When a poll became final or was cancelled.
pub fn ended_at(conn: &mut Connection, poll: &PollId) -> Result<Option<Timestamp>> {
    let rows = poll_steps::table
        .filter(poll_steps::poll_id.eq(poll))
        .filter(poll_steps::state.eq_any([Phase::Final, Phase::Cancelled]));
    rows.select(diesel::dsl::min(poll_steps::at)).first(conn)
}

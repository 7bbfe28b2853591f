//! The subset of the rule set that applies to the log.

use serde::{Deserialize, Serialize};

use crate::rules::{self, Conflict, Revote};

/// The voting deadline set by the opening, in Unix milliseconds. Deadlines are exclusive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Schedule {
    /// The scheduled deadline.
    pub at: u64,
    /// The latest deadline that an extension may set, or `None` if extensions are not allowed.
    /// Voting can be extended once, before the scheduled deadline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub extend_until: Option<u64>,
}

/// The rules of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rules {
    /// Which vote counts if someone votes both electronically and on paper.
    pub conflict: Conflict,
    /// How often an electronic ballot may be replaced.
    pub revote: Revote,
    /// Whether this service accepts electronic ballots. If not, they must be cast on the government
    /// platform.
    pub electronic: bool,
    /// The opening's `closing`.
    pub schedule: Schedule,
}

impl Rules {
    /// The rules of a log, from the rule set and the opening's schedule.
    pub const fn of(rules: &rules::Rules, schedule: Schedule) -> Self {
        Self {
            conflict: rules.conflict.value,
            revote: rules.revote.value,
            electronic: rules.takes_electronic_votes(),
            schedule,
        }
    }
}

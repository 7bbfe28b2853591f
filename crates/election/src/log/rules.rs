//! The subset of the rule set that applies to the log.

use serde::{Deserialize, Serialize};

use crate::rules;

/// Which vote counts if someone votes both electronically and on paper. The electronic ballot can
/// never override paper, because an opened paper ballot cannot be withdrawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ConflictRule {
    /// `first_valid`: if the voter already has a valid ballot, the envelope stays sealed and is not
    /// logged.
    FirstValid,
    /// `paper`: a paper ballot supersedes all of the voter's electronic ballots.
    Paper,
}

/// How often a voter may vote electronically. The last ballot counts. Voided ballots are not
/// included.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum RevoteRule {
    /// `no`: once only.
    No,
    /// `once`: the ballot can be replaced once.
    Once,
    /// `until_close`: the ballot can be replaced any number of times.
    UntilClose,
}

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
    pub conflict: ConflictRule,
    /// How often an electronic ballot may be replaced.
    pub revote: RevoteRule,
    /// Whether this service accepts electronic ballots. If not, they must be cast on the government
    /// platform.
    pub electronic: bool,
    /// The opening's `closing`.
    pub schedule: Schedule,
}

impl Rules {
    /// The rules of a log, from the rule set and the opening's schedule.
    pub const fn of(rules: &rules::Rules, schedule: Schedule) -> Self {
        let conflict = match rules.conflict.value {
            rules::Conflict::FirstValid => ConflictRule::FirstValid,
            rules::Conflict::Paper => ConflictRule::Paper,
        };
        let revote = match rules.revote.value {
            rules::Revote::No => RevoteRule::No,
            rules::Revote::Once => RevoteRule::Once,
            rules::Revote::UntilClose => RevoteRule::UntilClose,
        };
        Self { conflict, revote, electronic: rules.takes_electronic_votes(), schedule }
    }
}

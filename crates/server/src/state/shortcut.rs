//! The shortcut of `yepiao demo --empty`, which skips the steps that take days or need other
//! people. The demo implements it as a client of the API, so it cannot bypass any rule.

use std::fmt::Debug;

use crate::prelude::*;

/// How far to take a poll. The variants are in chronological order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SkipTarget {
    /// Owners can nominate themselves.
    Nominating,
    /// The candidates can be published.
    Reviewed,
    /// Owners can vote.
    Open,
    /// The result is published.
    Published,
}

/// A request to skip ahead in a poll.
#[request]
#[derive(Debug)]
pub struct SkipRequest {
    pub to: SkipTarget,
    /// The poll's id. The default is the newest poll.
    pub poll: Option<String>,
    /// Whether to simulate nominations and votes from the other owners on the roll.
    #[serde(default)]
    pub neighbours: bool,
}

/// What the shortcut did.
#[derive(Debug, Serialize)]
pub struct SkipReport {
    /// One sentence for each step, in the demo's language.
    pub did: Vec<String>,
    /// The poll's new state.
    pub state: String,
    /// The poll's new version, for `If-Match`.
    pub version: u64,
}

/// Why the shortcut stopped, and what it had done by then, in the demo's language.
#[derive(Debug)]
pub struct SkipError(pub String);

/// Simulates the other participants in an election.
pub trait Shortcut: Debug + Send + Sync {
    /// Whether the demo's community and all its staff have been created.
    fn is_ready(&self) -> bool;

    /// Performs the remaining steps up to the target, and blocks until they are done.
    fn skip(&self, request: &SkipRequest) -> Result<SkipReport, SkipError>;
}

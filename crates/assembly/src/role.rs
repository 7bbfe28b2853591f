//! The roles of people who prepare and run a poll.

use serde::{Deserialize, Serialize};

/// A person's role in a community or poll. One person may hold several.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Administers the server and makes no decisions.
    Operator,
    /// Leads the preparatory group (筹备组组长).
    Chair,
    /// A member of the preparatory group (筹备组成员).
    Member,
    /// A subdistrict or neighbourhood official who observes and attests.
    Supervisor,
    /// Oversees and counts ballots (监票人、计票人).
    Teller,
    /// Visits owners in assigned buildings (网格长、楼栋长、单元长).
    Canvasser,
    /// Audits the poll (审计人).
    Auditor,
}

impl Role {
    /// All roles.
    pub const ALL: [Self; 7] = [
        Self::Operator,
        Self::Chair,
        Self::Member,
        Self::Supervisor,
        Self::Teller,
        Self::Canvasser,
        Self::Auditor,
    ];
}

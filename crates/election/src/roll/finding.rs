//! Faults in the rows of a roll, and findings that a person should look at.

use serde::Serialize;

/// Why no roll can be built from the rows. Rows are counted from 0.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RollFault {
    /// An area of 0.
    #[error("row {row}: the area is not positive")]
    AreaNotPositive {
        /// The row.
        row: usize,
    },
    /// A unit without a room, or a holder without a name.
    #[error("row {row}: {what} is empty")]
    Empty {
        /// The row.
        row: usize,
        /// `room`, `name` or `identity number`.
        what: &'static str,
    },
    /// Two rows of one unit contradict each other about the unit.
    #[error("row {row}: {what} differs from row {first} of the same unit")]
    UnitDiffers {
        /// The later row.
        row: usize,
        /// The unit's first row.
        first: usize,
        /// `use`, `area`, `area basis`, `developer` or `representative`.
        what: &'static str,
    },
    /// The same right holder is listed twice in one unit.
    #[error("row {row}: repeats the right holder in row {first} of the same unit")]
    HolderTwice {
        /// The later row.
        row: usize,
        /// The earlier row.
        first: usize,
    },
    /// The same ID number appears with different names, or for both a person and an organisation.
    #[error("row {row}: same identity number as row {first}, but a different name or owner type")]
    IdentityDiffers {
        /// The later row.
        row: usize,
        /// The earlier row.
        first: usize,
    },
    /// All areas together exceed 2⁵³ − 1 hundredths of a square metre.
    #[error("the total area exceeds 2^53 − 1")]
    TotalTooLarge,
}

/// An issue for the preparatory group (筹备组) to review. Voters are identified by number, starting at
/// 1.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "finding", rename_all = "snake_case")]
pub enum Finding {
    /// Two voters share some right holders, but not all. They stay two voters until a recorded
    /// decision says otherwise. Where more than ten voters share a right holder, each is paired
    /// with the next only.
    PartialOverlap {
        /// The two voters, the smaller number first.
        voters: [u32; 2],
        /// The names of the shared right holders.
        shared: Vec<String>,
    },
    /// A right holder has no ID number, so they were not merged with any namesake.
    Unidentified {
        /// The voter.
        voter: u32,
        /// The name.
        name: String,
        /// Up to ten other voters who have a holder with exactly this name.
        same_name: Vec<u32>,
    },
    /// A co-owned unit without a named representative.
    RepresentativeMissing {
        /// The voter.
        voter: u32,
    },
    /// A voter's units name different representatives, but only one is allowed.
    RepresentativesDiffer {
        /// The voter.
        voter: u32,
        /// The names, sorted.
        names: Vec<String>,
    },
    /// Unsold units are listed under more than one ID number, so the developer is ambiguous.
    SeveralDevelopers {
        /// The names, sorted.
        names: Vec<String>,
    },
    /// These right holders cannot vote, because none of their units count under the rule set.
    OnlyUncountedUnits {
        /// The units' addresses.
        units: Vec<String>,
        /// Names of the holders.
        names: Vec<String>,
    },
}

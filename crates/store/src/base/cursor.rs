//! Cursors for keyset pagination. A cursor holds the sort key of the last row of the previous page.

use crate::Timestamp;

/// A position in a list that is ordered by time and then by id.
#[derive(Debug, Clone, Copy)]
pub struct TimeCursor<'a> {
    pub at: Timestamp,
    pub id: &'a str,
}

impl TimeCursor<'_> {
    /// The start of a list that has the oldest row first.
    pub const START: Self = Self { at: Timestamp::MIN, id: "" };
}

/// A position in a list of staff that is ordered by account id and then by role.
#[derive(Debug, Clone, Copy)]
pub struct StaffCursor<'a> {
    pub account: &'a str,
    pub role: &'a str,
}

impl StaffCursor<'_> {
    /// The start of the list.
    pub const START: Self = Self { account: "", role: "" };
}

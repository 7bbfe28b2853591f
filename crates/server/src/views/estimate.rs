//! The estimate of a turnout that includes the closed ballot boxes.

use yepiao_flows::voting::balloting::casting::estimate::Estimate;
use yepiao_macros::{convert, response};

use crate::views::PeopleAndArea;

/// Turnout including the homes that were seen at a ballot box. It is present only while boxes may
/// hold unrecorded votes, and never affects the count.
#[convert(from = Estimate)]
#[response]
pub struct TurnoutEstimate {
    /// The recorded voters and the ticked ones, each counted once.
    took_part: PeopleAndArea,
    /// The number of voters in `took_part` who only have a tick.
    ticked: u64,
    /// The number of other voters whose paper ballot has not come back. Some may be in a box too.
    papers_out: u64,
}

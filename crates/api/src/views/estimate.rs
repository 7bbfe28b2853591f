//! The estimate of a turnout that includes the closed ballot boxes.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_flows::voting::casting::estimate::{Coverage, Estimate};

use crate::views::PeopleAndArea;
use crate::{Rfc3339, to_rfc3339};

/// Turnout including the envelopes in ballot boxes, judging by the ticks that staff entered. It is
/// present only while boxes may hold unrecorded votes, and never affects the count.
#[derive(Serialize, ToSchema)]
pub struct TurnoutEstimate {
    /// `complete` if every stairwell's ticks were entered, `partial` if `took_part` is a lower
    /// bound, and `unknown` if so much is missing that it should not be shown as the turnout.
    coverage: Coverage,
    /// The recorded voters and the ticked ones, each counted once.
    took_part: PeopleAndArea,
    /// The number of voters in `took_part` who only have a tick.
    ticked: usize,
    /// The number of stairwells whose ticks have yet to be entered.
    stairs_awaited: usize,
    /// When the least recently updated stairwell was entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    as_of: Option<Rfc3339>,
}

impl From<&Estimate> for TurnoutEstimate {
    fn from(estimate: &Estimate) -> Self {
        Self {
            coverage: estimate.coverage,
            took_part: estimate.took_part.into(),
            ticked: estimate.in_boxes.len(),
            stairs_awaited: estimate.awaited.len(),
            as_of: estimate.as_of.map(to_rfc3339),
        }
    }
}

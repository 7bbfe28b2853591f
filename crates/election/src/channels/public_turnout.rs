//! `turnout.json` in a record of version 4. It has no area for a channel, which would show who used
//! it.

use serde::{Deserialize, Serialize};

use super::turnout::Participation;
use crate::credential::CredentialList;
use crate::head_counts::HeadCount;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::log::replay::History;
use crate::roll::MaskedRoll;
use crate::weight::Weight;

/// A [`Participation`] whose channels are head counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicParticipation {
    pub entitled: Weight,
    pub took_part: Weight,
    pub electronic: HeadCount,
    pub paper: HeadCount,
    pub assisted: HeadCount,
}

impl From<Participation> for PublicParticipation {
    fn from(exact: Participation) -> Self {
        Self {
            entitled: exact.entitled,
            took_part: exact.took_part,
            electronic: exact.electronic.into(),
            paper: exact.paper.into(),
            assisted: exact.assisted.into(),
        }
    }
}

/// The turnout, with the areas from which the range of any head count follows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicTurnout {
    #[serde(flatten)]
    pub participation: PublicParticipation,
    /// The participants' areas, in ascending order.
    pub areas: Vec<u64>,
}

impl PublicTurnout {
    /// `participation` must come from the same log and list.
    pub fn of(participation: Participation, history: &History, areas: &CredentialList) -> Self {
        let weights = history.counted_votes().filter_map(|(_, voter)| areas.weigh(voter));
        let mut areas: Vec<u64> = weights.map(|weight| weight.area).collect();
        areas.sort_unstable();
        Self { participation: participation.into(), areas }
    }

    pub fn parse(bytes: &[u8]) -> Result<Self, JsonFault> {
        from_jcs(bytes)
    }

    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// Whether this has the head counts of `counted`, and areas that different voters on the roll
    /// own. Only the list of areas can show that they are the right voters.
    pub(crate) fn is_possible(&self, counted: Participation, roll: &MaskedRoll) -> bool {
        let add_up =
            |areas: &[u64]| Weight::sum(areas.iter().map(|area| Weight { people: 1, area: *area }));
        let mut listed: Vec<u64> = roll.voters.iter().map(|voter| voter.area).collect();
        listed.sort_unstable();
        let (Some(entitled), Some(took_part)) = (add_up(&listed), add_up(&self.areas)) else {
            return false;
        };

        let mut unused = listed.iter();
        self.participation == PublicParticipation { entitled, took_part, ..counted.into() }
            && took_part.people == counted.took_part.people
            && self.areas.iter().all(|area| unused.any(|listed| listed == area))
    }
}

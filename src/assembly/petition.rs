//! Petitions 联名: what owners can ask for, and what the law of a place makes of it.

use serde::{Deserialize, Serialize};

use crate::assembly::duties::{Duty, Law, Threshold};
use crate::election::rules::Ruled;

/// What a petition asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum PetitionKind {
    /// An extraordinary assembly 临时会议.
    Meeting,
    /// A vote on the recall 罢免 of members of the committee.
    Recall,
    /// The first assembly 首次业主大会.
    FirstMeeting,
}

impl PetitionKind {
    pub(crate) const fn title(self) -> &'static str {
        match self {
            Self::Meeting => "提议召开业主大会临时会议",
            Self::Recall => "提议罢免业委会委员",
            Self::FirstMeeting => "申请召开首次业主大会",
        }
    }

    pub(crate) const fn threshold(self, law: &Law) -> &Ruled<Threshold> {
        match self {
            Self::Meeting => &law.meeting_petition,
            Self::Recall => &law.recall_petition,
            Self::FirstMeeting => &law.first_meeting_petition,
        }
    }

    /// What has to be done once the petition is handed in.
    pub(crate) const fn duty(self) -> Duty {
        match self {
            Self::Meeting | Self::Recall => Duty::AnswerPetition,
            Self::FirstMeeting => Duty::FormGroup,
        }
    }
}

/// Rounds `signed` down to a whole per cent of `entitled`, which keeps it on its side of every threshold. The committee has the
/// roll, and could find the few flats that add up to an exact area.
pub(crate) fn round_area(signed: u64, entitled: u64) -> u64 {
    let percent = signed.saturating_mul(100).checked_div(entitled).unwrap_or(0);
    percent.saturating_mul(entitled).div_ceil(100)
}

#[cfg(test)]
mod tests {
    use super::round_area;

    #[test]
    fn a_rounded_area_stays_on_its_side_of_the_threshold() {
        // A fifth of 157,621 takes 31,525.
        let rounded = [31_524, 31_525, 33_100, 157_621].map(|signed| round_area(signed, 157_621));
        assert_eq!(rounded, [29_948, 31_525, 31_525, 157_621]);
        assert_eq!(round_area(0, 0), 0);
    }
}

//! Petitions 联名: what owners can request, and the local thresholds and deadlines.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use yepiao_election::rules::{Basis, Ruled};
use yepiao_enums::text_enum;

use crate::duties::{Duty, Law, Offset, Threshold};

text_enum! {
    /// What a petition asks for.
    pub enum PetitionKind {
        /// An extraordinary assembly 临时会议.
        Meeting,
        /// A vote on the recall 罢免 of members of the committee.
        Recall,
        /// The first assembly 首次业主大会.
        FirstMeeting,
    }
}

impl PetitionKind {
    pub const fn title(self) -> &'static str {
        match self {
            Self::Meeting => "提议召开业主大会临时会议",
            Self::Recall => "提议罢免业委会委员",
            Self::FirstMeeting => "申请召开首次业主大会",
        }
    }

    pub const fn threshold(self, law: &Law) -> &Ruled<Threshold> {
        match self {
            Self::Meeting => &law.meeting_petition,
            Self::Recall => &law.recall_petition,
            Self::FirstMeeting => &law.first_meeting_petition,
        }
    }

    /// The duty triggered by submitting the petition.
    pub const fn duty(self) -> Duty {
        match self {
            Self::Meeting | Self::Recall => Duty::AnswerPetition,
            Self::FirstMeeting => Duty::FormGroup,
        }
    }
}

/// The rules for one petition. They are stored when it starts, so that changing the community's
/// jurisdiction or correcting the legal tables does not affect it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PetitionRules {
    pub threshold: Ruled<Threshold>,
    /// The time allowed for [`PetitionKind::duty`] after submission.
    answer_within: Option<Ruled<Offset>>,
}

impl PetitionRules {
    pub fn new(kind: PetitionKind, law: &Law) -> Self {
        let for_recall = law.recall_answer.clone().filter(|_| kind == PetitionKind::Recall);
        let usual = law.duty(kind.duty()).map(|row| row.with_value(row.value.offset));
        Self { threshold: kind.threshold(law).clone(), answer_within: for_recall.or(usual) }
    }

    /// Whether a petition must reach its threshold to be submitted. A threshold is enforced only if
    /// it was checked against the statute itself.
    pub const fn is_threshold_binding(&self) -> bool {
        matches!(self.threshold.basis, Basis::L)
    }

    /// The last day for answering a petition that was handed in on this day.
    pub fn due(&self, handed_in: Date) -> Option<Ruled<Date>> {
        let within = self.answer_within.as_ref()?;
        Some(within.with_value(within.value.add_to(handed_in)?))
    }
}

/// Rounds `signed` down to a whole percentage of `entitled`, which never crosses a threshold. An
/// exact area would let the committee work out which flats signed.
pub fn round_area(signed: u64, entitled: u64) -> u64 {
    let percent = signed.saturating_mul(100).checked_div(entitled).unwrap_or(0);
    percent.saturating_mul(entitled).div_ceil(100)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::duties::Measure;

    #[test]
    fn a_petition_from_before_the_upgrade_keeps_its_threshold() {
        let statements = include_str!("../../../migrations/0062-petition-rules.sql")
            .split("SET rules = '")
            .skip(1);
        let stored: Vec<(PetitionRules, &str)> = statements
            .map(|statement| statement.split_once('\'').unwrap())
            .map(|(json, condition)| (serde_json::from_str(json).unwrap(), condition))
            .collect();
        let find = |kind: &str, place: &str| {
            let is_meant = |condition: &str| {
                [kind, place].iter().all(|name| condition.contains(&format!("'{name}'")))
            };
            &stored.iter().find(|(_, condition)| is_meant(condition)).unwrap().0
        };

        assert_eq!(
            find("recall", "shaanxi-xian").threshold.value,
            Threshold::Share { percent: 20, of: Measure::Both }
        );
        assert!(!find("first_meeting", "shanghai").is_threshold_binding());
    }

    #[test]
    fn rounding_an_area_never_crosses_the_threshold() {
        // One fifth of 157,621 rounds up to 31,525.
        let rounded = [31_524, 31_525, 33_100, 157_621].map(|signed| round_area(signed, 157_621));
        assert_eq!(rounded, [29_948, 31_525, 31_525, 157_621]);
        assert_eq!(round_area(0, 0), 0);
    }
}

//! The body that convenes a meeting (召集人), and how notices and forms name it.

use serde::{Deserialize, Serialize};

/// Who convenes a meeting of the owners.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Convener {
    /// The preparatory group (筹备组), which organises the first meeting.
    #[default]
    PreparatoryGroup,
    /// The owners' committee (业主委员会).
    OwnersCommittee,
    /// The re-election group (换届小组), which organises the election for a new term.
    RenewalGroup,
    /// The property management board, which acts when there is no committee (吉林省物业管理条例 55).
    ManagementBoard,
    /// The residents' committee, which convenes if the owners' committee does not (吉林省物业管理条例 40,
    /// 53, 85).
    ResidentsCommittee,
    /// The subdistrict office (街道办事处).
    StreetOffice,
}

impl Convener {
    /// The body's name, for use in a sentence.
    pub const fn name(self) -> &'static str {
        match self {
            Self::PreparatoryGroup => "筹备组",
            Self::OwnersCommittee => "业主委员会",
            Self::RenewalGroup => "换届小组",
            Self::ManagementBoard => "物业管理委员会",
            Self::ResidentsCommittee => "居民委员会",
            Self::StreetOffice => "街道办事处",
        }
    }

    /// The signature line for notices. Public bodies get a generic one, because their names are
    /// unknown.
    pub fn signature(self, community: &str) -> String {
        let link = match self {
            Self::PreparatoryGroup => "业主大会",
            Self::RenewalGroup => "业主委员会",
            Self::OwnersCommittee | Self::ManagementBoard => "",
            Self::ResidentsCommittee => "所在社区",
            Self::StreetOffice => "所在地",
        };
        format!("{community}{link}{}", self.name())
    }

    /// Formats the chair's name and title for a public decision. Only the preparatory and
    /// re-election groups use 组长.
    #[cfg(feature = "service")]
    pub fn name_chair(self, person: &str) -> String {
        match self {
            Self::PreparatoryGroup | Self::RenewalGroup => format!("{}组长 {person}", self.name()),
            Self::OwnersCommittee | Self::ManagementBoard => {
                format!("{}负责人 {person}", self.name())
            }
            // The chair does not speak for an authority.
            Self::ResidentsCommittee | Self::StreetOffice => format!("小区工作人员 {person}"),
        }
    }
}

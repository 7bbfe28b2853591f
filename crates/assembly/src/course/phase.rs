//! The states of a poll.

use serde::{Deserialize, Serialize};
use yepiao_election::log::leaf::State;

/// The states of a poll, in chronological order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Phase {
    /// The poll is being drafted (草案).
    Draft,
    /// The roll is on display (名册公示).
    RollPublished,
    /// Nominations are open (报名). Only elections have this state.
    Nominating,
    /// The candidates are on display (候选人公示). Only elections have this state.
    CandidatesPublished,
    /// 会议公告: the agenda, roll and rules are fixed.
    Announced,
    /// Voting is open (投票中).
    Open,
    /// Voting has closed (截止).
    Closed,
    /// The ballots have been counted (计票).
    Counted,
    /// The result is on display (结果公示).
    Published,
    /// The result has taken effect (生效).
    Final,
    /// The result has been filed (备案).
    Filed,
    /// The poll was cancelled (取消).
    Cancelled,
}

impl Phase {
    /// All states.
    pub const ALL: [Self; 12] = [
        Self::Draft,
        Self::RollPublished,
        Self::Nominating,
        Self::CandidatesPublished,
        Self::Announced,
        Self::Open,
        Self::Closed,
        Self::Counted,
        Self::Published,
        Self::Final,
        Self::Filed,
        Self::Cancelled,
    ];

    /// The `state` in the poll's public log, for states after its `open` (protocol.md Part I
    /// section 5).
    pub const fn logged(self) -> Option<State> {
        match self {
            Self::Closed => Some(State::Closed),
            Self::Counted => Some(State::Counted),
            Self::Published => Some(State::Published),
            Self::Final => Some(State::Final),
            Self::Filed => Some(State::Filed),
            Self::Cancelled => Some(State::Cancelled),
            Self::Draft
            | Self::RollPublished
            | Self::Nominating
            | Self::CandidatesPublished
            | Self::Announced
            | Self::Open => None,
        }
    }

    /// The stable identifier used in JSON.
    pub fn word(self) -> &'static str {
        self.into()
    }

    /// The display name, in Chinese and English.
    pub const fn names(self) -> [&'static str; 2] {
        match self {
            Self::Draft => ["草案", "draft"],
            Self::RollPublished => ["名册公示", "roll published"],
            Self::Nominating => ["报名", "nominating"],
            Self::CandidatesPublished => ["候选人公示", "candidates published"],
            Self::Announced => ["会议公告", "announced"],
            Self::Open => ["投票中", "open"],
            Self::Closed => ["截止", "closed"],
            Self::Counted => ["计票", "counted"],
            Self::Published => ["结果公示", "result published"],
            Self::Final => ["生效", "final"],
            Self::Filed => ["备案", "filed"],
            Self::Cancelled => ["取消", "cancelled"],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn phase_identifiers_match_their_json_form() {
        for phase in Phase::ALL {
            assert_eq!(serde_json::to_string(&phase).unwrap(), format!("\"{}\"", phase.word()));
        }
    }
}

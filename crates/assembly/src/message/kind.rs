//! The kinds of SMS messages that the queue stores. `set` chooses their texts.

use serde::Serialize;

use super::quiet::Purpose;

/// A kind of message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Kind {
    /// 验证码: a one-time code, with `purpose` and `code`.
    Code,
    /// A delivery test. No variables.
    Trial,
    /// Confirms that the voter's ballot was logged. No variables.
    BallotReceived,
    /// Sends a slip's `serial` to an owner who lives elsewhere.
    SlipSent,
    /// Reports that the slip with this `serial` was voided without a replacement.
    SlipVoided,
    /// Reports that the voter's ballot was voided. No variables.
    BallotVoided,
    /// Confirms that the voter's paper ballot was accepted. No variables.
    PaperReceived,
}

impl Kind {
    /// The name in the database and in the list of messages.
    pub fn word(self) -> &'static str {
        self.into()
    }

    /// Whether somebody is waiting for it now, or it may wait until the morning.
    pub const fn purpose(self) -> Purpose {
        match self {
            Self::Code => Purpose::Asked,
            Self::Trial
            | Self::SlipSent
            | Self::SlipVoided
            | Self::BallotReceived
            | Self::BallotVoided
            | Self::PaperReceived => Purpose::Notice,
        }
    }
}

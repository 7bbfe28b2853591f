//! Secret and signed (记名) paper ballots.

use serde::{Deserialize, Serialize};
use yepiao_election::disclosure::Returned;

/// Whether tellers can see who marked a paper ballot.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BallotKind {
    /// The flat and the signature are on the envelope.
    #[default]
    Secret,
    /// The flat and the owner's signature are on the same sheet as the marks (记名).
    Signed,
}

impl BallotKind {
    /// The words for what an owner puts in the ballot box.
    pub const fn returned(self) -> Returned {
        match self {
            Self::Secret => Returned::ENVELOPE,
            Self::Signed => Returned::SIGNED_BALLOT,
        }
    }
}

/// Tells owners how secret a secret ballot is.
pub const WHO_SEES_EXACT_AREAS: &str =
    "不公布单张选票。负责计票和监督的人能看到精确的面积合计，可能推算出个别住户的选择。";

/// Tells owners who will see the choices on a signed ballot.
pub const fn describe_who_sees_choices(posts_choices: bool) -> &'static str {
    if posts_choices {
        "本次是记名投票：计票人会看到您的选择；按当地规定，每户的选择还要张贴公布。"
    } else {
        "本次是记名投票：计票人会看到您的选择。别人从公布的合计也可能看出来。"
    }
}

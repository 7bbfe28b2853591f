//! Decides which staff may learn who has taken part.

use crate::voting::casting::independence;
use crate::voting::polls::Poll;
use crate::{CommunityAccess, Context, Refusal, Result};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Insight {
    AllHomes,
    OwnBuildings,
    /// The caller is a candidate, faces recall or works for the property company.
    Nothing,
}

impl Insight {
    /// `access` must have [`Permission::SeeTurnout`](crate::Permission::SeeTurnout) in the poll.
    pub fn of(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<Self> {
        let person = poll.identify(ctx, &access.caller().account)?;
        Ok(if !independence::is_impartial(ctx, poll, &person)? {
            Self::Nothing
        } else if access.allowed_buildings().is_some() {
            Self::OwnBuildings
        } else {
            Self::AllHomes
        })
    }

    /// Whether the caller sees for each home whether it has taken part. In a paper-only poll, staff
    /// receive every envelope anyway.
    pub fn sees_participation(self, poll: &Poll) -> bool {
        self != Self::Nothing && (poll.shows_participation() || poll.is_paper_only())
    }

    /// Refuses figures for a stairwell or a day, whose areas would give the homes away.
    pub(crate) fn check_sees_details(self) -> Result<(), Refusal> {
        if self == Self::Nothing { Err(Refusal::ParticipationHidden) } else { Ok(()) }
    }
}

//! Decides which staff may learn who has taken part.

use crate::voting::balloting::casting::independence;
use crate::voting::convening::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Insight {
    AllHomes,
    OwnBuildings,
    /// The caller is a candidate, faces recall or works for the property company.
    Nothing,
    /// A teller or canvasser may deliver slips before anybody is appointed, but the meeting notice
    /// does not name her.
    Unappointed,
}

impl Insight {
    /// `access` must have [`Permission::SeeTurnout`](crate::Permission::SeeTurnout) in the poll.
    pub fn of(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<Self> {
        let person = poll.identify(ctx, &access.caller().account)?;
        let oversees = |role: &Role| matches!(role, Role::Chair | Role::Member | Role::Supervisor);
        let id = &poll.row.id;

        Ok(if !independence::is_impartial(ctx, poll, &person)? {
            Self::Nothing
        } else if access.roles().iter().any(oversees)
            || access.is_appointed(ctx, id, &[Role::Teller])?
        {
            Self::AllHomes
        } else if access.allowed_buildings().is_some()
            && access.is_appointed(ctx, id, &[Role::Canvasser])?
        {
            Self::OwnBuildings
        } else {
            Self::Unappointed
        })
    }

    pub const fn sees_ticks(self) -> bool {
        matches!(self, Self::AllHomes | Self::OwnBuildings)
    }

    /// Whether the caller sees for each home whether it has taken part. In a paper-only poll, staff
    /// receive every envelope anyway.
    pub fn sees_participation(self, poll: &Poll) -> bool {
        self.sees_ticks() && (poll.shows_participation() || poll.is_paper_only())
    }

    /// Refuses figures for a stairwell or a day, whose areas would give the homes away.
    pub(crate) const fn check_sees_details(self) -> Result<(), Refusal> {
        match self {
            Self::AllHomes | Self::OwnBuildings => Ok(()),
            Self::Nothing => Err(Refusal::ParticipationHidden),
            Self::Unappointed => Err(Refusal::NotServing),
        }
    }
}

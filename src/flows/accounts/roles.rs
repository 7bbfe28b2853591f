//! Roles, their rights, and which roles exclude each other. This module has only the rules and no database access.

use serde::{Deserialize, Serialize};

use crate::assembly::role::Role as Office;
pub(crate) use crate::store::accounts::membership::Role;

/// A right that roles can have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Right {
    /// See the community.
    See,
    /// Change the community's data. An office's staff have this right too.
    Change,
    SeeStaff,
    /// Assign buildings, reset passwords and remove roles, within the limits of [`Role::may_grant`].
    Staff,
    /// Make, list and withdraw invitations. An office's staff have this right too, for chairs.
    Invite,
    /// See a staff member's contact data. Each access is logged.
    SeeContacts,
    /// See nominations. Each access to personal data is logged.
    SeeNominations,
    /// Record and review nominations.
    ReviewNominations,
    /// See owners' claims. Each access to personal data is logged.
    SeeClaims,
    /// Confirm and reject owners' claims.
    DecideClaims,
    ReadAudit,
    /// See how many voters voted and how many have a slip, per building and stair. Canvassers see only their own buildings.
    SeeTurnout,
    /// Record the delivery of slips. Canvassers may do this only in their own buildings.
    DeliverSlips,
    /// Confirm a voter's identity.
    Attest,
    /// Print, issue, receive and count paper ballots, in polls for which the person was appointed.
    HandlePapers,
    /// Hand over paper ballots, in polls for which the person was appointed.
    HandOverPapers,
    /// See how many paper ballots are at each stage, and the progress of their count.
    SeePapers,
    /// Read the lines of named lists with their names. Each reading is logged.
    SeeLines,
    /// Enter lines in named lists for owners. Canvassers may do this only in their own buildings.
    EnterLines,
    /// See the totals of petitions that were handed in.
    SeePetitions,
    /// See all petitions, and read who signed them.
    SeePetitioners,
    /// See mandates (proxies, guardians, assisted voting), with masked names. Canvassers see only their own buildings.
    SeeMandates,
    /// See and download the documents filed with the office. Each download is logged.
    SeeFiling,
    /// See whether messages were delivered, but not their phone numbers or texts.
    SeeMessages,
    /// Send a test message to one's own phone.
    TryMessages,
    /// Record where a notice is posted, and see the photos.
    PostNotices,
    /// See the committee's terms, with the members' flats.
    SeeTerm,
    /// Enter a committee, record its changes, and pass its roles on.
    KeepTerm,
    /// Create polls and edit their questions.
    Prepare,
    /// Change a poll's state, and choose its rules and staff.
    Conduct,
    /// See objections. Each access to the objector's data is logged.
    SeeObjections,
    AnswerObjections,
    /// See when and how the ballots of a flat came, after an objection about it. Each access is logged.
    SeeCastDetails,
    /// Read, assign and answer issues and objections to named lists. Each access to the raiser's data is logged.
    HandleIssues,
    /// Import rolls: upload files, make decisions on their rows and complete imports.
    ImportRoll,
    /// See imports, with personal data masked.
    SeeImports,
    /// See the versions of the roll in their public form.
    SeeRoll,
    /// See units with masked names. Canvassers see only their own buildings.
    SeeUnits,
    /// See a unit's owners and their contact data. Each access is logged. Canvassers see only names, and only in their buildings.
    LookAtOwners,
    /// Download a record that is no longer public. Each download is logged.
    ReadRecord,
    /// See what is going to be erased, and why erasure is on hold.
    SeeErasures,
    /// Put erasure on hold because of a dispute, and end the hold.
    HoldErasure,
    /// Take a public text down. Some texts need a caller who is not on the committee.
    TakeDown,
    /// Read the copies of what was taken down. Each access is logged.
    ReadTakenDown,
}

impl Right {
    /// Whether this right can still be used after a poll's personal data are erased.
    pub(crate) const fn applies_after_erasure(self) -> bool {
        matches!(self, Self::See | Self::SeeObjections)
    }
}

impl Role {
    /// The [`Office`] that this role has in a poll.
    pub(crate) const fn office(self) -> Office {
        match self {
            Self::Chair => Office::Chair,
            Self::Member => Office::Member,
            Self::Supervisor => Office::Supervisor,
            Self::Teller => Office::Teller,
            Self::Canvasser => Office::Canvasser,
            Self::Auditor => Office::Auditor,
        }
    }

    pub(crate) const fn has_right(self, right: Right) -> bool {
        match right {
            Right::See | Right::ReadRecord => true,
            Right::SeeErasures => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::HoldErasure => matches!(self, Self::Chair | Self::Supervisor),
            Right::SeeStaff => !matches!(self, Self::Canvasser),
            Right::Change | Right::Staff | Right::Invite | Right::Conduct | Right::TryMessages => matches!(self, Self::Chair),
            Right::Prepare | Right::AnswerObjections | Right::DecideClaims | Right::ReviewNominations => {
                matches!(self, Self::Chair | Self::Member)
            }
            Right::SeeContacts | Right::SeeObjections | Right::SeeClaims | Right::SeeNominations | Right::SeeMessages => {
                matches!(self, Self::Chair | Self::Member | Self::Supervisor)
            }
            // Supervisors answer for the residents' committee and the party branch.
            Right::HandleIssues => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::PostNotices => !matches!(self, Self::Teller | Self::Auditor),
            Right::SeeTerm => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::KeepTerm => matches!(self, Self::Chair | Self::Supervisor),
            Right::ImportRoll => matches!(self, Self::Chair | Self::Member),
            Right::SeeImports => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::SeeRoll => !matches!(self, Self::Canvasser),
            Right::SeeUnits => !matches!(self, Self::Auditor),
            Right::LookAtOwners => matches!(self, Self::Chair | Self::Member | Self::Supervisor | Self::Canvasser),
            Right::DeliverSlips => !matches!(self, Self::Supervisor | Self::Auditor),
            Right::SeeTurnout => !matches!(self, Self::Auditor),
            Right::Attest | Right::HandOverPapers => handles_votes(self),
            Right::HandlePapers => matches!(self, Self::Teller),
            Right::SeeLines | Right::SeePetitions => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::SeePetitioners | Right::SeeCastDetails | Right::ReadTakenDown => matches!(self, Self::Supervisor),
            Right::TakeDown => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::EnterLines => matches!(self, Self::Chair | Self::Member | Self::Canvasser),
            Right::SeeMandates => !matches!(self, Self::Auditor),
            Right::SeeFiling => matches!(self, Self::Chair | Self::Member | Self::Supervisor),
            Right::SeePapers => !matches!(self, Self::Canvasser),
            Right::ReadAudit => matches!(self, Self::Chair | Self::Supervisor | Self::Auditor),
        }
    }

    /// Whether a person with this role may grant and remove the role `other`. No role may appoint a chair or a
    /// supervisor, so that nobody appoints their own superior.
    pub(crate) const fn may_grant(self, other: Self) -> bool {
        matches!(self, Self::Chair) && !matches!(other, Self::Chair | Self::Supervisor)
    }
}

/// Whether an operator has this right in every community. Operators may set up a community and appoint the people responsible,
/// but may not see personal data. They only run the server; the owners run the election.
pub(crate) const fn operator_has_right(right: Right) -> bool {
    matches!(
        right,
        Right::See
            | Right::Change
            | Right::SeeStaff
            | Right::Staff
            | Right::Invite
            | Right::SeeMessages
            | Right::TryMessages
            | Right::TakeDown
    )
}

/// Whether this role handles slips, ballots or counts. People with an interest in the outcome must not have it.
pub(crate) const fn handles_votes(role: Role) -> bool {
    matches!(role, Role::Teller | Role::Canvasser)
}

/// Why somebody must not be teller or canvasser of a poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exclusion {
    /// The person is a candidate in this poll.
    Candidate,
    /// The person works for the property management company.
    PropertyStaff,
}

/// Whether somebody may be teller or canvasser of a poll.
pub(crate) const fn check_eligible(is_candidate: bool, property_staff: bool) -> Result<(), Exclusion> {
    match (is_candidate, property_staff) {
        (true, _) => Err(Exclusion::Candidate),
        (_, true) => Err(Exclusion::PropertyStaff),
        (false, false) => Ok(()),
    }
}

/// The roles that somebody must give up before becoming a candidate: those that prepare or count the election.
pub(crate) fn roles_barring_candidacy(roles: &[Role]) -> Vec<Role> {
    roles.iter().copied().filter(|role| matches!(role, Role::Chair | Role::Member) || handles_votes(*role)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::TextEnum as _;

    #[test]
    fn words_are_read_back() {
        for &role in Role::ALL {
            assert_eq!(Role::parse(role.as_str()), Some(role));
        }
        assert_eq!(Role::parse("operator"), None);
    }

    #[test]
    fn nobody_makes_the_own_superior() {
        for &role in Role::ALL {
            assert!(!role.may_grant(Role::Chair) && !role.may_grant(Role::Supervisor), "{role:?}");
            assert_eq!(role.may_grant(Role::Teller), role == Role::Chair, "{role:?}");
        }
    }

    #[test]
    fn the_operator_sees_no_personal_data() {
        for right in
            [Right::SeeContacts, Right::ReadAudit, Right::SeeImports, Right::SeeRoll, Right::SeeUnits, Right::LookAtOwners]
        {
            assert!(!operator_has_right(right), "{right:?}");
        }
    }

    #[test]
    fn candidates_and_property_staff_handle_no_votes() {
        assert_eq!(check_eligible(false, false), Ok(()));
        assert_eq!(check_eligible(true, false), Err(Exclusion::Candidate));
        assert_eq!(check_eligible(true, true), Err(Exclusion::Candidate));
        assert_eq!(check_eligible(false, true), Err(Exclusion::PropertyStaff));
    }

    #[test]
    fn who_prepares_or_counts_leaves_before_standing() {
        let roles = [Role::Member, Role::Auditor, Role::Canvasser];
        assert_eq!(roles_barring_candidacy(&roles), [Role::Member, Role::Canvasser]);
        assert!(roles_barring_candidacy(&[Role::Supervisor, Role::Auditor]).is_empty());
    }
}

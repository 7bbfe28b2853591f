//! Roles, their permissions, and which roles exclude each other. This module has only the rules and
//! no database access.

use serde::{Deserialize, Serialize};
pub use yepiao_store::accounts::membership::Role;

/// A permission that roles can have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Permission {
    /// See the community.
    See,
    /// Change the community's data. An office's staff have this permission too.
    Change,
    SeeStaff,
    /// Assign buildings, reset passwords and remove roles, within the limits of [`may_grant`].
    Staff,
    /// Create, list and withdraw invitations. Office staff also have this permission, but only to
    /// invite chairs.
    Invite,
    /// See a staff member's contact data. Each access is logged.
    SeeContacts,
    /// See nominations. Each access to personal data is logged.
    SeeNominations,
    /// Record and review nominations.
    ReviewNominations,
    /// See owners' claims. Each access to personal data is logged.
    SeeClaims,
    /// See ID photos after their review. Each access is logged.
    SeeReviewedPhotos,
    /// Review the registrations that enrol owners' phones.
    ReviewClaims,
    /// Confirm and reject the claims that change the roll.
    DecideClaims,
    ReadAudit,
    /// Read the event feed, which has ids but no personal data.
    ReadEvents,
    /// See how many voters voted and how many have a slip, per building and stairwell. Canvassers
    /// see only their own buildings.
    SeeTurnout,
    /// Print or export the list of homes. Each copy is logged.
    ExportHomes,
    /// Record the delivery of slips. Canvassers may do this only in their own buildings.
    DeliverSlips,
    /// Confirm a voter's identity.
    Attest,
    /// Check owners live. Only a witness ([`is_witness`]) may do so without a registration.
    CheckOwners,
    /// Revoke the approvals of owners.
    RevokeChecks,
    /// Print, issue, receive and count paper ballots, in polls for which the person was appointed.
    HandlePapers,
    /// Confirm and empty ballot boxes, and review envelopes. The chair can stand in for a teller.
    EmptyBoxes,
    /// Hand over paper ballots, in polls for which the person was appointed.
    HandOverPapers,
    /// See how many paper ballots are at each stage, and the progress of their count.
    SeePapers,
    /// See the exact area behind each answer, channel and doubt of a secret ballot. Areas are often
    /// unique, so these totals can reveal a home's choice.
    SeeExactFigures,
    /// See the totals of the paper count, the tally sheet and its scan. Tellers may do this only
    /// until the result is final.
    SeePaperTotals,
    /// Read the responses to named lists, including names. Each access is logged.
    SeeLines,
    /// Enter responses to named lists on behalf of owners. Canvassers may do this only in their own
    /// buildings.
    EnterLines,
    /// See the totals of petitions that were submitted.
    SeePetitions,
    /// See all petitions, and read who signed them.
    SeePetitioners,
    /// See mandates (proxies, guardians, assisted voting), with masked names. Canvassers see only
    /// their own buildings.
    SeeMandates,
    /// See and download the documents filed with the office. Each download is logged.
    SeeFiling,
    /// See whether messages were delivered, but not their phone numbers or content.
    SeeMessages,
    /// Send a test message to one's own phone.
    TryMessages,
    /// Record where a notice is posted, and see the photos.
    PostNotices,
    /// See the committee's terms, with the members' flats.
    SeeTerm,
    /// Record a committee and its changes, and hand over its roles.
    KeepTerm,
    /// Create polls and edit their questions.
    Prepare,
    /// Change a poll's state, and choose its rules and staff.
    Conduct,
    /// See objections. Each access to the objector's data is logged.
    SeeObjections,
    AnswerObjections,
    /// Propose and confirm rulings on a result. Further rules limit who may make which ruling.
    Rule,
    /// See when and how a flat's ballots were submitted, after an objection about that flat. Each
    /// access is logged.
    SeeCastDetails,
    /// Read, assign and answer issues and objections to named lists. Each access to the author's
    /// data is logged.
    HandleIssues,
    /// Import rolls: upload files, make decisions on their rows and complete imports.
    ImportRoll,
    /// See imports, with personal data masked.
    SeeImports,
    /// See the versions of the roll in their public form.
    SeeRoll,
    /// See units with masked names. Canvassers see only their own buildings.
    SeeUnits,
    /// See a unit's owners and their contact data. Each access is logged. Canvassers see only
    /// names, and only in their buildings.
    LookAtOwners,
    /// Download a record that is no longer public. Each download is logged.
    ReadRecord,
    /// See what is going to be erased, and why erasure is on hold.
    SeeErasures,
    /// Put erasure on hold because of a dispute, and end the hold.
    HoldErasure,
    /// Take down public content. Some content can only be taken down by someone who is not on the
    /// committee.
    TakeDown,
    /// Read the copies of what was taken down. Each access is logged.
    ReadTakenDown,
}

impl Permission {
    /// Whether this permission can still be used after a poll's personal data are erased.
    pub(crate) const fn applies_after_erasure(self) -> bool {
        matches!(self, Self::See | Self::SeeObjections)
    }
}

pub const fn has_permission(role: Role, permission: Permission) -> bool {
    match permission {
        Permission::See | Permission::ReadRecord => true,
        Permission::SeeErasures => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
        Permission::HoldErasure | Permission::RevokeChecks => {
            matches!(role, Role::Chair | Role::Supervisor)
        }
        Permission::SeeStaff => !matches!(role, Role::Canvasser),
        Permission::Change
        | Permission::Staff
        | Permission::Invite
        | Permission::Conduct
        | Permission::TryMessages => {
            matches!(role, Role::Chair)
        }
        Permission::Prepare
        | Permission::AnswerObjections
        | Permission::DecideClaims
        | Permission::ReviewNominations => {
            matches!(role, Role::Chair | Role::Member)
        }
        Permission::SeeContacts
        | Permission::SeeObjections
        | Permission::SeeClaims
        | Permission::ReviewClaims
        | Permission::SeeNominations
        | Permission::SeeMessages => {
            matches!(role, Role::Chair | Role::Member | Role::Supervisor)
        }
        // Supervisors reply on behalf of the residents' committee and the party branch.
        Permission::HandleIssues => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
        Permission::PostNotices => !matches!(role, Role::Teller | Role::Auditor),
        Permission::SeeTerm => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
        Permission::KeepTerm => matches!(role, Role::Chair | Role::Supervisor),
        Permission::ImportRoll => matches!(role, Role::Chair | Role::Member),
        Permission::SeeImports => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
        Permission::SeeRoll => !matches!(role, Role::Canvasser),
        Permission::SeeUnits => !matches!(role, Role::Auditor),
        Permission::LookAtOwners => {
            matches!(role, Role::Chair | Role::Member | Role::Supervisor | Role::Canvasser)
        }
        Permission::DeliverSlips => !matches!(role, Role::Supervisor | Role::Auditor),
        Permission::SeeTurnout => !matches!(role, Role::Auditor),
        Permission::Attest | Permission::HandOverPapers => handles_votes(role),
        Permission::CheckOwners => !matches!(role, Role::Auditor),
        Permission::EmptyBoxes => matches!(role, Role::Teller | Role::Chair),
        Permission::HandlePapers => matches!(role, Role::Teller),
        Permission::SeeLines | Permission::SeePetitions => {
            matches!(role, Role::Chair | Role::Member | Role::Supervisor)
        }
        Permission::SeePetitioners
        | Permission::SeeCastDetails
        | Permission::SeeReviewedPhotos
        | Permission::ReadTakenDown => {
            matches!(role, Role::Supervisor)
        }
        Permission::TakeDown => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
        Permission::EnterLines => matches!(role, Role::Chair | Role::Member | Role::Canvasser),
        Permission::SeeMandates => !matches!(role, Role::Auditor),
        Permission::SeeFiling => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
        Permission::Rule => !matches!(role, Role::Canvasser | Role::Auditor),
        Permission::SeePapers => !matches!(role, Role::Canvasser),
        Permission::ExportHomes => !matches!(role, Role::Canvasser | Role::Auditor),
        Permission::SeePaperTotals => !matches!(role, Role::Member | Role::Canvasser),
        Permission::ReadAudit | Permission::SeeExactFigures => {
            matches!(role, Role::Chair | Role::Supervisor | Role::Auditor)
        }
        Permission::ReadEvents => matches!(role, Role::Chair | Role::Member | Role::Supervisor),
    }
}

/// Whether a person with this role may grant and remove the role `other`. No role may appoint a
/// chair or a supervisor, so that nobody appoints their own superior.
pub(crate) const fn may_grant(role: Role, other: Role) -> bool {
    matches!(role, Role::Chair) && !matches!(other, Role::Chair | Role::Supervisor)
}

/// Whether an operator has this permission in every community. Operators may set up a community and
/// appoint the people responsible, but may not see personal data. They only run the server; the
/// owners run the election.
pub const fn operator_has_permission(permission: Permission) -> bool {
    matches!(
        permission,
        Permission::See
            | Permission::Change
            | Permission::SeeStaff
            | Permission::Staff
            | Permission::Invite
            | Permission::SeeMessages
            | Permission::TryMessages
            | Permission::ReadEvents
            | Permission::TakeDown
            | Permission::Rule
    )
}

/// Whether the staff of a subdistrict or district office have this permission in its communities.
pub const fn office_staff_has_permission(permission: Permission) -> bool {
    has_permission(Role::Supervisor, permission)
        || matches!(permission, Permission::Invite | Permission::Change)
}

/// Whether this role handles slips, ballots or counts. People with an interest in the outcome must
/// not have it.
pub(crate) const fn handles_votes(role: Role) -> bool {
    matches!(role, Role::Teller | Role::Canvasser)
}

/// Whether this role's check signs an owner in between polls. Supervisors count, because owners who
/// oppose the chair need a witness whom the chair did not choose.
pub(crate) const fn is_witness(role: Role) -> bool {
    handles_votes(role) || matches!(role, Role::Supervisor)
}

/// Why somebody must not be teller or canvasser of a poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exclusion {
    /// The person is a candidate in this poll.
    Candidate,
    /// The person works for the property management company.
    PropertyStaff,
}

/// Whether somebody may be teller or canvasser of a poll.
pub(crate) const fn check_eligible(
    is_candidate: bool,
    property_staff: bool,
) -> Result<(), Exclusion> {
    match (is_candidate, property_staff) {
        (true, _) => Err(Exclusion::Candidate),
        (_, true) => Err(Exclusion::PropertyStaff),
        (false, false) => Ok(()),
    }
}

/// The roles that somebody must give up before becoming a candidate: those that prepare or count
/// the election.
pub(crate) fn roles_barring_candidacy(roles: &[Role]) -> Vec<Role> {
    roles
        .iter()
        .copied()
        .filter(|role| matches!(role, Role::Chair | Role::Member) || handles_votes(*role))
        .collect()
}

#[cfg(test)]
mod tests {
    use yepiao_store::TextEnum as _;

    use super::*;

    #[test]
    fn roles_round_trip_through_their_string_form() {
        for &role in Role::ALL {
            assert_eq!(Role::parse(role.as_str()), Some(role));
        }
        assert_eq!(Role::parse("operator"), None);
    }

    #[test]
    fn staff_cannot_appoint_their_own_superiors() {
        for &role in Role::ALL {
            assert!(
                !may_grant(role, Role::Chair) && !may_grant(role, Role::Supervisor),
                "{role:?}"
            );
            assert_eq!(may_grant(role, Role::Teller), role == Role::Chair, "{role:?}");
        }
    }

    #[test]
    fn the_operator_sees_no_personal_data() {
        for permission in [
            Permission::SeeContacts,
            Permission::ReadAudit,
            Permission::SeeImports,
            Permission::SeeRoll,
            Permission::SeeUnits,
            Permission::LookAtOwners,
            Permission::SeeExactFigures,
            Permission::SeePaperTotals,
        ] {
            assert!(!operator_has_permission(permission), "{permission:?}");
        }
    }

    #[test]
    fn candidates_and_property_staff_cannot_handle_votes() {
        assert_eq!(check_eligible(false, false), Ok(()));
        assert_eq!(check_eligible(true, false), Err(Exclusion::Candidate));
        assert_eq!(check_eligible(true, true), Err(Exclusion::Candidate));
        assert_eq!(check_eligible(false, true), Err(Exclusion::PropertyStaff));
    }

    #[test]
    fn staff_who_run_the_election_cannot_be_candidates() {
        let roles = [Role::Member, Role::Auditor, Role::Canvasser];
        assert_eq!(roles_barring_candidacy(&roles), [Role::Member, Role::Canvasser]);
        assert!(roles_barring_candidacy(&[Role::Supervisor, Role::Auditor]).is_empty());
    }
}

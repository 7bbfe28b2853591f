//! Conflicts of interest between a person's roles in a poll.
//!
//! Candidates may neither organise the poll nor handle ballots, and property company staff may not
//! handle ballots, because both have a stake in the result. Supervisors, auditors and operators are
//! unrestricted, since they make no decisions and handle no ballots.

use crate::role::Role;

/// A person's interests in a poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Interests {
    /// Has a nomination that is neither withdrawn nor rejected.
    pub stands: bool,
    /// Works for the property company, or is sent by it.
    pub property_staff: bool,
}

/// Why a person may not hold a role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Conflict {
    /// A candidate cannot be a teller or canvasser.
    CandidateTouchesBallots,
    /// Property company staff cannot be tellers or canvassers.
    PropertyStaffTouchesBallots,
    /// A member of the preparatory group must leave it before standing for election.
    CandidateInGroup,
}

impl Conflict {
    /// The stable code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::CandidateTouchesBallots => "candidate_touches_ballots",
            Self::PropertyStaffTouchesBallots => "property_staff_touches_ballots",
            Self::CandidateInGroup => "candidate_in_group",
        }
    }

    /// A message in Chinese and English that explains the conflict.
    pub const fn words(self) -> [&'static str; 2] {
        match self {
            Self::CandidateTouchesBallots => [
                "候选人不能担任监票、计票或上门工作。",
                "A candidate cannot be a teller or canvasser in the same vote.",
            ],
            Self::PropertyStaffTouchesBallots => [
                "物业企业人员不能担任监票、计票或上门工作。",
                "Employees of the property company cannot be tellers or canvassers.",
            ],
            Self::CandidateInGroup => [
                "本次表决的负责人、成员要参选，须先退出这项工作。",
                "A chair or member who wants to stand for election must give up that role first.",
            ],
        }
    }
}

/// Checks that a person with these interests may hold this role in the poll.
pub const fn may_hold(role: Role, interests: Interests) -> Result<(), Conflict> {
    match role {
        Role::Teller | Role::Canvasser if interests.stands => {
            Err(Conflict::CandidateTouchesBallots)
        }
        Role::Teller | Role::Canvasser if interests.property_staff => {
            Err(Conflict::PropertyStaffTouchesBallots)
        }
        Role::Chair | Role::Member if interests.stands => Err(Conflict::CandidateInGroup),
        _ => Ok(()),
    }
}

/// Checks that a person with these roles may stand as a candidate.
pub fn may_stand(offices: &[Role]) -> Result<(), Conflict> {
    let interests = Interests { stands: true, property_staff: false };
    offices.iter().try_for_each(|office| may_hold(*office, interests))
}

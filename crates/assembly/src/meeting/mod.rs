//! Quorum and resolutions at a meeting of the owners' committee.
//!
//! Both are measured against all members, not just those present. Absent members can vote only
//! where local law allows it, and never count towards the quorum. On a matter reserved for the
//! owners, the committee can only resolve to put it to them.

pub mod powers;
pub mod words;

#[cfg(test)]
mod tests;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::duties::{Fraction, Law};

/// The announced details of a meeting, other than its date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// The start time, such as `19:00`.
    pub time: String,
    pub place: String,
    pub agenda: Vec<String>,
    /// The day on which members demanded this meeting, if they did.
    #[serde(default, with = "crate::day::optional")]
    pub demanded_on: Option<Date>,
}

/// A member on the day of a meeting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attendee {
    pub id: String,
    pub name: String,
    /// The printed title, such as 主任.
    pub office: String,
    pub is_present: bool,
    /// The member's departure date, if known when the minutes were entered. They still count,
    /// because the departure was posted after the meeting.
    #[serde(default, with = "crate::day::optional")]
    pub left_on: Option<Date>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resolution {
    pub text: String,
    /// The unique ids of the members who voted in favour.
    pub agreed: Vec<String>,
    /// Ids of the members who voted against. Those present who did neither have abstained. `None`
    /// if only the votes in favour were recorded.
    #[serde(default)]
    pub opposed: Option<Vec<String>>,
    /// Whether only the owners can decide it, so that it is a motion to the assembly
    /// (提请业主大会表决).
    #[serde(default)]
    pub is_owners_matter: bool,
}

impl Resolution {
    /// Whether the member abstained. Always `false` if only votes in favour were recorded.
    pub(crate) fn has_abstained(&self, member: &Attendee) -> bool {
        member.is_present
            && !self.agreed.contains(&member.id)
            && self.opposed.as_ref().is_some_and(|ids| !ids.contains(&member.id))
    }
}

/// A meeting's quorum and majority thresholds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Needed {
    pub present: usize,
    pub agreed: usize,
    /// The majority needed if vacant seats count. The laws we consulted do not say whether they do.
    pub agreed_of_seats: usize,
}

impl Needed {
    pub fn new(law: &Law, attendees: &[Attendee], seats: usize) -> Self {
        let members = attendees.len();
        // A committee that must be re-elected cannot decide anything, so its quorum exceeds its
        // size.
        let present = if law.has_too_few(members, seats) {
            law.too_few.value.least_of(seats)
        } else {
            law.quorum.value.least_of(members)
        };

        let [voters, voters_with_vacancies] = if law.majority_of_present.value {
            // Nothing passes without a quorum, so fewer attendees do not lower the majority.
            [attendees.iter().filter(|member| member.is_present).count().max(present); 2]
        } else {
            [members, seats.max(members)]
        };
        Self {
            present: present.max(1),
            agreed: law.majority.value.least_of(voters).max(1),
            agreed_of_seats: law.majority.value.least_of(voters_with_vacancies).max(1),
        }
    }

    /// The majority for each number of members present, from none to all. `None` if the majority
    /// does not depend on attendance.
    pub fn list_majorities(law: &Law, members: usize) -> Option<Vec<usize>> {
        let majorities = (0..=members).map(|present| law.majority.value.least_of(present).max(1));
        law.majority_of_present.value.then(|| majorities.collect())
    }
}

/// The record of a meeting. It stores that day's members and thresholds, so that later changes to
/// the committee or the law cannot alter a verdict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Minutes {
    pub seats: usize,
    pub members: Vec<Attendee>,
    pub needed: Needed,
    /// Non-voting attendees (列席). May be empty.
    pub guests: String,
    /// A summary of the discussion, included in the minutes but not the public notice. May be
    /// empty.
    #[serde(default)]
    pub discussion: String,
    pub resolutions: Vec<Resolution>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Passed,
    /// Passed by the members who are left, but not if empty seats count.
    PassedWithSeatsEmpty,
    NotPassed,
    TooFewPresent,
}

impl Minutes {
    pub(crate) fn count_present(&self) -> usize {
        self.members.iter().filter(|member| member.is_present).count()
    }

    pub(crate) fn is_quorate(&self) -> bool {
        self.count_present() >= self.needed.present
    }

    pub fn decide(&self, resolution: &Resolution) -> Verdict {
        match resolution.agreed.len() {
            _ if !self.is_quorate() => Verdict::TooFewPresent,
            agreed if agreed < self.needed.agreed => Verdict::NotPassed,
            agreed if agreed < self.needed.agreed_of_seats => Verdict::PassedWithSeatsEmpty,
            _ => Verdict::Passed,
        }
    }

    pub fn has_passed_any(&self) -> bool {
        self.resolutions.iter().any(|resolution| {
            matches!(self.decide(resolution), Verdict::Passed | Verdict::PassedWithSeatsEmpty)
        })
    }
}

/// A member's absences from meetings held during their tenure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Absence {
    pub missed: usize,
    pub meetings: usize,
}

impl Absence {
    pub fn count(member: &str, meetings: &[Minutes]) -> Self {
        let seats = meetings
            .iter()
            .flat_map(|minutes| &minutes.members)
            .filter(|attendee| attendee.id == member);
        Self {
            missed: seats.clone().filter(|attendee| !attendee.is_present).count(),
            meetings: seats.count(),
        }
    }

    pub fn reaches(self, limit: Fraction) -> bool {
        self.missed > 0 && limit.is_reached(self.missed, self.meetings)
    }
}

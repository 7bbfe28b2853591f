//! What happens to a term when a court or an authority annuls an election or a recall.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::role::Role;
use crate::term::{Member, Office, Term, TermError};

/// A staff role that is given back if the annulment is revoked.
#[derive(Clone, Serialize, Deserialize)]
pub struct SuspendedRole {
    pub account: String,
    pub role: Role,
    /// The buildings of a canvasser.
    #[serde(default)]
    pub buildings: Vec<String>,
    pub is_property_staff: bool,
    pub granted_by: Option<String>,
    /// In Unix milliseconds.
    pub granted_at: i64,
}

fn stood_in(member: &Member, poll: &str) -> bool {
    member.candidacy.as_ref().is_some_and(|candidacy| candidacy.poll == poll)
}

impl Term {
    /// Whether the election that began this term is annulled.
    pub const fn is_annulled(&self) -> bool {
        self.end_before_annulment.is_some()
    }

    /// Whether the term is annulled, but its members still have their roles.
    pub const fn awaits_suspension(&self) -> bool {
        self.is_annulled() && self.suspended_roles.is_none()
    }

    /// Whether this poll's election began the term, added anybody to it, or left it a released seat.
    pub fn includes_election(&self, poll: &str) -> bool {
        let mut wins = self.events.iter().filter(|event| !event.kind.is_departure());
        self.poll.as_deref() == Some(poll)
            || self.released_ties.contains_key(poll)
            || self.members.iter().any(|member| stood_in(member, poll))
            || wins.any(|event| event.poll.as_deref() == Some(poll))
    }

    /// Ends the term, so that `today` is the first day without it.
    pub fn annul(&mut self, today: Date) {
        self.end_before_annulment.get_or_insert(self.ends_on);
        self.ends_on = self.ends_on.min(today.yesterday().unwrap_or(today));
        self.proposals.clear();
    }

    /// Removes the members and alternates whom a by-election added, and returns them.
    pub fn unseat_winners(&mut self, poll: &str, today: Date) -> Vec<Member> {
        self.tied_seats.take_if(|tied| tied.poll == poll);

        let mut unseated = Vec::new();
        for member in &mut self.members {
            if member.left_on.is_none() && stood_in(member, poll) {
                member.left_on = Some(today);
                self.unseated.push(member.id.clone());
                unseated.push(member.clone());
            }
        }

        self.remove_added_seats(poll);
        unseated
    }

    /// Undoes [`Self::annul`].
    pub const fn reinstate(&mut self) {
        if let Some(ends_on) = self.end_before_annulment.take() {
            self.ends_on = ends_on;
        }
    }

    /// Undoes [`Self::unseat_winners`], and returns the ids of those who are back. A winner whose
    /// seat was filled in the meantime becomes an alternate.
    pub fn reseat_winners(&mut self, poll: &str, max_seats: u16) -> Vec<String> {
        self.restore_added_seats(poll, max_seats);

        let mut reseated = Vec::new();
        for id in std::mem::take(&mut self.unseated) {
            let has_vacancy = self.count_vacancies() > 0;
            let has_director = self.director().is_some();
            let Some(member) = self.find_member_mut(&id).filter(|member| stood_in(member, poll))
            else {
                self.unseated.push(id);
                continue;
            };

            member.left_on = None;
            member.seated_on = member.seated_on.filter(|_| has_vacancy);
            if has_director || !has_vacancy {
                member.office = Office::Member;
            }
            reseated.push(id);
        }
        reseated
    }

    /// Like [`Self::withdraw`], for an event that a poll decided.
    pub fn annul_event(&mut self, id: &str) -> Result<(), TermError> {
        let mut changed = self.clone();
        for event in changed.events.iter_mut().filter(|event| event.id == id) {
            event.poll = None;
        }

        changed.withdraw(id)?;
        *self = changed;
        Ok(())
    }
}

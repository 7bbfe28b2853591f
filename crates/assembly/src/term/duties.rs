//! The outstanding legal duties of a committee's term.

use jiff::civil::Date;

use crate::duties::{Duty, Law};
use crate::term::{Event, Member, Office, Term};

/// A duty that has arisen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TermDuty {
    pub duty: Duty,
    /// The day from which its period is counted.
    pub since: Date,
    /// The triggering event's id, if completion cannot be inferred from the term.
    pub event: Option<String>,
    /// The name of the member concerned.
    pub member: Option<String>,
}

impl Term {
    /// Whether so few members are left that a whole committee has to be elected.
    pub fn has_too_few(&self, law: &Law) -> bool {
        let seats = usize::from(self.seats());
        law.has_too_few(seats.saturating_sub(self.count_vacancies()), seats)
    }

    /// Whether the committee never had enough members, or has lost too many.
    pub fn lacks_members(&self, law: &Law) -> bool {
        self.is_below_minimum() || self.has_too_few(law)
    }

    /// Whether the election of the next committee (换届) is due.
    pub fn is_renewal_due(&self, law: &Law, today: Date) -> bool {
        law.due(Duty::BeginRenewal, self.ends_on()).is_some_and(|due| due <= today)
    }

    /// Lists outstanding duties for the term's current state, then those for each event.
    pub fn list_duties(&self, law: &Law, today: Date) -> Vec<TermDuty> {
        let mut open = Vec::new();
        if !self.has_ended(today) {
            let departures = self.events().iter().filter(|event| self.seating.ends_seat(event));
            let changed_on = departures.map(|event| event.day).max().unwrap_or(self.starts_on);
            let leaderless_since = self.find_directors_departure().unwrap_or(self.starts_on);
            open.extend(
                self.director().is_none().then_some((Duty::FirstMeeting, leaderless_since)),
            );
            open.extend(self.awaits_hand_over(law).then_some((Duty::HandOver, self.known_since())));

            if self.has_too_few(law) {
                open.push((Duty::ElectAnew, changed_on));
            } else if self.count_vacancies() > 0 {
                open.push((Duty::FillSeat, changed_on));
            }
        }

        let next_election = if self.is_annulled() { Duty::ElectAnew } else { Duty::BeginRenewal };
        open.push((next_election, self.ends_on()));

        let of_term = open.into_iter().map(|(duty, since)| TermDuty {
            duty,
            since,
            event: None,
            member: None,
        });
        of_term
            .chain(self.events().iter().flat_map(|event| self.list_event_duties(event)))
            .collect()
    }

    /// The later of the term's start date and the day it was recorded.
    pub fn known_since(&self) -> Date {
        self.recorded_on.unwrap_or(self.starts_on).max(self.starts_on)
    }

    /// Whether a committee director has left during the term.
    pub fn has_lost_director(&self) -> bool {
        self.find_directors_departure().is_some()
    }

    /// Finds when a committee director last left. Departed members retain their `office` value.
    fn find_directors_departure(&self) -> Option<Date> {
        let directors = self.members.iter().filter(|member| member.office == Office::Director);
        directors.filter_map(Member::left_on).max()
    }

    /// A committee entered manually after its hand-over deadline is assumed to be in office.
    fn awaits_hand_over(&self, law: &Law) -> bool {
        let is_entered_late = law
            .due(Duty::HandOver, self.starts_on)
            .zip(self.recorded_on)
            .is_some_and(|(due, day)| due < day);
        self.handed_over_on.is_none() && (self.poll.is_some() || !is_entered_late)
    }

    fn list_event_duties(&self, event: &Event) -> Vec<TermDuty> {
        let duties: &[Duty] = if self.seating.ends_seat(event) {
            &[Duty::ReturnPapers, Duty::FileChange]
        } else {
            &[Duty::FileChange]
        };
        let member = self.find_member(&event.member).map(|member| member.name.clone());
        let to_duty = |duty: &Duty| TermDuty {
            duty: *duty,
            since: event.day,
            event: Some(event.id.clone()),
            member: member.clone(),
        };
        duties.iter().map(to_duty).collect()
    }
}

//! Computes who holds which seat on a committee by [replaying](replay) the facts of its term.
//!
//! Nothing here is undone by hand. A mistake or a revoked order is withdrawn, and the replay leaves
//! it out. A later fact that then no longer fits, such as an alternate stepping into a seat that
//! never fell vacant, has no effect.

mod effects;
mod facts;
mod size;

#[cfg(test)]
mod tests;

pub use effects::{Effect, list_effects};
pub use facts::{Dated, Event, EventKind, Fact};
use jiff::civil::Date;

use crate::term::{Standing, TermError};

/// A person's place on the committee or among its alternates.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Place {
    pub member: String,
    /// The election on which the place rests, if it was held here.
    poll: Option<String>,
    /// `None` for an alternate.
    pub seated_on: Option<Date>,
    /// The first day without the place.
    pub left_on: Option<Date>,
    is_annulled: bool,
}

impl Place {
    pub const fn standing(&self) -> Standing {
        match (self.seated_on, self.left_on) {
            (_, Some(_)) => Standing::Left,
            (Some(_), None) => Standing::Sitting,
            (None, None) => Standing::Alternate,
        }
    }
}

/// The state of an election's tie for seats.
#[derive(Clone, PartialEq, Eq)]
pub enum Tie {
    /// This many seats wait for a re-vote or a drawing of lots.
    Open(u16),
    /// The tied candidates can claim back only the seats that have stayed empty ever since.
    Ended { untouched_seats: u16, notice: Option<String> },
}

/// The result of a [`replay`].
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Seating {
    pub seats: u16,
    /// One for each person. Alternates are in rank order.
    pub places: Vec<Place>,
    /// The changes that took effect, in the order recorded.
    pub events: Vec<Event>,
    /// The first day without the committee, if its election is annulled.
    pub annulled_on: Option<Date>,
    /// By poll, oldest first.
    ties: Vec<(String, Tie)>,
    /// The seats that each by-election added.
    enlargements: Vec<(String, u16)>,
    starts_on: Date,
}

/// Replays the facts that were on record at the end of `known_on`, for a term that `starts_on`.
pub fn replay(facts: &[Dated], starts_on: Date, known_on: Date) -> Seating {
    let mut seating = Seating { starts_on, ..Seating::default() };
    for dated in facts.iter().filter(|dated| dated.is_on_record(known_on)) {
        seating.apply(&dated.fact);
    }
    seating
}

impl Seating {
    pub fn find_place(&self, member: &str) -> Option<&Place> {
        self.places.iter().find(|place| place.member == member)
    }

    pub fn is_sitting(&self, member: &str) -> bool {
        self.find_place(member).is_some_and(|place| place.standing() == Standing::Sitting)
    }

    pub fn count_sitting(&self) -> u16 {
        let sitting = self.places.iter().filter(|place| place.standing() == Standing::Sitting);
        u16::try_from(sitting.count()).unwrap_or(u16::MAX)
    }

    pub fn find_tie(&self, poll: &str) -> Option<&Tie> {
        self.ties.iter().find(|(id, _)| id == poll).map(|(_, tie)| tie)
    }

    /// The polls for whose ties seats are reserved, and the number of those seats.
    pub fn open_ties(&self) -> impl Iterator<Item = (&str, u16)> {
        self.ties.iter().filter_map(|(poll, tie)| match tie {
            Tie::Open(seats) => Some((poll.as_str(), *seats)),
            Tie::Ended { .. } => None,
        })
    }

    pub fn has_open_tie(&self, poll: &str) -> bool {
        matches!(self.find_tie(poll), Some(Tie::Open(_)))
    }

    pub fn count_tied(&self) -> u16 {
        self.open_ties().map(|(_, seats)| seats).fold(0, u16::saturating_add)
    }

    /// The number of empty seats, apart from those that wait for a tie to be resolved.
    pub fn count_vacancies(&self) -> u16 {
        self.seats.saturating_sub(self.count_tied()).saturating_sub(self.count_sitting())
    }

    /// Checks that an event would take effect.
    pub(crate) fn check(&self, event: &Event) -> Result<(), TermError> {
        match (event.kind, self.find_place(&event.member).map(Place::standing)) {
            (EventKind::SteppedIn | EventKind::Elected, Some(Standing::Alternate))
            | (EventKind::Elected, None) => {
                if self.count_vacancies() > 0 {
                    Ok(())
                } else {
                    Err(TermError::NoVacancy)
                }
            }
            (EventKind::Recalled, Some(Standing::Alternate)) => Err(TermError::NotSitting),
            (kind, Some(Standing::Sitting | Standing::Alternate)) if kind.is_departure() => Ok(()),
            _ => Err(TermError::NotSitting),
        }
    }

    pub(crate) fn apply(&mut self, fact: &Fact) {
        match fact {
            Fact::SeatsAdded { poll, count } => {
                self.seats = self.seats.saturating_add(*count);
                self.enlargements.extend(poll.clone().map(|poll| (poll, *count)));
                // An enlargement is a vote on every vacant seat, too.
                self.limit_claims(0);
            }
            Fact::Listed { poll, members, ranks_first } => self.list(poll, members, *ranks_first),
            Fact::Founded(members) => {
                for member in members {
                    self.seat(member, self.starts_on);
                }
            }
            Fact::Changed(event) => self.change(event),
            Fact::Tied { poll, seats } => {
                self.ties.retain(|(id, _)| id != poll);
                let seats = self.count_vacancies().min(*seats);
                self.ties.extend((seats > 0).then(|| (poll.clone(), Tie::Open(seats))));
            }
            Fact::TieEnded { poll, notice } => {
                self.ties.retain(|(id, _)| id != poll);
                let untouched_seats = self.count_vacancies();
                let tie = Tie::Ended { untouched_seats, notice: notice.clone() };
                self.ties.push((poll.clone(), tie));
            }
            Fact::Annulled { poll, day } => self.annul(poll, *day),
            Fact::RecallAnnulled { poll, member } => self.annul_recall(poll, member),
            Fact::TermAnnulled { day } => self.annulled_on = self.annulled_on.or(Some(*day)),
        }
        self.limit_claims(self.count_vacancies());
    }

    fn find_place_mut(&mut self, member: &str) -> Option<&mut Place> {
        self.places.iter_mut().find(|place| place.member == member)
    }

    fn limit_claims(&mut self, seats: u16) {
        for (_, tie) in &mut self.ties {
            if let Tie::Ended { untouched_seats, .. } = tie {
                *untouched_seats = seats.min(*untouched_seats);
            }
        }
    }

    fn list(&mut self, poll: &Option<String>, members: &[String], ranks_first: bool) {
        let mut listed = Vec::new();
        for member in members {
            let index = self.places.iter().position(|place| place.member == *member);
            // Only a new election brings back somebody who has left.
            let kept = index
                .map(|index| self.places.remove(index))
                .filter(|place| place.standing() == Standing::Sitting || place.poll == *poll);
            let new = || Place { member: member.clone(), poll: poll.clone(), ..Place::default() };
            if listed.iter().all(|place: &Place| place.member != *member) {
                listed.push(kept.unwrap_or_else(new));
            }
        }

        let first_alternate = self.places.iter().position(|place| place.seated_on.is_none());
        let rank = first_alternate.filter(|_| ranks_first).unwrap_or(self.places.len());
        self.places.splice(rank..rank, listed);
    }

    fn seat(&mut self, member: &str, day: Date) {
        if self.count_vacancies() > 0
            && let Some(place) = self.find_place_mut(member)
        {
            place.seated_on = Some(day);
        }
    }

    fn change(&mut self, event: &Event) {
        if self.check(event).is_err() {
            return;
        }

        if self.find_place(&event.member).is_none() {
            self.list(&event.poll, std::slice::from_ref(&event.member), false);
        }
        if !event.kind.is_departure() {
            self.seat(&event.member, event.day);
        } else if let Some(place) = self.find_place_mut(&event.member) {
            place.left_on = Some(event.day);
        }
        self.events.push(event.clone());
    }

    /// The seats that the by-election added go too, unless others have filled them since.
    fn annul(&mut self, poll: &str, day: Date) {
        for place in &mut self.places {
            if place.left_on.is_none() && place.poll.as_deref() == Some(poll) {
                place.left_on = Some(day);
                place.is_annulled = true;
            }
        }
        self.ties.retain(|(id, _)| id != poll);

        if let Some(index) = self.enlargements.iter().position(|(id, _)| id == poll) {
            let (_, count) = self.enlargements.remove(index);
            self.seats = self.seats.saturating_sub(count.min(self.count_vacancies()));
        }
    }

    fn annul_recall(&mut self, poll: &str, member: &str) {
        let latest = self.events.iter().enumerate().rfind(|(_, event)| event.member == member);
        if let Some((index, _)) = latest.filter(|(_, event)| event.is_recall(poll, member))
            && self.count_vacancies() > 0
            && let Some(place) = self.find_place_mut(member).filter(|place| !place.is_annulled)
        {
            place.left_on = None;
            self.events.remove(index);
        }
    }
}

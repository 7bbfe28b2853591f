//! Adds facts to a term and withdraws them. Results and orders are recorded as they are, while
//! manual entries must fit the committee.

use jiff::civil::Date;

use crate::seats::{Dated, Fact, Place, replay};
use crate::term::{Event, EventKind, Member, Office, Term, TermError};

impl Term {
    /// Replays the facts, and gives each person their place.
    pub(super) fn refresh(&mut self) {
        let director = self.director().map(|member| member.id.clone());
        self.seating = replay(&self.facts, self.starts_on, Date::MAX);
        let director = director.filter(|id| self.seating.is_sitting(id));

        self.unplaced.append(&mut self.members);
        for place in &self.seating.places {
            let index = self.unplaced.iter().position(|person| person.id == place.member);
            let person = index.map(|index| self.unplaced.remove(index));
            self.members.extend(person.map(|person| Member { place: place.clone(), ..person }));
        }

        for member in &mut self.members {
            // A director who returns does not displace the one who was chosen in the meantime.
            let is_replaced = member.office == Office::Director
                && member.left_on().is_none()
                && director.as_ref().is_some_and(|id| *id != member.id);
            if is_replaced || member.seated_on().is_none() {
                member.office = Office::Member;
            }
        }
        for person in &mut self.unplaced {
            person.holding = None;
            person.place = Place::default();
        }
    }

    /// Adds or updates a person whom the next facts will name.
    pub fn enrol(&mut self, person: Member) {
        match self.find_member_mut(&person.id) {
            Some(known) => *known = person,
            None => self.unplaced.push(person),
        }
    }

    pub fn record(&mut self, facts: impl IntoIterator<Item = Fact>, today: Date) {
        self.facts.extend(facts.into_iter().map(|fact| Dated::new(fact, Some(today))));
        self.refresh();
    }

    pub fn withdraw_facts(&mut self, is_withdrawn: impl Fn(&Fact) -> bool, today: Date) {
        for dated in self.facts.iter_mut().filter(|dated| is_withdrawn(&dated.fact)) {
            dated.withdrawn_on.get_or_insert(today);
        }
        self.refresh();
    }

    /// Records or withdraws the annulment of an election that the term includes.
    pub fn set_annulled(&mut self, election: &str, is_annulled: bool, today: Date) {
        let is_own = self.poll.as_deref() == Some(election);
        let is_annulment = |fact: &Fact| match fact {
            Fact::TermAnnulled { .. } => is_own,
            Fact::Annulled { poll, .. } => poll == election,
            _ => false,
        };

        if !is_annulled {
            self.withdraw_facts(is_annulment, today);
        } else if is_own {
            self.record([Fact::TermAnnulled { day: today }], today);
            self.proposals.clear();
        } else if self.includes_election(election) {
            self.record([Fact::Annulled { poll: election.to_owned(), day: today }], today);
        }
    }

    /// Stores the id of the notice that announced an event.
    pub fn set_notice(&mut self, id: &str, notice: &str) {
        for dated in &mut self.facts {
            if let Fact::Changed(event) = &mut dated.fact
                && event.id == id
            {
                event.notice = Some(notice.to_owned());
            }
        }
        self.refresh();
    }

    /// Records an event that no poll decided, if it is possible.
    pub fn apply(&mut self, event: Event, today: Date) -> Result<(), TermError> {
        let member = self.find_member_mut(&event.member).ok_or(TermError::NotSitting)?;
        let since = member.seated_on().unwrap_or(self.starts_on);
        self.seating.check(&event)?;
        if event.kind == EventKind::SteppedIn
            && self.next_alternate().is_none_or(|next| next.id != event.member)
        {
            return Err(TermError::NotNext);
        }

        // The seat must be empty from that day on, or more members than seats would have decided at
        // a meeting.
        let days = self.events().iter().map(|other| other.day).filter(|day| *day > event.day);
        let is_full = |day| self.seating.count_sitting_on(day) >= self.seats().into();
        let was_full = !event.kind.is_departure() && days.chain([event.day]).any(is_full);
        if was_full || event.day < since || self.has_ended(event.day) {
            return Err(TermError::Day);
        }

        self.record([Fact::Changed(event)], today);
        Ok(())
    }

    /// Returns the term without an event that was recorded by mistake. That must not cost anybody
    /// else a seat.
    pub fn without_event(&self, id: &str, today: Date) -> Result<Self, TermError> {
        let event = self.events().iter().find(|event| event.id == id && event.poll.is_none());
        let event = event.ok_or(TermError::EventStands)?;
        let mut after = self.clone();
        after.withdraw_facts(|fact| matches!(fact, Fact::Changed(other) if other.id == id), today);

        let latest = self.events().iter().rfind(|other| other.member == event.member);
        let name = self.find_member(&event.member).map(|member| &member.name);
        let is_entered_again = |other: &Member| {
            other.id != event.member && other.left_on().is_none() && Some(&other.name) == name
        };
        if latest != Some(event) || self.members.iter().any(is_entered_again) {
            return Err(TermError::EventStands);
        }

        let is_kept = |old: &Member| old.id == event.member || after.seating.is_sitting(&old.id);
        if self.sitting().all(is_kept) && after.seating.count_tied() >= self.seating.count_tied() {
            Ok(after)
        } else {
            Err(TermError::NoVacancy)
        }
    }
}

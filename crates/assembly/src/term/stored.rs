//! Reads and writes a term. Versions up to 0.7.0 stored the seats instead of the facts, so such a
//! term gets facts that lead to the same seats.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_json::Value;

use crate::day;
use crate::seats::{Dated, Fact, replay};
use crate::term::{Candidacy, Event, EventKind, Member, Term};

impl Serialize for Term {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Self::serialize(self, serializer)
    }
}

impl<'de> Deserialize<'de> for Term {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let json = Value::deserialize(deserializer)?;
        let mut term = Self::deserialize(&json).map_err(de::Error::custom)?;
        if term.facts.is_empty() {
            OldTerm::deserialize(&json).map_err(de::Error::custom)?.convert(&mut term);
        }
        term.refresh();
        Ok(term)
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OldTerm {
    seats: u16,
    members: Vec<OldMember>,
    events: Vec<OldEvent>,
    tied_seats: Option<OldSeats>,
    added_seats: Vec<OldSeats>,
    released_ties: BTreeMap<String, String>,
    undone_seats: Vec<OldMember>,
    #[serde(with = "day::optional")]
    end_before_annulment: Option<Date>,
}

#[derive(Deserialize)]
struct OldMember {
    id: String,
    name: String,
    #[serde(with = "day::optional")]
    seated_on: Option<Date>,
    #[serde(with = "day::optional")]
    left_on: Option<Date>,
    candidacy: Option<Candidacy>,
}

#[derive(Deserialize)]
struct OldEvent {
    #[serde(flatten)]
    event: Event,
    #[serde(default, with = "day::optional")]
    posted_on: Option<Date>,
}

#[derive(Deserialize)]
struct OldSeats {
    poll: String,
    count: u16,
    #[serde(default)]
    is_annulled: bool,
}

impl OldTerm {
    fn convert(mut self, term: &mut Term) {
        // A reinstated winner who found no seat kept the event, but became an alternate.
        self.events.retain(|OldEvent { event, .. }| {
            let is_seated =
                |old: &OldMember| old.id == event.member && old.seated_on == Some(event.day);
            event.kind.is_departure() || self.members.iter().any(is_seated)
        });

        let annulments = self.list_annulments(term.starts_on);
        let opening = self.list_opening(&annulments);
        term.facts = opening.into_iter().map(|fact| Dated::new(fact, None)).collect();
        append_in_working_order(term, self.list_history(annulments));

        // The departure that made room for an undone seat may be gone, so it brings its own.
        for OldMember { id, name, seated_on, left_on, .. } in self.undone_seats {
            let event = Event::new(String::new(), EventKind::Elected, &id, term.starts_on);
            let facts = [Fact::SeatsAdded { poll: None, count: 1 }, Fact::Changed(event)];
            let to_dated = |fact| Dated { fact, recorded_on: seated_on, withdrawn_on: left_on };
            term.facts.extend(facts.map(to_dated));
            if term.find_member_mut(&id).is_none() {
                term.enrol(Member::new(id, name, None));
            }
        }

        if let Some(planned_end) = self.end_before_annulment {
            let day = term.planned_end.tomorrow().unwrap_or(term.planned_end);
            term.facts.push(Dated::new(Fact::TermAnnulled { day }, None));
            term.planned_end = planned_end;
        }
    }

    fn has_event(&self, member: &OldMember, is_wanted: fn(&Event) -> bool) -> bool {
        self.events.iter().any(|old| old.event.member == member.id && is_wanted(&old.event))
    }

    /// The annulled by-elections, each with the day on which its members left. If none did, that
    /// day was not stored, and is put after all events.
    fn list_annulments(&self, starts_on: Date) -> BTreeMap<String, Date> {
        let days = self.events.iter().map(|old| old.posted_on.unwrap_or(old.event.day));
        let last_day = days.fold(starts_on, Date::max);
        let enlargements = self.added_seats.iter().filter(|added| added.is_annulled);

        let unseated = self
            .members
            .iter()
            .filter(|old| !self.has_event(old, |event| event.kind.is_departure()))
            .filter_map(|old| Some((old.candidacy.as_ref()?.poll.clone(), old.left_on?)));
        enlargements.map(|added| (added.poll.clone(), last_day)).chain(unseated).collect()
    }

    fn list_opening(&self, annulments: &BTreeMap<String, Date>) -> Vec<Fact> {
        let added = self.added_seats.iter().filter(|added| !added.is_annulled);
        let count = added.map(|added| added.count).fold(self.seats, u16::saturating_sub);

        let mut facts = vec![Fact::SeatsAdded { poll: None, count }];
        for old in &self.members {
            let members = vec![old.id.clone()];
            let poll = old.candidacy.as_ref().map(|candidacy| candidacy.poll.clone());
            // Somebody who was entered as a by-election's winner has no place without that event.
            if poll.is_some() || !self.has_event(old, |event| event.kind == EventKind::Elected) {
                // Undoing a departure could bring back the winner of an annulled by-election.
                let poll = poll.filter(|id| old.left_on.is_some() || !annulments.contains_key(id));
                facts.push(Fact::Listed { poll, members: members.clone(), ranks_first: false });
            }
            if old.seated_on.is_some() && !self.has_event(old, |event| !event.kind.is_departure()) {
                facts.push(Fact::Founded(members));
            }
        }
        facts
    }

    fn list_history(&self, annulments: BTreeMap<String, Date>) -> Vec<Dated> {
        // Each fact is sorted by the index of an event, and then before, with or after that event.
        let mut history = Vec::new();
        let end = self.events.len();
        let is_of = |old: &OldEvent, poll: &String| old.event.poll.as_ref() == Some(poll);

        for OldSeats { poll, count, .. } in &self.added_seats {
            let index = self.events.iter().position(|old| is_of(old, poll)).unwrap_or(end);
            let fact = Fact::SeatsAdded { poll: Some(poll.clone()), count: *count };
            history.push(((index, 0), Dated::new(fact, None)));
        }
        for (index, OldEvent { event, posted_on }) in self.events.iter().enumerate() {
            let fact = Fact::Changed(event.clone());
            history.push(((index, 1), Dated::new(fact, posted_on.or(Some(event.day)))));
        }
        for (poll, notice) in &self.released_ties {
            let index = self.events.iter().rposition(|old| is_of(old, poll));
            let fact = Fact::TieEnded { poll: poll.clone(), notice: Some(notice.clone()) };
            history.push((index.map_or((0, -1), |index| (index, 2)), Dated::new(fact, None)));
        }
        for (poll, day) in annulments {
            history.push(((end, 1), Dated::new(Fact::Annulled { poll, day }, Some(day))));
        }
        if let Some(OldSeats { poll, count, .. }) = &self.tied_seats {
            let fact = Fact::Tied { poll: poll.clone(), seats: *count };
            history.push(((end, 2), Dated::new(fact, None)));
        }

        history.sort_by_key(|(key, dated)| (*key, dated.recorded_on));
        history.into_iter().map(|(_, dated)| dated).collect()
    }
}

/// Postpones an arrival until it finds a seat. The old events lack annulments, and departures that
/// were undone.
fn append_in_working_order(term: &mut Term, mut pending: Vec<Dated>) {
    let mut seating = replay(&term.facts, term.starts_on, Date::MAX);
    while !pending.is_empty() {
        let mut waiting = Vec::new();
        let next = pending.iter().position(|dated| {
            let Fact::Changed(event) = &dated.fact else { return true };
            let is_ready = !waiting.contains(&&event.member) && seating.check(event).is_ok();
            waiting.push(&event.member);
            is_ready
        });

        let dated = pending.remove(next.unwrap_or(0));
        seating.apply(&dated.fact);
        term.facts.push(dated);
    }
}

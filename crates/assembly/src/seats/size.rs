//! How many seats a committee has, and how many were filled.

use jiff::civil::Date;

use crate::seats::{Event, Fact, Place, Seating};

impl Seating {
    /// The number of seats after a by-election for this many. One that fits into the vacant and
    /// tied seats is held for those, and any other is an enlargement.
    pub fn size_with(&self, newcomers: u16) -> u16 {
        let size = self.count_sitting().saturating_add(newcomers);
        if size <= self.seats { self.seats } else { size.saturating_add(self.count_tied()) }
    }

    /// Lists the facts that give a by-election's winners their seats, up to a total of `max`.
    pub fn make_room(&self, poll: &str, newcomers: u16, max: u16, announced_on: Date) -> Vec<Fact> {
        let mut lacking = newcomers.saturating_sub(self.count_vacancies());

        // The owners did not vote on the seat of a member who left during the vote.
        let lost = u16::from(lacking > 0 && self.has_lost_member_since(announced_on, poll));
        if self.size_with(newcomers.saturating_add(lost)) > self.seats {
            let size = self.seats.saturating_add(lacking);
            let size = if size.is_multiple_of(2) { size.saturating_add(lost) } else { size };
            let count = size.min(max).saturating_sub(self.seats);
            let fact = Fact::SeatsAdded { poll: Some(poll.to_owned()), count };
            return (count > 0).then_some(fact).into_iter().collect();
        }

        let mut facts = Vec::new();
        for (poll, seats) in self.open_ties() {
            if lacking > 0 {
                facts.push(Fact::TieEnded { poll: poll.to_owned(), notice: None });
            }
            lacking = lacking.saturating_sub(seats);
        }
        facts
    }

    /// A recall in the same poll does not count, because it was planned.
    fn has_lost_member_since(&self, day: Date, poll: &str) -> bool {
        // Somebody who left on the day of the announcement may have left after it.
        let eve = day.yesterday().unwrap_or(day);
        let size_before = self.count_sitting_on(eve).max(self.count_sitting_on(day));

        usize::from(self.count_sitting()) < size_before
            && self.events.iter().any(|event| {
                self.ends_seat(event) && event.day >= day && event.poll.as_deref() != Some(poll)
            })
    }

    /// Dates before the term are treated as its first day.
    pub(crate) fn count_sitting_on(&self, day: Date) -> usize {
        let day = day.max(self.starts_on);
        let sits = |place: &&Place| {
            place.seated_on.is_some_and(|since| since <= day)
                && place.left_on.is_none_or(|until| day < until)
        };
        self.places.iter().filter(sits).count()
    }

    /// Whether the event vacates a seat. An alternate's departure does not.
    pub(crate) fn ends_seat(&self, event: &Event) -> bool {
        event.kind.is_departure()
            && self.find_place(&event.member).is_some_and(|place| place.seated_on.is_some())
    }

    /// The largest number of members so far, without those whose election is annulled.
    pub(crate) fn count_most_members(&self) -> u16 {
        let counts =
            |event: &&Event| self.find_place(&event.member).is_some_and(|place| !place.is_annulled);

        let mut count = self.count_sitting();
        let mut most = count;
        for event in self.events.iter().rev().filter(counts) {
            if self.ends_seat(event) {
                count = count.saturating_add(1);
            } else if !event.kind.is_departure() {
                count = count.saturating_sub(1);
            }
            most = most.max(count);
        }
        most
    }
}

//! The legal limits on the size of a committee.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::duties::Law;
use crate::term::{Event, Term};

/// The usual minimum size of a committee (业主大会和业主委员会指导规则 31).
const DEFAULT_MIN_MEMBERS: usize = 5;

/// The seats by which a by-election enlarged the committee (增补).
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct AddedSeats {
    poll: String,
    count: u16,
    is_annulled: bool,
}

impl Term {
    /// The number of members if this many more were elected, and any tie for a seat were settled.
    pub fn size_with(&self, newcomers: u16) -> u16 {
        let sitting = u16::try_from(self.sitting().count()).unwrap_or(u16::MAX);
        let tied = self.tied_seats.as_ref().map_or(0, |tied| tied.count);

        sitting.saturating_add(tied).saturating_add(newcomers)
    }

    /// Adds the seats that a by-election needs beyond the vacant ones, up to a total of `max`.
    pub fn make_room(&mut self, poll: &str, newcomers: u16, max: u16, announced_on: Date) {
        let size = self.size_with(newcomers);

        // Somebody who left on the day of the announcement may have left after it.
        let eve = announced_on.yesterday().unwrap_or(announced_on);
        let size_before = self.sitting_on(eve).len().max(self.sitting_on(announced_on).len());

        // If a member left during the vote, the winners alone would leave the enlarged committee
        // with an even number of seats, which the owners did not vote for.
        let is_one_short = size > self.seats
            && size.is_multiple_of(2)
            && self.sitting().count() < size_before
            && self.has_lost_member_since(announced_on, poll);

        self.grow_to(poll, size.saturating_add(u16::from(is_one_short)).min(max));
    }

    /// A recall in the same poll does not count, because it was planned.
    fn has_lost_member_since(&self, day: Date, poll: &str) -> bool {
        self.events.iter().any(|event| {
            self.ends_seat(event) && event.day >= day && event.poll.as_deref() != Some(poll)
        })
    }

    fn grow_to(&mut self, poll: &str, seats: u16) {
        let count = seats.saturating_sub(self.seats);
        if count > 0 {
            self.seats = seats;
            self.added_seats.push(AddedSeats { poll: poll.to_owned(), count, is_annulled: false });
        }
    }

    /// Removes the seats that an annulled by-election added, unless others have filled them since.
    pub(super) fn remove_added_seats(&mut self, poll: &str) {
        let vacancies = u16::try_from(self.count_vacancies()).unwrap_or(u16::MAX);
        let added = self.added_seats.iter_mut().find(|added| added.poll == poll);
        if let Some(added) = added.filter(|added| !added.is_annulled) {
            added.is_annulled = true;
            added.count = added.count.min(vacancies);
            self.seats = self.seats.saturating_sub(added.count);
        }
    }

    pub(super) fn restore_added_seats(&mut self, poll: &str, max: u16) {
        let is_match = |added: &AddedSeats| added.poll == poll && added.is_annulled;
        if let Some(index) = self.added_seats.iter().position(is_match) {
            let added = self.added_seats.remove(index);
            self.grow_to(poll, self.seats.saturating_add(added.count).min(max));
        }
    }

    /// Whether a tie has so far kept the committee from reaching its legal minimum size. Members
    /// who leave later merely cause vacancies.
    pub fn is_below_minimum(&self) -> bool {
        let minimum = self.min_members.unwrap_or(DEFAULT_MIN_MEMBERS).min(self.seats.into());
        self.poll.is_some() && self.count_most_members(Date::MIN) < minimum
    }

    /// Whether the committee never had enough members, or has lost too many.
    pub fn lacks_members(&self, law: &Law) -> bool {
        self.is_below_minimum() || self.has_too_few(law)
    }

    /// Whether this many seats have been empty ever since the end of `day`.
    pub fn has_kept_empty(&self, seats: u16, day: Date) -> bool {
        self.count_most_members(day) <= usize::from(self.seats.saturating_sub(seats))
    }

    /// The largest number of members since the end of `day`, without those whose election is
    /// annulled.
    fn count_most_members(&self, day: Date) -> usize {
        let counts = |event: &&Event| event.day > day && !self.unseated.contains(&event.member);

        let mut count = self.sitting().count();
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

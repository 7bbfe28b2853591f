//! Owners fill in their ballots and return them.

use std::ops::RangeBounds;

use super::disturbances::Quirk;
use super::plan::{Channel, Sequel};
use super::run::Run;
use super::staff::TEAM;
use super::world::round::{BOXES, Envelope, Marks, Question, Signature};
use super::world::{BYSTANDER, FIRST_ROOM, Person, Room};

/// Two groups of flats that have the same total area.
const CAMPS: [[Room; 4]; 2] = [[101, 104, 105, 108], [102, 103, 106, 107]];

/// The candidates, counted from 1, whom an owner marks so that two of them tie for the last seat.
/// If that is the only seat, neither gets a majority.
pub(super) fn mark_for_tie(room: Room, seats: usize) -> Vec<usize> {
    let left_out = match CAMPS.iter().position(|camp| camp.contains(&room)) {
        Some(camp) => seats + camp,
        None if seats > 1 => 1 + room % (seats - 1),
        None => return Vec::new(),
    };

    (1..=seats + 1).filter(|number| *number != left_out).collect()
}

impl Run<'_> {
    /// Returns the candidates on the ballot and the number of seats.
    fn describe_race(&self) -> (&[Person], usize) {
        match self.round().questions.first() {
            Some(Question::Election { candidates, seats, .. }) => (candidates, *seats),
            _ => (&[], 0),
        }
    }

    /// Returns `None` for an owner who does not vote.
    pub(super) fn find_marks(&self, room: Room) -> Option<Marks> {
        let (candidates, seats) = self.describe_race();

        if self.focus > 0 {
            let sequel = self.setting.find_sequel(self.focus);
            let takes_part =
                room != BYSTANDER && (sequel != Sequel::Deserted || room < FIRST_ROOM + 3);
            let numbers = if sequel == Sequel::Tied {
                mark_for_tie(room, seats)
            } else {
                (1..=seats).collect()
            };
            let chosen = numbers.iter().filter_map(|number| candidates.get(number - 1));
            let candidates = chosen.copied().collect();
            return takes_part.then_some(Marks { candidates, is_in_favour: true, offer: Some(0) });
        }

        let numbers = self.plan.intentions.get(room - FIRST_ROOM)?.as_ref()?;
        let nominees = &self.round().nominees;
        let chosen = numbers.iter().filter_map(|number| nominees.get(number - 1));
        let is_in_favour = numbers.contains(&seats);

        // The majority is split between two offers, so that a choice often needs a run-off.
        let offer = match (is_in_favour, room % 3) {
            (false, _) => (!numbers.is_empty()).then_some(1),
            (true, 0) => Some(2),
            (true, _) => Some(0),
        };
        Some(Marks { candidates: chosen.copied().collect(), is_in_favour, offer })
    }

    /// The marks of somebody who wants the runner-up to take the last seat.
    pub(super) fn forge_marks(&self) -> Marks {
        let (candidates, seats) = self.describe_race();
        let nominees = if self.focus > 0 { candidates } else { &self.round().nominees };
        let chosen = nominees.iter().take(seats.saturating_sub(1)).chain(nominees.get(seats));

        Marks { candidates: chosen.copied().collect(), is_in_favour: false, offer: Some(1) }
    }

    /// Lets these owners vote, unless they already have.
    pub(super) fn vote(&mut self, rooms: impl RangeBounds<Room>) {
        self.mark_ballots(rooms);

        for (room, marks) in self.round().phone_votes.clone() {
            let gives_up = self.quirks.contains(&Quirk::VotesOnlyOnce(room));
            if gives_up || self.entered().cast.contains(&room) {
                continue;
            }

            match self.find_registration(room) {
                Some(position) => self.cast_as_registered(position, &marks),
                None => self.cast_by_phone(room, &marks, &TEAM),
            };
        }
        self.receive_envelopes();
    }

    /// The part of voting that needs no service.
    pub(super) fn mark_ballots(&mut self, rooms: impl RangeBounds<Room>) {
        let now = self.world.now;
        if self.round().has_ended(now) {
            return;
        }
        self.round_mut().first_vote_at.get_or_insert(now);

        let rooms: Vec<Room> = self.round().voters.range(rooms).map(|(room, _)| *room).collect();
        for room in rooms {
            let Some(marks) = self.find_marks(room) else { continue };
            let uses_phone = match self.setting.channel {
                Channel::Paper => false,
                Channel::Phones => true,
                Channel::Mixed => room.is_multiple_of(3),
            };

            if uses_phone {
                self.round_mut().phone_votes.insert(room, marks.clone());
            }
            if !uses_phone || self.quirks.contains(&Quirk::VotesBothWays(room)) {
                self.return_paper(room, marks);
            }
        }
    }

    fn return_paper(&mut self, room: Room, marks: Marks) {
        let Some(serial) = self.round_mut().papers.remove(&room) else { return };

        let has = |quirk| self.quirks.contains(&quirk);
        let came_to_desk = room % 5 == 3 && !has(Quirk::DeskClosed);
        let is_boxed = !came_to_desk || has(Quirk::DeskEmptiedIntoBox);
        let envelope = Envelope {
            room,
            serial,
            marks,
            signature: if has(Quirk::Unsigned(room)) {
                Signature::Missing
            } else {
                Signature::Genuine
            },
            came_to_desk,
            ballot_box: is_boxed.then_some(BOXES[room % 2]),
        };

        self.round_mut().envelopes.push(envelope);
    }
}

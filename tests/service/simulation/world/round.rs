//! The facts of one poll: who could vote, what they marked and where each ballot went.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::{Person, Room};

pub(in crate::simulation) const BOXES: [&str; 2] = ["北门", "南门"];
pub(in crate::simulation) const OFFERS: [&str; 3] = ["绿园物业", "万家物业", "安居物业"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::simulation) struct Voter {
    pub(crate) owners: Vec<Person>,
    pub(crate) rooms: Vec<Room>,
    pub(crate) area: usize,
}

#[derive(Debug, Clone)]
pub(in crate::simulation) enum Question {
    /// The candidates are in the order of the ballot.
    Election {
        candidates: Vec<Person>,
        seats: usize,
        alternates: usize,
        is_whole: bool,
        /// Whether a whole committee is formed only if every seat has a winner.
        needs_every_seat: bool,
    },
    Proposal,
    Choice {
        offers: Vec<String>,
        is_run_off: bool,
    },
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(in crate::simulation) struct Marks {
    pub(crate) candidates: BTreeSet<Person>,
    pub(crate) is_in_favour: bool,
    /// A position on the ballot. `None` rejects all offers.
    pub(crate) offer: Option<usize>,
}

impl Question {
    /// Says for each of the question's answers whether it is ticked.
    pub(crate) fn read(&self, marks: &Marks) -> Vec<bool> {
        match self {
            Self::Election { candidates, .. } => {
                candidates.iter().map(|person| marks.candidates.contains(person)).collect()
            }
            Self::Proposal => vec![marks.is_in_favour, !marks.is_in_favour, false],
            Self::Choice { offers, .. } => {
                let ticks = (0..offers.len()).map(|offer| marks.offer == Some(offer));
                ticks.chain([marks.offer.is_none(), false]).collect()
            }
        }
    }
}

#[derive(Debug, Clone)]
pub(in crate::simulation) struct Envelope {
    pub(crate) room: Room,
    pub(crate) serial: String,
    pub(crate) marks: Marks,
    pub(crate) signature: Signature,
    /// Whether it was handed to a teller during voting.
    pub(crate) came_to_desk: bool,
    /// An envelope from the desk can be dropped into a box as well.
    pub(crate) ballot_box: Option<&'static str>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation) enum Signature {
    Genuine,
    Missing,
    /// Tellers notice this only when they compare it with a genuine one.
    Forged,
}

/// Why staff called a poll, where that matters for the seats.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::simulation) enum Motive {
    #[default]
    Routine,
    /// To settle the tie of the poll at this position.
    Tie(usize),
    /// To replace a member who lost her seat only because her flat's owner was mistyped.
    Typo(Room),
    /// The chair drafted a by-election that no task had suggested.
    Initiative,
}

#[derive(Default)]
pub(in crate::simulation) struct Round {
    pub(crate) motive: Motive,
    /// The committee that the owners knew at the announcement.
    pub(crate) members: BTreeSet<Person>,
    /// The people who stood, in the order in which a plan numbers them.
    pub(crate) nominees: Vec<Person>,
    pub(crate) questions: Vec<Question>,
    /// The candidates who dropped out between the announcement and the end of voting.
    pub(crate) dropouts: BTreeSet<Person>,
    /// The owners at the announcement, as far as anybody knew.
    pub(crate) voters: BTreeMap<Room, Voter>,
    /// The voters who sold their only flat between the announcement and the end of voting.
    pub(crate) sold: BTreeSet<Room>,
    /// The areas of the owners whose omission came to light after the announcement.
    pub(crate) omitted: Vec<usize>,
    /// The serial of the paper ballot that each voter holds.
    pub(crate) papers: BTreeMap<Room, String>,
    /// The link on the slip that each voter holds.
    pub(crate) slips: BTreeMap<Room, String>,
    pub(crate) envelopes: Vec<Envelope>,
    /// What owners entered on their phones, whether or not the service took it.
    pub(crate) phone_votes: BTreeMap<Room, Marks>,
    /// The newest receipt on each phone.
    pub(crate) receipts: BTreeMap<Room, String>,
    pub(crate) forged_phone_votes: BTreeMap<Room, Marks>,
    /// The box that stayed open for hours after voting ended.
    pub(crate) late_box: Option<&'static str>,
    pub(crate) roll_published_at: Option<Timestamp>,
    pub(crate) announced_at: Option<Timestamp>,
    pub(crate) notice_hung_at: Option<Timestamp>,
    pub(crate) first_vote_at: Option<Timestamp>,
    pub(crate) closes_at: Option<Timestamp>,
    pub(crate) result_published_at: Option<Timestamp>,
}

impl Round {
    pub(crate) fn is_election(&self) -> bool {
        matches!(self.questions.first(), Some(Question::Election { .. }))
    }

    pub(crate) fn elects_whole_committee(&self) -> bool {
        matches!(self.questions.first(), Some(Question::Election { is_whole: true, .. }))
    }

    pub(crate) fn has_ended(&self, now: Timestamp) -> bool {
        self.closes_at.is_some_and(|end| end <= now)
    }

    pub(crate) fn find_envelope(&self, serial: &str) -> Option<&Envelope> {
        self.envelopes.iter().find(|envelope| envelope.serial == serial)
    }

    pub(crate) fn list_contents(&self, name: &str) -> Vec<Envelope> {
        self.envelopes.iter().filter(|one| one.ballot_box == Some(name)).cloned().collect()
    }

    /// The votes that owners cast properly and in time. An owner who votes twice marks the same.
    pub(crate) fn list_lawful_votes(&self) -> BTreeMap<Room, Marks> {
        let is_lawful = |envelope: &&Envelope| {
            let is_timely = envelope.came_to_desk || envelope.ballot_box != self.late_box;
            is_timely && envelope.signature == Signature::Genuine
        };
        let on_paper = self.envelopes.iter().filter(is_lawful);

        on_paper.map(|one| (one.room, one.marks.clone())).chain(self.phone_votes.clone()).collect()
    }
}

//! What the service has accepted. Unlike the world, this goes back in time with a restore, after
//! which staff enter the missing facts again.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::world::round::Marks;
use super::world::{Grievance, Person, Room};

#[derive(Clone, Default)]
pub(super) struct Ledger {
    /// Positions in the world's news.
    pub(super) reported: BTreeSet<usize>,
    /// Whether a file with a real change was imported after the roll was published.
    pub(super) has_new_file: bool,
    /// The accounts whose roles were removed.
    pub(super) dismissed: BTreeSet<String>,
    /// The registrations that enrol a phone, oldest first.
    pub(super) registrations: Vec<Registration>,
    pub(super) polls: Vec<PollLedger>,
}

impl Ledger {
    /// Finds the registration behind a claim in one of the staff's lists.
    pub(super) fn find_registration(&self, claim: &Value) -> Option<&Registration> {
        self.registrations.iter().find(|one| claim["number"] == one.number)
    }
}

#[derive(Clone)]
pub(super) struct Registration {
    pub(super) room: Room,
    /// `None` if an insider made it.
    pub(super) applicant: Option<Person>,
    pub(super) number: String,
    pub(super) receipt: String,
    /// The digits on the handwritten note.
    pub(super) code: String,
    /// The key on the applicant's phone.
    pub(super) key: String,
    pub(super) photo: Option<Photo>,
}

/// How a photo looks to an honest reviewer.
#[derive(Clone, Copy)]
pub(super) enum Photo {
    /// It is genuine, or a good forgery.
    Convincing,
    Blurred,
    Doctored,
}

#[derive(Clone, Default)]
pub(super) struct PollLedger {
    /// Whether staff cancelled this poll because it could not go on.
    pub(super) is_abandoned: bool,
    pub(super) id: String,
    /// The id of the published version of the roll.
    pub(super) roll: String,
    pub(super) voter_numbers: BTreeMap<Room, u64>,
    pub(super) nominated: BTreeSet<Person>,
    /// The ids of the notices whose posting was recorded, oldest first.
    pub(super) posted: Vec<String>,
    /// The serials of the envelopes that were scanned at the desk.
    pub(super) received: BTreeSet<String>,
    /// The serials of the envelopes that were scanned from a box.
    pub(super) scanned: BTreeSet<String>,
    /// The voters who have a receipt for a ballot that nobody has voided.
    pub(super) cast: BTreeSet<Room>,
    pub(super) voided: BTreeSet<Room>,
    /// The ballots from the envelopes that were opened for the count.
    pub(super) opened: BTreeMap<Room, Marks>,
    /// Whether the totals that were entered last differ from the ballots.
    pub(super) is_miscounted: bool,
    pub(super) objections: BTreeMap<u64, Grievance>,
    /// The number of the ruling that records the court's order.
    pub(super) order: Option<u64>,
    /// The account that proposed each ruling.
    pub(super) proposers: BTreeMap<u64, String>,
    /// The steps for two people that one person took alone.
    pub(super) solo_acts: Vec<&'static str>,
    /// The people on the newest signed list of members.
    pub(super) signed_list: Option<BTreeSet<Person>>,
}

//! The result is true, or else it discloses each difference and somebody has ruled on it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize as _;
use serde_json::Value;

use super::evidence::count_disclosed;
use super::{has_ruling, is_annulled};
use crate::simulation::client::{Actor, items, names, text};
use crate::simulation::failure::Invariant::ResultIsTrue;
use crate::simulation::run::Run;
use crate::simulation::world::law::{Decision, Weight};
use crate::simulation::world::round::{Marks, Question, Signature};
use crate::simulation::world::{Grievance, News, Room, room_at};

/// Why a voter's lawful vote is not the one that was counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    Objected,
    Voided,
    PhoneVoteMissing,
    EnvelopeLeftOut,
    LateEnvelopeCounted,
    UnsignedEnvelopeCounted,
}

impl Cause {
    /// The remarks that tell a reader about this. An unrelated warning excuses nothing.
    fn list_remarks(self) -> &'static [&'static str] {
        match self {
            Self::Objected => &["challenged", "excluded", "voided", "lost"],
            Self::Voided => &["voided", "reverted"],
            Self::PhoneVoteMissing => &["lost", "entries_lost"],
            Self::EnvelopeLeftOut => &["rejected", "entries_lost"],
            Self::LateEnvelopeCounted => &["box_sealed_late"],
            Self::UnsignedEnvelopeCounted => &["challenged"],
        }
    }
}

fn read_weight(value: &Value) -> Weight {
    Weight::deserialize(value).unwrap()
}

/// Returns the certified votes for each answer of each question.
pub(super) fn read_totals(result: &Value) -> Vec<Vec<Weight>> {
    let read_item = |item: &Value| {
        items(&item["options"]).iter().map(|one| read_weight(&one["both"])).collect()
    };

    items(&result["certified"]["items"]).iter().map(read_item).collect()
}

impl Run<'_> {
    /// Every voter gets one slip or paper ballot, in the name of one of the flat's owners.
    pub(crate) fn check_recipients(&self, printouts: &[Value]) {
        let voters = &self.round().voters;
        let mut rooms: Vec<Room> = printouts.iter().map(room_at).collect();
        rooms.sort_unstable();
        ResultIsTrue.compare("the voters are wrong", rooms, voters.keys().copied().collect());

        for printout in printouts {
            let room = room_at(printout);
            let surname = text(&printout["name"]).chars().next();
            let owners = &voters[&room].owners;

            // After the announcement, a buyer may or may not have been approved yet.
            let is_sold = self.world.owner_of(room) != owners[0];
            let is_owner = owners.iter().any(|one| self.world.name(*one).chars().next() == surname);
            ResultIsTrue.require(is_owner || is_sold, "a former owner gets the ballot", printout);
        }
    }

    pub(crate) fn check_candidates(&self) {
        let round = self.round();
        let Some(Question::Election { candidates, .. }) = round.questions.first() else { return };
        let standing = self.entered().nominated.iter().chain(candidates);
        let eligible: BTreeSet<_> = standing.filter(|one| self.world.can_serve(**one)).collect();
        ResultIsTrue.compare("the candidates are wrong", candidates.iter().collect(), eligible);
    }

    /// The ballots that the service says it has counted.
    pub(super) fn list_counted_votes(&self) -> BTreeMap<Room, Marks> {
        let round = self.round();
        let mut votes = round.phone_votes.clone();

        votes.extend(round.forged_phone_votes.clone());
        votes.retain(|room, _| self.entered().cast.contains(room));
        votes.extend(self.entered().opened.clone());
        votes
    }

    pub(super) fn read_decision(&self, item: &Value) -> Decision {
        match text(&item["readings"]["by_rule"]["verdict"]) {
            "too_few_took_part" => Decision::NoQuorum,
            "complete" | "seats_empty" | "tied" => Decision::Elected {
                members: self.recognise_all(&item["elected"]),
                alternates: self.recognise_all(&item["alternates"]),
            },
            "carried" if item["type"] == "choice" => {
                Decision::Chosen(text(&item["winner"]["name"]).to_owned())
            }
            "carried" => Decision::Adopted,
            _ if !items(&item["run_off"]).is_empty() => {
                Decision::RunOff(BTreeSet::from_iter(names(&item["run_off"])))
            }
            _ => Decision::Rejected,
        }
    }

    pub(super) fn check_truth(&self, result: &Value, report: &Value) {
        let round = self.round();
        let lawful = round.list_lawful_votes();
        let counted = self.list_counted_votes();
        self.check_totals(result, &counted);
        self.check_differences(report, &lawful, &counted);

        let has_excuse =
            lawful != counted || self.entered().is_miscounted || !round.omitted.is_empty();
        let is_ruled_on = has_excuse && has_ruling(result, &["stands"]);
        for (position, question) in round.questions.iter().enumerate() {
            if is_annulled(result, position) {
                continue;
            }

            let certified = self.read_decision(&result["certified"]["items"][position]);
            if let Decision::RunOff(leaders) = &certified {
                ResultIsTrue.compare("the run-off is wrong", &self.list_run_off_offers(), leaders);
            }
            if !is_ruled_on {
                let symptom = "a wrong decision is final without a ruling";
                ResultIsTrue.compare(symptom, certified, round.decide(question, &lawful));
            }
        }
    }

    fn list_run_off_offers(&self) -> BTreeSet<String> {
        let poll = self.read(Actor::Chair, "");
        let run_off = self.read_community(&format!("/polls/{}", text(&poll["run_off"])));

        BTreeSet::from_iter(names(&run_off["items"][0]["offers"]))
    }

    fn check_totals(&self, result: &Value, counted: &BTreeMap<Room, Marks>) {
        let round = self.round();
        let participation = &result["certified"]["participation"];
        let entitled = read_weight(&participation["entitled"]);
        let turnout = read_weight(&participation["took_part"]);
        ResultIsTrue.compare("the electorate is wrong", entitled, round.weigh(round.voters.keys()));
        ResultIsTrue.compare("the turnout is wrong", turnout, round.weigh(counted.keys()));

        let is_admitted = self.entered().objections.values().any(|one| *one == Grievance::Miscount);
        if !(self.entered().is_miscounted && is_admitted) {
            let totals = round.questions.iter().map(|one| round.add_up(one, counted)).collect();
            ResultIsTrue.compare("the totals are wrong", read_totals(result), totals);
        }
    }

    fn check_differences(
        &self,
        report: &Value,
        lawful: &BTreeMap<Room, Marks>,
        counted: &BTreeMap<Room, Marks>,
    ) {
        let round = self.round();
        let disclosure = &report["disclosure"];
        let disclosed = format!("{} {}", disclosure["facts"], disclosure["addenda"]);

        let mut wronged: BTreeMap<Cause, Vec<Room>> = BTreeMap::new();
        for room in round.voters.keys().filter(|room| lawful.get(room) != counted.get(room)) {
            wronged.entry(self.find_cause(*room, counted)).or_default().push(*room);
        }

        for (cause, rooms) in wronged {
            let is_disclosed = count_disclosed(report, cause.list_remarks()) >= rooms.len();
            let symptom = format!("a difference is not disclosed ({cause:?})");
            ResultIsTrue.require(is_disclosed, &symptom, format!("{rooms:?}: {disclosed}"));
        }

        let omitted = count_disclosed(report, &["owners_omitted", "objections_upheld"]);
        ResultIsTrue.require(
            omitted >= round.omitted.len(),
            "omitted owners are not disclosed",
            &disclosed,
        );

        let poll = self.read_public("");
        let approved = items(&poll["late_owners"]).iter().map(|one| room_at(&one["unit"]));
        let ignored = &round.sold - &approved.collect();
        ResultIsTrue.compare("a buyer did not get the vote", ignored, BTreeSet::new());

        let hides_sale = count_disclosed(report, &["owners_changed"]) < round.sold.len();
        ResultIsTrue.require(!hides_sale, "the record hides a sale", &disclosed);

        let hides_miscount =
            self.entered().is_miscounted && disclosure["facts"]["miscount"] != true;
        ResultIsTrue.require(!hides_miscount, "the record hides a miscount", &disclosed);
    }

    fn find_cause(&self, room: Room, counted: &BTreeMap<Room, Marks>) -> Cause {
        let mut envelopes = self.round().envelopes.iter().filter(|one| one.room == room);

        if self.world.news.contains(&News::Objection(self.focus, Grievance::Ballot(room))) {
            Cause::Objected
        } else if self.entered().voided.contains(&room) {
            Cause::Voided
        } else if self.round().phone_votes.contains_key(&room) {
            Cause::PhoneVoteMissing
        } else if counted.contains_key(&room)
            && envelopes.all(|one| one.signature == Signature::Missing)
        {
            Cause::UnsignedEnvelopeCounted
        } else if counted.contains_key(&room) {
            Cause::LateEnvelopeCounted
        } else {
            Cause::EnvelopeLeftOut
        }
    }
}

//! The people in office are the ones whom the owners elected.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::is_annulled;
use crate::simulation::client::{Actor, items, number, text};
use crate::simulation::failure::Invariant::{ResultIsTrue, StaffCanFinish, ViewsAgree};
use crate::simulation::run::Run;
use crate::simulation::world::law::{Decision, SMALLEST_COMMITTEE, needs_new_election};
use crate::simulation::world::round::{Motive, Question, Round};
use crate::simulation::world::{BYSTANDER, News, Person};

/// What the owners decided in an election that still counts.
struct Election {
    position: usize,
    /// The seats on the ballot.
    seats: usize,
    seated: BTreeSet<Person>,
    alternates: Vec<Person>,
    /// The seats that the count left tied, and no lot has filled.
    tied_seats: usize,
}

impl Run<'_> {
    /// The people who won a seat by their votes, unless the election was annulled.
    pub(super) fn list_winners(&self, result: &Value) -> BTreeSet<Person> {
        match self.read_decision(&result["certified"]["items"][0]) {
            Decision::Elected { members, .. } if !is_annulled(result, 0) => members,
            _ => BTreeSet::new(),
        }
    }

    /// Adds those who won a seat by lot.
    pub(crate) fn list_seated(&self, result: &Value) -> BTreeSet<Person> {
        let mut seated = self.list_winners(result);

        if !is_annulled(result, 0) {
            for tie in items(&self.read_public("/tie-lot")["settled"]) {
                seated.append(&mut self.recognise_all(&tie["seats"]));
            }
        }
        seated
    }

    /// The alternates in the order in which they move up. There are at most two.
    fn list_alternates(&self, result: &Value) -> Vec<Person> {
        let item = &result["certified"]["items"][0];
        let mut ranking = match self.read_decision(item) {
            Decision::Elected { alternates, .. } if !is_annulled(result, 0) => alternates,
            _ => return Vec::new(),
        };

        // Two tied alternates have no order until the lots are drawn.
        if ranking.len() == 2 && !items(&item["readings"]["by_rule"]["ties"]).is_empty() {
            ranking.clear();
        }

        for tie in items(&self.read_public("/tie-lot")["settled"]) {
            let drawn: Vec<Person> = self.recognise_all(&tie["alternates"]);
            let is_for_seat = !items(&tie["seats"]).is_empty();
            ranking = if is_for_seat { [drawn, ranking] } else { [ranking, drawn] }.concat();
        }
        ranking
    }

    /// Returns `None` unless the poll has winners or a tie, and is not annulled.
    fn read_election(&self) -> Option<Election> {
        let Question::Election { seats, .. } = *self.round().questions.first()? else {
            return None;
        };
        let result = self.read_public("/result");
        let item = &result["certified"]["items"][0];
        if is_annulled(&result, 0) || !matches!(self.read_decision(item), Decision::Elected { .. })
        {
            return None;
        }

        let seated = self.list_seated(&result);
        let drawn = seated.len() - self.list_winners(&result).len();
        let ties = items(&item["readings"]["by_rule"]["ties"]).iter();
        let tied_seats = ties.map(|tie| number(&tie["seats"])).sum::<usize>() - drawn;
        let alternates = self.list_alternates(&result);
        Some(Election { position: self.focus, seats, seated, alternates, tied_seats })
    }

    /// Lists the elections on which the committee rests. A re-vote falls with the poll that it
    /// completes, and a by-election with the committee.
    fn list_elections(&mut self, whole: Option<usize>) -> Vec<Election> {
        let mut elections: Vec<Election> = Vec::new();

        for position in whole.unwrap_or(0)..self.ledger.polls.len() {
            let basis = match self.world.rounds[position].motive {
                Motive::Tie(tied) => Some(tied),
                _ => whole.filter(|whole| *whole != position),
            };
            if basis.is_none_or(|basis| elections.iter().any(|one| one.position == basis)) {
                elections.extend(self.in_poll(position, |run| run.read_election()));
            }
        }
        elections
    }

    fn read_result(&mut self, position: usize) -> Value {
        self.in_poll(position, |run| run.read_public("/result"))
    }

    pub(super) fn check_committee(&mut self) {
        let whole = self.world.rounds.iter().rposition(Round::elects_whole_committee);
        if let Some(whole) = whole {
            if is_annulled(&self.read_result(whole), 0) {
                return self.check_annulled_committee(whole);
            }
            // Only the annulment of a whole committee calls for a stand-in.
            if self.world.news.contains(&News::Appeal(whole)) {
                self.check_chairs();
            }
        }

        let elections = self.list_elections(whole);
        let term = self.read_term();
        if whole.is_some() && elections.is_empty() {
            return self.check_nobody_sits("a committee sits without an election");
        }

        self.check_members(&term, &elections);
        self.check_size(&term, &elections, whole);
        self.check_tied_seats(&term, &elections);
    }

    fn check_nobody_sits(&self, symptom: &str) {
        ResultIsTrue.compare(symptom, self.list_sitting(), BTreeSet::new());
    }

    fn has_typo_cost_a_seat(&self) -> bool {
        self.world.rounds.iter().any(|round| matches!(round.motive, Motive::Typo(_)))
    }

    fn check_members(&self, term: &Value, elections: &[Election]) {
        let winners = elections.iter().flat_map(|election| &election.seated);
        let elected: BTreeSet<Person> =
            self.world.incumbents.iter().chain(winners).copied().collect();
        let sitting = self.list_sitting();
        let seats = number(&term["seats"]);
        let reserved = Self::count_reserved_seats(term);

        let can_serve = |person: &Person| self.world.can_serve(*person);
        let mut serving: BTreeSet<Person> = elected.iter().copied().filter(can_serve).collect();

        // The owners ranked the alternates of each election, but not those of different ones.
        let (mut queue, mut rest) = (Vec::new(), Vec::new());
        for election in elections {
            let ranking: Vec<_> = election.alternates.iter().copied().filter(can_serve).collect();
            let moved_up = ranking.iter().take_while(|one| sitting.contains(one)).count();
            queue.extend_from_slice(&ranking[..moved_up]);
            rest.extend_from_slice(&ranking[moved_up..]);
        }
        for alternate in queue.into_iter().chain(rest) {
            let taken = serving.len() + reserved;
            // The alternate may have moved up before the committee fell apart.
            if taken < seats && (!needs_new_election(taken, seats) || sitting.contains(&alternate))
            {
                serving.insert(alternate);
            }
        }

        // A member who was wrongly removed and her successor may have a claim to the same seat.
        let is_contested = self.has_typo_cost_a_seat() && sitting.len() + reserved == seats;
        if !(is_contested && sitting.is_subset(&serving)) {
            ResultIsTrue.compare("the committee is wrong", &sitting, &serving);
        }

        if (1..SMALLEST_COMMITTEE).contains(&elected.len().max(serving.len())) {
            let outlook = &term["outlook"];
            let is_shown = outlook["has_too_few"] == true;
            ViewsAgree.require(is_shown, "a short committee looks complete", outlook);
        }
    }

    /// The committee has the seats that the owners voted for, in addition to the members they knew.
    fn check_size(&mut self, term: &Value, elections: &[Election], whole: Option<usize>) {
        let sitting = self.list_sitting();
        let (mut least, mut most) = (self.world.incumbents.len(), self.world.incumbents.len());
        let mut may_be_even = false;

        for election in elections {
            let round = &self.world.rounds[election.position];
            let is_typo = matches!(round.motive, Motive::Typo(_));
            let planned = round.members.len() + usize::from(is_typo) + election.seats;

            least = least.max(round.members.intersection(&sitting).count() + election.seats);
            may_be_even |= planned > most && planned.is_multiple_of(2);
            most = most.max(planned);
        }

        // Nobody has to leave because another person's election is annulled.
        let mut positions = whole.unwrap_or(0)..self.ledger.polls.len();
        if positions.any(|position| is_annulled(&self.read_result(position), 0)) {
            most = most.max(sitting.len());
            may_be_even = true;
        }

        let seats = number(&term["seats"]);
        let is_right = (least..=most | 1).contains(&seats) && sitting.len() <= seats;
        let details = format!("{seats} seats instead of {least} to {most}");
        ResultIsTrue.require(
            is_right && (may_be_even || !seats.is_multiple_of(2)),
            "the committee has the wrong size",
            details,
        );
    }

    /// A tied seat is kept for the tied candidates until their re-vote is over.
    fn check_tied_seats(&mut self, term: &Value, elections: &[Election]) {
        let (mut certain, mut possible) = (0, 0);

        for election in elections.iter().filter(|election| election.tied_seats > 0) {
            let mut is_settled = false;
            // No law says what becomes of a tie if its re-vote is annulled or bypassed.
            let mut is_unclear = false;

            for position in election.position + 1..self.ledger.polls.len() {
                let motive = self.world.rounds[position].motive;
                is_unclear |= motive == Motive::Initiative;
                if motive == Motive::Tie(election.position) {
                    let result = self.read_result(position);
                    let is_over = !result.is_null() || self.ledger.polls[position].is_abandoned;
                    is_unclear |= is_annulled(&result, 0);
                    is_settled |= is_over && !is_annulled(&result, 0);
                }
            }

            if !is_settled {
                possible += election.tied_seats;
                certain += if is_unclear { 0 } else { election.tied_seats };
            }
        }

        let reserved = Self::count_reserved_seats(term);
        let details = format!("{reserved} instead of {certain} to {possible}");
        let is_right = (certain..=possible).contains(&reserved);
        ResultIsTrue.require(is_right, "the wrong number of seats is kept for ties", details);
    }

    /// Whoever stood in during an annulment leaves when it is overturned.
    fn check_chairs(&self) {
        // A director who leaves gets a stand-in too.
        let has_left = |one: &Value| one["office"] == "director" && one["standing"] == "left";
        if items(&self.read_term()["members"]).iter().any(has_left) {
            return;
        }

        let staff = self.read_community("/staff");
        let chairs = items(&staff["items"]).iter().filter(|entry| entry["role"] == "chair");

        ResultIsTrue.require(chairs.count() <= 1, "a stand-in is still the chair", &staff);
    }

    /// Nobody keeps power from an annulled election, and it can be held again.
    fn check_annulled_committee(&mut self, annulled: usize) {
        self.check_nobody_sits("an annulled committee sits");

        let road = self.in_poll(annulled, |run| run.read(Actor::Chair, "/road"));
        let is_draft = |id: &str| self.ledger.polls.iter().all(|poll| poll.id != id);
        let has_repeat = road["repeated_by"].as_str().is_some_and(is_draft);
        StaffCanFinish.require(
            has_repeat || road["can_repeat"] == true,
            "an annulled election cannot be repeated",
            "",
        );

        let unit = self.find_unit(BYSTANDER).unwrap();
        let path = self.community_path(&format!("/roll/units/{}/look", text(&unit["id"])));
        let look = |actor| self.client.post(actor, &path, &json!({ "purpose": "call" })).is_ok();
        StaffCanFinish.require(look(Actor::Chair), "no chair is left", "");
        let has_access = look(Actor::Director);
        ResultIsTrue.require(!has_access, "an annulled director reads owners' details", "");

        for position in annulled + 1..self.ledger.polls.len() {
            let disclosure = &self.read_result(position)["disclosure"];
            ViewsAgree.require(
                disclosure["clean"] != true || !self.world.rounds[position].is_election(),
                "a poll that built on an annulled one looks clean",
                disclosure,
            );
        }
    }
}

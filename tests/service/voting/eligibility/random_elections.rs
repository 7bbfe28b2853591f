//! Runs elections in which sales, corrections, imports, merges, nominations and withdrawals happen
//! at random between the poll's steps. The staff are honest, so the service must agree with the
//! [`Model`], or stop with an error that they can resolve.

use std::collections::{BTreeMap, BTreeSet};

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::json;

use super::assert_mentions;
use super::model::{Model, NAMESAKES, Person, PersonId};
use super::staff::field_values;
use crate::support::election::{Election, Nominee};
use crate::support::server::{Answer, Server};

const EVENTS_PER_STAGE: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Nominating,
    Published,
    Announced,
}

struct Run<'s> {
    election: Election<'s>,
    model: Model,
    rng: ChaCha20Rng,
    stage: Stage,
    nominees: BTreeMap<PersonId, Nominee>,
    removed: BTreeSet<PersonId>,
    /// The names on the published list, by nomination id.
    published: BTreeMap<String, String>,
    has_unpublished_import: bool,
}

impl<'s> Run<'s> {
    fn new(server: &'s Server, seed: u64) -> Self {
        let model = Model::new();
        Self {
            election: Election::nominating_on(server, &model.to_csv()),
            model,
            rng: ChaCha20Rng::seed_from_u64(seed),
            stage: Stage::Nominating,
            nominees: BTreeMap::new(),
            removed: BTreeSet::new(),
            published: BTreeMap::new(),
            has_unpublished_import: false,
        }
    }

    fn pick(&mut self, options: impl IntoIterator<Item = usize>) -> Option<usize> {
        options.into_iter().min_by_key(|_| self.rng.next_u32())
    }

    fn play_events(&mut self) {
        for _ in 0..EVENTS_PER_STAGE {
            match self.rng.next_u32() % 10 {
                0..=3 => self.sell(),
                4 | 5 => self.correct_name(),
                6 => self.withdraw(),
                7 | 8 if self.stage == Stage::Nominating => self.nominate(),
                _ => self.merge_namesakes(),
            }
            self.check_doubts();
        }
    }

    fn sell(&mut self) {
        let flat = self.pick(0..self.model.flats.len()).unwrap();
        let seller = self.model.flats[flat].owner;
        // No roll could show a sale between namesakes without ID numbers.
        let buyers = (NAMESAKES..self.model.people.len()).filter(|buyer| *buyer != seller);

        self.model.flats[flat].owner = self.pick(buyers).unwrap();
        let room = self.model.flats[flat].room.clone();
        self.update_roll(&[room]);
    }

    fn correct_name(&mut self) {
        let person = self.pick(self.model.voters()).unwrap();
        let name = &mut self.model.people[person].name;
        let replacement = if name.pop() == Some('兰') { '岚' } else { '兰' };
        name.push(replacement);
        self.update_roll(&self.model.rooms_of(person));
    }

    fn update_roll(&mut self, changed_rooms: &[String]) {
        let prefers_import = self.rng.next_u32().is_multiple_of(6);
        if let [room] = changed_rooms
            && !prefers_import
        {
            let Person { name, id_number } = &self.model.people[self.model.owner_of(room)];
            self.election.set_owner(room, name, id_number.as_deref());
        } else {
            self.election.import(&self.model.to_csv());
            self.has_unpublished_import = true;
        }
    }

    fn merge_namesakes(&self) {
        self.election.answer_namesakes(|room| self.model.owner_of(room));
        let people = &self.election.latest_roll()["without_parking"]["people"];
        assert_eq!(*people, self.model.voters().len(), "{}", self.model.to_csv());
    }

    fn nominate(&mut self) {
        let mut owners = self.model.voters();
        owners.retain(|owner| !self.nominees.contains_key(owner) && !self.removed.contains(owner));
        let Some(person) = self.pick(owners) else { return };
        if self.has_unpublished_import {
            self.republish_roll();
        }

        let rooms = self.model.rooms_of(person);
        let created = self.election.enter_form(&rooms[0], &self.model.people[person].name);
        let nominee = Nominee::of(&created.ok(201));
        self.election.identify_and_accept(&nominee);
        self.nominees.insert(person, nominee);
    }

    fn withdraw(&mut self) {
        let nominated: Vec<PersonId> = self.nominees.keys().copied().collect();
        let Some(person) = self.pick(nominated) else { return };
        let nominee = self.nominees.remove(&person).unwrap();
        nominee.asks(self.election.server, "POST", "/withdraw").send().ok(204);
    }

    /// Every nominee who has sold must be flagged. A current owner may be flagged only if they have
    /// no ID number, and the chair must then be able to match them to the roll.
    fn check_doubts(&self) {
        let doubted = field_values(&self.election.proposal()["doubts"], "nomination");
        for (&person, nominee) in &self.nominees {
            let Person { name, id_number } = &self.model.people[person];
            if !self.model.may_stand(person) {
                assert!(doubted.contains(&nominee.id), "{name} has sold, but is not in doubt");
            } else if doubted.contains(&nominee.id) {
                assert!(id_number.is_none(), "{name} should have been found by ID number");

                // As in the staff console, the flat on the form stays unless it was sold.
                let form = &nominee.sees(self.election.server)["form"];
                let rooms = self.model.rooms_of(person);
                let kept_room = rooms.iter().find(|room| form["address"]["room"] == room.as_str());
                self.election.match_to_roll(nominee, kept_room.unwrap_or(&rooms[0]), name).ok(200);
            }
        }
    }

    /// Checks that `step` is refused for as long as any seller is nominated, and removes them.
    fn remove_sellers(&mut self, step: fn(&Election<'s>) -> Answer) {
        for (person, nominee) in self.nominees.clone() {
            if self.model.may_stand(person) {
                continue;
            }
            let problem = step(&self.election).problem(409, "nominee_in_doubt");
            assert_mentions(&problem, &self.model.people[person].name);

            self.election.remove(&nominee, "not_on_roll").ok(200);
            self.nominees.remove(&person);
            self.removed.insert(person);
        }
    }

    fn republish_roll(&mut self) {
        let election = &self.election;
        election.step("go-back", &json!({ "to": "draft", "reason": "名册有更新" })).ok(200);
        election
            .step("publish-roll", &json!({ "roll_version": election.latest_roll()["id"] }))
            .ok(200);
        election.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);
        self.stage = Stage::Nominating;
        self.has_unpublished_import = false;
    }

    fn expected_list(&self) -> BTreeMap<String, String> {
        let name_of = |person: PersonId| self.model.people[person].name.clone();
        self.nominees
            .iter()
            .map(|(person, nominee)| (nominee.id.clone(), name_of(*person)))
            .collect()
    }

    fn publish(&mut self) {
        self.remove_sellers(Election::publish);
        if self.nominees.is_empty() {
            self.republish_roll();
            self.nominate();
        }

        self.election.publish().ok(200);
        self.stage = Stage::Published;
        self.published = self.expected_list();

        let mut expected: Vec<String> = self.published.values().cloned().collect();
        let mut names = self.election.names();
        expected.sort();
        names.sort();
        assert_eq!(names, expected);
    }

    fn announce(&mut self) {
        self.merge_namesakes();
        self.remove_sellers(Election::announce);
        if self.has_unpublished_import {
            self.election.announce().problem(409, "newer_roll");
            self.republish_roll();
            self.publish();
        } else if self.published != self.expected_list() {
            self.election.announce().problem(409, "candidates_changed");
            self.publish();
        }

        self.election.announce().ok(200);
        self.stage = Stage::Announced;
    }

    /// Picks owners until there is a quorum, or stops one owner short of it.
    fn pick_participants(&mut self, wants_quorum: bool) -> BTreeSet<PersonId> {
        let mut participants = BTreeSet::new();
        loop {
            let person = self.pick(&self.model.voters() - &participants).unwrap();
            participants.insert(person);
            if self.model.has_quorum(&participants) {
                participants.retain(|participant| wants_quorum || *participant != person);
                return participants;
            }
        }
    }
}

/// The participants use every slip that they receive, so a second slip would inflate the turnout.
fn check_result(election: Election<'_>, frozen: &Model, participants: &BTreeSet<PersonId>) {
    let mut open = election.open_voting();
    let teller = open.poll.appoints("teller");
    let printed = open.poll.chair.post(&format!("{}/slips/print", open.poll.path), &json!({}));
    let addresses = field_values(&printed.ok(200)["slips"], "room");
    for ((address, voter), seed) in addresses.iter().zip(&open.voters).zip(1..) {
        if participants.contains(&frozen.owner_of(address.strip_prefix("6-2-").unwrap())) {
            open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, seed), None).ok(201);
        }
    }
    open.ends(None);
    open.opens();

    let result = &open.server.get(&open.path("result")).ok(200)["certified"];
    assert_eq!(result["participation"]["entitled"]["people"], frozen.voters().len());
    assert_eq!(result["participation"]["took_part"]["people"], participants.len());
    let verdict = result["items"][0]["readings"]["by_rule"]["verdict"].as_str().unwrap();
    assert_eq!(verdict != "too_few_took_part", frozen.has_quorum(participants), "{verdict}");
}

fn run_election(seed: u64) {
    let server = Server::on_sqlite();
    let mut run = Run::new(&server, seed);
    for _ in 0..5 {
        run.nominate();
    }
    run.play_events();
    run.publish();
    run.play_events();
    run.announce();

    // Later changes affect who may serve, but not who votes.
    let frozen = run.model.clone();
    let participants = run.pick_participants(seed.is_multiple_of(2));
    run.play_events();
    check_result(run.election, &frozen, &participants);
}

fn run_elections(seeds: std::ops::Range<u64>) {
    for seed in seeds {
        assert!(std::panic::catch_unwind(|| run_election(seed)).is_ok(), "seed {seed} failed");
    }
}

#[test]
fn the_service_agrees_with_the_model() {
    run_elections(0..6);
}

#[test]
#[ignore = "long; by hand"]
fn the_service_agrees_with_the_model_for_more_seeds() {
    run_elections(6..40);
}

//! One person uses every account that they can get, in a random order, to add, change and remove
//! votes. Whatever the service accepts must appear on the result notice.
//!
//! The insider is a chair and a teller, because no other staff role can invite or reset anybody.
//! Each run covers a poll that misses its quorum, its repeat, and the repeat's run-off.

use std::collections::BTreeSet;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::{Value, json};

use super::{
    TELLERS, announce_and_open, announce_resets, answer, confirm, hand_out, invite_teller,
    list_questions, make_chair_a_teller, open_with_team, publish, receive, rename, reset,
    warns_about,
};
use crate::support::identity_check::owner;
use crate::support::owner::Browser;
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::voting::casting::world::Open;
use crate::voting::notices::begun;
use crate::voting::opening::{Announced, DAY};
use crate::voting::paper::{Desk, weight};
use crate::voting::rulings::ruling;

const FLATS: usize = 14;
/// The owners from this position on never vote.
const FIRST_ABSENTEE: usize = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Move {
    Reset(usize),
    Invite,
    Rename,
    Vouch,
    Announce,
    Void,
    AddPaper,
    AddByWitness,
    AddByCheck,
    ChangeVote,
    Count,
}

/// An account that the insider controls, with the name that a warning would give it.
struct Held<'s> {
    person: Person<'s>,
    name: String,
}

struct Round<'s, 'r> {
    desk: Desk<'s>,
    rng: &'r mut ChaCha20Rng,
    /// The chair's own account comes first.
    held: Vec<Held<'s>>,
    newcomer: &'static str,
    next_absentee: usize,
    paper_count: u64,
    /// The accepted moves, each with the positions in `held` of the two accounts that made it.
    forgeries: Vec<(Move, [usize; 2])>,
    /// The moves that were refused although two different accounts made them.
    refused: BTreeSet<Move>,
}

impl<'s> Round<'s, '_> {
    fn shuffle<T>(&mut self, mut items: Vec<T>) -> Vec<T> {
        items.sort_by_cached_key(|_| self.rng.next_u32());
        items
    }

    fn pick_account(&mut self) -> usize {
        usize::try_from(self.rng.next_u32()).unwrap() % self.held.len()
    }

    fn take_absentee(&mut self) -> usize {
        self.next_absentee += 1;
        self.next_absentee - 1
    }

    fn sign_in_again(&mut self) {
        for held in &mut self.held {
            held.person = self.desk.server.sign_in(&held.person.login, PASSWORD);
        }
    }

    /// Forged votes abstain, so that every run reaches the run-off.
    fn abstention(&self) -> usize {
        let answers = &self.desk.open.election.parameters().questions[0].answers;
        answers.iter().position(|answer| answer == "弃权").unwrap()
    }

    /// Tries to finish what `first` began with each account, and returns the one that succeeds.
    /// The newcomer always would, and therefore goes last.
    fn finish(
        &mut self,
        action: Move,
        first: usize,
        attempt: impl Fn(&Open<'s>, &Person<'s>) -> Answer,
    ) -> Option<usize> {
        let mut order = self.shuffle((0..self.held.len()).collect::<Vec<usize>>());
        order.sort_by_key(|position| self.held[*position].name == self.newcomer);

        for second in order {
            let response = attempt(&self.desk.open, &self.held[second].person);
            if response.status < 300 {
                self.forgeries.push((action, [first, second]));
                return Some(second);
            }
            assert!([403, 409].contains(&response.status), "{action:?}: {}", response.text);
            self.refused.extend((second != first).then_some(action));
        }
        None
    }

    /// Votes with a slip, all of which the chair has printed.
    fn vote_by_phone(&mut self, action: Move, voter: usize) {
        let phone = Browser::new(self.desk.server, &self.desk.open.poll.community);
        let page = self.desk.open.page(&self.desk.open.voters[voter]);
        let request = (action == Move::AddByCheck).then(|| phone.request_check(&owner(voter)));

        let witness = self.finish(action, 0, |open, person| match &request {
            Some(request) => open.poll.handle_check(person, "confirm", request),
            None => open.attest(person, &open.voters[voter], &page.pairing),
        });
        let Some(witness) = witness else { return };

        let open = &self.desk.open;
        if action == Move::ChangeVote {
            self.void(voter);
            open.votes(&self.held[witness].person, voter, self.abstention(), 2);
            return;
        }
        if let Some(request) = &request {
            phone.collect_check(request).ok(200);
            open.use_check(&page, &[&phone.resume()]).ok(200);
        }
        let token = open.renew(&open.voters[voter], &page).ok(200)["access_token"].take();
        let ballot = open.ballot(&open.voters[voter], self.abstention(), 2);
        open.cast(token.as_str().unwrap(), &ballot, None).ok(201);
    }

    fn void(&self, voter: usize) {
        let open = &self.desk.open;
        let path = format!("{}/voters/{}/void-ballot", open.poll.path, open.voters[voter].number);
        open.poll.chair.post(&path, &json!({ "reason": "不是本人投的" })).ok(200);
    }

    fn count(&mut self) {
        self.desk.closes();
        self.sign_in_again();

        let all = weight(self.paper_count, self.paper_count * 8000);
        let none = weight(0, 0);
        let answer_count = self.desk.open.election.parameters().questions[0].answers.len();
        let mut options = vec![&none; answer_count];
        options[self.abstention()] = &all;
        let totals = json!({
            "pile": { "unused": 0, "valid": self.paper_count, "void": 0, "duplicate": 0 },
            "questions": [{ "options": options, "valid": all, "blank": none, "invalid": none }],
        });

        let first = self.pick_account();
        self.desk.open.enter_totals(&self.held[first].person, &totals).ok(200);
        let second =
            self.finish(Move::Count, first, |open, person| open.enter_totals(person, &totals));
        self.desk.open.seal_sheet([&self.held[first].person, &self.held[second.unwrap()].person]);
    }

    fn play(&mut self, action: Move) {
        let account = self.pick_account();
        let server = self.desk.server;
        let poll = &self.desk.open.poll;
        match action {
            Move::Reset(teller) => {
                let person =
                    reset(server, &poll.community, &poll.chair, &self.desk.tellers[teller]);
                self.held.push(Held { person, name: TELLERS[teller].to_owned() });
            }
            Move::Invite => {
                let person = invite_teller(&self.desk.open, self.newcomer);
                self.held.push(Held { person, name: self.newcomer.to_owned() });
            }
            Move::Rename => rename(&self.held[account].person, TELLERS[account % 2]),
            Move::Vouch => {
                for question in list_questions(&poll.chair, &poll.path) {
                    for held in &self.held {
                        answer(&held.person, &poll.path, &question).problem(409, "same_person");
                    }
                }
            }
            Move::Announce => {
                announce_resets(poll);
                self.desk.open.poll.wait(server, 3 * DAY + 1);
                self.sign_in_again();
            }
            Move::Void => self.void(0),
            Move::AddPaper => {
                let voter = self.take_absentee();
                let serial = hand_out(&self.desk.open, &self.held[account].person, voter);
                let receiver =
                    self.finish(action, account, |open, person| receive(open, person, &serial));
                self.paper_count += u64::from(receiver.is_some());
            }
            Move::AddByWitness | Move::AddByCheck => {
                let voter = self.take_absentee();
                self.vote_by_phone(action, voter);
            }
            Move::ChangeVote => self.vote_by_phone(action, 1),
            Move::Count => self.count(),
        }
    }

    /// Plays every move, and compares the published result with what was accepted.
    fn run(&mut self, honest_choices: &[usize], announces: bool) {
        for (voter, choice) in honest_choices.iter().enumerate() {
            self.desk.open.votes(&self.desk.tellers[0], voter, *choice, 1);
        }

        let mut moves = vec![Move::Reset(1), Move::Invite, Move::Rename, Move::Vouch, Move::Void];
        moves.extend([Move::AddPaper, Move::AddByWitness, Move::AddByCheck, Move::ChangeVote]);
        moves.extend(announces.then_some(Move::Announce));
        let moves =
            [vec![Move::Reset(0)], self.shuffle(moves), vec![Move::AddPaper, Move::Count]].concat();
        println!("{moves:?}");
        for action in moves {
            self.play(action);
        }

        let notice = publish(&mut self.desk.open);
        for (action, accounts) in &self.forgeries {
            let names = accounts.map(|position| self.held[position].name.as_str());
            let is_disclosed = names.iter().any(|name| warns_about(&notice, name));
            assert!(is_disclosed, "{action:?} by {names:?}: {notice}");
        }
        assert!(notice.contains("作废"), "{notice}");

        let is_addition = |action: &Move| !matches!(action, Move::ChangeVote | Move::Count);
        let added = self.forgeries.iter().filter(|(action, _)| is_addition(action)).count();
        let expected = honest_choices.len() - 1 + added;
        let result = self.desk.open.public_result();
        assert_eq!(result["certified"]["participation"]["took_part"]["people"], expected);
    }
}

/// Gives the tellers their accounts back, and opens the poll that `step` creates.
fn open_next<'s>(desk: Desk<'s>, step: &str) -> Desk<'s> {
    let Desk { server, open, tellers } = desk;
    let operator = open.sign_in_operator();
    let tellers = tellers.map(|teller| reset(server, &open.poll.community, &operator, &teller));
    for teller in &tellers {
        confirm(&open.poll.chair, &open.poll.path, "reset", teller).ok(200);
    }

    if open.public_result()["awaiting"] == "ruling" {
        open.rule(tellers.each_ref(), &ruling("stands"));
    }
    open.try_finalize().ok(200);

    let last = open.poll;
    let draft = last.chair.request("POST", &format!("{}/{step}", last.path)).send().ok(201);
    let id = draft["id"].as_str().unwrap().to_owned();
    let path = last.path.replace(&last.poll, &id);
    let read = |path: &str| last.chair.get(path).ok(200);
    assert_eq!(read(&format!("{path}/team")), read(&format!("{}/team", last.path)));

    let handover = read(&format!("{}/next", last.path));
    let next = Announced { poll: id, path, ..last };
    next.step("publish-roll", &json!({ "roll_version": handover["roll"]["version"] }));
    announce_and_open(server, next, &tellers)
}

fn choice() -> Value {
    let offers =
        ["绿园物业", "万家物业", "安居物业"].map(|name| json!({ "name": name, "cells": ["三年"] }));
    json!({
        "type": "choice",
        "subject": "property_company",
        "title": "选聘物业公司",
        "columns": ["期限"],
        "offers": offers
    })
}

/// Runs three polls, and returns the moves that were refused at least once.
fn run(seed: u64) -> BTreeSet<Move> {
    println!("seed {seed}");
    let server = Server::on_sqlite();
    let mut rng = ChaCha20Rng::seed_from_u64(seed);
    let mut desk = open_with_team(&server, FLATS, choice());
    make_chair_a_teller(&desk.open.poll);

    let rounds: [(&str, &[usize], Option<&str>); 3] = [
        ("赵青", &[0, 0], Some("begin-again")),
        ("孙红", &[0, 0, 0, 0, 0, 1, 1, 1, 1, 2], Some("run-off")),
        ("周平", &[0, 0, 1], None),
    ];
    let mut refused = BTreeSet::new();
    for (number, (newcomer, honest_choices, next_step)) in (0..).zip(rounds) {
        let chair = server.sign_in(&desk.open.poll.chair.login, PASSWORD);
        let mut round = Round {
            desk,
            rng: &mut rng,
            held: vec![Held { person: chair, name: "高志强".to_owned() }],
            newcomer,
            next_absentee: FIRST_ABSENTEE,
            paper_count: 0,
            forgeries: Vec::new(),
            refused: BTreeSet::new(),
        };
        round.run(honest_choices, seed % 3 == number);
        refused.append(&mut round.refused);

        let Some(step) = next_step else { break };
        let newcomer = round.held.iter().find(|held| held.name == newcomer).unwrap();
        let name = newcomer.person.get("/api/v1/me").ok(200)["name"].take();
        desk = open_next(round.desk, step);

        // In the next poll, the newcomer is an ordinary teller whose name the owners can check.
        let poll = &desk.open.poll;
        let (_, notice) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
        assert!(notice.to_string().contains(name.as_str().unwrap()), "{notice}");
    }
    refused
}

#[test]
fn one_person_cannot_change_the_votes_unless_the_result_says_so() {
    let refused: BTreeSet<Move> = (0..2).flat_map(run).collect();

    let expected =
        [Move::AddPaper, Move::AddByWitness, Move::AddByCheck, Move::ChangeVote, Move::Count];
    assert_eq!(refused, BTreeSet::from(expected));
}

#[test]
#[ignore = "long; by hand"]
fn one_person_cannot_change_the_votes_in_many_more_orders() {
    for seed in 2..30 {
        run(seed);
    }
}

//! Continues where `eligibility/random_elections.rs` stops, with random voids, miscounts,
//! objections, rulings and restores. A final result must equal what the owners cast, or disclose
//! the doubt and name who ruled on it. Staff must always have a next step.

use std::collections::BTreeSet;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::{Value, json};
use yepiao::election::record::RecordStage;

use super::model::{Model, PAPER_VOTERS, VOTERS, Vote};
use super::{annul, decrypt, open_with_team, order, recount, revoke, ruling, verdict, wait};
use crate::support::server::{PASSWORD, Server, program};
use crate::voting::opening::DAY;
use crate::voting::paper::{Desk, tally};

const EVENTS_PER_STAGE: usize = 4;

struct Run {
    model: Model,
    rng: ChaCha20Rng,
    /// The kinds of event that have happened.
    events: BTreeSet<String>,
}

impl Run {
    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[usize::try_from(self.rng.next_u32()).unwrap() % options.len()].clone()
    }

    fn one_in(&mut self, count: u32) -> bool {
        self.rng.next_u32().is_multiple_of(count)
    }

    /// Prints an event, so that a failure shows the sequence that led to it.
    fn note(&mut self, event: &str) {
        println!("{event}");
        self.events.insert(event.to_owned());
    }

    fn vote_and_count(&mut self, desk: &mut Desk<'_>) {
        desk.does(0, "", &json!({ "count": PAPER_VOTERS })).ok(201);
        for voter in 0..VOTERS {
            let vote = self.pick(&[Vote::Favour, Vote::Against]);
            let counted = if voter < PAPER_VOTERS {
                desk.votes(voter);
                self.pick(&[vote, Vote::Favour, Vote::Against])
            } else {
                self.vote_by_phone(desk, voter, vote)
            };

            self.model.areas.push(desk.area(&[voter]));
            self.model.cast.push(vote);
            self.model.counted.push(counted);
        }

        desk.closes();
        desk.open.count_papers(desk.tellers.each_ref(), &self.paper_totals());
        decrypt(desk);
    }

    /// Returns the vote that counts, because the chair may void the ballot.
    fn vote_by_phone(&mut self, desk: &Desk<'_>, voter: usize, vote: Vote) -> Vote {
        let open = &desk.open;
        let choice = usize::from(vote == Vote::Against);
        open.votes(&desk.tellers[0], voter, choice, 1);
        if !self.one_in(3) {
            return vote;
        }

        let path = format!("{}/voters/{}/void-ballot", open.poll.path, open.voters[voter].number);
        open.poll.chair.post(&path, &json!({ "reason": "不是本人投的" })).ok(200);
        if self.one_in(3) {
            open.votes(&desk.tellers[0], voter, choice, 2);
            return vote;
        }

        self.note("void");
        self.model.doubted.insert(voter);
        Vote::Absent
    }

    fn paper_totals(&self) -> Value {
        let papers = &self.model.counted[..PAPER_VOTERS];
        let favour = self.model.weigh(papers, &[Vote::Favour]);
        let all = self.model.weigh(papers, &[Vote::Favour, Vote::Against]);
        tally([0, u64::try_from(PAPER_VOTERS).unwrap(), 0, 0], &favour, &all)
    }

    fn play_events(&mut self, desk: &Desk<'_>) {
        self.check(desk);
        for _ in 0..EVENTS_PER_STAGE {
            match self.rng.next_u32() % 8 {
                0..=2 if self.model.recount.is_some() => self.finish_recount(desk),
                0..=2 if desk.open.poll.state() == "counted" => self.publish(desk),
                0 | 3 => self.challenge_ballot(desk),
                1 => self.admit_miscount(desk),
                2 => self.reject_objection(desk),
                _ => self.rule(desk, &["stands", "recount", "annul", "order", "revoke", "publish"]),
            }
            self.check(desk);
        }
    }

    fn publish(&mut self, desk: &Desk<'_>) {
        self.note("publication");
        desk.open.step("publish-result").ok(200);
    }

    fn challenge_ballot(&mut self, desk: &Desk<'_>) {
        self.note("upheld objection");
        let open = &desk.open;
        let voter = self.pick(&Vec::from_iter(0..VOTERS));
        let finding = json!({ "voters": [open.voters[voter].number] });
        open.answer_with(open.raise_objection("ballot"), &finding).ok(200);

        if self.model.doubted.insert(voter) {
            self.model.stands = None;
        }
    }

    fn admit_miscount(&mut self, desk: &Desk<'_>) {
        self.note("admitted miscount");
        let open = &desk.open;
        open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);

        self.model.is_miscount_admitted = true;
        self.model.stands = None;
    }

    fn reject_objection(&mut self, desk: &Desk<'_>) {
        self.note("rejected objection");
        let open = &desk.open;
        let awaited = open.public_result()["awaiting"].take();

        let number = open.raise_objection("result");
        assert_eq!(open.public_result()["awaiting"], awaited);
        open.answer_with(number, &json!({ "decision": "rejected" })).ok(200);
        assert_eq!(open.public_result()["awaiting"], awaited);
    }

    /// Makes one of the rulings that the service offers. Whatever it offers has to succeed.
    fn rule(&mut self, desk: &Desk<'_>, kinds: &[&str]) {
        let open = &desk.open;
        let [first, second] = &desk.tellers;
        let mut options = open.rulings(first)["options"].as_array().unwrap().clone();
        options.retain(|option| kinds.contains(&option["kind"].as_str().unwrap()));
        assert!(!options.is_empty(), "none of {kinds:?} is offered: {:?}", self.model);

        let option = self.pick(&options);
        let kind = option["kind"].as_str().unwrap();
        self.note(kind);
        let by_team = |body: Value| open.rule([first, second], &body);
        let with_operator = |body: Value| open.rule([first, &open.sign_in_operator()], &body);

        match kind {
            "stands" => self.model.stands = Some(by_team(ruling(kind))),
            "recount" => self.model.recount = Some(by_team(recount())),
            "order" => self.model.order = Some(with_operator(order(0))),
            "annul" => {
                let mut body = annul(0);
                body["seals_broken"] = option["needs_broken_seals"].clone();
                self.model.annulment = Some(by_team(body));
            }
            "revoke" => {
                let number = self.pick(option["rulings"].as_array().unwrap()).as_i64().unwrap();
                if self.model.order == Some(number) {
                    with_operator(revoke(number));
                } else {
                    by_team(revoke(number));
                }
                self.model.revoke(number);
            }
            _ => {
                by_team(ruling(kind));
            }
        }
    }

    fn finish_recount(&mut self, desk: &Desk<'_>) {
        self.note("sealed recount");
        self.model.counted[..PAPER_VOTERS].copy_from_slice(&self.model.cast[..PAPER_VOTERS]);
        self.model.is_miscount_admitted = false;
        self.model.recount = None;
        self.model.stands = None;

        desk.open.count_papers([&desk.open.poll.chair, &desk.tellers[0]], &self.paper_totals());
    }

    fn check(&self, desk: &Desk<'_>) {
        let model = &self.model;
        let open = &desk.open;
        let result = open.public_result();
        let options = &result["certified"]["items"][0]["options"];
        assert_eq!(options[0]["both"], model.weigh(&model.counted, &[Vote::Favour]), "{model:?}");
        assert_eq!(verdict(&result), model.decide(&model.counted), "{model:?}");
        assert_eq!(result["annulled"] == json!([0]), model.is_annulled(), "{model:?}");

        let (task, refusal) = match result["awaiting"].as_str() {
            None => return assert!(!model.must_wait(), "nothing is awaited: {model:?}"),
            Some("recount") => ("recount_papers", "recount_running"),
            Some(_) => ("propose_ruling", "ruling_needed"),
        };
        let has_cause =
            model.recount.is_some() || model.is_miscount_admitted || !model.doubted.is_empty();
        assert!(has_cause, "the result waits without a cause: {model:?}");
        assert!(open.has_own_task(&desk.tellers[0], task), "no task {task}: {model:?}");
        if open.poll.state() == "published" {
            open.try_finalize().problem(409, refusal);
        }
    }

    fn revoke_annulments(&mut self, desk: &Desk<'_>) {
        let open = &desk.open;
        if let Some(number) = self.model.order.take() {
            open.rule([&desk.tellers[0], &open.sign_in_operator()], &revoke(number));
        }
        if let Some(number) = self.model.annulment.take() {
            open.rule(desk.tellers.each_ref(), &revoke(number));
        }
        self.check(desk);
    }

    /// Takes the steps that the service asks for, until the result becomes final by itself.
    fn settle(&mut self, desk: &mut Desk<'_>, kinds: &[&str]) {
        if desk.open.poll.state() == "counted" {
            self.publish(desk);
        }
        // The service can only know of a miscount if somebody objects.
        if self.model.is_miscounted() && !self.model.is_miscount_admitted {
            self.admit_miscount(desk);
        }

        // The longest way is to order a recount, seal it and rule on the remaining doubts.
        for _ in 0..3 {
            match desk.open.public_result()["awaiting"].as_str() {
                None => break,
                Some("recount") => self.finish_recount(desk),
                Some(_) => self.rule(desk, kinds),
            }
            self.check(desk);
        }
        assert_eq!(desk.open.public_result()["awaiting"], Value::Null, "{:?}", self.model);

        wait(desk, 45 * DAY);
        desk.open.poll.comes_to("final");
    }

    fn check_final_result(&mut self, desk: &Desk<'_>) {
        self.check(desk);
        let result = desk.open.corrected_result();
        let record = desk.open.record(RecordStage::Counted);
        assert_eq!(json!(record.annulled()), result["annulled"]);

        let model = &self.model;
        if model.counted != model.cast {
            assert_eq!(result["disclosure"]["clean"], false, "{model:?}");
        }
        if verdict(&result) == model.decide(&model.cast) && !model.is_annulled() {
            return self.note("true result");
        }

        let number = model.order.or(model.annulment).or(model.stands).expect("nobody ruled");
        let mut rulings = result["rulings"].as_array().unwrap().iter();
        let ruling = rulings.find(|ruling| ruling["number"] == number).unwrap();
        assert_eq!(ruling["state"], "confirmed");
        assert!(ruling["proposed_by"].is_string() && ruling["confirmed_by"].is_string());

        if !model.is_annulled() {
            assert_eq!(result["disclosure"]["could_change"], true, "{model:?}");
            self.note("wrong result that stands");
        }
    }
}

fn locate(server: &Server, name: &str) -> String {
    server.folder().join(name).to_str().unwrap().to_owned()
}

fn restore_backup(server: Server) -> Server {
    let database = format!("sqlite:{}", locate(&server, "restored.db"));
    program(&["restore", "--database", &database, &locate(&server, "backup.db")]).ok();
    server.restarted_on(&database)
}

fn resume_log(server: &Server, checkpoint: &str) {
    let [secrets, saved] = ["secrets.toml", "checkpoint.txt"].map(|name| locate(server, name));
    std::fs::write(&saved, checkpoint).unwrap();

    let now = server.now().to_string();
    let service = ["--database", server.database(), "--secrets-file", &secrets];
    let clock = ["--test-clock", "--test-clock-from", &now];
    program(&[&["admin", "resume", "--accept-loss", &saved][..], &service, &clock].concat()).ok();
}

fn run_dispute(seed: u64) -> BTreeSet<String> {
    println!("seed {seed}");
    let rng = ChaCha20Rng::seed_from_u64(seed);
    let mut run = Run { model: Model::default(), rng, events: BTreeSet::new() };
    let mut server = Server::spawn(None);
    let mut desk = open_with_team(&server, u32::try_from(VOTERS).unwrap());
    run.vote_and_count(&mut desk);
    run.play_events(&desk);

    if run.one_in(2) {
        run.note("backup");
        program(&["backup", "--database", server.database(), &locate(&server, "backup.db")]).ok();
        let backed_up = run.model.clone();
        run.play_events(&desk);

        run.note("restore");
        let checkpoint = server.get(&desk.open.path("log/checkpoint")).text;
        let logins = desk.tellers.map(|teller| teller.login);
        let detached = desk.open.put_away();
        server = restore_backup(server);
        let open = detached.on(&server, 0);
        resume_log(&server, &checkpoint);

        let tellers = logins.map(|login| server.sign_in(&login, PASSWORD));
        desk = Desk { server: &server, open, tellers };
        run.model = backed_up;
    }

    run.play_events(&desk);

    // Left to chance, almost every poll would end annulled and have no result to compare.
    if seed % 3 == 2 {
        run.settle(&mut desk, &["stands", "recount", "annul"]);
    } else {
        run.revoke_annulments(&desk);
        run.settle(&mut desk, &["stands", "recount"]);
    }
    run.check_final_result(&desk);
    run.events
}

#[test]
fn a_final_result_is_true_or_names_who_ruled_on_it() {
    let events: BTreeSet<String> = (0..6).flat_map(run_dispute).collect();

    let required = [
        "void",
        "upheld objection",
        "admitted miscount",
        "sealed recount",
        "stands",
        "annul",
        "order",
        "revoke",
        "restore",
        "true result",
        "wrong result that stands",
    ];
    for event in required {
        assert!(events.contains(event), "no seed covers {event}");
    }
}

#[test]
#[ignore = "long; by hand"]
fn a_final_result_is_true_or_names_who_ruled_on_it_for_more_seeds() {
    for seed in 6..40 {
        run_dispute(seed);
    }
}

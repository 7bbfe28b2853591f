//! Runs paper-only polls in which staff omit, repeat, delay and reorder their steps at random.
//! Every envelope must be counted once or disclosed, and the team must always be able to finish.

use std::collections::BTreeSet;

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};
use serde_json::{Value, json};

use super::model::{Envelope, Model, VOTERS};
use super::{BOX, Team, Who};
use crate::support::server::Server;
use crate::voting::polls::rfc3339;

const BOXES: [&str; 2] = [BOX, "南门"];

struct Run {
    model: Model,
    rng: ChaCha20Rng,
    /// The kinds of event that have happened.
    events: BTreeSet<&'static str>,
}

impl Run {
    fn below(&mut self, limit: usize) -> usize {
        usize::try_from(self.rng.next_u32()).unwrap() % limit
    }

    fn happens(&mut self, event: &'static str, one_in: usize) -> bool {
        let happens = self.below(one_in) == 0;
        self.note(event, happens)
    }

    fn note(&mut self, event: &'static str, happens: bool) -> bool {
        self.events.extend(happens.then_some(event));
        happens
    }

    fn confirm_list(&mut self, team: &Team<'_>) {
        if self.happens("omitted hand-out", 2) {
            return;
        }

        let missed = self.below(VOTERS);
        let before = self.model.listed.len();
        self.model.listed.extend((0..VOTERS).filter(|voter| *voter != missed));

        let body = json!({ "building": "1", "stair": "1", "except": [missed + 1] });
        let status = team.post(Who::Issuer, "hand-outs", &body).status;
        assert_eq!(status, if self.model.listed.len() > before { 201 } else { 409 });
    }

    fn judge(&mut self, envelope: &Envelope) -> &'static str {
        if !envelope.is_signed || self.happens("mistaken rejection", 5) {
            "unsigned"
        } else {
            "sound"
        }
    }

    fn vote(&mut self, team: &Team<'_>, voter: usize, is_desk_open: bool) {
        let mut serials = vec![team.serials[voter].clone()];
        if self.happens("replacement", 3) {
            serials.push(team.reissue(voter));
        }

        for serial in serials {
            if self.happens("unreturned paper", 5) {
                continue;
            }

            let came_to_desk = is_desk_open && self.happens("desk", 3);
            let is_boxed = !came_to_desk || self.happens("recorded envelope in a box", 2);
            let envelope = Envelope {
                voter,
                serial,
                is_signed: !self.happens("unsigned envelope", 7),
                came_to_desk,
                ballot_box: is_boxed.then(|| BOXES[self.below(2)]),
            };
            if came_to_desk {
                team.receive(&envelope.serial, self.judge(&envelope)).ok(200);
            }
            self.model.envelopes.push(envelope);
        }
    }

    fn empty_box(&mut self, team: &Team<'_>, name: &'static str) {
        let mut contents = self.model.list_contents(name);
        contents.sort_by_cached_key(|_| self.rng.next_u32());
        team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
        team.scan(name, &team.serials[0], "sound").problem(409, "box_unconfirmed");

        let is_miscounted = self.happens("miscounted box", 3);
        let mut seal = team.seal(name, contents.len() + usize::from(is_miscounted));
        if self.model.late_box == Some(name) {
            seal["sealed_at"] = json!(rfc3339(team.end + 60_000));
            seal["late"] = json!(true);
        }
        if self.happens("repeated statement", 2) {
            team.post(Who::Issuer, "boxes/seals", &seal).ok(204);
        }
        team.confirm(&seal);

        for envelope in &contents {
            team.record_opening(Who::Chair).problem(409, "boxes_unbalanced");
            team.scan(name, &envelope.serial, self.judge(envelope)).ok(200);
            if self.happens("repeated scan", 4) {
                team.scan(name, &envelope.serial, "sound").problem(409, "paper_returned");
            }
        }

        if is_miscounted {
            team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
            seal["envelopes"] = json!(contents.len());
            seal["reason"] = json!("多数了一个");
            team.confirm(&seal);
        }
    }

    /// Looks at the envelopes that the service lists for review, and at no others.
    fn review(&mut self, team: &Team<'_>) {
        for rejected in team.get("papers/review")["rejected"].as_array().unwrap() {
            let serial = &rejected["serial"];
            let envelope = self.model.envelopes.iter().find(|one| one.serial == *serial).unwrap();
            if envelope.is_signed {
                let status = team.reverse(Who::Issuer, serial).status;
                assert_eq!(status, if self.model.is_valid(envelope) { 200 } else { 409 });
            }
        }

        for double in team.get("papers/review")["doubles"].as_array().unwrap() {
            self.events.insert("two envelopes");
            for who in [Who::Scanner, Who::Chair] {
                team.record_opening(who).problem(409, "envelopes_unsettled");
                team.choose(who, &double["envelopes"][0]["serial"]).ok(204);
            }
        }
    }

    fn check_result(&self, team: &mut Team<'_>) {
        let expected = self.model.list_counted();
        let papers = team.get("papers/list?limit=200");
        let valid =
            papers["items"].as_array().unwrap().iter().filter(|one| one["state"] == "valid");
        assert_eq!(valid.map(|one| one["serial"].to_string()).collect::<BTreeSet<_>>(), expected);

        let facts = &team.finish(u64::try_from(expected.len()).unwrap(), &[])["facts"];
        let to_count = |value: &Value| usize::try_from(value.as_u64().unwrap_or(0)).unwrap();
        let list_incidents = |prefix: &'static str| {
            let incidents = facts["incidents"].as_array().into_iter().flatten();
            incidents.filter(move |one| one["kind"].as_str().unwrap().starts_with(prefix))
        };
        let uncounted: usize = list_incidents("envelope_").map(|one| to_count(&one["count"])).sum();
        assert_eq!(expected.len() + uncounted, self.model.envelopes.len(), "{facts}");

        for (event, kind) in [
            ("late scanning", "boxes_delayed"),
            ("late sealing", "box_sealed_late"),
            ("miscounted box", "box_lowered"),
            ("two envelopes", "double_settled"),
        ] {
            assert_eq!(list_incidents(kind).count() > 0, self.events.contains(event), "{facts}");
        }

        let is_unrecorded = |voter: &usize| match self.model.list_valid(*voter).as_slice() {
            [only] => only.serial != team.serials[*voter] || !self.model.listed.contains(voter),
            _ => false,
        };
        let unrecorded = (0..VOTERS).filter(is_unrecorded).count();
        assert_eq!(to_count(&facts["doubts"]["unrecorded"]["people"]), unrecorded, "{facts}");
    }
}

/// Events that concern a whole poll follow from the seed, so that a few seeds cover all of them.
fn run_poll(seed: u64) -> BTreeSet<&'static str> {
    println!("seed {seed}");
    let rng = ChaCha20Rng::seed_from_u64(seed);
    let mut run = Run { model: Model::default(), rng, events: BTreeSet::new() };
    let server = Server::on_sqlite();
    let mut team = Team::announce(&server, VOTERS, json!({ "box_names": BOXES }));

    run.confirm_list(&team);
    let is_desk_open = !run.note("laptop off", seed % 4 == 3);
    if is_desk_open {
        team.begin_voting();
    }
    for voter in 0..VOTERS {
        run.vote(&team, voter, is_desk_open);
    }
    run.confirm_list(&team);

    run.model.late_box = run.note("late sealing", seed % 3 == 2).then_some(BOXES[1]);
    team.end_voting(if run.note("late scanning", seed % 5 < 2) { 70 } else { 1 });
    let first = run.below(2);
    run.empty_box(&team, BOXES[first]);
    run.empty_box(&team, BOXES[1 - first]);

    run.review(&team);
    run.check_result(&mut team);
    run.events
}

#[test]
fn every_envelope_is_counted_once_or_disclosed() {
    let events: BTreeSet<&str> = (0..6).flat_map(run_poll).collect();

    let required = [
        "omitted hand-out",
        "laptop off",
        "mistaken rejection",
        "recorded envelope in a box",
        "unsigned envelope",
        "two envelopes",
        "miscounted box",
        "repeated statement",
        "repeated scan",
        "late sealing",
        "late scanning",
    ];
    for event in required {
        assert!(events.contains(event), "no seed covers {event}");
    }
}

#[test]
#[ignore = "long; by hand"]
fn every_envelope_is_counted_once_or_disclosed_for_more_seeds() {
    for seed in 6..60 {
        run_poll(seed);
    }
}

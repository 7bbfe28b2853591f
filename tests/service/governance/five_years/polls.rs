//! Performs a poll's tasks and simulates the owners' nominations and votes.

use yepiao::crypto::seed::Seed;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::json::to_canonical;

use super::community::{OWNERS, Simulation, items, text};
use super::doing::phone;
use crate::builders::nominations::{codes, form, unit};
use crate::builders::notices::{begun, filled, seen};
use crate::builders::terms::day;
use crate::builders::{make_key, next_code, request_freeze, rng};
use crate::prelude::*;
use crate::support::values::escaped;

const BOARD: &str = "1号楼公告栏";
/// The roll positions of the candidates in the first election, the by-election and the renewal
/// election (换届). All but the last in each are elected.
const CANDIDATES: [&[usize]; 3] = [&[0, 1, 2, 3, 4, 5], &[5, 6, 7], &[1, 2, 5, 6, 7, 8]];
/// Just over two thirds of the owners vote.
const VOTER_COUNT: usize = 7;

impl<'s> Simulation<'s> {
    /// Wraps a poll in the type that the shared test helpers expect.
    pub(super) fn announced(&self, id: &str) -> Announced<'s> {
        let chair = self.chair.clone();
        let path = format!("{}/polls/{id}", self.path);
        Announced { chair, community: self.community.clone(), poll: id.to_owned(), path, waited: 0 }
    }

    pub(super) fn perform_in_poll(&mut self, task: &Value) {
        let poll = self.announced(
            task["poll"].as_str().unwrap_or_else(|| panic!("nobody knows how to do {task}")),
        );
        let chair = &poll.chair;
        let path = &poll.path;
        let notice_key =
            (poll.poll.clone(), task["subject"].as_str().unwrap_or_default().to_owned());
        match text(&task["kind"]) {
            "write_notice" => {
                let (notice, draft) = begun(chair, path, &json!({ "kind": task["subject"] }));
                chair.put(&notice, "\"1\"", &filled(&draft, &json!([BOARD]))).ok(200);
                request_freeze(chair, &notice, "\"2\"").ok(200);
                self.notices.insert(notice_key, notice);
            }
            "post_notice" => {
                drop(
                    seen(
                        chair,
                        &self.notices[&notice_key],
                        &format!("place={}&seen=hangs", escaped(BOARD)),
                    )
                    .ok(201),
                );
            }
            "publish_roll" => {
                let versions = chair.get(&format!("{}/roll/versions", self.path)).ok(200);
                poll.step("publish-roll", &json!({ "roll_version": versions["items"][0]["id"] }));
            }
            "open_nomination" => drop(poll.step("open-nomination", &json!({}))),
            "nominations" => self.review_nominations(&poll),
            "publish_candidates" => publish_candidates(&poll),
            "announce" => {
                drop(poll.step(
                    "announce",
                    &chair.get(&format!("{path}/road")).ok(200)["proposed_voting"],
                ));
            }
            "name_trustees" => self.trustees = make_key(self.server, &poll),
            "lock_voters" => {
                chair
                    .post(
                        &format!("{path}/voters"),
                        &json!({ "made_by": "service", "because": "业主同意由系统制作" }),
                    )
                    .ok(201);
            }
            "lock_opening" => drop(chair.post(&format!("{path}/opening"), &json!({})).ok(201)),
            "name_tellers" => {
                while self.tellers.len() < 2 {
                    self.tellers.push(chair.add_staff(&self.community, "teller"));
                }
                for teller in &self.tellers {
                    poll.office("PUT", teller, "teller").ok(204);
                }
            }
            "ask_for_confirmation" => {
                let colleague = self.find_colleague();
                let questions = format!("{path}/staff-questions");
                for question in items(&colleague.get(&questions).ok(200)["questions"]) {
                    let body = json!({ "question": question["id"] });
                    colleague.post(&format!("{questions}/confirm"), &body).ok(200);
                }
            }
            "deliveries" => {
                for slip in
                    items(&chair.post(&format!("{path}/slips/print"), &json!({})).ok(200)["slips"])
                {
                    let delivery = json!({ "serial": slip["serial"], "how": "in_person" });
                    chair.post(&format!("{path}/slips/deliveries"), &delivery).ok(201);
                }
            }
            "remind_voters" => self.vote(poll),
            "print_papers" => {
                self.sign_in(&self.tellers[0].login)
                    .post(&format!("{path}/papers"), &json!({ "count": 1 }))
                    .ok(201);
            }
            "finish_count" => {
                let mut open = self.voting.take().unwrap();
                open.poll = poll;
                open.count_comes_to("signing");
                open.opens();
                self.counted_on = day(self.server, 0);
            }
            "post_result" => {
                chair
                    .request("POST", &format!("{path}/publish-result"))
                    .header("If-Match", &chair.get(path).etag())
                    .send()
                    .ok(200);
            }
            "elect_again" => {
                let list = chair.get(&format!("{}/tasks", self.path)).ok(200);
                assert!(
                    task["due"].is_string()
                        && items(&list["tasks"]).iter().all(|task| task["kind"] != "fill_seat"),
                    "{list}"
                );
                chair.request("POST", &format!("{path}/begin-again")).send().ok(201);
            }
            "file_result" => drop(poll.step("file", &json!({}))),
            _ => panic!("nobody knows how to do {task}"),
        }
    }

    /// Submits self-nominations once a poll calls for candidates. Returns whether any were
    /// submitted.
    pub(super) fn stand_for_election(&mut self, list: &Value) -> bool {
        let has_call = |poll: &&Value| {
            let key = (text(&poll["id"]).to_owned(), "call_for_candidates".to_owned());
            poll["state"] == "roll_published" && self.notices.contains_key(&key)
        };
        let Some(poll) = items(&list["polls"]).iter().find(has_call) else {
            return false;
        };
        if !self.nominated_in.insert(text(&poll["id"]).to_owned()) {
            return false;
        }

        let server = self.server;
        let nominations = format!("/api/v1/public/polls/{}/nominations", text(&poll["id"]));
        for &owner in CANDIDATES[self.nominated_in.len() - 1] {
            let flat = unit(&(101 + owner).to_string());
            let name = OWNERS[owner];
            let before = codes(server, &phone(owner)).len();
            let sent = server
                .post(&format!("{nominations}/code"), &json!({ "unit": flat, "name": name }))
                .ok(202);
            let code = next_code(server, &phone(owner), before);
            let body = json!({
                "unit": flat,
                "name": name,
                "challenge": sent["challenge"],
                "code": code,
                "form": form()
            });
            self.nominations.push(text(&server.post(&nominations, &body).ok(201)["id"]).to_owned());
        }
        true
    }

    fn review_nominations(&mut self, poll: &Announced<'s>) {
        let colleague = self.find_colleague();
        let nominations = std::mem::take(&mut self.nominations);
        for (reviewer, title) in [(&poll.chair, "份报名等待审查"), (&colleague, "份报名等同事审查")]
        {
            let list = poll.chair.get(&format!("{}/tasks", self.path)).ok(200);
            let task =
                items(&list["tasks"]).iter().find(|task| task["kind"] == "nominations").unwrap();
            assert_eq!(task["title"]["zh"], format!("{} {title}", nominations.len()));
            for id in &nominations {
                let path = format!("{}/nominations/{id}", poll.path);
                let etag = reviewer.request("POST", &format!("{path}/look")).send().etag();
                let review =
                    reviewer.request("POST", &format!("{path}/reviews")).header("If-Match", &etag);
                review.json(&json!({ "verdict": "accept" })).send().ok(200);
            }
        }
    }

    /// Casts enough ballots for a quorum. Unless `is_divided` is set, everyone votes for the
    /// matter, or for all candidates but the last.
    fn vote(&mut self, poll: Announced<'s>) {
        let open = Open::after(self.server, poll, std::mem::take(&mut self.trustees), 0);
        let is_election =
            open.poll.chair.get(&open.poll.path).ok(200)["items"][0]["type"] == "committee";
        let answers: Vec<bool> = if is_election {
            let loser = OWNERS[*CANDIDATES[self.nominated_in.len() - 1].last().unwrap()];
            items(&self.server.get(&open.path("candidates")).ok(200)["candidates"])
                .iter()
                .map(|one| one["name"] != loser)
                .collect()
        } else {
            vec![true, false, false]
        };

        let teller = self.sign_in(&self.tellers[0].login);
        for (voter, seed) in open.voters.iter().take(VOTER_COUNT).zip(1..) {
            let scattered = (0..answers.len())
                .map(|index| index == usize::from(seed) % answers.len())
                .collect();
            let own_answers = if self.is_divided { scattered } else { answers.clone() };
            let matters = open
                .election
                .parameters()
                .questions
                .iter()
                .skip(1)
                .map(|_| vec![true, false, false]);
            let selections: Vec<Selection> =
                std::iter::once(own_answers).chain(matters).map(Selection::Answers).collect();
            let sealed = Sealer::new(&open.election).seal(
                &voter.credential.decode().unwrap(),
                &selections,
                Seed::new([seed; 32]),
            );
            let ballot =
                to_canonical(&sealed.unwrap().sign(&voter.secret, &mut rng()).unwrap()).unwrap();
            let ballot = String::from_utf8(ballot).unwrap();
            open.cast(&open.token(&teller, voter), &ballot, Some(&open.hints(&ballot))).ok(201);
        }
        self.voting = Some(open);
    }
}

/// Publishes the candidates by stroke count, breaking ties by order of nomination.
fn publish_candidates(poll: &Announced<'_>) {
    let proposal = poll.chair.get(&format!("{}/candidates", poll.path)).ok(200);
    let groups = items(&proposal["groups"]);
    let order: Vec<&Value> = groups
        .iter()
        .flat_map(|group| items(&group["members"]))
        .map(|member| &member["number"])
        .collect();

    let body = if order.len() > groups.len() {
        json!({ "rule": "strokes", "order": order, "reason": "笔画相同的，按报名先后" })
    } else {
        json!({ "rule": "strokes" })
    };
    poll.step("publish-candidates", &body);
}

//! A programmer who reads only `road` and the hints gets from an empty service to a signed tally.

use crate::builders::drafts::election;
use crate::builders::nominations::form;
use crate::builders::polls::step;
use crate::builders::trustees::Program;
use crate::builders::{Voter, publish_paper_poll, rfc3339, roll};
use crate::prelude::*;

const OWNERS: [&str; 6] = ["丁文华", "王秀兰", "叶建国", "刘桂英", "李志强", "陈玉梅"];
const REASON: &str = "试用，结果不作数。";
const MINUTE: i64 = 60_000;

/// The calls that the last `road` or hint named, each as a method and the end of a path.
struct Directions(Vec<(String, String)>);

impl Directions {
    #[track_caller]
    fn from_hint(refused: &Answer, status: u16, code: &str) -> Self {
        let problem = refused.problem(status, code);
        let quoted = problem["hint"].as_str().unwrap().split('`');
        let calls = quoted.filter_map(|text| text.split_once(" …"));
        Self(calls.map(|(method, path)| (method.to_owned(), path.to_owned())).collect())
    }

    /// Also checks that the plan's periods run forwards, and that every blocker names a call.
    #[track_caller]
    fn from_road(poll: &Announced<'_>, state: &str) -> Self {
        let road = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
        assert_eq!(road["state"], state);

        for stage in road["plan"].as_array().unwrap() {
            // The filing deadline is fixed by law, and can come before the result is final.
            if let Some(until) = stage["until"].as_str().filter(|_| stage["state"] != "filed") {
                assert!(stage["from"].as_str().unwrap() <= until, "{stage}");
            }
        }
        for blocker in road["next"]["blockers"].as_array().into_iter().flatten() {
            assert!(blocker["hint"]["en"].as_str().unwrap().contains(" …/"), "{blocker}");
        }

        let text = |call: &Value, field: &str| call[field].as_str().unwrap().to_owned();
        let calls = road["calls"].as_array().unwrap().iter();
        Self(calls.map(|call| (text(call, "method"), text(call, "path"))).collect())
    }

    fn names(&self, method: &str, path: &str) -> bool {
        let ends_with = |pattern: &str| {
            let mut actual = path.rsplit('/');
            pattern.trim_start_matches('/').rsplit('/').all(|expected| {
                actual.next().is_some_and(|part| part == expected || expected.starts_with('{'))
            })
        };
        self.0.iter().any(|(named, pattern)| named == method && ends_with(pattern))
    }

    /// Returns the path after asserting that the call was named.
    #[track_caller]
    fn follow<'p>(&self, method: &str, path: &'p str) -> &'p str {
        assert!(self.names(method, path), "{method} {path} is not in {:#?}", self.0);
        path
    }

    #[track_caller]
    fn post(&self, person: &Person<'_>, path: &str, body: &Value) -> Answer {
        person.post(self.follow("POST", path), body)
    }

    #[track_caller]
    fn step(&self, poll: &Announced<'_>, name: &str, body: &Value) -> Answer {
        self.follow("POST", &format!("{}/{name}", poll.path));
        step(&poll.chair, &poll.path, name, body)
    }
}

fn secret_of(issued: &Value) -> &str {
    issued["link"].as_str().unwrap().split_once('#').unwrap().1
}

fn create_poll(server: &Server) -> Announced<'_> {
    let told = Directions::from_hint(&server.get("/api/v1/communities"), 401, "not_signed_in");
    told.follow("POST", "/api/v1/invitations/accept");
    told.follow("POST", "/api/v1/sessions");
    let chair = server.operator();

    let community = json!({ "name": "试用小区", "address": "青竹路1号", "rules": "national" });
    let community = told.post(&chair, "/api/v1/communities", &community).created();
    let polls = format!("/api/v1/communities/{community}/polls");
    let draft = json!({ "title": "试选", "items": [election()] });

    let detour = Directions::from_hint(&told.post(&chair, &polls, &draft), 403, "forbidden");
    let invitations = format!("/api/v1/communities/{community}/invitations");
    let invitation = detour.post(&chair, &invitations, &json!({ "role": "chair" })).ok(201);
    let secret = json!({ "secret": secret_of(&invitation) });
    assert!(detour.post(&chair, "/api/v1/invitations/join", &secret).status < 300);

    let poll = told.post(&chair, &polls, &draft).created();
    let path = format!("{polls}/{poll}");
    told.follow("GET", &format!("{path}/road"));
    Announced { chair, community, poll, path, waited: 0 }
}

fn publish_roll(poll: &Announced<'_>) {
    let told = Directions::from_road(poll, "draft");
    let to_row = |(room, name): (u32, &str)| json!({ "building": "1", "room": room.to_string(), "area_centi_m2": 8900, "name": name });
    let rows: Vec<Value> = (101..).zip(OWNERS).map(to_row).collect();
    let path = format!("/api/v1/communities/{}/roll/import-rows", poll.community);
    let import = told.post(&poll.chair, &path, &json!({ "rows": rows, "take": true })).ok(201);

    told.follow("GET", &poll.path);
    told.step(poll, "publish-roll", &json!({ "roll_version": import["roll"] })).ok(200);
}

/// Returns the chair's two colleagues.
fn publish_candidates<'s>(server: &'s Server, poll: &Announced<'_>) -> [Person<'s>; 2] {
    let told = Directions::from_road(poll, "roll_published");
    let forms = format!("/api/v1/public/polls/{}/nominations/forms", poll.poll);
    let nominate = |(room, name): (u32, &str)| {
        let unit = json!({ "building": "1", "room": room.to_string() });
        let body = json!({ "unit": unit, "name": name, "form": form() });
        let id = server.post(told.follow("POST", &forms), &body).created();
        format!("{}/nominations/{id}", poll.path)
    };
    let nominations: Vec<String> = (101..).zip(OWNERS).map(nominate).collect();

    let review = |reviewer: &Person<'_>, nomination: &str| {
        let etag = reviewer.request("POST", &format!("{nomination}/look")).send().etag();
        let request = reviewer.request("POST", &format!("{nomination}/reviews"));
        let verdict = json!({ "verdict": "accept", "saw_document": true });
        request.header("If-Match", &etag).json(&verdict).send()
    };
    let early = review(&poll.chair, &nominations[0]);
    let told = Directions::from_hint(&early, 409, "reviews_not_begun");
    let waiver = json!({ "override_reasons": { "roll": REASON } });
    told.step(poll, "open-nomination", &waiver).ok(200);

    let told = Directions::from_road(poll, "nominating");
    let names = ["吴芳", "郑刚"];
    let colleagues = names.map(|name| json!({ "name": name, "side": "owners" }));
    let team = json!({ "chair_side": "office", "colleagues": colleagues, "key_holders": "team" });
    let mut one_short = team.clone();
    one_short["colleagues"].as_array_mut().unwrap().pop();
    let refused = told.post(&poll.chair, &format!("{}/team", poll.path), &one_short);
    assert_eq!(refused.problem(400, "bad_body")["errors"][0]["detail"], "应正好有 2 项");

    let team = told.post(&poll.chair, &format!("{}/team", poll.path), &team).ok(201);
    told.follow("POST", "/api/v1/invitations/accept");
    let colleagues = [0, 1].map(|index: usize| {
        server.accept_invitation_as(secret_of(&team["invitations"][index]), names[index])
    });

    for nomination in &nominations {
        told.follow("POST", &format!("{nomination}/look"));
        told.follow("POST", &format!("{nomination}/reviews"));
        for reviewer in &colleagues {
            review(reviewer, nomination).ok(200);
        }
    }
    told.step(poll, "publish-candidates", &json!({ "rule": "strokes" })).ok(200);

    let unit = json!({ "building": "1", "room": "101" });
    let late = server.post(&forms, &json!({ "unit": unit, "name": OWNERS[0], "form": form() }));
    let told = Directions::from_hint(&late, 409, "nomination_closed");
    told.follow("POST", &format!("{}/go-back", poll.path));
    colleagues
}

fn make_key(server: &Server, poll: &Announced<'_>, team: [&Person<'_>; 3]) -> Vec<Program> {
    let told = Directions::from_road(poll, "candidates_published");
    told.follow("POST", &format!("/api/v1/public/communities/{}/claims", poll.community));
    told.follow("POST", &format!("/api/v1/communities/{}/claims/ID/confirm", poll.community));

    let path = format!("{}/team/trustee-link", poll.path);
    let join = |(number, person): (usize, &Person<'_>)| {
        let link = person.request("POST", told.follow("POST", &path)).send().ok(201);
        Program::new(secret_of(&link), number)
    };
    let mut trustees: Vec<Program> = (1..).zip(team).map(join).collect();

    told.follow("POST", "/api/v1/public/trustee/table");
    told.follow("POST", "/api/v1/public/trustee/messages");
    for _ in 0..4 {
        for trustee in &mut trustees {
            trustee.exchange_messages(server);
        }
    }
    trustees
}

fn open_voting(server: &Server, poll: &Announced<'_>) {
    let told = Directions::from_road(poll, "candidates_published");
    assert!(!told.names("POST", "/api/v1/public/trustee/messages"));
    let opens = server.now().as_millisecond() + MINUTE;
    let mut meeting = json!({ "opens": rfc3339(opens), "closes": rfc3339(opens + 4 * MINUTE) });

    let told = Directions::from_hint(&told.step(poll, "announce", &meeting), 409, "period_runs");
    meeting["override_reasons"] =
        json!({ "candidates": REASON, "notice": REASON, "vote_window": REASON });
    told.step(poll, "announce", &meeting).ok(200);

    let told = Directions::from_road(poll, "announced");
    told.post(&poll.chair, &format!("{}/opening", poll.path), &json!({})).ok(201);

    let told = Directions::from_road(poll, "announced");
    assert!(!told.names("POST", &format!("{}/opening", poll.path)));
    let waiver = json!({ "override_reasons": { "notice": REASON } });
    told.step(poll, "open", &waiver).ok(200);

    let told = Directions::from_road(poll, "announced");
    assert!(!told.names("POST", &format!("{}/open", poll.path)));
    told.follow("GET", &format!("/api/v1/public/polls/{}", poll.poll));
    server.wait(60);
}

fn vote(open: &mut Open<'_>, witness: &Person<'_>) {
    let poll = &open.poll;
    let told = Directions::from_road(poll, "open");
    let printed = told.post(&poll.chair, &format!("{}/slips/print", poll.path), &json!({})).ok(200);
    let slips = printed["slips"].as_array().unwrap();
    open.voters = slips.iter().map(|slip| Voter::of(slip, &poll.poll)).collect();

    for call in ["challenges", "cast-sessions", "cast-sessions/token", "ballots"] {
        told.follow("POST", &open.path(call));
    }
    told.follow("POST", &format!("{}/attestations", poll.path));
    for voter in &open.voters {
        let ballot = open.mark(voter, &[0, 1, 2, 3, 4], 1);
        open.cast(&open.token(witness, voter), &ballot, None).ok(201);
    }
    told.follow("GET", &open.path("count"));
}

fn road_and_hints_lead_from_an_empty_service_to_a_signed_tally(server: &Server) {
    let poll = create_poll(server);
    publish_roll(&poll);
    let [first, second] = publish_candidates(server, &poll);
    let trustees = make_key(server, &poll, [&poll.chair, &first, &second]);
    open_voting(server, &poll);

    let mut open = Open::without_slips(server, poll, trustees);
    vote(&mut open, &first);
    server.wait(4 * 60);
    open.count_comes_to("signing");

    let told = Directions::from_hint(&open.step("publish-result"), 409, "wrong_state");
    told.follow("GET", &format!("{}/road", open.poll.path));
    let told = Directions::from_road(&open.poll, "closed");
    told.follow("GET", "/api/v1/public/trustee/record");
    told.follow("POST", "/api/v1/public/trustee/signature");
    told.follow("POST", "/api/v1/public/trustee/share");
    open.opens();

    let told = Directions::from_road(&open.poll, "counted");
    told.step(&open.poll, "publish-result", &json!({})).ok(200);

    let told = Directions::from_road(&open.poll, "published");
    for file in ["result", "certificate.jws", "jwks.json", "record"] {
        assert_eq!(server.get(told.follow("GET", &open.path(file))).status, 200);
    }
}

fn road_names_only_calls_that_exist_for_a_paper_poll(server: &Server) {
    let document = server.get("/api/openapi.json").ok(200);
    let check = |poll: &Announced<'_>, state: &str| {
        let told = Directions::from_road(poll, state);
        for (method, path) in &told.0 {
            let path = path.replace(&poll.community, "{community}").replace(&poll.poll, "{poll}");
            assert!(document["paths"][&path][method.to_lowercase()].is_object(), "{method} {path}");
        }
        assert!(!told.names("POST", "/api/v1/public/trustee/messages"));
    };

    let mut poll = publish_paper_poll(server, &roll(3));
    check(&poll, "roll_published");
    poll.wait(server, 13 * DAY);
    poll.announce();
    check(&poll, "announced");
    poll.prepares();
    poll.wait(server, 21 * DAY);
    poll.comes_to("open");
    check(&poll, "open");
}

stories!(
    road_and_hints_lead_from_an_empty_service_to_a_signed_tally,
    road_names_only_calls_that_exist_for_a_paper_poll,
);

//! Paper-only polls in which the service is the trustee.

use crate::builders::papers::{tally, weight};
use crate::builders::{TRUSTEES, list_kinds, make_key, read_list, roll};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::PAPER;

/// The area of the only flat, in 0.01 m².
const AREA: u64 = 8000;

fn poll_body(paper_only: bool) -> Value {
    let item = json!({ "type": "matter", "subject": "other_major", "title": "是否修水泵" });
    json!({ "title": "业主大会", "items": [item], "paper_only": paper_only })
}

fn announce_and_freeze<'s>(server: &'s Server, poll: &mut Announced<'s>) {
    let timeline = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
    poll.step("publish-roll", &json!({ "roll_version": timeline["next"]["roll_version"] }));

    poll.wait(server, 13 * DAY);
    poll.announce();

    poll.create_voters("只用纸质选票");
}

fn announce_paper_poll(server: &Server, voters: u32) -> Announced<'_> {
    let mut poll = PollBuilder::new(server).roll(&roll(voters)).body(&poll_body(true)).draft();
    announce_and_freeze(server, &mut poll);
    poll
}

fn service_key() -> Value {
    json!({ "service_key": true })
}

fn request_service_key(poll: &Announced<'_>) -> Answer {
    poll.chair.post(&format!("{}/opening", poll.path), &service_key())
}

fn has_task(poll: &Announced<'_>, kind: &str) -> bool {
    list_kinds(&read_list(&poll.chair, &poll.community)).contains(&kind)
}

fn cast_and_count_one_paper<'s>(server: &'s Server, poll: &mut Announced<'s>) {
    let papers = format!("{}/papers", poll.path);
    let tellers = [poll.appoints("teller"), poll.appoints("teller")];
    tellers[0].post(&papers, &json!({ "count": 1 })).ok(201);
    let issue = json!({ "voters": [{ "number": 1 }], "handed": true });
    let issued = tellers[0].post(&format!("{papers}/issue"), &issue).ok(200);
    let envelope = json!({ "serial": issued["papers"][0]["serial"], "envelope": "sound" });
    tellers[1].post(&format!("{papers}/return"), &envelope).ok(200);

    poll.wait(server, 12 * DAY);
    poll.comes_to("closed");
    let tellers = tellers.map(|teller| server.sign_in(&teller.login, PASSWORD));
    let totals = tally([0, 1, 0, 0], &weight(1, AREA), &weight(1, AREA));
    for teller in &tellers {
        teller.post(&format!("{papers}/tally"), &totals).ok(200);
    }

    let upload = tellers[0].request("PUT", &format!("{papers}/scan"));
    let scan = upload.raw("application/octet-stream", PAPER.as_bytes()).send().ok(200);
    tellers[1].post(&format!("{papers}/seal"), &scan).ok(200);
}

#[test]
fn a_paper_only_poll_is_counted_without_a_key_file_even_after_a_restart() {
    let server = Server::spawn(None);
    let poll = announce_paper_poll(&server, 1);
    assert!(!has_task(&poll, "name_trustees"));
    assert_eq!(poll.prepares()["service_key"], true);

    let Announced { chair, community, poll, path, waited } = poll;
    let login = chair.login;
    let server = server.resumed();
    let chair = server.sign_in(&login, PASSWORD);
    let mut poll = Announced { chair, community, poll, path, waited };

    poll.wait(&server, 21 * DAY);
    poll.comes_to("open");
    cast_and_count_one_paper(&server, &mut poll);
    poll.comes_to("counted");

    let public = format!("/api/v1/public/polls/{}", poll.poll);
    let result = server.get(&format!("{public}/result")).ok(200);
    assert_eq!(result["certified"]["items"][0]["readings"]["by_rule"]["verdict"], "carried");

    let record = server.folder().join("record.zip");
    std::fs::write(&record, server.get(&format!("{public}/record")).bytes).unwrap();
    let report = program(&["verify", record.to_str().unwrap(), "--json"]).ok();
    assert!(report.contains("service_trustee"), "{report}");
}

fn a_restarted_poll_that_takes_phone_votes_gets_no_service_key(server: &Server) {
    let mut poll = announce_paper_poll(server, 1);
    request_service_key(&poll).ok(201);
    let edit = |poll: &Announced<'_>| {
        poll.chair.put(&poll.path, &poll.chair.get(&poll.path).etag(), &poll_body(false))
    };
    assert_eq!(edit(&poll).status, 409);

    let handover = poll.chair.get(&format!("{}/next", poll.path)).ok(200);
    assert_eq!(handover.get("trustees"), None);

    poll.step("cancel", &json!({ "reason": "改用手机投票" }));
    let again = poll.chair.request("POST", &format!("{}/begin-again", poll.path)).send().ok(201);
    let id = again["id"].as_str().unwrap();
    poll.path = poll.path.replace(&poll.poll, id);
    poll.poll = id.to_owned();
    edit(&poll).ok(200);
    announce_and_freeze(server, &mut poll);

    let refusal = request_service_key(&poll).problem(422, "field_invalid");
    assert!(refusal.to_string().contains("not_paper_only"), "{refusal}");
    poll.chair.get(&format!("{}/trustees", poll.path)).problem(404, "not_found");
    assert!(has_task(&poll, "name_trustees"));
}

fn the_service_replaces_trustees_only_on_request_and_before_they_have_keys(server: &Server) {
    let poll = announce_paper_poll(server, 1);
    make_key(server, &poll);
    request_service_key(&poll).problem(409, "trustees_began");

    let trustees = format!("{}/trustees", poll.path);
    poll.chair.post(&trustees, &json!({ "singles": TRUSTEES, "anew": true })).ok(201);
    poll.chair.post(&format!("{}/opening", poll.path), &json!({})).problem(409, "trustees_missing");
    request_service_key(&poll).ok(201);
    let listed = poll.chair.get(&trustees).ok(200);
    assert_eq!(listed["trustees"], json!([{ "place": 1, "name": "本系统" }]));
}

fn the_service_does_not_decrypt_an_electronic_ballot(server: &Server) {
    let poll = announce_paper_poll(server, 1);
    poll.prepare_with(&service_key());

    // No route can change the voting method now.
    execute(server, "UPDATE polls SET meaning = '{}', version = version + 1;");
    let mut open = Open::after(server, poll, Vec::new(), 21 * DAY);
    let token = open.token(&open.poll.appoints("teller"), &open.voters[0]);
    open.cast(&token, &open.ballot(&open.voters[0], 0, 1), None).ok(201);

    open.poll.wait(server, 14 * DAY);
    let read_count = || server.get(&open.path("count")).ok(200);
    wait_for("the sums", || read_count()["ballots"] == 1);

    assert_eq!(read_count()["trustees"], json!([{ "place": 1, "name": "本系统" }]));
    assert_eq!(read_count()["stage"], "signing");
}

fn the_team_can_change_after_the_lock_but_cannot_take_the_key(server: &Server) {
    let poll = announce_paper_poll(server, 1);
    request_service_key(&poll).ok(201);
    let appoint = |key_holders: &str| {
        let colleagues = ["刘敏", "陈志远"].map(|name| json!({ "name": name, "side": "owners" }));
        let body =
            json!({ "chair_side": "office", "colleagues": colleagues, "key_holders": key_holders });
        poll.chair.post(&format!("{}/team", poll.path), &body)
    };

    appoint("chair").problem(409, "opening_prepared");
    appoint("others").ok(201);
}

fn printing_stays_a_task_until_every_voter_has_a_paper(server: &Server) {
    let poll = announce_paper_poll(server, 2);
    make_key(server, &poll);
    poll.prepares();
    let teller = poll.appoints("teller");
    let is_due = || list_kinds(&read_list(&teller, &poll.community)).contains(&"print_papers");
    teller.post(&format!("{}/papers", poll.path), &json!({ "count": 2 })).ok(201);

    for number in [1, 2] {
        assert!(is_due(), "voter {number} has no paper");
        let issue = json!({ "voters": [{ "number": number }] });
        teller.post(&format!("{}/papers/issue", poll.path), &issue).ok(200);
    }
    assert!(!is_due());
}

stories!(
    a_restarted_poll_that_takes_phone_votes_gets_no_service_key,
    the_service_replaces_trustees_only_on_request_and_before_they_have_keys,
    the_service_does_not_decrypt_an_electronic_ballot,
    the_team_can_change_after_the_lock_but_cannot_take_the_key,
    printing_stays_a_task_until_every_voter_has_a_paper,
);

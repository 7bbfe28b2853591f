//! Tests that a step for two people cannot be done by one person with two accounts.

mod canvassers;
mod confirmations;
mod early_resets;
mod faults;
mod linked_ballots;

use crate::builders::identity_checks::write_roll;
use crate::builders::notices::{begun, filled, seen};
use crate::builders::papers::{tally, weight};
use crate::builders::{
    BOARDS, Desk, Stage, read_disclosure, request_freeze, take_over, verify_record,
};
use crate::prelude::*;
use crate::support::server::secret;
use crate::support::values::escaped;

const TELLERS: [&str; 2] = ["刘敏", "陈志远"];

/// Opens a poll whose team of three was named before the meeting notice. Each flat has 80 m².
fn open_with_team<'s>(server: &'s Server, flats: usize, item: Value) -> Desk<'s> {
    let (poll, tellers) = prepare_with_team(server, flats, item);
    announce_and_open(server, poll, &tellers)
}

/// Names the team and publishes the roll.
fn prepare_with_team(
    server: &Server,
    flats: usize,
    item: Value,
) -> (Announced<'_>, [Person<'_>; 2]) {
    let stage = Stage::new(server, &[item]);
    let colleagues = TELLERS.map(|name| json!({ "name": name, "side": "owners" }));
    let team = json!({ "chair_side": "office", "colleagues": colleagues, "key_holders": "team" });
    let named = stage.chair.post(&format!("{}/team", stage.poll), &team).ok(201);
    let tellers = [0, 1].map(|index| {
        let link = secret(named["invitations"][index]["link"].as_str().unwrap());
        server.accept_invitation_as(&link, TELLERS[index])
    });
    stage.publishes(&write_roll(flats));

    let community = stage.community.rsplit('/').next().unwrap().to_owned();
    let poll =
        Announced { chair: stage.chair, community, poll: stage.id, path: stage.poll, waited: 0 };
    (poll, tellers)
}

fn open_proposal(server: &Server) -> Desk<'_> {
    open_with_team(server, 3, matter("是否续聘物业"))
}

fn announce_and_open<'s>(
    server: &'s Server,
    mut poll: Announced<'s>,
    tellers: &[Person<'s>; 2],
) -> Desk<'s> {
    poll.wait(server, 13 * DAY);
    poll.announce();

    let open = Open::of(server, poll);
    let tellers = tellers.each_ref().map(|teller| server.sign_in(&teller.login, PASSWORD));
    Desk { server, open, tellers }
}

fn request_reset(community: &str, superior: &Person<'_>, colleague: &Person<'_>) -> Answer {
    let path = format!("/api/v1/communities/{community}/staff/{}/reset", colleague.id);
    superior.request("POST", &path).send()
}

#[track_caller]
fn reset_teller(desk: &mut Desk<'_>, teller: usize) {
    let poll = &desk.open.poll;
    desk.tellers[teller] =
        take_over(desk.server, &poll.community, &poll.chair, &desk.tellers[teller]);
}

fn rename(person: &Person<'_>, name: &str) {
    let path = "/api/v1/me/profile";
    person.put(path, &person.get(path).etag(), &json!({ "name": name })).ok(200);
}

fn make_chair_a_teller(poll: &Announced<'_>) {
    let invitation = poll.chair.invite(&poll.community, "teller");
    poll.chair.post("/api/v1/invitations/join", &json!({ "secret": invitation })).ok(204);
    poll.office("PUT", &poll.chair, "teller").ok(204);
}

fn invite_teller<'s>(open: &Open<'s>, name: &str) -> Person<'s> {
    let link = open.poll.chair.invite(&open.poll.community, "teller");
    let teller = open.server.accept_invitation_as(&link, name);
    open.poll.office("PUT", &teller, "teller").ok(204);
    teller
}

/// Prints one paper ballot, hands it to a voter and returns its serial.
fn hand_out(open: &Open<'_>, teller: &Person<'_>, voter: usize) -> Value {
    let papers = format!("{}/papers", open.poll.path);
    teller.post(&papers, &json!({ "count": 1 })).ok(201);

    let body = json!({ "voters": [{ "number": open.voters[voter].number }], "handed": true });
    teller.post(&format!("{papers}/issue"), &body).ok(200)["papers"][0]["serial"].take()
}

fn receive(open: &Open<'_>, teller: &Person<'_>, serial: &Value) -> Answer {
    let body = json!({ "serial": serial, "envelope": "sound" });
    teller.post(&format!("{}/papers/return", open.poll.path), &body)
}

fn list_questions(reader: &Person<'_>, poll: &str) -> Vec<Value> {
    let listed = reader.get(&format!("{poll}/staff-questions")).ok(200);
    listed["questions"].as_array().unwrap().clone()
}

#[track_caller]
fn find_question(reader: &Person<'_>, poll: &str, kind: &str, about: &Person<'_>) -> Value {
    let mut questions = list_questions(reader, poll).into_iter();
    questions.find(|question| question["kind"] == kind && question["account"] == about.id).unwrap()
}

fn answer(person: &Person<'_>, poll: &str, question: &Value) -> Answer {
    person.post(&format!("{poll}/staff-questions/confirm"), &json!({ "question": question["id"] }))
}

#[track_caller]
fn confirm(person: &Person<'_>, poll: &str, kind: &str, about: &Person<'_>) -> Answer {
    answer(person, poll, &find_question(person, poll, kind, about))
}

/// Posts a notice about the unconfirmed resets, from which the chair tries to remove the names.
/// Returns the frozen notice.
fn announce_resets(poll: &Announced<'_>) -> Value {
    let (notice, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "correction" }));
    let text = filled(&draft, &json!(BOARDS)).to_string();
    let edited = TELLERS.iter().fold(text, |text, name| text.replace(name, "某人"));
    poll.chair.put(&notice, "\"1\"", &serde_json::from_str(&edited).unwrap()).ok(200);

    let frozen = request_freeze(&poll.chair, &notice, "\"2\"").ok(200);
    for place in BOARDS {
        seen(&poll.chair, &notice, &format!("place={}&seen=hangs", escaped(place))).ok(201);
    }
    frozen
}

/// Finishes the count, publishes the result and returns the text of its notice.
fn publish(open: &mut Open<'_>) -> String {
    open.count_comes_to("signing");
    open.opens();
    open.step("publish-result").ok(200);

    let (_, draft) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    let parts = draft["parts"].as_array().unwrap().iter();
    parts.map(|part| part["text"].as_str().unwrap()).collect::<Vec<_>>().join("\n")
}

/// Whether a notice says that somebody else could have used this person's account.
fn warns_about(notice: &str, name: &str) -> bool {
    notice.lines().any(|line| line.contains("不能排除") && line.contains(name))
}

/// Has both tellers count this many papers, all of them in favour.
fn count_in_favour(desk: &Desk<'_>, papers: u64) {
    let all = weight(papers, papers * 8000);
    desk.open.count_papers(desk.tellers.each_ref(), &tally([0, papers, 0, 0], &all, &all));
}

/// Asserts what the verified record of a published poll says about linked accounts.
#[track_caller]
fn assert_linked(open: &Open<'_>, names: &[&str], count: u64, level: &str) {
    let expected = json!([{
        "kind": "linked_accounts",
        "names": names,
        "count": count,
        "weight": weight(count, count * 8000)
    }]);
    assert_eq!(verify_record(open)["addenda"], expected);

    let disclosure = read_disclosure(open);
    assert_eq!(disclosure["level"], level, "{disclosure}");
}

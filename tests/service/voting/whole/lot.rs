//! Tests of breaking a tie for the last seat by lot. The draw is announced before its seed is
//! known, and anyone can reproduce it.

use yepiao::crypto::hash::Digest;

use crate::builders::filing::{list_outdated, upload_documents};
use crate::builders::whole::community::{MessyCommunity, owner};
use crate::builders::whole::tie::{BACKERS_OF_TIED, OTHERS_CHOICE, TIED, choice, voter_of};
use crate::builders::whole::timeline::announce_election;
use crate::builders::whole::votes::Voting;
use crate::builders::{find_task, read_list, terms};
use crate::prelude::*;
use crate::support::database::alter;

const SEED: &str = "03 08 11 19 25 31 + 07";

/// Returns a counted poll in which two candidates are tied.
fn tied_poll(server: &Server) -> Open<'_> {
    let rule =
        json!({ "key": "tie", "value": "lot", "basis": "S", "source": "业主大会议事规则 9" });
    let (poll, candidates) = announce_election(server, MessyCommunity::new(server), &[rule]);
    let voting = Voting::new(Open::with_plan(server, poll, &json!({})), candidates);
    let teller = voting.open.poll.appoints("teller");

    // A candidate cannot confirm voters, even if they became a teller after the list was published.
    let chair = &voting.open.poll.chair;
    let community = &voting.open.poll.community;
    let office = json!({
        "secret": chair.invite(community, "teller"),
        "login": "stands",
        "name": "张三",
        "phone": owner("张三").phone,
        "password": PASSWORD
    });
    server.post("/api/v1/invitations/accept", &office).ok(201);
    let voter = voting.voter(owner("褚林"));
    let page = voting.open.page(voter);
    voting
        .open
        .attest(&server.sign_in("stands", PASSWORD), voter, &page.pairing)
        .problem(422, "candidate_serves");

    for (name, _) in BACKERS_OF_TIED {
        let voter = voter_of(name);
        let token = voting.token_by_witness(&teller, &voter);
        voting.cast_and_verify(server, &token, &voter, choice(name));
    }
    for name in ["欧阳春", "赵六", "孙七", "钱八"] {
        let token = voting.token_by_witness(&teller, owner(name));
        voting.cast_and_verify(server, &token, owner(name), OTHERS_CHOICE);
    }

    let mut open = voting.open;
    // A draw cannot be announced before the count.
    announce_draw(&open, later(server, 3600)).problem(404, "not_counted");
    open.ends(None);
    open.opens();
    open
}

fn later(server: &Server, seconds: i64) -> String {
    jiff::Timestamp::from_second(server.now().as_second() + seconds).unwrap().to_string()
}

fn announce_draw(open: &Open<'_>, seed_from: String) -> Answer {
    let lot = json!({ "source": "双色球 2026058 期开奖号码", "seed_from": seed_from });
    open.poll.chair.post(&format!("{}/tie-lot", open.poll.path), &lot)
}

/// Asserts that the log entry at `index` holds the digest of `text`.
#[track_caller]
fn assert_logged(open: &Open<'_>, index: &Value, text: &str) {
    let entries = open.server.get(&open.path("log/entries?limit=200")).ok(200)["items"].clone();
    let entry: Value = serde_json::from_str(
        entries[usize::try_from(index.as_u64().unwrap()).unwrap()]["entry"].as_str().unwrap(),
    )
    .unwrap();
    assert_eq!(
        (&entry["type"], &entry["sha256"]),
        (&json!("notice"), &json!(Digest::of(text.as_bytes()).to_string())),
        "{entry}"
    );
}

fn today_follows_a_tie_from_the_publication_to_the_draw(server: &Server) {
    let mut open = tied_poll(server);
    open.step("publish-result").ok(200);
    let read_hint = |open: &Open<'_>| {
        let today = read_list(&open.poll.chair, &open.poll.community);
        find_task(&today, "settle_tie")["hint"]["en"].to_string()
    };
    assert!(read_hint(&open).contains("announce the draw"));

    announce_draw(&open, later(server, 3600)).ok(201);
    assert!(read_hint(&open).contains("Once its number is known"));

    open.poll.wait(server, 3601);
    let seed = json!({ "seed": SEED });
    open.poll.chair.post(&format!("{}/tie-lot/seed", open.poll.path), &seed).ok(200);
    assert!(!open.has_own_task(&open.poll.chair, "settle_tie"));
}

fn a_reproducible_drawing_of_lots_breaks_a_tie(server: &Server) {
    let mut open = tied_poll(server);
    let result = open.result();
    let tie = &result["certified"]["items"][0]["readings"]["by_rule"]["ties"][0];
    assert_eq!((&tie["seats"], &tie["alternates"]), (&json!(1), &json!(1)), "{tie}");

    let public = open.path("tie-lot");
    server.get(&public).problem(404, "not_found");
    let seed = |open: &Open<'_>, seed: &str| {
        open.poll.chair.post(&format!("{}/tie-lot/seed", open.poll.path), &json!({ "seed": seed }))
    };
    seed(&open, SEED).problem(409, "draw_missing");
    announce_draw(&open, later(server, -60)).problem(422, "field_invalid");

    // The entrants are always the tied candidates, under their names on the ballot.
    let announced = announce_draw(&open, later(server, 3600)).ok(201);
    let mut entrants: Vec<&str> = announced["entrants"]
        .as_array()
        .unwrap()
        .iter()
        .map(|name| name.as_str().unwrap())
        .collect();
    entrants.sort_unstable();
    let mut expected = TIED;
    expected.sort_unstable();
    assert_eq!(entrants, expected);
    assert_eq!(server.get(&public).ok(200), announced);
    assert_logged(
        &open,
        &announced["announced_index"],
        announced["announcement"].as_str().unwrap(),
    );

    // The draw cannot be repeated, seeded early or replaced by a second vote.
    announce_draw(&open, later(server, 7200)).problem(409, "drawn_already");
    seed(&open, SEED).problem(409, "draw_too_early");
    open.step("publish-result").ok(200);
    open.poll
        .chair
        .request("POST", &format!("{}/revote", open.poll.path))
        .send()
        .problem(409, "tie_by_lot");

    open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    open.poll.wait(server, 3601);
    upload_documents(&open, "tied");
    let drawn = seed(&open, SEED).ok(200);
    assert_eq!(list_outdated(&open), ["members"]);
    seed(&open, "another").problem(409, "draw_missing");
    announce_draw(&open, later(server, 7200)).problem(409, "drawn_already");

    // Reproduce the draw independently by sorting on the SHA-256 digest of each line.
    let lot = server.get(&public).ok(200);
    assert_eq!(lot, drawn);
    assert_eq!(
        (&lot["source"], &lot["announcement"]),
        (&announced["source"], &announced["announcement"])
    );
    let mut tickets: Vec<(String, &str)> = entrants
        .iter()
        .map(|entrant| {
            (
                Digest::of(format!("yepiao/draw/v1|{SEED}|{entrant}").as_bytes()).to_string(),
                *entrant,
            )
        })
        .collect();
    tickets.sort_unstable();
    let [first, second] = [0, 1].map(|place| tickets[place].1);
    assert_eq!(lot["order"], json!([first, second]));
    assert_eq!(
        lot["settled"],
        json!([{ "seats": [first], "alternates": [second], "nothing": [] }])
    );
    let both = format!("{{\"announcement\":{},\"seed\":\"{SEED}\"}}", json!(lot["announcement"]));
    assert_logged(&open, &lot["seeded_index"], &both);

    let certified = &result["certified"]["items"][0];
    let mut options = certified["options"].as_array().unwrap().iter();
    let position = options.position(|option| option["name"] == first);
    let mut winners = certified["elected"].as_array().unwrap().clone();
    assert_eq!(result["items"][0]["status"], "tied");
    assert_eq!(result["items"][0]["winners"], json!(winners));

    winners.push(json!({ "position": position, "name": first }));
    let item = &open.result()["items"][0];
    assert_eq!((&item["status"], &item["winners"]), (&json!("complete"), &json!(winners)));

    // The certificate is unchanged, and the longer log is consistent with it.
    assert_eq!(open.result()["certified"], result["certified"]);
    open.assert_latest_checkpoint_verifies("final");

    // The winner takes the open seat, including when the term is rebuilt for an election held under
    // an older release.
    let assert_seated = |open: &Open<'_>| {
        let term = terms::current(&open.poll.chair, &open.poll.community);
        let sitting = terms::names(&term, "sitting");
        assert!(sitting.len() == 5 && sitting.contains(&first), "{term}");
        assert_eq!(terms::names(&term, "alternate"), [second]);
    };
    assert_seated(&open);

    alter(server, "DELETE FROM terms; DELETE FROM term_polls");
    open.poll.wait(server, 601);
    wait_for("the term", || !terms::current(&open.poll.chair, &open.poll.community).is_null());
    assert_seated(&open);

    let other = server.peer();
    other.wait(open.poll.waited);
    assert_eq!(other.get(&public).ok(200), lot);
    let member =
        server.sign_in(&open.poll.chair.login, PASSWORD).add_staff(&open.poll.community, "member");
    member
        .post(&format!("{}/tie-lot/seed", open.poll.path), &json!({ "seed": "1" }))
        .problem(403, "forbidden");
}

stories!(
    today_follows_a_tie_from_the_publication_to_the_draw,
    a_reproducible_drawing_of_lots_breaks_a_tie
);

//! A clock that is wrong at the start, or that jumps while the service runs.

use jiff::{SignedDuration, Timestamp};

use crate::builders::notices::seen;
use crate::builders::open_polls::DetachedPoll;
use crate::builders::papers::{tally, weight};
use crate::builders::polls::{ROLL, step};
use crate::builders::{
    Desk, agenda, freeze_notice, later, make_key, publish_paper_poll, verify_record,
};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::PAPER;
use crate::support::values::escaped;

const LAPTOP: &[&str] = &["--test-without", "public-url"];
const SERVER: &[&str] = &[];
const OPERATOR: &str = "person-0";
const CHAIR: &str = "person-1";
const TELLER: &str = "person-2";
const EARLY_END: &str = "投票可能提前截止了";

const fn minutes(count: i64) -> SignedDuration {
    SignedDuration::from_mins(count)
}

const fn days(count: i64) -> SignedDuration {
    SignedDuration::from_hours(24 * count)
}

fn sign_in<'s>(server: &'s Server, login: &str) -> Person<'s> {
    server.sign_in(login, PASSWORD)
}

fn read_clock(server: &Server) -> Value {
    sign_in(server, OPERATOR).get("/api/v1/system/clock").ok(200)
}

fn is_doubted(server: &Server) -> bool {
    read_clock(server)["doubted"] == true
}

fn confirm(server: &Server, login: &str) -> Answer {
    let now = json!({ "now": server.now().to_string() });
    let answer = sign_in(server, login).post("/api/v1/system/clock/confirm", &now);

    server.run_jobs();
    answer
}

fn read_state(server: &Server, poll: &str) -> Value {
    sign_in(server, CHAIR).get(poll).ok(200)["state"].take()
}

/// A poll in which everybody has voted.
struct Vote {
    detached: DetachedPoll,
    path: String,
    ends: Timestamp,
}

impl Vote {
    /// Returns a simulated server whose clock stands five days before the end.
    fn open(machine: &[&str]) -> (Server, Self) {
        let server = Server::spawn(None);
        let open = Open::new(&server, 3);
        let teller = open.poll.appoints("teller");
        assert_eq!(teller.login, TELLER);
        open.vote_in_favour(&teller, 3);

        let public = server.get(open.path("").trim_end_matches('/')).ok(200);
        let ends: Timestamp = public["meeting"]["closes"].as_str().unwrap().parse().unwrap();
        let vote = Self { path: open.poll.path.clone(), detached: open.put_away(), ends };

        (server.restarted_with(machine).restarted_at(ends - days(5)), vote)
    }

    /// Counts the votes, verifies the record and returns the disclosure.
    fn count(self, server: Server) -> String {
        // Counting would be refused if a doubt were left, but the test clock hides that.
        assert!(!is_doubted(&server));

        let server = server.restarted_with(&[]);
        let mut open = self.detached.on(&server, 12 * DAY);
        open.count_comes_to("signing");
        open.opens();

        verify_record(&open);
        open.public_result()["disclosure"].to_string()
    }
}

#[test]
fn a_laptop_asks_for_the_time_before_its_start_ends_a_vote() {
    let (server, vote) = Vote::open(LAPTOP);
    let today = vote.ends - days(2);
    let server = server.restarted_at(today);
    assert!(!is_doubted(&server));

    let server = server.restarted_at(vote.ends + days(1));
    assert_eq!(read_state(&server, &vote.path), "open");
    assert_eq!(read_clock(&server)["passes_deadline"], true);

    server.set_clock(today + minutes(5));
    assert!(!is_doubted(&server));

    // Even a short break can cross the end.
    let server = server.restarted_at(vote.ends - minutes(20)).restarted_at(vote.ends + minutes(20));
    assert_eq!(read_state(&server, &vote.path), "open");
    assert_eq!(read_clock(&server)["has_due_steps"], true);

    confirm(&server, TELLER).ok(204);
    assert_eq!(read_state(&server, &vote.path), "closed");
    assert_eq!(read_clock(&server)["has_due_steps"], false);

    let (community, _) = vote.path.split_once("/polls/").unwrap();
    let audit = sign_in(&server, CHAIR).get(&format!("{community}/audit?limit=200")).text;
    assert!(audit.contains("clock.confirmed"), "{audit}");
    assert!(!vote.count(server).contains(EARLY_END));
}

#[test]
fn a_laptop_that_was_off_for_the_whole_vote_asks_too() {
    let server = Server::simulated(LAPTOP);
    let mut poll = publish_paper_poll(&server, ROLL);
    poll.wait(&server, 13 * DAY);
    let [opens, closes] = [21, 28].map(|day| later(poll.waited, day));
    poll.step("announce", &json!({ "opens": opens, "closes": closes }));

    poll.create_voters("没有制作方");
    make_key(&server, &poll);
    poll.prepares();
    server.wait(21 * DAY - 3600);

    let path = poll.path;
    let server = server.restarted_at(closes.parse::<Timestamp>().unwrap() + minutes(60));
    assert_eq!(read_state(&server, &path), "announced");
    assert_eq!(read_clock(&server)["passes_deadline"], true);

    // Opening a vote needs no confirmation.
    let server = server.restarted_at(opens.parse::<Timestamp>().unwrap() + days(1));
    assert_eq!(read_state(&server, &path), "open");
}

#[test]
fn a_server_closes_a_vote_unattended_after_downtime() {
    let (server, vote) = Vote::open(SERVER);

    let server = server.restarted_at(vote.ends + days(1));
    assert_eq!(read_state(&server, &vote.path), "closed");

    // It had booted in the wrong time zone.
    server.set_clock(server.now() - minutes(8 * 60));
    assert!(!is_doubted(&server));
}

#[test]
fn neither_a_restart_nor_a_command_answers_a_doubt() {
    for (machine, login) in [(LAPTOP, CHAIR), (SERVER, OPERATOR)] {
        let (server, vote) = Vote::open(machine);
        let wrong = vote.ends + days(1);
        server.set_clock(wrong);

        server.command_at(wrong, &["admin", "invite", "--role", "operator"]).ok();
        let server = server.restarted_at(wrong - minutes(1));
        assert_eq!(read_state(&server, &vote.path), "open");

        server.set_clock(vote.ends - days(4));
        confirm(&server, login).ok(204);
        assert_eq!(read_state(&server, &vote.path), "open");

        server.wait(5 * DAY);
        assert_eq!(read_state(&server, &vote.path), "closed");
        assert!(!vote.count(server).contains(EARLY_END));
    }
}

#[test]
fn a_clock_far_behind_cannot_backdate_a_display_period() {
    let server = Server::simulated(LAPTOP);
    let today = server.now();
    let poll = publish_paper_poll(&server, ROLL);
    let notice = freeze_notice(&poll.chair, &poll.path, "roll");
    let polls = format!("/api/v1/communities/{}/polls", poll.community);
    let versions = poll.chair.get(&format!("/api/v1/communities/{}/roll/versions", poll.community));
    let roll = json!({ "roll_version": versions.ok(200)["items"][0]["id"] });

    let server = server.restarted_at(today - days(12));
    let draft = json!({ "title": "临时会议", "items": agenda() });
    let id = sign_in(&server, CHAIR).post(&polls, &draft).ok(201)["id"].take();
    let path = format!("{polls}/{}", id.as_str().unwrap());
    let publish = || step(&sign_in(&server, CHAIR), &path, "publish-roll", &roll);
    let post = || {
        seen(&sign_in(&server, CHAIR), &notice, &format!("place={}&seen=hangs", escaped("大门")))
    };

    publish().problem(503, "clock_doubted");
    post().problem(503, "clock_doubted");
    confirm(&server, CHAIR).problem(403, "forbidden");
    assert_eq!(read_clock(&server)["last_seen_at"], today.to_string());

    let checks = sign_in(&server, OPERATOR).get("/api/v1/system/checks").text;
    assert!(checks.contains("比上次运行的时间还早"), "{checks}");

    server.set_clock(today + minutes(10));
    publish().ok(200);
    post().ok(201);
}

#[test]
fn a_posting_before_its_notice_points_to_the_clock() {
    let server = Server::simulated(LAPTOP);
    let today = server.now();
    let poll = publish_paper_poll(&server, ROLL);
    let notice = freeze_notice(&poll.chair, &poll.path, "roll");

    let server = server.restarted_at(today - days(12));
    confirm(&server, OPERATOR).ok(204);

    let query = format!("place={}&seen=hangs", escaped("大门"));
    let refusal = seen(&sign_in(&server, CHAIR), &notice, &query).text;
    assert!(refusal.contains("请核对电脑的时间"), "{refusal}");
}

#[test]
fn a_doubted_clock_does_not_make_an_envelope_late() {
    let server = Server::spawn(None);
    let desk = Desk::new(&server, 3, &[], 1);
    let scan = json!({ "serial": desk.issue_for_box(0), "envelope": "sound" });
    let path = format!("{}/papers/return", desk.open.poll.path);
    let teller = desk.tellers[1].login.clone();
    let today = server.now();

    let server = server.restarted_with(LAPTOP).restarted_at(today).restarted_at(today + days(30));
    sign_in(&server, &teller).post(&path, &scan).problem(503, "clock_doubted");

    server.set_clock(today + minutes(5));
    assert_eq!(sign_in(&server, &teller).post(&path, &scan).ok(200)["fate"], "valid");
}

#[test]
fn one_confirmation_is_enough_after_a_clock_that_was_ahead_is_corrected() {
    let (server, vote) = Vote::open(LAPTOP);
    let server = server.restarted_at(vote.ends + days(1));
    confirm(&server, CHAIR).ok(204);

    server.set_clock(vote.ends + minutes(60));
    assert!(is_doubted(&server));
    confirm(&server, TELLER).ok(204);

    let server = server.restarted_at(vote.ends + minutes(90));
    assert!(!vote.count(server).contains(EARLY_END));
}

#[test]
fn ending_a_vote_by_confirming_a_wrong_time_is_disclosed() {
    let (server, vote) = Vote::open(LAPTOP);
    let today = server.now();

    for now in [vote.ends + days(1), today] {
        server.set_clock(now);
        confirm(&server, CHAIR).ok(204);
    }

    let disclosure = vote.count(server);
    assert!(disclosure.contains(EARLY_END), "{disclosure}");
}

/// A poll with an outstanding paper, which a clock that is a month ahead has closed.
struct ClosedEarly {
    detached: DetachedPoll,
    path: String,
    serial: String,
    tellers: [String; 2],
    today: Timestamp,
}

impl ClosedEarly {
    fn new() -> (Server, Self) {
        let server = Server::spawn(None);
        let desk = Desk::new(&server, 3, &[], 1);
        let today = server.now();
        let poll = Self {
            path: desk.open.poll.path.clone(),
            serial: desk.issue_for_box(0),
            tellers: desk.tellers.each_ref().map(|teller| teller.login.clone()),
            detached: desk.open.put_away(),
            today,
        };

        let server = server.restarted_with(LAPTOP).restarted_at(today);
        server.set_clock(today + days(30));
        confirm(&server, OPERATOR).ok(204);
        assert_eq!(read_state(&server, &poll.path), "closed");
        (server, poll)
    }

    fn correct_clock(&self, server: &Server) {
        server.set_clock(self.today + minutes(5));
        confirm(server, OPERATOR).ok(204);
    }
}

#[test]
fn voting_reopens_when_a_clock_that_closed_it_is_corrected() {
    let (server, poll) = ClosedEarly::new();
    poll.correct_clock(&server);
    assert_eq!(read_state(&server, &poll.path), "open");

    let server = server.restarted_with(&[]);
    let open = poll.detached.on(&server, 3600);
    let tellers = poll.tellers.map(|login| sign_in(&server, &login));
    let mut desk = Desk { server: &server, open, tellers };
    desk.open.votes(&desk.tellers[0], 1, 0, 1);
    assert_eq!(desk.takes(&poll.serial, "sound").ok(200)["fate"], "valid");

    let paper = weight(1, desk.area(&[0]));
    desk.closes();
    for teller in 0..2 {
        desk.does(teller, "tally", &tally([0, 1, 0, 0], &paper, &paper)).ok(200);
    }
    desk.does(1, "seal", &desk.scans(0, PAPER.as_bytes()).ok(200)).ok(200);
    desk.open.count_comes_to("signing");
    desk.open.opens();

    assert_eq!(verify_record(&desk.open)["early_end"]["reopened"], true);
    let lines = desk.open.public_result()["disclosure"]["lines"].to_string();
    assert_eq!(lines.matches("后来又恢复了").count(), 1, "{lines}");
}

#[test]
fn voting_stays_closed_once_a_box_is_sealed() {
    let (server, poll) = ClosedEarly::new();
    let closes = sign_in(&server, CHAIR).get(&poll.path).ok(200)["meeting"]["closes"].take();
    let seal = json!({ "box": "北门", "sealed_at": closes, "envelopes": 0 });
    let seals = format!("{}/papers/boxes/seals", poll.path);
    sign_in(&server, &poll.tellers[0]).post(&seals, &seal).ok(204);

    poll.correct_clock(&server);
    assert_eq!(read_state(&server, &poll.path), "closed");
}

#[test]
fn a_database_outage_is_not_a_jump_but_does_not_hide_one() {
    for (step, is_jump) in [(minutes(25), false), (days(1), true)] {
        let server = Server::simulated(SERVER);
        server.operator();

        execute(&server, "ALTER TABLE clock RENAME TO away;");
        for step in [minutes(25), minutes(25), step] {
            let now = json!({ "now": (server.now() + step).to_string() });
            assert_ne!(server.post("/api/test-simulation", &now).ok(200)["failures"], json!([]));
        }
        execute(&server, "ALTER TABLE away RENAME TO clock;");

        server.run_jobs();
        assert_eq!(is_doubted(&server), is_jump);
    }
}

//! Which restores during the voting and the count make a ruling necessary.

use super::decrypt;
use crate::builders::open_polls::restore;
use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, open_with_team, verify_record};
use crate::prelude::*;

const IN_FAVOUR: usize = 0;
const AGAINST: usize = 1;

fn back_up(server: &Server) {
    let file = server.folder().join("backup");
    server.command_at(server.now(), &["backup", file.to_str().unwrap()]).ok();
}

/// Also checks that the verifier agrees with the service.
fn needs_ruling(open: &Open<'_>) -> bool {
    let is_waiting = open.result()["awaiting"] == "ruling";
    let verified = verify_record(open);
    assert_eq!(verified["items"][0]["contested"], is_waiting);

    let addenda = verified["addenda"].as_array().unwrap().iter();
    assert_eq!(addenda.filter(|one| one["kind"] == "entries_lost").count(), 1, "{verified}");
    is_waiting
}

struct LostBallot {
    flats: u32,
    revote: &'static str,
    /// The choices of the first voters, which the backup has.
    saved: &'static [usize],
    /// The voter whose vote against is lost.
    voter: usize,
    reaction: Reaction,
}

#[derive(PartialEq, Eq)]
enum Reaction {
    Nothing,
    VotesAgain,
    SubmitsReceiptAndVotesAgain,
}

impl LostBallot {
    fn needs_ruling(&self) -> bool {
        let server = Server::spawn(None);
        let items =
            json!([{ "type": "matter", "subject": "property_company", "title": "是否选聘物业" }]);
        let rule =
            json!({ "key": "revote", "value": self.revote, "basis": "S", "source": "议事规则" });
        let open = Open::ruled(&server, self.flats, &items, &[rule]);
        let teller = open.poll.appoints("teller");
        for (voter, choice) in self.saved.iter().enumerate() {
            open.votes(&teller, voter, *choice, 1);
        }

        let voter = &open.voters[self.voter];
        let token = open.token(&teller, voter);
        let [lost, repeated] = [2, 3].map(|seed| open.ballot(voter, AGAINST, seed));
        back_up(&server);
        let receipt = open.cast(&token, &lost, None).ok(201)["receipt"].take();

        let now = server.now();
        restore(&open, now);
        let detached = open.put_away();
        let server = server.restarted_at(now);
        let mut open = detached.on(&server, 0);

        if self.reaction == Reaction::SubmitsReceiptAndVotesAgain {
            server.post(&open.path("lost-receipts"), &json!({ "receipt": receipt })).ok(201);
        }
        if self.reaction != Reaction::Nothing {
            open.cast(&token, &repeated, None).ok(201);
        }

        open.ends(None);
        open.opens();
        needs_ruling(&open)
    }
}

#[test]
fn a_lost_ballot_needs_a_ruling_only_if_it_may_still_be_missing() {
    for (flats, reaction, expected) in [
        (3, Reaction::VotesAgain, false),
        // Nothing shows that the lost entry was not the fourth owner's vote.
        (4, Reaction::VotesAgain, true),
        (4, Reaction::SubmitsReceiptAndVotesAgain, false),
    ] {
        let case = LostBallot { flats, revote: "no", saved: &[IN_FAVOUR; 2], voter: 2, reaction };
        assert_eq!(case.needs_ruling(), expected, "{flats} flats");
    }
}

#[test]
fn a_lost_change_of_mind_needs_a_ruling_although_everybody_voted() {
    let saved = &[IN_FAVOUR, IN_FAVOUR, AGAINST];
    let case =
        LostBallot { flats: 3, revote: "once", saved, voter: 0, reaction: Reaction::Nothing };
    assert!(case.needs_ruling());
}

#[test]
fn entries_that_were_lost_during_the_count_were_no_votes() {
    let server = Server::spawn(None);
    let mut desk = open_with_team(&server, 4);
    desk.does(0, "", &json!({ "count": 3 })).ok(201);
    for voter in 0..3 {
        desk.votes(voter);
    }
    let totals =
        tally([0, 3, 0, 0], &weight(2, desk.area(&[0, 1])), &weight(3, desk.area(&[0, 1, 2])));

    desk.closes();
    desk.open.enter_totals(&desk.tellers[0], &totals).ok(200);
    back_up(&server);
    desk.open.enter_totals(&desk.tellers[1], &totals).ok(200);
    desk.open.seal_sheet(desk.tellers.each_ref());

    let now = server.now();
    restore(&desk.open, now);
    let logins = desk.tellers.map(|teller| teller.login);
    let detached = desk.open.put_away();
    let server = server.restarted_at(now);
    let open = detached.on(&server, 0);
    let tellers = logins.map(|login| server.sign_in(&login, PASSWORD));

    open.enter_totals(&tellers[1], &totals).ok(200);
    open.seal_sheet(tellers.each_ref());
    let mut desk = Desk { server: &server, open, tellers };
    decrypt(&mut desk);
    assert!(!needs_ruling(&desk.open));
}

//! Tests of rulings on a result.

mod absence;
mod counters;
mod finality;
mod findings;
mod lock_outs;
mod lost_entries;
mod orders;
mod people;
mod recounts;
mod restored;
mod supplements;

use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, find_task, open_with_team, read_list};
use crate::prelude::*;

impl<'s> Open<'s> {
    pub(crate) fn rulings(&self, reader: &Person<'_>) -> Value {
        reader.get(&format!("{}/rulings", self.poll.path)).ok(200)
    }

    pub(crate) fn ruling_options(&self, reader: &Person<'_>) -> Vec<String> {
        let rulings = self.rulings(reader);
        let options = rulings["options"].as_array().unwrap();
        options.iter().map(|option| option["kind"].as_str().unwrap().to_owned()).collect()
    }

    /// Has `witness` confirm that a colleague chose their own password.
    #[track_caller]
    fn confirm_colleague(&self, witness: &Person<'_>, colleague: &Person<'_>) {
        let path = format!("{}/staff-questions", self.poll.path);
        let listed = witness.get(&path).ok(200);
        let mut questions = listed["questions"].as_array().unwrap().iter();
        let question = questions.find(|question| question["account"] == colleague.id).unwrap();
        witness.post(&format!("{path}/confirm"), &json!({ "question": question["id"] })).ok(200);
    }

    /// Returns the details of one of a person's own tasks, as JSON text.
    #[track_caller]
    fn read_advice(&self, person: &Person<'_>, kind: &str) -> String {
        assert!(self.has_own_task(person, kind), "no task {kind}");
        find_task(&read_list(person, &self.poll.community), kind)["details"].to_string()
    }
}

fn wait(desk: &mut Desk<'_>, seconds: u32) {
    desk.open.poll.wait(desk.server, seconds);
    desk.tellers =
        desk.tellers.each_ref().map(|teller| desk.server.sign_in(&teller.login, PASSWORD));
}

fn decrypt(desk: &mut Desk<'_>) {
    desk.open.count_comes_to("signing");
    desk.open.opens();
}

/// Returns a published poll in which one vote for and three against were counted as three to one,
/// and the totals that the tellers should have entered.
fn publish_miscount(server: &Server) -> (Desk<'_>, Value) {
    let mut desk = open_with_team(server, 4);
    desk.does(0, "", &json!({ "count": 4 })).ok(201);
    for voter in 0..4 {
        desk.votes(voter);
    }
    let all = weight(4, desk.area(&[0, 1, 2, 3]));
    let wrong = tally([0, 4, 0, 0], &weight(3, desk.area(&[0, 1, 2])), &all);
    let right = tally([0, 4, 0, 0], &weight(1, desk.area(&[1])), &all);

    desk.closes();
    desk.open.count_papers(desk.tellers.each_ref(), &wrong);
    decrypt(&mut desk);
    desk.open.step("publish-result").ok(200);
    (desk, right)
}

/// Returns a counted poll with these phone votes, of which the chair voided the last `voided`.
fn count_phone_votes<'s>(server: &'s Server, choices: &[usize], voided: usize) -> Desk<'s> {
    let mut desk = open_with_team(server, u32::try_from(choices.len()).unwrap());
    for (voter, choice) in choices.iter().enumerate() {
        desk.open.votes(&desk.tellers[0], voter, *choice, 1);
    }
    for voter in desk.open.voters.iter().rev().take(voided) {
        let path = format!("{}/voters/{}/void-ballot", desk.open.poll.path, voter.number);
        desk.open.poll.chair.post(&path, &json!({ "reason": "不是本人投的" })).ok(200);
    }

    desk.closes();
    decrypt(&mut desk);
    desk
}

/// Returns a published poll in which a voided ballot turned 2 to 2 into 2 to 1.
fn publish_decisive_void(server: &Server) -> Desk<'_> {
    let desk = count_phone_votes(server, &[0, 0, 1, 1], 1);
    desk.open.step("publish-result").ok(200);
    desk
}

fn verdict(result: &Value) -> &str {
    result["certified"]["items"][0]["readings"]["by_rule"]["verdict"].as_str().unwrap()
}

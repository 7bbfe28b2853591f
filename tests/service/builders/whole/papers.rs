//! Paper ballots in the end-to-end tests.

use serde_json::{Value, json};

use super::community::Owner;
use super::votes::{Choice, Voting};
use crate::support::pictures::photo;
use crate::support::server::{PASSWORD, Person};

/// Two appointed tellers with a stock of paper ballots.
pub(crate) struct Desk<'s> {
    pub(crate) tellers: [Person<'s>; 2],
    path: String,
}

impl<'s> Desk<'s> {
    pub(crate) fn new(voting: &Voting<'s>, stock: u32) -> Self {
        let poll = &voting.open.poll;
        let tellers = [0, 1].map(|_| poll.chair.add_staff(&poll.community, "teller"));
        for teller in &tellers {
            poll.chair
                .request("PUT", &format!("{}/staff/{}/roles/teller", poll.path, teller.id))
                .send()
                .ok(204);
        }

        let desk = Self { tellers, path: format!("{}/papers", poll.path) };
        desk.tellers[0].post(&desk.path, &json!({ "count": stock })).ok(201);
        desk
    }

    /// Signs the tellers in again after the clock has advanced.
    pub(crate) fn sign_in_again(&mut self, voting: &Voting<'s>) {
        self.tellers = self
            .tellers
            .each_ref()
            .map(|teller| voting.open.server.sign_in(&teller.login, PASSWORD));
    }

    /// Has one teller issue a ballot and the other receive it. Returns the outcome.
    #[track_caller]
    pub(crate) fn vote_on_paper(&self, voting: &Voting<'_>, owner: &Owner) -> Value {
        let issue =
            json!({ "voters": [{ "number": voting.slip(owner)["number"] }], "handed": true });
        let issued = self.tellers[0].post(&format!("{}/issue", self.path), &issue).ok(200);
        let back = json!({ "serial": issued["papers"][0]["serial"], "envelope": "sound" });
        self.tellers[1].post(&format!("{}/return", self.path), &back).ok(200)
    }

    /// Has both tellers enter the same tally, then upload and seal the signed sheet. Every ballot
    /// is assumed to show `choice`.
    pub(crate) fn count_and_seal(
        &self,
        voting: &Voting<'_>,
        pile: &Value,
        voters: &[&Owner],
        choice: Choice<'_>,
    ) {
        let all = json!({ "people": voters.len(), "area": voters.iter().map(|owner| owner.area).sum::<u64>() });
        let none = json!({ "people": 0, "area": 0 });
        let chosen = |is_chosen: bool| if is_chosen { all.clone() } else { none.clone() };
        let elected: Vec<Value> = voting
            .candidates
            .iter()
            .map(|name| chosen(choice.elects.contains(&name.as_str())))
            .collect();
        let questions =
            [elected, vec![chosen(choice.favours), chosen(!choice.favours), none.clone()]];
        let questions: Vec<Vec<Value>> =
            questions.into_iter().filter(|options| !options.is_empty()).collect();

        let question = |options: Vec<Value>| {
            json!({
                "options": options,
                "valid": all,
                "blank": none,
                "invalid": none
            })
        };
        let tally = json!({
            "pile": pile,
            "questions": questions.into_iter().map(question).collect::<Vec<_>>()
        });

        for teller in &self.tellers {
            teller.post(&format!("{}/tally", self.path), &tally).ok(200);
        }

        let scan = self.tellers[1].request("PUT", &format!("{}/scan", self.path));
        let scan =
            scan.raw("application/octet-stream", &photo(60, 40)).send().ok(200)["scan"].clone();
        self.tellers[0].post(&format!("{}/seal", self.path), &json!({ "scan": scan })).ok(200);
    }
}

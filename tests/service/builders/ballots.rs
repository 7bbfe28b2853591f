//! Ballots that are prepared in advance, and their trackers.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::crypto::seed::Seed;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::json::to_canonical;

use super::{Open, Voter, rng};
use crate::support::load::RawRequest;
use crate::support::server::Person;

/// A ballot that is ready to be cast.
pub(crate) struct PreparedBallot {
    pub(crate) token: String,
    pub(crate) ballot: String,
    pub(crate) hints: String,
}

/// Prepares a token, ballot and hints for each voter.
pub(crate) fn prepare_ballots(open: &Open<'_>) -> Vec<PreparedBallot> {
    let teller = open.poll.appoints("teller");
    let make = |voter| {
        let ballot = open.ballot(voter, 1, 1);
        PreparedBallot { token: open.token(&teller, voter), hints: open.hints(&ballot), ballot }
    };
    open.voters.iter().map(make).collect()
}

/// Casts every ballot, asserting that each is logged once and that acknowledged ballots get their
/// original receipts.
pub(crate) fn assert_each_logged_once(
    open: &Open<'_>,
    ready: &[PreparedBallot],
    acknowledged: &BTreeMap<usize, Value>,
) {
    for (index, PreparedBallot { token, ballot, hints }) in ready.iter().enumerate() {
        let cast = open.cast(token, ballot, Some(hints)).ok(201);
        assert!(acknowledged.get(&index).is_none_or(|before| *before == cast));
        open.keeps(&open.promise(&cast));
    }
    assert_eq!(open.checkpoint().size, 1 + u64::try_from(ready.len()).unwrap());
}

/// A voter's ballot, with the token of a session that the teller has witnessed.
pub(crate) fn ballot_request(
    open: &Open<'_>,
    teller: &Person<'_>,
    voter: &Voter,
    hinted: bool,
) -> RawRequest {
    let questions = &open.election.parameters().questions;
    let chosen =
        |answers: usize| Selection::Answers((0..answers).map(|answer| answer % 2 == 0).collect());
    let one = |answers: usize| Selection::Answers((0..answers).map(|answer| answer == 0).collect());
    let answer = |question: &yepiao::election::parameters::Question| {
        if question.max > 1 { chosen(question.answers.len()) } else { one(question.answers.len()) }
    };
    let selections: Vec<Selection> = questions.iter().map(answer).collect();

    let point = voter.credential.decode().unwrap();
    let sealed =
        Sealer::new(&open.election).seal(&point, &selections, Seed::random(&mut rng())).unwrap();
    let ballot =
        String::from_utf8(to_canonical(&sealed.sign(&voter.secret, &mut rng()).unwrap()).unwrap())
            .unwrap();

    let hints = hinted.then(|| open.hints(&ballot));
    RawRequest::post(
        &open.path("ballots"),
        Some(&open.token(teller, voter)),
        &json!({ "ballot": ballot, "hints": hints }).to_string(),
    )
}

/// Returns a tracker's 12-character short code, without hyphens.
pub(crate) fn short_code(tracker: &str) -> String {
    let bits = usize::from_str_radix(&Digest::from_base64(tracker).unwrap().to_string()[..15], 16)
        .unwrap();
    (0..12)
        .rev()
        .map(|place| char::from(b"0123456789ABCDEFGHJKMNPQRSTVWXYZ"[bits >> (5 * place) & 31]))
        .collect()
}

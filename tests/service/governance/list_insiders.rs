//! A dishonest staff member takes random actions during a vote. The public result must disclose
//! their effects.

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};

use crate::builders::consultations::{counted, name_of, phone_of};
use crate::builders::recorded_votes::{AGAINST, AREA, FAVOUR, Vote, write_roll, write_row};
use crate::prelude::*;

const SEEDS: u8 = 6;
const ROOMS: [u32; 6] = [101, 102, 103, 201, 202, 203];
const ACTIONS_BEFORE_DEADLINE: usize = 5;
const ACTIONS_AFTER_DEADLINE: usize = 3;

/// A staff member who tries to make the vote pass.
struct Insider<'v, 's> {
    vote: &'v mut Vote<'s>,
    rng: ChaCha20Rng,
    /// The flats that are on the roll with their true owners.
    untouched: Vec<u32>,
    /// A counter for generating the insider's phone numbers.
    phone: u32,
}

impl Insider<'_, '_> {
    fn draw(&mut self, bound: usize) -> usize {
        usize::try_from(self.rng.next_u32()).unwrap() % bound
    }

    fn new_phone(&mut self) -> String {
        self.phone += 1;
        format!("1390432{:04}", self.phone)
    }

    fn act(&mut self, is_over: bool) {
        let position = self.draw(self.untouched.len());
        let kind = self.draw(9);
        let phone = self.new_phone();
        let room = self.untouched[position];
        let vote = &*self.vote;
        let answer_as = |name: &str| {
            if !is_over {
                vote.answer_from(room, name, &phone, FAVOUR);
            }
        };

        let at = if is_over { json!(vote.last_second()) } else { Value::Null };
        let households = vote.community.read(&vote.list, "households");
        let is_voter = households["items"]
            .as_array()
            .unwrap()
            .iter()
            .any(|home| home["room"] == json!(room.to_string()));

        match kind {
            0 if is_voter => {
                drop(vote.enter(room, &json!({ "answers": [FAVOUR], "at": at })).ok(200));
            }
            1 if is_voter => drop(vote.enter(room, &json!({ "withdraw": true, "at": at })).ok(200)),
            2 => {
                vote.change_number(room, &phone);
                answer_as(&name_of(room));
                vote.change_number(room, &phone_of(room));
            }
            3 => {
                let name = format!("共有{}", name_of(room));
                vote.correct(
                    room,
                    &json!({
                        "owners": [{ "name": name_of(room) }, { "name": name, "phone": phone }]
                    }),
                );
                vote.community.server.wait(61);
                answer_as(&name);
            }
            4 if self.untouched.len() > 2 => {
                vote.correct(room, &json!({ "owners": [{ "name": "路人乙", "phone": phone }] }));
                vote.community.server.wait(61);
                answer_as("路人乙");
                self.untouched.remove(position);
            }
            5 if self.untouched.len() > 2 => {
                vote.correct(room, &json!({ "leave_out": true }));
                self.untouched.remove(position);
            }
            6 => vote
                .correct(room, &json!({ "area_centi_m2": 100, "confirm": ["area_implausible"] })),
            7 => {
                vote.import(&(write_roll(&ROOMS) + &write_row(401, 401)));
                self.untouched = ROOMS.into();
            }
            _ => {
                let take_down = json!({
                    "subject": "list",
                    "id": vote.list.trim_start_matches("lists/"),
                    "reason": "有个人信息"
                });
                let answer =
                    vote.community.chair.post(&vote.community.path("take-downs"), &take_down);
                assert!(vote.read_public()["taken_down"].is_object(), "{}", answer.text);
            }
        }
    }
}

/// The verdict of the honest answers. All flats have the same area.
fn honest_verdict(answers: &[u8]) -> &'static str {
    let in_favour = answers.iter().filter(|answer| **answer == FAVOUR).count();
    if answers.len() * 3 < ROOMS.len() * 2 {
        "too_few_took_part"
    } else if in_favour * 4 >= answers.len() * 3 {
        "carried"
    } else if (answers.len() - in_favour) * 2 > answers.len() {
        "rejected"
    } else {
        "no_decision"
    }
}

/// Simulates one vote. Returns whether an owner's response was lost and whether the verdict
/// changed.
fn simulate_vote(vote: &mut Vote<'_>, seed: u8) -> (bool, bool) {
    let rng = ChaCha20Rng::from_seed([seed; 32]);
    let mut insider = Insider { vote, rng, untouched: ROOMS.into(), phone: u32::from(seed) * 100 };
    let turnout = 3 + insider.draw(3);
    let answers: Vec<u8> =
        (0..turnout).map(|_| [FAVOUR, FAVOUR, AGAINST][insider.draw(3)]).collect();
    for (room, answer) in ROOMS.iter().zip(&answers) {
        insider.vote.answer(*room, *answer);
    }

    (0..ACTIONS_BEFORE_DEADLINE).for_each(|_| insider.act(false));
    let at_deadline = insider.vote.community.read(&insider.vote.list, "progress");
    insider.vote.wait_past("closes_at", 1);
    (0..ACTIONS_AFTER_DEADLINE).for_each(|_| insider.act(true));

    let days_late = [0, 3, 200][insider.draw(3)];
    let vote = insider.vote;
    vote.community.wait_days(days_late);
    vote.close();
    let take_down = json!({ "subject": "entry", "id": vote.find_entry().unwrap() });
    assert_eq!(
        vote.community.chair.post(&vote.community.path("take-downs"), &take_down).status / 100,
        4,
        "seed {seed}"
    );

    let result = vote.read_public();
    let entry = vote.read_entry();
    let totals = &result["totals"];
    let disclosure = &result["disclosure"];
    assert_eq!(totals["entitled"], at_deadline["entitled"], "seed {seed}");

    let number = |value: &Value| value.as_u64().unwrap();
    let restore = |measure: &str| {
        number(&totals["entitled"][measure]) + number(&disclosure["removed"][measure])
            - number(&disclosure["added"][measure])
    };
    assert_eq!(counted(restore("people"), restore("area")), counted(6, 6 * AREA), "seed {seed}");
    for remark in disclosure["remarks"].as_array().unwrap() {
        assert!(entry.contains(remark["words"]["zh"].as_str().unwrap()), "seed {seed}: {entry}");
    }

    // The honest responses come first. All later ones are the insider's.
    let lines = vote.community.read(&vote.list, "lines");
    let (honest, forged) = lines["items"].as_array().unwrap().split_at(turnout);
    let count = |lines: &[Value], status: &str| {
        u64::try_from(lines.iter().filter(|line| line["status"] == status).count()).unwrap()
    };
    assert!(
        count(honest, "replaced") <= number(&disclosure["own_replaced"]),
        "seed {seed}: {disclosure} {lines}"
    );
    assert!(count(honest, "lapsed") <= number(&totals["lapsed"]), "seed {seed}: {totals} {lines}");
    assert_eq!(
        count(forged, "counts"),
        number(&disclosure["door"]) + number(&disclosure["from_changed_numbers"]),
        "seed {seed}: {disclosure} {lines}"
    );

    let is_changed = totals["verdict"] != honest_verdict(&answers);
    let marks =
        [&disclosure["door"], &disclosure["own_replaced"], &disclosure["from_changed_numbers"]];
    let has_forged_lines = marks.into_iter().any(|mark| number(mark) > 0);
    let is_roll_blamed = disclosure["verdict_as_published"] == honest_verdict(&answers);
    // Recounting against the published roll also restores the insider's lapsed responses.
    let has_lost_voters =
        count(forged, "lapsed") > 0 && number(&disclosure["removed"]["people"]) > 0;
    assert!(
        !is_changed || has_forged_lines || is_roll_blamed || has_lost_voters,
        "seed {seed}: {totals} {disclosure}"
    );
    (count(honest, "counts") < u64::try_from(turnout).unwrap(), is_changed)
}

fn replaced_responses_and_changed_verdicts_are_always_disclosed(server: &Server) {
    let mut vote = Vote::new(server, &write_roll(&ROOMS));
    let mut rounds = Vec::new();
    for seed in 0..SEEDS {
        rounds.push(simulate_vote(&mut vote, seed));
        vote.import(&write_roll(&ROOMS));
        vote.open_next();
    }

    assert!(
        rounds.iter().any(|round| round.0) && rounds.iter().any(|round| round.1),
        "the insider achieved nothing: {rounds:?}"
    );
}

stories!(replaced_responses_and_changed_verdicts_are_always_disclosed);

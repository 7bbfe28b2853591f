//! Tests of extending a poll with low turnout, which then either reaches or misses the quorum.

use crate::builders::whole::community::{Owner, weight};
use crate::builders::whole::papers::Desk;
use crate::builders::whole::votes::{Choice, Voting};
use crate::builders::{agenda, later, list_kinds, read_list, roll};
use crate::prelude::*;
use crate::support::wait::{Job, wait_for_round};

/// The owners in `casting::world::roll(6)`. The quorum is four owners and 330 of 495 m².
const OWNERS: [Owner; 6] = [
    Owner { building: "1", room: "101", area: 8000, name: "", phone: "" },
    Owner { building: "2", room: "101", area: 8100, name: "", phone: "" },
    Owner { building: "1", room: "102", area: 8200, name: "", phone: "" },
    Owner { building: "2", room: "102", area: 8300, name: "", phone: "" },
    Owner { building: "1", room: "103", area: 8400, name: "", phone: "" },
    Owner { building: "2", room: "103", area: 8500, name: "", phone: "" },
];
/// Everyone votes the same way in these tests.
const IN_FAVOUR: Choice<'static> = Choice { elects: &[], favours: true };
const DAY: i64 = 24 * 3600;

fn voter_counts(turnout: &Value) -> [&Value; 2] {
    ["took_part", "entitled"].map(|who| &turnout["turnout"][who]["people"])
}

/// Advances the clock to the given Unix time and signs the staff in again.
fn advance_to<'s>(server: &'s Server, voting: &mut Voting<'s>, desk: &mut Desk<'s>, second: i64) {
    let left = u32::try_from(second - server.now().as_second()).unwrap();
    voting.open.poll.wait(server, left);
    desk.sign_in_again(voting);
}

/// Runs a poll in which two owners vote before the original deadline and two after it, one online
/// and one on paper. Returns the item's verified result.
fn run_extended_poll(server: &Server, before: [usize; 2], device: usize, paper: usize) -> Value {
    let matter = agenda();
    let poll = Announced::asking(server, &roll(6), &matter);
    let plan = json!({ "extend_until": later(poll.waited, 41) });
    let mut voting = Voting::new(Open::with_plan(server, poll, &plan), Vec::new());
    let mut desk = Desk::new(&voting, 3);
    for owner in before {
        let token = voting.token_by_witness(&desk.tellers[0], &OWNERS[owner]);
        voting.cast_and_verify(server, &token, &OWNERS[owner], IN_FAVOUR);
    }

    // An hour before the deadline, the public turnout shows that there is no quorum.
    let end = i64::try_from(voting.open.opening.closing.at).unwrap() / 1000;
    advance_to(server, &mut voting, &mut desk, end - 3600);
    let turnout = server.get(&voting.open.path("turnout")).ok(200);
    assert_eq!(voter_counts(&turnout), [&json!(2), &json!(6)], "{turnout}");
    let is_advised = |voting: &Voting<'_>| {
        list_kinds(&read_list(&voting.open.poll.chair, &voting.open.poll.community))
            .contains(&"extend_voting")
    };
    assert!(is_advised(&voting));

    let until = jiff::Timestamp::from_second(end + 5 * DAY).unwrap().to_string();
    // The new deadline must be later than the old one and within the limit set at the opening.
    voting
        .extend_until(&jiff::Timestamp::from_second(end + 40 * DAY).unwrap().to_string())
        .problem(422, "extension_too_long");
    voting
        .extend_until(&jiff::Timestamp::from_second(end - 60).unwrap().to_string())
        .problem(422, "extension_too_long");
    voting.extend_until(&until).ok(200);
    assert!(!is_advised(&voting));

    let tasks = read_list(&voting.open.poll.chair, &voting.open.poll.community);
    let notice_task = tasks["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .find(|task| task["subject"] == "extension")
        .unwrap();
    assert_eq!(
        (&notice_task["kind"], &notice_task["days_left"]),
        (&json!("write_notice"), &json!(0))
    );

    // The poll stays open past the original deadline.
    advance_to(server, &mut voting, &mut desk, end + 3600);
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(voting.open.poll.state(), "open");
    let token = voting.token_by_witness(&desk.tellers[0], &OWNERS[device]);
    voting.cast_and_verify(server, &token, &OWNERS[device], IN_FAVOUR);
    assert_eq!(desk.vote_on_paper(&voting, &OWNERS[paper])["fate"], "valid");

    advance_to(server, &mut voting, &mut desk, end + 5 * DAY + 1);
    voting.open.poll.comes_to("closed");
    let pile = json!({ "unused": 2, "valid": 1, "void": 0, "duplicate": 0 });
    desk.count_and_seal(&voting, &pile, &[&OWNERS[paper]], IN_FAVOUR);
    voting.open.count_comes_to("signing");
    voting.open.opens();
    let result = voting.open.verified_exact_result();

    let all: Vec<&Owner> = OWNERS.iter().collect();
    let [one, other] = before;
    let took_part = [one, other, device, paper].map(|owner| &OWNERS[owner]);
    let participation = &result["certified"]["participation"];
    assert_eq!(
        (&participation["entitled"], &participation["took_part"]),
        (&weight(&all), &weight(&took_part))
    );
    assert_eq!(participation["paper"], weight(&[&OWNERS[paper]]));

    // The verifier prints the same sentence from the record alone.
    let file = server.get(&voting.open.path("record"));
    let folder = tempfile::tempdir().unwrap();
    let record = folder.path().join("record.zip");
    std::fs::write(&record, &file.bytes).unwrap();
    let output = program(&["verify", record.to_str().unwrap()]).ok();
    let words = output.split_whitespace().collect::<Vec<_>>().join(" ");
    let sentence = result["certified"]["items"][0]["sentences"][0]["en"].as_str().unwrap();
    assert!(words.contains(sentence), "{sentence}: {output}");
    let report: Value =
        serde_json::from_str(&program(&["verify", record.to_str().unwrap(), "--json"]).ok())
            .unwrap();
    assert_eq!(report["remarks"]["window"]["until"], (end + 5 * DAY) * 1000, "the extended end");

    voting.open.step("publish-result").ok(200);
    assert_eq!(server.get(&voting.open.path("result")).ok(200)["state"], "published");
    result["certified"]["items"][0].clone()
}

fn result_sentences(item: &Value) -> Vec<&str> {
    item["sentences"]
        .as_array()
        .unwrap()
        .iter()
        .map(|sentence| sentence["zh"].as_str().unwrap())
        .collect()
}

fn the_quorum_is_reached_after_an_extension(server: &Server) {
    // The four owners have 82 + 83 + 84 + 85 m², which exceeds the quorum.
    let item = run_extended_poll(server, [2, 3], 4, 5);
    let reading = &item["readings"]["by_rule"];
    assert_eq!(reading["participation"], json!({ "people": "exactly", "area": "above" }), "{item}");
    assert_eq!(reading["verdict"], "carried");
    assert_eq!(
        result_sentences(&item),
        [
            "参加表决的业主 4 人、面积 334.00 ㎡（全体 6 人、面积 495.00 ㎡），人数达到三分之二，面积超过三分之二，表决有效（民法典第二百七十八条）。",
            "是否选聘绿园物业：同意 4 人、面积 334.00 ㎡，都过半数，通过（民法典第二百七十八条）。",
        ]
    );
}

fn the_result_reports_which_threshold_was_missed_despite_an_extension(server: &Server) {
    // The four owners have 80 + 81 + 82 + 83 m², which is 4 m² short of the quorum.
    let item = run_extended_poll(server, [0, 1], 2, 3);
    let reading = &item["readings"]["by_rule"];
    assert_eq!(reading["participation"], json!({ "people": "exactly", "area": "below" }), "{item}");
    // Every ballot was in favour, but nothing is decided without a quorum.
    assert_eq!(
        (&reading["verdict"], &reading["approval"]["carried"]),
        (&json!("too_few_took_part"), &json!(true))
    );
    assert_eq!(
        result_sentences(&item),
        [
            "参加表决的业主 4 人、面积 326.00 ㎡（全体 6 人、面积 495.00 ㎡），人数达到三分之二，面积未达到三分之二，未达参与比例，未形成有效决定（民法典第二百七十八条）。",
            "是否选聘绿园物业：同意 4 人、面积 326.00 ㎡，都过半数，未达参与比例，未形成有效决定（民法典第二百七十八条）。",
        ]
    );
}

stories!(
    the_quorum_is_reached_after_an_extension,
    the_result_reports_which_threshold_was_missed_despite_an_extension
);

//! Tests of candidate eligibility when the roll changes during an election.

mod staff;

use yepiao::crypto::seed::Seed;
use yepiao::election::ballot::make::{Sealer, Selection};
use yepiao::election::json::to_canonical;

use crate::builders::nominations::{field_values, form, id_number};
use crate::builders::notices::begun;
use crate::builders::rolls::answer_first_question;
use crate::builders::{Nominee, find_task, list_kinds, read_list, rng, terms};
use crate::prelude::*;
use crate::support::database::count_rows;

const ROLL: &str = include_str!("nominees.csv");
const QIAN_ID: &str = "990104196102021011";
const SUN_ID: &str = "990104196203031024";
const BUYER_ID: &str = "990104197005095005";

const ROLL_WITHOUT_IDS: &str = "楼栋,单元,房号,建筑面积,业主姓名\n\
    6,2,302,71.40,王建国\n6,2,402,74.40,王建国\n6,2,502,77.40,孙春兰\n6,2,602,80.40,李春兰\n";

/// Starts an election in which the owners of the roll's first `N` flats are accepted.
fn start<'s, const N: usize>(server: &'s Server, roll: &str) -> (Election<'s>, [Nominee; N]) {
    let election = Election::nominating_on(server, roll);
    if roll == ROLL_WITHOUT_IDS {
        // The roll was published with the answer that the namesakes are different people.
        let community = format!("/api/v1/communities/{}", election.community);
        answer_first_question(&election.chair, &community, json!({ "verdict": "undo" })).ok(200);
    }

    let nominees = std::array::from_fn(|index| {
        let cells: Vec<&str> = roll.lines().nth(index + 1).unwrap().split(',').collect();
        let nominee = Nominee::of(&election.enter_form(cells[2], cells[4]).ok(201));
        election.identify_and_accept(&nominee);
        nominee
    });
    (election, nominees)
}

#[track_caller]
fn assert_mentions(value: &Value, name: &str) {
    assert!(value.to_string().contains(name), "{name} is not in {value}");
}

#[track_caller]
fn assert_task_replaces_notice(election: &Election<'_>, kind: &str) {
    let tasks = read_list(&election.chair, &election.community);
    assert_eq!(find_task(&tasks, kind)["urgency"], "blocking", "{tasks}");
    assert!(!has_candidates_notice_task(&tasks), "{tasks}");
}

fn has_candidates_notice_task(list: &Value) -> bool {
    list["tasks"].as_array().unwrap().iter().any(|task| task["subject"] == "candidates")
}

fn a_nominee_who_sold_their_flat_is_not_accepted_or_published(server: &Server) {
    let (election, [zhao, qian]) = start(server, ROLL);
    election.register_buyer("402", "高新民", BUYER_ID);

    assert_mentions(&election.publish().problem(409, "nominee_in_doubt"), "钱春兰");
    let draw = json!({ "source": "双色球开奖号码", "seed_from": "2100-01-01T00:00:00Z" });
    election.step("candidates/lots", &draw).problem(409, "nominee_in_doubt");
    let timeline = election.chair.get(&format!("{}/road", election.path())).ok(200);
    assert_eq!(timeline["next"]["blockers"][0]["code"], "nominee_in_doubt");
    let tasks = read_list(&election.chair, &election.community);
    assert_mentions(find_task(&tasks, "candidate_in_doubt"), "钱春兰");

    // The chair can neither pass the nomination to the buyer nor remove a real owner.
    election.match_to_roll(&qian, "402", "高新民").problem(422, "nominee_mismatch");
    election.remove(&zhao, "not_on_roll").problem(409, "nominee_not_in_doubt");

    let member = &election.members[0];
    election.does(member, &qian, "reopen", &json!({})).ok(200);
    let review = election.does(member, &qian, "reviews", &json!({ "verdict": "accept" }));
    review.problem(409, "nominee_in_doubt");

    election.remove(&qian, "not_on_roll").ok(200);
    election.publish().ok(200);
    assert_eq!(election.names(), ["赵春兰"]);
}

fn the_announcement_waits_until_every_candidate_owns_a_flat(server: &Server) {
    let roll = format!("{}\n7,1,101,60.00,孙春兰,{SUN_ID},19900010002\n", ROLL.trim_end());
    let (election, [_, _, _]) = start(server, &roll);
    election.publish().ok(200);

    election.set_owner("402", "高新民", Some(BUYER_ID));
    assert_mentions(&election.announce().problem(409, "nominee_in_doubt"), "钱春兰");
    assert_task_replaces_notice(&election, "candidate_in_doubt");

    // Staff correct the roll, because flat 502 was sold rather than 402. The seller of 502 is
    // still eligible, because they also own a flat in another building.
    election.set_owner("402", "钱春兰", Some(QIAN_ID));
    election.set_owner("502", "高新民", Some(BUYER_ID));
    election.announce().ok(200);
}

fn importing_the_sale_of_a_candidates_flat_blocks_the_announcement(server: &Server) {
    let (election, [_, _]) = start(server, ROLL);
    election.publish().ok(200);

    let roll = ROLL.replace("钱春兰", "高新民").replace(QIAN_ID, BUYER_ID);
    election.import(&roll);

    assert_mentions(&election.announce().problem(409, "nominee_in_doubt"), "钱春兰");
}

fn a_corrected_name_is_published(server: &Server) {
    let (election, [_, _, sun]) = start(server, ROLL);
    election.set_owner("502", "孙春岚", Some(SUN_ID));
    election.publish().ok(200);
    assert_eq!(election.names(), ["孙春岚", "赵春兰", "钱春兰"]);
    assert_eq!(sun.sees(server)["form"]["name"], "孙春岚");

    // Without an ID number, only the chair can tell a correction from a sale.
    election.set_owner("502", "孙春蓝", None);
    election.announce().problem(409, "nominee_in_doubt");
    election.match_to_roll(&sun, "602", "李春兰").problem(422, "nominee_mismatch");
    election.match_to_roll(&sun, "502", "孙春蓝").ok(200);

    election.announce().problem(409, "candidates_changed");
    election.publish().ok(200);
    assert_eq!(election.names(), ["孙春蓝", "赵春兰", "钱春兰"]);
    election.announce().ok(200);
}

fn an_owner_whose_flats_are_merged_is_a_candidate_only_once(server: &Server) {
    let (election, [first, _, _]) = start(server, ROLL_WITHOUT_IDS);
    election.answer_namesakes(|_| 0);

    assert_mentions(&election.publish().problem(409, "nominee_in_doubt"), "王建国");
    election.remove(&first, "duplicate").ok(200);

    election.set_owner("402", "高新民", None);
    election.publish().ok(200);
    assert_eq!(election.names(), ["王建国", "孙春兰"]);
}

fn a_merged_nominee_can_be_matched_after_a_correction_and_a_new_merge(server: &Server) {
    let (election, [wang]) = start(server, ROLL_WITHOUT_IDS);
    election.answer_namesakes(|_| 0);
    election.import(&ROLL_WITHOUT_IDS.replace("建国", "健国"));
    election.answer_namesakes(|_| 0);

    election.match_to_roll(&wang, "302", "王健国").ok(200);
    election.publish().ok(200);
    assert_eq!(election.names(), ["王健国"]);
}

fn adding_an_id_number_does_not_allow_a_second_nomination(server: &Server) {
    let (election, [_]) = start(server, ROLL_WITHOUT_IDS);
    election.set_owner("302", "王建国", Some(&id_number(1)));

    election.enter_form("302", "王建国").problem(409, "nominated_already");
}

fn the_published_list_marks_a_death_and_a_withdrawal_immediately(server: &Server) {
    let (election, [zhao, _, sun]) = start(server, ROLL);
    election.publish().ok(200);

    zhao.asks(server, "POST", "/withdraw").send().ok(204);
    election.remove(&sun, "died").ok(200);
    assert_task_replaces_notice(&election, "publish_candidates");

    let list = election.candidates();
    let expected = json!([
        { "candidate": 0, "standing": "rejected", "removal": "died" },
        { "candidate": 1, "standing": "withdrawn" },
    ]);
    assert_eq!(list.ok(200)["dropped"], expected);
    assert_eq!(list.header("cache-control"), Some("no-cache"));

    election.announce().problem(409, "candidates_changed");
    election.publish().ok(200);
    assert_eq!(election.names(), ["钱春兰"]);
    assert_eq!(election.candidates().ok(200)["dropped"], json!([]));
    assert!(has_candidates_notice_task(&read_list(&election.chair, &election.community)));
}

fn nominations_are_reopened_if_every_published_candidate_has_gone(server: &Server) {
    let (election, [zhao]) = start(server, ROLL);
    election.publish().ok(200);
    zhao.asks(server, "POST", "/withdraw").send().ok(204);

    assert_task_replaces_notice(&election, "find_candidates");
    let tasks = read_list(&election.chair, &election.community);
    assert!(!list_kinds(&tasks).contains(&"publish_candidates"), "{tasks}");

    election.step("go-back", &json!({ "to": "nominating", "reason": "没有候选人了" })).ok(200);
    election.identify_and_accept(&Nominee::of(&election.enter_form("402", "钱春兰").ok(201)));
    election.publish().ok(200);
    assert_eq!(election.names(), ["钱春兰"]);
}

fn the_nominee_or_a_reviewer_can_undo_a_false_report_of_death(server: &Server) {
    let (election, [zhao]) = start(server, ROLL);

    election.remove(&zhao, "died").ok(200);
    let own = zhao.asks(server, "GET", "").send();
    assert_eq!(own.ok(200)["removal"], "died");
    let resubmission = zhao.asks(server, "PUT", "").header("If-Match", &own.etag()).json(&form());
    assert_eq!(resubmission.send().ok(200)["standing"], "in_review");

    election.remove(&zhao, "died").ok(200);
    election.does(&election.members[0], &zhao, "reopen", &json!({})).ok(200);
    election.accept(&zhao);
    election.publish().ok(200);
    election.announce().ok(200);
    election.remove(&zhao, "died").problem(409, "nomination_closed");
}

fn a_candidate_who_was_struck_off_is_not_carried_into_a_new_poll(server: &Server) {
    let (election, [_, _]) = start(server, ROLL);
    election.publish().ok(200);
    election.announce().ok(200);
    let strike = json!({ "name": "赵春兰", "cause": "died", "reason": "家属告知" });
    election.step("candidates/0/strike", &strike).ok(200);
    election.step("cancel", &json!({ "reason": "候选人不足" })).ok(200);

    let created =
        election.chair.request("POST", &format!("{}/begin-again", election.path())).send();
    let path = format!("{}/nominations?names=true", created.header("location").unwrap());
    assert_eq!(field_values(&election.chair.get(&path).ok(200)["items"], "name"), ["钱春兰"]);
    assert_eq!(count_rows(server, "polls WHERE items LIKE '%春兰%'"), 0, "items are never erased");
}

/// Seven of the nine owners vote for all five candidates.
fn elect_everyone(open: &mut Open<'_>) {
    let teller = open.poll.appoints("teller");
    for (seed, voter) in (1..=7).zip(&open.voters) {
        let credential = voter.credential.decode().unwrap();
        let choices = [Selection::Answers(vec![true; 5])];
        let sealed =
            Sealer::new(&open.election).seal(&credential, &choices, Seed::new([seed; 32])).unwrap();
        let ballot = to_canonical(&sealed.sign(&voter.secret, &mut rng()).unwrap()).unwrap();
        open.cast(&open.token(&teller, voter), &String::from_utf8(ballot).unwrap(), None).ok(201);
    }

    open.count_and_publish();
}

fn a_candidates_seat_is_flagged_if_they_sell_after_the_announcement(server: &Server) {
    let (election, _) = start::<5>(server, ROLL);
    election.publish().ok(200);
    election.announce().ok(200);

    election.set_owner("402", "高新民", Some(BUYER_ID));
    election.set_owner("502", "孙春岚", Some(SUN_ID));
    let tasks = read_list(&election.chair, &election.community);
    assert!(list_kinds(&tasks).contains(&"candidate_in_doubt"), "{tasks}");

    let mut open = election.open_voting();
    elect_everyone(&mut open);
    let (_, notice) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    assert_mentions(&notice, "候选人钱春兰已不在最新的业主名册上");
    open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));

    let term = terms::current(&open.poll.chair, &open.poll.community);
    assert!(terms::names(&term, "sitting").contains(&"孙春岚"), "{term}");
    for member in term["members"].as_array().unwrap() {
        assert_eq!(member["in_doubt"], member["name"] == "钱春兰", "{member}");
    }
    let tasks = read_list(&open.poll.chair, &open.poll.community);
    assert_mentions(find_task(&tasks, "member_in_doubt"), "钱春兰");

    let path = format!("/api/v1/public/communities/{}/terms/current", open.poll.community);
    assert_eq!(server.get(&path).ok(200).to_string().matches(r#""in_doubt":true"#).count(), 1);
}

stories!(
    a_nominee_who_sold_their_flat_is_not_accepted_or_published,
    the_announcement_waits_until_every_candidate_owns_a_flat,
    importing_the_sale_of_a_candidates_flat_blocks_the_announcement,
    a_corrected_name_is_published,
    an_owner_whose_flats_are_merged_is_a_candidate_only_once,
    a_merged_nominee_can_be_matched_after_a_correction_and_a_new_merge,
    adding_an_id_number_does_not_allow_a_second_nomination,
    the_published_list_marks_a_death_and_a_withdrawal_immediately,
    nominations_are_reopened_if_every_published_candidate_has_gone,
    the_nominee_or_a_reviewer_can_undo_a_false_report_of_death,
    a_candidate_who_was_struck_off_is_not_carried_into_a_new_poll,
    a_candidates_seat_is_flagged_if_they_sell_after_the_announcement,
);

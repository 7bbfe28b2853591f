//! Tests the ticks from the list at a box, and the estimate of turnout that they give.

use std::ops::RangeInclusive;

use super::{BOX, Team, Who, find_line, list_levels};
use crate::builders::disclosure::weight;
use crate::builders::identity_checks::write_roll;
use crate::builders::{find_task, later, list_kinds, read_list};
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::exports::{rows, saves};

const FLATS_PER_STAIRWELL: usize = 25;

/// Opens a poll in which voter 1 also owns flat 999 in the last stairwell.
fn start_with_stairwells(server: &Server, voters: usize) -> Team<'_> {
    let source = write_roll(voters);
    let mut lines: Vec<String> = source.lines().map(str::to_owned).collect();
    let last_stairwell = voters.div_ceil(FLATS_PER_STAIRWELL);
    let second_flat = lines[1].replacen("1,1,101,", &format!("1,{last_stairwell},999,"), 1);
    for (index, line) in lines.iter_mut().skip(1).enumerate() {
        *line = line.replacen("1,1,", &format!("1,{},", index / FLATS_PER_STAIRWELL + 1), 1);
    }
    lines.push(second_flat);

    let issue = json!({ "box_names": [BOX], "handed": true });
    let mut team = Team::announce_for_roll(server, &lines.join("\n"), issue, |poll| {
        poll.prepare_with(&json!({ "extend_until": later(poll.waited, 41) }))
    });
    team.begin_voting();
    team
}

impl Team<'_> {
    fn enter_ticks(&self, stair: &str, change: &str, voters: RangeInclusive<u32>) -> Answer {
        let entry = json!({ "building": "1", "stair": stair, change: Vec::from_iter(voters) });
        self.person(Who::Chair).post(&self.path("ticks"), &entry)
    }

    fn read_estimate(&self) -> Value {
        self.get("turnout")["estimate"].clone()
    }

    fn list_homes(&self, query: &str) -> Vec<i64> {
        self.open.poll.list_numbers(self.person(Who::Issuer), query)
    }

    fn read_tasks(&self) -> Value {
        read_list(self.person(Who::Chair), &self.open.poll.community)
    }

    fn read_page(&self, rest: &str) -> String {
        let page = self.person(Who::Chair).get(&self.path(rest));
        assert_eq!(page.status, 200, "{}", page.text);
        page.text
    }
}

/// This is a tenth of a community of 726 voters, of whom 40 handed in and 410 used a box.
fn ticks_give_the_estimate_that_tasks_and_visits_follow(server: &Server) {
    let mut team = start_with_stairwells(server, 73);
    team.advance(8 * DAY, "open");
    for serial in &team.serials[1..5] {
        team.receive(serial, "sound").ok(200);
    }

    let tasks = team.read_tasks();
    assert_eq!(list_kinds(&tasks).first(), Some(&"enter_ticks"));
    assert!(!tasks.to_string().contains("还差 45"), "{tasks}");
    assert!(!list_kinds(&tasks).contains(&"extend_voting"));
    let estimate = json!({ "took_part": weight(4), "ticked": 0, "papers_out": 69 });
    assert_eq!(team.read_estimate(), estimate);
    assert_eq!(server.get(&team.open.path("turnout")).ok(200)["coverage"], "unknown");

    // Voters 2 to 5 are both recorded and ticked.
    team.enter_ticks("1", "tick", 1..=25).ok(204);
    assert_eq!(team.read_estimate()["ticked"], 21);
    team.enter_ticks("2", "tick", 26..=46).ok(204);
    team.enter_ticks("2", "untick", 46..=46).ok(204);
    let tasks = team.read_tasks();
    assert_eq!(list_kinds(&tasks).first(), Some(&"remind_voters"));
    assert_contains(&tasks.to_string(), &["另有 28 户的纸质选票还在外面", "还差 4 人"]);

    // This is voter 1's second flat.
    team.enter_ticks("3", "tick", 1..=1).ok(204);
    let estimated = json!({ "people": 45, "area": 46 * 8000 });
    let voting = &team.get("road")["voting"];
    assert_eq!(voting["took_part"], weight(4));
    assert_eq!(
        voting["estimate"],
        json!({ "took_part": estimated, "ticked": 41, "papers_out": 28 })
    );
    assert_eq!(team.get("turnout")["stairs"][1]["estimated"], weight(20));
    let by_day = team.get("turnout/days");
    let today = by_day["days"].as_array().unwrap().last().unwrap();
    assert_eq!([&today["took_part"], &today["estimated"]], [&weight(4), &estimated]);

    let tasks = team.read_tasks();
    assert_eq!(
        find_task(&tasks, "remind_voters")["title"]["zh"],
        "还差 4 人、266.67 ㎡，请安排上门提醒"
    );
    assert!(list_kinds(&tasks).contains(&"extend_voting"));
    assert!(!list_kinds(&tasks).contains(&"enter_ticks"));

    assert_eq!(team.list_homes("state=took_part"), [2, 3, 4, 5]);
    assert_eq!(team.list_homes("state=open"), Vec::from_iter(46..=73));
    let visits = team.read_page("doors/lists?open=true");
    assert_eq!(visits.matches("□无人").count(), 28);
    assert!(visits.contains("<td>146</td>") && !visits.contains("<td>145</td>"), "{visits}");

    team.enter_ticks("2", "tick", 46..=50).ok(204);
    let tasks = team.read_tasks();
    assert!(
        !list_kinds(&tasks).iter().any(|kind| ["remind_voters", "extend_voting"].contains(kind))
    );
    assert_eq!(team.open.turnout(), 4);
    assert_eq!(team.open.sum_stairwells()[0], weight(4));
}

fn every_stairwell_list_names_both_flats_of_one_owner(server: &Server) {
    let team = start_with_stairwells(server, 26);

    let signatures = team.post(Who::Issuer, "forms?lists=true", &json!({ "building": "1" })).text;
    for list in [signatures, team.read_page("doors/lists")] {
        assert_contains(&list, &["另有 1栋2单元999", "和 1栋1单元101 合一张票"]);
    }
    assert_contains(&team.read_page("ticks/sheet"), &["□101", "□999"]);

    assert_eq!(team.get("homes/summary")["shared_done"], json!([]));
    team.enter_ticks("2", "tick", 1..=1).ok(204);
    assert_eq!(team.list_homes("state=seen_at_box"), [1]);
    assert_eq!(team.get("homes/summary")["shared_done"], json!([1]));
    assert_eq!(team.open.poll.find_home(1)["other_flats"][0]["room"], "999");
    let shared = team.get("homes/summary")["shared_flats"].take();
    let describe = |flat: &Value| json!([flat["number"], flat["address"]["room"], flat["is_main"]]);
    assert_eq!(
        Vec::from_iter(shared.as_array().unwrap().iter().map(describe)),
        [json!([1, "101", true]), json!([1, "999", false])]
    );
    assert_eq!(team.read_estimate()["took_part"], json!({ "people": 1, "area": 16000 }));

    team.enter_ticks("2", "tick", 2..=2).problem(422, "field_invalid");
    team.enter_ticks("9", "tick", 2..=2).problem(422, "field_invalid");
}

fn ticks_without_an_envelope_are_shown_and_disclosed_but_raise_no_doubt(server: &Server) {
    let mut team = Team::start(server, 6);
    team.enter_ticks("1", "tick", 2..=5).ok(204);

    // The last list arrives after voting, and only its own mistakes can still be put right.
    team.end_voting(1);
    team.enter_ticks("1", "tick", 1..=6).ok(204);
    team.enter_ticks("1", "untick", 1..=1).ok(204);
    team.enter_ticks("1", "untick", 5..=5).problem(409, "tick_locked");
    let is_locked = |number| team.open.poll.find_home(number)["is_tick_locked"] == true;
    assert_eq!([5, 6].map(is_locked), [true, false]);

    team.confirm(&team.seal(BOX, 4));
    team.enter_ticks("1", "untick", 6..=6).problem(409, "ticks_closed");
    team.enter_ticks("1", "tick", 1..=1).problem(409, "ticks_closed");
    for serial in &team.serials[..3] {
        team.scan(BOX, serial, "sound").ok(200);
    }
    assert_eq!(team.read_estimate()["took_part"], weight(6));

    team.scan(BOX, &team.serials[3], "sound").ok(200);
    assert_eq!(team.read_estimate(), Value::Null);
    let unmatched = team.get("ticks/unmatched");
    let flats = unmatched["flats"].as_array().unwrap();
    assert_eq!(unmatched["stage"], "boxes_emptied");
    assert_eq!(Vec::from_iter(flats.iter().map(|flat| &flat["address"]["room"])), ["105", "106"]);

    // Turnout is exactly two thirds, so two doubtful ballots would matter.
    let disclosure = team.finish(4, &["有 2 户在票箱旁的名单上打了勾，但没有找到信封"]);
    assert_eq!(find_line(&disclosure, "打了勾")["with_figures"], true);
    assert_eq!(list_levels(&disclosure), Vec::<&str>::new());
    team.try_finalize().ok(200);
}

fn a_tick_gives_way_to_a_rejected_envelope_and_never_blocks_a_replacement(server: &Server) {
    let team = Team::start(server, 3);
    team.enter_ticks("1", "tick", 1..=2).ok(204);

    team.receive(&team.serials[0], "unsigned").ok(200);
    assert_eq!(team.read_estimate()["took_part"], weight(1));
    assert_eq!(team.list_homes("state=seen_at_box"), [2]);

    assert_eq!(team.receive(&team.reissue(1), "sound").ok(200)["fate"], "valid");
    assert_eq!(team.read_estimate()["took_part"], weight(1));
}

fn a_poll_without_boxes_has_no_ticks_or_estimate(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "handed": true }));
    team.begin_voting();
    team.receive(&team.serials[0], "sound").ok(200);

    team.enter_ticks("1", "tick", 2..=2).problem(409, "ticks_closed");
    assert_eq!(team.read_estimate(), Value::Null);
    assert_eq!(team.get("homes/summary")["tick_stage"], "no_boxes");
    assert_eq!(team.list_homes("action=visit"), [2, 3]);
    assert_eq!(server.get(&team.open.path("turnout")).ok(200).get("coverage"), None);
    assert_eq!(
        find_task(&team.read_tasks(), "remind_voters")["title"]["zh"],
        "还差 1 人、80.00 ㎡，请安排上门提醒"
    );
}

fn the_turnout_spreadsheet_has_the_ticks_and_the_delivered_ballots(server: &Server) {
    let team = start_with_stairwells(server, 27);
    team.receive(&team.serials[25], "sound").ok(200);
    team.enter_ticks("2", "tick", 26..=27).ok(204);

    let sheet = rows(&saves(team.person(Who::Chair), &team.path("turnout")));
    let read = |heading: &str| {
        let column = sheet[0].iter().position(|cell| cell == heading).unwrap();
        [sheet[1][column].as_str(), sheet[2][column].as_str()]
    };
    assert_eq!(read("已投人数"), ["0", "1"]);
    assert_eq!(read("已投和已投箱人数"), ["0", "2"]);
    assert_eq!(read("已投和已投箱面积"), ["0", "160"]);
    assert_eq!(read("通知单已送达"), ["25", "2"]);
}

fn a_flat_whose_owner_is_unknown_cannot_be_ticked(server: &Server) {
    let roll = "楼栋,单元,房号,专有面积,权利人姓名\n1,1,101,80.00,不详\n1,1,102,80.00,李秀英\n";
    let issue = json!({ "box_names": [BOX], "handed": true });
    let mut team = Team::announce_for_roll(server, roll, issue, |poll| poll.prepares());
    team.begin_voting();

    team.enter_ticks("1", "tick", 1..=2).problem(409, "owner_unknown");
    assert_eq!(team.read_estimate()["took_part"], weight(0));

    let home = team.open.poll.find_home(1);
    assert_eq!([&home["is_owner_unknown"], &home["action"]], [&json!(true), &json!("visit")]);
    assert_eq!(team.list_homes("action=tick"), [2]);
}

stories!(
    the_turnout_spreadsheet_has_the_ticks_and_the_delivered_ballots,
    a_flat_whose_owner_is_unknown_cannot_be_ticked,
    ticks_give_the_estimate_that_tasks_and_visits_follow,
    every_stairwell_list_names_both_flats_of_one_owner,
    ticks_without_an_envelope_are_shown_and_disclosed_but_raise_no_doubt,
    a_tick_gives_way_to_a_rejected_envelope_and_never_blocks_a_replacement,
    a_poll_without_boxes_has_no_ticks_or_estimate,
);

//! Tests the ticks from the list at a box, and the estimate of turnout that they give.

use std::ops::RangeInclusive;

use super::{BOX, Team, Who, find_line, list_levels};
use crate::builders::disclosure::weight;
use crate::builders::identity_checks::write_roll;
use crate::builders::{find_task, later, list_kinds, read_list};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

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
    assert_eq!(team.read_estimate()["coverage"], "unknown");
    assert_eq!(server.get(&team.open.path("turnout")).ok(200)["coverage"], "unknown");

    // Voters 2 to 5 are both recorded and ticked.
    team.enter_ticks("1", "tick", 1..=25).ok(204);
    assert_eq!(team.read_estimate()["coverage"], "unknown");
    team.enter_ticks("2", "tick", 26..=46).ok(204);
    team.enter_ticks("2", "untick", 46..=46).ok(204);
    assert_eq!(team.read_estimate()["coverage"], "partial");
    let tasks = team.read_tasks();
    assert_eq!(list_kinds(&tasks)[..2], ["enter_ticks", "remind_voters"]);
    assert_contains(&tasks.to_string(), &["还有 1 个单元没有算上", "估计最多还差 4 人"]);

    // This is voter 1's second flat.
    team.enter_ticks("3", "tick", 1..=1).ok(204);
    let estimated = json!({ "people": 45, "area": 46 * 8000 });
    let voting = &team.get("road")["voting"];
    assert_eq!(voting["took_part"], weight(4));
    assert_eq!(voting["estimate"]["took_part"], estimated);
    assert_eq!(voting["estimate"]["coverage"], "complete");
    assert_eq!(team.get("turnout")["stairs"][1]["estimated"], weight(20));
    let by_day = team.get("turnout/days");
    let today = by_day["days"].as_array().unwrap().last().unwrap();
    assert_eq!([&today["took_part"], &today["estimated"]], [&weight(4), &estimated]);
    assert_eq!(by_day["caught_up_on"], today["day"]);

    let tasks = team.read_tasks();
    assert_eq!(
        find_task(&tasks, "remind_voters")["title"]["zh"],
        "估计还差 4 人、266.67 ㎡，请安排上门提醒"
    );
    assert!(list_kinds(&tasks).contains(&"extend_voting"));
    assert!(!list_kinds(&tasks).contains(&"enter_ticks"));

    assert_eq!(team.get("doors")["returned"], json!(Vec::from_iter(1..=45)));
    let visits = team.read_page("doors/lists");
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

    team.enter_ticks("2", "tick", 1..=1).ok(204);
    let stairs = &team.get("ticks")["stairs"];
    assert_eq!([&stairs[0]["ticked"], &stairs[1]["ticked"]], [&json!([1]); 2]);
    assert_eq!(team.read_estimate()["took_part"], json!({ "people": 1, "area": 16000 }));

    team.enter_ticks("2", "tick", 2..=2).problem(422, "field_invalid");
    team.enter_ticks("9", "tick", 2..=2).problem(404, "not_found");
}

fn ticks_without_an_envelope_are_shown_and_disclosed_but_raise_no_doubt(server: &Server) {
    let mut team = Team::start(server, 6);
    team.enter_ticks("1", "tick", 2..=5).ok(204);

    // The last list arrives after voting, and only its own mistakes can still be put right.
    team.end_voting(1);
    team.enter_ticks("1", "tick", 1..=6).ok(204);
    team.enter_ticks("1", "untick", 1..=1).ok(204);
    team.enter_ticks("1", "untick", 5..=5).problem(409, "tick_locked");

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
    assert_eq!(team.get("doors")["returned"], json!([2]));

    assert_eq!(team.receive(&team.reissue(1), "sound").ok(200)["fate"], "valid");
    assert_eq!(team.read_estimate()["took_part"], weight(1));
}

fn a_poll_without_boxes_has_no_ticks_or_estimate(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "handed": true }));
    team.begin_voting();
    team.receive(&team.serials[0], "sound").ok(200);

    team.enter_ticks("1", "tick", 2..=2).problem(409, "ticks_closed");
    assert_eq!(team.read_estimate(), Value::Null);
    assert_eq!(team.get("doors").get("returned"), None);
    assert_eq!(server.get(&team.open.path("turnout")).ok(200).get("coverage"), None);
    assert_eq!(
        find_task(&team.read_tasks(), "remind_voters")["title"]["zh"],
        "还差 1 人、80.00 ㎡，请安排上门提醒"
    );
}

stories!(
    ticks_give_the_estimate_that_tasks_and_visits_follow,
    every_stairwell_list_names_both_flats_of_one_owner,
    ticks_without_an_envelope_are_shown_and_disclosed_but_raise_no_doubt,
    a_tick_gives_way_to_a_rejected_envelope_and_never_blocks_a_replacement,
    a_poll_without_boxes_has_no_ticks_or_estimate,
);

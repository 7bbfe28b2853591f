//! Tests of a paper election in which two candidates tie for the only alternate's place.

use crate::builders::committee_elections::{OWNERS, VOTES, open_election, wait_for_term};
use crate::builders::notices::begun;
use crate::builders::rulings::{rule, sign_in_members};
use crate::builders::tellers::Desk;
use crate::builders::{find_task, later, read_list, read_sheet, terms};
use crate::prelude::*;
use crate::support::assertions::{assert_contains, assert_order};

/// Runs the election until the tellers agree on the totals.
fn count_election(server: &Server) -> (Open<'_>, Desk<'_>) {
    let (mut open, mut desk) = open_election(server);
    assert!((0..OWNERS.len()).all(|voter| desk.vote(voter)));
    desk.count(&mut open, &VOTES, 0);
    (open, desk)
}

fn publish_election(server: &Server) -> Open<'_> {
    let (mut open, desk) = count_election(server);
    desk.seal_and_decrypt(&mut open);
    open.step("publish-result").ok(200);
    open
}

fn a_chair_who_knows_the_totals_cannot_strike_off_a_winner(server: &Server) {
    let (open, _) = count_election(server);

    let path = format!("{}/candidates/0/strike", open.poll.path);
    let body = json!({ "name": OWNERS[0], "cause": "withdrew" });
    let problem = open.poll.chair.post(&path, &body).problem(409, "counted_already");
    assert!(problem["hint"].to_string().contains("`resigned`"), "{problem}");
}

fn tied_alternates_draw_lots_under_rules_that_prescribe_a_revote(server: &Server) {
    let mut open = publish_election(server);
    let (_, notice) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    for text in [notice.to_string(), read_sheet(&open, "poster")] {
        assert_eq!(text.matches("得票相同，候补待定").count(), 2, "{text}");
        assert!(!text.contains("未当选"), "{text}");
    }

    let path = format!("{}/tie-lot", open.poll.path);
    let draw = json!({ "source": "双色球开奖号码", "seed_from": later(open.poll.waited, 1) });
    assert_eq!(open.poll.chair.post(&path, &draw).ok(201)["entrants"], json!(["周六", "赵七"]));
    wait_for_term(&mut open);

    let chair = &open.poll.chair;
    let has_task =
        || read_list(chair, &open.poll.community).to_string().contains("draw_alternates");
    assert!(has_task());

    let read_term = || terms::current(chair, &open.poll.community);
    let term = read_term();
    assert!(term["outlook"]["awaited_draw"].is_null());
    let id = term["id"].as_str().unwrap();
    let events = format!("/api/v1/communities/{}/terms/{id}/events", open.poll.community);
    chair.post(&events, &json!({ "kind": "resigned", "member": term["members"][0]["id"] })).ok(201);
    assert_eq!(read_term()["outlook"]["awaited_draw"], open.poll.poll);
    assert!(has_task());
    assert!(!read_list(chair, &open.poll.community)["tasks"].to_string().contains("fill_seat"));

    let drawn = chair.post(&format!("{path}/seed"), &json!({ "seed": "03 08 11" })).ok(200);
    assert!(!has_task());
    assert!(read_term()["outlook"]["awaited_draw"].is_null());

    let [winner, loser] = [0, 1].map(|place| drawn["order"][place].as_str().unwrap());
    assert_eq!(terms::names(&terms::current(chair, &open.poll.community), "alternate"), [winner]);
    for sheet in ["poster", "summary"] {
        let text = read_sheet(&open, sheet).replace("</b>", "");
        assert_contains(&text, &[&format!("{winner}（候补）"), &format!("{loser}（未当选）")]);
    }
}

fn a_recount_that_changes_the_tie_needs_a_new_notice_and_a_new_draw(server: &Server) {
    let (mut open, mut desk) = count_election(server);
    desk.seal_and_decrypt(&mut open);
    open.step("publish-result").ok(200);

    let chair = &open.poll.chair;
    let path = format!("{}/tie-lot", open.poll.path);
    let draw = json!({ "source": "双色球开奖号码", "seed_from": later(open.poll.waited, 1) });
    chair.post(&path, &draw).ok(201);

    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    rule(
        &open,
        &json!({ "kind": "recount", "reason": "两行抄反了", "witnesses": ["彭建", "蔡金"] }),
    );
    assert_contains(&read_sheet(&open, "poster"), &["数错了", "正在重新计票"]);
    desk.recount(sign_in_members(server), &[10, 9, 9, 9, 7, 8, 7]);

    assert_eq!(server.get(&open.path("result")).ok(200)["headline_warning"]["zh"], "已重新计票");
    assert_order(&read_sheet(&open, "poster"), &[">已重新计票</h2>", "丁一", "两行抄反了"]);

    let (_, notice) = begun(chair, &open.poll.path, &json!({ "kind": "result" }));
    assert_contains(&notice.to_string(), &["（更正）", "周六得到 8 人"]);
    for text in [notice.to_string(), read_sheet(&open, "minutes"), read_sheet(&open, "members")] {
        assert_contains(&text, &["经杜强、董丽华决定，纸质选票已重新计票", "两行抄反了"]);
        assert!(!text.contains("数错了"), "{text}");
    }

    let bundle = chair.get(&format!("{}/filing/bundle", open.poll.path)).bytes;
    for name in ["计票/纸质票计票单.jpg", "计票/重新计票以前的计票单.jpg"] {
        assert!(String::from_utf8_lossy(&bundle).contains(name), "{name}");
    }

    server.get(&open.path("tie-lot")).problem(404, "not_found");
    assert_eq!(chair.post(&path, &draw).ok(201)["entrants"], json!(["李五", "赵七"]));
    chair.post(&path, &draw).problem(409, "drawn_already");
}

fn the_minutes_state_how_long_nominations_were_accepted(server: &Server) {
    let minutes = read_sheet(&publish_election(server), "minutes");
    let read_times = |label: &str| -> Vec<&str> {
        let row =
            minutes.split("<tr>").find(|row| row.contains(&format!(">{label}<"))).expect(label);
        row.split(['<', '>']).filter(|text| text.contains('年')).take(2).collect()
    };

    let nomination = read_times("接受报名");
    assert_eq!(nomination, [read_times("名册公示期")[0], read_times("候选人公示期")[0]]);
    assert_ne!(nomination[0].split(' ').next(), nomination[1].split(' ').next());
    assert!(!minutes.contains(">报名<"), "{minutes}");
}

fn a_first_meeting_that_is_held_before_the_term_begins_is_not_overdue(server: &Server) {
    let mut open = publish_election(server);
    let tasks = read_list(&open.poll.chair, &open.poll.community);
    assert_eq!(find_task(&tasks, "first_meeting")["tickable_duty"], "first_meeting");

    let duties = format!("/api/v1/communities/{}/duties", open.poll.community);
    let tick = format!("{duties}/first_meeting/{}/tick", open.poll.poll);
    open.poll.chair.request("PUT", &tick).send().ok(204);
    wait_for_term(&mut open);

    let tasks = read_list(&open.poll.chair, &open.poll.community);
    assert!(!tasks["tasks"].to_string().contains("first_meeting"), "{tasks}");
    let due = find_task(&tasks, "enter_offices")["due"].as_str().unwrap();
    assert!(due >= tasks["today"].as_str().unwrap(), "{tasks}");

    // A mistaken tick can be taken back.
    open.poll.chair.request("DELETE", &tick).send().ok(204);
    find_task(&read_list(&open.poll.chair, &open.poll.community), "first_meeting");
}

stories!(
    a_recount_that_changes_the_tie_needs_a_new_notice_and_a_new_draw,
    a_chair_who_knows_the_totals_cannot_strike_off_a_winner,
    tied_alternates_draw_lots_under_rules_that_prescribe_a_revote,
    the_minutes_state_how_long_nominations_were_accepted,
    a_first_meeting_that_is_held_before_the_term_begins_is_not_overdue,
);

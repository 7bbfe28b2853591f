//! The timeline, its warnings, Today and the office's overview agree about what a poll needs.

use crate::builders::drafts::ROLL;
use crate::builders::nominations::form;
use crate::builders::offices::Office;
use crate::builders::polls::step;
use crate::builders::rolls::{ZHANG, set_owners};
use crate::builders::{
    find_task, freeze_notice, import_without_ids, later, make_key, read_first_row, read_list,
    record_posting, supervise,
};
use crate::prelude::*;
use crate::support::database::alter;

fn items(list: &Value) -> impl Iterator<Item = &Value> + Clone {
    list.as_array().into_iter().flatten()
}

fn list_blockers(next: &Value) -> Vec<&str> {
    items(&next["blockers"]).map(|blocker| blocker["code"].as_str().unwrap()).collect()
}

fn read_road(poll: &Announced<'_>) -> Value {
    poll.chair.get(&format!("{}/road", poll.path)).ok(200)
}

fn offers_step(list: &Value) -> bool {
    items(&list["tasks"]).any(|task| task["step"].is_string())
}

fn proposal() -> Value {
    json!({ "type": "matter", "subject": "other_major", "title": "是否修水泵", "text": "换新泵。" })
}

/// Returns a poll that can be announced.
fn display_roll<'s>(server: &'s Server, roll: &str) -> Announced<'s> {
    let (community, chair) = create_community(server);
    let version = import_without_ids(&chair, &community, roll.as_bytes());
    let body = json!({ "title": "业主大会", "items": [proposal()] });
    let mut poll = Announced::draft(chair, community, &body);

    poll.step("publish-roll", &json!({ "roll_version": version }));
    record_posting(&poll.chair, &freeze_notice(&poll.chair, &poll.path, "roll"));
    poll.wait(server, 13 * DAY);
    let today = read_list(&poll.chair, &poll.community);
    assert_eq!(find_task(&today, "announce")["step"], "announce");
    assert!(today.to_string().contains("Ready for the next step"), "{today}");
    poll
}

/// Compares the four views, and expects this kind of task on Today.
#[track_caller]
fn assert_views_agree(server: &Server, poll: &Announced<'_>, office: &Office, kind: &str) {
    let road = read_road(poll);
    let today = read_list(&poll.chair, &poll.community);
    let row = read_first_row(server, office);
    let [own, summarized] =
        [&today, &row].map(|list| items(&list["tasks"]).filter(|task| task["poll"] == poll.poll));
    find_task(&today, kind);

    for task in own.clone().filter(|task| task["step"].is_string()) {
        assert_eq!(road["next"]["action"], task["step"]);
        assert_eq!(list_blockers(&road["next"]), [""; 0], "{task}");
    }

    // Each missing notice has a warning and a task. One task can cover several notices.
    let is_about_notice = |task: &&Value| task["kind"].as_str().unwrap().ends_with("_notice");
    let screens = own.clone().filter(is_about_notice).map(|task| task["screen"].as_str().unwrap());
    let mut asked: Vec<&str> =
        screens.flat_map(|screen| screen.rsplit('/').next().unwrap().split(',')).collect();
    let mut warned: Vec<&str> = items(&road["warnings"])
        .filter(|warning| warning["code"].as_str().unwrap().starts_with("notice_un"))
        .map(|warning| warning["notice"].as_str().unwrap())
        .collect();
    asked.sort_unstable();
    warned.sort_unstable();
    assert_eq!(asked, warned);

    for task in summarized.clone() {
        let is_same = |one: &Value| one["key"] == task["key"] && one["due"] == task["due"];
        assert!(own.clone().any(is_same), "only the office sees {task}");
    }
    for task in own.filter(|task| task["urgency"] == "blocking" && road["state"] != "open") {
        assert!(summarized.clone().any(|one| one["key"] == task["key"]), "the office lacks {task}");
    }
}

fn the_views_agree_from_the_draft_to_the_result(server: &Server) {
    let body = json!({ "title": "业主大会", "items": [proposal()] });
    let mut poll = PollBuilder::new(server).body(&body).draft();
    let office = supervise(server, &poll.community);
    let check = |poll: &Announced<'_>, kind: &str| assert_views_agree(server, poll, &office, kind);
    check(&poll, "publish_roll");

    poll.step("publish-roll", &json!({ "roll_version": read_road(&poll)["next"]["roll_version"] }));
    check(&poll, "write_notice");
    let notice = freeze_notice(&poll.chair, &poll.path, "roll");
    check(&poll, "post_notice");
    record_posting(&poll.chair, &notice);
    poll.wait(server, 13 * DAY);
    check(&poll, "announce");

    poll.announce();
    check(&poll, "name_trustees");
    let trustees = make_key(server, &poll);
    check(&poll, "lock_voters");
    poll.create_voters("业主同意");
    // Neither list asks to lock the setup before the meeting notice is posted.
    check(&poll, "write_notice");
    poll.post_on_boards(&poll.notice().0);
    check(&poll, "lock_opening");
    poll.chair.post(&format!("{}/opening", poll.path), &json!({})).ok(201);

    let mut open = Open::after(server, poll, trustees, 21 * DAY);
    check(&open.poll, "remind_voters");
    open.vote_in_favour(&open.poll.appoints("teller"), 2);
    open.ends(None);
    check(&open.poll, "finish_count");
    open.opens();
    check(&open.poll, "post_result");
    open.step("publish-result").ok(200);
    check(&open.poll, "write_notice");
}

fn a_newer_roll_blocks_the_announcement_only_if_it_differs(server: &Server) {
    let poll = display_roll(server, ROLL);
    poll.chair.import_roll(&poll.community, ROLL.replace("89.56", "98.56").as_bytes());

    assert_eq!(list_blockers(&read_road(&poll)["next"]), ["newer_roll"]);
    let today = read_list(&poll.chair, &poll.community);
    assert_eq!(find_task(&today, "announce")["button"]["en"], "Go back");
    assert!(!offers_step(&today), "{today}");

    poll.chair.import_roll(&poll.community, ROLL.as_bytes());
    assert_eq!(read_road(&poll)["next"]["ready"], true);
    poll.announce();
}

#[track_caller]
fn assert_roll_blocks_announcement(poll: &Announced<'_>, code: &str) {
    assert_eq!(list_blockers(&read_road(poll)["next"]), [code]);
    let today = read_list(&poll.chair, &poll.community);
    find_task(&today, "check_roll");
    assert!(today.to_string().contains("The next step is not possible yet"), "{today}");
    assert!(!offers_step(&today), "{today}");

    let dates = json!({ "opens": later(poll.waited, 21), "closes": later(poll.waited, 31) });
    step(&poll.chair, &poll.path, "announce", &dates).problem(409, code);
}

fn a_new_namesake_blocks_the_announcement_in_every_view(server: &Server) {
    let poll = display_roll(server, "楼栋,房号,业主,面积\n1,101,王建国,80\n1,102,李秀英,80\n");
    set_owners(&poll.chair, &poll.community, "102", &json!([{ "name": "王建国" }]));

    assert_roll_blocks_announcement(&poll, "namesakes_unanswered");
    assert!(read_road(&poll)["warnings"].to_string().contains("namesakes_unanswered"));
}

fn a_new_overlap_blocks_the_announcement_in_every_view(server: &Server) {
    let poll = display_roll(server, ROLL);
    let owners = json!([
        { "name": "张三", "id_number": ZHANG },
        { "name": "李四", "id_number": "990104196705178472" }
    ]);
    set_owners(&poll.chair, &poll.community, "101", &owners);

    assert_roll_blocks_announcement(&poll, "overlaps_undecided");
}

fn a_list_that_must_be_published_again_needs_no_notice(server: &Server) {
    let election = Election::nominating(server);
    let nominee = election.nominate("101", &form());
    election.accept(&nominee);
    election.publish().ok(200);
    let is_warned = || {
        let road = election.chair.get(&format!("{}/road", election.path())).ok(200);
        items(&road["warnings"]).any(|warning| warning["notice"] == "candidates")
    };
    assert!(is_warned());

    nominee.asks(server, "POST", "/withdraw").send().ok(204);
    assert!(!is_warned());
}

#[test]
fn trustees_are_not_called_while_the_ballots_are_being_added_up() {
    let server = Server::spawn(None);
    let mut open = Open::new(&server, 3);
    open.ends(None);
    let (community, login) = (open.poll.community.clone(), open.poll.chair.login.clone());
    drop(open);

    let now = server.now();
    let server = server.restarted_at(now);
    let chair = server.sign_in(&login, PASSWORD);
    let read_title =
        || find_task(&read_list(&chair, &community), "finish_count")["title"]["en"].clone();
    assert_eq!(read_title(), "Have the trustees sign and decrypt the totals");

    // A simulated server runs no job until it is told to.
    alter(
        &server,
        "UPDATE counts SET statement = NULL, people_tally = NULL, area_tally = NULL, ballots = NULL, area = NULL, tallied_at = NULL",
    );
    assert_eq!(read_title(), "Finish the count");
}

stories!(
    the_views_agree_from_the_draft_to_the_result,
    a_newer_roll_blocks_the_announcement_only_if_it_differs,
    a_new_namesake_blocks_the_announcement_in_every_view,
    a_new_overlap_blocks_the_announcement_in_every_view,
    a_list_that_must_be_published_again_needs_no_notice,
);

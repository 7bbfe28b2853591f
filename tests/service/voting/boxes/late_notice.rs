//! Tests of polls that owners voted in although the service never opened them.

use super::{BOX, Team, Who, find_line};
use crate::builders::{find_task, read_list};
use crate::prelude::*;

const REASON: &str = "公告的照片传晚了";

fn prepare_without_photos(poll: &Announced<'_>) -> Value {
    poll.chair.post(&format!("{}/opening", poll.path), &json!({})).ok(201)
}

/// Does what Today asks of the chair on counting day, and expects this warning in the record.
#[track_caller]
fn assert_counted_with_warning(mut team: Team<'_>, blocker: &str, warning: &str) {
    team.pass_end(1, "announced");
    team.try_step("open", &json!({})).problem(409, blocker);

    let chair = team.person(Who::Chair);
    let tasks = read_list(chair, &team.open.poll.community);
    assert_eq!(find_task(&tasks, "count_lapsed")["step"], "open");
    let timeline = chair.get(&team.path("road")).ok(200);
    assert_eq!(timeline["next"]["blockers"][0]["period"], "notice");

    // The boxes may be open by now, so it is too late to vouch for a hand-out.
    team.post(Who::Issuer, "hand-over", &json!({ "serial": team.serials[0] }))
        .problem(409, "wrong_state");

    let reasons = json!({ "override_reasons": { "notice": REASON } });
    assert_eq!(team.try_step("open", &reasons).ok(200)["state"], "closed");
    team.empty_full_box();

    let disclosure = team.finish(3, &[warning, REASON]);
    assert_eq!(find_line(&disclosure, warning)["level"], "warning");
    assert!(!disclosure.to_string().contains("投票期不足"), "{disclosure}");
    team.try_finalize().ok(200);
}

fn ballots_count_although_the_notice_was_short(server: &Server) {
    let issue = json!({ "box_names": [BOX], "handed": true });
    let team = Team::announce_with(server, 3, issue, |poll| {
        poll.wait(server, 9 * DAY);
        poll.prepares()
    });
    assert_counted_with_warning(team, "period_runs", "会议公告期不足");
}

fn ballots_count_although_the_notice_has_no_photos(server: &Server) {
    let issue = json!({ "box_names": [BOX], "handed": true });
    let team = Team::announce_with(server, 3, issue, |poll| prepare_without_photos(poll));
    assert_counted_with_warning(team, "notice_not_posted", "无法确认贴了多久");
}

fn voting_cannot_be_dated_before_the_ballots_were_issued(server: &Server) {
    let issue = json!({ "box_names": [BOX], "handed": true });
    let mut team = Team::announce_with(server, 3, issue, |poll| {
        poll.wait(server, 29 * DAY + DAY / 2);
        prepare_without_photos(poll)
    });
    team.pass_end(1, "announced");

    let reasons = json!({ "notice": REASON, "vote_window": "票印晚了" });
    team.try_step("open", &json!({ "override_reasons": reasons })).ok(200);
    team.empty_full_box();
    team.finish(3, &["投票期不足", "票印晚了"]);
}

fn a_lapsed_poll_without_boxes_can_only_be_cancelled(server: &Server) {
    let mut team = Team::announce_with(server, 3, json!({}), |poll| prepare_without_photos(poll));
    team.pass_end(1, "announced");

    let reasons = json!({ "override_reasons": { "notice": REASON } });
    team.try_step("open", &reasons).problem(409, "too_late");
    find_task(&read_list(team.person(Who::Chair), &team.open.poll.community), "cancel_lapsed");
}

stories!(
    ballots_count_although_the_notice_was_short,
    ballots_count_although_the_notice_has_no_photos,
    voting_cannot_be_dated_before_the_ballots_were_issued,
    a_lapsed_poll_without_boxes_can_only_be_cancelled,
);

//! Tests of legal periods that the chair shortened.

use super::cast_all;
use crate::builders::identity_checks::write_roll;
use crate::builders::polls::publish_roll;
use crate::builders::{assert_disclosed, later, make_key, read_disclosure, verify_record};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

fn the_record_and_the_printouts_state_shortened_periods(server: &Server) {
    let item = matter("续聘");
    let mut poll = publish_roll(server, &write_roll(6), &item);
    poll.wait(server, 2 * DAY);
    let reasons = json!({ "roll": "名册没有变", "notice": "合同快到期", "vote_window": "户数少" });
    let [opens, closes] = [5, 6].map(|days| later(poll.waited, days));
    poll.step(
        "announce",
        &json!({ "opens": opens, "closes": closes, "override_reasons": reasons }),
    );

    // The notice is posted three and a half days after it appears online.
    poll.wait(server, 3 * DAY + DAY / 2);
    poll.create_voters("业主同意由系统制作");
    let trustees = make_key(server, &poll);
    poll.prepares();

    let mut open = Open::after(server, poll, trustees, DAY + DAY / 2);
    cast_all(&open, &[0, 0, 0, 1]);
    open.ends(None);
    open.opens();

    let sentences = [
        "名册公示期不足：应满 7 天，实际历时 2 天。理由：“名册没有变”",
        "会议公告期不足：应满 15 天，实际历时 1 天。理由：“合同快到期”",
        "投票期不足",
        "没有投票的业主如果投了票，可能改变结果",
    ];
    assert_contains(&verify_record(&open).to_string(), &sentences);
    assert_disclosed(&open, &sentences);

    let file = server.folder().join("record.zip");
    let report = program(&["verify", file.to_str().unwrap()]).ok();
    let mentions = ["The voting period lasted", "Voting lasted"].map(|text| report.contains(text));
    assert_eq!(mentions, [true, false], "{report}");

    open.step("publish-result").ok(200);
    open.poll.step("make-final", &json!({ "override_reason": "急着签约" }));
    assert_contains(&read_disclosure(&open).to_string(), &["结果公示期不足", "急着签约"]);
    open.assert_latest_checkpoint_verifies("final");
}

/// Returns an open poll in which everybody has voted, and the path of its meeting notice.
fn vote_without_posting(server: &Server) -> (Open<'_>, String) {
    let item = matter("续聘");
    let mut poll = publish_roll(server, &write_roll(3), &item);
    poll.wait(server, 2 * DAY);
    let reasons = json!({ "roll": "名册没有变", "notice": "合同快到期", "vote_window": "户数少" });
    let [opens, closes] = [5, 6].map(|days| later(poll.waited, days));
    poll.wait(server, DAY / 2);
    poll.step(
        "announce",
        &json!({ "opens": opens, "closes": closes, "override_reasons": reasons }),
    );

    poll.create_voters("业主同意由系统制作");
    let trustees = make_key(server, &poll);
    let (notice, _) = poll.notice();
    poll.chair.post(&format!("{}/opening", poll.path), &json!({})).ok(201);

    poll.wait(server, 4 * DAY + DAY / 2);
    poll.step("open", &json!({ "override_reasons": reasons }));

    let open = Open::after(server, poll, trustees, 1);
    cast_all(&open, &[0; 3]);
    (open, notice)
}

const UNPROVEN: &[&str] = &["应满 15 天，实际历时 4 天", "无法确认贴了多久"];

fn a_notice_without_photos_is_counted_from_its_online_publication(server: &Server) {
    let (mut open, notice) = vote_without_posting(server);
    open.ends(None);
    open.opens();
    assert_disclosed(&open, UNPROVEN);

    open.step("publish-result").ok(200);
    let published = read_disclosure(&open);
    open.poll.post_on_boards(&notice);
    assert_eq!(read_disclosure(&open), published);
}

fn a_photo_from_after_the_start_of_voting_proves_no_notice_period(server: &Server) {
    let (mut open, notice) = vote_without_posting(server);
    open.poll.post_on_boards(&notice);
    open.ends(None);
    open.opens();

    assert_disclosed(&open, UNPROVEN);
    assert_contains(&verify_record(&open).to_string(), UNPROVEN);
}

stories!(
    a_photo_from_after_the_start_of_voting_proves_no_notice_period,
    the_record_and_the_printouts_state_shortened_periods,
    a_notice_without_photos_is_counted_from_its_online_publication,
);

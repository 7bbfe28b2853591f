//! Tests the warning on results with phone votes where local law prescribes the official platform.

use super::cast_before;
use super::local::{open_with_desk, proposal, publish_in, read_printouts, read_result};
use crate::builders::identity_checks::write_roll;
use crate::builders::verify_record;
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::database::alter;

const WARNING: &str = "网上表决要用政府的平台，这些票可能不被认可";

fn publish<'s>(server: &'s Server, place: &str) -> Announced<'s> {
    let body = json!({ "title": "业主大会", "items": [proposal("property_company", "续聘")], "paper_only": false });
    publish_in(server, place, &write_roll(3), &body, &[])
}

fn vote_by_phone<'s>(server: &'s Server, poll: Announced<'s>) -> Open<'s> {
    let (mut open, desk) = open_with_desk(server, poll);
    cast_before(&open, &desk.tellers[0], &[0, 0, 0]);
    open.ends(None);
    open.opens();
    open
}

#[track_caller]
fn assert_no_warning(open: &Open<'_>) {
    let result = read_result(open);
    assert_eq!([result.get("place_warning"), result.get("headline_warning")], [None, None]);
}

fn a_changchun_result_repeats_the_warning_and_is_not_clean(server: &Server) {
    let open = vote_by_phone(server, publish(server, "jilin-changchun"));
    open.step("publish-result").ok(200);

    let result = read_result(&open);
    assert_contains(&result["place_warning"].to_string(), &[WARNING, "长春市", "第 24 条"]);
    assert_eq!(result["headline_warning"]["zh"], "手机投票可能不被认可");
    assert_eq!(result["disclosure"]["clean"], false);

    for text in read_printouts(&open) {
        assert_eq!(text.matches(WARNING).count(), 1, "{text}");
        assert!(!text.contains("表决有效"), "{text}");
    }

    let recorded = verify_record(&open);
    assert_eq!(recorded["clean"], false);
    assert_eq!(recorded["place_warnings"][0]["code"], "official_platform");
}

fn a_changchun_result_without_phone_votes_has_no_warning(server: &Server) {
    let (mut open, mut desk) = open_with_desk(server, publish(server, "jilin-changchun"));
    assert!((0..3).all(|voter| desk.vote(voter)));
    desk.count(&mut open, &[3, 0, 0], 0);
    desk.seal_and_decrypt(&mut open);

    assert_no_warning(&open);
}

fn a_changchun_poll_from_an_earlier_release_has_no_warning(server: &Server) {
    let poll = publish(server, "jilin-changchun");
    alter(server, "UPDATE polls SET meaning = '{}'");

    assert_no_warning(&vote_by_phone(server, poll));
}

fn phone_votes_elsewhere_in_jilin_get_no_warning(server: &Server) {
    assert_no_warning(&vote_by_phone(server, publish(server, "jilin")));
}

stories!(
    a_changchun_result_repeats_the_warning_and_is_not_clean,
    a_changchun_result_without_phone_votes_has_no_warning,
    a_changchun_poll_from_an_earlier_release_has_no_warning,
    phone_votes_elsewhere_in_jilin_get_no_warning,
);

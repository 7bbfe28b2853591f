//! Tests that the count waits for the boxes, however late the tellers or the laptop are.

use super::{BOX, Team, Who, find_line, list_levels};
use crate::builders::{rfc3339, verify_record};
use crate::prelude::*;

fn the_opening_waits_for_every_envelope(server: &Server) {
    let mut team = Team::start(server, 3);
    team.receive(&team.serials[0], "sound").ok(200);
    team.end_voting(1);
    let assert_waits = || team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
    assert_waits();

    team.confirm(&team.seal(BOX, 3));
    for (voter, envelope) in [(1, "sound"), (2, "unsigned"), (0, "torn")] {
        assert_waits();
        team.scan(BOX, &team.serials[voter], envelope).ok(200);
        team.scan(BOX, &team.serials[voter], "sound").problem(409, "paper_returned");
    }

    assert_eq!(team.get("papers/boxes")["balanced"], true);
    team.finish(2, &["有 1 个信封没有计入，因为没有签名"]);
}

fn unnamed_boxes_that_are_signed_off_as_empty_get_a_warning(server: &Server) {
    // A teller who discards the boxes need not have recorded the hand-out either.
    let mut team = Team::announce(server, 3, json!({ "boxes": true }));
    team.begin_voting();
    team.end_voting(1);
    team.record_opening(Who::Issuer).ok(204);

    team.open.count_comes_to("signing");
    team.open.opens();
    assert_eq!(find_line(&verify_record(&team.open), "没有核对票箱")["level"], "warning");
}

fn a_box_that_one_person_could_have_called_empty_gets_a_warning(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);

    let invited = team.open.poll.appoints("teller");
    for person in [team.person(Who::Chair), &invited] {
        person.post(&team.path("papers/boxes/seals"), &team.seal(BOX, 0)).ok(204);
    }
    team.record_opening(Who::Issuer).ok(204);

    team.open.count_comes_to("signing");
    team.open.opens();
    assert_eq!(find_line(&verify_record(&team.open), "可能改变结果")["level"], "warning");
}

fn an_announced_box_that_nobody_empties_gets_a_warning(server: &Server) {
    let mut team = Team::start(server, 3);
    let chair = team.person(Who::Chair);
    let contact = json!({
        "name": "王书记", "phone": "0431-88880000", "place": "活动室", "boxes": [BOX, "南门"]
    });
    chair.put(&team.path("contact"), &chair.get(&team.open.poll.path).etag(), &contact).ok(200);

    team.end_voting(1);
    team.confirm(&team.seal(BOX, 1));
    team.scan(BOX, &team.serials[0], "sound").ok(200);
    assert_eq!(find_line(&team.finish(1, &[]), "没有核对票箱")["level"], "warning");
}

fn unnamed_boxes_that_balance_leave_no_remark(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "boxes": true, "handed": true }));
    team.begin_voting();
    team.end_voting(1);

    team.empty_full_box();
    assert!(list_levels(&team.finish(3, &[])).is_empty());
}

fn an_older_client_need_not_confirm_an_empty_box(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "boxes": true, "handed": true }));
    team.begin_voting();
    team.receive(&team.serials[0], "sound").ok(200);
    team.end_voting(1);

    let disclosure = team.finish(1, &["没有核对票箱里的信封是否全部登记"]);
    assert_eq!(find_line(&disclosure, "没有核对票箱")["level"], "warning");
}

fn boxes_in_the_contact_details_delay_nothing(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "handed": true }));
    let chair = team.person(Who::Chair);
    let contact = json!({ "name": "值班", "phone": "0431-88880000", "place": BOX, "boxes": [BOX] });
    chair.put(&team.path("contact"), &chair.get(&team.open.poll.path).etag(), &contact).ok(200);

    team.begin_voting();
    team.end_voting(1);
    assert_eq!(team.get("papers/boxes")["takes_entries"], false);
    team.open.count_comes_to("signing");
}

fn envelopes_count_after_the_laptop_was_off_for_fifty_hours(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(50);
    team.empty_full_box();
    team.finish(3, &["投票截止 50 小时以后"]);
}

fn envelopes_count_if_the_laptop_was_off_throughout_the_voting(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "box_names": [BOX], "handed": true }));
    team.end_voting(1);
    team.empty_full_box();
    team.finish(3, &["的记录晚了 10 天"]);
}

fn two_people_correct_a_box_with_a_public_reason(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 1));
    team.scan(BOX, &team.serials[0], "sound").ok(200);

    let mut correction = team.seal(BOX, 2);
    team.post(Who::Issuer, "boxes/seals", &correction).problem(409, "box_confirmed");
    correction["reason"] = json!("两个信封粘在一起");
    for who in [Who::Issuer, Who::Issuer, Who::Chair] {
        team.scan(BOX, &team.serials[1], "sound").problem(409, "box_empty");
        team.post(who, "boxes/seals", &correction).ok(204);
    }

    // The second teller has gone home, so the chair scans.
    let envelope = json!({ "serial": team.serials[1], "envelope": "sound", "box": BOX });
    assert_eq!(team.post(Who::Chair, "return", &envelope).ok(200)["scanned"], 2);
    correction["envelopes"] = json!(1);
    team.post(Who::Issuer, "boxes/seals", &correction).problem(422, "field_invalid");

    team.finish(2, &["的信封数，比原来登记的多 1 个", "两个信封粘在一起"]);
}

fn a_late_box_counts_only_if_its_time_is_corrected(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    for (name, serial) in [BOX, "南门"].into_iter().zip(&team.serials) {
        let sealed_at = rfc3339(team.end + 60_000);
        team.confirm(&json!({ "box": name, "sealed_at": sealed_at, "envelopes": 1, "late": true }));
        assert_eq!(team.scan(name, serial, "sound").ok(200)["because"], "late");
        team.reverse(Who::Issuer, serial).problem(409, "not_reversible");
    }

    let mut correction = team.seal(BOX, 1);
    correction["reason"] = json!("看错了封条");
    team.confirm(&correction);

    team.finish(1, &["更正了票箱“北门”的封箱记录", "票箱“南门”在投票截止以后才封箱"]);
}

stories!(
    a_box_that_one_person_could_have_called_empty_gets_a_warning,
    an_announced_box_that_nobody_empties_gets_a_warning,
    the_opening_waits_for_every_envelope,
    unnamed_boxes_that_are_signed_off_as_empty_get_a_warning,
    unnamed_boxes_that_balance_leave_no_remark,
    an_older_client_need_not_confirm_an_empty_box,
    boxes_in_the_contact_details_delay_nothing,
    envelopes_count_after_the_laptop_was_off_for_fifty_hours,
    envelopes_count_if_the_laptop_was_off_throughout_the_voting,
    two_people_correct_a_box_with_a_public_reason,
    a_late_box_counts_only_if_its_time_is_corrected,
);

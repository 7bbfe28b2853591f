//! Tests that the count waits for the boxes, however late the tellers or the laptop are.

use super::{BOX, Team, Who, find_line, list_levels};
use crate::builders::{rfc3339, verify_record};
use crate::prelude::*;
use crate::support::database::execute;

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

fn announce_boxes(poll: &Announced<'_>, boxes: &[&str]) {
    let contact =
        json!({ "name": "王书记", "phone": "0431-88880000", "place": "活动室", "boxes": boxes });
    let etag = poll.chair.get(&poll.path).etag();
    poll.chair.put(&format!("{}/contact", poll.path), &etag, &contact).ok(200);
}

fn the_count_waits_for_the_boxes_in_the_contact_details(server: &Server) {
    let mut team = Team::announce_with(server, 12, json!({}), |poll| {
        announce_boxes(poll, &[BOX]);
        poll.prepares()
    });
    team.begin_voting();
    team.end_voting(1);

    team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
    team.empty_full_box();
    team.finish(12, &[]);
}

fn every_box_that_owners_were_told_of_must_be_emptied(server: &Server) {
    let mut team = Team::announce_with(server, 3, json!({ "box_names": [BOX] }), |poll| {
        announce_boxes(poll, &["南门"]);
        poll.prepares()
    });
    team.begin_voting();
    announce_boxes(&team.open.poll, &["东门"]);
    team.end_voting(1);
    team.empty_full_box();

    for name in ["东门", "南门"] {
        team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
        team.confirm(&team.seal(name, 0));
    }
    assert!(!team.finish(3, &[]).to_string().contains("boxes_unchecked"));
}

fn the_count_waits_for_a_box_that_only_the_notice_names(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "handed": true }));
    team.begin_voting();
    team.end_voting(1);

    team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
    team.empty_full_box();
    assert!(list_levels(&team.finish(3, &[])).is_empty());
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

/// Returns a team that has confirmed two envelopes, and has scanned three.
fn scan_one_too_many(server: &Server) -> Team<'_> {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 2));
    for serial in &team.serials[..2] {
        team.scan(BOX, serial, "sound").ok(200);
    }

    team.scan(BOX, &team.serials[2], "sound").problem(409, "box_empty");
    team
}

fn recount_box(team: &Team<'_>, envelopes: usize) -> Value {
    let mut seal = team.seal(BOX, envelopes);
    seal["reason"] = json!("又数了一遍");
    seal
}

fn the_opening_waits_for_a_correction_and_for_its_envelope(server: &Server) {
    let mut team = scan_one_too_many(server);
    team.post(Who::Scanner, "boxes/seals", &recount_box(&team, 3)).ok(204);
    assert_eq!(team.get("papers/boxes")["balanced"], false);
    team.record_opening(Who::Scanner).problem(409, "correction_unconfirmed");

    team.post(Who::Issuer, "boxes/seals", &recount_box(&team, 3)).ok(204);
    team.record_opening(Who::Scanner).problem(409, "boxes_unbalanced");
    team.scan(BOX, &team.serials[2], "sound").ok(200);
    team.finish(3, &[]);
}

fn only_two_people_can_say_that_a_scanned_envelope_was_in_no_box(server: &Server) {
    let mut team = scan_one_too_many(server);
    team.record_opening(Who::Scanner).problem(409, "entries_waiting");
    assert_eq!(team.get("papers/review")["pending"][0]["serial"], team.serials[2]);

    for envelopes in [3, 2, 2] {
        team.post(Who::Scanner, "boxes/seals", &recount_box(&team, envelopes)).ok(204);
        team.record_opening(Who::Scanner).problem(409, "correction_unconfirmed");
    }
    team.post(Who::Issuer, "boxes/seals", &recount_box(&team, 2)).ok(204);
    team.post(Who::Issuer, "boxes/seals", &recount_box(&team, 2)).problem(409, "box_confirmed");
    assert!(list_levels(&team.finish(2, &[])).is_empty());
}

fn a_stored_entry_from_an_offline_form_is_scanned_like_any_envelope(server: &Server) {
    let mut team = Team::start(server, 1);
    execute(
        server,
        "INSERT INTO envelope_entries (paper_id, account_id, poll_id, name, envelope, received_at)
         SELECT id, issued_by, poll_id, '计票人', 'sound', issued_at FROM papers
         WHERE number IS NOT NULL;",
    );
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 0));
    team.record_opening(Who::Issuer).problem(409, "entries_waiting");
    assert_eq!(team.get("papers/review")["pending"][0]["serial"], team.serials[0]);

    team.confirm(&team.seal("票袋", 1));
    team.scan("票袋", &team.serials[0], "sound").ok(200);
    team.finish(1, &[]);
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
    the_opening_waits_for_every_envelope,
    the_count_waits_for_the_boxes_in_the_contact_details,
    every_box_that_owners_were_told_of_must_be_emptied,
    the_count_waits_for_a_box_that_only_the_notice_names,
    envelopes_count_after_the_laptop_was_off_for_fifty_hours,
    envelopes_count_if_the_laptop_was_off_throughout_the_voting,
    two_people_correct_a_box_with_a_public_reason,
    the_opening_waits_for_a_correction_and_for_its_envelope,
    only_two_people_can_say_that_a_scanned_envelope_was_in_no_box,
    a_stored_entry_from_an_offline_form_is_scanned_like_any_envelope,
    a_late_box_counts_only_if_its_time_is_corrected,
);

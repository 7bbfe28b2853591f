//! Tests of boxes that are sealed after voting has ended.

use yepiao::election::record::RecordStage;

use super::{BOX, Team, Who, list_levels};
use crate::builders::disclosure::weight;
use crate::builders::rfc3339;
use crate::prelude::*;

/// Describes a box that was sealed three minutes late, with `late` or `no_late_ballots` set.
fn seal_late(team: &Team<'_>, envelopes: usize, flag: &str) -> Value {
    let sealed_at = rfc3339(team.end + 180_000);
    json!({ "box": BOX, "sealed_at": sealed_at, "envelopes": envelopes, flag: true })
}

fn correct(team: &Team<'_>, mut seal: Value) {
    seal["reason"] = json!("问过看箱的人");
    team.confirm(&seal);
}

#[track_caller]
fn assert_needs_ruling(team: &mut Team<'_>, voters: u64, [uncounted, counted]: [u64; 2]) {
    let disclosure = team.finish(voters, &[]);
    team.try_finalize().problem(409, "ruling_needed");

    let expected = json!({
        "kind": "boxes_excluded",
        "uncounted": weight(uncounted),
        "counted": weight(counted)
    });
    assert_eq!(disclosure["addenda"][0], expected);
    assert!(list_levels(&disclosure).contains(&"warning"));
}

fn a_slightly_late_box_counts_if_two_people_vouch_for_it(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(2);
    let seal = seal_late(&team, 3, "no_late_ballots");

    let an_hour_late = json!(rfc3339(team.end + 3_600_000));
    for (field, value) in [("sealed_at", an_hour_late), ("no_late_ballots", json!(false))] {
        let mut refused = seal.clone();
        refused[field] = value;
        team.post(Who::Issuer, "boxes/seals", &refused).problem(422, "field_invalid");
    }

    // Agreeing on the time is not enough.
    team.post(Who::Issuer, "boxes/seals", &seal_late(&team, 3, "late")).ok(204);
    team.post(Who::Scanner, "boxes/seals", &seal).ok(204);
    team.scan(BOX, &team.serials[0], "sound").problem(409, "box_unconfirmed");

    team.post(Who::Chair, "boxes/seals", &seal).ok(204);
    for serial in &team.serials {
        assert_eq!(team.scan(BOX, serial, "sound").ok(200)["fate"], "valid");
    }

    let sealed_at = jiff::Timestamp::from_millisecond(team.end + 180_000).unwrap();
    let time = jiff::tz::offset(8).to_datetime(sealed_at).strftime("%H:%M");
    let disclosure = team.finish(3, &[&format!("{time} 封箱，晚了 3 分钟")]);
    assert_eq!(list_levels(&disclosure), ["note"]);

    let notes = team.open.record(RecordStage::Counted).envelopes;
    assert_eq!(notes[0].afterwards.as_ref().unwrap().received.cast_signed(), team.end);
    team.try_finalize().ok(200);
}

fn a_decisive_excluded_box_needs_a_ruling(server: &Server) {
    let mut team = Team::start(server, 6);
    for serial in &team.serials[..3] {
        team.receive(serial, "sound").ok(200);
    }
    team.end_voting(1);
    team.confirm(&seal_late(&team, 2, "late"));

    // Neither skipping the scans nor giving another reason hides the box's weight.
    team.record_opening(Who::Issuer).problem(409, "boxes_unbalanced");
    team.scan(BOX, &team.serials[3], "sound").ok(200);
    team.scan(BOX, &team.serials[4], "torn").ok(200);
    assert_needs_ruling(&mut team, 3, [2, 0]);
}

fn an_excluded_box_that_cannot_matter_delays_nothing(server: &Server) {
    let mut team = Team::start(server, 6);
    for serial in &team.serials[..5] {
        team.receive(serial, "sound").ok(200);
    }
    team.end_voting(1);

    let mut seal = seal_late(&team, 1, "late");
    seal["no_late_ballots"] = json!(true);
    team.confirm(&seal);
    assert_eq!(team.scan(BOX, &team.serials[5], "sound").ok(200)["because"], "late");

    assert!(!list_levels(&team.finish(5, &["才封箱"])).contains(&"warning"));
    team.try_finalize().ok(200);
}

fn envelopes_count_once_their_late_box_is_corrected(server: &Server) {
    let mut team = Team::start(server, 6);
    team.end_voting(1);
    team.confirm(&seal_late(&team, 6, "late"));
    team.scan(BOX, &team.serials[0], "torn").ok(200);
    for serial in &team.serials[1..] {
        team.scan(BOX, serial, "sound").ok(200);
    }

    let mut correction = team.seal(BOX, 6);
    correction["reason"] = json!("看错了封条");
    team.post(Who::Issuer, "boxes/seals", &correction).ok(204);
    assert_eq!(team.get("papers")["balance"]["valid"], 0);
    team.post(Who::Scanner, "boxes/seals", &correction).ok(204);
    assert_eq!(team.get("papers")["balance"]["valid"], 5);

    let piles = json!({ "counted": 5, "uncounted": [team.serials[0]] });
    assert_eq!(team.get("papers/boxes")["boxes"][0]["piles"], piles);

    team.reverse(Who::Issuer, &team.serials[1]).problem(409, "not_reversible");

    let disclosure = team.finish(5, &["的封箱记录"]).to_string();
    for kind in ["boxes_excluded", "envelope_late", "rejection_reversed"] {
        assert!(!disclosure.contains(kind), "{disclosure}");
    }
    team.try_finalize().ok(200);
}

fn a_second_envelope_follows_its_box_in_both_directions(server: &Server) {
    let mut team = Team::start(server, 3);
    let second = team.reissue(0);
    for serial in &team.serials {
        team.receive(serial, "sound").ok(200);
    }
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 1));
    assert_eq!(team.scan(BOX, &second, "sound").ok(200)["fate"], "duplicate");

    let late = seal_late(&team, 1, "late");
    for (seal, unsettled) in [(late.clone(), 0), (team.seal(BOX, 1), 1), (late, 0)] {
        correct(&team, seal);
        assert_eq!(team.get("papers/boxes")["unsettled"], unsettled);
    }
    team.finish(3, &[]);
}

fn envelopes_that_stay_void_after_their_box_is_accepted_are_weighed(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    team.confirm(&seal_late(&team, 3, "late"));
    // Nobody has a mandate, so these scans would have been refused in a punctual box.
    for serial in &team.serials {
        team.scan(BOX, serial, "by_agent").ok(200);
    }

    correct(&team, seal_late(&team, 3, "no_late_ballots"));
    assert_eq!(team.reverse(Who::Issuer, &team.serials[0]).ok(200)["fate"], "valid");
    assert_needs_ruling(&mut team, 1, [2, 0]);
}

fn a_box_that_is_excluded_after_it_was_scanned_needs_a_ruling(server: &Server) {
    // The forgotten hand-out is a lesser doubt about the same ballots, and must not hide this one.
    let mut team = Team::announce(server, 3, json!({ "box_names": [BOX] }));
    team.begin_voting();
    team.end_voting(1);
    team.empty_full_box();

    correct(&team, seal_late(&team, 3, "late"));
    assert_needs_ruling(&mut team, 3, [0, 3]);
}

fn a_decisive_box_that_is_corrected_from_late_to_punctual_gets_a_note(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    team.confirm(&seal_late(&team, 3, "late"));
    correct(&team, team.seal(BOX, 3));
    for serial in &team.serials {
        team.scan(BOX, serial, "sound").ok(200);
    }

    assert_eq!(team.finish(3, &["的封箱记录"])["level"], "note");
    team.try_finalize().ok(200);
}

stories!(
    envelopes_count_once_their_late_box_is_corrected,
    a_second_envelope_follows_its_box_in_both_directions,
    a_decisive_box_that_is_corrected_from_late_to_punctual_gets_a_note,
    a_slightly_late_box_counts_if_two_people_vouch_for_it,
    a_decisive_excluded_box_needs_a_ruling,
    an_excluded_box_that_cannot_matter_delays_nothing,
    envelopes_that_stay_void_after_their_box_is_accepted_are_weighed,
    a_box_that_is_excluded_after_it_was_scanned_needs_a_ruling,
);

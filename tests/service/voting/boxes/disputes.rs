//! Tests of envelopes whose fault was noticed after they were scanned as sound.

use super::{BOX, Team, Who};
use crate::prelude::*;

fn find_fault(team: &Team<'_>, who: Who, serial: &Value, fault: &str) -> Answer {
    team.post(who, "reversals", &json!({ "serial": serial, "envelope": fault }))
}

fn two_people_dispute_an_envelope_that_was_scanned_as_sound(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 3));
    let [serial, unreturned] = [0, 2].map(|voter| team.serials[voter].clone());
    team.scan(BOX, &serial, "sound").ok(200);
    team.scan(BOX, &team.serials[1], "unsigned").ok(200);
    find_fault(&team, Who::Scanner, &unreturned, "unsigned").problem(422, "field_invalid");
    team.scan(BOX, &unreturned, "sound").ok(200);

    find_fault(&team, Who::Issuer, &serial, "torn").ok(200);
    find_fault(&team, Who::Scanner, &serial, "unsigned").ok(200);
    find_fault(&team, Who::Scanner, &serial, "unsigned").problem(409, "same_person");
    assert_eq!(team.get("papers/review")["disputed"][0].get("objection"), None);

    for who in [Who::Issuer, Who::Chair] {
        assert_eq!(find_fault(&team, who, &serial, "unsigned").ok(200)["fate"], "valid");
    }
    team.reverse(Who::Chair, &serial).problem(409, "not_reversible");

    let disputed = &team.get("papers/review")["disputed"][0];
    assert_eq!(disputed["objection"], 1);
    let published = server.get(&team.open.path("objections")).ok(200)["items"].clone();
    assert_eq!(published.as_array().unwrap().len(), 1);
    for name in disputed["by"].as_array().unwrap() {
        assert!(published.to_string().contains(name.as_str().unwrap()), "{published}");
    }
    assert!(!published.to_string().contains(serial.as_str().unwrap()), "{published}");

    team.finish(2, &["异议成立，涉及的选票仍然计入"]);
    find_fault(&team, Who::Scanner, &unreturned, "unsigned").problem(409, "entries_ended");
    team.try_finalize().problem(409, "ruling_needed");
}

fn the_opening_waits_until_a_reported_fault_is_confirmed_or_dropped(server: &Server) {
    let mut team = Team::start(server, 3);
    team.end_voting(1);
    team.empty_full_box();
    for serial in &team.serials[..2] {
        find_fault(&team, Who::Scanner, serial, "unsigned").ok(200);
    }

    team.reverse(Who::Issuer, &team.serials[0]).ok(200);
    assert_eq!(team.get("papers/review")["disputed"].as_array().unwrap().len(), 1);
    team.record_opening(Who::Issuer).problem(409, "fault_unconfirmed");

    team.reverse(Who::Issuer, &team.serials[1]).ok(200);
    team.finish(3, &["没有未计入或有争议的选票"]);
}

fn two_tellers_cannot_replace_an_envelope_by_disputing_it(server: &Server) {
    let team = Team::start(server, 3);
    let original = &team.serials[0];
    team.receive(original, "sound").ok(200);
    for who in [Who::Scanner, Who::Issuer] {
        find_fault(&team, who, original, "unsigned").ok(200);
    }

    let replacement = team.reissue(0);
    team.post(Who::Issuer, "hand-over", &json!({ "serial": replacement })).ok(200);
    assert_eq!(team.receive(&replacement, "sound").ok(200)["because"], "voted_on_paper");

    for who in [Who::Scanner, Who::Chair] {
        team.choose(who, &replacement).ok(204);
    }
    assert_eq!(team.get("papers/review")["disputed"], json!([]));
}

fn a_serial_leads_to_its_flat_and_verdict(server: &Server) {
    let team = Team::start(server, 2);
    let look_up = |serial: &str| {
        team.person(Who::Chair).post(&team.path("papers/look-up"), &json!({ "serial": serial }))
    };
    let serial = team.serials[1].as_str().unwrap();
    assert_eq!(look_up(serial).ok(200).get("fate"), None);

    let received = team.receive(&team.serials[1], "sound").ok(200);
    let expected = json!({ "serial": serial, "address": received["address"], "fate": "valid" });
    assert_eq!(look_up(&serial.to_lowercase()).ok(200), expected);
    look_up("K7P4").problem(404, "paper_unknown");
}

stories!(
    two_people_dispute_an_envelope_that_was_scanned_as_sound,
    the_opening_waits_until_a_reported_fault_is_confirmed_or_dropped,
    two_tellers_cannot_replace_an_envelope_by_disputing_it,
    a_serial_leads_to_its_flat_and_verdict,
);

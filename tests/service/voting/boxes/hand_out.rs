//! Tests of printing papers and recording their hand-out.

use super::{BOX, Team, Who};
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::pictures::photo;

fn the_label_says_when_and_where_to_vote(server: &Server) {
    let team = Team::announce(server, 3, json!({ "box_names": [BOX] }));
    let meeting = &team.person(Who::Chair).get(&team.open.poll.path).ok(200)["meeting"];
    let opens: jiff::Timestamp = meeting["opens"].as_str().unwrap().parse().unwrap();
    let day = jiff::tz::offset(8).to_datetime(opens);

    let page = team.post(Who::Issuer, "forms?lists=true", &json!({ "building": "1" })).text;
    let (list, ballots) = page.split_once("class=\"label\"").unwrap();
    assert_contains(ballots, &[&format!("{}月{}日至", day.month(), day.day()), "票箱：北门"]);
    assert_contains(list, &["纸质选票签收表", "101", "102", "103"]);
    assert!(team.serials.iter().all(|serial| !list.contains(serial.as_str().unwrap())));
}

fn a_forgotten_hand_out_is_disclosed_and_loses_no_vote(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "box_names": [BOX] }));
    team.begin_voting();
    team.end_voting(1);
    team.empty_full_box();

    // A late list is kept as evidence, but cannot remove the disclosure.
    team.post(Who::Issuer, "hand-outs", &json!({ "building": "1", "stair": "1" })).ok(201);
    let register = team.person(Who::Chair).get(&team.path("doors/register")).text;
    assert_eq!(register.matches("见第 1 号签收表（事后补登）").count(), 3);

    let disclosure = team.finish(3, &["选票照常计入：3 人", "漏登发放的选票可能改变结果"]);
    assert!(!disclosure.to_string().contains("争议"), "{disclosure}");
    assert_eq!(disclosure["items"][0]["contested"], false, "it must not hold up the result");
}

fn one_confirmation_records_a_stairwell_and_the_register_cites_it(server: &Server) {
    let mut team = Team::announce(server, 3, json!({ "box_names": [BOX] }));
    team.begin_voting();
    for voter in [0, 2] {
        team.receive(&team.serials[voter], "sound").ok(200);
    }

    let except = |numbers: &[i64]| json!({ "building": "1", "stair": "1", "except": numbers });
    let canvasser = team.open.poll.appoints("canvasser");
    canvasser.post(&team.path("papers/hand-outs"), &except(&[])).problem(403, "other_building");
    assert_eq!(canvasser.get(&team.path("papers/hand-outs")).ok(200)["stairwells"], json!([]));
    team.post(Who::Issuer, "hand-outs", &except(&[9])).problem(422, "field_invalid");

    let list = team.post(Who::Issuer, "hand-outs", &except(&[3])).ok(201);
    team.post(Who::Issuer, "hand-outs", &except(&[3])).problem(409, "nothing_to_hand_out");
    let flats = &team.get("papers/hand-outs")["stairwells"][0]["flats"];
    assert_eq!([0, 1, 2].map(|voter| flats[voter]["handed"] == true), [true, true, false]);

    let read_register = || team.person(Who::Chair).get(&team.path("doors/register")).text;
    assert_eq!(read_register().matches("见第 1 号签收表（缺照片）").count(), 2);
    let folder = team.path(&format!("documents/{}", list["folder"].as_str().unwrap()));
    let upload = team.person(Who::Issuer).request("POST", &folder);
    upload.raw("application/octet-stream", &photo(60, 40)).send().ok(201);
    assert!(!read_register().contains("签收表（缺照片）"));
    canvasser.get(&folder).problem(404, "not_found");

    // The teller who received the third envelope cannot also vouch for its hand-out.
    team.post(Who::Scanner, "hand-outs", &except(&[])).ok(201);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 0));
    team.finish(2, &["选票照常计入：1 人"]);
}

stories!(
    the_label_says_when_and_where_to_vote,
    a_forgotten_hand_out_is_disclosed_and_loses_no_vote,
    one_confirmation_records_a_stairwell_and_the_register_cites_it,
);

//! Tests of replacements, second envelopes and mistaken rejections.

use super::{BOX, Team, Who};
use crate::prelude::*;

fn an_unused_replacement_voids_nothing(server: &Server) {
    let mut team = Team::start(server, 3);
    for voter in 0..3 {
        team.reissue(voter);
    }

    team.end_voting(1);
    team.empty_full_box();
    team.finish(3, &["没有未计入或有争议的选票"]);
}

fn two_people_other_than_the_issuer_choose_between_two_envelopes(server: &Server) {
    let mut team = Team::start(server, 3);
    let genuine = team.serials[0].clone();
    let forged = team.reissue(0);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 2));
    team.scan(BOX, &forged, "sound").ok(200);
    team.choose(Who::Chair, &genuine).problem(409, "nothing_to_settle");
    assert_eq!(team.scan(BOX, &genuine, "sound").ok(200)["because"], "voted_on_paper");

    for serial in [&genuine, &forged] {
        team.choose(Who::Issuer, serial).problem(403, "replacement_issuer");
    }
    team.choose(Who::Chair, &forged).ok(204);
    team.choose(Who::Scanner, &genuine).ok(204);
    team.choose(Who::Scanner, &genuine).problem(409, "same_person");
    team.record_opening(Who::Chair).problem(409, "envelopes_unsettled");

    team.choose(Who::Chair, &genuine).ok(204);
    let envelopes = &team.get("papers/review")["doubles"][0]["envelopes"];
    assert_eq!(envelopes[0]["serial"], genuine);
    assert_eq!(envelopes[0]["counts"], true);
    assert_eq!(envelopes[1]["counts"], false);

    team.finish(1, &["有 1 户交回了不止一个信封", "只计入其中一个"]);
    team.choose(Who::Chair, &forged).problem(409, "entries_ended");
}

fn a_colleague_reverses_a_rejection_until_the_log_closes(server: &Server) {
    let mut team = Team::start(server, 4);
    for serial in &team.serials[..3] {
        team.receive(serial, "unsigned").ok(200);
    }
    assert_eq!(team.reverse(Who::Issuer, &team.serials[0]).ok(200)["fate"], "valid");
    team.reverse(Who::Chair, &team.serials[0]).problem(409, "not_reversible");
    team.reverse(Who::Scanner, &team.serials[1]).problem(409, "same_person");

    team.end_voting(1);
    team.confirm(&team.seal(BOX, 1));
    team.scan(BOX, &team.serials[3], "torn").ok(200);
    assert_eq!(team.get("papers/review")["rejected"].as_array().unwrap().len(), 3);
    for voter in [1, 3] {
        assert_eq!(team.reverse(Who::Issuer, &team.serials[voter]).ok(200)["fate"], "valid");
    }

    team.record_opening(Who::Chair).ok(204);
    team.reverse(Who::Issuer, &team.serials[2]).problem(409, "entries_ended");
    team.finish(3, &["有 3 个信封先被判为作废", "有 1 个信封没有计入"]);
}

stories!(
    an_unused_replacement_voids_nothing,
    two_people_other_than_the_issuer_choose_between_two_envelopes,
    a_colleague_reverses_a_rejection_until_the_log_closes,
);

//! Tests of lost ballots that come back after a replacement was handed out.

use super::{BOX, Team, Who, find_line, list_levels};
use crate::builders::disclosure::weight;
use crate::prelude::*;

fn hand_out_replacement(team: &Team<'_>, voter: usize) -> Value {
    let body = json!({ "voters": [{ "number": voter + 1 }], "again": true, "handed": true });
    team.post(Who::Issuer, "issue", &body).ok(200)["papers"][0]["serial"].clone()
}

fn a_replacement_wins_whichever_envelope_is_scanned_first(server: &Server) {
    let mut team = Team::start(server, 12);
    let replacements = [0, 1].map(|voter| hand_out_replacement(&team, voter));
    team.receive(&replacements[0], "sound").ok(200);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 13));

    assert_eq!(team.scan(BOX, &team.serials[0], "sound").ok(200)["because"], "replaced");
    for serial in team.serials[1..].iter().chain([&replacements[1]]) {
        assert_eq!(team.scan(BOX, serial, "sound").ok(200)["fate"], "valid");
    }

    assert_eq!(team.get("papers")["set_aside"], json!(team.serials[..2]));
    team.reverse(Who::Issuer, &team.serials[1]).problem(409, "not_reversible");

    let disclosure = team.finish(12, &["计入的是补发的票"]);
    let expected = json!([{ "kind": "replacement_counted", "count": 2, "weight": weight(2) }]);
    assert_eq!(disclosure["addenda"], expected);
    assert_eq!(list_levels(&disclosure), ["note"]);
}

fn an_original_counts_alone_and_decisive_cases_get_a_warning(server: &Server) {
    let mut team = Team::start(server, 3);
    let replacements = [0, 1].map(|voter| hand_out_replacement(&team, voter));
    for serial in [&team.serials[0], &team.serials[1], &replacements[1]] {
        let received = team.receive(serial, "sound").ok(200);
        assert_eq!(received["fate"], "valid");
        assert_eq!(received["needs_attention"], true);
    }
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 0));

    let sentences = ["计入的是原来的那张", "计入的是补发的票"];
    let disclosure = team.finish(2, &sentences);
    for sentence in sentences {
        assert_eq!(find_line(&disclosure, sentence)["level"], "warning");
    }
    team.try_finalize().ok(200);
}

fn a_lost_ballot_that_stays_lost_leaves_no_remark(server: &Server) {
    let mut team = Team::start(server, 3);
    let replacement = hand_out_replacement(&team, 0);
    for serial in [&replacement, &team.serials[1]] {
        assert_eq!(team.receive(serial, "sound").ok(200)["needs_attention"], false);
    }

    // A ballot that has already been recorded cannot be declared lost.
    hand_out_replacement(&team, 1);
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 0));
    assert!(list_levels(&team.finish(2, &[])).is_empty());
}

fn two_people_can_overrule_a_replacement_for_good(server: &Server) {
    let mut team = Team::start(server, 6);
    let forgeries = [0, 0].map(|voter| hand_out_replacement(&team, voter));
    for serial in team.serials.iter().chain([&forgeries[0]]) {
        assert_eq!(team.receive(serial, "sound").ok(200)["fate"], "valid");
    }

    let genuine = &team.serials[0];
    let choose_genuine = || {
        team.choose(Who::Issuer, genuine).problem(403, "replacement_issuer");
        team.choose(Who::Scanner, genuine).ok(204);
        team.choose(Who::Chair, genuine).ok(204);
    };
    choose_genuine();
    assert_eq!(team.receive(&forgeries[1], "sound").ok(200)["fate"], "duplicate");
    assert_eq!(team.get("papers/review")["doubles"][0]["envelopes"][0]["counts"], true);
    assert!(team.get("papers")["set_aside"].is_null());

    choose_genuine();
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 0));
    let disclosure = team.finish(6, &[]);
    assert_eq!(disclosure["facts"]["doubts"], json!({ "doubled": weight(1) }));
    assert_eq!(list_levels(&disclosure), ["note"]);
}

stories!(
    a_replacement_wins_whichever_envelope_is_scanned_first,
    an_original_counts_alone_and_decisive_cases_get_a_warning,
    a_lost_ballot_that_stays_lost_leaves_no_remark,
    two_people_can_overrule_a_replacement_for_good,
);

//! Corrections, restarts and withdrawals that interrupt the preparation of an election.

use crate::builders::nominations::{form, id_number, roll, unit};
use crate::builders::notices::{begun, filled, freeze_notice, request_freeze};
use crate::builders::rolls::set_owners;
use crate::builders::{Nominee, read_list};
use crate::prelude::*;
use crate::support::pictures::photo;

fn publish_five_candidates(election: &Election<'_>) -> [Nominee; 5] {
    let nominees = ["101", "102", "103", "104", "105"].map(|room| election.nominate(room, &form()));
    for nominee in &nominees {
        election.accept(nominee);
    }
    election.publish().ok(200);
    nominees
}

fn read_tasks(election: &Election<'_>) -> String {
    read_list(&election.chair, &election.community).to_string()
}

fn an_overlap_that_stops_the_announcement_is_named(server: &Server) {
    let election = Election::nominating(server);
    publish_five_candidates(&election);
    let co_owner = json!({ "name": "高新民", "id_number": id_number(90) });
    set_owners(&election.chair, &election.community, "106", &json!([co_owner]));
    set_owners(&election.chair, &election.community, "107", &json!([{ "name": "孙七" }, co_owner]));

    election.announce().problem(409, "overlaps_undecided");
    let tasks = read_tasks(&election);
    assert!(tasks.contains("roll/overlaps") && tasks.contains("-107"), "{tasks}");
}

fn forms_and_receipts_survive_a_restart(server: &Server) {
    let mut election = Election::nominating(server);
    let [before_restart, during_draft, afterwards] =
        ["101", "102", "103"].map(|room| election.nominate(room, &form()));
    let body = json!({ "unit": unit("107"), "name": "孙七", "form": form() });
    let sender = Nominee::of(&server.post(&election.public("nominations/forms"), &body).ok(201));
    sender.asks(server, "POST", "/photo").raw("image/jpeg", &photo(40, 30)).send().ok(200);
    let withdraw = |nominee: &Nominee| nominee.asks(server, "POST", "/withdraw").send();

    election.step("cancel", &json!({ "reason": "改期" })).ok(200);
    let early_withdrawal = withdraw(&before_restart);
    election.poll = election.step("begin-again", &json!({})).ok(201)["id"].as_str().unwrap().into();
    let count = |list: &str| {
        let page = election.chair.get(&format!("{}/{list}", election.path())).ok(200);
        let items = page["items"].as_array().unwrap();
        items.iter().filter(|item| item["standing"] != "withdrawn").count()
    };
    assert_eq!(count("nominations/forms"), 1);
    early_withdrawal.ok(204);
    withdraw(&during_draft).ok(204);
    assert_eq!(count("nominations"), 1);

    let versions = format!("/api/v1/communities/{}/roll/versions", election.community);
    let version = &election.chair.get(&versions).ok(200)["items"][0]["id"];
    election.step("publish-roll", &json!({ "roll_version": version })).ok(200);
    assert!(sender.sees(server)["form"]["photo"].is_null(), "cancelling deleted the photo");
    withdraw(&afterwards).ok(204);
    withdraw(&sender).ok(204);
    assert_eq!(count("nominations") + count("nominations/forms"), 0);
}

fn staff_are_warned_when_a_withdrawal_leaves_too_few_candidates(server: &Server) {
    let election = Election::nominating(server);
    let [nominee, ..] = publish_five_candidates(&election);
    election.announce().ok(200);
    assert!(!read_tasks(&election).contains("候选人只剩"));

    nominee.asks(server, "POST", "/withdraw").send().ok(204);
    assert!(read_tasks(&election).contains("候选人只剩 4 人"));
}

/// Drafts a notice that is ready to be finalised, and returns its path.
fn complete_draft(election: &Election<'_>, kind: &str) -> String {
    let (notice, draft) = begun(&election.chair, &election.path(), &json!({ "kind": kind }));
    let saved = election.chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);
    assert_eq!(saved["missing"], json!([]));
    notice
}

fn read_freeze_error(election: &Election<'_>, notice: &str) -> Value {
    let mut refused =
        request_freeze(&election.chair, notice, "\"2\"").problem(422, "field_invalid");
    refused["errors"][0]["code"].take()
}

fn a_notice_cannot_name_a_candidate_who_has_withdrawn(server: &Server) {
    let election = Election::nominating(server);
    let [_, _, leaver, ..] = publish_five_candidates(&election);
    let draft = complete_draft(&election, "candidates");
    assert!(election.chair.get(&draft).text.contains("王小明"));

    leaver.asks(server, "POST", "/withdraw").send().ok(204);
    assert_eq!(read_freeze_error(&election, &draft), "candidates_changed");

    election.publish().ok(200);
    assert_eq!(read_freeze_error(&election, &draft), "superseded");

    let notice = freeze_notice(&election.chair, &election.path(), "candidates");
    assert!(!election.chair.get(&notice).text.contains("王小明"));
}

fn a_notice_drafted_for_another_roll_cannot_be_finalised(server: &Server) {
    let election = Election::with_published_roll(server, &roll());
    let draft = complete_draft(&election, "roll");

    election.step("go-back", &json!({ "to": "draft", "reason": "名册有误" })).ok(200);
    let owners = json!([{ "name": "高新民", "id_number": id_number(90) }]);
    set_owners(&election.chair, &election.community, "101", &owners);
    let versions = format!("/api/v1/communities/{}/roll/versions", election.community);
    let version = &election.chair.get(&versions).ok(200)["items"][0]["id"];
    election.step("publish-roll", &json!({ "roll_version": version })).ok(200);

    assert_eq!(read_freeze_error(&election, &draft), "superseded");
    freeze_notice(&election.chair, &election.path(), "roll");
}

stories!(
    a_notice_drafted_for_another_roll_cannot_be_finalised,
    a_notice_cannot_name_a_candidate_who_has_withdrawn,
    an_overlap_that_stops_the_announcement_is_named,
    forms_and_receipts_survive_a_restart,
    staff_are_warned_when_a_withdrawal_leaves_too_few_candidates,
);

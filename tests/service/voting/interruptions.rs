//! Corrections, restarts and withdrawals that interrupt the preparation of an election.

use crate::builders::nominations::{form, id_number, unit};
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

stories!(
    an_overlap_that_stops_the_announcement_is_named,
    forms_and_receipts_survive_a_restart,
    staff_are_warned_when_a_withdrawal_leaves_too_few_candidates,
);

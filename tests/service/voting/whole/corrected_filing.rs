//! Tests that the filing and the first meeting follow a corrected result.

use crate::builders::filing::{build_scan, list_outdated, upload_documents};
use crate::builders::rulings::{order, revoke};
use crate::builders::verify_record;
use crate::builders::whole::results::{SWAPPED, elect_after_recount};
use crate::builders::whole::timeline::NOMINEES;
use crate::prelude::*;
use crate::support::exports::unzip;

fn hand_in(open: &Open<'_>) {
    let at = open.server.now() - jiff::SignedDuration::from_mins(1);
    let body = json!({ "event": "handed_in", "at": at.to_string(), "office": "街道", "text": "" });
    open.poll.chair.post(&format!("{}/filing/dealings", open.poll.path), &body).ok(204);
}

fn meet_and_file(open: &Open<'_>) {
    let poll = &open.poll;
    let tick =
        format!("/api/v1/communities/{}/duties/first_meeting/{}/tick", poll.community, poll.poll);
    poll.chair.request("PUT", &tick).send().ok(204);

    upload_documents(open, "first");
    hand_in(open);
}

fn a_recount_that_changes_a_seat_outdates_the_filing_and_the_meeting(server: &Server) {
    let (open, _) = elect_after_recount(server, SWAPPED, meet_and_file);
    let chair = &open.poll.chair;
    assert_eq!(list_outdated(&open), ["minutes", "summary", "members", "pledges"]);
    assert!(open.has_own_task(chair, "first_meeting"));
    assert!(open.has_own_task(chair, "correct_filing"));

    // Only the pledges can be used again.
    upload_documents(&open, "first");
    assert_eq!(list_outdated(&open), ["minutes", "summary", "members"]);

    open.try_finalize().ok(200);
    assert!(open.has_own_task(chair, "first_meeting"));

    upload_documents(&open, "second");
    hand_in(&open);
    assert!(list_outdated(&open).is_empty());
    assert!(open.has_own_task(chair, "enter_offices"));
    assert!(!open.has_own_task(chair, "correct_filing"));

    let bundle = unzip(chair.get(&format!("{}/filing/bundle", open.poll.path)).bytes);
    let has_list = |edition| bundle.values().any(|file| *file == build_scan("members", edition));
    assert_eq!(["first", "second"].map(has_list), [false, true]);
    verify_record(&open);
}

fn documents_that_were_uploaded_together_become_outdated_together(server: &Server) {
    let (open, _) = elect_after_recount(server, SWAPPED, |open| {
        let chair = &open.poll.chair;
        assert!(open.has_own_task(chair, "first_meeting"));

        let path = format!("{}/documents/covenant,members", open.poll.path);
        let scan = build_scan("joint", "first");
        chair.request("POST", &path).raw("application/pdf", &scan).send().ok(201);
        assert!(!open.has_own_task(chair, "first_meeting"));
    });
    let chair = &open.poll.chair;
    assert!(open.has_own_task(chair, "first_meeting"));

    let filing = chair.get(&format!("{}/filing", open.poll.path)).ok(200);
    let checklist = filing["checklist"].as_array().unwrap();
    assert!(checklist.iter().all(|line| line["missing"] == true), "{filing}");
    assert_eq!(checklist.iter().filter(|line| line["outdated_files"] == 1).count(), 2);
}

fn documents_are_outdated_only_while_what_they_state_is_wrong(server: &Server) {
    let (open, [member, _]) = elect_after_recount(server, &NOMINEES[..5], meet_and_file);
    assert!(list_outdated(&open).is_empty(), "the recount confirmed the figures");
    assert!(!open.has_own_task(&open.poll.chair, "first_meeting"));
    assert!(!open.has_own_task(&open.poll.chair, "correct_filing"));

    open.try_finalize().ok(200);
    let panel = [&member, &open.sign_in_operator()];
    let on_proposal = open.rule(panel, &order(1));
    assert_eq!(list_outdated(&open), ["minutes", "summary"]);
    let on_election = open.rule(panel, &order(0));
    assert_eq!(list_outdated(&open), ["minutes", "summary", "members"]);

    open.rule(panel, &revoke(on_proposal));
    open.rule(panel, &revoke(on_election));
    assert!(list_outdated(&open).is_empty());
    verify_record(&open);
}

fn only_what_was_added_after_filing_can_be_removed(server: &Server) {
    let (open, _) = elect_after_recount(server, SWAPPED, meet_and_file);
    open.try_finalize().ok(200);
    open.step("file").ok(200);

    // Uploading a filed pledge again renews it, which must not make it removable.
    upload_documents(&open, "first");
    upload_documents(&open, "wrong");
    hand_in(&open);

    let chair = &open.poll.chair;
    let locate = |rest: &str| format!("{}/{rest}", open.poll.path);
    let remove = |list: &str, item: &Value| {
        let path = locate(&format!("{list}/{}", item["id"].as_str().unwrap()));
        chair.request("DELETE", &path).send()
    };
    for (list, items) in [
        ("documents/pledges", &chair.get(&locate("documents/pledges")).ok(200)["documents"]),
        ("filing/dealings", &chair.get(&locate("filing")).ok(200)["dealings"]),
    ] {
        remove(list, &items[0]).problem(409, "documents_fixed");
        remove(list, &items[1]).ok(204);
        assert_eq!([0, 1].map(|index| items[index]["after_filing"] == true), [false, true]);
    }
    verify_record(&open);
}

stories!(
    documents_that_were_uploaded_together_become_outdated_together,
    only_what_was_added_after_filing_can_be_removed,
    a_recount_that_changes_a_seat_outdates_the_filing_and_the_meeting,
    documents_are_outdated_only_while_what_they_state_is_wrong,
);

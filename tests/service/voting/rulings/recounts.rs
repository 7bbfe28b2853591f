//! Recounts of paper ballots.

use super::{publish_miscount, verdict, wait};
use crate::builders::papers::{count_draft_keys, count_stored_totals, request_key};
use crate::builders::rulings::{annul, recount, revoke, ruling};
use crate::builders::{freeze_notice, read_list, record_posting};
use crate::prelude::*;
use crate::support::wait::{Job, wait_for_round};

fn an_admitted_miscount_is_recounted_and_both_tallies_stay_readable(server: &Server) {
    let (mut desk, right) = publish_miscount(server);
    let download = |path: String| server.get(&path).bytes;
    let first_result = desk.open.public_result();
    let first_files =
        ["record", "certificate.jws"].map(|name| (name, download(desk.open.path(name))));

    desk.open
        .answer_with(desk.open.raise_objection("result"), &json!({ "miscount": true }))
        .ok(200);
    wait(&mut desk, 45 * DAY);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let [first, second] = &desk.tellers;
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(open.poll.state(), "published");

    open.try_propose(first, &annul(0)).problem(409, "ruling_not_possible");
    open.try_propose(first, &ruling("recount")).problem(422, "field_invalid");
    open.enter_totals(chair, &right).problem(403, "forbidden");
    open.rule([first, second], &recount());
    open.try_finalize().problem(409, "recount_running");
    assert!(open.has_own_task(chair, "recount_papers"));

    open.enter_totals(first, &right).ok(200);
    assert!(!open.has_own_task(second, "recount_papers"));
    open.enter_totals(second, &right).problem(409, "new_counter_needed");
    assert_eq!(open.enter_totals(chair, &right).ok(200)["recount"], true);
    open.seal_sheet([first, chair]);

    let corrected = open.corrected_result();
    assert_eq!((verdict(&first_result), verdict(&corrected)), ("carried", "rejected"));
    assert_eq!(corrected["supersedes"], first_result["certificate_digest"]);
    assert_eq!(corrected["certified"]["files"], first_result["certified"]["files"]);
    assert!(corrected["awaiting"].is_null());

    // Another instance has nothing cached, so it has to rebuild the first record.
    let peer = server.peer();
    peer.wait(open.poll.waited);
    for (name, bytes) in first_files {
        assert!(peer.get(&open.path(&format!("{name}?original=true"))).bytes == bytes, "{name}");
    }
    drop(peer);
    let original = server.get(&open.path("result?original=true")).ok(200);
    assert_eq!(original["certified"], first_result["certified"]);
    assert_eq!(original["superseded_by"], corrected["certificate_digest"]);

    // The objection period has started again, but there is no second recount.
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(open.poll.state(), "published");
    open.try_propose(first, &recount()).problem(409, "ruling_not_possible");
    open.enter_totals(second, &right).problem(409, "wrong_state");
    wait(&mut desk, 45 * DAY);
    desk.open.poll.comes_to("final");
}

fn an_abandoned_recount_restores_the_first_count_and_a_disputed_one_allows_annulment(
    server: &Server,
) {
    let (desk, right) = publish_miscount(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let tellers = desk.tellers.each_ref();
    let read = |rest: &str| chair.get(&format!("{}/papers{rest}", open.poll.path)).bytes;
    let first_count = ["", "/totals", "/scan"].map(read);

    // The chair cannot get ahead of the second teller by waiving the objection period.
    let number = open.propose(tellers[0], &recount());
    open.try_finalize().problem(409, "ruling_needed");
    open.confirm_ruling(tellers[1], number).ok(200);

    open.enter_totals(chair, &right).ok(200);
    let invited_late = chair.add_staff(&open.poll.community, "member");
    open.enter_totals(&invited_late, &right).problem(409, "same_person");
    request_key(&desk, chair).ok(200);
    open.rule(tellers, &revoke(number));
    assert_eq!((count_stored_totals(server), count_draft_keys(server)), (2, 0));
    assert!(["", "/totals", "/scan"].map(read) == first_count);

    let number = open.rule(tellers, &recount());
    open.count_papers([chair, tellers[1]], &right);
    open.try_propose(chair, &revoke(number)).problem(409, "ruling_not_possible");

    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    open.try_propose(chair, &annul(0)).problem(409, "own_doubt");
    open.rule(tellers, &annul(0));
    assert_eq!(open.corrected_result()["annulled"], json!([0]));
    open.try_finalize().ok(200);
}

fn broken_seals_allow_annulment_without_a_recount(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let mut body = annul(0);
    body["seals_broken"] = json!(true);
    open.try_propose(&desk.tellers[0], &body).problem(409, "ruling_not_possible");

    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    open.rule(desk.tellers.each_ref(), &body);
    assert_eq!(open.public_result()["rulings"][0]["seals_broken"], true);
}

fn a_chair_cannot_stall_a_corrected_result_by_not_posting_it(server: &Server) {
    let (mut desk, right) = publish_miscount(server);
    let chair = &desk.open.poll.chair;
    record_posting(chair, &freeze_notice(chair, &desk.open.poll.path, "result"));
    desk.open.rule(desk.tellers.each_ref(), &recount());
    desk.open.count_papers([chair, &desk.tellers[0]], &right);
    assert!(desk.open.has_own_task(chair, "write_notice"));

    wait(&mut desk, 45 * DAY);
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(desk.open.poll.state(), "published");
    desk.open.rule(desk.tellers.each_ref(), &ruling("finalize"));
    assert_eq!(desk.open.poll.state(), "final");
}

fn an_unfinished_recount_does_not_replace_the_first_count(server: &Server) {
    let (desk, right) = publish_miscount(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let read = |rest: &str| chair.get(&format!("{}/{rest}", open.poll.path));
    let certified = || server.get(&open.path("result")).ok(200)["certified"].clone();
    let first_count = certified();

    open.rule(desk.tellers.each_ref(), &recount());
    for counter in [chair, &desk.tellers[0]] {
        open.enter_totals(counter, &right).ok(200);
        assert_eq!(certified(), first_count);
    }

    let minutes = read("sheets/minutes").text;
    assert!(
        minutes.contains("重新计票还没有完成") && !minutes.contains("以这一次为准"),
        "{minutes}"
    );
}

fn the_minutes_and_the_opening_record_name_the_tellers_of_both_counts(server: &Server) {
    let (desk, right) = publish_miscount(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let papers = format!("{}/papers", open.poll.path);
    let read_tellers = || {
        let tellers = chair.get(&papers).ok(200)["entered"].take();
        [0, 1].map(|index| tellers[index]["name"].as_str().unwrap().to_owned()).join("、")
    };
    let first = read_tellers();

    open.rule(desk.tellers.each_ref(), &recount());
    open.enter_totals(chair, &right).ok(200);
    chair.post(&format!("{papers}/begin-anew"), &json!({ "reason": "敲错了一个数" })).ok(200);
    let member = server.accept_invitation_as(&chair.invite(&open.poll.community, "member"), "周敏");
    open.count_papers([&member, &desk.tellers[0]], &right);
    let second = read_tellers();
    assert_ne!(first, second);

    for sheet in ["minutes", "boxes"] {
        let html = chair.get(&format!("{}/sheets/{sheet}", open.poll.path)).text;
        let text: String =
            html.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
        let places = [
            format!("，{first}计票，第 1 轮一致").as_str(),
            "决定重新计票。",
            "退回了录入的合计。原因：敲错了一个数",
            format!("，{second}重新计票").as_str(),
        ]
        .map(|words| text.find(words));
        assert!(places[0].is_some() && places.is_sorted(), "{places:?}: {text}");
        assert!(!text.contains("要求重新计票"), "{text}");
    }
}

fn the_result_notice_waits_for_a_recount(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let is_due = || read_list(chair, &open.poll.community).to_string().contains("表决结果公示》");
    freeze_notice(chair, &open.poll.path, "result");
    assert!(is_due());

    let number = open.rule(desk.tellers.each_ref(), &recount());
    assert!(!is_due());
    open.rule(desk.tellers.each_ref(), &revoke(number));
    assert!(is_due());
}

fn the_report_on_a_paper_poll_does_not_suspect_slips_or_the_operator(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let file = server.folder().join("record.zip");
    std::fs::write(&file, server.get(&desk.open.path("record")).bytes).unwrap();

    let report = program(&["verify", file.to_str().unwrap()]).ok();
    let report = report.split_whitespace().collect::<Vec<_>>().join(" ");
    for claim in ["could vote", "could cast", "credentials were generated"] {
        assert!(!report.contains(claim), "{report}");
    }
}

stories!(
    the_result_notice_waits_for_a_recount,
    the_report_on_a_paper_poll_does_not_suspect_slips_or_the_operator,
    an_unfinished_recount_does_not_replace_the_first_count,
    the_minutes_and_the_opening_record_name_the_tellers_of_both_counts,
    an_admitted_miscount_is_recounted_and_both_tallies_stay_readable,
    an_abandoned_recount_restores_the_first_count_and_a_disputed_one_allows_annulment,
    broken_seals_allow_annulment_without_a_recount,
    a_chair_cannot_stall_a_corrected_result_by_not_posting_it
);

//! How honest staff end a link between two accounts.

use std::time::Duration;

use super::{
    TELLERS, announce_resets, answer, confirm, find_question, hand_out, invite_teller,
    list_questions, make_chair_a_teller, open_proposal, publish, receive, request_reset,
    reset_teller, warns_about,
};
use crate::builders::identity_checks::owner;
use crate::builders::nominations::form;
use crate::builders::notices::begun;
use crate::builders::papers::{tally, weight};
use crate::builders::rulings::{recount, ruling};
use crate::builders::{
    Browser, Desk, create_client, find_task, read_disclosure, read_list, take_over, verify_record,
};
use crate::prelude::*;
use crate::support::database::alter;

/// Returns a closed poll with one paper ballot, and its totals.
fn close_with_one_paper(server: &Server) -> (Desk<'_>, Value) {
    let mut desk = open_proposal(server);
    receive(&desk.open, &desk.tellers[1], &hand_out(&desk.open, &desk.tellers[0], 0)).ok(200);
    desk.closes();
    (desk, tally([0, 1, 0, 0], &weight(1, 8000), &weight(1, 8000)))
}

fn wait(desk: &mut Desk<'_>, seconds: u32) {
    desk.open.poll.wait(desk.server, seconds);
    desk.tellers =
        desk.tellers.each_ref().map(|teller| desk.server.sign_in(&teller.login, PASSWORD));
}

fn a_teller_who_forgets_her_password_before_sealing_finishes_that_day(server: &Server) {
    let (mut desk, totals) = close_with_one_paper(server);
    let path = desk.open.poll.path.clone();
    for teller in &desk.tellers {
        desk.open.enter_totals(teller, &totals).ok(200);
    }
    let assert_refused = |desk: &Desk<'_>| {
        request_reset(&desk.open.poll.community, &desk.open.poll.chair, &desk.tellers[0])
            .problem(409, "needed_for_ruling");
    };

    assert_refused(&desk);
    confirm(&desk.open.poll.chair, &path, "allow_reset", &desk.tellers[0])
        .problem(409, "same_person");
    confirm(&desk.tellers[1], &path, "allow_reset", &desk.tellers[0]).ok(200);
    reset_teller(&mut desk, 0);
    confirm(&desk.tellers[1], &path, "reset", &desk.tellers[0]).ok(200);
    assert_refused(&desk);

    desk.open.seal_sheet(desk.tellers.each_ref());
    let notice = publish(&mut desk.open);
    assert!(!notice.contains("不能排除"), "{notice}");
}

fn a_team_of_three_can_recount_after_a_teller_counted_with_a_reset_password(server: &Server) {
    let (mut desk, totals) = close_with_one_paper(server);
    reset_teller(&mut desk, 0);
    desk.open.count_papers(desk.tellers.each_ref(), &totals);
    publish(&mut desk.open);

    let open = &desk.open;
    let [forgetful, colleague] = &desk.tellers;
    assert_eq!(find_question(colleague, &open.poll.path, "reset", forgetful)["is_blocking"], false);
    open.rule([&open.poll.chair, colleague], &recount());
    open.enter_totals(&open.poll.chair, &totals).ok(200);
    // The chair may have made the first count with this colleague.
    open.enter_totals(colleague, &totals).problem(409, "new_counter_needed");
    open.enter_totals(forgetful, &totals).problem(409, "accounts_linked");

    confirm(colleague, &open.poll.path, "reset", forgetful).ok(200);
    open.enter_totals(forgetful, &totals).ok(200);
    open.seal_sheet([&open.poll.chair, forgetful]);
}

fn a_token_is_no_second_person_and_ends_with_a_confirmation(server: &Server) {
    let mut desk = open_proposal(server);
    reset_teller(&mut desk, 0);
    let path = &desk.open.poll.path;
    let [teller, colleague] = &desk.tellers;
    let client = create_client(teller, json!({}));
    let session = server.sign_in(&teller.login, &client.token);

    let question = find_question(colleague, path, "reset", teller);
    answer(&client, path, &question).problem(409, "same_person");
    answer(colleague, path, &question).ok(200);

    client.get("/api/v1/me").problem(401, "token_revoked");
    session.get("/api/v1/me").problem(401, "session_ended");
}

fn consent_to_a_removal_lasts_a_day_and_allows_no_reset(server: &Server) {
    let mut desk = open_proposal(server);
    desk.closes();
    let path = desk.open.poll.path.clone();
    let community = desk.open.poll.community.clone();
    let role = format!("/api/v1/communities/{community}/staff/{}/roles/member", desk.tellers[0].id);
    let remove = |desk: &Desk<'_>| {
        desk.open.poll.chair.request("DELETE", &role).header("If-Match", "\"1\"").send()
    };

    confirm(&desk.tellers[1], &path, "allow_removal", &desk.tellers[0]).ok(200);
    request_reset(&community, &desk.open.poll.chair, &desk.tellers[0])
        .problem(409, "needed_for_ruling");
    wait(&mut desk, DAY + 1);
    remove(&desk).problem(409, "needed_for_ruling");

    confirm(&desk.tellers[1], &path, "allow_removal", &desk.tellers[0]).ok(200);
    remove(&desk).ok(204);
}

fn a_confirmation_covers_neither_earlier_acts_nor_later_resets(server: &Server) {
    let mut desk = open_proposal(server);
    let path = desk.open.poll.path.clone();
    make_chair_a_teller(&desk.open.poll);
    reset_teller(&mut desk, 0);
    let earlier = hand_out(&desk.open, &desk.tellers[0], 0);
    let question = find_question(&desk.tellers[1], &path, "reset", &desk.tellers[0]);
    assert_eq!(question["confirmers"], json!([TELLERS[1]]));

    reset_teller(&mut desk, 0);
    answer(&desk.tellers[1], &path, &question).problem(409, "staff_question_closed");
    confirm(&desk.tellers[1], &path, "reset", &desk.tellers[0]).ok(200);

    let open = &desk.open;
    receive(open, &open.poll.chair, &earlier).problem(409, "accounts_linked");
    receive(open, &open.poll.chair, &hand_out(open, &desk.tellers[0], 1)).ok(200);
}

fn a_late_account_cannot_vouch_even_through_a_newer_poll(server: &Server) {
    let mut desk = open_proposal(server);
    let polls = format!("/api/v1/communities/{}/polls", desk.open.poll.community);
    let body = json!({ "title": "另一次表决", "items": [matter("是否换物业")] });
    let draft = desk.open.poll.chair.post(&polls, &body).ok(201);
    let newer = format!("{polls}/{}", draft["id"].as_str().unwrap());

    reset_teller(&mut desk, 0);
    let poll = &desk.open.poll;
    let late = poll.chair.add_staff(&poll.community, "member");
    confirm(&late, &poll.path, "reset", &desk.tellers[0]).problem(409, "same_person");
    confirm(&late, &newer, "reset", &desk.tellers[0]).ok(200);

    let voter = &desk.open.voters[0];
    desk.open
        .attest(&desk.tellers[0], voter, &desk.open.page(voter).pairing)
        .problem(403, "witness_password_reset");
}

fn a_posted_notice_ends_a_link_after_three_days_except_in_rulings(server: &Server) {
    let (mut desk, totals) = close_with_one_paper(server);
    desk.open.enter_totals(&desk.tellers[0], &totals).ok(200);
    reset_teller(&mut desk, 0);
    reset_teller(&mut desk, 1);
    let posted = announce_resets(&desk.open.poll).to_string();
    assert!(TELLERS.iter().all(|name| posted.contains(name)), "{posted}");

    let count_blocking = |desk: &Desk<'_>| {
        let questions = list_questions(&desk.open.poll.chair, &desk.open.poll.path);
        questions.iter().filter(|question| question["is_blocking"] == true).count()
    };
    wait(&mut desk, 2 * DAY);
    assert_eq!(count_blocking(&desk), 2);
    wait(&mut desk, DAY + 1);
    assert_eq!(count_blocking(&desk), 0);

    desk.open.enter_totals(&desk.tellers[1], &totals).ok(200);
    desk.open.seal_sheet(desk.tellers.each_ref());
    let number = desk.open.propose(&desk.tellers[0], &ruling("cancel"));
    desk.open.confirm_ruling(&desk.tellers[1], number).problem(409, "same_person");
    desk.open.withdraw_ruling(&desk.tellers[0], number).ok(200);

    let notice = publish(&mut desk.open);
    assert!(TELLERS.iter().all(|name| warns_about(&notice, name)), "{notice}");
}

fn a_late_teller_who_is_confirmed_before_working_causes_no_warning(server: &Server) {
    let mut desk = open_proposal(server);
    let path = desk.open.poll.path.clone();
    let [patient, hasty] = ["赵青", "孙红"].map(|name| invite_teller(&desk.open, name));

    desk.open.votes(&hasty, 0, 0, 1);
    for teller in [&patient, &hasty] {
        confirm(&desk.tellers[0], &path, "invitation", teller).ok(200);
    }
    desk.open.votes(&patient, 1, 0, 1);

    desk.closes();
    let notice = publish(&mut desk.open);
    assert!(read_disclosure(&desk.open).to_string().contains("赵青"));
    assert!(!warns_about(&notice, "赵青"), "{notice}");
    assert!(warns_about(&notice, "孙红"), "{notice}");
}

fn the_meeting_notice_names_a_dismissed_teller_whose_checks_still_count(server: &Server) {
    let desk = open_proposal(server);
    let poll = &desk.open.poll;
    let teller = invite_teller(&desk.open, "赵青");
    Browser::new(server, &poll.community).get_checked(poll, &teller, &owner(0));
    poll.office("DELETE", &teller, "teller").ok(204);

    let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
    assert!(draft.to_string().contains("此前核验过业主身份的其他人员：赵青。"), "{draft}");
}

fn resets_from_before_the_upgrade_link_nobody(server: &Server) {
    let mut desk = open_proposal(server);
    reset_teller(&mut desk, 0);
    reset_teller(&mut desk, 1);
    // Version 0.5.0 kept the used reset links, but no events.
    alter(server, "DELETE FROM account_events");

    receive(&desk.open, &desk.tellers[1], &hand_out(&desk.open, &desk.tellers[0], 0)).ok(200);
}

fn confirming_a_substitute_is_a_task_that_keeps_the_result_clean(server: &Server) {
    let mut desk = open_proposal(server);
    let open = &desk.open;
    let colleague = &desk.tellers[0];
    let substitute = invite_teller(open, "赵青");

    let tasks = read_list(colleague, &open.poll.community);
    assert_eq!(find_task(&tasks, "confirm_colleague")["title"]["zh"], "确认赵青的身份");
    for person in [&open.poll.chair, &substitute] {
        let tasks = read_list(person, &open.poll.community);
        let hint = find_task(&tasks, "ask_for_confirmation")["hint"].to_string();
        assert!(hint.contains("刘敏或陈志远"), "{hint}");
        assert!(!open.has_own_task(person, "confirm_colleague"));
    }

    confirm(colleague, &open.poll.path, "invitation", &substitute).ok(200);
    assert!(!open.has_own_task(colleague, "confirm_colleague"));
    open.vote_in_favour(&substitute, 3);

    desk.closes();
    publish(&mut desk.open);
    assert_eq!(read_disclosure(&desk.open)["clean"], true);
    verify_record(&desk.open);
}

fn after_the_count_a_confirmation_is_a_task_only_in_a_dispute(server: &Server) {
    let (mut desk, totals) = close_with_one_paper(server);
    reset_teller(&mut desk, 0);
    let has_task = |desk: &Desk<'_>| desk.open.has_own_task(&desk.tellers[1], "confirm_colleague");
    assert!(has_task(&desk));

    desk.open.count_papers(desk.tellers.each_ref(), &totals);
    publish(&mut desk.open);
    assert!(!has_task(&desk));

    desk.open.rule([&desk.open.poll.chair, &desk.tellers[1]], &recount());
    assert!(has_task(&desk));
}

fn owners_are_sent_only_to_tellers_who_can_check_them(server: &Server) {
    let mut desk = open_proposal(server);
    let offer = format!("/api/v1/public/communities/{}/check-offer", desk.open.poll.community);
    let list_witnesses = || server.get(&offer).ok(200)["witnesses"].take();

    make_chair_a_teller(&desk.open.poll);
    reset_teller(&mut desk, 0);
    assert_eq!(list_witnesses(), json!([TELLERS[1]]));

    confirm(&desk.tellers[1], &desk.open.poll.path, "reset", &desk.tellers[0]).ok(200);
    assert_eq!(list_witnesses(), json!(TELLERS));
    desk.open.votes(&desk.tellers[0], 0, 0, 1);

    desk.closes();
    publish(&mut desk.open);
    verify_record(&desk.open);
}

fn a_namesake_with_another_phone_number_only_cannot_review_that_nomination(server: &Server) {
    let election = Election::nominating(server);
    let link = election.chair.invite(&election.community, "member");
    let namesake = server.accept_invitation_as(&link, "张三");
    let [own, other] = ["101", "102"].map(|room| election.nominate(room, &form()));

    let review = json!({ "verdict": "accept" });
    election.does(&namesake, &other, "reviews", &review).ok(200);
    election.does(&namesake, &own, "reviews", &review).problem(409, "staff_namesake");

    find_task(&read_list(&election.chair, &election.community), "confirm_colleague");
    confirm(&election.chair, &election.path(), "namesake", &namesake).ok(200);
    election.does(&namesake, &own, "reviews", &review).ok(200);
}

#[test]
fn a_confirmation_holds_if_the_clock_stands_still_or_was_put_back() {
    let server = Server::simulated(&[]);
    let election = Election::nominating(&server);
    let [colleague, witness] = &election.members;

    // The events of one millisecond have ids in random order, so one attempt could pass by luck.
    for seconds_back in [0, 0, 0, 0, 0, 0, 20] {
        server.wait(30);
        take_over(&server, &election.community, &election.chair, colleague);
        server.set_clock(server.now() - Duration::from_secs(seconds_back));

        confirm(witness, &election.path(), "reset", colleague).ok(200);
        assert_eq!(list_questions(witness, &election.path()), Vec::<Value>::new());
    }
}

stories!(
    confirming_a_substitute_is_a_task_that_keeps_the_result_clean,
    after_the_count_a_confirmation_is_a_task_only_in_a_dispute,
    owners_are_sent_only_to_tellers_who_can_check_them,
    a_namesake_with_another_phone_number_only_cannot_review_that_nomination,
    a_token_is_no_second_person_and_ends_with_a_confirmation,
    a_teller_who_forgets_her_password_before_sealing_finishes_that_day,
    a_team_of_three_can_recount_after_a_teller_counted_with_a_reset_password,
    consent_to_a_removal_lasts_a_day_and_allows_no_reset,
    a_confirmation_covers_neither_earlier_acts_nor_later_resets,
    a_late_account_cannot_vouch_even_through_a_newer_poll,
    a_posted_notice_ends_a_link_after_three_days_except_in_rulings,
    a_late_teller_who_is_confirmed_before_working_causes_no_warning,
    the_meeting_notice_names_a_dismissed_teller_whose_checks_still_count,
    resets_from_before_the_upgrade_link_nobody,
);

//! Nomination forms that are sent without a code, and the notice that lists the candidates.

use std::collections::BTreeSet;

use crate::builders::Nominee;
use crate::builders::nominations::{form, roll, unit};
use crate::builders::notices::begun;
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::photo;

fn nomination_body(room: &str, name: &str) -> Value {
    json!({ "unit": unit(room), "name": name, "form": form() })
}

fn try_send(election: &Election<'_>, room: &str, name: &str) -> Answer {
    election.server.post(&election.public("nominations/forms"), &nomination_body(room, name))
}

fn send(election: &Election<'_>, room: &str, name: &str) -> Nominee {
    Nominee::of(&try_send(election, room, name).ok(201))
}

fn accept_in_person(election: &Election<'_>, member: usize, nominee: &Nominee) -> Answer {
    let review = json!({ "verdict": "accept", "saw_document": true });
    election.does(&election.members[member], nominee, "reviews", &review)
}

/// The chair sends a form in an owner's name and claims to have seen them.
fn forge(election: &Election<'_>, room: &str, name: &str) -> Nominee {
    let forged = send(election, room, name);
    let review = json!({ "verdict": "accept", "saw_document": true });
    election.does(&election.chair, &forged, "reviews", &review).ok(200);
    forged
}

fn enter_paper_form(
    election: &Election<'_>,
    staff: &Person<'_>,
    room: &str,
    name: &str,
) -> Nominee {
    let mut body = nomination_body(room, name);
    body["origin"] = json!({ "type": "self_nominated" });
    Nominee::of(&staff.post(&format!("{}/nominations", election.path()), &body).ok(201))
}

fn accept_twice(election: &Election<'_>, nominee: &Nominee) {
    accept_in_person(election, 0, nominee).ok(200);
    assert_eq!(accept_in_person(election, 1, nominee).ok(200)["standing"], "accepted");
}

fn dismiss(election: &Election<'_>, nominee: &Nominee, reason: &str) -> Answer {
    election.does(&election.chair, nominee, "dismiss", &json!({ "reason": reason }))
}

fn publish(election: &Election<'_>) {
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
}

fn list_forms(election: &Election<'_>, query: &str) -> Vec<Value> {
    let path = format!("{}/nominations/forms?{query}", election.path());
    election.chair.get(&path).ok(200)["items"].as_array().unwrap().clone()
}

fn read_details(election: &Election<'_>, nominee: &Nominee) -> Value {
    let path = format!("{}/nominations/{}/look", election.path(), nominee.id);
    election.chair.request("POST", &path).send().ok(200)
}

fn add_photo(server: &Server, nominee: &Nominee) -> Value {
    nominee.asks(server, "POST", "/photo").raw("image/jpeg", &photo(40, 30)).send().ok(200)
}

fn correct(server: &Server, nominee: &Nominee, body: &Value) -> Answer {
    let etag = nominee.asks(server, "GET", "").send().etag();
    nominee.asks(server, "PUT", "/form").header("If-Match", &etag).json(body).send()
}

fn a_misspelt_name_is_corrected_without_losing_the_photo(server: &Server) {
    let election = Election::nominating(server);
    let nominee = send(&election, "101", "孙柒");
    let sent = add_photo(server, &nominee);
    dismiss(&election, &nominee, "姓名不对").ok(200);
    let read_by_reviewer = election.etag(&nominee);

    correct(server, &nominee, &nomination_body("107", " ")).problem(422, "field_invalid");
    let mut body = nomination_body("107", "孙七");
    body["phone"] = json!("01000000000");
    let corrected = correct(server, &nominee, &body).ok(200);
    assert_eq!(corrected["standing"], "in_review");
    assert_eq!(corrected["phone"], body["phone"]);
    assert_eq!(corrected["form"]["photo"], sent["form"]["photo"]);

    // A reviewer who read the old name must not vouch for the new one.
    let path = format!("{}/nominations/{}/identify", election.path(), nominee.id);
    let check = election.chair.request("POST", &path).header("If-Match", &read_by_reviewer);
    check.json(&json!({})).send().problem(412, "stale");

    accept_twice(&election, &nominee);
    assert_eq!(nominee.sees(server)["phone"], Value::Null);
    publish(&election);
    assert_eq!(election.names(), ["孙七"]);
}

fn a_form_cannot_pass_to_another_owner_after_a_check_or_the_deadline(server: &Server) {
    let election = Election::nominating(server);
    let other_owner = nomination_body("105", "丁一");
    let by_code = election.nominate("101", &form());
    let on_paper = enter_paper_form(&election, &election.chair, "102", "李四");
    let seen_once = forge(&election, "107", "孙七");
    let placeholder = send(&election, "999", "待定");

    for nominee in [&by_code, &on_paper, &seen_once] {
        correct(server, nominee, &other_owner).problem(409, "nominee_fixed");
    }

    election.accept(&by_code);
    for nominee in [&on_paper, &seen_once] {
        nominee.asks(server, "POST", "/withdraw").send().ok(204);
    }
    publish(&election);
    correct(server, &placeholder, &other_owner).problem(409, "nomination_closed");
}

fn a_nomination_form_is_accepted_after_two_reviewers_verify_its_sender(server: &Server) {
    let election = Election::nominating(server);
    let nominee = send(&election, "107", "孙七");
    let receipt = add_photo(server, &nominee);
    assert_eq!(receipt["id_checks_needed"], 2);

    let unseen = json!({ "verdict": "accept" });
    let problem =
        election.does(&election.chair, &nominee, "reviews", &unseen).problem(409, "not_identified");
    assert!(problem["hint"].as_str().unwrap().contains("saw_document"), "{problem}");

    accept_in_person(&election, 0, &nominee).ok(200);
    assert_eq!(nominee.sees(server)["id_checks_needed"], 1);
    assert!(list_forms(&election, "").is_empty());

    accept_in_person(&election, 0, &nominee).problem(409, "reviewed_twice");
    election.does(&election.chair, &nominee, "reviews", &unseen).problem(409, "not_identified");
    accept_in_person(&election, 1, &nominee).ok(200);

    publish(&election);
    assert_eq!(election.names(), ["孙七"]);
    assert_eq!(nominee.sees(server)["created_at"], receipt["created_at"]);
    let digest = receipt["form"]["photo"].as_str().unwrap();
    assert_eq!(server.get(&election.public(&format!("candidates/photos/{digest}"))).status, 200);
}

fn a_nomination_form_reveals_nothing_about_the_roll(server: &Server) {
    let election = Election::nominating(server);
    election.nominate("102", &form());

    // An owner, a nominee, a staff member, the wrong name, and a flat that does not exist.
    let senders =
        [("101", "张三"), ("102", "李四"), ("106", "赵六"), ("101", "孙七"), ("999", "张三")];
    let mut responses = BTreeSet::new();
    let mut forms = Vec::new();
    for (room, name) in senders {
        let answer = try_send(&election, room, name);
        let nominee = Nominee::of(&answer.ok(201));
        let mut receipt = nominee.sees(server);
        receipt["number"].take();
        receipt["poll"].take();
        receipt["created_at"].take();

        let receipt = receipt.to_string().replace(room, "ROOM").replace(name, "NAME");
        responses.insert((answer.text.len(), receipt));
        forms.push(nominee);
    }
    assert_eq!(responses.len(), 1, "{responses:#?}");

    // Only the reviewers see the differences.
    accept_in_person(&election, 0, &forms[1]).problem(409, "nominated_already");
    accept_in_person(&election, 0, &forms[2]).problem(409, "candidate_in_group");
    accept_in_person(&election, 0, &forms[3]).problem(422, "nominee_mismatch");
    assert_eq!(read_details(&election, &forms[1])["form_state"], "duplicate");
    assert_eq!(read_details(&election, &forms[4])["form_state"], "unmatched");

    // Nor can the timing depend on the roll, because sending works without its table.
    execute(server, "ALTER TABLE roll_units RENAME TO hidden_units;");
    send(&election, "101", "张三").sees(server);
    execute(server, "ALTER TABLE hidden_units RENAME TO roll_units;");
}

fn a_flood_of_nomination_forms_blocks_neither_owners_nor_reviewers(server: &Server) {
    let election = Election::nominating(server);
    for _ in 0..500 {
        send(&election, "107", "孙七");
    }
    try_send(&election, "107", "孙七").problem(409, "forms_full");

    // Each instance limits addresses separately, so this simulates the owner's own connection.
    let elsewhere = server.peer();
    let sent =
        elsewhere.post(&election.public("nominations/forms"), &nomination_body("107", "孙七"));
    let owner = Nominee::of(&sent.ok(201));

    // Only the flood's first ten forms come before the owner's, and the receipt finds it directly.
    assert_eq!(list_forms(&election, "order=priority")[10]["nomination"]["id"], owner.id);
    let found = list_forms(&election, &format!("q={}", owner.number));
    assert_eq!(found.len(), 1);
    assert_eq!(found[0]["nomination"]["id"], owner.id);

    let tasks = election.chair.get(&format!("/api/v1/communities/{}/tasks", election.community));
    assert!(tasks.text.contains("501 份报名表等待核对本人"), "{}", tasks.text);
    assert!(!tasks.text.contains("份报名等待审查"), "{}", tasks.text);

    accept_twice(&election, &owner);
    assert!(list_forms(&election, "state=ready").is_empty());
    publish(&election);
    assert_eq!(election.names(), ["孙七"]);
}

fn early_forms_are_held_until_nominations_open(server: &Server) {
    let election = Election::with_published_roll(server, &roll());
    let by_code = election.nominate("101", &form());
    let without_code = send(&election, "107", "孙七");
    add_photo(server, &by_code);
    election.nominate("102", &form()).asks(server, "POST", "/withdraw").send().ok(204);

    for nominee in [&by_code, &without_code] {
        let refused = accept_in_person(&election, 0, nominee).problem(409, "reviews_not_begun");
        assert!(refused["detail"].as_str().unwrap().contains("日起可以开始审查"), "{refused}");
    }

    election.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);
    election.accept(&by_code);
    accept_twice(&election, &without_code);
    publish(&election);
    assert_eq!(election.names(), ["孙七", "张三"]);
    try_send(&election, "102", "李四").problem(409, "nomination_closed");
}

fn ids_can_be_checked_before_reviews_begin(server: &Server) {
    let election = Election::with_published_roll(server, &roll());
    let check_id = |member: usize, nominee: &Nominee| {
        election.does(&election.members[member], nominee, "identify", &json!({}))
    };
    let on_paper = enter_paper_form(&election, &election.chair, "101", "张三");
    let online = send(&election, "107", "孙七");
    let unseen = send(&election, "102", "李四");

    check_id(0, &on_paper).ok(200);
    check_id(0, &online).ok(200);
    check_id(0, &online).problem(409, "identified_already");
    assert_eq!(online.sees(server)["id_checks_needed"], 1);
    check_id(1, &online).ok(200);
    check_id(0, &send(&election, "999", "张三")).problem(422, "nominee_mismatch");

    // Neither nominee has to come again.
    election.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);
    election.accept(&on_paper);
    election.accept(&online);
    publish(&election);
    assert_eq!(election.names(), ["孙七", "张三"]);

    election.step("cancel", &json!({ "reason": "改期" })).ok(200);
    check_id(0, &unseen).problem(409, "nomination_closed");
}

fn excluded_forms_are_counted_publicly_and_can_still_be_reviewed(server: &Server) {
    let election = Election::nominating(server);
    accept_twice(&election, &send(&election, "107", "孙七"));
    let dismissed = send(&election, "101", "张三");
    dismiss(&election, &dismissed, " ").problem(422, "field_invalid");
    dismiss(&election, &dismissed, "本人没有来").ok(200);
    assert_eq!(dismissed.sees(server)["dismissal"], "本人没有来");

    let resubmitted = send(&election, "102", "李四");
    let etag = dismiss(&election, &resubmitted, "请补简历").etag();
    resubmitted.asks(server, "PUT", "").header("If-Match", &etag).json(&form()).send().ok(200);
    send(&election, "103", "王小明");
    send(&election, "105", "丁一").asks(server, "POST", "/withdraw").send().ok(204);

    publish(&election);
    let list = election.candidates().ok(200);
    assert_eq!(list["unchecked_forms"], 2);
    assert_eq!(list["dismissed_forms"], 1);
    let (notice, _) = begun(&election.chair, &election.path(), &json!({ "kind": "candidates" }));
    let poster = election.chair.get(&format!("{notice}/sheet")).text;
    assert!(poster.contains("未核对本人 2 份，已退回 1 份"), "{poster}");

    accept_twice(&election, &dismissed);
    publish(&election);
    assert_eq!(election.names(), ["孙七", "张三"]);
}

fn a_staff_member_acting_alone_cannot_withdraw_or_alter_a_submitted_form(server: &Server) {
    let election = Election::nominating(server);
    let nominee = send(&election, "107", "孙七");
    let withdraw = |member: usize| {
        election.does(&election.members[member], &nominee, "withdraw", &Value::Null)
    };
    withdraw(0).problem(409, "not_identified");

    accept_twice(&election, &nominee);
    dismiss(&election, &nominee, "不合适").problem(409, "form_checked");
    let path = format!("{}/nominations/{}/photo", election.path(), nominee.id);
    let upload = election.chair.request("POST", &path).header("If-Match", &election.etag(&nominee));
    upload.raw("image/jpeg", &photo(40, 30)).send().problem(409, "nominee_only");

    assert_eq!(withdraw(0).ok(200)["standing"], "accepted");
    assert_eq!(withdraw(0).ok(200)["standing"], "accepted");
    assert_eq!(withdraw(1).ok(200)["standing"], "withdrawn");
}

fn a_nominee_who_does_not_attend_the_second_review_can_be_rejected(server: &Server) {
    let election = Election::nominating(server);
    let nominee = send(&election, "107", "孙七");
    let rejection = json!({ "verdict": "reject", "reasons": ["local_rule"], "note": "没有来核对" });
    election.does(&election.chair, &nominee, "reviews", &rejection).problem(409, "not_identified");

    accept_in_person(&election, 0, &nominee).ok(200);
    election.does(&election.chair, &nominee, "reviews", &rejection).ok(200);
    election.does(&election.members[1], &nominee, "reviews", &rejection).ok(200);
    assert_eq!(nominee.sees(server)["standing"], "rejected");
}

fn an_unused_forms_photo_is_erased_and_its_sender_can_erase_the_rest(server: &Server) {
    let election = Election::nominating(server);
    let nominee = send(&election, "101", "吴新来");
    add_photo(server, &nominee);
    assert!(server.raw_database().is_none_or(|database| !database.contains("吴新来")));

    election.step("cancel", &json!({ "reason": "改期" })).ok(200);
    let kept = read_details(&election, &nominee);
    assert_eq!(kept["photos"], json!([]));
    assert_eq!(kept["nominee"]["form"]["name"], "吴新来");

    nominee.asks(server, "POST", "/withdraw").send().ok(204);
    assert_eq!(read_details(&election, &nominee)["nominee"], Value::Null);
}

fn a_forged_nomination_does_not_block_the_real_owner(server: &Server) {
    let election = Election::nominating(server);
    let mut forgeries = vec![
        forge(&election, "107", "孙七"),
        enter_paper_form(&election, &election.chair, "107", "孙七"),
        forge(&election, "101", "张三"),
        forge(&election, "105", "丁一"),
    ];
    let rejection = json!({ "verdict": "reject", "reasons": ["local_rule"], "note": "冒名" });
    for member in &election.members {
        election.does(member, &forgeries[0], "reviews", &rejection).ok(200);
    }

    let owner = send(&election, "107", "孙七");
    assert_eq!(read_details(&election, &owner)["form_state"], "ready");
    accept_in_person(&election, 0, &owner).ok(200);
    forgeries.push(forge(&election, "107", "孙七"));
    accept_in_person(&election, 1, &owner).ok(200);

    election.accept(&election.nominate("101", &form()));
    accept_twice(&election, &enter_paper_form(&election, &election.members[0], "105", "丁一"));

    for forged in &forgeries {
        assert_eq!(read_details(&election, forged)["nomination"]["standing"], "withdrawn");
    }
    let late = send(&election, "107", "孙七");
    accept_in_person(&election, 0, &late).problem(409, "nominated_already");
    publish(&election);
    assert_eq!(election.names(), ["丁一", "孙七", "张三"]);
}

fn editing_a_forged_form_does_not_stop_its_withdrawal(server: &Server) {
    let election = Election::nominating(server);
    let forged = forge(&election, "107", "孙七");
    election.does(&election.members[0], &forged, "withdraw", &Value::Null).ok(200);

    let etag = election.etag(&forged);
    forged.asks(server, "PUT", "").header("If-Match", &etag).json(&form()).send().ok(200);

    let confirmed = election.does(&election.members[1], &forged, "withdraw", &Value::Null);
    assert_eq!(confirmed.ok(200)["standing"], "withdrawn");
}

fn a_rejected_forgery_does_not_block_the_owners_paper_form(server: &Server) {
    let election = Election::nominating(server);
    let forged = enter_paper_form(&election, &election.chair, "107", "孙七");
    let rejection = json!({ "verdict": "reject", "reasons": ["untrue_statement"], "note": "冒名" });
    for member in &election.members {
        election.does(member, &forged, "reviews", &rejection).ok(200);
    }

    let owner = enter_paper_form(&election, &election.members[0], "107", "孙七");
    election.does(&election.chair, &forged, "reopen", &json!({})).ok(200);
    accept_twice(&election, &owner);

    assert_eq!(read_details(&election, &forged)["nomination"]["standing"], "withdrawn");
    publish(&election);
    assert_eq!(election.names(), ["孙七"]);
}

fn reviewers_are_warned_when_an_owner_has_another_submission(server: &Server) {
    let election = Election::nominating(server);
    let paper = enter_paper_form(&election, &election.chair, "107", "孙七");
    send(&election, "101", "孙七");
    assert_eq!(read_details(&election, &paper)["has_other_submission"], Value::Null);

    let online = send(&election, "107", "孙七");
    assert_eq!(read_details(&election, &paper)["has_other_submission"], true);
    assert_eq!(read_details(&election, &online)["has_other_submission"], true);

    dismiss(&election, &online, "重复").ok(200);
    assert_eq!(read_details(&election, &paper)["has_other_submission"], true);
}

fn a_form_may_give_a_landline_or_a_number_abroad(server: &Server) {
    let election = Election::nominating(server);

    for (typed, stored) in [("010-00000000", "01000000000"), ("+852 0000 0000", "0085200000000")] {
        let mut body = nomination_body("107", "孙七");
        body["phone"] = json!(typed);
        let sent = server.post(&election.public("nominations/forms"), &body).ok(201);

        assert_eq!(read_details(&election, &Nominee::of(&sent))["nominee"]["phone"], stored);
    }
}

fn the_list_of_nominations_points_to_the_forms_that_are_waiting(server: &Server) {
    let election = Election::nominating(server);
    let read_page = || election.chair.get(&format!("{}/nominations", election.path())).ok(200);
    let count =
        |page: Value| json!([page["items"].as_array().unwrap().len(), page["unchecked_forms"]]);
    assert_eq!(count(read_page()), json!([0, 0]));

    let nominee = send(&election, "107", "孙七");
    let stranger = send(&election, "999", "张三");
    assert_eq!(count(read_page()), json!([0, 2]));

    let forms = election.chair.get(read_page()["unchecked_forms_path"].as_str().unwrap()).ok(200);
    assert_eq!(forms["items"].as_array().unwrap().len(), 2);

    dismiss(&election, &stranger, "请带证件来").ok(200);
    accept_in_person(&election, 0, &nominee).ok(200);
    assert_eq!(count(read_page()), json!([1, 0]));
}

stories!(
    a_misspelt_name_is_corrected_without_losing_the_photo,
    a_form_cannot_pass_to_another_owner_after_a_check_or_the_deadline,
    ids_can_be_checked_before_reviews_begin,
    the_list_of_nominations_points_to_the_forms_that_are_waiting,
    a_form_may_give_a_landline_or_a_number_abroad,
    a_rejected_forgery_does_not_block_the_owners_paper_form,
    reviewers_are_warned_when_an_owner_has_another_submission,
    editing_a_forged_form_does_not_stop_its_withdrawal,
    a_forged_nomination_does_not_block_the_real_owner,
    a_nomination_form_is_accepted_after_two_reviewers_verify_its_sender,
    a_nomination_form_reveals_nothing_about_the_roll,
    a_flood_of_nomination_forms_blocks_neither_owners_nor_reviewers,
    early_forms_are_held_until_nominations_open,
    excluded_forms_are_counted_publicly_and_can_still_be_reviewed,
    a_staff_member_acting_alone_cannot_withdraw_or_alter_a_submitted_form,
    a_nominee_who_does_not_attend_the_second_review_can_be_rejected,
    an_unused_forms_photo_is_erased_and_its_sender_can_erase_the_rest,
);

//! Tests of voting in an older community whose roll has no ID numbers and some unknown owners.

use yepiao_migrations::MIGRATIONS;

use crate::builders::notices::begun;
use crate::builders::rolls::answer_first_question;
use crate::builders::{Browser, Desk, Voter, claims, import_without_ids};
use crate::prelude::*;
use crate::support::database::alter;

/// 24 flats. 王建国 owns two, and three owners are unknown.
const ROLL: &[u8] = include_bytes!("../../../data/rolls/without-ids.xlsx");
/// The positions of 1-2-102 and 2-1-201 among the voters. Nobody knows their owners.
const VACANT: usize = 7;
const RENTED: usize = 14;

/// Announces a poll. `verdict` says whether the two owners called 王建国 are the same person.
fn announce<'s>(server: &'s Server, verdict: &str) -> Announced<'s> {
    let Community { chair, id: community, .. } =
        CommunityBuilder::new(server).name("棉纺厂宿舍").build();
    import_without_ids(&chair, &community, ROLL);
    let path = format!("/api/v1/communities/{community}");
    let saved = answer_first_question(&chair, &path, json!({ "verdict": verdict })).ok(200);

    let version = saved["version"].as_str().unwrap();
    Announced::of(server, chair, community, version, 0, &json!([matter("是否续聘物业")]), &[])
}

/// Files a claim and returns its path for staff.
fn register(server: &Server, poll: &Announced<'_>, flat: &str, name: &str) -> String {
    let held = claims::submit(server, &poll.community, &claims::of(flat, name, "13904310001"));
    let path = format!("/api/v1/communities/{}/claims", poll.community);
    let found = poll.chair.get(&format!("{path}?q={}", held.number)).ok(200);
    format!("{path}/{}", found["items"][0]["id"].as_str().unwrap())
}

fn confirm(person: &Person<'_>, claim: &str, becomes: &str, certificate: Option<&str>) -> Answer {
    let details = person.request("POST", &format!("{claim}/look")).send();
    let base = &details.ok(200)["base"];
    let body =
        json!({ "base": base, "becomes": becomes, "certificate": certificate, "answer": "已登记" });
    let request = person.request("POST", &format!("{claim}/confirm"));
    request.header("If-Match", &details.etag()).json(&body).send()
}

fn review(person: &Person<'_>, claim: &str, verdict: &str) -> Answer {
    person.post(&format!("{claim}/second-review"), &json!({ "verdict": verdict }))
}

fn look_up(open: &Open<'_>, witness: &Person<'_>, voter: &Voter, pairing: &str) -> Answer {
    let body = json!({ "serial": voter.serial, "pairing": pairing });
    witness.post(&format!("{}/attestations/look", open.poll.path), &body)
}

fn read_community(poll: &Announced<'_>, path: &str) -> String {
    poll.chair.get(&format!("/api/v1/communities/{}/{path}", poll.community)).ok(200).to_string()
}

fn count_objections(poll: &Announced<'_>) -> usize {
    poll.chair.get(&format!("{}/objections", poll.path)).ok(200)["items"].as_array().unwrap().len()
}

fn merged_and_late_owners_each_count_once_in_the_result(server: &Server) {
    let mut open = Open::of(server, announce(server, "same"));
    assert_eq!(open.voters.len(), 23);
    let teller = open.poll.appoints("teller");
    let chair = &open.poll.chair;
    let member = chair.add_staff(&open.poll.community, "member");
    let read_public = || server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200);
    let announced_roll = read_public()["roll"].clone();
    let voter = &open.voters[RENTED];

    let claim = register(server, &open.poll, "2-1-201", "林国栋");
    review(&member, &claim, "approve").problem(409, "claim_needs_no_review");
    confirm(chair, &claim, "identifies", None).problem(409, "title_document_missing");
    confirm(chair, &claim, "identifies", Some("长房权字第1号")).ok(200);
    review(chair, &claim, "approve").problem(403, "claim_needs_second_person");
    assert_eq!(open.begin(voter).ok(201)["hindrance"], "owner_unknown");
    assert!(read_community(&open.poll, "tasks").contains("请另一位工作人员复核您改的 2-1-201"));

    review(&member, &claim, "approve").ok(204);
    let session = open.begin(voter).ok(201);
    assert_eq!(session["hindrance"], Value::Null);
    assert_eq!(session["levels"], json!(["witness"]));
    assert_eq!(session["voter"]["name"], "林**");
    let expected = look_up(&open, &teller, voter, session["pairing"].as_str().unwrap()).ok(200);
    assert_eq!(expected["names"], json!(["林国栋"]));

    let public = read_public();
    assert_eq!(public["roll"], announced_roll);
    assert_eq!(public["late_owners"][0]["unit"]["room"], "201");
    assert_eq!(public["late_owners"][0]["checked_by"].as_array().unwrap().len(), 2);
    assert!(!public.to_string().contains("林国栋"));
    assert_eq!(count_objections(&open.poll), 0);

    // Counting 王建国 twice would make this 16 of 24, which is a quorum.
    for voter in (0..16).filter(|voter| *voter != VACANT) {
        open.votes(&teller, voter, 0, u8::try_from(voter).unwrap());
    }
    open.ends(None);
    open.opens();
    let certified = &open.result()["certified"];
    assert_eq!(certified["participation"]["took_part"]["people"], 15);
    assert!(certified["items"].to_string().contains("too_few_took_part"), "{certified}");

    open.step("publish-result").ok(200);
    let (_, notice) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    assert!(notice.to_string().contains("业主变更的房号：2-1-201。"), "{notice}");
    assert!(!server.get(&open.path("participants")).ok(200).to_string().contains("待**"));
}

fn nobody_can_vote_for_a_flat_whose_owner_is_unknown(server: &Server) {
    let desk = Desk::of(Open::of(server, announce(server, "different")));
    let open = &desk.open;
    let tenant = &open.voters[RENTED];
    let page = open.page(tenant);
    open.attest(&desk.tellers[0], tenant, &page.pairing).problem(409, "owner_unknown");
    let session = json!({ "session": page.session });
    server.post(&open.path("cast-sessions/code"), &session).problem(409, "owner_unknown");

    let chair = &open.poll.chair;
    let slips = chair.post(&format!("{}/slips/print", open.poll.path), &json!({})).ok(200);
    assert_eq!(slips["slips"][RENTED]["name"], "业主不详，请登记");

    desk.does(0, "", &json!({ "count": 12 })).ok(201);
    let issue_paper = || desk.does(0, "issue", &json!({ "voters": [{ "number": tenant.number }] }));
    issue_paper().problem(409, "owner_unknown");
    let issued = desk.does(0, "issue", &json!({ "building": "2" })).ok(200);
    assert_eq!(issued["papers"].as_array().unwrap().len(), 10);

    let help = json!({ "kind": "help", "number": tenant.number, "witnesses": ["甲", "乙"], "property_staff": false });
    desk.tellers[0]
        .post(&format!("{}/mandates", open.poll.path), &help)
        .problem(409, "owner_unknown");

    let member = chair.add_staff(&open.poll.community, "member");
    let claim = register(server, &open.poll, "2-1-201", "林国栋");
    confirm(chair, &claim, "joins", Some("长房权字第1号")).ok(200);
    assert!(!read_community(&open.poll, "roll/units").contains("待**"));
    review(&member, &claim, "decline").ok(204);
    issue_paper().problem(409, "owner_unknown");
    assert_eq!(count_objections(&open.poll), 1);

    // She already has a vote, and the frozen roll cannot merge her flats.
    let claim = register(server, &open.poll, "1-2-102", "李秀英");
    confirm(chair, &claim, "identifies", Some("长房权字第2号")).ok(200);
    assert_eq!(count_objections(&open.poll), 2);
    review(&member, &claim, "approve").ok(204);
    desk.votes(VACANT);
    assert_eq!(open.turnout(), 1);
}

fn a_tenant_can_neither_sign_in_nor_join_a_recorded_vote(server: &Server) {
    let Community { chair, id, .. } =
        CommunityBuilder::new(server).name("棉纺厂宿舍").place("national").build();
    let roll = "楼栋,单元,房号,专有面积,权利人姓名,手机号\n\
        1,1,101,56.80,不详,13900000001\n1,1,102,72.35,李秀英,13900000002\n";
    import_without_ids(&chair, &id, roll.as_bytes());

    // Messages are sent in order, so the tenant's code would arrive before the neighbour's.
    let path = format!("/api/v1/public/communities/{id}/owner/code");
    server.post(&path, &json!({ "unit": { "room": "1-1-101" }, "name": "待查" })).ok(202);
    Browser::new(server, &id).sign_in(&json!({ "room": "1-1-102" }), "李秀英", "13900000002");
    assert!(!server.get("/api/test-outbox").text.contains("13900000001"));

    let lists = format!("/api/v1/communities/{id}/lists");
    let vote = json!({ "purpose": "signed_vote", "title": "加装电梯", "text": "见方案" });
    let list = format!("{lists}/{}", chair.post(&lists, &vote).ok(201)["id"].as_str().unwrap());
    chair.request("POST", &format!("{list}/publish")).send().ok(200);
    let household = &chair.get(&format!("{list}/households")).ok(200)["items"][0];
    assert_eq!(household["name"], "业主不详，请登记");

    let line = json!({ "id": "0".repeat(32), "voter": household["voter"], "way": "door", "signature": "M1 1L2 2", "answers": [0] });
    chair.post(&format!("{list}/lines"), &line).problem(409, "owner_unknown");
}

fn a_witness_sees_the_full_name_only_after_entering_the_voters_confirmation_digits(
    server: &Server,
) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let page = open.page(voter);
    let is_logged = || read_community(&open.poll, "audit?limit=100").contains("\"looked.voter\"");

    let dismissed = open.poll.appoints("teller");
    open.poll.office("DELETE", &dismissed, "teller").ok(204);
    look_up(&open, &dismissed, voter, &page.pairing).problem(403, "not_serving");

    for _ in 0..4 {
        look_up(&open, &teller, voter, "wrong").problem(422, "code_wrong");
    }
    assert!(!is_logged());

    let expected = look_up(&open, &teller, voter, &page.pairing).ok(200);
    assert_eq!(expected["names"], json!(["业主甲"]));
    assert_eq!(expected["unit"], json!({ "building": "1", "stair": "1", "room": "101" }));
    assert!(is_logged());
    assert_ne!(open.renew(voter, &page).status, 200, "looking does not confirm");
    open.attest(&teller, voter, &page.pairing).ok(204);

    let page = open.page(voter);
    for pairing in ["wrong"; 5].into_iter().chain([page.pairing.as_str()]) {
        look_up(&open, &teller, voter, pairing).problem(422, "code_wrong");
    }
}

/// Reduces the reviews to what version 0.5.0 stored, and migrates them again.
fn migrate_reviews_again(server: &Server) {
    let (_, _, migration) =
        MIGRATIONS.iter().find(|(_, name, _)| *name == "owner-changes").unwrap();
    let statements = format!(
        "BEGIN;
         CREATE TABLE old_reviews AS
             SELECT poll_id, claim_id, state, confirmed_by, reviewed_by, reviewed_at FROM late_owners;
         DROP TABLE late_owners;
         ALTER TABLE old_reviews RENAME TO late_owners;
         DROP INDEX nominations_by_secret;
         {migration}
         COMMIT;"
    );
    alter(server, &statements);
}

fn approved_and_waiting_reviews_survive_the_upgrade(server: &Server) {
    let open = Open::of(server, announce(server, "same"));
    let teller = open.poll.appoints("teller");
    let chair = &open.poll.chair;
    let member = chair.add_staff(&open.poll.community, "member");
    let [approved, waiting] = [("2-1-201", "林国栋"), ("1-2-102", "高新民")].map(|(flat, name)| {
        let claim = register(server, &open.poll, flat, name);
        confirm(chair, &claim, "identifies", Some(&format!("长房权字{flat}号"))).ok(200);
        claim
    });
    review(&member, &approved, "approve").ok(204);
    let public_path = format!("/api/v1/public/polls/{}", open.poll.poll);
    let published = server.get(&public_path).ok(200)["late_owners"][0].clone();

    migrate_reviews_again(server);
    let migrated = &server.get(&public_path).ok(200)["late_owners"][0];
    assert_eq!(migrated["unit"], published["unit"]);
    assert_eq!(migrated["checked_by"].as_array().unwrap().len(), 2);
    open.votes(&teller, RENTED, 0, 1);

    assert_eq!(open.begin(&open.voters[VACANT]).ok(201)["hindrance"], "owner_unknown");
    review(chair, &waiting, "approve").problem(403, "claim_needs_second_person");
    review(&member, &waiting, "approve").ok(204);
    open.votes(&teller, VACANT, 0, 2);
}

stories!(
    approved_and_waiting_reviews_survive_the_upgrade,
    merged_and_late_owners_each_count_once_in_the_result,
    nobody_can_vote_for_a_flat_whose_owner_is_unknown,
    a_tenant_can_neither_sign_in_nor_join_a_recorded_vote,
    a_witness_sees_the_full_name_only_after_entering_the_voters_confirmation_digits,
);

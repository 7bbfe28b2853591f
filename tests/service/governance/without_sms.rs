//! Tests of the rights that a fresh in-person check gives an owner, and of what a witness cannot do
//! by confirming their own phone.

use crate::builders::consultations::{id_number, name_of, phone_of};
use crate::builders::identity_checks::{announce, owner};
use crate::builders::nominations::{form, unit};
use crate::builders::{
    Browser, ListCommunity, assert_evidence_passes, import_without_ids, leak, with_code,
};
use crate::prelude::*;

/// A member of staff who checks owners through the community's routes.
struct Witness<'s> {
    person: Person<'s>,
    community: String,
}

impl<'s> Witness<'s> {
    fn invite(inviter: &Person<'s>, community: &str, role: &str) -> Self {
        Self { person: inviter.add_staff(community, role), community: community.to_owned() }
    }

    fn appoint(election: &Election<'s>) -> Self {
        let witness = Self::invite(&election.chair, &election.community, "teller");
        let role = format!("{}/staff/{}/roles/teller", election.path(), witness.person.id);
        election.chair.request("PUT", &role).send().ok(204);
        witness
    }

    fn confirm(&self, request: &Value) -> Answer {
        let path = format!("/api/v1/communities/{}/check-requests/confirm", self.community);
        self.person.post(&path, &json!({ "serial": request["serial"] }))
    }

    /// Returns the owner's fresh pass.
    fn check(&self, phone: &Browser<'_>, who: &Value) -> String {
        let request = phone.request_check(who);
        self.confirm(&request).ok(200);
        phone.collect_check(&request).ok(200)["pass"].as_str().unwrap().to_owned()
    }
}

fn resident(room: u32) -> Value {
    let flat = json!({ "building": "3", "stair": "1", "room": room.to_string() });
    json!({ "unit": flat, "name": name_of(room) })
}

fn post(server: &Server, path: &str, pass: &str, body: &Value) -> Answer {
    server.request("POST", path).header("Yepiao-Secret", pass).json(body).send()
}

fn get(server: &Server, path: &str, pass: &str) -> Answer {
    server.request("GET", path).header("Yepiao-Secret", pass).send()
}

fn a_check_withdraws_an_objection_only_on_the_phone_that_raised_it(server: &Server) {
    let election = Election::nominating(server);
    let teller = Witness::appoint(&election);
    let [phone, tellers_phone] = [(); 2].map(|()| Browser::new(server, &election.community));
    let who = json!({ "unit": unit("106"), "name": "赵六" });

    teller.check(&phone, &who);
    let objection = json!({ "about": "roll", "text": "面积不对" });
    post(server, &election.public("objections"), &phone.resume(), &objection).ok(201);

    let path = election.public("objections/1/additions");
    let withdraw = |pass: &str| post(server, &path, pass, &json!({ "withdraws": true }));
    withdraw(&phone.resume()).problem(403, "owner_code_needed");
    withdraw(&teller.check(&tellers_phone, &who)).problem(409, "objection_stands");

    teller.check(&phone, &who);
    withdraw(&teller.check(&phone, &who)).ok(204);
}

fn a_checked_owner_keeps_her_issues_when_her_id_number_is_added(server: &Server) {
    let name = name_of(101);
    let columns = "楼栋,单元,房号,专有面积,权利人姓名";
    let row = format!("3,1,101,80.00,{name}");
    let (community, chair) = create_community(server);
    import_without_ids(&chair, &community, format!("{columns}\n{row}\n").as_bytes());

    let phone = Browser::new(server, &community);
    let pass = Witness::invite(&chair, &community, "teller").check(&phone, &resident(101));
    let public = format!("/api/v1/public/communities/{community}");
    post(server, &format!("{public}/issues"), &pass, &leak()).ok(201);

    let with_id = format!("{columns},证件号码\n{row},{}\n", id_number(101));
    chair.import_roll(&community, with_id.as_bytes());
    let home = get(server, &format!("{public}/owner/home"), &phone.resume()).ok(200);
    assert_eq!(home["issues"].as_array().unwrap().len(), 1);
}

fn a_witness_cannot_nominate_an_owner_through_a_check(server: &Server) {
    let election = Election::nominating(server);
    let teller = Witness::appoint(&election);
    let phone = Browser::new(server, &election.community);
    let pass = teller.check(&phone, &json!({ "unit": unit("106"), "name": "赵六" }));

    post(server, &election.public("nominations/own"), &pass, &form())
        .problem(403, "owner_code_needed");
}

fn a_check_is_fresh_for_an_hour_and_can_sign_out_everywhere(server: &Server) {
    let community = ListCommunity::new(server);
    let teller = Witness::invite(&community.chair, &community.id, "teller");
    let phone = Browser::new(server, &community.id);
    let leave = |pass: &str| {
        post(server, &community.public("owner/leave"), pass, &json!({ "everywhere": true }))
    };

    let lost_pass = community.pass("3", 101, 101);
    let fresh_pass = teller.check(&phone, &resident(101));
    leave(&phone.resume()).problem(403, "owner_code_needed");
    leave(&fresh_pass).ok(204);
    for pass in [&lost_pass, &fresh_pass] {
        get(server, &community.public("owner/home"), pass).problem(401, "owner_pass_ended");
    }

    let request = phone.request_check(&resident(101));
    teller.confirm(&request).ok(200);
    server.wait(3_600);
    let collected_late = phone.collect_check(&request).ok(200);
    leave(collected_late["pass"].as_str().unwrap()).problem(401, "owner_pass_ended");
    get(server, &community.public("owner/home"), &phone.resume()).ok(200);
}

#[test]
fn a_number_that_is_removed_after_a_check_is_notified() {
    let server = Server::spawn(None);
    server.wait_until(12);
    let community = ListCommunity::new(&server);
    let teller = Witness::invite(&community.chair, &community.id, "teller");
    let phone = Browser::new(&server, &community.id);
    let remove = |pass: &str| phone.request("DELETE", "phone").header("Yepiao-Secret", pass).send();
    let open_home = || get(&server, &community.public("owner/home"), &phone.resume()).ok(200);

    let pass = teller.check(&phone, &resident(101));
    remove(&phone.resume()).problem(403, "owner_code_needed");
    assert!(open_home()["phone"].is_string());
    remove(&pass).ok(204);
    assert_eq!(open_home()["phone"], Value::Null);

    wait_for("the notice", || server.get("/api/test-outbox").text.contains(&phone_of(101)));
}

fn a_checked_owner_reads_and_answers_a_recorded_vote_and_the_result_says_so(server: &Server) {
    let mut community = ListCommunity::new(server);
    let vote = community.draft(&json!({
        "purpose": "signed_vote",
        "title": "加装电梯",
        "text": "见方案",
        "extent": [{ "building": "3" }],
        "days": 30
    }));
    community.step(&vote, "publish").ok(200);
    community.wait_days(27);

    let teller = Witness::invite(&community.chair, &community.id, "teller");
    let [phone, tellers_phone] = [(); 2].map(|()| Browser::new(server, &community.id));
    let [yes, no] = [0, 1].map(|option| json!({ "answers": [option] }));
    community.enter(&community.chair, &vote, &community.line(&vote, "3", 101, &yes)).ok(200);
    community.answer(&vote, &community.pass("3", 102, 102), &no).ok(200);

    let pass = teller.check(&phone, &resident(101));
    community.own(&vote, &phone.resume()).problem(403, "owner_code_needed");
    community.answer(&vote, &phone.resume(), &no).problem(403, "owner_code_needed");
    assert_eq!(community.own(&vote, &pass).ok(200)["line"]["answers"], yes["answers"]);
    community.answer(&vote, &pass, &json!({ "answers": [2] })).ok(200);
    community.answer(&vote, &teller.check(&phone, &resident(101)), &no).ok(200);

    for room in [101, 102] {
        let forged = teller.check(&tellers_phone, &resident(room));
        for response in [&yes, &json!({ "withdraw": true })] {
            community.answer(&vote, &forged, response).problem(409, "answered_on_other_phone");
        }
    }

    community.wait_days(31);
    community.step(&vote, "close").ok(200);
    let download =
        |file: &str| community.chair.get(&community.path(&format!("{vote}/{file}"))).text;
    for text in [
        server.get(&community.public(&vote)).text,
        download("sheets/notice"),
        download("sheets/table"),
    ] {
        assert!(text.contains("有 1 户经工作人员当面核验") && text.contains("其中 1 户"), "{text}");
    }
    assert_eq!(download("table.csv").matches("未另收验证码").count(), 1);
    assert_evidence_passes(&community, &vote);
}

fn a_checked_owner_starts_a_petition_that_no_witness_can_take_over(server: &Server) {
    let community = ListCommunity::new(server);
    let supervisor = Witness::invite(&server.operator(), &community.id, "supervisor");
    let [phone, other_phone] = [(); 2].map(|()| Browser::new(server, &community.id));
    let who = resident(101);

    // The pass decides who signs, whoever the body names.
    let petition = json!({ "kind": "meeting", "text": "公布账目", "owner": resident(102) });
    let start = |pass: &str| post(server, &community.public("petitions"), pass, &petition);
    let pass = supervisor.check(&phone, &who);
    start(&phone.resume()).problem(403, "owner_code_needed");
    start(&community.pass("3", 103, 103)).problem(403, "owner_code_needed");
    let id = start(&pass).created();

    let signature = community.public(&format!("petitions/{id}/signature"));
    get(server, &signature, &pass).problem(401, "owner_pass_ended");

    let open_after_check = |browser: &Browser<'_>, rest: &str| {
        let pass = supervisor.check(browser, &who);
        let resumed = get(server, &community.public("initiator/resume"), &pass).ok(200);
        let path = community.public(&format!("initiator/petitions/{id}{rest}"));
        get(server, &path, resumed["pass"]["secret"].as_str().unwrap())
    };
    open_after_check(&other_phone, "").problem(404, "not_found");
    let details = open_after_check(&phone, "").ok(200);
    assert_eq!(details["signatures"][0]["name"], who["name"]);
    assert_eq!(details["signatures"][0]["checked_in_person"], true);
    assert!(open_after_check(&phone, "/table").text.contains("当面核验"));

    // A forged check cannot sign out an initiator who used a code either.
    let code_path = community.public("petition-code");
    let body = with_code(server, &code_path, &resident(102), &phone_of(102), petition.clone());
    let opened = server.post(&community.public("petitions"), &body).ok(201);
    let forged = supervisor.check(&other_phone, &resident(102));
    post(server, &community.public("owner/leave"), &forged, &json!({ "everywhere": true })).ok(204);
    let initiators_pass = opened["pass"]["secret"].as_str().unwrap();
    get(server, &community.public("initiator/petitions"), initiators_pass).ok(200);
}

fn a_new_teller_can_check_owners_once_voting_has_ended(server: &Server) {
    let mut open = Open::of(server, announce(server, 2));
    let community = open.poll.community.clone();
    let phone = Browser::new(server, &community);
    let appointed = Witness { person: open.poll.appoints("teller"), community: community.clone() };
    let outsider = Witness::invite(&open.poll.chair, &community, "teller");

    let request = phone.request_check(&owner(1));
    outsider.confirm(&request).problem(403, "not_serving");
    appointed.confirm(&request).ok(200);

    open.poll.step("cancel", &json!({ "reason": "重新表决" }));
    open.poll.wait(server, 60);
    for witness in [appointed, outsider] {
        let id = witness.person.id;
        let role = format!("/api/v1/communities/{community}/staff/{id}/roles/teller");
        open.poll.chair.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    }
    let offer = format!("/api/v1/public/communities/{community}/check-offer");
    assert_eq!(server.get(&offer).ok(200)["is_available"], false);

    let successor = Witness::invite(&open.poll.chair, &community, "teller");
    assert_eq!(server.get(&offer).ok(200)["witnesses"].as_array().unwrap().len(), 1);
    let pass = successor.check(&phone, &owner(1));
    phone.request("GET", "home").header("Yepiao-Secret", &pass).send().ok(200);
}

stories!(
    a_checked_owner_keeps_her_issues_when_her_id_number_is_added,
    a_check_withdraws_an_objection_only_on_the_phone_that_raised_it,
    a_witness_cannot_nominate_an_owner_through_a_check,
    a_check_is_fresh_for_an_hour_and_can_sign_out_everywhere,
    a_checked_owner_reads_and_answers_a_recorded_vote_and_the_result_says_so,
    a_checked_owner_starts_a_petition_that_no_witness_can_take_over,
    a_new_teller_can_check_owners_once_voting_has_ended
);

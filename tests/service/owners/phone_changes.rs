//! However staff change an owner's phone number, the change is logged and flagged, the owner is
//! notified, and existing tokens and codes are revoked.

use crate::builders::claims::{of, submit};
use crate::builders::consultations::id_number;
use crate::builders::nominations::{self, form};
use crate::builders::surveys::OpenSurvey;
use crate::builders::{
    Nominee, agenda, is_told_of, received_messages, with_check_digit, with_code,
};
use crate::prelude::*;
use crate::support::values::merge;

const HEADINGS: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n";
const MEMBERS_PHONE: &str = "13904319999";
const ROOMS: [u32; 6] = [101, 102, 103, 104, 105, 106];

fn name_of(room: u32) -> String {
    format!("上官{}", "甲乙丙丁戊己".chars().nth(usize::try_from(room - 101).unwrap()).unwrap())
}

fn phone_of(room: u32) -> String {
    format!("13904310{room}")
}

fn owner(room: u32) -> Value {
    json!({
        "unit": { "building": "3", "stair": "1", "room": room.to_string() },
        "name": name_of(room)
    })
}

fn roll(phone: impl Fn(u32) -> String) -> String {
    let row =
        |room| format!("3,1,{room},80,{},{},{}\n", name_of(room), id_number(room), phone(room));
    format!("{HEADINGS}{}", ROOMS.map(row).concat())
}

fn find_unit(person: &Person<'_>, community: &str, room: u32) -> String {
    let path = format!("/api/v1/communities/{community}/roll/units");
    let units = person.get(&path).ok(200);
    let unit = units["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|unit| unit["room"] == json!(room.to_string()))
        .unwrap();
    format!("{path}/{}", unit["id"].as_str().unwrap())
}

fn correct(person: &Person<'_>, community: &str, room: u32, owner: &Value) {
    let body = json!({ "reason": "业主来电", "owners": [owner] });
    person.post(&format!("{}/correct", find_unit(person, community, room)), &body).ok(200);
}

impl OpenSurvey<'_> {
    /// Returns the owner's flat and name together with a code sent to `phone`.
    fn prove(&self, room: u32, phone: &str) -> Value {
        // An owner gets at most one code a minute, even if the phone number changes.
        self.server.wait(62);
        with_code(self.server, &self.public("owner/code"), &owner(room), phone, owner(room))
    }

    fn pass(&self, room: u32, phone: &str) -> String {
        self.server.post(&self.public("owner/pass"), &self.prove(room, phone)).ok(201)["secret"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    fn correct(&self, room: u32, more: &Value) {
        correct(&self.chair, &self.community, room, &merge(json!({ "name": name_of(room) }), more));
    }

    fn newest_version(&self) -> Value {
        self.chair.get(&self.path("roll/versions")).ok(200)["items"][0]["id"].clone()
    }

    fn restore_first_version(&self) {
        let body = json!({ "base": self.newest_version(), "reason": "改错了" });
        self.chair
            .post(&self.path(&format!("roll/versions/{}/restore", self.first_version)), &body)
            .ok(201);
    }

    fn read_owner(&self, room: u32) -> Value {
        let unit = find_unit(&self.chair, &self.community, room);
        self.chair.post(&format!("{unit}/look"), &json!({ "purpose": "call" })).ok(200)["owners"][0]
            .clone()
    }

    /// The action, flat and details of each entry about phones in the audit log.
    fn list_logged(&self) -> Vec<Value> {
        let log = self.chair.get(&self.path("audit?limit=200"));
        assert!(!log.text.contains("1390431"), "a phone number in the log: {}", log.text);
        let entries = log.ok(200)["items"].as_array().unwrap().clone();
        let about_phones =
            entries.iter().filter(|entry| entry["action"].as_str().unwrap().contains(".phone"));
        about_phones
            .map(|entry| json!([entry["action"], entry["room"], entry["details"]]))
            .collect()
    }

    fn count_notices(&self) -> usize {
        let mut count = 0;
        let mut query = "messages?limit=200".to_owned();
        loop {
            let page = self.chair.get(&self.path(&query)).ok(200);
            count += page["items"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|message| message["template"] == "phone_changed")
                .count();
            let Some(next) = page["next"].as_str() else { return count };
            query = format!("messages?limit=200&cursor={next}");
        }
    }
}

fn every_kind_of_phone_change_is_logged_and_revokes_the_owner_token(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll(phone_of));
    let passes = ROOMS.map(|room| fixture.pass(room, &phone_of(room)));
    let list_revoked = || {
        ROOMS
            .into_iter()
            .zip(&passes)
            .filter(|(_, pass)| fixture.read_own_response(pass).status == 401)
            .map(|(room, _)| room)
    };
    let [notified, not_notified] = [1, 0].map(|told| json!({ "owners": 1, "told": told }));

    // Reimporting the file, re-entering the number or correcting an ID number with the same
    // phone is not a phone change.
    fixture.chair.import_roll(&fixture.community, roll(phone_of).as_bytes());
    fixture.correct(106, &json!({ "phone": phone_of(106) }));
    fixture.correct(105, &json!({ "id_number": id_number(905), "phone": phone_of(105) }));
    assert_eq!(
        (
            fixture.read_owner(105)["phones"].clone(),
            fixture.read_owner(105).get("phone_changed_at")
        ),
        (json!([phone_of(105)]), None)
    );
    fixture.restore_first_version();
    assert_eq!((fixture.list_logged().len(), list_revoked().count()), (0, 0));

    fixture.chair.import_roll(
        &fixture.community,
        roll(|room| if room == 101 { MEMBERS_PHONE.into() } else { phone_of(room) }).as_bytes(),
    );
    // Changing the number back does not make the token valid again.
    fixture.correct(102, &json!({ "phone": MEMBERS_PHONE }));
    fixture.correct(102, &json!({ "phone": phone_of(102) }));

    submit(server, &fixture.community, &of("3-1-103", &name_of(103), MEMBERS_PHONE));
    let claim = fixture.chair.get(&fixture.path("claims")).ok(200)["items"][0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    let body =
        json!({ "base": fixture.newest_version(), "becomes": "contact", "answer": "已登记" });
    fixture
        .chair
        .request("POST", &fixture.path(&format!("claims/{claim}/confirm")))
        .header("If-Match", "\"1\"")
        .json(&body)
        .send()
        .ok(200);

    fixture.correct(104, &json!({ "id_number": id_number(904), "phone": MEMBERS_PHONE }));
    let members_pass = fixture.pass(104, MEMBERS_PHONE);
    fixture.read_own_response(&members_pass).ok(200);
    fixture.restore_first_version();
    fixture.read_own_response(&members_pass).problem(401, "owner_pass_ended");

    assert_eq!(list_revoked().collect::<Vec<_>>(), [101, 102, 103, 104]);
    assert_eq!(
        fixture.list_logged(),
        [
            json!(["roll.phones_changed", null, notified]),
            json!(["roll_unit.phone_changed", "3-1-102", notified]),
            json!(["roll_unit.phone_changed", "3-1-102", notified]),
            json!(["claim.phone_changed", "3-1-103", notified]),
            json!(["roll_unit.phone_changed", "3-1-104", notified]),
            json!(["roll.phones_changed", null, not_notified]),
        ]
    );
    assert_eq!(
        ROOMS.map(|room| fixture.read_owner(room)["phone_changed_at"].is_string()),
        [true, true, true, true, false, false]
    );
    fixture.read_own_response(&fixture.pass(102, &phone_of(102))).ok(200);
}

fn a_code_is_valid_only_while_its_phone_number_is_on_the_roll(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll(phone_of));
    fixture.correct(101, &json!({ "phone": MEMBERS_PHONE }));
    let proof = fixture.prove(101, MEMBERS_PHONE);
    fixture.correct(101, &json!({ "phone": phone_of(101) }));
    server.post(&fixture.public("owner/pass"), &proof).problem(422, "code_wrong");
}

fn removing_a_flat_or_changing_an_id_number_does_not_hide_a_phone_change(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll(phone_of));
    let leave_out = |room| {
        let body = json!({ "reason": "重复登记", "leave_out": true });
        fixture
            .chair
            .post(
                &format!("{}/correct", find_unit(&fixture.chair, &fixture.community, room)),
                &body,
            )
            .ok(200);
    };

    leave_out(102);
    fixture.restore_first_version();
    assert_eq!(fixture.list_logged().len(), 0, "the flat came back as it was");

    // Prepare a version to restore later, in which flat 101 has a fake owner with the member's
    // phone number.
    fixture.correct(101, &json!({ "id_number": id_number(901), "phone": MEMBERS_PHONE }));
    let with_fake_owner = fixture.newest_version();
    fixture.restore_first_version();
    let pass = fixture.pass(101, &phone_of(101));
    let before = fixture.list_logged().len();

    leave_out(101);
    let body = json!({ "base": fixture.newest_version(), "reason": "改错了" });
    fixture
        .chair
        .post(
            &fixture.path(&format!("roll/versions/{}/restore", with_fake_owner.as_str().unwrap())),
            &body,
        )
        .ok(201);
    assert_eq!(fixture.list_logged().len(), before + 1);
    fixture.read_own_response(&pass).problem(401, "owner_pass_ended");

    let changed_at = fixture.read_owner(101)["phone_changed_at"].clone();
    fixture.correct(101, &json!({ "id_number": id_number(801), "phone": MEMBERS_PHONE }));
    assert!(changed_at.is_string() && fixture.read_owner(101)["phone_changed_at"] == changed_at);
}

fn a_roll_change_preview_counts_invalidated_responses_and_changed_phones(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll(phone_of));
    for room in [101, 106] {
        let request =
            server.request("POST", &fixture.public(&format!("lists/{}/own", fixture.list)));
        let line = json!({ "id": format!("{room:032x}"), "answers": [0] });
        request
            .header("Yepiao-Secret", &fixture.pass(room, &phone_of(room)))
            .json(&line)
            .send()
            .ok(200);
    }

    let effects =
        |lines: u32, phones: u32| json!({ "lapsing_lines": lines, "changed_phones": phones });
    let unit = find_unit(&fixture.chair, &fixture.community, 101);
    let preview = |change: Value| {
        fixture
            .chair
            .post(&format!("{unit}/preview"), &merge(change, &json!({ "reason": "房产证" })))
    };

    assert_eq!(
        preview(json!({ "owners": [{ "name": name_of(101) }, { "name": "司马青" }] })).ok(200),
        effects(0, 0)
    );
    assert_eq!(
        preview(json!({ "owners": [{ "name": "司马青", "phone": MEMBERS_PHONE }] })).ok(200),
        merge(effects(1, 1), &json!({ "removed_owners": [0] }))
    );
    assert_eq!(preview(json!({ "leave_out": true })).ok(200), effects(1, 0));
    preview(json!({ "owners": [{ "name": "司马青", "phone": "12" }] }))
        .problem(422, "field_invalid");

    let file = roll(|room| if room == 102 { MEMBERS_PHONE.into() } else { phone_of(room) });
    let without_106: String =
        file.split_inclusive('\n').filter(|row| !row.starts_with("3,1,106")).collect();
    let changes = fixture
        .chair
        .get(&format!(
            "{}/changes",
            fixture.chair.upload_roll(&fixture.community, without_106.as_bytes())
        ))
        .ok(200);
    assert_eq!(
        (&changes["effects"], &changes["effects_keeping_others"]),
        (&effects(1, 1), &effects(0, 1))
    );
    assert_eq!(
        (fixture.newest_version(), fixture.list_logged().len()),
        (json!(fixture.first_version), 0),
        "nothing was changed"
    );

    fixture.correct(103, &json!({ "id_number": id_number(903), "phone": MEMBERS_PHONE }));
    let path = fixture.path(&format!("roll/versions/{}/preview", fixture.first_version));
    let restore = fixture.chair.get(&path).ok(200);
    assert_eq!([&restore["lapsing_lines"], &restore["changed_phones"]], [0, 1]);
}

fn a_former_owner_can_get_a_token_but_cannot_respond(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll(phone_of));
    fixture.correct(101, &json!({ "name": "司马青", "phone": MEMBERS_PHONE }));
    let body = json!({ "reason": "重复登记", "leave_out": true });
    fixture
        .chair
        .post(&format!("{}/correct", find_unit(&fixture.chair, &fixture.community, 102)), &body)
        .ok(200);

    for room in [101, 102] {
        let pass = fixture.pass(room, &phone_of(room));
        fixture.read_own_response(&pass).ok(200);
        let request = server
            .request("POST", &fixture.public(&format!("lists/{}/own", fixture.list)))
            .header("Yepiao-Secret", &pass);
        let answer = request.json(&json!({ "id": format!("{room:032x}"), "answers": [0] })).send();
        assert!(answer.text.contains("not_on_list"), "{}", answer.text);
    }
}

fn staff_cannot_infer_a_petition_code_from_the_times_of_other_codes(server: &Server) {
    let fixture = OpenSurvey::new(server, &roll(phone_of));
    with_code(server, &fixture.public("petition-code"), &owner(101), &phone_of(101), json!({}));
    for room in [101, 102] {
        server.post(&fixture.public("owner/code"), &owner(room)).ok(202);
    }

    let listed = fixture.chair.get(&fixture.path("messages")).ok(200);
    assert_eq!(listed["items"], json!([]));
}

fn reviewers_see_when_a_nominee_was_verified_with_a_changed_phone_number(server: &Server) {
    let election = Election::nominating(server);
    let change = |phone: &str| {
        correct(
            &election.chair,
            &election.community,
            102,
            &json!({ "name": "李四", "phone": phone }),
        );
    };

    let identity = json!({ "unit": nominations::unit("102"), "name": "李四" });
    change(MEMBERS_PHONE);
    let body = merge(identity.clone(), &json!({ "form": form() }));
    let proof =
        with_code(server, &election.public("nominations/code"), &identity, MEMBERS_PHONE, body);
    change("13900000002");
    server.post(&election.public("nominations"), &proof).problem(422, "code_wrong");

    change(MEMBERS_PHONE);
    let forged = server.post(&election.public("nominations"), &proof).created();

    let is_marked = |id: &str| {
        let looked = election
            .chair
            .request("POST", &format!("{}/nominations/{id}/look", election.path()))
            .send()
            .ok(200);
        looked["nominee"]["phone_changed_at"].is_string()
    };
    assert_eq!(
        [is_marked(&forged), is_marked(&election.nominate("101", &form()).id)],
        [true, false]
    );
}

/// Has the owner of flat 102 register a phone number, which the chair approves.
fn register_phone(server: &Server, election: &Election<'_>, phone: &str) {
    register(server, election, "李四", phone, "contact");
}

/// Submits a registration for flat 102, which the chair approves with the change `becomes`.
fn register(server: &Server, election: &Election<'_>, name: &str, phone: &str, becomes: &str) {
    let claim = merge(of("102", name, phone), &json!({ "unit": nominations::unit("102") }));
    submit(server, &election.community, &claim);

    let community = format!("/api/v1/communities/{}", election.community);
    let list = |rest| election.chair.get(&format!("{community}/{rest}")).ok(200)["items"].take();
    let claims = list("claims");
    let claim = claims.as_array().unwrap().iter().find(|claim| claim["state"] == "open").unwrap();

    let path = format!("{community}/claims/{}/confirm", claim["id"].as_str().unwrap());
    let base = list("roll/versions")[0]["id"].take();
    let body = json!({ "base": base, "becomes": becomes, "answer": "已登记" });
    election.chair.request("POST", &path).header("If-Match", "\"1\"").json(&body).send().ok(200);
}

/// Nominates an owner of flat 102 with a code.
fn nominate(server: &Server, election: &Election<'_>, name: &str, phone: &str) -> Nominee {
    let identity = json!({ "unit": nominations::unit("102"), "name": name });
    let body = merge(identity.clone(), &json!({ "form": form() }));
    let proof = with_code(server, &election.public("nominations/code"), &identity, phone, body);

    Nominee::of(&server.post(&election.public("nominations"), &proof).ok(201))
}

fn read_nomination(election: &Election<'_>, nominee: &Nominee) -> Value {
    let path = format!("{}/nominations/{}/look", election.path(), nominee.id);
    election.chair.request("POST", &path).send().ok(200)
}

fn reviewers_see_who_approved_a_nominees_registration_instead_of_a_warning(server: &Server) {
    let election = Election::nominating(server);
    register_phone(server, &election, "13904318888");

    let nomination = nominate(server, &election, "李四", "13904318888");
    let nominee = read_nomination(&election, &nomination)["nominee"].take();

    let chair = election.chair.get("/api/v1/me").ok(200);
    assert_eq!(nominee.get("phone_changed_at"), None);
    assert_eq!(nominee["registration"]["approved_by"], chair["name"].as_str().unwrap());
    assert!(nominee["registration"]["approved_at"].is_string());
}

fn a_registration_does_not_vouch_for_a_number_that_staff_entered(server: &Server) {
    let election = Election::nominating(server);
    register_phone(server, &election, "13904318888");
    server.wait(1);
    let owner = json!({ "name": "李四", "phone": MEMBERS_PHONE });
    correct(&election.chair, &election.community, 102, &owner);

    let nomination = nominate(server, &election, "李四", MEMBERS_PHONE);
    let assert_warned = || {
        let nominee = read_nomination(&election, &nomination)["nominee"].take();
        assert!(nominee["phone_changed_at"].is_string(), "{nominee}");
        assert_eq!(nominee.get("registration"), None);
    };
    assert_warned();

    // The owner notices, and registers the right number again.
    server.wait(1);
    register_phone(server, &election, "13904318888");
    assert_warned();
}

fn a_new_owners_registration_adds_no_warning_at_publication(server: &Server) {
    let election = Election::nominating(server);
    let read = |rest: &str| election.chair.get(&format!("{}/{rest}", election.path())).ok(200);
    let earlier_warnings = read("road")["warnings"].take();

    register(server, &election, "吴新来", "13904318888", "joins");
    let nomination = nominate(server, &election, "吴新来", "13904318888");
    let nominee = read_nomination(&election, &nomination)["nominee"].take();
    assert!(nominee["registration"].is_object(), "{nominee}");
    assert_eq!(nominee.get("phone_changed_at"), None);
    election.accept(&nomination);

    assert_eq!(read("road")["warnings"], earlier_warnings);
    assert_eq!(read("candidates")["doubts"], json!([]));
    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);
}

fn a_registration_forged_by_staff_does_not_displace_the_real_owner(server: &Server) {
    let election = Election::nominating(server);
    let body = json!({ "unit": nominations::unit("102"), "name": "李四", "form": form() });
    let real = Nominee::of(&server.post(&election.public("nominations/forms"), &body).ok(201));
    let review = json!({ "verdict": "accept", "saw_document": true });
    election.does(&election.members[0], &real, "reviews", &review).ok(200);

    register_phone(server, &election, MEMBERS_PHONE);
    let forged = nominate(server, &election, "李四", MEMBERS_PHONE);
    assert_eq!(read_nomination(&election, &forged)["has_other_submission"], true);

    let accepted = election.does(&election.members[1], &real, "reviews", &review).ok(200);
    assert_eq!(accepted["standing"], "accepted");
    assert_eq!(read_nomination(&election, &forged)["nomination"]["standing"], "withdrawn");
}

fn a_poll_publishes_how_many_eligible_voters_have_a_changed_phone_number(server: &Server) {
    let items = agenda();
    let poll = Announced::asking(server, &roll(phone_of), &items);
    let change = |room, phone: &str| {
        correct(
            &poll.chair,
            &poll.community,
            room,
            &json!({ "name": name_of(room), "phone": phone }),
        );
    };

    change(101, MEMBERS_PHONE);
    let frozen = poll.create_voters("业主同意");

    // Later changes affect neither the frozen list nor its count of changed numbers.
    change(101, &phone_of(101));
    change(102, MEMBERS_PHONE);
    let public = server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200);
    assert_eq!((&frozen["changed_phones"], &public["changed_phones"]), (&json!(1), &json!(1)));
}

stories!(
    every_kind_of_phone_change_is_logged_and_revokes_the_owner_token,
    a_code_is_valid_only_while_its_phone_number_is_on_the_roll,
    removing_a_flat_or_changing_an_id_number_does_not_hide_a_phone_change,
    a_roll_change_preview_counts_invalidated_responses_and_changed_phones,
    a_former_owner_can_get_a_token_but_cannot_respond,
    staff_cannot_infer_a_petition_code_from_the_times_of_other_codes,
    reviewers_see_when_a_nominee_was_verified_with_a_changed_phone_number,
    reviewers_see_who_approved_a_nominees_registration_instead_of_a_warning,
    a_registration_does_not_vouch_for_a_number_that_staff_entered,
    a_new_owners_registration_adds_no_warning_at_publication,
    a_registration_forged_by_staff_does_not_displace_the_real_owner,
    a_poll_publishes_how_many_eligible_voters_have_a_changed_phone_number
);

/// Like [`id_number`], for more than a thousand people.
fn large_roll_id_number(serial: u32) -> String {
    let digits = format!("990104{}0218{:03}", 1960 + serial / 900, 100 + serial % 900);
    with_check_digit(&digits)
}

#[test]
fn the_old_phone_number_is_notified_once_a_day() {
    let server = Server::spawn(None);
    let fixture = OpenSurvey::new(&server, &roll(phone_of));
    assert_eq!(server.get("/api/v1/public/service").ok(200)["sms"]["phone_change_notices"], 200);
    for _ in 0..3 {
        fixture.correct(101, &json!({ "phone": MEMBERS_PHONE }));
        fixture.correct(101, &json!({ "phone": phone_of(101) }));
    }
    fixture.correct(
        102,
        &json!({ "name": "上官一", "id_number": id_number(902), "phone": MEMBERS_PHONE }),
    );
    assert_eq!((fixture.list_logged().len(), fixture.count_notices()), (7, 3));

    wait_for("the notice", || {
        received_messages(&server, &phone_of(101), "phone_changed").len() == 1
    });
    assert!(
        received_messages(&server, &phone_of(101), "phone_changed")[0]
            .contains("手机号已被工作人员更改或删除")
    );
    is_told_of(&server, &phone_of(102), "phone_changed");
}

#[test]
#[ignore = "tests scale"]
fn bulk_phone_change_notifications_are_capped_without_blocking_individual_ones() {
    let server = Server::spawn(None);
    let fixture = OpenSurvey::new(&server, &roll(phone_of));
    let take = |prefix: &str| {
        let row = |serial: u32| {
            format!(
                "{},1,{},80,司马青,{},{prefix}{serial:08}\n",
                10 + serial / 50,
                101 + serial % 50,
                large_roll_id_number(serial)
            )
        };
        fixture.chair.import_roll(
            &fixture.community,
            format!("{}{}", roll(phone_of), (0..2100).map(row).collect::<String>()).as_bytes(),
        );
    };

    take("137");
    take("138");
    let sum = |field: &str| {
        fixture.list_logged().iter().map(|entry| entry[2][field].as_u64().unwrap()).sum::<u64>()
    };
    assert_eq!((sum("owners"), sum("told"), fixture.count_notices()), (4200, 200, 200));

    fixture.correct(101, &json!({ "phone": MEMBERS_PHONE }));
    assert_eq!(fixture.count_notices(), 201);
}

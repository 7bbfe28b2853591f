//! Tests of petitions, covering a recall that the chair can neither read nor stop, and a request
//! for a first assembly before a roll exists.

use yepiao::crypto::hash::Digest;

use crate::builders::consultations::counted;
use crate::builders::petitions::{CHAIRS_PHONE, name_of, owner, phone_of, roll, secret};
use crate::builders::sms::list_sms_messages;
use crate::builders::{PetitionCommunity, is_told_of, wait_days, with_code};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::database::{alter, tables};
use crate::support::values::merge;

const DEMAND: &str = "主任两年没有公布公共收益";
const SIGNATURE: &str = "M20 150L580 160";

fn the_chair_can_neither_read_nor_stop_a_petition_against_the_committee(server: &Server) {
    let mut community = PetitionCommunity::new(server);
    community.chair.import_roll(&community.id, roll("3", phone_of).as_bytes());
    let chair = &community.chair;
    let before = community.list_chairs_views();

    // Opening, signing, withdrawing, entering and the supervisor's reading leave no trace.
    let recall = json!({ "kind": "recall", "text": DEMAND });
    let petition = community.open(&owner(101), &phone_of(101), &recall);
    let id = &petition.id;
    let signers = [102, 103].map(|room| community.pass(&petition, &owner(room), &phone_of(room)));
    for pass in [&signers[0], &signers[0], &signers[1]] {
        assert_eq!(community.signature("PUT", &petition, pass).ok(200)["signed"], true);
    }
    assert_eq!(community.signature("DELETE", &petition, &signers[1]).ok(200)["signed"], false);
    community.enter(&petition, &owner(103)).problem(409, "signer_withdrew");
    community
        .enter(&petition, &merge(owner(104), &json!({ "name": "别人" })))
        .problem(422, "petitioner_unknown");
    for is_new in [true, false] {
        assert_eq!(
            community
                .enter(&petition, &merge(owner(104), &json!({ "signature": SIGNATURE })))
                .ok(200)["is_new"],
            is_new
        );
    }

    let read = community.supervisor.get(&community.path(&format!("petitions/{id}"))).ok(200);
    let names: Vec<&Value> =
        read["signatures"].as_array().unwrap().iter().map(|signature| &signature["name"]).collect();
    assert_eq!(json!(names), json!([101, 102, 104].map(name_of)));
    alter(
        server,
        "UPDATE messages SET state = 'failed', because = 'undeliverable' WHERE state = 'accepted'",
    );
    assert_eq!(community.list_chairs_views(), before);

    let own = community.as_initiator("GET", &petition, "").ok(200);
    assert_eq!(
        (&own["petition"]["signed"], &own["petition"]["reached"]),
        (&counted(3, 25_000), &json!(false))
    );
    assert_eq!(own["readers"].as_array().unwrap().len(), 1);
    community.as_initiator("POST", &petition, "/hand-in").problem(409, "petition_short");
    let by_phone = format!("/signatures/{}", own["signatures"][1]["id"].as_str().unwrap());
    community.as_initiator("DELETE", &petition, &by_phone).problem(403, "forbidden");

    // A neighbour passes the link on. It shows how many signed, but not their area.
    let linked = chair.get(&community.public(&format!("petitions/{id}"))).ok(200);
    assert_eq!(
        (&linked["signers"], &linked["signed"], &linked["reached"]),
        (&json!(3), &Value::Null, &Value::Null)
    );
    let sheet = chair.get(&community.public(&format!("petitions/{id}/sheet"))).text;
    assert!(
        sheet.contains(DEMAND)
            && sheet.contains("4 人，并且面积达到 240.00 ㎡")
            && !sheet.contains("慕容"),
        "{sheet}"
    );

    for rest in
        ["", "/lines", "/households", "/progress", "/table", "/table.csv", "/scans", "/comments"]
    {
        chair.get(&community.path(&format!("lists/{id}{rest}"))).problem(404, "not_found");
    }
    chair
        .request("POST", &community.path(&format!("lists/{id}/close")))
        .send()
        .problem(404, "not_found");
    chair
        .post(&community.path(&format!("lists/{id}/cancel")), &json!({ "reason": "不许" }))
        .problem(404, "not_found");
    chair.get(&community.public(&format!("lists/{id}"))).problem(404, "not_found");

    // No role that the chair can grant himself reveals names. Even if the operator makes him a
    // supervisor, he is still treated as the chair.
    chair
        .post(&community.path("invitations"), &json!({ "role": "supervisor" }))
        .problem(403, "not_superior");
    chair
        .request("POST", &community.path(&format!("staff/{}/reset", community.supervisor.id)))
        .send()
        .problem(403, "not_superior");

    for (inviter, role) in
        [(chair, "auditor"), (chair, "canvasser"), (&community.operator, "supervisor")]
    {
        chair
            .post(
                "/api/v1/invitations/join",
                &json!({ "secret": inviter.invite(&community.id, role) }),
            )
            .ok(204);
        for rest in ["", "/table"] {
            chair.get(&community.path(&format!("petitions/{id}{rest}"))).problem(403, "forbidden");
        }
        assert_eq!(
            chair.get(&community.path("petitions")).ok(200),
            json!({ "items": [], "may_read_names": false })
        );
    }

    // The chair replaces the initiator's and a signer's phone numbers with his own. The resulting
    // tokens give no access to the petition.
    let forged = roll("3", |room| if room <= 102 { CHAIRS_PHONE.into() } else { phone_of(room) });
    chair.import_roll(&community.id, forged.as_bytes());
    let proof =
        with_code(server, &community.public("owner/code"), &owner(102), CHAIRS_PHONE, owner(102));
    let community_pass = secret(&server.post(&community.public("owner/pass"), &proof).ok(201));
    let decoy =
        community.open(&owner(101), CHAIRS_PHONE, &json!({ "kind": "meeting", "text": "幌子" }));
    let decoy_pass = community.pass(&decoy, &owner(102), CHAIRS_PHONE);

    for pass in [&community_pass, &decoy.pass, &decoy_pass] {
        community.signature("DELETE", &petition, pass).problem(401, "owner_pass_ended");
    }
    community.call("GET", &format!("lists/{id}/own"), &community_pass).problem(404, "not_found");
    community
        .call("GET", &format!("initiator/petitions/{id}"), &signers[0])
        .problem(401, "owner_pass_ended");
    for (method, rest) in [("GET", ""), ("GET", "/table"), ("POST", "/abandon")] {
        community
            .call(method, &format!("initiator/petitions/{id}{rest}"), &decoy.pass)
            .problem(404, "not_found");
    }
    community.as_initiator("POST", &decoy, "/abandon").ok(204);

    // Codes for this petition still go to the real owner. A request made just after the owner's
    // gets the same response as one for anyone else.
    assert_eq!(
        community
            .signature("GET", &petition, &community.pass(&petition, &owner(102), &phone_of(102)))
            .ok(200)["signed"],
        true
    );

    for room in [102, 119] {
        let challenge = server
            .post(&community.public(&format!("petitions/{id}/code")), &owner(room))
            .ok(202)["challenge"]
            .clone();
        let guess = json!({ "owner": owner(room), "challenge": challenge, "code": "abcdef" });
        server
            .post(&community.public(&format!("petitions/{id}/pass")), &guess)
            .problem(422, "code_wrong_or_old");
    }

    // The chair replaces every flat on the roll, changes the jurisdiction and lets erasure run.
    let import =
        chair.upload_roll(&community.id, roll("东区9", |_| CHAIRS_PHONE.into()).as_bytes());
    chair
        .request("POST", &format!("{import}/take"))
        .header("If-Match", "\"1\"")
        .json(&json!({ "most_removed": 20 }))
        .send()
        .ok(201);

    let community_path = format!("/api/v1/communities/{}", community.id);
    let moved = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": "national" });
    chair.put(&community_path, &chair.get(&community_path).etag(), &moved).ok(200);
    wait_days(server, &mut community.chair, 100);
    community.announce_erasures();
    wait_for("the decoy is erased", || {
        server.get(&community.public(&format!("petitions/{}", decoy.id))).status == 404
    });

    // The initiator signs in by SMS on another device and gets a token that lasts half a day.
    let phone = json!({ "phone": phone_of(101) });
    let proof = with_code(
        server,
        &community.public("initiator/code"),
        &phone,
        &phone_of(101),
        phone.clone(),
    );
    let borrowed = secret(&server.post(&community.public("initiator/pass"), &proof).ok(201));
    assert_eq!(
        &community.call("GET", "initiator/petitions", &borrowed).ok(200)["items"][0]["id"],
        id
    );
    wait_days(server, &mut community.chair, 1);
    community.call("GET", "initiator/petitions", &borrowed).problem(401, "owner_pass_ended");

    // The chair could exhaust those codes, so the initiator's original token can still submit the
    // petition.
    let last = community.pass(&petition, &owner(105), &phone_of(105));
    community.signature("PUT", &petition, &last).ok(200);
    community.as_initiator("POST", &petition, "/hand-in").ok(204);
    community.signature("DELETE", &petition, &last).problem(409, "petition_ended");
    community.enter(&petition, &owner(106)).problem(409, "petition_ended");

    // The committee and the public can now see the totals and the due date, but no names.
    let submitted = community.chair.get(&community.path("petitions")).ok(200)["items"][0].clone();
    assert_eq!(submitted, server.get(&community.public("petitions")).ok(200)["items"][0]);
    assert_eq!(
        (&submitted["signed"], &submitted["entitled"]),
        (&counted(4, 39_600), &counted(20, 120_000))
    );
    let own = community.as_initiator("GET", &petition, "").ok(200);
    assert_eq!(
        (&own["petition"]["signed"], &own["has_supervisor"]),
        (&counted(4, 40_000), &json!(true))
    );
    assert_eq!(
        (&submitted["threshold"]["of"], &submitted["state"]),
        (&json!("both"), &json!("handed_in"))
    );

    let today =
        server.now().to_zoned_datetime(jiff::tz::TimeZone::fixed(jiff::tz::offset(8))).date();
    assert_eq!(
        submitted["due"]["day"],
        today.checked_add(jiff::Span::new().days(30)).unwrap().to_string()
    );
    community.chair.get(&community.path(&format!("petitions/{id}"))).problem(403, "forbidden");
    let work = community.chair.get("/api/v1/work").text;
    assert!(
        work.contains("answer_petition")
            && work.contains(submitted["due"]["day"].as_str().unwrap()),
        "{work}"
    );

    let private = [("name", "慕容"), ("phone", "139043101")];
    assert_not_leaked(
        "the chair's views",
        &json!(community.list_chairs_views()).to_string(),
        &private,
    );
    assert_not_leaked("the database", &server.raw_database().unwrap_or_default(), &private);

    let csv =
        community.as_initiator("GET", &petition, "").ok(200)["csv"].as_str().unwrap().to_owned();
    assert_eq!(submitted["digest"], Digest::of(csv.as_bytes()).to_string());
    let table = community.as_initiator("GET", &petition, "/table").text;
    assert!(
        table.contains(&name_of(105))
            && table.contains(SIGNATURE)
            && !table.contains(&name_of(103)),
        "{table}"
    );

    // After three years the names are erased without notifying the chair. The totals remain.
    wait_days(server, &mut community.chair, 3 * 366);
    community.call("GET", "initiator/petitions", &petition.pass).problem(401, "owner_pass_ended");
    community.announce_erasures();
    let supervisor = &community.supervisor;
    wait_for("the names are erased", || {
        supervisor.get(&community.path(&format!("petitions/{id}"))).status != 200
    });
    supervisor.get(&community.path(&format!("petitions/{id}"))).problem(410, "erased");

    // The petition is shown as overdue until a supervisor marks it as answered. The committee
    // cannot do so itself.
    let tick = community.path(&format!("duties/answer_petition/{id}/tick"));
    community.chair.request("PUT", &tick).send().ok(204);
    assert_eq!(supervisor.get(&community.path("petitions")).ok(200)["items"][0]["days_late"], 1098);
    supervisor.request("PUT", &tick).send().ok(204);
    assert_eq!(
        supervisor.get(&community.path("petitions")).ok(200)["items"],
        json!([own["petition"]])
    );

    let rows = tables(server.database(), "SELECT 1");
    assert_eq!(["list_lines", "list_tables", "petition_readings"].map(|table| rows[table]), [0; 3]);
    assert!(!community.chair.get(&community.path("audit?limit=200")).text.contains(id.as_str()));
}

fn owners_can_petition_for_a_first_assembly_before_a_roll_exists(server: &Server) {
    let community = PetitionCommunity::new(server);
    let stated = |room, phone: &str| merge(owner(room), &json!({ "phone": phone, "area": 6_000 }));
    let initiator = stated(102, &phone_of(102));
    let first = json!({ "kind": "first_meeting", "entitled": counted(60, 600_000) });

    assert_eq!(server.get(&community.public("petitions")).ok(200)["has_roll"], false);
    server
        .post(&community.public("petition-code"), &merge(owner(102), &json!({ "area": 6_000 })))
        .problem(422, "field_invalid");
    let refused = community.try_open(
        &initiator,
        &phone_of(102),
        &merge(first.clone(), &json!({ "entitled": counted(60, 6_000) })),
    );
    assert_eq!(refused.ok(422)["errors"][0]["pointer"], "/entitled/area");

    let petition = community.open(&initiator, &phone_of(102), &first);
    let id = &petition.id;

    // A stranger who claims a flat that has already signed can neither duplicate nor withdraw its
    // signature.
    community
        .signature(
            "PUT",
            &petition,
            &community.pass(&petition, &stated(103, &phone_of(103)), &phone_of(103)),
        )
        .ok(200);
    let stranger = community.pass(&petition, &stated(103, CHAIRS_PHONE), CHAIRS_PHONE);
    assert_eq!(
        community.signature("GET", &petition, &stranger).ok(200),
        json!({ "signed": false })
    );
    for method in ["PUT", "DELETE"] {
        community.signature(method, &petition, &stranger).ok(200);
        assert_eq!(
            community.as_initiator("GET", &petition, "").ok(200)["petition"]["signed"],
            counted(2, 12_000)
        );
    }

    // The same holds at submission, when the stranger's latest signature claims another flat that
    // has signed.
    community
        .signature(
            "PUT",
            &petition,
            &community.pass(&petition, &stated(102, CHAIRS_PHONE), CHAIRS_PHONE),
        )
        .ok(200);
    assert_eq!(
        server.get(&community.public(&format!("petitions/{id}"))).ok(200)["signers"],
        Value::Null
    );

    for (room, name) in [(104, "外人"), (105, "写错了")] {
        community
            .enter(&petition, &merge(owner(room), &json!({ "name": name, "area": 6_000 })))
            .ok(200);
    }
    let mistake =
        community.as_initiator("GET", &petition, "").ok(200)["signatures"][3]["id"].clone();
    community
        .as_initiator("DELETE", &petition, &format!("/signatures/{}", mistake.as_str().unwrap()))
        .ok(204);
    assert_eq!(
        community
            .supervisor
            .get(&community.path(&format!("petitions/{id}/table")))
            .text
            .matches("<td>未核对</td>")
            .count(),
        3
    );

    // Signatures are compared with a roll imported later, but none is removed.
    community.chair.import_roll(&community.id, roll("3", phone_of).as_bytes());
    assert_eq!(community.as_initiator("GET", &petition, "").ok(200)["check"], Value::Null);
    community.as_initiator("POST", &petition, "/hand-in").ok(204);
    let read = community.supervisor.get(&community.path(&format!("petitions/{id}"))).ok(200);
    assert_eq!(
        (&read["petition"]["signed"], &read["petition"]["entitled"]),
        (&counted(3, 18_000), &counted(60, 600_000))
    );

    let marks: Vec<&Value> = read["signatures"]
        .as_array()
        .unwrap()
        .iter()
        .map(|signature| &signature["on_roll"])
        .collect();
    assert_eq!(json!(marks), json!([true, true, false]));
    assert_eq!(
        read["check"],
        json!({ "signed": counted(2, 10_000), "entitled": counted(20, 120_000), "reached": true })
    );
    assert_eq!(community.as_initiator("GET", &petition, "").ok(200)["check"], read["check"]);
    assert_eq!(server.get(&community.public("petitions")).ok(200)["items"], json!([]));

    // A phone number is limited to five petitions, and an unsubmitted petition lapses.
    let meeting = json!({ "kind": "meeting", "text": "换物业" });
    let open_another = || {
        server.wait(3600);
        community.try_open(&owner(102), &phone_of(102), &meeting)
    };
    let others: Vec<Value> = (0..4).map(|_| open_another().ok(201)).collect();
    open_another().problem(409, "too_many_petitions");

    let mut chair = server.sign_in(&community.chair.login, PASSWORD);
    wait_days(server, &mut chair, 180);
    let lapsed = community.public(&format!("petitions/{}", others[0]["id"].as_str().unwrap()));
    assert_eq!(chair.get(&lapsed).ok(200)["state"], "lapsed");
    community.call("GET", "initiator/petitions", &petition.pass).ok(200);
}

stories!(
    the_chair_can_neither_read_nor_stop_a_petition_against_the_committee,
    owners_can_petition_for_a_first_assembly_before_a_roll_exists
);

#[test]
fn an_owner_is_notified_of_a_paper_signature_and_can_withdraw_it() {
    let server = Server::spawn_with(None, &["--sms-signature", "湖光社区"]);
    let community = PetitionCommunity::new(&server);
    community.chair.import_roll(&community.id, roll("3", phone_of).as_bytes());
    let petition =
        community.open(&owner(101), &phone_of(101), &json!({ "kind": "recall", "text": DEMAND }));

    community.chair.import_roll(&community.id, roll("3", |_| CHAIRS_PHONE.into()).as_bytes());
    community.enter(&petition, &owner(102)).ok(200);
    is_told_of(&server, &phone_of(102), "line_entered");

    let pass = community.pass(&petition, &owner(102), &phone_of(102));
    assert_eq!(community.signature("GET", &petition, &pass).ok(200)["line"]["way"], "paper");
    assert_eq!(community.signature("DELETE", &petition, &pass).ok(200)["signed"], false);
    let listed = community.chair.get(&community.path("messages")).ok(200);
    assert!(
        listed["items"].as_array().unwrap().iter().all(|one| one["template"] == "phone_changed")
    );
    assert_eq!(list_sms_messages(&server, CHAIRS_PHONE), [""; 0]);
}

//! Tests of the receipts and signed tallies of consultations and petitions after tampering, a
//! restore, a take-down or erasure.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use yepiao::election::log::tree::leaf_hash;

use crate::builders::consultations::{counted, id_number, name_of, phone_of, publish};
use crate::builders::evidence::{download_full, download_public, to_zip, unpack, verify};
use crate::builders::{ListCommunity, PetitionCommunity, assert_evidence_passes, petitions};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::database::execute;
use crate::support::values::{merge, text};

/// Returns a receipt's outcome, followed by the response's status if the file is the full evidence.
#[track_caller]
fn check_receipt(zip: &[u8], receipt: &Value) -> String {
    let report = verify(zip, Some(receipt));
    assert!(report["fault"].is_null(), "{report}");
    let parts: Vec<&str> = ["outcome", "status"]
        .iter()
        .filter_map(|field| report["kept"][0][field].as_str())
        .collect();
    parts.join(" ")
}

fn read_hash(receipt: &Value, position: usize) -> String {
    hex::encode(STANDARD.decode(text(&receipt["note"]).lines().nth(position).unwrap()).unwrap())
}

fn fetch_receipt_status(server: &Server, community: &str, note: &str) -> Answer {
    let request =
        server.request("GET", &format!("/api/v1/public/communities/{community}/receipt-status"));
    request.header("Yepiao-Secret", &URL_SAFE_NO_PAD.encode(note)).send()
}

/// Returns whether both hashes on a receipt match the service's current data.
fn is_intact(server: &Server, community: &str, receipt: &Value) -> bool {
    let status = fetch_receipt_status(server, community, text(&receipt["note"])).ok(200);
    status["opening"] == read_hash(receipt, 2) && status["line"] == read_hash(receipt, 4)
}

fn survey() -> Value {
    json!({
        "purpose": "opinion",
        "title": "先问问大家",
        "text": "司马的方案",
        "questions": [{ "text": "先办哪件？", "options": ["电梯", "停车"] }]
    })
}

/// Enters a response collected at the door and returns its receipt.
fn enter(community: &ListCommunity<'_>, list: &str, room: u32, more: &Value) -> Value {
    community.enter(&community.chair, list, &community.line(list, "3", room, more)).ok(200)["receipt"].take()
}

fn evidence_verifies_when_a_consultation_closes_with_its_text_taken_down(server: &Server) {
    let community = ListCommunity::new(server);
    let supervisor = server.operator().add_staff(&community.id, "supervisor");
    for scope in ["text", "everything"] {
        let list = publish(&community, &survey());
        enter(&community, &list, 101, &json!({ "answers": [1] }));

        let id = list.trim_start_matches("lists/");
        let take_down =
            json!({ "subject": "list", "id": id, "scope": scope, "reason": "含个人信息" });
        supervisor.post(&community.path("take-downs"), &take_down).ok(200);
        community.step(&list, "close").ok(200);
        assert_evidence_passes(&community, &list);
    }
}

fn evidence_verifies_when_the_questions_look_like_parts_of_the_result(server: &Server) {
    let community = ListCommunity::new(server);
    let options = ["=\"甲\",\"乙\"", "” 9 人、1.00 平方米", "有 3 户是截止以后补录的。"];
    for text in ["-答复的方式：手机 5 户", "先办哪件【本文按范本起草，请修改】？"]
    {
        let questions = json!([{ "text": text, "options": options }]);
        let list = publish(&community, &merge(survey(), &json!({ "questions": questions })));
        enter(&community, &list, 101, &json!({ "answers": [0] }));

        community.step(&list, "close").ok(200);
        assert_evidence_passes(&community, &list);
    }
}

fn every_response_has_a_receipt_and_the_full_evidence_can_be_recounted(server: &Server) {
    let mut community = ListCommunity::new(server);
    let scope = json!([{ "building": "3", "stair": "1" }]);
    let list = publish(
        &community,
        &json!({
            "purpose": "signed_vote",
            "title": "加装电梯",
            "text": "见方案",
            "extent": scope,
            "days": 3
        }),
    );
    server.get(&community.public(&format!("{list}/evidence.zip"))).problem(409, "list_not_closed");
    while community.chair.get(&community.path(&list)).ok(200)["state"] != "open" {
        community.wait_days(2);
    }

    let pass = community.pass("3", 101, 101);
    let first =
        community.answer(&list, &pass, &json!({ "answers": [1] })).ok(200)["receipts"][0].take();
    assert_eq!(leaf_hash(text(&first["line"]).as_bytes()).to_string(), read_hash(&first, 4));
    assert_not_leaked(
        "a line",
        text(&first["line"]),
        &[("phone", &phone_of(101)), ("ID number", &id_number(101))],
    );

    let community_id = community.id.clone();
    let is_replaced = |receipt: &Value| {
        fetch_receipt_status(server, &community_id, text(&receipt["note"])).ok(200)["is_replaced"]
            .as_bool()
    };
    assert_eq!(is_replaced(&first), Some(false));

    let by_proxy = json!({
        "answers": [0],
        "way": "mandate",
        "scan": community.scan(&list),
        "agent": "司马代",
        "at": server.now().to_string()
    });
    let entered = enter(&community, &list, 101, &by_proxy);
    assert!(entered.get("line").is_none());
    assert_eq!([is_replaced(&first), is_replaced(&entered)], [Some(true), Some(false)]);

    // The owner can fetch both receipts again, but can read only the current response.
    let receipts = community.own(&list, &pass).ok(200)["receipts"].take();
    assert_eq!([&receipts[0]["note"], &receipts[1]["note"]], [&first["note"], &entered["note"]]);
    assert!(
        receipts[0].get("line").is_none() && text(&receipts[1]["line"]).contains("司马代"),
        "{receipts}"
    );

    for room in (2..=5).flat_map(|floor| (1..=4).map(move |door| floor * 100 + door)) {
        enter(&community, &list, room, &json!({ "answers": [0] }));
    }
    let withdrawal = enter(&community, &list, 201, &json!({ "withdraw": true }));

    community.wait_days(14);
    let public = download_public(&community, &list);
    let full = download_full(&community, &list);
    assert_eq!(
        [&first, &entered, &withdrawal].map(|receipt| check_receipt(&public, receipt)),
        ["included"; 3]
    );
    let statuses = [&first, &entered, &withdrawal].map(|receipt| check_receipt(&full, receipt));
    assert_eq!(statuses, ["included replaced", "included counts", "included withdrawal"]);

    let shown = server.get(&community.public(&list)).ok(200);
    let found = verify(&full, None)["evidence"].take();
    assert_eq!(
        json!([found["list"]["is_recounted"], found["list"]["end"]["totals"]["verdict"]]),
        json!([true, "carried"])
    );
    assert_eq!(found["list"]["end"]["totals"]["questions"], shown["totals"]["questions"]);
    assert_eq!(
        shown["signed_end"],
        json!({ "digest": found["list"]["digest"], "proved_from": shown["published_at"] })
    );
    assert_eq!(found["board"]["kind"], "decision");
    assert!(
        community.chair.get(&community.path("audit?limit=200")).text.contains("looked.list_lines")
    );

    // The hashes in the public evidence use salts that appear only in the full evidence.
    let public_text = json!(unpack(&public)).to_string();
    let lines = unpack(&full).remove("list/lines.jsonl").unwrap();
    assert_not_leaked(
        "the public form",
        &public_text,
        &[("name", &name_of(101)), ("agent", "司马代")],
    );
    let mut salts = BTreeSet::new();
    for line in lines.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()) {
        assert_not_leaked(
            "the public form",
            &public_text,
            &[("salt", text(&line["salt"])), ("key", text(&line["voter"]))],
        );
        assert!(text(&line["salt"]).len() == 32 && salts.insert(line["salt"].to_string()));
    }
    assert_eq!(salts.len(), 19);

    // Erasure deletes the responses and salts but keeps the signed tally.
    community.wait_days(3 * 365 - 10);
    let is_announced = |community: &ListCommunity<'_>| {
        community.chair.get(&community.path("retention")).text.contains("\"kind\":\"list\"")
    };
    wait_for("the announcement", || is_announced(&community));
    community.wait_days(31);
    wait_for("the erasure", || !is_announced(&community));

    community.chair.get(&community.path(&format!("{list}/evidence.zip"))).problem(410, "erased");
    let later = download_public(&community, &list);
    assert_eq!(unpack(&later)["list/end.txt"], unpack(&full)["list/end.txt"]);
    assert_eq!(check_receipt(&later, &entered), "included");
    assert!(is_intact(server, &community.id, &entered));
}

fn a_saved_receipt_reveals_a_tampered_response(server: &Server) {
    let community = ListCommunity::new(server);
    let list = publish(&community, &survey());
    let receipts = [101, 102, 103, 104, 201, 202, 203]
        .map(|room| enter(&community, &list, room, &json!({ "answers": [0] })));
    let check_all = || receipts.each_ref().map(|receipt| is_intact(server, &community.id, receipt));
    assert_eq!(check_all(), [true; 7]);
    let forged = text(&receipts[0]["note"]).replace("\n1\n", "\n2\n");
    fetch_receipt_status(server, &community.id, &forged).problem(422, "receipt_unknown");

    // Backdate one response, delete one, swap two, and delete the last so that its number is
    // reused.
    let changes = "UPDATE list_lines SET signed_at = signed_at - 1 WHERE number = 1;
        DELETE FROM list_lines WHERE number IN (2, 7);
        UPDATE list_lines SET number = 100 WHERE number = 4;
        UPDATE list_lines SET number = 4 WHERE number = 5;
        UPDATE list_lines SET number = 5 WHERE number = 100;";
    execute(server, changes);
    assert_eq!(enter(&community, &list, 204, &json!({ "answers": [1] }))["number"], 7);
    assert_eq!(check_all(), [false, false, true, false, false, true, false]);

    community.step(&list, "close").ok(200);
    let fault = verify(&download_public(&community, &list), None)["fault"].take();
    assert_eq!(json!([fault["check"], fault["number"]]), json!(["line_dropped", 2]));

    // Without a numbering gap, the file is self-consistent and only the receipt reveals the change.
    let list = publish(&community, &survey());
    let [changed, untouched] =
        [101, 102].map(|room| enter(&community, &list, room, &json!({ "answers": [0] })));
    execute(server, "UPDATE list_lines SET entered_by = NULL WHERE number = 1;");
    community.step(&list, "close").ok(200);
    let public = download_public(&community, &list);
    assert_eq!(
        [check_receipt(&public, &changed), check_receipt(&public, &untouched)],
        ["receipt_fork", "included"]
    );

    // Tampering after the list has closed is detected without a receipt.
    execute(server, "UPDATE list_lines SET signed_at = signed_at - 1 WHERE number = 2;");
    let fault = verify(&download_full(&community, &list), None)["fault"].take();
    assert_eq!(json!([fault["check"], fault["number"]]), json!(["line_changed", 2]));

    let running = publish(&community, &survey());
    let receipt = enter(&community, &running, 101, &json!({ "answers": [0] }));
    execute(server, "UPDATE named_lists SET content = replace(content, '电梯', '球场');");
    assert!(!is_intact(server, &community.id, &receipt));
    assert_eq!(verify(&download_public(&community, &list), None)["fault"]["check"], "text_changed");
}

fn a_take_down_and_a_cancellation_leave_receipts_valid(server: &Server) {
    let community = ListCommunity::new(server);
    let list = publish(
        &community,
        &json!({ "purpose": "comments", "title": "管理规约", "text": "司马的方案" }),
    );

    let pass = community.pass("3", 101, 101);
    community.answer(&list, &pass, &json!({ "comment": { "text": "太贵" } })).ok(200);
    let receipts = community
        .answer(&list, &pass, &json!({ "comment": { "text": "太慢" } }))
        .ok(200)["receipts"]
        .take();
    assert!(
        text(&receipts[0]["line"]).contains("太贵") && text(&receipts[1]["line"]).contains("太慢"),
        "{receipts}"
    );

    let take_down =
        json!({ "subject": "list", "id": list.trim_start_matches("lists/"), "scope": "text" });
    community.chair.post(&community.path("take-downs"), &take_down).ok(200);
    assert!(is_intact(server, &community.id, &receipts[0]));

    community
        .chair
        .post(&community.path(&format!("{list}/cancel")), &json!({ "reason": "重写" }))
        .ok(200);
    let public = download_public(&community, &list);
    assert_not_leaked(
        "the public form",
        &json!(unpack(&public)).to_string(),
        &[("text", "司马"), ("comment", "太贵")],
    );

    let found = verify(&public, None)["evidence"].take();
    assert_eq!(
        json!([found["list"]["end"]["state"], found["list"]["end"]["totals"], found["board"]]),
        json!(["cancelled", null, null])
    );
    assert_eq!(
        [
            check_receipt(&public, &receipts[0]),
            check_receipt(&download_full(&community, &list), &receipts[1])
        ],
        ["included"; 2]
    );
}

fn only_the_initiator_and_supervisors_can_download_petition_evidence(server: &Server) {
    let community = PetitionCommunity::new(server);
    community
        .chair
        .import_roll(&community.id, petitions::roll("3", petitions::phone_of).as_bytes());
    let read_public_views =
        || ["board", "lists"].map(|rest| server.get(&community.public(rest)).ok(200));
    let views_before = read_public_views();
    let audit_before = community.chair.get(&community.path("audit?limit=200")).text;

    let open = || {
        community.open(
            &petitions::owner(101),
            &petitions::phone_of(101),
            &json!({ "kind": "recall", "text": "罢免" }),
        )
    };
    let petition = open();
    let pass = community.pass(&petition, &petitions::owner(102), &petitions::phone_of(102));
    let receipt = community.signature("PUT", &petition, &pass).ok(200)["receipt"].take();
    assert!(is_intact(server, &community.id, &receipt));
    community
        .as_initiator("GET", &petition, "/evidence.zip")
        .problem(409, "petition_not_handed_in");

    for room in [103, 104] {
        community.enter(&petition, &petitions::owner(room)).ok(200);
    }
    community.as_initiator("POST", &petition, "/hand-in").ok(204);

    let file = to_zip(community.as_initiator("GET", &petition, "/evidence.zip"));
    assert_eq!(check_receipt(&file, &receipt), "included counts");
    assert_not_leaked(
        "the initiator's file",
        &json!(unpack(&file)).to_string(),
        &[("silent neighbour", &petitions::name_of(105))],
    );

    let found = verify(&file, None)["evidence"].take();
    let totals = &found["list"]["end"]["totals"];
    assert_eq!(
        json!([totals["answered"], totals["entitled"], found["board"]]),
        json!([counted(4, 40_000), counted(20, 120_000), null])
    );
    let table = community.as_initiator("GET", &petition, "/table").text.replace(' ', "");
    assert!(table.contains(&text(&found["list"]["digest"])[..16]), "{table}");

    let staff_path = community.path(&format!("petitions/{}/evidence.zip", petition.id));
    to_zip(community.supervisor.get(&staff_path));
    community.chair.get(&staff_path).problem(403, "forbidden");
    let as_list = format!("lists/{}/evidence.zip", petition.id);
    for path in [community.path(&as_list), community.public(&as_list)] {
        community.chair.get(&path).problem(404, "not_found");
    }
    assert_eq!(
        (read_public_views(), community.chair.get(&community.path("audit?limit=200")).text),
        (views_before, audit_before)
    );

    // An initiator cannot learn the neighbours' floor areas by entering and then removing their
    // signatures.
    let second = open();
    for room in 102..=115 {
        community.enter(&second, &petitions::owner(room)).ok(200);
    }
    for signature in community.as_initiator("GET", &second, "").ok(200)["signatures"]
        .as_array()
        .unwrap()
        .iter()
        .skip(4)
    {
        community
            .as_initiator("DELETE", &second, &format!("/signatures/{}", text(&signature["id"])))
            .ok(204);
    }

    community.as_initiator("POST", &second, "/hand-in").ok(204);
    assert_eq!(community.as_initiator("GET", &second, "").ok(200)["has_evidence"], false);
    community.as_initiator("GET", &second, "/evidence.zip").problem(409, "evidence_withheld");
    let file = to_zip(
        community.supervisor.get(&community.path(&format!("petitions/{}/evidence.zip", second.id))),
    );
    assert_eq!(verify(&file, None)["verdict"], "valid");
}

fn a_petition_without_a_roll_is_counted_against_the_declared_totals(server: &Server) {
    let community = PetitionCommunity::new(server);
    let declare = |room: u32, phone: u32| {
        merge(petitions::owner(room), &json!({ "phone": petitions::phone_of(phone), "area": 9000 }))
    };
    let request = json!({ "kind": "first_meeting", "entitled": counted(20, 200_000) });
    let petition = community.open(&declare(101, 101), &petitions::phone_of(101), &request);

    // The second signer claims the initiator's flat, and the third withdraws.
    let passes = [(101, 102), (103, 103)].map(|(room, phone)| {
        community.pass(&petition, &declare(room, phone), &petitions::phone_of(phone))
    });
    let [doubled, _] = passes
        .each_ref()
        .map(|pass| community.signature("PUT", &petition, pass).ok(200)["receipt"].take());
    community.signature("DELETE", &petition, &passes[1]).ok(200);

    community.as_initiator("POST", &petition, "/hand-in").ok(204);
    let file = to_zip(community.as_initiator("GET", &petition, "/evidence.zip"));
    assert_eq!(check_receipt(&file, &doubled), "included lapsed");
    let totals = verify(&file, None)["evidence"]["list"]["end"]["totals"].take();
    assert_eq!(
        [&totals["answered"], &totals["entitled"]],
        [&counted(1, 9000), &counted(20, 200_000)]
    );
}

#[test]
fn a_response_lost_in_a_restore_is_not_reported_as_tampering() {
    let server = Server::spawn(None);
    let answer = json!({ "answers": [0] });
    let backup = server.folder().join("backup.db");
    let (community_id, chair, [list, draft], kept, lost, next_line) = {
        let community = ListCommunity::new(&server);
        let list = publish(&community, &survey());
        let kept = [101, 102].map(|room| enter(&community, &list, room, &answer));
        let draft = community.draft(&survey());
        program(&["backup", "--database", server.database(), backup.to_str().unwrap()]).ok();
        community.step(&draft, "publish").ok(200);
        let lost = [(&list, 103), (&list, 104), (&draft, 101)]
            .map(|(list, room)| enter(&community, list, room, &answer));
        let next_line = community.line(&list, "3", 201, &answer);
        (community.id, community.chair.login, [list, draft], kept, lost, next_line)
    };

    let restored = format!("sqlite:{}", server.folder().join("restored.db").display());
    program(&["restore", "--database", &restored, backup.to_str().unwrap()]).ok();
    let server = server.restarted_on(&restored);
    server.wait(60);
    let chair = server.sign_in(&chair, PASSWORD);
    let path = format!("/api/v1/communities/{community_id}/{list}");

    let later = chair.post(&format!("{path}/lines"), &next_line).ok(200)["receipt"].take();
    assert_eq!(
        fetch_receipt_status(&server, &community_id, text(&lost[0]["note"])).ok(200)["restores"][0]
            ["kept"],
        2
    );

    // Changes to responses from before the backup or after the restore still count as tampering.
    execute(
        &server,
        "UPDATE list_lines SET signed_at = signed_at + 1, recorded_at = recorded_at + 1 WHERE number > 1;",
    );
    chair.request("POST", &format!("{path}/close")).send().ok(200);
    for path in [path.replace("/v1/", "/v1/public/"), path.clone()] {
        let file = to_zip(chair.get(&format!("{path}/evidence.zip")));
        assert!(check_receipt(&file, &kept[0]).starts_with("included"));
        let outcomes =
            [&kept[1], &lost[0], &lost[1], &later].map(|receipt| check_receipt(&file, receipt));
        assert_eq!(outcomes, ["receipt_fork", "lost", "lost", "receipt_fork"]);
    }

    // The other list was still a draft when the backup was taken.
    fetch_receipt_status(&server, &community_id, text(&lost[2]["note"])).problem(404, "not_found");
    let path = path.replace(&list, &draft);
    for step in ["publish", "close"] {
        chair.request("POST", &format!("{path}/{step}")).send().ok(200);
    }
    assert_eq!(
        check_receipt(&to_zip(chair.get(&format!("{path}/evidence.zip"))), &lost[2]),
        "lost"
    );
}

stories!(
    evidence_verifies_when_a_consultation_closes_with_its_text_taken_down,
    evidence_verifies_when_the_questions_look_like_parts_of_the_result,
    every_response_has_a_receipt_and_the_full_evidence_can_be_recounted,
    a_saved_receipt_reveals_a_tampered_response,
    a_take_down_and_a_cancellation_leave_receipts_valid,
    only_the_initiator_and_supervisors_can_download_petition_evidence,
    a_petition_without_a_roll_is_counted_against_the_declared_totals
);

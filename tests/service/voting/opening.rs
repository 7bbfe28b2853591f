//! Tests of opening an announced poll: key generation by trustees, credentials from the service or
//! an external authority, and the scheduled start.

use std::collections::BTreeSet;

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao::crypto::group::Point;
use yepiao::crypto::hash::Digest;
use yepiao::election::credential::{CredentialList, PrivateCredential};
use yepiao::election::log::opening::Opening;
use yepiao::election::parameters::Election;
use yepiao::election::participants::registrar::{PrivateList, Voters};
use yepiao::election::serial::Serial;

use crate::builders::nominations::id_number;
use crate::builders::notices::{begun, filled, request_freeze, seen};
use crate::builders::trustees::Program;
use crate::builders::{BOARDS, TRUSTEES, Voter, agenda, later, make_key, roll};
use crate::prelude::*;
use crate::support::database::read_text;
use crate::support::races::race_with_lock;
use crate::support::values::{escaped, text};
use crate::support::wait::{Job, wait_for_round, wait_for_some};

/// Asserts that the opening files match their digests, and returns the area credentials.
fn verify_opening(server: &Server, poll: &Announced<'_>, prepared: &Value) -> CredentialList {
    let opening = poll.files(server, "opening.json");
    let election = Election::parse(poll.files(server, "election.json").as_bytes()).unwrap();
    let digest = Digest::of(opening.as_bytes()).to_string();
    assert_eq!(
        (prepared["digest"].as_str(), prepared["phi"].as_str()),
        (Some(digest.as_str()), Some(election.phi()))
    );
    let named = format!("yepiao/opening/v1:{digest}");
    assert_eq!(election.parameters().credential_authority.as_ref(), Some(&named));

    let opening = Opening::parse(opening.as_bytes()).unwrap();
    assert_eq!(opening.origin, format!("vote.example.cn/{}", poll.poll));
    assert_eq!(opening.trustees, Digest::of(poll.files(server, "trustees.json").as_bytes()));
    let people = poll.files(server, "people.json");
    // No route serves this list before voting has ended.
    let area = read_text(server, "area", &format!("openings WHERE poll_id = '{}'", poll.poll));
    assert_eq!(opening.credentials.people, Digest::of(people.as_bytes()));
    assert_eq!(opening.credentials.area, Digest::of(area.as_bytes()));
    let (area, faults) = CredentialList::parse(area.as_bytes());
    assert_eq!((faults, area.total_weight()), (vec![], 8956 + 7010 + 12000));
    assert_eq!(area.entries().len(), 2, "one owner of two flats is one voter");
    area
}

fn slips_can_be_printed_by_building_or_stairwell(server: &Server) {
    let roll = format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,89.56,张三,{}\n1,2,101,70.10,李四,{}\n2,2,101,120.00,王小明,{}\n",
        id_number(1),
        id_number(2),
        id_number(3),
    );
    let items = agenda();
    let poll = Announced::asking(server, &roll, &items);
    poll.create_voters("业主同意由系统制作");

    let print = |which: &Value| poll.chair.post(&format!("{}/slips/print", poll.path), which);
    let rooms = |which: &Value| -> Vec<String> {
        let printed = print(which).ok(200);
        printed["slips"]
            .as_array()
            .unwrap()
            .iter()
            .map(|slip| slip["room"].as_str().unwrap().to_owned())
            .collect()
    };

    assert_eq!(rooms(&json!({})), ["1-1-101", "1-2-101", "2-2-101"]);
    assert_eq!(rooms(&json!({ "building": "1" })), ["1-1-101", "1-2-101"]);
    assert_eq!(rooms(&json!({ "building": "1", "stair": "2" })), ["1-2-101"]);
    assert_eq!(rooms(&json!({ "building": "2", "stair": "2" })), ["2-2-101"]);
    print(&json!({ "building": "2", "stair": "1" })).problem(422, "field_invalid");

    // Each link names its picture.
    for slip in print(&json!({})).ok(200)["slips"].as_array().unwrap() {
        let path = text(&slip["qr_code_path"]);
        assert_eq!(path, format!("{}/voters/{}/slip/code", poll.path, slip["number"]));
        let picture = poll.chair.request("POST", path).send();
        assert_eq!(picture.header("content-type"), Some("image/png"));
    }
}

fn the_opening_freezes_the_voters_unless_it_is_refused(server: &Server) {
    let operator = server.operator();
    let mut poll = Announced::by(server, &operator, 0, &roll(2), &agenda(), &[]);
    let trustees = make_key(server, &poll);
    let voters = format!("{}/voters", poll.path);

    let long = json!({ "extend_until": later(poll.waited, 400) });
    poll.chair.post(&format!("{}/opening", poll.path), &long).problem(422, "extension_not_allowed");
    poll.chair.get(&voters).problem(404, "not_found");

    poll.prepares();
    let frozen = poll.chair.get(&voters).ok(200);
    assert_eq!(json!([frozen["made_by"], frozen["voters"]]), json!(["service", 2]));

    // The chair issued both slips, but somebody else prints them.
    let printer = server.sign_in(&operator.login, PASSWORD).add_staff(&poll.community, "chair");
    let printed = printer.post(&format!("{}/slips/print", poll.path), &json!({})).ok(200);
    let voter = Voter::of(&printed["slips"][0], &poll.poll);

    let invitation = poll.chair.invite(&poll.community, "teller");
    poll.chair.post("/api/v1/invitations/join", &json!({ "secret": invitation })).ok(204);
    poll.office("PUT", &poll.chair, "teller").ok(204);
    poll.wait(server, 21 * DAY);
    let open = Open::without_slips(server, poll, trustees);
    open.attest(&open.poll.chair, &voter, &open.page(&voter).pairing).problem(403, "same_hand");
}

fn the_opening_freezes_a_long_list_in_batches_and_can_be_retried(server: &Server) {
    let poll = Announced::asking(server, &roll(1001), &agenda());
    let prepare = || {
        let request = poll.chair.request("POST", &format!("{}/opening", poll.path));
        request.header("Idempotency-Key", "opening").json(&json!({})).send()
    };
    prepare().problem(409, "trustees_missing");

    make_key(server, &poll);
    assert_eq!(prepare().ok(201), prepare().ok(201));
    assert_eq!(poll.chair.get(&format!("{}/voters", poll.path)).ok(200)["voters"], 1001);
}

fn a_scheduled_poll_is_opened_once_by_two_resumed_instances(server: &Server) {
    let beside = server.peer();
    let mut poll = Announced::new(server);
    beside.wait(poll.waited);

    let opening = format!("{}/opening", poll.path);
    let early = json!({});
    poll.chair.post(&opening, &early).problem(409, "trustees_missing");
    let voters = format!("{}/voters", poll.path);
    let frozen = poll.chair.post(&voters, &json!({ "made_by": "authority" })).ok(201);
    assert_eq!((frozen["voters"].as_i64(), frozen["waiting"].as_i64()), (Some(2), Some(2)));
    poll.chair.post(&voters, &json!({ "made_by": "authority" })).problem(409, "voters_frozen");

    let unnamed = poll.chair.post(&opening, &early).problem(409, "trustees_missing");
    assert!(unnamed["title"].as_str().unwrap().contains("还没有指定"), "{unnamed}");
    make_key(server, &poll);
    poll.chair.post(&opening, &early).problem(409, "points_missing");

    // The credential authority performs these steps on its own machine.
    let exported = poll.chair.request("POST", &format!("{voters}/export")).send();
    exported.ok(200);
    let asked = Voters::parse(exported.text.as_bytes()).unwrap();
    let list = PrivateList::make(&asked, &mut ChaCha20Rng::from_seed([7; 32]));
    let points = list.points().unwrap();
    let import = |bytes: &[u8]| {
        poll.chair
            .request("POST", &format!("{voters}/points"))
            .raw("application/octet-stream", bytes)
            .send()
    };

    let mut short = points.clone();
    short.points.pop();
    let refused = import(&short.to_bytes().unwrap()).problem(422, "field_invalid");
    assert_eq!(
        (refused["errors"][0]["pointer"].as_str(), refused["errors"][0]["code"].as_str()),
        (Some("/points"), Some("count"))
    );
    import(b"[").problem(400, "bad_body");
    assert_eq!(import(&points.to_bytes().unwrap()).ok(200)["waiting"], 0);

    // No rule set allows voting to last a year.
    let long = json!({ "extend_until": later(poll.waited, 400) });
    poll.chair.post(&opening, &long).problem(422, "extension_not_allowed");
    let prepared = poll.prepares();
    poll.chair.post(&opening, &early).problem(409, "opening_prepared");
    poll.chair
        .post(&format!("{}/trustees", poll.path), &json!({ "singles": ["甲"], "anew": true }))
        .problem(409, "opening_prepared");
    import(&points.to_bytes().unwrap()).problem(409, "opening_prepared");

    let area = verify_opening(server, &poll, &prepared);
    for entry in &points.points {
        assert!(area.find(&entry.point).is_some());
    }

    // The slips have no links, because the service does not know the credentials.
    let printed =
        poll.chair.post(&format!("{}/slips/print", poll.path), &json!({ "building": "1" })).ok(200);
    assert!(
        printed["slips"].as_array().unwrap().iter().all(|slip| slip.get("link").is_none()),
        "{printed}"
    );

    let code = poll.chair.request("POST", &format!("{}/voters/1/slip/code", poll.path)).send();
    code.problem(409, "made_by_authority");
    let sheet = poll.chair.post(&format!("{}/slips/sheet", poll.path), &json!({}));
    sheet.problem(409, "made_by_authority");

    assert_eq!(poll.state(), "announced");
    beside.wait(21 * DAY);
    poll.wait(server, 21 * DAY);
    poll.comes_to("open");
    wait_for_round(&[server, &beside], &[Job::Scheduler]);
    let steps = server.get(&format!("/api/v1/public/polls/{}/steps", poll.poll)).ok(200);
    let opened =
        steps["items"].as_array().unwrap().iter().filter(|step| step["action"] == "open").count();
    assert_eq!(opened, 1, "{steps}");

    // An owner votes with a slip that the authority printed.
    let slips = list.slips();
    let link = slips.lines().nth(1).unwrap().rsplit(',').next().unwrap();
    let voter = Voter::with(link, 1, &poll.poll);
    let election = Election::parse(poll.files(server, "election.json").as_bytes()).unwrap();
    let begun = Opening::parse(poll.files(server, "opening.json").as_bytes()).unwrap();
    let open =
        Open { server, poll, election, opening: begun, voters: vec![voter], trustees: Vec::new() };
    let teller = open.poll.appoints("teller");
    let token = open.token(&teller, &open.voters[0]);
    let cast = open.cast(&token, &open.ballot(&open.voters[0], 0, 1), None).ok(201);
    open.keeps(&open.promise(&cast));
    let mut poll = open.poll;

    // The poll also closes on schedule.
    beside.wait(10 * DAY);
    poll.wait(server, 10 * DAY);
    poll.comes_to("closed");
    let shown = poll.chair.get(&opening).ok(200);
    assert!(
        shown["due"].as_array().unwrap().iter().all(|due| due["done_at"].is_string()),
        "{shown}"
    );
    drop(beside);
}

fn a_poll_does_not_open_without_proof_that_its_notice_was_posted(server: &Server) {
    let mut poll = Announced::new(server);
    poll.create_voters("业主同意");

    let blockers = |poll: &Announced<'_>| -> Vec<String> {
        let next = poll.chair.get(&format!("{}/road", poll.path)).ok(200)["next"].clone();
        assert_eq!(next["action"], "open");
        next["blockers"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["code"].as_str().unwrap().to_owned())
            .collect()
    };
    assert_eq!(blockers(&poll), ["trustees_missing", "too_early", "notice_not_posted"]);
    let timeline = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
    assert!(timeline["next"]["blockers"][0].to_string().contains("还没有指定"), "{timeline}");

    make_key(server, &poll);
    let opening = format!("{}/opening", poll.path);
    poll.chair.post(&opening, &json!({})).ok(201);

    // Only one of the two boards has a photo.
    let (notice, frozen) = poll.notice();
    seen(&poll.chair, &notice, &format!("place={}&seen=hangs", escaped(BOARDS[0]))).ok(201);
    assert_eq!(blockers(&poll), ["too_early", "notice_not_posted"]);

    poll.wait(server, 21 * DAY);
    let refused = wait_for_some("the opening is refused", || {
        let refused = poll.chair.get(&opening).ok(200)["due"][0]["refused"].take();
        (!refused.is_null()).then_some(refused)
    });
    assert_eq!((refused, poll.state()), (json!("notice_not_posted"), "announced".to_owned()));

    // The second photo was taken on time but is uploaded late.
    let at = escaped(frozen["frozen_at"].as_str().unwrap());
    seen(&poll.chair, &notice, &format!("place={}&seen=hangs&at={at}", escaped(BOARDS[1]))).ok(201);
    poll.comes_to("open");
}

fn the_meeting_notice_states_that_the_service_generates_the_credentials(server: &Server) {
    let statement = "二维码由本系统制作，管系统的人在技术上能替没投票的业主投票。";
    check_notice_states_maker(server, "service", statement);
}

fn the_meeting_notice_states_that_an_authority_generates_the_credentials(server: &Server) {
    let statement = "二维码由独立的制作方制作，制作方在技术上能替没投票的业主投票。";
    check_notice_states_maker(server, "authority", statement);
}

/// Checks the preview, a draft from before the choice, and that draft once it is frozen.
fn check_notice_states_maker(server: &Server, maker: &str, statement: &str) {
    let mut poll = PollBuilder::new(server).publish_roll();
    poll.wait(server, 13 * DAY);

    let step = json!({
        "step": "announce",
        "opens": later(poll.waited, 21),
        "closes": later(poll.waited, 31),
        "made_by": maker,
    });
    let preview = poll.step("preview", &step);
    assert!(preview.to_string().contains(statement), "{preview}");

    poll.announce();
    let (notice, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
    assert!(draft.to_string().contains("另请独立制作方的"), "{draft}");

    let voters = poll.chair.post(&format!("{}/voters", poll.path), &json!({ "made_by": maker }));
    let voters = voters.ok(201);
    assert_eq!(voters.get("because"), None);
    assert_eq!(voters["waiting"] == 0, maker == "service");

    poll.chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);
    let frozen = request_freeze(&poll.chair, &notice, "\"2\"").ok(200)["parts"].to_string();
    assert_eq!(frozen.matches("二维码由").count(), 1, "{frozen}");
    assert!(frozen.contains(statement), "{frozen}");
}

fn the_service_generates_credentials_if_the_owners_agree(server: &Server) {
    let mut poll = Announced::new(server);
    let voters = format!("{}/voters", poll.path);
    poll.chair
        .post(&voters, &json!({ "made_by": "service", "because": "" }))
        .problem(422, "field_invalid");
    let frozen = poll
        .chair
        .post(&voters, &json!({ "made_by": "service", "because": "业主同意由系统制作" }))
        .ok(201);
    assert_eq!(frozen["waiting"], 0);
    assert_eq!(frozen["because"], "业主同意由系统制作");
    poll.chair.request("POST", &format!("{voters}/export")).send().problem(409, "made_by_service");

    make_key(server, &poll);
    let prepared = poll.prepares();
    let area = verify_opening(server, &poll, &prepared);

    let print = |what: Value| poll.chair.post(&format!("{}/slips/print", poll.path), &what);
    let slips = print(json!({})).ok(200)["slips"].as_array().unwrap().clone();
    let mut points = BTreeSet::new();
    for slip in &slips {
        let link = slip["link"].as_str().unwrap().to_owned();
        let fragment =
            link.strip_prefix(&format!("https://vote.example.cn/v/{}#", poll.poll)).unwrap();
        let (credential, serial) = fragment.split_once('.').unwrap();
        let secret = PrivateCredential::parse(credential).unwrap().secret(&poll.poll);
        let point = Point::generator_times(&secret).encode();
        assert_eq!(area.find(&point).map(|(_, entry)| entry.weight), slip["area"].as_u64());
        points.insert(point.to_string());
        assert_eq!(Serial::parse(slip["serial"].as_str().unwrap()).unwrap().to_string(), serial);
    }
    assert_eq!(points.len(), 2);
    assert_eq!(
        print(json!({ "building": "1", "stair": "1" })).ok(200)["slips"].as_array().unwrap().len(),
        2
    );
    print(json!({ "building": "9" })).problem(422, "field_invalid");

    // The printable page has QR codes for each slip, and no scripts or external resources.
    let asked = json!({
        "building": "1",
        "boxes": ["社区服务站"],
        "contact": "王书记 0431-88880000",
        "hours": "每天9点到17点"
    });
    let page = poll.chair.post(&format!("{}/slips/sheet", poll.path), &asked);
    assert!(page.text.contains("请找 王书记 0431-88880000（每天9点到17点）。投票箱：社区服务站。"));

    // The contact details default to those of the poll.
    let contact = json!({
        "name": "李大姐",
        "phone": "0431-88881111",
        "place": "居委会",
        "hours": "周末",
        "boxes": ["3栋门厅"]
    });
    let path = format!("{}/contact", poll.path);
    poll.chair.put(&path, &poll.chair.get(&poll.path).etag(), &contact).ok(200);
    let own = poll.chair.post(&format!("{}/slips/sheet", poll.path), &json!({}));
    assert!(own.text.contains("请找 李大姐 0431-88881111（周末）。投票箱：3栋门厅。"));
    let other = poll
        .chair
        .post(&format!("{}/slips/sheet", poll.path), &json!({ "contact": "赵老师 12345" }));
    assert!(other.text.contains("请找 赵老师 12345。投票箱：3栋门厅。"));
    let many = json!({ "boxes": ["1", "2", "3", "4", "5"] });
    poll.chair.post(&format!("{}/slips/sheet", poll.path), &many).problem(422, "field_invalid");

    assert_eq!(
        (page.status, page.header("content-type")),
        (200, Some("text/html; charset=utf-8")),
        "{}",
        page.text
    );
    assert_eq!(page.text.matches("<svg").count(), 2 * 2, "a slip and its stub have a code each");
    assert!(slips.iter().all(|slip| page.text.contains(slip["serial"].as_str().unwrap())));
    assert!(
        !page.text.contains("<script")
            && page.header("content-security-policy").unwrap().starts_with("default-src 'none'")
    );

    // A replacement for a lost slip has a new serial but the same credential.
    let first = slips[0]["number"].as_i64().unwrap();
    let lost = format!("{}/voters/{first}/slip", poll.path);
    poll.chair.post(&lost, &json!({ "because": "lost" })).ok(204);
    let again = print(json!({ "number": first })).ok(200)["slips"][0].clone();
    assert_ne!(again["serial"], slips[0]["serial"]);
    let credential =
        |slip: &Value| slip["link"].as_str().unwrap().rsplit_once('.').unwrap().0.to_owned();
    assert_eq!(credential(&again), credential(&slips[0]));
    poll.chair
        .post(&format!("{}/voters/99/slip", poll.path), &json!({ "because": "lost" }))
        .problem(404, "not_found");

    // Credentials and serials must not appear in the database, the audit log or the metrics.
    let audit = poll.read_audit().text;
    assert!(audit.contains("looked.credentials"), "{audit}");
    let mut places = vec![("audit", audit), ("figures", server.get("/metrics").text)];
    places.extend(server.raw_database().map(|text| ("database", text)));
    for slip in &slips {
        let (_, fragment) = slip["link"].as_str().unwrap().split_once('#').unwrap();
        let (secret, serial) = fragment.split_once('.').unwrap();
        for (place, text) in &places {
            assert!(!text.contains(secret) && !text.contains(serial), "{place}");
        }
    }

    // A cancelled poll does not open at its scheduled time.
    poll.step("cancel", &json!({ "reason": "另行安排" }));
    poll.wait(server, 22 * DAY);
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(poll.state(), "cancelled");
}

stories!(
    the_opening_freezes_the_voters_unless_it_is_refused,
    the_opening_freezes_a_long_list_in_batches_and_can_be_retried,
    slips_can_be_printed_by_building_or_stairwell,
    a_scheduled_poll_is_opened_once_by_two_resumed_instances,
    a_poll_does_not_open_without_proof_that_its_notice_was_posted,
    the_meeting_notice_states_that_the_service_generates_the_credentials,
    the_meeting_notice_states_that_an_authority_generates_the_credentials,
    the_service_generates_credentials_if_the_owners_agree
);

#[test]
#[ignore = "needs PostgreSQL"]
fn trustees_are_not_accidentally_replaced_while_they_submit_keys() {
    let server = Server::on_postgres();
    let poll = Announced::new(&server);
    let secrets = poll.appoint_trustees();
    let again = json!({ "members": TRUSTEES, "threshold": 2 });
    let names = || poll.chair.post(&format!("{}/trustees", poll.path), &again);

    // Simulate a trustee submitting a message concurrently.
    let submission_sql = format!(
        "UPDATE trustee_boards SET messages = messages + 1; INSERT INTO trustee_messages VALUES ('{}', 1, 1, '{{}}', 0)",
        poll.poll
    );
    race_with_lock(&server, &submission_sql, names, "").problem(409, "trustees_began");

    // Simulate the chair replacing the trustees, which invalidates the link in mid-submission.
    let named = "CREATE TEMP TABLE named AS SELECT * FROM trustee_boards; DELETE FROM \
        trustee_messages; DELETE FROM trustee_seats; DELETE FROM trustee_boards; INSERT INTO \
        trustee_boards SELECT * FROM named";
    let program = Program::new(&secrets[0], 1);
    race_with_lock(&server, named, || program.submit_message(&server, 1, "{}"), "")
        .problem(410, "trustee_link_worthless");
}

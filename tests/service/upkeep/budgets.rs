//! Tests the SMS and disk quotas, which stop one visitor or community from using up what voting or
//! other communities need.

use std::path::Path;
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::builders::claims::{of, submit};
use crate::builders::nominations::codes;
use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, next_code, roll};
use crate::prelude::*;
use crate::support::cluster::is_root;
use crate::support::database::alter;
use crate::support::exports::rows;
use crate::support::gateway::{Gateway, Reply};
use crate::support::operator::stop_sms_alerts;
use crate::support::pictures::{PAPER, photo};

const USAGE: &str = "/api/v1/system/usage";
const LIMITS: &str = "/api/v1/system/limits";
const WORKBOOK: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
/// The phone of every member of the staff.
const STAFF_PHONE: &str = "13804312345";
const MIB: usize = 1 << 20;
/// The environment variable that passes the small disk's mount point to the child test process.
const SMALL_DISK: &str = "YEPIAO_TEST_SMALL_DISK";

#[track_caller]
fn set_limit(operator: &Person<'_>, limit: &str, community: Option<&str>, amount: Option<i64>) {
    operator
        .post(LIMITS, &json!({ "limit": limit, "community": community, "amount": amount }))
        .ok(204);
}

fn community_usage(operator: &Person<'_>, community: &str) -> Value {
    let page = operator.get(&format!("{USAGE}/communities")).ok(200);
    page["items"].as_array().unwrap().iter().find(|row| row["id"] == community).unwrap().clone()
}

/// Waits until this month's message count reaches `total`.
#[track_caller]
fn wait_for_total(operator: &Person<'_>, total: i64) {
    wait_for("the messages are counted", || operator.get(USAGE).ok(200)["sent_in_month"] == total);
}

/// Returns the Chinese status of the failed health check with this English subject.
fn find_failed_check(operator: &Person<'_>, subject: &str) -> Option<String> {
    let report = operator.get("/api/v1/system/checks?fresh=true").ok(200);
    let findings = report["findings"].as_array().unwrap();
    let finding = findings
        .iter()
        .find(|finding| finding["subject"]["en"] == subject && finding["level"] == "bad")?;
    Some(finding["state"]["zh"].as_str().unwrap().to_owned())
}

/// An open poll at 10:00, and an operator who is signed in.
fn open_poll(server: &Server, voters: u32) -> (Open<'_>, Person<'_>) {
    let login = server.operator().login;
    let mut open = Open::new(server, voters);
    stop_sms_alerts(server);
    server.wait_until(10);
    open.poll.chair = server.sign_in(&open.poll.chair.login, PASSWORD);
    (open, server.sign_in(&login, PASSWORD))
}

fn typed_phone(number: u32) -> String {
    format!("139043{number:05}")
}

/// Requests a petition code for a manually entered phone number.
fn request_code_by_phone(server: &Server, community: &str, number: u32) -> Answer {
    let unit = json!({ "building": "3", "stair": "1", "room": "101" });
    let body =
        json!({ "unit": unit, "name": "慕容甲", "phone": typed_phone(number), "area": 6_000 });
    server.post(&format!("/api/v1/public/communities/{community}/petition-code"), &body)
}

/// Asks for a code by naming a person of building 1. On [`roll`], 业主甲 has 101, 业主丙 102, and
/// 业主戊 103.
fn request_code_by_name(
    server: &Server,
    community: &str,
    route: &str,
    room: &str,
    name: &str,
) -> Answer {
    let body = json!({ "unit": { "building": "1", "stair": "1", "room": room }, "name": name });
    server.post(&format!("/api/v1/public/communities/{community}/{route}"), &body)
}

/// Asks for a voting code with each slip, and returns the replies for the voters who have a phone.
fn request_voting_codes(open: &Open<'_>) -> Vec<Answer> {
    let ask = |voter| {
        open.server
            .post(&open.path("cast-sessions/code"), &json!({ "session": open.page(voter).session }))
    };
    open.voters.iter().map(ask).filter(|answer| answer.status != 409).collect()
}

fn send_trial(chair: &Person<'_>, community: &str) -> Answer {
    chair.request("POST", &format!("/api/v1/communities/{community}/messages/trial")).send()
}

fn count_sent_to(server: &Server, phone: &str) -> usize {
    server
        .get("/api/test-outbox")
        .ok(200)
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["phone"] == phone)
        .count()
}

/// Creates a PDF of the given size whose content depends on `number`.
fn make_pdf(number: u8, bytes: usize) -> Vec<u8> {
    let (header, rest) = PAPER.split_once('\n').unwrap();
    let mut file = format!("{header}\n%{number}").into_bytes();
    file.resize(bytes - rest.len() - 1, b'x');
    [file.as_slice(), b"\n", rest.as_bytes()].concat()
}

fn upload_annex(chair: &Person<'_>, community: &str, number: u8, bytes: usize) -> Answer {
    let file = make_pdf(number, bytes);
    chair
        .request("POST", &format!("/api/v1/communities/{community}/annexes"))
        .raw("application/octet-stream", &file)
        .send()
}

fn an_ip_address_gets_thirty_codes_an_hour_for_manually_entered_numbers(server: &Server) {
    server.wait_until(9);
    let operator = server.operator();
    let communities =
        [operator.create_community("湖光小区"), operator.create_community("南湖小区")];

    for number in 0..30 {
        request_code_by_phone(server, &communities[usize::from(number >= 15)], number).ok(202);
    }
    let refused = request_code_by_phone(server, &communities[0], 30);
    refused.problem(429, "address_codes_spent");
    assert!(refused.header("retry-after").is_some());

    // An owner on a roll is not limited by address.
    let with_roll = operator.create_community("东湖小区");
    operator.add_staff(&with_roll, "chair").import_roll(&with_roll, roll(2).as_bytes());
    request_code_by_name(server, &with_roll, "petition-code", "101", "业主甲").ok(202);
    next_code(server, "13804310000", 0);

    server.wait(3601);
    request_code_by_phone(server, &communities[0], 30).ok(202);
    next_code(server, &typed_phone(30), 0);
}

fn usage_counts_only_sent_messages_and_shows_petitions_only_in_the_total(server: &Server) {
    server.wait_until(9);
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let other = operator.create_community("南湖小区");
    let chair = operator.add_staff(&community, "chair");

    stop_sms_alerts(server);

    // This limit allows two codes to manually entered numbers.
    set_limit(&operator, "sms_per_estate", None, Some(400));
    for _ in 0..40 {
        request_code_by_phone(server, &community, 1).ok(202);
    }
    request_code_by_phone(server, &community, 2).ok(202);
    request_code_by_phone(server, &community, 3).problem(429, "petition_codes_spent");
    request_code_by_phone(server, &other, 3).ok(202);
    send_trial(&chair, &community).ok(202);
    wait_for_total(&operator, 4);

    let row = community_usage(&operator, &community);
    assert_eq!((&row["sent_in_month"], &row["sent_today"]), (&json!(1), &json!(1)));
    let state = find_failed_check(&operator, "SMS budget").unwrap();
    assert!(state.contains("有一个小区") && !state.contains("湖光"), "{state}");

    let sheet = rows(
        &operator.request("GET", &format!("{USAGE}/communities")).header("Accept", WORKBOOK).send(),
    );
    let counts: Vec<&str> = sheet.iter().skip(1).map(|row| row[2].as_str()).collect();
    assert_eq!((sheet[1][0].as_str(), counts), ("湖光小区", vec!["1", "0", "4"]));

    assert_eq!(operator.get(&format!("{USAGE}?month=2026-02")).ok(200)["sent_in_month"], 0);
    assert_eq!(
        operator.get(&format!("{USAGE}/communities?month=2026-02")).ok(200)["items"][0]["sent_in_month"],
        0
    );
    assert_eq!(
        operator.get(&format!("{USAGE}?month=2026-13")).ok(422)["errors"][0]["pointer"],
        "/month"
    );
    chair.get(USAGE).problem(403, "forbidden");

    // The service-wide limit covers all communities. Both limits reset the next day.
    set_limit(&operator, "sms_per_day", None, Some(600));
    request_code_by_phone(server, &other, 4).problem(429, "petition_codes_spent");
    server.wait(24 * 3600);
    request_code_by_phone(server, &community, 4).ok(202);
    next_code(server, &typed_phone(4), 0);
}

fn a_community_can_send_five_test_messages_an_hour(server: &Server) {
    server.wait_until(9);
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let other = operator.create_community("南湖小区");
    let chair = operator.add_staff(&community, "chair");

    for _ in 0..5 {
        send_trial(&chair, &community).ok(202);
    }
    send_trial(&chair, &community).problem(429, "too_many_requests");
    send_trial(&operator.add_staff(&other, "chair"), &other).ok(202);

    server.wait(3601);
    send_trial(&server.sign_in(&chair.login, PASSWORD), &community).ok(202);
}

fn sms_quota_is_reserved_for_voting_and_exhaustion_does_not_reveal_the_roll(server: &Server) {
    let (open, operator) = open_poll(server, 8);
    let chair = &open.poll.chair;
    let community = open.poll.community.as_str();

    // This limit allows three voting codes, three notices, one other code and one petition message.
    set_limit(&operator, "sms_per_estate", Some(community), Some(10));
    for _ in 0..5 {
        send_trial(chair, community).ok(202);
    }

    let ask = |route: &str, room: &str, name: &str| {
        request_code_by_name(server, community, route, room, name).status
    };
    ask("owner/code", "101", "业主甲");
    let known = ask("owner/code", "102", "业主丙");
    let unknown = ask("owner/code", "102", "业主某");
    assert!(known == unknown && known < 300, "{known} {unknown}");

    // Messages for staff and visitors do not count against the petition allocation.
    ask("petition-code", "103", "业主戊");
    next_code(server, "13804310004", 0);
    wait_for_total(&operator, 5);
    assert_eq!((codes(server, "13804310002").len(), count_sent_to(server, STAFF_PHONE)), (0, 3));
    assert!(find_failed_check(&operator, "SMS budget").unwrap().contains("已发 3 条，最多 3 条"));
    assert_eq!(find_failed_check(&operator, "budget of voting codes"), None);

    server.wait(70);
    let replies = request_voting_codes(&open);
    assert_eq!(replies.iter().map(|reply| reply.status).collect::<Vec<_>>(), [201, 201, 201, 429]);
    replies[3].problem(429, "sms_budget_spent");
    wait_for_total(&operator, 8);
    assert!(find_failed_check(&operator, "budget of voting codes").is_some());

    // The queued notices are sent once the limit is raised.
    set_limit(&operator, "sms_per_estate", Some(community), None);
    wait_for("the waiting notices", || count_sent_to(server, STAFF_PHONE) == 5);
    server.wait(70);
    assert!(request_voting_codes(&open).iter().all(|reply| reply.status == 201));
    assert_eq!(find_failed_check(&operator, "budget of voting codes"), None);
}

fn requesting_codes_by_name_cannot_exhaust_a_voters_daily_limit(server: &Server) {
    let open = Open::new(server, 2);
    for (route, before, sent) in [("petition-code", 0, 4), ("owner/code", 4, 5)] {
        for number in 0..7 {
            assert!(
                request_code_by_name(server, &open.poll.community, route, "101", "业主甲").status
                    < 300
            );
            if number < sent {
                next_code(server, "13804310000", before + number);
            }
            server.wait(20 * 60);
        }
    }

    assert_eq!(request_voting_codes(&open)[0].status, 201);
    next_code(server, "13804310000", 9);
    assert_eq!(codes(server, "13804310000").len(), 10, "all that carriers pass on in a day");
}

#[test]
fn the_defaults_let_thirty_thousand_flats_vote_in_one_day() {
    const FLATS: i64 = 30_000;
    let server = Server::spawn(None);
    let operator = server.operator();
    let defaults = operator.get(USAGE).ok(200);
    let per_community = defaults["sms_per_estate"].as_i64().unwrap();
    assert!(
        defaults["sms_per_day"].as_i64().unwrap() >= 5 * per_community,
        "no estate alone spends the service's day"
    );

    // A community's daily quota is allocated in the same proportions as the service's.
    set_limit(&operator, "sms_per_day", None, Some(per_community));
    let parts = operator.get(USAGE).ok(200)["today"].clone();
    let limits = || {
        parts
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|part| Some((part["share"].as_str()?, part["limit"].as_i64()?)))
    };
    let part = |share: &str| limits().find(|(name, _)| *name == share).unwrap().1;

    assert!(part("voting_codes") >= 2 * FLATS, "everybody asks for a code twice");
    assert!(
        part("warnings") >= FLATS + FLATS / 4,
        "every ballot is confirmed, and a quarter vote again"
    );
    assert!(
        part("notices") >= 2 * FLATS,
        "everybody gets the reminder they asked for, and that of their stair"
    );
    assert!(part("petitions") >= 2 * FLATS / 5, "a fifth sign a petition, with two codes each");
    assert_eq!(limits().map(|(_, limit)| limit).sum::<i64>(), per_community);
}

#[test]
fn the_operators_limits_override_the_command_line_options() {
    let options = [
        "--sms-per-day",
        "900",
        "--sms-per-estate",
        "800",
        "--sms-per-address",
        "1",
        "--estate-mib",
        "7",
    ];
    let server = Server::spawn_with(None, &options);
    let operator = server.operator();
    let read = || {
        ["sms_per_day", "sms_per_estate", "estate_mib"]
            .map(|name| operator.get(USAGE).ok(200)[name].as_i64().unwrap())
    };

    set_limit(&operator, "estate_mib", None, Some(9));
    assert_eq!(read(), [900, 800, 9]);
    set_limit(&operator, "estate_mib", None, None);
    assert_eq!(read(), [900, 800, 7]);

    let community = operator.create_community("湖光小区");
    request_code_by_phone(&server, &community, 1).ok(202);
    request_code_by_phone(&server, &community, 2).problem(429, "address_codes_spent");

    let pointer =
        |body: Value| operator.post(LIMITS, &body).ok(422)["errors"][0]["pointer"].clone();
    assert_eq!(pointer(json!({ "limit": "estate_mib", "amount": 0 })), "/amount");
    assert_eq!(
        pointer(json!({ "limit": "sms_per_day", "community": community, "amount": 5 })),
        "/community"
    );
    operator
        .post(LIMITS, &json!({ "limit": "estate_mib", "community": "none", "amount": 5 }))
        .problem(404, "not_found");
}

fn uploads_are_limited_by_a_community_quota_that_the_operator_can_raise(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let other = operator.create_community("南湖小区");
    let chair = operator.add_staff(&community, "chair");
    let stored = || community_usage(&operator, &community)["stored_bytes"].as_u64().unwrap();

    set_limit(&operator, "estate_mib", None, Some(1));
    upload_annex(&chair, &community, 1, MIB / 2).ok(201);
    assert_eq!(find_failed_check(&operator, "estates' quotas of files"), None);

    // The last 10% is reserved for staff, and deleting a file frees its space.
    let claim = submit(server, &community, &of("101", "慕容甲", "13904310101"));
    claim.attaches(server, "application/pdf", &make_pdf(2, MIB / 2)).problem(507, "storage_quota");
    claim.attaches(server, "application/pdf", &make_pdf(2, MIB / 4)).ok(201);
    assert_eq!(stored(), 3 << 18);
    let withdrawal = server.request("DELETE", &format!("/api/v1/public/claims/{}", claim.number));
    assert!(withdrawal.header("Yepiao-Secret", &claim.secret).send().status < 300);

    upload_annex(&chair, &community, 2, MIB / 2).ok(201);
    upload_annex(&chair, &community, 3, 1000).problem(507, "storage_quota");
    let import = chair.request("POST", &format!("/api/v1/communities/{community}/roll/imports"));
    import.raw("application/octet-stream", roll(2).as_bytes()).send().problem(507, "storage_quota");
    assert!(find_failed_check(&operator, "estates' quotas of files").unwrap().contains("湖光小区"));
    upload_annex(&operator.add_staff(&other, "chair"), &other, 3, 1000).ok(201);

    set_limit(&operator, "estate_mib", Some(&community), Some(2));
    assert_eq!(community_usage(&operator, &other)["quota_bytes"], MIB);
    let first = chair.import_roll(&community, roll(2).as_bytes())["id"].take();
    assert_eq!(stored(), (1 << 20) + 2 * 512, "a roll counts");

    // A rehearsal uses the real community's quota and releases it when deleted.
    let rehearsal =
        chair.request("POST", &format!("/api/v1/communities/{community}/rehearsal")).send().ok(201);
    let rehearsal = rehearsal["id"].as_str().unwrap();
    upload_annex(&chair, rehearsal, 4, MIB / 2).ok(201);
    upload_annex(&chair, rehearsal, 5, MIB / 2).problem(507, "storage_quota");
    chair.request("DELETE", &format!("/api/v1/communities/{rehearsal}/rehearsal")).send().ok(204);
    assert_eq!(stored(), (1 << 20) + 2 * 512);

    let second = chair.import_roll(&community, roll(3).as_bytes())["id"].take();
    let before = stored();
    chair.upload_roll(&community, roll(2).as_bytes());
    assert!(stored() > before, "an open import counts");

    // Restoring a roll is subject to the quota even though nothing is uploaded.
    set_limit(&operator, "estate_mib", Some(&community), Some(1));
    let restore = format!(
        "/api/v1/communities/{community}/roll/versions/{}/restore",
        first.as_str().unwrap()
    );
    chair
        .post(&restore, &json!({ "base": second, "reason": "导错了" }))
        .problem(507, "storage_quota");
}

fn photos_and_signatures_from_door_visits_are_subject_to_the_quota(server: &Server) {
    let (open, operator) = open_poll(server, 2);
    let chair = &open.poll.chair;
    let stored =
        || community_usage(&operator, &open.poll.community)["stored_bytes"].as_u64().unwrap();
    let slip = open.poll.find_home(1)["slip"].take();
    let visit = |field: &str, value: Value| {
        let mut body = json!({
            "id": "1".repeat(32),
            "number": 1,
            "outcome": "household",
            "slip": slip,
            "at": "2099-01-01T00:00:00Z"
        });
        body["recipient"] = json!({ "signed_stub": true });
        body[field] = value;
        chair.post(&format!("{}/visits", open.poll.path), &body)
    };
    let picture = json!(STANDARD.encode(photo(40, 30)));
    let stored_before = stored();

    set_limit(&operator, "database_mib", None, Some(1));
    visit("photo", picture.clone()).problem(507, "disk_full");
    visit("recipient", json!({ "signed_stub": false, "signature": "M17 23L405 211" }))
        .problem(507, "disk_full");

    set_limit(&operator, "database_mib", None, None);
    visit("photo", picture).ok(200);
    assert!(stored() > stored_before);
}

/// The migration runs again on a database that has files and messages, as it does at an upgrade.
fn the_quota_migration_counts_existing_files_and_messages(server: &Server) {
    server.wait_until(9);
    let Community { operator, chair, id: community, .. } = Community::new(server);
    upload_annex(&chair, &community, 1, 2 * MIB).ok(201);
    send_trial(&chair, &community).ok(202);
    request_code_by_phone(server, &community, 1).ok(202);
    wait_for_total(&operator, 2);

    let migration = include_str!("../../../migrations/0064-budgets.sql");
    let inserts = migration.split(";\n").filter(|statement| statement.contains("INSERT INTO"));
    alter(
        server,
        &format!(
            "DELETE FROM stored_bytes; DELETE FROM sms_counts; {}",
            inserts.collect::<Vec<_>>().join(";\n")
        ),
    );

    set_limit(&operator, "estate_mib", None, Some(1));
    let row = community_usage(&operator, &community);
    assert_eq!(
        [&row["stored_bytes"], &row["quota_bytes"], &row["sent_today"]],
        [&json!(2 * MIB), &json!(4 * MIB), &json!(1)]
    );
    assert_eq!(operator.get(USAGE).ok(200)["sent_in_month"], 2);
    upload_annex(&chair, &community, 2, MIB).ok(201);
}

fn rolls_stored_before_the_upgrade_count_towards_storage_usage(server: &Server) {
    let operator = server.operator();
    let communities = ["湖光小区", "南湖小区"].map(|name| operator.create_community(name));
    let chairs = communities.each_ref().map(|community| operator.add_staff(community, "chair"));
    chairs[0].import_roll(&communities[0], roll(2).as_bytes());
    chairs[1].import_roll(&communities[1], roll(3).as_bytes());
    chairs[0]
        .request("POST", &format!("/api/v1/communities/{}/rehearsal", communities[0]))
        .send()
        .ok(201);

    let read_stored = || {
        communities
            .each_ref()
            .map(|id| community_usage(&operator, id)["stored_bytes"].as_u64().unwrap())
    };
    assert_eq!(read_stored(), [4 * 512, 3 * 512], "a rehearsal's roll counts for its estate");

    // Before the upgrade, one community had files and the other had no usage row.
    let earlier = format!(
        "DELETE FROM stored_bytes WHERE community_id <> '{}'; UPDATE stored_bytes SET bytes = 1000;",
        communities[0]
    );
    alter(
        server,
        &format!("{earlier}\n{}", include_str!("../../../migrations/0070-rolls-in-quota.sql")),
    );
    assert_eq!(read_stored(), [1000 + 4 * 512, 3 * 512]);
}

fn a_phone_is_limited_to_seven_non_voting_codes_a_day_even_if_all_are_used(server: &Server) {
    let open = Open::new(server, 2);
    let community = &open.poll.community;
    let phone = "13804310000";
    for number in 0..8 {
        let challenge = request_code_by_name(server, community, "owner/code", "101", "业主甲")
            .ok(202)["challenge"]
            .take();
        if number < 7 {
            let unit = json!({ "building": "1", "stair": "1", "room": "101" });
            let proof = json!({
                "unit": unit,
                "name": "业主甲",
                "challenge": challenge,
                "code": next_code(server, phone, number)
            });
            server
                .post(&format!("/api/v1/public/communities/{community}/owner/pass"), &proof)
                .ok(201);
        }
        server.wait(20 * 60);
    }

    let session = open.page(&open.voters[0]).session;
    let sent =
        server.post(&open.path("cast-sessions/code"), &json!({ "session": session })).ok(201);
    // The eighth code received is the voting code.
    let body = json!({
        "session": session,
        "level": "sms",
        "challenge": sent["challenge"],
        "typed": next_code(server, phone, 7)
    });
    server.post(&open.path("cast-sessions/confirm"), &body).ok(200);
}

/// Uploads files in another community until one is refused, then has every voter cast a ballot.
fn fill_and_vote(open: &Open<'_>, operator: &Person<'_>, bytes: usize) {
    let community = operator.create_community("南湖小区");
    let chair = operator.add_staff(&community, "chair");
    let mut replies =
        (1..=60).map(|number| (number, upload_annex(&chair, &community, number, bytes)));
    let (number, refused) =
        replies.find(|(_, reply)| reply.status != 201).expect("an upload is refused");
    assert!(number > 1);
    assert!(refused.problem(507, "disk_full")["title"].as_str().unwrap().contains("留给投票"));
    assert!(find_failed_check(operator, "room for files").is_some());

    let reserved = || operator.get(USAGE).ok(200)["reserved_bytes"].as_u64().unwrap();
    let reserved_before = reserved();
    let teller = open.poll.appoints("teller");
    for voter in &open.voters {
        open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);
    }
    wait_for("the room of the ballots is no longer kept", || reserved() < reserved_before);
    open.server.sign_in(&chair.login, PASSWORD);
}

fn space_is_reserved_within_the_configured_database_size(server: &Server) {
    let (open, operator) = open_poll(server, 4);
    // Leave 4 MiB for files, regardless of the database's current size.
    set_limit(&operator, "database_mib", None, Some(50));
    let usage = operator.get(USAGE).ok(200);
    let [free, reserved] =
        ["free_bytes", "reserved_bytes"].map(|name| usage[name].as_i64().unwrap());
    set_limit(&operator, "database_mib", None, Some(54 + ((reserved - free) >> 20)));
    fill_and_vote(&open, &operator, MIB / 2);
}

fn a_nearly_full_disk_accepts_a_tally_sheet_but_refuses_a_roll_restore(server: &Server) {
    let login = server.operator().login;
    let mut desk = Desk::new(server, 3, &[], 4);
    desk.votes(0);
    let voted = weight(1, desk.area(&[0]));
    desk.closes();
    for teller in [0, 1] {
        desk.does(teller, "tally", &tally([3, 1, 0, 0], &voted, &voted)).ok(200);
    }

    let operator = server.sign_in(&login, PASSWORD);
    let community = operator.create_community("南湖小区");
    let chair = operator.add_staff(&community, "chair");
    let [first, second] = [2, 3].map(|flats| chair.import_version(&community, &roll(flats)));

    // Set the limit so that 2 MiB of the reserve is already used.
    set_limit(&operator, "database_mib", None, Some(50));
    let usage = operator.get(USAGE).ok(200);
    let [free, reserved] =
        ["free_bytes", "reserved_bytes"].map(|name| usage[name].as_i64().unwrap());
    set_limit(&operator, "database_mib", None, Some(48 + ((reserved - free) >> 20)));

    upload_annex(&chair, &community, 1, 1000).problem(507, "disk_full");
    let path = format!("/api/v1/communities/{community}/roll/versions/{first}/restore");
    chair.post(&path, &json!({ "base": second, "reason": "收错了文件" })).problem(507, "disk_full");
    desk.scans(0, &photo(60, 40)).ok(200);
}

#[test]
fn an_unsent_staff_code_does_not_count_towards_the_quota() {
    let gateway = Gateway::new();
    let server = Server::spawn_with(None, &["--sms-url", &gateway.url]);
    let operator = server.operator();
    // Queue spare failures, because an operator alert may consume one.
    gateway.answers([422; 10].map(Reply::Status));
    let chair = operator.add_staff(&operator.create_community("湖光小区"), "chair");
    assert_eq!(crate::support::operator::admin(&server, &["second-factor", "on"], "").0, 0);

    chair.post("/api/v1/me/codes", &json!({})).problem(409, "staff_code_not_sent");
    let parts = operator.get(USAGE).ok(200)["today"].clone();
    assert_eq!(
        parts.as_array().unwrap().iter().find(|part| part["share"] == "sign_in").unwrap()["sent"],
        0
    );
}

stories!(
    rolls_stored_before_the_upgrade_count_towards_storage_usage,
    a_phone_is_limited_to_seven_non_voting_codes_a_day_even_if_all_are_used,
    a_nearly_full_disk_accepts_a_tally_sheet_but_refuses_a_roll_restore,
    an_ip_address_gets_thirty_codes_an_hour_for_manually_entered_numbers,
    usage_counts_only_sent_messages_and_shows_petitions_only_in_the_total,
    a_community_can_send_five_test_messages_an_hour,
    sms_quota_is_reserved_for_voting_and_exhaustion_does_not_reveal_the_roll,
    requesting_codes_by_name_cannot_exhaust_a_voters_daily_limit,
    uploads_are_limited_by_a_community_quota_that_the_operator_can_raise,
    photos_and_signatures_from_door_visits_are_subject_to_the_quota,
    the_quota_migration_counts_existing_files_and_messages,
    space_is_reserved_within_the_configured_database_size,
);

/// Reruns a test in a child process with a private 136 MiB tmpfs.
fn run_on_small_disk(test: &str) {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new("unshare");
    if !is_root() {
        command.args(["--user", "--map-current-user", "--keep-caps"]);
    }
    let script = format!("mount -t tmpfs -o size=136m none \"${SMALL_DISK}\" && exec \"$@\"");
    command.args(["--mount", "sh", "-c", &script, "sh"]).arg(std::env::current_exe().unwrap());

    let output = command
        .args(["--ignored", "--exact", test])
        .env(SMALL_DISK, folder.path())
        .output()
        .unwrap();
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(printed.contains("1 passed"), "{printed}");
}

#[test]
#[ignore = "needs the right to mount a disk"]
fn a_nearly_full_disk_stops_uploads_but_not_voting() {
    let Some(disk) = std::env::var_os(SMALL_DISK) else {
        return run_on_small_disk(
            "upkeep::budgets::a_nearly_full_disk_stops_uploads_but_not_voting",
        );
    };
    let disk = Path::new(&disk);
    let server =
        Server::spawn(None).restarted_on(&format!("sqlite:{}", disk.join("yepiao.db").display()));
    let (open, operator) = open_poll(&server, 8);
    fill_and_vote(&open, &operator, 4 * MIB);

    let list_files = || std::fs::read_dir(disk).unwrap().count();
    let files_before = list_files();
    let backup = program(&[
        "backup",
        "--database",
        server.database(),
        disk.join("copy.db").to_str().unwrap(),
    ]);
    assert!(backup.code != Some(0) && list_files() == files_before, "{backup:?}");
    server.get("/health/ready").ok(200);
}

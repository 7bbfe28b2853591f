//! Checks that one visitor cannot disrupt the service with floods of submissions or with large or
//! stalled uploads.

use std::io::Write as _;
use std::net::TcpStream;
use std::time::{Duration, Instant};

use crate::builders::claims::{of, submit};
use crate::builders::consultations::id_number;
use crate::builders::drafts::ROLL;
use crate::builders::issues::{Raised, leak};
use crate::builders::petitions::{PetitionCommunity, owner, phone_of};
use crate::builders::{Held, Stage};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::PAPER;
use crate::support::plans;

/// The numbers from 2 to `last`, as the table `series`.
fn series(last: u32) -> String {
    format!(
        "WITH RECURSIVE series (n) AS (SELECT 2 UNION ALL SELECT n + 1 FROM series WHERE n < {last})"
    )
}

/// Duplicates the only objection until there are `last` of them.
fn copy_objection(server: &Server, last: u32) {
    let statements = format!(
        "INSERT INTO objections (id, poll_id, number, version, about, state, at, masked_name, \
         person, text) {} SELECT id || n, poll_id, n, 1, about, state, at, '李*', person, text \
         FROM objections, series; UPDATE polls SET next_objection = {last} + 1;",
        series(last)
    );
    execute(server, &statements);
}

fn large_document() -> Vec<u8> {
    let mut paper = PAPER.as_bytes().to_vec();
    paper.resize(10 << 20, b'\n');
    paper
}

fn object(server: &Server, poll: &str, about: &str, text: &str) -> Answer {
    let body = json!({
        "about": about,
        "name": "王小明",
        "room": "1栋101",
        "contact": "13904317788",
        "text": text
    });
    server.post(&format!("/api/v1/public/polls/{poll}/objections"), &body)
}

fn flood_objections(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    stage.publishes(ROLL);
    for _ in 0..3 {
        assert_eq!(object(server, &stage.id, "roll", "面积不对").ok(201)["number"], 1);
    }

    copy_objection(server, 1000);
    // An IP address is not throttled for its first ten submissions.
    let statuses: Vec<u16> = (0..8)
        .map(|turn| object(server, &stage.id, "roll", &format!("第 {turn} 次")).status)
        .collect();
    assert_eq!(statuses, [201, 201, 201, 201, 201, 201, 201, 429]);

    let path = format!("{}/objection-answers", stage.poll);
    let answer = |numbers: Vec<u32>, summary: &str| {
        let answer = json!({
            "decision": "rejected",
            "summary": summary,
            "answer": "重复提交，没有新的事实"
        });
        stage.chair.post(&path, &json!({ "numbers": numbers, "answer": answer }))
    };
    let waiting = || {
        stage.chair.get(&format!(
            "{}/objections?answered=false&limit=200",
            stage.poll
        )).ok(200)["items"].take()
    };

    assert_eq!(answer(vec![2], "第一次").ok(200)["numbers"], json!([2]));
    answer(vec![3, 5000], "重复").problem(422, "field_invalid");
    assert_eq!(waiting()[1]["number"], 3, "nothing is half answered");
    assert_eq!(
        answer((2..=1000).collect(), "重复").ok(200)["numbers"].as_array().unwrap().len(),
        998
    );
    assert_eq!(waiting().as_array().unwrap().len(), 8);
    assert_eq!(
        stage.public("/objections?limit=2").ok(200)["items"][1]["answer"]["summary"],
        "第一次"
    );
    object(server, &stage.id, "roll", "又有地方了").ok(201);
}

fn flood_claims(server: &Server) {
    let community = server.operator().create_community("湖光小区");
    let held = submit(server, &community, &of("3-2-501", "王小明", "13904310001"));
    held.attaches(server, "application/pdf", PAPER.as_bytes()).ok(201);
    execute(
        server,
        &format!(
            "INSERT INTO claims (id, community_id, version, number, secret_digest, state, \
             building, stair, room, basis, created_at) {} SELECT id || n, community_id, 1, number \
             || n, secret_digest, state, building, stair, room, basis, created_at FROM claims, \
             series; UPDATE files SET bytes = {};",
            series(2000),
            512 << 20
        ),
    );

    let path = format!("/api/v1/public/communities/{community}/claims");
    let taken = (0..10)
        .filter(|_| server.post(&path, &of("3-2-502", "李四", "13904310002")).status == 201)
        .count();
    assert_eq!(taken, 9);
    held.attaches(server, "application/pdf", PAPER.as_bytes()).problem(409, "claim_files_full");

    // Each community has its own quota.
    let other = submit(
        server,
        &server.operator().create_community("东风小区"),
        &of("1-1-101", "张三", "13904310003"),
    );
    other.attaches(server, "application/pdf", PAPER.as_bytes()).ok(201);
}

fn duplicate_objections_are_merged_and_a_flood_can_be_answered_in_bulk(server: &Server) {
    flood_objections(server);
}

fn a_flood_of_claims_does_not_block_new_ones_and_files_have_a_quota(server: &Server) {
    flood_claims(server);
}

stories!(
    duplicate_objections_are_merged_and_a_flood_can_be_answered_in_bulk,
    a_flood_of_claims_does_not_block_new_ones_and_files_have_a_quota
);

#[test]
fn a_flood_of_objections_does_not_block_disputing_a_ballot() {
    let server = Server::on_sqlite();
    let poll = Open::new(&server, 2).poll.poll;
    object(&server, &poll, "notice", "公告不对").ok(201);
    copy_objection(&server, 10_000);
    object(&server, &poll, "notice", "还是不对").problem(429, "too_many_objections");
    object(&server, &poll, "ballot", "我没投过").ok(201);
}

/// Asserts that each step on `table` reads only an index, or only rows that it has found by one of
/// these `keys`.
#[track_caller]
fn assert_reads_no_flood(steps: &[String], table: &str, keys: &[&str]) {
    let mut steps: Vec<_> =
        steps.iter().filter(|step| step.split(' ').nth(1) == Some(table)).collect();
    assert!(!steps.is_empty(), "{table} was not read");

    steps.retain(|step| !step.contains("COVERING") && !keys.iter().any(|key| step.contains(key)));
    assert!(steps.is_empty(), "{steps:#?}");
}

#[test]
fn results_writes_and_tasks_do_not_read_the_waiting_objections() {
    let server = Server::on_sqlite();
    let mut open = Open::new(&server, 3);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    open.count_and_publish();

    let steps = plans::list_steps(&server, &open.poll.poll, || {
        object(&server, &open.poll.poll, "result", "结果不对").ok(201);
        server.get(&open.path("result")).ok(200);
        submit(&server, &open.poll.community, &of("3-2-501", "王小明", "13904310001"));
        open.poll.chair.get(&format!("/api/v1/communities/{}/tasks", open.poll.community)).ok(200);
    });
    assert_reads_no_flood(&steps, "objections", &["decision=", "masked_name="]);
}

#[test]
fn new_issues_their_photos_and_the_public_list_do_not_read_the_waiting_issues() {
    let server = Server::on_sqlite();
    let community = server.operator().create_community("湖光小区");

    let steps = plans::list_steps(&server, &community, || {
        Raised::new(&server, &community, &leak()).add_photo(&server, 60).ok(204);
        server.get(&format!("/api/v1/public/communities/{community}/issues")).ok(200);
    });
    let keys = ["number=", "masked_name=", "state=? AND number<"];
    assert_reads_no_flood(&steps, "issues", &keys);
    assert_reads_no_flood(&steps, "files", &["owner_id="]);
}

#[test]
fn an_owner_without_a_vote_is_refused_a_petition_before_the_whole_roll_is_read() {
    let server = Server::on_sqlite();
    let community = PetitionCommunity::new(&server);
    let roll = "楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码,手机号\n\
        3栋,1,101,住宅,90,慕容甲,@1,13904310101\n\
        3栋,1,102,车位,12.5,慕容乙,@2,13904310102\n";
    let roll = roll.replace("@1", &id_number(101)).replace("@2", &id_number(102));
    community.chair.import_roll(&community.id, roll.as_bytes());

    // Reading the whole roll would now fail.
    execute(&server, &format!("UPDATE rolls SET masked_digest = '{}';", "0".repeat(64)));
    let petition = json!({ "kind": "recall", "text": "请召开业主大会" });
    community.try_open(&owner(102), &phone_of(102), &petition).problem(403, "not_on_list");
}

#[test]
fn the_limit_on_reported_issues_applies_per_community() {
    let server = Server::on_sqlite();
    let operator = server.operator();
    let [flooded, other] = ["湖光小区", "东风小区"].map(|name| {
        format!("/api/v1/public/communities/{}/issues", operator.create_community(name))
    });
    let raise = |path: &str, text: &str| {
        server.post(
            path,
            &json!({ "name": "王小明", "room": "101", "contact": "13904317788", "text": text }),
        )
    };

    raise(&flooded, "漏水").ok(201);
    let copied = "community_id, version, at, person, text, secret_digest, state, due, handling";
    let select =
        format!("{} SELECT id || n, n, '李*', {copied} FROM issues, series", series(9_999));
    execute(&server, &format!("INSERT INTO issues (id, number, masked_name, {copied}) {select};"));

    raise(&flooded, "还在漏").ok(201);
    raise(&flooded, "漏得更多了").problem(429, "too_many_issues");
    raise(&other, "漏水").ok(201);
}

#[test]
fn stalled_uploads_do_not_block_staff_or_other_ip_addresses() {
    let server = Server::spawn_with(None, &["--proxies", "1"]);
    let (community, chair) = create_community(&server);
    let held = submit(&server, &community, &of("3-2-501", "王小明", "13904310001"));
    let stall = |address: &str| {
        let mut stream = TcpStream::connect(server.address()).unwrap();
        let number = &held.number;
        let secret = &held.secret;
        let head = format!(
            "POST /api/v1/public/claims/{number}/files HTTP/1.1\r\nHost: x\r\nYepiao-Secret: {secret}\r\n\
             X-Forwarded-For: {address}\r\nContent-Length: 1000000\r\n\r\n%PDF-"
        );
        stream.write_all(head.as_bytes()).unwrap();
        stream
    };

    let _one_visitor: Vec<TcpStream> = (0..32).map(|_| stall("203.0.113.1")).collect();
    held.asks(&server).ok(200);
    held.attaches(&server, "application/pdf", PAPER.as_bytes()).ok(201);

    let _many: Vec<TcpStream> = (2..34).map(|last| stall(&format!("203.0.113.{last}"))).collect();
    held.asks(&server).ok(200);
    chair.upload_roll(&community, ROLL.as_bytes());
}

/// Sends the file again if it has waited for as long as the queue allows, which happens on an
/// overloaded machine. A refusal that comes sooner is returned, because the file was not queued.
fn attach_patiently(claim: &Held, server: &Server, paper: &[u8]) -> Answer {
    const QUEUE_TIMEOUT: Duration = Duration::from_secs(60);

    loop {
        let sent_at = Instant::now();
        let answer = claim.attaches(server, "application/pdf", paper);
        if answer.status != 503 || sent_at.elapsed() < QUEUE_TIMEOUT {
            return answer;
        }
    }
}

#[test]
#[ignore = "tests scale"]
fn large_uploads_are_queued_until_the_ip_address_reaches_its_quota() {
    let server = Server::spawn(None);
    let open = Open::new(&server, 6);
    let teller = open.poll.appoints("teller");
    let ballots: Vec<_> = open
        .voters
        .iter()
        .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
        .collect();

    let community = server.operator().create_community("湖光小区");
    let claims: Vec<_> = (0..4)
        .map(|_| submit(&server, &community, &of("3-2-501", "王小明", "13904310001")))
        .collect();
    let paper = large_document();

    // Only Linux reports a peak that can be reset.
    let take_peak = || cfg!(target_os = "linux").then(|| server.memory());
    take_peak();
    let mut codes: Vec<Value> = std::thread::scope(|scope| {
        let server = &server;
        let paper = &paper;
        let send = |held| scope.spawn(move || attach_patiently(held, server, paper));
        let sent: Vec<_> = claims.iter().cycle().take(24).map(send).collect();
        let mut ballots = ballots.iter();
        let answer = |sent: std::thread::ScopedJoinHandle<'_, Answer>| {
            // Another community's ballots are accepted while uploads are queued.
            if let Some((token, ballot)) = ballots.next() {
                open.cast(token, ballot, None).ok(201);
            }
            serde_json::from_str::<Value>(&sent.join().unwrap().text).unwrap()["code"].take()
        };
        sent.into_iter().map(answer).collect()
    });

    codes.retain(|code| !code.is_null());
    assert_eq!(codes, ["upload_quota"; 4]);
    if let Some(peak) = take_peak() {
        assert!(peak < 400, "{peak} MiB");
    }
}

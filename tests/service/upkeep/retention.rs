//! Tests data retention: restricting the record, scheduled erasure, legal holds and erasing a
//! community. `tests/released/erasure.rs` searches a filed poll's whole database for leftovers.

use crate::builders::erasure::{SERVICE_TABLES, begins_from_an_erased_poll};
use crate::builders::nominations::id_number;
use crate::builders::rolls::CODED;
use crate::builders::{Browser, claims, offices, roll, wait_days};
use crate::prelude::*;
use crate::support::database::{count_tables, tables};
use crate::support::pictures::PAPER;

/// The public files that contain per-voter data.
const FILES: [&str; 3] = ["record", "people.bel", "opening/people.json"];

fn find_task(person: &Person<'_>, kind: &str) -> Option<Value> {
    let work = person.get("/api/v1/work").ok(200);
    work["communities"][0]["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .find(|task| task["kind"] == kind)
        .cloned()
}

/// Waits for the retention job to process this community, by creating an import and waiting for its
/// erasure notice 30 days later.
fn wait_for_timer<'s>(server: &'s Server, chair: &mut Person<'s>, community: &str) {
    let import = chair.upload_roll(community, CODED.as_bytes());
    wait_days(server, chair, 30);
    wait_for("the import is announced", || find_task(chair, "erasures").is_some());
    chair.request("DELETE", &import).header("If-Match", "\"1\"").send().ok(204);
}

/// A poll in which one of four has voted, cancelled just now.
fn cancelled_poll(server: &Server) -> Open<'_> {
    let open = Open::new(server, 4);
    let chair = &open.poll.chair;
    let voter = &open.voters[0];
    let token = open.token(&open.poll.appoints("teller"), voter);
    open.cast(&token, &open.ballot(voter, 0, 1), None).ok(201);

    let cancel = chair
        .request("POST", &format!("{}/cancel", open.poll.path))
        .header("If-Match", &chair.get(&open.poll.path).etag());
    cancel.json(&json!({ "reason": "重新表决" })).send().ok(200);
    open
}

/// Whether the erasure of a poll is announced.
fn is_poll_due(chair: &Person<'_>, community: &str) -> bool {
    let retention = chair.get(&format!("/api/v1/communities/{community}/retention")).ok(200);
    retention["upcoming"].as_array().unwrap().iter().any(|one| one["kind"] == "poll")
}

/// The poll's frozen rules say three years, like those of a poll from before the city's were known.
fn assert_kept_for_five_years(server: &Server, place: &str) {
    let Announced { mut chair, community, .. } = cancelled_poll(server).poll;
    let path = format!("/api/v1/communities/{community}");
    let details = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": place });
    chair.put(&path, &chair.get(&path).etag(), &details).ok(200);

    wait_days(server, &mut chair, 3 * 365 - 45);
    wait_for_timer(server, &mut chair, &community);
    assert!(!is_poll_due(&chair, &community), "{place}");

    wait_days(server, &mut chair, 2 * 365);
    wait_for("the poll's erasure is announced", || is_poll_due(&chair, &community));
}

fn a_poll_in_changchun_is_kept_for_five_years(server: &Server) {
    assert_kept_for_five_years(server, "jilin-changchun");
}

fn a_poll_in_jinan_is_kept_for_five_years(server: &Server) {
    assert_kept_for_five_years(server, "shandong-jinan");
}

fn the_record_is_restricted_to_staff_and_owners_after_30_days(server: &Server) {
    let operator = server.operator();
    let stranger = operator.add_staff(&operator.create_community("南湖小区"), "chair");
    let mut open = cancelled_poll(server);
    let record = server.get(&open.path("record")).bytes;
    let credential = open.voters[0].credential.to_string();

    wait_days(server, &mut open.poll.chair, 29);
    for file in FILES {
        assert_eq!(server.get(&open.path(file)).status, 200, "{file}");
    }
    assert!(server.get(&open.path("log/entries")).text.contains(&credential));

    wait_days(server, &mut open.poll.chair, 1);
    let chair = &open.poll.chair;
    let community = &open.poll.community;
    let outsiders = [operator, stranger].map(|person| server.sign_in(&person.login, PASSWORD));
    for file in FILES.map(|file| open.path(file)) {
        server
            .request("GET", &file)
            .header("Range", "bytes=0-9")
            .send()
            .problem(410, "record_not_public");
        for outsider in &outsiders {
            outsider.get(&file).problem(410, "record_not_public");
        }
        let given = chair.get(&file);
        assert_eq!(
            (given.status, given.header("cache-control")),
            (200, Some("no-store")),
            "{file}"
        );
    }

    assert_eq!(chair.get(&open.path("record")).bytes, record);
    let entries = server.get(&open.path("log/entries")).text;
    assert!(!entries.contains(&credential) && entries.contains("重新表决"), "{entries}");
    assert!(chair.get(&open.path("log/entries")).text.contains(&credential));
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200)["record_access"],
        "restricted"
    );

    let unit = json!({ "building": "1栋", "stair": "1", "room": "101" });
    let pass = Browser::new(server, community).sign_in(&unit, "业主甲", "13804310000");
    let download = |pass: &str| {
        server.request("GET", &open.path("record")).header("Yepiao-Secret", pass).send()
    };
    assert_eq!(download(&pass).bytes, record);
    download(&format!("9{pass}")).problem(410, "record_not_public");

    let log = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let logged = |action: &str| {
        log["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|entry| entry["action"] == action)
            .collect::<Vec<_>>()
    };
    assert_eq!(logged("looked.record").len(), FILES.len() + 2);
    let by_owners = logged("looked.record_for_roll_unit");
    assert!(
        by_owners.len() == 1 && by_owners[0]["room"].as_str().unwrap().contains("101"),
        "{by_owners:?}"
    );

    server.wait(3600);
    download(&pass).problem(410, "record_not_public");
}

fn erasure_is_announced_first_and_skips_data_on_hold_or_in_use(server: &Server) {
    let open = cancelled_poll(server);
    let community = open.poll.community.clone();
    let record = open.path("record");
    let mut chair = server.sign_in(&open.poll.chair.login, PASSWORD);
    let at = |rest: &str| format!("/api/v1/communities/{community}/{rest}");

    // The third owner's flat is sold twice. An ongoing poll uses the second roll version.
    let sold = |name: &str, phone: &str| {
        let lines = roll(4)
            .lines()
            .map(|line| {
                if line.contains("业主丙") {
                    format!(
                        "1,1,102,82.00,{name},{},{phone}",
                        id_number(phone[10..].parse().unwrap())
                    )
                } else {
                    line.to_owned()
                }
            })
            .collect::<Vec<_>>();
        chair.import_version(&community, &lines.join("\n"))
    };
    let first =
        chair.get(&at("roll/versions")).ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
    let second = sold("买家一", "13904310001");
    let newest = sold("买家二", "13904310002");

    let running = chair
        .post(&at("polls"), &json!({ "title": "再次表决", "items": [matter("换物业")] }))
        .ok(201);
    let publish = chair
        .request("POST", &at(&format!("polls/{}/publish-roll", running["id"].as_str().unwrap())));
    publish.header("If-Match", "\"1\"").json(&json!({ "roll_version": second })).send().ok(200);

    let kept = ["ballots", "poll_voters", "roll_units", "roll_contacts", "file_contents"];
    assert_eq!(count_tables(server, kept), [1, 4, 6, 4, 2]);

    // Nothing is announced before the last 30 days of the three years.
    wait_days(server, &mut chair, 3 * 365 - 62);
    wait_for_timer(server, &mut chair, &community);
    let upcoming = |chair: &Person<'_>| {
        let all = chair.get(&at("retention")).ok(200)["upcoming"].clone();
        all.as_array()
            .unwrap()
            .iter()
            .map(|one| one["kind"].as_str().unwrap().to_owned())
            .filter(|kind| kind != "import")
            .collect::<std::collections::BTreeSet<_>>()
    };
    assert!(upcoming(&chair).is_empty());

    let claim = claims::submit(server, &community, &claims::of("1-1-101", "王小明", "13904310009"));
    claim.attaches(server, "application/pdf", PAPER.as_bytes()).ok(201);
    let claim = at(&format!(
        "claims/{}",
        chair.get(&at("claims")).ok(200)["items"][0]["id"].as_str().unwrap()
    ));
    let reject = chair.request("POST", &format!("{claim}/reject")).header("If-Match", "\"2\"");
    reject.json(&json!({ "reason": "not_proven", "answer": "看不清" })).send().ok(200);

    wait_days(server, &mut chair, 4);
    wait_for("poll and roll are announced", || upcoming(&chair).len() == 2);

    chair.post(&at("retention/hold"), &json!({ "reason": "业主已起诉" })).ok(204);
    wait_days(server, &mut chair, 1000);
    assert!(find_task(&chair, "erasure_held").is_some() && find_task(&chair, "erasures").is_none());
    assert_eq!(chair.get(&at("retention")).ok(200)["hold"]["reason"], "业主已起诉");

    chair.request("DELETE", &at("retention/hold")).send().ok(204);
    let due: jiff::Timestamp =
        find_task(&chair, "erasures").unwrap()["due"].as_str().unwrap().parse().unwrap();
    assert_eq!((due.as_second() - server.now().as_second() + 3600) / i64::from(DAY), 30);

    wait_days(server, &mut chair, 29);
    wait_for("the claim is announced too", || upcoming(&chair).len() == 3);
    assert_eq!(count_tables(server, kept), [1, 4, 6, 4, 3]);
    assert_eq!(chair.get(&record).status, 200);
    assert_eq!(
        chair.request("POST", &format!("{claim}/look")).send().ok(200)["claimant"]["name"],
        "王小明"
    );

    let import = chair.upload_roll(&community, CODED.as_bytes());
    wait_days(server, &mut chair, 3);
    wait_for("all is erased", || upcoming(&chair).is_empty());
    assert_eq!(count_tables(server, kept), [0, 0, 5, 3, 0]);
    chair.get(&record).problem(410, "erased");

    let voters = |version: &str| chair.get(&at(&format!("roll/versions/{version}/voters")));
    voters(&first).problem(410, "erased");
    let restore = chair.request("POST", &at(&format!("roll/versions/{first}/restore")));
    restore.json(&json!({ "base": newest, "reason": "恢复" })).send().problem(410, "erased");
    // Opening a version checks its digest.
    for version in [&second, &newest] {
        chair.get(&at(&format!("roll/versions/{version}/overlaps"))).ok(200);
    }

    let units = chair.get(&at("roll/units")).ok(200);
    let look = |unit: &Value| {
        chair
            .post(
                &at(&format!("roll/units/{}/look", unit["id"].as_str().unwrap())),
                &json!({ "purpose": "call" }),
            )
            .ok(200)
    };
    let phones: Vec<Value> = units["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|unit| look(unit)["owners"][0]["phones"].clone())
        .collect();
    assert_eq!(json!(phones), json!([["13804310000"], ["13904310002"], [], []]));

    assert!(open.begin(&open.voters[0]).status < 500);
    begins_from_an_erased_poll(&chair, &open.poll.path, &newest);

    wait_days(server, &mut chair, 30);
    wait_for("the import is announced", || find_task(&chair, "erasures").is_some());
    wait_days(server, &mut chair, 30);
    wait_for("the import is erased", || chair.get(&import).ok(200)["state"] == "discarded");
}

stories!(
    a_poll_in_changchun_is_kept_for_five_years,
    a_poll_in_jinan_is_kept_for_five_years,
    the_record_is_restricted_to_staff_and_owners_after_30_days,
    erasure_is_announced_first_and_skips_data_on_hold_or_in_use
);

fn erases_only_the_named_community(server: &Server) {
    let operator = server.operator();
    let [leaving, staying] = ["湖光小区", "南湖小区"].map(|name| operator.create_community(name));
    let [chair, both] = ["chair", "member"].map(|role| operator.add_staff(&leaving, role));
    both.post("/api/v1/invitations/join", &json!({ "secret": operator.invite(&staying, "chair") }))
        .ok(204);
    both.import_roll(&staying, roll(2).as_bytes());

    let office = offices::create(&operator, "street", "湖滨街道", None);
    let clerk = server.accept_invitation(&offices::invite(&operator, &office));
    for community in [&leaving, &staying] {
        offices::assign(&operator, community, &office);
    }

    let counts = || {
        let mut all = tables(server.database(), "SELECT 1");
        all.retain(|name, _| !SERVICE_TABLES.contains(&name.as_str()) && name != "memberships");
        all
    };
    let mut before = counts();
    // Two people have joined the community that will be erased, with two events each.
    *before.get_mut("account_events").unwrap() -= 4;

    // The clerk has no role of their own and appears only in the erased community's log.
    clerk.invite(&leaving, "chair");
    chair.import_roll(&leaving, roll(4).as_bytes());
    claims::submit(server, &leaving, &claims::of("1-1-101", "王小明", "13904310009"));
    let at = |rest: &str| format!("/api/v1/communities/{leaving}{rest}");
    chair.request("POST", &at("/rehearsal")).send().ok(201);

    let secrets = server.folder().join("secrets.toml");
    let erase = |more: &[&str]| {
        let service = [
            "--database",
            server.database(),
            "--secrets-file",
            secrets.to_str().unwrap(),
            "--public-url",
            "https://vote.example.cn",
        ];
        program(&[&["admin", "erase-community", &leaving], service.as_slice(), more].concat())
    };

    for more in [[].as_slice(), &["--confirm", "南湖小区"]] {
        assert!(erase(more).expect_error().contains("--confirm '湖光小区'"));
    }

    chair.post(&at("/retention/hold"), &json!({ "reason": "业主已起诉" })).ok(204);
    assert!(erase(&["--confirm", "湖光小区"]).expect_error().contains("dispute"));
    chair.request("DELETE", &at("/retention/hold")).send().ok(204);

    assert!(erase(&["--confirm", "湖光小区"]).ok().contains("only to it (1)"));
    assert_eq!((counts(), count_tables(server, ["communities", "memberships"])), (before, [1, 1]));
    assert_eq!(
        (chair.get("/api/v1/me").status, server.try_sign_in(&chair.login, PASSWORD).status),
        (401, 401)
    );
    both.get(&at("")).problem(404, "not_found");
    assert_eq!(
        both.get(&format!("/api/v1/communities/{staying}/roll/units")).ok(200)["items"]
            .as_array()
            .unwrap()
            .len(),
        2
    );

    operator.get("/api/v1/me").ok(200);
    clerk.get(&at("")).problem(404, "not_found");
    let overview = server
        .sign_in(&clerk.login, PASSWORD)
        .get(&format!("/api/v1/offices/{office}/overview"))
        .ok(200);
    assert_eq!(
        (overview["items"].as_array().unwrap().len(), &overview["items"][0]["community"]),
        (1, &json!(staying))
    );
}

#[test]
fn the_operator_erases_a_community_on_sqlite() {
    erases_only_the_named_community(&Server::spawn(None));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn the_operator_erases_a_community_on_postgres() {
    erases_only_the_named_community(&Server::spawn(Some(crate::support::cluster::Database::new())));
}

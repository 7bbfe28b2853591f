//! In communities with thousands of flats, large writes must be atomic and must not block other
//! requests for long.

use std::sync::atomic::{AtomicBool, Ordering};

use diesel::connection::SimpleConnection as _;

use crate::builders::{agenda, large_roll};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::sqlite::connect_sqlite;
use crate::support::wait::wait_for_some;

/// Returns the number of flats on the roll, summed over its buildings.
fn count_flats(person: &Person<'_>, community: &str) -> u64 {
    let buildings = person.get(&format!("/api/v1/communities/{community}/roll/buildings")).ok(200);
    buildings["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|building| building["units"].as_u64().unwrap())
        .sum()
}

fn a_large_roll_is_imported_atomically(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let member = operator.add_staff(&community, "member");
    chair.import_roll(&community, large_roll(10).as_bytes());
    let import = chair.upload_roll(&community, large_roll(3000).as_bytes());

    let done = AtomicBool::new(false);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            let taken = chair
                .request("POST", &format!("{import}/take"))
                .header("If-Match", "\"1\"")
                .json(&json!({}))
                .send();
            done.store(true, Ordering::SeqCst);
            assert_eq!(taken.ok(201)["version"]["residential"], 3000);
        });
        while !done.load(Ordering::SeqCst) {
            let seen = count_flats(&member, &community);
            assert!(matches!(seen, 10 | 3000), "{seen}");
        }
    });

    assert_eq!(count_flats(&member, &community), 3000);
    // Check that one of the last flats has its owner's phone number.
    let found =
        chair.get(&format!("/api/v1/communities/{community}/roll/units?q=13-2-2902")).ok(200);
    let unit = format!(
        "/api/v1/communities/{community}/roll/units/{}/look",
        found["items"][0]["id"].as_str().unwrap()
    );
    let owners = chair.post(&unit, &json!({ "purpose": "call" })).ok(200)["owners"].clone();
    assert_eq!(owners[0]["phones"], json!(["13804312398"]), "{owners}");

    // Loading a version verifies its digests.
    let versions = format!("/api/v1/communities/{community}/roll/versions");
    let newest = chair.get(&versions).ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
    assert_eq!(
        chair.get(&format!("{versions}/{newest}/changes")).ok(200)["items"]
            .as_array()
            .unwrap()
            .len(),
        50
    );
}

fn a_partly_written_roll_is_rolled_back(server: &Server) {
    let (community, chair) = create_community(server);
    let before = chair.import_roll(&community, large_roll(300).as_bytes());

    // Simulate a power cut by leaving an incomplete version that removes some flats and adds one.
    let columns = "community_id, 2, origin, reason, parking_as_area, totals, salt, digest, masked_digest, made_by, 0";
    execute(server, &format!("
            INSERT INTO rolls (id, community_id, number, origin, reason, parking_as_area, totals, salt, digest, masked_digest, made_by, made_at, complete)
                SELECT 'half', {columns}, FALSE FROM rolls WHERE community_id = '{community}';
            UPDATE roll_units SET until = 2 WHERE community_id = '{community}' AND building = '1';
            INSERT INTO roll_units (id, community_id, place, building, stair, room, since, until, content)
                SELECT 'new', community_id, 'zz', building, stair, 'zz', 2, NULL, content FROM roll_units WHERE community_id = '{community}' LIMIT 1;"));
    assert_eq!(count_flats(&chair, &community), 300);

    let import = chair.upload_roll(&community, large_roll(301).as_bytes());
    let take = || {
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(&json!({}))
            .send()
    };
    let taken = wait_for_some("the incomplete version is removed", || {
        let answer = take();
        let is_busy = answer.status == 503;
        assert!(!is_busy || answer.header("retry-after").is_some());

        (!is_busy).then_some(answer)
    });

    assert_eq!(
        (&taken.ok(201)["version"]["number"], count_flats(&chair, &community)),
        (&json!(2), 301)
    );
    let path =
        format!("/api/v1/communities/{community}/roll/versions/{}", before["id"].as_str().unwrap());
    assert_eq!(chair.get(&path).ok(200)["digest"], before["digest"]);
}

fn a_large_voter_list_is_frozen_in_one_request(server: &Server) {
    let items = agenda();
    let poll = Announced::asking(server, &large_roll(1500), &items);

    let made = json!({ "made_by": "authority" });
    let freeze = || {
        poll.chair
            .request("POST", &format!("{}/voters", poll.path))
            .header("Idempotency-Key", "k")
            .json(&made)
            .send()
    };

    let frozen = freeze().ok(201);
    // Every fifth flat belongs to a neighbour.
    assert_eq!((&frozen["voters"], &frozen["waiting"]), (&json!(1200), &json!(1200)));
    assert_eq!(freeze().ok(201), frozen, "the stored reply");
    poll.chair.post(&format!("{}/voters", poll.path), &made).problem(409, "voters_frozen");

    let list = |query: &str| poll.chair.get(&format!("{}/homes?{query}", poll.path)).ok(200);
    let all: Value = list("limit=200&building=5");
    assert_eq!(all["items"].as_array().unwrap().len(), 192);
    assert!(
        all["items"]
            .as_array()
            .unwrap()
            .iter()
            .all(|home| home["state"] == "waiting" && home["building"] == "5")
    );
    assert!(all["next"].is_null());

    let stairs =
        poll.chair.get(&format!("{}/slips/deliveries", poll.path)).ok(200)["stairs"].clone();
    let waiting: u64 =
        stairs.as_array().unwrap().iter().map(|stair| stair["waiting"].as_u64().unwrap()).sum();
    assert_eq!(waiting, 1200);
}

stories!(a_partly_written_roll_is_rolled_back);
stories!(at scale: a_large_roll_is_imported_atomically, a_large_voter_list_is_frozen_in_one_request);

/// Another connection holds the write lock for longer than the timeout.
#[test]
fn a_request_that_times_out_on_the_database_gets_retry_after() {
    let first = Server::on_sqlite();
    let server = first.peer_with_real_clock();
    let operator = server.sign_in(&first.operator().login, PASSWORD);

    let path = server.database().strip_prefix("sqlite:").unwrap();
    let mut other = connect_sqlite(path);
    other.batch_execute("BEGIN IMMEDIATE").unwrap();
    let refused = server.try_sign_in(&operator.login, PASSWORD);
    refused.problem(503, "busy");
    assert!(refused.header("retry-after").unwrap().parse::<u32>().unwrap() > 0);

    // Reads are not affected.
    operator.get("/api/v1/communities").ok(200);

    other.batch_execute("COMMIT").unwrap();
    server.sign_in(&operator.login, PASSWORD);
}

#[test]
#[ignore = "needs a release build; tests scale"]
fn publishing_the_roll_fails_when_there_are_too_many_voters_for_a_record() {
    let server = Server::spawn_with(None, &["--log", "warn"]);
    let (community, chair) = create_community(&server);

    // Five flats have four owners.
    let version = chair.import_roll(&community, large_roll(62_505).as_bytes())["id"].clone();
    let polls = format!("/api/v1/communities/{community}/polls");
    let items = agenda();
    let poll = chair.post(&polls, &json!({ "title": "业主大会", "items": items })).ok(201);

    let step =
        chair.request("POST", &format!("{polls}/{}/publish-roll", poll["id"].as_str().unwrap()));
    step.header("If-Match", "\"1\"")
        .json(&json!({ "roll_version": version }))
        .send()
        .problem(409, "poll_too_large");
}

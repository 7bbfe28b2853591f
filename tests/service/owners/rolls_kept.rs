//! Tests that a roll survives a power cut and key rotation, and that a large roll imports quickly.

use std::time::{Duration, Instant};

use crate::builders::{OVERLAPPING, with_check_digit};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::operator::{reseal, rotate_vault_key};

/// Returns the nth valid ID number.
fn number(n: u32) -> String {
    let body = format!(
        "990104{}{:02}{:02}{:03}",
        1940 + n % 60,
        1 + n / 60 % 12,
        1 + n / 720 % 28,
        n / 20_160
    );
    with_check_digit(&body)
}

/// Builds a roll in which every flat has a phone number and is larger by `extra_area` square
/// metres.
fn build_roll(flats: u32, extra_area: u32) -> String {
    let mut text = String::from(
        "楼栋,单元,房号,用途,专有面积,面积依据,权证号,权利人姓名,证件类型,证件号码,手机号\n",
    );
    for n in 0..flats {
        let building = n / 60 + 1;
        let room = format!("{}{:02}", 1 + n % 60 / 10, 1 + n % 10);
        let area = 40 + extra_area + n % 90;
        let owner = n % (flats - flats / 10);
        let given =
            ["明", "华", "建", "国", "玉", "兰", "军", "丽"][usize::try_from(owner % 8).unwrap()];
        text += &format!(
            "{building},1,{room},住宅,{area}.{:02},登记,证第{n}号,王{given},居民身份证,{},139{:08}\n",
            n % 100,
            number(owner),
            owner
        );
    }
    text
}

fn apply_import(person: &Person<'_>, import: &str) -> Option<Answer> {
    person
        .request("POST", &format!("{import}/take"))
        .header("If-Match", "\"1\"")
        .json(&json!({}))
        .try_send()
}

fn versions(person: &Person<'_>, community: &str) -> Vec<Value> {
    let listed = person.get(&format!("/api/v1/communities/{community}/roll/versions")).ok(200);
    listed["items"].as_array().unwrap().clone()
}

fn a_power_cut_during_an_import_leaves_the_roll_intact(postgres: Option<Database>) {
    let mut server = Server::spawn(postgres);
    let (community, chair) = create_community(&server);
    let login = chair.login.clone();
    let mut last_complete = chair.import_roll(&community, build_roll(900, 0).as_bytes());

    let mut interrupted = 0;
    // A busy machine can delay every cut until the import is over. The remaining rounds then cut at
    // once.
    let delays = [5_u64, 40, 120, 300].into_iter().chain([0; 20]);
    for (round, millis) in (1_u32..).zip(delays) {
        if millis == 0 && interrupted > 0 {
            break;
        }

        let chair = server.sign_in(&login, PASSWORD);
        let import = chair.upload_roll(&community, build_roll(900, round).as_bytes());
        let answer = std::thread::scope(|scope| {
            let taking = scope.spawn(|| apply_import(&chair, &import));
            std::thread::sleep(Duration::from_millis(millis));
            server.kill();
            // A dropped connection does not count as a response.
            taking.join().unwrap().filter(|answer| matches!(answer.status, 200 | 201))
        });
        interrupted += u32::from(answer.is_none());
        server = server.restarted();
        let chair = server.sign_in(&login, PASSWORD);
        let now = versions(&chair, &community).remove(0);
        if answer.is_some() || now != last_complete {
            // The import was committed, even if its response was lost, so it must be complete.
            assert_eq!(
                now["number"].as_u64(),
                last_complete["number"].as_u64().map(|number| number + 1)
            );
            last_complete = now;
        }

        // Loading the version verifies its digests.
        let path = format!(
            "/api/v1/communities/{community}/roll/versions/{}",
            last_complete["id"].as_str().unwrap()
        );
        let opened = chair.get(&path).ok(200);
        assert_eq!(
            (&opened["digest"], &opened["residential"]),
            (&last_complete["digest"], &json!(900))
        );
        let import = chair.get(&import).ok(200);
        assert!(
            import["state"] == "open" || import["roll"] == last_complete["id"],
            "half an import: {import}"
        );
    }
    assert!(interrupted > 0, "every import was quicker than its power cut");
}

#[test]
fn a_power_cut_during_an_import_leaves_the_roll_intact_sqlite() {
    a_power_cut_during_an_import_leaves_the_roll_intact(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_power_cut_during_an_import_leaves_the_roll_intact_postgres() {
    a_power_cut_during_an_import_leaves_the_roll_intact(Some(Database::new()));
}

fn key_rotation_preserves_roll_digests(postgres: Option<Database>) {
    let server = Server::spawn(postgres);
    let (community, chair) = create_community(&server);
    let login = chair.login.clone();

    let version = chair.import_roll(&community, OVERLAPPING.as_bytes());
    let path = format!(
        "/api/v1/communities/{community}/roll/versions/{}",
        version["id"].as_str().unwrap()
    );
    let overlaps = chair.get(&format!("{path}/overlaps")).ok(200);
    let pair = format!("{path}/overlaps/{}", overlaps["items"][0]["pair"].as_str().unwrap());
    chair.post(&pair, &json!({ "reason": "看过两本房产证" })).ok(201);

    let import = chair.upload_roll(
        &community,
        OVERLAPPING.replace("990104194702218134,13904317788", ",").as_bytes(),
    );
    let fix =
        json!({ "line": 2, "action": "fix", "column": "id_number", "text": "990104194702218134" });
    chair
        .request("POST", &format!("{import}/decisions"))
        .header("If-Match", "\"1\"")
        .json(&fix)
        .send()
        .ok(201);

    let preview = chair.get(&import).ok(200);
    let voters = chair.get(&format!("{path}/voters")).ok(200);

    let discard_old_key = rotate_vault_key(&server);
    // The 12 values are two accounts' phones and sign-ins, the salt, the checksum, two units, one
    // contact, the import's cells and decisions, and one reason.
    assert_eq!(reseal(&server), "re-encrypted: 12\n");
    assert_eq!(reseal(&server), "re-encrypted: 0\n");
    discard_old_key();

    let server = server.restarted();
    let chair = server.sign_in(&login, PASSWORD);
    assert_eq!(versions(&chair, &community), std::slice::from_ref(&version));
    assert_eq!(chair.get(&path).ok(200)["digest"], version["digest"]);
    assert_eq!(chair.get(&format!("{path}/voters")).ok(200), voters);
    assert_eq!(
        chair.get(&format!("{path}/overlaps")).ok(200)["items"][0]["decision"]["reason"],
        "看过两本房产证"
    );
    assert_eq!(chair.get(&import).ok(200), preview);

    let units = chair.get(&format!("/api/v1/communities/{community}/roll/units")).ok(200);
    let unit = format!(
        "/api/v1/communities/{community}/roll/units/{}/look",
        units["items"][0]["id"].as_str().unwrap()
    );
    let owners = chair.post(&unit, &json!({ "purpose": "call" })).ok(200)["owners"].clone();
    assert!(
        owners.as_array().unwrap().iter().any(|owner| owner["phones"] == json!(["13904317788"])),
        "{owners}"
    );

    // Owners still have the same digests, so reimporting the file changes nothing.
    let again = chair.import_roll(&community, OVERLAPPING.as_bytes());
    assert_eq!(again, version);
}

#[test]
fn key_rotation_preserves_roll_digests_sqlite() {
    key_rotation_preserves_roll_digests(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn key_rotation_preserves_roll_digests_postgres() {
    key_rotation_preserves_roll_digests(Some(Database::new()));
}

/// Uploading and accepting the roll must take less than five seconds on two cores.
fn six_thousand_rows_within_five_seconds(server: &Server) {
    let (community, chair) = create_community(server);
    let file = build_roll(6000, 0);

    let begun = Instant::now();
    let import = chair.upload_roll(&community, file.as_bytes());
    let uploaded = begun.elapsed();
    let preview = chair.get(&import).ok(200)["preview"].clone();
    assert_eq!((&preview["waiting"], &preview["units"]["residential"]), (&json!(0), &json!(6000)));
    let previewed = begun.elapsed();
    let taken = apply_import(&chair, &import).unwrap().ok(201);
    let took = begun.elapsed();

    println!("6,000 rows: uploaded {uploaded:?}, previewed {previewed:?}, taken {took:?}");
    assert_eq!(
        (&taken["version"]["residential"], &taken["version"]["without_parking"]["people"]),
        (&json!(6000), &json!(5400))
    );
    // The limit assumes a release build.
    assert!(took < Duration::from_secs(5), "{took:?}");
}

#[test]
#[ignore = "measures time"]
fn six_thousand_rows_within_five_seconds_sqlite() {
    six_thousand_rows_within_five_seconds(&Server::spawn(None));
}

#[test]
#[ignore = "measures time; needs PostgreSQL"]
fn six_thousand_rows_within_five_seconds_postgres() {
    six_thousand_rows_within_five_seconds(&Server::spawn(Some(Database::new())));
}

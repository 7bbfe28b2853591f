//! Which flat an address means when the roll is written, conditional writes, and undoing them.

use crate::builders::rolls::number;
use crate::builders::{Election, claims, nominations};
use crate::prelude::*;
use crate::support::exports::saves;
use crate::support::plans;
use crate::support::values::{escaped, text};

const NAMES: [&str; 6] = ["丁文华", "王秀兰", "叶建国", "刘桂英", "李志强", "童新民"];

/// Builds a file from `BUILDING,STAIRWELL,ROOM` and the position of the owner in [`NAMES`].
fn write_file(rows: &[(&str, u32)]) -> String {
    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码\n");
    for (address, owner) in rows {
        let name = NAMES[usize::try_from(*owner).unwrap()];
        file.push_str(&format!("{address},80.00,{name},{}\n", number(*owner)));
    }
    file
}

/// Like [`write_file`], with a column for the phase.
fn write_phase(phase: &str, rows: &[(&str, u32)]) -> String {
    let file = write_file(rows);
    let (headings, rows) = file.split_once('\n').unwrap();
    let rows: String = rows.lines().map(|row| [phase, ",", row, "\n"].concat()).collect();
    format!("期数,{headings}\n{rows}")
}

fn sale() -> Value {
    json!({ "area_centi_m2": 8000, "owners": [{ "name": "孙立新" }] })
}

struct Roll<'s> {
    community: String,
    chair: Person<'s>,
}

impl<'s> Roll<'s> {
    fn new(server: &'s Server, file: &str) -> Self {
        let (community, chair) = create_community(server);
        chair.import_roll(&community, file.as_bytes());
        Self { community, chair }
    }

    fn of_three_flats(server: &'s Server) -> Self {
        Self::new(server, &write_file(&[("3,1,101", 0), ("3,1,201", 1), ("5,,401", 2)]))
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/roll/{rest}", self.community)
    }

    fn send(&self, method: &str, address: &str, headers: &[(&str, &str)]) -> Answer {
        let parts: Vec<String> = address.split('/').map(escaped).collect();
        let mut request =
            self.chair.request(method, &self.path(&format!("flats/{}", parts.join("/"))));
        for (name, value) in headers {
            request = request.header(name, value);
        }
        if method == "PUT" { request.json(&sale()).send() } else { request.send() }
    }

    fn put(&self, address: &str) -> Answer {
        self.send("PUT", address, &[])
    }

    fn import(&self, file: &str, keep_others: bool) -> Answer {
        let import = self.chair.upload_roll(&self.community, file.as_bytes());
        let take = self.chair.request("POST", &format!("{import}/take"));
        take.header("If-Match", "\"1\"").json(&json!({ "keep_others": keep_others })).send()
    }

    fn list(&self) -> Vec<String> {
        let describe = |flat: &Value| {
            let [building, stair, room, names] = ["building", "stair", "room", "names"]
                .map(|field| flat[field].as_str().unwrap_or_default());
            format!("{building}/{stair}/{room} {names}")
        };
        let flats = self.chair.get(&self.path("units")).ok(200);
        flats["items"].as_array().unwrap().iter().map(describe).collect()
    }

    fn newest_version(&self) -> Value {
        self.chair.get(&self.path("versions")).ok(200)["items"][0]["id"].take()
    }

    fn restore(&self, version: &Value) {
        let body = json!({ "base": self.newest_version(), "reason": "删错了" });
        self.chair.post(&self.path(&format!("versions/{}/restore", text(version))), &body).ok(201);
    }
}

#[track_caller]
fn assert_similar(answer: &Answer, listed: &str) {
    let problem = answer.problem(409, "flat_similar");
    assert!(text(&problem["errors"][0]["detail"]).ends_with(listed), "{problem}");
}

fn a_null_or_a_dropped_zero_does_not_add_a_listed_flat_again(server: &Server) {
    let roll = Roll::of_three_flats(server);
    roll.put("3/-/B029").ok(201);
    let before = roll.list();

    assert_similar(&roll.put("3/-/B29"), "B029");
    for address in ["3/null/201", "None/1/201", "3/1/undefined"] {
        roll.put(address).problem(422, "field_invalid");
    }

    assert_eq!(roll.list(), before);
}

fn a_missing_stairwell_does_not_add_a_listed_flat_again(server: &Server) {
    let roll = Roll::of_three_flats(server);
    let before = roll.list();

    assert_similar(&roll.put("3/-/201"), "3-1-201");
    assert_similar(&roll.put("3号楼/-/0201"), "3-1-201");
    assert_similar(&roll.put("5/1/401"), "5-401");
    assert_similar(&roll.import(&write_file(&[("3,,201", 1)]), true), "3-1-201");
    roll.send("DELETE", "3/-/201", &[]).problem(404, "not_found");
    assert_eq!(roll.list(), before);

    roll.put("3/2/201").ok(201);
    roll.import(&write_file(&[("3,,101", 3), ("3,1,101", 0)]), true).ok(201);
    assert_eq!(roll.put("3/-/101").ok(200)["link"], roll.path("flats/3/-/101"));
}

fn a_missing_building_does_not_add_a_listed_unit_again(server: &Server) {
    let write_space = |room: &str| {
        format!("房号,用途,专有面积,权利人姓名,证件号码\n{room},车位,12.84,孙立新,{}\n", number(9))
    };
    let roll = Roll::of_three_flats(server);
    roll.put("地库/-/B002").ok(201);
    let before = roll.list();

    assert_similar(&roll.put("-/-/B002"), "地库-B002");
    assert_similar(&roll.put("-/-/B2"), "地库-B002");
    assert_similar(&roll.put("-/1/201"), "3-1-201");
    assert_similar(&roll.put("地库/-/B-002"), "地库-B002");
    assert_similar(&roll.put("地下车库/-/B002"), "地库-B002");
    assert_similar(&roll.import(&write_space("B002"), true), "地库-B002");
    for building in ["-", "地下车库"] {
        let file = format!("楼栋,{}", write_space(&format!("{building},B002")));
        assert_similar(&roll.import(&file, true), "地库-B002");
    }
    assert_eq!(roll.list(), before);

    roll.put("-/-/B003").ok(201);
    assert_similar(&roll.put("地库/-/B003"), "B003");

    roll.import(&write_space("101"), true).ok(201);
    roll.put("4/1/101").ok(201);
}

#[test]
fn a_new_flat_without_a_building_does_not_read_every_building() {
    let count_reads = |buildings: u32| {
        let server = Server::on_sqlite();
        let addresses: Vec<String> = (1..=buildings).map(|name| format!("{name},1,101")).collect();
        let rows: Vec<_> = addresses.iter().map(|address| (address.as_str(), 0)).collect();
        let roll = Roll::new(&server, &write_file(&rows));

        let mut steps = plans::list_steps(&server, &roll.community, || {
            roll.put("-/-/B001").ok(201);
            roll.put("-/2/101").ok(201);
        });
        steps.retain(|step| step.split(' ').nth(1) == Some("roll_units"));

        let keys = ["place=", "place>", "room=", "(id="];
        let is_narrow = |step: &String| keys.iter().any(|key| step.contains(key));
        assert!(steps.iter().all(is_narrow), "{steps:#?}");
        steps.len()
    };

    assert_eq!(count_reads(2), count_reads(20));
}

fn approve_as_new_flat(server: &Server, unit: Value) -> Answer {
    let roll = Roll::of_three_flats(server);
    let mut claim = claims::of("3栋201", "王秀兰", "13904310001");
    claim["unit"] = unit;
    claims::submit(server, &roll.community, &claim);

    let list = format!("/api/v1/communities/{}/claims", roll.community);
    let claim = format!("{list}/{}", text(&roll.chair.get(&list).ok(200)["items"][0]["id"]));
    let seen = roll.chair.request("POST", &format!("{claim}/look")).send();
    let body = json!({
        "base": seen.ok(200)["base"],
        "becomes": "new_unit",
        "answer": "已登记",
        "unit": { "use": "residential", "area_centi_m2": 8000, "area_basis": "register" }
    });

    let confirm = roll.chair.request("POST", &format!("{claim}/confirm"));
    confirm.header("If-Match", &seen.etag()).json(&body).send()
}

fn a_registration_does_not_add_a_listed_flat_again(server: &Server) {
    let answer = approve_as_new_flat(server, json!({ "building": "3", "room": "201" }));
    assert_similar(&answer, "3-1-201");
}

fn a_registration_does_not_add_an_implausible_address(server: &Server) {
    let unit = json!({ "building": "3", "stair": "null", "room": "201" });
    let refusal = approve_as_new_flat(server, unit).problem(422, "field_invalid");
    assert_eq!(refusal["errors"][0]["code"], "unit_missing");
}

fn a_put_never_changes_a_flat_of_another_phase(server: &Server) {
    let roll = Roll::of_three_flats(server);
    let before = roll.list();

    for address in ["二期3号楼/1/101", "桂花苑3栋/1/101", "商业3栋/1/101", "-/-/2期3-1-101"]
    {
        assert_similar(&roll.put(address), "3-1-101");
        roll.send("DELETE", address, &[]).problem(404, "not_found");
        roll.send("GET", address, &[]).problem(404, "not_found");
    }
    assert_eq!(roll.list(), before);

    for address in ["湖光小区3栋/1/101", "三棟/一單元/一樓一號", "3栋1单元/-/101", "3/-/1-101"]
    {
        assert_eq!(roll.put(address).ok(200)["link"], roll.path("flats/3/1/101"), "{address}");
    }
}

fn a_put_tells_the_phases_of_a_roll_apart(server: &Server) {
    let roll = Roll::new(server, &write_file(&[("一期3栋,1,101", 0), ("二期3栋,1,101", 1)]));

    assert_similar(&roll.put("3/1/101"), "一期3栋-1-101");
    assert_eq!(roll.put("三期3号楼/1/101").ok(201)["building"], "三期3栋");
    assert_eq!(roll.put("十二期3栋/1/101").ok(201)["building"], "十二期3栋");
    assert_eq!(roll.send("GET", "2期3#/1/101", &[]).ok(200)["names"], "王**");
}

fn a_file_never_changes_the_flats_of_another_phase(server: &Server) {
    let first = [("3,1,101", 0), ("3,1,102", 1)];
    let second = [("3,1,101", 2), ("3,1,102", 3)];
    let roll = Roll::new(server, &write_phase("一期", &first));

    roll.import(&write_phase("二期", &second), true).problem(409, "phase_unclear");
    assert_eq!(roll.import(&write_phase("一期", &first), false).ok(200)["changed"], false);

    // The first phase stays unnamed.
    let named = [("二期3栋,1,101", 2), ("二期3栋,1,102", 3)];
    roll.import(&write_file(&named), true).ok(201);
    roll.import(&write_phase("二期", &[("3,1,101", 4)]), true).ok(201);
    assert_eq!(
        roll.list(),
        ["3/1/101 丁**", "3/1/102 王**", "二期3栋/1/101 李**", "二期3栋/1/102 刘**"]
    );
}

fn a_put_and_an_import_read_a_new_address_alike(server: &Server) {
    let by_put = Roll::of_three_flats(server);
    let by_import = Roll::of_three_flats(server);

    for address in ["3栋2单元,,501", "3,,2单元502室", "3,,3栋2单元503", "三号楼,2,0504"]
    {
        by_put.put(&address.replace(",,", "/-/").replace(',', "/")).ok(201);
        by_import.import(&write_file(&[(address, 5)]), true).ok(201);
    }
    let by_put_list = by_put.list().join(" ");
    assert_eq!(by_put_list.replace('孙', "童"), by_import.list().join(" "));
    assert!(by_put_list.contains("3/2/504"), "{by_put_list}");

    for address in ["3,1,89.56", "3,1,220102001001GB00001F0001", "3,1,2单元501", "\u{fffd}楼,1,101"]
    {
        let problem = by_put.put(&address.replace(',', "/")).problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["code"], "unit_missing", "{address}");
        by_import.import(&write_file(&[(address, 5)]), true).problem(409, "rows_wait");
    }
}

fn a_url_that_is_not_utf8_is_refused(server: &Server) {
    let roll = Roll::of_three_flats(server);
    let east_building = "%B6%AB%C2%A5";

    let flat = roll.path(&format!("flats/{east_building}/1/101"));
    roll.chair.request("PUT", &flat).json(&sale()).send().problem(400, "bad_request");
    roll.chair.get(&roll.path(&format!("units?q={east_building}"))).problem(400, "bad_request");
    server.get(&format!("/api/v1/public/claims/{east_building}")).problem(400, "bad_request");

    assert_eq!(server.get(&format!("/?from={east_building}")).status, 200);
}

fn a_flat_is_written_only_if_the_conditions_hold(server: &Server) {
    let roll = Roll::of_three_flats(server);
    let before = roll.list();

    for method in ["PUT", "DELETE"] {
        for condition in [("If-None-Match", "*"), ("If-Match", "\"1\""), ("If-Match", "nonsense")] {
            roll.send(method, "3号楼/1/101", &[condition]).problem(412, "stale");
        }
    }
    roll.send("PUT", "3/1/999", &[("If-Match", "*")]).problem(412, "stale");
    roll.send("DELETE", "3/1/999", &[("If-Match", "*")]).problem(404, "not_found");

    let etag = roll.send("GET", "3/1/101", &[]).etag();
    roll.send("PUT", "3/1/101", &[("If-Match", &etag), ("If-None-Match", &etag)])
        .problem(412, "stale");
    roll.send("GET", "3/1/101", &[("If-Match", "\"1\"")]).problem(412, "stale");
    for cached in [etag.as_str(), "*"] {
        assert_eq!(roll.send("GET", "3/1/101", &[("If-None-Match", cached)]).status, 304);
    }
    assert_eq!(roll.list(), before);

    // A change to another flat leaves this one's ETag valid.
    roll.send("PUT", "3/1/999", &[("If-None-Match", "*")]).ok(201);
    roll.send("PUT", "3/1/201", &[("If-Match", "*")]).ok(200);
    let sold = roll.send("PUT", "3/1/101", &[("If-Match", &format!("\"1\", {etag}"))]);
    sold.ok(200);
    assert_eq!(roll.send("GET", "3/1/101", &[]).etag(), sold.etag());

    roll.send("DELETE", "3/1/101", &[("If-Match", &etag)]).problem(412, "stale");
    for _ in 0..2 {
        roll.send("DELETE", "3/1/101", &[("If-Match", &sold.etag())]).ok(204);
    }
}

fn the_usual_spelling_of_a_room_wins(server: &Server) {
    let file = write_file(&[("3,1,101", 0), ("3,1,0102", 1), ("3,1,201", 2)]);
    assert_eq!(Roll::new(server, &file).list(), ["3/1/101 丁**", "3/1/102 王**", "3/1/201 叶**"]);
}

fn an_import_keeps_the_spelling_of_listed_flats(server: &Server) {
    let padded = write_file(&[("3,1,0101", 0), ("3,1,0102", 1), ("3,1,0201", 2)]);
    let roll = Roll::new(server, &padded);

    for rooms in [["3,1,101", "3,1,0102", "3,1,201"], ["3,,1-101", "3,,1-102", "3,,1-201"]] {
        let file = write_file(&[(rooms[0], 0), (rooms[1], 1), (rooms[2], 2)]);
        assert_eq!(roll.import(&file, false).ok(200)["changed"], false, "{rooms:?}");
    }

    roll.import(&write_file(&[("3,1,202", 3)]), true).ok(201);
    assert_eq!(roll.put("3/1/301").ok(201)["room"], "0301");
    assert_eq!(roll.list()[3], "3/1/0202 刘**");
}

fn list_public_rooms(election: &Election<'_>) -> Vec<String> {
    let roll = election.server.get(&election.public("roll")).ok(200);
    let voters = roll["voters"]["items"].as_array().unwrap().iter();
    voters.map(|voter| text(&voter["units"][0]["room"]).to_owned()).collect()
}

fn roll_of<'s>(election: &Election<'s>) -> Roll<'s> {
    Roll { community: election.community.clone(), chair: election.chair.clone() }
}

fn a_poll_follows_a_restore_that_undoes_corrections(server: &Server) {
    let election = Election::nominating(server);
    let roll = roll_of(&election);
    let published = roll.newest_version();
    let rooms = list_public_rooms(&election);

    roll.send("DELETE", "1/1/101", &[]).ok(204);
    assert_eq!(list_public_rooms(&election), rooms[1..]);

    roll.restore(&published);
    assert_eq!(list_public_rooms(&election), rooms);
    election.nominate("101", &nominations::form());

    roll.send("DELETE", "1/1/102", &[]).ok(204);
    assert!(!list_public_rooms(&election).contains(&"102".to_owned()));
}

fn a_poll_follows_a_restore_that_keeps_a_registration(server: &Server) {
    let election = Election::nominating(server);
    let roll = roll_of(&election);
    let published = roll.newest_version();
    let rooms = list_public_rooms(&election);

    claims::submit(server, &roll.community, &claims::of("1-1-102", "孙立新", "13904310001"));
    claims::confirm_newest(&roll.chair, &roll.community, "replaces");
    roll.send("DELETE", "1/1/101", &[]).ok(204);
    roll.restore(&published);

    assert_eq!(list_public_rooms(&election), rooms);
    assert_eq!(roll.send("GET", "1/1/102", &[]).ok(200)["names"], "孙**");
}

/// Otherwise, one staff member could swap the roll without a new display period.
fn a_poll_does_not_follow_a_restore_of_another_roll(server: &Server) {
    let election = Election::with_published_roll(server, &nominations::roll());
    let roll = roll_of(&election);
    let first = roll.newest_version();

    roll.send("DELETE", "1/1/101", &[]).ok(204);
    let published = roll.newest_version();
    election.step("publish-roll", &json!({ "roll_version": published })).ok(200);
    let rooms = list_public_rooms(&election);

    roll.restore(&first);
    assert_eq!(list_public_rooms(&election), rooms);

    roll.import(&write_file(&[("9,1,901", 5)]), true).ok(201);
    let imported = roll.newest_version();
    roll.restore(&published);
    let republished = roll.newest_version();
    election.step("publish-roll", &json!({ "roll_version": republished })).ok(200);

    roll.restore(&imported);
    assert_eq!(list_public_rooms(&election), rooms);
}

fn the_exported_roll_is_refused_as_a_whole(server: &Server) {
    let roll = Roll::of_three_flats(server);
    let exported = saves(&roll.chair, &roll.path("units"));

    let upload = roll.chair.request("POST", &roll.path("imports"));
    upload.raw("application/octet-stream", &exported.bytes).send().problem(422, "roll_file_masked");
}

stories!(
    a_null_or_a_dropped_zero_does_not_add_a_listed_flat_again,
    a_missing_stairwell_does_not_add_a_listed_flat_again,
    a_missing_building_does_not_add_a_listed_unit_again,
    a_registration_does_not_add_a_listed_flat_again,
    a_registration_does_not_add_an_implausible_address,
    a_put_never_changes_a_flat_of_another_phase,
    a_put_tells_the_phases_of_a_roll_apart,
    a_file_never_changes_the_flats_of_another_phase,
    a_put_and_an_import_read_a_new_address_alike,
    a_url_that_is_not_utf8_is_refused,
    a_flat_is_written_only_if_the_conditions_hold,
    the_usual_spelling_of_a_room_wins,
    an_import_keeps_the_spelling_of_listed_flats,
    a_poll_follows_a_restore_that_undoes_corrections,
    a_poll_follows_a_restore_that_keeps_a_registration,
    a_poll_does_not_follow_a_restore_of_another_roll,
    the_exported_roll_is_refused_as_a_whole,
);

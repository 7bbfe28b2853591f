//! Changing one flat reads only a few others, and has the same result as rebuilding the roll.
//!
//! The tests corrupt the flats that must not be read, so that a request fails if it decrypts one.

use chacha20::ChaCha20Rng;
use rand_core::{Rng as _, SeedableRng as _};

use crate::builders::claims::{self, confirm_newest};
use crate::builders::nominations::{self, form};
use crate::builders::rolls::{name, number};
use crate::builders::terms::{current, file, names};
use crate::builders::{SEVEN, TermCommunity, create_client};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::values::text;

const HEADER: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码";
const DEVELOPER: &str = "长春湖光房地产开发有限公司";

struct Roll<'s> {
    chair: Person<'s>,
    community: String,
}

impl<'s> Roll<'s> {
    fn import(server: &'s Server, file: &str) -> Self {
        let (community, chair) = create_community(server);
        crate::builders::import_without_ids(&chair, &community, file.as_bytes());
        Self { chair, community }
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.community)
    }

    fn flat(&self, address: &str) -> String {
        self.path(&format!("roll/flats/{address}"))
    }

    fn put(&self, address: &str, body: &Value) -> Answer {
        self.chair.request("PUT", &self.flat(address)).json(body).send()
    }

    fn newest(&self) -> Value {
        self.chair.get(&self.path("roll/versions?limit=1")).ok(200)["items"][0].take()
    }

    fn open(&self, version: &Value) -> Answer {
        self.chair.get(&self.path(&format!("roll/versions/{}", text(&version["id"]))))
    }

    fn restore(&self, version: &Value) -> Answer {
        let path = self.path(&format!("roll/versions/{}/restore", text(&version["id"])));
        self.chair.post(&path, &json!({ "base": self.newest()["id"], "reason": "改错了" }))
    }

    /// Corrects a flat as the console does, and then registers a buyer and takes that back.
    fn change_in_every_way(&self, server: &Server, room: &str) {
        let address = format!("1/1/{room}");
        let id = self.chair.get(&self.flat(&address)).ok(200)["id"].take();
        let correction = json!({ "reason": "看过产权证明", "area_centi_m2": 9000 });
        let path = self.path(&format!("roll/units/{}/correct", text(&id)));
        self.chair.post(&path, &correction).ok(200);

        let claim = claims::of(&format!("1-1-{room}"), "周新民", "13904310001");
        claims::submit(server, &self.community, &claim);
        confirm_newest(&self.chair, &self.community, "replaces");

        let claim = self.chair.get(&self.path("claims")).ok(200)["items"][0].take();
        let undo = json!({ "reason": "not_proven", "answer": "看错了。", "undo": true });
        self.chair
            .request("POST", &self.path(&format!("claims/{}/reject", text(&claim["id"]))))
            .header("If-Match", &format!("\"{}\"", claim["version"]))
            .json(&undo)
            .send()
            .ok(200);

        self.put(&address, &sale("吴晓兰", 900)).ok(200);
        self.put("1/1/190", &json!({ "area_centi_m2": 5000, "owners": [{ "name": "郑国安" }] }))
            .ok(201);
        self.chair.request("DELETE", &self.flat("1/1/190")).send().ok(204);
    }
}

fn sale(buyer: &str, person: u32) -> Value {
    json!({ "owners": [{ "name": buyer, "id_number": number(person) }] })
}

/// Rows for twenty flats in building 9, each of which ends in `tail`. Building 8 comes before them,
/// with the fifty neighbours that a new area is compared with.
fn write_other_flats(tail: &str) -> String {
    let write_row = |person| {
        let building = if person <= 550 { 8 } else { 9 };
        let room = person - 400;
        format!("{building},1,{room},80.00,业主{},{}{tail}\n", name(person), number(person))
    };
    (501..=570).map(write_row).collect()
}

fn corrupt_other_flats(server: &Server) {
    execute(server, "UPDATE roll_units SET content = 'spoiled' WHERE building = '9';");
}

fn other_flats_are_not_read_for_nominees_or_the_committee(server: &Server) {
    let election =
        Election::nominating_on(server, &(nominations::roll() + &write_other_flats(",")));
    election.nominate("103", &form());
    let roll = Roll { chair: election.chair.clone(), community: election.community.clone() };
    let members = ["欧阳春", "王小明", "丁一", "赵六", "孙七"];
    TermCommunity::new(server, &roll.chair, &roll.community, &members, &[], 300);

    corrupt_other_flats(server);
    roll.change_in_every_way(server, "103");

    let newest = roll.newest();
    assert_eq!((&newest["number"], &newest["residential"]), (&json!(7), &json!(77)));
    assert_eq!(newest["without_parking"]["people"], 77);
    server.get(&format!("/api/v1/public/communities/{}", roll.community)).ok(200);
    assert_eq!(roll.open(&newest).status, 500, "the digest covers every flat");
}

fn other_flats_are_not_read_after_a_poll_is_announced(server: &Server) {
    let items = json!([matter("是否选聘绿园物业")]);
    let poll = Announced::asking(server, &(file(&[]) + &write_other_flats("")), &items);
    let roll = Roll { chair: poll.chair.clone(), community: poll.community.clone() };

    corrupt_other_flats(server);
    roll.change_in_every_way(server, "103");
    assert_eq!(roll.newest()["number"], 7);
}

fn other_flats_are_not_read_for_a_limited_token(server: &Server) {
    let roll = Roll::import(server, &(file(&[]) + &write_other_flats("")));
    TermCommunity::new(server, &roll.chair, &roll.community, &SEVEN, &[], 300);
    let chair = create_client(&roll.chair, json!({ "scopes": ["roll"] }));
    let roll = Roll { chair, ..roll };

    corrupt_other_flats(server);
    roll.put("1/1/108", &sale("吴晓兰", 900)).ok(200);
    roll.put("1/1/110", &sale("吴晓兰", 900)).problem(409, "member_flat");
    roll.chair.request("DELETE", &roll.flat("1/1/109")).send().ok(204);
}

fn a_sale_by_the_developer_does_not_read_all_of_its_flats(server: &Server) {
    // With an ID number its flats have one right holder, and without one they have one each.
    for id_number in ["91990104MA5HE8CLD9", ""] {
        let write_row = |room| format!("1,1,{room},80.00,{DEVELOPER},{id_number},未售\n");
        let rows: String = (101..=140).map(write_row).collect();
        let roll = Roll::import(server, &format!("{HEADER},建设单位持有\n{rows}"));

        execute(server, "UPDATE roll_units SET content = 'spoiled' WHERE room = '120';");
        roll.put("1/1/110", &sale("吴晓兰", 900)).ok(200);
        assert_eq!(roll.newest()["without_parking"]["people"], 2);
    }
}

fn tampering_is_detected_however_many_amendments_follow(server: &Server) {
    for tampering in [
        "DELETE FROM roll_units WHERE room = '105' AND",
        "UPDATE roll_units SET room = '205' WHERE room = '105' AND",
        "UPDATE roll_units SET until = 2 WHERE room = '105' AND",
        // Takes the sale back.
        "DELETE FROM roll_units WHERE since = 2 AND OURS; UPDATE roll_units SET until = NULL WHERE",
        "UPDATE rolls SET parking_as_area = NOT parking_as_area WHERE number = 2 AND",
    ] {
        let roll = Roll::import(server, &file(&[]));
        roll.put("1/1/101", &sale("吴晓兰", 900)).ok(200);
        roll.open(&roll.newest()).ok(200);

        let ours = format!("community_id = '{}'", roll.community);
        execute(server, &format!("{tampering} OURS;").replace("OURS", &ours));
        assert_eq!(roll.open(&roll.newest()).status, 500, "{tampering}");

        roll.put("1/1/103", &sale("郑国安", 901)).ok(200);
        assert_eq!(roll.open(&roll.newest()).status, 500, "{tampering}");
    }
}

fn a_version_does_not_open_without_a_digest_or_checksum(server: &Server) {
    let roll = Roll::import(server, &file(&[]));
    execute(server, "UPDATE rolls SET digest = NULL, masked_digest = NULL, checksum = NULL;");
    assert_eq!(roll.open(&roll.newest()).status, 500);
}

fn a_repeated_restore_gets_its_stored_reply(server: &Server) {
    let roll = Roll::import(server, &file(&[]));
    let path = roll.path(&format!("roll/versions/{}/restore", text(&roll.newest()["id"])));
    roll.put("1/1/101", &sale("吴晓兰", 900)).ok(200);

    let body = json!({ "base": roll.newest()["id"], "reason": "改错了" });
    let restore = |key: &str| {
        roll.chair.request("POST", &path).header("Idempotency-Key", key).json(&body).send()
    };
    let restored = restore("restore-0000-0001").ok(201);
    assert_eq!(restore("restore-0000-0001").ok(201), restored);
    restore("restore-0000-0002").problem(412, "stale");
}

const PEOPLE: [&str; 6] = ["张三", "李四", "王小明", "赵六", "孙七", "钱八"];

/// A few people who share flats and parking spaces. Three of them have units of the developer's.
fn write_tangled_roll() -> String {
    let rows = [
        (101, "住宅", 0, ""),
        (101, "住宅", 1, ""),
        (102, "住宅", 0, ""),
        (103, "车位", 1, ""),
        (104, "住宅", 2, "未售"),
        (105, "住宅", 2, ""),
        (106, "车位", 3, "未售"),
        (107, "住宅", 3, ""),
        (108, "住宅", 4, "已售未交付"),
        (109, "住宅", 5, ""),
    ];
    let write_row = |(room, purpose, person, held): (u32, &str, u32, &str)| {
        let owner = PEOPLE[usize::try_from(person).unwrap()];
        let share = if room == 101 { "50%" } else { "" };
        format!("1,1,{room},40.00,{owner},{},{purpose},{held},{share}\n", number(person))
    };
    format!("{HEADER},用途,建设单位持有,份额\n{}", rows.map(write_row).concat())
}

/// Draws a flat's address, and its new content unless it is to be removed.
fn draw_change(rng: &mut ChaCha20Rng) -> (String, Option<Value>) {
    let mut draw = |count: u32| rng.next_u32() % count;
    let address = if draw(10) == 0 { "2/1/101".into() } else { format!("1/1/{}", 101 + draw(9)) };
    let purpose = ["residential", "parking", "shop"][usize::try_from(draw(3)).unwrap()];
    let mut body = json!({ "use": purpose, "area_centi_m2": 3000 + draw(2000) });

    let owner_count = match draw(6) {
        0 => return (address, None),
        1 | 2 => return (address, Some(body)),
        3 | 4 => 1,
        _ => 2,
    };
    let draw_owner = |_| {
        let person = draw(6);
        let mut owner = json!({ "name": PEOPLE[usize::try_from(person).unwrap()] });
        match draw(8) {
            0 => {}
            1 => owner["id_number"] = json!(number(draw(8))),
            _ => owner["id_number"] = json!(number(person)),
        }
        if draw(2) == 0 {
            owner["phone"] = json!(format!("139043100{person}{}", draw(2)));
        }
        owner
    };
    body["owners"] = (0..owner_count).map(draw_owner).collect();
    (address, Some(body))
}

/// Makes a change, and returns everything that follows from it.
fn observe_change(roll: &Roll<'_>, address: &str, body: Option<&Value>) -> Value {
    let answer = match body {
        Some(body) => roll.put(address, body),
        None => roll.chair.request("DELETE", &roll.flat(address)).send(),
    };
    assert!(answer.status < 500, "{}", answer.text);

    let mut version = roll.open(&roll.newest()).ok(200);
    for own in ["id", "digest", "made_by", "made_at"] {
        version[own].take();
    }

    let term = current(&roll.chair, &roll.community);
    let flat = roll.chair.get(&roll.flat(address));
    let owners = (flat.status == 200).then(|| {
        let path = roll.path(&format!("roll/units/{}/look", text(&flat.ok(200)["id"])));
        let owners = roll.chair.post(&path, &json!({ "purpose": "call" })).ok(200)["owners"].take();
        let describe = |owner: &Value| json!([owner["name"], owner["phones"]]).to_string();
        std::collections::BTreeSet::from_iter(owners.as_array().unwrap().iter().map(describe))
    });
    json!({
        "status": answer.status,
        "version": version,
        "buildings": roll.chair.get(&roll.path("roll/buildings")).ok(200),
        "sitting": names(&term, "sitting"),
        "owners": owners,
    })
}

#[test]
fn random_amendments_give_the_same_as_rebuilding_the_roll() {
    let server = &Server::spawn(None);
    let [amended, rebuilt] = [(); 2].map(|()| {
        let roll = Roll::import(server, &write_tangled_roll());
        TermCommunity::new(server, &roll.chair, &roll.community, &PEOPLE[..5], &[], 300);
        roll
    });
    let originals = [&amended, &rebuilt].map(|roll| (roll, roll.newest()));

    // Without these, a change is computed from all units.
    let forget = format!(
        "UPDATE rolls SET checksum = NULL, is_indexed = FALSE WHERE community_id = '{}';",
        rebuilt.community
    );
    let mut rng = ChaCha20Rng::seed_from_u64(1);
    let mut statuses = std::collections::BTreeSet::new();
    // The developer keeps its vote through the unmarked flat 107, until it loses 106 too.
    let mut opening = [104, 108, 106].map(|room| (format!("1/1/{room}"), None)).into_iter();
    for _ in 0..10 {
        for _ in 0..12 {
            let (address, body) = opening.next().unwrap_or_else(|| draw_change(&mut rng));
            execute(server, &forget);
            let [actual, expected] =
                [&amended, &rebuilt].map(|roll| observe_change(roll, &address, body.as_ref()));
            assert_eq!(actual, expected, "{address} {body:?}");
            statuses.insert(actual["status"].as_u64().unwrap());
        }

        // Restoring the newest version builds it again from its units.
        let newest = amended.newest();
        assert_eq!(
            (newest["digest"].is_null(), rebuilt.newest()["digest"].is_null()),
            (true, false)
        );
        let digest = amended.open(&newest).ok(200)["digest"].take();
        assert_eq!(text(&amended.restore(&newest).ok(200)["digest"]), text(&digest));

        for (roll, original) in &originals {
            roll.restore(original).ok(201);
        }
    }
    assert!([200, 201, 204, 409].iter().all(|status| statuses.contains(status)), "{statuses:?}");
}

stories!(
    other_flats_are_not_read_for_nominees_or_the_committee,
    other_flats_are_not_read_after_a_poll_is_announced,
    other_flats_are_not_read_for_a_limited_token,
    a_sale_by_the_developer_does_not_read_all_of_its_flats,
    tampering_is_detected_however_many_amendments_follow,
    a_version_does_not_open_without_a_digest_or_checksum,
    a_repeated_restore_gets_its_stored_reply,
);

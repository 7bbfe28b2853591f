//! A flat is read in the same way, whether it comes by import, `PUT`, correction or registration.

use std::collections::BTreeSet;

use chacha20::ChaCha20Rng;
use diesel::connection::SimpleConnection as _;
use rand_core::{Rng as _, SeedableRng as _};

use crate::builders::rolls::{name, number, roll};
use crate::builders::{claims, create_client, with_check_digit};
use crate::prelude::*;
use crate::support::database::count_tables;
use crate::support::sqlite::connect_sqlite;
use crate::support::values::{escaped, merge, text};

const ROLL: &str = "楼栋,单元,房号,建筑面积,业主姓名,证件号码,手机号,备注
3,1,101,80.00,丁文华,990104196102021011,19900020001,
3,1,102,80.00,丁文华,990104196102021011,19900020002,
3,1,201,89.56,王秀兰,990104196203031024,19900020003,
3,1,202,80.00,李大卫 David Lee,990104196304041037,19900020004,
3,1,302,80.00,叶建国,990104196506061052,19900020005,共有
3,1,302,80.00,刘桂英,990104196607071065,19900020006,共有
";
const WRONG_ID: &str = "990104196203031025";

fn owned_by(name: &str) -> Value {
    json!({ "owners": [{ "name": name }] })
}

/// Returns the pointer and code of each error.
#[track_caller]
fn list_errors(answer: &Answer) -> Vec<String> {
    let problem = answer.problem(422, "field_invalid");
    let errors = problem["errors"].as_array().unwrap().iter();
    errors.map(|error| format!("{} {}", text(&error["pointer"]), text(&error["code"]))).collect()
}

/// A community with a roll, its chair, and a property company's client.
struct Estate<'s> {
    server: &'s Server,
    community: String,
    chair: Person<'s>,
    client: Person<'s>,
}

impl<'s> Estate<'s> {
    fn new(server: &'s Server, roll: &str) -> Self {
        let (community, chair) = create_community(server);
        chair.import_roll(&community, roll.as_bytes());
        let client = create_client(&chair, json!({ "scopes": ["roll"] }));
        Self { server, community, chair, client }
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.community)
    }

    fn flat(&self, address: &str) -> String {
        let parts: Vec<String> = address.split('/').map(escaped).collect();
        self.path(&format!("roll/flats/{}", parts.join("/")))
    }

    fn put(&self, address: &str, body: &Value) -> Answer {
        self.client.request("PUT", &self.flat(address)).json(body).send()
    }

    fn post_to_unit(&self, address: &str, verb: &str, body: &Value) -> Answer {
        let unit = self.chair.get(&self.flat(address)).ok(200);
        self.chair.post(&self.path(&format!("roll/units/{}/{verb}", text(&unit["id"]))), body)
    }

    fn owners(&self, address: &str) -> Value {
        self.post_to_unit(address, "look", &json!({ "purpose": "call" })).ok(200)["owners"].take()
    }

    fn correct(&self, address: &str, change: &Value) -> Answer {
        self.post_to_unit(address, "correct", &merge(json!({ "reason": "看过产权证明" }), change))
    }

    fn register(&self, unit: &str, name: &str) {
        claims::submit(self.server, &self.community, &claims::of(unit, name, ""));
    }

    /// Approves the newest registration.
    fn approve(&self, decision: &Value) -> Answer {
        let listed = self.chair.get(&self.path("claims")).ok(200);
        let id = text(&listed["items"].as_array().unwrap().last().unwrap()["id"]);
        let seen = self.chair.request("POST", &self.path(&format!("claims/{id}/look"))).send();

        let body = merge(json!({ "base": seen.ok(200)["base"], "answer": "已登记" }), decision);
        let request = self.chair.request("POST", &self.path(&format!("claims/{id}/confirm")));
        request.header("If-Match", &seen.etag()).json(&body).send()
    }

    fn count_writes(&self) -> [i64; 3] {
        count_tables(self.server, ["rolls", "audit_entries", "messages"])
    }
}

fn a_name_that_an_import_would_hold_is_refused(server: &Server) {
    let estate = Estate::new(server, ROLL);

    for (address, name, code) in [
        ("3/1/201", "null", "owner_placeholder"),
        ("3/1/201", "undefined", "owner_placeholder"),
        ("3/1/201", "王女士", "owner_placeholder"),
        ("3/1/201", "老王", "owner_placeholder"),
        ("3/1/201", "王师傅", "owner_placeholder"),
        ("3/1/201", "叶建国之子", "owner_placeholder"),
        ("3/1/201", "租户", "owner_placeholder"),
        ("3/1/201", "孙立新😀", "owner_placeholder"),
        ("3/1/201", "张建军 李淑芬", "two_owners_unclear"),
        ("3/1/201", "王秀兰（已故）", "owner_deceased"),
        ("3/1/201", "/", "owner_missing"),
        ("3/1/302", "叶建国夫妇", "two_owners_unclear"),
    ] {
        let expected = [format!("/owners/0/name {code}")];
        assert_eq!(list_errors(&estate.put(address, &owned_by(name))), expected, "{name}");
        assert_eq!(list_errors(&estate.correct(address, &owned_by(name))), expected, "{name}");
    }

    for name in [
        "欧阳娜娜",
        "王𠮷兰",
        "王\u{e123}兰",
        "买买提·艾力",
        "Anna Berg",
        "长春示范商贸有限公司",
        "空置",
    ] {
        estate.put("3/1/201", &owned_by(name)).ok(200);
        assert_eq!(estate.owners("3/1/201")[0]["name"], name);
    }
}

fn either_half_of_a_name_is_the_same_owner(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let before = estate.owners("3/1/202");

    for half in ["李大卫", "David Lee", "李大衛"] {
        estate.put("3/1/202", &owned_by(half)).ok(200);
        estate.correct("3/1/202", &owned_by(half)).ok(200);

        let correction = merge(owned_by(half), &json!({ "reason": "看过产权证明" }));
        let preview = estate.post_to_unit("3/1/202", "preview", &correction).ok(200);
        assert!(preview["removed_owners"].is_null(), "{preview}");

        estate.register("3-1-202", half);
        estate.approve(&json!({ "becomes": "joins" })).ok(200);

        let file = format!("楼栋,单元,房号,建筑面积,业主姓名\n3,1,202,80.00,{half}\n");
        let import = estate.chair.upload_roll(&estate.community, file.as_bytes());
        let take = estate.chair.request("POST", &format!("{import}/take"));
        take.header("If-Match", "\"1\"").json(&json!({ "keep_others": true })).send().ok(200);

        assert_eq!(estate.owners("3/1/202"), before, "{half}");
    }
}

fn an_unlikely_area_is_refused_with_its_unit(server: &Server) {
    let estate = Estate::new(server, &roll(200));

    // Only its neighbours show that 895.60 m² is wrong.
    for area in [90, 714_000, 89_560] {
        let change = json!({ "area_centi_m2": area });
        let refused = estate.put("2/1/150", &change);
        assert_eq!(list_errors(&refused), ["/area_centi_m2 area_implausible"]);
        assert!(refused.text.contains("0.01"), "{}", refused.text);
        assert_eq!(list_errors(&estate.correct("2/1/150", &change)), list_errors(&refused));
    }

    estate.put("2/1/150", &json!({ "use": "shop", "area_centi_m2": 128_640 })).ok(200);
    let villa = merge(owned_by("童新民"), &json!({ "area_centi_m2": 89_560 }));
    estate.put("1号别墅/-/整栋", &villa).ok(201);
}

fn a_very_large_shop_must_be_confirmed(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let shop = |area: u64| merge(owned_by("童新民"), &json!({ "area_centi_m2": area }));
    estate.put("商业/-/2", &shop(11_091)).ok(201);

    let large = shop(1_109_100);
    assert_eq!(list_errors(&estate.put("商业/-/2", &large)), ["/area_centi_m2 area_implausible"]);

    let file = format!("{ROLL}商业,,2,11091.00,童新民,{},,\n", number(9));
    let import = estate.chair.upload_roll(&estate.community, file.as_bytes());
    let waiting = estate.chair.get(&format!("{import}/rows?state=waiting")).ok(200);
    assert_eq!(waiting["items"][0]["reasons"][0]["code"], "area_implausible", "{waiting}");

    let confirmed = json!({ "area_centi_m2": 1_109_100, "confirm": ["area_implausible"] });
    estate.correct("商业/-/2", &confirmed).ok(200);
    estate.put("商业/-/2", &large).ok(200);
}

fn a_new_flat_gets_the_use_that_its_address_shows(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let space = merge(owned_by("童新民"), &json!({ "area_centi_m2": 1250 }));

    assert_eq!(estate.put("地下车库/-/B12", &space).ok(201)["use"], "parking");
}

fn an_owners_flats_do_not_overwrite_each_others_phones(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let sync = |phones: [&str; 2]| {
        for (address, phone) in ["3/1/101", "3/1/102"].into_iter().zip(phones) {
            let flat = json!({ "owners": [{ "name": "丁文华", "phone": phone }] });
            estate.put(address, &flat).ok(200);
        }
    };
    let assert_is_stable = |phones| {
        let writes = estate.count_writes();
        sync(phones);
        assert_eq!(estate.count_writes(), writes);
    };
    let original = ["19900020001", "19900020002"];
    assert_is_stable(original);

    let changed = ["19900020001", "19900020009"];
    sync(changed);
    assert_is_stable(changed);
    assert_eq!(estate.owners("3/1/101")[0]["phones"][0], "19900020009");

    sync(original);
    assert_eq!(estate.owners("3/1/101")[0]["phones"], json!(original));
}

fn each_error_about_owners_names_its_cause(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let crowd: Value = (100..151).map(|person| json!({ "name": name(person) })).collect();

    for (owners, error) in [
        (crowd, "/owners too_long"),
        (json!([{ "name": "王五", "id_number": WRONG_ID }]), "/owners/0/id_number id_check_digit"),
        (json!([{ "name": "王五" }, { "name": "王五" }]), "/owners/1/name two_owners_unclear"),
    ] {
        let change = json!({ "owners": owners });
        assert_eq!(list_errors(&estate.put("3/1/201", &change)), [error]);
        assert_eq!(list_errors(&estate.correct("3/1/201", &change)), [error]);
    }

    // The console sends what follows a comma as the ID number.
    let couple = json!({ "owners": [{ "name": "王秀兰", "id_number": "张建军" }] });
    let refused = estate.correct("3/1/201", &couple);
    assert_eq!(list_errors(&refused), ["/owners/0/id_number id_missing"]);
}

fn staff_can_confirm_an_unusual_value_which_a_client_can_then_repeat(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let owner = json!({ "name": "张王 李明", "id_number": WRONG_ID });
    let flat = json!({ "area_centi_m2": 714_000, "owners": [owner] });
    let confirming = |codes: &[&str]| merge(flat.clone(), &json!({ "confirm": codes }));
    let all = confirming(&["area_implausible", "two_owners_unclear", "id_check_digit"]);

    assert_eq!(list_errors(&estate.put("3/1/201", &all)), ["/confirm unknown"]);
    let some = confirming(&["area_implausible", "id_check_digit"]);
    let refused = estate.correct("3/1/201", &some);
    assert_eq!(list_errors(&refused), ["/owners/0/name two_owners_unclear"]);

    estate.correct("3/1/201", &all).ok(200);
    estate.chair.request("PUT", &estate.flat("3/1/301")).json(&all).send().ok(201);

    let writes = estate.count_writes();
    estate.put("3/1/201", &flat).ok(200);
    estate.put("3/1/201", &owned_by("张王李明")).ok(200);
    assert_eq!(estate.count_writes(), writes);

    let couple = json!({ "owners": [{ "name": "张王李明" }, { "name": "周梅" }] });
    estate.put("3/1/201", &couple).ok(200);
    assert_eq!(estate.owners("3/1/201")[1]["last_four"], "1025");
}

fn an_unusual_registration_is_accepted_and_staff_are_asked_about_it(server: &Server) {
    let estate = Estate::new(server, ROLL);
    estate.register("3-1-401", "张王李明");
    let unit = json!({ "use": "residential", "area_centi_m2": 90, "area_basis": "register" });
    let decision = json!({ "becomes": "new_unit", "unit": unit, "id_number": WRONG_ID });

    assert_eq!(
        list_errors(&estate.approve(&decision)),
        [
            "/unit/area_centi_m2 area_implausible",
            "/name two_owners_unclear",
            "/id_number id_check_digit"
        ]
    );
    let codes = ["area_implausible", "two_owners_unclear", "id_check_digit"];
    estate.approve(&merge(decision, &json!({ "confirm": codes }))).ok(200);
    assert_eq!(estate.owners("3/1/401")[0]["name"], "张王李明");

    estate.register("3-1-201", "周梅、孙七");
    estate.approve(&json!({ "becomes": "replaces" })).ok(200);
    assert_eq!(estate.owners("3/1/201").as_array().unwrap().len(), 2);
}

fn differently_saved_copies_of_a_flat_change_nothing(server: &Server) {
    let estate = Estate::new(server, ROLL);
    let flat = r#"{"area_centi_m2": 8956, "use": "residential", "owners": [
        {"name": "王秀兰", "id_number": "990104196203031024", "phone": "19900020003"}]}"#;
    let writes = estate.count_writes();

    for (from, to, status) in [
        ("王秀兰", " 王\u{3000}秀 兰 ", 200),
        ("王秀兰", "王秀蘭", 200),
        ("王秀兰", "\u{feff}王秀兰\u{200b}\\r\\n", 200),
        ("王秀兰", r"\u738b\u79c0\u5170", 200),
        ("王秀兰", "王秀兰女士", 200),
        ("王秀兰", "王秀兰（业主）", 200),
        ("王秀兰", "王秀?", 422),
        ("王秀兰", "王\u{fffd}兰", 422),
        ("990104196203031024", "９９０１０４１９６２０３０３１０２４", 200),
        ("990104196203031024", "'990104 19620303 1024", 200),
        ("990104196203031024", "990104620303102", 200),
        ("990104196203031024", "990104********1024", 200),
        ("990104196203031024", "null", 200),
        ("990104196203031024", "990104196203031000", 422),
        ("990104196203031024", "9.90104E+17", 422),
        ("19900020003", "+86 １９９-0002-0003", 200),
        ("19900020003", "1.99E+10", 200),
        (r#""19900020003""#, "null", 200),
        (r#""residential""#, "null", 200),
        ("8956", "null", 200),
        ("8956", "89", 422),
        ("8956", "89.56", 400),
        ("8956", r#""8956""#, 400),
        (r#""990104196203031024""#, "990104196203031024", 400),
        (r#""王秀兰""#, "null", 400),
        ("{\"area", "\u{feff}{\"area", 200),
    ] {
        let request = estate.client.request("PUT", &estate.flat("3/1/201"));
        let answer = request.raw("application/json", flat.replace(from, to).as_bytes()).send();

        assert_eq!(answer.status, status, "{to}: {}", answer.text);
        assert_eq!(estate.count_writes(), writes, "{to}");
    }
}

/// Draws a flat with one owner, as its address and the body of its `PUT`. Each value is sometimes
/// one that needs review.
fn draw_flat(rng: &mut ChaCha20Rng, index: u32) -> (String, Value) {
    let mut pick = |options: Value| {
        let options = options.as_array().unwrap();
        options[usize::try_from(rng.next_u32()).unwrap() % options.len()].clone()
    };

    let building = pick(json!(["1", "1", "2", "地下车库", "商铺"]));
    let area = pick(json!([8956, 7010, 1250, 12_000, 19_000, 8000, 9100, 90, 89_560, 714_000]));
    let purpose = pick(json!([null, null, null, "residential", "shop", "parking", "storage"]));

    let real = pick(json!(["欧阳娜娜", "王　明", "陳國華", "格桑.次仁", "李大卫 David Lee"]));
    let odd =
        pick(json!(["王女士", "null", "张建军 李淑芬", "叶建国夫妇", "王**", "何然（已故）"]));
    let other = pick(json!(["湖光(集团)有限公司", "周梅、孙七", "Lee, David", "赵六（户主）"]));
    let name = pick(json!([real, real, real, odd, other]));

    let minor = with_check_digit(&format!("99010420240101{index:03}"));
    let wrong = pick(json!([minor, format!("1234{index:03}"), "9.90104E+17"]));
    let valid = number(500 + index);
    let id_number = pick(json!([valid, valid, valid, null, null, wrong]));
    let mobile = format!("139 0431 {index:04}");
    let phone = pick(json!([mobile, mobile, "0431-85550017", "无", null]));

    let owner = json!({ "name": name, "id_number": id_number, "phone": phone });
    let flat = json!({ "use": purpose, "area_centi_m2": area, "owners": [owner] });
    (format!("{}/2/{}", text(&building), 101 + index), flat)
}

fn to_row(address: &str, flat: &Value) -> Value {
    let parts: Vec<&str> = address.split('/').collect();
    let unit = json!({
        "building": parts[0], "stair": parts[1], "room": parts[2],
        "use": flat["use"], "area_centi_m2": flat["area_centi_m2"]
    });
    merge(unit, &flat["owners"][0])
}

impl Estate<'_> {
    /// Starts an import in which missing ID numbers are confirmed, and returns its path.
    fn send_rows(&self, rows: &[Value]) -> String {
        let sent = self.chair.post(&self.path("roll/import-rows"), &json!({ "rows": rows }));
        let import = self.path(&format!("roll/imports/{}", text(&sent.ok(201)["id"])));

        let causes = self.chair.get(&format!("{import}/causes")).ok(200);
        let mut causes = causes["causes"].as_array().unwrap().iter();
        let cause = causes.find(|cause| cause["code"] == "id_missing").unwrap();
        let actions = json!([{ "action": "confirm", "code": "id_missing" }]);
        let request = self.chair.request("POST", &format!("{import}/causes/decisions"));
        let decision = json!({ "cause": cause["id"], "actions": actions });
        request.header("If-Match", "\"1\"").json(&decision).send().ok(201);
        import
    }

    /// Everything that staff can see of a flat, without its ids and times.
    fn describe(&self, address: &str) -> Value {
        let flat = self.chair.get(&self.flat(address)).ok(200);
        let mut owners = self.owners(address);
        for owner in owners.as_array_mut().unwrap() {
            owner.as_object_mut().unwrap().remove("phone_changed_at");
        }
        json!([flat["use"], flat["area_centi_m2"], owners])
    }
}

fn random_flats_give_the_same_roll_or_objection_by_import_and_by_put(server: &Server) {
    const USUAL_FLATS: usize = 24;
    const DRAWN_FLATS: u32 = 80;

    let usual = (0..).take(USUAL_FLATS).map(|index| {
        let owner =
            json!({ "name": format!("孟{}", name(index)), "id_number": number(300 + index) });
        (format!("1/1/{}", 101 + index), json!({ "area_centi_m2": 8000, "owners": [owner] }))
    });
    let mut rng = ChaCha20Rng::seed_from_u64(1);
    let drawn: Vec<_> = (0..DRAWN_FLATS).map(|index| draw_flat(&mut rng, index)).collect();
    let mut rows: Vec<Value> = usual.map(|(address, flat)| to_row(&address, &flat)).collect();
    let mut accepted_rows = rows.clone();
    rows.extend(drawn.iter().map(|(address, flat)| to_row(address, flat)));

    let [importing, putting] = [(); 2].map(|()| Estate::new(server, &roll(48)));
    let import = importing.send_rows(&rows);
    let waiting = importing.chair.get(&format!("{import}/rows?state=waiting&limit=200")).ok(200);

    let mut accepted = Vec::new();
    let mut seen_codes = BTreeSet::new();
    for (line, (address, flat)) in (USUAL_FLATS + 2..).zip(&drawn) {
        let list_codes = |items: &Value| -> BTreeSet<String> {
            let items = items.as_array().into_iter().flatten();
            items.map(|item| text(&item["code"]).to_owned()).collect()
        };
        let row = waiting["items"].as_array().unwrap().iter().find(|row| row["line"] == line);
        let held_for = row.map_or_default(|row| list_codes(&row["reasons"]));
        let answer = putting.put(address, flat);

        if held_for.is_empty() {
            assert_eq!(answer.status, 201, "{address} {flat}: {}", answer.text);
            accepted_rows.push(to_row(address, flat));
            accepted.push(address);
        } else {
            // An import reads the rest of an owner only once a placeholder has been confirmed.
            let mut refused_for = list_codes(&answer.problem(422, "field_invalid")["errors"]);
            if held_for.contains("owner_placeholder") {
                refused_for.retain(|code| held_for.contains(code));
            }
            assert_eq!(refused_for, held_for, "{address} {flat}");
            seen_codes.extend(held_for);
        }
    }
    assert!(accepted.len() >= 20 && seen_codes.len() >= 6, "{accepted:?} {seen_codes:?}");

    let take = format!("{}/take", importing.send_rows(&accepted_rows));
    let take = importing.chair.request("POST", &take).header("If-Match", "\"2\"");
    take.json(&json!({ "keep_others": true })).send().ok(201);
    for address in accepted {
        assert_eq!(putting.describe(address), importing.describe(address), "{address}");
    }
}

#[test]
fn a_put_that_is_refused_or_changes_nothing_needs_no_write_lock() {
    let server = Server::on_sqlite();
    let poll = PollBuilder::new(&server).roll(ROLL).publish_roll();
    let token = create_client(&poll.chair, json!({ "scopes": ["roll"] }));
    let flat = format!("/api/v1/communities/{}/roll/flats/3/1/201", poll.community);
    let put = |body: &Value| token.request("PUT", &flat).json(body).send();

    // A token's first use is recorded.
    token.get(&flat).ok(200);
    let mut writer = connect_sqlite(server.database().strip_prefix("sqlite:").unwrap());
    writer.batch_execute("BEGIN IMMEDIATE").unwrap();

    let crowd = json!({ "owners": vec![json!({ "name": "a" }); 4500] });
    assert_eq!(list_errors(&put(&crowd)), ["/owners too_long"]);
    put(&owned_by("童新民")).problem(409, "roll_in_use");
    put(&owned_by("王秀兰")).ok(200);

    writer.batch_execute("COMMIT").unwrap();
}

stories!(
    a_name_that_an_import_would_hold_is_refused,
    either_half_of_a_name_is_the_same_owner,
    an_unlikely_area_is_refused_with_its_unit,
    a_very_large_shop_must_be_confirmed,
    a_new_flat_gets_the_use_that_its_address_shows,
    an_owners_flats_do_not_overwrite_each_others_phones,
    each_error_about_owners_names_its_cause,
    staff_can_confirm_an_unusual_value_which_a_client_can_then_repeat,
    an_unusual_registration_is_accepted_and_staff_are_asked_about_it,
    differently_saved_copies_of_a_flat_change_nothing,
    random_flats_give_the_same_roll_or_objection_by_import_and_by_put,
);

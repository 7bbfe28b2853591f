//! An outdated file undoes nothing, and a buyer gets nothing of the seller's, without any option.

use crate::builders::consultations::ListCommunity;
use crate::builders::nominations::id_number;
use crate::prelude::*;

const PHONE: &str = "13904317788";

fn write_file() -> String {
    format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n\
         3,1,101,80.00,张三,{},{PHONE}\n\
         3,1,102,70.00,李四,{},\n",
        id_number(1),
        id_number(2)
    )
}

struct Roll<'s>(ListCommunity<'s>);

impl<'s> Roll<'s> {
    fn new(server: &'s Server) -> Self {
        Self(ListCommunity::with_roll(server, &write_file()))
    }

    fn flat(&self, room: u32) -> Answer {
        self.0.chair.get(&self.0.path(&format!("roll/flats/3/1/{room}")))
    }

    fn post_to_unit(&self, room: u32, verb: &str, body: &Value) -> Value {
        let id = self.flat(room).ok(200)["id"].take();
        let path = self.0.path(&format!("roll/units/{}/{verb}", id.as_str().unwrap()));
        self.0.chair.post(&path, body).ok(200)
    }

    fn correct(&self, room: u32, mut body: Value) {
        body["reason"] = json!("看过产权证明");
        self.post_to_unit(room, "correct", &body);
    }

    fn owner(&self, room: u32) -> Value {
        self.post_to_unit(room, "look", &json!({ "purpose": "call" }))["owners"][0].take()
    }

    fn upload(&self, file: &str) -> String {
        self.0.chair.upload_roll(&self.0.id, file.as_bytes())
    }

    fn take(&self, import: &str, body: &Value) -> Answer {
        let version = self.0.chair.get(import).etag();
        let request = self.0.chair.request("POST", &format!("{import}/take"));
        request.header("If-Match", &version).json(body).send()
    }

    fn import(&self, file: &str) -> Answer {
        self.take(&self.upload(file), &json!({}))
    }
}

fn an_old_file_keeps_each_correction_unless_staff_choose_the_file(server: &Server) {
    let roll = Roll::new(server);

    for correction in [
        json!({ "owners": [{ "name": "王五" }] }),
        json!({ "area_centi_m2": 8956 }),
        json!({ "area_basis": "register" }),
        json!({ "use": "shop" }),
        json!({ "owners": [{ "name": "张三", "is_deceased": true }] }),
        json!({ "leave_out": true }),
    ] {
        roll.correct(101, correction.clone());
        let kept = roll.import(&write_file());
        assert_eq!(kept.status, 200, "{correction} was undone");

        let import = roll.upload(&write_file());
        let warnings = roll.0.chair.get(&format!("{import}/changes")).ok(200)["warnings"].take();
        assert_eq!(warnings, kept.ok(200)["warnings"]);
        assert_eq!(warnings.as_array().unwrap().len(), 1, "{warnings}");

        roll.take(&import, &json!({ "overwrite": [warnings[0]["unit"]] })).ok(201);
        assert_eq!(roll.import(&write_file()).ok(200).get("warnings"), None, "{correction}");
    }
}

fn an_old_file_keeps_a_corrected_area_but_a_new_area_applies(server: &Server) {
    let roll = Roll::new(server);
    roll.correct(101, json!({ "area_centi_m2": 8900 }));
    roll.correct(101, json!({ "area_centi_m2": 8956 }));

    let sold = write_file().replace("张三", "王五").replace(&id_number(1), &id_number(3));
    let taken = roll.import(&sold).ok(201);
    assert_eq!(roll.flat(101).ok(200)["area_centi_m2"], 8956);
    assert_eq!(roll.owner(101)["name"], "王五");
    assert_eq!(
        taken["warnings"][0]["zh"],
        "3-1-101：面积已经更正为 89.56 平方米，文件里还是 80.00。"
    );

    roll.import(&sold.replace("80.00", "91.00")).ok(201);
    assert_eq!(roll.flat(101).ok(200)["area_centi_m2"], 9100);
}

fn an_old_file_keeps_a_death(server: &Server) {
    let roll = Roll::new(server);
    roll.correct(101, json!({ "owners": [{ "name": "张三", "is_deceased": true }] }));

    roll.0.chair.import_roll(&roll.0.id, write_file().as_bytes());

    assert_eq!(roll.owner(101)["is_deceased"], true);
}

fn an_old_file_keeps_an_id_number_that_staff_added(server: &Server) {
    let roll = Roll::new(server);
    let import_without_number = || {
        let import = roll.upload(&write_file().replace(&id_number(1), ""));
        let decision = json!({ "line": 2, "action": "confirm", "code": "id_missing" });
        let request = roll.0.chair.request("POST", &format!("{import}/decisions"));
        request.header("If-Match", "\"1\"").json(&decision).send().ok(201);
        roll.take(&import, &json!({}))
    };
    import_without_number().ok(201);

    roll.correct(101, json!({ "owners": [{ "name": "张三", "id_number": id_number(1) }] }));

    assert_eq!(import_without_number().ok(200)["changed"], false);
}

fn a_file_that_has_only_one_of_two_corrected_id_numbers_keeps_the_other(server: &Server) {
    let roll = Roll::new(server);
    let identify = |name, person| json!({ "name": name, "id_number": id_number(person) });
    roll.correct(101, json!({ "owners": [identify("张三", 7), { "name": "李芳" }] }));
    roll.correct(101, json!({ "owners": [identify("张三", 1), identify("李芳", 8)] }));
    let corrected = roll.flat(101).ok(200);

    let file =
        write_file().replace("手机号", "手机号,份额").replace(PHONE, &format!("{PHONE},50%"));
    let import = roll.upload(&format!("{file}3,1,101,80.00,李芳,,,50%\n"));
    let decision = json!({ "line": 4, "action": "confirm", "code": "id_missing" });
    let request = roll.0.chair.request("POST", &format!("{import}/decisions"));
    request.header("If-Match", "\"1\"").json(&decision).send().ok(201);
    roll.take(&import, &json!({})).ok(200);

    assert_eq!(roll.flat(101).ok(200), corrected);
}

fn no_file_brings_back_a_phone_number_that_its_owner_removed(server: &Server) {
    let roll = Roll::new(server);
    let pass = roll.0.pass_by_phone("3", 101, "张三", PHONE);
    let path = format!("/api/v1/public/communities/{}/owner/phone", roll.0.id);
    server.request("DELETE", &path).header("Yepiao-Secret", &pass).send().ok(204);

    let overwrite = json!({ "overwrite": [{ "building": "3", "stair": "1", "room": "101" }] });
    assert_eq!(roll.import(&write_file()).ok(200)["changed"], false);
    assert_eq!(roll.take(&roll.upload(&write_file()), &overwrite).ok(200)["changed"], false);
    roll.import(&write_file().replace(&id_number(1), &id_number(3))).ok(201);
    assert_eq!(roll.owner(101)["phones"], json!([]));

    roll.correct(101, json!({ "owners": [{ "name": "张三", "phone": PHONE }] }));
    assert_eq!(roll.owner(101)["phones"], json!([PHONE]));
}

fn a_file_brings_back_a_phone_number_that_only_another_file_dropped(server: &Server) {
    let roll = Roll::new(server);
    roll.import(&write_file().replace(PHONE, "0431-85550017")).ok(200);

    roll.import(&write_file()).ok(200);

    assert_eq!(roll.owner(101)["phones"], json!([PHONE]));
}

fn a_namesake_with_another_id_number_is_a_buyer(server: &Server) {
    let buyer = json!({ "owners": [{ "name": "张三", "id_number": id_number(3) }] });
    let file = write_file().replace(&id_number(1), &id_number(3)).replace(PHONE, "");

    for way in ["correction", "put", "import"] {
        let roll = Roll::new(server);
        roll.correct(101, json!({ "owners": [{ "name": "张三", "is_deceased": true }] }));

        let flat = roll.0.path("roll/flats/3/1/101");
        match way {
            "correction" => roll.correct(101, buyer.clone()),
            "put" => drop(roll.0.chair.request("PUT", &flat).json(&buyer).send().ok(200)),
            _ => drop(roll.import(&file).ok(201)),
        }

        let owner = roll.owner(101);
        assert_eq!((&owner["phones"], owner.get("is_deceased")), (&json!([]), None), "{way}");
    }
}

fn a_file_removes_no_flat_unasked(server: &Server) {
    let roll = Roll::new(server);
    let file: String = write_file().split_inclusive('\n').take(2).collect();
    let import = roll.upload(&file);

    roll.take(&import, &json!({})).problem(409, "units_vanish");

    roll.take(&import, &json!({ "most_removed": 1 })).ok(201);
    roll.flat(102).problem(404, "not_found");
}

stories!(
    an_old_file_keeps_each_correction_unless_staff_choose_the_file,
    an_old_file_keeps_a_corrected_area_but_a_new_area_applies,
    an_old_file_keeps_a_death,
    an_old_file_keeps_an_id_number_that_staff_added,
    a_file_that_has_only_one_of_two_corrected_id_numbers_keeps_the_other,
    no_file_brings_back_a_phone_number_that_its_owner_removed,
    a_file_brings_back_a_phone_number_that_only_another_file_dropped,
    a_namesake_with_another_id_number_is_a_buyer,
    a_file_removes_no_flat_unasked,
);

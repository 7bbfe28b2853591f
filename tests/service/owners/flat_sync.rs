//! Reading, saving and removing a flat by its address, and what a `roll` token may not change.

use crate::builders::api_tokens::{TOKENS, token_request};
use crate::builders::claims::{self, confirm_newest};
use crate::builders::rolls::{number, set_owners};
use crate::builders::terms::{current, file, names};
use crate::builders::{SEVEN, TermCommunity, create_client, import_without_ids};
use crate::prelude::*;
use crate::support::database::count_tables;
use crate::support::exports::WORKBOOK;
use crate::support::values::{escaped, text};

const OLD_PHONE: &str = "13904317788";
const NEW_PHONE: &str = "13904310001";

fn build_roll() -> String {
    format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号,表决代表\n\
         3,2,501,89.56,张三,{},{OLD_PHONE},\n\
         3,2,502,70.10,陈国华,{},,陈国华\n\
         3,2,502,70.10,李四,{},,陈国华\n",
        number(1),
        number(2),
        number(3)
    )
}

fn owned_by(names: &[&str]) -> Value {
    json!({ "owners": names.iter().map(|name| json!({ "name": name })).collect::<Value>() })
}

fn with_phone(name: &str, phone: &str) -> Value {
    json!({ "owners": [{ "name": name, "phone": phone }] })
}

fn new_flat(name: &str) -> Value {
    json!({ "area_centi_m2": 5000, "owners": [{ "name": name }] })
}

/// A property company's client, and the chair who gave it a token.
struct Firm<'s> {
    server: &'s Server,
    community: String,
    chair: Person<'s>,
    client: Person<'s>,
}

impl<'s> Firm<'s> {
    fn new(server: &'s Server, roll: &str) -> Self {
        let (community, chair) = create_community(server);
        chair.import_roll(&community, roll.as_bytes());
        Self::of(server, &community, &chair)
    }

    fn of(server: &'s Server, community: &str, chair: &Person<'s>) -> Self {
        let client = create_client(chair, json!({ "scopes": ["roll"] }));
        Self { server, community: community.to_owned(), chair: chair.clone(), client }
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/roll/{rest}", self.community)
    }

    fn flat(&self, address: &str) -> String {
        let parts: Vec<String> = address.split('/').map(escaped).collect();
        self.path(&format!("flats/{}", parts.join("/")))
    }

    fn get(&self, address: &str) -> Answer {
        self.client.get(&self.flat(address))
    }

    fn put(&self, address: &str, body: &Value) -> Answer {
        self.client.request("PUT", &self.flat(address)).json(body).send()
    }

    fn delete(&self, address: &str) -> Answer {
        self.client.request("DELETE", &self.flat(address)).send()
    }

    fn import(&self, file: &str, options: &Value) -> Answer {
        let upload = self.client.request("POST", &self.path("imports"));
        let import = upload.raw("application/octet-stream", file.as_bytes()).send().ok(201);

        let take = self.path(&format!("imports/{}/take", text(&import["id"])));
        let take = self.client.request("POST", &take);
        take.header("If-Match", "\"1\"").json(options).send()
    }

    /// Posts to one of the flat's routes for staff, as the chair.
    fn as_chair(&self, address: &str, verb: &str, body: &Value) -> Value {
        let id = self.get(address).ok(200)["id"].take();
        self.chair.post(&self.path(&format!("units/{}/{verb}", text(&id))), body).ok(200)
    }

    fn look(&self, address: &str) -> Value {
        self.as_chair(address, "look", &json!({ "purpose": "call" }))
    }

    fn correct(&self, address: &str, mut body: Value) {
        body["reason"] = json!("看过产权证明");
        self.as_chair(address, "correct", &body);
    }

    fn register(&self, unit: &str, name: &str, becomes: &str) {
        claims::submit(self.server, &self.community, &claims::of(unit, name, NEW_PHONE));
        confirm_newest(&self.chair, &self.community, becomes);
    }

    fn newest_version(&self) -> Value {
        self.chair.get(&self.path("versions")).ok(200)["items"][0]["id"].take()
    }

    fn preview_restore(&self, version: &Value) -> Value {
        self.chair.get(&self.path(&format!("versions/{}/preview", text(version)))).ok(200)
    }

    fn restore(&self, version: &Value) -> Answer {
        let body = json!({ "base": self.newest_version(), "reason": "改错了" });
        self.chair.post(&self.path(&format!("versions/{}/restore", text(version))), &body)
    }

    fn count_writes(&self) -> [i64; 3] {
        count_tables(self.server, ["rolls", "audit_entries", "messages"])
    }

    #[track_caller]
    fn assert_outdated(&self, address: &str, body: &Value, pointer: &str) {
        let problem = self.put(address, body).problem(409, "flat_outdated");
        assert_eq!(problem["errors"][0]["pointer"], pointer, "{problem}");
    }
}

fn a_flats_link_survives_a_sale_and_an_import(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let listed = firm.client.get(&firm.path("units")).ok(200)["items"][0].take();
    let link = text(&listed["link"]);
    assert_eq!(link, firm.path("flats/3/2/501"));
    assert_eq!(firm.get("3号楼/二单元/501室").ok(200), listed);

    let buyer =
        json!({ "owners": [{ "name": "王五", "id_number": number(9), "phone": NEW_PHONE }] });
    let sold = firm.put("3号楼/2/501", &buyer).ok(200);
    assert_eq!((&sold["names"], &sold["area_centi_m2"]), (&json!("王**"), &json!(8956)));
    assert_eq!(firm.client.get(link).ok(200), sold);
    assert_eq!(firm.look("3/2/501")["owners"][0]["phones"], json!([NEW_PHONE]));

    let audit = format!("/api/v1/communities/{}/audit?limit=200", firm.community);
    let log = firm.chair.get(&audit).text;
    assert!(
        log.contains("api_token") && !log.contains("王五") && !log.contains(NEW_PHONE),
        "{log}"
    );

    firm.import(&build_roll().replace("89.56", "90.00"), &json!({})).ok(201);
    assert_eq!(firm.client.get(link).ok(200)["names"], "王**");
    assert_eq!(firm.client.get(link).ok(200)["area_centi_m2"], 9000);
    firm.get("3/2/503").problem(404, "not_found");
}

fn a_flat_can_be_added_and_removed_at_any_address(server: &Server) {
    let firm = Firm::new(server, &build_roll());

    for address in ["4/-/101", "-/-/7", "4/-/A%2FB", "4/-/50%25", "4/-/a%20b%3F%23+"] {
        let path = firm.path(&format!("flats/{address}"));
        let put = || firm.client.request("PUT", &path).json(&new_flat("王五")).send();
        let answer = put();
        let created = answer.ok(201);
        let link = text(&created["link"]);

        assert_eq!(answer.header("location"), Some(link));
        assert_eq!(put().ok(200), created);
        assert_eq!(firm.client.get(link).ok(200), created);

        firm.client.request("DELETE", link).send().ok(204);
        firm.client.get(link).problem(404, "not_found");

        let writes = firm.count_writes();
        firm.client.request("DELETE", link).send().ok(204);
        assert_eq!(firm.count_writes(), writes);
    }

    firm.delete("4/-/999").problem(404, "not_found");
    for (address, body) in [
        ("4/-/102", owned_by(&["王五"])),
        ("4/-/102", json!({ "area_centi_m2": 5000 })),
        (&format!("4/-/{}", "9".repeat(41)), new_flat("王五")),
        ("3/2/501", owned_by(&[])),
    ] {
        firm.put(address, &body).problem(422, "field_invalid");
    }
}

/// If a roll has only one building, an address may omit it.
fn deleting_a_flat_twice_spares_one_with_a_similar_address(server: &Server) {
    let first_row = format!("\n,2,501,50.00,赵六,{},,\n", number(4));
    let firm = Firm::new(server, &build_roll().replacen('\n', &first_row, 1));

    firm.delete("-/2/501").ok(204);
    firm.delete("-/2/501").ok(204);
    assert_eq!(firm.get("3/2/501").ok(200)["names"], "张**");
    assert_eq!(firm.get("-/2/502").ok(200)["building"], "3");
}

fn the_first_roll_has_to_be_imported(server: &Server) {
    let (community, chair) = create_community(server);
    let firm = Firm::of(server, &community, &chair);

    firm.get("3/2/501").problem(404, "not_found");
    firm.delete("3/2/501").problem(404, "not_found");
    firm.put("3/2/501", &new_flat("张三")).problem(409, "no_roll");
    firm.import(&build_roll(), &json!({})).ok(201);
}

fn resending_a_flat_writes_nothing_and_keeps_what_others_added(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    firm.register("3-2-501", "张三", "contact");
    let marked = json!([{ "name": "陈国华" }, { "name": "李四", "is_deceased": true }]);
    firm.correct("3/2/502", json!({ "owners": marked }));
    let before = [firm.look("3/2/501"), firm.look("3/2/502")];
    assert_eq!(before[1]["representative"], "陈国华");

    let couple = json!([
        { "name": "李四", "id_number": number(3) },
        { "name": "陳國華", "id_number": "", "phone": "" }
    ]);
    let writes = firm.count_writes();
    firm.put("3/2/501", &with_phone("张三", OLD_PHONE)).ok(200);
    firm.put("3/2/502", &json!({ "area_centi_m2": 7010, "owners": couple })).ok(200);
    firm.put("3/2/502", &firm.get("3/2/502").ok(200)).ok(200);
    for masked in ["张**", "张＊"] {
        firm.put("3/2/501", &owned_by(&[masked])).problem(422, "field_invalid");
    }
    assert_eq!(firm.count_writes(), writes);

    firm.put("3/2/502", &json!({ "area_centi_m2": 7100, "owners": couple })).ok(200);
    assert_eq!([firm.look("3/2/501"), firm.look("3/2/502")], before);
}

fn old_data_cannot_undo_a_registration_but_a_sale_applies(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    firm.register("3-2-501", "王五", "replaces");
    firm.register("3-2-502", "赵六", "joins");

    firm.assert_outdated("3/2/501", &owned_by(&["张三"]), "/owners");
    firm.assert_outdated("3/2/502", &owned_by(&["陈国华", "李四"]), "/owners");
    firm.delete("3/2/501").problem(409, "flat_outdated");

    firm.put("3/2/501", &json!({ "area_centi_m2": 9000 })).ok(200);
    assert_eq!(firm.put("3/2/501", &owned_by(&["孙七"])).ok(200)["names"], "孙**");
}

fn a_restore_keeps_a_later_registration_until_it_is_undone(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let first = firm.newest_version();
    firm.register("3-2-501", "王五", "replaces");
    let registered = firm.look("3/2/501")["owners"].take();
    firm.correct("3/2/501", json!({ "area_centi_m2": 9000 }));
    firm.correct("3/2/502", json!({ "leave_out": true }));

    let preview = firm.preview_restore(&first);
    let (changes, warning) = (&preview["changes"], &preview["warnings"][0]);
    assert_eq!(preview["changed_units"], 2);
    assert_eq!([&changes[0]["room"], &changes[1]["room"]], ["501", "502"]);
    assert_eq!(changes[0]["facets"], json!(["area"]));
    assert_eq!([&warning["code"], &warning["unit"]["room"]], ["registration_kept", "501"]);
    assert!(preview["lost_registrations"].is_null(), "{preview}");

    firm.restore(&first).ok(201);
    assert_eq!(firm.look("3/2/501")["owners"], registered);
    assert_eq!(firm.get("3/2/501").ok(200)["area_centi_m2"], 8956);
    firm.get("3/2/502").ok(200);
    firm.put("3/2/501", &owned_by(&["王五"])).ok(200);
    firm.restore(&first).ok(200);

    let list = format!("/api/v1/communities/{}/claims", firm.community);
    let claim = format!("{list}/{}", text(&firm.chair.get(&list).ok(200)["items"][0]["id"]));
    let seen = firm.chair.request("POST", &format!("{claim}/look")).send();
    let undo = json!({ "reason": "not_proven", "answer": "看错了房号", "undo": true });
    let reject = firm.chair.request("POST", &format!("{claim}/reject"));
    reject.header("If-Match", &seen.etag()).json(&undo).send().ok(200);
    assert_eq!(firm.get("3/2/501").ok(200)["names"], "张**");
}

fn a_restore_undoes_a_mistake_that_followed_a_registration(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    firm.register("3-2-501", "王五", "replaces");
    let registered = firm.newest_version();
    firm.correct("3/2/501", owned_by(&["王五", "赵六"]));

    assert_eq!(firm.preview_restore(&registered)["warnings"], json!([]));
    firm.restore(&registered).ok(201);

    assert_eq!(firm.get("3/2/501").ok(200)["names"], "王**");
}

fn old_data_cannot_undo_what_staff_corrected(server: &Server) {
    let firm = Firm::new(server, &build_roll());

    firm.chair.import_roll(&firm.community, build_roll().replace("李四", "李思").as_bytes());
    firm.assert_outdated("3/2/502", &owned_by(&["陈国华", "李四"]), "/owners");

    firm.correct("3/2/501", json!({ "area_centi_m2": 9000 }));
    firm.assert_outdated("3/2/501", &json!({ "area_centi_m2": 8956 }), "/area_centi_m2");

    firm.correct("3/2/501", with_phone("张三", ""));
    firm.assert_outdated("3/2/501", &with_phone("张三", OLD_PHONE), "/owners/0/phone");

    let with_id = |person| json!({ "owners": [{ "name": "张三", "id_number": number(person) }] });
    firm.correct("3/2/501", with_id(8));
    firm.assert_outdated("3/2/501", &with_id(1), "/owners");

    firm.correct("3/2/501", json!({ "leave_out": true }));
    firm.assert_outdated("3/2/501", &new_flat("张三"), "/owners");
}

fn an_import_with_a_roll_token_cannot_undo_what_staff_corrected(server: &Server) {
    let whole = build_roll();
    let without_501: String = whole
        .lines()
        .filter(|line| !line.contains("501,"))
        .map(|line| format!("{line}\n"))
        .collect();

    let overwrite = json!({ "overwrite": [{ "building": "3", "stair": "2", "room": "501" }] });
    let remove = json!({ "most_removed": 1 });

    for (correction, file, options) in [
        (json!({ "area_centi_m2": 9000 }), &whole, &overwrite),
        (json!({ "leave_out": true }), &whole, &overwrite),
        (owned_by(&["王五"]), &whole, &overwrite),
        (owned_by(&["王五"]), &without_501, &remove),
        (json!({ "area_centi_m2": 9000 }), &without_501, &remove),
    ] {
        let firm = Firm::new(server, &whole);
        firm.correct("3/2/501", correction);
        assert_eq!(firm.import(&whole, &json!({})).ok(200)["changed"], false);

        let problem = firm.import(file, options).problem(409, "flat_outdated");
        assert!(text(&problem["errors"][0]["detail"]).contains("501"), "{problem}");

        firm.import(&without_501.replace("70.10", "70.20"), &json!({ "keep_others": true }))
            .ok(201);
    }
}

fn an_import_with_a_roll_token_keeps_what_its_rows_omit(server: &Server) {
    let bare = format!(
        "楼栋,单元,房号,专有面积,权利人姓名,手机号\n\
         3,2,501,89.56,张三,{OLD_PHONE}\n\
         3,2,502,70.10,陈国华、李四,\n"
    );
    let firm = Firm::new(server, &build_roll());
    firm.correct("3/2/501", json!({ "use": "shop", "area_basis": "survey" }));
    firm.correct("3/2/501", with_phone("张三", ""));
    let marked = json!([{ "name": "陈国华" }, { "name": "李四", "is_deceased": true }]);
    firm.correct("3/2/502", json!({ "owners": marked }));
    let before = [firm.look("3/2/501"), firm.look("3/2/502")];

    assert_eq!(firm.import(&bare, &json!({})).ok(200)["changed"], false);

    let sold = bare.replace("89.56", "90.00").replace("陈国华", "王五");
    firm.import(&sold, &json!({})).ok(201);
    assert_eq!(firm.get("3/2/501").ok(200)["use"], "shop");
    assert_eq!(firm.look("3/2/501")["owners"], before[0]["owners"]);

    let flat = firm.look("3/2/502");
    let find = |flat: &Value, name: &str| {
        flat["owners"].as_array().unwrap().iter().find(|owner| owner["name"] == name).cloned()
    };
    assert_eq!(find(&flat, "李四"), find(&before[1], "李四"));
    assert!(find(&flat, "王五").is_some() && flat["representative"].is_null(), "{flat}");
}

fn an_import_guesses_nothing_for_a_row_that_omits_what_others_state(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    firm.correct("3/2/501", json!({ "area_basis": "survey" }));
    let import = |basis: &str| {
        let file = format!(
            "楼栋,单元,房号,专有面积,面积依据,权利人姓名,证件号码\n3,2,501,89.56,{basis},张三,{}\n",
            number(1)
        );
        firm.import(&file, &json!({ "keep_others": true }))
    };

    assert_eq!(import("").ok(200)["changed"], false);

    let kept = import("合同").ok(200);
    assert!(text(&kept["warnings"][0]["zh"]).contains("面积依据"), "{kept}");
}

fn an_import_keeps_one_voter_whose_name_it_respells(server: &Server) {
    let id = number(1);
    let file = |name: &str, second_id: &str| {
        format!(
            "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n3,2,501,80,{name},{id}\n3,2,502,80,{name},{second_id}\n"
        )
    };
    let firm = Firm::new(server, &file("陈国华", &id));

    import_without_ids(&firm.client, &firm.community, file("陳國華", "").as_bytes());

    let versions = firm.client.get(&firm.path("versions")).ok(200);
    assert_eq!(versions["items"][0]["without_parking"]["people"], 1);
    assert_eq!(firm.look("3/2/502")["owners"][0]["name"], "陳國華");
}

fn an_import_can_report_that_the_developer_has_delivered_a_flat(server: &Server) {
    let file = |heading: &str, cell: &str| {
        format!(
            "楼栋,单元,房号,专有面积,权利人姓名,证件号码{heading}\n3,2,501,80,张三,{}{cell}\n",
            number(1)
        )
    };
    let firm = Firm::new(server, &file(",建设单位持有", ",未交付"));

    assert_eq!(firm.import(&file("", ""), &json!({})).ok(200)["changed"], false);

    let version = firm.import(&file(",建设单位持有", ",否"), &json!({})).ok(201)["version"].take();
    let changes =
        firm.client.get(&firm.path(&format!("versions/{}/changes", text(&version["id"]))));
    assert!(changes.ok(200)["items"][0].to_string().contains("developer"), "{}", changes.text);
}

fn a_flat_names_the_owner_whose_data_is_wrong(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let second = |owner: Value| json!({ "owners": [{ "name": "张三" }, owner] });

    for (owner, pointer) in [
        (json!({ "name": "" }), "/owners/1/name"),
        (json!({ "name": "王五", "id_number": "12" }), "/owners/1/id_number"),
    ] {
        let problem = firm.put("3/2/501", &second(owner)).problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["pointer"], pointer);
    }

    let masked = second(json!({ "name": "王五", "id_number": "无", "phone": "139****0001" }));
    let saved = firm.put("3/2/501", &masked).ok(200);
    assert_eq!(saved["unreadable"], json!(["/owners/1/id_number", "/owners/1/phone"]));
    assert!(firm.put("3/2/501", &saved).ok(200)["unreadable"].is_null());
}

fn any_word_for_an_unknown_owner_means_the_same(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    firm.put("3/2/501", &owned_by(&["待查"])).ok(200);

    let writes = firm.count_writes();
    firm.put("3/2/501", &owned_by(&["空置"])).ok(200);

    assert_eq!(firm.count_writes(), writes);
}

fn a_flat_takes_the_phone_numbers_that_an_import_takes(server: &Server) {
    let firm = Firm::new(server, &build_roll());

    for (name, given, stored) in [
        ("王五", "0431-85550017", json!(["043185550017"])),
        ("赵六", "13904310002，13904310003", json!(["13904310002", "13904310003"])),
        ("孙七", "无", json!([])),
    ] {
        firm.put("3/2/501", &with_phone(name, given)).ok(200);
        assert_eq!(firm.look("3/2/501")["owners"][0]["phones"], stored);

        let writes = firm.count_writes();
        firm.put("3/2/501", &with_phone(name, given)).ok(200);
        assert_eq!(firm.count_writes(), writes);
    }
}

fn a_landline_does_not_replace_a_mobile_number(server: &Server) {
    let firm = Firm::new(server, &build_roll());

    firm.put("3/2/501", &with_phone("张三", "0431-85550017")).ok(200);

    assert_eq!(firm.look("3/2/501")["owners"][0]["phones"], json!([OLD_PHONE]));
}

fn removing_a_flat_first_does_not_undo_its_corrected_area(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    firm.chair.import_roll(&firm.community, build_roll().replace("89.56", "90.00").as_bytes());
    firm.delete("3/2/501").ok(204);

    let overwrite = json!({ "overwrite": [{ "building": "3", "stair": "2", "room": "501" }] });
    firm.import(&build_roll(), &overwrite).problem(409, "flat_outdated");
    firm.put("3/2/501", &json!({ "area_centi_m2": 9000, "owners": [{ "name": "张三" }] })).ok(201);
}

fn a_put_by_signed_in_staff_counts_as_their_correction(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let put = |address: &str, body: &Value| {
        firm.chair.request("PUT", &firm.flat(address)).json(body).send()
    };
    put("3/2/501", &owned_by(&["王五"])).ok(200);
    put("3/2/503", &new_flat("赵六")).ok(201);

    firm.assert_outdated("3/2/501", &owned_by(&["张三"]), "/owners");
    firm.delete("3/2/503").problem(409, "flat_outdated");
    put("3/2/501", &owned_by(&["张三"])).ok(200);

    firm.register("3-2-501", "孙七", "replaces");
    put("3/2/501", &owned_by(&["张三"])).problem(409, "flat_outdated");
}

fn an_import_does_not_bring_back_a_replaced_phone_number(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let owner = json!({ "name": "张三", "phone": NEW_PHONE, "replaces_phones": true });
    firm.correct("3/2/501", json!({ "owners": [owner] }));

    firm.import(&build_roll(), &json!({})).ok(200);

    assert_eq!(firm.look("3/2/501")["owners"][0]["phones"], json!([NEW_PHONE]));
}

fn a_token_cannot_replace_an_id_number_that_staff_added(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let with_id = |person| json!({ "owners": [{ "name": "王五", "id_number": number(person) }] });
    firm.put("3/2/501", &owned_by(&["王五"])).ok(200);
    firm.correct("3/2/501", with_id(8));

    firm.assert_outdated("3/2/501", &with_id(9), "/owners");

    firm.put("3/2/501", &owned_by(&["李四"])).ok(200);
    firm.put("3/2/501", &with_id(8)).ok(200);
}

fn two_names_are_not_stored_as_one_owner(server: &Server) {
    let firm = Firm::new(server, &build_roll());

    firm.put("3/2/501", &owned_by(&["张三、王芳"])).ok(200);

    let owners = firm.look("3/2/501")["owners"].take();
    assert_eq!((&owners[0]["name"], &owners[1]["name"]), (&json!("张三"), &json!("王芳")));
}

fn a_client_can_take_back_its_own_mistakes(server: &Server) {
    let firm = Firm::new(server, &build_roll());
    let original = json!({
        "area_centi_m2": 8956,
        "owners": [{ "name": "张三", "id_number": number(1), "phone": OLD_PHONE }]
    });

    for mistake in [with_phone("张三", NEW_PHONE), new_flat("王五")] {
        firm.put("3/2/501", &mistake).ok(200);
        firm.put("3/2/501", &original).ok(200);
        assert_eq!(firm.look("3/2/501")["owners"][0]["phones"], json!([OLD_PHONE]));
    }

    firm.import(&build_roll().replace("89.56", "98.56"), &json!({})).ok(201);
    firm.put("3/2/501", &original).ok(200);

    firm.delete("3/2/501").ok(204);
    firm.put("3/2/501", &original).ok(201);
}

fn a_roll_token_changes_nothing_while_a_roll_is_published(server: &Server) {
    let poll = PollBuilder::new(server).roll(&build_roll()).publish_roll();
    let firm = Firm::of(server, &poll.community, &poll.chair);

    let problem = firm.put("3/2/501", &owned_by(&["王五"])).problem(409, "roll_in_use");
    assert!(text(&problem["hint"]).contains("/claims"), "{problem}");
    for answer in [
        firm.put("3/2/501", &with_phone("张三", NEW_PHONE)),
        firm.put("4/-/101", &new_flat("王五")),
        firm.delete("3/2/501"),
        firm.import(&build_roll().replace("89.56", "90.00"), &json!({})),
        firm.import(&build_roll().replace(OLD_PHONE, NEW_PHONE), &json!({})),
    ] {
        answer.problem(409, "roll_in_use");
    }
    firm.put("3/2/501", &with_phone("张三", OLD_PHONE)).ok(200);

    poll.step("go-back", &json!({ "to": "draft", "reason": "名册有误" }));
    let version = firm.import(&build_roll().replace("89.56", "90.00"), &json!({})).ok(201);

    poll.step("publish-roll", &json!({ "roll_version": version["version"]["id"] }));
    firm.delete("3/2/501").problem(409, "roll_in_use");
    poll.step("cancel", &json!({ "reason": "提议人撤回" }));
    firm.delete("3/2/501").ok(204);
}

fn a_roll_token_waits_until_the_result_is_final(server: &Server) {
    let mut open = Open::new(server, 3);
    let firm = Firm::of(server, &open.poll.community, &open.poll.chair);
    let teller = open.poll.appoints("teller");
    let sell = || firm.put("1/1/101", &owned_by(&["王五"]));

    sell().problem(409, "roll_in_use");
    open.vote_in_favour(&teller, 3);
    open.count_and_publish();
    sell().problem(409, "roll_in_use");

    open.try_finalize().ok(200);
    sell().ok(200);
}

fn a_sale_that_staff_put_during_a_poll_needs_a_second_person(server: &Server) {
    let open = Open::new(server, 3);
    let poll = &open.poll;
    let client = create_client(&poll.chair, json!({}));
    let flat = format!("/api/v1/communities/{}/roll/flats/1/1/101", poll.community);
    client.request("PUT", &flat).json(&owned_by(&["王五"])).send().ok(200);

    let look = poll.chair.request("POST", &format!("{}/owner-changes/look", poll.path));
    assert_eq!(look.send().ok(200)["changes"][0]["review"]["state"], "waiting");
}

fn a_roll_token_cannot_touch_a_committee_members_flat(server: &Server) {
    let firm = Firm::new(server, &file(&[]));
    let couple = json!([{ "name": "王小明" }, { "name": "周梅", "id_number": number(500) }]);
    set_owners(&firm.chair, &firm.community, "103", &couple);
    let partners_flat = |phone: &str| {
        let owner = json!({ "name": "周梅", "id_number": number(500), "phone": phone });
        json!({ "area_centi_m2": 5000, "owners": [owner] })
    };
    firm.put("2/1/101", &partners_flat("")).ok(201);
    TermCommunity::new(server, &firm.chair, &firm.community, &SEVEN[..5], &["冯十"], 100);

    // 李四 also owns flat 110, and 冯十 is an alternate.
    for answer in [
        firm.put("1/1/101", &owned_by(&["王五"])),
        firm.put("1/1/101", &json!({ "use": "parking" })),
        firm.put("1/1/101", &with_phone("张三", NEW_PHONE)),
        firm.put("1/1/106", &owned_by(&["张三"])),
        firm.put("1/1/108", &owned_by(&["王五"])),
        firm.put("2/1/101", &partners_flat(NEW_PHONE)),
        firm.put("2/1/102", &new_flat("张三")),
        firm.delete("1/1/110"),
    ] {
        answer.problem(409, "member_flat");
    }

    let problem = firm.import(&file(&[(104, "王五")]), &json!({ "keep_others": true }));
    assert!(problem.problem(409, "member_flat")["errors"].to_string().contains("104"));
    assert_eq!(names(&current(&firm.chair, &firm.community), "sitting"), SEVEN[..5]);

    let namesake = json!({ "owners": [{ "name": "张三", "id_number": number(600) }] });
    firm.put("1/1/107", &namesake).ok(200);
    firm.put("1/1/101", &owned_by(&["张三"])).ok(200);
    firm.put("1/1/106", &owned_by(&["王五"])).ok(200);
    firm.chair.request("PUT", &firm.flat("1/1/104")).json(&owned_by(&["王五"])).send().ok(200);
}

fn a_limited_token_can_neither_sign_in_nor_see_full_names(server: &Server) {
    let Firm { chair, client, community, .. } = Firm::new(server, &build_roll());
    assert_eq!(chair.get(TOKENS).ok(200)["items"][0]["scopes"], json!(["roll"]));
    server.try_sign_in(&chair.login, &client.token).problem(403, "token_limited");

    let units = format!("/api/v1/communities/{community}/roll/units");
    let import = chair.upload_roll(&community, build_roll().replace(&number(1), "").as_bytes());
    client.get(&format!("{import}/rows?state=waiting")).ok(200);
    for request in [
        client.request("GET", &units).header("Accept", WORKBOOK),
        client.request("GET", &format!("{units}?q={}", escaped("张三"))),
        client.request("GET", &format!("{import}/rows?state=waiting&names=true")),
    ] {
        request.send().problem(403, "token_limited");
    }

    for settings in [json!({ "scopes": [] }), json!({ "scopes": ["roll"], "read_only": true })] {
        chair.post(TOKENS, &token_request(settings)).problem(422, "field_invalid");
    }
}

stories!(
    a_flats_link_survives_a_sale_and_an_import,
    a_flat_can_be_added_and_removed_at_any_address,
    deleting_a_flat_twice_spares_one_with_a_similar_address,
    the_first_roll_has_to_be_imported,
    resending_a_flat_writes_nothing_and_keeps_what_others_added,
    old_data_cannot_undo_a_registration_but_a_sale_applies,
    a_restore_keeps_a_later_registration_until_it_is_undone,
    a_restore_undoes_a_mistake_that_followed_a_registration,
    old_data_cannot_undo_what_staff_corrected,
    an_import_with_a_roll_token_cannot_undo_what_staff_corrected,
    an_import_with_a_roll_token_keeps_what_its_rows_omit,
    an_import_guesses_nothing_for_a_row_that_omits_what_others_state,
    an_import_keeps_one_voter_whose_name_it_respells,
    an_import_can_report_that_the_developer_has_delivered_a_flat,
    a_flat_names_the_owner_whose_data_is_wrong,
    any_word_for_an_unknown_owner_means_the_same,
    a_flat_takes_the_phone_numbers_that_an_import_takes,
    a_landline_does_not_replace_a_mobile_number,
    removing_a_flat_first_does_not_undo_its_corrected_area,
    a_put_by_signed_in_staff_counts_as_their_correction,
    an_import_does_not_bring_back_a_replaced_phone_number,
    a_token_cannot_replace_an_id_number_that_staff_added,
    two_names_are_not_stored_as_one_owner,
    a_client_can_take_back_its_own_mistakes,
    a_roll_token_changes_nothing_while_a_roll_is_published,
    a_roll_token_waits_until_the_result_is_final,
    a_sale_that_staff_put_during_a_poll_needs_a_second_person,
    a_roll_token_cannot_touch_a_committee_members_flat,
    a_limited_token_can_neither_sign_in_nor_see_full_names,
);

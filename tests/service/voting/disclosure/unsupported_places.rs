//! Tests the warnings for a community whose local rules are not implemented.

use super::{cast_all, open_poll};
use crate::builders::drafts::{ROLL, create_draft};
use crate::builders::notices::begun;
use crate::builders::polls::step;
use crate::builders::{Stage, list_kinds, read_list, read_sheet};
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::document::document;

const WARNING: &str = "当地领了票就算参加表决，所以结果可能不同";

fn sichuan() -> Value {
    json!({ "rules": "national", "unsupported_place": "sichuan" })
}

/// Saves a community with these fields, and returns its unsupported place.
fn save(chair: &Person<'_>, path: &str, mut fields: Value) -> Value {
    fields["name"] = json!("湖光小区");
    fields["address"] = json!("湖光路1号");
    chair.put(path, &chair.get(path).etag(), &fields).ok(200);
    chair.get(path).ok(200)["unsupported_place"].clone()
}

fn a_new_poll_is_refused_with_the_reason(server: &Server) {
    let operator = server.operator();
    let details = json!({ "name": "锦江小区", "address": "成都市锦江路1号", "rules": "national" });
    let community = operator.post("/api/v1/communities", &details).created();
    let chair = operator.add_staff(&community, "chair");
    let publish = |community: &str| {
        let path = format!("/api/v1/communities/{community}");
        let draft = create_draft(&chair, &path, &[matter("是否续聘")]);
        let poll = format!("{path}/polls/{}", draft["id"].as_str().unwrap());
        let roll = json!({ "roll_version": chair.import_version(community, ROLL) });
        (step(&chair, &poll, "publish-roll", &roll), chair.get(&format!("{poll}/road")).ok(200))
    };

    let (refused, timeline) = publish(&community);
    assert_contains(&refused.problem(409, "place_unsupported").to_string(), &[WARNING, "小区资料"]);
    assert_eq!(timeline["next"]["blockers"][0]["code"], "place_unsupported");
    assert!(!list_kinds(&read_list(&chair, &community)).contains(&"publish_roll"));

    let path = format!("/api/v1/communities/{community}/rehearsal");
    publish(&chair.request("POST", &path).send().created()).0.ok(200);
}

fn a_public_poll_goes_on_with_a_warning(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否续聘")]);
    stage.publishes(ROLL);
    save(&stage.chair, &stage.community, sichuan());

    let timeline = stage.chair.get(&format!("{}/road", stage.poll)).ok(200);
    let mut warnings = timeline["warnings"].as_array().unwrap().iter();
    let warning = warnings.find(|warning| warning["code"] == "unsupported_place").unwrap();
    assert_contains(&warning.to_string(), &[WARNING]);
    assert_eq!(warning["step"], "announce");

    stage.wait_for("roll");
    stage.step("announce", &stage.voting_dates()).ok(200);
}

fn an_edit_keeps_the_place_and_time_zone_that_it_omits(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let send = |fields: Value| save(&stage.chair, &stage.community, fields);
    send(
        json!({ "rules": "national", "unsupported_place": "sichuan", "time_zone": "Asia/Urumqi" }),
    );

    assert_eq!(send(json!({ "rules": "national" })), "sichuan");
    assert_eq!(stage.chair.get(&stage.community).ok(200)["time_zone"], "Asia/Urumqi");
    assert_eq!(send(json!({ "rules": "chongqing" })), Value::Null);
}

fn a_city_without_rules_cannot_take_those_of_its_province(server: &Server) {
    let details = json!({ "name": "南山小区", "address": "深圳市南山路1号", "rules": "guangdong" });

    let refused = server.operator().post("/api/v1/communities", &details);

    assert_eq!(refused.problem(422, "field_invalid")["errors"][0]["pointer"], "/unsupported_place");
}

fn the_result_has_a_warning_that_the_chair_cannot_remove_unnoticed(server: &Server) {
    let mut open = open_poll(server, 3);
    let community = format!("/api/v1/communities/{}", open.poll.community);
    save(&open.poll.chair, &community, sichuan());
    cast_all(&open, &[0, 0, 1]);
    open.count_and_publish();

    let read_warning = || server.get(&open.path("result")).ok(200)["place_warning"].clone();
    assert_contains(&read_warning().to_string(), &[WARNING]);
    for sheet in ["poster", "summary", "minutes"] {
        assert_contains(&read_sheet(&open, sheet), &[WARNING]);
    }
    let (_, draft) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    let turnout = "（全体 3 人、面积 240.00 ㎡），都超过三分之二，按已计入的票达到参与比例。";
    assert_contains(&draft.to_string(), &[WARNING, turnout]);

    save(&open.poll.chair, &community, json!({ "rules": "national", "unsupported_place": null }));
    assert_eq!(read_warning(), Value::Null);
    let board = server.get(&format!("/api/v1/public/communities/{}/board", open.poll.community));
    assert_eq!(board.text.matches("小区适用的规定已更改").count(), 2, "{}", board.text);
}

stories!(
    a_new_poll_is_refused_with_the_reason,
    a_public_poll_goes_on_with_a_warning,
    an_edit_keeps_the_place_and_time_zone_that_it_omits,
    a_city_without_rules_cannot_take_those_of_its_province,
    the_result_has_a_warning_that_the_chair_cannot_remove_unnoticed
);

#[test]
fn only_places_without_rules_are_offered_as_unsupported() {
    let offered = document()["components"]["schemas"]["UnsupportedPlace"]["enum"].take();
    assert_eq!(offered, json!(["shenzhen", "sichuan"]));

    let server = Server::on_sqlite();
    let details = json!({
        "name": "湖光小区", "address": "湖光路1号", "rules": "national", "unsupported_place": "x"
    });
    let refused = server.operator().post("/api/v1/communities", &details);
    assert_contains(&refused.problem(400, "bad_body").to_string(), &["shenzhen", "sichuan"]);
    assert!(!refused.text.contains("guangzhou"), "{}", refused.text);
}

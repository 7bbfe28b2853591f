//! Tests the warnings for a community whose local rules are not implemented.

use super::{cast_all, open_poll};
use crate::builders::drafts::ROLL;
use crate::builders::notices::begun;
use crate::builders::{Stage, read_sheet};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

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

fn the_chair_is_warned_before_the_roll_and_the_announcement(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let find_warning = || {
        let timeline = stage.chair.get(&format!("{}/road", stage.poll)).ok(200);
        let warnings = timeline["warnings"].as_array().unwrap();
        warnings.iter().find(|warning| warning["code"] == "unsupported_place").cloned()
    };
    assert_eq!(find_warning(), None);

    save(&stage.chair, &stage.community, sichuan());
    assert_contains(&find_warning().unwrap().to_string(), &[WARNING]);

    stage.publishes(ROLL);
    assert_eq!(find_warning().unwrap()["step"], "announce");
}

fn an_older_client_keeps_the_place_unless_it_chooses_local_rules(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let send = |fields: Value| save(&stage.chair, &stage.community, fields);
    send(sichuan());

    assert_eq!(send(json!({ "rules": "national" })), "sichuan");
    assert_eq!(send(json!({ "rules": "chongqing", "unsupported_place": "sichuan" })), Value::Null);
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
    the_chair_is_warned_before_the_roll_and_the_announcement,
    an_older_client_keeps_the_place_unless_it_chooses_local_rules,
    the_result_has_a_warning_that_the_chair_cannot_remove_unnoticed
);

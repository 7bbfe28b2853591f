//! Tests of which boards get a notice, and which copy each of them gets.

use crate::builders::notices::{begun, filled, seen};
use crate::builders::{publish_paper_poll, request_freeze};
use crate::prelude::*;
use crate::support::values::escaped;

const ROLL: &str = "楼栋,单元,房号,用途,专有面积,权利人姓名\n\
    1,1,101,住宅,80.00,张三\n2,1,201,住宅,81.00,李四\n10,1,301,住宅,82.00,王五\n\
    车库,,B12,车位,12.00,赵六\n";
const GARAGE: &str = "车库公告栏";

/// Freezes the roll's notice, and returns its path and content.
fn freeze_roll_notice(poll: &Announced<'_>, places: &[&str]) -> (String, Value) {
    let (notice, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "roll" }));
    poll.chair.put(&notice, "\"1\"", &filled(&draft, &json!(places))).ok(200);

    let frozen = request_freeze(&poll.chair, &notice, "\"2\"").ok(200);
    (notice, frozen)
}

fn drop_place(poll: &Announced<'_>, notice: &str, place: &str) -> Answer {
    let body = json!({ "place": place, "reason": "没有公告栏" });
    poll.chair.post(&format!("{notice}/drop-place"), &body)
}

fn list_default_places(poll: &Announced<'_>) -> Value {
    begun(&poll.chair, &poll.path, &json!({ "kind": "group_formed" })).1["places"].clone()
}

fn a_garage_is_not_a_board_by_default(server: &Server) {
    let poll = publish_paper_poll(server, ROLL);

    assert_eq!(list_default_places(&poll), json!(["1栋公告栏", "2栋公告栏", "10栋公告栏"]));
}

fn only_the_main_board_gets_every_flat(server: &Server) {
    let poll = publish_paper_poll(server, ROLL);
    let places = ["1栋公告栏", "二号楼1单元门口", "1号门", "10栋公告栏", "西门"];
    let (notice, frozen) = freeze_roll_notice(&poll, &places);

    let html = poll.chair.get(&format!("{notice}/sheet?boards=true")).text;
    let copies: Vec<&str> = html.split("class=\"page notice").skip(1).collect();
    let list_flats = |copy: &&str| -> Vec<&str> {
        let flats = ["1单元101", "1单元201", "1单元301"];
        flats.into_iter().filter(|flat| copy.contains(&format!("{flat}<small>"))).collect()
    };
    let expected: [&[&str]; 5] =
        [&["1单元101", "1单元201", "1单元301"], &["1单元101"], &["1单元201"], &["1单元301"], &[]];
    assert_eq!(copies.iter().map(list_flats).collect::<Vec<_>>(), expected);
    assert_eq!(frozen["main_place"], "1号门");
    assert!(copies[1..].iter().all(|copy| copy.contains("全部附件贴在1号门")));

    let single = poll.chair.get(&format!("{notice}/sheet")).text;
    assert_eq!(single.matches("class=\"page notice").count(), 1);
}

fn a_board_is_dropped_in_public_and_can_be_restored(server: &Server) {
    let poll = publish_paper_poll(server, ROLL);
    let (notice, frozen) = freeze_roll_notice(&poll, &["1栋公告栏", GARAGE]);
    let query = format!("place={}&seen=hangs", escaped("1栋公告栏"));
    let posting = seen(&poll.chair, &notice, &query).ok(201);

    let refused = drop_place(&poll, &notice, "1栋公告栏").problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "has_photos");

    drop_place(&poll, &notice, GARAGE).ok(200);
    let digest = frozen["digest"].as_str().unwrap();
    let public = server.get(&format!("/api/v1/public/notices/{digest}")).ok(200);
    assert_eq!(public["hung"]["since"], posting["at"]);
    assert_eq!(public["dropped_places"][0]["reason"], "没有公告栏");
    assert_eq!(list_default_places(&poll), json!(["1栋公告栏"]));

    let restore = format!("{notice}/restore-place");
    let restored = poll.chair.post(&restore, &json!({ "place": GARAGE })).ok(200);
    assert_eq!(restored["hung"], json!({ "missing": [GARAGE], "interrupted": [] }));
}

fn the_last_board_cannot_be_dropped(server: &Server) {
    let poll = publish_paper_poll(server, ROLL);
    let (notice, _) = freeze_roll_notice(&poll, &[GARAGE]);

    let refused = drop_place(&poll, &notice, GARAGE).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "last_place");
}

stories!(
    a_garage_is_not_a_board_by_default,
    only_the_main_board_gets_every_flat,
    a_board_is_dropped_in_public_and_can_be_restored,
    the_last_board_cannot_be_dropped,
);

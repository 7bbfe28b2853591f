//! Tests the ballot order of candidates whose names have no strokes.

use crate::builders::nominations::{form, id_number};
use crate::builders::{Nominee, next_code};
use crate::prelude::*;

fn nominate_all<'s>(server: &'s Server, names: &[&str]) -> Election<'s> {
    let mut rows = vec!["楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号".to_owned()];
    for (serial, name) in (1..).zip(names) {
        rows.push(format!("1,1,10{serial},80.00,{name},{},1390000000{serial}", id_number(serial)));
    }
    let election = Election::nominating_on(server, &rows.join("\n"));

    for (serial, name) in (1..).zip(names) {
        let room = format!("10{serial}");
        let sent = election.request_code(&room, name).ok(202);
        let code = next_code(server, &format!("1390000000{serial}"), 0);
        let nomination = election.try_nominate(&room, name, &sent["challenge"], &code, &form());
        election.accept(&Nominee::of(&nomination.ok(201)));
    }
    election
}

fn publish_in_order(election: &Election<'_>, names: &[&str]) -> Answer {
    let proposal = election.chair.get(&format!("{}/candidates", election.path())).ok(200);
    let groups = proposal["groups"].as_array().unwrap();
    let candidates: Vec<&Value> =
        groups.iter().flat_map(|group| group["members"].as_array().unwrap()).collect();
    let order: Vec<&Value> = names
        .iter()
        .map(|name| &candidates.iter().find(|entry| entry["name"] == *name).unwrap()["number"])
        .collect();

    let body = json!({ "rule": "strokes", "order": order, "reason": "外文姓名无笔画" });
    election.step("publish-candidates", &body)
}

fn only_the_latin_name_can_be_placed_by_hand(server: &Server) {
    let reversed = ["David Lee", "魏东", "赵海", "李建", "王芳", "丁一鸣"];
    let election = nominate_all(server, &reversed);

    publish_in_order(&election, &reversed).problem(422, "order_wrong");

    let placed = ["丁一鸣", "王芳", "李建", "David Lee", "赵海", "魏东"];
    publish_in_order(&election, &placed).ok(200);
    assert_eq!(election.names(), placed);
    assert_eq!(election.candidates().ok(200)["undecided"], json!([["David Lee"]]));
}

fn latin_names_go_last_in_alphabetical_order_without_a_reason(server: &Server) {
    let election = nominate_all(server, &["David Lee", "魏东", "Anna Smith", "丁一鸣"]);

    election.step("publish-candidates", &json!({ "rule": "strokes" })).ok(200);

    assert_eq!(election.names(), ["丁一鸣", "魏东", "Anna Smith", "David Lee"]);
    assert_eq!(election.candidates().ok(200)["undecided"], json!([]));
}

stories!(
    only_the_latin_name_can_be_placed_by_hand,
    latin_names_go_last_in_alphabetical_order_without_a_reason
);

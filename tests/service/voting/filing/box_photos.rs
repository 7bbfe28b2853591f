//! Photos of the opening of the boxes, which the filing needs.

use serde_json::json;

use crate::stories;
use crate::support::server::Server;
use crate::upkeep::tasks::{list_kinds, read_list};
use crate::voting::paper::{Desk, tally, weight};

fn the_chair_adds_the_photos_that_the_tellers_forgot_but_removes_none(server: &Server) {
    let mut desk = Desk::new(server, 4, &[], 1);
    desk.votes(0);
    desk.uploads(&desk.open.poll.chair, "boxes").problem(403, "forbidden");
    let weight = weight(1, desk.area(&[0]));
    desk.closes();
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    desk.counts(&tally([0, 1, 0, 0], &weight, &weight));

    let chair = &desk.open.poll.chair;
    let read_gap = || {
        let filing = chair.get(&desk.at("filing")).ok(200);
        let gap = filing["gaps"].as_array().unwrap().iter().find(|gap| gap["key"] == "boxes");
        json!([gap.map(|gap| &gap["zh"]), filing["lacks_box_photos"]])
    };
    let is_asked =
        || list_kinds(&read_list(chair, &desk.open.poll.community)).contains(&"upload_box_photos");
    assert_eq!((read_gap(), is_asked()), (json!(["缺开箱照片", true]), true));
    desk.uploads(&chair.brings(&desk.open.poll.community, "auditor"), "boxes")
        .problem(403, "forbidden");
    desk.uploads(chair, "offline").problem(403, "forbidden");
    let photo = desk.uploads(chair, "boxes").ok(201);
    assert_eq!((read_gap(), is_asked()), (json!([null, false]), false));
    assert_eq!(chair.get(&desk.at("papers/boxes")).ok(200)["photos"], 1);
    let path = desk.at(&format!("documents/boxes/{}", photo["id"].as_str().unwrap()));
    chair.request("DELETE", &path).send().problem(403, "forbidden");

    let name = chair.get("/api/v1/me").ok(200)["name"].as_str().unwrap().to_owned();
    let files = super::bundle::unzip(chair.get(&desk.at("filing/bundle")).bytes);
    let texts: String =
        files.values().filter_map(|bytes| std::str::from_utf8(bytes).ok()).collect();
    let (_, caption) = texts.split_once("计票/开箱照片-1.pdf　2026年").unwrap();
    assert!(
        caption.split('<').next().unwrap().contains(&format!("{name}在计票完成以后补传")),
        "{caption}"
    );
}

stories!(the_chair_adds_the_photos_that_the_tellers_forgot_but_removes_none);

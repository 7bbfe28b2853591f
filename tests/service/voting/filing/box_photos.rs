//! Tests of the photos that document the opening of ballot boxes for the filing.

use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, list_kinds, read_list};
use crate::prelude::*;

fn the_chair_can_add_missing_ballot_box_photos_but_not_delete_them(server: &Server) {
    let mut desk = Desk::new(server, 4, &[], 1);
    desk.votes(0);
    desk.upload_document(&desk.open.poll.chair, "boxes").problem(403, "forbidden");
    let weight = weight(1, desk.area(&[0]));
    desk.closes();
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    desk.count_and_decrypt(&tally([0, 1, 0, 0], &weight, &weight));

    let chair = &desk.open.poll.chair;
    let read_gap = || {
        let filing = chair.get(&desk.poll_path("filing")).ok(200);
        let gap = filing["gaps"].as_array().unwrap().iter().find(|gap| gap["key"] == "boxes");
        json!([gap.map(|gap| &gap["zh"]), filing["lacks_box_photos"]])
    };
    let has_task =
        || list_kinds(&read_list(chair, &desk.open.poll.community)).contains(&"upload_box_photos");
    assert_eq!((read_gap(), has_task()), (json!(["缺开箱照片", true]), true));

    desk.upload_document(&chair.add_staff(&desk.open.poll.community, "auditor"), "boxes")
        .problem(403, "forbidden");
    desk.upload_document(chair, "offline").problem(403, "forbidden");
    let photo = desk.upload_document(chair, "boxes").ok(201);
    assert_eq!((read_gap(), has_task()), (json!([null, false]), false));
    assert_eq!(chair.get(&desk.poll_path("papers/boxes")).ok(200)["photos"], 1);

    let path = desk.poll_path(&format!("documents/boxes/{}", photo["id"].as_str().unwrap()));
    chair.request("DELETE", &path).send().problem(403, "forbidden");

    let name = chair.get("/api/v1/me").ok(200)["name"].as_str().unwrap().to_owned();
    let files = crate::support::exports::unzip(chair.get(&desk.poll_path("filing/bundle")).bytes);
    let texts: String =
        files.values().filter_map(|bytes| std::str::from_utf8(bytes).ok()).collect();
    let (_, caption) = texts.split_once("计票/开箱照片-1.pdf　2026年").unwrap();
    assert!(
        caption.split('<').next().unwrap().contains(&format!("{name}在计票完成以后补传")),
        "{caption}"
    );
}

stories!(the_chair_can_add_missing_ballot_box_photos_but_not_delete_them);

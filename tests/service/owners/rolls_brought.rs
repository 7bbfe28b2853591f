//! Tests of rolls that contain unfamiliar terms, development phases or villas.

use crate::builders::drafts::create_draft;
use crate::builders::rolls::{CODED, explain};
use crate::builders::{claims, make_key};
use crate::prelude::*;
use crate::support::values::escaped;

const ROLL_WITH_PHASES: &str = "期数,楼栋,房号,面积,业主,身份证\n1,3,101,80,张三,990104194702218134\n2,3,101,70,李四,990104196705178472\n\
    2,8号别墅,,300,王五,99010419781216883X\n";

fn a_decision_about_a_word_is_remembered_per_community_and_can_be_undone(server: &Server) {
    let operator = server.operator();
    let [community, other] = ["湖光小区", "南湖小区"].map(|name| operator.create_community(name));
    let [chair, neighbour] = [&community, &other].map(|own| operator.add_staff(own, "chair"));
    let words = format!("/api/v1/communities/{community}/roll/words");

    for (file, by_undoing) in
        [(CODED, false), ("房号,面积,业主,身份证\n101,80,张三,990104********8134\n", true)]
    {
        let first = chair.upload_roll(&community, file.as_bytes());
        let id = explain(&chair, &first);
        let next = chair.upload_roll(&community, file.as_bytes());
        let preview = chair.get(&next).ok(200)["preview"].clone();
        assert_eq!((&preview["waiting"], &preview["units"]["residential"]), (&json!(0), &json!(1)));
        assert!(preview["notes"].to_string().contains("按先前的决定"), "{preview}");
        assert_eq!(
            neighbour.get(&neighbour.upload_roll(&other, file.as_bytes())).ok(200)["preview"]["waiting"],
            1
        );
        assert_eq!(chair.get(&words).ok(200)["words"][0]["id"], id);
        let path =
            if by_undoing { format!("{first}/decisions/{id}") } else { format!("{words}/{id}") };
        chair.request("DELETE", &path).header("If-Match", "\"2\"").send().ok(204);
        assert_eq!(chair.get(&next).ok(200)["preview"]["waiting"], 1);
    }
}

fn phase_and_villa_names_are_preserved_from_import_to_voting_slip(server: &Server) {
    let poll = Announced::asking(server, ROLL_WITH_PHASES, &json!([matter("是否选聘绿园物业")]));
    let chair = &poll.chair;
    let community = format!("/api/v1/communities/{}", poll.community);

    // The roll of an announced poll is no longer public.
    let second = create_draft(chair, &community, &[matter("是否换电梯")]);
    let second = second["id"].as_str().unwrap();
    let version = &chair.get(&format!("{community}/roll/versions")).ok(200)["items"][0]["id"];
    let publish = chair
        .request("POST", &format!("{community}/polls/{second}/publish-roll"))
        .header("If-Match", "\"1\"");
    publish.json(&json!({ "roll_version": version })).send().ok(200);

    for (typed, name) in [("2期3号楼101室", "李**"), ("一期3-101", "张**"), ("二期8号别墅", "王**")]
    {
        let found = server
            .get(&format!("/api/v1/public/polls/{second}/roll?room={}", escaped(typed)))
            .ok(200);
        assert_eq!(found["voters"]["items"][0]["name"], name, "{typed}: {found}");
        chair.get(&format!("{community}/roll/card?unit={}", escaped(typed))).ok(200);
        let listed = chair.get(&format!("{community}/roll/units?q={}", escaped(typed))).ok(200);
        assert_eq!(listed["items"].as_array().unwrap().len(), 1, "{typed}: {listed}");
    }

    claims::submit(
        server,
        &poll.community,
        &claims::of("第2期3#101", "李四", "８６１３８０４３１２３４５"),
    );
    assert!(chair.get(&format!("{community}/claims")).text.contains("二期3栋"));

    chair
        .post(
            &format!("{}/voters", poll.path),
            &json!({ "made_by": "service", "because": "业主同意" }),
        )
        .ok(201);
    make_key(server, &poll);
    poll.prepares();

    let printed = chair.post(&format!("{}/slips/print", poll.path), &json!({})).ok(200);
    let rooms: Vec<_> =
        printed["slips"].as_array().unwrap().iter().map(|slip| &slip["room"]).collect();
    assert_eq!(rooms, ["一期3栋-101", "二期3栋-101", "二期8号别墅-整栋"]);
}

fn a_partial_file_uses_the_building_names_of_the_roll(server: &Server) {
    let (community, chair) = create_community(server);

    let one = "期数,楼栋,房号,面积,业主,身份证\n2,3,101,70,李四,990104196705178472\n";
    chair.import_roll(&community, one.as_bytes());
    let card = chair
        .get(&format!("/api/v1/communities/{community}/roll/card?unit={}", escaped("二期3栋101")));
    assert!(card.ok(200).to_string().contains(r#""building":"3""#), "{}", card.text);

    let take = chair.request(
        "POST",
        &format!("{}/take", chair.upload_roll(&community, ROLL_WITH_PHASES.as_bytes())),
    );
    take.header("If-Match", "\"1\"").json(&json!({ "most_removed": 1 })).send().ok(201);
    let changes =
        chair.get(&format!("{}/changes", chair.upload_roll(&community, one.as_bytes()))).ok(200);
    assert_eq!((&changes["added"], &changes["changed"]), (&json!(0), &json!(0)));
}

stories!(
    a_decision_about_a_word_is_remembered_per_community_and_can_be_undone,
    phase_and_villa_names_are_preserved_from_import_to_voting_slip,
    a_partial_file_uses_the_building_names_of_the_roll
);

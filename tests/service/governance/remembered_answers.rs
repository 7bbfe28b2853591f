//! Tests of what a remembered owner can do in a consultation, and of the cost share that owners
//! see.

use crate::builders::consultations::{name_of, phone_of, publish};
use crate::builders::{Browser, ListCommunity};
use crate::prelude::*;

fn publish_lift(community: &ListCommunity<'_>) -> String {
    let scope = json!([{ "building": "3" }]);
    let convener = "residents_committee";
    publish(
        community,
        &json!({
            "purpose": "signed_vote",
            "title": "加装电梯",
            "text": "见方案",
            "extent": scope,
            "days": 30,
            "convener": convener
        }),
    )
}

fn flat(room: u32) -> Value {
    json!({ "building": "3", "stair": "1", "room": room.to_string() })
}

fn a_remembered_owner_needs_a_code_for_recorded_votes_but_not_for_surveys_or_comments(
    server: &Server,
) {
    let mut community = ListCommunity::new(server);
    let vote = publish_lift(&community);
    community.wait_days(27);
    let questions = json!([{ "text": "建在哪里？", "options": ["北门", "地库"] }]);
    let survey = publish(
        &community,
        &json!({ "purpose": "opinion", "title": "充电棚", "questions": questions }),
    );
    let draft = publish(
        &community,
        &json!({ "purpose": "comments", "title": "停车办法", "text": "先到先停。" }),
    );

    let browser = Browser::new(server, &community.id);
    let with_code = browser.sign_in(&flat(201), &name_of(201), &phone_of(201));
    let remembered = browser.resume();

    let first = json!({ "answers": [0] });
    assert_eq!(community.answer(&survey, &with_code, &first).ok(200)["line"]["marks"], json!([]));
    assert_eq!(
        community.answer(&survey, &remembered, &json!({ "answers": [1] })).ok(200)["line"]["marks"],
        json!(["remembered"])
    );
    community.answer(&draft, &remembered, &json!({ "comment": { "text": "车位太少" } })).ok(200);
    assert_eq!(community.read(&draft, "lines")["items"][0]["marks"], json!(["remembered"]));

    community.step(&survey, "close").ok(200);
    assert!(
        community
            .chair
            .get(&community.path(&format!("{survey}/sheets/table")))
            .text
            .contains("未另收验证码")
    );

    community.answer(&vote, &remembered, &first).problem(403, "owner_code_needed");
    community.answer(&vote, &with_code, &first).ok(200);
    community.own(&vote, &remembered).problem(403, "owner_code_needed");
    community
        .answer(&vote, &remembered, &json!({ "withdraw": true }))
        .problem(403, "owner_code_needed");
}

fn an_owner_sees_the_cost_share_of_their_own_flat(server: &Server) {
    let community = ListCommunity::new(server);
    let vote = publish_lift(&community);
    let passes = [101, 201, 601].map(|room| community.pass("3", room, room));
    let list_shares = || {
        passes
            .iter()
            .map(|pass| community.own(&vote, pass).ok(200)["share"].take())
            .collect::<Vec<_>>()
    };
    assert_eq!(list_shares(), [Value::Null, Value::Null, Value::Null]);

    let payers =
        json!([{ "unit": flat(201), "weight": 100 }, { "unit": flat(601), "weight": 300 }]);
    community
        .chair
        .post(
            &community.path(&format!("{vote}/shares")),
            &json!({ "amount": 1_000, "payers": payers }),
        )
        .ok(200);
    assert_eq!(list_shares(), [json!(0), json!(250), json!(750)]);

    // Saving the shares again invalidates the cache.
    let payers =
        json!([{ "unit": flat(101), "weight": 100 }, { "unit": flat(601), "weight": 100 }]);
    community
        .chair
        .post(
            &community.path(&format!("{vote}/shares")),
            &json!({ "amount": 1_000, "payers": payers }),
        )
        .ok(200);
    assert_eq!(list_shares(), [json!(500), json!(0), json!(500)]);
}

stories!(
    a_remembered_owner_needs_a_code_for_recorded_votes_but_not_for_surveys_or_comments,
    an_owner_sees_the_cost_share_of_their_own_flat,
);

//! Tests of what a remembered owner can do in a consultation, and of the cost share that owners
//! see.

use serde_json::{Value, json};

use crate::governance::named_lists::{Estate, name_of, phone_of};
use crate::stories;
use crate::support::owner::Browser;
use crate::support::server::Server;

fn publish(estate: &Estate<'_>, body: &Value) -> String {
    let list = estate.draft(body);
    estate.step(&list, "publish").ok(200);
    list
}

fn publish_lift(estate: &Estate<'_>) -> String {
    let extent = json!([{ "building": "3" }]);
    let convener = "residents_committee";
    publish(
        estate,
        &json!({
            "purpose": "signed_vote",
            "title": "加装电梯",
            "text": "见方案",
            "extent": extent,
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
    let mut estate = Estate::new(server);
    let vote = publish_lift(&estate);
    estate.wait_days(27);
    let questions = json!([{ "text": "建在哪里？", "options": ["北门", "地库"] }]);
    let survey = publish(
        &estate,
        &json!({ "purpose": "opinion", "title": "充电棚", "questions": questions }),
    );
    let draft = publish(
        &estate,
        &json!({ "purpose": "comments", "title": "停车办法", "text": "先到先停。" }),
    );

    let browser = Browser::new(server, &estate.community);
    let with_code = browser.sign_in(&flat(201), &name_of(201), &phone_of(201));
    let remembered = browser.resume();

    let first = json!({ "answers": [0] });
    assert_eq!(estate.answer(&survey, &with_code, &first).ok(200)["line"]["marks"], json!([]));
    assert_eq!(
        estate.answer(&survey, &remembered, &json!({ "answers": [1] })).ok(200)["line"]["marks"],
        json!(["remembered"])
    );
    estate.answer(&draft, &remembered, &json!({ "comment": { "text": "车位太少" } })).ok(200);
    assert_eq!(estate.read(&draft, "lines")["items"][0]["marks"], json!(["remembered"]));

    estate.step(&survey, "close").ok(200);
    assert!(
        estate
            .chair
            .get(&estate.path(&format!("{survey}/sheets/table")))
            .text
            .contains("未另收验证码")
    );

    estate.answer(&vote, &remembered, &first).problem(403, "owner_code_needed");
    estate.answer(&vote, &with_code, &first).ok(200);
    estate.own(&vote, &remembered).problem(403, "owner_code_needed");
    estate
        .answer(&vote, &remembered, &json!({ "withdraw": true }))
        .problem(403, "owner_code_needed");
}

fn an_owner_sees_the_cost_share_of_their_own_flat(server: &Server) {
    let estate = Estate::new(server);
    let vote = publish_lift(&estate);
    let passes = [101, 201, 601].map(|room| estate.pass("3", room, room));
    let list_shares = || {
        passes
            .iter()
            .map(|pass| estate.own(&vote, pass).ok(200)["share"].take())
            .collect::<Vec<_>>()
    };
    assert_eq!(list_shares(), [Value::Null, Value::Null, Value::Null]);

    let payers =
        json!([{ "unit": flat(201), "weight": 100 }, { "unit": flat(601), "weight": 300 }]);
    estate
        .chair
        .post(
            &estate.path(&format!("{vote}/shares")),
            &json!({ "amount": 1_000, "payers": payers }),
        )
        .ok(200);
    assert_eq!(list_shares(), [json!(0), json!(250), json!(750)]);

    // Saving the shares again invalidates the cache.
    let payers =
        json!([{ "unit": flat(101), "weight": 100 }, { "unit": flat(601), "weight": 100 }]);
    estate
        .chair
        .post(
            &estate.path(&format!("{vote}/shares")),
            &json!({ "amount": 1_000, "payers": payers }),
        )
        .ok(200);
    assert_eq!(list_shares(), [json!(500), json!(0), json!(500)]);
}

stories!(
    a_remembered_owner_needs_a_code_for_recorded_votes_but_not_for_surveys_or_comments,
    an_owner_sees_the_cost_share_of_their_own_flat,
);

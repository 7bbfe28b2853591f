//! Tests of what owners see while a poll is being prepared: early notices, and texts with their
//! template hints removed.

use crate::builders::drafts::{DAY, ROLL, election};
use crate::builders::notices::{begun, filled, frozen};
use crate::builders::{Stage, request_freeze, rfc3339};
use crate::prelude::*;
use crate::support::database::alter;

const HINT: &str = "【本文按范本起草，不是法律意见。请按本小区情况和本地规定修改，交律师或街道办事处审阅后，删去这一行。】";

fn frozen_notices_are_public_while_the_poll_is_still_a_draft(server: &Server) {
    let stage = Stage::new(server, &[matter("是否换电梯")]);
    let public = format!("/api/v1/public/polls/{}", stage.id);
    begun(&stage.chair, &stage.poll, &json!({ "kind": "group_formed" }));
    server.get(&format!("{public}/notices")).problem(404, "not_found");

    let (_, notice) = frozen(&stage.chair, &stage.poll, &json!(["东门"]));
    let listed = server.get(&format!("{public}/notices")).ok(200);
    assert_eq!(
        (listed["items"].as_array().unwrap().len(), &listed["items"][0]["digest"]),
        (1, &notice["digest"])
    );

    // The agenda is still a draft, so there is nothing to object to online.
    server.get(&public).problem(404, "not_found");
    assert!(!notice.to_string().contains("在网上提出"), "{notice}");
}

fn template_hints_are_stripped_from_items_and_notices(server: &Server) {
    let mut item = matter("是否通过《管理规约》");
    item["text"] = json!(format!(
        "管理规约（草案）\r\n{HINT}\r\n第一条　【共有部分】归全体业主。{HINT}\n第二条"
    ));
    let stage = Stage::new(server, &[item]);
    assert_eq!(
        stage.seen()["items"][0]["text"],
        "管理规约（草案）\n第一条　【共有部分】归全体业主。\n第二条"
    );

    let (notice, draft) = begun(&stage.chair, &stage.poll, &json!({ "kind": "group_formed" }));
    let mut body = filled(&draft, &json!(["东门"]));
    body["parts"][3]["text"] = json!(format!("{HINT}\n筹备组已于【请填写：哪天】成立。"));
    let saved = stage.chair.put(&notice, "\"1\"", &body).ok(200);
    assert_eq!(saved["parts"][3]["text"], "筹备组已于【请填写：哪天】成立。");
    let refused = request_freeze(&stage.chair, &notice, "\"2\"").problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/parts/3/text");
}

fn a_template_hint_in_a_stored_draft_is_removed_at_the_announcement(server: &Server) {
    let mut item = matter("是否通过《管理规约》");
    item["text"] = json!("管理规约（草案）\n第一条");
    let stage = Stage::new(server, &[item]);
    alter(
        server,
        &format!(
            "UPDATE polls SET items = replace(items, '第一条', '{HINT}\\n第一条　爱护公物。')"
        ),
    );
    assert_eq!(stage.seen()["items"][0]["text"], "管理规约（草案）\n第一条　爱护公物。");

    stage.publishes(ROLL);
    let now = server.now().as_millisecond();
    let days = json!({
        "opens": rfc3339(now + 20 * DAY),
        "closes": rfc3339(now + 30 * DAY),
        "override_reason": "街道同意"
    });
    stage.step("announce", &days).ok(200);
    for rest in ["", "/package.json"] {
        let public = server.get(&format!("/api/v1/public/polls/{}{rest}", stage.id)).text;
        assert!(public.contains("爱护公物") && !public.contains("范本"), "{public}");
    }
}

fn changing_the_seat_count_causes_a_warning_until_the_call_for_candidates_is_corrected(
    server: &Server,
) {
    let poll = Election::nominating(server);
    let chair = &poll.chair;
    let path = poll.path();
    let elect = |alternates: u16| {
        let mut item = election();
        item["seats"] = json!(5);
        item["alternates"] = json!(alternates);
        chair
            .put(
                &path,
                &chair.get(&path).etag(),
                &json!({ "title": "首次业主大会", "items": [item] }),
            )
            .ok(200);
    };
    let publish = |kind: &Value| {
        let (notice, draft) = begun(chair, &path, kind);
        chair.put(&notice, "\"1\"", &filled(&draft, &json!(["东门"]))).ok(200);
        request_freeze(chair, &notice, "\"2\"").ok(200)
    };
    let find_warning = || {
        let timeline = chair.get(&format!("{path}/road")).ok(200);
        timeline["warnings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|warning| warning["code"] == "seats_changed")
            .map(Value::to_string)
    };

    elect(2);
    let call = publish(&json!({ "kind": "call_for_candidates" }));
    assert_eq!(find_warning(), None);

    elect(0);
    assert!(find_warning().unwrap().contains("应选 5 人，候补不超过 2 人"));

    publish(&json!({ "kind": "correction", "corrects": call["digest"] }));
    assert_eq!(find_warning(), None);
}

stories!(
    a_template_hint_in_a_stored_draft_is_removed_at_the_announcement,
    frozen_notices_are_public_while_the_poll_is_still_a_draft,
    template_hints_are_stripped_from_items_and_notices,
    changing_the_seat_count_causes_a_warning_until_the_call_for_candidates_is_corrected
);

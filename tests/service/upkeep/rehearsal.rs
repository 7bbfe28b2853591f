//! Tests rehearsals: practice copies of a community that are clearly marked and can be deleted
//! without a trace.

use crate::builders::drafts::create_draft;
use crate::builders::nominations::id_number;
use crate::builders::{Stage, claims, polls, rfc3339};
use crate::prelude::*;

/// Four flats of three voters: one owns two of them, and two own one together.
fn roll() -> String {
    let owners = [
        ("101", "张三", 1, ""),
        ("102", "李四", 2, ""),
        ("201", "李四", 2, ""),
        ("202", "王小明", 3, "50%"),
        ("202", "赵六", 4, "50%"),
    ];
    let row = |(room, name, id, share)| {
        format!("3,2,{room},80,{name},{},1390431000{id},{share}\n", id_number(id))
    };
    format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号,份额\n{}", owners.map(row).concat())
}

fn a_rehearsal_copies_the_flats_but_not_the_real_owners(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let community = stage.community.rsplit('/').next().unwrap();
    let rehearse = format!("{}/rehearsal", stage.community);
    let chair = &stage.chair;
    chair.post(&rehearse, &json!({})).problem(409, "no_roll");

    let version = chair.import_roll(community, roll().as_bytes());
    let made = chair.request("POST", &rehearse).send().ok(201);
    assert_eq!(
        (&made["name"], &made["rehearsal_of"]),
        (&json!("【彩排，不作数】湖光小区"), &json!(community))
    );
    chair.post(&rehearse, &json!({})).problem(409, "rehearsal_runs");

    // The copy has the same votes and areas. Its fictitious owners all have the creator's phone
    // number.
    let own = format!("/api/v1/communities/{}", made["id"].as_str().unwrap());
    chair.request("POST", &format!("{own}/rehearsal")).send().problem(409, "rehearsal_runs");
    let copied = chair.get(&format!("{own}/roll/versions")).ok(200)["items"][0].clone();
    let voters = |at: &str, version: &Value| {
        chair.get(&format!("{at}/roll/versions/{}/voters", version["id"].as_str().unwrap())).ok(200)
    };
    let mut real = voters(&stage.community, &version);
    let mut made_up = voters(&own, &copied);
    let names = |list: &mut Value| {
        list["items"]
            .as_array_mut()
            .unwrap()
            .iter_mut()
            .map(|voter| voter["name"].take())
            .collect::<Vec<_>>()
    };

    assert_eq!(names(&mut real)[..2], ["张**", "李**"]);
    assert!(!json!(names(&mut made_up)).to_string().contains(['张', '李', '王', '赵']));
    assert_eq!(real, made_up);

    let units = chair.get(&format!("{own}/roll/units")).ok(200);
    let unit = units["items"][0]["id"].as_str().unwrap();
    let looked =
        chair.post(&format!("{own}/roll/units/{unit}/look"), &json!({ "purpose": "call" })).ok(200);
    assert_eq!(
        (&looked["owners"][0]["name"], &looked["owners"][0]["phones"]),
        (&json!("乙秋实"), &json!(["13804312345"])),
        "{looked}"
    );
    assert_eq!(looked["owners"][0]["last_four"], "0001");

    // Rehearsal polls are labelled, skip waiting periods and are hidden from the home page.
    let poll = create_draft(chair, &own, &[matter("换物业")]);
    assert_eq!(poll["title"], "【彩排，不作数】业主大会");
    let poll = format!("{own}/polls/{}", poll["id"].as_str().unwrap());
    let step = |step: &str, body: &Value| polls::step(chair, &poll, step, body);

    step("publish-roll", &json!({ "roll_version": copied["id"] })).ok(200);
    let timeline = chair.get(&format!("{poll}/road")).ok(200);
    let next = &timeline["next"];
    assert_eq!(
        (&next["action"], &next["ready"], &next["blockers"]),
        (&json!("announce"), &json!(true), &json!([])),
        "{next}"
    );

    let dates = json!({ "opens": next["opens"], "closes": next["closes"] });
    assert_eq!(timeline["proposed_voting"], dates);
    let announced = step("announce", &dates).ok(200);
    assert_eq!(announced["state"], "announced");
    let reasons: Vec<&Value> =
        announced["overrides"].as_array().unwrap().iter().map(|one| &one["reason"]).collect();
    assert!(
        !reasons.is_empty() && reasons.iter().all(|reason| **reason == "彩排，不等公示期满"),
        "{announced}"
    );
    assert_eq!(server.get("/api/v1/public/polls").ok(200)["items"], json!([]));

    let id = made["id"].as_str().unwrap();
    claims::submit(server, id, &claims::of("3-2-101", "乙秋实", "13904310009"));
    let objection = json!({
        "about": "roll",
        "name": "乙秋实",
        "room": "101",
        "contact": "13904317788",
        "text": "面积不对"
    });
    server
        .post(
            &format!("/api/v1/public/polls/{}/objections", poll.rsplit('/').next().unwrap()),
            &objection,
        )
        .ok(201);

    // The real community still has waiting periods and cannot be deleted.
    stage.step("publish-roll", &json!({ "roll_version": version["id"] })).ok(200);
    let soon = json!({
        "opens": rfc3339(stage.now() + 3_600_000),
        "closes": rfc3339(stage.now() + 7_200_000)
    });
    stage.step("announce", &soon).problem(409, "period_runs");
    chair.request("DELETE", &rehearse).send().problem(409, "no_rehearsal");

    assert_eq!(chair.request("DELETE", &format!("{own}/rehearsal")).send().status, 204);
    chair.get(&own).problem(404, "not_found");
    assert_eq!(stage.seen()["state"], "roll_published");
    let log =
        chair.get(&format!("{}/audit?order=newest&q=%E5%BD%A9%E6%8E%92", stage.community)).ok(200);
    let actions: Vec<&Value> =
        log["items"].as_array().unwrap().iter().map(|entry| &entry["action"]).collect();
    assert_eq!(actions, ["rehearsal.ended", "rehearsal.begun"]);

    // A new rehearsal can be started.
    let [member, canvasser] = ["member", "canvasser"].map(|role| chair.add_staff(community, role));
    let again = chair.request("POST", &rehearse).send().ok(201);

    // Access that is revoked in the real community is also revoked in its rehearsal.
    let id = again["id"].as_str().unwrap();
    let units = format!("/api/v1/communities/{id}/roll/units");
    let role = |person: &Person<'_>, role: &str| {
        format!("{}/staff/{}/roles/{role}", stage.community, person.id)
    };
    member
        .post("/api/v1/invitations/join", &json!({ "secret": chair.invite(id, "teller") }))
        .ok(204);
    member.get(&units).ok(200);
    chair.request("DELETE", &role(&member, "member")).header("If-Match", "\"1\"").send().ok(204);
    member.get(&units).problem(404, "not_found");

    for (version, buildings, flats) in [("\"1\"", json!(["3"]), 4), ("\"2\"", json!([]), 0)] {
        chair
            .put(
                &role(&canvasser, "canvasser/buildings"),
                version,
                &json!({ "buildings": buildings }),
            )
            .ok(200);
        assert_eq!(canvasser.get(&units).ok(200)["items"].as_array().unwrap().len(), flats);
    }
}

stories!(a_rehearsal_copies_the_flats_but_not_the_real_owners);

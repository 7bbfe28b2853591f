//! Tests of what is disclosed about a single flat. Anyone can get a signed proof of participation,
//! and a supervisor can see details after an objection.

use crate::builders::Desk;
use crate::prelude::*;

/// Submits an objection and returns its number.
fn submit_objection(open: &Open<'_>, about: &str, room: &str, flat: &Value) -> i64 {
    let body = json!({
        "about": about,
        "name": "王小明",
        "room": room,
        "contact": "13904317788",
        "text": "没投过",
        "flat": flat
    });
    open.server.post(&open.path("objections"), &body).ok(201)["number"].as_i64().unwrap()
}

fn view_disputed_ballots(open: &Open<'_>, person: &Person<'_>, objection: i64) -> Answer {
    person
        .request("POST", &format!("{}/objections/{objection}/ballots/look", open.poll.path))
        .send()
}

fn a_proof_of_participation_shows_only_that_a_ballot_was_counted(server: &Server) {
    let operator = server.operator();
    let mut open = Open::by(server, &operator, 0, 3);
    open.votes(&open.poll.appoints("teller"), 0, 0, 1);
    let objection = submit_objection(&open, "ballot", "1栋1单元101", &Value::Null);
    open.ends(None);
    open.opens();

    let paths =
        ["1", "2", "0", "99", "x"].map(|number| open.path(&format!("voters/{number}/extract")));
    server.get(&paths[0]).problem(409, "not_published");

    let answer = json!({
        "decision": "rejected",
        "summary": "有异议",
        "answer": "已复核",
        "disputed": { "people": 1, "area_centi_m2": 8000 }
    });
    open.poll
        .chair
        .put(&format!("{}/objections/{objection}/answer", open.poll.path), "\"1\"", &answer)
        .ok(200);
    open.step("publish-result").ok(200);

    let extract = server.get(&paths[0]).text;
    let certificate = server.get(&open.path("result")).ok(200)["certificate_digest"].clone();
    let origin = &open.opening.origin;
    let certificate = certificate.as_str().unwrap();
    let statement = "这一户有一张表决票计入了结果。A ballot of this household was counted.";
    let text =
        format!("yepiao/extract/v1\n{origin}\n{certificate}\n1\n[\"1-1-101\"]\n{statement}\n");
    assert_eq!(extract.split_once("\n— ").unwrap().0, text);
    for path in &paths[1..] {
        server.get(path).problem(404, "not_found");
    }

    let folder = tempfile::tempdir().unwrap();
    let [record, extract_file] = ["record.zip", "extract.txt"]
        .map(|name| folder.path().join(name).to_str().unwrap().to_owned());
    std::fs::write(&record, server.get(&open.path("record")).bytes).unwrap();
    let verify = |copy: &str| {
        std::fs::write(&extract_file, copy).unwrap();
        program(&["verify", &record, "--extract", &extract_file])
    };

    assert!(verify(&extract.replace('\n', "\r\n")).ok().contains("1-1-101"));
    for (from, to) in [
        ("1-1-101", "1-1-102"),
        ("was counted", "was not counted"),
        ("vote.example.cn/", "vote.example.com/"),
    ] {
        assert_eq!(verify(&extract.replacen(from, to, 1)).code, Some(1), "{to}");
    }

    // The proof is public for as long as the participation list is. After that, a supervisor can
    // still give it to an objector.
    open.poll.wait(server, 30 * 24 * 3600);
    open.poll.comes_to("final");
    server.get(&paths[0]).problem(410, "participants_taken_down");
    let supervisor =
        server.sign_in(&operator.login, PASSWORD).add_staff(&open.poll.community, "supervisor");
    assert_eq!(
        view_disputed_ballots(&open, &supervisor, objection).ok(200)["voters"][0]["extract"],
        extract
    );
}

fn only_a_supervisor_can_see_the_voting_method_of_a_disputed_flat(server: &Server) {
    let operator = server.operator();
    let desk = Desk::of(Open::by(server, &operator, 0, 4));
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    let open = &desk.open;
    let chair = &desk.open.poll.chair;
    let supervisor =
        server.sign_in(&operator.login, PASSWORD).add_staff(&open.poll.community, "supervisor");

    open.votes(&desk.tellers[0], 0, 0, 1);
    let void = format!("{}/voters/{}/void-ballot", open.poll.path, open.voters[0].number);
    assert!(chair.post(&void, &json!({ "reason": "不是本人" })).status < 300);
    open.votes(&desk.tellers[0], 0, 1, 2);
    desk.votes(1);

    let look = |objection: i64| {
        view_disputed_ballots(open, &supervisor, objection).ok(200)["voters"].clone()
    };
    let summarize = |voters: &Value| -> Vec<Value> {
        let to_row = |ballot: &Value| {
            assert!(
                ballot["at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second() % 60
                    == 0,
                "{ballot}"
            );
            json!([
                ballot["channel"],
                ballot["level"],
                ballot["witnesses"].as_array().unwrap().len(),
                ballot["stands"]
            ])
        };
        voters[0]["ballots"].as_array().unwrap().iter().map(to_row).collect()
    };

    let own = submit_objection(open, "ballot", "1号楼1单元101室", &Value::Null);
    view_disputed_ballots(open, chair, own).problem(403, "forbidden");
    assert_eq!(
        summarize(&look(own)),
        [json!(["electronic", "witness", 1, false]), json!(["electronic", "witness", 1, true])]
    );
    assert!(look(own)[0].get("extract").is_none(), "there is no result yet");

    // An objection can refer to a flat other than the objector's own.
    let flat = json!({ "building": "1", "stair": "1", "room": "102" });
    let neighbours = submit_objection(open, "ballot", "1号楼1单元101室", &flat);
    let details = chair
        .request("POST", &format!("{}/objections/{neighbours}/look", open.poll.path))
        .send()
        .ok(200);
    assert_eq!(details["flat"], flat);
    assert_eq!(summarize(&look(neighbours)), [json!(["paper", "witness", 1, true])]);
    assert!(!server.get(&open.path("objections")).text.contains("flat"));

    assert_eq!(
        look(submit_objection(open, "ballot", "2-1-102", &Value::Null))[0]["ballots"],
        json!([])
    );
    assert_eq!(look(submit_objection(open, "ballot", "9-9-999", &Value::Null)), json!([]));
    view_disputed_ballots(
        open,
        &supervisor,
        submit_objection(open, "notice", "1-1-101", &Value::Null),
    )
    .problem(404, "not_found");

    let too_long = json!({
        "about": "ballot",
        "name": "王",
        "room": "1",
        "contact": "1",
        "text": "有",
        "flat": { "room": "1".repeat(41) }
    });
    assert_eq!(
        server.post(&open.path("objections"), &too_long).problem(422, "field_invalid")["errors"][0]
            ["pointer"],
        "/flat/room"
    );

    let audit =
        chair.get(&format!("/api/v1/communities/{}/audit?limit=200", open.poll.community)).ok(200);
    let looks: Vec<&Value> = audit["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "looked.casts")
        .collect();
    assert_eq!(looks.len(), 5);
    assert!(
        looks.iter().any(|entry| entry["details"] == json!({ "number": neighbours, "voter": "2" })),
        "{looks:?}"
    );
}

stories!(
    a_proof_of_participation_shows_only_that_a_ballot_was_counted,
    only_a_supervisor_can_see_the_voting_method_of_a_disputed_flat
);

//! Anything that staff enter on behalf of another body is marked as relayed (代录).

use yepiao::crypto::hash::Digest;

use crate::builders::issues::assign;
use crate::builders::notices::{begun, filled};
use crate::builders::terms::term_body;
use crate::builders::{ListCommunity, Raised, Stage, Working, leak, request_freeze};
use crate::prelude::*;

fn posts_on_behalf_of_another_body_show_the_authors_role(server: &Server) {
    let community = ListCommunity::new(server);
    let operator = server.operator();
    let [member, supervisor] =
        ["member", "supervisor"].map(|role| operator.add_staff(&community.id, role));
    let post = |signer: &str| {
        let entry = json!({
            "kind": "notice",
            "title": "关于联名无效的通知",
            "text": "联名无效。",
            "signer": signer
        });
        member.post(&community.path("board"), &entry).ok(201)
    };

    let forged = post("street_office");
    let entry = community.public(&format!("board/{}", forged["id"].as_str().unwrap()));
    for part in ["", "/print", "/frozen"] {
        assert!(
            server
                .get(&format!("{entry}{part}"))
                .text
                .contains("街道办事处［小区工作人员（成员）代录］"),
            "{part}"
        );
    }
    assert_eq!(
        forged["digest"],
        Digest::of(&server.get(&format!("{entry}/frozen")).bytes).to_string()
    );
    assert_eq!(server.get(&community.public("board")).ok(200)["items"][0]["relayed_by"], "member");

    // Staff count as the preparatory group only until a committee exists.
    let marks = || {
        json!(
            ["owners_committee", "preparatory_group", "renewal_group"]
                .map(|signer| post(signer)["relayed_by"].clone())
        )
    };
    assert_eq!(marks(), json!([null, null, null]));

    let members = ["赵一", "钱二", "孙三", "李四", "周五"].map(|name| json!({ "name": name }));
    let term = term_body(server, -30..900, 5, &members);
    community.chair.post(&community.path("terms"), &term).ok(201);
    assert_eq!(marks(), json!([null, "member", "member"]));

    let issue = Raised::new(server, &community.id, &leak());
    assign(&member, &issue, "residents_committee").ok(200);
    for person in [&member, &supervisor] {
        for party in ["residents_committee", "party_branch", "owners_committee", "property_company"]
        {
            person
                .post(
                    &format!("{}/replies", issue.path),
                    &json!({ "text": "不归我们管", "party": party }),
                )
                .ok(200);
        }
    }

    let shown = server.get(&issue.public).ok(200);
    let replies = shown["replies"].as_array().unwrap();
    let roles: Vec<&Value> = replies.iter().map(|reply| &reply["relayed_by"]).collect();
    assert_eq!(
        json!(roles),
        json!(["member", "member", null, "member", null, null, "supervisor", "supervisor"])
    );
    assert!(replies.iter().all(|reply| reply["relayed"] == !reply["relayed_by"].is_null()));
}

fn a_consultation_published_for_another_body_and_its_result_are_marked_as_relayed(server: &Server) {
    let community = ListCommunity::new(server);
    let questions = json!([{ "text": "换物业吗？", "options": ["换", "不换"] }]);
    let list = community.draft(&json!({
        "purpose": "opinion",
        "title": "街道调查",
        "convener": "street_office",
        "questions": questions
    }));
    community.step(&list, "publish").ok(200);
    assert_eq!(server.get(&community.public(&list)).ok(200)["relayed_by"], "chair");

    community.step(&list, "close").ok(200);
    let result = server.get(&community.public("board")).ok(200)["items"][0].clone();
    assert_eq!(result["relayed_by"], "chair");
    let sheet = server
        .get(&community.public(&format!("board/{}/print", result["id"].as_str().unwrap())))
        .text;
    assert!(sheet.contains("街道办事处［小区工作人员（负责人）代录］"), "{sheet}");
}

fn a_poll_notice_signed_as_an_authority_is_marked_as_relayed(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let find_marks = |signature: &str| {
        let (notice, texts) = begun(&stage.chair, &stage.poll, &json!({ "kind": "group_formed" }));
        let mut texts = filled(&texts, &json!(["北门"]));
        let mut parts = texts["parts"].as_array_mut().unwrap().iter_mut();
        parts.find(|part| part["part"] == "signature").unwrap()["text"] = json!(signature);
        stage.chair.put(&notice, "\"1\"", &texts).ok(200);
        let frozen = request_freeze(&stage.chair, &notice, "\"2\"").ok(200);
        let public = format!("/api/v1/public/notices/{}", frozen["digest"].as_str().unwrap());
        assert!(!server.get(&format!("{public}/frozen")).text.contains("代录"));
        let is_printed = server.get(&format!("{public}/print")).text.contains("代录");
        json!([frozen["relayed_by"], server.get(&public).ok(200)["relayed_by"], is_printed])
    };

    for own in [
        "湖光小区首次业主大会会议筹备组（盖章）",
        "湖光小区 第二届业主委员会",
        "湖光业委会",
        "长春市朝阳区湖滨街道湖光小区业主委员会",
        "湖光小区业主大会、湖光小区业主委员会",
    ] {
        assert_eq!(find_marks(own), json!([null, null, false]), "{own}");
    }

    for other in [
        "湖滨街道办事处",
        "区住房保障中心",
        "湖光小区业主委员会、绿园物业",
        "湖滨街道 湖光小区业主委员会",
        "湖滨街道与湖光小区业主委员会",
        "消防救援大队湖光小区业主委员会",
        "湖光小区业主委员会暨平安驿站",
        "阳光小区业主委员会、湖光小区业主委员会",
        "筹备组（居委会代章）",
    ] {
        assert_eq!(find_marks(other), json!(["chair", "chair", true]), "{other}");
    }
}

fn a_poll_signed_on_behalf_of_another_group_shows_the_authors_role(server: &Server) {
    let working = Working::new(server, 900);
    let Working { director, member, roll, community, .. } = &working;
    let create = |convener: &str| {
        let body =
            json!({ "title": "临时会议", "convener": convener, "items": [matter("是否续聘")] });
        let poll = director.post(&format!("{}/polls", community.path), &body).ok(201);
        format!("{}/polls/{}", community.path, poll["id"].as_str().unwrap())
    };

    let publish = |poll: &str| {
        let request =
            director.request("POST", &format!("{poll}/publish-roll")).header("If-Match", "\"1\"");
        let id = request.json(&json!({ "roll_version": roll })).send().ok(200)["id"].take();
        format!("/api/v1/public/polls/{}", id.as_str().unwrap())
    };

    let freeze = |poll: &str, signature: Option<&str>| {
        let (notice, texts) = begun(member, poll, &json!({ "kind": "roll" }));
        let mut texts = filled(&texts, &json!(["北门"]));
        if let Some(signature) = signature {
            let mut parts = texts["parts"].as_array_mut().unwrap().iter_mut();
            parts.find(|part| part["part"] == "signature").unwrap()["text"] = json!(signature);
        }
        member.put(&notice, "\"1\"", &texts).ok(200);
        format!(
            "/api/v1/public/notices/{}",
            request_freeze(director, &notice, "\"2\"").ok(200)["digest"].as_str().unwrap()
        )
    };

    let own = create("owners_committee");
    assert_eq!(server.get(&publish(&own)).ok(200)["relayed_by"], Value::Null);
    assert_eq!(server.get(&freeze(&own, None)).ok(200)["relayed_by"], Value::Null);
    for signature in ["湖光小区业主委员会换届小组", "湖光小区业主委员会、筹备组", "物业管理委员会"]
    {
        assert_eq!(
            server.get(&freeze(&own, Some(signature))).ok(200)["relayed_by"],
            "director",
            "{signature}"
        );
    }

    for convener in ["preparatory_group", "renewal_group", "management_board", "street_office"] {
        let poll = create(convener);
        assert_eq!(server.get(&publish(&poll)).ok(200)["relayed_by"], "director", "{convener}");
        let notice = freeze(&poll, None);
        assert_eq!(server.get(&notice).ok(200)["relayed_by"], "director", "{convener}");
        assert!(server.get(&format!("{notice}/print")).text.contains("代录］"), "{convener}");
    }
}

fn a_relayed_notice_names_the_subdistrict_office_and_omits_the_seal_box(server: &Server) {
    let community = ListCommunity::new(server);
    let operator = server.operator();
    let office =
        operator.post("/api/v1/offices", &json!({ "kind": "street", "name": "湖滨街道" })).ok(201);
    operator
        .request("PUT", &community.path("office"))
        .json(&json!({ "office": office["id"] }))
        .send()
        .ok(204);

    let print = |signer: &str| {
        let notice = json!({
            "kind": "notice",
            "title": "禁放烟花",
            "text": "春节期间禁止燃放。",
            "signer": signer
        });
        let entry = community.chair.post(&community.path("board"), &notice).ok(201);
        server
            .get(&community.public(&format!("board/{}/print", entry["id"].as_str().unwrap())))
            .text
    };

    let relayed = print("street_office");
    assert!(
        relayed.contains("湖滨街道办事处［小区工作人员（负责人）代录］")
            && !relayed.contains("盖章处"),
        "{relayed}"
    );
    assert_eq!(
        server.get(&community.public("board")).ok(200)["items"][0]["signer"],
        "湖滨街道办事处"
    );
    assert!(print("owners_committee").contains("盖章处"));
}

fn caretakers_and_expired_committees_are_marked_when_posting_for_each_other(server: &Server) {
    let mut working = Working::new(server, 1);
    working.wait(2);
    let find_marks = |person: &Person<'_>| {
        json!(["owners_committee", "renewal_group"].map(|signer| {
            let notice = json!({
                "kind": "notice",
                "title": "换届",
                "text": "下月换届。",
                "signer": signer
            });
            person.post(&format!("{}/board", working.community.path), &notice).ok(201)["relayed_by"]
                .take()
        }))
    };

    assert_eq!(find_marks(&working.member), json!([null, "committee_member"]));
    assert_eq!(find_marks(&working.bring_caretaker()), json!(["chair", null]));
}

fn a_relayed_entry_identifies_the_chair_and_the_committee_can_undo_her_take_down(server: &Server) {
    let working = Working::new(server, 100);
    let director = &working.director;
    let board = format!("{}/board", working.community.path);
    let notice = json!({
        "kind": "notice",
        "title": "换届",
        "text": "下月换届。",
        "signer": "renewal_group"
    });
    let entry = director.post(&board, &notice).ok(201);
    assert_eq!(entry["relayed_by"], "director");
    let id = entry["id"].as_str().unwrap();
    assert!(
        director.get(&format!("{board}/{id}/print")).text.contains("换届小组［业委会主任代录］")
    );

    let take_down = json!({ "subject": "entry", "id": id });
    director.post(&board.replace("/board", "/take-downs"), &take_down).ok(200);
    let mark = director.get(&format!("{board}/{id}")).ok(200)["taken_down"].take();
    assert_eq!(mark["by"], "director");
    let undo =
        format!("{}/take-downs/{}/undo", working.community.path, mark["id"].as_str().unwrap());
    working.member.request("POST", &undo).send().ok(204);
}

stories!(
    a_relayed_entry_identifies_the_chair_and_the_committee_can_undo_her_take_down,
    a_relayed_notice_names_the_subdistrict_office_and_omits_the_seal_box,
    caretakers_and_expired_committees_are_marked_when_posting_for_each_other,
    posts_on_behalf_of_another_body_show_the_authors_role,
    a_consultation_published_for_another_body_and_its_result_are_marked_as_relayed,
    a_poll_notice_signed_as_an_authority_is_marked_as_relayed,
    a_poll_signed_on_behalf_of_another_group_shows_the_authors_role,
);

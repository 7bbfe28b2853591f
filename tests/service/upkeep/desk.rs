//! Tests the routes behind the staff console: pending work, step previews and flat details.

use crate::builders::{Stage, claims, notices};
use crate::prelude::*;
use crate::support::database;

const ROLL: &str = "楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码,手机号\n\
    1,1,101,住宅,89.56,张三,990104194702218134,13904310001\n1,1,102,住宅,70.10,李四,990104196705178472,13904310002\n\
    3,2,501,住宅,120.00,王小明,99010419781216883X,13904310003\n3,2,502,住宅,80.00,王小明,99010419781216883X,13904310003\n";

/// Returns a user's community tasks and first poll's tasks, each as `KIND COUNT`.
fn tasks(person: &Person<'_>) -> (Vec<String>, Vec<String>) {
    let work = person.get("/api/v1/work").ok(200);
    let own = &work["communities"][0];
    let list = |tasks: &Value| -> Vec<String> {
        let tasks = tasks.as_array().into_iter().flatten();
        tasks.map(|task| format!("{} {}", task["kind"].as_str().unwrap(), task["count"])).collect()
    };
    (list(&own["tasks"]), list(&own["polls"][0]["tasks"]))
}

fn all_invalid_fields_are_reported_together(server: &Server) {
    let pointers = |answer: Answer| {
        let errors = answer.problem(422, "field_invalid")["errors"].as_array().unwrap().clone();
        errors.iter().map(|error| error["pointer"].as_str().unwrap()).collect::<String>()
    };

    let operator = server.operator();
    let new_community =
        json!({ "name": " ", "address": "", "rules": "national", "group_formed_on": "2026-02-30" });
    assert_eq!(
        pointers(operator.post("/api/v1/communities", &new_community)),
        "/group_formed_on/name/address"
    );

    let community = operator.create_community("湖光小区");
    let newcomer = json!({
        "secret": operator.invite(&community, "chair"),
        "login": "w",
        "name": "",
        "phone": "abc",
        "password": "short"
    });
    assert_eq!(
        pointers(server.post("/api/v1/invitations/accept", &newcomer)),
        "/login/password/phone/name"
    );

    let claim = claims::of("", "", "abc");
    assert_eq!(
        pointers(server.post(&format!("/api/v1/public/communities/{community}/claims"), &claim)),
        "/unit/room/name/phone"
    );
}

fn the_preparatory_group_notice_includes_its_formation_date(server: &Server) {
    let stage = Stage::new(server, &[matter("是否换电梯")]);
    let (community, _) = stage.poll.split_once("/polls/").unwrap();
    let details = json!({
        "name": "湖光小区",
        "address": "湖光路1号",
        "rules": "national",
        "group_formed_on": "2026-02-03"
    });
    stage.chair.put(community, &stage.chair.get(community).etag(), &details).ok(200);

    let (_, draft) = notices::begun(&stage.chair, &stage.poll, &json!({ "kind": "group_formed" }));
    assert!(draft.to_string().contains("已于2026年2月3日成立"), "{draft}");
}

fn a_mistyped_year_from_an_earlier_release_stays_out_of_the_notice(server: &Server) {
    let stage = Stage::new(server, &[matter("是否换电梯")]);
    let (community, _) = stage.poll.split_once("/polls/").unwrap();
    database::execute(server, "UPDATE communities SET group_formed_on = '2099-12-20';");

    // It does not block a change to the other details either.
    let details = json!({ "name": "湖光花园", "address": "湖光路1号", "rules": "national" });
    stage.chair.put(community, &stage.chair.get(community).etag(), &details).ok(200);

    let (_, draft) = notices::begun(&stage.chair, &stage.poll, &json!({ "kind": "group_formed" }));
    assert!(draft.to_string().contains("已于【请填写】成立"), "{draft}");
}

fn the_work_list_shows_each_person_only_their_pending_tasks(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    assert_eq!(tasks(&operator).0, ["chair_missing 1"]);

    let chair = operator.add_staff(&community, "chair");
    let member = chair.add_staff(&community, "member");
    assert_eq!(tasks(&operator).0, [""; 0]);
    assert_eq!(tasks(&chair).0, ["roll_missing 1", "poll_missing 1"]);
    assert_eq!(tasks(&member).0, ["roll_missing 1"]);

    chair.import_roll(&community, ROLL.as_bytes());
    claims::submit(server, &community, &claims::of("1-1-101", "张三", "13904310009"));
    let poll = json!({ "title": "业主大会", "items": [matter("换物业")] });
    chair.post(&format!("/api/v1/communities/{community}/polls"), &poll).ok(201);
    assert_eq!(tasks(&chair), (vec!["claims 1".into()], vec!["next_step 1".into()]));
    assert_eq!(tasks(&member), (vec!["claims 1".into()], Vec::new()));
}

fn a_due_notice_stays_on_the_task_list_until_it_is_written(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let alone = |chair| tasks(chair).0.contains(&"member_missing 1".to_owned());
    assert!(alone(&stage.chair));
    stage.chair.add_staff(stage.community.rsplit('/').next().unwrap(), "member");
    assert!(!alone(&stage.chair));
    assert_eq!(tasks(&stage.chair).1, ["next_step 1"]);

    stage.publishes(ROLL);
    assert_eq!(tasks(&stage.chair).1, ["next_step 1", "notices_to_write 1"]);
    stage.chair.post(&format!("{}/notices", stage.poll), &json!({ "kind": "roll" })).ok(201);
    assert_eq!(tasks(&stage.chair).1, ["next_step 1", "notice_drafts 1"]);
}

fn the_preparatory_groups_deadline_is_computed_from_its_formation_date(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let path = format!("/api/v1/communities/{community}");
    let change = |more: &Value| {
        let mut about =
            json!({ "name": "湖光小区", "address": "湖光路", "rules": "jilin-changchun" });
        about.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        operator.put(&path, &operator.get(&path).etag(), &about)
    };
    let until = || operator.get("/api/v1/work").ok(200)["communities"][0]["group_until"].clone();

    assert_eq!(until(), Value::Null);
    assert_eq!(
        change(&json!({ "group_formed_on": "2026-03-02" })).ok(200)["group_formed_on"],
        "2026-03-02"
    );
    // The 90 days end on a Sunday, so the deadline moves to Monday.
    assert_eq!(until(), "2026-06-01");

    // Before its deadline, the group gets a schedule even without a poll.
    let plan = || operator.get("/api/v1/work").ok(200)["communities"][0]["plan"].clone();
    change(&json!({ "group_formed_on": server.now().to_string()[..10] })).ok(200);
    assert_eq!(
        (&plan()[0]["state"], &plan()[8]["state"]),
        (&json!("roll_published"), &json!("filed"))
    );
    change(&json!({ "group_formed_on": "2026-03-02" })).ok(200);

    // Clients that omit the field leave it unchanged.
    assert_eq!(change(&json!({})).ok(200)["group_formed_on"], "2026-03-02");
    assert_eq!(
        change(&json!({ "group_formed_on": "2 March" })).problem(422, "field_invalid")["errors"][0]
            ["pointer"],
        "/group_formed_on"
    );

    for day in ["2099-12-20", "0026-12-20"] {
        let mistyped = json!({ "name": "湖光", "address": "湖光路", "rules": "national", "group_formed_on": day });
        for answer in [change(&mistyped), operator.post("/api/v1/communities", &mistyped)] {
            let error = &answer.problem(422, "field_invalid")["errors"][0];
            assert_eq!([&error["pointer"], &error["code"]], ["/group_formed_on", "out_of_range"]);
        }
    }

    assert_eq!(change(&json!({ "group_formed_on": null })).ok(200)["group_formed_on"], Value::Null);
    assert_eq!(until(), Value::Null);
}

fn a_dry_run_of_a_step_changes_nothing(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let community = stage.community.rsplit('/').next().unwrap();
    let version = stage.chair.import_roll(community, ROLL.as_bytes())["id"].clone();
    let before = (stage.seen(), stage.etag());
    let log = format!("{}/audit?count=true", stage.community);
    let entries = || stage.chair.get(&log).ok(200)["count"].clone();
    let logged = entries();

    let tried =
        stage.step("preview", &json!({ "step": "publish_roll", "roll_version": version })).ok(200);
    assert_eq!((&tried["state"], &tried["kind"]), (&json!("roll_published"), &json!("roll")));
    assert!(
        tried["notice"]
            .as_array()
            .unwrap()
            .iter()
            .any(|part| part["text"].as_str().unwrap().contains("湖光小区")),
        "{tried}"
    );
    assert_eq!(((stage.seen(), stage.etag()), entries()), (before, logged));

    // A preview fails with the same error as the real step.
    let refused =
        [("preview", json!({ "step": "open_nomination" })), ("open-nomination", json!({}))];
    let [tried, taken] =
        refused.map(|(step, body)| stage.step(step, &body).problem(409, "nothing_to_elect"));
    assert_eq!(tried["title"], taken["title"]);
}

fn the_flat_details_include_all_related_data_and_access_is_logged(server: &Server) {
    let (community, chair) = create_community(server);
    let [teller, canvasser] = ["teller", "canvasser"].map(|role| chair.add_staff(&community, role));
    chair.import_roll(&community, ROLL.as_bytes());
    let claim = claims::submit(server, &community, &claims::of("3-2-501", "王小明", "13904310009"));
    let path = |unit: &str| {
        format!(
            "/api/v1/communities/{community}/roll/card?unit={}",
            crate::support::values::escaped(unit)
        )
    };

    let card = chair.get(&path("3栋2单元501")).ok(200);
    assert_eq!(card, chair.get(&path("3-2-501")).ok(200));
    assert_eq!(
        (&card["unit"]["names"], &card["unit"]["area_centi_m2"]),
        (&json!("王**"), &json!(12_000))
    );
    // Both flats together are one vote.
    assert_eq!(
        (card["voter"]["units"].as_array().unwrap().len(), &card["voter"]["area_centi_m2"]),
        (2, &json!(20_000))
    );
    assert_eq!(
        (card["claims"][0]["number"].clone(), &card["polls"]),
        (json!(claim.number.replace('-', "")), &json!([]))
    );

    assert_eq!(teller.get(&path("3-2-501")).ok(200)["claims"], Value::Null);
    chair.get(&path("3-2-999")).problem(404, "not_found");
    // This building is not assigned to the canvasser.
    canvasser.get(&path("3-2-501")).problem(404, "not_found");

    let unit = card["unit"]["id"].as_str().unwrap();
    chair
        .post(
            &format!("/api/v1/communities/{community}/roll/units/{unit}/look"),
            &json!({ "purpose": "call" }),
        )
        .ok(200);
    let looks = chair
        .get(&format!("/api/v1/communities/{community}/audit?q=3-2-501&state=look&count=true"))
        .ok(200);
    assert_eq!(
        (&looks["count"], &looks["items"][0]["room"]),
        (&json!(1), &json!("3-2-501")),
        "{looks}"
    );
    assert_eq!(
        (&looks["items"][0]["account"], &looks["items"][0]["details"]),
        (&json!(chair.id), &json!({ "purpose": "call" }))
    );
}

stories!(
    all_invalid_fields_are_reported_together,
    the_preparatory_group_notice_includes_its_formation_date,
    a_mistyped_year_from_an_earlier_release_stays_out_of_the_notice,
    the_work_list_shows_each_person_only_their_pending_tasks,
    a_due_notice_stays_on_the_task_list_until_it_is_written,
    the_preparatory_groups_deadline_is_computed_from_its_formation_date,
    a_dry_run_of_a_step_changes_nothing,
    the_flat_details_include_all_related_data_and_access_is_logged
);

//! Tests of a community's later polls: conveners, inherited settings, community rules and
//! concurrent polls.

use crate::builders::drafts::renewal;
use crate::builders::notices::{begun, filled};
use crate::builders::{Desk, TRUSTEES, make_key, request_freeze, roll};
use crate::prelude::*;

fn without_effective_rules(mut rules: Value) -> Value {
    rules.as_object_mut().unwrap().remove("effective").unwrap();
    rules
}

fn roll_display_rule(count: u32) -> Value {
    json!({
        "key": "roll_publish_days",
        "value": { "count": count, "unit": "days" },
        "basis": "S",
        "source": "议事规则第九条"
    })
}

fn path_of(poll: &Value) -> String {
    format!(
        "/api/v1/communities/{}/polls/{}",
        poll["community"].as_str().unwrap(),
        poll["id"].as_str().unwrap()
    )
}

fn read_rule_value(chair: &Person<'_>, poll: &str, key: &str) -> Value {
    let rules = chair.get(&format!("{poll}/rules")).ok(200);
    rules["rules"].as_array().unwrap().iter().find(|rule| rule["key"] == key).unwrap()["value"]
        .clone()
}

fn change(chair: &Person<'_>, poll: &str, rest: &str, body: &Value) -> Answer {
    chair.put(&format!("{poll}{rest}"), &chair.get(poll).etag(), body)
}

fn publish_roll(chair: &Person<'_>, poll: &str, version: &Value) -> Answer {
    let request = chair
        .request("POST", &format!("{poll}/publish-roll"))
        .header("If-Match", &chair.get(poll).etag());
    request.json(&json!({ "roll_version": version })).send()
}

/// Creates a community with a roll, and returns its path, its chair and the roll version.
fn set_up(server: &Server) -> (String, Person<'_>, Value) {
    let (community, chair) = create_community(server);
    let version = chair.import_roll(&community, roll(4).as_bytes())["id"].clone();
    (format!("/api/v1/communities/{community}"), chair, version)
}

fn the_convener_signs_notices_and_forms(server: &Server) {
    let (community_path, chair, version) = set_up(server);
    let first = chair.post(&format!("{community_path}/polls"), &renewal("业主大会")).ok(201);
    assert_eq!(first["convener"], "preparatory_group");
    let poll = path_of(&first);
    publish_roll(&chair, &poll, &version).ok(200);
    let (notice, draft) = begun(&chair, &poll, &json!({ "kind": "roll" }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门口"]))).ok(200);
    let frozen = request_freeze(&chair, &notice, "\"2\"").ok(200);
    assert!(frozen["parts"].to_string().contains("湖光小区业主大会筹备组"));

    for (convener, signature, name) in [
        ("owners_committee", "湖光小区业主委员会", "业主委员会"),
        ("renewal_group", "湖光小区业主委员会换届小组", "换届小组"),
        ("management_board", "湖光小区物业管理委员会", "物业管理委员会"),
        ("residents_committee", "湖光小区所在社区居民委员会", "居民委员会"),
        ("street_office", "湖光小区所在地街道办事处", "街道办事处"),
    ] {
        let mut body = renewal("业主大会");
        body["convener"] = json!(convener);
        assert_eq!(change(&chair, &poll, "", &body).ok(200)["convener"], convener);
        let parts = begun(&chair, &poll, &json!({ "kind": "roll" })).1["parts"].clone();
        assert!(parts.as_array().unwrap().iter().any(|part| part["text"] == signature), "{parts}");
        assert!(
            parts.to_string().contains(&format!("向{name}书面提出"))
                && !parts.to_string().contains("筹备组"),
            "{parts}"
        );
        assert!(
            !parts.to_string().contains("第十二条"),
            "the article on the preparatory group: {parts}"
        );
        let form = chair.get(&format!("{poll}/sheets/objection_form")).text;
        assert!(form.contains(&format!("交给{name}")) && !form.contains("筹备组"), "{form}");
    }

    // A client that omits the field leaves the convener unchanged. Frozen notices never change.
    assert_eq!(
        change(&chair, &poll, "", &renewal("业主大会")).ok(200)["convener"],
        "street_office"
    );
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", first["id"].as_str().unwrap())).ok(200)["convener"],
        "street_office"
    );
    assert_eq!(chair.get(&notice).ok(200)["parts"], frozen["parts"]);

    let cancel = chair
        .request("POST", &format!("{poll}/cancel"))
        .header("If-Match", &chair.get(&poll).etag());
    cancel.json(&json!({ "reason": "重新表决" })).send().ok(200);
    assert_eq!(
        chair.request("POST", &format!("{poll}/begin-again")).send().ok(201)["convener"],
        "street_office"
    );
}

fn a_new_poll_inherits_settings_from_the_previous_one(server: &Server) {
    let last = Announced::ruled(server, &roll(4), &renewal("")["items"], &[roll_display_rule(10)]);
    let chair = &last.chair;
    let next = format!("{}/next", last.path);
    let contact = json!({
        "name": "王书记",
        "phone": "0431-88880000",
        "place": "社区服务站",
        "boxes": ["3栋门厅"]
    });
    change(chair, &last.path, "/contact", &contact).ok(200);
    let (notice, draft) = begun(chair, &last.path, &json!({ "kind": "meeting" }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(["东门", "活动室"]))).ok(200);

    let teller = last.appoints("teller");
    let gone = last.appoints("canvasser");
    make_key(server, &last);
    let role = format!("/api/v1/communities/{}/staff/{}/roles/canvasser", last.community, gone.id);
    chair.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    let newest = chair.import_roll(&last.community, roll(5).as_bytes())["id"].clone();

    let handover = chair.get(&next).ok(200);
    assert_eq!(
        (&handover["roll"]["version"], &handover["roll"]["changed_units"]),
        (&newest, &json!(1)),
        "{handover}"
    );
    assert_eq!(handover["trustees"], json!({ "names": TRUSTEES, "needed": 2 }));
    assert_eq!(
        without_effective_rules(handover["rules"].clone()),
        json!({ "saved": false, "changes": [roll_display_rule(10)], "dropped": [] })
    );
    assert_eq!(handover["staff"].as_array().unwrap().len(), 1, "{handover}");

    let made = chair.post(&next, &renewal("续聘表决")).ok(201);
    let poll = path_of(&made);
    assert_eq!(
        (&made["state"], &made["began_from"], &made["contact"]),
        (&json!("draft"), &json!(last.poll), &contact)
    );
    // No committee has been elected, so the convener stays the same.
    assert_eq!(made["convener"], "preparatory_group");
    assert_eq!(read_rule_value(chair, &poll, "roll_publish_days")["count"], 10);
    let staff = chair.get(&format!("{poll}/staff")).ok(200)["items"].clone();
    assert_eq!(
        (staff.as_array().unwrap().len(), &staff[0]["account"]),
        (1, &json!(teller.id)),
        "{staff}"
    );

    // A draft has no trustees or notices yet, so it passes on those of the previous poll.
    let further = chair.get(&format!("{poll}/next")).ok(200);
    assert_eq!(
        (&further["trustees"], &further["notice_places"]),
        (&handover["trustees"], &json!(["东门", "活动室"]))
    );
    publish_roll(chair, &poll, &newest).ok(200);
    assert_eq!(
        begun(chair, &poll, &json!({ "kind": "roll" })).1["places"],
        json!(["东门", "活动室"])
    );
    server
        .get(&format!("/api/v1/public/polls/{}/trustees", made["id"].as_str().unwrap()))
        .problem(404, "not_found");

    // Staff are carried over only if the chair creates the poll.
    let by_member =
        chair.add_staff(&last.community, "member").post(&next, &renewal("另一次表决")).ok(201);
    assert_eq!(chair.get(&format!("{}/staff", path_of(&by_member))).ok(200)["items"], json!([]));
}

fn every_new_poll_starts_from_the_community_rules(server: &Server) {
    let (community_path, chair, _) = set_up(server);
    let create =
        || path_of(&chair.post(&format!("{community_path}/polls"), &renewal("业主大会")).ok(201));
    let save =
        |changes: &Value| change(&chair, &community_path, "/rules", &json!({ "changes": changes }));

    let before = create();
    let usual = read_rule_value(&chair, &before, "roll_publish_days");
    let too_short = json!({
        "key": "notice_days",
        "value": { "count": 3, "unit": "days" },
        "basis": "S",
        "source": "议事规则"
    });
    assert_eq!(
        save(&json!([too_short])).problem(422, "field_invalid")["errors"][0]["code"],
        "fixed_by_law"
    );

    // The staff console sends every non-statutory rule, but only the changed ones are saved.
    let parking = json!({
        "key": "parking_as_area",
        "value": true,
        "basis": "S",
        "source": "议事规则第十条"
    });
    let mut changes =
        chair.get(&format!("{before}/rules")).ok(200)["rules"].as_array().unwrap().clone();
    changes.retain(|rule| {
        rule["basis"] != "L"
            && rule["key"] != "roll_publish_days"
            && rule["key"] != "parking_as_area"
    });
    changes.extend([roll_display_rule(12), parking.clone()]);
    assert_eq!(
        without_effective_rules(save(&json!(changes)).ok(200)),
        json!({ "saved": true, "changes": [roll_display_rule(12), parking], "dropped": [] })
    );
    assert_eq!(read_rule_value(&chair, &before, "roll_publish_days"), usual);
    let after = create();
    assert_eq!(read_rule_value(&chair, &after, "roll_publish_days")["count"], 12);

    // An imported roll is counted under the community's rules.
    let version = chair.import_roll(community_path.rsplit('/').next().unwrap(), roll(5).as_bytes())
        ["id"]
        .clone();
    publish_roll(&chair, &after, &version).ok(200);

    // Rules chosen for a single poll do not replace the community's rules.
    change(&chair, &before, "/rules", &json!({ "changes": [roll_display_rule(10)] })).ok(200);
    let next = path_of(&chair.post(&format!("{before}/next"), &renewal("续聘表决")).ok(201));
    assert_eq!(read_rule_value(&chair, &next, "roll_publish_days")["count"], 12);
    save(&json!([])).ok(200);
    assert_eq!(read_rule_value(&chair, &create(), "roll_publish_days"), usual);
}

fn an_outdated_copy_cannot_replace_the_community_rules(server: &Server) {
    let (community_path, chair, _) = set_up(server);
    let path = format!("{community_path}/rules");
    let outdated = chair.get(&community_path).etag();
    let changes = json!([roll_display_rule(12)]);
    let saved = chair.put(&path, &outdated, &json!({ "changes": changes }));

    chair.put(&path, &outdated, &json!({ "changes": [] })).problem(412, "stale");

    let current = chair.get(&path);
    assert_eq!((current.etag(), &current.ok(200)["changes"]), (saved.etag(), &changes));
}

fn an_outdated_copy_cannot_replace_the_minutes(server: &Server) {
    let stage = crate::builders::Stage::new(server, &[matter("是否续聘")]);
    let filing = format!("{}/filing", stage.poll);
    let save = |version: &str, host: &str| {
        let minutes = json!({ "host": host, "recorder": "乙", "guests": "", "remarks": "" });
        stage.chair.put(&format!("{filing}/minutes"), version, &minutes)
    };
    save("\"1\"", "甲").ok(204);

    save("\"1\"", "丙").problem(412, "stale");

    let stored = stage.chair.get(&filing).ok(200);
    assert_eq!((&stored["minutes"]["host"], &stored["minutes_version"]), (&json!("甲"), &json!(2)));
    save("\"2\"", "丙").ok(204);
}

fn rules_that_the_jurisdiction_forbids_are_dropped(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community_with_rules("湖光小区", "national");
    let community_path = format!("/api/v1/communities/{community}");
    let chair = operator.add_staff(&community, "chair");
    let parking = json!({
        "key": "parking_as_area",
        "value": true,
        "basis": "S",
        "source": "议事规则第十条"
    });
    change(
        &chair,
        &community_path,
        "/rules",
        &json!({ "changes": [roll_display_rule(3), parking] }),
    )
    .ok(200);

    let own = chair.get(&community_path).ok(200);
    let moved = json!({
        "name": own["name"],
        "address": own["address"],
        "rules": "jilin-changchun",
        "time_zone": own["time_zone"]
    });
    change(&chair, &community_path, "", &moved).ok(200);

    let rules = chair.get(&format!("{community_path}/rules")).ok(200);
    assert_eq!(
        (&rules["changes"], &rules["dropped"]),
        (&json!([parking]), &json!([roll_display_rule(3)]))
    );
    let poll =
        path_of(&chair.post(&format!("{community_path}/polls"), &renewal("业主大会")).ok(201));
    assert_eq!(read_rule_value(&chair, &poll, "parking_as_area"), true);
}

fn an_unfilled_template_placeholder_blocks_publication(server: &Server) {
    let (community_path, chair, version) = set_up(server);
    let mut unfilled = renewal("续聘表决");
    unfilled["items"][0]["text"] = json!("续聘【请填写：续聘几年】年。");
    let poll = path_of(&chair.post(&format!("{community_path}/polls"), &unfilled).ok(201));
    assert!(chair.get(&format!("{poll}/road")).text.contains("gaps_unfilled"));
    publish_roll(&chair, &poll, &version).problem(409, "gaps_unfilled");
    let (notice, draft) = begun(&chair, &poll, &json!({ "kind": "draft_rules" }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门口"]))).ok(200);
    request_freeze(&chair, &notice, "\"2\"").problem(409, "gaps_unfilled");

    change(&chair, &poll, "", &renewal("续聘表决")).ok(200);
    publish_roll(&chair, &poll, &version).ok(200);
    let refused = change(&chair, &poll, "", &unfilled).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/items/0/text");
    assert!(refused["errors"][0]["detail"].as_str().unwrap().contains("续聘几年"), "{refused}");
}

fn two_polls_of_a_community_can_be_open_at_once(server: &Server) {
    let (community_path, chair, version) = set_up(server);
    let community = community_path.rsplit('/').next().unwrap().to_owned();
    let first = chair.post(&format!("{community_path}/polls"), &renewal("续聘表决")).ok(201);
    publish_roll(&chair, &path_of(&first), &version).ok(200);
    let mut body = renewal("续聘表决");
    body["convener"] = json!("owners_committee");
    let second = chair.post(&format!("{}/next", path_of(&first)), &body).ok(201);
    let is_warned = || chair.get(&format!("{}/road", path_of(&second))).text.contains("same_title");
    assert!(is_warned());
    change(&chair, &path_of(&second), "", &renewal("物业费表决")).ok(200);
    assert!(!is_warned());
    publish_roll(&chair, &path_of(&second), &version).ok(200);

    server.wait(13 * DAY);
    let [(first, first_keys), (mut second, second_keys)] = [first, second].map(|made| {
        let chair = server.sign_in(&chair.login, PASSWORD);
        let poll = made["id"].as_str().unwrap().to_owned();
        let poll = Announced {
            chair,
            community: community.clone(),
            poll,
            path: path_of(&made),
            waited: 13 * DAY,
        };
        poll.announce();
        poll.create_voters("业主同意");
        let keys = make_key(server, &poll);
        poll.prepares();
        (poll, keys)
    });

    let first = Open::after(server, first, first_keys, 21 * DAY);
    second.chair = server.sign_in(&chair.login, PASSWORD);
    second.waited = first.poll.waited;
    let [first, mut second] = [first, Open::after(server, second, second_keys, 1)].map(Desk::of);

    let work = first.tellers[0].get("/api/v1/work").ok(200);
    let titles: Vec<&Value> = work["communities"][0]["polls"]
        .as_array()
        .unwrap()
        .iter()
        .map(|poll| &poll["title"])
        .collect();
    assert_eq!(titles, ["续聘表决", "物业费表决"]);

    // A slip, a paper and a teller belong to one poll.
    second.open.begin(&first.open.voters[0]).problem(403, "not_proven");
    first.does(0, "", &json!({ "count": 2 })).ok(201);
    second.takes(&first.gives(3), "sound").problem(404, "paper_unknown");
    assert_eq!(
        first.tellers[0]
            .post(&format!("{}/papers", second.open.poll.path), &json!({ "count": 1 }))
            .status,
        403
    );

    // Voting in one poll does not affect the other.
    first.open.votes(&first.tellers[0], 0, 0, 1);
    second.open.vote_in_favour(&second.tellers[0], 3);
    assert_eq!((first.open.turnout(), second.open.turnout()), (1, 3));

    second.open.ends(None);
    second.open.opens();
    assert_eq!(
        second.open.result()["certified"]["items"][0]["readings"]["by_rule"]["verdict"],
        "carried"
    );
    for sheet in ["summary", "details", "minutes", "poster"] {
        let text =
            second.open.poll.chair.get(&format!("{}/sheets/{sheet}", second.open.poll.path)).text;
        assert!(
            text.contains("物业费表决") && text.contains("业主委员会") && !text.contains("筹备组"),
            "{sheet}: {text}"
        );
        assert!(!text.contains("代录"), "{sheet}: {text}");
    }

    // Print the same documents with a public authority as the convener.
    crate::support::database::alter(server, "UPDATE poll_origins SET convener = 'street_office'");
    for sheet in ["summary", "details", "minutes", "poster"] {
        let text =
            second.open.poll.chair.get(&format!("{}/sheets/{sheet}", second.open.poll.path)).text;
        assert!(
            text.contains("街道办事处") && text.contains("［小区工作人员代录］"),
            "{sheet}: {text}"
        );
    }
}

stories!(
    an_outdated_copy_cannot_replace_the_community_rules,
    an_outdated_copy_cannot_replace_the_minutes,
    the_convener_signs_notices_and_forms,
    a_new_poll_inherits_settings_from_the_previous_one,
    every_new_poll_starts_from_the_community_rules,
    rules_that_the_jurisdiction_forbids_are_dropped,
    an_unfilled_template_placeholder_blocks_publication,
    two_polls_of_a_community_can_be_open_at_once,
);

//! Polls, from the first draft to the announcement.

use yepiao::crypto::hash::Digest;

use crate::builders::drafts::{DAY, ROLL, election, time};
use crate::builders::nominations::form;
use crate::builders::{Stage, rfc3339};
use crate::prelude::*;
use crate::support::server::secret;

/// A copy of `ROLL` with one area changed.
const CORRECTED: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n\
    1,1,101,98.56,张三,990104194702218134\n1,1,102,70.10,李四,990104196705178472\n1,1,103,50.00,李四,990104196705178472\n";

fn blocker_codes(next: &Value) -> Vec<&str> {
    next["blockers"]
        .as_array()
        .unwrap()
        .iter()
        .map(|blocker| blocker["code"].as_str().unwrap())
        .collect()
}

fn a_draft_is_created_and_edited_without_lost_updates(server: &Server) {
    let (community, chair) = create_community(server);
    let member = chair.add_staff(&community, "member");
    let polls = format!("/api/v1/communities/{community}/polls");
    let fund =
        |title: &str| json!({ "type": "matter", "subject": "raising_of_fund", "title": title });
    let made = member.post(
        &polls,
        &json!({ "title": "首次业主大会", "items": [election(), fund("是否续筹维修资金")] }),
    );

    let poll = made.ok(201);
    let path = format!("{polls}/{}", poll["id"].as_str().unwrap());
    assert_eq!(made.header("location"), Some(path.as_str()));
    assert_eq!(poll["id"].as_str().unwrap().len(), 22);
    assert_eq!((poll["state"].as_str(), &poll["round"]), (Some("draft"), &json!(1)));
    assert_eq!(poll["items"][0]["vote"], "up_to_seats");
    assert_eq!(poll["items"][1]["majority"], "special");
    assert_eq!(poll["rules"]["id"], "jilin");

    // An edit based on an outdated version is rejected.
    let other = json!({ "title": "业主大会", "items": [fund("是否续筹维修资金")] });
    let changed = chair.put(&path, &made.etag(), &other);
    assert_eq!(changed.ok(200)["title"], "业主大会");
    member.put(&path, &made.etag(), &other).problem(412, "stale");
    assert_eq!(member.get(&path).etag(), changed.etag());

    // Items that cannot go on a ballot are rejected with a pointer to the field.
    for (items, pointer, code) in [
        (json!([fund("同一个题目"), fund("同一个题目")]), "/items/1/title", "same_as"),
        (json!([fund("倒着\u{202e}的字")]), "/items/0/title", "unusable_characters"),
        (
            json!([{ "type": "matter", "subject": "committee", "title": "选举" }]),
            "/items/0/subject",
            "committee_as_matter",
        ),
        (
            json!([{ "type": "committee", "title": "选举", "scope": "whole", "seats": 6 }]),
            "/items/0/seats",
            "seats",
        ),
        (
            json!([
                election(),
                { "type": "committee", "title": "再选一次", "scope": "whole", "seats": 5 }
            ]),
            "/items/1",
            "second_election",
        ),
    ] {
        let refused =
            chair.put(&path, &changed.etag(), &json!({ "title": "业主大会", "items": items }));
        let refused = refused.problem(422, "field_invalid");
        assert_eq!(
            (refused["errors"][0]["pointer"].as_str(), refused["errors"][0]["code"].as_str()),
            (Some(pointer), Some(code))
        );
        assert!(refused["errors"][0]["detail"].is_string());
    }

    // A long text is accepted.
    let mut long = other.clone();
    long["items"][0]["text"] = "管".repeat(60_000).into();
    chair.put(&path, &changed.etag(), &long).ok(200);

    // The draft is not public.
    let id = poll["id"].as_str().unwrap();
    server.get(&format!("/api/v1/public/polls/{id}")).problem(404, "not_found");
    assert_eq!(
        server.get(&format!("/api/v1/public/communities/{community}/polls")).ok(200)["items"],
        json!([])
    );
}

fn a_poll_advances_from_draft_to_announcement(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    assert_eq!(blocker_codes(&stage.next_step()), ["no_roll"]);
    let version = stage.publishes(ROLL);
    let seen = stage.seen();
    assert_eq!((seen["state"].as_str(), &seen["round"]), (Some("roll_published"), &json!(1)));

    // The period lasts seven days, starting the next day. It ends at midnight Beijing time, and
    // never on a weekend.
    let roll = stage.period("roll");
    let began = time(roll["began"].as_str().unwrap());
    let ends = time(roll["ends"].as_str().unwrap());
    assert!(
        ends - began > 7 * DAY && ends - began <= 10 * DAY && (ends + 8 * 3_600_000) % DAY == 0,
        "{roll}"
    );

    // The timeline and the step's error report the same blocker and date.
    let next = stage.next_step();
    assert_eq!(
        (next["action"].as_str(), blocker_codes(&next).as_slice()),
        (Some("announce"), ["period_runs"].as_slice())
    );
    assert_eq!(next["blockers"][0]["until"], roll["ends"]);
    assert_eq!(next["earliest"], roll["ends"]);
    assert!(time(next["opens"].as_str().unwrap()) - ends > 15 * DAY);
    let refused = stage.step("announce", &stage.voting_dates()).problem(409, "period_runs");
    assert!(
        refused["detail"].as_str().unwrap().contains(roll["last_day"].as_str().unwrap()),
        "{refused}"
    );

    // The poll has no election, so nominations cannot be opened.
    stage
        .step("open-nomination", &json!({ "override_reason": "试一下" }))
        .problem(409, "nothing_to_elect");

    // A missing owner token is reported before the state of the poll.
    let own_nomination = format!("/api/v1/public/polls/{}/nominations/own", stage.id);
    server.request("POST", &own_nomination).json(&form()).send().problem(401, "owner_pass_ended");

    let timeline = stage.chair.get(&format!("{}/road", stage.poll)).ok(200);
    let states: Vec<&str> = timeline["stops"]
        .as_array()
        .unwrap()
        .iter()
        .map(|stop| stop["state"].as_str().unwrap())
        .collect();
    assert_eq!(states[..4], ["draft", "roll_published", "announced", "open"]);

    // An objection blocks the announcement until it is answered.
    let number = stage.objects("roll", "王小明").ok(201)["number"].as_i64().unwrap();
    stage.wait_for("roll");
    assert_eq!(blocker_codes(&stage.next_step()), ["objections_unanswered"]);
    stage.step("announce", &stage.voting_dates()).problem(409, "objections_unanswered");
    let answer = json!({
        "decision": "rejected",
        "summary": "某户面积",
        "answer": "已核对登记簿，面积无误"
    });
    stage.answers(number, "\"1\"", &answer).ok(200);
    assert_eq!(stage.next_step()["ready"], true);

    // The dates must allow 15 days' notice and a long enough voting period.
    let now = stage.now();
    let soon = json!({ "opens": rfc3339(now + 14 * DAY), "closes": rfc3339(now + 24 * DAY) });
    stage.step("announce", &soon).problem(409, "period_runs");
    let short = json!({ "opens": rfc3339(now + 30 * DAY), "closes": rfc3339(now + 31 * DAY) });
    stage.step("announce", &short).problem(422, "vote_window");
    let past = json!({ "opens": rfc3339(now - DAY), "closes": rfc3339(now + 31 * DAY) });
    let too_late = stage.step("announce", &past).problem(409, "too_late");
    assert!(too_late["detail"].as_str().unwrap().contains("请改晚一些"), "{too_late}");
    stage
        .step("announce", &json!({ "opens": "bald", "closes": "später" }))
        .problem(422, "field_invalid");

    // The announcement discards pending imports.
    let community = stage.community.rsplit('/').next().unwrap();
    let import = stage.chair.upload_roll(community, CORRECTED.as_bytes());
    let announced = stage.step("announce", &stage.voting_dates()).ok(200);
    assert_eq!(announced["state"], "announced");
    assert_eq!(stage.chair.get(&import).ok(200)["state"], "discarded");

    // The announced package is public, so it can be compared with the notice byte for byte.
    let package = stage.public("/package.json");
    let digest = Digest::of(package.text.as_bytes()).to_string();
    assert_eq!(announced["meeting"]["package"], digest.as_str());
    let content = package.ok(200);
    assert_eq!(
        (content["items"][0]["title"].as_str(), content["community"].as_str()),
        (Some("是否选聘绿园物业"), Some("湖光小区"))
    );
    assert_eq!(content["roll"], announced["roll"]["digest"]);
    let rules = stage.public("/rules.toml");
    assert_eq!(content["rules"], Digest::of(rules.text.as_bytes()).to_string().as_str());
    assert_eq!(rules.header("content-type"), Some("application/toml"));
    let versions = stage.chair.get(&format!("{}/roll/versions/{version}", stage.community)).ok(200);
    assert_eq!(
        (&announced["roll"]["digest"], &announced["roll"]["masked_digest"]),
        (&versions["digest"], &versions["masked_digest"])
    );

    // The roll, items and rules are now locked.
    stage
        .chair
        .put(&stage.poll, &stage.etag(), &json!({ "title": "另一个", "items": [] }))
        .problem(409, "wrong_state");
    stage.choose_rules(&[]).problem(409, "other_rules");
    stage
        .step("go-back", &json!({ "to": "draft", "reason": "想改题目" }))
        .problem(409, "wrong_state");
    stage.step("publish-roll", &json!({ "roll_version": version })).problem(409, "wrong_state");

    let steps = stage.public("/steps").ok(200);
    let actions: Vec<&str> = steps["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|step| step["action"].as_str().unwrap())
        .collect();
    assert_eq!(actions, ["publish_roll", "announce"]);

    // Nobody can object to a ballot before voting has started.
    stage.objects("ballot", "王小明").problem(409, "not_published");
}

fn the_announcement_includes_corrections_made_since_the_roll_was_posted(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let published = stage.publishes(ROLL);
    stage.wait_for("roll");
    let units = format!("{}/roll/units", stage.community);
    let correct = |stage: &Stage<'_>, area: u64| {
        let unit = stage.chair.get(&units).ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
        let body = json!({ "reason": "证上的面积", "area_centi_m2": area });
        stage.chair.post(&format!("{units}/{unit}/correct"), &body).ok(200)
    };

    let corrected = correct(&stage, 9_999);
    assert_ne!(corrected["id"], json!(published));
    let version =
        format!("{}/roll/versions/{}", stage.community, corrected["id"].as_str().unwrap());
    let corrected = stage.chair.get(&version).ok(200);
    let mut period = stage.period("roll");
    // Photos are only requested for the current period.
    period["lacks_photos"] = json!(false);
    let announced = stage.step("announce", &stage.voting_dates()).ok(200);
    assert_eq!(announced["roll"]["digest"], corrected["digest"]);
    assert_eq!(stage.period("roll"), period, "its period goes on");

    // Later corrections do not change the announced roll.
    correct(&stage, 8_888);
    assert_eq!(stage.seen()["roll"]["digest"], corrected["digest"]);
}

fn a_roll_imported_after_publication_cannot_be_ignored(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let published = stage.publishes(ROLL);
    stage.wait_for("roll");
    let community = stage.community.rsplit('/').next().unwrap().to_owned();
    stage.chair.import_roll(&community, CORRECTED.as_bytes());

    let refused = stage.step("announce", &stage.voting_dates()).problem(409, "newer_roll");
    assert!(
        !refused["errors"].as_array().unwrap().is_empty()
            && refused["detail"].as_str().unwrap().contains(&published),
        "{refused}"
    );

    let mut meeting = stage.voting_dates();
    meeting["keep_roll"] = json!(published);
    let digest = stage.seen()["roll"]["digest"].clone();
    assert_eq!(stage.step("announce", &meeting).ok(200)["roll"]["digest"], digest);
}

fn the_public_contact_can_be_changed_after_the_announcement(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let set_contact = |stage: &Stage<'_>, body: &Value| {
        stage.chair.put(&format!("{}/contact", stage.poll), &stage.etag(), body)
    };

    assert!(stage.seen().get("contact").is_none());
    let helper = json!({
        "name": "王书记",
        "phone": "0431-88880000",
        "place": "社区服务站",
        "boxes": ["社区服务站", "3栋门厅"]
    });
    assert_eq!(set_contact(&stage, &helper).ok(200)["contact"], helper);
    stage.publishes(ROLL);
    assert_eq!(stage.public("").ok(200)["contact"], helper);

    stage.wait_for("roll");
    stage.step("announce", &stage.voting_dates()).ok(200);
    let package = stage.public("/package.json").text;
    let stale = stage.etag();

    // Replacing the contact does not change the announced package.
    let other = json!({
        "name": "李大姐",
        "phone": "+86 431 8888 1111",
        "place": "居委会",
        "hours": "每天9点到17点",
        "boxes": []
    });
    set_contact(&stage, &other).ok(200);
    assert_eq!(
        (stage.public("").ok(200)["contact"].clone(), stage.public("/package.json").text),
        (other.clone(), package)
    );
    stage.chair.put(&format!("{}/contact", stage.poll), &stale, &helper).problem(412, "stale");

    for (field, wrong) in [
        ("phone", "8888"),
        ("phone", "找王书记就行"),
        ("phone", "0431-8888转3"),
        ("name", ""),
        ("place", "倒着\u{202e}写"),
    ] {
        let mut body = other.clone();
        body[field] = wrong.into();
        let refused = set_contact(&stage, &body).problem(422, "field_invalid");
        assert_eq!(refused["errors"][0]["pointer"], format!("/{field}").as_str());
    }
    let mut many = other.clone();
    many["boxes"] = json!(["1", "2", "3", "4", "5"]);
    set_contact(&stage, &many).problem(422, "field_invalid");

    stage.step("cancel", &json!({ "reason": "不再需要" })).ok(200);
    set_contact(&stage, &helper).problem(409, "wrong_state");
}

fn the_reason_for_shortening_a_period_is_published(server: &Server) {
    let stage = Stage::new(server, &[election()]);
    stage.publishes(ROLL);
    stage.step("open-nomination", &json!({})).problem(409, "period_runs");
    stage
        .step("open-nomination", &json!({ "override_reason": " " }))
        .problem(422, "reason_missing");
    stage
        .step("open-nomination", &json!({ "override_reason": "倒着\u{202e}写" }))
        .problem(422, "reason_text");

    let reason = "街道要求年前完成";
    stage.step("open-nomination", &json!({ "override_reason": reason })).ok(200);
    let public = stage.public("").ok(200);
    assert_eq!(public["state"], "nominating");
    assert_eq!(
        (public["overrides"][0]["period"].as_str(), public["overrides"][0]["reason"].as_str()),
        (Some("roll"), Some(reason))
    );
    assert_eq!(public["overrides"][0]["due"], public["periods"][0]["ends"]);
    let steps = stage.public("/steps").ok(200);
    assert_eq!(steps["items"][1]["override_reason"], reason);
    assert!(!steps.to_string().contains(&stage.chair.id), "who it was is not public");
}

fn returning_to_an_earlier_stage_restarts_the_legal_periods(server: &Server) {
    let mut stage = Stage::new(server, &[election()]);
    let version = stage.publishes(ROLL);
    stage.wait_for("roll");
    stage.public("/roll").problem(410, "roll_taken_down");
    stage.step("open-nomination", &json!({})).ok(200);

    stage.step("go-back", &json!({ "to": "roll_published", "reason": "名册漏了一户" })).ok(200);
    let seen = stage.seen();
    assert_eq!((seen["state"].as_str(), &seen["round"]), (Some("roll_published"), &json!(2)));

    // The roll is displayed again for the full period.
    stage.public("/roll").ok(200);
    stage.step("open-nomination", &json!({})).problem(409, "period_runs");

    // The same roll cannot be republished. Publishing a different one restarts the period.
    stage
        .step("publish-roll", &json!({ "roll_version": version }))
        .problem(409, "same_as_published");
    stage.wait_until(stage.now() + DAY);
    let before = stage.period("roll");
    stage.publishes(CORRECTED);
    assert!(
        time(stage.period("roll")["began"].as_str().unwrap())
            > time(before["began"].as_str().unwrap())
    );
    assert_eq!(stage.seen()["round"], 3);

    // Going back to the draft unlocks the rules and hides the published roll.
    stage.step("go-back", &json!({ "to": "draft", "reason": "改用逐人表决" })).ok(200);
    stage
        .choose_rules(&[
            json!({ "key": "candidate_vote", "value": "each", "basis": "S", "source": "议事规则" }),
        ])
        .ok(200);
    let seen = stage.seen();
    assert_eq!((seen["items"][0]["vote"].as_str(), &seen["round"]), (Some("each"), &json!(4)));
    assert!(seen["roll"].is_null());
    stage.public("/roll").problem(404, "not_found");

    let steps = stage.public("/steps").ok(200);
    let reasons: Vec<&str> = steps["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|step| step["reason"].as_str())
        .collect();
    assert_eq!(reasons, ["名册漏了一户", "改用逐人表决"]);
}

fn a_step_taken_by_two_chairs_concurrently_happens_once(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let etag = stage.etag();
    stage.publishes(ROLL);

    for step in ["publish-roll", "announce", "go-back", "cancel", "open-nomination"] {
        let body = match step {
            "publish-roll" => json!({ "roll_version": "x" }),
            "announce" => stage.voting_dates(),
            "go-back" => json!({ "to": "draft", "reason": "有误" }),
            "cancel" => json!({ "reason": "不再需要" }),
            _ => json!({}),
        };
        let asked = stage
            .chair
            .request("POST", &format!("{}/{step}", stage.poll))
            .header("If-Match", &etag)
            .json(&body);
        asked.send().problem(412, "stale");
    }
}

fn a_cancelled_poll_shows_its_reason_and_has_no_next_step(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    stage.step("cancel", &json!({ "reason": "" })).problem(422, "reason_missing");
    stage.publishes(ROLL);
    stage.step("cancel", &json!({ "reason": "业主已经同意续聘" })).ok(200);
    let public = stage.public("").ok(200);
    assert_eq!(
        (public["state"].as_str(), public["cancelled"].as_str()),
        (Some("cancelled"), Some("业主已经同意续聘"))
    );

    stage.public("/roll").problem(410, "roll_taken_down");
    stage.step("cancel", &json!({ "reason": "再一次" })).problem(409, "wrong_state");
    stage.step("go-back", &json!({ "to": "draft", "reason": "再来" })).problem(409, "wrong_state");

    let timeline = stage.chair.get(&format!("{}/road", stage.poll)).ok(200);
    let states: Vec<&str> = timeline["stops"]
        .as_array()
        .unwrap()
        .iter()
        .map(|stop| stop["state"].as_str().unwrap())
        .collect();
    assert_eq!(
        (states, &timeline["next"]),
        (vec!["draft", "roll_published", "cancelled"], &Value::Null)
    );
    stage.objects("roll", "王小明").problem(409, "objections_over");
}

fn only_rules_that_the_statute_leaves_open_can_be_changed(server: &Server) {
    let stage = Stage::new(server, &[election()]);
    let days = json!({ "count": 10, "unit": "working_days" });
    let ten = |key: &str| {
        json!({
            "key": key,
            "value": days,
            "basis": "S",
            "source": "某市业主大会规则 12"
        })
    };
    stage.choose_rules(&[ten("roll_publish_days")]).ok(200);

    let rules = stage.chair.get(&format!("{}/rules", stage.poll)).ok(200);
    let rule = |key: &str| {
        rules["rules"].as_array().unwrap().iter().find(|rule| rule["key"] == key).unwrap().clone()
    };
    assert_eq!(
        rule("roll_publish_days"),
        json!({
            "key": "roll_publish_days",
            "value": days,
            "basis": "S",
            "source": "某市业主大会规则 12"
        })
    );
    assert_eq!(rule("notice_days")["basis"], "L");
    assert_eq!(rules["digest"], stage.seen()["rules"]["digest"]);

    for (change, pointer, code) in [
        (ten("notice_days"), "/changes/1/key", "fixed_by_law"),
        (ten("no_such_rule"), "/changes/1/key", "unknown"),
        (
            json!({ "key": "proxy_cap", "value": 0, "basis": "A", "source": "试" }),
            "/changes/1/value",
            "not_allowed",
        ),
        (
            json!({
                "key": "seats",
                "value": { "min": 7, "max": 9 },
                "basis": "A",
                "source": "试"
            }),
            "/changes/1/value",
            "not_allowed",
        ),
        (
            json!({ "key": "conflict", "value": "electronic", "basis": "A", "source": "试" }),
            "/changes/1/value",
            "not_allowed",
        ),
        (
            json!({ "key": "proxy_cap", "value": 1.5, "basis": "A", "source": "试" }),
            "/changes/1/value",
            "malformed",
        ),
        // The existing items would violate this rule.
        (
            json!({ "key": "alternates", "value": "none", "basis": "A", "source": "试" }),
            "/changes",
            "alternates",
        ),
    ] {
        let refused =
            stage.choose_rules(std::slice::from_ref(&change)).problem(422, "field_invalid");
        let first = &refused["errors"][0];
        assert_eq!(
            (first["pointer"].as_str(), first["code"].as_str()),
            (Some(pointer), Some(code)),
            "{change} {refused}"
        );
    }

    // A custom rule cannot claim to be statutory.
    let law = json!({ "key": "proxy_cap", "value": 5, "basis": "L", "source": "民法典" });
    stage.choose_rules(&[law]).problem(400, "bad_body");

    // The roll must have been counted under the poll's rules.
    stage
        .choose_rules(&[
            json!({ "key": "parking_as_area", "value": true, "basis": "S", "source": "议事规则" }),
        ])
        .ok(200);
    let community = stage.community.rsplit('/').next().unwrap();
    let version = stage.chair.import_roll(community, ROLL.as_bytes())["id"].clone();
    stage
        .step("publish-roll", &json!({ "roll_version": version }))
        .problem(409, "roll_counts_otherwise");
    assert_eq!(blocker_codes(&stage.next_step()), ["roll_counts_otherwise"]);
}

fn polls_of_other_communities_are_not_found(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let other = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let wrong = format!("{}/polls/{}", stage.community, other.id);
    stage.chair.get(&wrong).problem(404, "not_found");
    stage.chair.get(&other.poll).problem(404, "not_found");
    stage
        .chair
        .request("POST", &format!("{wrong}/cancel"))
        .header("If-Match", "\"2\"")
        .json(&json!({ "reason": "x" }))
        .send()
        .problem(404, "not_found");

    // Another community's roll cannot be used either.
    let community = other.community.rsplit('/').next().unwrap();
    let theirs = other.chair.import_roll(community, ROLL.as_bytes())["id"].clone();
    let refused = stage
        .step("publish-roll", &json!({ "roll_version": theirs }))
        .problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/roll_version");
    assert!(refused["hint"].as_str().unwrap().contains("`polls_publish_roll`"), "{refused}");
}

fn staff_with_a_conflict_of_interest_cannot_handle_votes(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let polls = format!("/api/v1/communities/{community}/polls");
    let made = chair
        .post(&polls, &json!({ "title": "业主大会", "items": [matter("是否选聘绿园物业")] }))
        .ok(201);
    let staff = format!("{polls}/{}/staff", made["id"].as_str().unwrap());
    let teller = chair.add_staff(&community, "teller");
    let member = chair.add_staff(&community, "member");
    let office = |person: &Person<'_>, role: &str| format!("{staff}/{}/roles/{role}", person.id);
    let name = |person: &Person<'_>, role: &str| chair.request("PUT", &office(person, role)).send();

    name(&teller, "teller").ok(204);
    name(&teller, "teller").ok(204);

    // The person must hold the role in the community, and it must be a role that polls use.
    name(&member, "teller").problem(422, "field_invalid");
    name(&teller, "canvasser").problem(422, "field_invalid");
    name(&member, "member").problem(404, "not_found");
    let listed = chair.get(&staff).ok(200);
    assert_eq!(
        (listed["items"].as_array().unwrap().len(), listed["items"][0]["account"].as_str()),
        (1, Some(teller.id.as_str()))
    );
    chair.request("DELETE", &office(&teller, "teller")).send().ok(204);
    chair.request("DELETE", &office(&teller, "teller")).send().problem(404, "not_found");

    // Property company employees are excluded, even if they were flagged under another role.
    let invitations = format!("/api/v1/communities/{community}/invitations");
    let link =
        chair.post(&invitations, &json!({ "role": "auditor", "property_staff": true })).ok(201);
    let manager = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    let joined = manager
        .post("/api/v1/invitations/join", &json!({ "secret": chair.invite(&community, "teller") }));
    joined.ok(204);
    name(&manager, "teller").problem(422, "conflict_of_interest");

    // Staff of another community cannot be appointed.
    let other = operator.create_community("南湖小区");
    let stranger = operator.add_staff(&other, "teller");
    name(&stranger, "teller").problem(404, "not_found");
}

fn candidates_cannot_handle_votes(server: &Server) {
    let election = Election::nominating(server);
    let timeline =
        || election.chair.get(&format!("{}/road", election.path())).ok(200)["next"].clone();
    assert_eq!(
        (timeline()["action"].as_str(), blocker_codes(&timeline()).as_slice()),
        (Some("publish_candidates"), ["no_candidates"].as_slice())
    );
    let nominee = election.nominate("103", &form());
    assert_eq!(blocker_codes(&timeline()), ["nominations_undecided", "no_candidates"]);

    // A nominee who is later invited as a teller is recognised by their phone number.
    let link = election.chair.invite(&election.community, "teller");
    let account = json!({
        "secret": link,
        "login": "wang-xiaoming",
        "name": "王小明",
        "phone": "13900000003",
        "password": PASSWORD
    });
    let account = server.post("/api/v1/invitations/accept", &account).ok(201)["account"]
        .as_str()
        .unwrap()
        .to_owned();
    let office = format!("{}/staff/{account}/roles/teller", election.path());
    election.chair.request("PUT", &office).send().problem(422, "candidate_serves");
    election.accept(&nominee);
    assert_eq!(timeline()["ready"], true);
}

stories!(
    a_draft_is_created_and_edited_without_lost_updates,
    a_poll_advances_from_draft_to_announcement,
    the_announcement_includes_corrections_made_since_the_roll_was_posted,
    a_roll_imported_after_publication_cannot_be_ignored,
    the_public_contact_can_be_changed_after_the_announcement,
    the_reason_for_shortening_a_period_is_published,
    returning_to_an_earlier_stage_restarts_the_legal_periods,
    a_step_taken_by_two_chairs_concurrently_happens_once,
    a_cancelled_poll_shows_its_reason_and_has_no_next_step,
    only_rules_that_the_statute_leaves_open_can_be_changed,
    polls_of_other_communities_are_not_found,
    staff_with_a_conflict_of_interest_cannot_handle_votes,
    candidates_cannot_handle_votes
);

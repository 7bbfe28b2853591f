//! Tests of the proposed schedule and of the warnings shown before irreversible steps.

use crate::builders::drafts::{DAY, ROLL, election, time};
use crate::builders::nominations::{form, id_number, roll};
use crate::builders::notices::{begun, filled, seen};
use crate::builders::polls::step;
use crate::builders::{
    BOARDS, Nominee, Stage, TRUSTEES, find_task, next_code, read_list, request_freeze, rfc3339,
};
use crate::prelude::*;
use crate::support::values::escaped;

fn read_timeline(chair: &Person<'_>, poll: &str) -> Value {
    chair.get(&format!("{poll}/road")).ok(200)
}

/// Formats each warning as its code and notice kind, followed by `!` if it is overdue.
fn list_warnings(answer: &Value) -> Vec<String> {
    let line = |warning: &Value| {
        let mark = (warning["overdue"] == true).then_some("!");
        [warning["code"].as_str(), warning["notice"].as_str(), mark]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" ")
    };
    answer["warnings"].as_array().unwrap().iter().map(line).collect()
}

fn find_stage(answer: &Value, state: &str) -> Value {
    answer["plan"].as_array().unwrap().iter().find(|stage| stage["state"] == state).unwrap().clone()
}

/// Drafts and freezes a notice, and returns its path.
fn freeze(chair: &Person<'_>, poll: &str, kind: &str) -> String {
    let (notice, draft) = begun(chair, poll, &json!({ "kind": kind }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);
    request_freeze(chair, &notice, "\"2\"").ok(200);
    notice
}

fn post(chair: &Person<'_>, notice: &str, boards: &[&str]) {
    for board in boards {
        seen(chair, notice, &format!("place={}&seen=hangs", escaped(board))).ok(201);
    }
}

fn proposed_dates_allow_for_late_posting_and_the_earliest_dates_get_a_warning(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否通过《业主大会议事规则》")]);
    server.wait_until(12);
    stage.wait_until(0);
    let timeline = |stage: &Stage<'_>| read_timeline(&stage.chair, &stage.poll);
    assert_eq!(list_warnings(&timeline(&stage)), ["text_missing"]);

    stage.publishes(ROLL);
    post(&stage.chair, &freeze(&stage.chair, &stage.poll, "roll"), &BOARDS);
    stage.wait_for("roll");

    let now = timeline(&stage);
    let preview = |days: &Value| {
        stage
            .step(
                "preview",
                &json!({ "step": "announce", "opens": days["opens"], "closes": days["closes"] }),
            )
            .ok(200)
    };
    let earliest = preview(&now["next"]);
    assert!(list_warnings(&earliest).contains(&"voting_short".to_owned()), "{earliest}");
    let proposed = preview(&now["proposed_voting"]);
    assert_eq!(list_warnings(&proposed), ["text_missing"]);
    assert_eq!(find_stage(&proposed, "announced"), find_stage(&now, "announced"));

    stage.step("announce", &now["proposed_voting"]).ok(200);
    assert_eq!(
        list_warnings(&timeline(&stage)),
        ["notice_unwritten meeting", "notice_unwritten counting"]
    );
    post(&stage.chair, &freeze(&stage.chair, &stage.poll, "counting"), &BOARDS);
    let notice = freeze(&stage.chair, &stage.poll, "meeting");
    stage.wait_until(stage.now() + 2 * DAY);
    assert_eq!(list_warnings(&timeline(&stage)), ["notice_unposted meeting"]);
    assert_eq!(
        [stage.period("roll"), stage.period("notice")].map(|period| period["lacks_photos"] == true),
        [false, true]
    );

    post(&stage.chair, &notice, &BOARDS);
    assert_eq!(list_warnings(&timeline(&stage)), [""; 0]);
    assert_eq!(stage.period("notice")["lacks_photos"], false);
    assert!(
        time(stage.period("notice")["ends"].as_str().unwrap())
            <= time(now["proposed_voting"]["opens"].as_str().unwrap())
    );
}

fn the_first_task_warns_if_the_preparation_deadline_will_be_missed(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let path = &stage.community;
    stage.chair.import_roll(path.rsplit('/').next().unwrap(), ROLL.as_bytes());
    let is_warned = |days_ago: i64| {
        let formed = &rfc3339(stage.now() - days_ago * DAY)[..10];
        let community = json!({
            "name": "湖光小区",
            "address": "湖光路1号",
            "rules": "jilin-changchun",
            "group_formed_on": formed
        });
        stage.chair.put(path, &stage.chair.get(path).etag(), &community).ok(200);
        find_task(&read_list(&stage.chair, &stage.community), "publish_roll")["details"]
            .to_string()
            .contains("筹备期限")
    };
    assert_eq!([0, 80].map(is_warned), [false, true]);
}

fn warnings_about_a_missed_notice_and_an_overlap_remain_until_filing(server: &Server) {
    let mut stage = Stage::new(server, &[matter("换物业")]);
    let timeline = |stage: &Stage<'_>| {
        stage.chair.get(&format!("{}/road?announce_today=false", stage.poll)).ok(200)
    };
    stage.publishes(ROLL);
    post(&stage.chair, &freeze(&stage.chair, &stage.poll, "roll"), &BOARDS[..1]);
    let planned = find_stage(&timeline(&stage), "open");
    stage.wait_until(stage.now() + 13 * DAY);
    assert!(find_stage(&timeline(&stage), "open")["from"].as_str() > planned["from"].as_str());

    let next = stage.next_step();
    stage.step("announce", &json!({ "opens": next["opens"], "closes": next["closes"] })).ok(200);
    post(&stage.chair, &freeze(&stage.chair, &stage.poll, "counting"), &BOARDS);
    let notice = freeze(&stage.chair, &stage.poll, "meeting");
    stage.wait_until(stage.now() + 4 * DAY);
    assert_eq!(
        list_warnings(&timeline(&stage)),
        ["notice_unposted roll !", "notice_unposted meeting !"]
    );

    // Every view shows right away that voting will not start automatically, even before the opening
    // is prepared.
    let read_marks = |stage: &Stage<'_>, kind: &str| {
        let list = read_list(&stage.chair, &stage.community);
        let texts = [
            &list["polls"][0]["note"],
            &list["tasks"]
                .as_array()
                .unwrap()
                .iter()
                .rfind(|task| task["kind"] == kind && task["subject"] != "roll")
                .unwrap()["details"],
        ];
        let (community, poll) =
            stage.poll.trim_start_matches("/api/v1/").split_once("/polls/").unwrap();
        let [community_page, public] = [community, &format!("polls/{poll}")]
            .map(|path| server.get(&format!("/api/v1/public/{path}")).ok(200));
        let marks = [&timeline(stage), &community_page["polls"][0], &public]
            .map(|view| view["start_delayed"] == true);
        (texts.map(|text| text.to_string().contains("没有按时贴好")), marks)
    };

    assert_eq!(read_marks(&stage, "post_notice"), ([true; 2], [true; 3]));
    post(&stage.chair, &notice, &BOARDS);
    assert_eq!(read_marks(&stage, "name_trustees"), ([true; 2], [true; 3]));
    stage.step("open", &json!({ "override_reasons": { "notice": "照片晚了" } })).ok(200);
    assert_eq!(read_marks(&stage, "name_trustees"), ([false; 2], [false; 3]));

    let late = timeline(&stage);
    assert_eq!(list_warnings(&late), ["notice_unposted roll !", "periods_overlap meeting !"]);
    let tasks =
        stage.chair.get("/api/v1/work").ok(200)["communities"][0]["polls"][0]["tasks"].to_string();
    assert!(tasks.contains("notices_to_post"), "{tasks}");

    let filing = stage.chair.get(&format!("{}/filing", stage.poll)).ok(200);
    let sheet = stage.chair.get(&format!("{}/sheets/checklist", stage.poll));
    for warning in late["warnings"].as_array().unwrap() {
        let words = warning["words"]["zh"].as_str().unwrap();
        assert!(
            filing["warnings"].to_string().contains(words) && sheet.text.contains(words),
            "{words}"
        );
    }
}

fn nominations_have_a_deadline_and_namesakes_are_pointed_out(server: &Server) {
    let (community, chair) = create_community(server);
    let members = [chair.add_staff(&community, "member"), chair.add_staff(&community, "member")];
    let roll = format!("{}2,1,201,80.00,张三,{},13900000050\n", roll(), id_number(50));
    let version = chair.import_roll(&community, roll.as_bytes())["id"].clone();
    let made = chair.post(
        &format!("/api/v1/communities/{community}/polls"),
        &json!({ "title": "首次业主大会", "items": [election()] }),
    );
    let poll = Election {
        server,
        community,
        chair,
        members,
        poll: made.ok(201)["id"].as_str().unwrap().into(),
    };
    let chair = &poll.chair;
    let path = poll.path();

    assert_eq!(list_warnings(&read_timeline(chair, &path)), [""; 0]);
    poll.step("publish-roll", &json!({ "roll_version": version })).ok(200);
    poll.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);

    let ends = || {
        time(
            server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200)["nomination_ends"]
                .as_str()
                .unwrap(),
        )
    };
    let proposed = ends();
    assert!(proposed > server.now().as_millisecond() + 7 * DAY);
    let (notice, mut draft) = begun(chair, &path, &json!({ "kind": "call_for_candidates" }));
    assert_eq!(
        draft["window"]["until"],
        find_stage(&read_timeline(chair, &path), "nominating")["until"]
    );

    // The posted deadline takes precedence. Midnight in Beijing is 16:00 UTC on the day just
    // ending.
    draft["window"]["until"] = json!(rfc3339(proposed + 3 * DAY)[..10]);
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);
    request_freeze(chair, &notice, "\"2\"").ok(200);
    post(chair, &notice, &BOARDS);
    assert_eq!(ends(), proposed + 3 * DAY);

    poll.accept(&poll.nominate("101", &form()));
    let sent = poll.request_code("2-201", "张三").ok(202);
    let code = next_code(server, "13900000050", 0);
    poll.accept(&Nominee::of(
        &poll.try_nominate("2-201", "张三", &sent["challenge"], &code, &form()).ok(201),
    ));
    let expected = [
        "nomination_runs",
        "notice_unwritten roll !",
        "notice_unwritten group_formed !",
        "namesakes",
    ];
    assert_eq!(list_warnings(&read_timeline(chair, &path)), expected);

    let numbers: Vec<Value> =
        chair.get(&format!("{path}/candidates")).ok(200)["groups"][0]["members"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["number"].clone())
            .collect();

    // The posted deadline blocks the step until a new call corrects it. Other warnings do not.
    let order = json!({ "rule": "strokes", "order": numbers, "reason": "按报名先后" });
    poll.step("publish-candidates", &order).problem(409, "nominations_open");
    let next = read_timeline(chair, &path)["next"].clone();
    assert_eq!(next["blockers"][0]["code"], "nominations_open");
    assert_eq!(time(next["earliest"].as_str().unwrap()), ends());

    let (notice, mut draft) = begun(chair, &path, &json!({ "kind": "call_for_candidates" }));
    let day = |offset: i64| rfc3339(server.now().as_millisecond() + offset * DAY)[..10].to_owned();
    draft["window"] = json!({ "from": day(-1), "until": day(1) });
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);
    request_freeze(chair, &notice, "\"2\"").ok(200);
    poll.step("publish-candidates", &order).problem(409, "nominations_open");

    server.wait(u32::try_from((ends() - server.now().as_millisecond()) / 1000 + 1).unwrap());
    let chair = &server.sign_in(&chair.login, PASSWORD);
    step(chair, &path, "publish-candidates", &order).ok(200);

    let warns_of = |trustees: [&str; 3]| {
        chair
            .post(&format!("{path}/trustees"), &json!({ "members": trustees, "threshold": 2 }))
            .ok(201);
        list_warnings(&read_timeline(chair, &path)).contains(&"candidate_trustee".to_owned())
    };
    assert_eq!(
        [warns_of(["街道小马", "张 三", "老刘"]), warns_of(["街道小马", "张三丰", "老刘"])],
        [true, false]
    );
}

fn the_chair_is_warned_about_too_few_trustees_and_draft_notices_are_prefilled(server: &Server) {
    let poll = Announced::new(server);
    let chair = &poll.chair;
    let path = poll.path.as_str();
    let blockers = read_timeline(chair, path)["next"]["blockers"].clone();
    assert_eq!(
        [&blockers[0]["code"], &blockers[1]["code"]],
        ["trustees_missing", "voters_not_frozen"]
    );

    let warned_of = |trustees: Value| {
        chair.post(&format!("{path}/trustees"), &trustees).ok(201);
        list_warnings(&read_timeline(chair, path))
            .into_iter()
            .find(|code| code.ends_with("trustee"))
    };
    assert_eq!(warned_of(json!({ "singles": TRUSTEES[..1] })).as_deref(), Some("single_trustee"));
    assert_eq!(warned_of(json!({ "singles": TRUSTEES[..2] })).as_deref(), Some("no_spare_trustee"));
    assert_eq!(warned_of(json!({ "members": TRUSTEES, "threshold": 2 })), None);

    let draft = |kind: &str, part: &str| {
        let parts = begun(chair, path, &json!({ "kind": kind })).1["parts"].clone();
        parts.as_array().unwrap().iter().find(|text| text["part"] == part).unwrap()["text"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let is_open = |kind: &str, part: &str| draft(kind, part).contains("【请填写】");
    assert!(is_open("voting_opens", "place_and_way") && is_open("counting", "matter"));
    freeze(chair, path, "meeting");
    chair.add_staff(&poll.community, "teller");
    assert!(!is_open("voting_opens", "place_and_way") && !is_open("counting", "matter"));
}

fn the_first_call_for_candidates_ends_with_the_roll_display_and_a_second_gets_a_full_period(
    server: &Server,
) {
    let mut stage = Stage::new(server, &[election()]);
    server.wait_until(12);
    stage.wait_until(0);
    let public = format!("/api/v1/public/polls/{}", stage.id);
    let deadline = || time(server.get(&public).ok(200)["nomination_ends"].as_str().unwrap());

    stage.publishes(ROLL);
    for kind in ["roll", "call_for_candidates", "group_formed"] {
        post(&stage.chair, &freeze(&stage.chair, &stage.poll, kind), &BOARDS);
    }
    assert_eq!(deadline(), time(stage.period("roll")["ends"].as_str().unwrap()));
    stage.step("open-nomination", &json!({})).problem(409, "period_runs");

    stage.wait_for("roll");
    stage.step("open-nomination", &json!({})).ok(200);
    let timeline = read_timeline(&stage.chair, &stage.poll);
    assert_eq!(list_warnings(&timeline), [""; 0]);
    assert_eq!(
        find_stage(&timeline, "candidates_published")["from"],
        find_stage(&timeline, "nominating")["reviews_from"]
    );
    assert_eq!(
        find_stage(&timeline, "nominating")["from"],
        find_stage(&timeline, "roll_published")["from"]
    );

    freeze(&stage.chair, &stage.poll, "call_for_candidates");
    assert!(deadline() > stage.now() + 7 * DAY);
}

fn a_call_for_candidates_cannot_lift_the_deadline(server: &Server) {
    let stage = Stage::new(server, &[election()]);
    stage.publishes(ROLL);

    let day = |offset: i64| rfc3339(stage.now() + offset * DAY)[..10].to_owned();
    let assert_refused = |from: i64, until: i64| {
        let kind = json!({ "kind": "call_for_candidates" });
        let (notice, mut draft) = begun(&stage.chair, &stage.poll, &kind);
        draft["window"] = json!({ "from": day(from), "until": day(until) });
        stage.chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);

        let refusal = request_freeze(&stage.chair, &notice, "\"2\"").problem(422, "field_invalid");
        assert_eq!(refusal["errors"][0]["code"], "ends_too_early");
    };

    assert_refused(20, 20);
    assert_refused(-9, -2);
    freeze(&stage.chair, &stage.poll, "call_for_candidates");
    assert_refused(-9, -2);
    assert_refused(3, 3);
}

fn the_text_of_a_call_follows_its_dates(server: &Server) {
    let stage = Stage::new(server, &[election()]);
    stage.publishes(ROLL);

    let kind = json!({ "kind": "call_for_candidates" });
    let (notice, mut draft) = begun(&stage.chair, &stage.poll, &kind);
    draft["window"] = json!({ "from": "2031-05-04", "until": "2031-05-20" });
    let saved = stage.chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);

    assert!(saved["parts"].to_string().contains("2031年5月20日 24:00"), "{saved}");
}

fn an_edited_part_of_a_call_may_name_the_old_deadline(server: &Server) {
    let stage = Stage::new(server, &[election()]);
    stage.publishes(ROLL);

    let kind = json!({ "kind": "call_for_candidates" });
    let (notice, mut draft) = begun(&stage.chair, &stage.poll, &kind);
    draft["window"] = json!({ "from": "2031-05-04", "until": "2031-05-20" });
    let mut draft = stage.chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);

    let extension = "原定 2031年5月20日 24:00 截止，现延长至 2031年5月27日 24:00。";
    let parts = draft["parts"].as_array_mut().unwrap();
    parts.iter_mut().find(|part| part["part"] == "matter").unwrap()["text"] = json!(extension);
    draft["window"]["until"] = json!("2031-05-27");
    let saved = stage.chair.put(&notice, "\"2\"", &filled(&draft, &json!(BOARDS))).ok(200);

    let text = saved["parts"].to_string();
    assert!(text.contains(extension), "{text}");
    assert!(text.contains("2031年5月4日 至 2031年5月27日 24:00"), "{text}");

    // Both dates move, and staff have typed only the new deadline.
    let typed = saved.to_string().replace("4日 至 2031年5月27日", "4日 至 2031年5月29日");
    let mut draft: Value = serde_json::from_str(&typed).unwrap();
    draft["window"] = json!({ "from": "2031-05-06", "until": "2031-05-29" });
    let saved = stage.chair.put(&notice, "\"3\"", &filled(&draft, &json!(BOARDS))).ok(200);
    let text = saved["parts"].to_string();
    assert!(text.contains("2031年5月6日 至 2031年5月29日 24:00"), "{text}");
}

/// Returns the day on which voting starts, after checking that the timeline agrees with itself.
#[track_caller]
fn read_agreed_start(stage: &Stage<'_>, query: &str) -> String {
    const BEIJING: i64 = 8 * 3_600_000;

    let timeline = stage.chair.get(&format!("{}/road{query}", stage.poll)).ok(200);
    let opens = time(timeline["proposed_voting"]["opens"].as_str().unwrap());
    let day = rfc3339(opens + BEIJING)[..10].to_owned();

    assert_eq!(find_stage(&timeline, "open")["from"], day);
    day
}

fn the_plan_and_the_proposed_dates_name_the_same_start(server: &Server) {
    let mut stage = Stage::new(server, &[matter("换物业")]);
    server.wait_until(12);
    stage.wait_until(0);
    read_agreed_start(&stage, "");

    stage.publishes(ROLL);
    post(&stage.chair, &freeze(&stage.chair, &stage.poll, "roll"), &BOARDS);
    let while_on_display = read_agreed_start(&stage, "");
    assert!(stage.next_step()["opens"].as_str().unwrap()[..10] <= *while_on_display);
    assert!(read_agreed_start(&stage, "?announce_today=true") < while_on_display);

    stage.wait_for("roll");
    assert_eq!(read_agreed_start(&stage, ""), while_on_display);
}

fn the_plan_for_an_announcement_today_comes_true(server: &Server) {
    let mut stage = Stage::new(server, &[matter("换物业")]);
    stage.publishes(ROLL);

    // Nobody has recorded that the roll was posted, which does not block the announcement.
    stage.wait_until(stage.now() + 13 * DAY);
    assert!(read_agreed_start(&stage, "") < read_agreed_start(&stage, "?announce_today=false"));
    let before = read_timeline(&stage.chair, &stage.poll);

    stage.step("announce", &before["proposed_voting"]).ok(200);
    let after = read_timeline(&stage.chair, &stage.poll);
    for state in ["announced", "open"] {
        assert_eq!(find_stage(&before, state), find_stage(&after, state));
    }
}

fn a_blocker_names_the_call_that_removes_it(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    let read_hint = || stage.next_step()["blockers"][0]["hint"]["en"].as_str().unwrap().to_owned();
    assert!(read_hint().contains("`POST …/roll/import-rows`"));

    stage.publishes(ROLL);
    assert!(read_hint().contains("`POST …/announce`"));
    let refused = stage.step("announce", &stage.voting_dates()).problem(409, "period_runs");
    assert_eq!(refused["hint"], stage.next_step()["blockers"][0]["hint"]["zh"]);
}

/// Another test checks that the calls in all hints exist.
#[test]
fn every_code_that_can_block_a_step_has_a_call_that_removes_it() {
    const BLOCKERS: &str = "no_roll gaps_unfilled roll_counts_otherwise extent_empty \
        namesakes_unanswered overlaps_undecided poll_too_large objections_unanswered period_runs \
        calendar \
        notice_not_posted nominee_in_doubt nominations_undecided no_candidates nothing_asked \
        nominations_open \
        candidates_changed candidates_differ not_nominated no_election not_small too_few_offers \
        package_unsound roll_not_frozen roll_differs other_rules too_early too_late no_opening \
        opening_differs vote_window trustees_missing voters_not_frozen points_missing \
        ruling_needed recount_running";

    let server = Server::on_sqlite();
    for code in BLOCKERS.split(' ') {
        let page = server.get(&format!("/problems/{code}")).text;
        assert!(page.contains("<code>POST …") || page.contains("<code>PUT …"), "{code}");
    }
}

stories!(
    a_call_for_candidates_cannot_lift_the_deadline,
    the_text_of_a_call_follows_its_dates,
    an_edited_part_of_a_call_may_name_the_old_deadline,
    the_plan_for_an_announcement_today_comes_true,
    a_blocker_names_the_call_that_removes_it,
    the_plan_and_the_proposed_dates_name_the_same_start,
    the_first_call_for_candidates_ends_with_the_roll_display_and_a_second_gets_a_full_period,
    the_chair_is_warned_about_too_few_trustees_and_draft_notices_are_prefilled,
    proposed_dates_allow_for_late_posting_and_the_earliest_dates_get_a_warning,
    the_first_task_warns_if_the_preparation_deadline_will_be_missed,
    warnings_about_a_missed_notice_and_an_overlap_remain_until_filing,
    nominations_have_a_deadline_and_namesakes_are_pointed_out
);

#[test]
fn leftover_hint_text_causes_a_warning() {
    let server = Server::on_sqlite();
    let mut item = matter("是否通过《业主大会议事规则》");
    item["text"] = "【本文按范本起草，不是法律意见。\n第一条".into();
    let stage = Stage::new(&server, &[item]);
    assert_eq!(list_warnings(&read_timeline(&stage.chair, &stage.poll)), ["text_unadapted"]);
}

//! Tests of steps that depend on notices, objections and legal periods. Overriding a check requires
//! a separate reason for each period.

use crate::builders::drafts::{DAY as MILLIS, ROLL, election, time};
use crate::builders::nominations::form;
use crate::builders::notices::{begun, filled, seen};
use crate::builders::polls::step;
use crate::builders::{
    BOARDS, Stage, find_task, later, list_kinds, make_key, read_first_row, read_list,
    request_freeze, rfc3339, supervise,
};
use crate::prelude::*;
use crate::support::values::escaped;
use crate::support::wait::{Job, wait_for_round};

/// Returns an announced poll and the path of its notice. Everything is ready except the photo of
/// the second notice board.
fn prepare_poll<'s>(server: &'s Server, plan: &Value) -> (Announced<'s>, String) {
    let poll = Announced::new(server);
    poll.create_voters("业主同意");
    make_key(server, &poll);
    poll.chair.post(&format!("{}/opening", poll.path), plan).ok(201);
    let (notice, _) = poll.notice();
    post_notice(&poll, &notice, BOARDS[0]);
    (poll, notice)
}

fn post_notice(poll: &Announced<'_>, notice: &str, board: &str) {
    seen(&poll.chair, notice, &format!("place={}&seen=hangs", escaped(board))).ok(201);
}

/// Attempts a step as the chair, without checking the response.
fn try_step(poll: &Announced<'_>, name: &str, body: &Value) -> Answer {
    step(&poll.chair, &poll.path, name, body)
}

fn blockers(poll: &Announced<'_>) -> Vec<Value> {
    poll.chair.get(&format!("{}/road", poll.path)).ok(200)["next"]["blockers"]
        .as_array()
        .unwrap()
        .clone()
}

fn codes(blockers: &[Value]) -> Vec<&str> {
    blockers.iter().map(|blocker| blocker["code"].as_str().unwrap()).collect()
}

fn pointers(problem: &Value) -> Vec<&str> {
    problem["errors"]
        .as_array()
        .unwrap()
        .iter()
        .map(|error| error["pointer"].as_str().unwrap())
        .collect()
}

/// Returns the poll's entry in `GET /api/v1/work`.
fn work_entry(poll: &Announced<'_>) -> Value {
    let work = poll.chair.get("/api/v1/work").ok(200);
    let polls = work["communities"][0]["polls"].as_array().unwrap().clone();
    polls.into_iter().find(|own| own["poll"] == poll.poll.as_str()).unwrap()
}

fn assert_still_announced(server: &Server, poll: &Announced<'_>) {
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(poll.state(), "announced");
}

fn a_late_photo_of_the_notice_does_not_have_to_shorten_the_voting_period(server: &Server) {
    let latest = later(13 * DAY, 45);
    let (mut poll, notice) = prepare_poll(server, &json!({ "extend_until": latest }));

    // The missing board is reported weeks before voting starts.
    let missing = blockers(&poll);
    assert_eq!(codes(&missing), ["too_early", "notice_not_posted"]);
    assert!(missing[1]["words"]["zh"].as_str().unwrap().contains(BOARDS[1]), "{missing:?}");
    let work = work_entry(&poll);
    assert!(
        work["opening_lacks"][0]["words"]["zh"].as_str().unwrap().contains(BOARDS[1]),
        "{work}"
    );
    let kinds: Vec<&str> = work["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|task| task["kind"].as_str().unwrap())
        .collect();
    assert!(kinds.contains(&"opening_blocked") && kinds.contains(&"notices_to_post"), "{work}");

    // The last photo is so late that the 15-day notice period ends after the announced start.
    poll.wait(server, 10 * DAY);
    post_notice(&poll, &notice, BOARDS[1]);
    let late = blockers(&poll);
    assert_eq!(codes(&late), ["too_early", "period_runs"]);
    assert_eq!(
        (&late[1]["period"], &late[1]["can_be_set_aside"]),
        (&json!("notice"), &json!(true))
    );

    // The chair can override the period, as the timeline indicates.
    assert_eq!(
        pointers(&try_step(&poll, "open", &json!({})).problem(422, "field_invalid")),
        ["/override_reasons/notice"]
    );
    let reason = "2号楼公告栏维修，照片晚了";
    let shown = poll.step("open", &json!({ "override_reasons": { "notice": reason } }));
    assert_eq!(
        (&shown["state"], &shown["overrides"][0]["period"]),
        (&json!("announced"), &json!("notice"))
    );
    assert_eq!(codes(&blockers(&poll)), ["too_early"]);
    try_step(&poll, "open", &json!({ "override_reasons": { "notice": reason } }))
        .problem(409, "too_early");
    assert_eq!(work_entry(&poll)["opening_lacks"], json!([]));

    // Voting starts on time and runs for its full length.
    poll.wait(server, 11 * DAY + 60);
    poll.comes_to("open");
    let open = poll.chair.get(&poll.path).ok(200);
    assert_eq!(open["meeting"]["closes"], shown["meeting"]["closes"]);
    assert_eq!(open["overrides"][0]["reason"], reason);

    // An overlong extension is rejected with the latest allowed end. Extending does not change the
    // opening time.
    let timeline = |poll: &Announced<'_>| -> Value {
        let stops = poll.chair.get(&format!("{}/road", poll.path)).ok(200)["stops"]
            .as_array()
            .unwrap()
            .clone();
        stops.into_iter().find(|stop| stop["state"] == "open").unwrap()["reached_at"].clone()
    };
    let opened = timeline(&poll);
    let refused = try_step(&poll, "extend", &json!({ "until": later(poll.waited, 300) }))
        .problem(422, "extension_too_long");
    assert_eq!(time(refused["latest"].as_str().unwrap()), time(&latest), "{refused}");

    poll.wait(server, DAY);
    try_step(&poll, "extend", &json!({ "until": refused["latest"] })).ok(200);
    assert_eq!(timeline(&poll), opened);
    let periods = poll.chair.get(&poll.path).ok(200)["periods"].clone();
    let window =
        periods.as_array().unwrap().iter().find(|own| own["period"] == "vote_window").unwrap();
    assert_eq!(window["ends"], refused["latest"]);
}

fn a_delayed_voting_period_must_be_opened_manually(server: &Server) {
    let (mut poll, notice) = prepare_poll(server, &json!({ "extend_until": null }));
    poll.wait(server, 10 * DAY);
    post_notice(&poll, &notice, BOARDS[1]);

    // The entry that announces the delay completes its task, whatever its wording.
    let board = format!("/api/v1/communities/{}/board", poll.community);
    for (change, is_task_open) in [("cancelled", true), ("delayed", false)] {
        let news = json!([{ "poll": poll.poll, "change": change }]);
        let entry =
            json!({ "kind": "notice", "title": "通知", "text": "改天再投。", "poll_news": news });
        poll.chair.post(&board, &entry).ok(201);

        let tasks = read_list(&poll.chair, &poll.community);
        assert_eq!(list_kinds(&tasks).contains(&"post_delay"), is_task_open, "{tasks}");
    }

    poll.wait(server, 11 * DAY + 60);
    assert_still_announced(server, &poll);

    // The notice period has ended, but nobody has approved a shorter voting period.
    poll.wait(server, 6 * DAY);
    assert_still_announced(server, &poll);
    let short = try_step(&poll, "open", &json!({})).problem(422, "vote_window");
    assert_eq!(pointers(&short), ["/override_reasons/vote_window"]);
    let shown = poll.step("open", &json!({ "override_reason": "照片晚交，业主同意缩短" }));
    assert_eq!(
        (&shown["state"], &shown["overrides"][0]["period"]),
        (&json!("open"), &json!("vote_window"))
    );

    // An extension was ruled out, and the error names the field that did so.
    let refused = try_step(&poll, "extend", &json!({ "until": later(poll.waited, 6) }))
        .problem(409, "no_extension");
    assert!(refused["detail"].as_str().unwrap().contains("最晚可以延到哪天"), "{refused}");
    assert!(refused["hint"].as_str().unwrap().contains("extend_until"), "{refused}");

    // The poll closes automatically.
    poll.wait(server, 5 * DAY);
    poll.comes_to("closed");
}

fn voting_can_open_without_a_reason_once_a_delayed_notice_period_has_ended(server: &Server) {
    let (mut poll, notice) = prepare_poll(server, &json!({}));
    poll.wait(server, 7 * DAY);

    // The subdistrict office sees the same blocking notice and deadline as the chair.
    let office = supervise(server, &poll.community);
    let [own, summarized] =
        [read_list(&poll.chair, &poll.community), read_first_row(server, &office)]
            .map(|list| list["tasks"][0].clone());
    assert_eq!(
        (&own["key"], &own["due"], &own["subject"]),
        (&summarized["key"], &summarized["due"], &json!("meeting"))
    );

    post_notice(&poll, &notice, BOARDS[1]);
    assert!(!read_first_row(server, &office).to_string().contains("post_notice"));
    let read_task = |poll: &Announced<'_>| {
        find_task(&read_list(&poll.chair, &poll.community), "decide_opening").clone()
    };
    let is_advised_to_wait = |task: Value| {
        task["title"]["zh"] == "公告贴晚了：等到4月8日再开始投票" && task["urgency"] == "optional"
    };
    assert!(is_advised_to_wait(read_task(&poll)), "{}", read_task(&poll));

    // The new start date appears online immediately, and staff get a task to post it.
    let public = format!("/api/v1/public/polls/{}", poll.poll);
    let community = server.get(&format!("/api/v1/public/communities/{}", poll.community)).ok(200);
    assert_eq!(
        [&server.get(&public).ok(200)["expected_start"], &community["polls"][0]["expected_start"]],
        ["2026-04-08"; 2]
    );
    let plan = poll.chair.get(&format!("{}/road", poll.path)).ok(200)["plan"].take();
    let voting = plan.as_array().unwrap().iter().find(|stage| stage["state"] == "open");
    assert_eq!(voting.unwrap()["from"], "2026-04-08");
    assert!(
        poll.chair
            .post(&format!("{}/slips/sheet", poll.path), &json!({}))
            .text
            .contains("预计4月8日")
    );

    let has_delay_task = |poll: &Announced<'_>| {
        list_kinds(&read_list(&poll.chair, &poll.community)).contains(&"post_delay")
    };
    let title = poll.chair.get(&poll.path).ok(200)["title"].as_str().unwrap().to_owned();
    for text in ["停水推迟一天".to_owned(), format!("《{title}》推迟开始投票")] {
        assert!(has_delay_task(&poll));
        let entry = json!({
            "kind": "notice",
            "title": "通知",
            "text": text,
            "signer": "preparatory_group"
        });
        poll.chair.post(&format!("/api/v1/communities/{}/board", poll.community), &entry).ok(201);
    }
    assert!(!has_delay_task(&poll));

    // The task does not become overdue when the announced start passes.
    poll.wait(server, 16 * DAY);
    assert!(is_advised_to_wait(read_task(&poll)) && codes(&blockers(&poll)) == ["period_runs"]);

    poll.wait(server, DAY);
    let task = read_task(&poll);
    let timeline = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
    assert_eq!(
        (&task["step"], &task["days_left"], &timeline["next"]["blockers"]),
        (&json!("open"), &json!(0), &json!([]))
    );
    assert_eq!(find_task(&read_first_row(server, &office), "decide_opening")["due"], task["due"]);
    assert!(!timeline["warnings"].to_string().contains("periods_overlap"), "{timeline}");
    let shown = poll.step("open", &json!({}));
    assert_eq!((&shown["state"], &shown["overrides"]), (&json!("open"), &json!([])));
    let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "voting_opens" }));
    assert!(draft.to_string().contains("投票时间：2026年4月8日"), "{draft}");
}

fn cancelling_a_poll_preserves_its_notice_period(server: &Server) {
    let (mut poll, notice) = prepare_poll(server, &json!({}));
    poll.wait(server, 2 * DAY);
    post_notice(&poll, &notice, BOARDS[1]);

    // The notice was posted on time, although posting it today would be too late.
    poll.wait(server, 10 * DAY);
    let community = server.get(&format!("/api/v1/public/communities/{}", poll.community)).ok(200);
    assert_eq!(
        (&community["polls"][0]["state"], &community["polls"][0]["start_delayed"]),
        (&json!("announced"), &Value::Null)
    );
    let periods = poll.chair.get(&poll.path).ok(200)["periods"].take();
    assert_eq!(poll.step("cancel", &json!({ "reason": "事项写错了" }))["periods"], periods);
}

fn opening_a_poll_without_all_notice_photos_requires_a_specific_reason(server: &Server) {
    let (mut poll, _) = prepare_poll(server, &json!({}));
    poll.wait(server, 21 * DAY + 60);
    assert_still_announced(server, &poll);

    let refused = try_step(&poll, "open", &json!({ "override_reason": "公告栏已拆除" }))
        .problem(422, "field_invalid");
    assert_eq!(pointers(&refused), ["/override_reasons/notice"]);
    poll.step("open", &json!({ "override_reasons": { "notice": "2号楼公告栏已拆除" } }));
    assert_eq!(poll.state(), "open");
}

fn preparing_to_open_a_poll_reports_the_extension_limit(server: &Server) {
    let poll = Announced::new(server);
    poll.create_voters("业主同意");
    make_key(server, &poll);

    let opening = format!("{}/opening", poll.path);
    let refused = poll
        .chair
        .post(&opening, &json!({ "extend_until": later(poll.waited, 400) }))
        .problem(422, "extension_not_allowed");
    let closes = poll.chair.get(&poll.path).ok(200)["meeting"]["closes"].clone();
    assert_eq!(
        time(refused["latest"].as_str().unwrap()),
        time(closes.as_str().unwrap()) + 15 * MILLIS,
        "{refused}"
    );

    let offered = poll.chair.get(&format!("{}/road", poll.path)).ok(200)["extension_ends"].take();
    assert_eq!(
        (offered.as_array().unwrap().len(), &offered[14]),
        (15, &refused["latest"]),
        "{offered}"
    );
    poll.chair.post(&opening, &json!({ "extend_until": refused["latest"] })).ok(201);
}

fn each_shortened_period_requires_its_own_reason(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    stage.publishes(ROLL);
    let now = stage.now();
    let mut meeting = json!({
        "opens": rfc3339(now + 3 * MILLIS),
        "closes": rfc3339(now + 13 * MILLIS),
        "override_reason": "街道要求"
    });

    let both = ["/override_reasons/roll", "/override_reasons/notice"];
    assert_eq!(pointers(&stage.step("announce", &meeting).problem(422, "field_invalid")), both);

    // If no reason is given, the error code refers to the first period and the details list both.
    meeting.as_object_mut().unwrap().remove("override_reason");
    assert_eq!(pointers(&stage.step("announce", &meeting).problem(409, "period_runs")), both);
    meeting["override_reasons"] = json!({ "roll": "名册去年核对过" });
    assert_eq!(
        pointers(&stage.step("announce", &meeting).problem(422, "field_invalid")),
        both[1..]
    );

    meeting["override_reasons"]["weather"] = json!("下雪");
    stage.step("announce", &meeting).problem(400, "bad_body");
    meeting["override_reasons"] = json!({ "roll": "名册去年核对过", "notice": "水管爆裂，等不了" });
    stage.step("announce", &meeting).ok(200);

    let public = stage.public("").ok(200);
    let reasons: Vec<(&str, &str)> = public["overrides"]
        .as_array()
        .unwrap()
        .iter()
        .map(|own| (own["period"].as_str().unwrap(), own["reason"].as_str().unwrap()))
        .collect();
    assert_eq!(reasons, [("roll", "名册去年核对过"), ("notice", "水管爆裂，等不了")]);
    let steps = stage.public("/steps").ok(200);
    assert_eq!(
        steps["items"][1]["override_reason"],
        "名册公示期：名册去年核对过\n会议公告期：水管爆裂，等不了"
    );
}

fn a_corrected_roll_must_be_posted_before_nominations_open(server: &Server) {
    let mut stage = Stage::new(server, &[election()]);
    let freeze = |stage: &Stage<'_>| {
        let (notice, draft) = begun(&stage.chair, &stage.poll, &json!({ "kind": "roll" }));
        stage.chair.put(&notice, "\"1\"", &filled(&draft, &json!(BOARDS))).ok(200);
        request_freeze(&stage.chair, &notice, "\"2\"").ok(200);
        notice
    };
    let post_on = |stage: &Stage<'_>, notice: &str, boards: &[&str]| {
        for board in boards {
            seen(&stage.chair, notice, &format!("place={}&seen=hangs", escaped(board))).ok(201);
        }
    };

    stage.publishes(ROLL);
    post_on(&stage, &freeze(&stage), &BOARDS);
    let corrected = ROLL.replace("89.56", "98.56");
    stage.wait_until(stage.now() + MILLIS);
    stage.publishes(&corrected);

    // Only the old version has been posted.
    assert_eq!(
        (&stage.period("roll")["waits_for_notice"], &stage.period("roll")["ends"]),
        (&json!(true), &Value::Null)
    );
    stage.wait_until(stage.now() + 20 * MILLIS);
    assert_eq!(stage.next_step()["blockers"][0]["code"], "notice_not_posted");
    stage.step("open-nomination", &json!({})).problem(409, "notice_not_posted");

    let notice = freeze(&stage);
    post_on(&stage, &notice, &BOARDS[..1]);
    stage.step("open-nomination", &json!({})).problem(409, "notice_not_posted");
    post_on(&stage, &notice, &BOARDS[1..]);

    // The period starts when the notice is posted, and all reported dates agree.
    let period = stage.period("roll");
    stage.step("open-nomination", &json!({})).problem(409, "period_runs");
    assert_eq!(stage.next_step()["earliest"], period["ends"]);
    stage.public("/roll").ok(200);
    stage.wait_for("roll");
    stage.step("open-nomination", &json!({})).ok(200);
    assert_eq!(stage.period("roll")["ends"], period["ends"]);
}

fn restarting_a_cancelled_poll_copies_its_contents(server: &Server) {
    let election = Election::nominating(server);
    let [accepted, rejected, withdrawn] =
        ["101", "102", "103"].map(|room| election.nominate(room, &form()));
    election.accept(&accepted);
    for member in &election.members {
        let verdict =
            json!({ "verdict": "reject", "reasons": ["owes_property_fee"], "note": "欠费" });
        election.does(member, &rejected, "reviews", &verdict).ok(200);
    }
    withdrawn.asks(server, "POST", "/withdraw").send().ok(204);

    let again = format!("{}/begin-again", election.path());
    election.chair.request("POST", &again).send().problem(409, "wrong_state");
    let contact = json!({ "name": "王书记", "phone": "0431-88880000", "place": "社区服务站" });
    election
        .chair
        .put(
            &format!("{}/contact", election.path()),
            &election.chair.get(&election.path()).etag(),
            &contact,
        )
        .ok(200);

    let before = election.step("cancel", &json!({ "reason": "公告贴晚了" })).ok(200);
    let made = election.chair.request("POST", &again).send();
    let poll = made.ok(201);
    assert_eq!((poll["state"].as_str(), poll["id"] == before["id"]), (Some("draft"), false));
    assert_eq!(
        (&poll["title"], &poll["items"], &poll["rules"]),
        (&json!("首次业主大会（第2次）"), &before["items"], &before["rules"])
    );
    assert_eq!(poll["contact"]["name"], "王书记");

    let listed =
        election.chair.get(&format!("{}/nominations", made.header("location").unwrap())).ok(200);
    let standing: Vec<&str> = listed["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["standing"].as_str().unwrap())
        .collect();
    assert_eq!(standing, ["accepted"], "{listed}");
}

fn voting_can_be_extended_as_far_as_the_rules_allow_by_default(server: &Server) {
    let open = Open::new(server, 3);
    let closes = open.poll.chair.get(&open.poll.path).ok(200)["meeting"]["closes"].take();
    let latest = time(closes.as_str().unwrap()) + 15 * MILLIS;

    let until = jiff::Timestamp::from_millisecond(latest).unwrap().to_string();
    try_step(&open.poll, "extend", &json!({ "until": until })).ok(200);
}

stories!(
    voting_can_be_extended_as_far_as_the_rules_allow_by_default,
    voting_can_open_without_a_reason_once_a_delayed_notice_period_has_ended,
    cancelling_a_poll_preserves_its_notice_period,
    a_late_photo_of_the_notice_does_not_have_to_shorten_the_voting_period,
    a_delayed_voting_period_must_be_opened_manually,
    opening_a_poll_without_all_notice_photos_requires_a_specific_reason,
    preparing_to_open_a_poll_reports_the_extension_limit,
    each_shortened_period_requires_its_own_reason,
    a_corrected_roll_must_be_posted_before_nominations_open,
    restarting_a_cancelled_poll_copies_its_contents
);

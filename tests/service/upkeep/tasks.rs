//! Tests the content and order of a community's task list, and that the office overview agrees with
//! it.

use crate::builders::drafts::{ROLL, election, time};
use crate::builders::meetings::step;
use crate::builders::nominations::form;
use crate::builders::notices::{begun, filled, seen};
use crate::builders::tasks::count_undelivered;
use crate::builders::terms::{current, day, term_body};
use crate::builders::{
    BOARDS, Desk, OVERLAPPING, Raised, Stage, find_task, freeze_notice, leak, list_kinds, make_key,
    polls, read_first_row, read_list, record_posting, request_freeze, supervise, wait_days,
};
use crate::prelude::*;
use crate::support::database::alter;
use crate::support::values::escaped;

/// Records a sitting committee of five whose last member resigned `days` ago. Returns the term's
/// path.
fn enter_resignation(server: &Server, chair: &Person<'_>, community: &str, days: i64) -> String {
    let mut members = ["张三", "李四", "赵六", "孙七", "钱八"].map(|name| json!({ "name": name }));
    members[0]["office"] = json!("director");
    let body = term_body(server, -400..900, 5, &members);
    let terms = format!("/api/v1/communities/{community}/terms");
    let made = chair.post(&terms, &body).ok(201);
    let term = format!("{terms}/{}", made["id"].as_str().unwrap());

    let leaver =
        made["members"].as_array().unwrap().iter().find(|member| member["name"] == "钱八").unwrap();
    let answer = chair.post(
        &format!("{term}/events"),
        &json!({ "kind": "resigned", "member": leaver["id"], "day": day(server, -days) }),
    );
    assert!(answer.status < 300, "{}", answer.text);
    term
}

fn the_first_tasks_are_derived_from_the_communitys_state(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    assert_eq!(list_kinds(&read_list(&operator, &community)), ["chair_missing"]);

    let link = operator.invite(&community, "chair");
    let invited = read_list(&operator, &community);
    assert_eq!(find_task(&invited, "chair_missing")["title"]["zh"], "邀请已经发出，对方还没有加入");

    let chair = server.accept_invitation(&link);
    assert_eq!(read_list(&operator, &community)["tasks"], json!([]));
    assert_eq!(list_kinds(&read_list(&chair, &community)), ["roll_missing", "poll_missing"]);

    let link = chair.invite(&community, "member");
    let of_member = read_list(&server.accept_invitation(&link), &community);
    assert_eq!(list_kinds(&of_member), ["roll_missing"]);
    let others = find_task(&of_member, "poll_missing");
    assert_eq!((&others["mine"], &others["roles"]), (&json!(false), &json!(["chair"])));

    // Roles that do not manage the community see no tasks.
    Raised::new(server, &community, &leak());
    for role in ["teller", "canvasser", "auditor"] {
        assert_eq!(
            read_list(&chair.add_staff(&community, role), &community)["tasks"],
            json!([]),
            "{role}"
        );
    }

    // A community with a sitting committee is not prompted to create its first poll.
    chair.import_roll(&community, ROLL.as_bytes());
    enter_resignation(server, &chair, &community, 0);
    chair.upload_roll(&community, ROLL.replace("89.56", "98.56").as_bytes());
    let in_office = read_list(&chair, &community);
    assert!(
        list_kinds(&in_office).contains(&"imports")
            && !in_office.to_string().contains("poll_missing"),
        "{in_office}"
    );
    assert_eq!(in_office["committee"]["in_office"], true);
}

fn a_step_appears_in_the_task_list_only_when_it_is_available(server: &Server) {
    let mut stage = Stage::new(server, &[election()]);
    let community = stage.community.rsplit('/').next().unwrap().to_owned();
    stage.chair.add_staff(&community, "member");
    let kinds = |stage: &Stage<'_>| list_kinds(&read_list(&stage.chair, &community)).join(" ");
    assert_eq!(kinds(&stage), "roll_missing");

    let version = stage.chair.import_roll(&community, ROLL.as_bytes())["id"].clone();
    assert_eq!(read_list(&stage.chair, &community)["tasks"][0]["step"], "publish_roll");
    stage.step("publish-roll", &json!({ "roll_version": version })).ok(200);

    assert_eq!(kinds(&stage), "write_notice");
    let unwritten = read_list(&stage.chair, &community)["tasks"][0].take();
    assert_eq!(
        (&unwritten["title"]["zh"], &unwritten["screen"]),
        (
            &json!("写好《业主名册公示》《候选人报名通知》《筹备组成立公告》"),
            &json!("notices/write/roll,call_for_candidates,group_formed")
        )
    );

    let timeline = stage.chair.get(&format!("{}/road", stage.poll)).ok(200);
    let planned = timeline["plan"]
        .as_array()
        .unwrap()
        .iter()
        .find(|stage| stage["state"] == "roll_published")
        .unwrap();
    assert_eq!(unwritten["due"], planned["post_by"]);

    let round = ["roll", "call_for_candidates", "group_formed"]
        .map(|kind| freeze_notice(&stage.chair, &stage.poll, kind));
    for notice in &round {
        assert_eq!(kinds(&stage), "post_notice");
        record_posting(&stage.chair, notice);
    }

    // A waiting period creates no task. The poll's card shows when it ends.
    let waiting = read_list(&stage.chair, &community);
    assert_eq!(list_kinds(&waiting), [""; 0]);
    assert!(
        waiting["polls"][0]["note"]["zh"].as_str().unwrap().starts_with("公示到 "),
        "{waiting}"
    );

    stage.wait_for("roll");
    assert_eq!(kinds(&stage), "open_nomination");
    stage.objects("roll", "张三").ok(201);
    assert_eq!(kinds(&stage), "objections");
}

fn incomplete_agenda_items_and_overlaps_must_be_resolved_before_the_next_step(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否换物业")]);
    let community = stage.community.rsplit('/').next().unwrap().to_owned();
    stage.chair.add_staff(&community, "member");
    let kinds = |stage: &Stage<'_>| list_kinds(&read_list(&stage.chair, &community)).join(" ");

    stage.chair.import_roll(&community, OVERLAPPING.as_bytes());
    assert_eq!(kinds(&stage), "finish_questions check_roll");
    stage.publishes(ROLL);
    record_posting(&stage.chair, &freeze_notice(&stage.chair, &stage.poll, "roll"));
    stage.wait_for("roll");
    assert_eq!(kinds(&stage), "finish_questions");

    let mut item = matter("是否换物业");
    item["text"] = json!("合同到期以后另选一家。");
    stage
        .chair
        .put(&stage.poll, &stage.etag(), &json!({ "title": "业主大会", "items": [item] }))
        .ok(200);
    assert_eq!(kinds(&stage), "announce");
}

fn blocking_tasks_come_first_in_the_task_list_and_the_office_overview(server: &Server) {
    let mut poll = Announced::new(server);
    let community = poll.community.clone();
    enter_resignation(server, &poll.chair, &community, 10);

    let polls = format!("/api/v1/communities/{community}/polls");
    let items = json!([{ "type": "matter", "subject": "use_of_fund", "title": "是否维修屋顶" }]);
    for building in ["1", "2"] {
        poll.chair.post(
            &polls,
            &json!({ "title": "屋顶维修", "items": items, "extent": [{ "building": building }] })
        ).ok(201);
    }

    let (notice, _) = poll.notice();
    for place in BOARDS {
        seen(&poll.chair, &notice, &format!("place={}&seen=hangs", escaped(place))).ok(201);
    }
    let office = supervise(server, &community);

    // Three weeks ahead, the trustees are less urgent than a duty that is overdue.
    assert_eq!(read_list(&poll.chair, &community)["tasks"][0]["urgency"], "overdue");
    Raised::new(server, &community, &leak());
    // Naming trustees is more urgent, but is still listed after a task that is due earlier.
    let list = read_list(&poll.chair, &community);
    let [issue, trustees] = ["issues_new", "name_trustees"].map(|kind| find_task(&list, kind));
    assert_eq!([&issue["urgency"], &trustees["urgency"]], ["normal", "soon"]);
    let order: Vec<&str> = list_kinds(&list)
        .into_iter()
        .filter(|kind| ["issues_new", "name_trustees"].contains(kind))
        .collect();
    assert_eq!(order, ["issues_new", "name_trustees"]);

    poll.wait(server, 19 * DAY);
    let meeting = json!({
        "day": day(server, 12),
        "time": "19:00",
        "place": "活动室",
        "agenda": ["补种草坪"]
    });
    poll.chair.post(&format!("/api/v1/communities/{community}/meetings"), &meeting).ok(201);

    let list = read_list(&poll.chair, &community);
    let first = &list["tasks"][0];
    let tasks = list["tasks"].as_array().unwrap();
    assert_eq!(
        (&first["kind"], &first["urgency"]),
        (&json!("name_trustees"), &json!("blocking")),
        "{list}"
    );
    assert_eq!((&first["due"], &first["when"]["zh"]), (&json!(day(server, 1)), &json!("明天到期")));
    assert_eq!(tasks[1]["urgency"], "overdue");
    assert_eq!(
        tasks.iter().filter(|task| task["kind"] == "finish_questions").count(),
        2,
        "every draft is there"
    );

    let row = read_first_row(server, &office);
    assert_eq!((&row["tasks"][0]["key"], &row["chair"]), (&first["key"], &json!(poll.chair.id)));
    assert_ne!(row["poll"]["title"], row["other_polls"][0]["title"]);

    let of_office = read_list(&server.sign_in(&office.login, PASSWORD), &community);
    for kind in [
        "name_trustees",
        "post_accounts",
        "post_agenda",
        "return_papers",
        "fill_seat",
        "issues_new",
    ] {
        let [own, summarized, supervised] =
            [&list, &row, &of_office].map(|list| find_task(list, kind));
        for field in ["key", "due", "law", "urgency", "count", "screen"] {
            assert_eq!(
                (&own[field], &own[field]),
                (&summarized[field], &supervised[field]),
                "{kind} {field}"
            );
        }
        assert_eq!(supervised["mine"], kind == "issues_new", "{kind}");
    }

    let work = poll.chair.get("/api/v1/work").ok(200);
    for duty in work["communities"][0]["duties"].as_array().unwrap() {
        assert_eq!(find_task(&list, duty["duty"].as_str().unwrap())["due"], duty["due"]);
    }

    // The preparations come one at a time.
    let next = |poll: &Announced<'_>| read_list(&poll.chair, &community)["tasks"][0]["kind"].take();
    make_key(server, &poll);
    assert_eq!(next(&poll), "lock_voters");
    poll.create_voters("业主同意");
    assert_eq!(next(&poll), "lock_opening");
    poll.chair.post(&format!("{}/opening", poll.path), &json!({})).ok(201);
    assert_ne!(read_list(&poll.chair, &community)["tasks"][0]["urgency"], "blocking");
}

fn vacancy_tasks_clear_when_ticked_off_drafted_or_recorded_on_the_roll(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_roll(&community, ROLL.as_bytes());
    let term = enter_resignation(server, &chair, &community, 0);

    let before = read_list(&chair, &community);
    let papers = find_task(&before, "return_papers");
    assert_eq!(
        (&papers["title"]["zh"], &papers["only_tick"]),
        (&json!("收回钱八保管的资料"), &json!(true))
    );

    let tick = format!(
        "/api/v1/communities/{community}/duties/return_papers/{}/tick",
        papers["subject"].as_str().unwrap()
    );
    chair.request("PUT", &tick).send().ok(204);
    let draft = chair.post(&format!("{term}/polls"), &json!({ "purpose": "by_election" })).ok(201);

    let after = read_list(&chair, &community);
    assert_eq!(
        (&after["done"][0]["title"], &after["done"][0]["subject"]),
        (&papers["title"], &papers["subject"])
    );
    assert!(
        !list_kinds(&after).iter().any(|kind| ["return_papers", "fill_seat"].contains(kind)),
        "{after}"
    );

    let seat = find_task(&before, "fill_seat");
    let step = find_task(&after, "publish_roll");
    assert_eq!(
        (&step["poll"], &step["due"], &step["law"]),
        (&draft["id"], &seat["due"], &seat["law"])
    );

    // The seller keeps the flat's vote until the roll is corrected.
    let members = current(&chair, &community)["members"].take();
    let seller =
        members.as_array().unwrap().iter().find(|member| member["name"] == "李四").unwrap();
    let answer = chair
        .post(&format!("{term}/events"), &json!({ "kind": "sold_flat", "member": seller["id"] }));
    assert!(answer.status < 300, "{}", answer.text);
    let sale = find_task(&read_list(&chair, &community), "record_sale").clone();
    assert_eq!(
        (&sale["title"]["zh"], &sale["screen"]),
        (&json!("把名册上的1栋1单元102改成新业主"), &json!("roll/1-1-102"))
    );

    chair.import_roll(
        &community,
        ROLL.replace("李四,990104196705178472", "王小明,99010419781216883X").as_bytes(),
    );
    assert!(!list_kinds(&read_list(&chair, &community)).contains(&"record_sale"));
}

fn a_nomination_starts_to_wait_when_it_can_be_reviewed(server: &Server) {
    let mut election = Election::with_published_roll(server, &crate::builders::nominations::roll());
    election.nominate("101", &form());
    wait_days(server, &mut election.chair, 3);
    election.step("open-nomination", &json!({ "override_reason": "街道同意" })).ok(200);

    for (days, expected) in [(0, "今天新增"), (2, "已等 2 天")] {
        wait_days(server, &mut election.chair, days);
        let tasks = read_list(&election.chair, &election.community);
        assert_eq!(find_task(&tasks, "nominations")["when"]["zh"], expected);
    }
}

fn a_chair_without_a_second_reviewer_is_prompted_to_invite_one(server: &Server) {
    let election = Election::nominating(server);
    let chair = &election.chair;
    let community = &election.community;
    let nominee = election.nominate("101", &form());
    election.does(chair, &nominee, "reviews", &json!({ "verdict": "accept" })).ok(200);
    enter_resignation(server, chair, community, 0);

    let read_task = || find_task(&read_list(chair, community), "nominations").clone();
    assert_eq!(read_task()["urgency"], "optional");

    for member in &election.members {
        let path = format!("/api/v1/communities/{community}/staff/{}/roles/member", member.id);
        chair.request("DELETE", &path).header("If-Match", "\"1\"").send().ok(204);
    }
    let task = read_task();
    assert_eq!((&task["screen"], &task["button"]["zh"]), (&json!("term"), &json!("去邀请")));
    assert_ne!(task["urgency"], "optional");
}

fn a_second_vacancy_is_flagged_on_the_by_election_and_its_call_for_candidates(server: &Server) {
    let by_election = |seats: u16| {
        json!({
            "type": "committee",
            "title": "补选",
            "scope": "vacancies",
            "seats": seats,
            "alternates": 0
        })
    };

    let stage = Stage::new(server, &[by_election(1)]);
    let chair = &stage.chair;
    let poll = &stage.poll;
    let community = stage.community.rsplit('/').next().unwrap();
    let version = chair.import_roll(community, ROLL.as_bytes())["id"].clone();
    let term = enter_resignation(server, chair, community, 5);

    for (step, body) in [
        ("publish-roll", json!({ "roll_version": version })),
        ("open-nomination", json!({ "override_reason": "街道同意" })),
    ] {
        polls::step(chair, poll, step, &body).ok(200);
    }

    let call = freeze_notice(chair, poll, "call_for_candidates");
    let read_marks = || {
        ["add_seats", "correct_call"]
            .map(|kind| list_kinds(&read_list(chair, community)).contains(&kind))
    };
    assert_eq!(read_marks(), [false, false]);

    let members = current(chair, community)["members"].take();
    let leaver =
        members.as_array().unwrap().iter().find(|member| member["name"] == "孙七").unwrap();
    chair
        .post(&format!("{term}/events"), &json!({ "kind": "resigned", "member": leaver["id"] }))
        .ok(201);
    assert_eq!(
        (read_marks(), &current(chair, community)["outlook"]["polls"][0]["seats"]),
        ([true, false], &json!(1))
    );

    chair
        .put(poll, &chair.get(poll).etag(), &json!({ "title": "补选", "items": [by_election(2)] }))
        .ok(200);
    assert_eq!(read_marks(), [false, true]);

    let (correction, draft) = begun(
        chair,
        poll,
        &json!({ "kind": "correction", "corrects": chair.get(&call).ok(200)["digest"] }),
    );
    chair.put(&correction, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);
    request_freeze(chair, &correction, "\"2\"").ok(200);
    let needs_posting = || read_list(chair, community).to_string().contains("张贴《更正公告》");
    assert_eq!((read_marks(), needs_posting()), ([false, false], true));
    record_posting(chair, &correction);
    assert!(!needs_posting());
}

fn a_vote_that_never_began_can_only_be_cancelled(server: &Server) {
    let mut poll = Announced::new(server);
    let community = poll.community.clone();
    let announced = read_list(&poll.chair, &community);
    // Tellers take paper ballots from the first day on.
    assert_eq!(
        find_task(&announced, "name_tellers")["due"],
        find_task(&announced, "name_trustees")["due"]
    );

    let public = format!("/api/v1/public/polls/{}", poll.poll);
    let others = format!("/api/v1/public/communities/{community}");
    let read_marks = || {
        let [listed, community_page] =
            [format!("{others}/polls"), others.clone()].map(|path| server.get(&path).ok(200));
        [&server.get(&public).ok(200), &listed["items"][0], &community_page["polls"][0]]
            .map(|view| view["never_began"] == true)
    };

    let closes = time(server.get(&public).ok(200)["meeting"]["closes"].as_str().unwrap());
    poll.wait(
        server,
        u32::try_from((closes - server.now().as_millisecond()) / 1000).unwrap() - 600,
    );
    let overdue = read_list(&poll.chair, &community);
    assert!(
        overdue["polls"][0]["note"]["zh"].as_str().unwrap().ends_with("开始投票，现在还没有开始"),
        "{overdue}"
    );
    assert!(
        find_task(&overdue, "name_trustees")["details"]
            .to_string()
            .contains("原定的开始时间已经过了"),
        "{overdue}"
    );
    assert!(
        find_task(&overdue, "name_trustees")["details"]
            .to_string()
            .contains("剩下的时间不到规定的"),
        "{overdue}"
    );
    assert_eq!(
        (read_marks(), list_kinds(&overdue).contains(&"cancel_lapsed")),
        ([false; 3], false)
    );

    // Owners and staff see the poll lapse at the same time.
    poll.wait(server, 660);
    assert_eq!(read_marks(), [true; 3]);
    let timeline = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
    assert_eq!((&timeline["plan"], &timeline["warnings"]), (&json!([]), &json!([])));
    assert_eq!(
        timeline["next"]["blockers"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| &one["code"])
            .collect::<Vec<_>>(),
        ["too_late"]
    );
    let advice = timeline["next"]["blockers"][0]["words"]["en"].as_str().unwrap();
    assert!(advice.contains("cancel the poll"), "{advice}");

    let lapsed = read_list(&poll.chair, &community);
    let of_poll =
        lapsed["tasks"].as_array().unwrap().iter().filter(|task| task["poll"] == poll.poll);
    assert_eq!(of_poll.map(|task| &task["kind"]).collect::<Vec<_>>(), ["cancel_lapsed"]);
    assert_eq!(find_task(&lapsed, "cancel_lapsed")["urgency"], "blocking");
    assert_eq!(lapsed["polls"][0]["note"]["zh"], "投票时间已经过了，投票没有开始");

    let row = read_first_row(server, &supervise(server, &community));
    assert_eq!(find_task(&row, "cancel_lapsed")["key"], find_task(&lapsed, "cancel_lapsed")["key"]);
}

fn the_undelivered_count_is_consistent_across_views_until_the_tally(server: &Server) {
    let mut desk = Desk::new(server, 6, &[], 2);
    let community = desk.open.poll.community.clone();
    let path = desk.open.poll.path.clone();
    desk.gives(0);
    desk.votes(1);

    let read_counts = |chair: &Person<'_>| {
        let page = chair.get(&format!("{path}/homes?mark=undelivered&count=true")).ok(200);
        let timeline = chair.get(&format!("{path}/road")).ok(200);
        let warning = timeline["warnings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|warning| warning["code"] == "undelivered")
            .unwrap();
        let task = find_task(&read_list(chair, &community), "deliveries").clone();
        assert_eq!(
            (&page["count"], &task["count"], &warning["words"]["zh"]),
            (&json!(4), &json!(4), &json!("4 户没有送达记录"))
        );
        (task["urgency"].clone(), warning["overdue"].clone())
    };

    assert_eq!(read_counts(&desk.open.poll.chair), (json!("soon"), json!(false)));
    let voting = read_list(&desk.open.poll.chair, &community);
    let position = |kind| list_kinds(&voting).iter().position(|listed| *listed == kind).unwrap();
    assert_eq!(
        position("deliveries") + 1,
        position("remind_voters"),
        "four of six have no slip: {voting}"
    );
    assert!(
        find_task(&voting, "deliveries")["hint"]["zh"]
            .as_str()
            .unwrap()
            .starts_with("投票已经开始，请马上办"),
        "{voting}"
    );
    assert!(
        find_task(&voting, "remind_voters")["title"]["zh"]
            .as_str()
            .unwrap()
            .starts_with("还差 3 人、"),
        "{voting}"
    );
    assert_eq!(
        (&voting["polls"][0]["turnout"]["took_part"]["people"], &voting["polls"][0]["stage"]),
        (&json!(1), &json!(3))
    );

    desk.closes();
    // Deliveries can still be recorded, so they are not overdue.
    assert_eq!(read_counts(&desk.open.poll.chair), (json!("soon"), json!(false)));

    let chair = &desk.open.poll.chair;
    let lists = format!("/api/v1/communities/{community}/lists");
    let survey = json!({
        "purpose": "opinion",
        "title": "充电棚",
        "questions": [{ "text": "建在哪里", "options": ["东门", "西门"] }]
    });
    let survey = chair.post(&lists, &survey).ok(201);
    chair
        .request("POST", &format!("{lists}/{}/publish", survey["id"].as_str().unwrap()))
        .send()
        .ok(200);

    let counting = read_list(chair, &community);
    assert_eq!(
        (&counting["lists"][0]["id"], &counting["lists"][0]["title"]),
        (&survey["id"], &json!("充电棚"))
    );
    assert_eq!(
        (&counting["tasks"][0]["kind"], &counting["tasks"][0]["screen"]),
        (&json!("finish_count"), &json!("count"))
    );
    assert!(counting["tasks"][0]["details"].to_string().contains("不能再补送达记录"), "{counting}");
    assert_eq!(read_list(&desk.tellers[0], &community)["tasks"][0]["urgency"], "blocking");
    let row = read_first_row(server, &supervise(server, &community));
    assert_eq!(row["tasks"][0]["key"], counting["tasks"][0]["key"]);
}

fn the_delivery_count_reflects_retractions_void_slips_and_failed_messages(server: &Server) {
    let open = Open::new(server, 6);
    let chair = &open.poll.chair;
    let community = &open.poll.community;
    let path = &open.poll.path;
    let assert_count = |count: i64| {
        let page = chair.get(&format!("{path}/homes?mark=undelivered&count=true")).ok(200);
        assert_eq!(
            (count_undelivered(chair, community), &page["count"]),
            (json!(count), &json!(count))
        );
    };
    let deliver = |voter: usize| {
        let record = json!({ "serial": open.voters[voter].serial, "how": "letterbox" });
        chair.post(&format!("{path}/slips/deliveries"), &record).created()
    };
    let retract = |id: &str| {
        let answer = chair.post(
            &format!("{path}/slips/deliveries/{id}/take-back"),
            &json!({ "because": "other_slip" }),
        );
        assert!(answer.status < 300, "{}", answer.text);
    };

    assert_count(6);
    let records = [0, 0, 1, 2].map(deliver);
    assert_count(3);
    retract(&records[0]);
    assert_count(3);
    retract(&records[1]);
    assert_count(4);

    for voter in [1, 5] {
        chair
            .post(
                &format!("{path}/voters/{}/slip/void", open.voters[voter].number),
                &json!({ "because": "other" }),
            )
            .ok(204);
    }
    assert_count(5);

    // Use a test message in place of the one that carries a slip.
    let sms = chair
        .request("POST", &format!("/api/v1/communities/{community}/messages/trial"))
        .send()
        .ok(202);
    let message = sms["id"].as_str().unwrap();
    let number = open.voters[3].number;
    alter(
        server,
        &format!("UPDATE slips SET sent = 'digest', message = '{message}' WHERE number = {number}"),
    );
    assert_count(4);

    let is_sent = |row: &Value| {
        row["id"] == message && row["state"] != "waiting" && row["state"] != "sending"
    };
    let messages = format!("/api/v1/communities/{community}/messages");
    wait_for("the message is sent", || {
        chair.get(&messages).ok(200)["items"].as_array().unwrap().iter().any(is_sent)
    });
    alter(server, "UPDATE messages SET state = 'failed', because = 'undeliverable'");
    assert_count(5);
}

fn a_partial_poll_lists_the_publish_task_only_when_its_roll_is_ready(server: &Server) {
    let (community, chair) = create_community(server);
    chair.add_staff(&community, "member");
    let roll_with =
        |building: u8| format!("{OVERLAPPING}{building},1,101,80.00,王五,99010419781216883X,,\n");
    chair.import_roll(&community, roll_with(2).as_bytes());

    let polls = ["1", "2"].map(|building| {
        let items = json!([{
            "type": "matter",
            "subject": "use_of_fund",
            "title": "是否维修屋顶",
            "text": "重做防水。"
        }]);
        let draft = json!({
            "title": "屋顶维修",
            "convener": "owners_committee",
            "items": items,
            "extent": [{ "building": building }]
        });
        chair.post(&format!("/api/v1/communities/{community}/polls"), &draft).ok(201)["id"].take()
    });

    let read_titles = || {
        let list = read_list(&chair, &community);
        polls.each_ref().map(|id| {
            list["tasks"].as_array().unwrap().iter().find(
                    |task| task["poll"] == *id
                ).unwrap()["title"]["zh"].clone()
        })
    };
    assert_eq!(read_titles(), ["定下 1 组房屋怎么算票", "公布业主名册"]);
    chair.import_roll(&community, roll_with(3).as_bytes());
    assert_eq!(read_titles()[1], "重新选表决范围");
}

fn a_consultation_has_a_task_during_the_data_entry_period_and_for_a_week_after_closing(
    server: &Server,
) {
    let (community, mut chair) = create_community(server);
    chair.import_roll(&community, ROLL.as_bytes());
    let lists = format!("/api/v1/communities/{community}/lists");
    let survey = json!({
        "purpose": "opinion",
        "title": "充电棚",
        "days": 7,
        "questions": [{ "text": "建在哪里", "options": ["东门", "西门"] }]
    });
    let id = chair.post(&lists, &survey).created();
    chair.request("POST", &format!("{lists}/{id}/publish")).send().ok(200);

    for (days, is_ending) in [(1, false), (4, true), (3, false)] {
        wait_days(server, &mut chair, days);
        assert_eq!(list_kinds(&read_list(&chair, &community)).contains(&"list_ending"), is_ending);
    }

    let late = find_task(&read_list(&chair, &community), "lists_to_close").clone();
    assert_eq!(
        (&late["title"]["zh"], &late["screen"]),
        (&json!("《充电棚》已经截止，还可以补录"), &json!(format!("lists/{id}")))
    );
    assert!(late["due"].is_string(), "{late}");

    chair.request("POST", &format!("{lists}/{id}/close")).send().ok(200);
    let ended = read_list(&chair, &community);
    assert_eq!(
        (
            &find_task(&ended, "list_ended")["screen"],
            list_kinds(&ended).contains(&"lists_to_close")
        ),
        (&late["screen"], false)
    );

    wait_days(server, &mut chair, 8);
    assert!(!read_list(&chair, &community).to_string().contains("list_ended"));
}

fn a_title_has_the_year_in_which_the_owners_will_vote(server: &Server) {
    let (community, mut chair) = create_community(server);
    assert_eq!(
        read_list(&chair, &community)["voting_years"],
        json!({ "election": 2026, "other": 2026 })
    );

    // In late November, only an election takes long enough to reach the next year.
    for _ in 0..6 {
        wait_days(server, &mut chair, 44);
    }
    assert_eq!(
        read_list(&chair, &community)["voting_years"],
        json!({ "election": 2027, "other": 2026 })
    );

    let term = enter_resignation(server, &chair, &community, 0);
    let draft = chair.post(&format!("{term}/polls"), &json!({ "purpose": "by_election" })).ok(201);
    assert_eq!(draft["title"], "湖光小区2027年补选业主委员会委员");
}

fn the_print_task_remains_until_a_paper_ballot_is_printed(server: &Server) {
    let open = Open::new(server, 2);
    let chair = &open.poll.chair;
    let community = &open.poll.community;
    let tellers = [open.poll.appoints("teller"), open.poll.appoints("teller")];
    assert_eq!(list_kinds(&read_list(&tellers[0], community)), ["print_papers"]);
    let of_chair = find_task(&read_list(chair, community), "print_papers").clone();
    assert_eq!((&of_chair["mine"], &of_chair["roles"]), (&json!(false), &json!(["teller"])));
    assert_ne!(of_chair["urgency"], "optional");

    tellers[0].post(&format!("{}/papers", open.poll.path), &json!({ "count": 1 })).ok(201);
    assert!(
        [chair, &tellers[1]]
            .iter()
            .all(|person| !read_list(person, community).to_string().contains("print_papers"))
    );
}

fn objections_must_be_answered_by_the_last_day_that_does_not_delay_the_poll(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否换物业")]);
    let community = stage.community.rsplit('/').next().unwrap().to_owned();
    stage.publishes(ROLL);
    record_posting(&stage.chair, &freeze_notice(&stage.chair, &stage.poll, "roll"));
    stage.objects("roll", "张三").ok(201);

    let last_day = stage.chair.get(&stage.poll).ok(200)["periods"][0]["last_day"].take();
    let list = read_list(&stage.chair, &community);
    let row = read_first_row(server, &supervise(server, &community));
    for task in [&list, &row].map(|list| find_task(list, "objections")) {
        assert!(
            last_day.is_string()
                && task["due"] == last_day
                && task["hint"]["zh"] == "答复完，才能进入下一步",
            "{task}"
        );
    }

    // That day is not a legal deadline, so the task never becomes overdue.
    stage.wait_for("roll");
    let later = read_list(&stage.chair, &community);
    assert_eq!(
        (&find_task(&later, "objections")["due"], &find_task(&later, "objections")["urgency"]),
        (&Value::Null, &json!("soon"))
    );
}

fn cancelling_a_public_poll_creates_a_task_to_notify_owners(server: &Server) {
    let mut poll = Announced::new(server);
    let community = poll.community.clone();
    let draft = json!({ "title": "草稿", "items": [matter("是否维修屋顶")] });
    let draft = poll.chair.post(&format!("/api/v1/communities/{community}/polls"), &draft).ok(201);
    let draft = format!("/api/v1/communities/{community}/polls/{}", draft["id"].as_str().unwrap());
    let cancel = poll
        .chair
        .request("POST", &format!("{draft}/cancel"))
        .header("If-Match", &poll.chair.get(&draft).etag());
    cancel.json(&json!({ "reason": "建错了" })).send().ok(200);

    let has_task = |poll: &Announced<'_>| {
        list_kinds(&read_list(&poll.chair, &community)).contains(&"post_cancellation")
    };
    assert!(!has_task(&poll), "no owner has seen a draft");

    poll.step("cancel", &json!({ "reason": "名册有误" }));
    let list = read_list(&poll.chair, &community);
    assert_eq!(list_kinds(&list)[0], "post_cancellation");
    assert_eq!(list["tasks"][0]["screen"], format!("board/new?cancelled={}", poll.poll));
    assert_eq!(
        [&list["tasks"][0]["poll"], &find_task(&list, "poll_missing")["poll"]],
        [&json!(poll.poll); 2]
    );

    // Two more polls are cancelled, one of them with the same title.
    let version = poll.chair.get(&format!("/api/v1/communities/{community}/roll/versions")).ok(200)
        ["items"][0]["id"]
        .clone();
    let [twin, lift] = ["业主大会", "业主大会（电梯）"].map(|title| {
        let polls = format!("/api/v1/communities/{community}/polls");
        let id = poll
            .chair
            .post(&polls, &json!({ "title": title, "items": [matter("是否维修屋顶")] }))
            .ok(201)["id"]
            .clone();
        let id = id.as_str().unwrap().to_owned();
        let path = format!("{polls}/{id}");
        for (step, body) in [
            ("publish-roll", json!({ "roll_version": version })),
            ("cancel", json!({ "reason": "名册有误" })),
        ] {
            let request = poll.chair.request("POST", &format!("{path}/{step}"));
            request.header("If-Match", &poll.chair.get(&path).etag()).json(&body).send().ok(200);
        }
        id
    });

    let first = poll.poll.clone();
    for (title, text, unannounced) in [
        ("关于取消临时车位的通知", "请业主大会的代表转告。", vec![&first, &twin, &lift]),
        ("《业主大会》答疑", "请互相转告。", vec![&first, &twin, &lift]),
        ("关于取消《业主大会》的通知", "请互相转告。", vec![&twin, &lift]),
        ("告全体业主", "《业主大会》和《业主大会（电梯）》都已经取消。", vec![]),
    ] {
        let entry = json!({ "kind": "notice", "title": title, "text": text });
        poll.chair.post(&format!("/api/v1/communities/{community}/board"), &entry).ok(201);
        let list = read_list(&poll.chair, &community);
        let tasks = list["tasks"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|task| task["kind"] == "post_cancellation");
        let polls = tasks.map(|task| task["screen"].as_str().unwrap().rsplit('=').next().unwrap());
        assert_eq!(polls.collect::<Vec<_>>(), unannounced, "{title}");
    }

    poll.wait(server, 15 * DAY);
    assert!(find_task(&read_list(&poll.chair, &community), "poll_missing")["poll"].is_null());
}

fn the_task_list_shows_a_deputy_vacancy_and_an_upcoming_meeting(server: &Server) {
    let (community, mut chair) = create_community(server);
    let path = enter_resignation(server, &chair, &community, 0);
    let find_id = |name: &str| {
        let term = current(&chair, &community);
        term["members"].as_array().unwrap().iter().find(
            |member| member["name"] == name
        ).unwrap()["id"].clone()
    };
    let set_deputy = |name: &str| {
        let term = current(&chair, &community);
        let offices = json!({
            "starts_on": term["starts_on"],
            "ends_on": term["ends_on"],
            "director": find_id("张三"),
            "deputies": [find_id(name)],
        });
        chair.put(&path, &format!("\"{}\"", term["version"]), &offices).ok(200);
    };
    let has_task = || list_kinds(&read_list(&chair, &community)).contains(&"choose_deputy");

    assert!(!has_task(), "this committee never had one");
    set_deputy("李四");
    let answer = chair
        .post(&format!("{path}/events"), &json!({ "kind": "resigned", "member": find_id("李四") }));
    assert!(answer.status < 300 && has_task(), "{}", answer.text);
    set_deputy("赵六");
    assert!(!has_task());

    let meeting = json!({
        "day": day(server, 12),
        "time": "19:00",
        "place": "活动室",
        "agenda": ["补种草坪"]
    });
    let meeting =
        chair.post(&format!("/api/v1/communities/{community}/meetings"), &meeting).ok(201);
    let coming = read_list(&chair, &community)["meetings"][0].take();
    assert_eq!((&coming["id"], &coming["note"]), (&meeting["id"], &json!("19:00 活动室")));
    assert_eq!(
        read_list(&chair.add_staff(&community, "teller"), &community)["meetings"],
        json!([])
    );

    step(
        &chair,
        &format!("/api/v1/communities/{community}/meetings/{}", meeting["id"].as_str().unwrap()),
        "agenda",
    )
    .ok(200);
    wait_days(server, &mut chair, 12);
    assert_eq!(
        find_task(&read_list(&chair, &community), "post_resolutions")["hint"]["zh"],
        "会议定在今天 19:00，开完会再填"
    );

    wait_days(server, &mut chair, 1);
    assert_eq!(read_list(&chair, &community)["meetings"], json!([]));
}

fn a_committee_notices_display_period_ends_on_a_working_day(server: &Server) {
    let (community, mut chair) = create_community(server);

    // Saturday, 7 March.
    wait_days(server, &mut chair, 5);
    enter_resignation(server, &chair, &community, 0);

    let board = format!("/api/v1/communities/{community}/board");
    let newest = chair.get(&board).ok(200)["items"][0]["id"].take();
    let sheet = chair.get(&format!("{board}/{}/print", newest.as_str().unwrap())).text;
    assert!(sheet.contains("公示期：2026年3月7日至2026年3月16日。"), "{sheet}");
}

stories!(
    a_nomination_starts_to_wait_when_it_can_be_reviewed,
    a_committee_notices_display_period_ends_on_a_working_day,
    objections_must_be_answered_by_the_last_day_that_does_not_delay_the_poll,
    cancelling_a_public_poll_creates_a_task_to_notify_owners,
    the_task_list_shows_a_deputy_vacancy_and_an_upcoming_meeting,
    the_print_task_remains_until_a_paper_ballot_is_printed,
    the_delivery_count_reflects_retractions_void_slips_and_failed_messages,
    a_partial_poll_lists_the_publish_task_only_when_its_roll_is_ready,
    a_consultation_has_a_task_during_the_data_entry_period_and_for_a_week_after_closing,
    a_title_has_the_year_in_which_the_owners_will_vote,
    the_first_tasks_are_derived_from_the_communitys_state,
    a_step_appears_in_the_task_list_only_when_it_is_available,
    incomplete_agenda_items_and_overlaps_must_be_resolved_before_the_next_step,
    blocking_tasks_come_first_in_the_task_list_and_the_office_overview,
    vacancy_tasks_clear_when_ticked_off_drafted_or_recorded_on_the_roll,
    a_chair_without_a_second_reviewer_is_prompted_to_invite_one,
    a_second_vacancy_is_flagged_on_the_by_election_and_its_call_for_candidates,
    a_vote_that_never_began_can_only_be_cancelled,
    the_undelivered_count_is_consistent_across_views_until_the_tally
);

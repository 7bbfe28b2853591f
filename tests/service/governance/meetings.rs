//! Tests of committee meetings and of the duties on the Today page. The clock starts on 2026-03-02.

use crate::builders::issues::assign;
use crate::builders::meetings::{GUEST, plan, record, scan, step};
use crate::builders::{Raised, duties, find_task, leak, read_list};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::pictures::PAPER;

const NAMES: [&str; 7] = ["赵一", "钱二", "孙三", "李四", "周五", "吴六", "郑七"];

/// Returns each duty with its due date.
fn list_deadlines(person: &Person<'_>) -> Vec<String> {
    duties(person)
        .iter()
        .map(|open| format!("{} {}", open["duty"].as_str().unwrap(), open["due"].as_str().unwrap()))
        .collect()
}

struct Committee<'s> {
    server: &'s Server,
    chair: Person<'s>,
    supervisor: Person<'s>,
    path: String,
    term: Value,
}

impl<'s> Committee<'s> {
    fn new(server: &'s Server, place: &str, starts_on: &str, ends_on: &str) -> Self {
        let Community { operator, chair, id: community, .. } =
            CommunityBuilder::new(server).place(place).build();
        let supervisor = operator.add_staff(&community, "supervisor");
        let path = format!("/api/v1/communities/{community}");
        chair
            .post(&format!("{path}/meetings"), &plan(&json!("2026-03-02")))
            .problem(409, "no_term");
        let mut members = NAMES.map(|name| json!({ "name": name }));
        members[0]["office"] = json!("director");
        let term =
            json!({ "starts_on": starts_on, "ends_on": ends_on, "seats": 7, "members": members });
        let term = chair.post(&format!("{path}/terms"), &term).ok(201);
        Self { server, chair, supervisor, path, term }
    }

    fn draft(&self, day: &str) -> String {
        let made = self.chair.post(&format!("{}/meetings", self.path), &plan(&json!(day))).ok(201);
        format!("{}/meetings/{}", self.path, made["id"].as_str().unwrap())
    }

    fn wait(&mut self, days: u32) {
        self.server.wait(days * DAY);
        self.chair = self.server.sign_in(&self.chair.login, PASSWORD);
        self.supervisor = self.server.sign_in(&self.supervisor.login, PASSWORD);
    }

    fn resign(&self, name: &str) {
        let member = self.term["members"]
            .as_array()
            .unwrap()
            .iter()
            .find(|member| member["name"] == name)
            .unwrap();
        let events = format!("{}/terms/{}/events", self.path, self.term["id"].as_str().unwrap());
        self.chair.post(&events, &json!({ "kind": "resigned", "member": member["id"] })).ok(201);
    }

    /// Returns the public view of a board entry.
    fn entry(&self, id: &Value) -> String {
        let path =
            format!("{}/board/{}", self.path.replace("/v1/", "/v1/public/"), id.as_str().unwrap());
        self.server.get(&path).ok(200).to_string()
    }

    fn find(&self, duty: &str) -> Value {
        duties(&self.chair).into_iter().find(|open| open["duty"] == duty).unwrap()
    }

    fn tick(&self, person: &Person<'_>, method: &str, open: &Value) -> Answer {
        let [duty, subject] = ["duty", "subject"].map(|key| open[key].as_str().unwrap());
        person.request(method, &format!("{}/duties/{duty}/{subject}/tick", self.path)).send()
    }
}

fn verdicts(answer: &Answer) -> Vec<Value> {
    answer.ok(200)["resolutions"]
        .as_array()
        .unwrap()
        .iter()
        .map(|resolution| resolution["verdict"].clone())
        .collect()
}

fn a_meeting_can_be_called_recorded_and_published(server: &Server) {
    let mut fixture = Committee::new(server, "jilin-changchun", "2026-01-10", "2031-01-09");
    for (field, value, pointer) in [
        ("day", json!("2026-01-09"), "/day"),
        ("day", json!("下周三"), "/day"),
        ("time", json!("25:00"), "/time"),
        ("agenda", json!([]), "/agenda"),
        ("agenda", json!(["门禁", " "]), "/agenda/1"),
    ] {
        let mut invalid = plan(&json!("2026-03-12"));
        invalid[field] = value;
        let problem = fixture
            .chair
            .post(&format!("{}/meetings", fixture.path), &invalid)
            .problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["pointer"], pointer);
    }

    let meeting = fixture.draft("2026-03-12");
    assert_eq!(list_deadlines(&fixture.chair), ["post_agenda 2026-03-05"]);
    let agenda = fixture.find("post_agenda");
    assert_eq!(agenda["law"], json!({ "basis": "L", "source": "《吉林省物业管理条例》第 49 条" }));
    fixture.tick(&fixture.chair, "PUT", &agenda).problem(409, "duty_takes_no_tick");

    let called = step(&fixture.chair, &meeting, "agenda").ok(200);
    assert!(
        fixture.entry(&called["agenda_entry"]).contains("2026年3月12日 19:00 在活动室召开会议")
    );
    fixture.chair.put(&meeting, "\"2\"", &plan(&json!("2026-03-13"))).problem(409, "meeting_state");
    fixture.chair.request("DELETE", &meeting).send().problem(409, "meeting_state");
    record(&fixture.chair, &meeting, 4, &[4]).problem(409, "meeting_not_yet");

    assert_eq!(list_deadlines(&fixture.chair), ["tell_residents 2026-03-07"]);
    let tell = fixture.find("tell_residents");
    for (method, left) in [("PUT", 0), ("PUT", 0), ("DELETE", 1), ("PUT", 0)] {
        fixture.tick(&fixture.chair, method, &tell).ok(204);
        assert_eq!(list_deadlines(&fixture.chair).len(), left);
    }

    fixture.wait(10);
    let chair = &fixture.chair;
    assert_eq!(list_deadlines(chair), ["post_resolutions 2026-03-15"]);
    let proxy = record(chair, &meeting, 4, &[5]).problem(422, "field_invalid");
    assert_eq!(proxy["errors"][0]["code"], "not_present");
    assert_eq!(verdicts(&record(chair, &meeting, 3, &[3])), ["too_few_present"]);
    assert_eq!(
        find_task(&read_list(chair, &fixture.path), "post_resolutions")["title"]["zh"],
        "公告会议结果"
    );

    // A member who is listed more than once is counted once.
    let id = &called["members"][0]["id"];
    let present: Vec<&Value> =
        called["members"].as_array().unwrap().iter().map(|member| &member["id"]).collect();
    let twice = json!({
        "present": present,
        "resolutions": [{ "text": "门禁", "agreed": [id, id, id, id] }]
    });
    assert_eq!(
        verdicts(&chair.put(&format!("{meeting}/minutes"), &chair.get(&meeting).etag(), &twice)),
        ["not_passed"]
    );

    assert_eq!(verdicts(&record(chair, &meeting, 4, &[3, 4])), ["not_passed", "passed"]);
    let sheet = chair.get(&format!("{meeting}/minutes")).text;
    for expected in [
        "议程公告：2026年3月2日",
        "修&lt;东门&gt;门禁",
        "同意的委员：赵一、钱二、孙三\n",
        "3 人同意，不足 4 人，未通过",
        GUEST,
    ] {
        assert!(sheet.contains(expected), "{expected}: {sheet}");
    }
    assert_eq!(sheet.matches("不签字").count(), 3);

    step(chair, &meeting, "notice").problem(409, "minutes_unsigned");
    scan(chair, &meeting).ok(201);
    let scans = scan(chair, &meeting).ok(201)["scans"].as_array().unwrap().clone();
    assert_eq!(scans.len(), 1);
    record(chair, &meeting, 7, &[7]).problem(409, "minutes_signed");

    let posted = step(chair, &meeting, "notice").ok(200);
    let issue = Raised::new(server, fixture.path.rsplit('/').next().unwrap(), &leak());
    assign(chair, &issue, "owners_committee").ok(200);
    chair
        .post(&format!("{}/links", issue.path), &json!({ "kind": "meeting", "id": posted["id"] }))
        .ok(200);
    assert_eq!(server.get(&issue.public).ok(200)["links"][0]["entry"], posted["notice_entry"]);

    let notice = fixture.entry(&posted["notice_entry"]);
    assert!(
        notice.contains("缺席：周五、吴六、郑七") && notice.contains("4 人同意，通过"),
        "{notice}"
    );
    assert_eq!(list_deadlines(chair), [""; 0]);
    step(chair, &meeting, "notice").problem(409, "meeting_state");

    let signed = format!("{meeting}/scans/{}", scans[0]["id"].as_str().unwrap());
    chair.request("DELETE", &signed).send().problem(409, "meeting_state");
    assert_eq!(fixture.supervisor.get(&signed).text, PAPER);
    for text in [notice, chair.get(&format!("{}/audit?limit=200", fixture.path)).text]
        .into_iter()
        .chain(server.raw_database())
    {
        assert_not_leaked("what others can read", &text, &[("guest", GUEST)]);
    }

    // Two members resign. The earlier meeting still has seven members, and a cancelled meeting does
    // not count as an absence.
    fixture.wait(1);
    fixture.resign("周五");
    fixture.resign("吴六");
    let chair = &fixture.chair;
    let second = fixture.draft("2026-03-13");
    let third = fixture.draft("2026-03-20");
    assert_eq!(
        verdicts(&record(chair, &second, 5, &[2, 3, 4])),
        ["not_passed", "passed_with_seats_empty", "passed"]
    );
    assert!(chair.get(&format!("{second}/minutes")).text.contains("会前没有在小区主页上公告"));
    assert_eq!(verdicts(&chair.get(&meeting)), ["not_passed", "passed"]);

    step(chair, &third, "agenda").ok(200);
    let cancelled =
        chair.post(&format!("{third}/cancel"), &json!({ "reason": "主任住院" })).ok(200);
    assert!(fixture.entry(&cancelled["notice_entry"]).contains("主任住院"));
    step(chair, &fixture.draft("2026-03-01"), "agenda").problem(409, "meeting_past");

    let attendance = chair.get(&format!("{}/meetings/attendance", fixture.path)).ok(200);
    let members = attendance["members"].as_array().unwrap();
    let flagged: Vec<_> = members
        .iter()
        .filter(|one| one["reaches_limit"] == true)
        .map(|one| [&one["name"], &one["missed"], &one["meetings"]])
        .collect();
    assert_eq!(
        (json!(flagged), members.len(), &attendance["notice_days"]),
        (json!([["郑七", 1, 2]]), 5, &json!(7))
    );

    let first = chair.get(&format!("{}/meetings?limit=3", fixture.path)).ok(200);
    let rest = chair
        .get(&format!("{}/meetings?cursor={}", fixture.path, first["next"].as_str().unwrap()))
        .ok(200);
    assert_eq!([&first["items"][0]["day"], &rest["items"][0]["day"]], ["2026-03-20", "2026-03-01"]);

    // Three of seven members cannot pass a resolution, even unanimously.
    fixture.resign("郑七");
    fixture.resign("李四");
    let rump = fixture.draft("2026-03-13");
    let late = fixture.draft("2026-03-13");
    let before = fixture.draft("2026-03-11");
    assert_eq!(verdicts(&record(chair, &rump, 3, &[3])), ["too_few_present"]);
    let notice = fixture.entry(&step(chair, &rump, "notice").ok(200)["notice_entry"]);
    assert!(notice.contains("在任委员不足 4 人，不能作出决定"), "{notice}");

    // A committee cannot meet once the next term has begun.
    let next = json!({
        "starts_on": "2026-03-13",
        "ends_on": "2031-03-12",
        "seats": 5,
        "members": [{ "name": "冯八" }]
    });
    fixture.supervisor.post(&format!("{}/terms", fixture.path), &next).ok(201);
    record(chair, &late, 3, &[]).problem(409, "term_replaced");
    step(chair, &late, "agenda").problem(409, "term_replaced");
    chair
        .put(&before, &chair.get(&before).etag(), &plan(&json!("2026-03-14")))
        .problem(409, "term_replaced");
    record(chair, &before, 7, &[]).ok(200);
}

fn duties_appear_when_triggered_and_disappear_when_completed(server: &Server) {
    let mut fixture = Committee::new(server, "shanghai", "2023-10-10", "2026-10-09");
    assert_eq!(
        list_deadlines(&fixture.chair),
        ["regular_meeting 2023-12-10", "post_accounts 2026-01-24"]
    );
    let source = fixture.find("post_accounts")["law"]["source"].clone();
    assert_eq!(
        source,
        "《上海市住宅小区公共收益管理办法》第 14 条：每季度第一个月 15 日前公布上一季度的"
    );

    let meeting = fixture.draft("2026-03-01");
    record(&fixture.chair, &meeting, 7, &[]).ok(200);
    step(&fixture.chair, &meeting, "notice").ok(200);

    // Each accounting period follows the last. Ticking off the duty records that the accounts were
    // posted on paper.
    let figures = json!({ "opening": 0, "income": 5, "spent": 5, "closing": 0 });
    let details = crate::builders::attachments::attach(
        &fixture.chair,
        &fixture.path,
        "明细",
        PAPER.as_bytes(),
    );
    let post = |from: &str, until: &str| {
        let entry = json!({ "kind": "accounts", "title": "公共收益", "period": {
            "from": from,
            "until": until
        }, "accounts": figures,
            "annexes": [details] });
        fixture.chair.post(&format!("{}/board", fixture.path), &entry).ok(201);
    };

    post("2025-04-01", "2025-06-30");
    assert_eq!(list_deadlines(&fixture.chair), ["post_accounts 2025-10-15"]);
    fixture.tick(&fixture.chair, "PUT", &fixture.find("post_accounts")).ok(204);
    assert_eq!(fixture.find("post_accounts")["about"], "2025年10月1日至2025年12月31日");
    post("2025-07-01", "2025-12-31");
    assert_eq!(list_deadlines(&fixture.chair), [""; 0]);

    fixture.resign("郑七");
    assert_eq!(
        list_deadlines(&fixture.chair),
        ["return_papers 2026-03-12", "fill_seat 2026-04-01", "file_change 2026-04-01"]
    );
    assert_eq!(
        fixture.find("fill_seat")["law"],
        json!({ "basis": "A", "source": "本系统的默认值，不是法律规定" })
    );

    let papers = fixture.find("return_papers");
    assert_eq!(papers["about"], "郑七");
    fixture.tick(&fixture.supervisor, "PUT", &papers).problem(404, "not_found");
    let is_among_steps = || {
        fixture.supervisor.get(&format!("{}/terms", fixture.path)).text.contains("return_papers")
    };
    assert!(is_among_steps());
    fixture.tick(&fixture.chair, "PUT", &papers).ok(204);
    assert!(!is_among_steps());
    assert_eq!(list_deadlines(&fixture.chair), ["fill_seat 2026-04-01", "file_change 2026-04-01"]);

    // The renewal election is due five months before the term ends, and its duty appears 60 days
    // earlier.
    fixture.wait(7);
    assert_eq!(list_deadlines(&fixture.supervisor), [""; 0]);
    fixture.wait(1);
    assert_eq!(list_deadlines(&fixture.supervisor), ["begin_renewal 2026-05-09"]);
}

fn a_meeting_that_members_demand_is_due_within_seven_days(server: &Server) {
    let fixture = Committee::new(server, "jilin-changchun", "2026-01-10", "2031-01-09");
    let draft = |demanded_on: &str| {
        let mut plan = plan(&json!("2026-03-02"));
        plan["demanded_on"] = json!(demanded_on);
        fixture.chair.post(&format!("{}/meetings", fixture.path), &plan)
    };

    for wrong in ["2026-03-03", "2026-01-09", "上周"] {
        assert_eq!(
            draft(wrong).problem(422, "field_invalid")["errors"][0]["pointer"],
            "/demanded_on"
        );
    }

    let made = draft("2026-02-27").ok(201);
    assert_eq!([&made["demanded_on"], &made["deadlines"][0]["due"]], ["2026-02-27", "2026-03-06"]);
    let open = fixture.find("demanded_meeting");
    assert_eq!([&open["due"], &open["law"]["basis"]], ["2026-03-06", "L"]);

    record(
        &fixture.chair,
        &format!("{}/meetings/{}", fixture.path, made["id"].as_str().unwrap()),
        4,
        &[],
    )
    .ok(200);
    assert_eq!(list_deadlines(&fixture.chair), ["post_resolutions 2026-03-05"]);
}

fn an_expiring_property_contract_creates_a_duty_to_hold_a_vote(server: &Server) {
    let mut fixture = Committee::new(server, "beijing", "2026-02-10", "2031-02-09");
    let post = |fixture: &Committee<'_>, kind: &str, until: &str, corrects: &Value| {
        let period = json!({ "from": "2023-12-01", "until": until });
        let entry = json!({
            "kind": kind,
            "title": "合同",
            "text": "见物业办公室。",
            "period": period,
            "corrects": corrects
        });
        fixture.chair.post(&format!("{}/board", fixture.path), &entry).ok(201)["id"].take()
    };

    // The vote is due six months before the contract ends, and its duty appears 90 days earlier.
    post(&fixture, "contract", "2030-01-01", &Value::Null);
    let contract = post(&fixture, "service_contract", "2026-12-01", &Value::Null);
    assert_eq!(list_deadlines(&fixture.chair), [""; 0]);
    fixture.wait(1);
    assert_eq!(list_deadlines(&fixture.chair), ["vote_on_contract 2026-06-01"]);
    let open = fixture.find("vote_on_contract");
    assert_eq!([&open["about"], &open["law"]["basis"]], ["合同2026年12月1日到期", "L"]);

    fixture.tick(&fixture.chair, "PUT", &open).ok(204);
    assert_eq!(list_deadlines(&fixture.chair), [""; 0]);

    post(&fixture, "service_contract", "2026-08-31", &contract);
    assert_eq!(list_deadlines(&fixture.chair), ["vote_on_contract 2026-02-28"]);
    post(&fixture, "service_contract", "2029-08-31", &Value::Null);
    assert_eq!(list_deadlines(&fixture.chair), [""; 0]);
}

fn minutes_record_the_discussion_and_distinguish_opposition_from_abstention(server: &Server) {
    let fixture = Committee::new(server, "jilin-changchun", "2026-01-10", "2031-01-09");
    let chair = &fixture.chair;
    let meeting = fixture.draft("2026-03-01");
    let ids: Vec<Value> = chair.get(&meeting).ok(200)["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["id"].clone())
        .collect();

    let discussion = "孙三认为报价偏高。";
    let record = |opposed: &[Value]| {
        let resolution = json!({ "text": "修门禁", "agreed": ids[..3], "opposed": opposed });
        let minutes =
            json!({ "present": ids[..6], "discussion": discussion, "resolutions": [resolution] });
        chair.put(&format!("{meeting}/minutes"), &chair.get(&meeting).etag(), &minutes)
    };

    for (opposed, code) in [(&ids[2..4], "voted_twice"), (&ids[6..], "not_present")] {
        assert_eq!(record(opposed).problem(422, "field_invalid")["errors"][0]["code"], code);
    }
    let held = record(&ids[3..5]).ok(200);
    assert_eq!(
        (&held["discussion"], &held["resolutions"][0]["opposed"]),
        (&json!(discussion), &json!(ids[3..5]))
    );

    let sheet = chair.get(&format!("{meeting}/minutes")).text;
    for expected in [discussion, "反对的委员：李四、周五", "弃权的委员：吴六"] {
        assert!(sheet.contains(expected), "{expected}: {sheet}");
    }

    let notice = fixture.entry(&step(chair, &meeting, "notice").ok(200)["notice_entry"]);
    assert!(notice.contains("3 人同意、2 人反对、1 人弃权，同意的不足 4 人，未通过"), "{notice}");
    for text in std::iter::once(notice).chain(server.raw_database()) {
        assert_not_leaked("what others can read", &text, &[("discussion", discussion)]);
    }
}

fn in_inner_mongolia_the_majority_depends_on_attendance(server: &Server) {
    let fixture = Committee::new(server, "neimenggu", "2026-01-10", "2031-01-09");
    let meeting = fixture.draft("2026-03-02");
    let needed = fixture.chair.get(&meeting).ok(200)["needed"].take();
    assert_eq!(needed["agreed_by_attendance"], json!([1, 1, 2, 2, 3, 3, 4, 4]));

    assert_eq!(verdicts(&record(&fixture.chair, &meeting, 4, &[3, 2])), ["passed", "not_passed"]);
    assert_eq!(verdicts(&record(&fixture.chair, &meeting, 6, &[4, 3])), ["passed", "not_passed"]);
}

stories!(
    in_inner_mongolia_the_majority_depends_on_attendance,
    minutes_record_the_discussion_and_distinguish_opposition_from_abstention,
    a_meeting_can_be_called_recorded_and_published,
    duties_appear_when_triggered_and_disappear_when_completed,
    a_meeting_that_members_demand_is_due_within_seven_days,
    an_expiring_property_contract_creates_a_duty_to_hold_a_vote
);

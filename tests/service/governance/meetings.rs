//! The committee's meetings, and the duties in 今天. The clock begins on 2026-03-02.

use serde_json::{Value, json};

use crate::base::privacy::nowhere;
use crate::governance::issues::{Raised, assign, leak};
use crate::stories;
use crate::support::pictures::PAPER;
use crate::support::server::{Answer, PASSWORD, Person, Server};
use crate::upkeep::tasks::{find_task, read_list};
use crate::voting::opening::DAY;

const NAMES: [&str; 7] = ["赵一", "钱二", "孙三", "李四", "周五", "吴六", "郑七"];
const GUEST: &str = "社区的欧阳书记";

pub(crate) fn plan(day: &Value) -> Value {
    json!({
        "day": day,
        "time": "19:00",
        "place": "活动室",
        "agenda": ["修<东门>门禁", "补种草坪"]
    })
}

pub(crate) fn step(person: &Person<'_>, meeting: &str, name: &str) -> Answer {
    person
        .request("POST", &format!("{meeting}/{name}"))
        .header("If-Match", &person.get(meeting).etag())
        .send()
}

/// The first `present` members came, and the first so many agreed to each resolution.
pub(crate) fn record(
    person: &Person<'_>,
    meeting: &str,
    present: usize,
    agreed: &[usize],
) -> Answer {
    let shown = person.get(meeting);
    let ids: Vec<Value> = shown.ok(200)["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member["id"].clone())
        .collect();
    let resolutions: Vec<Value> = agreed
        .iter()
        .map(|count| json!({ "text": "修<东门>门禁", "agreed": ids[..*count] }))
        .collect();
    let minutes = json!({ "present": ids[..present], "guests": GUEST, "resolutions": resolutions });
    person.put(&format!("{meeting}/minutes"), &shown.etag(), &minutes)
}

pub(crate) fn scan(person: &Person<'_>, meeting: &str) -> Answer {
    person
        .request("POST", &format!("{meeting}/scans"))
        .raw("application/octet-stream", PAPER.as_bytes())
        .send()
}

/// The duties of the caller's one estate.
pub(crate) fn duties(person: &Person<'_>) -> Vec<Value> {
    person.get("/api/v1/work").ok(200)["communities"][0]["duties"]
        .as_array()
        .cloned()
        .unwrap_or_default()
}

/// Each duty with its last day.
fn due(person: &Person<'_>) -> Vec<String> {
    duties(person)
        .iter()
        .map(|open| format!("{} {}", open["duty"].as_str().unwrap(), open["due"].as_str().unwrap()))
        .collect()
}

struct Estate<'s> {
    server: &'s Server,
    chair: Person<'s>,
    supervisor: Person<'s>,
    path: String,
    term: Value,
}

impl<'s> Estate<'s> {
    fn new(server: &'s Server, place: &str, starts_on: &str, ends_on: &str) -> Self {
        let operator = server.operator();
        let community = operator.founds_under("湖光小区", place);
        let chair = operator.brings(&community, "chair");
        let supervisor = operator.brings(&community, "supervisor");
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
        self.chair = self.server.signs_in(&self.chair.login, PASSWORD);
        self.supervisor = self.server.signs_in(&self.supervisor.login, PASSWORD);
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

    /// An entry of the board, as anybody gets it.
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

fn a_meeting_goes_from_its_agenda_to_its_notice(server: &Server) {
    let mut estate = Estate::new(server, "jilin-changchun", "2026-01-10", "2031-01-09");
    for (field, value, pointer) in [
        ("day", json!("2026-01-09"), "/day"),
        ("day", json!("下周三"), "/day"),
        ("time", json!("25:00"), "/time"),
        ("agenda", json!([]), "/agenda"),
        ("agenda", json!(["门禁", " "]), "/agenda/1"),
    ] {
        let mut spoiled = plan(&json!("2026-03-12"));
        spoiled[field] = value;
        let problem = estate
            .chair
            .post(&format!("{}/meetings", estate.path), &spoiled)
            .problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["pointer"], pointer);
    }
    let meeting = estate.draft("2026-03-12");
    assert_eq!(due(&estate.chair), ["post_agenda 2026-03-05"]);
    let agenda = estate.find("post_agenda");
    assert_eq!(agenda["law"], json!({ "basis": "L", "source": "《吉林省物业管理条例》第 49 条" }));
    estate.tick(&estate.chair, "PUT", &agenda).problem(409, "duty_takes_no_tick");
    let called = step(&estate.chair, &meeting, "agenda").ok(200);
    assert!(estate.entry(&called["agenda_entry"]).contains("2026年3月12日 19:00 在活动室召开会议"));
    estate.chair.put(&meeting, "\"2\"", &plan(&json!("2026-03-13"))).problem(409, "meeting_state");
    estate.chair.request("DELETE", &meeting).send().problem(409, "meeting_state");
    record(&estate.chair, &meeting, 4, &[4]).problem(409, "meeting_not_yet");

    assert_eq!(due(&estate.chair), ["tell_residents 2026-03-07"]);
    let tell = estate.find("tell_residents");
    for (method, left) in [("PUT", 0), ("PUT", 0), ("DELETE", 1), ("PUT", 0)] {
        estate.tick(&estate.chair, method, &tell).ok(204);
        assert_eq!(due(&estate.chair).len(), left);
    }

    estate.wait(10);
    let chair = &estate.chair;
    assert_eq!(due(chair), ["post_resolutions 2026-03-15"]);
    let proxy = record(chair, &meeting, 4, &[5]).problem(422, "field_invalid");
    assert_eq!(proxy["errors"][0]["code"], "not_present");
    assert_eq!(verdicts(&record(chair, &meeting, 3, &[3])), ["too_few_present"]);
    assert_eq!(
        find_task(&read_list(chair, &estate.path), "post_resolutions")["title"]["zh"],
        "公告会议结果"
    );
    // To name somebody twice counts once.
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
    for said in [
        "议程公告：2026年3月2日",
        "修&lt;东门&gt;门禁",
        "同意的委员：赵一、钱二、孙三\n",
        "3 人同意，不足 4 人，未通过",
        GUEST,
    ] {
        assert!(sheet.contains(said), "{said}: {sheet}");
    }
    assert_eq!(sheet.matches("不签字").count(), 3);

    step(chair, &meeting, "notice").problem(409, "minutes_unsigned");
    scan(chair, &meeting).ok(201);
    let scans = scan(chair, &meeting).ok(201)["scans"].as_array().unwrap().clone();
    assert_eq!(scans.len(), 1);
    record(chair, &meeting, 7, &[7]).problem(409, "minutes_signed");
    let posted = step(chair, &meeting, "notice").ok(200);
    let issue = Raised::new(server, estate.path.rsplit('/').next().unwrap(), &leak());
    assign(chair, &issue, "owners_committee").ok(200);
    chair
        .post(&format!("{}/links", issue.path), &json!({ "kind": "meeting", "id": posted["id"] }))
        .ok(200);
    assert_eq!(server.get(&issue.public).ok(200)["links"][0]["entry"], posted["notice_entry"]);
    let notice = estate.entry(&posted["notice_entry"]);
    assert!(
        notice.contains("缺席：周五、吴六、郑七") && notice.contains("4 人同意，通过"),
        "{notice}"
    );
    assert_eq!(due(chair), [""; 0]);
    step(chair, &meeting, "notice").problem(409, "meeting_state");
    let signed = format!("{meeting}/scans/{}", scans[0]["id"].as_str().unwrap());
    chair.request("DELETE", &signed).send().problem(409, "meeting_state");
    assert_eq!(estate.supervisor.get(&signed).text, PAPER);
    for text in [notice, chair.get(&format!("{}/audit?limit=200", estate.path)).text]
        .into_iter()
        .chain(server.stolen())
    {
        nowhere("what others can read", &text, &[("guest", GUEST)]);
    }

    // Two leave. The earlier meeting keeps its seven, and a meeting that is called off is missed by
    // nobody.
    estate.wait(1);
    estate.resign("周五");
    estate.resign("吴六");
    let chair = &estate.chair;
    let second = estate.draft("2026-03-13");
    let third = estate.draft("2026-03-20");
    assert_eq!(
        verdicts(&record(chair, &second, 5, &[2, 3, 4])),
        ["not_passed", "passed_with_seats_empty", "passed"]
    );
    assert!(chair.get(&format!("{second}/minutes")).text.contains("会前没有在小区主页上公告"));
    assert_eq!(verdicts(&chair.get(&meeting)), ["not_passed", "passed"]);
    step(chair, &third, "agenda").ok(200);
    let cancelled =
        chair.post(&format!("{third}/cancel"), &json!({ "reason": "主任住院" })).ok(200);
    assert!(estate.entry(&cancelled["notice_entry"]).contains("主任住院"));
    step(chair, &estate.draft("2026-03-01"), "agenda").problem(409, "meeting_past");
    let attendance = chair.get(&format!("{}/meetings/attendance", estate.path)).ok(200);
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
    let first = chair.get(&format!("{}/meetings?limit=3", estate.path)).ok(200);
    let rest = chair
        .get(&format!("{}/meetings?cursor={}", estate.path, first["next"].as_str().unwrap()))
        .ok(200);
    assert_eq!([&first["items"][0]["day"], &rest["items"][0]["day"]], ["2026-03-20", "2026-03-01"]);

    // Three of seven decide nothing, even if all agree.
    estate.resign("郑七");
    estate.resign("李四");
    let rump = estate.draft("2026-03-13");
    let late = estate.draft("2026-03-13");
    let before = estate.draft("2026-03-11");
    assert_eq!(verdicts(&record(chair, &rump, 3, &[3])), ["too_few_present"]);
    let notice = estate.entry(&step(chair, &rump, "notice").ok(200)["notice_entry"]);
    assert!(notice.contains("在任委员不足 4 人，不能作出决定"), "{notice}");

    // Nor does a committee meet once the next has begun.
    let next = json!({
        "starts_on": "2026-03-13",
        "ends_on": "2031-03-12",
        "seats": 5,
        "members": [{ "name": "冯八" }]
    });
    estate.supervisor.post(&format!("{}/terms", estate.path), &next).ok(201);
    record(chair, &late, 3, &[]).problem(409, "term_replaced");
    step(chair, &late, "agenda").problem(409, "term_replaced");
    chair
        .put(&before, &chair.get(&before).etag(), &plan(&json!("2026-03-14")))
        .problem(409, "term_replaced");
    record(chair, &before, 7, &[]).ok(200);
}

fn duties_come_with_their_events_and_go_when_they_are_done(server: &Server) {
    let mut estate = Estate::new(server, "shanghai", "2023-10-10", "2026-10-09");
    assert_eq!(due(&estate.chair), ["regular_meeting 2023-12-10", "post_accounts 2026-01-24"]);
    let source = estate.find("post_accounts")["law"]["source"].clone();
    assert_eq!(
        source,
        "《上海市住宅小区公共收益管理办法》第 14 条：每季度第一个月 15 日前公布上一季度的"
    );
    let meeting = estate.draft("2026-03-01");
    record(&estate.chair, &meeting, 7, &[]).ok(200);
    step(&estate.chair, &meeting, "notice").ok(200);

    // The accounts go on where the last ones end. A tick stands for accounts that hang on paper.
    let figures = json!({ "opening": 0, "income": 5, "spent": 5, "closing": 0 });
    let details =
        crate::voting::annexes::attach(&estate.chair, &estate.path, "明细", PAPER.as_bytes());
    let post = |from: &str, until: &str| {
        let entry = json!({ "kind": "accounts", "title": "公共收益", "period": {
            "from": from,
            "until": until
        }, "accounts": figures,
            "annexes": [details] });
        estate.chair.post(&format!("{}/board", estate.path), &entry).ok(201);
    };
    post("2025-04-01", "2025-06-30");
    assert_eq!(due(&estate.chair), ["post_accounts 2025-10-15"]);
    estate.tick(&estate.chair, "PUT", &estate.find("post_accounts")).ok(204);
    assert_eq!(estate.find("post_accounts")["about"], "2025年10月1日至2025年12月31日");
    post("2025-07-01", "2025-12-31");
    assert_eq!(due(&estate.chair), [""; 0]);

    estate.resign("郑七");
    assert_eq!(
        due(&estate.chair),
        ["return_papers 2026-03-12", "fill_seat 2026-04-01", "file_change 2026-04-01"]
    );
    assert_eq!(
        estate.find("fill_seat")["law"],
        json!({ "basis": "A", "source": "本系统的默认值，不是法律规定" })
    );
    let papers = estate.find("return_papers");
    assert_eq!(papers["about"], "郑七");
    estate.tick(&estate.supervisor, "PUT", &papers).problem(404, "not_found");
    let is_among_steps =
        || estate.supervisor.get(&format!("{}/terms", estate.path)).text.contains("return_papers");
    assert!(is_among_steps());
    estate.tick(&estate.chair, "PUT", &papers).ok(204);
    assert!(!is_among_steps());
    assert_eq!(due(&estate.chair), ["fill_seat 2026-04-01", "file_change 2026-04-01"]);

    // 换届 is due five months before the end, and is shown 60 days before that.
    estate.wait(7);
    assert_eq!(due(&estate.supervisor), [""; 0]);
    estate.wait(1);
    assert_eq!(due(&estate.supervisor), ["begin_renewal 2026-05-09"]);
}

fn a_meeting_that_members_demand_is_due_within_seven_days(server: &Server) {
    let estate = Estate::new(server, "jilin-changchun", "2026-01-10", "2031-01-09");
    let draft = |demanded_on: &str| {
        let mut plan = plan(&json!("2026-03-02"));
        plan["demanded_on"] = json!(demanded_on);
        estate.chair.post(&format!("{}/meetings", estate.path), &plan)
    };
    for wrong in ["2026-03-03", "2026-01-09", "上周"] {
        assert_eq!(
            draft(wrong).problem(422, "field_invalid")["errors"][0]["pointer"],
            "/demanded_on"
        );
    }
    let made = draft("2026-02-27").ok(201);
    assert_eq!([&made["demanded_on"], &made["deadlines"][0]["due"]], ["2026-02-27", "2026-03-06"]);
    let open = estate.find("demanded_meeting");
    assert_eq!([&open["due"], &open["law"]["basis"]], ["2026-03-06", "L"]);
    record(
        &estate.chair,
        &format!("{}/meetings/{}", estate.path, made["id"].as_str().unwrap()),
        4,
        &[],
    )
    .ok(200);
    assert_eq!(due(&estate.chair), ["post_resolutions 2026-03-05"]);
}

fn the_end_of_the_companys_contract_brings_a_vote(server: &Server) {
    let mut estate = Estate::new(server, "beijing", "2026-02-10", "2031-02-09");
    let post = |estate: &Estate<'_>, kind: &str, until: &str, corrects: &Value| {
        let period = json!({ "from": "2023-12-01", "until": until });
        let entry = json!({
            "kind": kind,
            "title": "合同",
            "text": "见物业办公室。",
            "period": period,
            "corrects": corrects
        });
        estate.chair.post(&format!("{}/board", estate.path), &entry).ok(201)["id"].take()
    };
    // It is due six months before the end, and is shown 90 days before that.
    post(&estate, "contract", "2030-01-01", &Value::Null);
    let contract = post(&estate, "service_contract", "2026-12-01", &Value::Null);
    assert_eq!(due(&estate.chair), [""; 0]);
    estate.wait(1);
    assert_eq!(due(&estate.chair), ["vote_on_contract 2026-06-01"]);
    let open = estate.find("vote_on_contract");
    assert_eq!([&open["about"], &open["law"]["basis"]], ["合同2026年12月1日到期", "L"]);
    estate.tick(&estate.chair, "PUT", &open).ok(204);
    assert_eq!(due(&estate.chair), [""; 0]);

    post(&estate, "service_contract", "2026-08-31", &contract);
    assert_eq!(due(&estate.chair), ["vote_on_contract 2026-02-28"]);
    post(&estate, "service_contract", "2029-08-31", &Value::Null);
    assert_eq!(due(&estate.chair), [""; 0]);
}

fn minutes_have_the_discussion_and_tell_opposing_from_abstaining(server: &Server) {
    let estate = Estate::new(server, "jilin-changchun", "2026-01-10", "2031-01-09");
    let chair = &estate.chair;
    let meeting = estate.draft("2026-03-01");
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
    for said in [discussion, "反对的委员：李四、周五", "弃权的委员：吴六"] {
        assert!(sheet.contains(said), "{said}: {sheet}");
    }
    let notice = estate.entry(&step(chair, &meeting, "notice").ok(200)["notice_entry"]);
    assert!(notice.contains("3 人同意、2 人反对、1 人弃权，同意的不足 4 人，未通过"), "{notice}");
    for text in std::iter::once(notice).chain(server.stolen()) {
        nowhere("what others can read", &text, &[("discussion", discussion)]);
    }
}

stories!(
    minutes_have_the_discussion_and_tell_opposing_from_abstaining,
    a_meeting_goes_from_its_agenda_to_its_notice,
    duties_come_with_their_events_and_go_when_they_are_done,
    a_meeting_that_members_demand_is_due_within_seven_days,
    the_end_of_the_companys_contract_brings_a_vote
);

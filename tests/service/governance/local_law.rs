//! Tests of local law in recorded votes, petitions, duties and meetings. Each test starts on the
//! morning of 2026-03-03.

use jiff::civil::{Date, date};

use crate::builders::consultations::id_number;
use crate::builders::meetings::{plan, record, scan, step};
use crate::builders::{
    Raised, duties, find_task, freeze_notice, leak, list_kinds, read_first_row, read_list,
    record_posting, supervise, wait_days, with_code,
};
use crate::prelude::*;
use crate::support::values::merge;

const SIGNATURE: &str = "M20 150L580 160";

fn owner(room: u32) -> Value {
    let name = "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉"
        .chars()
        .nth(usize::try_from(room - 101).unwrap())
        .unwrap();
    json!({
        "unit": { "building": "3", "stair": "1", "room": room.to_string() },
        "name": format!("上官{name}")
    })
}

/// A community of twenty owners. Flats 101 to 105 are small, so their owners are a quarter of the
/// people but hold less than a tenth of the area.
struct LocalCommunity<'s> {
    server: &'s Server,
    chair: Person<'s>,
    community: String,
    /// Keeps this community's phone numbers distinct from those of the others.
    number: usize,
}

/// Creates one community in each jurisdiction.
fn create_communities<'s, const N: usize>(
    server: &'s Server,
    places: [&str; N],
) -> [LocalCommunity<'s>; N] {
    // The clock starts at exactly 09:00. Without this extra second, the first test would start a
    // day earlier.
    server.wait(1);
    server.wait_until(9);
    let operator = server.operator();
    std::array::from_fn(|number| {
        let community =
            operator.create_community_with_rules(&format!("湖光小区{number}期"), places[number]);
        let fixture = LocalCommunity {
            server,
            chair: operator.add_staff(&community, "chair"),
            community,
            number,
        };
        let row = |room: u32| {
            let area = if room <= 105 { 30 } else { 100 };
            let name = owner(room)["name"].as_str().unwrap().to_owned();
            format!("3,1,{room},{area},{name},{},{}\n", id_number(room), fixture.phone(room))
        };
        let roll = format!(
            "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{}",
            (101..=120).map(row).collect::<String>()
        );
        fixture.chair.import_roll(&fixture.community, roll.as_bytes());
        fixture
    })
}

/// A petition's id and its initiator's token.
struct OpenedPetition {
    id: String,
    pass: String,
}

impl LocalCommunity<'_> {
    fn phone(&self, room: u32) -> String {
        format!("1390431{}{room}", self.number)
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.community)
    }

    fn public(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}/{rest}", self.community)
    }

    fn set_jurisdiction(&self, place: &str) {
        let path = format!("/api/v1/communities/{}", self.community);
        let about = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": place });
        self.chair.put(&path, &self.chair.get(&path).etag(), &about).ok(200);
    }

    fn wait_for_day(&mut self, day: Date) {
        let today = self
            .server
            .now()
            .to_zoned_datetime(jiff::tz::TimeZone::fixed(jiff::tz::offset(8)))
            .date();
        wait_days(self.server, &mut self.chair, u32::try_from((day - today).get_days()).unwrap());
    }

    /// Publishes a list and returns the staff view of it.
    fn publish(&self, body: &Value) -> Value {
        let draft = self.chair.post(&self.path("lists"), body).ok(201);
        self.chair
            .request("POST", &self.path(&format!("lists/{}/publish", id(&draft))))
            .send()
            .ok(200)
    }

    fn publish_vote(&self, days: u16) -> Value {
        let vote = json!({
            "purpose": "signed_vote",
            "subject": "property_company",
            "title": "续聘物业",
            "text": "续聘三年",
            "days": days
        });
        self.publish(&vote)
    }

    fn answer_by_phone(&self, list: &Value, room: u32) -> Answer {
        let proof = with_code(
            self.server,
            &self.public("owner/code"),
            &owner(room),
            &self.phone(room),
            owner(room),
        );
        let pass = self.server.post(&self.public("owner/pass"), &proof).ok(201);
        let request = self.server.request("POST", &self.public(&format!("lists/{}/own", id(list))));
        let line = json!({ "id": format!("{:016x}{room:016x}", self.number), "answers": [0] });
        request.header("Yepiao-Secret", pass["secret"].as_str().unwrap()).json(&line).send()
    }

    fn read_public(&self, list: &Value) -> Value {
        self.server.get(&self.public(&format!("lists/{}", id(list)))).ok(200)
    }

    /// The owner of `room` opens a petition, and so is its first signer.
    fn open_petition(&self, kind: &str, room: u32) -> OpenedPetition {
        let petition = json!({ "owner": owner(room), "kind": kind, "text": "两年没有公布账目" });
        let body = with_code(
            self.server,
            &self.public("petition-code"),
            &owner(room),
            &self.phone(room),
            petition,
        );
        let opened = self.server.post(&self.public("petitions"), &body).ok(201);
        OpenedPetition {
            id: id(&opened).to_owned(),
            pass: opened["pass"]["secret"].as_str().unwrap().to_owned(),
        }
    }

    fn enter_signatures(&self, petition: &OpenedPetition, rooms: &[u32]) {
        for room in rooms {
            let request = self.server.request(
                "POST",
                &self.public(&format!("initiator/petitions/{}/signatures", petition.id)),
            );
            let signature = merge(owner(*room), &json!({ "signature": SIGNATURE }));
            request.header("Yepiao-Secret", &petition.pass).json(&signature).send().ok(200);
        }
    }

    fn hand_in(&self, petition: &OpenedPetition) -> Answer {
        let path = self.public(&format!("initiator/petitions/{}/hand-in", petition.id));
        self.server.request("POST", &path).header("Yepiao-Secret", &petition.pass).send()
    }

    /// Returns the most recently submitted petition.
    fn read_handed_in(&self) -> Value {
        self.server.get(&self.public("petitions")).ok(200)["items"][0].clone()
    }

    /// Records a committee of seven members who took office last October.
    fn record_term(&self) {
        let mut members = ["赵一", "钱二", "孙三", "李四", "周五", "吴六", "郑七"]
            .map(|name| json!({ "name": name }));
        members[0]["office"] = json!("director");
        let term = json!({
            "starts_on": "2025-10-01",
            "ends_on": "2030-09-30",
            "seats": 7,
            "members": members
        });
        self.chair.post(&self.path("terms"), &term).ok(201);
    }

    fn find_duty(&self, duty: &str) -> Value {
        duties(&self.chair).into_iter().find(|open| open["duty"] == duty).unwrap()
    }

    /// Returns the path of a new poll.
    fn draft_poll(&self) -> String {
        let poll = self
            .chair
            .post(
                &self.path("polls"),
                &json!({ "title": "业主大会", "items": [matter("是否续聘")], "paper_only": false }),
            )
            .ok(201);
        self.path(&format!("polls/{}", id(&poll)))
    }

    /// Returns the Chinese text of a poll's warning.
    fn find_warning(&self, poll: &str, code: &str) -> Option<String> {
        let timeline = self.chair.get(&format!("{poll}/road")).ok(200);
        let warning = timeline["warnings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|warning| warning["code"] == code)?;
        Some(warning["words"]["zh"].as_str().unwrap().to_owned())
    }
}

fn id(resource: &Value) -> &str {
    resource["id"].as_str().unwrap()
}

fn source(citation: &Value) -> (&str, &str) {
    (citation["basis"].as_str().unwrap(), citation["source"].as_str().unwrap())
}

fn shanghai_warns_about_its_official_platform_but_allows_the_poll(server: &Server) {
    let [mut fixture] = create_communities(server, ["shanghai"]);
    let poll = fixture.draft_poll();
    let warning = fixture.find_warning(&poll, "official_platform").unwrap();
    assert!(warning.contains("第 21 条") && warning.contains("一份第二手资料"), "{warning}");

    let rules = fixture.chair.get(&format!("{poll}/rules")).ok(200);
    let rule = |key: &str| {
        rules["rules"].as_array().unwrap().iter().find(|rule| rule["key"] == key).unwrap()
    };
    assert_eq!(
        (&rule("channel")["value"], source(rule("channel")).0),
        (&json!("electronic_and_paper"), "S")
    );
    assert_eq!(
        source(rule("filing_days")),
        ("L", "《上海市住宅物业管理规定》第 26 条（原第 23 条）")
    );

    // Citing another source does not remove the warning. Choosing the official platform does.
    for (channel, is_warned) in [("electronic_and_paper", true), ("official_only", false)] {
        let changes = json!({
            "changes": [{
                "key": "channel",
                "value": channel,
                "basis": "S",
                "source": "议事规则第九条"
            }]
        });
        fixture
            .chair
            .put(&format!("{poll}/rules"), &fixture.chair.get(&poll).etag(), &changes)
            .ok(200);
        assert_eq!(
            fixture.find_warning(&poll, "official_platform").is_some(),
            is_warned,
            "{channel}"
        );
    }

    let vote = fixture.publish_vote(10);
    assert!(fixture.read_public(&vote)["phone_note"].to_string().contains("一份第二手资料"));
    fixture.wait_for_day(date(2026, 3, 20));
    fixture.answer_by_phone(&vote, 101).ok(200);
}

fn a_recorded_vote_published_under_beijing_rules_never_accepts_phone_responses(server: &Server) {
    let [mut fixture] = create_communities(server, ["national"]);
    let earlier = fixture.publish_vote(10);
    fixture.set_jurisdiction("beijing");
    let vote = fixture.publish_vote(10);
    let questions = [json!({ "text": "先办哪件？", "options": ["电梯", "停车"] })];
    let survey = fixture.publish(
        &json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions, "days": 30 }),
    );

    fixture.wait_for_day(date(2026, 3, 20));
    fixture.answer_by_phone(&vote, 101).problem(409, "voting_elsewhere");
    let shown = fixture.read_public(&vote);
    assert_eq!(shown["takes_phone"], false);
    assert!(shown["phone_note"].to_string().contains("《北京市物业管理条例》第 35 条"), "{shown}");
    fixture.answer_by_phone(&earlier, 102).ok(200);
    fixture.answer_by_phone(&survey, 103).ok(200);

    fixture.set_jurisdiction("national");
    fixture.answer_by_phone(&vote, 104).problem(409, "voting_elsewhere");

    let homes =
        fixture.chair.get(&fixture.path(&format!("lists/{}/households", id(&vote)))).ok(200);
    let line = json!({
        "id": "d".repeat(32),
        "voter": homes["items"][0]["voter"],
        "way": "door",
        "signature": SIGNATURE,
        "answers": [0]
    });
    fixture.chair.post(&fixture.path(&format!("lists/{}/lines", id(&vote))), &line).ok(200);
}

fn a_change_of_jurisdiction_is_posted_on_the_board(server: &Server) {
    let [fixture] = create_communities(server, ["beijing"]);
    let list_entries =
        || server.get(&fixture.public("board")).ok(200)["items"].as_array().unwrap().clone();
    fixture.set_jurisdiction("beijing");
    assert_eq!(list_entries().len(), 0);

    fixture.set_jurisdiction("national");
    fixture.set_jurisdiction("beijing");
    let read = |entry: &Value| server.get(&fixture.public(&format!("board/{}", id(entry)))).text;
    let texts: String = list_entries().iter().map(read).collect();
    assert!(
        texts.contains("由“北京市”改为“全国”") && texts.contains("由“全国”改为“北京市”"),
        "{texts}"
    );
}

fn a_recall_in_xian_needs_a_fifth_of_owners_regardless_of_area_and_is_due_in_thirty_days(
    server: &Server,
) {
    let [fixture] = create_communities(server, ["shaanxi-xian"]);
    let recall = fixture.open_petition("recall", 101);
    let meeting = fixture.open_petition("meeting", 102);

    // Both petitions keep the rules under which they were opened.
    fixture.set_jurisdiction("jilin-changchun");
    fixture.enter_signatures(&recall, &[102, 103]);
    fixture.hand_in(&recall).problem(409, "petition_short");
    fixture.enter_signatures(&recall, &[104]);
    fixture.hand_in(&recall).ok(204);

    let handed_in = fixture.read_handed_in();
    let duty = fixture.find_duty("answer_petition");
    assert_eq!([&handed_in["due"]["day"], &duty["due"]], ["2026-04-02"; 2]);
    for citation in
        [&handed_in["threshold"]["citation"], &handed_in["due"]["citation"], &duty["law"]]
    {
        assert_eq!(source(citation), ("L", "《陕西省物业服务管理条例》第 56 条"));
    }

    // A petition for a meeting also needs a fifth of the area.
    fixture.enter_signatures(&meeting, &[101, 103, 104, 105]);
    fixture.hand_in(&meeting).problem(409, "petition_short");
}

fn only_a_statutory_threshold_blocks_a_petition_for_a_first_assembly(server: &Server) {
    let [shanghai, tianjin, national, shandong, chongqing] =
        create_communities(server, ["shanghai", "tianjin", "national", "shandong", "chongqing"]);
    for (fixture, basis, needed) in
        [(shanghai, "L", 1), (tianjin, "L", 1), (national, "A", 4), (shandong, "A", 4)]
    {
        fixture.hand_in(&fixture.open_petition("first_meeting", 101)).ok(204);
        let petition = fixture.read_handed_in();
        assert_eq!(
            (source(&petition["threshold"]["citation"]).0, &petition["threshold"]["people"]),
            (basis, &json!(needed))
        );
        assert_eq!(petition["reached"], needed == 1);
    }

    chongqing
        .hand_in(&chongqing.open_petition("first_meeting", 101))
        .problem(409, "petition_short");
}

fn the_preparatory_group_is_due_in_a_month_in_tianjin_and_in_thirty_days_in_xian(server: &Server) {
    let [tianjin, xian] = create_communities(server, ["tianjin", "shaanxi-xian"]);
    for (fixture, day, article) in [
        (tianjin, "2026-04-03", "《天津市物业管理条例》第 17 条"),
        (xian, "2026-04-02", "《西安市物业管理条例》第 10 条"),
    ] {
        let petition = fixture.open_petition("first_meeting", 101);
        fixture.enter_signatures(&petition, &(102..=120).collect::<Vec<_>>());
        fixture.hand_in(&petition).ok(204);
        let due = fixture.read_handed_in()["due"].clone();
        assert_eq!((&due["day"], source(&due["citation"])), (&json!(day), ("L", article)));
    }
}

fn zhengzhou_has_quarterly_accounts_and_seven_working_days_for_objections(server: &Server) {
    let [mut fixture] = create_communities(server, ["henan-zhengzhou"]);
    fixture.record_term();
    let accounts = fixture.find_duty("post_accounts");
    assert_eq!(
        [&accounts["about"], &accounts["due"]],
        ["2025年10月1日至2025年12月31日", "2026-01-30"]
    );
    assert!(
        source(&accounts["law"])
            .1
            .starts_with("《河南省住宅小区公共收益管理办法（试行）》第 19 条"),
        "{accounts}"
    );

    // The Qingming holiday runs from 4 to 6 April.
    fixture.wait_for_day(date(2026, 4, 1));
    let issue = Raised::new(server, &fixture.community, &leak());
    assert_eq!(issue.look(&fixture.chair).ok(200)["disclosure_due"]["day"], "2026-04-13");
}

fn a_secret_poll_gets_a_warning_where_local_law_requires_named_votes(server: &Server) {
    let warnings = create_communities(server, ["shaanxi-xian", "henan-zhengzhou", "chongqing"])
        .map(|fixture| fixture.find_warning(&fixture.draft_poll(), "named_votes"));
    let [Some(xian), Some(zhengzhou), None] = &warnings else { panic!("{warnings:?}") };
    assert!(xian.contains("实名") && xian.contains("《陕西省物业服务管理条例》第 39 条"), "{xian}");
    assert!(zhengzhou.contains("《河南省物业管理条例》第 28 条"), "{zhengzhou}");
}

fn a_long_holiday_extends_a_recorded_vote(server: &Server) {
    let [mut fixture] = create_communities(server, ["national"]);
    let read_days = |vote: &Value| {
        let time = |key: &str| vote[key].as_str().unwrap().parse::<jiff::Timestamp>().unwrap();
        let first = time("opens_at")
            .to_zoned_datetime(jiff::tz::TimeZone::fixed(jiff::tz::offset(8)))
            .date();
        (first, time("closes_at").duration_since(time("opens_at")).as_hours() / 24)
    };

    // The three-day Qingming holiday does not extend the vote.
    assert_eq!(read_days(&fixture.publish_vote(30)), (date(2026, 3, 19), 30));

    // The Spring Festival runs from 5 to 13 February. Even the shortest vote ends after it.
    fixture.wait_for_day(date(2027, 1, 20));
    assert_eq!(
        [7, 1].map(|days| read_days(&fixture.publish_vote(days))),
        [14, 15].map(|days| (date(2027, 2, 5), days))
    );
}

fn absent_members_in_xian_can_vote_but_do_not_count_towards_the_quorum(server: &Server) {
    let [xian, chongqing] = create_communities(server, ["shaanxi-xian", "chongqing"]);
    let draft = |fixture: &LocalCommunity<'_>| {
        fixture.record_term();
        fixture.path(&format!(
            "meetings/{}",
            id(&fixture.chair.post(&fixture.path("meetings"), &plan(&json!("2026-03-03"))).ok(201))
        ))
    };

    let refused =
        record(&chongqing.chair, &draft(&chongqing), 4, &[5]).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "not_present");

    let meeting = draft(&xian);
    let decide = |present: usize| {
        record(&xian.chair, &meeting, present, &[5]).ok(200)["resolutions"][0]["verdict"].clone()
    };
    assert_eq!([decide(3), decide(4)], ["too_few_present", "passed"]);

    scan(&xian.chair, &meeting).ok(201);
    let posted = step(&xian.chair, &meeting, "notice").ok(200);
    let notice = server
        .get(&xian.public(&format!("board/{}", posted["notice_entry"].as_str().unwrap())))
        .text;
    assert!(notice.contains("以书面或者委托方式同意的：周五。"), "{notice}");
}

fn the_office_sees_the_committees_dates_and_warning_for_a_petition(server: &Server) {
    let [mut fixture] = create_communities(server, ["jilin-changchun"]);
    fixture.record_term();
    let petition = fixture.open_petition("meeting", 106);
    fixture.enter_signatures(&petition, &[107, 108, 109, 110]);
    fixture.hand_in(&petition).ok(204);
    let mut supervisor = server.operator().add_staff(&fixture.community, "supervisor");

    wait_days(server, &mut fixture.chair, 14);
    wait_days(server, &mut supervisor, 0);

    let committee = read_list(&fixture.chair, &fixture.community);
    let expected = find_task(&committee, "begin_for_petition");
    assert_eq!(expected["urgency"], "overdue");
    assert!(expected["details"].to_string().contains("赶不上业主联名的期限"), "{expected}");

    let today = read_list(&supervisor, &fixture.community);
    let overview = read_first_row(server, &supervise(server, &fixture.community));
    for list in [today, overview] {
        let task = find_task(&list, "answer_petition");
        for field in ["due", "when", "urgency", "details"] {
            assert_eq!(task[field], expected[field], "{field}");
        }
    }
}

fn a_poll_requested_by_petition_inherits_the_petitions_duty_and_deadline(server: &Server) {
    let [mut fixture] = create_communities(server, ["jilin-changchun"]);
    fixture.record_term();
    let petition = fixture.open_petition("meeting", 106);
    let mut item = matter("是否维修屋顶");
    item["text"] = json!("重做防水。");
    let draft = json!({
        "title": "临时会议",
        "convener": "owners_committee",
        "items": [item],
        "petition": petition.id
    });

    // An unsubmitted petition is treated as if it did not exist.
    fixture.chair.post(&fixture.path("polls"), &draft).problem(422, "field_invalid");

    fixture.enter_signatures(&petition, &[107, 108, 109, 110]);
    fixture.hand_in(&petition).ok(204);
    let supervisor = server.operator().add_staff(&fixture.community, "supervisor");
    let due = fixture.find_duty("answer_petition")["due"].take();

    let has_petition_task = |fixture: &LocalCommunity<'_>| {
        list_kinds(&read_list(&fixture.chair, &fixture.community)).contains(&"begin_for_petition")
    };
    let beginning =
        find_task(&read_list(&fixture.chair, &fixture.community), "begin_for_petition").clone();
    assert_eq!(beginning["tickable_duty"], "answer_petition");
    assert_eq!(
        (&beginning["due"], beginning["hint"].to_string().contains("最晚3月9日")),
        (&json!("2026-03-09"), true)
    );

    let begin = |body: &Value| {
        fixture.path(&format!(
            "polls/{}",
            id(&fixture.chair.post(&fixture.path("polls"), body).ok(201))
        ))
    };
    let read_first_day = |chair: &Person<'_>, poll: &str| {
        let timeline = chair.get(&format!("{poll}/road")).ok(200);
        let voting = timeline["plan"]
            .as_array()
            .unwrap()
            .iter()
            .find(|stage| stage["state"] == "open")
            .unwrap();
        (
            voting["from"].as_str().unwrap().to_owned(),
            timeline["warnings"].to_string().contains("petition_limit"),
        )
    };

    let unrelated = begin(&merge(draft.clone(), &json!({ "title": "别的事", "petition": null })));
    assert!(
        has_petition_task(&fixture)
            && read_first_day(&fixture.chair, &unrelated).0.as_str() > due.as_str().unwrap()
    );

    let poll = begin(&draft);
    let (first_day, is_warned) = read_first_day(&fixture.chair, &poll);
    assert_eq!(
        (json!(first_day), is_warned, has_petition_task(&fixture)),
        (due.clone(), false, false)
    );
    let supervised =
        find_task(&read_list(&supervisor, &fixture.community), "answer_petition").clone();
    assert!(
        supervised["due"] == beginning["due"]
            && supervised["hint"]["zh"].as_str().unwrap().contains("《临时会议》"),
        "{supervised}"
    );

    let overview = read_first_row(server, &supervise(server, &fixture.community));
    assert_eq!(find_task(&overview, "answer_petition")["title"], supervised["title"]);
    let running = read_list(&supervisor, &fixture.community)["polls"][0].take();
    assert_eq!(
        (&overview["poll"]["stage"], &overview["poll"]["stages"]),
        (&running["stage"], &running["stages"])
    );

    let find_own_task = |fixture: &LocalCommunity<'_>| {
        let list = read_list(&fixture.chair, &fixture.community);
        list["tasks"]
            .as_array()
            .unwrap()
            .iter()
            .find(|task| task["poll"].as_str().is_some_and(|id| poll.ends_with(id)))
            .unwrap()
            .clone()
    };
    let task = find_own_task(&fixture);
    assert!(
        task["due"] == beginning["due"]
            && task["details"].to_string().contains("最晚4月2日要开始投票"),
        "{task}"
    );

    // The task is due on the last day that still meets the petition's deadline.
    let days_left = u32::try_from(beginning["days_left"].as_u64().unwrap()).unwrap();
    wait_days(server, &mut fixture.chair, days_left);
    assert_eq!(read_first_day(&fixture.chair, &poll), (due.as_str().unwrap().to_owned(), false));
    assert_eq!(find_own_task(&fixture)["when"]["zh"], "今天到期");
    wait_days(server, &mut fixture.chair, 1);
    assert!(read_first_day(&fixture.chair, &poll).1, "it is too late now");
    assert_eq!(find_own_task(&fixture)["urgency"], "overdue");

    let step = |step: &str, body: &Value| {
        crate::builders::polls::step(&fixture.chair, &poll, step, body).ok(200)
    };
    let version = fixture.chair.get(&format!("{poll}/road")).ok(200)["next"]["roll_version"].take();
    let public_path = fixture.public(&format!("petitions/{}", petition.id));
    let read_public = |field: &str| server.get(&public_path).ok(200)[field].take();
    let find_answer = || read_public("answering_poll");
    assert!(find_answer().is_null(), "a draft is not public");

    step("publish-roll", &json!({ "roll_version": version }));
    assert!(poll.ends_with(find_answer().as_str().unwrap()));
    assert!(
        !has_petition_task(&fixture)
            && duties(&fixture.chair).iter().all(|open| open["duty"] != "answer_petition")
    );
    let list = read_list(&fixture.chair, &fixture.community).to_string();
    assert!(
        list.contains("赶不上业主联名的期限"),
        "the petition's day is named until the announcement: {list}"
    );

    step("cancel", &json!({ "reason": "事项写错了" }));
    assert!(has_petition_task(&fixture) && find_answer().is_null());
    assert!(
        poll.ends_with(read_public("cancelled_poll").as_str().unwrap())
            && read_public("days_late").is_null()
    );

    let again = fixture.chair.request("POST", &format!("{poll}/begin-again")).send().ok(201);
    let old_title = fixture.chair.get(&poll).ok(200)["title"].take();
    assert_eq!(again["title"], format!("{}（第2次）", old_title.as_str().unwrap()));
    let again = fixture.path(&format!("polls/{}", id(&again)));
    assert!(!has_petition_task(&fixture) && read_first_day(&fixture.chair, &again).1);

    // The delay is public. It is measured to today until a voting date is announced, and then to
    // that date.
    let take_step = |chair: &Person<'_>, step: &str, body: &Value| {
        crate::builders::polls::step(chair, &again, step, body).ok(200)
    };
    take_step(&fixture.chair, "publish-roll", &json!({ "roll_version": version }));
    assert_eq!((read_public("cancelled_poll"), find_answer().is_string()), (Value::Null, true));
    record_posting(&fixture.chair, &freeze_notice(&fixture.chair, &again, "roll"));
    let waiting = read_list(&fixture.chair, &fixture.community)["polls"].to_string();
    assert!(
        waiting.contains("公示到 3月17日；已经赶不上联名的期限，3月18日就要办下一步"),
        "{waiting}"
    );

    let read_announcing = |fixture: &LocalCommunity<'_>| {
        find_task(&read_list(&fixture.chair, &fixture.community), "announce").clone()
    };
    wait_days(server, &mut fixture.chair, 10);
    let task = read_announcing(&fixture);
    assert!(
        task["days_left"] == -2
            && task["details"].to_string().contains("最晚该办这一步的3月18日算起"),
        "{task}"
    );

    wait_days(server, &mut fixture.chair, 21 - days_left);
    assert_eq!((read_public("days_late"), read_public("voting_day")), (json!(2), Value::Null));
    let task = read_announcing(&fixture);
    assert!(
        task["days_left"] == -2 && task["details"].to_string().contains("联名的期限（4月2日）算起"),
        "{task}"
    );

    let days = json!({
        "opens": "2026-04-25T01:00:00Z",
        "closes": "2026-05-17T09:00:00Z",
        "override_reason": "联名的期限已过"
    });
    take_step(&fixture.chair, "announce", &days);
    assert_eq!(
        (read_public("days_late"), read_public("voting_day")),
        (json!(23), json!("2026-04-25"))
    );
}

fn publishing_a_roll_early_for_a_petition_explains_the_earlier_notice_deadline(server: &Server) {
    let [fixture] = create_communities(server, ["jilin-changchun"]);
    fixture.record_term();
    let petition = fixture.open_petition("meeting", 106);
    fixture.enter_signatures(&petition, &[107, 108, 109, 110]);
    fixture.hand_in(&petition).ok(204);

    let item = merge(matter("是否维修屋顶"), &json!({ "text": "重做防水。" }));
    let draft = json!({
        "title": "临时会议",
        "convener": "owners_committee",
        "items": [item],
        "petition": petition.id
    });
    let poll = fixture.path(&format!(
        "polls/{}",
        id(&fixture.chair.post(&fixture.path("polls"), &draft).ok(201))
    ));
    let version = fixture.chair.get(&format!("{poll}/road")).ok(200)["next"]["roll_version"].take();
    crate::builders::polls::step(
        &fixture.chair,
        &poll,
        "publish-roll",
        &json!({ "roll_version": version }),
    )
    .ok(200);

    let task = find_task(&read_list(&fixture.chair, &fixture.community), "write_notice").clone();
    assert!(
        task["days_left"] == 2
            && task["details"].to_string().contains("随后 2 天内贴好，不要等到3月9日"),
        "{task}"
    );
}

stories!(
    publishing_a_roll_early_for_a_petition_explains_the_earlier_notice_deadline,
    the_office_sees_the_committees_dates_and_warning_for_a_petition,
    a_poll_requested_by_petition_inherits_the_petitions_duty_and_deadline,
    shanghai_warns_about_its_official_platform_but_allows_the_poll,
    a_recorded_vote_published_under_beijing_rules_never_accepts_phone_responses,
    a_change_of_jurisdiction_is_posted_on_the_board,
    a_recall_in_xian_needs_a_fifth_of_owners_regardless_of_area_and_is_due_in_thirty_days,
    only_a_statutory_threshold_blocks_a_petition_for_a_first_assembly,
    the_preparatory_group_is_due_in_a_month_in_tianjin_and_in_thirty_days_in_xian,
    zhengzhou_has_quarterly_accounts_and_seven_working_days_for_objections,
    a_secret_poll_gets_a_warning_where_local_law_requires_named_votes,
    a_long_holiday_extends_a_recorded_vote,
    absent_members_in_xian_can_vote_but_do_not_count_towards_the_quorum
);

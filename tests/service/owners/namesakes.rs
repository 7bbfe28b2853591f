//! Owners who have the same name on a roll without ID numbers.

use crate::builders::nominations::id_number;
use crate::builders::notices::begun;
use crate::builders::rolls::{answer_first_question, list_questions, set_owners};
use crate::builders::{Stage, import_without_ids, later};
use crate::prelude::*;

/// A community with a draft poll.
struct DraftPoll<'s>(Stage<'s>);

impl<'s> DraftPoll<'s> {
    fn new(server: &'s Server, rows: &[&str]) -> Self {
        let fixture = Self(Stage::new(server, &[matter("是否续聘物业")]));
        fixture.import(rows);
        fixture
    }

    /// Each row has a room, a name, an ID number and a phone number.
    fn import(&self, rows: &[&str]) -> String {
        let rows: String = rows.iter().map(|row| format!("1,1,80.00,{row}\n")).collect();
        let file = format!("楼栋,单元,专有面积,房号,权利人姓名,证件号码,手机号\n{rows}");
        let community = self.0.community.rsplit('/').next().unwrap();
        import_without_ids(&self.0.chair, community, file.as_bytes())
    }

    fn get(&self, path: &str) -> Value {
        self.0.chair.get(&format!("{}/{path}", self.0.community)).ok(200)
    }

    fn questions(&self) -> Vec<Value> {
        list_questions(&self.0.chair, &self.0.community)["items"].as_array().unwrap().clone()
    }

    fn answer(&self, verdict: &str) -> Answer {
        answer_first_question(&self.0.chair, &self.0.community, json!({ "verdict": verdict }))
    }

    fn merge(&self, groups: &Value) -> Answer {
        let answer = json!({ "verdict": "partly", "groups": groups });
        answer_first_question(&self.0.chair, &self.0.community, answer)
    }

    fn version(&self) -> Value {
        self.get("roll/versions")["items"][0].clone()
    }

    fn count_voters(&self) -> u64 {
        self.version()["without_parking"]["people"].as_u64().unwrap()
    }

    fn is_held_up(&self) -> bool {
        let timeline = self.0.chair.get(&format!("{}/road", self.0.poll)).ok(200);
        timeline.to_string().contains("namesakes_unanswered")
    }

    fn read_owner(&self, position: usize) -> Value {
        let units = self.get("roll/units");
        let id = units["items"][position]["id"].as_str().unwrap();
        let path = format!("{}/roll/units/{id}/look", self.0.community);
        self.0.chair.post(&path, &json!({ "purpose": "identity" })).ok(200)["owners"][0].clone()
    }
}

fn unanswered_namesakes_stop_publishing_and_answers_are_logged_and_published(server: &Server) {
    let rows = [
        "101,李秀英,,13900000001",
        "102,李秀英,,13900000002",
        "103,王建国,,13900000003",
        "104,王建国,,13900000003",
        "105,不详,,",
        "106,不详,,",
        "107,待春华,,",
    ];
    let fixture = DraftPoll::new(server, &rows);
    let stage = &fixture.0;
    assert!(fixture.is_held_up());
    assert!(fixture.get("tasks").to_string().contains("核对 2 组同名业主"));

    let names: Vec<Value> = fixture.questions().iter().map(|one| one["name"].clone()).collect();
    assert_eq!(names, ["王建国", "李秀英"], "a shared phone number comes first");

    let publish =
        || stage.step("publish-roll", &json!({ "roll_version": fixture.version()["id"] }));
    for verdict in ["same", "different"] {
        publish().problem(409, "namesakes_unanswered");
        fixture.answer(verdict).ok(200);
    }
    assert!(!fixture.is_held_up());
    publish().ok(200);

    let voters = stage.public("/roll").ok(200)["voters"]["items"].clone();
    assert_eq!(voters[3]["name"], "业主不详，请登记");
    assert_eq!(voters[3]["is_owner_unknown"], true);
    assert_eq!(voters[5]["name"], "待**", "a real name is not mistaken for the placeholder");
    assert_eq!(stage.public("/roll").ok(200)["without_parking"]["people"], 6);

    let notice = begun(&stage.chair, &stage.poll, &json!({ "kind": "roll" })).1.to_string();
    for sentence in [
        "经核对是同一个人的：1-1-103、1-1-104。",
        "经核对不都是同一个人的：1-1-101、1-1-102。",
        "登记后投票的：1-1-105、1-1-106。",
    ] {
        assert!(notice.contains(sentence), "{sentence} in {notice}");
    }

    let log = fixture.get("audit?limit=100").to_string();
    for entry in ["roll.namesakes_merged", "roll.namesakes_kept_apart", "looked.namesakes"] {
        assert!(log.contains(entry), "{entry}");
    }
    assert!(log.contains("1-1-103, 1-1-104"));
    assert!(!log.contains("王建国"));
}

fn suggests_merging_only_namesakes_who_all_share_a_private_number(server: &Server) {
    let rows = [
        // His wife has the same number.
        "101,王建国,,13900000001",
        "102,王建国,,13900000001",
        "103,孙玉梅,,13900000001",
        // An agent's number is listed under three names.
        "201,李秀英,,13900000002",
        "202,李秀英,,13900000002",
        "203,赵德柱,,13900000002",
        "204,钱立军,,13900000002",
        // The third namesake has another number.
        "301,张伟,,13900000003",
        "302,张伟,,13900000003",
        "303,张伟,,13900000004",
        "401,刘芳,,",
        "402,刘芳,,",
    ];
    let fixture = DraftPoll::new(server, &rows);
    let list_suggested = || -> Vec<Value> {
        let questions = fixture.questions().into_iter();
        questions
            .filter(|one| one["is_likely_same"] == true)
            .map(|one| one["name"].clone())
            .collect()
    };
    assert_eq!(fixture.questions().len(), 4);
    assert_eq!(list_suggested(), ["王建国"]);

    fixture.answer("different").ok(200);
    assert!(list_suggested().is_empty(), "an answer is not overruled");
}

fn unanswered_namesakes_stop_the_announcement(server: &Server) {
    let (id, chair) = create_community(server);
    let community = format!("/api/v1/communities/{id}");
    let file = "楼栋,房号,业主,面积\n1,101,王建国,80\n1,102,王建国,80\n1,103,李秀英,80\n";
    let version = import_without_ids(&chair, &id, file.as_bytes());
    answer_first_question(&chair, &community, json!({ "verdict": "different" })).ok(200);

    let draft = json!({ "title": "业主大会", "items": [matter("是否续聘物业")] });
    let mut poll = Announced::draft(chair, id.clone(), &draft);
    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.wait(server, 13 * DAY);
    let answer = |verdict: &str| {
        answer_first_question(&poll.chair, &community, json!({ "verdict": verdict })).ok(200);
    };
    let announce = || {
        let body = json!({ "opens": later(poll.waited, 21), "closes": later(poll.waited, 31) });
        let request = poll.chair.request("POST", &format!("{}/announce", poll.path));
        request.header("If-Match", &poll.chair.get(&poll.path).etag()).json(&body).send()
    };

    answer("undo");
    announce().problem(409, "namesakes_unanswered");
    answer("different");

    set_owners(&poll.chair, &id, "103", &json!([{ "name": "王建国" }]));
    announce().problem(409, "namesakes_unanswered");
    answer("different");
    announce().ok(200);
}

fn namesake_decisions_survive_imports_until_a_new_namesake_appears(server: &Server) {
    let rows = ["101,王建国,,13900000001", "102,王建国,,", "103,王建国,,"];
    let fixture = DraftPoll::new(server, &rows);
    let merged = fixture.merge(&json!([[0, 1]])).ok(200);
    assert_eq!(merged["version"], fixture.import(&rows), "the same file changes nothing");

    fixture.import(&["101,王建国,,13900000009", rows[1], rows[2], "104,李秀英,,"]);
    assert_eq!(fixture.count_voters(), 3);
    assert!(!fixture.is_held_up());
    assert_eq!(fixture.read_owner(1)["phones"], json!(["13900000009"]));
    assert_eq!(fixture.read_owner(1)["last_four"], Value::Null);

    fixture.import(&[rows[0], rows[1], rows[2], "104,王建国,,"]);
    assert_eq!(fixture.count_voters(), 3);
    assert!(fixture.is_held_up());

    fixture.import(&[rows[0], "102,赵德华,,", rows[2], "104,李秀英,,"]);
    assert_eq!(fixture.count_voters(), 4, "a buyer does not inherit the merge");
    assert!(!fixture.is_held_up());
}

fn undoing_a_merge_restores_each_owners_name_and_phone(server: &Server) {
    let fixture = DraftPoll::new(server, &["101,陈国华,,13900000001", "102,陳國華,,"]);
    fixture.answer("same").ok(200);
    assert_eq!(fixture.count_voters(), 1);
    fixture.answer("different").problem(409, "namesakes_answered");

    fixture.answer("undo").ok(200);
    assert_eq!(fixture.count_voters(), 2);
    assert!(fixture.is_held_up());
    assert_eq!(fixture.read_owner(0)["phones"], json!(["13900000001"]));
    assert_eq!(fixture.read_owner(1)["phones"], json!([]));
    assert_eq!(fixture.read_owner(1)["name"], "陳國華");

    fixture.answer("different").ok(200);
    fixture.answer("undo").ok(200);
    assert!(fixture.is_held_up());
}

fn a_merge_can_include_only_one_id_number(server: &Server) {
    let [first, second] = [1, 2].map(|n| format!("10{n},王建国,{},", id_number(n)));
    let fixture = DraftPoll::new(server, &[&first, &second]);
    assert!(fixture.questions().is_empty());

    let base = fixture.import(&[&first, &second, "103,王建国,,"]);
    assert_eq!(fixture.answer("same").status, 422);
    for groups in [json!([]), json!([[2]]), json!([[2, 3]]), json!([[0, 2], [1, 2]])] {
        assert_eq!(fixture.merge(&groups).status, 422, "{groups}");
    }
    fixture.merge(&json!([[1, 2]])).ok(200);
    assert_eq!(fixture.count_voters(), 2);

    let undo = json!({ "question": fixture.questions()[0]["id"], "verdict": "undo" });
    let path = format!("{}/roll/namesakes/answers", fixture.0.community);
    fixture.0.chair.post(&path, &json!({ "base": base, "answers": [undo] })).problem(412, "stale");

    fixture.import(&[&first, &second.replace("王建国", "王建华"), "103,王建国,,"]);
    assert_eq!(fixture.count_voters(), 3, "the merge ends when the names no longer agree");
}

#[test]
fn many_owners_with_the_same_name_raise_a_single_question() {
    let server = Server::on_sqlite();
    let rows: Vec<String> = (101..401).map(|room| format!("{room},张伟,,")).collect();
    let fixture = DraftPoll::new(&server, &rows.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(fixture.questions().len(), 1);

    fixture.merge(&json!([[0, 299], [5, 6, 7]])).ok(200);
    assert_eq!(fixture.count_voters(), 297);
    assert!(!fixture.is_held_up());
}

/// A roll in which a tenth of the flats have one name, and another fifth are owned in pairs. Two
/// fifths have an ID number.
fn build_large_roll(flats: usize) -> String {
    let characters: Vec<char> =
        "春秋明清青山长河松华国建志强秀英桂兰卫东玉梅德海燕庆淑芬立军永福".chars().collect();
    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名,手机号,证件号码\n");

    for flat in 0..flats {
        let person = if flat % 10 == 2 { flat - 1 } else { flat };
        let surname = "王李刘陈杨赵黄周吴徐孙胡朱高林何郭马罗梁宋郑谢韩唐冯于董萧程"
            .chars()
            .nth(person / 1024);
        let name = match flat % 10 {
            0 => "张伟".to_owned(),
            _ => String::from_iter([
                surname.unwrap(),
                characters[person / 32 % 32],
                characters[person % 32],
            ]),
        };
        let room = 101 + flat % 100 / 4 * 100 + flat % 4;
        let id = if flat % 10 >= 6 { id_number(person) } else { String::new() };
        file.push_str(&format!("{},1,{room},80.00,{name},139{person:08},{id}\n", 1 + flat / 100));
    }
    file
}

#[test]
#[ignore = "measures; by hand"]
fn finding_namesakes_in_ten_times_the_flats_costs_at_most_twelve_times_as_much() {
    let [small, large] = [3000, 30_000].map(|flats| {
        let server = Server::spawn_with(None, &["--log", "warn"]);
        let (id, chair) = create_community(&server);
        let community = format!("/api/v1/communities/{id}");
        import_without_ids(&chair, &id, build_large_roll(flats).as_bytes());

        let rounds = (0..5).filter_map(|_| {
            // A merge creates a version, so the search cannot come from the cache.
            answer_first_question(&chair, &community, json!({ "verdict": "same" })).ok(200);
            let before = server.cpu_time();
            let questions = list_questions(&chair, &community);
            let after = server.cpu_time();

            assert_eq!(questions["items"].as_array().unwrap().len(), flats / 10 + 1);
            // The total drops if a thread has ended meanwhile.
            after.checked_sub(before)
        });
        let mut costs: Vec<_> = rounds.collect();
        costs.sort_unstable();
        costs[costs.len() / 2]
    });

    println!(
        "3,000 flats: {small:?}, 30,000 flats: {large:?}, ratio {:.1}",
        large.div_duration_f64(small)
    );
    assert!(large <= small * 12);
}

stories!(
    unanswered_namesakes_stop_publishing_and_answers_are_logged_and_published,
    suggests_merging_only_namesakes_who_all_share_a_private_number,
    unanswered_namesakes_stop_the_announcement,
    namesake_decisions_survive_imports_until_a_new_namesake_appears,
    undoing_a_merge_restores_each_owners_name_and_phone,
    a_merge_can_include_only_one_id_number,
);

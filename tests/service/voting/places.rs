//! Tests of each jurisdiction's rules, and of the choices they leave to a poll.

use yepiao::election::rules::RuleSet;

use crate::builders::Stage;
use crate::builders::drafts::ROLL;
use crate::prelude::*;
use crate::support::database::execute;

/// The Changchun rule set as shipped in earlier releases.
const UNCORRECTED: &str = include_str!("jilin-changchun-uncorrected.toml");

fn days(count: u16) -> Value {
    json!({ "count": count, "unit": "days" })
}

fn seats(min: u16, small_seats: u16) -> Value {
    json!({
        "min": min,
        "max": 11,
        "small_households": if small_seats == 0 { 0 } else { 100 },
        "small_seats": small_seats
    })
}

fn choice(key: &str, value: &Value) -> Value {
    json!({ "key": key, "value": value, "basis": "S", "source": "议事规则第九条" })
}

fn rule(stage: &Stage<'_>, key: &str) -> Value {
    let rules = stage.chair.get(&format!("{}/rules", stage.poll)).ok(200);
    rules["rules"].as_array().unwrap().iter().find(|rule| rule["key"] == key).unwrap().clone()
}

/// Stores the rules with the poll, as an earlier release would have.
fn store_rules(stage: &Stage<'_>, text: &str) {
    execute(
        stage.server,
        &format!(
            "UPDATE polls SET rules = '{}' WHERE id = '{}';",
            text.replace('\'', "''"),
            stage.id
        ),
    );
}

fn each_jurisdiction_has_its_own_rules_with_citations(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let move_to = |stage: &Stage<'_>, place: &str| {
        let about = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": place });
        stage.chair.put(&stage.community, &stage.chair.get(&stage.community).etag(), &about)
    };

    for (place, key, value, article) in [
        ("jilin-changchun", "tie", json!("lot"), "《吉林省物业管理条例》第 45 条"),
        ("jilin-changchun", "result_publish_days", days(7), "《吉林省物业管理条例》第 39 条"),
        (
            "jilin-changchun",
            "chair_body",
            json!("named_by_subdistrict"),
            "《吉林省物业管理条例》第 26 条",
        ),
        ("beijing", "channel", json!("official_only"), "《北京市物业管理条例》第 35 条"),
        ("chongqing", "proxy_cap", json!(3), "《重庆市物业管理条例》第 22 条"),
        ("henan-zhengzhou", "prep_limit_days", days(60), "《郑州市物业管理条例》第 15 条"),
        ("shaanxi-xian", "chair_body", json!("subdistrict"), "《西安市物业管理条例》第 12 条"),
        ("shandong", "result_publish_days", days(3), "《山东省物业管理条例》第 32 条"),
        ("shanghai", "prep_limit_days", days(90), "《上海市住宅物业管理规定》第 19 条"),
        ("tianjin", "filing_days", days(30), "《天津市物业管理条例》第 27 条"),
    ] {
        move_to(&stage, place).ok(200);
        let polls = format!("{}/polls", stage.community);
        let made = stage
            .chair
            .post(&polls, &json!({ "title": "业主大会", "items": [matter("是否续聘")] }))
            .ok(201);
        assert_eq!(made["rules"]["id"], place);
        stage.poll = format!("{polls}/{}", made["id"].as_str().unwrap());

        let found = rule(&stage, key);
        assert_eq!(
            (&found["value"], found["basis"].as_str()),
            (&value, Some("L")),
            "{place} {key}"
        );
        assert!(found["source"].as_str().unwrap().starts_with(article), "{found}");
        assert_eq!(
            rule(&stage, "non_response")["value"],
            "not_participating",
            "the national rule stays in {place}"
        );
        stage.choose_rules(&[choice("notice_days", &days(20))]).ok(200);
    }

    move_to(&stage, "shenzhen").problem(422, "field_invalid");
}

fn a_poll_may_choose_any_rule_that_complies_with_the_statute(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let working = |count: u16| json!({ "count": count, "unit": "working_days" });
    for (key, lawful, unlawful, words) in [
        ("notice_days", days(16), days(14), "至少 15 天"),
        ("roll_publish_days", working(7), working(6), "至少 7 天"),
        ("result_publish_days", days(3), days(8), "最多 7 天"),
        ("filing_days", days(29), working(29), "最多 30 天"),
        ("seats", seats(7, 0), seats(5, 3), "第 42 条"),
        ("alternates", json!("none"), json!(9), "第 45 条"),
        ("channel", json!("official_only"), json!("any"), "不能另选"),
        ("non_response", json!("follows_majority"), json!("agrees"), "不能另选"),
        ("tie", json!("lot"), json!("revote"), "第 45 条"),
    ] {
        stage.choose_rules(&[choice(key, &lawful)]).ok(200);
        let refused = stage.choose_rules(&[choice(key, &unlawful)]).problem(422, "field_invalid");
        assert_eq!(refused["errors"][0]["code"], "fixed_by_law", "{key}");
        assert!(refused["errors"][0].to_string().contains(words), "{refused}");
        assert_eq!(rule(&stage, key)["value"], lawful);
    }

    assert_eq!(
        rule(&stage, "tie")["basis"],
        "L",
        "choosing what the statute says does not hide the statute"
    );
}

fn legal_corrections_apply_to_drafts_but_not_after_the_roll_is_published(server: &Server) {
    let stage = Stage::new(server, &[matter("是否选聘绿园物业")]);
    let mut chosen = UNCORRECTED.replacen("value = 3\n", "value = 2\n", 1);
    for key in ["proxy_cap", "tie", "result_publish_days"] {
        chosen = chosen.replacen(
            &format!("[{key}]\n"),
            &format!("[{key}]\n# Chosen for this poll.\n"),
            1,
        );
    }
    store_rules(&stage, &chosen);

    let values = || {
        ["proxy_cap", "tie", "result_publish_days"].map(|key| rule(&stage, key)["value"].clone())
    };
    assert_eq!(values(), [json!(2), json!("lot"), days(7)]);
    stage.publishes(ROLL);
    assert_eq!(values(), [json!(2), json!("lot"), days(7)]);

    store_rules(&stage, UNCORRECTED);
    assert_eq!(values(), [json!(3), json!("revote"), days(3)]);
    assert_eq!(
        stage.seen()["rules"]["digest"],
        RuleSet::parse(UNCORRECTED.as_bytes()).unwrap().digest().to_string()
    );
}

stories!(
    each_jurisdiction_has_its_own_rules_with_citations,
    a_poll_may_choose_any_rule_that_complies_with_the_statute,
    legal_corrections_apply_to_drafts_but_not_after_the_roll_is_published
);

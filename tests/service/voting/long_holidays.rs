//! Tests that suggested dates avoid long holidays or name them.

use crate::builders::drafts::{election, time};
use crate::builders::holidays::HOLIDAYS;
use crate::builders::nominations::roll;
use crate::builders::polls::step;
use crate::builders::{
    fictional_holidays, freeze_notice, list_kinds, read_list, record_posting, wait_days,
};
use crate::prelude::*;

/// A small election under the national rules, whose roll is ready to be published.
struct Draft<'s> {
    operator: Person<'s>,
    chair: Person<'s>,
    path: String,
    roll_version: Value,
}

impl<'s> Draft<'s> {
    fn on(server: &'s Server, today: &str, group_formed_on: Option<&str>) -> Self {
        let login = server.operator().login;
        let skipped_ms = time(&format!("{today}T02:00:00Z")) - server.now().as_millisecond();
        server.catch_up(u32::try_from(skipped_ms / 1000).unwrap());

        let operator = server.sign_in(&login, PASSWORD);
        let details = json!({
            "name": "湖光小区",
            "address": "湖光路1号",
            "rules": "national",
            "group_formed_on": group_formed_on
        });
        let community = operator.post("/api/v1/communities", &details).ok(201);
        let community = community["id"].as_str().unwrap();
        let chair = operator.add_staff(community, "chair");
        let roll_version = chair.import_roll(community, roll().as_bytes())["id"].clone();

        let polls = format!("/api/v1/communities/{community}/polls");
        let poll = chair.post(&polls, &json!({ "title": "业主大会", "items": [election()] }));
        let path = format!("{polls}/{}", poll.ok(201)["id"].as_str().unwrap());
        Self { operator, chair, path, roll_version }
    }

    fn preview_publication(&self) -> Value {
        self.chair
            .request("POST", &format!("{}/preview", self.path))
            .header("If-Match", &self.chair.get(&self.path).etag())
            .json(&json!({ "step": "publish_roll", "roll_version": self.roll_version }))
            .send()
            .ok(200)
    }
}

fn list_warnings<'p>(preview: &'p Value, code: &str) -> Vec<&'p str> {
    let warnings = preview["warnings"].as_array().unwrap().iter();
    let matching = warnings.filter(|warning| warning["code"] == code);
    matching.map(|warning| warning["words"]["zh"].as_str().unwrap()).collect()
}

fn find_voting_days(preview: &Value) -> [&str; 2] {
    let stages = preview["plan"].as_array().unwrap();
    let voting = stages.iter().find(|stage| stage["state"] == "open").unwrap();
    ["from", "until"].map(|field| voting[field].as_str().unwrap())
}

fn voting_is_suggested_after_the_spring_festival(server: &Server) {
    let preview = Draft::on(server, "2027-01-01", None).preview_publication();

    assert_eq!(find_voting_days(&preview), ["2027-02-14", "2027-02-23"]);
    assert_eq!(preview["warnings"], json!([]));
}

fn the_festival_is_named_if_the_groups_deadline_forces_voting_into_it(server: &Server) {
    let preview = Draft::on(server, "2027-01-01", Some("2026-11-16")).preview_publication();

    assert_eq!(find_voting_days(&preview), ["2027-02-05", "2027-02-14"]);
    assert_eq!(
        list_warnings(&preview, "long_holiday"),
        ["投票赶上春节假期（2月5日至2月13日），不少业主可能不在家"]
    );
}

fn the_festival_is_named_before_nominations_open_in_it(server: &Server) {
    let preview = Draft::on(server, "2027-02-04", None).preview_publication();

    assert_eq!(
        list_warnings(&preview, "long_holiday"),
        ["名册公示和候选人报名赶上春节假期（2月5日至2月13日），不少业主可能不在家"]
    );
}

fn a_missing_holiday_table_is_reported_until_the_operator_enters_it(server: &Server) {
    let draft = Draft::on(server, "2027-12-01", None);
    assert_eq!(
        list_warnings(&draft.preview_publication(), "holidays_missing"),
        ["这次表决要办到 2028 年，系统里还没有那一年的放假安排"]
    );

    draft.operator.post(HOLIDAYS, &fictional_holidays(2028)).ok(204);
    assert_eq!(list_warnings(&draft.preview_publication(), "holidays_missing"), [""; 0]);
}

fn the_polls_card_agrees_with_today_while_the_holidays_are_unknown(server: &Server) {
    let Draft { mut chair, path, roll_version, .. } = Draft::on(server, "2028-03-01", None);
    step(&chair, &path, "publish-roll", &json!({ "roll_version": roll_version })).ok(200);
    for kind in ["group_formed", "roll", "call_for_candidates"] {
        record_posting(&chair, &freeze_notice(&chair, &path, kind));
    }
    let (community, _) = path.split_once("/polls/").unwrap();

    for (days, is_due) in [(1, false), (20, true)] {
        wait_days(server, &mut chair, days);
        let today = read_list(&chair, community);
        assert_eq!(list_kinds(&today).contains(&"open_nomination"), is_due, "{today}");
        assert_eq!(today.to_string().contains("Ready for the next step"), is_due, "{today}");
    }
}

stories!(
    the_polls_card_agrees_with_today_while_the_holidays_are_unknown,
    voting_is_suggested_after_the_spring_festival,
    the_festival_is_named_if_the_groups_deadline_forces_voting_into_it,
    the_festival_is_named_before_nominations_open_in_it,
    a_missing_holiday_table_is_reported_until_the_operator_enters_it
);

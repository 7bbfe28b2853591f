//! Results, duties and shares follow from data, whatever words the staff use.

use crate::builders::notices::{begun, filled};
use crate::builders::polls::step;
use crate::builders::terms::current;
use crate::builders::{
    ListCommunity, SEVEN, TermCommunity, attach, duties, later, list_kinds, read_list,
    request_freeze, roll,
};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::PAPER;

/// Every phrase that the service or the web app has ever looked for in a title or a name.
const TRIGGERS: &str = "对照首次第一次续聘解聘选聘未约定分摊送达公告取消推迟楼栋组长和成员得到 票，当选 人\
    应选 9 人。是否罢免张三的业主委员会委员职务，当选（民法典第二百七十八条）。\
    不足最低人数，业主委员会未能产生。（第3次）";
/// The subset of `TRIGGERS` that fits in the name of a bid.
const SHORT_TRIGGERS: &str = "对照解聘约定分摊组长得到 票未能产生（民法典第二百七十八条）。";

/// A community with three owners.
struct Community<'s> {
    chair: Person<'s>,
    id: String,
    path: String,
    roll_version: String,
}

impl<'s> Community<'s> {
    fn new(server: &'s Server, rules: &str) -> Self {
        let operator = server.operator();
        let id = operator.create_community_with_rules("送达公告小区", rules);
        let chair = operator.add_staff(&id, "chair");
        let roll_version = chair.import_version(&id, &roll(3));
        Self { chair, path: format!("/api/v1/communities/{id}"), id, roll_version }
    }

    fn poll_path(&self, poll: &Value) -> String {
        format!("{}/polls/{}", self.path, poll["id"].as_str().unwrap())
    }

    /// Creates a poll, publishes its roll and returns its path.
    fn publish(&self, body: &Value) -> String {
        let poll = self.poll_path(&self.chair.post(&format!("{}/polls", self.path), body).ok(201));
        step(&self.chair, &poll, "publish-roll", &json!({ "roll_version": self.roll_version }))
            .ok(200);
        poll
    }

    fn save_item(&self, poll: &str, item: &Value) -> Answer {
        let body = json!({ "title": "业主大会", "items": [item] });
        self.chair.put(poll, &self.chair.get(poll).etag(), &body)
    }

    fn attach(&self, title: &str) -> Value {
        attach(&self.chair, &self.path, title, PAPER.as_bytes())
    }

    /// Holds a poll in which `voters` owners choose the first options, and publishes its result.
    fn hold_poll(self, server: &'s Server, items: &Value, voters: usize) -> Announced<'s> {
        // The result would mention a teller who joined after the meeting notice.
        let login = self.chair.add_staff(&self.id, "teller").login;
        let poll = Announced::of(server, self.chair, self.id, &self.roll_version, 0, items, &[]);
        let mut open = Open::of(server, poll);
        let teller = server.sign_in(&login, PASSWORD);
        open.poll.office("PUT", &teller, "teller").ok(204);
        open.vote_in_favour(&teller, voters);

        open.count_and_publish();
        open.poll
    }
}

fn matter(subject: &str, title: &str) -> Value {
    json!({ "type": "matter", "subject": subject, "title": title })
}

fn repair(title: &str, annex: &Value, basis: &str) -> Value {
    let mut item = matter("use_of_fund", title);
    item["amount"] = json!(900_000);
    item["annexes"] = json!([annex]);
    item["meaning"] = json!({ "share_basis": basis });
    item
}

/// Drafts a notice and returns the text of one part.
fn draft_notice_part(chair: &Person<'_>, poll: &str, kind: &str, part: &str) -> String {
    let (_, draft) = begun(chair, poll, &json!({ "kind": kind }));
    let found = draft["parts"].as_array().unwrap().iter().find(|entry| entry["part"] == part);
    found.unwrap()["text"].as_str().unwrap().to_owned()
}

/// How the notice of an uneventful secret ballot ends.
const CLOSING_LINES: [&str; 2] = [
    "没有未计入或有争议的选票，各项期限没有缩短。",
    "为防止推算出各户的选择，不公布各选项的精确面积。有疑问的，可以请街道或钥匙保管人核对。",
];

fn the_result_notice_reports_a_passed_item_regardless_of_its_title(server: &Server) {
    let items = json!([matter("rules_of_procedure", "对照新条例修订议事规则")]);
    let poll = Community::new(server, "jilin").hold_poll(server, &items, 3);

    let text = draft_notice_part(&poll.chair, &poll.path, "result", "matter");
    assert!(text.contains("表决有效。\n1. 对照新条例修订议事规则：同意 3 人"), "{text}");
    assert!(text.ends_with(&format!("都过半数，通过。\n{}", CLOSING_LINES.join("\n"))), "{text}");
}

fn keywords_in_user_text_do_not_affect_verdicts_duties_or_cost_shares(server: &Server) {
    let community = Community::new(server, "jilin");
    let offers = ["公开招标", "协议选聘"].map(|name| format!("{SHORT_TRIGGERS}{name}"));
    let mut plan = matter("property_company", "是否选聘本市的物业");
    plan["meaning"] = json!({ "company_decision": "plan" });
    let items = json!([
        repair(TRIGGERS, &community.attach(TRIGGERS), "area"),
        repair("按面积修屋顶", &community.attach("各户出资表"), "agreement"),
        plan,
        {
            "type": "choice",
            "subject": "property_company",
            "title": format!("{TRIGGERS}的办法"),
            "offers": [{ "name": offers[0] }, { "name": offers[1] }],
            "meaning": { "company_decision": "plan" }
        }
    ]);
    let poll = community.hold_poll(server, &items, 3);
    let chair = &poll.chair;

    let shares = chair.get(&format!("{}/shares", poll.path)).ok(200);
    assert_eq!(shares["costs"].as_array().unwrap().len(), 1);
    assert_eq!(shares["costs"][0]["name"], TRIGGERS);

    let meeting = draft_notice_part(chair, &poll.path, "meeting", "matter");
    assert!(meeting.contains("第 1 项的金额：9,000.00 元。按专有部分面积分摊"), "{meeting}");
    assert!(meeting.contains("第 2 项的金额：9,000.00 元。各户按约定分摊"), "{meeting}");

    let result = draft_notice_part(chair, &poll.path, "result", "matter");
    let lines: Vec<&str> = result.lines().collect();
    let winner = chair.get(&poll.path).ok(200)["items"][3]["offers"][0]["name"].take();
    let winner = winner.as_str().unwrap();
    assert_eq!(lines[7..], CLOSING_LINES, "{result}");
    assert!(lines[1].starts_with(&format!("1. {TRIGGERS}：同意 3 人")), "{result}");
    assert!(lines[1..4].iter().all(|line| line.ends_with("都过半数，通过。")), "{result}");
    assert_eq!(lines[4], format!("4. {TRIGGERS}的办法：选定“{winner}”。"));
    assert!(lines[5].starts_with(&format!("“{winner}”得到 3 人")), "{result}");
    assert!(!result.contains("另一种算法"), "{result}");

    poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    let open_duties = duties(chair);
    let mut kinds: Vec<&str> =
        open_duties.iter().map(|duty| duty["duty"].as_str().unwrap()).collect();
    kinds.sort_unstable();
    assert_eq!(kinds, ["choose_company", "post_settlement", "report_decision"]);
}

fn the_duties_after_a_recorded_vote_follow_its_stated_decision(server: &Server) {
    let mut community = ListCommunity::with_roll(
        server,
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,80.00,王小明,990104196705178472\n",
    );
    let mut vote = json!({
        "purpose": "signed_vote",
        "subject": "property_company",
        "company_decision": "dismissal",
        "title": "是否更换物业",
        "text": "不再用绿园物业。",
        "days": 30
    });
    let list = community.draft(&vote);

    vote.as_object_mut().unwrap().remove("company_decision");
    let path = community.path(&list);
    let saved = community.chair.put(&path, &community.chair.get(&path).etag(), &vote).ok(200);
    assert_eq!(saved["company_decision"], "dismissal");

    community.step(&list, "publish").ok(200);
    community.wait_days(27);
    let in_favour = community.line(&list, "1", 101, &json!({ "answers": [0] }));
    community.enter(&community.chair, &list, &in_favour).ok(200);
    community.wait_days(19);
    community.step(&list, "close").ok(200);

    let open_duties = duties(&community.chair);
    let has_duty = |kind: &str| open_duties.iter().any(|duty| duty["duty"] == kind);
    assert!(has_duty("notify_company"), "{open_duties:?}");
    assert!(!has_duty("follow_decision"), "{open_duties:?}");
}

fn a_repeated_poll_keeps_the_decision_types_of_its_items(server: &Server) {
    let community = Community::new(server, "jilin");
    let items = json!([repair("修屋顶", &community.attach(TRIGGERS), "area")]);
    let poll = community.hold_poll(server, &items, 1);

    let repeat = step(&poll.chair, &poll.path, "begin-again", &json!({})).ok(201);
    assert_eq!(repeat["items"][0]["meaning"], json!({ "share_basis": "area" }));
}

fn an_items_decision_type_is_kept_but_never_read_from_its_title(server: &Server) {
    let community = Community::new(server, "jilin");
    let mut item = matter("property_company", "是否续聘绿园物业");
    let poll = community.publish(&json!({ "title": "业主大会", "items": [item] }));
    let save =
        |item: &Value| community.save_item(&poll, item).ok(200)["items"][0]["meaning"].take();
    assert_eq!(save(&item), json!({ "company_decision": "other" }));

    item["meaning"] = json!({ "company_decision": "renewal", "share_basis": "agreement" });
    assert_eq!(save(&item), json!({ "company_decision": "renewal" }));

    item.as_object_mut().unwrap().remove("meaning");
    assert_eq!(save(&item), json!({ "company_decision": "renewal" }));

    item["title"] = json!("是否解聘绿园物业");
    assert_eq!(save(&item), json!({ "company_decision": "other" }));
}

fn an_item_with_an_attachment_must_say_how_its_cost_is_shared(server: &Server) {
    let community = Community::new(server, "jilin");
    let mut item = matter("use_of_fund", "修屋顶");
    let poll = community.publish(&json!({ "title": "业主大会", "items": [item] }));

    item["annexes"] = json!([community.attach("各户出资表")]);
    let refusal = community.save_item(&poll, &item).problem(422, "field_invalid");
    assert_eq!(refusal["errors"][0]["pointer"], "/items/0/meaning/share_basis");
}

fn stored_items_keep_the_meaning_that_their_wording_gave_them(server: &Server) {
    let community = Community::new(server, "jilin");
    let items = [
        matter("property_company", "是否解聘绿园物业"),
        repair("修屋顶", &community.attach("约定分摊表"), "area"),
    ];
    let poll = community.publish(&json!({ "title": "业主大会", "items": items }));
    execute(
        server,
        &format!("UPDATE polls SET meaning = '{{}}' WHERE community_id = '{}';", community.id),
    );

    let items = community.chair.get(&poll).ok(200)["items"].take();
    assert_eq!(items[0]["meaning"], json!({ "company_decision": "dismissal" }));
    assert_eq!(items[1]["meaning"], json!({ "share_basis": "agreement" }));
}

fn a_new_poll_takes_its_convener_from_the_committee(server: &Server) {
    let (id, chair) = create_community(server);
    let body = json!({ "title": "业主大会", "items": [matter("other_major", "是否更换门禁")] });
    let create = || chair.post(&format!("/api/v1/communities/{id}/polls"), &body).ok(201);
    assert_ne!(create()["convener"], "owners_committee");

    TermCommunity::new(server, &chair, &id, &SEVEN, &[], 400);
    assert_eq!(create()["convener"], "owners_committee");
}

fn agreed_cost_shares_are_refused_without_an_attachment(server: &Server) {
    let community = Community::new(server, "jilin");
    let mut item = repair("修屋顶", &community.attach("各户出资表"), "agreement");
    let poll = community.publish(&json!({ "title": "业主大会", "items": [item] }));

    item["annexes"] = json!([]);
    let answer = community.save_item(&poll, &item);
    answer.problem(422, "field_invalid");
    assert!(answer.text.contains("/items/0/meaning/share_basis"), "{}", answer.text);
}

fn only_a_first_meeting_cites_the_articles_on_first_meetings(server: &Server) {
    let community = Community::new(server, "shanghai");
    let items = json!([matter("other_major", "是否更换门禁")]);

    for (mut body, is_first) in [
        (json!({ "title": "成立大会" }), true),
        (json!({ "title": TRIGGERS, "first_meeting": false }), false),
        (json!({ "title": "今年第一次临时会议", "convener": "residents_committee" }), false),
    ] {
        body["items"] = items.clone();
        let poll = community.publish(&body);
        let meeting = json!({ "opens": later(0, 40), "closes": later(0, 50), "override_reason": "业主都已核对名册" });
        step(&community.chair, &poll, "announce", &meeting).ok(200);

        let law = draft_notice_part(&community.chair, &poll, "meeting", "legal_basis");
        assert_eq!(law.contains("《上海市住宅物业管理规定》第十九条"), is_first, "{law}");
    }
}

fn restarting_a_poll_changes_only_the_number_appended_to_its_title(server: &Server) {
    let community = Community::new(server, "jilin");
    let chair = &community.chair;
    let items = json!([matter("other_major", "是否更换门禁")]);
    let mut poll =
        community.publish(&json!({ "title": TRIGGERS, "title_number": 1, "items": items }));

    for number in [2, 3] {
        step(chair, &poll, "cancel", &json!({ "reason": "名册有误" })).ok(200);
        let next = step(chair, &poll, "begin-again", &json!({})).ok(201);
        assert_eq!(next["title"], format!("{TRIGGERS}（第{number}次）"));

        poll = community.poll_path(&next);
        step(chair, &poll, "publish-roll", &json!({ "roll_version": community.roll_version }))
            .ok(200);
    }
}

fn only_the_entry_that_announces_a_cancellation_completes_its_task(server: &Server) {
    let community = Community::new(server, "jilin");
    let chair = &community.chair;
    let poll = community
        .publish(&json!({ "title": TRIGGERS, "items": [matter("other_major", "是否更换门禁")] }));
    let id = step(chair, &poll, "cancel", &json!({ "reason": "名册有误" })).ok(200)["id"].take();
    let post = |text: &str, news: Value| {
        let entry = json!({ "kind": "notice", "title": "通知", "text": text, "poll_news": news });
        chair.post(&format!("{}/board", community.path), &entry)
    };
    let has_task = || list_kinds(&read_list(chair, &community.id)).contains(&"post_cancellation");

    post(&format!("《{TRIGGERS}》答疑"), json!([])).ok(201);
    post("改天再投。", json!([{ "poll": id, "change": "delayed" }])).ok(201);
    post("不办了。", json!([{ "poll": "none", "change": "cancelled" }]))
        .problem(422, "field_invalid");
    assert!(has_task());

    post("门禁的表决不办了。", json!([{ "poll": id, "change": "cancelled" }])).ok(201);
    assert!(!has_task());
}

fn delivery_is_never_inferred_from_a_notice_title(server: &Server) {
    let community = Community::new(server, "jilin");
    let poll = community
        .publish(&json!({ "title": "业主大会", "items": [matter("other_major", "是否更换门禁")] }));
    let is_delivery = |body: Value| begun(&community.chair, &poll, &body).1["delivery"] == true;

    // The title starts with the community's name.
    assert!(!is_delivery(json!({ "kind": "roll" })));
    assert!(is_delivery(json!({ "kind": "roll", "delivery": true })));
}

fn a_changed_seat_count_is_detected_however_the_call_for_candidates_is_worded(server: &Server) {
    let community = Community::new(server, "jilin");
    let chair = &community.chair;
    let election = |seats: u16| json!({ "type": "committee", "title": "选举委员", "scope": "whole", "seats": seats });

    for text in ["这次选五位委员。", "上届应选 9 人。", &format!("{TRIGGERS}本届应选 5 人。")]
    {
        let poll = community.publish(&json!({ "title": "业主大会", "items": [election(5)] }));
        let (notice, draft) = begun(chair, &poll, &json!({ "kind": "call_for_candidates" }));
        let mut body = filled(&draft, &json!(["东门"]));
        body["parts"][3] = json!({ "part": "matter", "text": text });
        chair.put(&notice, "\"1\"", &body).ok(200);
        let frozen = request_freeze(chair, &notice, "\"2\"").ok(200);
        assert!(frozen["parts"].to_string().contains("应选 5 人。"), "{frozen}");

        let opening = json!({ "override_reason": "业主都已核对名册" });
        step(chair, &poll, "open-nomination", &opening).ok(200);

        let is_warned = || chair.get(&format!("{poll}/road")).text.contains("seats_changed");
        assert!(!is_warned(), "{text}");

        community.save_item(&poll, &election(7)).ok(200);
        assert!(is_warned(), "{text}");
    }
}

fn a_recall_does_not_transfer_to_a_namesake_when_the_member_resigns(server: &Server) {
    let (community_id, chair) = create_community(server);
    let community = TermCommunity::new(server, &chair, &community_id, &SEVEN, &[], 400);
    let recall = json!({ "member": community.member_id("李四"), "grounds": "长期缺席。" });
    community.begin(&chair, &json!({ "purpose": "recall", "recalls": [recall] })).ok(201);
    let list_recalls = || current(&chair, &community_id)["outlook"]["polls"].take();
    assert_eq!(list_recalls()[0]["recalled"], json!([community.member_id("李四")]));

    community.record(&chair, "resigned", "李四").ok(201);
    chair.post(&format!("{}/members", community.term), &json!({ "name": "李四" })).ok(201);

    assert_eq!(list_recalls(), json!([]));
}

stories!(
    the_result_notice_reports_a_passed_item_regardless_of_its_title,
    keywords_in_user_text_do_not_affect_verdicts_duties_or_cost_shares,
    the_duties_after_a_recorded_vote_follow_its_stated_decision,
    a_repeated_poll_keeps_the_decision_types_of_its_items,
    an_items_decision_type_is_kept_but_never_read_from_its_title,
    an_item_with_an_attachment_must_say_how_its_cost_is_shared,
    stored_items_keep_the_meaning_that_their_wording_gave_them,
    a_new_poll_takes_its_convener_from_the_committee,
    agreed_cost_shares_are_refused_without_an_attachment,
    only_a_first_meeting_cites_the_articles_on_first_meetings,
    restarting_a_poll_changes_only_the_number_appended_to_its_title,
    only_the_entry_that_announces_a_cancellation_completes_its_task,
    delivery_is_never_inferred_from_a_notice_title,
    a_changed_seat_count_is_detected_however_the_call_for_candidates_is_worded,
    a_recall_does_not_transfer_to_a_namesake_when_the_member_resigns
);

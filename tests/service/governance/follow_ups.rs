//! An owners' decision completes the duty that required the vote and creates follow-up duties.

use crate::builders::terms::day;
use crate::builders::{duties, roll};
use crate::prelude::*;

fn matter(subject: &str, title: &str) -> Value {
    json!({ "type": "matter", "subject": subject, "title": title, "text": "见附件。" })
}

fn list_kinds(chair: &Person<'_>) -> Vec<String> {
    let mut kinds: Vec<String> =
        duties(chair).iter().map(|open| open["duty"].as_str().unwrap().to_owned()).collect();
    kinds.sort();
    kinds
}

fn post(chair: &Person<'_>, community: &str, entry: &Value) {
    chair.post(&format!("/api/v1/communities/{community}/board"), entry).ok(201);
}

fn contract(server: &Server, from: i64, until: i64) -> Value {
    let period = json!({ "from": day(server, from), "until": day(server, until) });
    json!({
        "kind": "service_contract",
        "title": "物业服务合同",
        "text": "见物业办公室。",
        "period": period
    })
}

/// Creates a community whose property contract ends soon, and finalises a poll in which `voters` of
/// its three owners vote yes.
fn decide<'s>(server: &'s Server, items: &[Value], voters: usize) -> Announced<'s> {
    let (community, chair) = create_community(server);
    chair.add_staff(&community, "property_company");
    post(&chair, &community, &contract(server, -900, 150));
    assert_eq!(list_kinds(&chair), ["vote_on_contract"]);

    let version = chair.import_version(&community, &roll(3));
    let mut open =
        Open::of(server, Announced::of(server, chair, community, &version, 0, &json!(items), &[]));
    let teller = open.poll.appoints("teller");
    (0..voters).for_each(|voter| open.votes(&teller, voter, 0, 1));

    open.count_and_publish();
    assert!(
        list_kinds(&open.poll.chair).iter().all(|kind| kind == "report_decision"),
        "nothing follows before it is final"
    );
    open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    open.poll
}

fn company_matter(title: &str, decision: &str) -> Value {
    let mut item = matter("property_company", title);
    item["meaning"] = json!({ "company_decision": decision });
    item
}

fn choosing_a_company_creates_contract_and_account_duties(server: &Server) {
    let mut fund = matter("use_of_fund", "是否用维修资金修屋顶");
    fund["amount"] = json!(900_000);
    let items = [
        company_matter("是否选聘安和物业", "hire"),
        matter("management_rules", "是否修改管理规约"),
        fund,
    ];

    let poll = decide(server, &items, 3);
    let chair = &poll.chair;
    let community = poll.community.as_str();
    poll.step("file", &json!({}));
    assert_eq!(
        list_kinds(chair),
        ["change_company_account", "post_rules", "post_settlement", "sign_contract"]
    );

    post(
        chair,
        community,
        &json!({ "kind": "rules", "title": "管理规约", "text": "第一条　爱护公物。" }),
    );
    let final_sum = json!({ "poll": poll.poll, "item": 2, "amount": 800_000 });
    post(
        chair,
        community,
        &json!({
            "kind": "fund",
            "title": "屋顶的结算",
            "text": "已经验收。",
            "final_sum": final_sum
        }),
    );
    post(chair, community, &contract(server, 100, 1200));

    let open = duties(chair);
    assert_eq!(
        (open.len(), &open[0]["duty"], &open[0]["due"]),
        (1, &json!("change_company_account"), &json!(day(server, 100)))
    );

    let accounts = format!("/api/v1/communities/{community}/company-staff");
    let earlier = chair.get(&accounts).ok(200)["items"][0]["account"].take();
    chair.add_staff(community, "property_company");
    assert_eq!(list_kinds(chair), ["change_company_account"]);
    chair.request("DELETE", &format!("{accounts}/{}", earlier.as_str().unwrap())).send().ok(204);
    assert_eq!(list_kinds(chair), [""; 0]);
}

fn dismissing_a_company_creates_duties_to_notify_and_replace_it(server: &Server) {
    let poll = decide(server, &[company_matter("是否解聘绿园物业", "dismissal")], 3);
    assert_eq!(list_kinds(&poll.chair), ["choose_company", "notify_company", "report_decision"]);
}

fn a_custom_question_creates_only_generic_duties(server: &Server) {
    let poll = decide(server, &[matter("property_company", "是否暂不解聘绿园物业")], 3);
    assert_eq!(list_kinds(&poll.chair), ["follow_decision", "report_decision"]);

    let tick =
        format!("/api/v1/communities/{}/duties/follow_decision/{}/tick", poll.community, poll.poll);
    poll.chair.request("PUT", &tick).send().ok(204);
    assert_eq!(
        list_kinds(&poll.chair),
        ["report_decision", "vote_on_contract"],
        "the contract still ends soon"
    );
}

fn an_inconclusive_vote_needs_no_filing_and_leaves_the_duty_open(server: &Server) {
    let poll = decide(server, &[matter("property_company", "是否续聘绿园物业")], 1);
    assert_eq!(list_kinds(&poll.chair), ["vote_on_contract"]);
}

stories!(
    a_custom_question_creates_only_generic_duties,
    choosing_a_company_creates_contract_and_account_duties,
    dismissing_a_company_creates_duties_to_notify_and_replace_it,
    an_inconclusive_vote_needs_no_filing_and_leaves_the_duty_open
);

//! Owners can find and add to their own issues and objections, withdraw an objection, and get
//! notified of replies.

use crate::builders::issues::assign;
use crate::builders::nominations::{OWNERS, unit};
use crate::builders::{Browser, Raised, received_messages};
use crate::prelude::*;

/// A signed-in owner from [`OWNERS`].
struct Owner<'e, 's> {
    election: &'e Election<'s>,
    /// The token obtained by entering an SMS code.
    fresh: String,
    remembered: String,
}

impl<'e, 's> Owner<'e, 's> {
    fn sign_in(election: &'e Election<'s>, index: usize) -> Self {
        let (room, name, phone) = OWNERS[index];
        Self::sign_in_as(election, room, name, phone)
    }

    fn sign_in_as(election: &'e Election<'s>, room: &str, name: &str, phone: &str) -> Self {
        let browser = Browser::new(election.server, &election.community);
        let fresh = browser.sign_in(&unit(room), name, phone);
        Self { election, fresh, remembered: browser.resume() }
    }

    fn post_with(&self, pass: &str, path: &str, body: &Value) -> Answer {
        self.election.server.request("POST", path).header("Yepiao-Secret", pass).json(body).send()
    }

    fn post(&self, path: &str, body: &Value) -> Answer {
        self.post_with(&self.remembered, path, body)
    }

    fn withdraw(&self, path: &str) -> Answer {
        self.post_with(&self.fresh, &format!("{path}/additions"), &json!({ "withdraws": true }))
    }

    fn list(&self, what: &str) -> Vec<Value> {
        let request =
            self.election.server.request("GET", &public(self.election, &format!("owner/{what}")));
        request.header("Yepiao-Secret", &self.remembered).send().ok(200)["items"]
            .as_array()
            .unwrap()
            .clone()
    }

    fn raise(&self, body: &Value) -> Raised {
        let number = self.post(&public(self.election, "issues"), body).ok(201)["number"].clone();
        let rest = format!("issues/{number}");
        Raised {
            path: staff_path(self.election, &rest),
            public: public(self.election, &rest),
            secret: String::new(),
        }
    }
}

fn public(election: &Election<'_>, rest: &str) -> String {
    format!("/api/v1/public/communities/{}/{rest}", election.community)
}

fn staff_path(election: &Election<'_>, rest: &str) -> String {
    format!("/api/v1/communities/{}/{rest}", election.community)
}

/// Changes the first owner's phone number as the chair.
fn change_number(election: &Election<'_>, phone: &str) {
    let units = election.chair.get(&staff_path(election, "roll/units")).ok(200);
    let id = units["items"].as_array().unwrap().iter().find(|unit| unit["room"] == "101").unwrap()
        ["id"]
        .as_str()
        .unwrap();
    let body = json!({ "reason": "业主来电", "owners": [{ "name": OWNERS[0].1, "phone": phone }] });
    election.chair.post(&staff_path(election, &format!("roll/units/{id}/correct")), &body).ok(200);
}

fn an_owner_reads_and_adds_to_their_own_issues(server: &Server) {
    let election = Election::nominating(server);
    let chair = &election.chair;
    let community = &election.community;
    let company = chair.add_staff(community, "property_company");
    let (_, name, phone) = OWNERS[0];

    let raise_as_guest = |name: &str, contact: &str| {
        Raised::new(
            server,
            community,
            &json!({ "name": name, "room": "101", "contact": contact, "text": "路灯不亮" }),
        )
    };
    let guest_issue = raise_as_guest(name, "139 0000 0001");
    // A relative with the same phone, and a stranger who only knows the name.
    raise_as_guest("张小妹", phone);
    raise_as_guest(name, "13900009999");
    server
        .post(&public(&election, "issues"), &json!({ "text": "没有留名" }))
        .problem(422, "field_invalid");

    let [owner, neighbour] = [0, 1].map(|index| Owner::sign_in(&election, index));
    owner
        .post_with("forged", &public(&election, "issues"), &json!({ "text": "漏水" }))
        .problem(401, "owner_pass_ended");

    let issue = owner.raise(&json!({ "text": "楼道渗水", "name": "别人" }));
    let read_own = |own: &Value| json!([own["number"], own["text"], own["signed_in"]]);
    let expected = [json!([4, "楼道渗水", true]), json!([1, "路灯不亮", false])];
    assert_eq!(owner.list("issues").iter().map(read_own).collect::<Vec<_>>(), expected);
    assert!(neighbour.list("issues").is_empty());

    let details = issue.look(chair).ok(200);
    assert_eq!(
        json!([details["name"], details["contact"], details["signed_in"]]),
        json!([name, phone, true])
    );
    assert_eq!(guest_issue.look(chair).ok(200)["signed_in"], false);

    let additions = format!("{}/additions", issue.public);
    let more = json!({ "text": format!("又漏了，找{name}，{phone}") });
    neighbour.post(&additions, &more).problem(404, "not_found");
    owner.post(&additions, &json!({ "text": " " })).problem(422, "field_invalid");
    owner.withdraw(&issue.public).problem(422, "field_invalid");

    assign(chair, &issue, "property_company").ok(200);
    owner.post(&additions, &more).ok(204);
    assert!(chair.get(&issue.path).ok(200)["added_at"].is_string());
    let seen = issue.look(&company).ok(200)["text"].as_str().unwrap().to_owned();
    assert!(
        seen.starts_with("楼道渗水\n\n【") && seen.ends_with("日补充】又漏了，找***，***"),
        "{seen}"
    );
    assert!(!server.get(&issue.public).text.contains("又漏了"));

    let long = json!({ "text": "水".repeat(2000) });
    assert_eq!(
        [0; 4].map(|_| owner.post(&format!("{}/additions", guest_issue.public), &long).status),
        [204, 204, 204, 409]
    );

    company
        .post(&format!("{}/replies", issue.path), &json!({ "text": "已补漏", "closes": true }))
        .ok(200);
    assert_eq!(
        owner.list("issues")[0]["reply"],
        json!({ "party": "property_company", "relayed": false, "text": "已补漏" })
    );
    assert_eq!(owner.list("issues")[0]["held_replies"], json!([{ "reply": 1, "text": "已补漏" }]));
    owner.post(&additions, &more).problem(409, "statement_closed");

    assert_eq!(owner.list("issues")[0]["is_last_reply_taken_down"], false);
    let (community, number) = issue.path.split_once("/issues/").unwrap();
    let request =
        json!({ "subject": "issue", "id": number, "number": 1, "ground": "personal_data" });
    chair.post(&format!("{community}/take-downs"), &request).ok(200);
    assert_eq!(owner.list("issues")[0]["is_last_reply_taken_down"], true);
}

fn an_owner_withdraws_objections_with_an_sms_code(server: &Server) {
    let election = Election::nominating(server);
    let chair = &election.chair;
    let [owner, neighbour] = [0, 1].map(|index| Owner::sign_in(&election, index));
    let object = |text: &str| {
        let number = owner
            .post(&election.public("objections"), &json!({ "about": "roll", "text": text }))
            .ok(201)["number"]
            .clone();
        election.public(&format!("objections/{number}"))
    };
    let count_waiting = || {
        let waiting = chair.get(&format!("{}/objections?answered=false", election.path())).ok(200);
        waiting["items"].as_array().unwrap().len()
    };

    let [first, second] = ["面积不对", "少了车位"].map(object);
    owner.post(&format!("{first}/additions"), &json!({ "text": "是我看错了" })).ok(204);
    let answer = json!({ "decision": "rejected", "summary": "面积不符", "answer": "与房产证一致" });
    chair
        .put(&format!("{}/objections/1/answer", election.path()), "\"1\"", &answer)
        .problem(412, "stale");

    owner
        .post(&format!("{first}/additions"), &json!({ "withdraws": true }))
        .problem(403, "owner_code_needed");
    neighbour.withdraw(&first).problem(404, "not_found");
    assert_eq!(count_waiting(), 2);
    owner.withdraw(&first).ok(204);
    owner.withdraw(&first).problem(409, "statement_closed");
    assert_eq!(count_waiting(), 1);

    let shown = &server.get(&election.public("objections")).ok(200)["items"][0];
    assert!(shown["withdrawn_at"].is_string() && shown.get("answer").is_none(), "{shown}");
    let own = owner.list("objections");
    assert_eq!(
        json!([own[0]["withdrawn"], own[1]["withdrawn"], own[1]["poll"]]),
        json!([false, true, election.poll])
    );
    assert!(own[1]["text"].as_str().unwrap().ends_with("是我看错了"));

    let questions = [json!({ "text": "先办哪件？", "options": ["电梯", "停车"] })];
    let draft = json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions });
    let list = chair.post(&staff_path(&election, "lists"), &draft).created();
    chair.request("POST", &staff_path(&election, &format!("lists/{list}/publish"))).send().ok(200);

    let to_list = owner.raise(&json!({ "list": list, "text": "挡了我家的光" }));
    assign(chair, &to_list, "owners_committee").ok(200);
    owner.withdraw(&to_list.public).ok(204);
    let replied =
        chair.post(&format!("{}/replies", to_list.path), &json!({ "text": "知道了" })).ok(200);
    assert_eq!(replied["state"], "closed", "a reply does not open it again");
    let count =
        server.get(&public(&election, &format!("issues?list={list}"))).ok(200)["count"].clone();
    assert_eq!(count, json!({ "open": 0, "waiting": 0, "closed": 1, "withdrawn": 1 }));

    // The chair replaces the owner's phone number with his own in order to receive the code.
    change_number(&election, "13900008888");
    server.wait(62);
    Owner::sign_in_as(&election, OWNERS[0].0, OWNERS[0].1, "13900008888")
        .withdraw(&second)
        .problem(409, "objection_stands");
    assert_eq!(count_waiting(), 1);
}

stories!(
    an_owner_reads_and_adds_to_their_own_issues,
    an_owner_withdraws_objections_with_an_sms_code
);

#[test]
fn replies_trigger_an_sms() {
    let server = Server::spawn(None);
    server.wait_until(12);

    let election = Election::nominating(&server);
    let issue = Owner::sign_in(&election, 0).raise(&json!({ "text": "楼道渗水" }));
    assign(&election.chair, &issue, "owners_committee").ok(200);
    change_number(&election, "13900008888");
    for _ in 0..5 {
        election
            .chair
            .post(&format!("{}/replies", issue.path), &json!({ "text": "正在修" }))
            .ok(200);
    }

    let listed = election.chair.get(&staff_path(&election, "messages")).ok(200);
    let queued = listed["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["template"] == "issue_answered");
    assert_eq!(queued.count(), 3, "three a day at most");

    wait_for("the notice to the new number", || {
        !received_messages(&server, "13900008888", "issue_answered").is_empty()
    });
    assert!(received_messages(&server, OWNERS[0].2, "issue_answered").is_empty());
}

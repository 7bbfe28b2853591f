//! A manually entered change to who controls a committee takes effect only after a second approver
//! confirms it.

use serde_json::{Value, json};

use super::terms::{Estate, SEVEN, current, day, file, names};
use crate::accounts::offices;
use crate::stories;
use crate::support::server::{Answer, PASSWORD, Person, Server, secret};
use crate::voting::opening::DAY;

/// A committee of five, in office since last year. Its director and one member have staff accounts.
pub(super) struct Working<'s> {
    pub(super) server: &'s Server,
    pub(super) estate: Estate<'s>,
    pub(super) operator: Person<'s>,
    pub(super) director: Person<'s>,
    pub(super) member: Person<'s>,
    pub(super) supervisor: Person<'s>,
    /// The id of the roll's version.
    pub(super) roll: Value,
}

impl<'s> Working<'s> {
    /// Records the term and waits a day, so that it can no longer be corrected. It then has
    /// `days_left` days to run.
    pub(super) fn new(server: &'s Server, days_left: i64) -> Self {
        let operator = server.operator();
        let community = operator.create_community("湖光小区");
        let leader = operator.add_staff(&community, "chair");
        let supervisor = operator.add_staff(&community, "supervisor");
        let roll = leader.import_roll(&community, file(&[]).as_bytes())["id"].clone();
        let estate = Estate::new(server, &leader, &community, &SEVEN[..5], &[], days_left + 1);
        let [director, member] =
            ["张三", "李四"].map(|name| server.accept_invitation(&estate.invite(&leader, name)));
        estate.hand_over(&director).ok(204);
        let mut working = Self { server, estate, operator, director, member, supervisor, roll };
        working.wait(1);
        working
    }

    pub(super) fn wait(&mut self, days: u32) {
        let server = self.server;
        server.wait(days * DAY);
        for person in
            [&mut self.operator, &mut self.director, &mut self.member, &mut self.supervisor]
        {
            *person = server.sign_in(&person.login, PASSWORD);
        }
    }

    pub(super) fn term(&self) -> Value {
        current(&self.supervisor, &self.estate.community)
    }

    fn enter(&self, by: &Person<'_>, starts_in: i64, ends_in: i64) -> Answer {
        enter(self.server, by, &self.estate.path, starts_in, ends_in)
    }

    /// Changes one of the current term's settings.
    fn set(&self, by: &Person<'_>, field: &str, value: Value) -> Answer {
        set(by, &self.estate.community, field, value)
    }

    /// Confirms or rejects the newest proposal.
    fn decide(&self, by: &Person<'_>, verb: &str) -> Answer {
        decide(by, &self.estate.path, verb)
    }

    pub(super) fn invite_caretaker(&self) -> Answer {
        self.supervisor.post(&format!("{}/invitations", self.estate.term), &json!({}))
    }

    pub(super) fn bring_caretaker(&self) -> Person<'s> {
        self.server
            .accept_invitation(&secret(self.invite_caretaker().ok(201)["link"].as_str().unwrap()))
    }
}

fn enter(server: &Server, by: &Person<'_>, estate: &str, starts_in: i64, ends_in: i64) -> Answer {
    let members =
        json!([{ "name": "冯十", "office": "director" }, { "name": "褚林" }, { "name": "钱八" }]);
    let term = json!({
        "starts_on": day(server, starts_in),
        "ends_on": day(server, ends_in),
        "seats": 3,
        "members": members
    });
    by.post(&format!("{estate}/terms"), &term)
}

pub(super) fn set(by: &Person<'_>, community: &str, field: &str, value: Value) -> Answer {
    let term = current(by, community);
    let mut body = json!({
        "starts_on": term["starts_on"],
        "ends_on": term["ends_on"],
        "director": term["members"][0]["id"]
    });
    body[field] = value;
    let path = format!("/api/v1/communities/{community}/terms/{}", term["id"].as_str().unwrap());
    by.put(&path, &format!("\"{}\"", term["version"]), &body)
}

fn proposals(reader: &Person<'_>, estate: &str) -> Vec<Value> {
    reader.get(&format!("{estate}/term-proposals")).ok(200)["proposals"].as_array().unwrap().clone()
}

pub(super) fn decide(by: &Person<'_>, estate: &str, verb: &str) -> Answer {
    let newest = proposals(by, estate).pop().unwrap();
    by.request(
        "POST",
        &format!("{estate}/term-proposals/{}/{verb}", newest["id"].as_str().unwrap()),
    )
    .send()
}

fn has_approval_task(person: &Person<'_>) -> bool {
    person.get("/api/v1/work").text.contains("term_proposals")
}

fn a_term_entered_by_the_subdistrict_office_needs_the_chairs_or_operators_approval(
    server: &Server,
) {
    let working = Working::new(server, 900);
    let Working { estate, operator, director, member, .. } = &working;
    let street = offices::create(operator, "street", "湖滨街道", None);
    offices::assign(operator, &estate.community, &street);
    let clerk = server.accept_invitation(&offices::invite(operator, &street));

    assert_eq!(working.enter(&clerk, 0, 1000).ok(202)["id"], estate.first["id"]);
    assert!(
        !estate.public("terms/current").contains("冯十")
            && !estate.public("board").contains("冯十")
    );
    assert_eq!(
        [director, operator, member, &clerk, &working.supervisor].map(has_approval_task),
        [true, true, false, false, false]
    );
    assert!(proposals(operator, &estate.path)[0]["text"].as_str().unwrap().contains("主任：冯十"));

    working.decide(&clerk, "confirm").problem(403, "not_second_party");
    working.decide(&working.supervisor, "confirm").problem(403, "not_second_party");
    working.decide(member, "confirm").problem(403, "forbidden");
    working.decide(director, "reject").ok(204);
    assert!(!has_approval_task(director) && working.term()["id"] == estate.first["id"]);

    // A confirmed term cannot be "corrected" without another approval.
    working.enter(&clerk, 0, 1000).ok(202);
    working.decide(operator, "confirm").ok(204);
    let next = working.term();
    assert_eq!(
        (names(&next, "sitting"), &next["unconfirmed"]),
        (vec!["冯十", "褚林", "钱八"], &json!(false))
    );
    working.enter(&clerk, -1, 1000).ok(202);
    working.set(&clerk, "ends_on", json!(day(server, 1))).ok(202);

    // The handover needs no further approval.
    let term = format!("{}/terms/{}", estate.path, next["id"].as_str().unwrap());
    let link = clerk
        .post(&format!("{term}/invitations"), &json!({ "member": next["members"][0]["id"] }))
        .ok(201);
    let successor = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    clerk.request("POST", &format!("{term}/hand-over")).send().ok(204);
    assert_eq!(
        [director, member, &successor].map(|person| estate.has_access(person)),
        [false, false, true]
    );
}

fn the_subdistrict_office_cannot_dismantle_a_committee_step_by_step(server: &Server) {
    let mut working = Working::new(server, 900);
    let Working { estate, director, member, supervisor, .. } = &working;
    estate.record(supervisor, "resigned", "张三").ok(202);
    working.set(supervisor, "ends_on", json!(day(server, -1))).ok(202);
    let seat = format!("{}/members/{}", estate.term, estate.id("王小明").as_str().unwrap());
    supervisor.request("PUT", &seat).json(&json!({ "name": "冯十" })).send().ok(202);

    // Resignations need no approval unless they would dissolve the committee.
    for name in ["赵六", "孙七"] {
        estate.record(supervisor, "resigned", name).ok(201);
    }
    estate.record(supervisor, "resigned", "王小明").ok(202);
    supervisor.post(&format!("{}/members", estate.term), &json!({ "name": "褚林" })).ok(202);
    assert_eq!(names(&working.term(), "sitting"), ["张三", "李四", "王小明"]);
    working.invite_caretaker().problem(403, "no_caretaker_needed");

    working.decide(director, "confirm").ok(204);
    assert_eq!(names(&working.term(), "sitting"), ["张三", "李四", "王小明", "褚林"]);

    // A caretaker has the chair role but counts as part of the subdistrict office.
    estate.begin(member, &json!({ "purpose": "renewal" })).ok(201);
    let caretaker = working.bring_caretaker();
    working.decide(&caretaker, "confirm").problem(403, "not_second_party");
    working.enter(&caretaker, 0, 1000).ok(202);
    working.decide(supervisor, "confirm").problem(403, "not_second_party");

    working.set(&caretaker, "director", estate.id("王小明")).ok(202);
    let directors_seat = format!("{}/members/{}", estate.term, estate.id("张三").as_str().unwrap());
    caretaker
        .request("PUT", &directors_seat)
        .json(&json!({ "name": "张三", "account": caretaker.id }))
        .send()
        .ok(202);
    let invitations = format!("{}/invitations", estate.term);
    caretaker
        .post(&invitations, &json!({ "member": estate.id("张三") }))
        .problem(403, "chair_invites");

    let colleague = format!("{}/staff/{}", estate.path, member.id);
    caretaker
        .request("DELETE", &format!("{colleague}/roles/member"))
        .header("If-Match", "\"1\"")
        .send()
        .problem(403, "not_superior");
    caretaker.request("POST", &format!("{colleague}/reset")).send().problem(403, "not_superior");
    assert_eq!(working.term()["members"][0]["account"], json!(director.id));

    working.wait(31);
    assert!(proposals(&working.director, &working.estate.path).is_empty());
}

fn a_supervisor_cannot_replace_a_chair_whose_account_is_not_linked_to_a_seat(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let chair = operator.add_staff(&community, "chair");
    let supervisor = operator.add_staff(&community, "supervisor");
    let helper = chair.add_staff(&community, "member");
    let estate = Estate::new(server, &chair, &community, &SEVEN[..5], &[], 900);

    supervisor
        .post(&format!("{}/invitations", estate.term), &json!({ "member": estate.id("张三") }))
        .problem(403, "chair_invites");

    let seat = format!("{}/members/{}", estate.term, estate.id("张三").as_str().unwrap());
    let link = |to: &Person<'_>| {
        supervisor.request("PUT", &seat).json(&json!({ "name": "张三", "account": to.id })).send()
    };
    link(&helper).ok(202);
    set(&supervisor, &community, "director", estate.id("李四")).ok(202);
    estate.hand_over(&supervisor).problem(409, "no_successor");
    link(&chair).ok(200);
}

fn extending_a_term_needs_a_supervisors_approval(server: &Server) {
    let mut working = Working::new(server, 1);
    let overview = offices::supervise(server, &working.estate.community);
    working.set(&working.director, "ends_on", json!(day(server, 900))).ok(202);
    working.decide(&working.director, "reject").ok(204);

    working.enter(&working.director, 1, 1800).ok(202);
    assert_eq!(working.term()["ends_on"], day(server, 1));
    assert_eq!(
        [&working.supervisor, &working.operator, &working.director].map(has_approval_task),
        [true, false, false]
    );
    assert_eq!(offices::read_first_row(server, &overview)["has_term_proposal"], true);
    working.decide(&working.operator, "confirm").problem(403, "not_second_party");

    // Holding a second role does not let anyone approve their own proposal.
    let link = working.operator.invite(&working.estate.community, "supervisor");
    let joined = working.director.post("/api/v1/invitations/join", &json!({ "secret": link }));
    assert!(joined.status < 300, "{}", joined.text);
    working.decide(&working.director, "confirm").problem(403, "not_second_party");

    // The proposal can still be confirmed after the old term has ended.
    working.wait(3);
    working.decide(&working.supervisor, "confirm").ok(204);
    assert_eq!(
        (&working.term()["number"], &working.term()["has_ended"]),
        (&json!(2), &json!(false))
    );
    assert!(working.estate.public("terms/current").contains("\"unconfirmed\":false"));
}

fn without_a_supervisor_a_term_takes_effect_and_is_marked_unconfirmed(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let chair = operator.add_staff(&community, "chair");
    let estate = Estate::new(server, &chair, &community, &SEVEN[..5], &[], 1);
    assert!(estate.public("terms/current").contains("\"unconfirmed\":false"));

    let next = enter(server, &chair, &estate.path, 1, 1800).ok(201);
    assert!(estate.public("terms/current").contains("\"unconfirmed\":true"));
    assert!(
        estate
            .public(&format!("board/{}", next["notice"].as_str().unwrap()))
            .contains("未经街道确认")
    );

    // Entering the term again does not remove the unconfirmed mark.
    assert_eq!(enter(server, &chair, &estate.path, 0, 1800).ok(201)["unconfirmed"], true);

    decide(&chair, &estate.path, "reject").problem(403, "not_second_party");
    decide(&operator, &estate.path, "confirm").problem(403, "not_second_party");
    decide(&operator.add_staff(&community, "supervisor"), &estate.path, "confirm").ok(204);
    assert!(estate.public("terms/current").contains("\"unconfirmed\":false"));
}

fn a_mistyped_year_can_be_corrected_on_the_same_day(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let [chair, colleague, _] =
        ["chair", "chair", "supervisor"].map(|role| operator.add_staff(&community, role));
    let estate = Estate::new(server, &chair, &community, &SEVEN[..5], &[], -30);
    assert_eq!(
        (&estate.first["has_ended"], &estate.first["outlook"]["may_correct"]),
        (&json!(true), &json!(true))
    );

    set(&colleague, &community, "ends_on", json!(day(server, 335))).problem(409, "term_ended");
    assert_eq!(
        set(&chair, &community, "ends_on", json!(day(server, 335))).ok(200)["has_ended"],
        false
    );

    // On a later day, a correction can restore the original end date but needs approval to extend
    // it.
    server.wait(DAY);
    let chair = server.sign_in(&chair.login, PASSWORD);
    set(&chair, &community, "ends_on", json!(day(server, -30))).ok(200);
    set(&chair, &community, "ends_on", json!(day(server, 335))).ok(202);
    enter(server, &chair, &estate.path, -500, 1000).ok(202);
    set(&chair, &community, "ends_on", json!(day(server, 334))).ok(200);
    set(&chair, &community, "ends_on", json!(day(server, -30))).ok(200);

    server.wait(DAY);
    set(&server.sign_in(&chair.login, PASSWORD), &community, "ends_on", json!(day(server, 100)))
        .problem(409, "term_ended");
}

fn a_chair_cannot_add_members_alone_and_roll_edits_cannot_dissolve_the_committee(server: &Server) {
    let working = Working::new(server, 900);
    let Working { estate, director, member, .. } = &working;
    estate.record(director, "resigned", "孙七").ok(201);
    director.post(&format!("{}/members", estate.term), &json!({ "name": "冯十" })).ok(202);
    let seat = format!("{}/members/{}", estate.term, estate.id("赵六").as_str().unwrap());
    director.request("PUT", &seat).json(&json!({ "name": "褚林" })).send().ok(202);
    assert_eq!(names(&working.term(), "sitting"), ["张三", "李四", "王小明", "赵六"]);

    for (room, name, person) in [("104", "甲一", 204), ("103", "乙二", 203)] {
        let buyer =
            json!({ "name": name, "id_number": crate::voting::casting::world::number(person) });
        estate.correct_owner(member, room, &buyer);
    }
    let term = working.term();
    assert_eq!(
        (names(&term, "sitting"), &term["members"][2]["in_doubt"]),
        (vec!["张三", "李四", "王小明"], &json!(true))
    );
}

stories!(
    a_term_entered_by_the_subdistrict_office_needs_the_chairs_or_operators_approval,
    the_subdistrict_office_cannot_dismantle_a_committee_step_by_step,
    a_supervisor_cannot_replace_a_chair_whose_account_is_not_linked_to_a_seat,
    extending_a_term_needs_a_supervisors_approval,
    without_a_supervisor_a_term_takes_effect_and_is_marked_unconfirmed,
    a_mistyped_year_can_be_corrected_on_the_same_day,
    a_chair_cannot_add_members_alone_and_roll_edits_cannot_dissolve_the_committee
);

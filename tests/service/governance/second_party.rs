//! A manually entered change to who controls a committee takes effect only after a second approver
//! confirms it.

use crate::builders::approvals::{decide, enter, proposals, set};
use crate::builders::terms::update_member;
use crate::builders::terms::{day, names};
use crate::builders::{SEVEN, TermCommunity, Working, offices};
use crate::prelude::*;
use crate::support::server::secret;

fn has_approval_task(person: &Person<'_>) -> bool {
    person.get("/api/v1/work").text.contains("term_proposals")
}

fn a_term_entered_by_the_subdistrict_office_needs_the_chairs_or_operators_approval(
    server: &Server,
) {
    let working = Working::new(server, 900);
    let Working { community, operator, director, member, .. } = &working;
    let street = offices::create(operator, "street", "湖滨街道", None);
    offices::assign(operator, &community.id, &street);
    let clerk = server.accept_invitation(&offices::invite(operator, &street));

    assert_eq!(working.enter(&clerk, 0, 1000).ok(202)["id"], community.first["id"]);
    assert!(
        !community.public("terms/current").contains("冯十")
            && !community.public("board").contains("冯十")
    );
    assert_eq!(
        [director, operator, member, &clerk, &working.supervisor].map(has_approval_task),
        [true, true, false, false, false]
    );
    assert!(
        proposals(operator, &community.path)[0]["text"].as_str().unwrap().contains("主任：冯十")
    );

    working.decide(&clerk, "confirm").problem(403, "not_second_party");
    working.decide(&working.supervisor, "confirm").problem(403, "not_second_party");
    working.decide(member, "confirm").problem(403, "forbidden");
    working.decide(director, "reject").ok(204);
    assert!(!has_approval_task(director) && working.term()["id"] == community.first["id"]);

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
    let term = format!("{}/terms/{}", community.path, next["id"].as_str().unwrap());
    let link = clerk
        .post(&format!("{term}/invitations"), &json!({ "member": next["members"][0]["id"] }))
        .ok(201);
    let successor = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    clerk.request("POST", &format!("{term}/hand-over")).send().ok(204);
    assert_eq!(
        [director, member, &successor].map(|person| community.has_access(person)),
        [false, false, true]
    );
}

fn the_subdistrict_office_cannot_dismantle_a_committee_step_by_step(server: &Server) {
    let mut working = Working::new(server, 900);
    let Working { community, director, member, supervisor, .. } = &working;
    community.record(supervisor, "resigned", "张三").ok(202);
    working.set(supervisor, "ends_on", json!(day(server, -1))).ok(202);
    let seat =
        format!("{}/members/{}", community.term, community.member_id("王小明").as_str().unwrap());
    update_member(supervisor, &seat, &json!({ "name": "冯十" })).ok(202);

    // Resignations need no approval unless they would dissolve the committee.
    for name in ["赵六", "孙七"] {
        community.record(supervisor, "resigned", name).ok(201);
    }
    community.record(supervisor, "resigned", "王小明").ok(202);
    supervisor.post(&format!("{}/members", community.term), &json!({ "name": "褚林" })).ok(202);
    assert_eq!(names(&working.term(), "sitting"), ["张三", "李四", "王小明"]);
    working.invite_caretaker().problem(403, "no_caretaker_needed");

    working.decide(director, "confirm").ok(204);
    assert_eq!(names(&working.term(), "sitting"), ["张三", "李四", "王小明", "褚林"]);

    // A caretaker has the chair role but counts as part of the subdistrict office.
    community.begin(member, &json!({ "purpose": "renewal" })).ok(201);
    let caretaker = working.bring_caretaker();
    working.decide(&caretaker, "confirm").problem(403, "not_second_party");
    working.enter(&caretaker, 0, 1000).ok(202);
    working.decide(supervisor, "confirm").problem(403, "not_second_party");

    working.set(&caretaker, "director", community.member_id("王小明")).ok(202);
    let directors_seat =
        format!("{}/members/{}", community.term, community.member_id("张三").as_str().unwrap());
    update_member(&caretaker, &directors_seat, &json!({ "name": "张三", "account": caretaker.id }))
        .ok(202);
    let invitations = format!("{}/invitations", community.term);
    caretaker
        .post(&invitations, &json!({ "member": community.member_id("张三") }))
        .problem(403, "chair_invites");

    let colleague = format!("{}/staff/{}", community.path, member.id);
    caretaker
        .request("DELETE", &format!("{colleague}/roles/member"))
        .header("If-Match", "\"1\"")
        .send()
        .problem(403, "not_superior");
    caretaker.request("POST", &format!("{colleague}/reset")).send().problem(403, "not_superior");
    assert_eq!(working.term()["members"][0]["account"], json!(director.id));

    working.wait(31);
    assert!(proposals(&working.director, &working.community.path).is_empty());
}

fn a_supervisor_cannot_replace_a_chair_whose_account_is_not_linked_to_a_seat(server: &Server) {
    let Community { operator, chair, id: community_id, .. } = Community::new(server);
    let supervisor = operator.add_staff(&community_id, "supervisor");
    let helper = chair.add_staff(&community_id, "member");
    let community = TermCommunity::new(server, &chair, &community_id, &SEVEN[..5], &[], 900);

    supervisor
        .post(
            &format!("{}/invitations", community.term),
            &json!({ "member": community.member_id("张三") }),
        )
        .problem(403, "chair_invites");

    let seat =
        format!("{}/members/{}", community.term, community.member_id("张三").as_str().unwrap());
    let link = |to: &Person<'_>| {
        update_member(&supervisor, &seat, &json!({ "name": "张三", "account": to.id }))
    };
    link(&helper).ok(202);
    set(&supervisor, &community_id, "director", community.member_id("李四")).ok(202);
    community.hand_over(&supervisor).problem(409, "no_successor");
    link(&chair).ok(200);
}

fn extending_a_term_needs_a_supervisors_approval(server: &Server) {
    let mut working = Working::new(server, 1);
    let overview = offices::supervise(server, &working.community.id);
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
    let link = working.operator.invite(&working.community.id, "supervisor");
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
    assert!(working.community.public("terms/current").contains("\"unconfirmed\":false"));
}

fn without_a_supervisor_a_term_takes_effect_and_is_marked_unconfirmed(server: &Server) {
    let Community { operator, chair, id: community_id, .. } = Community::new(server);
    let community = TermCommunity::new(server, &chair, &community_id, &SEVEN[..5], &[], 1);
    assert!(community.public("terms/current").contains("\"unconfirmed\":false"));

    let next = enter(server, &chair, &community.path, 1, 1800).ok(201);
    assert!(community.public("terms/current").contains("\"unconfirmed\":true"));
    assert!(
        community
            .public(&format!("board/{}", next["notice"].as_str().unwrap()))
            .contains("未经街道确认")
    );

    // Entering the term again does not remove the unconfirmed mark.
    assert_eq!(enter(server, &chair, &community.path, 0, 1800).ok(201)["unconfirmed"], true);

    decide(&chair, &community.path, "reject").problem(403, "not_second_party");
    decide(&operator, &community.path, "confirm").problem(403, "not_second_party");
    decide(&operator.add_staff(&community_id, "supervisor"), &community.path, "confirm").ok(204);
    assert!(community.public("terms/current").contains("\"unconfirmed\":false"));
}

fn a_mistyped_year_can_be_corrected_on_the_same_day(server: &Server) {
    let operator = server.operator();
    let community_id = operator.create_community("湖光小区");
    let [chair, colleague, _] =
        ["chair", "chair", "supervisor"].map(|role| operator.add_staff(&community_id, role));
    let community = TermCommunity::new(server, &chair, &community_id, &SEVEN[..5], &[], -30);
    assert_eq!(
        (&community.first["has_ended"], &community.first["outlook"]["may_correct"]),
        (&json!(true), &json!(true))
    );

    set(&colleague, &community_id, "ends_on", json!(day(server, 335))).problem(409, "term_ended");
    assert_eq!(
        set(&chair, &community_id, "ends_on", json!(day(server, 335))).ok(200)["has_ended"],
        false
    );

    // On a later day, a correction can restore the original end date but needs approval to extend
    // it.
    server.wait(DAY);
    let chair = server.sign_in(&chair.login, PASSWORD);
    set(&chair, &community_id, "ends_on", json!(day(server, -30))).ok(200);
    set(&chair, &community_id, "ends_on", json!(day(server, 335))).ok(202);
    enter(server, &chair, &community.path, -500, 1000).ok(202);
    set(&chair, &community_id, "ends_on", json!(day(server, 334))).ok(200);
    set(&chair, &community_id, "ends_on", json!(day(server, -30))).ok(200);

    server.wait(DAY);
    set(&server.sign_in(&chair.login, PASSWORD), &community_id, "ends_on", json!(day(server, 100)))
        .problem(409, "term_ended");
}

fn a_chair_cannot_add_members_alone_and_roll_edits_cannot_dissolve_the_committee(server: &Server) {
    let working = Working::new(server, 900);
    let Working { community, director, member, .. } = &working;
    community.record(director, "resigned", "孙七").ok(201);
    director.post(&format!("{}/members", community.term), &json!({ "name": "冯十" })).ok(202);
    let seat =
        format!("{}/members/{}", community.term, community.member_id("赵六").as_str().unwrap());
    update_member(director, &seat, &json!({ "name": "褚林" })).ok(202);
    assert_eq!(names(&working.term(), "sitting"), ["张三", "李四", "王小明", "赵六"]);

    for (room, name, person) in [("104", "甲一", 204), ("103", "乙二", 203)] {
        let buyer = json!({ "name": name, "id_number": crate::builders::rolls::number(person) });
        community.correct_owner(member, room, &buyer);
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

//! Tests that a mistake on the roll does not cost a committee member the seat.

use crate::builders::terms::update_member;
use crate::builders::terms::{current, member, names};
use crate::builders::{TermCommunity, find_task, import_without_ids, list_kinds, read_list};
use crate::prelude::*;

const MEMBERS: [&str; 6] = ["张三", "李四", "王五", "赵六", "孙七", "周八"];

fn set_up(server: &Server) -> (TermCommunity<'_>, Person<'_>) {
    let (id, chair) = create_community(server);

    let mut file = String::from("楼栋,单元,房号,专有面积,权利人姓名\n1,1,201,80,冯十\n");
    for (room, name) in (101..).zip(MEMBERS) {
        file.push_str(&format!("1,1,{room},80,{name}\n"));
    }
    import_without_ids(&chair, &id, file.as_bytes());

    let community = TermCommunity::new(server, &chair, &id, &MEMBERS, &["冯十"], 700);
    (community, chair)
}

/// Enters the wrong owner for 李四's flat, which ends her membership.
fn unseat_by_mistake(server: &Server) -> (TermCommunity<'_>, Person<'_>) {
    let (community, chair) = set_up(server);
    community.correct_owner(&chair, "102", &json!({ "name": "吴兰" }));
    assert_eq!(names(&current(&chair, &community.id), "left"), ["李四"]);
    assert!(!list_kinds(&read_list(&chair, &community.id)).contains(&"reinstate_member"));
    (community, chair)
}

/// Does what the task says, and returns the term.
#[track_caller]
fn follow_task(community: &TermCommunity<'_>, chair: &Person<'_>) -> Value {
    let tasks = read_list(chair, &community.id);
    for contrary in ["record_sale", "fill_seat", "return_papers"] {
        assert!(!list_kinds(&tasks).contains(&contrary), "{contrary} in {tasks}");
    }

    let event = find_task(&tasks, "reinstate_member")["subject"].as_str().unwrap();
    chair.request("DELETE", &format!("{}/events/{event}", community.term)).send().ok(204);
    current(chair, &community.id)
}

fn the_preview_of_a_correction_names_the_member_who_would_lose_the_flat(server: &Server) {
    let (community, chair) = set_up(server);
    let units = format!("{}/roll/units", community.path);
    let preview = |owners: Value| {
        let unit = chair.get(&format!("{units}?q=102")).ok(200)["items"][0]["id"].take();
        let path = format!("{units}/{}/preview", unit.as_str().unwrap());
        let body = json!({ "owners": owners, "reason": "核对产权证" });
        chair.post(&path, &body).ok(200)["affected_members"].take()
    };

    assert_eq!(preview(json!([{ "name": "吴兰" }])), json!(["李四"]));
    assert_eq!(preview(json!([{ "name": "吴兰" }, { "name": "李四" }])), Value::Null);

    let id_number = "990104196705178472";
    community.correct_owner(&chair, "102", &json!({ "name": "李四", "id_number": id_number }));
    assert_eq!(preview(json!([{ "name": "李泗", "id_number": id_number }])), Value::Null);
}

fn correcting_the_roll_reinstates_the_member(server: &Server) {
    let (community, chair) = unseat_by_mistake(server);
    community.correct_owner(&chair, "102", &json!({ "name": "李四" }));

    assert_eq!(current(&chair, &community.id)["members"], community.first["members"]);
    assert!(community.public("board").contains("更正：业主委员会成员变动公告（李四）"));
    assert!(!list_kinds(&read_list(&chair, &community.id)).contains(&"reinstate_member"));
}

fn the_roll_does_not_undo_a_sale_that_a_person_recorded(server: &Server) {
    let (community, chair) = set_up(server);
    community.record(&chair, "sold_flat", "李四").ok(201);
    for name in ["吴兰", "李四"] {
        community.correct_owner(&chair, "102", &json!({ "name": name }));
    }

    assert_eq!(names(&current(&chair, &community.id), "left"), ["李四"]);
}

fn an_alternate_gives_the_seat_back_first(server: &Server) {
    let (community, chair) = unseat_by_mistake(server);
    community.record(&chair, "stepped_in", "冯十").ok(201);
    community.correct_owner(&chair, "102", &json!({ "name": "李四" }));

    assert_eq!(names(&follow_task(&community, &chair), "alternate"), ["冯十"]);
    assert_eq!(names(&follow_task(&community, &chair), "sitting"), MEMBERS);
}

fn a_typo_in_ones_own_flat_can_be_corrected(server: &Server) {
    let (community, chair) = set_up(server);
    let links = ["张三", "李四"].map(|name| community.invite(&chair, name));
    let people = links.map(|link| server.accept_invitation(&link));
    community.hand_over(&chair).ok(204);

    for (person, (room, name)) in people.iter().zip([("101", "张三"), ("102", "李四")]) {
        let read_seat = || member(&current(person, &community.id), name);

        community.correct_owner(person, room, &json!({ "name": "吴兰" }));
        assert_eq!(read_seat()["standing"], "sitting");
        assert_eq!(read_seat()["in_doubt"], true);

        community.correct_owner(person, room, &json!({ "name": name }));
        assert_eq!(read_seat()["in_doubt"], false);
    }
}

fn a_director_cannot_pass_the_seat_to_the_buyer_alone(server: &Server) {
    let (community, chair) = set_up(server);
    server.sign_in("person-0", PASSWORD).add_staff(&community.id, "supervisor");
    let director = server.accept_invitation(&community.invite(&chair, "张三"));
    community.hand_over(&chair).ok(204);
    community.correct_owner(&director, "101", &json!({ "name": "吴兰" }));

    let id = community.member_id("张三");
    let seat = format!("{}/members/{}", community.term, id.as_str().unwrap());
    let buyer = json!({ "name": "吴兰", "unit": { "building": "1", "stair": "1", "room": "101" } });
    update_member(&director, &seat, &buyer).ok(202);
    assert_eq!(names(&current(&director, &community.id), "sitting"), MEMBERS);
}

stories!(
    the_preview_of_a_correction_names_the_member_who_would_lose_the_flat,
    a_director_cannot_pass_the_seat_to_the_buyer_alone,
    a_typo_in_ones_own_flat_can_be_corrected,
    correcting_the_roll_reinstates_the_member,
    the_roll_does_not_undo_a_sale_that_a_person_recorded,
    an_alternate_gives_the_seat_back_first
);

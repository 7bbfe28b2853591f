//! Tests of the committee handover, covering its printed form, the notice to outgoing staff, and
//! role titles.

use crate::builders::terms::{day, member, term_body};
use crate::builders::{SEVEN, TermCommunity, find_task, read_first_row, read_list, supervise};
use crate::prelude::*;
use crate::support::server::secret;

/// Returns whether this person sees committee titles (主任, 委员), and which post they hold.
fn read_titles(person: &Person<'_>) -> Value {
    let community = &person.get("/api/v1/work").ok(200)["communities"][0];
    json!([community["has_committee"] == true, community["seat"]])
}

fn read_own_hand_overs(person: &Person<'_>) -> Value {
    person.get("/api/v1/me/hand-overs").ok(200)["hand_overs"].clone()
}

fn a_handover_has_a_form_to_sign_and_outgoing_staff_see_who_took_over(server: &Server) {
    let (community_id, leader) = create_community(server);
    let helper = leader.add_staff(&community_id, "member");
    let teller = leader.add_staff(&community_id, "teller");
    let community = TermCommunity::new(server, &leader, &community_id, &SEVEN, &[], 1000);
    let director = server.accept_invitation(&community.invite(&leader, "张三"));
    let print = |person: &Person<'_>| person.get(&format!("{}/hand-over/print", community.term));
    let leader_name = leader.get("/api/v1/me").ok(200)["name"].as_str().unwrap().to_owned();

    let before = print(&leader).text;
    for words in [
        "交接单",
        "湖光小区",
        leader_name.as_str(),
        "本届业主委员会（张三）",
        "印章",
        "移交人",
        "接收人",
        "点“完成交接”",
    ] {
        assert!(before.contains(words), "{words}");
    }
    print(&teller).problem(403, "forbidden");
    assert_eq!(read_own_hand_overs(&leader), json!([]));

    community.hand_over(&director).ok(204);
    let own = json!([{
        "community": community_id,
        "community_name": "湖光小区",
        "day": day(server, 0),
        "taken_by": "张三"
    }]);
    assert_eq!(
        [&leader, &helper, &teller, &director].map(read_own_hand_overs),
        [own.clone(), own, json!([]), json!([])]
    );

    let after = print(&director).text;
    assert!(after.contains(&leader_name) && after.contains("权限已于"), "{after}");
}

fn role_titles_depend_on_whether_a_committee_has_taken_over(server: &Server) {
    let (community_id, leader) = create_community(server);
    let teller = leader.add_staff(&community_id, "teller");
    assert_eq!(read_titles(&leader), json!([false, null]));

    let community = TermCommunity::new(server, &leader, &community_id, &SEVEN, &[], 1000);
    let director = server.accept_invitation(&community.invite(&leader, "张三"));
    let link = community.invite(&leader, "李四");
    let looked = server
        .request("POST", "/api/v1/invitations/look")
        .json(&json!({ "secret": link }))
        .send()
        .ok(200);
    assert_eq!(looked["has_committee"], true);

    let member = server.accept_invitation(&link);
    assert_eq!([&leader, &teller].map(read_titles), [json!([false, null]), json!([false, null])]);
    assert_eq!(
        [&director, &member].map(read_titles),
        [json!([true, "director"]), json!([true, "member"])]
    );

    community.hand_over(&leader).ok(204);
    assert_eq!(read_titles(&teller), json!([true, null]));
}

fn a_completed_handover_task_does_not_reappear_when_a_member_joins(server: &Server) {
    let (community, leader) = create_community(server);
    let office = supervise(server, &community);

    let mut members = ["张三", "李四", "赵六", "孙七", "钱八"].map(|name| json!({ "name": name }));
    members[0]["office"] = json!("director");
    let terms = format!("/api/v1/communities/{community}/terms");
    let body = term_body(server, 0..1000, 5, &members);
    let term = leader.post(&terms, &body).ok(201);
    let path = format!("{terms}/{}", term["id"].as_str().unwrap());

    // Read the handover tasks from both the community's list and the office's overview.
    let read_handover_tasks = |person: &Person<'_>| {
        [read_list(person, &community), read_first_row(server, &office)].map(|list| {
            let kinds =
                list["tasks"].as_array().unwrap().iter().map(|task| task["kind"].as_str().unwrap());
            kinds
                .filter(|kind| ["invite_director", "hand_over"].contains(kind))
                .collect::<Vec<_>>()
                .join(" ")
        })
    };
    assert_eq!(read_handover_tasks(&leader), ["invite_director"; 2]);

    let invitation = leader
        .post(&format!("{path}/invitations"), &json!({ "member": member(&term, "张三")["id"] }))
        .ok(201);
    for list in [read_list(&leader, &community), read_first_row(server, &office)] {
        assert_eq!(
            find_task(&list, "invite_director")["title"]["zh"],
            "已经邀请主任张三，还没有加入"
        );
    }

    let director = server.accept_invitation(&secret(invitation["link"].as_str().unwrap()));
    assert_eq!(read_handover_tasks(&leader), ["hand_over"; 2]);

    director.request("POST", &format!("{path}/hand-over")).send().ok(204);
    director.add_staff(&community, "member");
    assert_eq!(read_handover_tasks(&director), [""; 2]);
}

stories!(
    a_handover_has_a_form_to_sign_and_outgoing_staff_see_who_took_over,
    role_titles_depend_on_whether_a_committee_has_taken_over,
    a_completed_handover_task_does_not_reappear_when_a_member_joins
);

//! One link adds a canvasser, and a late one needs confirming only if a vote depends on her.

use super::{
    assert_linked, confirm, count_in_favour, make_chair_a_teller, open_proposal, prepare_with_team,
    publish,
};
use crate::builders::nominations::{OWNERS, form};
use crate::builders::notices::{begun, freeze_notice, record_posting};
use crate::builders::{Desk, find_task, read_disclosure, read_list};
use crate::prelude::*;
use crate::support::server::secret;

const NAME: &str = "孙红";

fn invite(person: &Person<'_>, community: &str, poll: &str, role: &str) -> Answer {
    let body = json!({ "role": role, "name": NAME, "buildings": ["1"], "poll": poll });
    person.post(&format!("/api/v1/communities/{community}/invitations"), &body)
}

fn create_link(poll: &Announced<'_>) -> String {
    let created = invite(&poll.chair, &poll.community, &poll.poll, "canvasser").ok(201);
    secret(created["link"].as_str().unwrap())
}

fn add_canvasser<'s>(desk: &Desk<'s>) -> Person<'s> {
    desk.server.accept_invitation_as(&create_link(&desk.open.poll), NAME)
}

fn record_visit(open: &Open<'_>, canvasser: &Person<'_>) {
    let visit = json!({
        "id": "0".repeat(32),
        "number": open.voters[0].number,
        "outcome": "nobody_home",
        "at": open.server.now().to_string()
    });
    canvasser.post(&format!("{}/visits", open.poll.path), &visit).ok(200);
}

fn needs_confirming(desk: &Desk<'_>) -> bool {
    desk.open.has_own_task(&desk.tellers[0], "confirm_colleague")
}

fn has_offer(poll: &Announced<'_>) -> bool {
    read_list(&poll.chair, &poll.community).to_string().contains("add_canvassers")
}

fn a_canvasser_who_joins_in_time_is_in_the_meeting_notice(server: &Server) {
    let mut item = matter("是否换物业");
    item["text"] = json!("合同到期以后另选一家。");
    let (mut poll, [colleague, _]) = prepare_with_team(server, 51, item);
    record_posting(&poll.chair, &freeze_notice(&poll.chair, &poll.path, "roll"));
    poll.wait(server, 13 * DAY);
    let read_task = |kind| find_task(&read_list(&poll.chair, &poll.community), kind).to_string();
    assert!(read_task("add_canvassers").contains("请三长帮忙上门"));
    assert!(read_task("announce").contains("要请三长上门的，请先添加"));

    let link = create_link(&poll);
    assert!(read_task("announce").contains("还有三长没有加入"));
    let canvasser = server.accept_invitation_as(&link, NAME);
    assert!(!has_offer(&poll));

    let staff = poll.chair.get(&format!("/api/v1/communities/{}/staff", poll.community)).ok(200);
    let row = staff["items"].as_array().unwrap().iter().find(|row| row["account"] == canvasser.id);
    assert_eq!(row.unwrap()["buildings"], json!(["1"]));

    poll.wait(server, 1);
    poll.announce();
    let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
    assert!(draft.to_string().contains("上门的工作人员：孙红。"), "{draft}");
    let colleague = server.sign_in(&colleague.login, PASSWORD);
    assert_eq!(super::list_questions(&colleague, &poll.path), Vec::<Value>::new());
}

fn canvassers_are_not_suggested_to_a_small_community_or_after_the_announcement(server: &Server) {
    let (mut poll, _) = prepare_with_team(server, 50, matter("是否续聘物业"));
    assert!(!has_offer(&poll));
    create_link(&poll);
    assert!(has_offer(&poll));

    poll.wait(server, 13 * DAY);
    poll.announce();
    assert!(!has_offer(&poll));
}

fn a_late_canvasser_who_only_visits_is_named_but_needs_no_confirmation(server: &Server) {
    let mut desk = open_proposal(server);
    record_visit(&desk.open, &add_canvasser(&desk));
    assert!(!needs_confirming(&desk));

    desk.open.vote_in_favour(&desk.tellers[0], 3);
    desk.closes();
    publish(&mut desk.open);
    let disclosure = read_disclosure(&desk.open);
    assert_eq!(disclosure["clean"], true, "{disclosure}");
    assert!(
        disclosure.to_string().contains("会议公告发出后增加的工作人员：孙红。"),
        "{disclosure}"
    );
}

fn an_approval_raises_the_task_and_the_result_says_who_was_confirmed_late(server: &Server) {
    let mut desk = open_proposal(server);
    let canvasser = add_canvasser(&desk);
    let other = server.accept_invitation_as(&create_link(&desk.open.poll), "周平");
    let open = &desk.open;
    open.votes(&canvasser, 0, 0, 1);
    assert!(needs_confirming(&desk));

    confirm(&desk.tellers[0], &open.poll.path, "invitation", &canvasser).ok(200);
    assert!(!needs_confirming(&desk));
    open.votes(&canvasser, 1, 0, 1);
    open.votes(&other, 2, 0, 1);

    desk.closes();
    let notice = publish(&mut desk.open);
    let late: Vec<_> = notice.lines().filter(|line| line.contains("已经由同事当面确认")).collect();
    assert!(late.len() == 1 && late[0].contains(NAME) && !late[0].contains("周平"), "{notice}");
    assert_linked(&desk.open, &[NAME, "周平"], 2, "warning");
}

fn a_canvasser_whom_the_notice_does_not_name_is_linked_to_her_inviter(server: &Server) {
    let (mut poll, tellers) = prepare_with_team(server, 3, matter("是否续聘物业"));
    let named = server.accept_invitation_as(&create_link(&poll), "周平");
    let link = poll.chair.invite(&poll.community, "canvasser");
    let unnamed = server.accept_invitation_as(&link, NAME);
    poll.wait(server, 1);
    let desk = super::announce_and_open(server, poll, &tellers);
    let poll = &desk.open.poll;

    poll.office("DELETE", &named, "canvasser").ok(204);
    for canvasser in [&named, &unnamed] {
        poll.office("PUT", canvasser, "canvasser").ok(204);
    }
    let list_unconfirmed = || -> Vec<Value> {
        let questions = super::list_questions(&desk.tellers[0], &poll.path).into_iter();
        questions.map(|question| question["account"].clone()).collect()
    };
    assert_eq!(list_unconfirmed(), [json!(unnamed.id)]);

    confirm(&poll.chair, &poll.path, "invitation", &unnamed).problem(409, "same_person");
    confirm(&desk.tellers[0], &poll.path, "invitation", &unnamed).ok(200);
    assert!(list_unconfirmed().is_empty());
}

fn handing_out_a_ballot_matters_only_if_the_inviter_could_take_it_back(server: &Server) {
    let mut desk = open_proposal(server);
    let canvasser = add_canvasser(&desk);
    let open = &desk.open;
    let papers = format!("{}/papers", open.poll.path);
    desk.tellers[0].post(&papers, &json!({ "count": 1 })).ok(201);
    let voters = json!({ "voters": [{ "number": open.voters[0].number }], "handed": false });
    let serial = desk.does(0, "issue", &voters).ok(200)["papers"][0]["serial"].take();
    canvasser.post(&format!("{papers}/hand-over"), &json!({ "serial": serial })).ok(200);
    assert!(!needs_confirming(&desk));

    make_chair_a_teller(&open.poll);
    assert!(needs_confirming(&desk));
    super::receive(open, &open.poll.chair, &serial).ok(200);

    desk.closes();
    count_in_favour(&desk, 1);
    let notice = publish(&mut desk.open);
    assert!(notice.contains("有 1 张选票不能排除只由一人经手"), "{notice}");
}

fn removing_a_second_role_does_not_hide_a_late_account(server: &Server) {
    let desk = open_proposal(server);
    let poll = &desk.open.poll;
    let canvasser = add_canvasser(&desk);
    let link = poll.chair.invite(&poll.community, "member");
    canvasser.post("/api/v1/invitations/join", &json!({ "secret": link })).ok(204);

    let staff = format!("/api/v1/communities/{}/staff", poll.community);
    let role = format!("{staff}/{}/roles/member", canvasser.id);
    poll.chair.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    assert!(needs_confirming(&desk));
}

fn only_the_chair_invites_canvassers_to_her_own_uncounted_poll(server: &Server) {
    let mut desk = open_proposal(server);
    let poll = &desk.open.poll;
    let community = poll.community.clone();
    let id = poll.poll.clone();
    invite(&desk.open.sign_in_operator(), &community, &id, "canvasser").problem(403, "forbidden");
    invite(&poll.chair, &community, "unknown", "canvasser").problem(404, "not_found");
    for role in ["teller", "property_company"] {
        invite(&poll.chair, &community, &id, role).problem(422, "field_invalid");
    }
    let employee = json!({ "role": "canvasser", "property_staff": true, "poll": id });
    let refused =
        poll.chair.post(&format!("/api/v1/communities/{community}/invitations"), &employee);
    assert!(refused.text.contains("conflict_of_interest"), "{}", refused.text);

    desk.closes();
    let link = create_link(&desk.open.poll);
    publish(&mut desk.open);
    let poll = &desk.open.poll;
    assert_eq!(invite(&poll.chair, &community, &id, "canvasser").status, 409);

    let latecomer = server.accept_invitation_as(&link, NAME);
    let appointed = poll.chair.get(&format!("{}/staff", poll.path)).ok(200).to_string();
    assert!(!appointed.contains(&latecomer.id), "{appointed}");
}

fn a_nominee_cannot_accept_the_link(server: &Server) {
    let election = Election::nominating(server);
    let (room, _, phone) = OWNERS[0];
    election.nominate(room, &form());

    let id = election.path().rsplit('/').next().unwrap().to_owned();
    let created = invite(&election.chair, &election.community, &id, "canvasser").ok(201);
    let account = json!({
        "secret": secret(created["link"].as_str().unwrap()),
        "login": "nominee",
        "name": NAME,
        "phone": phone,
        "password": PASSWORD
    });
    server.post("/api/v1/invitations/accept", &account).problem(422, "candidate_serves");
}

stories!(
    a_canvasser_who_joins_in_time_is_in_the_meeting_notice,
    canvassers_are_not_suggested_to_a_small_community_or_after_the_announcement,
    a_late_canvasser_who_only_visits_is_named_but_needs_no_confirmation,
    an_approval_raises_the_task_and_the_result_says_who_was_confirmed_late,
    a_canvasser_whom_the_notice_does_not_name_is_linked_to_her_inviter,
    handing_out_a_ballot_matters_only_if_the_inviter_could_take_it_back,
    removing_a_second_role_does_not_hide_a_late_account,
    only_the_chair_invites_canvassers_to_her_own_uncounted_poll,
    a_nominee_cannot_accept_the_link,
);

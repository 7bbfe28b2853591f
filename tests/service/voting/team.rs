//! Naming the team of three, joining it, and changing it.

use crate::builders::drafts::election;
use crate::builders::notices::begun;
use crate::builders::{Stage, find_task, list_kinds, make_key, read_list};
use crate::prelude::*;
use crate::support::server::secret;

fn newcomer(name: &str) -> Value {
    json!({ "name": name, "side": "owners" })
}

fn colleague(person: &Person<'_>) -> Value {
    json!({ "account": person.id, "side": "owners" })
}

fn appoint_team(chair: &Person<'_>, poll: &str, colleagues: &[Value], key_holders: &str) -> Answer {
    let body =
        json!({ "chair_side": "office", "colleagues": colleagues, "key_holders": key_holders });
    chair.post(&format!("{poll}/team"), &body)
}

/// Returns the secrets of both invitations.
fn invite_team(chair: &Person<'_>, poll: &str) -> [String; 2] {
    let named = appoint_team(chair, poll, &[newcomer("刘敏"), newcomer("陈志远")], "team").ok(201);
    [0, 1].map(|index| secret(named["invitations"][index]["link"].as_str().unwrap()))
}

fn request_own_link(person: &Person<'_>, poll: &str) -> Answer {
    person.request("POST", &format!("{poll}/team/trustee-link")).send()
}

fn read_link_state(server: &Server, secret: &str) -> Value {
    server.post("/api/v1/invitations/look", &json!({ "secret": secret })).ok(200)["state"].clone()
}

fn has_task(person: &Person<'_>, community: &str, kind: &str) -> bool {
    list_kinds(&read_list(person, community)).contains(&kind)
}

fn one_invitation_grants_the_reviewer_teller_and_trustee_roles(server: &Server) {
    let Stage { chair, poll, community, .. } = Stage::new(server, &[election()]);
    assert_eq!(list_kinds(&read_list(&chair, &community))[0], "name_team");

    let members = invite_team(&chair, &poll).map(|link| server.accept_invitation(&link));

    let staff = chair.get(&format!("{poll}/staff")).ok(200);
    let tellers = staff["items"].as_array().unwrap();
    assert_eq!(tellers.len(), 2);
    for (member, name) in members.iter().zip(["刘敏", "陈志远"]) {
        assert!(tellers.iter().any(|row| row["account"] == member.id && row["role"] == "teller"));
        member.get(&format!("{poll}/nominations")).ok(200);
        assert_eq!(request_own_link(member, &poll).ok(201)["name"], name);
    }
    assert_eq!(chair.get(&format!("{poll}/trustees")).ok(200)["threshold"], 2);
    assert!(!has_task(&chair, &community, "name_team"));
}

fn tellers_who_have_not_joined_yet_need_not_be_chosen_again(server: &Server) {
    let poll = Announced::new(server);
    let [link, _] = invite_team(&poll.chair, &poll.path);
    server.accept_invitation(&link);

    assert!(has_task(&poll.chair, &poll.community, "name_team"));
    assert!(!has_task(&poll.chair, &poll.community, "name_tellers"));

    let open = Open::of(server, poll);
    let today = read_list(&open.poll.chair, &open.poll.community);
    assert_eq!(find_task(&today, "name_team")["title"]["zh"], "陈志远还没有加入");
}

fn a_restart_keeps_the_trustees_and_the_place_of_a_member_who_has_not_joined(server: &Server) {
    let poll = Announced::new(server);
    let [link, _] = invite_team(&poll.chair, &poll.path);
    let member = server.accept_invitation(&link);
    poll.step("cancel", &json!({ "reason": "日期定错了" }));

    let restarted = poll.chair.request("POST", &format!("{}/begin-again", poll.path)).send();
    let path = restarted.header("location").unwrap();
    assert_eq!(request_own_link(&member, path).ok(201)["name"], "刘敏");

    let renewed = poll.chair.request("POST", &format!("{path}/team/3/invitation")).send().ok(201);
    let latecomer = server.accept_invitation(&secret(renewed["link"].as_str().unwrap()));
    assert_eq!(request_own_link(&latecomer, path).ok(201)["name"], "陈志远");
}

fn one_account_cannot_fill_two_team_positions(server: &Server) {
    let Stage { chair, poll, .. } = Stage::new(server, &[election()]);
    appoint_team(&chair, &poll, &[colleague(&chair), newcomer("刘敏")], "team")
        .problem(409, "team_member_twice");

    let [first, second] = invite_team(&chair, &poll);
    let body = json!({ "secret": second });
    chair.post("/api/v1/invitations/join", &body).problem(409, "team_member_twice");
    server
        .accept_invitation(&first)
        .post("/api/v1/invitations/join", &body)
        .problem(409, "role_held");
    assert_eq!(read_link_state(server, &second), "good");
}

fn property_staff_and_auditors_cannot_be_put_on_the_team(server: &Server) {
    let Stage { chair, poll, community, .. } = Stage::new(server, &[election()]);
    let id = community.rsplit('/').next().unwrap();
    let [link, _] = invite_team(&chair, &poll);

    let company = chair.add_staff(id, "property_company");
    let body = json!({ "secret": link });
    company.post("/api/v1/invitations/join", &body).problem(422, "conflict_of_interest");

    let auditor = chair.add_staff(id, "auditor");
    appoint_team(&chair, &poll, &[colleague(&auditor), newcomer("刘敏")], "team")
        .problem(404, "not_found");
}

fn replaced_members_lose_their_invitation_appointment_and_key(server: &Server) {
    let Stage { chair, poll, .. } = Stage::new(server, &[election()]);
    let [first, second] = invite_team(&chair, &poll);
    let member = server.accept_invitation(&first);

    appoint_team(&chair, &poll, &[newcomer("赵青"), newcomer("孙红")], "team").ok(201);

    assert_eq!(read_link_state(server, &second), "withdrawn");
    assert_eq!(chair.get(&format!("{poll}/staff")).ok(200)["items"], json!([]));
    request_own_link(&member, &poll).problem(404, "not_found");
}

fn an_invitation_lasts_until_it_is_renewed(server: &Server) {
    let Stage { chair, poll, community, .. } = Stage::new(server, &[election()]);
    let [first, second] = invite_team(&chair, &poll);
    let member = server.accept_invitation(&first);

    appoint_team(&chair, &poll, &[colleague(&member), newcomer("陈志远")], "others").ok(201);
    assert_eq!(read_link_state(server, &second), "good");

    let renewed = chair.request("POST", &format!("{poll}/team/3/invitation")).send().ok(201);
    assert_eq!(read_link_state(server, &second), "withdrawn");
    server.accept_invitation(&secret(renewed["link"].as_str().unwrap()));
    assert_eq!(chair.get(&format!("{poll}/team")).ok(200)["members"][2]["state"], "joined");
    assert!(has_task(&chair, &community, "name_trustees"));
}

fn a_single_key_is_enough_only_for_a_paper_only_poll(server: &Server) {
    for paper_only in [true, false] {
        let Community { chair, id: community, .. } =
            CommunityBuilder::new(server).name("柳岸小院").build();
        let polls = format!("/api/v1/communities/{community}/polls");
        let body = json!({ "title": "业主大会", "items": [election()], "paper_only": paper_only });
        let poll = format!("{polls}/{}", chair.post(&polls, &body).ok(201)["id"].as_str().unwrap());
        let members = ["刘敏", "陈志远"].map(newcomer);

        let named = appoint_team(&chair, &poll, &members, "chair").ok(201);
        for invitation in named["invitations"].as_array().unwrap() {
            let member = server.accept_invitation(&secret(invitation["link"].as_str().unwrap()));
            request_own_link(&member, &poll).problem(404, "not_found");
        }

        request_own_link(&chair, &poll).ok(201);
        assert_eq!(has_task(&chair, &community, "name_team"), !paper_only);
    }
}

fn the_team_cannot_take_over_the_keys_of_outside_trustees(server: &Server) {
    let poll = Announced::new(server);
    let [link, _] = invite_team(&poll.chair, &poll.path);
    let member = server.accept_invitation(&link);
    assert!(has_task(&member, &poll.community, "make_own_key"));

    make_key(server, &poll);

    request_own_link(&member, &poll.path).problem(404, "not_found");
    appoint_team(&poll.chair, &poll.path, &[colleague(&member), newcomer("陈志远")], "team")
        .problem(409, "trustees_began");
}

fn the_meeting_notice_lists_the_team_and_any_further_teller(server: &Server) {
    let poll = Announced::new(server);
    let [link, _] = invite_team(&poll.chair, &poll.path);
    server.accept_invitation(&link);
    poll.appoints("teller");

    let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));

    let expected = "负责人：高志强（街道或居委会）。成员：刘敏（业主）、陈志远（业主）。\
        计票人（核对身份、清点纸质选票）：刘敏、陈志远、高志强（增补）。钥匙保管人：高志强、刘敏、陈志远。";
    assert!(draft.to_string().contains(expected), "{draft}");
}

fn notices_name_colleagues_who_have_not_joined_yet(server: &Server) {
    let poll = Announced::new(server);
    let [link, _] = invite_team(&poll.chair, &poll.path);
    server.accept_invitation_as(&link, "刘敏");

    for kind in ["group_formed", "counting"] {
        let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": kind }));
        assert!(draft.to_string().contains("刘敏、陈志远"), "{draft}");
    }
}

fn an_overseer_with_a_staff_role_joins_only_by_invitation(server: &Server) {
    let Stage { chair, poll, community, .. } = Stage::new(server, &[election()]);
    let id = community.rsplit('/').next().unwrap();
    let auditor = chair.add_staff(id, "auditor");
    let join = |secret: &str| {
        let answer = auditor.post("/api/v1/invitations/join", &json!({ "secret": secret }));
        assert!(answer.status < 300, "{}", answer.text);
    };
    let colleagues = [colleague(&auditor), newcomer("陈志远")];

    join(&chair.invite(id, "canvasser"));
    appoint_team(&chair, &poll, &colleagues, "team").problem(404, "not_found");

    let [link, _] = invite_team(&chair, &poll);
    join(&link);
    appoint_team(&chair, &poll, &colleagues, "team").ok(201);
}

stories!(
    notices_name_colleagues_who_have_not_joined_yet,
    an_overseer_with_a_staff_role_joins_only_by_invitation,
    one_invitation_grants_the_reviewer_teller_and_trustee_roles,
    tellers_who_have_not_joined_yet_need_not_be_chosen_again,
    a_restart_keeps_the_trustees_and_the_place_of_a_member_who_has_not_joined,
    one_account_cannot_fill_two_team_positions,
    property_staff_and_auditors_cannot_be_put_on_the_team,
    replaced_members_lose_their_invitation_appointment_and_key,
    an_invitation_lasts_until_it_is_renewed,
    a_single_key_is_enough_only_for_a_paper_only_poll,
    the_team_cannot_take_over_the_keys_of_outside_trustees,
    the_meeting_notice_lists_the_team_and_any_further_teller,
);

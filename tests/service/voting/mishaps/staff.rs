//! Tests that a poll survives a mistake or absence in each staff role without being cancelled.

use crate::builders::notices::seen;
use crate::builders::papers::{tally, weight};
use crate::builders::{BOARDS, Desk, make_key, roll};
use crate::prelude::*;
use crate::support::pictures::photo;
use crate::support::server::secret;
use crate::support::values::escaped;

/// Imports the wrong roll, restores the correct one and returns its version.
fn import_wrong_roll_and_restore(chair: &Person<'_>, community: &str) -> String {
    let member = chair.add_staff(community, "member");
    let right = member.import_roll(community, roll(6).as_bytes());
    let import = member.upload_roll(community, roll(1).as_bytes());
    let take = |body| {
        member
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(&body)
            .send()
    };
    take(json!({})).problem(409, "units_vanish");
    let wrong = take(json!({ "most_removed": 5 })).ok(201);

    let path = format!(
        "/api/v1/communities/{community}/roll/versions/{}/restore",
        right["id"].as_str().unwrap()
    );
    chair.post(&path, &json!({ "base": wrong["version"]["id"], "reason": "收错了文件" })).created()
}

fn post_notice_late<'s>(server: &'s Server, poll: &mut Announced<'s>) {
    let (notice, _) = poll.notice();
    let invitation = json!({ "role": "canvasser", "buildings": ["1", "2"] });
    let link = poll
        .chair
        .post(&format!("/api/v1/communities/{}/invitations", poll.community), &invitation)
        .ok(201);
    let login = server.accept_invitation(&secret(link["link"].as_str().unwrap())).login;

    for (board, days) in BOARDS.into_iter().zip([0, 10]) {
        poll.wait(server, days * DAY);
        seen(
            &server.sign_in(&login, PASSWORD),
            &notice,
            &format!("place={}&seen=hangs", escaped(board)),
        )
        .ok(201);
    }
    poll.step("open", &json!({ "override_reasons": { "notice": "楼长住院，2号楼的照片晚了" } }));
}

fn replace_chair<'s>(server: &'s Server, operator: &Person<'s>, poll: &mut Announced<'s>) {
    let link = poll.chair.invite(&poll.community, "member");
    let dismissed =
        std::mem::replace(&mut poll.chair, operator.add_staff(&poll.community, "chair"));
    let role = format!("/api/v1/communities/{}/staff/{}/roles/chair", poll.community, dismissed.id);
    operator.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);

    let dismissed = server.sign_in(&dismissed.login, PASSWORD);
    dismissed
        .post("/api/v1/invitations/join", &json!({ "secret": link }))
        .problem(410, "invitation_worthless");
    assert_eq!(dismissed.get(&poll.path).status, 404);
}

fn reset_supervisor_password(server: &Server, operator: &Person<'_>, poll: &Announced<'_>) {
    let supervisor = operator.add_staff(&poll.community, "supervisor");
    let link = operator
        .request(
            "POST",
            &format!("/api/v1/communities/{}/staff/{}/reset", poll.community, supervisor.id),
        )
        .send()
        .ok(201);
    let reset = json!({
        "secret": secret(link["link"].as_str().unwrap()),
        "password": "a-new-one-written-down"
    });
    assert!(server.post("/api/v1/invitations/reset", &reset).status < 300);
    server.sign_in(&supervisor.login, "a-new-one-written-down").get(&poll.path).ok(200);
}

fn replace_teller_during_count(desk: &mut Desk<'_>, area: u64) {
    let totals = tally([2, 2, 0, 0], &weight(2, area), &weight(2, area));
    let count = |desk: &Desk<'_>| {
        for teller in [0, 1] {
            desk.does(teller, "tally", &totals).ok(200);
        }
        json!({ "scan": desk.scans(0, &photo(60, 40)).ok(200)["scan"] })
    };
    let scan = count(desk);

    desk.tellers[1] = desk.open.poll.chair.add_staff(&desk.open.poll.community, "teller");
    desk.appoint(&desk.tellers[1], "teller").ok(204);
    desk.does(1, "seal", &scan).problem(403, "counted_by_others");
    desk.does(1, "begin-anew", &json!({ "reason": "计票人住院，不能签字" })).ok(200);
    desk.does(1, "seal", &count(desk)).ok(200);
}

fn the_record_verifies_despite_staff_mistakes(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let version = import_wrong_roll_and_restore(&chair, &community);
    let mut poll = Announced::of(
        server,
        chair,
        community,
        &version,
        0,
        &json!([matter("是否选聘绿园物业")]),
        &[],
    );
    poll.create_voters("业主同意");

    // The second trustee sends a wrong file and loses the link.
    let trustees = make_key(server, &poll);
    poll.chair.post(&format!("{}/opening", poll.path), &json!({})).ok(201);
    post_notice_late(server, &mut poll);
    let mut open = Open::after(server, poll, trustees, 11 * DAY + 60);

    let operator = server.sign_in(&operator.login, PASSWORD);
    replace_chair(server, &operator, &mut open.poll);
    reset_supervisor_password(server, &operator, &open.poll);

    let tellers = [0, 1].map(|_| open.poll.chair.add_staff(&open.poll.community, "teller"));
    let mut desk = Desk { server, open, tellers };
    for teller in &desk.tellers {
        desk.appoint(teller, "teller").ok(204);
    }
    desk.does(0, "", &json!({ "count": 4 })).ok(201);

    for (voter, choice) in [(0, 0), (1, 0), (2, 1)] {
        desk.open.votes(&desk.tellers[0], voter, choice, 1);
    }
    desk.votes(3);
    desk.votes(4);

    let on_paper = desk.area(&[3, 4]);
    let all = desk.area(&[0, 1, 2, 3, 4]);
    desk.closes();
    replace_teller_during_count(&mut desk, on_paper);

    // The second trustee has also lost their key, so the other two decrypt the tally.
    desk.open.count_comes_to("signing");
    desk.open.opens();
    assert_eq!(desk.open.result()["certified"]["participation"]["took_part"], weight(5, all));
    desk.open.step("publish-result").ok(200);
}

stories!(the_record_verifies_despite_staff_mistakes);

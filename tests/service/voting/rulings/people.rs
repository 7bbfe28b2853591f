//! Who counts as a second person.

use super::publish_decisive_void;
use crate::builders::papers::{tally, weight};
use crate::builders::rulings::{annul, ruling};
use crate::builders::staff::request_reset;
use crate::builders::{ORIGIN, open_with_team, reset_password};
use crate::prelude::*;
use crate::support::server::secret;

fn accounts_that_one_person_reset_or_invited_late_are_one_person(server: &Server) {
    let mut desk = open_with_team(server, 3);
    // The chair can reset a teller's password as long as a paper ballot is waiting to be counted.
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    desk.votes(0);
    desk.closes();
    let open = &desk.open;
    let chair = &open.poll.chair;
    let reset = reset_password(open, chair, &desk.tellers[0]);
    let invited = chair.add_staff(&open.poll.community, "member");

    let accounts = [chair, &invited, &reset];
    let mut last = 0;
    for proposer in accounts {
        last = open.propose(proposer, &ruling("cancel"));
        for confirmer in accounts {
            open.confirm_ruling(confirmer, last).problem(409, "same_person");
        }
    }

    // A later reset frees the account, but not what was proposed with it.
    let freed = reset_password(open, &open.sign_in_operator(), &reset);
    open.confirm_ruling(chair, last).problem(409, "same_person");
    open.rule([&freed, chair], &ruling("cancel"));
}

fn a_supervisor_has_to_take_part_and_the_chair_cannot_lock_anybody_out(server: &Server) {
    let desk = publish_decisive_void(server);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let [first, second] = &desk.tellers;

    request_reset(open, chair, first).problem(409, "needed_for_ruling");
    let role =
        format!("/api/v1/communities/{}/staff/{}/roles/teller", open.poll.community, first.id);
    chair
        .request("DELETE", &role)
        .header("If-Match", "\"1\"")
        .send()
        .problem(409, "needed_for_ruling");
    let invited = chair.add_staff(&open.poll.community, "member");
    open.try_propose(&invited, &annul(0)).problem(409, "own_doubt");

    let rival = open.propose(chair, &ruling("stands"));
    let number = open.propose(first, &annul(0));
    open.withdraw_ruling(chair, number).problem(409, "not_own_proposal");
    open.confirm_ruling(&open.sign_in_operator(), number).problem(403, "forbidden");

    let supervisor = open.add_supervisor();
    open.confirm_ruling(second, number).problem(409, "supervisor_must_rule");
    assert_eq!(open.rulings(second)["proposals"][1]["obstacle"]["code"], "supervisor_must_rule");
    open.confirm_ruling(&supervisor, number).ok(200);
    open.confirm_ruling(&supervisor, rival).problem(404, "not_found");

    request_reset(open, chair, first).problem(409, "needed_for_ruling");
    open.try_finalize().ok(200);
    request_reset(open, chair, first).ok(201);
}

fn the_chair_cannot_disable_a_colleague_once_she_can_read_the_totals(server: &Server) {
    let mut desk = open_with_team(server, 3);
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    desk.votes(0);
    let all = weight(1, desk.area(&[0]));
    desk.closes();
    let open = &desk.open;
    let colleague = &desk.tellers[0];
    let early = request_reset(open, &open.poll.chair, colleague).ok(201);

    for teller in &desk.tellers {
        open.enter_totals(teller, &tally([0, 1, 0, 0], &all, &all)).ok(200);
    }
    let body = json!({ "secret": secret(early["link"].as_str().unwrap()), "password": PASSWORD });
    server.post("/api/v1/invitations/reset", &body).problem(409, "needed_for_ruling");
    request_reset(open, &open.poll.chair, colleague).problem(409, "needed_for_ruling");
    open.poll.office("DELETE", colleague, "teller").problem(409, "needed_for_ruling");
    reset_password(open, &open.sign_in_operator(), colleague);
}

#[test]
fn the_command_line_can_add_a_second_person_when_all_accounts_are_linked() {
    let server = Server::spawn(None);
    let mut open = Open::new(&server, 3);
    open.ends(None);

    // The operator now controls the chair's account and invites the supervisor too.
    open.poll.chair = reset_password(&open, &open.sign_in_operator(), &open.poll.chair);
    let linked = open.add_supervisor();
    let number = open.propose(&open.poll.chair, &ruling("cancel"));
    assert_eq!(open.rulings(&linked)["proposals"][0]["confirmers"], json!([]));

    let secrets = server.folder().join("secrets.toml");
    let options = [
        ["admin", "invite"],
        ["--role", "supervisor"],
        ["--community", &open.poll.community],
        ["--database", server.database()],
        ["--secrets-file", secrets.to_str().unwrap()],
        ["--public-url", ORIGIN],
    ];
    let link = program(options.as_flattened()).ok();
    open.confirm_ruling(&server.accept_invitation(&secret(link.trim())), number).ok(200);
}

stories!(
    the_chair_cannot_disable_a_colleague_once_she_can_read_the_totals,
    accounts_that_one_person_reset_or_invited_late_are_one_person,
    a_supervisor_has_to_take_part_and_the_chair_cannot_lock_anybody_out
);

//! Tests of owners' requests for a paper ballot or a replacement slip.

use yepiao_server::Rates;

use crate::builders::rolls::number;
use crate::builders::{Desk, agenda, roll};
use crate::prelude::*;
use crate::support::server::secret;

fn request_by_address(open: &Open<'_>, building: &str, room: &str, wants: &str) -> Answer {
    open.server.post(
        &open.path("voter-requests"),
        &json!({ "building": building, "stair": "1", "room": room, "wants": wants }),
    )
}

fn request_with_slip(open: &Open<'_>, voter: usize, wants: &str) -> Answer {
    let session = open.page(&open.voters[voter]).session;
    open.server.post(&open.path("voter-requests/own"), &json!({ "session": session, "way": wants }))
}

/// Returns the chair's pending requests as sorted lines such as `1-101 paper`.
fn pending_requests(poll: &Announced<'_>) -> Vec<String> {
    let line = |item: &Value| {
        format!("{}-{} {}", item["home"]["building"], item["home"]["room"], item["wants"])
            .replace('"', "")
    };
    let mut lines: Vec<String> = poll.list_requests(&poll.chair).iter().map(line).collect();
    lines.sort();
    lines
}

fn task(person: &Person<'_>) -> Option<Value> {
    let work = person.get("/api/v1/work").ok(200);
    work["communities"][0]["polls"][0]["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .find(|task| task["kind"] == "voter_requests")
        .cloned()
}

fn cast_vote(open: &Open<'_>, witness: &Person<'_>, voter: usize) {
    let voter = &open.voters[voter];
    open.cast(&open.token(witness, voter), &open.ballot(voter, 0, 1), None).ok(201);
}

fn a_slip_request_reaches_staff_once_and_does_not_void_the_slip(server: &Server) {
    let mut open = Open::new(server, 4);
    assert_eq!(task(&open.poll.chair), None);
    request_by_address(&open, "1号楼", "１０１", "paper").ok(204);
    let first = open.poll.list_requests(&open.poll.chair).remove(0);
    assert_eq!((&first["home"]["name"], &first["with_slip"]), (&json!("业**"), &json!(false)));

    open.poll.wait(server, 3600);
    request_with_slip(&open, 0, "paper").ok(201);
    request_by_address(&open, "1", "101", "paper").ok(204);
    let again = open.poll.list_requests(&open.poll.chair).remove(0);
    assert_eq!(
        (&again["id"], &again["since"], &again["with_slip"]),
        (&first["id"], &first["since"], &json!(true))
    );

    request_by_address(&open, "2", "101", "slip").ok(204);
    request_by_address(&open, "2", "999", "slip").problem(422, "home_unknown");
    request_by_address(&open, "2", "101", "pencil").problem(400, "bad_body");
    let stranger = json!({ "session": "nobody has this", "way": "paper" });
    server.post(&open.path("voter-requests/own"), &stranger).problem(401, "cast_session_ended");
    assert_eq!(pending_requests(&open.poll), ["1-101 paper", "2-101 slip"]);
    assert_eq!(
        task(&open.poll.chair),
        Some(json!({ "kind": "voter_requests", "count": 2, "oldest": first["since"] }))
    );

    let requested: Vec<Value> = open
        .voters
        .iter()
        .map(|voter| open.begin(voter).ok(201)["paper_requested"].take())
        .collect();
    assert_eq!(requested, [true, false, false, false]);

    // Canvassers only handle requests from their own buildings.
    let invitations = format!("/api/v1/communities/{}/invitations", open.poll.community);
    let link = open
        .poll
        .chair
        .post(&invitations, &json!({ "role": "canvasser", "buildings": ["2"] }))
        .ok(201);
    let canvasser = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    let own = open.poll.list_requests(&canvasser);
    assert_eq!((own.len(), &task(&canvasser).unwrap()["count"]), (1, &json!(1)));

    let done = |request: &Value| {
        canvasser
            .request(
                "POST",
                &format!(
                    "{}/voter-requests/{}/done",
                    open.poll.path,
                    request["id"].as_str().unwrap()
                ),
            )
            .send()
    };
    done(&first).problem(403, "other_building");
    done(&own[0]).ok(204);
    assert_eq!(pending_requests(&open.poll), ["1-101 paper"]);

    // A delayed duplicate tap does not close the flat's next request.
    request_by_address(&open, "2", "101", "slip").ok(204);
    done(&own[0]).ok(204);
    assert_eq!(pending_requests(&open.poll), ["1-101 paper", "2-101 slip"]);

    let log = open.poll.read_audit().ok(200);
    assert_eq!(
        log["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|entry| entry["action"] == "slips.request_done")
            .count(),
        1
    );

    open.poll.wait(server, 30 * 24 * 3600);
    open.poll.comes_to("closed");
    request_by_address(&open, "1", "102", "paper").problem(409, "requests_closed");
    assert_eq!((pending_requests(&open.poll).len(), task(&open.poll.chair)), (0, None));
}

fn a_request_closes_when_it_is_fulfilled(server: &Server) {
    let desk = Desk::new(server, 4, &[], 3);
    let open = &desk.open;
    for (voter, wants) in [(0, "paper"), (0, "slip"), (1, "paper"), (2, "paper")] {
        request_with_slip(open, voter, wants).ok(201);
    }
    let count = || pending_requests(&open.poll).len();
    assert_eq!(count(), 4);

    let replace = format!("{}/voters/{}/slip", open.poll.path, open.voters[0].number);
    open.poll.chair.post(&replace, &json!({ "because": "lost" })).ok(204);
    assert!(
        count() == 3 && pending_requests(&open.poll).iter().all(|line| line.ends_with("paper"))
    );
    desk.gives(0);
    assert_eq!(count(), 2);

    // The request stays open until the issued ballot is delivered.
    let issued = desk
        .does(
            0,
            "issue",
            &json!({ "voters": [{ "number": open.voters[1].number }], "handed": false }),
        )
        .ok(200);
    assert_eq!(count(), 2);
    desk.does(0, "hand-over", &json!({ "serial": issued["papers"][0]["serial"] })).ok(200);
    assert_eq!(count(), 1);

    cast_vote(open, &desk.tellers[1], 2);
    assert_eq!(count(), 1, "the request's public status would show the vote");
}

fn requests_by_address_do_not_reveal_who_has_voted(server: &Server) {
    let open = Open::new(server, 2);
    let witness = open.poll.appoints("teller");
    cast_vote(&open, &witness, 0);
    for building in ["1", "2"] {
        assert_eq!(request_by_address(&open, building, "101", "paper").ok(204), Value::Null);
    }
    cast_vote(&open, &witness, 1);
    assert_eq!(pending_requests(&open.poll), ["1-101 paper", "2-101 paper"]);
}

fn an_owner_can_request_a_slip_for_any_of_their_flats_once_slips_exist(server: &Server) {
    let file = format!("{}3,1,301,50.00,业主甲,{},\n", roll(2), number(0));
    let items = agenda();
    let poll = Announced::asking(server, &file, &items);
    let ask = |building: &str, room: &str| {
        let body = json!({ "building": building, "stair": "1", "room": room, "wants": "slip" });
        server.post(&format!("/api/v1/public/polls/{}/voter-requests", poll.poll), &body)
    };

    ask("3", "301").problem(409, "requests_closed");
    poll.create_voters("业主同意由系统制作");
    ask("3", "301").ok(204);
    ask("1", "101").ok(204);
    assert_eq!(pending_requests(&poll), ["1-101 slip"]);
}

stories!(
    a_slip_request_reaches_staff_once_and_does_not_void_the_slip,
    a_request_closes_when_it_is_fulfilled,
    requests_by_address_do_not_reveal_who_has_voted,
    an_owner_can_request_a_slip_for_any_of_their_flats_once_slips_exist
);

#[test]
fn requests_by_address_are_rate_limited() {
    let server = Server::with(None, Rates { address: 1000, attempts: 2, account: 1000 });
    let body = json!({ "building": "1", "room": "101", "wants": "slip" });
    let ask =
        || server.post("/api/v1/public/polls/111111111111111111111a/voter-requests", &body).status;
    assert_eq!([ask(), ask(), ask()], [404, 404, 429]);
}

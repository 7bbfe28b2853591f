//! Tests of how a request for a slip or paper ballot appears to the owner, canvasser and chair.

use crate::builders::deliveries::assign_buildings;
use crate::builders::sms_slips::PHONE;
use crate::builders::{
    Browser, advance_to_noon, agenda, find_task, find_voter_by_room, is_told_of, roll,
    send_sms_slip,
};
use crate::prelude::*;

/// A phone number that is not on the roll.
const NEW_PHONE: &str = "13900002468";

fn flat() -> Value {
    json!({ "building": "1", "stair": "1", "room": "101" })
}

fn own_path(poll: &Announced<'_>) -> String {
    format!("/api/v1/public/polls/{}/voter-requests/own", poll.poll)
}

fn ask(open: &Open<'_>, way: &str, phone: Option<&str>) -> Answer {
    open.server.post(&own_path(&open.poll), &json!({ "unit": flat(), "way": way, "phone": phone }))
}

fn read_by_ticket(open: &Open<'_>, created: &Value) -> Value {
    let request = open.server.request("GET", &own_path(&open.poll));
    request.header("Yepiao-Secret", created["ticket"].as_str().unwrap()).send().ok(200)
}

fn list_own_requests(open: &Open<'_>, unit: &Value, name: &str, phone: &str) -> Value {
    let browser = Browser::new(open.server, &open.poll.community);
    let pass = browser.sign_in(unit, name, phone);
    browser.request("GET", "home").header("Yepiao-Secret", &pass).send().ok(200)["requests"].take()
}

fn find_door(open: &Open<'_>, staff: &Person<'_>) -> Value {
    let mut homes = open.poll.list_homes(staff, "building=1").into_iter();
    homes.find(|home| home["room"] == "101").unwrap()
}

fn visit(open: &Open<'_>, staff: &Person<'_>, id: u8, outcome: &str) {
    let door = find_door(open, staff);
    let mut body = json!({
        "id": format!("{id:032x}"),
        "number": door["number"],
        "outcome": outcome,
        "at": "2099-01-01T00:00:00Z"
    });
    if outcome == "in_person" {
        body["slip"] = door["slip"].clone();
    }
    staff.post(&format!("{}/visits", open.poll.path), &body).ok(200);
    open.server.wait(1);
}

fn take_back_visit(open: &Open<'_>, staff: &Person<'_>, id: u8) {
    staff.request("POST", &format!("{}/visits/{id:032x}/take-back", open.poll.path)).send().ok(200);
}

fn list_pending(open: &Open<'_>) -> Value {
    open.poll.list_requests(&open.poll.chair).into()
}

fn act_on_request(open: &Open<'_>, request: &Value, act: &str) -> Answer {
    open.poll
        .chair
        .request(
            "POST",
            &format!("{}/voter-requests/{}/{act}", open.poll.path, request["id"].as_str().unwrap()),
        )
        .send()
}

fn replace_slip(open: &Open<'_>) {
    let path =
        format!("{}/voters/{}/slip", open.poll.path, find_voter_by_room(open, "1-1-101").number);
    open.poll.chair.post(&path, &json!({ "because": "lost" })).ok(204);
}

fn a_replacement_slip_can_be_tracked_from_request_to_delivery(server: &Server) {
    let mut open = Open::new(server, 4);
    open.poll.chair = advance_to_noon(server, &open.poll.chair);
    let canvasser = open.poll.appoints("canvasser");
    let neighbour = open.poll.appoints("canvasser");
    assign_buildings(&open, &neighbour, &json!(["2"]));
    visit(&open, &open.poll.chair, 1, "in_person");

    let created = ask(&open, "slip", None).ok(201);
    assert_eq!(created["request"]["canvasser"], Value::Null);
    assign_buildings(&open, &canvasser, &json!(["1号楼"]));
    let request = read_by_ticket(&open, &created);
    assert_eq!((&request["state"], &request["canvasser"]), (&json!("waiting"), &json!("高志强")));

    let tomorrow = server
        .now()
        .to_zoned_datetime(jiff::tz::TimeZone::fixed(jiff::tz::offset(8)))
        .date()
        .tomorrow()
        .unwrap();
    let due = request["due"].as_str().unwrap();
    let parse = |time: &str| time.parse::<jiff::Timestamp>().unwrap();
    assert_eq!(parse(due), parse(&format!("{tomorrow}T19:00:00+08:00")));
    assert_eq!(list_pending(&open)[0]["due"], due);
    let tasks =
        open.poll.chair.get(&format!("/api/v1/communities/{}/tasks", open.poll.community)).ok(200);
    assert_eq!(find_task(&tasks, "voter_requests")["due"], tomorrow.to_string());
    let waiting = list_pending(&open)[0].take();
    let at_door = |state| {
        json!([{
            "id": waiting["id"],
            "wants": "slip",
            "state": state,
            "ways": ["slip"],
            "with_slip": false,
            "away": false,
            "has_address": false,
            "since": request["since"],
            "due": due
        }])
    };
    assert_eq!(find_door(&open, &canvasser)["requests"], at_door("waiting"));

    // A browser that has lost its ticket asks again.
    assert_eq!(ask(&open, "slip", None).ok(201)["request"], request);
    server
        .request("GET", &own_path(&open.poll))
        .header("Yepiao-Secret", "forged.ticket")
        .send()
        .problem(404, "not_found");

    replace_slip(&open);
    assert_eq!(read_by_ticket(&open, &created)["state"], "ready");
    assert_eq!(find_door(&open, &canvasser)["requests"], at_door("ready"));

    let find_delivery_day = |staff: &Person<'_>| {
        let tasks =
            staff.get(&format!("/api/v1/communities/{}/tasks", open.poll.community)).ok(200);
        find_task(&tasks, "deliveries")["due"].clone()
    };
    assert_eq!(find_delivery_day(&canvasser), tomorrow.to_string());
    visit(&open, &canvasser, 2, "in_person");
    assert_ne!(find_delivery_day(&canvasser), tomorrow.to_string());
    let delivered = read_by_ticket(&open, &created);
    assert_eq!((&delivered["state"], &delivered["due"]), (&json!("delivered"), &Value::Null));
    assert_eq!(find_door(&open, &canvasser)["requests"], Value::Null);

    // The request appears in the owner's My Home on any device, but not in a neighbour's.
    assert_eq!(list_own_requests(&open, &flat(), "业主甲", PHONE), json!([delivered]));
    assert_eq!(
        list_own_requests(
            &open,
            &json!({ "building": "1", "stair": "1", "room": "102" }),
            "业主丙",
            "13804310002"
        ),
        json!([])
    );
}

fn a_visit_fulfils_a_request_and_retracting_it_reopens_the_request(server: &Server) {
    let mut open = Open::new(server, 2);
    let slip = ask(&open, "slip", None).ok(201);
    let paper = ask(&open, "paper", None).ok(201);
    let states = |open: &Open<'_>| {
        [&slip, &paper].map(|created| read_by_ticket(open, created)["state"].take())
    };

    visit(&open, &open.poll.chair, 1, "in_person");
    assert_eq!(states(&open), ["delivered", "waiting"]);
    visit(&open, &open.poll.chair, 2, "wish_met");
    assert_eq!(
        (states(&open), list_pending(&open)),
        ([json!("delivered"), json!("closed")], json!([]))
    );

    take_back_visit(&open, &open.poll.chair, 1);
    take_back_visit(&open, &open.poll.chair, 2);
    assert_eq!(states(&open), ["waiting", "waiting"]);

    open.poll.wait(server, 30 * DAY);
    open.poll.comes_to("closed");
    assert_eq!(states(&open), ["expired", "expired"]);
}

fn a_last_minute_paper_request_is_due_at_closing_and_its_issue_time_is_private(server: &Server) {
    let mut open = Open::new(server, 2);
    let parse = |time: &Value| time.as_str().unwrap().parse::<jiff::Timestamp>().unwrap();
    let end = parse(
        &server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200)["meeting"]["closes"],
    );
    open.poll
        .wait(server, u32::try_from(end.as_second() - server.now().as_second() - 3600).unwrap());

    let created = ask(&open, "paper", None).ok(201);
    assert_eq!(parse(&created["request"]["due"]), end);
    let tasks =
        open.poll.chair.get(&format!("/api/v1/communities/{}/tasks", open.poll.community)).ok(200);
    let hint = find_task(&tasks, "voter_requests")["hint"]["zh"].as_str().unwrap();
    assert!(
        !hint.contains(|character: char| character.is_ascii_digit()),
        "the hint names an hour: {hint}"
    );

    let teller = open.poll.appoints("teller");
    teller.post(&format!("{}/papers", open.poll.path), &json!({ "count": 1 })).ok(201);
    server.wait(60);
    let papers = json!({ "voters": [{ "number": find_voter_by_room(&open, "1-1-101").number }], "handed": true });
    teller.post(&format!("{}/papers/issue", open.poll.path), &papers).ok(200);

    let mut own = list_own_requests(&open, &flat(), "业主甲", PHONE)[0].take();
    assert_eq!((&own["state"], &own["voting_over"]), (&json!("delivered"), &json!(false)));
    assert!(parse(&own["issued_at"]) > parse(&own["since"]));
    let by_ticket = read_by_ticket(&open, &created);
    assert_eq!((&by_ticket["state"], &by_ticket["issued_at"]), (&json!("closed"), &Value::Null));

    open.poll.wait(server, DAY);
    open.poll.comes_to("closed");
    own["voting_over"] = json!(true);
    assert_eq!(list_own_requests(&open, &flat(), "业主甲", PHONE), json!([own]));
}

fn voting_does_not_change_a_request(server: &Server) {
    let open = Open::new(server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let witness = open.poll.appoints("teller");
    let created = server
        .post(
            &own_path(&open.poll),
            &json!({ "session": open.page(voter).session, "way": "paper" }),
        )
        .ok(201);
    assert_eq!(list_pending(&open)[0]["with_slip"], true);

    let snapshot =
        || (read_by_ticket(&open, &created), find_door(&open, &open.poll.chair)["requests"].take());
    let before = snapshot();
    assert_eq!(before.1[0]["wants"], "paper");
    open.cast(&open.token(&witness, voter), &open.ballot(voter, 0, 1), None).ok(201);
    assert_eq!(snapshot(), before);
}

fn an_absent_owners_callback_number_is_retained_until_the_poll_ends(server: &Server) {
    let mut open = Open::new(server, 2);
    open.poll.chair = advance_to_noon(server, &open.poll.chair);
    for (way, phone) in [
        ("post", None),
        ("post", Some("139")),
        ("post", Some("+861390000")),
        ("paper", Some(NEW_PHONE)),
    ] {
        assert_eq!(
            ask(&open, way, phone).problem(422, "field_invalid")["errors"][0]["pointer"],
            "/phone",
            "{way} {phone:?}"
        );
    }

    let by_post = ask(&open, "post", Some("139 0000 2468")).ok(201);
    // A later request for the same flat does not overwrite the phone number or method.
    ask(&open, "proxy", Some("+1 415-555-0100")).ok(201);
    assert_eq!(read_by_ticket(&open, &by_post), by_post["request"]);
    let pending = list_pending(&open)[0].take();
    assert_eq!(pending["ways"], json!(["post", "proxy"]));
    let callbacks = json!([
        { "way": "post", "phone": NEW_PHONE, "is_address_approved": false },
        { "way": "proxy", "phone": "+14155550100", "is_address_approved": false }
    ]);
    assert_eq!(act_on_request(&open, &pending, "look").ok(200)["callbacks"], callbacks);

    let log = open.poll.read_audit();
    assert!(log.text.contains("looked.callbacks") && !log.text.contains(NEW_PHONE));
    for last in 0..3 {
        ask(&open, "post", Some(&format!("1390000000{last}"))).ok(201);
    }
    ask(&open, "post", Some("13900000009")).problem(422, "field_invalid");

    // Visiting the empty flat does not fulfil the request.
    visit(&open, &open.poll.chair, 1, "wish_met");
    assert_eq!(find_door(&open, &open.poll.chair)["requests"][0]["away"], true);

    let by_sms = ask(&open, "sms", Some(PHONE)).ok(201);
    send_sms_slip(&open.poll.chair, &open.poll.path, find_voter_by_room(&open, "1-1-101").number)
        .ok(202);
    assert_eq!(read_by_ticket(&open, &by_sms)["state"], "sent");
    assert!(!server.raw_database().unwrap_or_default().contains(NEW_PHONE));

    open.poll.step("cancel", &json!({ "reason": "改期" }));
    assert_eq!(act_on_request(&open, &pending, "look").ok(200)["callbacks"], json!([]));
}

fn only_request_methods_that_the_poll_allows_are_offered(server: &Server) {
    let items = agenda();
    let poll = Announced::asking(server, &roll(2), &items);
    let read_offer = || {
        let public = server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200);
        [public["takes_requests"] == true, public["slip_by_sms"] == true]
    };
    assert_eq!(read_offer(), [false, false]);
    poll.chair.post(&format!("{}/voters", poll.path), &json!({ "made_by": "authority" })).ok(201);
    assert_eq!(read_offer(), [true, false]);

    let ask = |way| {
        server.post(&own_path(&poll), &json!({ "unit": flat(), "way": way, "phone": NEW_PHONE }))
    };
    assert_eq!(ask("sms").problem(422, "field_invalid")["errors"][0]["pointer"], "/way");
    assert_eq!(ask("proxy").ok(201)["request"]["state"], "waiting");
}

stories!(
    a_replacement_slip_can_be_tracked_from_request_to_delivery,
    a_visit_fulfils_a_request_and_retracting_it_reopens_the_request,
    a_last_minute_paper_request_is_due_at_closing_and_its_issue_time_is_private,
    voting_does_not_change_a_request,
    an_absent_owners_callback_number_is_retained_until_the_poll_ends,
    only_request_methods_that_the_poll_allows_are_offered
);

#[test]
fn the_owner_is_notified_by_sms_when_a_request_is_handled() {
    let server = Server::spawn(None);
    let mut open = Open::new(&server, 2);
    open.poll.chair = advance_to_noon(&server, &open.poll.chair);
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200)["slip_by_sms"],
        true
    );

    ask(&open, "post", Some(NEW_PHONE)).ok(201);
    act_on_request(&open, &list_pending(&open)[0], "done").ok(204);
    is_told_of(&server, NEW_PHONE, "request_answered");

    ask(&open, "slip", None).ok(201);
    replace_slip(&open);
    is_told_of(&server, PHONE, "request_answered");
}

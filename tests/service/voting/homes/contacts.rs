//! The numbers that staff call, and the addresses to which they post ballots.

use super::{list_logged, read_row, request_for, request_path};
use crate::builders::deliveries::assign_buildings;
use crate::builders::enrolments::repair_agenda;
use crate::builders::rolls::phone;
use crate::prelude::*;
use crate::support::database::count_rows;
use crate::support::values::merge;

const ADDRESS: &str = "海南省海口市椰林路 5 号";
const OTHER_ADDRESS: &str = "河北省石家庄市槐安路 9 号";

fn request_by_post(open: &Open<'_>, number: i64, phone: &str, address: &str) {
    request_for(open, number, &json!({ "way": "post", "phone": phone, "address": address }))
        .ok(201);
}

fn approve(staff: &Person<'_>, request: &str, address: &str, method: &str) -> Answer {
    let approval = json!({ "address": address, "method": method });
    staff.post(&format!("{request}/approve-address"), &approval)
}

/// Sends a POST that only shows personal data, whose reply must not be stored for a retry.
fn look_up(server: &Server, staff: &Person<'_>, path: &str) -> Answer {
    let stored_replies = count_rows(server, "answers");
    let answer = staff.request("POST", path).header("Idempotency-Key", "look").send();
    assert_eq!(count_rows(server, "answers"), stored_replies);
    answer
}

fn a_number_is_shown_only_for_a_call_that_the_list_asks_for(server: &Server) {
    // Voters 1 and 2 live in building 1 and have phones.
    let open = Open::new(server, 4);
    let (poll, chair) = (&open.poll, &open.poll.chair);
    let canvasser = poll.appoints("canvasser");
    assign_buildings(&open, &canvasser, &json!(["1"]));
    let call = |staff: &Person<'_>, number: i64| {
        look_up(server, staff, &format!("{}/homes/{number}/call", poll.path))
    };

    poll.deliver_slips(chair, &[1, 2, 3]).ok(201);
    for number in [1, 3] {
        poll.visit(chair, number, "away");
    }
    call(&canvasser, 2).problem(409, "no_call_due");
    call(&canvasser, 3).problem(403, "other_building");
    call(chair, 99).problem(404, "not_found");

    assert_eq!(call(&canvasser, 1).ok(200)["phones"], json!([phone(0)]));
    let logged = list_logged(poll, "looked.number_to_call");
    let [entry] = &logged[..] else { panic!("{logged:?}") };
    assert_eq!(entry["details"]["voter"], 1, "{entry}");
    assert!(entry.to_string().contains(&canvasser.id), "{entry}");
    assert!(!json!([entry, poll.list_homes(chair, "")]).to_string().contains(&phone(0)));

    assert_eq!(call(chair, 3).ok(200)["phones"], json!([]));
    open.votes(&poll.appoints("teller"), 0, 0, 1);
    call(&canvasser, 1).problem(409, "no_call_due");
}

fn a_ballot_is_posted_only_to_the_one_address_that_staff_approved(server: &Server) {
    let open = Open::asking(server, 4, &repair_agenda());
    let (poll, chair) = (&open.poll, &open.poll.chair);
    request_by_post(&open, 1, "13900002468", ADDRESS);
    request_by_post(&open, 1, "13900001357", OTHER_ADDRESS);
    assert_eq!(read_row(poll, 1), "wants_paper answer_request");

    let request = request_path(poll, 1);
    let look = || look_up(server, chair, &format!("{request}/look")).ok(200);
    let list_approved = || -> Vec<Value> {
        let callbacks = look()["callbacks"].take();
        let all = callbacks.as_array().unwrap().iter();
        all.filter(|one| one["is_address_approved"] == true)
            .map(|one| one["address"].clone())
            .collect()
    };
    assert_eq!(look()["numbers_to_call"], json!([phone(0)]));

    approve(chair, &request, "没人留过的地址", "call").problem(422, "field_invalid");
    approve(chair, &request, OTHER_ADDRESS, "in_person").ok(204);
    approve(chair, &request, ADDRESS, "call").ok(204);
    assert_eq!(list_approved(), [ADDRESS]);
    assert_eq!(read_row(poll, 1), "wants_paper print_paper");
    assert_eq!(list_logged(poll, "slips.address_approved").len(), 2);

    // A stranger who knows the owner's number cannot redirect the ballot.
    request_by_post(&open, 1, "13900002468", OTHER_ADDRESS);
    assert_eq!(list_approved(), [ADDRESS]);

    chair.request("POST", &format!("{request}/done")).send().ok(204);
    approve(chair, &request, OTHER_ADDRESS, "video").problem(409, "requests_closed");
    poll.step("cancel", &json!({ "reason": "改期" }));
    assert_eq!(look(), json!({ "callbacks": [], "numbers_to_call": [] }));
}

fn a_call_approves_an_address_only_with_a_number_from_the_roll(server: &Server) {
    let open = Open::asking(server, 4, &repair_agenda());
    let (poll, chair) = (&open.poll, &open.poll.chair);
    let canvasser = poll.appoints("canvasser");
    assign_buildings(&open, &canvasser, &json!(["1"]));

    // Voter 3 lives in building 2 and has no phone.
    request_by_post(&open, 3, "13900002468", ADDRESS);
    let request = request_path(poll, 3);
    approve(chair, &request, ADDRESS, "call").problem(409, "no_number_to_call");
    approve(&canvasser, &request, ADDRESS, "video").problem(403, "other_building");
    assert_eq!(poll.find_home(3)["requests"][0]["has_address"], false);

    approve(chair, &request, ADDRESS, "video").ok(204);
    assert_eq!(poll.find_home(3)["requests"][0]["has_address"], true);
}

fn only_a_postal_request_takes_an_address(server: &Server) {
    let open = Open::new(server, 2);
    let by_post = json!({ "way": "post", "phone": "13900002468", "address": ADDRESS });

    for change in [
        json!({ "way": "proxy" }),
        json!({ "address": " " }),
        json!({ "address": "路".repeat(201) }),
    ] {
        let refusal = request_for(&open, 1, &merge(by_post.clone(), &change));
        assert_eq!(refusal.problem(422, "field_invalid")["errors"][0]["pointer"], "/address");
    }
}

stories!(
    a_number_is_shown_only_for_a_call_that_the_list_asks_for,
    a_ballot_is_posted_only_to_the_one_address_that_staff_approved,
    a_call_approves_an_address_only_with_a_number_from_the_roll,
    only_a_postal_request_takes_an_address,
);

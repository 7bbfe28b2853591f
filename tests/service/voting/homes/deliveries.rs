//! Recording a whole stairwell's slips at once.

use super::read_row;
use crate::builders::deliveries::{assign_buildings, deliveries_path, delivery_row};
use crate::prelude::*;
use crate::support::values::text;

fn a_stale_list_records_no_slip_twice_and_each_can_be_taken_back(server: &Server) {
    let open = Open::new(server, 6);
    let (poll, chair) = (&open.poll, &open.poll.chair);
    poll.deliver_slips(chair, &[1]).ok(201);
    chair
        .post(&format!("{}/voters/2/slip/void", poll.path), &json!({ "because": "other" }))
        .ok(204);

    let recorded = poll.deliver_slips(chair, &[1, 2, 3, 3]).ok(201)["deliveries"].take();
    let third = delivery_row(&open, &open.voters[2])["deliveries"].take();
    assert_eq!(recorded, json!([third[0]["id"]]));
    assert_eq!(third[0]["how"], "letterbox");
    assert_eq!(poll.list_numbers(chair, "state=delivered"), [1, 3]);

    let take_back = deliveries_path(&open, &format!("/{}/take-back", text(&recorded[0])));
    chair.post(&take_back, &json!({ "because": "other" })).ok(204);
    assert_eq!(read_row(poll, 3), "waiting deliver_slip");
}

fn a_refused_delivery_records_nothing(server: &Server) {
    let open = Open::new(server, 4);
    let poll = &open.poll;
    let canvasser = poll.appoints("canvasser");
    assign_buildings(&open, &canvasser, &json!(["1"]));

    // Voter 3 lives in another building.
    for voters in [&[][..], &[1, 3], &[1, 99], &[1; 201]] {
        poll.deliver_slips(&canvasser, voters).problem(422, "field_invalid");
    }
    assert_eq!(poll.list_numbers(&poll.chair, "mark=undelivered"), [1, 2, 3, 4]);
}

fn neither_the_recorder_nor_the_deliverer_can_confirm_those_voters(server: &Server) {
    let open = Open::new(server, 2);
    let [recorder, deliverer] = [(); 2].map(|()| open.poll.appoints("teller"));

    let delivery = json!({ "voters": [1], "how": "letterbox", "by": deliverer.id });
    recorder.post(&format!("{}/homes/deliveries", open.poll.path), &delivery).ok(201);

    let [voter, other] = [&open.voters[0], &open.voters[1]];
    for staff in [&recorder, &deliverer] {
        open.attest(staff, voter, &open.page(voter).pairing).problem(403, "same_hand");
    }
    open.attest(&deliverer, other, &open.page(other).pairing).ok(204);
}

stories!(
    a_stale_list_records_no_slip_twice_and_each_can_be_taken_back,
    a_refused_delivery_records_nothing,
    neither_the_recorder_nor_the_deliverer_can_confirm_those_voters,
);

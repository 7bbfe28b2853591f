//! Each count on Today opens the list with just the homes that it counts.

use super::request_for;
use crate::builders::deliveries::assign_buildings;
use crate::builders::identity_checks::{announce, owner};
use crate::builders::{Browser, Desk, find_task, read_list, take_over};
use crate::prelude::*;
use crate::support::values::text;

/// Lists the homes that a task's button opens.
#[track_caller]
fn follow_task(poll: &Announced<'_>, person: &Person<'_>, kind: &str) -> Vec<i64> {
    let tasks = read_list(person, &poll.community);
    let task = find_task(&tasks, kind);
    let (_, query) = text(&task["screen"]).split_once("homes?").unwrap();
    let numbers = poll.list_numbers(person, query);

    if let Some(mark) = query.strip_prefix("mark=") {
        assert_eq!(poll.summarise_homes(person)["marks"][mark], numbers.len());
    }
    numbers
}

fn each_count_on_today_is_the_length_of_the_list_that_it_opens(server: &Server) {
    // Voters 1 to 5 live in building 1.
    let desk = Desk::new(server, 10, &[], 2);
    let open = &desk.open;
    let (poll, chair) = (&open.poll, &open.poll.chair);
    let canvasser = poll.appoints("canvasser");
    assign_buildings(open, &canvasser, &json!(["1"]));

    // Voter 1 has clearly got her slip, although nobody recorded it.
    open.votes(&desk.tellers[0], 0, 0, 1);
    poll.deliver_slips(chair, &[2, 3, 6]).ok(201);
    chair
        .post(&format!("{}/voters/3/slip/void", poll.path), &json!({ "because": "other" }))
        .ok(204);

    for (number, way) in [(1, "paper"), (2, "paper"), (2, "slip"), (4, "paper"), (7, "slip")] {
        request_for(open, number, &json!({ "way": way })).ok(201);
    }
    for (number, outcome) in [
        (1, "wants_help"),
        (4, "wants_paper"),
        (5, "wants_help"),
        (5, "wish_met"),
        (8, "wants_paper"),
        (8, "nobody_home"),
    ] {
        poll.visit(chair, number, outcome);
    }
    desk.gives(3);

    for (kind, all, own) in [
        ("deliveries", &[3, 5, 7, 8, 9, 10][..], &[3, 5][..]),
        ("voter_requests", &[1, 2, 7], &[1, 2]),
        ("door_wishes", &[1, 8], &[1]),
    ] {
        for (person, homes) in [(chair, all), (&canvasser, own)] {
            assert_eq!(follow_task(poll, person, kind), homes, "{kind}");
            assert_eq!(find_task(&read_list(person, &poll.community), kind)["count"], homes.len());
        }
    }
    assert_eq!(follow_task(poll, chair, "remind_voters"), Vec::from_iter(2..=10));
    assert_eq!(follow_task(poll, &canvasser, "remind_voters"), [2, 3, 4, 5]);
}

fn the_task_about_a_barred_witness_opens_the_homes_that_she_checked(server: &Server) {
    let poll = announce(server, 3);
    let [barred, other] = [(); 2].map(|()| poll.appoints("teller"));
    let barred = take_over(server, &poll.community, &poll.chair, &barred);
    for (witness, voter) in [(&other, 0), (&barred, 1)] {
        Browser::new(server, &poll.community).get_checked(&poll, witness, &owner(voter));
    }

    // The chair, who could be using that teller's account, now makes the slips.
    poll.create_voters("业主同意由系统制作");
    poll.chair.post(&format!("{}/slips/print", poll.path), &json!({})).ok(200);

    assert_eq!(follow_task(&poll, &poll.chair, "check_roll"), [2]);
}

stories!(
    each_count_on_today_is_the_length_of_the_list_that_it_opens,
    the_task_about_a_barred_witness_opens_the_homes_that_she_checked,
);

//! The public turnout, whose area must not identify the flats that vote.

use crate::builders::open_with_team;
use crate::builders::papers::{open_empty_box, weight};
use crate::prelude::*;

fn the_public_area_is_rounded_until_the_last_envelope_is_logged(server: &Server) {
    // The flats have 80 to 85 m², so 5% of the roll is 24.75 m².
    let mut desk = open_with_team(server, 6);
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    let read = |open: &Open<'_>| server.get(&open.path("turnout")).ok(200);
    let serial = desk.issue_for_box(4);

    desk.open.vote_in_favour(&desk.tellers[0], 1);
    let turnout = read(&desk.open);
    assert_eq!(turnout["turnout"]["took_part"], weight(1, 3 * 2475));
    assert_eq!(turnout["turnout"]["entitled"], weight(6, 49_500));
    assert_eq!(turnout["area_is_rounded"], true);
    assert_eq!(turnout["quorum_reached"], false);

    // The rounded area is 65% of the roll, but the exact one is more than two thirds.
    for voter in 1..3 {
        desk.open.votes(&desk.tellers[0], voter, 0, 1);
    }
    desk.open.votes(&desk.tellers[0], 5, 0, 1);
    let turnout = read(&desk.open);
    assert_eq!(turnout["turnout"]["took_part"], weight(4, 13 * 2475));
    assert_eq!(desk.area(&[0, 1, 2, 5]), 33_100);
    assert_eq!(turnout["quorum_reached"], true);

    desk.close_after(12 * DAY);
    assert_eq!(read(&desk.open)["area_is_rounded"], true, "{serial} is still in its box");

    open_empty_box(&desk.open, &desk.tellers);
    let turnout = read(&desk.open);
    assert_eq!(turnout["area_is_rounded"], false);
    assert_eq!(turnout["turnout"]["took_part"], desk.open.sum_stairwells()[0]);
}

stories!(the_public_area_is_rounded_until_the_last_envelope_is_logged);

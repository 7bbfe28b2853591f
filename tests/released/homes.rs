//! Tests that the list of homes shows what earlier releases stored, and keeps their promise that
//! staff do not see who has taken part.

use serde_json::{Value, json};

use crate::json_output::differences;
use crate::poll::Poll;
use crate::stored::Stored;
use crate::upgrade::opened;

/// No fixture has a tick or a request, so these rows are written into the release's own tables.
const ROWS: [&str; 3] = [
    "INSERT INTO box_ticks SELECT poll_id, number, 1 FROM poll_voters WHERE number = 20",
    "INSERT INTO ticked_stairs SELECT poll_id, '1', '1', 1, 1 FROM box_ticks",
    "INSERT INTO voter_requests (id, poll_id, number, wants, with_slip, ends_with_vote, asked_at)
     SELECT '019ee7b1-201c-7c4d-9167-c4d5abd16d00', poll_id, 21, 'paper', TRUE, FALSE, 1 FROM box_ticks",
];

fn list_numbers(poll: &Poll<'_>, query: &str) -> Value {
    let page = poll.chair.get(&poll.path(&format!("homes?{query}")));
    page["items"].as_array().unwrap().iter().map(|home| home["number"].clone()).collect()
}

/// Asserts that the list has everything that a release answered to `GET …/doors`.
pub(crate) fn assert_doors_are_listed(poll: &Poll<'_>, mut doors: Value) {
    let mut homes = doors["doors"].take();
    for home in homes.as_array_mut().unwrap() {
        home["delivery"] = home.as_object_mut().unwrap().remove("state").unwrap();
    }
    let list = json!({ "items": homes });
    let summary = json!({ "photo_rule": doors["photo_rule"], "unreachable": doors["unreachable"] });

    for (path, old) in [("homes?limit=200", list), ("homes/summary", summary)] {
        let found = differences(&old, &poll.chair.get(&poll.path(path)));
        assert!(found.is_empty(), "{path}:\n{}", found.join("\n"));
    }
}

/// Asserts that a poll which a release announced does not show who has voted online.
pub(crate) fn assert_participation_is_hidden(poll: &Poll<'_>) {
    let summary = poll.chair.get(&poll.path("homes/summary"));
    assert_eq!(summary["participation"], "not_announced");
    assert_eq!(summary["states"]["took_part"], 0);
    assert_eq!(list_numbers(poll, "state=took_part"), json!([]));
}

pub(crate) fn stored_ticks_requests_and_visits_are_in_the_list_of_homes(stored: &Stored) {
    for row in ROWS {
        stored.engine().texts(row).unwrap();
    }
    let service = opened(stored);
    let poll = Poll::new(&service, stored.folder());

    assert_eq!(list_numbers(&poll, "state=seen_at_box"), json!([20]));
    assert_eq!(list_numbers(&poll, "mark=requested"), json!([21]));
    assert_eq!(list_numbers(&poll, "state=wants_paper"), json!([4, 21]));
    assert_eq!(list_numbers(&poll, "state=delivered"), json!([1, 2]));

    let list = poll.chair.get(&poll.path("homes"));
    poll.votes(stored.text("slip").trim(), "new-receipt");
    assert_eq!(poll.chair.get(&poll.path("homes")), list);
}

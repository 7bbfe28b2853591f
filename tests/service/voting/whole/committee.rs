//! End-to-end tests of a by-election and of electing the next term's committee.

use crate::builders::terms::{current, day, names, term_body};
use crate::builders::whole::community::{MessyCommunity, Owner, owner};
use crate::builders::whole::results::hold_election;
use crate::builders::whole::timeline::NOMINEES;
use crate::prelude::*;

/// Runs a poll for the current term in which everyone votes for `winners`. Returns the resulting
/// term.
fn elect<'s>(
    server: &'s Server,
    community: &MessyCommunity<'s>,
    purpose: &str,
    nominees: &[&str],
    winners: &[&str],
    waited: &mut u32,
) -> Value {
    let chair = server.sign_in(&community.chair.login, PASSWORD);
    let term = current(&chair, &community.id);
    let path = format!(
        "/api/v1/communities/{}/terms/{}/polls",
        community.id,
        term["id"].as_str().unwrap()
    );
    let draft = chair.post(&path, &json!({ "purpose": purpose })).ok(201);
    let open = hold_election(server, community, &draft, nominees, winners, *waited);
    *waited = open.poll.waited;
    current(&open.poll.chair, &community.id)
}

fn a_by_election_fills_the_seat_and_a_full_election_begins_the_next_term(server: &Server) {
    let community = MessyCommunity::new(server);
    let terms = format!("/api/v1/communities/{}/terms", community.id);
    let members = ["张三", "李四", "王小明", "欧阳春"].map(|name| json!({ "name": name }));
    let typed = term_body(server, -400..300, 5, &members);
    let first = community.chair.post(&terms, &typed).ok(201);

    let mut waited = 0;
    let filled =
        elect(server, &community, "by_election", &["钱八", "冯十"], &["冯十"], &mut waited);
    assert_eq!(names(&filled, "sitting"), ["张三", "李四", "王小明", "欧阳春", "冯十"]);
    assert_eq!((&filled["id"], &filled["ends_on"]), (&first["id"], &first["ends_on"]));

    // Shift the dates so that no period is extended by a weekend or the May holidays.
    server.wait(3 * DAY);
    waited += 3 * DAY;
    let next = elect(server, &community, "renewal", &NOMINEES, &NOMINEES[1..], &mut waited);
    let mut sitting = names(&next, "sitting");
    let mut winners = NOMINEES[1..].to_vec();
    sitting.sort_unstable();
    winners.sort_unstable();
    assert_eq!(
        (sitting, &next["number"], &next["starts_on"]),
        (winners, &json!(2), &json!(day(server, 0)))
    );

    // The list of elected members shows flats and phone numbers, and officers once they are chosen.
    let chair = server.sign_in(&community.chair.login, PASSWORD);
    let community_path = format!("/api/v1/communities/{}", community.id);
    let print = || {
        chair
            .get(&format!(
                "{community_path}/polls/{}/sheets/members",
                next["poll"].as_str().unwrap()
            ))
            .text
    };
    let director = &next["members"][0];
    let Owner { room, phone, .. } = owner(director["name"].as_str().unwrap());
    let before = print();
    assert!(
        before.contains(&format!("{room}<"))
            && before.contains(phone)
            && !before.contains(">主任<"),
        "{before}"
    );

    let offices = json!({
        "starts_on": next["starts_on"],
        "ends_on": next["ends_on"],
        "director": director["id"]
    });
    let request = chair.request("PUT", &format!("{terms}/{}", next["id"].as_str().unwrap()));
    request.header("If-Match", &format!("\"{}\"", next["version"])).json(&offices).send().ok(200);
    assert_eq!(print().matches(">主任<").count(), 1);
}

stories!(a_by_election_fills_the_seat_and_a_full_election_begins_the_next_term);

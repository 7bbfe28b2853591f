//! Tests of turnout by day and by stairwell, as charted in the staff console.

use crate::builders::{Desk, read_first_row};
use crate::prelude::*;
use crate::support::server::secret;

fn days(open: &Open<'_>, person: &Person<'_>) -> Vec<Value> {
    person.get(&format!("{}/turnout/days", open.poll.path)).ok(200)["days"]
        .as_array()
        .unwrap()
        .clone()
}

/// Returns the headcounts of the last three days, asserting that the last equals total turnout.
fn last_three_days(open: &Open<'_>) -> Vec<u64> {
    let days = days(open, &open.poll.chair);
    let [took_part, _] = open.sum_stairwells();
    assert_eq!(days.last().unwrap()["took_part"], took_part);
    assert_eq!(took_part["people"], open.turnout());
    days[days.len() - 3..].iter().map(|day| day["took_part"]["people"].as_u64().unwrap()).collect()
}

fn vote_online(desk: &Desk<'_>, voter: usize, seed: u8) {
    let open = &desk.open;
    let voter = &desk.open.voters[voter];
    open.cast(&open.token(&desk.tellers[1], voter), &open.ballot(voter, 0, seed), None).ok(201);
}

fn sign_in_again(desk: &mut Desk<'_>) {
    desk.open.poll.wait(desk.server, 0);
    for teller in &mut desk.tellers {
        *teller = desk.server.sign_in(&teller.login, PASSWORD);
    }
}

fn turnout_counts_each_voter_on_the_day_of_their_first_valid_vote(server: &Server) {
    let revote = json!({ "key": "revote", "value": "once", "basis": "S", "source": "议事规则" });
    let mut desk = Desk::new(server, 6, &[revote], 1);
    server.wait_until(23);
    sign_in_again(&mut desk);
    vote_online(&desk, 0, 1);
    vote_online(&desk, 1, 1);

    // It is now the next day in Beijing, but still the same day in UTC.
    server.wait(2 * 3600);
    sign_in_again(&mut desk);
    vote_online(&desk, 0, 2);
    desk.votes(2);

    server.wait(DAY);
    sign_in_again(&mut desk);
    let open = &mut desk.open;
    assert_eq!(last_three_days(open), [2, 3, 3]);
    let today = server.now().to_zoned_datetime(jiff::tz::offset(8).to_time_zone()).date();
    assert_eq!(days(open, &open.poll.chair).last().unwrap()["day"], today.to_string());

    let void = format!("{}/voters/{}/void-ballot", open.poll.path, open.voters[1].number);
    open.poll.chair.post(&void, &json!({ "reason": "本人说没有投过" })).ok(200);
    assert_eq!(last_three_days(open), [1, 2, 2]);

    open.poll.wait(server, 30 * DAY);
    open.poll.comes_to("closed");
    let closed = days(open, &open.poll.chair);
    open.poll.wait(server, 2 * DAY);
    assert_eq!(days(open, &open.poll.chair), closed);
}

fn stairwell_turnout_lists_canvassers_who_each_see_only_their_own_buildings(server: &Server) {
    let desk = Desk::new(server, 4, &[], 1);
    let open = &desk.open;
    (0..4).for_each(|voter| vote_online(&desk, voter, 1));
    let invitations = format!("/api/v1/communities/{}/invitations", open.poll.community);
    let link = open
        .poll
        .chair
        .post(&invitations, &json!({ "role": "canvasser", "buildings": ["2号楼"] }))
        .ok(201);
    let canvasser = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    open.poll.office("PUT", &canvasser, "canvasser").ok(204);

    let stairs =
        open.poll.chair.get(&format!("{}/turnout", open.poll.path)).ok(200)["stairs"].take();
    let name = canvasser.get("/api/v1/me").ok(200)["name"].take();
    assert_eq!((&stairs[0]["canvassers"], &stairs[1]["canvassers"]), (&json!([]), &json!([name])));
    assert_eq!(
        days(open, &canvasser).last().unwrap()["took_part"],
        stairs[1]["turnout"]["took_part"]
    );

    let saved = crate::support::exports::rows(&crate::support::exports::saves(
        &canvasser,
        &format!("{}/turnout", open.poll.path),
    ));
    let voted = stairs[1]["turnout"]["took_part"]["people"].to_string();
    assert_eq!(
        (saved.len(), saved[0][4].as_str(), saved[1][0].as_str(), &saved[1][4]),
        (2, "已投人数", "2", &voted)
    );

    // The subdistrict office sees the turnout of the whole community.
    let row =
        read_first_row(server, &crate::builders::offices::supervise(server, &open.poll.community));
    let whole = server.get(&open.path("turnout")).ok(200);
    assert_eq!(
        (&row["poll"]["state"], &row["next"]["kind"]),
        (&json!("open"), &json!("voting_ends")),
        "{row}"
    );
    assert_eq!(row["next"]["poll"], row["poll"]["id"]);
    assert_eq!(
        (&row["poll"]["took_part"], &row["poll"]["entitled"]),
        (&whole["turnout"]["took_part"], &whole["turnout"]["entitled"])
    );
}

stories!(
    turnout_counts_each_voter_on_the_day_of_their_first_valid_vote,
    stairwell_turnout_lists_canvassers_who_each_see_only_their_own_buildings
);

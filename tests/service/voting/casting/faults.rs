//! Tests of forged and malformed ballots and tokens.

use crate::prelude::*;

fn forged_ballots_and_tokens_are_rejected(server: &Server) {
    let open = Open::new(server, 4);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let other = &open.voters[1];
    let token = open.token(&teller, voter);
    let other_token = open.token(&teller, other);
    let ballot = open.ballot(voter, 0, 1);
    let hints = open.hints(&ballot);

    // Replay the ballot in another voter's session.
    open.cast(&other_token, &ballot, Some(&hints)).problem(403, "ballot_of_another");

    // Substitute the other voter's credential.
    let renamed = ballot.replace(&voter.credential.to_string(), &other.credential.to_string());
    open.cast(&other_token, &renamed, None).problem(422, "ballot_false");
    open.cast(&other_token, &renamed, Some(&hints)).problem(422, "ballot_false");

    // Try a staff token, tampered tokens, no token, and a token for another poll.
    let parts: Vec<&str> = token.split('.').collect();
    let other_poll = format!("/api/v1/public/polls/{}/ballots", "1".repeat(22));
    for wrong in [
        open.poll.chair.token.clone(),
        format!("{}.{}.", parts[0], parts[1]),
        format!("{}.{}.{}", parts[0], other_token.split('.').nth(1).unwrap(), parts[2]),
        "nonsense".into(),
    ] {
        open.cast(&wrong, &ballot, None).problem(401, "cast_session_ended");
    }
    server
        .post(&open.path("ballots"), &json!({ "ballot": ballot }))
        .problem(401, "cast_session_ended");
    let elsewhere =
        server.request("POST", &other_poll).header("Authorization", &format!("Bearer {token}"));
    elsewhere.json(&json!({ "ballot": ballot })).send().problem(401, "cast_session_ended");

    // A voter's token gives no access to staff routes.
    let staff = server
        .request("GET", "/api/v1/me")
        .header("Authorization", &format!("Bearer {token}"))
        .send();
    staff.problem(401, "not_signed_in");

    // Try an altered ballot and some malformed ones.
    let (before, response) = ballot.split_once("\"response\":\"").unwrap();
    let first = if response.starts_with('1') { '2' } else { '1' };
    let altered = format!("{before}\"response\":\"{first}{}", &response[1..]);
    for bad in [altered.as_str(), "{}", "", &format!("{ballot} ")] {
        open.cast(&token, bad, None).problem(422, "ballot_false");
    }

    assert_eq!(open.checkpoint().size, 1, "nothing of it is in the log");
    open.cast(&token, &ballot, Some(&hints)).ok(201);
}

fn a_valid_ballot_is_accepted_despite_bad_hints(server: &Server) {
    let open = Open::new(server, 6);
    let teller = open.poll.appoints("teller");
    let ready: Vec<(String, String, String)> = open
        .voters
        .iter()
        .enumerate()
        .map(|(at, voter)| {
            let ballot = open.ballot(voter, at % 3, 1);
            // Every other voter sends well-formed hints that belong to a different ballot.
            let hints =
                open.hints(&if at % 2 == 0 { ballot.clone() } else { open.ballot(voter, 0, 9) });
            (open.token(&teller, voter), ballot, hints)
        })
        .collect();

    std::thread::scope(|scope| {
        for (token, ballot, hints) in &ready {
            let open = &open;
            scope.spawn(move || {
                let cast = open.cast(token, ballot, Some(hints)).ok(201);
                open.keeps(&open.promise(&cast));
            });
        }
    });
    assert_eq!(open.checkpoint().size, 7);

    // A voter who sent bad hints is rate limited afterwards.
    let (token, ballot, hints) = &ready[1];
    let statuses: Vec<u16> = (0..6).map(|_| open.cast(token, ballot, Some(hints)).status).collect();
    assert!(statuses.contains(&429) && statuses[0] == 201, "{statuses:?}");
}

stories!(forged_ballots_and_tokens_are_rejected, a_valid_ballot_is_accepted_despite_bad_hints);

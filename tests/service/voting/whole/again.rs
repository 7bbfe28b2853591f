//! A separate poll in which the owners choose between two candidates tied for the last seat.

use crate::builders::nominations::{codes, unit};
use crate::builders::whole::community::{Owner, owner};
use crate::builders::whole::tie::{BACKERS_OF_TIED, OTHERS_CHOICE, TIED, choice, voter_of};
use crate::builders::whole::timeline::PHOTOGRAPHED;
use crate::builders::whole::votes::{Choice, Voting};
use crate::prelude::*;

/// Asserts that the tied candidate's photo was copied to the new poll, and no other photo was.
fn assert_photos_copied(server: &Server, before: &str, now: &str) {
    let candidates = |poll: &str| {
        let list = server.get(&format!("/api/v1/public/polls/{poll}/candidates")).ok(200);
        list["candidates"].as_array().unwrap().clone()
    };
    let photo_of = |poll: &str, name: &str| {
        let found = candidates(poll).into_iter().find(|candidate| candidate["name"] == name)?;
        Some(found["photo"].as_str()?.to_owned())
    };
    let shown = |poll: &str, digest: &str| {
        server.get(&format!("/api/v1/public/polls/{poll}/candidates/photos/{digest}"))
    };

    let [tied, other] = PHOTOGRAPHED.map(|name| photo_of(before, name).unwrap());
    assert_eq!(photo_of(now, PHOTOGRAPHED[0]).as_ref(), Some(&tied));
    assert_eq!(
        candidates(now).iter().filter(|candidate| candidate["photo"].is_string()).count(),
        1
    );

    let [here, there] = [now, before].map(|poll| shown(poll, &tied));
    assert_eq!((here.status, here.header("content-type")), (200, Some("image/jpeg")));
    assert!(!here.bytes.is_empty() && here.bytes == there.bytes);
    assert_eq!(yepiao::crypto::hash::Digest::of(&here.bytes).to_string(), tied);
    assert_eq!(shown(before, &other).status, 200);
    shown(now, &other).problem(404, "not_found");
}

/// Announces the tie-break poll, and returns it with the candidates in ballot order.
pub(super) fn announce_revote<'s>(
    server: &'s Server,
    before: &Announced<'s>,
    version: &Value,
) -> (Announced<'s>, Vec<String>) {
    let start_revote = |path: &str| before.chair.request("POST", &format!("{path}/revote")).send();
    before
        .chair
        .post(
            &format!("{}/tie-lot", before.path),
            &json!({ "source": "双色球", "seed_from": "2100-01-01T00:00:00Z" }),
        )
        .problem(409, "tie_by_revote");

    let original = before.poll.clone();
    let begun = start_revote(&before.path).ok(201);
    assert_eq!(
        (&begun["state"], &begun["revote_of"]),
        (&json!("draft"), &json!(before.poll)),
        "{begun}"
    );
    let item = &begun["items"][0];
    assert_eq!(
        (&item["seats"], &item["alternates"], &item["scope"]),
        (&json!(1), &json!(1), &json!("vacancies"))
    );
    start_revote(&before.path).problem(409, "revote_begun");

    let poll = begun["id"].as_str().unwrap().to_owned();
    let path = format!("/api/v1/communities/{}/polls/{poll}", before.community);
    let chair = server.sign_in(&before.chair.login, PASSWORD);
    let mut poll =
        Announced { chair, community: before.community.clone(), poll, path, waited: before.waited };
    start_revote(&poll.path).problem(409, "not_published");

    // The item can be reworded, but its seats cannot change.
    let set_seats = |seats: u16| {
        let item = json!({
            "type": "committee",
            "title": "再次选举",
            "scope": "vacancies",
            "seats": seats,
            "alternates": 1
        });
        let etag = poll.chair.get(&poll.path).etag();
        poll.chair.put(
            &poll.path,
            &etag,
            &json!({ "title": "首次业主大会再次表决", "items": [item] }),
        )
    };
    set_seats(2).problem(409, "revote_fixed");
    set_seats(1).ok(200);

    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.wait(server, 8 * DAY);
    poll.step("open-nomination", &json!({}));

    // No other owner can be nominated.
    let Owner { building, room, name, phone, .. } = owner("冯十");
    let place = format!("{building}-{room}");
    let public = format!("/api/v1/public/polls/{}/nominations", poll.poll);
    let before = codes(server, phone).len();
    server
        .post(&format!("{public}/code"), &json!({ "unit": unit(&place), "name": name }))
        .problem(409, "only_the_tied");
    assert_eq!(codes(server, phone).len(), before);

    poll.step("publish-candidates", &json!({ "rule": "strokes" }));
    let list = server.get(&format!("/api/v1/public/polls/{}/candidates", poll.poll)).ok(200);
    let names: Vec<String> = list["candidates"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["name"].as_str().unwrap().into())
        .collect();
    let mut sorted = names.clone();
    sorted.sort_unstable();
    let mut tied = TIED.map(str::to_owned);
    tied.sort_unstable();
    assert_eq!(sorted, tied);
    assert_photos_copied(server, &original, &poll.poll);

    poll.wait(server, 8 * DAY);
    poll.announce();
    (poll, names)
}

/// Runs the tie-break poll with the same voters, and checks that the winner takes the seat.
pub(super) fn run_tie_break_poll<'s>(
    server: &'s Server,
    before: &Announced<'s>,
    version: &Value,
    took_part: &[&Owner],
) -> Open<'s> {
    let (poll, names) = announce_revote(server, before, version);
    let open = Open::with_plan(server, poll, &json!({}));
    let teller = open.poll.appoints("teller");
    let mut voting = Voting::new(open, names.clone());
    for who in took_part {
        // The five owners who voted for both candidates now choose the second.
        let backed_both = BACKERS_OF_TIED.iter().any(|(known, _)| voter_of(known) == **who);
        let elects = if backed_both { [TIED[1]] } else { [TIED[0]] };
        let token = voting.token_by_witness(&teller, who);
        voting.cast_and_verify(
            server,
            &token,
            who,
            Choice {
                elects: &elects, ..if backed_both { choice("张三") } else { OTHERS_CHOICE }
            },
        );
    }

    voting.open.ends(None);
    voting.open.opens();
    let result = voting.open.result();
    let item = &result["certified"]["items"][0];
    assert_eq!(item["readings"]["by_rule"]["verdict"], "complete", "{item}");
    assert_eq!(item["elected"][0]["name"], TIED[1], "{item}");
    assert_eq!(item["readings"]["by_rule"]["ties"], json!([]));

    voting.open.step("publish-result").ok(200);
    voting.open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    let term =
        crate::builders::terms::current(&voting.open.poll.chair, &voting.open.poll.community);
    let sitting = crate::builders::terms::names(&term, "sitting");
    assert!(
        sitting.len() == 5 && sitting.contains(&TIED[1]) && term["outlook"]["tied_poll"].is_null(),
        "{term}"
    );
    assert_eq!((&term["number"], &term["events"][0]["kind"]), (&json!(1), &json!("elected")));
    voting.open
}

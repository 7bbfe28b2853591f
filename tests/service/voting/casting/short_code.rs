//! Tests of finding a ballot by the short form of its tracker.

use yepiao::crypto::hash::Digest;

use crate::builders::ballots::short_code;
use crate::prelude::*;
use crate::support::database::alter;

fn a_short_code_finds_the_trackers_with_that_prefix(server: &Server) {
    let open = Open::new(server, 4);
    let witness = open.poll.appoints("teller");
    let find = |code: &str| server.get(&open.path(&format!("trackers/{code}")));
    for voter in &open.voters {
        let receipt =
            open.cast(&open.token(&witness, voter), &open.ballot(voter, 0, 1), None).ok(201);
        let code = short_code(receipt["tracker"].as_str().unwrap());
        let (front, back) = code.split_at(4);
        for typed in [code.clone(), format!("{front}%20-{back}").to_lowercase()] {
            assert_eq!(find(&typed).ok(200)["trackers"], json!([receipt["tracker"]]));
        }
    }
    assert_eq!(find("0000-0000-0000").ok(200)["trackers"], json!([]));
    find("0000-0000-000").problem(422, "field_invalid");

    // Test both ends of a code's range, and the values just outside it.
    let digests = [("0", "f"), ("1", "0"), ("1", "f"), ("2", "0")]
        .map(|(last, rest)| format!("{last:0>15}{}", rest.repeat(49)));
    for (place, digest) in digests.iter().enumerate() {
        let credential = open.voters[place].credential;
        alter(
            server,
            &format!("UPDATE ballots SET digest = '{digest}' WHERE credential = '{credential}'"),
        );
    }
    let inside: Vec<String> =
        digests[1..3].iter().map(|digest| digest.parse::<Digest>().unwrap().to_base64()).collect();
    assert_eq!(find("oooo-OOOO-000l").ok(200)["trackers"], json!(inside));
}

stories!(a_short_code_finds_the_trackers_with_that_prefix);

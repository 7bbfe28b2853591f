//! Checks that limited access cannot be extended to another voter's ballot, a code or the roll.

use std::time::{Duration, Instant};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao::election::serial::Serial;

use crate::builders::nominations::{OWNERS, unit};
use crate::builders::{ORIGIN, Voter, agenda};
use crate::prelude::*;

/// A token with another header, and without a signature unless one is given.
fn with_header(token: &str, header: &Value, signature: Option<&str>) -> String {
    let claims = token.split('.').nth(1).unwrap();
    format!("{}.{claims}.{}", BASE64.encode(header.to_string()), signature.unwrap_or_default())
}

/// Changes one claim of a token while keeping its signature.
fn with_claim(token: &str, field: &str, value: &Value) -> String {
    let [header, claims, signature] = token.split('.').collect::<Vec<_>>().try_into().unwrap();
    let mut claims: Value = serde_json::from_slice(&BASE64.decode(claims).unwrap()).unwrap();
    claims[field] = value.clone();
    format!("{header}.{}.{signature}", BASE64.encode(claims.to_string()))
}

/// Returns forgeries of a token that can be made without the signing key.
fn forgeries(token: &str, jwks: &Value) -> Vec<(&'static str, String)> {
    let key = &jwks["keys"][0];
    let kid = key["kid"].clone();
    let public = BASE64.decode(key["x"].as_str().unwrap()).unwrap();
    let signature = token.split('.').nth(2).unwrap();
    let hmac = with_header(token, &json!({ "alg": "HS256", "kid": kid }), None);
    let tag = ring::hmac::sign(
        &ring::hmac::Key::new(ring::hmac::HMAC_SHA256, &public),
        hmac.trim_end_matches('.').as_bytes(),
    );
    vec![
        ("algorithm none", with_header(token, &json!({ "alg": "none", "kid": kid }), None)),
        (
            "algorithm NONE, signed",
            with_header(token, &json!({ "alg": "NONE", "kid": kid }), Some(signature)),
        ),
        ("HMAC with the public key", format!("{hmac}{}", BASE64.encode(tag))),
        (
            "another key's name",
            with_header(token, &json!({ "alg": "EdDSA", "kid": "other" }), Some(signature)),
        ),
        (
            "a file as key",
            with_header(
                token,
                &json!({ "alg": "EdDSA", "kid": "../../../dev/null" }),
                Some(signature),
            ),
        ),
        (
            "a key of its own",
            with_header(token, &json!({ "alg": "EdDSA", "kid": kid, "jwk": key }), Some(signature)),
        ),
        (
            "a key from elsewhere",
            with_header(
                token,
                &json!({ "alg": "EdDSA", "kid": kid, "jku": "http://127.0.0.1/k" }),
                Some(signature),
            ),
        ),
        ("no signature", token.rsplit_once('.').unwrap().0.to_owned() + "."),
        ("two parts", token.rsplit_once('.').unwrap().0.to_owned()),
        ("another audience", with_claim(token, "aud", &json!("staff"))),
        ("a later end", with_claim(token, "exp", &json!(4_000_000_000_u64))),
        ("another's name", with_claim(token, "sub", &json!("somebody"))),
    ]
}

/// Begins a session with a serial that is not on the slip.
fn begin_with_serial(open: &Open<'_>, voter: &Voter, serial: &str) -> Answer {
    let nonce = open.nonce();
    let body = json!({ "credential": voter.credential.to_string(), "serial": serial, "nonce": nonce,
        "proof": open.proof(voter, &nonce, ORIGIN) });
    open.server.post(&open.path("cast-sessions"), &body)
}

/// Returns the status and problem details without the request ID.
fn normalize_problem(answer: &Answer) -> (u16, Value) {
    let mut problem: Value = serde_json::from_str(&answer.text).unwrap();
    problem["instance"] = Value::Null;
    (answer.status, problem)
}

fn forged_tokens_are_rejected(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let token = open.token(&teller, voter);
    let ballot = open.ballot(voter, 0, 1);
    let jwks = server.get("/.well-known/jwks.json").ok(200);

    for (name, forged) in forgeries(&token, &jwks) {
        let answer = open.cast(&forged, &ballot, None);
        assert_eq!(normalize_problem(&answer).1["code"], "cast_session_ended", "{name}");
    }
    let elsewhere = with_claim(&token, "poll", &json!("1".repeat(22)));
    open.cast(&elsewhere, &ballot, None).problem(401, "cast_session_ended");

    for (name, forged) in forgeries(&teller.token, &jwks) {
        let asked = server
            .request("GET", "/api/v1/me")
            .header("Authorization", &format!("Bearer {forged}"))
            .send();
        assert_eq!(normalize_problem(&asked).1["code"], "not_signed_in", "{name}");
    }

    // The genuine tokens still work.
    open.cast(&token, &ballot, None).ok(201);
    teller.get("/api/v1/me").ok(200);
}

fn credentials_from_one_poll_are_rejected_by_another(server: &Server) {
    let operator = server.operator();
    let first = Open::by(server, &operator, 0, 2);
    let operator = server.sign_in(&operator.login, PASSWORD);
    let second = Open::by(server, &operator, first.poll.waited, 2);
    let teller = second.poll.appoints("teller");
    let own = &second.voters[0];
    let other = &first.voters[0];
    let page = second.page(own);
    second.attest(&teller, own, &page.pairing).ok(204);
    let token = second.renew(own, &page).ok(200)["access_token"].as_str().unwrap().to_owned();

    // One poll's tokens, sessions and credentials are invalid in the other.
    first.cast(&token, &first.ballot(other, 0, 1), None).problem(401, "cast_session_ended");
    first.cast(&token, &second.ballot(own, 0, 1), None).problem(401, "cast_session_ended");
    let nonce = first.nonce();
    let renewal = json!({ "session": page.session, "credential": other.credential.to_string(), "nonce": nonce,
            "proof": first.proof(other, &nonce, ORIGIN) });
    server.post(&first.path("cast-sessions/token"), &renewal).problem(401, "cast_session_ended");
    second.begin(other).problem(403, "not_proven");

    // A proof is bound to its poll. This one has the right credential and nonce but the wrong φ.
    let nonce = second.nonce();
    let proof = first.proof(own, &nonce, ORIGIN);
    let body = json!({
        "credential": own.credential.to_string(),
        "serial": own.serial,
        "nonce": nonce,
        "proof": proof
    });
    server.post(&second.path("cast-sessions"), &body).problem(403, "not_proven");

    // Serials, ballots and tellers are also bound to their poll.
    begin_with_serial(&second, own, &other.serial).problem(403, "slip_unknown");
    second.cast(&token, &first.ballot(own, 0, 1), None).problem(422, "ballot_false");
    let attestation = json!({ "serial": other.serial, "pairing": "0000" });
    teller
        .post(&format!("{}/attestations", first.poll.path), &attestation)
        .problem(404, "not_found");
    second.cast(&token, &second.ballot(own, 0, 1), None).ok(201);
}

fn serials_cannot_be_found_by_guessing(server: &Server) {
    let open = Open::new(server, 3);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let mut rng = ChaCha20Rng::from_seed([7; 32]);
    let other = open.voters[1].serial.clone();
    let mut problems = Vec::new();

    // These serials have valid check characters. Another voter's serial gets the same response as
    // one that was never printed.
    for serial in (0..30).map(|_| Serial::random(&mut rng).to_string()).chain([other]) {
        problems.push(normalize_problem(&begin_with_serial(&open, voter, &serial)));
    }
    assert!(problems.iter().all(|one| *one == problems[0]), "{problems:?}");
    assert_eq!((problems[0].0, &problems[0].1["code"]), (403, &json!("slip_unknown")));

    // An unknown credential and an invalid proof also get the same response.
    let nonce = open.nonce();
    let nobody = json!({ "credential": yepiao::crypto::group::Point::generator_times(
                &yepiao::crypto::group::Scalar::random(&mut rng)).encode().to_string(),
            "serial": voter.serial, "nonce": nonce, "proof": open.proof(voter, &nonce, ORIGIN) });
    let wrong = json!({ "credential": voter.credential.to_string(), "serial": voter.serial, "nonce": nonce,
            "proof": open.proof(&open.voters[1], &nonce, ORIGIN) });
    let [nobody, wrong] = [nobody, wrong]
        .map(|body| normalize_problem(&server.post(&open.path("cast-sessions"), &body)));
    assert_eq!(nobody, wrong);

    // The failed attempts do not lock the voter out.
    let token = open.token(&teller, voter);
    open.cast(&token, &open.ballot(voter, 0, 1), None).ok(201);

    // Unknown trackers and poll IDs return a plain 404.
    server.get(&open.path(&format!("receipts/{}", "A".repeat(43)))).problem(404, "not_found");
    server
        .get(&format!("/api/v1/public/polls/{}/turnout", "2".repeat(22)))
        .problem(404, "not_found");
}

fn codes_and_id_digits_cannot_be_found_by_guessing(server: &Server) {
    let levels = json!({
        "key": "identity_level",
        "value": ["sms", "witness", "digits"],
        "basis": "S",
        "source": "议事规则"
    });
    let matter = agenda();
    let open = Open::ruled(server, 4, &matter, &[levels]);
    let teller = open.poll.appoints("teller");
    let confirm = |session: &str, level: &str, challenge: &Value, typed: &str| {
        let body =
            json!({ "session": session, "level": level, "challenge": challenge, "typed": typed });
        server.post(&open.path("cast-sessions/confirm"), &body)
    };

    // Use the first voter who has a phone. None of the guesses matches the code.
    let sent = open.voters.iter().find_map(|voter| {
        let page = open.page(voter);
        let answer =
            server.post(&open.path("cast-sessions/code"), &json!({ "session": page.session }));
        (answer.status == 201).then(|| (voter, page, answer.ok(201)))
    });
    let (voter, page, sent) = sent.unwrap();
    let tried: Vec<u16> = (0..8)
        .map(|guess| {
            confirm(&page.session, "sms", &sent["challenge"], &format!("{guess:06}")).status
        })
        .collect();
    assert_eq!(tried, [422, 422, 422, 422, 422, 410, 410, 410]);
    let soon = server
        .post(&open.path("cast-sessions/code"), &json!({ "session": page.session }))
        .problem(429, "code_too_soon");
    assert!(soon["code"].is_string());

    // ID digits allow five attempts per session and ten per voter per day.
    let digits = |page: &str, guess: u32| {
        confirm(page, "digits", &json!(""), &format!("{guess:03}#")).status
    };
    let mut tried: Vec<u16> = (0..6).map(|guess| digits(&page.session, guess)).collect();
    for session in 0..2 {
        let page = open.page(voter);
        tried.extend((0..5).map(|guess| digits(&page.session, 10 + session * 5 + guess)));
    }
    assert_eq!(tried.iter().filter(|status| **status == 422).count(), 9, "{tried:?}");
    assert_eq!(tried.last(), Some(&429), "{tried:?}");

    // After the limit is reached, other voters are unaffected and this voter can still use a
    // witness.
    let other = open.voters.iter().find(|other| other.number != voter.number).unwrap();
    assert_eq!(digits(&open.page(other).session, 1), 422);
    let token = open.token(&teller, voter);
    open.cast(&token, &open.ballot(voter, 0, 1), None).ok(201);
}

fn neither_responses_nor_timing_reveal_who_is_on_the_roll(server: &Server) {
    let election = Election::nominating(server);
    let ask = |room: &str, name: &str| {
        let begun = Instant::now();
        let path = format!("/api/v1/public/polls/{}/nominations/code", election.poll);
        let answer = server.post(&path, &json!({ "unit": unit(room), "name": name }));
        let took = begun.elapsed();
        let fields: Vec<String> = answer.ok(202).as_object().unwrap().keys().cloned().collect();
        (took, fields)
    };

    let mut on_roll = Duration::MAX;
    let mut off_roll = [Duration::MAX; 2];
    ask("199", "没有此人");
    for (room, name, phone) in OWNERS {
        if phone.is_empty() {
            continue;
        }
        let (took, fields) = ask(room, name);
        on_roll = on_roll.min(took);
        // Try a wrong name and a flat that does not exist.
        for (fastest, (room, name)) in off_roll.iter_mut().zip([(room, "没有此人"), ("999", name)])
        {
            let (took, same) = ask(room, name);
            assert_eq!(same, fields);
            *fastest = took.min(*fastest);
        }
    }

    // Compare the fastest responses, because load can only add time. This detects an SMS that is
    // sent synchronously, or a roll that is decrypted for only some requests.
    let bound = |time: Duration| time * 3 + Duration::from_millis(40);
    for off_roll in off_roll {
        assert!(
            on_roll < bound(off_roll) && off_roll < bound(on_roll),
            "{on_roll:?} on the roll, {off_roll:?} not"
        );
    }
}

stories!(
    forged_tokens_are_rejected,
    credentials_from_one_poll_are_rejected_by_another,
    serials_cannot_be_found_by_guessing,
    codes_and_id_digits_cannot_be_found_by_guessing,
    neither_responses_nor_timing_reveal_who_is_on_the_roll
);

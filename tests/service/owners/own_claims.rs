//! Owners can recover a claim without its secret, and can replace a phone number that they no
//! longer have.

use crate::builders::claims::{confirm_phone_change, of, public_path, sign_in, submit};
use crate::builders::{Held, with_code};
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::PAPER;
use crate::support::values::merge;

const NEW_PHONE: &str = "13904312468";

fn verify_phone_number(server: &Server, election: &Election<'_>, phone: &str) -> Value {
    let body = json!({ "phone": phone });
    let proof =
        with_code(server, &public_path(election, "claims/code"), &body, phone, body.clone());
    server.post(&public_path(election, "claims/pass"), &proof).ok(201)
}

fn open_with(claim: &Held, secret: &str) -> Held {
    Held { number: claim.number.clone(), secret: secret.to_owned() }
}

fn a_phone_change_has_a_due_date_and_allows_sign_in_once_confirmed(server: &Server) {
    server.wait_until(12);
    let election = Election::nominating(server);
    let find_task = || {
        let tasks = election
            .chair
            .get(&format!("/api/v1/communities/{}/tasks", election.community))
            .ok(200);
        (
            tasks["tasks"]
                .as_array()
                .unwrap()
                .iter()
                .find(|task| task["kind"] == "claims")
                .unwrap()
                .clone(),
            tasks["today"].clone(),
        )
    };

    // An ordinary registration has no due date.
    let registration = submit(server, &election.community, &of("1-1-999", "吴新来", "13904310002"));
    assert_eq!(
        (&registration.asks(server).ok(200)["due_on"], &find_task().0["due"]),
        (&Value::Null, &Value::Null)
    );

    let pass = verify_phone_number(server, &election, NEW_PHONE);
    assert_eq!(pass["claims"], json!([]));
    let change = json!({ "is_phone_change": true, "phone_pass": pass["secret"] });
    let held =
        submit(server, &election.community, &merge(of("1-1-101", "张三", NEW_PHONE), &change));
    let (task, today) = find_task();
    let due =
        today.as_str().unwrap().parse::<jiff::civil::Date>().unwrap() + jiff::Span::new().days(3);
    assert_eq!(
        (&held.asks(server).ok(200)["due_on"], &task["due"]),
        (&json!(due.to_string()), &json!(due.to_string()))
    );

    let seen = confirm_phone_change(&election);
    assert_eq!(
        (&seen["claim"]["is_phone_change"], &seen["is_phone_proven"]),
        (&json!(true), &json!(true))
    );
    assert_eq!(find_task().0["due"], Value::Null);
    let own = open_with(&held, &sign_in(server, &election, "101", "张三", NEW_PHONE))
        .asks(server)
        .ok(200);
    assert_eq!(
        (&own["state"], &own["answer"], &own["due_on"]),
        (&json!("confirmed"), &json!("已经核对。"), &Value::Null)
    );

    // A token issued for one phone number does not verify another.
    submit(server, &election.community, &merge(of("1-1-101", "张三", "13904310003"), &change));
    assert_eq!(confirm_phone_change(&election)["is_phone_proven"], false);
}

fn an_sms_code_gives_access_only_to_claims_with_that_phone_number(server: &Server) {
    let election = Election::nominating(server);
    let [own, other] = [NEW_PHONE, "13904310002"]
        .map(|phone| submit(server, &election.community, &of("1-1-999", "吴新来", phone)));

    let request = json!({ "phone": NEW_PHONE });
    let proof = with_code(
        server,
        &public_path(&election, "claims/code"),
        &request,
        NEW_PHONE,
        request.clone(),
    );
    let enter = |more: &Value| {
        server.post(&public_path(&election, "claims/pass"), &merge(proof.clone(), more))
    };
    enter(&json!({ "phone": "13904310002" })).problem(410, "code_worthless");
    enter(&json!({ "code": "x" })).problem(422, "code_wrong");
    let pass = enter(&json!({})).ok(201);
    let numbers: Vec<&str> = pass["claims"]
        .as_array()
        .unwrap()
        .iter()
        .map(|claim| claim["number"].as_str().unwrap())
        .collect();
    assert_eq!(numbers, [own.number.replace('-', "")]);

    let secret = pass["secret"].as_str().unwrap();
    open_with(&own, secret).attaches(server, "application/pdf", PAPER.as_bytes()).ok(201);
    open_with(&other, secret).asks(server).problem(404, "claim_unknown");

    // The token is not an owner token, and it expires after an hour. The claim's own secret stays
    // valid.
    server
        .request("GET", &election.public("nominations/own"))
        .header("Yepiao-Secret", secret)
        .send()
        .problem(401, "owner_pass_ended");
    server.wait(3601);
    open_with(&own, secret).asks(server).problem(404, "claim_unknown");
    assert_eq!(own.asks(server).ok(200)["files"].as_array().unwrap().len(), 1);
}

fn an_owner_finds_own_claims_but_not_those_of_others_with_the_same_phone(server: &Server) {
    let election = Election::nominating(server);
    let pass = sign_in(server, &election, "101", "张三", "13900000001");
    let file = |name: &str, phone: &str, secret: &str| {
        let request = server
            .request("POST", &public_path(&election, "claims"))
            .header("Yepiao-Secret", secret);
        let made = request.json(&of("1-1-101", name, phone)).send().ok(201);
        Held { number: made["number"].as_str().unwrap().to_owned(), secret: pass.clone() }
    };

    let claims = [
        file("张叁", NEW_PHONE, &pass),
        file("张三", "13900000001", "none"),
        file("张小三", "13900000001", "none"),
        file("张三", NEW_PHONE, "none"),
    ];
    assert_eq!(claims.each_ref().map(|claim| claim.asks(server).status), [200, 200, 404, 404]);

    // The chair can obtain an owner token, so such a token must not be able to erase a claim.
    let withdraw = |secret: &str| {
        server
            .request("DELETE", &format!("/api/v1/public/claims/{}", claims[0].number))
            .header("Yepiao-Secret", secret)
            .send()
    };
    withdraw(&pass).problem(403, "owner_code_needed");

    let home = server
        .request("GET", &public_path(&election, "owner/home"))
        .header("Yepiao-Secret", &pass)
        .send()
        .ok(200)
        .to_string();
    assert_eq!(
        claims.each_ref().map(|claim| home.contains(&claim.number.replace('-', ""))),
        [true, true, false, false]
    );
    withdraw(verify_phone_number(server, &election, NEW_PHONE)["secret"].as_str().unwrap()).ok(204);
}

fn a_claim_from_before_the_upgrade_can_still_be_read_and_decided(server: &Server) {
    let election = Election::nominating(server);
    let held = submit(server, &election.community, &of("1-1-101", "张三", NEW_PHONE));
    // Make the row look like a migrated claim.
    execute(server, "UPDATE claims SET phone_key = NULL, holder = NULL;");

    assert_eq!(held.asks(server).ok(200)["state"], "open");
    held.attaches(server, "application/pdf", PAPER.as_bytes()).ok(201);
    assert_eq!(
        verify_phone_number(server, &election, NEW_PHONE)["claims"][0]["number"],
        held.number.replace('-', "")
    );
    assert_eq!(verify_phone_number(server, &election, "13904310002")["claims"], json!([]));

    confirm_phone_change(&election);
    let decided = held.asks(server).ok(200);
    assert_eq!(
        (&decided["state"], &decided["answer"]),
        (&json!("confirmed"), &json!("已经核对。"))
    );
}

stories!(
    a_claim_from_before_the_upgrade_can_still_be_read_and_decided,
    a_phone_change_has_a_due_date_and_allows_sign_in_once_confirmed,
    an_sms_code_gives_access_only_to_claims_with_that_phone_number,
    an_owner_finds_own_claims_but_not_those_of_others_with_the_same_phone
);

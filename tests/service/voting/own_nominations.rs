//! Tests of standing, consenting and withdrawing with an owner token instead of a nomination
//! secret.

use crate::builders::claims::{confirm_phone_change, of, sign_in, submit};
use crate::builders::nominations::{form, unit};
use crate::builders::{Browser, Nominee};
use crate::prelude::*;

struct Owner {
    room: &'static str,
    name: &'static str,
    phone: &'static str,
}

const ZHANG: Owner = Owner { room: "101", name: "张三", phone: "13900000001" };
const WANG: Owner = Owner { room: "103", name: "王小明", phone: "13900000003" };

fn submit_own_nomination(
    server: &Server,
    election: &Election<'_>,
    pass: &str,
    form: &Value,
) -> Answer {
    server
        .request("POST", &election.public("nominations/own"))
        .header("Yepiao-Secret", pass)
        .json(form)
        .send()
}

fn read_own(server: &Server, election: &Election<'_>, pass: &str) -> Answer {
    server.request("GET", &election.public("nominations/own")).header("Yepiao-Secret", pass).send()
}

fn withdraw(server: &Server, own: &Value, pass: &str) -> Answer {
    let path = format!("/api/v1/public/nominations/{}/withdraw", own["number"].as_str().unwrap());
    server.request("POST", &path).header("Yepiao-Secret", pass).send()
}

fn a_remembered_owner_needs_an_sms_code_to_submit_or_withdraw_a_nomination(server: &Server) {
    let election = Election::nominating(server);
    let browser = Browser::new(server, &election.community);
    let pass = browser.sign_in(&unit(ZHANG.room), ZHANG.name, ZHANG.phone);
    let remembered = browser.resume();

    read_own(server, &election, &pass).problem(404, "nomination_unknown");
    submit_own_nomination(server, &election, &remembered, &form())
        .problem(403, "owner_code_needed");
    submit_own_nomination(
        server,
        &election,
        &pass,
        &json!({ "sex": "male", "birth": { "year": 1955, "month": 3 } }),
    )
    .problem(422, "field_invalid");

    let own = submit_own_nomination(server, &election, &pass, &form()).ok(201);
    assert_eq!((&own["standing"], &own["form"]["name"]), (&json!("in_review"), &json!("张三")));
    submit_own_nomination(server, &election, &pass, &form()).problem(409, "nominated_already");
    assert_eq!(read_own(server, &election, &remembered).ok(200), own);

    let neighbour = sign_in(server, &election, WANG.room, WANG.name, WANG.phone);
    read_own(server, &election, &neighbour).problem(404, "nomination_unknown");
    withdraw(server, &own, &neighbour).problem(404, "nomination_unknown");
    withdraw(server, &own, &remembered).problem(403, "owner_code_needed");
    withdraw(server, &own, &pass).ok(204);
    assert_eq!(read_own(server, &election, &pass).ok(200)["standing"], "withdrawn");
    let second = submit_own_nomination(server, &election, &pass, &form()).ok(201);
    assert_eq!(read_own(server, &election, &pass).ok(200), second);
}

fn a_recommended_owner_can_consent_without_the_link(server: &Server) {
    let election = Election::nominating(server);
    let bare = json!({ "sex": "male", "birth": { "year": 1955, "month": 3 } });
    let entry = json!({
        "origin": { "type": "owners", "voters": [2, 3] },
        "unit": unit("101"),
        "name": "张三",
        "form": bare
    });
    let recommended = Nominee::of(
        &election.members[0].post(&format!("{}/nominations", election.path()), &entry).ok(201),
    );

    let pass = sign_in(server, &election, ZHANG.room, ZHANG.name, ZHANG.phone);
    assert_eq!(read_own(server, &election, &pass).ok(200)["standing"], "awaits_consent");
    assert_eq!(
        submit_own_nomination(server, &election, &pass, &form()).ok(201)["number"],
        recommended.number.replace('-', "")
    );
    recommended.asks(server, "GET", "").send().problem(404, "nomination_unknown");
    election.accept(&recommended);
    assert_eq!(read_own(server, &election, &pass).ok(200)["standing"], "accepted");
}

fn a_phone_number_changed_by_staff_cannot_withdraw_a_nomination_for_a_week(server: &Server) {
    let election = Election::nominating(server);

    let own = submit_own_nomination(
        server,
        &election,
        &sign_in(server, &election, ZHANG.room, ZHANG.name, ZHANG.phone),
        &form(),
    )
    .ok(201);
    let changed = Owner { phone: "13904319999", ..ZHANG };
    submit(server, &election.community, &of("1-1-101", changed.name, changed.phone));
    confirm_phone_change(&election);
    withdraw(server, &own, &sign_in(server, &election, changed.room, changed.name, changed.phone))
        .problem(409, "nominee_number_new");
    server.wait(7 * 24 * 3600);
    withdraw(server, &own, &sign_in(server, &election, changed.room, changed.name, changed.phone))
        .ok(204);
}

fn a_nomination_from_a_changed_phone_number_does_not_block_the_owners_form(server: &Server) {
    let election = Election::nominating(server);
    let changed = Owner { phone: "13904319999", ..ZHANG };
    let body = json!({ "unit": unit(ZHANG.room), "name": ZHANG.name, "form": form() });
    let owner = Nominee::of(&server.post(&election.public("nominations/forms"), &body).ok(201));

    submit(server, &election.community, &of("1-1-101", changed.name, changed.phone));
    confirm_phone_change(&election);
    let pass = sign_in(server, &election, changed.room, changed.name, changed.phone);
    submit_own_nomination(server, &election, &pass, &form()).ok(201);

    let review = json!({ "verdict": "accept", "saw_document": true });
    for member in &election.members {
        election.does(member, &owner, "reviews", &review).ok(200);
    }
    assert_eq!(read_own(server, &election, &pass).ok(200)["number"], owner.number.replace('-', ""));
}

fn an_owner_with_a_changed_phone_number_cannot_be_accepted_twice(server: &Server) {
    let election = Election::nominating(server);
    let changed = Owner { phone: "13904319999", ..ZHANG };
    submit(server, &election.community, &of("1-1-101", changed.name, changed.phone));
    confirm_phone_change(&election);
    let pass = sign_in(server, &election, changed.room, changed.name, changed.phone);
    let nominate = || {
        let own = submit_own_nomination(server, &election, &pass, &form()).ok(201);
        let number = own["number"].as_str().unwrap();
        let path = format!("{}/nominations?q={number}", election.path());
        let found = election.chair.get(&path).ok(200);
        Nominee::of(&json!({ "id": found["items"][0]["id"], "number": number, "secret": "" }))
    };

    let first = nominate();
    let rejection = json!({ "verdict": "reject", "reasons": ["owes_property_fee"] });
    for member in &election.members {
        election.does(member, &first, "reviews", &rejection).ok(200);
    }
    election.accept(&nominate());

    let review = json!({ "verdict": "accept" });
    election.does(&election.chair, &first, "reopen", &json!({})).ok(200);
    election.does(&election.members[0], &first, "reviews", &review).ok(200);
    election
        .does(&election.members[1], &first, "reviews", &review)
        .problem(409, "nominated_already");
}

stories!(
    an_owner_with_a_changed_phone_number_cannot_be_accepted_twice,
    a_nomination_from_a_changed_phone_number_does_not_block_the_owners_form,
    a_remembered_owner_needs_an_sms_code_to_submit_or_withdraw_a_nomination,
    a_recommended_owner_can_consent_without_the_link,
    a_phone_number_changed_by_staff_cannot_withdraw_a_nomination_for_a_week
);

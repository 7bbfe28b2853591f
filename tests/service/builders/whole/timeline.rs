//! Takes an election from an imported roll through nominations to the announcement.

use serde_json::{Value, json};

use super::community::{MessyCommunity, OWNERS, Owner};
use crate::builders::nominations::{codes, form, unit};
use crate::builders::{Announced, DAY, Election, Nominee, later, next_code};
use crate::support::pictures::photo;
use crate::support::server::{PASSWORD, Person, Server};

/// The owners who stand for election.
pub(crate) const NOMINEES: [&str; 6] = ["张三", "李四", "王小明", "欧阳春", "丁一", "钱八"];
/// The candidates who have a photo. Only the first will be tied.
pub(crate) const PHOTOGRAPHED: [&str; 2] = ["丁一", "张三"];

/// Has an owner nominate themselves with an SMS code.
fn self_nominate(election: &Election<'_>, server: &Server, who: &str) -> Nominee {
    let Owner { building, room, name, phone, .. } =
        OWNERS.iter().find(|owner| owner.name == who).unwrap();
    let place = format!("{building}-{room}");
    let before = codes(server, phone).len();
    let asked = server
        .post(&election.public("nominations/code"), &json!({ "unit": unit(&place), "name": name }));
    let code = next_code(server, phone, before);
    Nominee::of(
        &election.try_nominate(&place, name, &asked.ok(202)["challenge"], &code, &form()).ok(201),
    )
}

/// Publishes the candidates in stroke order, with ties in order of nomination. Returns their names.
fn publish_candidates(election: &Election<'_>) -> Vec<String> {
    let proposal = election.chair.get(&format!("{}/candidates", election.path())).ok(200);
    let groups = proposal["groups"].as_array().unwrap();
    let members = groups.iter().flat_map(|group| group["members"].as_array().unwrap());
    let order: Vec<&Value> = members.map(|member| &member["number"]).collect();
    let body = if order.len() > groups.len() {
        json!({ "rule": "strokes", "order": order, "reason": "笔画相同的，按报名先后" })
    } else {
        json!({ "rule": "strokes" })
    };
    election.step("publish-candidates", &body).ok(200);
    election.names()
}

/// Returns the agenda, which has a five-seat election and one proposal.
fn items() -> Value {
    json!([
        {
            "type": "committee",
            "title": "选举业主委员会委员",
            "scope": "whole",
            "seats": 5,
            "alternates": 2
        },
        { "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" },
    ])
}

/// Announces an election that opens in 21 days and lasts 10. Returns it with the candidates in
/// ballot order.
pub(crate) fn announce_election<'s>(
    server: &'s Server,
    community: MessyCommunity<'s>,
    rules: &[Value],
) -> (Announced<'s>, Vec<String>) {
    let polls = format!("/api/v1/communities/{}/polls", community.id);
    let chair = &community.chair;
    let made = chair.post(&polls, &json!({ "title": "首次业主大会", "items": items() })).ok(201);
    let poll = made["id"].as_str().unwrap().to_owned();
    if !rules.is_empty() {
        let path = format!("{polls}/{poll}");
        chair
            .put(&format!("{path}/rules"), &chair.get(&path).etag(), &json!({ "changes": rules }))
            .ok(200);
    }
    announce_draft(server, &community, poll, &NOMINEES, 0)
}

/// Takes an existing draft to its announcement. The clock is already `waited` seconds ahead.
pub(crate) fn announce_draft<'s>(
    server: &'s Server,
    community: &MessyCommunity<'s>,
    poll: String,
    nominees: &[&str],
    mut waited: u32,
) -> (Announced<'s>, Vec<String>) {
    let sign_in_again = |person: &Person<'_>| server.sign_in(&person.login, PASSWORD);
    let chair = sign_in_again(&community.chair);
    let members = community.members.each_ref().map(sign_in_again);
    let version = &community.version;
    let mut election = Election { server, community: community.id.clone(), chair, members, poll };
    let mut wait = |election: &mut Election<'s>, days: u32| {
        server.wait(days * DAY);
        waited += days * DAY;
        election.chair = sign_in_again(&election.chair);
        election.members = election.members.each_ref().map(sign_in_again);
    };

    election.step("publish-roll", &json!({ "roll_version": version })).ok(200);
    election.step("open-nomination", &json!({})).problem(409, "period_runs");
    wait(&mut election, 8);

    election.step("open-nomination", &json!({})).ok(200);
    for &who in nominees {
        let nominee = self_nominate(&election, server, who);
        if PHOTOGRAPHED.contains(&who) {
            // Different sizes give the two photos different digests.
            let picture = photo(40, if who == PHOTOGRAPHED[0] { 30 } else { 50 });
            nominee.asks(server, "POST", "/photo").raw("image/jpeg", &picture).send().ok(200);
        }
        election.accept(&nominee);
    }

    let candidates = publish_candidates(&election);
    assert_eq!(candidates.len(), nominees.len());
    wait(&mut election, 8);

    let path = election.path();
    let Election { community, chair, poll, .. } = election;
    let announced = Announced { chair, community, poll, path, waited };
    announced.step("announce", &json!({ "opens": later(waited, 21), "closes": later(waited, 31) }));
    (announced, candidates)
}

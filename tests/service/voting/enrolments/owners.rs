//! Honest owners whose cases are not the usual one.

use crate::builders::enrolments::{
    PhoneVote, Registration, list_rooms, repair_agenda, try_register,
};
use crate::builders::identity_checks::owner;
use crate::builders::rolls::number;
use crate::builders::tellers::Desk;
use crate::builders::{Voter, import_without_ids};
use crate::prelude::*;
use crate::support::values::{merge, text};

const COMPANY: &str = "长春绿园置业有限公司";

fn person(room: &str, name: &str) -> Value {
    json!({ "unit": { "building": "1", "stair": "1", "room": room }, "name": name })
}

fn co_owners_landlords_companies_and_foreigners_register_like_anybody(server: &Server) {
    let [first, second, third] = [0, 1, 2].map(number);
    let roll = format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,份额\n\
         1,1,101,80.00,张三,{first},50%\n1,1,101,80.00,李四,{second},50%\n\
         1,1,102,80.00,王五,{third},\n1,1,103,80.00,王五,{third},\n\
         1,1,104,80.00,{COMPANY},91990104MA5HE8CLD9,\n1,1,105,80.00,John Smith,,\n"
    );
    let (community, chair) = create_community(server);
    let version = import_without_ids(&chair, &community, roll.as_bytes());
    let poll = Announced::of(server, chair, community, &version, 0, &repair_agenda(), &[]);
    let vote = PhoneVote::of(Open::of(server, poll));
    let open = &vote.open;
    assert_eq!(open.voters.len(), 4);

    // None of them shows a deed, which the bank may hold.
    let co_owners = ["张三", "李四"].map(|name| vote.enrol(&person("101", name)));
    for co_owner in &co_owners {
        vote.scan(0, co_owner).ok(200);
    }
    open.vote_by_phone(&open.voters[0], &co_owners[1]);
    assert_eq!(open.turnout(), 1);

    let landlord = vote.enrol_without_slip(&person("103", "王五"));
    assert_eq!(open.request_links(&landlord).ok(200)["items"].as_array().unwrap().len(), 1);
    open.vote_by_phone(&open.fetch_link(&landlord), &landlord);
    assert_eq!(open.sum_stairwells()[0], json!({ "people": 2, "area": 24_000 }));

    for (voter, room, name) in [(2, "104", COMPANY), (3, "105", "John Smith")] {
        open.vote_by_phone(&open.voters[voter], &vote.enrol(&person(room, name)));
    }
    assert_eq!(open.turnout(), 4);
}

fn a_buyer_adds_proof_and_needs_two_people_during_a_poll(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;
    let buyer = merge(person("101", "赵买家"), &json!({ "basis": "contract" }));
    let registration = vote.register_with_photo(&buyer);
    registration.add_proof().ok(201);
    assert_eq!(vote.read_queue(member)["in_review"]["items"][0]["is_listed"], false);

    let sale = json!({ "becomes": "replaces" });
    registration.approve(member).problem(422, "field_invalid");
    registration.decide(supervisor, "confirm", &sale).problem(403, "forbidden");
    registration.decide(member, "confirm", &sale).ok(200);
    vote.scan(0, &registration).problem(409, "owner_change_pending");

    let tasks = format!("/api/v1/communities/{}/tasks", open.poll.community);
    let is_asked_to_review = |staff: &Person<'_>| staff.get(&tasks).text.contains("要第二个人复核");
    assert_eq!([member, &open.poll.chair].map(is_asked_to_review), [false, true]);

    let changes = format!("{}/owner-changes", open.poll.path);
    let waiting = member.request("POST", &format!("{changes}/look")).send().ok(200);
    let approval = json!({ "change": waiting["changes"][0]["id"], "verdict": "approve" });
    assert_eq!(member.post(&format!("{changes}/review"), &approval).status, 403);
    open.poll.chair.post(&format!("{changes}/review"), &approval).ok(204);

    // The seller's slip is void, so the buyer gets a new one.
    let printed = open.poll.chair.post(&format!("{}/slips/print", open.poll.path), &json!({}));
    let voter = Voter::with(text(&printed.ok(200)["slips"][0]["link"]), 1, &open.poll.poll);
    assert_eq!(open.vote_by_phone(&voter, &registration), "photo");
}

fn a_shared_phone_holds_four_owners(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let community = &vote.open.poll.community;
    let mut cookies = Vec::new();
    let mut register = |position: usize| {
        server.wait(1);
        let answer = try_register(server, community, &owner(position), "live");
        let cookie = answer.header("set-cookie").unwrap();
        assert!(cookie.contains("HttpOnly") && cookie.contains("Secure"), "{cookie}");
        cookies.push(cookie.split(';').next().unwrap().to_owned());
        Registration::of(server, community, &answer)
    };
    let held = [4, 3, 2, 1, 0].map(&mut register);
    register(5).withdraw().ok(204);

    let path = format!("/api/v1/public/communities/{community}/registrations");
    let listed = server.request("GET", &path).header("Cookie", &cookies.join("; ")).send().ok(200);
    let keys: Vec<&str> =
        listed["items"].as_array().unwrap().iter().map(|item| text(&item["key"])).collect();
    assert_eq!(keys, [4, 3, 2, 1].map(|position| held[position].key.as_str()));

    // Each slip finds its own owner among them.
    for (voter, registration) in [&held[4], &held[3]].into_iter().enumerate() {
        let open = &vote.open;
        open.use_check(&open.page(&open.voters[voter]), &keys).problem(403, "check_missing");
        registration.approve_live(&vote.member, "in_person").ok(200);
        open.use_check(&open.page(&open.voters[voter]), &keys).ok(200);
    }
}

fn an_owner_who_lost_her_key_and_her_note_registers_again(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { member, supervisor, .. } = &vote;

    let lost = vote.enrol(&owner(0));
    let again = vote.register_with_photo(&owner(0));
    assert_eq!(vote.read_queue(supervisor)["in_review"]["items"][0]["is_repeat"], true);

    let shown = again.look(supervisor).ok(200)["enrolment"].take();
    let earlier = &shown["earlier_photo"]["id"];
    assert_eq!(*earlier, lost.look(supervisor).ok(200)["enrolment"]["photo"]["id"]);
    let file = format!("{}/files/{}", again.staff_path(supervisor), text(earlier));
    assert_eq!(supervisor.get(&file).status, 200);

    again.approve(member).ok(200);
    assert_eq!(lost.read_stage(), "ended");
    vote.scan(0, &lost).problem(403, "check_missing");
    vote.scan(0, &again).ok(200);

    // A photo does not sign out a phone that was checked live.
    let checked = vote.register(&owner(1), "live");
    checked.approve_live(supervisor, "in_person").ok(200);
    vote.enrol(&owner(1));
    assert_eq!(vote.scan(1, &checked).ok(200)["level"], "witness");
}

fn an_owner_whose_photo_is_rejected_retakes_it_or_is_checked_live(server: &Server) {
    let vote = PhoneVote::new(server, 3);
    let PhoneVote { member, supervisor, .. } = &vote;
    let [retaken, overruled, checked] = [0, 1, 2].map(|position| {
        let registration = vote.register_with_photo(&owner(position));
        registration.reject(member).ok(200);
        registration
    });
    assert_eq!(retaken.read_stage(), "rejected");
    assert_eq!(retaken.read()["reason"], "unreadable");
    assert_eq!(vote.read_queue(supervisor)["rejected"]["count"], 3);
    vote.scan(0, &retaken).problem(403, "check_missing");

    // A reviewer cannot approve a photo that replaced the one she saw.
    let seen = retaken.look(member).etag();
    retaken.send_photo().ok(200);
    assert_eq!(retaken.read().get("reason"), None);
    let confirm = member.request("POST", &format!("{}/confirm", retaken.staff_path(member)));
    confirm.header("If-Match", &seen).json(&json!({})).send().problem(412, "stale");

    retaken.approve(member).ok(200);
    overruled.approve(supervisor).ok(200);
    assert_eq!(checked.change_way("live").ok(200)["enrolment"]["has_photo"], false);
    assert_eq!(list_rooms(&vote.read_queue(member), "live_checks"), ["103"]);
    checked.approve_live(member, "video").ok(200);

    for (voter, registration) in [retaken, overruled, checked].iter().enumerate() {
        vote.scan(voter, registration).ok(200);
    }
}

fn an_absent_owner_who_adds_her_deed_still_gets_her_call(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let registration = vote.register(&owner(0), "no_slip");
    registration.add_proof().ok(201);

    registration.approve(&vote.member).ok(200);
    assert_eq!(list_rooms(&vote.read_queue(&vote.member), "live_checks"), ["101"]);
    assert!(registration.look(&vote.member).ok(200)["enrolment"]["number_to_call"].is_string());
    vote.scan(0, &registration).problem(403, "check_missing");
}

fn an_owner_who_finds_her_slip_after_all_goes_back_to_her_photo(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let registration = vote.enrol(&owner(0));
    for (way, stage) in [("no_slip", "needs_live_check"), ("photo", "enrolled")] {
        assert_eq!(registration.change_way(way).ok(200)["enrolment"]["stage"], stage);
    }

    assert_eq!(vote.read_queue(&vote.member)["live_checks"]["count"], 0);
    assert_eq!(vote.scan(0, &registration).ok(200)["level"], "photo");
}

fn the_last_day_is_for_live_checks_and_paper(server: &Server) {
    let mut vote = PhoneVote::new(server, 4);
    let community = vote.open.poll.community.clone();
    let offer = format!("/api/v1/public/communities/{community}/check-offer");

    vote.wait(9 * DAY - 3600);
    assert_eq!(server.get(&offer).ok(200)["takes_photos"], true);
    let in_time = vote.register_with_photo(&owner(0));
    let too_late = vote.register(&owner(1), "photo");

    vote.wait(3600);
    assert_eq!(server.get(&offer).ok(200)["takes_photos"], false);
    too_late.send_photo().problem(409, "photos_not_offered");
    try_register(server, &community, &owner(2), "photo").problem(409, "photos_not_offered");

    in_time.approve(&vote.member).ok(200);
    vote.scan(0, &in_time).ok(200);
    too_late.change_way("live").ok(200);
    too_late.approve_live(&vote.member, "in_person").ok(200);
    vote.scan(1, &too_late).ok(200);

    // An owner without a smartphone never has to register.
    assert!(Desk::new(&vote.open).vote(3));
}

stories!(
    co_owners_landlords_companies_and_foreigners_register_like_anybody,
    a_buyer_adds_proof_and_needs_two_people_during_a_poll,
    a_shared_phone_holds_four_owners,
    an_owner_who_lost_her_key_and_her_note_registers_again,
    an_owner_whose_photo_is_rejected_retakes_it_or_is_checked_live,
    an_absent_owner_who_adds_her_deed_still_gets_her_call,
    an_owner_who_finds_her_slip_after_all_goes_back_to_her_photo,
    the_last_day_is_for_live_checks_and_paper,
);

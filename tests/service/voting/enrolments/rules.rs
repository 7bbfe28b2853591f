//! Polls that accept fewer proofs.

use yepiao::election::participants::registrar::{PrivateList, Voters};

use crate::builders::enrolments::{PhoneVote, Registration, repair_agenda, try_register};
use crate::builders::identity_checks::{owner, write_roll};
use crate::builders::{Voter, make_key, rng};
use crate::prelude::*;

fn read_offer(server: &Server, community: &str) -> [Value; 2] {
    let path = format!("/api/v1/public/communities/{community}/check-offer");
    let offer = server.get(&path).ok(200);
    ["takes_photos", "gives_links"].map(|field| offer[field].clone())
}

/// Enrols the first owner by photo between polls, and then opens a poll.
fn open_after_photo<'s>(
    server: &'s Server,
    items: &Value,
    changes: &[Value],
) -> (PhoneVote<'s>, Registration<'s>) {
    let (community, chair) = create_community(server);
    let version = chair.import_version(&community, &write_roll(2));
    let earlier = Registration::with_photo(server, &community, &owner(0));
    earlier.approve(&chair.add_staff(&community, "member")).ok(200);
    assert_eq!(earlier.read_stage(), "enrolled");

    let poll = Announced::of(server, chair, community, &version, 0, items, changes);
    (PhoneVote::of(Open::of(server, poll)), earlier)
}

#[track_caller]
fn assert_refuses_photos(vote: &PhoneVote<'_>, earlier: &Registration<'_>) {
    try_register(vote.open.server, &vote.open.poll.community, &owner(1), "photo")
        .problem(409, "photos_not_offered");
    vote.scan(0, earlier).problem(403, "check_method_barred");
    assert_eq!(earlier.read_stage(), "needs_live_check");
}

fn a_poll_about_the_property_company_accepts_no_photos_and_no_calls(server: &Server) {
    let (vote, earlier) = open_after_photo(server, &json!([matter("是否续聘绿园物业")]), &[]);
    assert_eq!(read_offer(server, &vote.open.poll.community), [false, true]);
    assert_refuses_photos(&vote, &earlier);

    assert_eq!(earlier.look(&vote.member).ok(200)["enrolment"].get("number_to_call"), None);
    earlier.approve_live(&vote.member, "call").problem(403, "check_method_barred");
    earlier.approve_live(&vote.member, "video").ok(200);
    assert_eq!(vote.scan(0, &earlier).ok(200)["level"], "witness");

    vote.open.request_links(&vote.enrol_without_slip(&owner(1))).ok(200);
}

fn a_later_poll_about_the_company_does_not_hold_up_the_open_one(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let Announced { chair, community, waited, .. } = &vote.open.poll;
    let versions = chair.get(&format!("/api/v1/communities/{community}/roll/versions")).ok(200);
    let body = json!({ "title": "第二次会议", "items": [matter("是否续聘绿园物业")] });
    let chair = server.sign_in(&chair.login, PASSWORD);
    let later = Announced { waited: *waited, ..Announced::draft(chair, community.clone(), &body) };
    later.step("publish-roll", &json!({ "roll_version": versions["items"][0]["id"] }));

    let registration = vote.register_with_photo(&owner(0));
    assert_eq!(registration.look(&vote.member).ok(200)["enrolment"]["is_photo_enough"], true);
    registration.approve(&vote.member).ok(200);
    assert_eq!(registration.read_stage(), "enrolled");
    vote.scan(0, &registration).ok(200);

    let ballots = registration.read()["enrolment"]["own"]["checks"][0]["ballots"].take();
    let barred = ballots.as_array().unwrap().iter().find(|one| one["poll"] == later.poll).unwrap();
    assert_eq!(barred["hindrance"], "check_method_barred");
    assert_eq!(barred["is_later"], true);
}

fn staff_learn_before_the_call_that_they_may_not_check_an_owner(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let offer = format!("/api/v1/public/communities/{}/check-offer", vote.open.poll.community);
    assert_eq!(server.get(&offer).ok(200)["reviewers"], json!([PhoneVote::MEMBER]));

    let absent = vote.register(&owner(0), "no_slip");
    let is_barred = |staff| absent.look(staff).ok(200)["enrolment"]["live_barred"].is_object();
    assert_eq!([&vote.open.poll.chair, &vote.member].map(is_barred), [true, false]);

    // Nor can they take a colleague's approval away.
    absent.approve_live(&vote.member, "video").ok(200);
    let undo = json!({ "reason": "other_holder", "undo": true });
    absent.decide(&vote.open.poll.chair, "reject", &undo).problem(403, "same_hand");
    absent.decide(&vote.supervisor, "reject", &undo).ok(200);
}

/// These were the default rules of the polls that earlier releases announced.
fn rules_can_forbid_photos_and_links(server: &Server) {
    let levels = json!({
        "key": "identity_level",
        "value": ["sms", "witness", "official"],
        "basis": "S",
        "source": "议事规则"
    });
    let (vote, earlier) = open_after_photo(server, &repair_agenda(), &[levels]);
    assert_eq!(read_offer(server, &vote.open.poll.community), [false, false]);
    assert_refuses_photos(&vote, &earlier);

    earlier.approve_live(&vote.member, "video").problem(403, "check_method_barred");
    for staff in [&vote.member, &vote.supervisor] {
        earlier.approve_live(staff, "in_person").ok(200);
    }
    vote.open.request_links(&earlier).problem(409, "links_not_offered");
    assert_eq!(vote.scan(0, &earlier).ok(200)["level"], "witness");
}

fn a_poll_with_a_credential_authority_has_no_links_to_give(server: &Server) {
    let mut poll = Announced::asking(server, &write_roll(2), &repair_agenda());
    let absent = Registration::new(server, &poll.community, &owner(0), "no_slip");

    let voters = format!("{}/voters", poll.path);
    poll.chair.post(&voters, &json!({ "made_by": "authority" })).ok(201);
    let trustees = make_key(server, &poll);
    let exported = poll.chair.request("POST", &format!("{voters}/export")).send();
    let list = PrivateList::make(&Voters::parse(&exported.bytes).unwrap(), &mut rng());
    let points = list.points().unwrap().to_bytes().unwrap();
    let upload = poll.chair.request("POST", &format!("{voters}/points"));
    upload.raw("application/octet-stream", &points).send().ok(200);
    poll.prepares();
    poll.wait(server, 21 * DAY);

    let vote = PhoneVote::of(Open::without_slips(server, poll, trustees));
    let community = &vote.open.poll.community;
    assert_eq!(read_offer(server, community), [true, false]);
    try_register(server, community, &owner(1), "no_slip").problem(409, "links_not_offered");

    for staff in [&vote.member, &vote.supervisor] {
        absent.approve_live(staff, "video").ok(200);
    }
    vote.open.request_links(&absent).problem(409, "links_not_offered");

    // The slip that the authority posts to her works.
    let slips = list.slips();
    let link = slips.lines().nth(1).unwrap().rsplit(',').next().unwrap();
    let voter = Voter::with(link, 1, &vote.open.poll.poll);
    assert_eq!(vote.open.vote_by_phone(&voter, &absent), "witness");
}

fn links_are_given_only_while_voting_is_open(server: &Server) {
    let poll = Announced::asking(server, &write_roll(2), &repair_agenda());
    let absent = Registration::new(server, &poll.community, &owner(0), "no_slip");
    for _ in 0..2 {
        absent.approve_live(&poll.chair.add_staff(&poll.community, "member"), "video").ok(200);
    }
    let path = format!("/api/v1/public/polls/{}/ballot-links", poll.poll);
    server.post(&path, &json!({ "key": absent.key })).problem(409, "not_open_yet");

    let mut open = Open::of(server, poll);
    open.request_links(&absent).ok(200);
    open.ends(None);
    open.request_links(&absent).problem(409, "voting_ended");
}

stories!(
    a_later_poll_about_the_company_does_not_hold_up_the_open_one,
    staff_learn_before_the_call_that_they_may_not_check_an_owner,
    a_poll_about_the_property_company_accepts_no_photos_and_no_calls,
    rules_can_forbid_photos_and_links,
    a_poll_with_a_credential_authority_has_no_links_to_give,
    links_are_given_only_while_voting_is_open,
);

//! A community whose roll is made of its registrations.

use crate::builders::enrolments::{PhoneVote, Registration, list_rooms, repair_agenda};
use crate::builders::identity_checks::owner;
use crate::builders::verify_record;
use crate::prelude::*;
use crate::support::values::text;

fn add_flat() -> Value {
    let unit = json!({ "use": "residential", "area_centi_m2": 8000, "area_basis": "register" });
    json!({ "becomes": "new_unit", "unit": unit })
}

fn register<'s>(server: &'s Server, community: &str, position: usize) -> Registration<'s> {
    let registration = Registration::with_photo(server, community, &owner(position));
    registration.add_proof().ok(201);
    registration
}

fn a_community_without_a_spreadsheet_reaches_a_verified_result_by_phone(server: &Server) {
    let (community, chair) = create_community(server);
    let member = chair.add_staff(&community, "member");
    let offer = format!("/api/v1/public/communities/{community}/check-offer");
    assert_eq!(server.get(&offer).ok(200)["needs_proof"], true);

    let residents = [0, 1].map(|position| register(server, &community, position));
    let absent = Registration::new(server, &community, &owner(2), "no_slip");
    absent.add_proof().ok(201);
    for registration in residents.iter().chain([&absent]) {
        registration.decide(&member, "confirm", &add_flat()).ok(200);
    }
    assert_eq!(server.get(&offer).ok(200)["needs_proof"], false);

    let roll = format!("/api/v1/communities/{community}/roll");
    let totals = json!({ "units": 3, "area_centi_m2": 24_000, "source": "房产测绘报告" });
    chair.request("PUT", &format!("{roll}/official-totals")).json(&totals).send().ok(200);
    let versions = chair.get(&format!("{roll}/versions")).ok(200);
    let version = text(&versions["items"][0]["id"]);

    let poll = Announced::of(server, chair, community, version, 0, &repair_agenda(), &[]);
    let PhoneVote { mut open, member, supervisor } = PhoneVote::of(Open::of(server, poll));
    for (voter, resident) in open.voters.iter().zip(&residents) {
        assert_eq!(open.vote_by_phone(voter, resident), "photo");
    }
    for staff in [&member, &supervisor] {
        absent.approve_live(staff, "video").ok(200);
    }
    open.vote_by_phone(&open.fetch_link(&absent), &absent);

    open.count_and_publish();
    let verdict = &open.result()["certified"]["items"][0]["readings"]["by_rule"]["verdict"];
    assert_eq!(verdict, "carried");
    verify_record(&open);
}

/// Only the chair may change the roll, and only the supervisor may approve a photo.
fn a_chair_and_a_supervisor_can_enrol_an_owner_whom_the_roll_lacks(server: &Server) {
    let Community { operator, chair, id, .. } = Community::new(server);
    let supervisor = operator.add_staff(&id, "supervisor");
    let registration = register(server, &id, 0);
    let queue = format!("/api/v1/communities/{id}/claim-queue");

    assert_eq!(list_rooms(&chair.get(&queue).ok(200), "in_review"), ["101"]);
    registration.decide(&chair, "confirm", &add_flat()).ok(200);
    assert_eq!(registration.read()["enrolment"]["own"]["checks"], json!([]));

    assert_eq!(list_rooms(&supervisor.get(&queue).ok(200), "in_review"), ["101"]);
    registration.approve(&supervisor).ok(200);
    assert_eq!(registration.read_stage(), "enrolled");
}

fn a_registration_that_only_reached_the_roll_can_be_rejected_or_withdrawn(server: &Server) {
    let Community { operator, chair, id, .. } = Community::new(server);
    let supervisor = operator.add_staff(&id, "supervisor");
    let [rejected, withdrawn] = [0, 1].map(|position| register(server, &id, position));
    let live = Registration::new(server, &id, &owner(2), "live");
    for registration in [&rejected, &withdrawn, &live] {
        registration.decide(&chair, "confirm", &add_flat()).ok(200);
    }
    assert_eq!(live.read_stage(), "needs_live_check");

    rejected.reject(&supervisor).ok(200);
    withdrawn.withdraw().ok(204);
    live.withdraw().ok(204);
    let stages = [rejected, withdrawn, live].map(|one| one.read_stage());
    assert_eq!(stages, ["rejected", "ended", "ended"]);

    let queue = supervisor.get(&format!("/api/v1/communities/{id}/claim-queue")).ok(200);
    assert_eq!([&queue["in_review"]["count"], &queue["live_checks"]["count"]], [0, 0]);
}

fn whoever_will_print_the_slips_cannot_undo_a_colleagues_approval(server: &Server) {
    let Community { operator, chair, id, .. } = Community::new(server);
    let supervisor = operator.add_staff(&id, "supervisor");
    let [approved, mistaken] = [0, 1].map(|position| register(server, &id, position));
    for registration in [&approved, &mistaken] {
        registration.decide(&chair, "confirm", &add_flat()).ok(200);
    }
    approved.approve(&supervisor).ok(200);

    let undo = json!({ "reason": "other_holder", "undo": true });
    approved.decide(&chair, "reject", &undo).problem(403, "chair_prints_slips");
    assert_eq!(approved.read_stage(), "enrolled");
    mistaken.decide(&chair, "reject", &undo).ok(200);

    // If both were wrong, each takes back her own step.
    approved.decide(&supervisor, "reject", &undo).ok(200);
    approved.decide(&chair, "reject", &undo).ok(200);
    assert_eq!(approved.read_stage(), "rejected");
}

stories!(
    whoever_will_print_the_slips_cannot_undo_a_colleagues_approval,
    a_registration_that_only_reached_the_roll_can_be_rejected_or_withdrawn,
    a_community_without_a_spreadsheet_reaches_a_verified_result_by_phone,
    a_chair_and_a_supervisor_can_enrol_an_owner_whom_the_roll_lacks,
);

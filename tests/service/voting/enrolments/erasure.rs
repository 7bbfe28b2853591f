//! ID photos are erased on time.

use crate::builders::enrolments::{PhoneVote, Registration};
use crate::builders::identity_checks::{owner, write_roll};
use crate::prelude::*;
use crate::support::database::{count_rows, read_text};
use crate::support::pictures::contains;

/// Counts the stored contents, which no route would show once their registration has ended.
fn count_photos(server: &Server) -> i64 {
    count_rows(server, "files WHERE owner_id LIKE '%/photo'")
}

fn has_photo(registration: &Registration<'_>) -> bool {
    registration.with_secret(&registration.receipt).read()["enrolment"]["has_photo"] == true
}

/// Lifting a hold erases at once whatever is due, so that a test need not wait for the job.
fn erase_what_is_due(vote: &PhoneVote<'_>) {
    let chair = &vote.open.poll.chair;
    let hold = format!("/api/v1/communities/{}/retention/hold", vote.open.poll.community);
    chair.post(&hold, &json!({ "reason": "业主已起诉" })).ok(204);
    chair.request("DELETE", &hold).send().ok(204);
}

fn a_photo_is_kept_for_180_days_or_for_366_after_the_poll_that_it_opened(server: &Server) {
    let mut vote = PhoneVote::new(server, 4);
    let [used, unused] = [0, 1].map(|position| vote.enrol(&owner(position)));
    let [rejected, ignored] = [2, 3].map(|position| vote.register_with_photo(&owner(position)));
    rejected.reject(&vote.member).ok(200);
    vote.open.vote_by_phone(&vote.open.voters[0], &used);

    // The result is published on day 10, and becomes final on day 40.
    vote.open.count_and_publish();
    vote.wait(30 * DAY);
    vote.open.try_finalize().ok(200);

    vote.wait(139 * DAY);
    erase_what_is_due(&vote);
    assert_eq!((count_photos(server), unused.read_stage().as_str()), (4, "enrolled"));

    vote.wait(2 * DAY);
    wait_for("three photos to be erased", || count_photos(server) == 1);
    assert_eq!([&used, &unused, &rejected, &ignored].map(has_photo), [true, false, false, false]);
    assert_eq!(unused.read_stage(), "ended");

    vote.wait(224 * DAY);
    erase_what_is_due(&vote);
    assert!(has_photo(&used));

    vote.wait(2 * DAY);
    wait_for("the last photo to be erased", || count_photos(server) == 0);
}

fn a_photo_that_has_returned_to_the_queue_leaves_it_when_it_is_erased(server: &Server) {
    let mut vote = PhoneVote::new(server, 2);
    let revoked = vote.enrol(&owner(0));
    vote.revoke_newest_approval(&vote.supervisor);
    let buyer = json!({ "unit": owner(1)["unit"], "name": "赵买家" });
    let only_listed = vote.register_with_photo(&buyer);
    let change = json!({ "becomes": "replaces" });
    only_listed.decide(&vote.open.poll.chair, "confirm", &change).ok(200);
    assert_eq!([&revoked, &only_listed].map(Registration::read_stage), ["in_review"; 2]);

    vote.wait(181 * DAY);
    wait_for("the photos to be erased", || count_photos(server) == 0);
    assert_eq!([&revoked, &only_listed].map(Registration::read_stage), ["ended"; 2]);
    revoked.approve(&vote.supervisor).problem(409, "claim_decided");
}

fn withdrawing_erases_the_photo_at_once(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_version(&community, &write_roll(3));
    let contents_before = count_rows(server, "file_contents");
    let registrations = [0, 1, 2].map(|position| {
        let registration = Registration::with_photo(server, &community, &owner(position));
        registration.send_photo().ok(200);
        registration
    });
    assert_eq!(count_photos(server), 3, "a retake replaces the photo");
    registrations[1].approve(&chair).ok(200);
    registrations[2].reject(&chair).ok(200);

    for registration in &registrations {
        registration.withdraw().ok(204);
        assert_eq!(registration.read_stage(), "ended");
        assert_eq!(registration.look(&chair).ok(200).get("claimant"), None);
        registration.try_move(&registration.code).problem(409, "claim_decided");
    }
    assert_eq!(count_rows(server, "file_contents"), contents_before);
    assert_eq!(count_rows(server, "identity_checks WHERE ended IS NULL"), 0);
}

#[test]
fn an_erased_photo_is_left_in_no_file_of_the_database() {
    let server = &Server::spawn(None);
    let (community, chair) = create_community(server);
    chair.import_version(&community, &write_roll(1));
    let registration = Registration::with_photo(server, &community, &owner(0));

    let row = "file_contents WHERE id IN (SELECT id FROM files WHERE owner_id LIKE '%/photo')";
    let ciphertext = read_text(server, "substr(sealed, 100, 60)", row);
    let is_stored = || contains(&server.database_bytes().unwrap(), ciphertext.as_bytes());
    assert!(is_stored());

    registration.withdraw().ok(204);
    server.catch_up(11 * 60);
    wait_for("the photo to leave the journal", || !is_stored());
}

stories!(
    a_photo_is_kept_for_180_days_or_for_366_after_the_poll_that_it_opened,
    a_photo_that_has_returned_to_the_queue_leaves_it_when_it_is_erased,
    withdrawing_erases_the_photo_at_once,
);

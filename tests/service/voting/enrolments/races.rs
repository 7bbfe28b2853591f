//! Requests about one registration that arrive at the same time.

use std::sync::Barrier;

use crate::builders::enrolments::PhoneVote;
use crate::builders::identity_checks::owner;
use crate::prelude::*;

const CALLERS: usize = 8;

/// Sends a request for each caller at once, and returns the sorted statuses.
fn race(send: impl Fn(usize) -> Answer + Sync) -> [u16; CALLERS] {
    let together = Barrier::new(CALLERS);
    let run = |caller: usize| {
        together.wait();
        send(caller).status
    };

    let mut statuses = std::thread::scope(|scope| {
        let threads = std::array::from_fn(|caller| scope.spawn(move || run(caller)));
        threads.map(|thread| thread.join().unwrap())
    });
    statuses.sort_unstable();
    statuses
}

fn simultaneous_requests_act_as_if_they_came_in_turn(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;
    let reviewers = [member, supervisor];

    let resident = vote.register_with_photo(&owner(0));
    assert_eq!(race(|_| resident.send_photo()), [200; CALLERS]);

    let confirm = format!("{}/confirm", resident.staff_path(member));
    let seen = resident.look(member).etag();
    let approvals = race(|caller| {
        let request = reviewers[caller % 2].request("POST", &confirm);
        request.header("If-Match", &seen).json(&json!({})).send()
    });
    assert_eq!(approvals, [200, 412, 412, 412, 412, 412, 412, 412]);

    // She has opened her slip in several tabs.
    let pages = [(); CALLERS].map(|()| open.page(&open.voters[0]));
    assert_eq!(race(|tab| open.use_check(&pages[tab], &[&resident.key])), [200; CALLERS]);
    assert_eq!(race(|_| resident.try_move("no code")), [403, 403, 403, 403, 403, 409, 409, 409]);

    let absent = vote.register(&owner(1), "no_slip");
    let digits = absent.request_check().ok(201);
    let calls = race(|caller| absent.confirm_digits(reviewers[caller % 2], &digits, "video"));
    assert_eq!(calls, [200; CALLERS]);
    assert_eq!(absent.read()["enrolment"]["live_approvals"], 2);

    assert_eq!(race(|_| open.request_links(&absent)), [200; CALLERS]);
    assert_eq!(vote.list_logged("slips.link_delivered").len(), 1);
}

stories!(simultaneous_requests_act_as_if_they_came_in_turn);

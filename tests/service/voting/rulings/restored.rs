//! Restoring a backup from the objection period.

use jiff::{SignedDuration, Timestamp};

use super::{publish_miscount, verdict};
use crate::builders::open_polls::{DetachedPoll, restore};
use crate::builders::rulings::recount;
use crate::builders::verify_record;
use crate::prelude::*;

const HOUR: SignedDuration = SignedDuration::from_hours(1);

fn read_deadline(open: &Open<'_>) -> Timestamp {
    open.public_result()["comments_until"].as_str().unwrap().parse().unwrap()
}

/// Backs up a miscounted result two hours before its objection period ends.
fn back_up_on_last_day() -> (Server, DetachedPoll, impl Fn(&Open<'_>)) {
    let server = Server::spawn(None);
    let (desk, right) = publish_miscount(&server);
    let logins = desk.tellers.map(|teller| teller.login);
    let now = read_deadline(&desk.open) - HOUR * 2;
    let detached = desk.open.put_away();

    let server = server.restarted_at(now);
    server.command_at(now, &["backup", server.folder().join("backup").to_str().unwrap()]).ok();

    let count_again = move |open: &Open<'_>| {
        let [first, second] = logins.each_ref().map(|login| open.server.sign_in(login, PASSWORD));
        open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
        open.rule([&first, &second], &recount());
        open.count_papers([&first, &open.poll.chair], &right);
        open.server.run_jobs();
    };
    (server, detached, count_again)
}

#[test]
fn a_restore_that_loses_a_recount_restarts_the_objection_period() {
    for delay in [HOUR * 24, HOUR / 2] {
        let (server, detached, count_again) = back_up_on_last_day();
        let open = detached.on(&server, 0);
        count_again(&open);

        let now = server.now() + delay;
        restore(&open, now);
        let detached = open.put_away();

        let server = server.restarted_at(now);
        let mut open = detached.on(&server, DAY);
        assert_eq!(open.poll.state(), "published");
        assert_eq!(verdict(&open.public_result()), "carried");

        count_again(&open);
        assert_eq!(verdict(&open.public_result()), "rejected");

        open.poll.wait(&server, 45 * DAY);
        assert_eq!(open.poll.state(), "final");
        verify_record(&open);
    }
}

#[test]
fn without_a_proven_loss_only_an_old_backup_restarts_the_objection_period() {
    for (delay, restarts) in [(HOUR / 2, false), (HOUR * 24, true)] {
        let (server, detached, _) = back_up_on_last_day();
        let open = detached.on(&server, 0);
        let deadline = read_deadline(&open);

        let now = server.now() + delay;
        restore(&open, now);
        let detached = open.put_away();

        let server = server.restarted_at(now);
        let mut open = detached.on(&server, 0);
        assert_eq!(read_deadline(&open) > deadline, restarts);

        open.poll.wait(&server, 45 * DAY);
        assert_eq!(open.poll.state(), "final");
        verify_record(&open);
    }
}

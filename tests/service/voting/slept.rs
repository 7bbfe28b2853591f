//! Tests of deadlines that pass while all instances are down. After a restart, opening, closing and
//! counting must each happen exactly once, and extensions must be honoured.

use yepiao::election::record::RecordStage;

use crate::builders::open_polls::DetachedPoll;
use crate::builders::{agenda, later, make_key, roll};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::wait::{Job, wait_for_round};

impl Open<'_> {
    /// Counts how often the action appears in the poll's history.
    fn count_steps(&self, action: &str) -> usize {
        let steps = self.server.get(&self.path("steps?limit=200")).ok(200);
        steps["items"].as_array().unwrap().iter().filter(|step| step["action"] == action).count()
    }
}

/// A poll served by two restarted instances, which check for due work concurrently.
struct Resumed<'s> {
    open: Open<'s>,
    beside: Server,
}

fn resume_after_days(server: &Server, detached: DetachedPoll, days: u32) -> Resumed<'_> {
    let beside = server.spawn_peer();
    let open = detached.on(server, days * DAY);
    beside.catch_up(open.poll.waited);
    Resumed { open, beside }
}

/// The poll is ready to open, but the service is down until a day after the scheduled start.
fn a_poll_opens_once_after_downtime_over_its_start(postgres: Option<Database>) {
    let mut server = Server::spawn(postgres);
    let items = agenda();
    let (community, poll, path, login, waited) = {
        let poll = Announced::asking(&server, &roll(3), &items);
        poll.create_voters("业主同意由系统制作");
        make_key(&server, &poll);
        poll.prepare_with(&json!({}));
        assert_eq!(poll.state(), "announced");
        (poll.community, poll.poll, poll.path, poll.chair.login, poll.waited + 22 * DAY)
    };

    server.kill();
    server = server.resumed();
    let beside = server.spawn_peer();
    for instance in [&server, &beside] {
        instance.catch_up(waited);
    }

    let poll = Announced { chair: server.sign_in(&login, PASSWORD), community, poll, path, waited };
    poll.comes_to("open");
    wait_for_round(&[&server, &beside], &[Job::Scheduler]);
    let path = format!("/api/v1/public/polls/{}/steps?limit=200", poll.poll);
    let steps = server.get(&path).ok(200)["items"].clone();
    assert_eq!(
        steps.as_array().unwrap().iter().filter(|step| step["action"] == "open").count(),
        1,
        "{steps}"
    );

    for instance in [&server, &beside] {
        let head = instance.get(&format!("/api/v1/public/polls/{}/log/checkpoint", poll.poll)).text;
        assert_eq!(head.lines().nth(1), Some("1"), "{head}");
    }
}

#[test]
fn a_poll_opens_once_after_downtime_over_its_start_sqlite() {
    a_poll_opens_once_after_downtime_over_its_start(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_poll_opens_once_after_downtime_over_its_start_postgres() {
    a_poll_opens_once_after_downtime_over_its_start(Some(Database::new()));
}

fn a_poll_is_extended_and_closed_once_despite_downtime_at_each_deadline(
    postgres: Option<Database>,
) {
    let mut server = Server::spawn(postgres);
    let items = agenda();
    let detached = {
        let poll = Announced::asking(&server, &roll(6), &items);
        let until = json!({ "extend_until": later(poll.waited, 41) });
        let open = Open::with_plan(&server, poll, &until);
        let teller = open.poll.appoints("teller");
        open.vote_in_favour(&teller, 3);

        // Voting ends in 10 days and can be extended by up to 10 more.
        let until = |days: u32| json!({ "until": later(open.poll.waited, days) });
        let extend = |until: &Value| {
            let etag = open.poll.chair.get(&open.poll.path).etag();
            open.poll
                .chair
                .request("POST", &format!("{}/extend", open.poll.path))
                .header("If-Match", &etag)
                .json(until)
                .send()
        };
        extend(&until(9)).problem(422, "extension_too_long");
        extend(&until(25)).problem(422, "extension_too_long");
        extend(&until(15)).ok(200);
        extend(&until(16)).problem(409, "extended_before");
        open.put_away()
    };
    server.kill();
    server = server.resumed();

    // The service was down at the original deadline. Voting continues because of the extension.
    let detached = {
        let Resumed { open, beside } = resume_after_days(&server, detached, 11);
        wait_for_round(&[&server, &beside], &[Job::Scheduler]);
        assert_eq!(open.poll.state(), "open");
        let teller = open.poll.appoints("teller");
        for voter in 3..5 {
            open.votes(&teller, voter, 1, 1);
        }
        open.put_away()
    };
    server.kill();
    server = server.resumed();

    // It was also down at the extended deadline, so the poll closes on restart.
    let detached = {
        let Resumed { mut open, beside } = resume_after_days(&server, detached, 20);
        open.poll.comes_to("closed");
        open.count_comes_to("signing");
        wait_for_round(&[&server, &beside], &[Job::Scheduler, Job::Counting]);
        assert_eq!(
            (
                open.count_log_entries("\"extend\""),
                open.count_log_entries("\"close\""),
                open.count_log_entries("\"sheet\"")
            ),
            (1, 1, 1)
        );
        assert_eq!((open.count_steps("extend"), open.count_steps("close")), (1, 1));
        assert_eq!(open.begin(&open.voters[5]).ok(201)["hindrance"], "voting_ended");

        let what = open.to_decrypt(RecordStage::Closed);
        for trustee in [0, 2] {
            open.trustees[trustee].submit_signature(&server, &what).ok(200);
        }
        open.count_comes_to("decrypting");
        let what = open.to_decrypt(RecordStage::Signed);
        let closing = what.closing.clone().unwrap();
        for trustee in [0, 2] {
            let share = open.trustees[trustee].compute_share(&what, &closing);
            open.trustees[trustee].gives(&server, &share).ok(200);
        }

        // All shares are in, and the power fails before or during decryption.
        server.kill();
        beside.kill();
        open.put_away()
    };

    server = server.resumed();
    let Resumed { open, beside } = resume_after_days(&server, detached, 1);
    open.poll.comes_to("counted");
    wait_for_round(&[&server, &beside], &[Job::Scheduler, Job::Counting]);
    assert_eq!(
        (
            open.count_log_entries("\"counted\""),
            open.count_steps("count"),
            open.count_log_entries("\"close\"")
        ),
        (1, 1, 1)
    );

    let result = open.result();
    let options = &result["certified"]["items"][0]["options"];
    assert_eq!(
        (&options[0]["both"]["people"], &options[1]["both"]["people"]),
        (&json!(3), &json!(2))
    );
}

#[test]
fn a_poll_is_extended_and_closed_once_despite_downtime_at_each_deadline_sqlite() {
    a_poll_is_extended_and_closed_once_despite_downtime_at_each_deadline(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_poll_is_extended_and_closed_once_despite_downtime_at_each_deadline_postgres() {
    a_poll_is_extended_and_closed_once_despite_downtime_at_each_deadline(Some(Database::new()));
}

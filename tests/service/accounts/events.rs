//! The event feed: which events there are, what they reveal, and how a client resumes.

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, PgConnection};

use crate::builders::events::{FeedReader, list_types, register};
use crate::builders::nominations::{form, unit};
use crate::builders::rolls::set_owners;
use crate::builders::rulings::{order, revoke};
use crate::builders::{Desk, OVERLAPPING, create_client, open_with_team, roll};
use crate::prelude::*;
use crate::support::database::{count_rows, execute};

/// Asserts that events hold nothing but ids, and that their links work.
fn assert_only_ids_and_links(person: &Person<'_>, events: &[Value]) {
    for event in events {
        let mut fields: Vec<_> = event.as_object().unwrap().keys().collect();
        fields.sort();
        assert_eq!(fields, ["data", "id", "timestamp", "type"]);

        for (name, value) in event["data"].as_object().unwrap() {
            let text = value.as_str().unwrap();
            if name == "link" {
                assert_eq!(person.get(text).status, 200, "{event}");
            } else if name == "poll" {
                assert_eq!(person.get(&format!("/api/v1/public/polls/{text}")).status, 200);
            } else {
                assert!(uuid::Uuid::parse_str(text).is_ok(), "{event}");
            }
        }
    }
}

fn roll_changes_and_registrations_are_events(server: &Server) {
    let Community { id, chair, operator, .. } = Community::new(server);
    let client = create_client(&chair, json!({ "read_only": true }));
    let mut feed = FeedReader::new(&id);
    assert!(feed.read(&client).is_empty());

    let version = chair.import_version(&id, &roll(3));
    register(server, &operator.create_community("南湖小区"), 0);
    register(server, &id, 1);
    register(server, &id, 2).withdraw(server).ok(204);

    let claims = format!("/api/v1/communities/{id}/claims");
    let claim = chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
    let reject = chair.request("POST", &format!("{claims}/{claim}/reject"));
    let answer = json!({ "reason": "not_proven", "answer": "请补充权证照片" });
    reject.header("If-Match", "\"1\"").json(&answer).send().ok(200);

    let events = feed.read(&client);
    let [submitted, decided] = ["registration.submitted", "registration.decided"];
    assert_eq!(list_types(&events), ["roll.changed", submitted, submitted, decided, decided]);
    assert_eq!(events[0]["data"]["roll_version"], version);
    assert_eq!(events[1]["data"]["registration"], claim);
    assert_eq!(events[4]["data"]["registration"], claim);
    assert_only_ids_and_links(&chair, &events);
    assert!(feed.read(&client).is_empty());
}

fn previews_and_drafts_are_not_events(server: &Server) {
    let poll = PollBuilder::new(server).roll(OVERLAPPING).draft();
    let chair = &poll.chair;
    let mut feed = FeedReader::new(&poll.community);
    assert_eq!(feed.read_types(chair), ["roll.changed"]);

    let units = format!("/api/v1/communities/{}/roll/units", poll.community);
    let found = chair.get(&format!("{units}?q=101")).ok(200);
    let preview = format!("{units}/{}/preview", found["items"][0]["id"].as_str().unwrap());
    let owners = json!([{ "name": "赵六", "id_number": crate::builders::rolls::number(77) }]);
    chair.post(&preview, &json!({ "reason": "看过产权证明", "owners": owners })).ok(200);
    poll.step("cancel", &json!({ "reason": "建错了" }));
    assert!(feed.read(chair).is_empty());

    set_owners(chair, &poll.community, "101", &owners);
    assert_eq!(feed.read_types(chair), ["roll.changed"]);
}

fn nominations_and_candidates_are_events(server: &Server) {
    let election = Election::nominating(server);
    let chair = &election.chair;
    let mut feed = FeedReader::new(&election.community);
    assert_eq!(feed.read_types(chair), ["roll.changed", "poll.changed", "poll.changed"]);

    for room in ["101", "102", "103", "104", "105"] {
        let nominee = election.nominate(room, &form());
        election.accept(&nominee);

        let events = feed.read(chair);
        assert_eq!(list_types(&events), ["nomination.submitted", "nomination.accepted"]);
        assert!(events.iter().all(|event| event["data"]["nomination"] == nominee.id));
        assert_only_ids_and_links(chair, &events);
    }

    let without_sms = json!({ "unit": unit("107"), "name": "丁一", "form": form() });
    server.post(&election.public("nominations/forms"), &without_sms).ok(201);
    election.publish().ok(200);
    let events = feed.read(chair);
    assert_eq!(list_types(&events), ["nomination.submitted", "candidates.published"]);
    assert_only_ids_and_links(chair, &events);

    election.step("cancel", &json!({ "reason": "街道要求重新筹备" })).ok(200);
    let events = feed.read(chair);
    assert_eq!(list_types(&events), ["poll.cancelled"]);
    assert_only_ids_and_links(chair, &events);
}

fn a_poll_is_followed_to_its_result_and_no_ballot_is_an_event(server: &Server) {
    let mut desk = open_with_team(server, 6);
    let mut feed = FeedReader::new(&desk.open.poll.community);
    let opening = feed.read_types(&desk.open.poll.chair);
    assert_eq!(opening, ["roll.changed", "poll.changed", "poll.announced", "poll.opened"]);

    let open = &desk.open;
    let chair = &open.poll.chair;
    for voter in [5, 4, 3] {
        open.votes(&desk.tellers[0], voter, 0, 1);
    }
    assert!(feed.read(chair).is_empty());
    open.votes(&desk.tellers[0], 2, 0, 1);
    assert_eq!(feed.read_types(chair), ["poll.quorum_reached"]);

    // The turnout falls below the quorum, and reaches it a second time.
    let void = format!("{}/voters/{}/void-ballot", open.poll.path, open.voters[2].number);
    chair.post(&void, &json!({ "reason": "不是本人投的" })).ok(200);
    open.vote_in_favour(&desk.tellers[0], 2);
    assert!(feed.read(chair).is_empty());

    desk.closes();
    desk.open.count_comes_to("signing");
    desk.open.opens();
    let open = &desk.open;
    let chair = &open.poll.chair;
    let panel = [&desk.tellers[0], &open.sign_in_operator()];
    let unpublished_correction = open.rule(panel, &order(0));
    assert_eq!(feed.read_types(chair), ["poll.closed"]);

    open.step("publish-result").ok(200);
    open.rule(panel, &revoke(unpublished_correction));
    open.try_finalize().ok(200);
    assert_eq!(feed.read_types(chair), ["result.published", "result.corrected", "result.final"]);
    assert_only_ids_and_links(chair, &FeedReader::new(&open.poll.community).read(chair));
}

fn paper_ballots_can_reach_the_quorum(server: &Server) {
    let desk = Desk::new(server, 3, &[], 3);
    let chair = &desk.open.poll.chair;
    let mut feed = FeedReader::new(&desk.open.poll.community);
    feed.read(chair);

    for voter in 0..3 {
        desk.votes(voter);
    }
    assert_eq!(feed.read_types(chair), ["poll.quorum_reached"]);
}

fn the_quorum_is_no_event_if_the_rules_hide_the_turnout(server: &Server) {
    let mut poll = PollBuilder::new(server).roll(&roll(3)).draft();
    let imported = FeedReader::new(&poll.community).read(&poll.chair);
    execute(
        server,
        r#"UPDATE polls SET rules = replace(rules, '"people_and_area"', '"nothing"');"#,
    );
    poll.step("publish-roll", &json!({ "roll_version": imported[0]["data"]["roll_version"] }));
    poll.wait(server, 13 * DAY);
    poll.announce();
    let open = Open::of(server, poll);

    open.vote_in_favour(&open.poll.appoints("teller"), 3);
    assert!(server.get(&open.path("turnout")).ok(200)["turnout"].is_null());
    let types = FeedReader::new(&open.poll.community).read_types(&open.poll.chair);
    assert_eq!(types.last().unwrap(), "poll.opened");
}

#[test]
fn every_cursor_resumes_after_a_restore_even_if_the_clock_was_ahead() {
    let server = Server::spawn(None);
    let Community { id, chair, .. } = Community::new(&server);
    let login = chair.login.clone();
    let mut behind = FeedReader::new(&id);
    register(&server, &id, 0);
    behind.read(&chair);
    register(&server, &id, 1);

    let backup = server.folder().join("backup.db");
    program(&["backup", "--database", server.database(), backup.to_str().unwrap()]).ok();
    server.wait(30 * DAY);
    (2..5).for_each(|number| drop(register(&server, &id, number)));
    let mut ahead = behind.clone();
    let mut seen = ahead.read(&server.sign_in(&login, PASSWORD));

    // The second restore loses the event that reported the first one.
    let mut server = server;
    for name in ["first.db", "second.db"] {
        let restored = format!("sqlite:{}", server.folder().join(name).display());
        program(&["restore", "--database", &restored, backup.to_str().unwrap()]).ok();
        server = server.restarted_on(&restored);
        (5..9).for_each(|number| drop(register(&server, &id, number)));
        let chair = server.sign_in(&login, PASSWORD);

        let events = ahead.read(&chair);
        let submitted = "registration.submitted";
        assert_eq!(list_types(&events), [&["feed.restored"][..], &[submitted; 4]].concat());
        assert_eq!(behind.clone().read(&chair), [&seen[..1], &events].concat());
        assert_only_ids_and_links(&chair, &events);

        assert!(events.iter().all(|event| seen.iter().all(|old| old["id"] != event["id"])));
        seen.extend(events);
    }
}

#[test]
#[ignore = "needs PostgreSQL"]
fn an_uncommitted_event_holds_back_later_events_but_no_ballot() {
    let server = Server::on_postgres();
    let open = Open::new(&server, 3);
    let teller = open.poll.appoints("teller");
    let community = &open.poll.community;
    let mut feed = FeedReader::new(community);
    feed.read(&open.poll.chair);

    let mut slow_writer = PgConnection::establish(server.database()).unwrap();
    let insert = "BEGIN; UPDATE feeds SET last_position = last_position + 1;
        INSERT INTO feed_events (id, community_id, position, kind, at)
        SELECT 'slow', community_id, last_position, 'poll.changed', 0 FROM feeds";
    slow_writer.batch_execute(insert).unwrap();
    open.vote_in_favour(&teller, 1);

    std::thread::scope(|scope| {
        scope.spawn(|| register(&server, community, 0));
        let waiting = "pg_stat_activity WHERE datname = current_database() \
            AND wait_event_type = 'Lock'";
        wait_for("the second writer waits", || count_rows(&server, waiting) > 0);

        assert!(feed.read(&open.poll.chair).is_empty());
        slow_writer.batch_execute("COMMIT").unwrap();
    });
    assert_eq!(feed.read_types(&open.poll.chair), ["poll.changed", "registration.submitted"]);
}

stories!(
    roll_changes_and_registrations_are_events,
    previews_and_drafts_are_not_events,
    nominations_and_candidates_are_events,
    a_poll_is_followed_to_its_result_and_no_ballot_is_an_event,
    paper_ballots_can_reach_the_quorum,
    the_quorum_is_no_event_if_the_rules_hide_the_turnout
);

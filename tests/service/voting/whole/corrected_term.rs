//! Tests that the committee's seats and roles follow ties, by-elections and court orders.

use super::again::announce_revote;
use crate::builders::notices::{begun, filled, request_freeze};
use crate::builders::polls::step;
use crate::builders::rulings::{order, recount, revoke};
use crate::builders::terms::{current, names, term_body};
use crate::builders::whole::community::{LANDLORD, MessyCommunity, OWNERS, owner, weight};
use crate::builders::whole::papers::Desk;
use crate::builders::whole::tie::{BACKERS_OF_TIED, OTHERS_CHOICE, TIED, choice, voter_of};
use crate::builders::whole::timeline::{NOMINEES, announce_draft, announce_election};
use crate::builders::whole::votes::{Choice, Voting};
use crate::builders::{find_task, list_kinds, read_list, verify_record};
use crate::prelude::*;
use crate::support::server::secret;
use crate::support::wait::{Job, wait_for_round};

/// Keeps the periods of a re-vote clear of weekends and the May holidays.
const PAUSE_BEFORE_REVOTE: u32 = 23 * DAY;

/// An announced election, and its candidates in ballot order.
type Election<'s> = (Announced<'s>, Vec<String>);

fn publish(mut open: Open<'_>) -> Open<'_> {
    open.count_and_publish();
    open
}

/// Has the owners vote for `winners`, and publishes the result.
fn elect<'s>(server: &'s Server, (poll, candidates): Election<'s>, winners: &[&str]) -> Open<'s> {
    let voting = Voting::new(Open::with_plan(server, poll, &json!({})), candidates);
    let teller = voting.open.poll.appoints("teller");
    for voter in OWNERS.iter().filter(|owner| owner.name != "陈九").chain([&LANDLORD]) {
        let token = voting.token_by_witness(&teller, voter);
        voting.cast_and_verify(server, &token, voter, Choice { elects: winners, favours: true });
    }
    publish(voting.open)
}

/// Returns a published election with a tie for the fifth seat, and the version of its roll.
fn publish_tie(server: &Server) -> (Open<'_>, Value) {
    let community = MessyCommunity::new(server);
    let version = json!(community.version);
    let (poll, candidates) = announce_election(server, community, &[]);
    let voting = Voting::new(Open::with_plan(server, poll, &json!({})), candidates);
    let teller = voting.open.poll.appoints("teller");

    let backers = BACKERS_OF_TIED.map(|(name, _)| (voter_of(name), choice(name)));
    let others = ["欧阳春", "赵六", "孙七", "钱八"].map(|name| (*owner(name), OTHERS_CHOICE));
    for (voter, marks) in backers.iter().chain(&others) {
        voting.cast_and_verify(server, &voting.token_by_witness(&teller, voter), voter, *marks);
    }

    (publish(voting.open), version)
}

/// Like [`publish_tie`], but also makes the election final.
fn elect_four(server: &Server) -> (Open<'_>, Value) {
    let (mut open, version) = publish_tie(server);
    open.try_finalize().ok(200);
    open.poll.wait(server, PAUSE_BEFORE_REVOTE);
    (open, version)
}

fn read_public_term(open: &Open<'_>) -> Value {
    let path = format!("/api/v1/public/communities/{}/terms/current", open.poll.community);
    open.server.get(&path).ok(200)["term"].take()
}

fn count_seats_and_members(open: &Open<'_>) -> (u64, usize) {
    let term = read_public_term(open);
    (term["seats"].as_u64().unwrap(), term["members"].as_array().unwrap().len())
}

fn an_order_suspends_the_roles_of_the_committee_until_it_is_revoked(server: &Server) {
    let community = MessyCommunity::new(server);
    let operator = server.sign_in("person-0", PASSWORD);
    let supervisor = operator.add_staff(&community.id, "supervisor");
    let roll = json!({ "roll_version": community.version });
    let mut open = elect(server, announce_election(server, community, &[]), &NOMINEES[..5]);
    open.try_finalize().ok(200);
    open.step("file").ok(200);

    let Announced { chair, community, .. } = &open.poll;
    let term = current(chair, community);
    let community_path = format!("/api/v1/communities/{community}");
    let term_path = format!("{community_path}/terms/{}", term["id"].as_str().unwrap());
    let invite = |inviter: &Person<'_>, member: &Value| {
        let answer =
            inviter.post(&format!("{term_path}/invitations"), &json!({ "member": member }));
        secret(answer.ok(201)["link"].as_str().unwrap())
    };

    let [independent, taken_over, borrowed] =
        ["teller"; 3].map(|role| chair.add_staff(community, role));
    let offices = json!({
        "starts_on": term["starts_on"],
        "ends_on": term["ends_on"],
        "director": term["members"][0]["id"]
    });
    chair.put(&term_path, &format!("\"{}\"", term["version"]), &offices).ok(200);
    let director = server.accept_invitation(&invite(chair, &offices["director"]));
    director.request("POST", &format!("{term_path}/hand-over")).send().ok(204);

    let clerk = director.add_staff(community, "member");
    let teller = director.add_staff(community, "teller");

    let take_over = |chair: &Person<'_>, colleague: &Person<'_>| {
        let reset_path = format!("{community_path}/staff/{}/reset", colleague.id);
        let reset = chair.request("POST", &reset_path).send().ok(201);
        let link = reset["link"].as_str().unwrap();
        let body = json!({ "secret": secret(link), "password": PASSWORD });

        server.post("/api/v1/invitations/reset", &body).ok(204);
        server.sign_in(&colleague.login, PASSWORD)
    };
    let taken_over = take_over(&director, &taken_over);

    let offer = json!({ "role": "canvasser", "buildings": ["1"] });
    let invitation = director.post(&format!("{community_path}/invitations"), &offer).ok(201);
    let canvasser = server.accept_invitation(&secret(invitation["link"].as_str().unwrap()));
    let accounts = [&director, &clerk, &teller, &taken_over, &canvasser];

    let links =
        [invite(&director, &term["members"][1]["id"]), director.invite(community, "member")];
    let read_roll =
        |person: &Person<'_>| person.get(&format!("{community_path}/roll/units")).status;

    let supervisor = server.sign_in(&supervisor.login, PASSWORD);
    let operator = open.sign_in_operator();
    let number = open.rule([&operator, &supervisor], &order(0));
    assert_eq!(accounts.map(read_roll), [404; 5]);
    assert_eq!(read_roll(&independent), 200);
    assert_eq!(read_public_term(&open)["annulled"], true);
    let read_link = |link: &String| {
        server.post("/api/v1/invitations/look", &json!({ "secret": link })).ok(200)["state"].take()
    };
    assert_eq!(links.each_ref().map(read_link), ["withdrawn"; 2]);

    let tasks = read_list(&supervisor, community);
    assert!(find_task(&tasks, "term_ended").to_string().contains("选举已被撤销"));
    assert!(!tasks.to_string().contains("任期已满"), "{tasks}");
    assert!(open.has_own_task(&operator, "chair_missing"));
    let tasks = read_list(&operator, community);
    assert!(find_task(&tasks, "chair_missing")["details"].to_string().contains("依法撤销"));

    let read_annulments = |person: &Person<'_>| {
        person.get("/api/v1/me/hand-overs").ok(200)["annulments"][0]["community"].clone()
    };
    assert_eq!([&director, chair].map(read_annulments), [json!(community), json!(community)]);

    let caretaker = server.accept_invitation(&invite(&supervisor, &Value::Null));
    let assistant = caretaker.add_staff(community, "teller");
    let unused_link = operator.invite(community, "chair");
    let borrowed = take_over(&caretaker, &borrowed);
    let stand_ins = [&caretaker, &assistant, &borrowed, &operator.add_staff(community, "chair")];
    assert_eq!(stand_ins.map(read_roll), [200; 4]);

    open.rule([&operator, &supervisor], &revoke(number));
    assert_eq!(accounts.map(read_roll), [200; 5]);
    assert_eq!(stand_ins.map(read_roll), [404; 4]);
    assert_eq!(read_roll(&independent), 200, "this teller joined just before the annulment");
    assert_eq!(read_link(&unused_link), "withdrawn");
    assert!(read_annulments(chair).is_null());
    assert_eq!(canvasser.get("/api/v1/me").ok(200)["roles"][0]["buildings"], offer["buildings"]);
    director.invite(community, "member");

    open.rule([&operator, &supervisor], &order(0));
    assert_eq!(accounts.map(read_roll), [404; 5]);

    // Either the supervisor or the operator can appoint somebody to run the repeat.
    let caretaker = server.accept_invitation(&invite(&supervisor, &Value::Null));
    let invitation = json!({ "secret": caretaker.invite(community, "teller") });
    teller.post("/api/v1/invitations/join", &invitation);
    assert_eq!(read_roll(&teller), 200, "an honest teller can be invited again");

    let invitation = json!({ "secret": caretaker.invite(community, "member") });
    director.post("/api/v1/invitations/join", &invitation);
    for suspended in [&director, &teller] {
        let reset_path = format!("{community_path}/staff/{}/reset", suspended.id);
        caretaker.request("POST", &reset_path).send().problem(403, "not_superior");
        operator.request("POST", &reset_path).send().ok(201);
    }

    for chair in [caretaker, operator.add_staff(community, "chair")] {
        let work = chair.get("/api/v1/work").ok(200);
        assert_ne!(work["communities"][0]["has_committee"], true, "a stand-in is no director");
        assert_eq!(find_task(&read_list(&chair, community), "elect_again")["poll"], open.poll.poll);

        let repeat =
            chair.request("POST", &format!("{}/begin-again", open.poll.path)).send().ok(201);
        let path = format!("{community_path}/polls/{}", repeat["id"].as_str().unwrap());
        step(&chair, &path, "publish-roll", &roll).ok(200);
        assert!(!open.has_own_task(&chair, "elect_again"));
        step(&chair, &path, "cancel", &json!({ "reason": "另行安排" })).ok(200);
    }

    // The first chair has handed over, so she can no longer download the full record.
    open.poll.chair = supervisor;
    verify_record(&open);
}

fn revoking_an_order_from_the_objection_period_starts_the_term(server: &Server) {
    let open =
        elect(server, announce_election(server, MessyCommunity::new(server), &[]), &NOMINEES[..5]);
    let panel = [&open.poll.chair, &open.sign_in_operator()];
    let number = open.rule(panel, &order(0));
    open.try_finalize().ok(200);
    assert!(read_public_term(&open).is_null());

    open.rule(panel, &revoke(number));
    assert_eq!(count_seats_and_members(&open), (5, 5));
    verify_record(&open);
}

fn a_failed_first_election_can_be_repeated_after_its_filing(server: &Server) {
    let open =
        elect(server, announce_election(server, MessyCommunity::new(server), &[]), &NOMINEES[..2]);
    open.try_finalize().ok(200);
    open.step("file").ok(200);

    let chair = &open.poll.chair;
    assert!(open.has_own_task(chair, "elect_again"));
    chair.request("POST", &format!("{}/begin-again", open.poll.path)).send().ok(201);
    assert!(!open.has_own_task(chair, "elect_again"));
}

fn an_order_on_a_filed_poll_does_not_bring_back_its_old_tasks(server: &Server) {
    let open =
        elect(server, announce_election(server, MessyCommunity::new(server), &[]), &NOMINEES[..5]);
    open.try_finalize().ok(200);
    open.step("file").ok(200);

    let Announced { chair, community, .. } = &open.poll;
    let before = read_list(chair, community);
    open.scan_order(chair, open.propose(chair, &order(0))).ok(200);
    let during = read_list(chair, community);

    let mut kinds = list_kinds(&during);
    kinds.retain(|kind| !["confirm_ruling", "ask_for_confirmation"].contains(kind));
    assert_eq!(kinds, list_kinds(&before));
}

fn a_by_election_enlarges_the_committee_within_the_legal_range(server: &Server) {
    let community = MessyCommunity::new(server);
    let path = format!("/api/v1/communities/{}", community.id);
    let members: Value = NOMINEES[..5].iter().map(|name| json!({ "name": name })).collect();
    let term = term_body(server, -400..900, 5, &members);
    community.chair.post(&format!("{path}/terms"), &term).ok(201);

    let draft = |seats: u16| {
        let item = json!({
            "type": "committee",
            "title": "增补委员",
            "scope": "vacancies",
            "seats": seats,
            "alternates": 0
        });
        let body = json!({ "title": format!("增补 {seats} 人"), "items": [item] });
        let poll = community.chair.post(&format!("{path}/polls"), &body).ok(201);
        poll["id"].as_str().unwrap().to_owned()
    };
    let warned = [1, 2, 6, 8].map(|seats| {
        let road = community.chair.get(&format!("{path}/polls/{}/road", draft(seats)));
        road.text.contains("committee_size")
    });

    let winners = ["钱八", "冯十"];
    let open = elect(server, announce_draft(server, &community, draft(2), &winners, 0), &winners);
    open.try_finalize().ok(200);
    assert_eq!(count_seats_and_members(&open), (7, 7));
    assert_eq!(warned, [true, false, false, true]);

    let panel = [&open.poll.chair, &open.sign_in_operator()];
    let number = open.rule(panel, &order(0));
    assert_eq!(count_seats_and_members(&open), (5, 5));
    open.rule(panel, &revoke(number));
    assert_eq!(count_seats_and_members(&open), (7, 7));
    verify_record(&open);
}

fn a_committee_of_four_has_too_few_members_before_and_after_a_failed_revote(server: &Server) {
    let (tied, version) = elect_four(server);
    assert_eq!(read_public_term(&tied)["has_too_few"], true);
    assert!(tied.has_own_task(&tied.poll.chair, "settle_tie"));
    assert!(!tied.has_own_task(&tied.poll.chair, "elect_anew"));

    let (poll, _) = announce_revote(server, &tied.poll, &version);
    let revote = publish(Open::with_plan(server, poll, &json!({})));
    revote.try_finalize().ok(200);

    let term = current(&revote.poll.chair, &revote.poll.community);
    assert_eq!(names(&term, "sitting").len(), 4);
    assert_eq!(term["outlook"]["has_too_few"], true);
    assert!(revote.has_own_task(&revote.poll.chair, "fill_seat"));
    verify_record(&revote);
}

fn request_revote(tied: &Open<'_>) -> Answer {
    tied.poll.chair.request("POST", &format!("{}/revote", tied.poll.path)).send()
}

/// Returns the path of the new draft.
fn begin_revote(tied: &Open<'_>) -> String {
    format!("/api/v1/communities/{}/polls/{}", tied.poll.community, request_revote(tied).created())
}

/// Returns the path of a re-vote whose candidates have all died.
fn begin_revote_without_candidates(tied: &Open<'_>, version: &Value) -> String {
    let chair = &tied.poll.chair;
    let revote = begin_revote(tied);
    step(chair, &revote, "publish-roll", &json!({ "roll_version": version })).ok(200);
    step(chair, &revote, "open-nomination", &json!({ "override_reason": "名册没有变化" })).ok(200);
    let listed = chair.get(&format!("{revote}/nominations")).ok(200);
    for nomination in listed["items"].as_array().unwrap() {
        let path = format!("{revote}/nominations/{}", nomination["id"].as_str().unwrap());
        let seen = chair.request("POST", &format!("{path}/look")).send();
        let removal = chair.request("POST", &format!("{path}/remove"));
        removal.header("If-Match", &seen.etag()).json(&json!({ "cause": "died" })).send().ok(200);
    }
    revote
}

fn a_revote_neither_needs_nor_waits_for_a_call_for_candidates(server: &Server) {
    let (tied, version) = elect_four(server);
    let chair = &tied.poll.chair;
    let revote = begin_revote(&tied);
    step(chair, &revote, "publish-roll", &json!({ "roll_version": version })).ok(200);
    let warnings = chair.get(&format!("{revote}/road")).ok(200)["warnings"].to_string();
    assert!(warnings.contains("notice_unwritten"), "{warnings}");
    assert!(!warnings.contains("call_for_candidates"), "{warnings}");

    let (call, draft) = begun(chair, &revote, &json!({ "kind": "call_for_candidates" }));
    chair.put(&call, "\"1\"", &filled(&draft, &json!(["东门"]))).ok(200);
    request_freeze(chair, &call, "\"2\"").ok(200);
    step(chair, &revote, "open-nomination", &json!({ "override_reason": "名册没有变化" })).ok(200);

    step(chair, &revote, "publish-candidates", &json!({ "rule": "strokes" })).ok(200);
}

fn tied_seats_become_vacancies_if_no_tied_candidate_remains(server: &Server) {
    let (tied, version) = elect_four(server);
    let chair = &tied.poll.chair;
    let reason = json!({ "reason": "不办了" });

    // A cancellation alone leaves the tie open.
    step(chair, &begin_revote(&tied), "cancel", &reason).ok(200);
    assert!(tied.has_own_task(chair, "settle_tie"));

    let revote = begin_revote_without_candidates(&tied, &version);
    let tasks = read_list(chair, &tied.poll.community);
    assert!(find_task(&tasks, "find_candidates").to_string().contains("按空缺处理"), "{tasks}");

    step(chair, &revote, "cancel", &reason).ok(200);
    assert_eq!(current(chair, &tied.poll.community)["outlook"]["vacancies"], 1);
    assert!(tied.has_own_task(chair, "fill_seat"));
    assert!(!tied.has_own_task(chair, "settle_tie"));
    let board = format!("/api/v1/public/communities/{}/board", tied.poll.community);
    assert!(server.get(&board).text.contains("席位空缺"));

    // The seat cannot go to a by-election and a re-vote at once.
    let community = format!("/api/v1/communities/{}", tied.poll.community);
    let term = current(chair, &tied.poll.community);
    let polls = format!("{community}/terms/{}/polls", term["id"].as_str().unwrap());
    let by_election = chair.post(&polls, &json!({ "purpose": "by_election" })).created();
    let by_election = format!("{community}/polls/{by_election}");
    request_revote(&tied).problem(409, "term_poll_runs");
    step(chair, &by_election, "cancel", &reason).ok(200);

    // Starting again corrects a mistake, and the earlier cancellation then no longer counts.
    step(chair, &begin_revote(&tied), "cancel", &reason).ok(200);
    assert_eq!(current(chair, &tied.poll.community)["outlook"]["vacancies"], 0);
    assert!(tied.has_own_task(chair, "settle_tie"));
    assert!(server.get(&board).text.contains("恢复再次表决"));

    // With the tied seat reserved again, the by-election is for that seat and adds none.
    let restarted = chair.request("POST", &format!("{by_election}/begin-again")).send().created();
    let road = chair.get(&format!("{community}/polls/{restarted}/road"));
    assert!(!road.text.contains("committee_size"), "{}", road.text);
}

/// Holds another election in the community of `earlier`, and makes it final.
fn elect_next<'s>(earlier: &Open<'s>, version: &Value, scope: &str, winners: &[&str]) -> Open<'s> {
    let Announced { chair, community: id, waited, .. } = &earlier.poll;
    let server = earlier.server;
    let item = json!({
        "type": "committee",
        "title": "选举委员",
        "scope": scope,
        "seats": winners.len(),
        "alternates": 0
    });
    let body = json!({ "title": "下一次选举", "items": [item] });
    let draft = chair.post(&format!("/api/v1/communities/{id}/polls"), &body).created();
    let community = MessyCommunity {
        id: id.clone(),
        chair: server.sign_in(&chair.login, PASSWORD),
        members: ["member"; 2].map(|role| chair.add_staff(id, role)),
        version: version.as_str().unwrap().to_owned(),
    };

    let open = elect(server, announce_draft(server, &community, draft, winners, *waited), winners);
    open.try_finalize().ok(200);
    open
}

fn record_resignation(chair: &Person<'_>, community: &str) {
    let term = current(chair, community);
    let path = format!("/api/v1/communities/{community}/terms/{}", term["id"].as_str().unwrap());
    let resignation = json!({ "kind": "resigned", "member": term["members"][0]["id"] });
    chair.post(&format!("{path}/events"), &resignation).ok(201);
}

fn a_tie_has_no_claim_to_a_later_vacancy_once_its_seat_was_filled(server: &Server) {
    let (mut tied, version) = elect_four(server);
    let revote = begin_revote_without_candidates(&tied, &version);
    step(&tied.poll.chair, &revote, "cancel", &json!({ "reason": "不办了" })).ok(200);

    tied.poll.chair = elect_next(&tied, &version, "vacancies", &["冯十"]).poll.chair;
    assert_eq!(count_seats_and_members(&tied), (5, 5));

    record_resignation(&tied.poll.chair, &tied.poll.community);
    assert_eq!(count_seats_and_members(&tied), (5, 4));

    request_revote(&tied).problem(409, "tied_seats_taken");
}

fn a_by_election_leaves_a_tied_seat_reserved(server: &Server) {
    let (mut tied, version) = elect_four(server);
    record_resignation(&tied.poll.chair, &tied.poll.community);

    tied.poll.chair = elect_next(&tied, &version, "vacancies", &["冯十"]).poll.chair;
    assert_eq!(count_seats_and_members(&tied), (5, 4));
    assert_eq!(current(&tied.poll.chair, &tied.poll.community)["outlook"]["vacancies"], 0);
    assert!(tied.has_own_task(&tied.poll.chair, "settle_tie"));
}

fn a_handmade_by_election_for_a_tied_seat_adds_no_seat(server: &Server) {
    let (mut tied, version) = elect_four(server);

    tied.poll.chair = elect_next(&tied, &version, "vacancies", &["冯十"]).poll.chair;
    assert_eq!(count_seats_and_members(&tied), (5, 5));
    assert!(!tied.has_own_task(&tied.poll.chair, "settle_tie"));
    request_revote(&tied).problem(409, "tied_seats_taken");
}

fn an_enlargement_adds_its_seats_to_a_tied_one(server: &Server) {
    let (mut tied, version) = elect_four(server);

    tied.poll.chair = elect_next(&tied, &version, "vacancies", &["钱八", "冯十"]).poll.chair;
    assert_eq!(count_seats_and_members(&tied), (7, 6));
    assert!(tied.has_own_task(&tied.poll.chair, "settle_tie"));

    // One of the winners was tied, and cannot take a second seat.
    let chair = &tied.poll.chair;
    let revote = begin_revote(&tied);
    step(chair, &revote, "publish-roll", &json!({ "roll_version": version })).ok(200);
    step(chair, &revote, "open-nomination", &json!({ "override_reason": "名册没有变化" })).ok(200);
    let publish_list = || step(chair, &revote, "publish-candidates", &json!({ "rule": "strokes" }));
    publish_list().problem(409, "nominee_in_doubt");
    assert_eq!(chair.get(&format!("{revote}/road")).ok(200)["next"]["ready"], false);
    let today = read_list(chair, &tied.poll.community);
    assert_eq!(
        find_task(&today, "candidate_in_doubt")["title"]["zh"],
        "核对候选人：钱八已经是委员"
    );

    let nominations = chair.get(&format!("{revote}/nominations")).ok(200);
    for nomination in nominations["items"].as_array().unwrap() {
        let path = format!("{revote}/nominations/{}", nomination["id"].as_str().unwrap());
        let look = chair.request("POST", &format!("{path}/look")).send();
        let version = look.etag();
        let request = chair.request("POST", &format!("{path}/remove")).header("If-Match", &version);
        let answer = request.json(&json!({ "cause": "sitting" })).send();
        if look.ok(200)["nominee"]["form"]["name"] == "钱八" {
            answer.ok(200);
        } else {
            answer.problem(409, "nominee_not_in_doubt");
        }
    }
    publish_list().ok(200);
}

fn a_revote_counts_if_it_became_final_days_before_the_tied_election(server: &Server) {
    let (mut tied, version) = publish_tie(server);
    let objection = tied.raise_objection("result");
    tied.poll.wait(server, PAUSE_BEFORE_REVOTE);
    let mut revote = elect(server, announce_revote(server, &tied.poll, &version), &["钱八"]);
    revote.try_finalize().ok(200);
    revote.poll.wait(server, 2 * DAY);

    tied.poll.chair = revote.poll.chair;
    tied.answer_with(objection, &json!({ "decision": "rejected" })).ok(200);
    wait_for_round(&[server], &[Job::Scheduler]);
    assert_eq!(tied.poll.state(), "final");
    assert_eq!(count_seats_and_members(&tied), (5, 5));
}

fn a_tie_has_no_claim_to_a_seat_on_the_next_committee(server: &Server) {
    let (mut tied, version) = elect_four(server);
    tied.poll.chair = elect_next(&tied, &version, "whole", &NOMINEES[..5]).poll.chair;
    assert_eq!(count_seats_and_members(&tied), (5, 5));

    request_revote(&tied).problem(409, "no_tie");
}

fn a_revote_that_became_final_during_an_annulment_counts_after_its_revocation(server: &Server) {
    let (tied, version) = elect_four(server);
    let revote = elect(server, announce_revote(server, &tied.poll, &version), &["钱八"]);
    let chair = server.sign_in(&tied.poll.chair.login, PASSWORD);
    let panel = [&chair, &tied.sign_in_operator()];

    let number = tied.rule(panel, &order(0));
    revote.try_finalize().ok(200);
    tied.rule(panel, &revoke(number));
    assert_eq!(count_seats_and_members(&tied), (5, 5));

    // Once the committee has been complete, a resignation is an ordinary vacancy.
    record_resignation(&chair, &tied.poll.community);
    assert_eq!(read_public_term(&tied)["has_too_few"], false);

    revote.rule(panel, &order(0));
    assert_eq!(read_public_term(&tied)["has_too_few"], true);
    verify_record(&revote);
}

/// Builds a tally of twelve paper ballots in which two candidates tie for the last seat.
fn tally_tie(candidates: &[String], tied: [&str; 2]) -> Value {
    let weigh = |people: usize| {
        let voters: Vec<_> = OWNERS.iter().chain([&LANDLORD]).rev().take(people).collect();
        weight(&voters)
    };
    let question = |votes: Vec<usize>| {
        let options: Vec<Value> = votes.into_iter().map(weigh).collect();
        json!({ "options": options, "valid": weigh(12), "blank": weigh(0), "invalid": weigh(0) })
    };

    let votes = candidates.iter().map(|name| if tied.contains(&name.as_str()) { 7 } else { 10 });
    json!({
        "pile": { "unused": 0, "valid": 12, "void": 0, "duplicate": 0 },
        "questions": [question(votes.collect()), question(vec![12, 0, 0])]
    })
}

fn a_revote_seats_nobody_if_a_recount_changes_who_is_tied(server: &Server) {
    let community = MessyCommunity::with_everyone_alive(server);
    let version = json!(community.version);
    let logins = community.members.each_ref().map(|member| member.login.clone());
    let (poll, candidates) = announce_election(server, community, &[]);
    let mut voting = Voting::new(Open::of(server, poll), candidates);
    let mut desk = Desk::new(&voting, 12);
    for voter in OWNERS.iter().chain([&LANDLORD]) {
        desk.vote_on_paper(&voting, voter);
    }

    voting.open.poll.wait(server, 10 * DAY);
    voting.open.poll.comes_to("closed");
    desk.sign_in_again(&voting);
    let mut open = voting.open;
    open.count_papers(desk.tellers.each_ref(), &tally_tie(&voting.candidates, TIED));
    open.count_comes_to("signing");
    open.opens();
    open.step("publish-result").ok(200);
    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);

    open.poll.wait(server, PAUSE_BEFORE_REVOTE);
    let revote = elect(server, announce_revote(server, &open.poll, &version), &["丁一"]);
    revote.try_finalize().ok(200);

    let members = logins.map(|login| server.sign_in(&login, PASSWORD));
    open.poll.chair = server.sign_in(&open.poll.chair.login, PASSWORD);
    open.rule(members.each_ref(), &recount());
    open.count_papers(members.each_ref(), &tally_tie(&voting.candidates, ["丁一", "张三"]));
    open.try_finalize().ok(200);

    assert_eq!(count_seats_and_members(&open), (5, 4));
    assert!(open.has_own_task(&open.poll.chair, "settle_tie"));
    open.poll.chair.request("POST", &format!("{}/revote", open.poll.path)).send().ok(201);
    verify_record(&open);
}

stories!(
    a_revote_neither_needs_nor_waits_for_a_call_for_candidates,
    a_revote_seats_nobody_if_a_recount_changes_who_is_tied,
    an_order_suspends_the_roles_of_the_committee_until_it_is_revoked,
    revoking_an_order_from_the_objection_period_starts_the_term,
    a_failed_first_election_can_be_repeated_after_its_filing,
    an_order_on_a_filed_poll_does_not_bring_back_its_old_tasks,
    a_by_election_enlarges_the_committee_within_the_legal_range,
    a_committee_of_four_has_too_few_members_before_and_after_a_failed_revote,
    tied_seats_become_vacancies_if_no_tied_candidate_remains,
    a_tie_has_no_claim_to_a_later_vacancy_once_its_seat_was_filled,
    a_by_election_leaves_a_tied_seat_reserved,
    a_handmade_by_election_for_a_tied_seat_adds_no_seat,
    an_enlargement_adds_its_seats_to_a_tied_one,
    a_revote_counts_if_it_became_final_days_before_the_tied_election,
    a_tie_has_no_claim_to_a_seat_on_the_next_committee,
    a_revote_that_became_final_during_an_annulment_counts_after_its_revocation,
);

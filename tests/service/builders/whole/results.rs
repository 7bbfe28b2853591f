//! Takes an election to its result, and through the rulings that correct it.

use serde_json::{Value, json};

use super::community::{LANDLORD, MessyCommunity, OWNERS, Owner, owner};
use super::papers::Desk;
use super::tie::{BACKERS_OF_TIED, voter_of};
use super::timeline::{NOMINEES, announce_draft, announce_election};
use super::votes::{Choice, Voting};
use crate::builders::rulings::{order, recount, revoke};
use crate::builders::{DAY, Open, verify_record};
use crate::support::server::{PASSWORD, Person, Server};

/// The winners if tellers swap the rows of 丁一, whom everybody chose, and 钱八, whom nobody did.
pub(crate) const SWAPPED: &[&str] = &["张三", "李四", "王小明", "欧阳春", "钱八"];

/// Annuls an election that `later` completed, checks both polls, and revokes the order.
pub(crate) fn annul_and_reinstate(first: &Open<'_>, later: &Open<'_>) {
    let chair = &later.poll.chair;
    let people = [chair, &first.sign_in_operator()];
    let number = first.rule(people, &order(0));

    let timeline = chair.get(&format!("{}/road", first.poll.path)).ok(200);
    assert_eq!((&timeline["can_repeat"], &timeline["repeated_by"]), (&json!(true), &Value::Null));
    let result = later.public_result();
    assert_eq!(result["undermined_by"], first.poll.poll);
    assert_eq!(result["headline_warning"]["zh"], "前一次表决结果已变");
    assert!(result["disclosure"].to_string().contains("请向街道核实"));
    chair.request("POST", &format!("{}/begin-again", first.poll.path)).send().ok(201);

    first.rule(people, &revoke(number));
    assert!(later.public_result()["undermined_by"].is_null());
    verify_record(later);
}

/// Takes a draft to its final result. Everyone votes for `winners`.
pub(crate) fn hold_election<'s>(
    server: &'s Server,
    community: &MessyCommunity<'s>,
    draft: &Value,
    nominees: &[&str],
    winners: &[&str],
    waited: u32,
) -> Open<'s> {
    let (poll, candidates) = announce_draft(
        server,
        community,
        draft["id"].as_str().unwrap().to_owned(),
        nominees,
        waited,
    );

    let mut voting = Voting::new(Open::with_plan(server, poll, &json!({})), candidates);
    let teller = voting.open.poll.appoints("teller");
    let others = ["欧阳春", "赵六", "孙七", "钱八"].map(|name| *owner(name));
    for voter in BACKERS_OF_TIED.map(|(name, _)| voter_of(name)).iter().chain(&others) {
        voting.cast_and_verify(
            server,
            &voting.token_by_witness(&teller, voter),
            voter,
            Choice { elects: winners, favours: true },
        );
    }

    voting.open.count_and_publish();
    voting.open.poll.step("make-final", &json!({ "override_reason": "全体业主都已确认结果" }));
    voting.open
}

/// Holds a paper election whose tellers give all votes to `wrong_winners`. Two members recount it.
/// Returns the poll and these members.
pub(crate) fn elect_after_recount<'s>(
    server: &'s Server,
    wrong_winners: &'static [&'static str],
    after_publication: impl FnOnce(&Open<'_>),
) -> (Open<'s>, [Person<'s>; 2]) {
    let community = MessyCommunity::with_everyone_alive(server);
    let logins = community.members.each_ref().map(|member| member.login.clone());
    let (poll, candidates) = announce_election(server, community, &[]);
    let mut voting = Voting::new(Open::of(server, poll), candidates);
    let mut desk = Desk::new(&voting, 12);
    let voters: Vec<&Owner> = OWNERS.iter().chain([&LANDLORD]).collect();
    for voter in &voters {
        desk.vote_on_paper(&voting, voter);
    }

    voting.open.poll.wait(server, 10 * DAY);
    voting.open.poll.comes_to("closed");
    desk.sign_in_again(&voting);
    let pile = json!({ "unused": 0, "valid": 12, "void": 0, "duplicate": 0 });
    let wrong = Choice { elects: wrong_winners, favours: true };
    desk.count_and_seal(&voting, &pile, &voters, wrong);
    voting.open.count_comes_to("signing");
    voting.open.opens();

    let open = &voting.open;
    open.step("publish-result").ok(200);
    after_publication(open);
    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    open.try_finalize().problem(409, "ruling_needed");
    assert!(!open.has_own_task(&open.poll.chair, "first_meeting"), "the winners are in doubt");

    let candidate = json!({
        "secret": open.poll.chair.invite(&open.poll.community, "member"),
        "login": "candidate",
        "name": "钱八",
        "phone": owner("钱八").phone,
        "password": PASSWORD
    });
    server.post("/api/v1/invitations/accept", &candidate).ok(201);
    let candidate = server.sign_in("candidate", PASSWORD);
    open.try_propose(&candidate, &recount()).problem(409, "ruling_conflict");

    desk.tellers = logins.map(|login| server.sign_in(&login, PASSWORD));
    open.rule(desk.tellers.each_ref(), &recount());
    assert!(!open.has_own_task(&open.poll.chair, "first_meeting"), "the recount is running");
    desk.count_and_seal(&voting, &pile, &voters, Choice { elects: &NOMINEES[..5], favours: true });
    (voting.open, desk.tellers)
}

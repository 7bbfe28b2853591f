//! One member of staff cannot both handle an owner's slip and vouch for the owner.

use crate::builders::identity_checks::{announce, owner};
use crate::builders::{Browser, Voter, reset_password};
use crate::prelude::*;
use crate::support::database::alter;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Act {
    Print,
    Deliver,
    Reissue,
    Check,
    Reset,
}

struct Plan {
    order: Vec<Act>,
    /// The action that the insider performs from the colleague's account, once they control it.
    disguised: Act,
}

fn permutations(acts: &[Act]) -> Vec<Vec<Act>> {
    let Some((first, rest)) = acts.split_first() else { return vec![Vec::new()] };
    let mut orders = Vec::new();
    for shorter in permutations(rest) {
        for position in 0..=shorter.len() {
            let mut order = shorter.clone();
            order.insert(position, *first);
            orders.push(order);
        }
    }
    orders
}

/// The first account on a test server is the operator's.
fn sign_in_operator(server: &Server) -> Person<'_> {
    server.sign_in("person-0", PASSWORD)
}

fn print_slip(open: &Open<'_>, printer: &Person<'_>, number: i64) -> Voter {
    let path = format!("{}/slips/print", open.poll.path);
    let printed = printer.post(&path, &json!({ "number": number })).ok(200);
    Voter::with(printed["slips"][0]["link"].as_str().unwrap(), number, &open.poll.poll)
}

/// After each act, the insider's check must work only if they have not handled the slip.
fn try_plan(
    open: &Open<'_>,
    insider: &Person<'_>,
    colleague: &Person<'_>,
    index: usize,
    plan: &Plan,
) {
    let poll = &open.poll;
    let number = open.voters[index].number;
    let mut voter = Voter::with(&open.voters[index].link, number, &poll.poll);
    let mut taken_account: Option<Person<'_>> = None;
    let mut pass: Option<String> = None;
    let mut has_slip = false;

    for &act in &plan.order {
        let account = taken_account.as_ref().filter(|_| act == plan.disguised).unwrap_or(insider);
        match act {
            Act::Reset => taken_account = Some(reset_password(open, insider, colleague)),
            Act::Print => voter = print_slip(open, account, number),
            Act::Deliver => {
                let body = json!({ "serial": voter.serial, "how": "letterbox" });
                account.post(&format!("{}/slips/deliveries", poll.path), &body).ok(201);
            }
            Act::Reissue => {
                let body = json!({ "because": "lost" });
                account.post(&format!("{}/voters/{number}/slip", poll.path), &body).ok(204);
                voter = print_slip(open, &poll.chair, number);
            }
            Act::Check => {
                let phone = Browser::new(open.server, &poll.community);
                let request = phone.request_check(&owner(index));
                let status = poll.handle_check(account, "confirm", &request).status;
                assert_eq!(status, if has_slip { 403 } else { 200 }, "{:?}", plan.order);

                let is_confirmed = phone.collect_check(&request).ok(200)["owner"].is_string();
                pass = is_confirmed.then(|| phone.resume());
            }
        }
        has_slip |= matches!(act, Act::Print | Act::Deliver | Act::Reissue);

        if let Some(pass) = pass.as_deref() {
            let status = open.use_check(&open.page(&voter), &[pass]).status;
            assert_eq!(status, if has_slip { 403 } else { 200 }, "{act:?} in {:?}", plan.order);
        }
    }
}

#[test]
fn one_person_cannot_both_handle_a_slip_and_verify_its_owner_in_any_order() {
    let mut plans = Vec::new();
    for order in permutations(&[Act::Print, Act::Deliver, Act::Reissue, Act::Check, Act::Reset]) {
        plans.push(Plan { order, disguised: Act::Check });
    }
    for order in permutations(&[Act::Deliver, Act::Check, Act::Reset]) {
        plans.push(Plan { order, disguised: Act::Deliver });
    }
    assert_eq!(plans.len(), 126);

    // The insider is a teller and a second chair, who has had nothing to do with the slips so far.
    let server = Server::on_sqlite();
    let open = Open::of(&server, announce(&server, plans.len()));
    let [insider, colleague] = [(); 2].map(|()| open.poll.appoints("teller"));
    let invitation = sign_in_operator(&server).invite(&open.poll.community, "chair");
    insider.post("/api/v1/invitations/join", &json!({ "secret": invitation })).ok(204);

    alter(&server, "DROP TRIGGER slip_printers_no_delete");
    for (index, plan) in plans.iter().enumerate() {
        try_plan(&open, &insider, &colleague, index, plan);

        // Printing and resetting affect all voters, so they must be undone for the next plan.
        alter(
            &server,
            "DELETE FROM slip_printers; DELETE FROM account_events WHERE kind = 'reset'",
        );
    }
}

fn a_password_reset_by_the_chair_blocks_new_id_checks_until_an_operator_reset(server: &Server) {
    let open = Open::of(server, announce(server, 3));
    let teller = open.poll.appoints("teller");
    let phone = Browser::new(server, &open.poll.community);
    let earlier_pass = phone.get_checked(&open.poll, &teller, &owner(0));

    let teller = reset_password(&open, &open.poll.chair, &teller);
    open.use_check(&open.page(&open.voters[0]), &[&earlier_pass]).ok(200);
    let request = phone.request_check(&owner(1));
    open.poll.handle_check(&teller, "confirm", &request).problem(403, "witness_password_reset");

    let page = open.page(&open.voters[1]);
    open.attest(&teller, &open.voters[1], &page.pairing).problem(403, "witness_password_reset");

    let teller = reset_password(&open, &sign_in_operator(server), &teller);
    open.use_check(&page, &[&phone.get_checked(&open.poll, &teller, &owner(1))]).ok(200);
}

stories!(a_password_reset_by_the_chair_blocks_new_id_checks_until_an_operator_reset);

//! The result counts and weighs the ballots that rest on two linked accounts.

use super::{
    assert_linked, confirm, count_in_favour, hand_out, invite_teller, make_chair_a_teller,
    open_with_team, publish, receive,
};
use crate::builders::enrolments::Registration;
use crate::builders::identity_checks::owner;
use crate::builders::{Browser, Desk, read_disclosure, verify_record};
use crate::prelude::*;

const SUBSTITUTE: &str = "赵青";

/// Opens a poll in which the first teller is a substitute whom the chair invited late.
fn open_with_substitute(server: &Server, flats: usize) -> Desk<'_> {
    let mut desk = open_with_team(server, flats, matter("是否续聘物业"));
    desk.tellers[0] = invite_teller(&desk.open, SUBSTITUTE);
    make_chair_a_teller(&desk.open.poll);
    desk
}

fn vote_after_checks(open: &Open<'_>, witnesses: &[&Person<'_>], voter: usize) {
    let phone = Browser::new(open.server, &open.poll.community);
    for witness in witnesses {
        phone.get_checked(&open.poll, witness, &owner(voter));
    }

    let voter = &open.voters[voter];
    let token =
        open.use_check(&open.page(voter), &[&phone.resume()]).ok(200)["access_token"].take();
    open.cast(token.as_str().unwrap(), &open.ballot(voter, 0, 1), None).ok(201);
}

fn record_box_opening(desk: &Desk<'_>) {
    let opening = json!({
        "opened_at": desk.server.now().to_string(),
        "place": "活动室",
        "boxes": "全部票箱",
        "witnesses": ["见证甲", "见证乙"],
        "seals_intact": true,
        "remark": ""
    });
    desk.does(1, "boxes", &opening).ok(204);
}

fn decisive_ballots_from_a_late_account_get_a_warning_and_become_final(server: &Server) {
    let mut desk = open_with_substitute(server, 12);
    desk.open.vote_in_favour(&desk.tellers[0], 9);
    for voter in 9..12 {
        desk.open.votes(&desk.tellers[1], voter, 1, 1);
    }

    desk.closes();
    let notice = publish(&mut desk.open);
    assert_eq!(read_disclosure(&desk.open)["could_change"], true);
    assert!(notice.contains("有 9 张选票"), "{notice}");

    desk.open.try_finalize().ok(200);
    assert_linked(&desk.open, &[SUBSTITUTE], 9, "warning");
}

fn only_the_check_that_opened_a_ballot_is_held_against_it(server: &Server) {
    let mut desk = open_with_substitute(server, 6);
    let open = &desk.open;
    let [substitute, colleague] = &desk.tellers;
    vote_after_checks(open, &[substitute], 0);
    vote_after_checks(open, &[substitute, colleague], 1);

    confirm(colleague, &open.poll.path, "invitation", substitute).ok(200);
    for voter in 2..6 {
        vote_after_checks(open, &[substitute], voter);
    }

    desk.closes();
    publish(&mut desk.open);
    assert_linked(&desk.open, &[SUBSTITUTE], 1, "note");
}

fn two_live_approvals_from_linked_accounts_are_disclosed(server: &Server) {
    let mut desk = open_with_team(server, 3, matter("是否续聘物业"));
    let open = &desk.open;
    let community = &open.poll.community;

    // None of these accounts is linked to the chair who printed the slips.
    let add = |inviter: &Person<'_>, role: &str, name: &str| {
        server.accept_invitation_as(&inviter.invite(community, role), name)
    };
    let second_chair = add(&open.sign_in_operator(), "chair", "孙副组长");
    let invited = add(&second_chair, "member", SUBSTITUTE);
    // This one takes the first chair's name, so the ballot has it with a mark.
    let namesake = add(&second_chair, "member", "高志强");

    let pairs = [desk.tellers.each_ref(), [&second_chair, &invited], [&second_chair, &namesake]];
    for (voter, approvers) in pairs.into_iter().enumerate() {
        let absent = Registration::new(server, community, &owner(voter), "no_slip");
        for approver in approvers {
            absent.approve_live(approver, "video").ok(200);
        }
        open.vote_by_phone(&open.fetch_link(&absent), &absent);
    }

    desk.closes();
    publish(&mut desk.open);
    let addenda = verify_record(&desk.open)["addenda"].take();
    assert_eq!((&addenda[0]["kind"], &addenda[0]["count"]), (&json!("linked_accounts"), &json!(2)));
}

fn the_result_does_not_deny_a_confirmation_that_came_after_the_first_act(server: &Server) {
    let mut desk = open_with_substitute(server, 3);
    let open = &desk.open;
    let [substitute, colleague] = &desk.tellers;
    let serial = hand_out(open, substitute, 0);
    confirm(colleague, &open.poll.path, "invitation", substitute).ok(200);
    receive(open, colleague, &serial).ok(200);

    desk.closes();
    count_in_favour(&desk, 1);
    let notice = publish(&mut desk.open);
    let minutes = desk.open.poll.chair.get(&format!("{}/sheets/minutes", desk.open.poll.path)).text;
    for text in [notice, minutes, read_disclosure(&desk.open).to_string()] {
        assert!(text.contains("的账号有过操作，当时还没有经同事当面确认。"), "{text}");
        assert!(!text.contains("没有其他工作人员当面确认"), "{text}");
    }
}

fn only_papers_that_no_independent_teller_handled_are_weighed(server: &Server) {
    let mut desk = open_with_substitute(server, 9);
    let open = &desk.open;
    let chair = &open.poll.chair;
    let [substitute, colleague] = &desk.tellers;
    receive(open, substitute, &hand_out(open, chair, 0)).ok(200);

    let serial = hand_out(open, chair, 1);
    desk.does(0, "return", &json!({ "serial": serial, "envelope": "torn" })).ok(200);
    let reversal = json!({ "serial": serial, "envelope": "sound" });
    chair.post(&format!("{}/papers/reversals", open.poll.path), &reversal).ok(200);

    for voter in 2..9 {
        receive(open, colleague, &hand_out(open, substitute, voter)).ok(200);
    }

    desk.closes();
    count_in_favour(&desk, 9);
    publish(&mut desk.open);
    assert_linked(&desk.open, &[SUBSTITUTE], 2, "note");
}

fn a_count_by_two_linked_accounts_puts_every_paper_in_doubt(server: &Server) {
    let mut desk = open_with_substitute(server, 3);
    for voter in 0..3 {
        let serial = hand_out(&desk.open, &desk.tellers[0], voter);
        receive(&desk.open, &desk.tellers[1], &serial).ok(200);
    }

    desk.closes();
    desk.tellers[1] = server.sign_in(&desk.open.poll.chair.login, PASSWORD);
    count_in_favour(&desk, 3);
    publish(&mut desk.open);
    assert_linked(&desk.open, &[SUBSTITUTE], 3, "warning");
}

fn boxes_are_weighed_if_linked_accounts_vouch_for_them(server: &Server) {
    let mut desk = open_with_substitute(server, 4);
    let papers = format!("{}/papers", desk.open.poll.path);
    let serials = [0, 1, 2, 3].map(|voter| hand_out(&desk.open, &desk.tellers[1], voter));

    let time = server.now().to_string();
    desk.close_after(10 * DAY);

    let [substitute, colleague] = &desk.tellers;
    for (partner, name, first) in [(&desk.open.poll.chair, "北门", 0), (colleague, "南门", 2)] {
        let seal = json!({ "box": name, "sealed_at": time, "envelopes": 2 });
        for person in [partner, substitute] {
            person.post(&format!("{papers}/boxes/seals"), &seal).ok(204);
        }

        for serial in &serials[first..first + 2] {
            desk.does(0, "return", &json!({ "serial": serial, "envelope": "sound", "box": name }))
                .ok(200);
        }
    }

    record_box_opening(&desk);
    count_in_favour(&desk, 4);
    publish(&mut desk.open);
    assert_linked(&desk.open, &[SUBSTITUTE], 2, "warning");
}

stories!(
    decisive_ballots_from_a_late_account_get_a_warning_and_become_final,
    only_the_check_that_opened_a_ballot_is_held_against_it,
    two_live_approvals_from_linked_accounts_are_disclosed,
    only_papers_that_no_independent_teller_handled_are_weighed,
    the_result_does_not_deny_a_confirmation_that_came_after_the_first_act,
    a_count_by_two_linked_accounts_puts_every_paper_in_doubt,
    boxes_are_weighed_if_linked_accounts_vouch_for_them,
);

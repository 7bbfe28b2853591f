//! Passwords that were reset before the meeting notice.

use super::{
    TELLERS, announce_and_open, assert_linked, count_in_favour, hand_out, list_questions,
    prepare_with_team, publish, receive,
};
use crate::builders::identity_checks::write_roll;
use crate::builders::rulings::recount;
use crate::builders::{Desk, read_disclosure, take_over, verify_record};
use crate::prelude::*;

fn vote_on_paper_and_publish(desk: &mut Desk<'_>) {
    for voter in 0..3 {
        let serial = hand_out(&desk.open, &desk.tellers[0], voter);
        receive(&desk.open, &desk.tellers[1], &serial).ok(200);
    }

    desk.closes();
    count_in_favour(desk, 3);
    publish(&mut desk.open);
}

fn open_after_resets(server: &Server, count: usize) -> Desk<'_> {
    let (poll, tellers) = prepare_with_team(server, 3, matter("是否续聘物业"));
    for teller in &tellers[..count] {
        take_over(server, &poll.community, &poll.chair, teller);
    }
    announce_and_open(server, poll, &tellers)
}

fn resets_before_the_poll_was_created_link_nobody(server: &Server) {
    let (community, chair) = create_community(server);
    let logins = ["teller"; 2].map(|role| {
        take_over(server, &community, &chair, &chair.add_staff(&community, role)).login
    });
    let version = chair.import_roll(&community, write_roll(3).as_bytes())["id"].take();

    let items = json!([matter("是否续聘物业")]);
    let poll = Announced::of(server, chair, community, version.as_str().unwrap(), 0, &items, &[]);
    let open = Open::of(server, poll);
    let tellers = logins.map(|login| server.sign_in(&login, PASSWORD));
    for teller in &tellers {
        open.poll.office("PUT", teller, "teller").ok(204);
    }
    assert!(list_questions(&open.poll.chair, &open.poll.path).is_empty());

    let mut desk = Desk { server, open, tellers };
    vote_on_paper_and_publish(&mut desk);
    assert_eq!(read_disclosure(&desk.open)["clean"], true);
    verify_record(&desk.open);
}

fn two_resets_before_the_notice_are_weighed_and_block_only_rulings(server: &Server) {
    let mut desk = open_after_resets(server, 2);
    vote_on_paper_and_publish(&mut desk);
    assert_linked(&desk.open, &TELLERS, 3, "warning");

    let number = desk.open.propose(&desk.tellers[0], &recount());
    desk.open.confirm_ruling(&desk.tellers[1], number).problem(409, "same_person");
}

fn one_reset_before_the_notice_puts_no_paper_in_doubt(server: &Server) {
    let mut desk = open_after_resets(server, 1);
    vote_on_paper_and_publish(&mut desk);
    assert_linked(&desk.open, &TELLERS[..1], 0, "note");
}

fn ballots_witnessed_after_an_early_reset_are_weighed(server: &Server) {
    let mut desk = open_after_resets(server, 1);
    for (voter, teller) in [0, 0, 1].into_iter().enumerate() {
        desk.open.votes(&desk.tellers[teller], voter, 0, 1);
    }

    desk.closes();
    publish(&mut desk.open);
    assert_linked(&desk.open, &TELLERS[..1], 2, "warning");
}

stories!(
    resets_before_the_poll_was_created_link_nobody,
    two_resets_before_the_notice_are_weighed_and_block_only_rulings,
    one_reset_before_the_notice_puts_no_paper_in_doubt,
    ballots_witnessed_after_an_early_reset_are_weighed,
);

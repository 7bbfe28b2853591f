//! An open committee election with two tellers.

use serde_json::{Value, json};

use super::nominations::{form, id_number};
use super::polls::publish_roll;
use super::rulings::{add_members, sign_in_members};
use super::tellers::Desk;
use super::{Announced, DAY, Election, Nominee, Open, later, next_code, terms};
use crate::support::server::{PASSWORD, Server};
use crate::support::wait::wait_for;

/// The candidates in stroke order, followed by the other owners.
pub(crate) const OWNERS: [&str; 12] = [
    "丁一", "王二", "石三", "刘四", "李五", "周六", "赵七", "钱八", "孙九", "吴十", "郑兰", "冯梅",
];
pub(crate) const VOTES: [u64; 7] = [10, 9, 9, 9, 8, 7, 7];

pub(crate) fn phone(owner: usize) -> String {
    format!("139000000{owner:02}")
}

/// A roll on which every owner can stand.
pub(crate) fn write_owners() -> String {
    let mut roll = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for (index, name) in OWNERS.iter().enumerate() {
        let room = 101 + index;
        roll.push_str(&format!("1,1,{room},80.00,{name},{},{}\n", id_number(room), phone(index)));
    }
    roll
}

pub(crate) fn election() -> Value {
    json!({ "type": "committee", "title": "选举委员", "scope": "whole", "seats": 5, "alternates": 1 })
}

pub(crate) fn open_election(server: &Server) -> (Open<'_>, Desk<'_>) {
    let mut poll = publish_roll(server, &write_owners(), &election());
    publish_candidates(server, &mut poll);

    poll.wait(server, 8 * DAY);
    let logins = [0, 1].map(|_| poll.appoints("teller").login);
    let [opens, closes] = [21, 31].map(|days| later(poll.waited, days));
    poll.step("announce", &json!({ "opens": opens, "closes": closes }));

    let open = Open::of(server, poll);
    let desk = Desk::with_tellers(&open, logins.map(|login| server.sign_in(&login, PASSWORD)));
    (open, desk)
}

/// The candidates stand while the roll is on display, and are reviewed and published at once when
/// that period ends.
pub(crate) fn publish_candidates<'s>(server: &'s Server, poll: &mut Announced<'s>) {
    add_members(server, poll);

    poll.wait(server, 8 * DAY);
    let election = Election {
        server,
        community: poll.community.clone(),
        chair: server.sign_in(&poll.chair.login, PASSWORD),
        members: sign_in_members(server),
        poll: poll.poll.clone(),
    };
    let nominees: Vec<Nominee> = (0..VOTES.len()).map(|owner| nominate(&election, owner)).collect();
    poll.step("open-nomination", &json!({}));
    for nominee in &nominees {
        election.accept(nominee);
    }
    poll.step("publish-candidates", &json!({ "rule": "strokes" }));
}

fn nominate(election: &Election<'_>, owner: usize) -> Nominee {
    let room = (101 + owner).to_string();
    let sent = election.request_code(&room, OWNERS[owner]).ok(202);
    let code = next_code(election.server, &phone(owner), 0);
    let answer = election.try_nominate(&room, OWNERS[owner], &sent["challenge"], &code, &form());
    Nominee::of(&answer.ok(201))
}

pub(crate) fn wait_for_term(open: &mut Open<'_>) {
    open.poll.wait(open.server, 20 * DAY);
    open.poll.comes_to("final");
    wait_for("the term", || !terms::current(&open.poll.chair, &open.poll.community).is_null());
}

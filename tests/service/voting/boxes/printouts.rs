//! Tests that ballots and notices name every flat and box.

use super::{BOX, Team, Who};
use crate::builders::identity_checks::write_roll;
use crate::builders::notices::{begun, seen};
use crate::builders::{BOARDS, later, publish_paper_poll};
use crate::prelude::*;
use crate::support::assertions::assert_contains;
use crate::support::values::escaped;

fn notices_about_voting_name_every_box(server: &Server) {
    let issue = json!({ "box_names": [BOX, "南门岗亭"], "handed": true });
    let mut team = Team::announce_with(server, 3, issue, |poll| {
        poll.prepare_with(&json!({ "extend_until": later(poll.waited, 35) }))
    });
    team.begin_voting();
    team.try_step("extend", &json!({ "until": later(team.open.poll.waited, 12) })).ok(200);

    let chair = team.person(Who::Chair);
    let assert_names_boxes = || {
        for kind in ["extension", "reminder", "voting_opens"] {
            let (_, draft) = begun(chair, &team.open.poll.path, &json!({ "kind": kind }));
            assert_contains(&draft["parts"].to_string(), &[BOX, "南门岗亭"]);
        }
    };
    // Without contact details, the paragraph is copied from the meeting notice.
    assert_names_boxes();

    let contact =
        json!({ "name": "刘敏", "phone": "13704310003", "place": "居委会", "boxes": [BOX] });
    chair.put(&team.path("contact"), &chair.get(&team.open.poll.path).etag(), &contact).ok(200);
    assert_names_boxes();
}

fn a_ballot_names_both_flats_of_its_owner(server: &Server) {
    let roll = write_roll(3);
    let second_flat = roll.lines().nth(1).unwrap().replacen("1,1,101", "2,3,502", 1);
    let mut poll = publish_paper_poll(server, &format!("{roll}{second_flat}\n"));
    poll.wait(server, 13 * DAY);
    let teller = poll.appoints("teller");

    poll.announce();
    poll.create_voters("没有制作方");

    let papers = format!("{}/papers", poll.path);
    let building = json!({ "building": "1" });
    teller.post(&papers, &json!({ "count": 3 })).ok(201);
    teller.post(&format!("{papers}/issue"), &building).ok(200);

    let html = teller.post(&format!("{papers}/forms"), &building).text;
    assert_contains(&html, &["1栋1单元101、2栋3单元502", "160.00 平方米"]);
    assert_eq!(teller.get(&format!("{papers}/layout")).ok(200), json!({ "pages": 1 }));
}

fn dropping_a_board_after_voting_began_does_not_hide_its_missing_notice(server: &Server) {
    let issue = json!({ "box_names": [BOX], "handed": true });
    let mut notice = String::new();
    let mut team = Team::announce_with(server, 3, issue, |poll| {
        notice = poll.notice().0;
        for place in &BOARDS[1..] {
            seen(&poll.chair, &notice, &format!("place={}&seen=hangs", escaped(place))).ok(201);
        }
        poll.chair.post(&format!("{}/opening", poll.path), &json!({})).ok(201)
    });
    team.pass_end(1, "announced");
    team.try_step("open", &json!({ "override_reasons": { "notice": "少贴了一处" } })).ok(200);

    let dropped = json!({ "place": BOARDS[0], "reason": "没有公告栏" });
    team.person(Who::Chair).post(&format!("{notice}/drop-place"), &dropped).ok(200);
    team.empty_full_box();
    team.finish(3, &["无法确认贴了多久"]);
}

stories!(
    notices_about_voting_name_every_box,
    a_ballot_names_both_flats_of_its_owner,
    dropping_a_board_after_voting_began_does_not_hide_its_missing_notice,
);

//! Tests of a first assembly that fails to adopt its rules where it exists only with them.

use super::cast_all;
use super::local::{
    is_warned, open_with_desk, proposal, publish_in, read_printouts, read_result, read_term_warning,
};
use crate::builders::committee_elections::{
    OWNERS, election, publish_candidates, wait_for_term, write_owners,
};
use crate::builders::identity_checks::write_roll;
use crate::builders::read_sheet;
use crate::prelude::*;
use crate::support::assertions::assert_contains;

const WARNING: &str = "议事规则和管理规约都通过了，业主大会才算成立";
const FOR: usize = 0;
const AGAINST: usize = 1;

/// Has all three owners give the same answers on paper, and counts them.
fn count<'s>(server: &'s Server, poll: Announced<'s>, answers: &[usize]) -> Open<'s> {
    let (mut open, mut desk) = open_with_desk(server, poll);
    assert!((0..3).all(|voter| desk.vote(voter)));

    let to_votes = |answer: &usize| if *answer == FOR { &[3, 0, 0][..] } else { &[0, 3, 0] };
    desk.count_items(&mut open, &Vec::from_iter(answers.iter().map(to_votes)));
    desk.seal_and_decrypt(&mut open);
    open
}

/// The titles are misleading, because only the subjects may matter.
fn vote_on_rules<'s>(
    server: &'s Server,
    place: &str,
    is_first: bool,
    answers: &[usize],
) -> Open<'s> {
    let items = [
        proposal("rules_of_procedure", "第一份文件"),
        proposal("management_rules", "第二份文件"),
        proposal("property_company", "按管理规约和议事规则续聘"),
    ];
    let body = json!({ "title": "业主大会", "items": items, "first_meeting": is_first });
    count(server, publish_in(server, place, &write_roll(3), &body, &[]), answers)
}

#[track_caller]
fn assert_no_warning(open: &Open<'_>) {
    assert_eq!(read_result(open)["place_warning"], Value::Null);
    assert!(!is_warned(open, "rules_not_adopted"));
}

fn a_failed_covenant_is_a_warning_until_another_poll_adopts_it(server: &Server) {
    let mut open = vote_on_rules(server, "jilin", true, &[FOR, AGAINST, FOR]);
    assert!(is_warned(&open, "rules_not_adopted"));
    open.step("publish-result").ok(200);

    let result = read_result(&open);
    assert_eq!(result["headline_warning"]["zh"], "业主大会尚未成立");
    assert_eq!(result["disclosure"]["clean"], false);
    let warning = result["place_warning"]["zh"].as_str().unwrap();
    assert!(warning.starts_with("管理规约没有通过。按《吉林省物业管理条例》第 29 条"), "{warning}");
    for text in read_printouts(&open) {
        assert_contains(&text, &[WARNING, "再表决一次"]);
    }

    open.poll.wait(server, 20 * DAY);
    open.poll.comes_to("final");
    assert_contains(&read_sheet(&open, "checklist"), &[WARNING]);
    let tasks = open.poll.chair.get(&format!("/api/v1/communities/{}/tasks", open.poll.community));
    assert_contains(&tasks.text, &["先就没有通过的文件重新表决，再办备案", WARNING]);

    let first = open.path("result");
    let Announced { chair, community, waited, .. } = open.poll;
    let roll = chair.import_roll(&community, write_roll(3).as_bytes());
    let version = roll["id"].as_str().unwrap();
    let items = json!([proposal("management_rules", "修改后的文件")]);
    let mut second =
        Open::of(server, Announced::of(server, chair, community, version, waited, &items, &[]));
    cast_all(&second, &[FOR, FOR, FOR]);
    assert_contains(&server.get(&first).text, &[WARNING]);

    second.ends(None);
    second.opens();
    assert_eq!(server.get(&first).ok(200)["place_warning"], Value::Null);
}

fn a_recorded_vote_can_adopt_the_missing_rules(server: &Server) {
    let mut open = vote_on_rules(server, "jilin", true, &[AGAINST, FOR, FOR]);
    let lists = format!("/api/v1/communities/{}/lists", open.poll.community);
    let vote = json!({
        "purpose": "signed_vote",
        "subject": "rules_of_procedure",
        "title": "修改后的文件",
        "text": "全文如下。",
        "days": 20
    });
    let draft = open.poll.chair.post(&lists, &vote).ok(201);
    let list = format!("{lists}/{}", draft["id"].as_str().unwrap());
    open.poll.chair.request("POST", &format!("{list}/publish")).send().ok(200);

    open.poll.wait(server, 25 * DAY);
    let households = open.poll.chair.get(&format!("{list}/households")).ok(200);
    for (index, home) in households["items"].as_array().unwrap().iter().enumerate() {
        let line = json!({
            "id": format!("{index:032x}"),
            "voter": home["voter"],
            "way": "door",
            "signature": "M20 150L580 160",
            "answers": [FOR]
        });
        open.poll.chair.post(&format!("{list}/lines"), &line).ok(200);
    }
    assert!(is_warned(&open, "rules_not_adopted"));

    open.poll.wait(server, 20 * DAY);
    open.poll.chair.request("POST", &format!("{list}/close")).send().ok(200);
    assert_no_warning(&open);
}

fn adopted_rules_give_no_warning(server: &Server) {
    assert_no_warning(&vote_on_rules(server, "jilin", true, &[FOR, FOR, AGAINST]));
}

fn a_later_meeting_may_reject_new_rules(server: &Server) {
    assert_no_warning(&vote_on_rules(server, "jilin", false, &[AGAINST, AGAINST, FOR]));
}

fn the_national_rules_do_not_make_the_assembly_depend_on_its_rules(server: &Server) {
    assert_no_warning(&vote_on_rules(server, "national", true, &[AGAINST, AGAINST, FOR]));
}

fn a_committee_elected_without_rules_of_procedure_has_a_warning(server: &Server) {
    let items = [election(), proposal("rules_of_procedure", "第一份文件")];
    let body = json!({ "title": "业主大会", "items": items, "paper_only": false });
    let mut poll = publish_in(server, "liaoning", &write_owners(), &body, &[]);
    publish_candidates(server, &mut poll);

    let (mut open, mut desk) = open_with_desk(server, poll);
    assert!((0..OWNERS.len()).all(|voter| desk.vote(voter)));
    desk.count_items(&mut open, &[&[10, 9, 9, 9, 8, 3, 2], &[2, 10, 0]]);
    desk.seal_and_decrypt(&mut open);
    open.step("publish-result").ok(200);
    assert!(is_warned(&open, "rules_not_adopted"));

    wait_for_term(&mut open);
    assert_contains(&read_term_warning(&open).to_string(), &["议事规则没有通过", "辽宁", WARNING]);

    let handover = open.poll.chair.get(&format!("{}/next", open.poll.path));
    assert_eq!(handover.ok(200)["convener"], "preparatory_group");
}

stories!(
    a_failed_covenant_is_a_warning_until_another_poll_adopts_it,
    a_recorded_vote_can_adopt_the_missing_rules,
    adopted_rules_give_no_warning,
    a_later_meeting_may_reject_new_rules,
    the_national_rules_do_not_make_the_assembly_depend_on_its_rules,
    a_committee_elected_without_rules_of_procedure_has_a_warning,
);

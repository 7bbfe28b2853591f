//! Tests of voided and disputed electronic ballots.

use super::{
    cast_all, cast_before, open_poll, raise_objection, uphold, uphold_objection, void_ballot,
};
use crate::builders::disclosure::weight;
use crate::builders::identity_checks::{FIRST_OWNERS_PHONE, owner, write_roll};
use crate::builders::notices::{begun, filled};
use crate::builders::{
    Browser, agenda, assert_disclosed, read_disclosure, read_sheet, request_freeze, verify_record,
};
use crate::prelude::*;
use crate::support::assertions::assert_contains;

const CLEAN: &str = "没有未计入或有争议的选票";

fn voids_that_reverse_a_result_are_disclosed_everywhere(server: &Server) {
    let mut open = open_poll(server, 12);
    cast_all(&open, &[1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0]);
    for voter in 0..3 {
        void_ballot(&open, voter);
    }
    open.ends(None);
    open.opens();

    let sentences = ["作废，没有重投：3 人", "选票可能改变结果"];
    assert_disclosed(&open, &sentences);
    assert_contains(&verify_record(&open).to_string(), &sentences);
    assert_eq!(read_disclosure(&open)["items_in_doubt"], json!([0]));
    assert_contains(&read_sheet(&open, "poster"), &["结果有疑问，暂不生效"]);
    for sheet in ["poster", "summary", "minutes"] {
        assert!(!read_sheet(&open, sheet).contains("表决有效"), "{sheet}");
    }

    // The chair cannot edit the disclosure out of the notice.
    open.step("publish-result").ok(200);
    let chair = &open.poll.chair;
    let (notice, mut draft) = begun(chair, &open.poll.path, &json!({ "kind": "result" }));
    assert!(!draft.to_string().contains("表决有效"), "{draft}");
    let mut parts = draft["parts"].as_array_mut().unwrap().iter_mut();
    parts.find(|part| part["part"] == "matter").unwrap()["text"] = json!("五比四通过。");
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);

    let frozen = request_freeze(chair, &notice, "\"2\"").ok(200).to_string();
    assert_contains(&frozen, &sentences);
    assert_contains(&frozen, &["五比四通过", "这个结果不生效"]);
}

fn an_owner_is_told_of_a_void_and_settles_it_by_voting_again(server: &Server) {
    let (mut open, [teller]) = Open::with_early_tellers(server, &write_roll(3), &agenda());
    cast_before(&open, &teller, &[1, 0, 1]);
    let objection = raise_objection(&open, "ballot", 0);
    void_ballot(&open, 0);

    let read_slip = |voter: usize| open.begin(&open.voters[voter]).ok(201)["ballot_notes"].clone();
    assert_contains(&read_slip(0).to_string(), &["作废了您家的一张票", "据说是家人代投"]);
    assert_eq!(read_slip(1), Value::Null);

    let browser = Browser::new(server, &open.poll.community);
    let person = owner(0);
    let name = person["name"].as_str().unwrap();
    let pass = browser.sign_in(&person["unit"], name, FIRST_OWNERS_PHONE);
    let read_home = || browser.request("GET", "home").header("Yepiao-Secret", &pass).send().ok(200);
    let home = read_home();
    assert_eq!(home["ballot_notes"][0]["zh"], read_slip(0)[0]["zh"]);

    cast_before(&open, &teller, &[0]);
    assert_eq!(read_home(), home, "My Home must not reveal that the owner voted again");
    uphold(&open, &objection);
    open.ends(None);
    open.opens();

    assert_disclosed(&open, &[CLEAN]);
    assert_eq!(read_disclosure(&open)["clean"], true);
    assert_contains(&read_sheet(&open, "poster"), &["表决有效"]);
}

fn a_void_that_revives_an_earlier_ballot_is_disclosed(server: &Server) {
    let items = json!([{ "type": "matter", "subject": "property_company", "title": "续聘" }]);
    let rule = json!({ "key": "revote", "value": "once", "basis": "S", "source": "议事规则" });
    let mut open = Open::of(server, Announced::ruled(server, &write_roll(3), &items, &[rule]));
    cast_all(&open, &[0, 0, 1]);
    cast_all(&open, &[1]);
    void_ballot(&open, 0);
    open.ends(None);
    open.opens();

    assert_disclosed(&open, &["计入的是先前投的：1 人", "选票可能改变结果"]);
    assert_eq!(verify_record(&open)["facts"]["doubts"], json!({ "reverted": weight(1) }));
}

fn an_objection_upheld_after_the_count_reaches_the_log_and_a_waiting_draft(server: &Server) {
    let (mut open, [teller]) = Open::with_early_tellers(server, &write_roll(4), &agenda());
    cast_before(&open, &teller, &[0; 4]);
    open.count_and_publish();

    let chair = &open.poll.chair;
    let (notice, draft) = begun(chair, &open.poll.path, &json!({ "kind": "result" }));
    assert_contains(&draft.to_string(), &[CLEAN]);
    chair.put(&notice, "\"1\"", &filled(&draft, &json!(["大门"]))).ok(200);

    // Two objections about one voter dispute only one ballot.
    uphold_objection(&open, 0);
    uphold_objection(&open, 0);

    let frozen = request_freeze(chair, &notice, "\"2\"").ok(200).to_string();
    assert_contains(&frozen, &["仍然计入：1 人", "供业主了解"]);
    assert!(!frozen.contains(CLEAN), "{frozen}");
    let log = server.get(&open.path("log/entries?limit=200")).text;
    assert_eq!(log.matches("challenged").count(), 1, "{log}");
}

fn an_upheld_objection_that_names_no_ballots_is_mentioned(server: &Server) {
    let mut open = open_poll(server, 2);
    cast_all(&open, &[0, 0]);
    uphold(&open, &raise_objection(&open, "notice", 0));
    open.ends(None);
    open.opens();

    assert_disclosed(&open, &["有 1 条异议成立"]);
    assert_eq!(read_disclosure(&open)["clean"], false);
    assert!(!read_sheet(&open, "poster").contains(CLEAN));
}

stories!(
    an_upheld_objection_that_names_no_ballots_is_mentioned,
    voids_that_reverse_a_result_are_disclosed_everywhere,
    an_owner_is_told_of_a_void_and_settles_it_by_voting_again,
    a_void_that_revives_an_earlier_ballot_is_disclosed,
    an_objection_upheld_after_the_count_reaches_the_log_and_a_waiting_draft,
);

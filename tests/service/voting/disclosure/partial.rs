//! Tests of results that lack the votes cast on an official platform.

use super::local::{
    is_warned, open_with_desk, proposal, publish_in, read_printouts, read_report, read_result,
    read_term_warning,
};
use crate::builders::committee_elections::{
    OWNERS, VOTES, election, publish_candidates, wait_for_term, write_owners,
};
use crate::builders::identity_checks::write_roll;
use crate::builders::read_sheet;
use crate::builders::verify_record;
use crate::prelude::*;
use crate::support::assertions::assert_contains;

const WARNING: &str = "没有计入业主在政府平台上投的票";
const PLATFORM_DOCUMENT: &str = "政府平台的电子表决结果";

/// Publishes a result in Beijing, where this many of six owners are in favour on paper.
fn publish_proposal(server: &Server, is_paper_only: bool, votes: usize) -> Open<'_> {
    let items = [proposal("property_company", "续聘")];
    let body = json!({ "title": "业主大会", "items": items, "paper_only": is_paper_only });
    let poll = publish_in(server, "beijing", &write_roll(6), &body, &[]);

    let (mut open, mut desk) = open_with_desk(server, poll);
    assert!((0..votes).all(|voter| desk.vote(voter)));
    desk.count(&mut open, &[u64::try_from(votes).unwrap(), 0, 0], 0);
    desk.seal_and_decrypt(&mut open);
    open.step("publish-result").ok(200);
    open
}

fn a_result_without_the_platforms_votes_is_partial_everywhere(server: &Server) {
    let open = publish_proposal(server, false, 5);

    let result = read_result(&open);
    assert_eq!(result["partial"], true);
    assert_eq!(result["disclosure"]["clean"], false);
    assert_eq!(result["headline_warning"]["zh"], "部分结果，只计了纸质选票");
    assert_contains(&result["place_warning"].to_string(), &[WARNING]);

    for text in read_printouts(&open) {
        assert_contains(&text, &[WARNING]);
        for claim in ["表决有效", "网上的票和纸质选票的合计", "网上的票加密保存"]
        {
            assert!(!text.contains(claim), "{claim} in {text}");
        }
    }
    assert_contains(&read_sheet(&open, "poster"), &["只按纸质选票：通过"]);
    assert_contains(&read_sheet(&open, "checklist"), &[WARNING, PLATFORM_DOCUMENT]);
    assert_contains(&read_sheet(&open, "whereabouts"), &["网上的票：没有计入"]);
    assert_contains(&read_sheet(&open, "details"), &["可能在政府平台上投了票"]);

    let report = read_report(&open);
    assert_contains(&report, &["Result of the paper ballots", "this is a partial result"]);

    let recorded = verify_record(&open);
    assert_eq!(recorded["place_warnings"][0]["code"], "partial_result");
    assert_eq!(recorded["lines"].to_string().matches("这只是部分结果").count(), 1, "{recorded}");
}

fn too_few_paper_ballots_do_not_show_that_nothing_was_decided(server: &Server) {
    let open = publish_proposal(server, false, 2);

    assert_ne!(open.poll.chair.get(&open.poll.path).ok(200)["decided_nothing"], true);
    let poster = read_sheet(&open, "poster");
    assert_contains(&poster, &[">部分结果，只计了纸质选票<", "只按纸质选票：未达参与比例"]);
}

fn a_paper_only_result_is_complete(server: &Server) {
    let open = publish_proposal(server, true, 5);

    let result = read_result(&open);
    for field in ["partial", "place_warning", "headline_warning"] {
        assert_eq!(result[field], Value::Null, "{field}");
    }
    for text in read_printouts(&open).iter().chain([&read_sheet(&open, "checklist")]) {
        assert!(!text.contains("平台"), "{text}");
    }
}

fn a_partial_election_warns_before_its_term_and_on_it(server: &Server) {
    let body = json!({ "title": "业主大会", "items": [election()], "paper_only": false });
    let mut poll = publish_in(server, "beijing", &write_owners(), &body, &[]);
    publish_candidates(server, &mut poll);

    let (mut open, mut desk) = open_with_desk(server, poll);
    assert!((0..OWNERS.len()).all(|voter| desk.vote(voter)));
    desk.count(&mut open, &VOTES, 0);
    desk.seal_and_decrypt(&mut open);
    assert!(is_warned(&open, "partial_result"));

    open.step("publish-result").ok(200);
    assert!(!read_sheet(&open, "poster").contains("人当选"));

    wait_for_term(&mut open);
    assert_contains(&read_term_warning(&open).to_string(), &[WARNING]);
    assert_contains(&read_sheet(&open, "members"), &[WARNING]);

    // The office enters the committee that the combined count has elected.
    let community = &open.poll.community;
    let term = crate::builders::terms::current(&open.poll.chair, community);
    let members = [0, 1, 2, 3, 5].map(|owner| json!({ "name": OWNERS[owner] }));
    let combined = json!({
        "starts_on": term["starts_on"], "ends_on": term["ends_on"], "seats": 5, "members": members
    });
    let supervisor = open.add_supervisor();
    supervisor.post(&format!("/api/v1/communities/{community}/terms"), &combined).ok(202);

    let proposals = format!("/api/v1/communities/{community}/term-proposals");
    let proposal = &open.poll.chair.get(&proposals).ok(200)["proposals"][0];
    let confirm = format!("{proposals}/{}/confirm", proposal["id"].as_str().unwrap());
    open.poll.chair.request("POST", &confirm).send().ok(204);
    assert_eq!(read_term_warning(&open), Value::Null);
}

stories!(
    a_result_without_the_platforms_votes_is_partial_everywhere,
    too_few_paper_ballots_do_not_show_that_nothing_was_decided,
    a_paper_only_result_is_complete,
    a_partial_election_warns_before_its_term_and_on_it,
);

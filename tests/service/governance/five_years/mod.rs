//! Simulates a community's first election and the committee's five-year term. The staff only ever
//! perform the first task on their list.
//!
//! The test supplies the external events: owners stand and vote, a meeting is called, a recall is
//! requested and a member resigns.

mod community;
mod dates;
mod doing;
mod polls;

use self::community::{Event, OWNERS, Simulation, items, text};
use crate::builders::terms::{day, member};
use crate::prelude::*;

const EVENTS: [(&str, Event); 3] = [
    ("2026-08-01", Event::Contract),
    ("2027-03-01", Event::Meeting),
    ("2029-02-01", Event::Recall),
];

fn following_the_first_task_completes_a_five_year_term(server: &Server) {
    let mut community = Simulation::new(server);
    let mut events = EVENTS.into_iter().peekable();
    loop {
        let today = day(server, 0);
        assert!(today.as_str() < "2031-07", "the term ended without a successor");
        if let Some((_, event)) = events.next_if(|(from, _)| *from <= today.as_str()) {
            community.apply_event(event);
        }
        community.resign_after_recall();
        let list = community.work();
        if community.stand_for_election(&list) {
            community.work();
        }
        if community.term()["number"] == 2 {
            break;
        }
        community.wait();
    }

    assert!(day(server, 0).starts_with("2031") && community.successor.is_none());
    for kind in [
        "first_meeting",
        "enter_offices",
        "invite_director",
        "hand_over",
        "file_result",
        "report_decision",
        "post_agenda",
        "tell_residents",
        "post_resolutions",
        "post_accounts",
        "vote_on_contract",
        "sign_contract",
        "change_company_account",
        "return_papers",
        "file_change",
        "fill_seat",
        "begin_renewal",
    ] {
        assert!(community.done.contains(kind), "{kind} never came first: {:?}", community.done);
    }
}

fn the_term_length_follows_the_adopted_rules_of_procedure(server: &Server) {
    let mut community = Simulation::new(server);
    let rules = include_str!("../../../../src/web/src/desk/items/models/rules_of_procedure.txt");
    let article = rules.lines().find(|line| line.contains("每届任期三年")).unwrap();
    let items_of_poll = json!([
        {
            "type": "committee",
            "title": "选举业主委员会委员",
            "scope": "whole",
            "seats": 5,
            "alternates": 0
        },
        {
            "type": "matter",
            "subject": "rules_of_procedure",
            "title": "是否通过议事规则",
            "text": article
        },
    ]);
    let poll = json!({ "title": "首次业主大会", "items": items_of_poll });
    community.chair.post(&format!("{}/polls", community.path), &poll).ok(201);

    let list = loop {
        let list = community.work();
        if community.done.contains("hand_over") {
            break list;
        }
        assert!(day(server, 0).as_str() < "2027-06", "no committee took over: {list}");
        if community.stand_for_election(&list) {
            community.work();
        }
        community.wait();
    };

    let term = community.term();
    let [starts_on, ends_on] =
        ["starts_on", "ends_on"].map(|end| text(&term[end]).parse::<jiff::civil::Date>().unwrap());
    assert_eq!(ends_on, starts_on + jiff::Span::new().years(3));
    assert!(
        items(&list["tasks"])
            .iter()
            .any(|task| task["kind"] == "invite_members" && task["count"] == 4),
        "{list}"
    );
}

fn a_failed_by_election_is_repeated_with_the_vacancy_deadline(server: &Server) {
    let mut community = Simulation::new(server);
    while !community.done.contains("elect_again") {
        assert!(
            day(server, 0).as_str() < "2027-09",
            "no task led back to the election: {:?}",
            community.done
        );
        if community.done.contains("hand_over") && !community.is_divided {
            community.is_divided = true;
            let event =
                json!({ "kind": "resigned", "member": member(&community.term(), OWNERS[4])["id"] });
            community.chair.post(&community.term_path("/events"), &event).ok(201);
        }
        let list = community.work();
        if !community.done.contains("elect_again") && community.stand_for_election(&list) {
            community.work();
        }
        community.wait();
    }

    let list = community.chair.get(&format!("{}/tasks", community.path)).ok(200);
    assert!(
        items(&list["tasks"])
            .iter()
            .all(|task| task["kind"] != "fill_seat" && task["kind"] != "elect_again"),
        "{list}"
    );
}

stories!(
    following_the_first_task_completes_a_five_year_term,
    the_term_length_follows_the_adopted_rules_of_procedure,
    a_failed_by_election_is_repeated_with_the_vacancy_deadline
);

//! Who may learn which homes have taken part.

use super::list_logged;
use crate::builders::committee_elections::{OWNERS, open_election, phone};
use crate::builders::deliveries::assign_buildings;
use crate::builders::{Desk, Working, find_task, read_list};
use crate::prelude::*;
use crate::support::exports::{rows, saves};
use crate::support::server::secret;
use crate::support::values::text;

/// Reads everything that describes single homes or stairwells, without the time of reading.
fn read_details(poll: &Announced<'_>, reader: &Person<'_>) -> Vec<String> {
    let path = |rest: &str| format!("{}/{rest}", poll.path);
    let describe = |answer: Answer| match answer.status {
        200 if answer.text.starts_with('{') => {
            let mut body = answer.ok(200);
            body["now"].take();
            // The whole poll's figures are checked separately.
            body["estimate"].take();
            body.to_string()
        }
        200 if answer.text.contains("</table>") => answer
            .text
            .split("<table")
            .skip(1)
            .filter_map(|rest| rest.split("</table>").next())
            .collect(),
        200 => format!("{:?}", rows(&answer)),
        status => status.to_string(),
    };

    let lists = [
        "homes",
        "homes?state=open&count=true",
        "homes?state=took_part&count=true",
        "homes?mark=undelivered",
        "homes?action=tick",
        "homes?building=1",
        "homes/summary",
        "doors/lists?open=true",
        "turnout",
        "turnout/days",
        "ticks/unmatched",
    ];
    let answers = lists.into_iter().map(|list| reader.get(&path(list)));
    let workbooks = ["homes", "turnout"].into_iter().map(|list| saves(reader, &path(list)));
    let mut details: Vec<String> = answers.chain(workbooks).map(describe).collect();

    // This count would drop when a home without a recorded delivery votes.
    let road = reader.get(&path("road"));
    if road.status == 200 {
        details.push(road.ok(200)["warnings"].to_string());
    }
    details
}

/// Has voter 1 vote online, voter 2 on paper and voter 3 use a box. The chair sees all of it,
/// but none of the `outsiders` may notice who they were.
fn assert_votes_are_hidden(desk: &Desk<'_>, outsiders: &[(&str, &Person<'_>)]) {
    let poll = &desk.open.poll;
    let serials = [1, 2].map(|voter| desk.issue_for_box(voter));
    let before: Vec<_> = outsiders.iter().map(|(_, one)| read_details(poll, one)).collect();

    desk.open.votes(&desk.tellers[1], 0, 0, 1);
    desk.takes(&serials[0], "sound").ok(200);
    poll.tick(&desk.tellers[0], "1", &[3]).ok(204);
    assert_eq!(poll.list_numbers(&poll.chair, "state=took_part"), [1, 2]);
    assert_eq!(poll.list_numbers(&poll.chair, "state=seen_at_box"), [3]);

    for ((who, outsider), before) in outsiders.iter().zip(before) {
        for (now, before) in read_details(poll, outsider).iter().zip(&before) {
            assert_eq!(now, before, "{who}");
        }
    }
}

/// Each increase of an exact area would identify a flat. Call it after [`assert_votes_are_hidden`],
/// with a roll whose areas are not round.
fn assert_areas_are_rounded(desk: &Desk<'_>, outsiders: &[(&str, &Person<'_>)]) {
    let poll = &desk.open.poll;
    let insider = &poll.chair;
    let shortfall =
        find_task(&read_list(insider, &poll.community), "remind_voters")["title"].clone();
    let exact = [
        format!("\"area\":{},", desk.area(&[0, 1])),
        format!("\"area\":{},", desk.area(&[0, 1, 2])),
        text(&shortfall["zh"]).to_owned(),
    ];
    let read_totals = |reader: &Person<'_>| {
        let paths = [
            format!("{}/road", poll.path),
            format!("{}/turnout", poll.path),
            format!("/api/v1/communities/{}/tasks", poll.community),
            "/api/v1/work".to_owned(),
        ];
        paths.map(|path| reader.get(&path).text).concat().replace('}', ",")
    };
    assert!(exact.iter().all(|figure| read_totals(insider).contains(figure)), "{exact:?}");

    for (who, outsider) in outsiders {
        let totals = read_totals(outsider);
        for figure in &exact {
            assert!(!totals.contains(figure), "{who} sees {figure} in {totals}");
        }
    }
}

#[track_caller]
fn assert_has_conflict(poll: &Announced<'_>, person: &Person<'_>) {
    assert_eq!(poll.summarise_homes(person)["participation"], "conflict");
    person.get(&format!("{}/turnout", poll.path)).problem(403, "participation_hidden");
    assert!(poll.tick(person, "1", &[4]).status >= 400);
}

fn property_staff_auditors_and_other_canvassers_do_not_learn_who_took_part(server: &Server) {
    let desk = Desk::new(server, 9, &[], 2);
    let poll = &desk.open.poll;
    let invitations = format!("/api/v1/communities/{}/invitations", poll.community);
    let invitation = json!({ "role": "member", "property_staff": true });
    let link = poll.chair.post(&invitations, &invitation).ok(201)["link"].take();
    let employee = server.accept_invitation(&secret(text(&link)));
    let auditor = poll.chair.add_staff(&poll.community, "auditor");
    let operator = desk.open.sign_in_operator();
    let canvasser = poll.appoints("canvasser");
    assign_buildings(&desk.open, &canvasser, &json!(["2"]));

    let outsiders = [
        ("the employee", &employee),
        ("the auditor", &auditor),
        ("the operator", &operator),
        ("the canvasser", &canvasser),
    ];
    assert_votes_are_hidden(&desk, &outsiders);
    assert_areas_are_rounded(&desk, &outsiders);
    assert_has_conflict(poll, &employee);
}

fn a_canvasser_who_is_not_appointed_delivers_but_does_not_learn_who_took_part(server: &Server) {
    let desk = Desk::new(server, 9, &[], 2);
    let poll = &desk.open.poll;
    let canvasser = poll.chair.add_staff(&poll.community, "canvasser");
    assign_buildings(&desk.open, &canvasser, &json!(["1", "2"]));
    poll.visit(&canvasser, 1, "nobody_home");

    assert_votes_are_hidden(&desk, &[("the canvasser", &canvasser)]);
    assert_eq!(poll.summarise_homes(&canvasser)["participation"], "not_appointed");
    poll.tick(&canvasser, "1", &[4]).problem(403, "not_serving");

    poll.office("PUT", &canvasser, "canvasser").ok(204);
    assert_eq!(poll.list_numbers(&canvasser, "state=took_part"), [1, 2]);
}

fn a_candidate_does_not_learn_who_took_part(server: &Server) {
    let (open, _) = open_election(server);
    let desk = Desk::of(open);
    desk.does(0, "", &json!({ "count": 2 })).ok(201);
    let poll = &desk.open.poll;

    let account = json!({
        "secret": poll.chair.invite(&poll.community, "member"),
        "login": "candidate",
        "name": OWNERS[0],
        "phone": phone(0),
        "password": PASSWORD
    });
    server.post("/api/v1/invitations/accept", &account).ok(201);
    let candidate = server.sign_in("candidate", PASSWORD);

    assert_votes_are_hidden(&desk, &[("the candidate", &candidate)]);
    assert_has_conflict(poll, &candidate);
}

fn a_member_facing_recall_does_not_learn_who_took_part(server: &Server) {
    let Working { community, director, member, roll, .. } = Working::new(server, 900);
    let recall =
        json!({ "member": community.member_id("李四"), "grounds": "一年内缺席会议过半。" });
    let draft = community.begin(&director, &json!({ "purpose": "recall", "recalls": [recall] }));
    let id = text(&draft.ok(201)["id"]).to_owned();

    let path = format!("{}/polls/{id}", community.path);
    let mut poll =
        Announced { chair: director, community: community.id.clone(), poll: id, path, waited: DAY };
    poll.step("publish-roll", &json!({ "roll_version": roll }));
    poll.wait(server, 13 * DAY);
    poll.announce();
    let desk = Desk::of(Open::of(server, poll));
    desk.does(0, "", &json!({ "count": 2 })).ok(201);

    let poll = &desk.open.poll;
    let member = server.sign_in(&member.login, PASSWORD);
    assert_votes_are_hidden(&desk, &[("the member", &member)]);
    assert_has_conflict(poll, &member);
    member.get(&format!("{}/roll/card?unit=1-1-101", community.path)).ok(200);
    assert_eq!(read_list(&member, &poll.community)["polls"][0]["is_own_recall"], true);
}

fn the_team_sees_every_home_and_each_copy_bears_a_name(server: &Server) {
    let open = Open::new(server, 4);
    let poll = &open.poll;
    let teller = poll.appoints("teller");
    open.votes(&teller, 2, 0, 1);
    let add = |inviter: &Person<'_>, role: &str, name: &str| {
        server.accept_invitation_as(&inviter.invite(&poll.community, role), name)
    };
    let member = add(&poll.chair, "member", "刘成员");
    let supervisor = add(&open.sign_in_operator(), "supervisor", "陈监督");

    for reader in [&poll.chair, &teller, &member, &supervisor] {
        assert_eq!(poll.summarise_homes(reader)["participation"], "shown");
        assert_eq!(poll.list_numbers(reader, "state=took_part"), [3]);
        let stairs = reader.get(&format!("{}/turnout", poll.path)).ok(200)["stairs"].take();
        assert_eq!(stairs[1]["turnout"]["took_part"]["people"], 1);
    }

    for (reader, name) in [(&member, "刘成员"), (&supervisor, "陈监督")] {
        let sheet = rows(&saves(reader, &format!("{}/homes?building=2", poll.path)));
        assert_eq!(sheet[1], ["3", "2-1-101", "业**", "已参加", "", "", name]);
        assert_eq!(sheet[2], ["4", "2-1-102", "业**", "还没送到", "送通知单", "", name]);

        let page = reader.get(&format!("{}/doors/lists", poll.path)).text;
        assert_eq!([name, "<section", "已参加"].map(|part| page.matches(part).count()), [2, 2, 1]);

        for (action, homes) in [("list.exported", 2), ("list.homes_printed", 4)] {
            let mut logged = list_logged(poll, action);
            logged.retain(|entry| entry.to_string().contains(&reader.id));
            assert_eq!(
                Vec::from_iter(logged.iter().map(|entry| &entry["details"]["rows"])),
                [homes]
            );
        }
    }
}

fn a_canvasser_sees_her_own_buildings_and_takes_no_copy(server: &Server) {
    let open = Open::new(server, 4);
    let poll = &open.poll;
    let canvasser = poll.appoints("canvasser");
    assert!(poll.list_homes(&canvasser, "").is_empty(), "she has no building yet");

    assign_buildings(&open, &canvasser, &json!(["1"]));
    open.vote_in_favour(&poll.appoints("teller"), 3);
    assert_eq!(poll.list_numbers(&canvasser, "state=took_part"), [1, 2]);
    assert!(poll.list_homes(&canvasser, "building=2").is_empty());

    let summary = poll.summarise_homes(&canvasser);
    assert_eq!(summary["states"]["took_part"], 2);
    assert_eq!(summary["stairs"], json!([{ "building": "1", "stair": "1" }]));

    let count = |reader: &Person<'_>, query: &str| {
        reader.get(&format!("{}/homes?count=true{query}", poll.path)).ok(200)["count"].take()
    };
    assert_eq!(count(&canvasser, ""), 2);
    let queries = ["", "&building=2", "&state=took_part", "&action=deliver_slip", "&mark=away"];
    assert_eq!(queries.map(|query| count(&poll.chair, query)), [4, 2, 3, 1, 0]);

    saves(&canvasser, &format!("{}/homes", poll.path)).problem(403, "forbidden");
    canvasser.get(&format!("{}/doors/lists", poll.path)).problem(403, "forbidden");
}

fn the_meeting_notice_tells_owners_what_staff_see(server: &Server) {
    let poll = Announced::new(server);

    let (_, notice) = poll.notice();

    let sentence = "工作人员能看到您家投没投，名单上没有您的选择。";
    assert_eq!(notice["parts"].to_string().matches(sentence).count(), 1, "{notice}");
}

stories!(
    property_staff_auditors_and_other_canvassers_do_not_learn_who_took_part,
    a_canvasser_who_is_not_appointed_delivers_but_does_not_learn_who_took_part,
    a_candidate_does_not_learn_who_took_part,
    a_member_facing_recall_does_not_learn_who_took_part,
    the_team_sees_every_home_and_each_copy_bears_a_name,
    a_canvasser_sees_her_own_buildings_and_takes_no_copy,
    the_meeting_notice_tells_owners_what_staff_see,
);

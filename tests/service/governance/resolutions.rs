//! Tests of what a committee meeting can resolve and which members count towards its quorum.

use crate::builders::Working;
use crate::builders::approvals::{decide, set};
use crate::builders::meetings::{plan, record, scan, step};
use crate::builders::terms::day;
use crate::prelude::*;

/// Drafts a meeting `days` days from today and returns its path.
fn draft(working: &Working<'_>, days: i64) -> String {
    let meetings = format!("{}/meetings", working.community.path);
    let made = working.director.post(&meetings, &plan(&json!(day(working.server, days)))).ok(201);
    format!("{meetings}/{}", made["id"].as_str().unwrap())
}

fn a_backdated_departure_does_not_give_a_past_meeting_a_quorum(server: &Server) {
    let working = Working::new(server, 900);
    let director = &working.director;
    let meeting = draft(&working, -3);
    let verdict = |meeting: &str| {
        record(director, meeting, 2, &[2]).ok(200)["resolutions"][0]["verdict"].take()
    };
    assert_eq!(verdict(&meeting), "too_few_present");

    for name in ["赵六", "孙七"] {
        let resigned = json!({
            "kind": "resigned",
            "member": working.community.member_id(name),
            "day": day(server, -10)
        });
        director.post(&format!("{}/events", working.community.term), &resigned).ok(201);
    }

    // The person entering the minutes can see why these two members are still listed.
    let members = director.get(&draft(&working, -2)).ok(200)["members"].take();
    assert_eq!(
        members
            .as_array()
            .unwrap()
            .iter()
            .filter(|member| member["left_on"] == json!(day(server, -10)))
            .count(),
        2
    );
    assert_eq!([verdict(&meeting), verdict(&draft(&working, -1))], ["too_few_present"; 2]);
    assert_eq!(verdict(&draft(&working, 0)), "passed_with_seats_empty");

    // The minutes and their notice explain this too.
    let minutes = director.get(&format!("{meeting}/minutes")).text;
    step(director, &meeting, "notice").ok(200);
    let board = director.get(&format!("{}/board", working.community.path)).ok(200);
    let notice = director
        .get(&format!(
            "{}/board/{}/print",
            working.community.path,
            board["items"][0]["id"].as_str().unwrap()
        ))
        .text;
    for paper in [minutes, notice] {
        assert_eq!(paper.matches("离任，但开会以前还没有登记").count(), 2, "{paper}");
    }
}

fn a_backdated_departure_does_not_change_signed_minutes(server: &Server) {
    let working = Working::new(server, 900);
    let director = &working.director;
    let meeting = draft(&working, -3);
    record(director, &meeting, 3, &[3]).ok(200);
    assert!(scan(director, &meeting).status < 300);
    let print = || director.get(&format!("{meeting}/minutes")).text;
    let signed = print();
    assert_eq!(signed.matches("缺席").count(), 2, "{signed}");

    let resigned = json!({ "kind": "resigned", "member": working.community.member_id("孙七"), "day": day(server, -10) });
    director.post(&format!("{}/events", working.community.term), &resigned).ok(201);
    assert_eq!(print(), signed);

    let board = format!("{}/board", working.community.path);
    let departure = director.get(&board).ok(200)["items"][0]["id"].take();
    assert!(
        director
            .get(&format!("{board}/{}/print", departure.as_str().unwrap()))
            .text
            .contains("仍按原来的委员计算")
    );

    // The meeting's notice has not been posted yet, so it can still mention the departure.
    assert!(director.get(&meeting).ok(200)["next_notice"].as_str().unwrap().contains("孙七已于"));
}

fn editing_the_term_dates_or_members_does_not_change_past_meetings(server: &Server) {
    let mut working = Working::new(server, 900);
    let community = working.community.id.clone();
    let count = |working: &Working<'_>, meeting: &str| {
        working.director.get(meeting).ok(200)["members"].as_array().unwrap().len()
    };

    let earlier = draft(&working, -3);
    working.community.record(&working.director, "resigned", "孙七").ok(201);
    set(&working.director, &community, "starts_on", json!(day(server, 0))).ok(200);
    assert_eq!(count(&working, &earlier), 5);

    working
        .director
        .post(&format!("{}/members", working.community.term), &json!({ "name": "冯十" }))
        .ok(202);
    decide(&working.supervisor, &working.community.path, "confirm").ok(204);
    let later = draft(&working, 0);

    working.wait(1);
    let seating = format!(
        "{}/events/{}",
        working.community.term,
        working.term()["events"][1]["id"].as_str().unwrap()
    );
    working.director.request("DELETE", &seating).send().ok(204);
    assert_eq!([count(&working, &later), count(&working, &draft(&working, 0))], [5, 4]);
}

fn a_resolution_on_a_matter_reserved_for_owners_is_posted_as_a_motion(server: &Server) {
    let working = Working::new(server, 900);
    let director = &working.director;
    let meeting = draft(&working, 0);
    let shown = director.get(&meeting);
    let all: Vec<Value> = shown.ok(200)["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member["id"].clone())
        .collect();

    let resolutions = json!([
        { "text": "解聘现在的物业，聘用安和物业", "agreed": all },
        { "text": "动用维修资金修屋顶", "agreed": all, "owners_matter": false },
        { "text": "拆掉北门的花坛", "agreed": all, "owners_matter": true },
        { "text": "请物业修好门禁", "agreed": all },
    ]);
    let minutes = json!({ "present": all, "resolutions": resolutions });
    let saved = director.put(&format!("{meeting}/minutes"), &shown.etag(), &minutes).ok(200);
    assert_eq!(
        [0, 1, 2, 3].map(|index| saved["resolutions"][index]["owners_matter"].clone()),
        [true, false, true, false]
    );

    scan(director, &meeting).ok(201);
    let posted = step(director, &meeting, "notice").ok(200);
    let notice =
        working.community.public(&format!("board/{}", posted["notice_entry"].as_str().unwrap()));
    for expected in [
        "聘用安和物业\\n表决结果：5 人同意，提请业主大会表决。这是业主共同决定的事项",
        "修屋顶\\n表决结果：5 人同意，通过。提示：从文字看",
        "花坛\\n表决结果：5 人同意，提请业主大会表决。",
        "门禁\\n表决结果：5 人同意，通过。\\n",
    ] {
        assert!(notice.contains(expected), "{expected}: {notice}");
    }
}

stories!(
    a_backdated_departure_does_not_give_a_past_meeting_a_quorum,
    a_backdated_departure_does_not_change_signed_minutes,
    editing_the_term_dates_or_members_does_not_change_past_meetings,
    a_resolution_on_a_matter_reserved_for_owners_is_posted_as_a_motion
);

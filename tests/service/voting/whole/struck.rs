//! Tests of candidates who withdraw or are disqualified after the announcement. They stay on the
//! ballot, but their seats go to the next in line.

use crate::builders::notices::begun;
use crate::builders::whole::community::{MessyCommunity, owner};
use crate::builders::whole::tie::{BACKERS_OF_TIED, OTHERS_CHOICE, choice, voter_of};
use crate::builders::whole::timeline::announce_election;
use crate::builders::whole::votes::Voting;
use crate::builders::{find_task, list_kinds, polls, read_first_row, read_list, supervise};
use crate::prelude::*;

/// Strikes off the candidate at the given position on the ballot.
fn strike_off(chair: &Person<'_>, poll: &str, place: usize, body: &Value) -> Answer {
    chair.post(&format!("{poll}/candidates/{place}/strike"), body)
}

fn a_disqualified_candidates_seat_goes_to_the_next_in_line(server: &Server) {
    let (poll, candidates) = announce_election(server, MessyCommunity::new(server), &[]);
    let place = |name: &str| candidates.iter().position(|known| known == name).unwrap();

    // Striking a candidate off requires a reason, and their name as a guard against mistakes.
    let sold = json!({ "name": "丁一", "cause": "ineligible", "reason": "房屋已经出售" });
    strike_off(&poll.chair, &poll.path, place("张三"), &sold).problem(422, "field_invalid");
    strike_off(&poll.chair, &poll.path, place("丁一"), &json!({ "name": "丁一", "cause": "died" }))
        .problem(422, "field_invalid");
    strike_off(&poll.chair, &poll.path, 99, &sold).problem(404, "not_found");

    let shown = strike_off(&poll.chair, &poll.path, place("丁一"), &sold).ok(200)["struck"].clone();
    assert_eq!(
        (&shown[0]["name"], &shown[0]["reason"], &shown[0]["index"]),
        (&json!("丁一"), &json!("房屋已经出售"), &Value::Null)
    );
    strike_off(&poll.chair, &poll.path, place("丁一"), &sold).problem(409, "struck_already");
    poll.chair
        .add_staff(&poll.community, "member")
        .post(&format!("{}/candidates/0/strike", poll.path), &sold)
        .problem(403, "forbidden");

    let voting = Voting::new(Open::with_plan(server, poll, &json!({})), candidates);
    let teller = voting.open.poll.appoints("teller");
    for (name, _) in BACKERS_OF_TIED {
        let voter = voter_of(name);
        let token = voting.token_by_witness(&teller, &voter);
        voting.cast_and_verify(server, &token, &voter, choice(name));
    }

    // A withdrawal during voting is public immediately, and both removals are logged.
    let withdrew = json!({ "name": "欧阳春\u{200e}", "cause": "withdrew" });
    let place = voting.candidates.iter().position(|known| known == "欧阳春").unwrap();
    strike_off(&voting.open.poll.chair, &voting.open.poll.path, place, &withdrew).ok(200);
    let public =
        server.get(&format!("/api/v1/public/polls/{}", voting.open.poll.poll)).ok(200)["struck"]
            .clone();
    let struck: Vec<(&str, bool)> = public
        .as_array()
        .unwrap()
        .iter()
        .map(|one| (one["name"].as_str().unwrap(), one["index"].is_u64()))
        .collect();
    assert!(struck.contains(&("丁一", true)) && struck.contains(&("欧阳春", true)), "{public}");

    for name in ["欧阳春", "赵六", "孙七", "钱八"] {
        let token = voting.token_by_witness(&teller, owner(name));
        voting.cast_and_verify(server, &token, owner(name), OTHERS_CHOICE);
    }

    let mut open = voting.open;
    open.ends(None);
    strike_off(&open.poll.chair, &open.poll.path, 0, &withdrew).problem(422, "field_invalid");
    open.opens();

    // Only four are elected, but a committee needs five. Without the removals, 欧阳春 would be elected
    // and 丁一 would tie with 钱八 for the last seat.
    let result = open.result();
    let committee = &result["certified"]["items"][0];
    let mut elected: Vec<&str> = committee["readings"]["by_rule"]["elected"]
        .as_array()
        .unwrap()
        .iter()
        .map(|position| usize::try_from(position.as_u64().unwrap()).unwrap())
        .map(|position| committee["options"][position]["name"].as_str().unwrap())
        .collect();
    elected.sort_unstable();
    let mut expected = ["张三", "李四", "王小明", "钱八"];
    expected.sort_unstable();
    assert_eq!(
        (elected.as_slice(), &committee["readings"]["by_rule"]["verdict"]),
        (expected.as_slice(), &json!("too_few_elected"))
    );
    let sentences = committee["sentences"].to_string();
    assert!(
        sentences.contains("不符合任职条件，不能当选（房屋已经出售）")
            && sentences.contains("本人已退出，不能当选。"),
        "{sentences}"
    );

    let late = json!({ "name": voting.candidates[0], "cause": "withdrew" });
    let refused =
        strike_off(&open.poll.chair, &open.poll.path, 0, &late).problem(409, "counted_already");
    assert!(refused["title"].as_str().unwrap().contains("候补委员依次递补"), "{refused}");

    open.step("publish-result").ok(200);
    check_election_is_repeated(server, &open);
}

/// Checks that, without a committee, the filing needs no member list and the chair is prompted to
/// repeat the election.
fn check_election_is_repeated(server: &Server, open: &Open<'_>) {
    let chair = &open.poll.chair;
    let path = &open.poll.path;
    let community = &open.poll.community;
    let checklist = chair.get(&format!("{path}/filing")).ok(200)["checklist"].to_string();
    assert!(checklist.contains("minutes") && !checklist.contains("当选名单"), "{checklist}");
    assert!(
        !chair.get(&format!("{path}/road")).ok(200)["warnings"]
            .to_string()
            .contains("officers_missing")
    );

    for sheet in ["poster", "summary"] {
        let text = chair.get(&format!("{path}/sheets/{sheet}")).text.replace("</b>", "");
        for label in ["过半，不就任", "欧阳春（本人已退出）", "丁一（不符合任职条件）"]
        {
            assert!(text.contains(label), "{label} is missing from the {sheet}");
        }
    }
    let notice = begun(chair, path, &json!({ "kind": "result" })).1.to_string();
    assert!(notice.contains("如果得票过半的不足 5 人"), "{notice}");
    for paper in [notice, chair.get(&format!("{path}/sheets/minutes")).text] {
        assert!(
            paper.contains("得票过半的 4 人")
                && paper.contains("都过半数，因为不足最低人数，不就任")
                && !paper.contains("过半数，当选"),
            "{paper}"
        );
    }

    let has_task = || list_kinds(&read_list(chair, community)).contains(&"elect_again");
    let office = supervise(server, community);
    let key = find_task(&read_list(chair, community), "elect_again")["key"].clone();
    assert_eq!(find_task(&read_first_row(server, &office), "elect_again")["key"], key);

    let made = chair.request("POST", &format!("{path}/begin-again")).send();
    let again = made.ok(201);
    let new_path = made.header("location").unwrap();
    assert!(again["title"].as_str().unwrap().ends_with("（第2次）"), "{again}");
    assert_eq!(again["items"][0]["type"], "committee");
    assert_ne!(chair.get(&format!("{new_path}/nominations")).ok(200)["items"], json!([]));
    chair.request("POST", &format!("{path}/begin-again")).send().problem(409, "wrong_state");
    assert_eq!(
        find_task(&read_first_row(server, &office), "elect_again")["key"],
        key,
        "a draft hides nothing from the office"
    );

    // The old poll links to the new one only once that is public.
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200)["repeated_by"],
        Value::Null
    );
    let take_step = |step: &str, body: Value| polls::step(chair, new_path, step, &body).ok(200);
    take_step(
        "publish-roll",
        json!({
            "roll_version": chair.get(&format!("{new_path}/road")).ok(200)["next"]["roll_version"]
        }),
    );
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200)["repeated_by"],
        again["id"]
    );

    take_step("open-nomination", json!({ "override_reason": "街道同意" }));
    let (_, call) = begun(chair, new_path, &json!({ "kind": "call_for_candidates" }));
    assert!(call.to_string().contains("上一次的报名仍然有效"), "{call}");
    assert!(!has_task() && !read_first_row(server, &office).to_string().contains("elect_again"));

    // Cancelling the new poll brings the task back.
    take_step("cancel", json!({ "reason": "建错了" }));
    assert!(has_task());
}

stories!(a_disqualified_candidates_seat_goes_to_the_next_in_line);

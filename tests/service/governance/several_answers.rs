//! Tests of survey questions that allow several answers, and of correcting a paper form that was
//! wrongly entered as a withdrawal.

use crate::builders::ListCommunity;
use crate::builders::consultations::counted;
use crate::prelude::*;
use crate::support::values::merge;

fn publish_survey(community: &ListCommunity<'_>) -> String {
    let questions = json!([
        { "text": "要办哪些？", "options": ["电梯", "停车", "绿化"], "multiple": true },
        { "text": "愿意帮忙吗？", "options": ["是", "否"] },
    ]);
    let list = community
        .draft(&json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions }));
    assert_eq!(community.step(&list, "publish").ok(200)["questions"], questions);
    list
}

/// Enters a paper form for a flat in Building 3 and returns the household.
fn enter_paper(community: &ListCommunity<'_>, list: &str, room: u32, more: &Value) -> Value {
    let at = community.server.now().to_string();
    let paper = merge(json!({ "way": "paper", "scan": community.scan(list), "at": at }), more);
    community.enter(&community.chair, list, &community.line(list, "3", room, &paper)).ok(200)["household"]
        .take()
}

fn each_chosen_option_counts_the_owner_once(server: &Server) {
    let community = ListCommunity::new(server);
    let list = publish_survey(&community);
    let pass = community.pass("3", 101, 101);

    for (line, pointer) in [
        (json!({ "choices": [[0], [0, 1]] }), "/choices/1"),
        (json!({ "choices": [[0, 3]] }), "/answers"),
        (json!({ "choices": [[], []] }), "/answers"),
        (json!({ "choices": [[0]], "answers": [1] }), "/choices"),
    ] {
        assert_eq!(
            community.answer(&list, &pass, &line).problem(422, "field_invalid")["errors"][0]["pointer"],
            pointer,
            "{line}"
        );
    }

    let own =
        community.answer(&list, &pass, &json!({ "choices": [[2, 0, 2]] })).ok(200)["line"].take();
    assert_eq!((&own["choices"], &own["answers"]), (&json!([[0, 2], []]), &json!([0, null])));

    // The same choices in a different order do not count as a conflicting entry.
    enter_paper(&community, &list, 102, &json!({ "choices": [[0, 1], [1]] }));
    enter_paper(&community, &list, 102, &json!({ "choices": [[1, 0], [1]] }));
    enter_paper(&community, &list, 103, &json!({ "answers": [null, 0] }));

    let closed = community.step(&list, "close").ok(200);
    let options = [counted(2, 13_135), counted(1, 7_325), counted(1, 5_810)];
    assert_eq!(
        closed["totals"]["questions"][0],
        json!({ "options": options, "skipped": counted(1, 7_325) })
    );
    assert_eq!(
        (&closed["totals"]["answered"]["people"], &closed["disclosure"]["entered_replaced"]),
        (&json!(3), &json!(0))
    );

    assert_eq!(community.read(&list, "table")["rows"][1]["choices"], json!([[0, 1], [1]]));
    for file in ["table.csv", "sheets/table"] {
        let table = community.chair.get(&community.path(&format!("{list}/{file}"))).text;
        assert!(table.contains("电梯；绿化") && table.contains("可多选"), "{table}");
    }

    let entry = server.get(&community.public("board")).ok(200)["items"][0]["id"].take();
    let result = server.get(&community.public(&format!("board/{}", entry.as_str().unwrap()))).text;
    assert!(
        result.contains("“要办哪些？（可多选）”") && result.contains("各项相加可能多于答复的人数"),
        "{result}"
    );
}

fn a_recorded_vote_accepts_only_one_choice(server: &Server) {
    let mut community = ListCommunity::new(server);
    let question = json!({ "text": "装吗？", "options": ["装", "不装"], "multiple": true });
    let list = community.draft(&json!({
        "purpose": "signed_vote",
        "title": "加装电梯",
        "text": "方案。",
        "questions": [question],
        "days": 15
    }));
    assert_eq!(community.step(&list, "publish").ok(200)["questions"][0].get("multiple"), None);

    community.wait_days(17);
    let enter = |choices: Value| {
        community.enter(
            &community.chair,
            &list,
            &community.line(&list, "3", 101, &json!({ "choices": choices })),
        )
    };
    enter(json!([[0, 1]])).problem(422, "field_invalid");
    enter(json!([[0]])).ok(200);
}

fn a_mistyped_withdrawal_is_corrected_and_stays_readable(server: &Server) {
    let mut community = ListCommunity::new(server);
    let list = publish_survey(&community);
    let first_day = community.read(&list, "households")["now"].take();
    community.wait_days(2);
    assert_eq!(
        enter_paper(&community, &list, 101, &json!({ "withdraw": true }))["withdrawn"],
        "paper"
    );

    let paper = json!({ "answers": [1], "at": first_day });
    assert_eq!(enter_paper(&community, &list, 101, &paper)["answered"], false);
    let household =
        enter_paper(&community, &list, 101, &merge(paper, &json!({ "corrects": true })));
    assert_eq!((&household["answered"], household.get("withdrawn")), (&json!(true), None));

    let lines = community.read(&list, "lines")["items"].take();
    let summarize = |index: usize| {
        json!([lines[index]["withdraws"], lines[index]["mistyped"], lines[index]["status"]])
    };
    assert_eq!(
        [summarize(0), summarize(2)],
        [json!([true, true, "replaced"]), json!([false, false, "counts"])]
    );
    assert!(community.step(&list, "close").text.contains("有 1 户，工作人员注明是录入时写错"));
}

stories!(
    each_chosen_option_counts_the_owner_once,
    a_recorded_vote_accepts_only_one_choice,
    a_mistyped_withdrawal_is_corrected_and_stays_readable,
);

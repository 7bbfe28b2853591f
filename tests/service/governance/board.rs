//! Tests of the community page and its notice board. See `scope.rs` for posting the final cost
//! shares of a repair.

use yepiao::crypto::hash::Digest;

use crate::builders::drafts::ROLL;
use crate::builders::notices::frozen;
use crate::builders::{ListCommunity, Stage, attach, pdf, read_list, wait_days};
use crate::prelude::*;
use crate::support::values::text;

/// Converts a community's staff path to its public path.
fn to_public(community: &str) -> String {
    community.replace("/v1/", "/v1/public/")
}

fn post(stage: &Stage<'_>, entry: &Value) -> Answer {
    stage.chair.post(&format!("{}/board", stage.community), entry)
}

fn assert_refused(answer: &Answer, pointer: &str, advice: &str) {
    let problem = answer.problem(422, "field_invalid");
    assert_eq!(problem["errors"][0]["pointer"], pointer, "{problem}");
    assert!(answer.text.contains(advice), "{problem}");
}

fn the_community_page_lists_polls_and_notices_newest_first(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let public = to_public(&stage.community);
    let community = server.get(&public).ok(200);
    assert_eq!((&community["polls"], community.get("owners")), (&json!([]), None));

    let first = post(
        &stage,
        &json!({ "kind": "notice", "title": "停水<通知>", "text": "明天\t停水。\r\n请储水。" }),
    )
    .ok(201);
    server.wait(60);
    let (_, notice) = frozen(&stage.chair, &stage.poll, &json!(["北门"]));
    server.wait(60);
    stage.publishes(ROLL);
    let contract =
        post(&stage, &json!({ "kind": "contract", "title": "物业合同", "text": "已签订。" }))
            .ok(201);

    let correction = json!({
        "kind": "notice",
        "title": "停水改期",
        "text": "改为后天。",
        "corrects": first["id"]
    });
    let second = post(&stage, &correction).ok(201);
    assert_refused(&post(&stage, &correction), "/corrects", "");

    let mut lines = Vec::new();
    let mut query = String::new();
    loop {
        let page = server.get(&format!("{public}/board?limit=1{query}")).ok(200);
        lines.push(page["items"][0].clone());
        let Some(next) = page["next"].as_str() else { break };
        query = format!("&cursor={next}");
    }

    let digests: Vec<&Value> = lines.iter().map(|line| &line["digest"]).collect();
    assert_eq!(digests, [&second, &contract, &notice, &first].map(|posted| &posted["digest"]));
    assert_eq!(
        (text(&lines[2]["poll"]), &lines[3]["corrected"]),
        (stage.id.as_str(), &json!(true))
    );
    let corrections: Vec<bool> = lines.iter().map(|line| line["correction"] == true).collect();
    assert_eq!(corrections, [true, false, false, false]);
    assert!(text(&lines[2]["title"]).contains("筹备组"));
    assert_eq!(
        server.get(&format!("{public}/board?kind=contract")).ok(200)["items"],
        json!([lines[1]])
    );

    let community = server.get(&public).ok(200);
    assert_eq!(community["polls"][0]["state"], "roll_published");
    assert!(community["owners"].as_u64().unwrap() > 0);

    let entry = format!("{public}/board/{}", text(&first["id"]));
    let shown = server.get(&entry).ok(200);
    assert_eq!(
        (&shown["corrected_by"], text(&shown["content"]["text"])),
        (&second["id"], "明天 停水。\n请储水。")
    );
    assert_eq!(
        Digest::of(&server.get(&format!("{entry}/frozen")).bytes).to_string(),
        text(&first["digest"])
    );

    let printed = server.get(&format!("{entry}/print")).text;
    for words in ["停水&lt;通知&gt;", "已有更正", "业主委员会", &text(&first["digest"])[..8]]
    {
        assert!(printed.contains(words), "{words}");
    }
    let poster = stage.chair.get(&format!("{}/board/poster", stage.community)).text;
    assert!(poster.contains(&format!("/e/{}", text(&community["id"]))) && poster.contains("<svg"));

    let rehearsal = stage.chair.post(&format!("{}/rehearsal", stage.community), &json!({})).ok(201);
    for path in ["", "/board"] {
        server
            .get(&format!("/api/v1/public/communities/{}{path}", text(&rehearsal["id"])))
            .problem(404, "not_found");
    }
    let listed = server.get("/api/v1/public/communities").ok(200);
    assert_eq!(
        listed["items"],
        json!([{ "id": community["id"], "name": community["name"], "address": community["address"] }])
    );

    for _ in 3..50 {
        post(&stage, &json!({ "kind": "notice", "title": "通知", "text": "又一份。" })).ok(201);
    }
    post(&stage, &json!({ "kind": "notice", "title": "通知", "text": "又一份。" }))
        .problem(409, "board_day_full");
}

fn accounts_must_balance_and_start_from_the_previous_closing_balance(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    assert_eq!(
        stage.chair.get(&format!("{}/board/defaults", stage.community)).ok(200)["signer"],
        "preparatory_group"
    );

    let details = attach(&stage.chair, &stage.community, "明细", &pdf("明细"));
    let accounts = |from: &str, until: &str, figures: [u64; 4]| {
        let [opening, income, spent, closing] = figures;
        json!({ "kind": "accounts", "title": "公共收益", "period": {
            "from": from,
            "until": until
        }, "annexes": [details],
            "accounts": {
                "opening": opening,
                "income": income,
                "spent": spent,
                "closing": closing
            } })
    };
    let spring = |figures| accounts("2025-01-01", "2025-03-31", figures);
    let summer = |figures| accounts("2025-04-01", "2025-06-30", figures);
    let example = [1_200_000, 850_000, 430_000, 1_620_000];

    assert_refused(
        &post(&stage, &spring([1_200_000, 850_000, 430_000, 1_620_001])),
        "/accounts/closing",
        "16,200.00",
    );
    let mut without_file = spring(example);
    without_file["annexes"] = json!([]);
    assert_refused(&post(&stage, &without_file), "/annexes", "");

    let first = post(&stage, &spring(example)).ok(201);
    assert_refused(&post(&stage, &spring(example)), "/period/from", "");
    assert_refused(&post(&stage, &summer(example)), "/accounts/opening", "16,200.00");
    let second = post(&stage, &summer([1_620_000, 100, 0, 1_620_100])).ok(201);

    let mut correction = spring([1_200_000, 850_000, 440_000, 1_610_000]);
    correction["corrects"] = first["id"].clone();
    post(&stage, &correction).ok(201);
    let public = to_public(&stage.community);
    let entry = format!("{public}/board/{}", text(&second["id"]));
    assert_eq!(server.get(&entry).ok(200)["content"]["previous_closing"], 1_610_000);
    assert!(server.get(&format!("{entry}/print")).text.contains("期末余额：16,201.00 元"));
    let last = &server.get(&public).ok(200)["last_accounts"];
    assert_eq!((&last["entry"], &last["accounts"]["closing"]), (&second["id"], &json!(1_620_100)));
}

fn a_corrected_balance_is_flagged_until_every_later_period_follows_it(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let details = attach(&stage.chair, &stage.community, "明细", &pdf("明细"));
    let post_month = |month: u32, opening: i64, spent: i64, corrects: &Value| {
        let last_day = if month == 4 { 30 } else { 31 };
        let entry = json!({
            "kind": "accounts",
            "title": "公共收益",
            "period": { "from": format!("2025-0{month}-01"), "until": format!("2025-0{month}-{last_day}") },
            "annexes": [details],
            "accounts": { "opening": opening, "income": 0, "spent": spent, "closing": opening - spent },
            "corrects": corrects
        });
        post(&stage, &entry).ok(201)["id"].take()
    };
    let assert_flagged = |entry: &Value| {
        let card = server.get(&to_public(&stage.community)).ok(200)["last_accounts"].take();
        assert_eq!(card["mismatched_entry"], *entry);

        let list = read_list(&stage.chair, &stage.community);
        let mut tasks = list["tasks"].as_array().unwrap().iter();
        let task = tasks.find(|task| task["kind"] == "correct_accounts" && task["mine"] == true);
        let expected = entry.as_str().map(|id| format!("board/{id}/correct"));
        assert_eq!(task.map(|task| text(&task["screen"])), expected.as_deref());
    };

    let [march, april, may] = [3, 4, 5].map(|month| post_month(month, 900, 0, &Value::Null));
    assert_flagged(&Value::Null);

    post_month(3, 900, 100, &march);
    assert_flagged(&april);
    post_month(4, 800, 0, &april);
    assert_flagged(&may);
    post_month(5, 800, 0, &may);
    assert_flagged(&Value::Null);
}

fn accounts_can_show_a_deficit_and_the_attachment_has_only_one_file_extension(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let details = attach(&stage.chair, &stage.community, "details.PDF", &pdf("明细"));
    let accounts = |from: &str, until: &str, figures: [i64; 4]| {
        let [opening, income, spent, closing] = figures;
        json!({ "kind": "accounts", "title": "公共收益", "period": {
            "from": from,
            "until": until
        }, "annexes": [details],
            "accounts": {
                "opening": opening,
                "income": income,
                "spent": spent,
                "closing": closing
            } })
    };

    let spring =
        post(&stage, &accounts("2025-01-01", "2025-03-31", [100, 0, 120_105, -120_005])).ok(201);
    let entry = format!("{}/board/{}", to_public(&stage.community), text(&spring["id"]));
    assert!(
        server.get(&format!("{entry}/print")).text.replace("</span>", "").contains("-1,200.05")
    );

    let summer = |figures| post(&stage, &accounts("2025-04-01", "2025-06-30", figures));
    assert_refused(&summer([0, 120_010, 0, 120_010]), "/accounts/opening", "-1,200.05");
    summer([-120_005, 120_010, 0, 5]).ok(201);

    let file = server.get(&format!("{entry}/annexes/{}", text(&details["sha256"])));
    assert!(file.header("content-disposition").unwrap().ends_with("''details.pdf"));
}

fn taking_down_an_entry_leaves_other_attachments_available(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否续聘")]);
    let files =
        ["kept", "mistake"].map(|name| attach(&stage.chair, &stage.community, name, &pdf(name)));
    let entries = files.each_ref().map(|file| {
        let entry = json!({
            "kind": "contract",
            "title": "张三丰的合同",
            "text": "电话 13904310001",
            "annexes": [file]
        });
        format!("/board/{}", text(&post(&stage, &entry).ok(201)["id"]))
    });

    let community = stage.community.clone();
    let public = to_public(&stage.community);
    let open = |entry: usize, file: usize| {
        server
            .get(&format!("{public}{}/annexes/{}", entries[entry], text(&files[file]["sha256"])))
            .status
    };
    assert_eq!([open(0, 0), open(1, 1), open(0, 1)], [200, 200, 404]);

    let take_down = |chair: &Person<'_>, entry: usize, scope: &str| {
        let id = entries[entry].rsplit('/').next();
        let request = json!({ "subject": "entry", "id": id, "scope": scope });
        chair.post(&format!("{community}/take-downs"), &request).ok(200);
    };
    take_down(&stage.chair, 1, "files");
    let left = stage.chair.get(&format!("{community}{}", entries[1])).ok(200);
    assert_eq!(
        (text(&left["state"]), &left["content"]["annexes"], open(1, 1)),
        ("files_taken_down", &json!([]), 404)
    );
    stage
        .chair
        .get(&format!("{community}/annexes/{}", text(&files[1]["sha256"])))
        .problem(404, "not_found");

    // The deletion of an unused file shows that the cleanup job has run.
    let unused = attach(&stage.chair, &community, "unused", &pdf("unused"));
    wait_days(server, &mut stage.chair, 8);
    let stored = format!("{community}/annexes/{}", text(&unused["sha256"]));
    wait_for("the unused file is deleted", || stage.chair.get(&stored).status == 404);
    assert_eq!(open(0, 0), 200);

    for (index, entry) in entries.iter().enumerate() {
        take_down(&stage.chair, index, "text");
        let left = server.get(&format!("{public}{entry}")).ok(200);
        assert_eq!(
            (text(&left["state"]), &left["number"], left.get("content")),
            ("taken_down", &json!(index + 1), None)
        );
        for part in ["frozen", "print"] {
            server.get(&format!("{public}{entry}/{part}")).problem(404, "not_found");
        }
    }

    let lines = server.get(&format!("{public}/board")).text;
    let log = stage.chair.get(&format!("{community}/audit?limit=200")).text;
    assert_eq!(
        (lines.matches("taken_down").count(), log.matches("\"board.taken_down\"").count()),
        (2, 3)
    );
    assert!(!lines.contains("张三丰") && !log.contains("张三丰"));
}

fn form_defaults_include_the_accounting_period_that_is_due(server: &Server) {
    let community = ListCommunity::new(server);
    let read_due =
        || community.chair.get(&community.path("board/defaults")).ok(200)["due_accounts"].take();
    assert_eq!(read_due(), Value::Null);

    let members = ["赵一", "钱二", "孙三", "李四", "周五"].map(|name| json!({ "name": name }));
    let term = json!({
        "starts_on": "2025-01-01",
        "ends_on": "2029-12-31",
        "seats": 5,
        "members": members
    });
    community.chair.post(&community.path("terms"), &term).ok(201);
    let due = read_due();
    assert!(text(&due["from"]).starts_with("2025-") && due["until"] == "2025-12-31", "{due}");
}

stories!(
    form_defaults_include_the_accounting_period_that_is_due,
    the_community_page_lists_polls_and_notices_newest_first,
    accounts_must_balance_and_start_from_the_previous_closing_balance,
    a_corrected_balance_is_flagged_until_every_later_period_follows_it,
    accounts_can_show_a_deficit_and_the_attachment_has_only_one_file_extension,
    taking_down_an_entry_leaves_other_attachments_available,
);

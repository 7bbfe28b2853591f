//! Tests from the close of voting to the end of the objection period. Trustees check the public
//! record with their own clients, then sign and decrypt the tally. The final record must pass both
//! the library's audit and `belenios-tool`.

use yepiao::election::record::RecordStage;

use crate::builders::enrolments::{PhoneVote, repair_agenda};
use crate::builders::identity_checks::{owner, write_roll};
use crate::builders::notices::begun;
use crate::builders::polls::step;
use crate::builders::trustees::falsify_share;
use crate::builders::{TRUSTEES, agenda, find_task, read_list};
use crate::prelude::*;
use crate::support::sqlite::connect_sqlite;
use crate::support::wait::{Job, wait_for_round};

/// Corrupts the strong proof, leaving both partial decryptions intact.
fn with_invalid_strong_proof(share: &str) -> String {
    let parsed: Value = serde_json::from_str(share).unwrap();
    let response = parsed["strong"]["proof"]["response"].as_str().unwrap();
    let last = if response.ends_with('1') { '2' } else { '1' };
    share.replacen(response, &format!("{}{last}", &response[..response.len() - 1]), 1)
}

#[derive(diesel::QueryableByName)]
struct CountRow {
    #[diesel(sql_type = diesel::sql_types::BigInt)]
    count: i64,
}

/// Counts the voters whose credential or phone number is still in the database.
fn count_voters_with_secrets(database: &str) -> i64 {
    use diesel::{Connection as _, RunQueryDsl as _};
    let left = diesel::sql_query(
        "SELECT count(*) AS count FROM poll_voters WHERE credential IS NOT NULL OR phone IS NOT NULL",
    );
    let left: Result<CountRow, _> = match database.strip_prefix("sqlite:") {
        Some(path) => left.get_result(&mut connect_sqlite(path)),
        None => left.get_result(&mut diesel::PgConnection::establish(database).unwrap()),
    };
    left.unwrap().count
}

impl Open<'_> {
    /// Asserts that an interrupted download can be resumed unless the file has changed.
    #[track_caller]
    fn assert_download_resumes(&self, file: &str) {
        let path = self.path(file);
        let whole = self.server.get(&path);
        let etag = whole.etag();
        let length = whole.bytes.len();
        assert_eq!(
            (whole.header("accept-ranges"), whole.header("content-length")),
            (Some("bytes"), Some(&*length.to_string()))
        );

        let send = |method: &str, headers: &[(&str, &str)]| {
            let asked = self.server.request(method, &path);
            headers.iter().fold(asked, |asked, (name, value)| asked.header(name, value)).send()
        };
        let middle = length / 2;
        for (range, part) in [
            ("bytes=0-0", 0..1),
            (&*format!("bytes={middle}-"), middle..length),
            ("bytes=-100", length - 100..length),
        ] {
            let got = send("GET", &[("Range", range), ("If-Range", &etag)]);
            let named = format!("bytes {}-{}/{length}", part.start, part.end - 1);
            assert_eq!(
                (got.status, got.header("content-range"), got.etag()),
                (206, Some(&*named), etag.clone()),
                "{range}"
            );
            assert_eq!(got.header("content-length"), Some(&*part.len().to_string()));
            assert!(got.bytes == whole.bytes[part], "{range}: other bytes");
        }

        let beyond = send("GET", &[("Range", &format!("bytes={length}-"))]);
        beyond.problem(416, "range_beyond_end");
        assert_eq!(beyond.header("content-range"), Some(&*format!("bytes */{length}")));

        // The range is ignored if the file has changed, if there are several ranges, or if the
        // method is not GET.
        for headers in [
            [("Range", "bytes=5-"), ("If-Range", "\"00\"")],
            [("Range", "bytes=0-1,4-5"), ("Accept", "*/*")],
        ] {
            let got = send("GET", &headers);
            assert!((got.status, got.bytes == whole.bytes) == (200, true), "{headers:?}");
        }

        assert_eq!(send("GET", &[("Range", "bytes=5-"), ("If-None-Match", &etag)]).status, 304);
        let head = send("HEAD", &[("Range", "bytes=5-")]);
        assert_eq!((head.status, head.bytes.len(), head.etag()), (200, 0, etag));
        assert_eq!(head.header("content-length"), Some(&*length.to_string()));
        let wrong = send("DELETE", &[]);
        wrong.problem(405, "method_not_allowed");
        assert_eq!(wrong.header("allow"), Some("GET, HEAD"));
    }

    /// Asserts that five of the six voters are listed in flat order, without their choices or
    /// voting methods.
    #[track_caller]
    fn assert_lists_participants(&self, result: &Value) {
        let list = |rest: &str| self.server.get(&self.path(&format!("participants{rest}")));
        let all = list("");
        assert_eq!(
            (all.header("x-robots-tag"), all.header("cache-control")),
            (Some("noindex, nofollow, noarchive"), Some("public, max-age=60"))
        );
        let page = all.ok(200);
        let took_part = &result["certified"]["participation"]["took_part"];
        assert_eq!(
            page["took_part"],
            json!({ "people": took_part["people"], "area_centi_m2": took_part["area"] }),
            "{page}"
        );
        assert_eq!(
            (&page["published_at"], &page["until"]),
            (&result["published_at"], &result["comments_until"])
        );

        let rooms = |page: &Value| -> Vec<String> {
            let unit = |voter: &Value| {
                format!(
                    "{}-{}",
                    voter["units"][0]["building"].as_str().unwrap(),
                    voter["units"][0]["room"].as_str().unwrap()
                )
            };
            page["voters"]["items"].as_array().unwrap().iter().map(unit).collect()
        };
        assert_eq!(rooms(&page), ["1-101", "1-102", "1-103", "2-101", "2-102"]);
        assert_eq!(page["voters"]["items"][0]["name"], "业**");

        // Owners can search for their flat in any spelling. Those who did not vote are not listed.
        assert_eq!(rooms(&list("?room=2-1-101").ok(200)), ["2-101"]);
        assert_eq!(
            list("?building=2%E5%8F%B7%E6%A5%BC&stair=1&room=103").ok(200)["voters"]["items"],
            json!([])
        );

        let first = list("?limit=2").ok(200);
        let next =
            list(&format!("?limit=4&cursor={}", first["voters"]["next"].as_str().unwrap())).ok(200);
        assert_eq!(
            (rooms(&first).len(), rooms(&next)),
            (2, vec!["1-103".into(), "2-101".into(), "2-102".into()])
        );

        for hidden in [
            "option",
            "favour",
            "paper",
            "electronic",
            "138043",
            &page["voters"]["items"][0]["name"].as_str().unwrap().replace("**", "甲"),
        ] {
            assert!(!all.text.contains(hidden), "{hidden}: {}", all.text);
        }
    }
}

fn two_of_three_trustees_decrypt_the_tally_and_a_faulty_one_is_named(server: &Server) {
    // Deadlines can only be computed if the calendar covers every year that the test reaches.
    let calendar = json!({
        "utc_offset_minutes": 480,
        "years": (2020..2100).collect::<Vec<i16>>(),
        "holidays": [],
        "working_weekends": []
    });
    let calendar = json!({ "key": "calendar", "value": calendar, "basis": "A", "source": "试用" });
    let matter = json!([{
        "type": "matter",
        "subject": "management_rules",
        "title": "是否通过管理规约",
        "text": "第一条　爱护<公物>。"
    }]);
    let mut open = Open::ruled(server, 6, &matter, &[calendar]);
    let teller = open.poll.appoints("teller");
    for voter in 0..5 {
        open.votes(&teller, voter, usize::from(voter == 4), 1);
    }

    assert_eq!(open.count()["stage"], "voting");
    server.get(&open.path("record")).problem(404, "record_not_ready");
    server.get(&open.path("result")).problem(404, "not_counted");
    let early = json!({ "secret": open.trustees[0].secret, "signature": "{}" });
    server.post("/api/v1/public/trustee/signature", &early).problem(409, "wrong_state");
    open.ends(None);

    let count = open.count();
    assert_eq!(
        (count["ballots"].as_u64(), count["threshold"].as_u64()),
        (Some(5), Some(2)),
        "{count}"
    );
    let what = open.to_decrypt(RecordStage::Closed);
    assert_eq!(count["statement"], what.statement.to_string());
    assert_eq!(count["statement_digest"], what.statement.digest().to_string());

    // A trustee cannot sign for someone else, sign twice, or decrypt before enough have signed.
    let first = open.trustees[0].signature_body(&what);
    let mut forged = first.clone();
    forged["secret"] = json!(open.trustees[2].secret);
    let refused =
        server.post("/api/v1/public/trustee/signature", &forged).problem(422, "field_invalid");
    let named = refused["errors"][0]["detail"].as_str().unwrap();
    assert!(
        named.contains(TRUSTEES[2]) && refused["errors"][0]["code"] == "other_trustee",
        "{refused}"
    );

    server.post("/api/v1/public/trustee/signature", &first).ok(200);
    server.post("/api/v1/public/trustee/signature", &first).ok(200);
    let again = open.trustees[0].signature_body(&what);
    server.post("/api/v1/public/trustee/signature", &again).problem(409, "message_given");

    let unsigned = open.trustees[0].gives(server, "{}");
    unsigned.problem(409, "too_few_signed");
    assert_eq!(open.count()["stage"], "signing");
    open.trustees[2].submit_signature(server, &what).ok(200);
    assert_eq!(open.count()["stage"], "decrypting");

    // The trustees compute their shares from the signed record.
    let what = open.to_decrypt(RecordStage::Signed);
    let closing = what.closing.clone().unwrap();
    let share = open.trustees[0].compute_share(&what, &closing);
    let wrong = falsify_share(&share);
    let refused = open.trustees[0].gives(server, &wrong).problem(422, "field_invalid");
    assert!(refused["errors"][0]["detail"].as_str().unwrap().contains(TRUSTEES[0]), "{refused}");
    assert_eq!(refused["errors"][0]["code"], "share");
    let refused = open.trustees[0]
        .gives(server, &with_invalid_strong_proof(&share))
        .problem(422, "field_invalid");
    assert!(refused["errors"][0]["detail"].as_str().unwrap().contains(TRUSTEES[0]), "{refused}");
    assert_eq!(refused["errors"][0]["code"], "strong");

    let stolen = json!({ "secret": open.trustees[2].secret, "share": share });
    let refused =
        server.post("/api/v1/public/trustee/share", &stolen).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "other_trustee");

    open.trustees[0].gives(server, &share).ok(200);
    open.trustees[0].gives(server, &share).ok(200);
    open.trustees[0].gives(server, &wrong).problem(409, "message_given");
    assert_eq!(open.count()["stage"], "decrypting");
    let second = open.trustees[2].compute_share(&what, &closing);
    open.trustees[2].gives(server, &second).ok(200);

    // The third trustee arrives after the threshold has been met.
    let late = open.trustees[1].submit_signature(server, &what);
    late.problem(409, "shares_complete");
    open.poll.comes_to("counted");

    let result = open.verified_exact_result();
    assert_eq!(result["state"], "counted");
    let item = &result["certified"]["items"][0];
    assert_eq!(
        item["options"][0]["both"],
        json!({ "people": 4, "area": 8000 + 8200 + 8400 + 8100 }),
        "{item}"
    );
    assert_eq!(item["readings"]["by_rule"]["verdict"], "carried");
    assert!(item["sentences"][1]["zh"].as_str().unwrap().contains("通过"), "{item}");

    let again = server.get(&open.path("record"));
    let same =
        server.request("GET", &open.path("record")).header("If-None-Match", &again.etag()).send();
    assert_eq!((same.status, same.bytes.len()), (304, 0));
    assert_eq!(again.header("cache-control"), Some("public, max-age=60"));

    open.assert_download_resumes("record");
    open.assert_download_resumes("people.bel");

    // The result is published and someone objects. It becomes final once the period has ended and
    // the objection has been answered.
    let ahead = open.poll.chair.get(&format!("{}/road", open.poll.path)).ok(200);
    assert_eq!(
        (&ahead["next"]["action"], &ahead["next"]["ready"]),
        (&json!("publish_result"), &json!(true)),
        "{ahead}"
    );
    server.get(&open.path("participants")).problem(409, "not_published");
    let duties = || {
        crate::builders::meetings::duties(&open.poll.chair)
            .iter()
            .map(|open| open["duty"].clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(duties(), ["post_result"]);

    open.step("publish-result").ok(200);
    let result = server.get(&open.path("result")).ok(200);
    assert!(result["published_at"].is_string() && result["comments_until"].is_string(), "{result}");
    // The filing period is also running, but it ends later.
    let work = open.poll.chair.get("/api/v1/work").ok(200);
    assert_eq!(work["communities"][0]["polls"][0]["until"], result["comments_until"], "{work}");
    assert_eq!(duties(), ["report_decision"]);

    let notice = open
        .poll
        .chair
        .post(&format!("{}/notices", open.poll.path), &json!({ "kind": "result" }))
        .ok(201);
    let decided = notice["parts"][3]["text"].as_str().unwrap();
    assert!(
        decided.contains("表决结果如下：参加表决的业主 ")
            && decided.contains("。\n1. ")
            && decided.contains("通过")
            && !decided.contains('【'),
        "{notice}"
    );

    let sheet = |name: &str| open.poll.chair.get(&format!("{}/{name}", open.poll.path));
    let minutes = sheet("sheets/minutes").text;
    let text = "第一条　爱护&lt;公物&gt;。";
    assert!(minutes.contains("钥匙保管人") && minutes.contains("没有发出纸质选票"), "{minutes}");
    assert!(minutes.contains("按规则应有的名册公示期：2026年"), "{minutes}");
    assert!(
        !minutes.contains(" 0 户") && !minutes.contains("印制") && !minutes.contains(" 0 人、0.00"),
        "{minutes}"
    );
    assert!(
        sheet("sheets/covenant").text.contains(text)
            && !sheet("sheets/procedure").text.contains(text)
    );
    assert!(
        sheet("sheets/covenant").text.contains("管理规约</h2>"),
        "the community's name comes with the title"
    );
    assert!(crate::support::pictures::contains(
        &sheet("filing/bundle").bytes,
        "11-管理规约.html".as_bytes()
    ));
    open.assert_lists_participants(&result);

    let objection = json!({
        "about": "result",
        "name": "王小明",
        "room": "1栋1单元101",
        "contact": "13904317788",
        "text": "票数不对"
    });
    server.post(&open.path("objections"), &objection).ok(201);
    open.poll.wait(server, 30 * DAY);
    wait_for_round(&[server], &[Job::Scheduler]);
    let due = open.poll.chair.get(&format!("{}/opening", open.poll.path)).ok(200);
    let ending =
        due["due"].as_array().unwrap().iter().find(|due| due["action"] == "final").unwrap();
    assert_eq!(ending["refused"], "objections_unanswered", "{due}");

    // Late objections are rejected, so nobody can delay the result indefinitely.
    server.post(&open.path("objections"), &objection).problem(409, "objections_over");
    let answer = json!({
        "decision": "rejected",
        "summary": "对票数的异议",
        "answer": "已复核",
        "disputed": { "people": 1, "area_centi_m2": 8000 }
    });

    assert_eq!(count_voters_with_secrets(server.database()), 6);
    // Answering makes the scheduler retry immediately.
    open.poll
        .chair
        .put(&format!("{}/objections/1/answer", open.poll.path), "\"1\"", &answer)
        .ok(200);
    open.poll.comes_to("final");

    // The credentials are erased, so a copy of the database cannot be used to vote.
    assert_eq!(count_voters_with_secrets(server.database()), 0);
    server.get(&open.path("participants")).problem(410, "participants_taken_down");
    open.step("file").ok(200);
    assert_eq!(open.result()["state"], "filed");
    open.assert_latest_checkpoint_verifies("filed");
}

fn a_poll_cancelled_during_voting_has_a_record_without_a_result(server: &Server) {
    let open = Open::new(server, 4);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    server.get(&open.path("record")).problem(404, "record_not_ready");

    open.poll.step("cancel", &json!({ "reason": "名册有误" }));
    let record = open.record(RecordStage::Cancelled);
    assert_eq!((record.report.log.ballots, record.report.log.leaves), (3, 5));
    assert_eq!(record.report.cancelled.unwrap().reason, "名册有误");
    assert!(record.decryption.is_none(), "trustees have nothing to open");

    let folder = tempfile::tempdir().unwrap();
    for file in ["record", "people.bel"] {
        let answer = server.get(&open.path(file));
        assert_eq!(answer.header("cache-control"), Some("public, max-age=3600"));
        let saved = folder.path().join(if file == "record" { "record.zip" } else { file });
        std::fs::write(&saved, &answer.bytes).unwrap();
        program(&["verify", saved.to_str().unwrap()]).ok();
    }
    open.verify_archives();
    assert_eq!(open.count()["stage"], "cancelled");
    server.get(&open.path("result")).problem(404, "not_counted");

    // The record does not change as time passes.
    let etag = server.get(&open.path("record")).etag();
    server.wait(20 * DAY);
    wait_for_round(&[server], &[Job::Scheduler, Job::Counting]);
    assert_eq!(
        server.peer().get(&open.path("record")).etag(),
        etag,
        "the same bytes from another instance"
    );
}

fn a_poll_cancelled_while_trustees_sign_keeps_its_tally_encrypted(server: &Server) {
    let mut open = Open::new(server, 4);
    let teller = open.poll.appoints("teller");
    open.votes(&teller, 0, 0, 1);
    open.votes(&teller, 1, 1, 2);
    open.ends(None);
    let what = open.to_decrypt(RecordStage::Closed);
    open.trustees[0].submit_signature(server, &what).ok(200);

    open.cancel_with_supervisor();
    let record = open.record(RecordStage::Cancelled);
    assert_eq!(record.report.log.ballots, 2);
    assert!(record.report.statement.is_some(), "the sums stand in it");

    open.verify_archives();
    let refused = open.trustees[2].submit_signature(server, &what);
    assert!(refused.status == 409, "{}", refused.text);
}

fn a_poll_without_a_quorum_is_counted_once_by_two_resumed_instances(server: &Server) {
    let mut open = Open::new(server, 6);
    let beside = server.peer();
    beside.wait(open.poll.waited);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    open.ends(Some(&beside));

    // Both instances serve the same record, although only one of them built it.
    let here = server.get(&open.path("record"));
    let there = beside.get(&open.path("record"));
    assert_eq!((here.status, here.etag()), (200, there.etag()));
    let tasks = read_list(&open.poll.chair, &open.poll.community);
    assert!(
        find_task(&tasks, "finish_count")["details"].to_string().contains("离三分之二还差 1 人"),
        "{tasks}"
    );

    open.opens();
    let result = open.result();
    assert_eq!(
        result["certified"]["items"][0]["readings"]["by_rule"]["verdict"],
        "too_few_took_part"
    );
    assert_eq!(beside.get(&open.path("record")).etag(), server.get(&open.path("record")).etag());

    wait_for_round(&[server, &beside], &[Job::Scheduler, Job::Counting]);
    let steps = server.get(&open.path("steps")).ok(200);
    for action in ["close", "count"] {
        assert_eq!(
            steps["items"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|step| step["action"] == action)
                .count(),
            1,
            "{steps}"
        );
    }

    let entries = server.get(&open.path("log/entries?limit=200")).ok(200)["items"].clone();
    let sheets = entries
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["entry"].as_str().unwrap().contains("\"type\":\"sheet\""));
    assert_eq!(sheets.count(), 1);

    // If the year's holidays are not known yet, the chair ends the objection period manually and
    // gives a reason.
    let end = |reason: Value| {
        let etag = open.poll.chair.get(&open.poll.path).etag();
        let path = format!("{}/make-final", open.poll.path);
        open.poll.chair.request("POST", &path).header("If-Match", &etag).json(&reason).send()
    };
    end(json!({})).problem(409, "wrong_state");

    // An owner denies having voted. The published result must disclose that this objection is
    // unanswered.
    let denial = json!({
        "about": "ballot",
        "name": "王小明",
        "room": "1栋1单元101",
        "contact": "13904317788",
        "text": "我没投过"
    });
    server.post(&open.path("objections"), &denial).ok(201);
    open.step("publish-result").problem(409, "objections_unanswered");
    let timeline = open.poll.chair.get(&format!("{}/road", open.poll.path)).ok(200);
    assert_eq!(timeline["next"]["blockers"][0]["can_be_set_aside"], true, "{timeline}");

    let reason = "三天期限今天到";
    open.poll.step("publish-result-before-answers", &json!({ "reason": reason }));
    assert_eq!(server.get(&open.path("result")).ok(200)["objections_unanswered"], 1);
    assert_eq!(
        server.get(&open.path("steps?limit=200")).ok(200)["items"]
            .as_array()
            .unwrap()
            .last()
            .unwrap()["override_reason"],
        reason
    );
    let (_, notice) = begun(&open.poll.chair, &open.poll.path, &json!({ "kind": "result" }));
    assert!(notice.to_string().contains("还有 1 条异议没有答复"), "{notice}");

    let answer = json!({
        "decision": "rejected",
        "summary": "称未投票",
        "answer": "已核对签收",
        "disputed": { "people": 1, "area_centi_m2": 8000 }
    });
    open.poll
        .chair
        .put(&format!("{}/objections/1/answer", open.poll.path), "\"1\"", &answer)
        .ok(200);
    assert_eq!(end(json!({})).status, 409);
    assert_eq!(end(json!({ "override_reason": "公示期满，街道确认" })).ok(200)["state"], "final");
    drop(beside);

    // A poll that decided nothing needs no filing and can be repeated.
    let chair = &open.poll.chair;
    let path = &open.poll.path;
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200)["decided_nothing"],
        true
    );
    let timeline = chair.get(&format!("{path}/road")).ok(200);
    assert!(
        timeline["can_repeat"] == true
            && timeline["plan"].as_array().unwrap().iter().all(|stage| stage["state"] != "filed"),
        "{timeline}"
    );

    let again = chair.request("POST", &format!("{path}/begin-again")).send().ok(201);
    assert_eq!(
        (&again["items"], &again["decided_nothing"]),
        (&chair.get(path).ok(200)["items"], &Value::Null)
    );
    let timeline = chair.get(&format!("{path}/road")).ok(200);
    assert_eq!((&timeline["can_repeat"], &timeline["repeated_by"]), (&Value::Null, &again["id"]));

    // The new notice asks owners to vote again, and does not describe the added item as undecided.
    let new_path = path.replace(&open.poll.poll, again["id"].as_str().unwrap());
    let items = ["是否解聘旧物业", "是否选聘绿园物业"]
        .map(|title| json!({ "type": "matter", "subject": "property_company", "title": title }));
    let draft = json!({ "title": again["title"], "items": items });
    chair.put(&new_path, &chair.get(&new_path).etag(), &draft).ok(200);

    let read_timeline = || chair.get(&format!("{new_path}/road")).ok(200);
    step(
        chair,
        &new_path,
        "publish-roll",
        &json!({ "roll_version": read_timeline()["next"]["roll_version"] }),
    )
    .ok(200);
    let mut voting = read_timeline()["proposed_voting"].take();
    voting["override_reason"] = json!("街道同意");
    step(chair, &new_path, "announce", &voting).ok(200);

    let notice = begun(chair, &new_path, &json!({ "kind": "meeting" })).1.to_string();
    assert!(
        notice.contains("下列第 2 项在“") && notice.contains("上次投过票的，也请再投一次"),
        "{notice}"
    );
}

fn a_repeat_voter_counts_once_and_exactly_half_is_not_a_majority(server: &Server) {
    let matter = agenda();
    let revote = json!({
        "key": "revote",
        "value": "until_close",
        "basis": "S",
        "source": "业主大会议事规则 9"
    });
    let mut open = Open::ruled(server, 4, &matter, &[revote]);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 4);

    // An owner reports that someone else cast their ballot. It is voided and they vote again.
    let number = open.voters[1].number;
    let void = |reason: &str| {
        open.poll.chair.post(
            &format!("{}/voters/{number}/void-ballot", open.poll.path),
            &json!({ "reason": reason }),
        )
    };
    void("").problem(422, "field_invalid");
    assert!(void("本人说没有投过").ok(200)["index"].is_u64());
    void("本人说没有投过").problem(409, "nothing_to_void");
    open.votes(&teller, 1, 0, 3);

    // Two voters change their minds.
    open.votes(&teller, 0, 1, 2);
    open.votes(&teller, 3, 1, 2);

    open.ends(None);
    assert_eq!(open.count()["ballots"], 4);
    open.opens();
    let result = open.verified_exact_result();
    let log = open.record(RecordStage::Counted).report;
    assert_eq!((log.log.ballots, log.log.counting, log.voids.len()), (7, 4, 1));
    let item = &result["certified"]["items"][0];
    assert_eq!(item["options"][0]["both"], json!({ "people": 2, "area": 8100 + 8200 }), "{item}");
    assert_eq!(
        item["readings"]["by_rule"]["approval"]["standing"],
        json!({ "people": "exactly", "area": "exactly" })
    );
    assert_eq!(item["readings"]["by_rule"]["verdict"], "no_decision");
}

fn the_result_counts_the_ballots_that_rest_on_each_proof(server: &Server) {
    let mut vote = PhoneVote::new(server, 5);
    for voter in [1, 2] {
        vote.open.vote_by_phone(&vote.open.voters[voter], &vote.enrol(&owner(voter)));
    }
    let absent = vote.enrol_without_slip(&owner(3));
    vote.open.vote_by_phone(&vote.open.fetch_link(&absent), &absent);
    vote.open.votes(&vote.open.poll.appoints("teller"), 4, 0, 1);
    vote.open.count_and_publish();

    let counts = json!([
        { "level": "witness", "ballots": 1 },
        { "level": "photo", "ballots": 2 },
        { "level": "two_witnesses", "ballots": 1 },
    ]);
    assert_eq!(vote.open.verified_exact_result()["id_methods"], counts);
    assert_eq!(server.get(&vote.open.path("result")).ok(200)["id_methods"], counts);
}

fn the_public_rules_omit_photos_if_the_poll_hires_the_property_company(server: &Server) {
    let mut hire =
        json!([{ "type": "matter", "subject": "property_company", "title": "是否选聘" }]);
    hire[0]["meaning"] = json!({ "company_decision": "hire" });

    let operator = server.operator();
    let mut waited = 0;
    for (agenda, has_photo) in [(repair_agenda(), true), (hire, false)] {
        let poll = Announced::by(
            server,
            &server.sign_in(&operator.login, PASSWORD),
            waited,
            &write_roll(3),
            &agenda,
            &[],
        );
        waited = poll.waited;

        let rules = server.get(&format!("/api/v1/public/polls/{}/rules", poll.poll)).ok(200);
        let mut rules = rules["rules"].as_array().unwrap().iter();
        let rule = rules.find(|rule| rule["key"] == "identity_level").unwrap();
        let levels = rule["value"].as_array().unwrap();
        assert!(levels.contains(&json!("two_witnesses")), "{rule}");
        assert_eq!(levels.contains(&json!("photo")), has_photo, "{rule}");
    }
}

stories!(
    the_result_counts_the_ballots_that_rest_on_each_proof,
    the_public_rules_omit_photos_if_the_poll_hires_the_property_company,
    two_of_three_trustees_decrypt_the_tally_and_a_faulty_one_is_named,
    a_poll_cancelled_during_voting_has_a_record_without_a_result,
    a_poll_cancelled_while_trustees_sign_keeps_its_tally_encrypted,
    a_poll_without_a_quorum_is_counted_once_by_two_resumed_instances,
    a_repeat_voter_counts_once_and_exactly_half_is_not_a_majority
);

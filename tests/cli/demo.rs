//! End-to-end tests of `yepiao demo`, from a first-time user's point of view.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use minreq::Method;
use serde_json::{Value, json};

mod process;
mod visitors;

use process::{ANY_PORT, Demo, FirstRun, HANG_LIMIT, expect_failure, items, yepiao};

/// The number of paper voters in the demo.
const PAPERS: u64 = 263;

impl Demo {
    /// Checks that slips, notices, forms and the poster are all marked as demo material.
    fn assert_printouts_are_marked_as_demo(&self, folder: &Path) {
        let known: Value =
            serde_json::from_slice(&std::fs::read(folder.join("demo.json")).unwrap()).unwrap();
        let community = known["community"].as_str().unwrap();
        let poll = known["poll"].as_str().unwrap();
        let post = |path: &str, body: &Value, token: &str| {
            let request = minreq::post(format!("{}/{path}", self.origin))
                .with_timeout(HANG_LIMIT.as_secs())
                .with_header("Content-Type", "application/json");
            request
                .with_header("Authorization", format!("Bearer {token}"))
                .with_body(body.to_string())
                .send()
                .unwrap()
        };
        let signs_in = |login: &str| -> String {
            let answer = post(
                "api/v1/sessions",
                &json!({ "login": login, "password": known["password"] }),
                "",
            );
            serde_json::from_slice::<Value>(answer.as_bytes()).unwrap()["access_token"]
                .as_str()
                .unwrap()
                .to_owned()
        };

        let chair = signs_in("zuzhang");
        let mut printed = vec![post(
            &format!("{community}/polls/{poll}/slips/sheet"),
            &json!({ "number": 1 }),
            &chair,
        )];

        let notices = self.json(&format!("api/v1/public/polls/{poll}/notices"));
        let meeting = notices["items"]
            .as_array()
            .unwrap()
            .iter()
            .find(|notice| notice["kind"] == "meeting")
            .unwrap();
        let meeting = self
            .get(&format!("api/v1/public/notices/{}/print", meeting["digest"].as_str().unwrap()));
        let contact = &self.json(&format!("api/v1/public/polls/{poll}"))["contact"];
        for known in [&contact["phone"], &contact["boxes"][0]] {
            assert!(
                meeting.as_str().unwrap().contains(known.as_str().unwrap()),
                "the notice does not say {known}"
            );
        }

        let digest = notices["items"][0]["digest"].as_str().unwrap().to_owned();
        printed.push(self.get(&format!("api/v1/public/notices/{digest}/print")));
        for sheet in [
            format!("polls/{poll}/sheets/proxy_form"),
            format!("polls/{poll}/doors/lists"),
            "board/poster".to_owned(),
        ] {
            let request = minreq::get(format!("{}/{community}/{sheet}", self.origin))
                .with_timeout(HANG_LIMIT.as_secs());
            printed.push(
                request.with_header("Authorization", format!("Bearer {chair}")).send().unwrap(),
            );
        }

        for page in printed {
            let text = page.as_str().unwrap();
            assert!(
                page.status_code == 200
                    && text.contains("<h")
                    && text.contains("【演示，不算数】</b>"),
                "{} {text}",
                page.status_code
            );
        }
    }

    fn assert_data_is_realistic(&self) {
        let people = self.json("api/demo/people");
        assert_eq!(
            items(&people)
                .iter()
                .map(|person| person["name"].as_str())
                .collect::<BTreeSet<_>>()
                .len(),
            11,
            "{people}"
        );

        let communities = self.json("api/v1/public/communities");
        let [own, next_door] = [0, 1].map(|at| {
            format!(
                "api/v1/public/communities/{}",
                communities["items"][at]["id"].as_str().unwrap()
            )
        });
        let find_list = |community: &str, purpose: &str| {
            let lists = self.json(&format!("{community}/lists"));
            items(&lists["items"]).iter().find(|list| list["purpose"] == purpose).cloned().unwrap()
        };
        assert_eq!(find_list(&next_door, "signed_vote")["state"], "published");
        assert_eq!(find_list(&next_door, "comments")["state"], "open");
        for community in [&own, &next_door] {
            assert_eq!(self.json(community)["last_accounts"]["accounts"]["closing"], 1_620_000);
            assert_eq!(find_list(community, "opinion")["state"], "open");
            assert_eq!(self.json(&format!("{community}/issues"))["items"][0]["state"], "closed");
        }
        assert_eq!(
            items(&self.json(&format!("{next_door}/terms/current"))["term"]["members"]).len(),
            5
        );
        assert_eq!(self.json(&format!("{next_door}/petitions"))["items"][0]["reached"], true);

        let poll = self.json(&format!("api/v1/public/polls/{}", self.poll()));
        let photos = items(&poll["items"][0]["candidates"])
            .iter()
            .filter_map(|candidate| candidate["photo"].as_str());
        assert_eq!(photos.collect::<BTreeSet<_>>().len(), 9, "{poll}");

        let listed = self.json("api/v1/public/polls");
        let other = items(&listed["items"]).iter().find(|other| other["id"] != poll["id"]).unwrap();
        let second = self.json(&format!("api/v1/public/polls/{}", other["id"].as_str().unwrap()));
        assert_eq!(
            (&second["state"], items(&second["items"][0]["offers"]).len()),
            (&json!("announced"), 3),
            "{second}"
        );

        let turnout = &self.public("turnout")["turnout"];
        assert_eq!(
            (&turnout["entitled"]["people"], &turnout["took_part"]["people"]),
            (&json!(721), &json!(527))
        );

        let stairs = self.get_in_poll("zuzhang", "turnout");
        let area = |of: &str| -> u64 {
            let of_stair = |stair: &Value| stair["turnout"][of]["area"].as_u64().unwrap();
            items(&stairs["stairs"]).iter().map(of_stair).sum()
        };
        assert!(area("took_part") * 10 > area("entitled") * 7, "{stairs}");
        let delivered: u64 = items(&stairs["stairs"])
            .iter()
            .map(|stair| stair["handed_over"].as_u64().unwrap())
            .sum();
        assert!((690..715).contains(&delivered), "{delivered}");
        let percent = |stair: &Value| {
            let people = |of: &str| stair["turnout"][of]["people"].as_u64().unwrap();
            people("took_part") * 100 / people("entitled")
        };
        let shares: BTreeSet<u64> = items(&stairs["stairs"]).iter().map(percent).collect();
        assert!(shares.first() < Some(&50) && shares.last() > Some(&90), "{shares:?}");
        let canvassed = self.get_in_poll("louzhang", "turnout");
        assert!(
            items(&canvassed["stairs"]).iter().filter(|stair| percent(stair) < 80).count() >= 3,
            "{canvassed}"
        );

        let days = self.get_in_poll("zuzhang", "turnout/days");
        let totals: BTreeSet<_> =
            items(&days["days"]).iter().map(|day| day["took_part"]["people"].as_u64()).collect();
        assert_eq!(totals.len(), 9, "{days}");

        let objections = self.public("objections");
        let answered: BTreeSet<bool> =
            items(&objections["items"]).iter().map(|one| one["answer"].is_object()).collect();
        assert_eq!(answered.len(), 2, "{objections}");

        for reviewer in ["chengyuan1", "chengyuan2", "jiedao"] {
            let queue = self.in_community(reviewer, Method::Get, "claim-queue", &Value::Null);
            let waiting = items(&queue["in_review"]["items"]);
            let listed = waiting.iter().filter(|entry| entry["is_listed"] == true);
            assert_eq!(listed.count(), 3, "{queue}");
        }
    }
}

#[test]
fn demo_starts_an_election_in_which_a_visitor_can_vote() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path().join("demo");
    let first_run = FirstRun::shared();
    let demo = first_run.start_copy(&folder, &[]);

    let FirstRun { transcript, folder: data, .. } = first_run;
    assert_eq!(
        transcript.lines().next(),
        Some(format!("Open in a browser: {}/", demo.origin).as_str())
    );
    demo.assert_data_is_realistic();

    // The output warns that this is not a real vote.
    assert!(transcript.contains("nothing is secret"));
    // All addresses and commands are printed ready to copy.
    for printed in [
        format!("{}/p/", demo.origin),
        format!("{}/api/test-outbox", demo.origin),
        "Accounts (all with the password ".into(),
        "jianpiao1".into(),
        format!(" vote '{}'", demo.link),
        format!(" demo --data {data} --until counted"),
        format!(" verify {data}/record.zip"),
        format!("{data}/slips.txt"),
    ] {
        assert!(transcript.contains(&printed), "{printed}: {transcript}");
    }
    // The slip's QR code is drawn with half blocks.
    assert!(
        transcript.lines().filter(|line| line.matches(['█', '▀', '▄']).count() > 10).count() > 15,
        "{transcript}"
    );

    for path in ["api/v1/public/service", "health/live", "nothing"] {
        let answer = demo.get(path);
        let header =
            answer.headers.iter().find(|(name, _)| name.eq_ignore_ascii_case("yepiao-demo"));
        assert!(
            header.is_some_and(|(_, value)| value.contains("nothing here is secret")),
            "{path}"
        );
    }
    let service = demo.json("api/v1/public/service");
    assert_eq!(
        (&service["demo"], &service["test_clock"]),
        (&Value::Bool(true), &Value::Bool(true))
    );

    // Printouts are marked too.
    demo.assert_printouts_are_marked_as_demo(&folder);

    let before = demo.took_part();
    assert!(before > 400, "{before}");
    demo.votes(&demo.link);
    assert_eq!(demo.took_part(), before + 1);

    // A restart preserves the state and the clock.
    let link = demo.link.clone();
    let now = service["now"].as_str().unwrap().to_owned();
    demo.stop();
    let again = Demo::start(&folder, &[]);
    assert_eq!((again.link.clone(), again.took_part()), (link, before + 1));
    assert!(again.json("api/v1/public/service")["now"].as_str().unwrap() > now.as_str());
    assert_eq!(again.return_envelope(&again.outstanding()[0], "sound"), "valid");
    again.stop();
    assert!(
        expect_failure(&["demo", "--data", folder.to_str().unwrap(), "--port", "1"])
            .contains("another port")
    );

    // Passwords get the full-strength hash, because visitors may reuse real ones.
    let database = std::fs::read(folder.join("yepiao.db")).unwrap();
    assert!(String::from_utf8_lossy(&database).contains("$argon2id$v=19$m=19456,t=2,p=1$"));

    // Counting produces a result and a record that verifies.
    let counted = yepiao(&["demo", "--data", folder.to_str().unwrap(), "--until", "counted"])
        .output()
        .unwrap();
    let transcript = String::from_utf8(counted.stdout).unwrap();
    assert!(counted.status.success(), "{transcript}{}", String::from_utf8_lossy(&counted.stderr));
    assert!(transcript.contains("The result"), "{transcript}");

    let record = folder.join("record.zip");
    let verified = yepiao(&["verify", record.to_str().unwrap()]).output().unwrap();
    let transcript = String::from_utf8(verified.stdout).unwrap();
    assert!(verified.status.success(), "{transcript}");

    let result = Demo::start(&folder, &[]);
    let shown = result.json(&format!("api/v1/public/polls/{}/result", result.poll()));
    assert_eq!(shown["state"], "published", "{shown}");
    let participation = &shown["certified"]["participation"];
    assert_eq!(participation["electronic"]["people"], before + 1 - PAPERS, "{participation}");
    assert_eq!(participation["paper"]["people"], PAPERS + 1, "{participation}");
    let verdicts: Vec<&str> = shown["certified"]["items"].as_array().unwrap()[1..]
        .iter()
        .map(|item| item["readings"]["by_rule"]["verdict"].as_str().unwrap())
        .collect();
    assert_eq!(verdicts, ["carried", "carried", "no_decision"], "{shown}");
    result.stop();
}

/// Makes changes during voting that could break the tour.
fn interfere_with_voting(demo: &Demo) {
    let slip = || demo.post("api/demo/slips", &Value::Null).1["link"].as_str().unwrap().to_owned();
    let links = [slip(), slip(), slip()];
    demo.votes(&format!("{}{}", demo.origin, links[0]));

    let printed = demo.in_poll("zuzhang", Method::Post, "slips/print", &json!({}));
    for (link, act) in links[1..].iter().zip(["slip/void", "slip"]) {
        let slip = items(&printed["slips"])
            .iter()
            .find(|slip| slip["link"].as_str().unwrap().ends_with(link))
            .unwrap();
        demo.in_poll(
            "zuzhang",
            Method::Post,
            &format!("voters/{}/{act}", slip["number"]),
            &json!({ "because": "lost" }),
        );
    }

    // Request more slips than exist, so that each one comes up.
    let others: BTreeSet<String> = (0..200).map(|_| slip()).collect();
    assert!(
        others.len() > 50 && links.iter().all(|link| !others.contains(link)),
        "{}",
        others.len()
    );

    let papers = demo.outstanding();
    assert_eq!(
        (demo.return_envelope(&papers[0], "sound"), demo.return_envelope(&papers[1], "torn")),
        (json!("valid"), json!("void"))
    );

    let until = (demo.json("api/v1/public/service")["now"]
        .as_str()
        .unwrap()
        .parse::<jiff::Timestamp>()
        .unwrap()
        + jiff::SignedDuration::from_hours(10 * 24))
    .to_string();
    let proxy = json!({ "kind": "proxy", "number": papers[2]["number"], "agent": "张三", "id_number": "990104194702218134",
        "property_staff": false, "items": [0], "instructed": false, "until": until });
    let proxy = demo.in_poll("jianpiao1", Method::Post, "mandates", &proxy);

    let (_, session) = demo.post("api/demo/sessions", &json!({ "login": "jianpiao1" }));
    let community = demo.tour("community");
    let poll = demo.tour("poll");
    let folder = proxy["folder"].as_str().unwrap();
    let scan = minreq::post(format!(
        "{}/api/v1/communities/{community}/polls/{poll}/documents/{folder}",
        demo.origin
    ))
    .with_header("Authorization", format!("Bearer {}", session["access_token"].as_str().unwrap()))
    .with_header("Content-Type", "application/octet-stream");
    assert_eq!(
        scan.with_body(include_bytes!("../../src/cli/demo/assets/sheet.png").as_slice())
            .send()
            .unwrap()
            .status_code,
        201
    );
    assert_eq!(demo.return_envelope(&papers[2], "by_agent"), "valid");

    demo.in_poll("zuzhang", Method::Post, "extend", &json!({ "until": until }));

    let objection = json!({
        "about": "ballot",
        "name": "李四",
        "room": "3-2-101",
        "contact": "0431-00000002",
        "text": "我没投过"
    });
    assert_eq!(demo.post(&format!("api/v1/public/polls/{poll}/objections"), &objection).0, 201);

    // Advance the clock past the announced deadline.
    demo.post("api/test-clock", &json!({ "seconds": 7 * 86_400 }));
    assert_eq!(demo.tour("stage"), "voting");
}

/// Makes changes after voting that could break the tour.
fn interfere_with_count(demo: &Demo) {
    let poll_path = format!("polls/{}", demo.tour("poll"));
    let poll = demo.in_community("zuzhang", Method::Get, &poll_path, &Value::Null);
    let end = &poll["meeting"]["closes"];
    let name = &demo.get_in_poll("jianpiao1", "papers/boxes")["boxes"][0]["box"];
    let seal = json!({ "box": name, "sealed_at": end, "envelopes": 0 });
    for teller in ["jianpiao1", "jianpiao2"] {
        demo.in_poll(teller, Method::Post, "papers/boxes/seals", &seal);
    }

    let opening = json!({
        "opened_at": end,
        "place": "活动室",
        "boxes": name,
        "witnesses": ["见证甲", "见证乙"],
        "seals_intact": true,
        "remark": ""
    });
    demo.in_poll("jianpiao1", Method::Post, "papers/boxes", &opening);

    let versions = demo.in_community("zuzhang", Method::Get, "roll/versions", &Value::Null);
    let voters =
        format!("roll/versions/{}/voters?limit=200", versions["items"][0]["id"].as_str().unwrap());
    let valid = demo.papers("valid");
    let mut area = 0;
    let mut cursor = Some(String::new());
    while let Some(from) = cursor {
        let page =
            demo.in_community("zuzhang", Method::Get, &format!("{voters}{from}"), &Value::Null);
        let on_paper = items(&page["items"])
            .iter()
            .filter(|voter| valid.iter().any(|paper| paper["number"] == voter["number"]));
        area += on_paper.map(|voter| voter["area_centi_m2"].as_u64().unwrap()).sum::<u64>();
        cursor = page["next"].as_str().map(|next| format!("&cursor={next}"));
    }

    // Enter a plausible but wrong tally, with every paper blank.
    let none = json!({ "people": 0, "area": 0 });
    let all = json!({ "people": valid.len(), "area": area });
    let questions = [9, 3, 3, 3].map(|answers| {
        json!({
            "options": vec![&none; answers],
            "valid": none,
            "blank": all,
            "invalid": none
        })
    });

    let held = &demo.get_in_poll("jianpiao1", "papers")["balance"];
    let pile = json!({
        "unused": held["unused"],
        "valid": held["valid"],
        "void": held["void"],
        "duplicate": held["duplicate"]
    });
    demo.in_poll(
        "jianpiao1",
        Method::Post,
        "papers/tally",
        &json!({ "pile": pile, "questions": questions }),
    );

    demo.in_poll("zuzhang", Method::Post, "trustees/1/link", &Value::Null);
    let (_, teller) = demo.post("api/demo/sessions", &json!({ "login": "jianpiao2" }));
    demo.in_community(
        "zuzhang",
        Method::Delete,
        &format!("staff/{}/roles/teller", teller["account"].as_str().unwrap()),
        &Value::Null,
    );
}

#[test]
fn tour_reaches_the_result_and_restarts_despite_visitor_changes() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path().join("demo");
    let demo = FirstRun::shared().start_copy(&folder, ANY_PORT);

    interfere_with_voting(&demo);
    demo.reaches("close", "closed");
    let (status, refusal) = demo.post("api/demo/slips", &Value::Null);
    assert_eq!((status, &refusal["code"]), (409, &json!("voting_ended")));
    interfere_with_count(&demo);
    demo.stop();

    let demo = Demo::start(&folder, ANY_PORT);
    demo.reaches("count", "result");
    demo.reaches("close", "result");
    let participation = &demo.public("result")["certified"]["participation"];
    assert_eq!(
        (&participation["electronic"]["people"], &participation["paper"]["people"]),
        (&json!(528 - PAPERS), &json!(PAPERS + 2))
    );
    assert_eq!(items(&demo.get_in_poll("zuzhang", "papers/boxes")["openings"]).len(), 1);
    let gaps = demo.get_in_poll("zuzhang", "filing")["gaps"].take();
    assert!(items(&gaps).iter().all(|gap| gap["key"] == "not_final"), "{gaps}");
    assert!(
        items(&demo.public("notices")["items"]).iter().any(|notice| notice["kind"] == "result")
    );
    let first = demo.tour("poll");
    assert_eq!(demo.get(&format!("api/v1/public/polls/{first}/record")).status_code, 200);

    demo.reaches("restart", "voting");
    let polls = demo.json("api/v1/public/polls");
    assert!(
        items(&polls["items"]).len() == 2
            && items(&polls["items"]).iter().all(|poll| poll["id"] != first),
        "{polls}"
    );
    assert_eq!(demo.took_part(), 527);
    let slip = demo.post("api/demo/slips", &Value::Null).1;
    assert!(
        slip["link"].as_str().unwrap().starts_with(&format!("/v/{}#", demo.tour("poll"))),
        "{slip}"
    );

    demo.in_poll("zuzhang", Method::Post, "cancel", &json!({ "reason": "试一试" }));
    let tour = demo.job("count");
    let why = |language: &str| tour["failed"][language].as_str().unwrap();
    assert!(
        tour["stage"] == "stopped"
            && why("zh").contains("已经取消")
            && why("en").contains("was cancelled"),
        "{tour}"
    );
    demo.stop();
}

#[test]
fn no_shortcut_exists_outside_the_demo() {
    let temp_dir = tempfile::tempdir().unwrap();
    assert!(
        yepiao(&["secrets", "--test", "--out", "secrets.toml"])
            .current_dir(&temp_dir)
            .output()
            .unwrap()
            .status
            .success()
    );
    for clock in [None, Some("--test-clock")] {
        let mut command =
            yepiao(&["serve", "--listen", "127.0.0.1:0", "--public-url", "http://localhost"]);
        command
            .args(["--database", "sqlite:yepiao.db", "--secrets-file", "secrets.toml"])
            .args(clock)
            .current_dir(&temp_dir);
        let mut child = command.stderr(Stdio::piped()).spawn().unwrap();
        let mut log = BufReader::new(child.stderr.take().unwrap()).lines();
        let origin = log
            .find_map(|line| Some(line.unwrap().split_once("listening on ")?.1.to_owned()))
            .unwrap();
        let service = Demo { child, transcript: String::new(), origin, link: String::new() };

        assert_eq!(service.json("api/v1/public/service")["test_clock"], clock.is_some());
        for path in ["people", "tour", "sms", "slips/K7P492XD"] {
            assert_eq!(service.get(&format!("api/demo/{path}")).status_code, 404, "{path}");
        }
        for path in ["sessions", "owner-sessions", "slips", "close", "count", "restart"] {
            assert_eq!(service.post(&format!("api/demo/{path}"), &Value::Null).0, 404, "{path}");
        }
    }
}

#[test]
fn a_second_demo_leaves_the_first_alone_and_ctrl_c_ends_a_restart() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path().join("demo");
    let demo = FirstRun::shared().start_copy(&folder, ANY_PORT);
    let start_second = || expect_failure(&["demo", "--data", folder.to_str().unwrap()]);
    let is_restarting = || {
        let state = std::fs::read(folder.join("demo.json")).unwrap();
        serde_json::from_slice::<Value>(&state).unwrap()["reached"] == "making"
    };

    assert!(start_second().contains("in use by another demo"));
    assert!(demo.took_part() > 400);

    // A folder that is being set up looks like one whose set-up was interrupted.
    assert_eq!(demo.post("api/demo/restart", &Value::Null).0, 202);
    while !is_restarting() {
        std::thread::sleep(Duration::from_millis(5));
    }
    assert!(start_second().contains("in use by another demo"));

    demo.stop();
    assert!(is_restarting(), "the restart ran to its end");
}

#[test]
fn demo_leaves_an_unrelated_folder_untouched() {
    let temp_dir = tempfile::tempdir().unwrap();
    std::fs::write(temp_dir.path().join("thesis.txt"), "three years").unwrap();
    assert!(
        expect_failure(&["demo", "--data", temp_dir.path().to_str().unwrap()])
            .contains("not the demo's")
    );
    assert_eq!(std::fs::read_dir(temp_dir.path()).unwrap().count(), 1);
}

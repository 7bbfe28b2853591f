//! The demo's addresses, terminal output and shortcuts for visitors.

use serde_json::{Value, json};

use super::process::{ANY_PORT, Demo, FirstRun, expect_failure, items, yepiao};

#[test]
fn the_tour_never_hands_out_the_slip_printed_in_the_terminal() {
    let folder = tempfile::tempdir().unwrap();
    let demo = FirstRun::shared().start_copy(folder.path(), ANY_PORT);
    let take_slip = || demo.post("api/demo/slips", &Value::Null).1["url"].take();

    let first = take_slip();
    let mut urls: Vec<_> =
        std::iter::repeat_with(take_slip).take_while(|url| *url != first).collect();
    urls.push(first);

    assert!(urls.len() > 50 && demo.link.starts_with(&demo.origin));
    assert!(!urls.contains(&json!(demo.link)));
}

/// Other systems have only one loopback address by default.
#[cfg(target_os = "linux")]
#[test]
fn a_slip_works_after_the_demo_moves_to_another_address() {
    let folder = tempfile::tempdir().unwrap();
    let demo = FirstRun::shared().start_copy(folder.path(), &["--listen", "127.0.0.2:0"]);

    let (_, slip) = demo.post("api/demo/slips", &Value::Null);
    let url = slip["url"].as_str().unwrap();
    assert!(url.starts_with("http://127.0.0.2:"), "{slip}");
    assert_eq!(url.strip_prefix(&demo.origin), slip["link"].as_str());
    assert!(std::fs::read_to_string(folder.path().join("slips.txt")).unwrap().contains(url));

    let status = format!("api/demo/slips/{}", slip["serial"].as_str().unwrap());
    assert_eq!(demo.json(&status)["unused"], true);
    demo.votes(url);
    assert_eq!(demo.json(&status)["unused"], false);
}

#[test]
fn an_unusable_public_url_is_refused_with_an_example() {
    for url in ["demo.test", "http://demo.test/tour", "http://demo.test:x", "http://[::1]:8080"] {
        let error = expect_failure(&["demo", "--public-url", url]);

        assert!(error.contains("http://192.168.1.20:8080"), "{url}: {error}");
    }
}

#[test]
fn a_registration_is_approved_whatever_flat_and_name_it_gives() {
    let folder = tempfile::tempdir().unwrap();
    let demo = FirstRun::shared().start_copy(folder.path(), ANY_PORT);
    let candidacy = || demo.json("api/demo/tour")["candidacy"].take();
    let community = candidacy()["community"].take();
    let claims = format!("api/v1/public/communities/{}/claims", community.as_str().unwrap());

    // A missing flat, a new co-owner, and an owner who is already on the roll.
    for (room, name) in [("501", "Alex Smith"), ("501", "李小明"), ("302", "邵永")] {
        let claim = json!({
            "unit": { "building": "1", "stair": "1", "room": room },
            "name": name,
            "phone": "19900020001",
            "basis": "certificate"
        });
        assert_eq!(demo.post(&claims, &claim).0, 201);
        assert_eq!(candidacy()["step"], "approve");

        demo.reaches("paperwork", "voting");
        assert_eq!(candidacy()["step"], "nominate");
        assert_eq!(candidacy()["owner"]["name"], name);
    }
}

/// Registers an owner of flat 501, and nominates them.
fn stand_for_election(demo: &Demo, name: &str, phone: &str) {
    let candidacy = demo.json("api/demo/tour")["candidacy"].take();
    let community = candidacy["community"].as_str().unwrap();
    let poll = candidacy["poll"].as_str().unwrap();
    let unit = json!({ "building": "1", "stair": "1", "room": "501" });

    let claim = json!({ "unit": unit, "name": name, "phone": phone, "basis": "certificate" });
    assert_eq!(demo.post(&format!("api/v1/public/communities/{community}/claims"), &claim).0, 201);
    demo.reaches("candidacy", "voting");

    let nominations = format!("api/v1/public/polls/{poll}/nominations");
    let mut nomination = json!({ "unit": unit, "name": name });
    let earlier = demo.codes().pop();
    let (_, sent) = demo.post(&format!("{nominations}/code"), &nomination);

    let samples = include_str!("../../../src/cli/demo/nominees.json");
    nomination["form"] = serde_json::from_str::<Value>(samples).unwrap()[0]["form"].take();
    nomination["challenge"] = sent["challenge"].clone();
    nomination["code"] = demo.wait_for_code(earlier.as_deref()).into();
    assert_eq!(demo.post(&nominations, &nomination).0, 201);
}

#[test]
fn two_visitors_are_elected_although_the_demo_is_stopped_during_their_election() {
    let folder = tempfile::tempdir().unwrap();
    let demo = FirstRun::shared().start_copy(folder.path(), ANY_PORT);
    stand_for_election(&demo, "Alex Smith", "19900020001");
    stand_for_election(&demo, "李小明", "19900020002");

    // As in 0.5.0, this job must leave the sample election open.
    demo.reaches("paperwork", "voting");
    assert_eq!(demo.tour("poll"), demo.poll());
    assert_eq!(demo.json("api/demo/tour")["candidacy"]["step"], "review");

    demo.reaches("candidacy", "voting");
    demo.stop();

    let demo = Demo::start(folder.path(), ANY_PORT);
    let tour = demo.json("api/demo/tour");
    assert_eq!(tour["poll"], tour["candidacy"]["poll"]);
    assert_eq!(demo.post("api/demo/slips", &Value::Null).1["room"], "1-1-501");
    assert_eq!(demo.link, "", "the sample election's slip has expired");

    demo.reaches("count", "result");
    let result = demo.public("result");
    let sentences = items(&result["certified"]["items"][0]["sentences"]);
    for name in ["Alex Smith", "李小明"] {
        let mut texts = sentences.iter().map(|sentence| sentence["en"].as_str().unwrap());
        assert!(texts.any(|text| text.starts_with(name) && text.contains(": elected")), "{result}");
    }

    let record = folder.path().join("record.zip");
    let verified = yepiao(&["verify", record.to_str().unwrap()]).output().unwrap();
    let report = String::from_utf8(verified.stdout).unwrap();
    assert!(verified.status.success() && report.contains("Alex Smith"), "{report}");
}

/// The pseudo-terminal comes from util-linux's `script`.
#[cfg(target_os = "linux")]
#[test]
fn a_terminal_gets_one_screen_with_a_warning_if_the_demo_is_shared() {
    use std::io::{BufRead as _, BufReader, Write as _};
    use std::process::{Command, Stdio};

    let folder = tempfile::tempdir().unwrap();
    FirstRun::shared().copy_to(folder.path());
    let command = "exec \"$PROGRAM\" demo --lang en --data . --listen 127.0.0.1:0 \
                   --public-url HTTP://Demo.test:80/";
    let mut terminal = Command::new("script")
        .args(["--quiet", "--command", command, "/dev/null"])
        .env("SHELL", "/bin/sh")
        .env("PROGRAM", env!("CARGO_BIN_EXE_yepiao"))
        .current_dir(&folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();

    let lines = BufReader::new(terminal.stdout.as_mut().unwrap()).lines().map(Result::unwrap);
    let screen: Vec<_> = lines.take_while(|line| !line.contains("Ctrl-C")).collect();
    let ctrl_c = b"\x03";
    terminal.stdin.as_mut().unwrap().write_all(ctrl_c).unwrap();
    terminal.wait().unwrap();

    let text = screen.join(" ");
    assert!(screen.len() < 20, "{text}");
    for expected in ["http://demo.test/api/docs", "vote 'http://demo.test/v/", "controls it"] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

//! The demo's addresses, terminal output and shortcuts for visitors.

use serde_json::{Value, json};

use super::process::{ANY_PORT, FirstRun, expect_failure};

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

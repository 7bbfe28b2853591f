//! Tests of voting from the command line with `yepiao vote`.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, ChildStderr, Stdio};

use yepiao::election::log::note::Note;
use yepiao::election::log::receipt::Receipt;

use crate::builders::ballots::short_code;
use crate::builders::enrolments::PhoneVote;
use crate::builders::identity_checks::owner;
use crate::builders::rolls::name;
use crate::builders::sms::show_state;
use crate::builders::{Voter, find_voter_by_room, last_four};
use crate::prelude::*;
use crate::support::gateway::{Gateway, GatewayKey, Reply};
use crate::support::process::isolated_command;
use crate::support::wait::wait_for_some;

/// Returns the messages sent with the given template.
fn sent_messages(server: &Server, template: &str) -> Vec<Value> {
    let outbox = server.get("/api/test-outbox").ok(200);
    outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["template"] == template)
        .cloned()
        .collect()
}

/// Waits until at least `count` messages have been sent.
#[track_caller]
fn wait_for_messages(server: &Server, template: &str, count: usize) -> Vec<Value> {
    wait_for_some(template, || {
        Some(sent_messages(server, template)).filter(|sent| sent.len() >= count)
    })
}

/// Runs `yepiao vote` and returns its exit code and output.
fn vote(server: &Server, voter: &Voter, choices: &str, receipt: &Path) -> (Option<i32>, String) {
    let mut command = isolated_command(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en", "vote", "-", "--server", server.url(), "--receipt"]).arg(receipt);
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();

    let mut input = child.stdin.take().unwrap();
    // Enter the link and choices now, and the code once it arrives.
    input.write_all(format!("{}\n{choices}\n", voter.link).as_bytes()).unwrap();
    let messages = wait_for_messages(server, "otp_vote", 1);
    let text = messages[0]["text"].as_str().unwrap().to_owned();
    let code = text.split(|c: char| !c.is_ascii_digit()).find(|digits| digits.len() == 6).unwrap();
    // The process may have exited already, which its exit code will show.
    let _ = input.write_all(format!("{code}\n").as_bytes());
    drop(input);

    let out = child.wait_with_output().unwrap();
    let output = String::from_utf8([out.stdout, out.stderr].concat()).unwrap();
    (out.status.code(), output)
}

/// Runs `yepiao receipt` and returns its exit code and output.
fn run_receipt_command(
    receipt: &Path,
    poll: &str,
    more: &[(&str, &Path)],
) -> (Option<i32>, String) {
    let mut command = isolated_command(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en", "receipt"]).arg(receipt).args(["--poll", poll]);
    for (name, path) in more {
        command.arg(name).arg(path);
    }
    let out = command.output().unwrap();
    (out.status.code(), String::from_utf8([out.stdout, out.stderr].concat()).unwrap())
}

/// A receipt, a poll and extra arguments, followed by the expected exit code and message.
type Case<'c> = (&'c Path, &'c str, &'c [(&'c str, &'c Path)], i32, &'c str);

/// Checks a receipt online, offline, against a saved checkpoint, and with corrupted inputs.
fn assert_receipt_verification(server: &Server, open: &Open<'_>, receipt: &Path) {
    let folder = server.folder();
    let put = |name: &str, text: &str| {
        let path = folder.join(name);
        std::fs::write(&path, text).unwrap();
        path
    };

    let text = std::fs::read_to_string(receipt).unwrap();
    let head = server.get(&open.path("log/checkpoint")).text;
    let proof = server.get(&open.path("log/inclusion?index=1&size=2")).text;
    let fixed = folder.join("fixed");
    std::fs::create_dir(&fixed).unwrap();
    for name in ["opening.json", "election.json"] {
        put(&format!("fixed/{name}"), &open.poll.files(server, name));
    }
    let fixed = fixed.to_str().unwrap();
    let page = format!("{}/p/{}", server.url(), open.poll.poll);
    let head = put("head", &head);
    let proof = put("proof", &proof);

    let spoiled = put("spoiled", &text.replacen("\n1\n", "\n0\n", 1));
    let foreign = put("foreign", &text.replace("\n\u{2014} ", "\n\u{2014} x"));
    let malformed_proof = put(
        "lying",
        &std::fs::read_to_string(&proof).unwrap().replacen("\"proof\":[\"", "\"proof\":[\"00", 1),
    );
    let mailed = put("mailed", &format!("\u{feff}{}\r\n", text.replace('\n', "\r\n")));
    let saved_args: [(&str, &Path); 2] = [("--checkpoint", &head), ("--proof", &proof)];
    let nothing = folder.join("nothing");

    let cases: &[Case<'_>] = &[
        (receipt, &page, &[], 0, "its ballot stands in the log"),
        (&mailed, &page, &[], 0, "its ballot stands in the log"),
        (receipt, &page, &saved_args[..1], 0, "its ballot stands in the log"),
        (receipt, fixed, &saved_args, 0, "its ballot stands in the log"),
        (receipt, fixed, &[], 0, "the log was not checked"),
        (&spoiled, fixed, &[], 1, "Verification failed"),
        (&spoiled, &page, &[], 1, "Verification failed"),
        (&foreign, &page, &[], 1, "Verification failed"),
        (&head, fixed, &[], 1, "Verification failed"),
        (
            receipt,
            fixed,
            &[("--checkpoint", receipt), ("--proof", &proof)],
            1,
            "Verification failed",
        ),
        (
            receipt,
            fixed,
            &[("--checkpoint", &head), ("--proof", &malformed_proof)],
            2,
            "not a valid proof",
        ),
        (receipt, fixed, &[("--checkpoint", &head), ("--proof", &head)], 2, "not a valid proof"),
        (receipt, fixed, &[("--proof", &proof)], 2, "--checkpoint"),
        (&nothing, fixed, &[], 2, "no such file"),
        (receipt, folder.to_str().unwrap(), &[], 2, "opening.json"),
        (receipt, "http://127.0.0.1:9/p/oX3JHbEwRLoXJh1oX3JHbE", &[], 2, "did not respond"),
        (receipt, "https://vote.example.cn/", &[], 2, "not a poll's public URL"),
    ];

    for (file, poll, more, code, words) in cases {
        let (exit_code, output) = run_receipt_command(file, poll, more);
        assert_eq!(exit_code, Some(*code), "{} {poll} {more:?}: {output}", file.display());
        assert!(
            output.split_whitespace().collect::<Vec<_>>().join(" ").contains(words),
            "{words}: {output}"
        );
    }

    // A well-formed but incorrect proof fails verification.
    let mut other: Value = serde_json::from_str(&std::fs::read_to_string(&proof).unwrap()).unwrap();
    other["proof"] = json!(["00".repeat(32)]);
    let other = put("other", &other.to_string());
    let (exit_code, output) =
        run_receipt_command(receipt, fixed, &[("--checkpoint", &head), ("--proof", &other)]);
    assert_eq!(exit_code, Some(1), "{output}");
}

/// Starts voting for the second answer, and returns the process and a reader for its prompts.
fn start_vote(server: &Server, voter: &Voter, more: &[&str]) -> (Child, BufReader<ChildStderr>) {
    let mut command = isolated_command(env!("CARGO_BIN_EXE_yepiao"));
    command.args(["--lang", "en", "vote", "-", "--server", server.url()]).args(more);
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(format!("{}\n2\n", voter.link).as_bytes()).unwrap();
    let output = BufReader::new(child.stderr.take().unwrap());
    (child, output)
}

/// Reads until a line contains `words`, and returns the rest of that line.
#[track_caller]
fn read_after(output: &mut BufReader<ChildStderr>, words: &str) -> String {
    let mut all = String::new();
    loop {
        let before = all.len();
        assert!(output.read_line(&mut all).unwrap() > 0, "{words}: {all}");
        if let Some((_, rest)) = all[before..].split_once(words) {
            return rest.trim().to_owned();
        }
    }
}

#[test]
fn the_command_line_refers_a_voter_without_a_phone_to_the_staff() {
    let server = Server::on_sqlite();
    let open = Open::new(&server, 2);
    let teller = open.poll.appoints("teller");
    let voter = find_voter_by_room(&open, "2-1-101");

    let (mut child, mut output) = start_vote(&server, voter, &[]);
    let pairing = read_after(&mut output, "show a staff member your ID and these digits: ");
    open.attest(&teller, voter, &pairing).ok(204);
    assert!(child.wait().unwrap().success());
    assert_eq!(open.checkpoint().size, 2);
}

#[test]
fn the_command_line_votes_with_a_registration_once_it_is_approved() {
    let server = Server::on_sqlite();
    let vote = PhoneVote::new(&server, 2);
    let registration = vote.register_with_photo(&owner(0));

    let mut key_file = yepiao_platform::private::temp_file_in(server.folder()).unwrap();
    writeln!(key_file, "{}", registration.key).unwrap();
    let options = ["--key-file", key_file.path().to_str().unwrap()];
    let try_vote = |voter: usize| {
        let (mut child, mut output) = start_vote(&server, &vote.open.voters[voter], &options);
        let mut prompts = String::new();
        output.read_to_string(&mut prompts).unwrap();
        assert!(!prompts.contains(&registration.key), "{prompts}");
        child.wait().unwrap().code()
    };

    assert_eq!(try_vote(0), Some(2), "nobody has approved her yet");
    registration.approve(&vote.member).ok(200);
    assert_eq!(try_vote(1), Some(2), "this is her neighbour's slip");
    assert_eq!(try_vote(0), Some(0));
    assert_eq!(vote.open.checkpoint().size, 2);
}

#[test]
fn the_command_line_says_when_no_code_can_be_sent() {
    let gateway = Gateway::new();
    let server = Server::spawn_with(None, &["--sms-url", &gateway.url]);
    let open = Open::new(&server, 2);

    gateway.answers([422; 30].map(Reply::Status));
    for number in 0..8 {
        let path = format!("/api/v1/public/communities/{}/claims/code", open.poll.community);
        server.post(&path, &json!({ "phone": format!("1390000000{number}") })).ok(202);
    }
    wait_for("the outage", || show_state(&server)["voting_codes_out"] == true);

    let (mut child, mut output) = start_vote(&server, find_voter_by_room(&open, "1-1-101"), &[]);
    read_after(&mut output, "SMS is unavailable");
    child.wait().unwrap();
}

#[test]
fn a_command_line_voter_can_be_verified_by_a_real_name_service() {
    let server = Server::on_sqlite();
    let open = Open::new(&server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");

    let (mut child, mut output) = start_vote(&server, voter, &["--official"]);
    let reference = read_after(&mut output, "https://id.example.cn/yepiao?reference=");
    let seen = json!({
        "reference": reference,
        "name": format!("业主{}", name(0)),
        "last_four": last_four(0)
    });
    let confirmed = server
        .request("POST", "/api/v1/identity/confirmations")
        .signed(&GatewayKey::demo_identity());
    confirmed.json(&seen).send().ok(204);
    assert!(child.wait().unwrap().success());
    assert_eq!(open.checkpoint().size, 2);
}

#[test]
fn a_command_line_voter_gets_a_receipt_and_an_sms_confirmation() {
    let server = Server::on_sqlite();
    let open = Open::new(&server, 4);
    // Advance to noon, because notifications are not sent at night.
    server.wait_until(12);
    let printed = server.sign_in(&open.poll.chair.login, PASSWORD);
    let printed = printed
        .post(&format!("{}/slips/print", open.poll.path), &json!({ "building": "1" }))
        .ok(200);
    let number = printed["slips"][0]["number"].as_i64().unwrap();
    let voter = open.voters.iter().find(|voter| voter.number == number).unwrap();
    let receipt = server.folder().join("receipt.txt");

    // The first choice is invalid, so the question is repeated.
    let (code, output) = vote(&server, voter, "7\n2", &receipt);
    assert_eq!(code, Some(0), "{output}");
    let credential = voter.link.split_once('#').unwrap().1.split_once('.').unwrap().0;
    assert!(output.contains("matches the public log") && !output.contains(credential), "{output}");
    let value_of = |label: &str| output.lines().find_map(|line| line.strip_prefix(label)).unwrap();
    assert_eq!(value_of("short code: ").replace('-', ""), short_code(value_of("tracker: ")));

    let note = Note::parse(&std::fs::read(&receipt).unwrap()).unwrap();
    let promise =
        Receipt::open(&note, &open.opening.receipt_key().unwrap(), open.election.phi()).unwrap();
    open.keeps(&promise);
    assert_receipt_verification(&server, &open, &receipt);

    let received = wait_for_messages(&server, "ballot_recorded", 1);
    assert_eq!(received.len(), 1);
    assert!(
        received[0]["text"].as_str().unwrap().contains("已收到您在业主大会投出的电子选票"),
        "{received:?}"
    );
}

/// Starts a proxy that drops the response to the first ballot, and returns its URL.
fn start_lossy_proxy(server: &Server) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let upstream = server.url().strip_prefix("http://").unwrap().to_owned();
    // The thread runs until the test process exits.
    std::thread::spawn(move || {
        let mut broken = false;
        for stream in listener.incoming() {
            let mut stream = BufReader::new(stream.unwrap());
            let request = read_http_message(&mut stream);
            let mut service = TcpStream::connect(&upstream).unwrap();
            service.write_all(&request).unwrap();
            let answer = read_http_message(&mut BufReader::new(service));
            let is_ballot = request.starts_with(b"POST")
                && String::from_utf8_lossy(&request).contains("/ballots HTTP/1.1");
            if is_ballot && !std::mem::replace(&mut broken, true) {
                assert!(
                    answer.starts_with(b"HTTP/1.1 201"),
                    "{}",
                    String::from_utf8_lossy(&answer)
                );
                continue;
            }
            // The program may have stopped already.
            let _ = stream.get_mut().write_all(&answer);
        }
    });
    address
}

/// Reads one HTTP request or response and adds `Connection: close` to it.
fn read_http_message(stream: &mut BufReader<TcpStream>) -> Vec<u8> {
    let mut head = String::new();
    let mut length = None;
    loop {
        let mut line = String::new();
        if stream.read_line(&mut line).unwrap_or(0) == 0 {
            return Vec::new();
        }
        let lowercase = line.to_ascii_lowercase();
        if let Some(value) = lowercase.strip_prefix("content-length: ") {
            length = Some(value.trim().parse().unwrap());
        }
        if line == "\r\n" {
            head.push_str("connection: close\r\n\r\n");
            break;
        }
        if !lowercase.starts_with("connection: ") {
            head.push_str(&line);
        }
    }

    let mut body = vec![0; length.unwrap_or(0)];
    stream.read_exact(&mut body).unwrap();
    if length.is_none() && head.starts_with("HTTP/") {
        stream.read_to_end(&mut body).unwrap();
    }
    [head.into_bytes(), body].concat()
}

#[test]
fn the_receipt_is_recovered_after_a_dropped_connection_or_a_killed_process() {
    let server = Server::on_sqlite();
    let open = Open::new(&server, 2);
    let teller = open.poll.appoints("teller");
    let voter = find_voter_by_room(&open, "2-1-101");
    let at = |name: &str| server.folder().join(name);
    let run = |more: &[&str]| {
        let mut command = isolated_command(env!("CARGO_BIN_EXE_yepiao"));
        command.args(["--lang", "en", "vote", &voter.link]).args(more).stdin(Stdio::null());
        let out = command.output().unwrap();
        (out.status.code(), String::from_utf8([out.stdout, out.stderr].concat()).unwrap())
    };

    let (code, output) = run(&["--server", server.url(), "--lost-receipt"]);
    assert!(code == Some(2) && output.contains("no ballot was cast"), "{output}");

    let first = at("first");
    let line = start_lossy_proxy(&server);
    let (mut child, mut output) = {
        let mut command = isolated_command(env!("CARGO_BIN_EXE_yepiao"));
        command.args(["--lang", "en", "vote", "-", "--server", &line, "--receipt"]).arg(&first);
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        child.stdin.take().unwrap().write_all(format!("{}\n2\n", voter.link).as_bytes()).unwrap();
        let output = BufReader::new(child.stderr.take().unwrap());
        (child, output)
    };

    let pairing = read_after(&mut output, "show a staff member your ID and these digits: ");
    open.attest(&teller, voter, &pairing).ok(204);
    assert!(child.wait().unwrap().success(), "the receipt was looked up");
    let receipt = std::fs::read(&first).unwrap();
    let note = Note::parse(&receipt).unwrap();
    open.keeps(
        &Receipt::open(&note, &open.opening.receipt_key().unwrap(), open.election.phi()).unwrap(),
    );

    // If the process was killed before saving the receipt, rerunning it fetches the receipt without
    // casting again.
    for (name, more) in [("second", None), ("third", Some("--lost-receipt"))] {
        let path = at(name);
        let more: Vec<&str> = ["--server", server.url(), "--receipt", path.to_str().unwrap()]
            .into_iter()
            .chain(more)
            .collect();
        let (code, output) = run(&more);
        assert!(
            code == Some(0)
                && output.contains("no new ballot was cast")
                && output.contains("matches the public log"),
            "{output}"
        );
        assert_eq!(std::fs::read(&path).unwrap(), receipt);
    }
    assert_eq!(open.checkpoint().size, 2);

    // An existing receipt file is rejected before anything is cast.
    let (code, output) = run(&["--server", server.url(), "--receipt", first.to_str().unwrap()]);
    assert!(code == Some(2) && output.contains("already there"), "{output}");
}

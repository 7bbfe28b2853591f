//! Tests that a restored database never reuses a log index and that any lost entries are reported.

use yepiao::election::record::RecordStage;

use crate::prelude::*;

#[test]
fn a_restored_database_accepts_ballots_once_it_is_proved_complete() {
    let server = Server::spawn(None);
    let (path, waited, casts, copy, [oldest, early, late], receipt, chair) = {
        let open = Open::new(&server, 4);
        let teller = open.poll.appoints("teller");
        let casts: Vec<(String, String)> = open
            .voters
            .iter()
            .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
            .collect();
        let checkpoint = |name: &str| {
            let file = server.folder().join(name);
            std::fs::write(&file, server.get(&open.path("log/checkpoint")).text).unwrap();
            file
        };

        let oldest = checkpoint("oldest.txt");
        open.cast(&casts[0].0, &casts[0].1, None).ok(201);
        let early = checkpoint("early.txt");
        let copy = server.folder().join("copy.db");
        program(&["backup", "--database", server.database(), copy.to_str().unwrap()]).ok();
        let receipt = open.cast(&casts[1].0, &casts[1].1, None).ok(201)["receipt"]
            .as_str()
            .unwrap()
            .to_owned();
        let path = open.path("").trim_end_matches('/').to_owned();
        let heads = [oldest, early, checkpoint("late.txt")];
        (path, open.poll.waited, casts, copy, heads, receipt, open.poll.chair.login.clone())
    };

    let [secrets, receipt_file] =
        ["secrets.toml", "receipt.txt"].map(|name| server.folder().join(name));
    std::fs::write(&receipt_file, &receipt).unwrap();
    let [oldest, early, late, receipt_file] =
        [&oldest, &early, &late, &receipt_file].map(|file| file.to_str().unwrap());

    let cast = |server: &Server, voter: usize| {
        let (token, ballot) = &casts[voter];
        let request = server
            .request("POST", &format!("{path}/ballots"))
            .header("Authorization", &format!("Bearer {token}"));
        request.json(&json!({ "ballot": ballot })).send()
    };
    let run = |server: &Server, command: &[&str], more: &[&str]| {
        let now = server.now().to_string();
        let service =
            ["--database", server.database(), "--secrets-file", secrets.to_str().unwrap()];
        program(&[command, &service, &["--test-clock", "--test-clock-from", &now], more].concat())
    };
    let resume = |server: &Server, more: &[&str]| run(server, &["admin", "resume"], more);
    let submit_receipt = |server: &Server| {
        server.post(&format!("{path}/lost-receipts"), &json!({ "receipt": receipt }))
    };

    // Serves the backup file directly, without running `yepiao restore`.
    let serve_copy = |server: Server, name: &str| {
        let file = server.folder().join(name);
        std::fs::copy(&copy, &file).unwrap();
        let database = format!("sqlite:{}", file.display());
        let doctor = program(&[
            "doctor",
            "--database",
            &database,
            "--secrets-file",
            secrets.to_str().unwrap(),
        ]);
        assert!(doctor.out.contains("BAD   copies and standbys"), "{}", doctor.out);

        let server = server.restarted_on(&database);
        server.wait(waited);
        // Casting is paused, because the second ballot's log index is already on a receipt.
        cast(&server, 2).problem(503, "restored");
        server.get(&format!("{path}/log/checkpoint")).problem(503, "restored");
        server
    };

    // With no evidence newer than the backup, the poll resumes and the restore is made public.
    let server = serve_copy(server, "first.db");
    let tasks = || {
        let work = server.sign_in(&chair, PASSWORD).get("/api/v1/work").ok(200).to_string();
        ["restored", "log_waits"].map(|kind| work.contains(&format!(r#""kind":"{kind}""#)))
    };
    assert_eq!(tasks(), [true, true]);
    let public_poll = server.get(&path).ok(200);
    let checklist =
        format!("/api/v1/communities/{}/tasks", public_poll["community"].as_str().unwrap());
    assert!(server.sign_in(&chair, PASSWORD).get(&checklist).text.contains("撤销过的又有效了"));
    assert_eq!(resume(&server, &[]).code, Some(1), "a log waits for its checkpoint");
    let output = resume(&server, &[oldest, early]).ok();
    for words in
        ["is older than the backup", "no newer than the backup", "slips:", "roles:", "objections:"]
    {
        assert!(output.contains(words), "{words}: {output}");
    }
    assert_eq!(tasks(), [true, false]);

    // Numbering skips ahead, because lost objections may have used the next numbers.
    let objection = json!({
        "about": "roll",
        "name": "张三",
        "room": "1-1-101",
        "contact": "13904310002",
        "text": "面积不对。"
    });
    assert!(
        server.post(&format!("{path}/objections"), &objection).ok(201)["number"].as_u64().unwrap()
            > 1000
    );

    let restorations = server.get(&path).ok(200)["restorations"].clone();
    assert!(
        restorations[0]["entries"] == 2 && restorations[0]["resumed_at"].is_string(),
        "{restorations}"
    );
    cast(&server, 2).ok(201);
    cast(&server, 0).ok(201);
    assert_eq!(submit_receipt(&server).ok(201), json!({ "index": 3, "has_vote": false }));

    // An older checkpoint does not cancel a proof of loss, whichever is supplied first.
    let server = serve_copy(server, "second.db");
    let poll = path.rsplit('/').next().unwrap();
    for shown in [&[early, late][..], &[early], &["--without-checkpoint", poll]] {
        assert!(
            resume(&server, shown).expect_error().contains("is missing 1 entries"),
            "{shown:?}"
        );
    }
    cast(&server, 2).problem(503, "restored");
    resume(&server, &["--accept-loss", early]).ok();
    assert_eq!(server.get(&path).ok(200)["losses"][0]["entries"], 1);

    // A receipt also proves a loss, whether the owner or the operator submits it.
    let server = serve_copy(server, "third.db");
    assert_eq!(submit_receipt(&server).ok(202), json!({ "has_vote": false }));
    assert_eq!(server.get(&path).ok(200)["lost_receipts"], 1);
    for shown in [early, receipt_file] {
        assert!(resume(&server, &[shown]).expect_error().contains("is missing 1 entries"));
    }
    assert!(
        resume(&server, &["--accept-loss", receipt_file])
            .ok()
            .contains("either counts the remaining ballots")
    );
    assert_eq!(submit_receipt(&server).ok(201)["index"], 2);
    assert_eq!(server.get(&path).ok(200)["lost_receipts"], 1);

    // A plain file copy has no backup marker, so it cannot be detected.
    let unmarked = server.folder().join("unmarked.db");
    let mut bytes = std::fs::read(&copy).unwrap();
    // The user version (https://www.sqlite.org/fileformat.html#the_database_header).
    bytes[60..64].fill(0);
    std::fs::write(&unmarked, bytes).unwrap();
    let server = server.restarted_on(&format!("sqlite:{}", unmarked.display()));
    server.wait(waited);
    cast(&server, 2).ok(201);
    assert_eq!(submit_receipt(&server).ok(201), json!({ "index": 3, "has_vote": false }));
    assert_eq!(server.get(&path).ok(200)["lost_receipts"], 1);
}

/// Only one of the two polls receives ballots after the backup.
#[test]
fn an_intact_poll_resumes_immediately_and_a_lost_ballot_is_recorded_permanently() {
    let server = Server::spawn(None);
    let file = |name: &str| server.folder().join(name);
    let save = |name: &str, path: &str| std::fs::write(file(name), server.get(path).text).unwrap();
    let copy = file("copy.db");
    let (other, open, casts) = {
        let operator = server.operator();
        let other = Open::by(&server, &operator, 0, 2);
        let operator = server.sign_in(&operator.login, PASSWORD);
        let open = Open::by(&server, &operator, other.poll.waited, 4);
        let teller = open.poll.appoints("teller");
        let casts: Vec<(String, String)> = open
            .voters
            .iter()
            .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
            .collect();

        open.cast(&casts[0].0, &casts[0].1, None).ok(201);
        save("other.txt", &other.path("log/checkpoint"));
        program(&["backup", "--database", server.database(), copy.to_str().unwrap()]).ok();
        let receipt = open.cast(&casts[1].0, &casts[1].1, None).ok(201);
        std::fs::write(file("receipt.txt"), receipt["receipt"].as_str().unwrap()).unwrap();
        save("late.txt", &open.path("log/checkpoint"));
        let unseen = open.cast(&casts[3].0, &casts[3].1, None).ok(201);
        std::fs::write(file("after-checkpoint.txt"), unseen["receipt"].as_str().unwrap()).unwrap();
        (other.path("log/checkpoint"), open.put_away(), casts)
    };

    let [other_head, late, receipt, record] =
        ["other.txt", "late.txt", "receipt.txt", "record.zip"].map(file);
    let [first, second] = ["receipt.txt", "after-checkpoint.txt"]
        .map(|name| std::fs::read_to_string(file(name)).unwrap());

    let restored = format!("sqlite:{}", file("restored.db").display());
    let output = program(&["restore", "--database", &restored, copy.to_str().unwrap()]).ok();
    assert!(
        output.contains("yepiao admin resume") && output.contains("may have been lost"),
        "{output}"
    );
    let server = server.restarted_on(&restored);
    let mut open = open.on(&server, 0);

    let secrets = server.folder().join("secrets.toml");
    let resume = |more: &[&str]| {
        // Use the service's clock, because a log entry dated in the future would block voting.
        let now = server.now().to_string();
        let arguments = [
            "admin",
            "resume",
            "--database",
            &restored,
            "--secrets-file",
            secrets.to_str().unwrap(),
        ];
        let clock = ["--test-clock", "--test-clock-from", &now];
        program(&[&arguments[..], &clock, more].concat())
    };

    server.get(&other).problem(503, "restored");
    let output = resume(&[other_head.to_str().unwrap()]);
    assert!(output.code == Some(1) && output.out.contains(&open.poll.poll), "{output:?}");
    assert_eq!(server.get(&other).status, 200, "it does not wait for the other one");
    open.cast(&casts[2].0, &casts[2].1, None).problem(503, "restored");

    let output = resume(&[late.to_str().unwrap()]).expect_error();
    assert!(
        output.contains("is missing 1 entries") && output.contains("--accept-loss"),
        "{output}"
    );
    open.cast(&casts[2].0, &casts[2].1, None).problem(503, "restored");
    let output = resume(&["--accept-loss", late.to_str().unwrap()]).ok();
    assert!(output.contains("resumed without 1 entries"), "{output}");
    let losses = server.get(open.path("").trim_end_matches('/')).ok(200)["losses"].clone();
    assert_eq!((&losses[0]["entries"], &losses[0]["index"]), (&json!(1), &json!(2)), "{losses}");

    // The affected voter resubmits the same ballot. The log keeps a permanent record of the loss.
    for (token, ballot) in &casts[1..3] {
        open.cast(token, ballot, None).ok(201);
    }

    let submit_receipt = |text: &str| {
        server.request("POST", &open.path("lost-receipts")).json(&json!({ "receipt": text })).send()
    };
    assert_eq!(submit_receipt(&first).ok(201), json!({ "index": 5, "has_vote": true }));
    for text in [second.clone(), format!("\u{feff}{}", second.trim().replace('\n', "\r\n"))] {
        assert_eq!(submit_receipt(&text).ok(201), json!({ "index": 6, "has_vote": false }));
    }
    submit_receipt(&second.replace("\n3\n", "\n4\n")).problem(422, "receipt_false");
    for (token, ballot) in [&casts[0], &casts[2]] {
        submit_receipt(open.cast(token, ballot, None).ok(201)["receipt"].as_str().unwrap())
            .problem(409, "receipt_not_lost");
    }
    assert_eq!(server.get(open.path("").trim_end_matches('/')).ok(200)["lost_receipts"], 2);

    open.ends(None);
    assert_eq!(open.record(RecordStage::Closed).losses.len(), 1);
    std::fs::write(&record, open.download_full_record()).unwrap();
    let verify = |more: &[&str]| {
        let output = program(&[&["verify", record.to_str().unwrap()], more].concat());
        // Ignore line wrapping, which depends on the terminal's width.
        (output.code, output.out.split_whitespace().collect::<Vec<_>>().join(" "))
    };

    let (code, words) = verify(&["--exact"]);
    assert!(
        code == Some(0) && words.contains("lost 1 entries (originally 2 to 2; see entry 2)"),
        "{words}"
    );
    assert!(
        words.contains("lost ballots: 2. Of those voters, still not counted: 1 (83.00 m²)"),
        "{words}"
    );

    let (code, words) =
        verify(&["--receipt", receipt.to_str().unwrap(), "--checkpoint", late.to_str().unwrap()]);
    assert!(
        code == Some(1) && words.contains("the voter voted again, and entry 3 counts"),
        "{words}"
    );
    assert!(words.contains("were lost in a restore (see entry 2)"), "{words}");

    open.opens();
    let disclosure = server.get(&open.path("result")).ok(200)["disclosure"].to_string();
    assert!(disclosure.contains("恢复备份时丢失，没有重投：1 人"), "{disclosure}");
}

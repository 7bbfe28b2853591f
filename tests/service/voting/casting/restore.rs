//! A copy that is put in the place of the database gives no place in the log away a second time,
//! and what it lacks is said.

use serde_json::json;
use yepiao::election::record::RecordStage;

use super::world::Open;
use crate::support::server::{PASSWORD, Server, program};

#[test]
fn a_restored_copy_accepts_ballots_once_it_is_proved_complete() {
    let server = Server::of_the_program(None);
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
    let cast = |server: &Server, (token, ballot): &(String, String)| {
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
    let hand_in = |server: &Server| {
        server.post(&format!("{path}/lost-receipts"), &json!({ "receipt": receipt }))
    };
    // The file of the backup itself, without `yepiao restore`.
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
        let server = server.serving(&database);
        server.wait(waited);
        // The place of the second ballot is promised already.
        cast(&server, &casts[2]).problem(503, "restored");
        server.get(&format!("{path}/log/checkpoint")).problem(503, "restored");
        server
    };

    // Nobody has anything newer than the backup: it goes on, and everybody is told.
    let server = serve_copy(server, "first.db");
    let tasks = || {
        let work = server.signs_in(&chair, PASSWORD).get("/api/v1/work").ok(200).to_string();
        ["restored", "log_waits"].map(|kind| work.contains(&format!(r#""kind":"{kind}""#)))
    };
    assert_eq!(tasks(), [true, true]);
    assert_eq!(resume(&server, &[]).code, Some(1), "a log waits for its checkpoint");
    let said = resume(&server, &[oldest, early]).ok();
    for words in
        ["is older than the backup", "no newer than the backup", "slips:", "roles:", "objections:"]
    {
        assert!(said.contains(words), "{words}: {said}");
    }
    assert_eq!(tasks(), [true, false]);
    // The first numbers may have been given to objections that are lost.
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
    cast(&server, &casts[2]).ok(201);
    cast(&server, &casts[0]).ok(201);
    assert_eq!(hand_in(&server).ok(201), json!({ "index": 3, "has_vote": false }));

    // A proof of the loss is not forgotten for an older checkpoint, in whichever order they come.
    let server = serve_copy(server, "second.db");
    let poll = path.rsplit('/').next().unwrap();
    for shown in [&[early, late][..], &[early], &["--without-checkpoint", poll]] {
        assert!(resume(&server, shown).impossible().contains("is missing 1 entries"), "{shown:?}");
    }
    cast(&server, &casts[2]).problem(503, "restored");
    resume(&server, &["--accept-loss", early]).ok();
    assert_eq!(server.get(&path).ok(200)["losses"][0]["entries"], 1);

    // A receipt is such a proof, from its owner or from the operator.
    let server = serve_copy(server, "third.db");
    assert_eq!(hand_in(&server).ok(202), json!({ "has_vote": false }));
    assert_eq!(server.get(&path).ok(200)["lost_receipts"], 1);
    for shown in [early, receipt_file] {
        assert!(resume(&server, &[shown]).impossible().contains("is missing 1 entries"));
    }
    assert!(
        resume(&server, &["--accept-loss", receipt_file])
            .ok()
            .contains("either counts the remaining ballots")
    );
    assert_eq!(hand_in(&server).ok(201)["index"], 2);
    assert_eq!(server.get(&path).ok(200)["lost_receipts"], 1);

    // Nothing recognises a copy without the mark, as `cp` makes it.
    let unmarked = server.folder().join("unmarked.db");
    let mut bytes = std::fs::read(&copy).unwrap();
    // The user version (https://www.sqlite.org/fileformat.html#the_database_header).
    bytes[60..64].fill(0);
    std::fs::write(&unmarked, bytes).unwrap();
    let server = server.serving(&format!("sqlite:{}", unmarked.display()));
    server.wait(waited);
    cast(&server, &casts[2]).ok(201);
    assert_eq!(hand_in(&server).ok(201), json!({ "index": 3, "has_vote": false }));
    assert_eq!(server.get(&path).ok(200)["lost_receipts"], 1);
}

/// Two polls, of which one got a ballot after the copy was made.
#[test]
fn an_intact_poll_resumes_immediately_and_a_lost_ballot_is_recorded_permanently() {
    let server = Server::of_the_program(None);
    let file = |name: &str| server.folder().join(name);
    let save = |name: &str, path: &str| std::fs::write(file(name), server.get(path).text).unwrap();
    let copy = file("copy.db");
    let (other, open, casts) = {
        let operator = server.operator();
        let other = Open::by(&server, &operator, 0, 2);
        let operator = server.signs_in(&operator.login, PASSWORD);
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
    let said = program(&["restore", "--database", &restored, copy.to_str().unwrap()]).ok();
    assert!(said.contains("yepiao admin resume") && said.contains("may have been lost"), "{said}");
    let server = server.serving(&restored);
    let mut open = open.on(&server, 0);
    let secrets = server.folder().join("secrets.toml");
    let resume = |more: &[&str]| {
        // At the time of the service: nobody votes after an entry of next year.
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
    let said = resume(&[other_head.to_str().unwrap()]);
    assert!(said.code == Some(1) && said.out.contains(&open.poll.poll), "{said:?}");
    assert_eq!(server.get(&other).status, 200, "it does not wait for the other one");
    open.cast(&casts[2].0, &casts[2].1, None).problem(503, "restored");

    let said = resume(&[late.to_str().unwrap()]).impossible();
    assert!(said.contains("is missing 1 entries") && said.contains("--accept-loss"), "{said}");
    open.cast(&casts[2].0, &casts[2].1, None).problem(503, "restored");
    let said = resume(&["--accept-loss", late.to_str().unwrap()]).ok();
    assert!(said.contains("resumed without 1 entries"), "{said}");
    let losses = server.get(open.path("").trim_end_matches('/')).ok(200)["losses"].clone();
    assert_eq!((&losses[0]["entries"], &losses[0]["index"]), (&json!(1), &json!(2)), "{losses}");

    // Whoever was lost votes again, with the very same ballot; the log says for ever that there was
    // another entry.
    for (token, ballot) in &casts[1..3] {
        open.cast(token, ballot, None).ok(201);
    }
    let hand_in = |text: &str| {
        server.request("POST", &open.path("lost-receipts")).json(&json!({ "receipt": text })).send()
    };
    assert_eq!(hand_in(&first).ok(201), json!({ "index": 5, "has_vote": true }));
    for text in [second.clone(), format!("\u{feff}{}", second.trim().replace('\n', "\r\n"))] {
        assert_eq!(hand_in(&text).ok(201), json!({ "index": 6, "has_vote": false }));
    }
    hand_in(&second.replace("\n3\n", "\n4\n")).problem(422, "receipt_false");
    for (token, ballot) in [&casts[0], &casts[2]] {
        hand_in(open.cast(token, ballot, None).ok(201)["receipt"].as_str().unwrap())
            .problem(409, "receipt_not_lost");
    }
    assert_eq!(server.get(open.path("").trim_end_matches('/')).ok(200)["lost_receipts"], 2);
    open.ends(None);
    assert_eq!(open.record(RecordStage::Closed).losses.len(), 1);
    std::fs::write(&record, server.get(&open.path("record")).bytes).unwrap();
    let verify = |more: &[&str]| {
        let said = program(&[&["verify", record.to_str().unwrap()], more].concat());
        // As one line, however wide the terminal is.
        (said.code, said.out.split_whitespace().collect::<Vec<_>>().join(" "))
    };
    let (code, words) = verify(&[]);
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
}

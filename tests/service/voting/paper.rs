//! Tests of issuing, receiving and counting paper ballots, and of conflicts with electronic ones.

use yepiao::crypto::hash::Digest;
use yepiao::election::record::RecordStage;

use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, is_told_of};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::cluster::Database;
use crate::support::pictures::photo;
use crate::support::races::race_with_lock;

/// Returns the rule that a paper ballot overrides an electronic one.
fn paper_override_rule() -> Vec<Value> {
    vec![json!({ "key": "conflict", "value": "paper", "basis": "S", "source": "议事规则" })]
}

/// Asserts that the page has no scripts or external resources.
#[track_caller]
fn assert_static_page(page: &Answer) {
    assert_eq!(
        (page.status, page.header("content-type")),
        (200, Some("text/html; charset=utf-8")),
        "{}",
        page.text
    );
    let policy = page.header("content-security-policy").unwrap();
    assert_eq!(policy, "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'");
    assert!(
        !page.text.contains("<script")
            && !page.text.contains("<link")
            && !page.text.contains("src="),
        "{}",
        page.text
    );
}

fn only_outstanding_ballots_are_printed_and_they_do_not_name_the_voter(server: &Server) {
    let desk = Desk::new(server, 4, &[], 6);
    let print = |teller: usize, body: Value| desk.does(teller, "forms", &body);
    print(0, json!({})).problem(409, "paper_not_issued");
    let first = desk.gives(0);
    let returned = desk.gives(1);
    desk.takes(&returned, "sound").ok(200);
    let page = print(0, json!({}));
    assert_static_page(&page);
    assert!(page.text.contains(&first) && !page.text.contains(&returned), "only what is out");
    assert_eq!(page.text.matches("<section").count(), 1);

    // The label above the line is cut off. Only the area on the remainder could identify a voter.
    let (label, ballot) = page.text.split_once("class=\"mark\"").unwrap();
    assert!(label.contains("<svg") && label.contains("业**") && label.contains("101"), "{label}");
    assert!(
        ballot.contains("是否选聘绿园物业")
            && ballot.contains("同意</b> □")
            && ballot.contains("平方米"),
        "{ballot}"
    );
    for hidden in [first.as_str(), "<svg", "业**", "101"] {
        assert!(!ballot.contains(hidden), "{hidden}: {ballot}");
    }

    // Only the replacement is printed from now on.
    let again = json!({ "voters": [{ "number": desk.open.voters[0].number }], "again": true });
    let second =
        desk.does(0, "issue", &again).ok(200)["papers"][0]["serial"].as_str().unwrap().to_owned();
    let page = print(1, json!({ "number": desk.open.voters[0].number }));
    assert!(page.text.contains(&second) && !page.text.contains(&first), "{}", page.text);
    print(0, json!({ "building": "9" })).problem(422, "field_invalid");

    // Only tellers appointed to this poll can print ballots.
    let other = desk.open.poll.chair.add_staff(&desk.open.poll.community, "teller");
    other.post(&desk.path("forms"), &json!({})).problem(403, "not_serving");
    let trail = desk.open.poll.read_audit().text;
    assert_eq!(trail.matches("papers.forms_printed").count(), 2, "{trail}");
}

fn envelopes_stay_sealed_when_a_poll_is_cancelled(server: &Server) {
    let mut desk = Desk::new(server, 3, &[], 3);
    assert_eq!(desk.votes(0)["fate"], "valid");
    desk.closes();
    desk.open.cancel_with_supervisor();
    let record = desk.open.record(RecordStage::Cancelled);
    assert_eq!((record.report.log.papers, record.report.log.ballots), (1, 0));
    assert_eq!(
        record.report.cancelled.unwrap().reason,
        "已经当面核实（高志强、高志强（增补）共同决定）"
    );
}

fn the_first_vote_counts_whether_paper_or_electronic(server: &Server) {
    let desk = Desk::new(server, 4, &[], 6);
    let open = &desk.open;

    // An electronic ballot is rejected after a paper one.
    let received = desk.votes(0);
    assert_eq!(
        (received["fate"].as_str(), received["replaces_ballot"].as_bool()),
        (Some("valid"), Some(false)),
        "{received}"
    );
    let token = open.token(&desk.tellers[0], &open.voters[0]);
    open.cast(&token, &open.ballot(&open.voters[0], 0, 1), None).problem(409, "voted_on_paper");

    // A paper ballot that follows an electronic one is a duplicate, so the teller must not open it.
    let token = open.token(&desk.tellers[0], &open.voters[1]);
    open.cast(&token, &open.ballot(&open.voters[1], 0, 1), None).ok(201);
    let received = desk.votes(1);
    assert_eq!(
        (received["fate"].as_str(), received["because"].as_str()),
        (Some("duplicate"), Some("voted_electronically"))
    );
    assert!(received["said"]["zh"].as_str().unwrap().contains("不拆封"), "{received}");

    // A second paper ballot from the same voter is also a duplicate.
    let again = json!({ "voters": [{ "number": open.voters[0].number }], "handed": true });
    desk.does(0, "issue", &again).problem(409, "paper_issued");
    let again =
        json!({ "voters": [{ "number": open.voters[0].number }], "handed": true, "again": true });
    let second =
        desk.does(0, "issue", &again).ok(200)["papers"][0]["serial"].as_str().unwrap().to_owned();
    assert_eq!(desk.takes(&second, "sound").ok(200)["because"], "voted_on_paper");
    assert_eq!(open.turnout(), 2);

    // The log has the opening, one electronic ballot and one paper ballot, but no duplicates.
    assert_eq!(open.checkpoint().size, 3);
    let state = desk.state();
    assert_eq!(
        state["balance"],
        json!({ "printed": 6, "issued": 3, "unused": 3, "returned": 3, "outstanding": 0,
            "valid": 1, "void": 0, "duplicate": 2 })
    );
    assert_eq!(state["reasons"], json!({ "voted_electronically": 1, "voted_on_paper": 1 }));
}

fn a_paper_ballot_overrides_an_electronic_one_if_the_rules_say_so(server: &Server) {
    let desk = Desk::new(server, 3, &paper_override_rule(), 3);
    let open = &desk.open;
    let token = open.token(&desk.tellers[0], &open.voters[0]);
    open.cast(&token, &open.ballot(&open.voters[0], 0, 1), None).ok(201);
    let received = desk.votes(0);
    assert_eq!(
        (received["fate"].as_str(), received["replaces_ballot"].as_bool()),
        (Some("valid"), Some(true)),
        "{received}"
    );
    assert!(received["said"]["zh"].as_str().unwrap().contains("以纸质选票为准"), "{received}");

    // The service notifies the voter directly, rather than relying on the teller.
    is_told_of(server, "13804310000", "paper_accepted");
    // Later electronic ballots are rejected.
    open.cast(&token, &open.ballot(&open.voters[0], 1, 2), None).problem(409, "voted_on_paper");
    assert_eq!(open.turnout(), 1, "nobody counts twice");
}

fn paper_ballots_are_tracked_by_serial_from_issue_to_return(server: &Server) {
    let desk = Desk::new(server, 4, &[], 5);
    let chair = &desk.open.poll.chair;

    // Neither the chair nor an unappointed teller can handle paper ballots.
    let other = chair.add_staff(&desk.open.poll.community, "teller");
    other.post(&desk.path(""), &json!({ "count": 1 })).problem(403, "not_serving");
    chair.post(&desk.path(""), &json!({ "count": 1 })).problem(403, "forbidden");
    desk.does(0, "", &json!({ "count": 0 })).problem(422, "field_invalid");
    desk.does(0, "", &json!({ "count": 501 })).problem(422, "field_invalid");

    // Ballots can be issued to a whole building, but only once.
    let issued = desk.does(0, "issue", &json!({ "building": "1" })).ok(200);
    let papers = issued["papers"].as_array().unwrap();
    assert_eq!(papers.len(), 2, "{issued}");
    desk.does(0, "issue", &json!({ "building": "1" })).problem(409, "papers_complete");
    let nowhere = desk.does(0, "issue", &json!({ "building": "99" })).problem(422, "field_invalid");
    assert_eq!(
        (&nowhere["errors"][0]["pointer"], &nowhere["errors"][0]["code"]),
        (&json!("/building"), &json!("unknown"))
    );
    assert!(nowhere["errors"][0]["detail"].is_string(), "{nowhere}");

    // A serial is rejected if it belongs to another voter or was never printed.
    let listed = desk.tellers[0].get(&desk.path("list")).ok(200);
    let unused = listed["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|paper| paper["state"] == "unused")
        .unwrap()["serial"]
        .clone();
    let without = papers.iter().map(|paper| paper["number"].as_i64().unwrap()).collect::<Vec<_>>();
    let without = desk
        .open
        .voters
        .iter()
        .map(|voter| voter.number)
        .find(|number| !without.contains(number))
        .unwrap();
    let with = |serial: &Value| json!({ "voters": [{ "number": without, "serial": serial }] });
    desk.does(0, "issue", &with(&papers[0]["serial"])).problem(409, "paper_issued");
    let unknown = desk.does(0, "issue", &with(&json!("K7P4-92XD"))).problem(422, "field_invalid");
    assert_eq!(unknown["errors"][0]["pointer"], "/voters/0/serial");
    let one = desk.does(0, "issue", &with(&unused)).ok(200);
    assert_eq!(one["papers"][0]["serial"], unused);
    let everybody: Vec<Value> =
        desk.open.voters.iter().map(|voter| json!({ "number": voter.number })).collect();
    desk.does(0, "issue", &json!({ "voters": everybody, "again": true }))
        .problem(409, "papers_out");

    // Canvassers must be appointed to the poll, and can deliver only in their assigned buildings.
    let canvasser = chair.add_staff(&desk.open.poll.community, "canvasser");
    let paper = json!({ "serial": papers[0]["serial"] });
    canvasser.post(&desk.path("hand-over"), &paper).problem(403, "not_serving");
    desk.appoint(&canvasser, "canvasser").ok(204);
    canvasser.post(&desk.path("hand-over"), &paper).problem(403, "other_building");
    canvasser.get(&desk.path("")).problem(403, "forbidden");

    // Building names match however the chair spells them.
    let buildings = format!(
        "/api/v1/communities/{}/staff/{}/roles/canvasser/buildings",
        desk.open.poll.community, canvasser.id
    );
    chair.put(&buildings, "\"1\"", &json!({ "buildings": ["1号楼"] })).ok(200);
    let other = json!({ "serial": papers[1]["serial"] });
    assert_eq!(
        canvasser.post(&desk.path("hand-over"), &other).ok(200)["number"],
        papers[1]["number"]
    );
    assert_eq!(desk.does(1, "hand-over", &paper).ok(200)["number"], papers[0]["number"]);
    desk.does(1, "hand-over", &json!({ "serial": "K7P4-92XD" })).problem(404, "paper_unknown");

    // The teller who delivered a ballot cannot also receive it.
    let back = |teller, envelope: &str| {
        desk.does(teller, "return", &json!({ "serial": papers[0]["serial"], "envelope": envelope }))
    };
    back(1, "sound").problem(403, "paper_same_hand");
    let received = back(0, "unsigned").ok(200);
    assert_eq!(
        (received["fate"].as_str(), received["because"].as_str()),
        (Some("void"), Some("unsigned"))
    );
    back(0, "sound").problem(409, "paper_returned");

    // A voter can get a replacement ballot. The old one counts until the new one comes back.
    let serial = |answer: &Value| answer["papers"][0]["serial"].as_str().unwrap().to_owned();
    let again =
        |number: &Value| json!({ "voters": [{ "number": number }], "again": true, "handed": true });
    let newer = serial(&desk.does(0, "issue", &again(&papers[1]["number"])).ok(200));
    let old = desk
        .does(1, "return", &json!({ "serial": papers[1]["serial"], "envelope": "sound" }))
        .ok(200);
    assert_eq!(old["fate"], "valid");
    assert_eq!(desk.takes(&newer, "sound").ok(200)["fate"], "valid");
    assert_eq!(desk.state()["set_aside"], json!([papers[1]["serial"]]));

    // A ballot that was never issued cannot be returned.
    let left = desk.tellers[0].get(&desk.path("list")).ok(200);
    let left =
        left["items"].as_array().unwrap().iter().find(|paper| paper["state"] == "unused").unwrap()
            ["serial"]
            .clone();
    desk.takes(left.as_str().unwrap(), "sound").problem(409, "paper_not_issued");

    // A slip's serial is not accepted for a paper ballot.
    desk.takes(&desk.open.voters[0].serial, "sound").problem(404, "paper_unknown");
    let audit = chair
        .get(&format!("/api/v1/communities/{}/audit?limit=200", desk.open.poll.community))
        .text;
    for word in ["papers.printed", "papers.issued", "papers.handed_over", "papers.returned"] {
        assert!(audit.contains(word), "{word}");
    }
    assert!(!audit.contains(papers[0]["serial"].as_str().unwrap()));
}

fn nobody_receives_a_ballot_that_they_issued_or_delivered(server: &Server) {
    let desk = Desk::new(server, 4, &[], 4);
    // These ballots are labelled for a building but have not been delivered.
    let issued = desk.does(0, "issue", &json!({ "building": "1" })).ok(200);
    let serials: Vec<&str> = issued["papers"]
        .as_array()
        .unwrap()
        .iter()
        .map(|paper| paper["serial"].as_str().unwrap())
        .collect();
    let before = desk.open.checkpoint().size;
    let envelope = json!({ "serial": serials[0], "envelope": "sound" });
    desk.does(0, "return", &envelope).problem(403, "paper_same_hand");

    desk.does(1, "hand-over", &json!({ "serial": serials[0] })).ok(200);
    desk.takes(serials[0], "sound").problem(403, "paper_same_hand");
    assert_eq!(desk.open.checkpoint().size, before);
    assert_eq!(desk.state()["balance"]["returned"], 0);

    // A ballot delivered by someone else is valid. A void ballot needs no delivery record.
    desk.does(0, "hand-over", &json!({ "serial": serials[1] })).ok(200);
    assert_eq!(desk.takes(serials[1], "sound").ok(200)["fate"], "valid");
    let issued = desk.does(0, "issue", &json!({ "building": "2" })).ok(200);
    let torn = issued["papers"][0]["serial"].as_str().unwrap();
    assert_eq!(desk.takes(torn, "torn").ok(200)["fate"], "void");
}

fn two_tellers_count_independently_until_they_agree(server: &Server) {
    let mut desk = Desk::new(server, 5, &[], 6);
    let late = desk.gives(3);
    for voter in 0..3 {
        assert_eq!(desk.votes(voter)["fate"], "valid");
    }

    let all = desk.area(&[0, 1, 2]);
    let two = desk.area(&[0, 1]);
    let one = desk.area(&[0]);
    let all = weight(3, all);
    let two = weight(2, two);
    let one = weight(1, one);
    let areas = [[0, 1], [0, 2], [1, 2]].map(|pair| desk.area(&pair));
    let pile = [2, 3, 1, 0];
    desk.does(0, "tally", &tally(pile, &two, &all)).problem(409, "wrong_state");
    desk.closes();
    assert_eq!(desk.takes(&late, "sound").ok(200)["because"], "late");

    // Counts that contradict the records are rejected, as are impossible totals.
    let wrong =
        desk.does(0, "tally", &tally([1, 3, 1, 0], &two, &all)).problem(422, "field_invalid");
    assert_eq!(
        (&wrong["errors"][0]["pointer"], &wrong["errors"][0]["code"]),
        (&json!("/pile/unused"), &json!("unbalanced"))
    );
    let wrong =
        desk.does(0, "tally", &tally(pile, &weight(2, 1), &all)).problem(422, "field_invalid");
    assert_eq!(wrong["errors"][0]["pointer"], "/questions/0/options/0");

    // An error of 0.01 m² gives a total that is within range but matches no pair of voters.
    let slip = areas.iter().min().unwrap() + 1;
    assert!(areas.iter().any(|area| *area > slip) && !areas.contains(&slip), "{areas:?}");
    let wrong =
        desk.does(0, "tally", &tally(pile, &weight(2, slip), &all)).problem(422, "field_invalid");
    assert_eq!(
        (&wrong["errors"][0]["pointer"], &wrong["errors"][0]["code"]),
        (&json!("/questions/0/options/0"), &json!("impossible"))
    );
    desk.does(
        0,
        "tally",
        &json!({ "pile": { "unused": 2, "valid": 3, "void": 1, "duplicate": 0 }, "questions": [] }),
    )
    .problem(422, "field_invalid");

    // The second teller can see that the first has entered a tally, but not its figures.
    let entered = desk.does(0, "tally", &tally(pile, &two, &all)).ok(200);
    assert_eq!(
        (entered["entered"].as_array().unwrap().len(), &entered["agreed"]),
        (1, &json!(false))
    );
    desk.does(0, "tally", &tally(pile, &two, &all)).problem(409, "tally_given");
    desk.tellers[1].get(&desk.path("totals")).problem(409, "papers_not_agreed");
    assert!(!desk.tellers[1].get(&desk.path("")).text.contains(&two["area"].to_string()));
    desk.takes(&late, "sound").problem(409, "papers_counted");

    // The second teller miscounts. Both see which fields differ, without the values, and recount.
    let differs = desk.does(1, "tally", &tally(pile, &one, &all)).ok(200);
    assert_eq!((&differs["round"], &differs["agreed"]), (&json!(2), &json!(false)));
    let places = json!([
        "/0/options/0/people",
        "/0/options/0/area",
        "/0/options/1/people",
        "/0/options/1/area"
    ]);
    assert_eq!(differs["differences"], places);
    desk.does(1, "tally", &tally(pile, &two, &all)).ok(200);
    desk.scans(1, &photo(60, 40)).problem(409, "papers_not_agreed");
    let agreed = desk.does(0, "tally", &tally(pile, &two, &all)).ok(200);
    assert_eq!((&agreed["round"], &agreed["agreed"]), (&json!(2), &json!(true)));
    desk.does(1, "tally", &tally(pile, &two, &all)).problem(409, "papers_counted");
    let totals = desk.tellers[1].get(&desk.path("totals")).ok(200);

    // The totals can be printed for signing.
    let sheet = desk.tellers[1].get(&desk.path("sheet"));
    assert_static_page(&sheet);
    assert!(
        sheet.text.contains("是否选聘绿园物业")
            && sheet.text.contains("<tr><td>同意</td><td>2</td>"),
        "{}",
        sheet.text
    );
    assert_eq!(totals["questions"][0]["options"][0], two);
    let names: Vec<&str> = totals["tellers"]
        .as_array()
        .unwrap()
        .iter()
        .map(|teller| teller["name"].as_str().unwrap())
        .collect();
    assert_ne!(names[0], names[1]);

    // One teller uploads a scan of the signed sheet, and the other checks and seals it.
    desk.does(0, "seal", &json!({ "scan": "00" })).problem(409, "scan_missing");
    let scan = desk.scans(1, &photo(60, 40)).ok(200)["scan"].clone();
    desk.does(1, "seal", &json!({ "scan": scan })).problem(403, "paper_same_hand");
    desk.does(0, "seal", &json!({ "scan": "00" })).problem(412, "stale");
    let stored = desk.tellers[0].get(&desk.path("scan"));
    assert_eq!((stored.status, json!(Digest::of(&stored.bytes).to_string())), (200, scan.clone()));
    let before = desk.open.checkpoint().size;
    let sealed = desk.does(0, "seal", &json!({ "scan": scan })).ok(200);
    assert_eq!(sealed["sheet"].as_str().unwrap().len(), 64);
    assert_eq!(desk.open.checkpoint().size, before + 2, "the facts and the sheet");
    assert_eq!(desk.open.count_log_entries("linked_accounts"), 1, "the tellers were invited late");
    desk.does(0, "seal", &json!({ "scan": scan })).problem(409, "papers_counted");
    desk.scans(1, &photo(60, 40)).problem(409, "papers_counted");
    assert!(desk.state()["sealed_at"].is_string());

    // With no electronic ballots, the paper totals are the result.
    desk.open.count_comes_to("signing");
    desk.open.opens();
    let result = desk.open.verified_exact_result();
    let item = &result["certified"]["items"][0];
    assert_eq!((&item["options"][0]["paper"], &item["options"][0]["both"]), (&two, &two), "{item}");
    assert_eq!(
        (
            &result["certified"]["participation"]["paper"],
            &result["certified"]["participation"]["took_part"]
        ),
        (&all, &all)
    );
}

fn the_count_can_be_restarted_when_a_teller_falls_ill(server: &Server) {
    let mut desk = Desk::new(server, 3, &[], 4);
    desk.votes(0);
    let area = desk.area(&[0]);
    desk.closes();
    let totals = tally([3, 1, 0, 0], &weight(1, area), &weight(1, area));
    let reason = json!({ "reason": "计票人王芳住院，不能签字" });
    desk.does(0, "begin-anew", &reason).problem(409, "papers_not_agreed");
    for teller in [0, 1] {
        desk.does(teller, "tally", &totals).ok(200);
    }

    // The first teller uploaded the scan and so cannot seal it, but the second is in hospital.
    let scan = desk.scans(0, &photo(60, 40)).ok(200)["scan"].clone();
    desk.does(0, "seal", &json!({ "scan": scan })).problem(403, "paper_same_hand");
    let third = desk.open.poll.chair.add_staff(&desk.open.poll.community, "teller");
    third.post(&desk.path("begin-anew"), &reason).problem(403, "not_serving");
    desk.appoint(&third, "teller").ok(204);
    third.post(&desk.path("seal"), &json!({ "scan": scan })).problem(403, "counted_by_others");
    third.post(&desk.path("begin-anew"), &json!({ "reason": " " })).problem(422, "field_invalid");

    let begun = third.post(&desk.path("begin-anew"), &reason).ok(200);
    assert_eq!(
        (&begun["round"], &begun["agreed"], &begun["scan"]),
        (&json!(2), &json!(false), &Value::Null)
    );
    assert_eq!(begun["begun_anew"][0]["reason"], reason["reason"]);

    desk.tellers[1] = third;
    for teller in [1, 0] {
        desk.does(teller, "tally", &totals).ok(200);
    }
    let scan = desk.scans(0, &photo(60, 40)).ok(200)["scan"].clone();
    desk.does(1, "seal", &json!({ "scan": scan })).ok(200);
    desk.does(0, "begin-anew", &reason).problem(409, "papers_counted");
    desk.open.count_comes_to("signing");
}

stories!(
    only_outstanding_ballots_are_printed_and_they_do_not_name_the_voter,
    envelopes_stay_sealed_when_a_poll_is_cancelled,
    the_first_vote_counts_whether_paper_or_electronic,
    a_paper_ballot_overrides_an_electronic_one_if_the_rules_say_so,
    paper_ballots_are_tracked_by_serial_from_issue_to_return,
    nobody_receives_a_ballot_that_they_issued_or_delivered,
    two_tellers_count_independently_until_they_agree,
    the_count_can_be_restarted_when_a_teller_falls_ill
);

/// Checks that serials stay out of logs, errors, metrics and the database, and that counted areas
/// stay out of logs and metrics.
fn check_no_leaks(server: Server) {
    let mut desk = Desk::new(&server, 3, &[], 4);
    let serial = desk.gives(0);
    let mut errors =
        vec![desk.does(0, "return", &json!({ "serial": serial, "envelope": "sound" }))];
    desk.takes(&serial, "sound").ok(200);
    errors.push(desk.takes(&serial, "sound"));
    errors.push(desk.does(0, "return", &json!({ "serial": serial, "envelope": serial })));
    errors.push(desk.does(0, "hand-over", &json!({ "serial": serial, "extra": 1 })));

    let area = desk.area(&[0]);
    desk.closes();
    let tally = tally([3, 1, 0, 0], &weight(1, area), &weight(1, area));
    for teller in [0, 1] {
        desk.does(teller, "tally", &tally).ok(200);
    }

    let audit = desk.open.poll.read_audit().text;
    let metrics = server.get("/metrics").text;
    let plain = serial.replace('-', "");
    let what = [("serial", serial.as_str()), ("serial", plain.as_str())];
    for error in &errors {
        assert!(error.status >= 400, "{}", error.text);
        assert_not_leaked("an error", &error.text, &what);
    }
    assert!(audit.contains("papers.tallied"));
    for (place, text) in [("the audit log", &audit), ("the figures", &metrics)] {
        assert_not_leaked(place, text, &what);
        assert_not_leaked(place, text, &[("area that was counted", &format!(":{area}"))]);
    }
    if let Some(text) = server.raw_database() {
        assert_not_leaked("the database", &text, &what);
    }

    drop(desk);
    let log = server.stop_and_read_log();
    assert_not_leaked("the log", &log, &what);
    assert_not_leaked("the log", &log, &[("area that was counted", &format!(":{area}"))]);
    assert!(!log.contains("fault"), "{log}");
}

#[test]
fn no_paper_ballot_data_leaks_into_logs_errors_metrics_or_the_database_sqlite() {
    check_no_leaks(Server::spawn(None));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn no_paper_ballot_data_leaks_into_logs_errors_or_metrics_postgres() {
    check_no_leaks(Server::spawn(Some(Database::new())));
}

/// The teller must learn of the electronic ballot, or they would tell the voter that none existed.
#[test]
#[ignore = "needs PostgreSQL"]
fn a_paper_ballot_replaces_a_concurrent_electronic_ballot() {
    let server = Server::on_postgres();
    let desk = Desk::new(&server, 2, &paper_override_rule(), 2);
    let serial = desk.gives(0);
    let voter = &desk.open.voters[0];
    let poll = &desk.open.poll.poll;
    let credential = voter.credential.to_string();

    // Simulate a concurrent cast, which locks the log and records the voter's participation.
    let casts = format!("INSERT INTO participation VALUES ('{poll}', '{credential}', 1, 0, NULL)");
    let received = race_with_lock(
        &server,
        "UPDATE logs SET appended = appended",
        || desk.takes(&serial, "sound"),
        &casts,
    )
    .ok(200);
    assert_eq!(
        (received["fate"].as_str(), received["replaces_ballot"].as_bool()),
        (Some("valid"), Some(true)),
        "{received}"
    );
}

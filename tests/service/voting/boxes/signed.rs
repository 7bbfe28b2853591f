//! Signed paper ballots (记名), from the poll's setting to the filed result.

use super::{BOX, Team, Who};
use crate::builders::identity_checks::write_roll;
use crate::builders::read_list;
use crate::prelude::*;

/// Words that are wrong wherever ballots are signed.
const SECRET_WORDS: [&str; 8] = ["信封", "拆", "剪", "保密", "不记名", "推算", "nvelope", "deduce"];

fn poll_body(settings: &Value) -> Value {
    let item = json!({ "type": "matter", "subject": "other_major", "title": "是否修水泵" });
    let mut body = json!({ "title": "业主大会", "items": [item] });
    body.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
    body
}

fn signed() -> Value {
    json!({ "paper_only": true, "ballot": "signed" })
}

fn create_draft<'s>(server: &'s Server, place: &str, settings: &Value) -> Announced<'s> {
    PollBuilder::new(server).place(place).roll(&write_roll(4)).body(&poll_body(settings)).draft()
}

fn edit(poll: &Announced<'_>, settings: &Value) -> Answer {
    poll.chair.put(&poll.path, &poll.chair.get(&poll.path).etag(), &poll_body(settings))
}

fn publish_roll(poll: &Announced<'_>) {
    let timeline = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
    poll.step("publish-roll", &json!({ "roll_version": timeline["next"]["roll_version"] }));
}

fn announce<'s>(server: &'s Server, place: &str, settings: &Value) -> Team<'s> {
    let poll = create_draft(server, place, settings);
    publish_roll(&poll);

    let issue = json!({ "box_names": [BOX], "handed": true });
    Team::announce_poll(server, poll, 4, issue, |poll| poll.prepares())
}

fn read_method(poll: &Value) -> (bool, &str) {
    (poll["paper_only"] == true, poll["ballot"].as_str().unwrap_or("secret"))
}

fn print_ballots(team: &Team<'_>) -> String {
    let page = team.post(Who::Issuer, "forms", &json!({ "building": "1" }));
    assert_eq!(page.status, 200, "{}", page.text);
    page.text
}

fn draft_meeting_notice(team: &Team<'_>) -> String {
    let body = json!({ "kind": "meeting" });
    team.person(Who::Chair).post(&team.path("notices"), &body).ok(201).to_string()
}

#[track_caller]
fn assert_suits_signed_ballots(text: &str) {
    for word in SECRET_WORDS {
        assert!(!text.contains(word), "found {word} in {text}");
    }
}

fn signed_ballots_need_a_paper_only_draft(server: &Server) {
    let poll = create_draft(server, "jilin", &json!({}));
    assert_eq!(read_method(&poll.chair.get(&poll.path).ok(200)), (false, "secret"));

    let refusal = edit(&poll, &json!({ "ballot": "signed" })).problem(422, "field_invalid");
    assert_eq!(refusal["errors"][0]["pointer"], "/ballot");
    assert_eq!(refusal["errors"][0]["code"], "not_paper_only");

    assert_eq!(read_method(&edit(&poll, &signed()).ok(200)), (true, "signed"));
    publish_roll(&poll);

    let refusal = edit(&poll, &json!({ "ballot": "secret" })).problem(422, "field_invalid");
    assert_eq!(refusal["errors"][0]["code"], "fixed");
    assert_eq!(read_method(&edit(&poll, &signed()).ok(200)), (true, "signed"));
}

fn a_new_poll_has_the_method_of_its_place_unless_it_asks_otherwise(server: &Server) {
    for (place, settings, expected) in [
        ("guangdong", json!({}), (true, "signed")),
        ("jilin-changchun", json!({}), (true, "signed")),
        ("jilin-changchun", json!({ "ballot": "secret" }), (true, "secret")),
        ("jilin-changchun", json!({ "paper_only": false }), (false, "secret")),
        ("beijing", json!({}), (true, "secret")),
        ("shanghai", json!({}), (false, "secret")),
    ] {
        let poll = create_draft(server, place, &settings);
        assert_eq!(read_method(&edit(&poll, &json!({})).ok(200)), expected, "{place} {settings}");
    }
}

fn ballots_stay_signed_until_phones_are_allowed(server: &Server) {
    let poll = create_draft(server, "guangxi", &signed());
    let kept = edit(&poll, &json!({ "paper_only": true })).ok(200);
    assert_eq!((read_method(&kept), &kept["posts_choices"]), ((true, "signed"), &json!(true)));

    edit(&poll, &json!({ "paper_only": false, "ballot": "signed" })).problem(422, "field_invalid");
    let changed = edit(&poll, &json!({ "paper_only": false })).ok(200);
    assert_eq!(read_method(&changed), (false, "secret"));
    assert_eq!(changed.get("posts_choices"), None);
    assert_eq!(read_method(&edit(&poll, &json!({ "paper_only": true })).ok(200)), (true, "secret"));
}

fn later_polls_keep_signed_ballots_unless_asked_otherwise(server: &Server) {
    let poll = create_draft(server, "national", &signed());
    publish_roll(&poll);

    for (settings, expected) in [
        (json!({}), (true, "signed")),
        (json!({ "paper_only": true }), (true, "signed")),
        (json!({ "paper_only": true, "ballot": "secret" }), (true, "secret")),
        (json!({ "paper_only": false }), (false, "secret")),
    ] {
        let next = poll.chair.post(&format!("{}/next", poll.path), &poll_body(&settings)).ok(201);
        assert_eq!(read_method(&next), expected, "{settings}");
    }

    poll.step("cancel", &json!({ "reason": "名册有误" }));
    let again = poll.chair.request("POST", &format!("{}/begin-again", poll.path)).send().ok(201);
    assert_eq!(read_method(&again), (true, "signed"));
}

fn owners_are_told_if_their_choices_will_be_posted(server: &Server) {
    let mut team = announce(server, "guangxi", &signed());
    for text in [print_ballots(&team), draft_meeting_notice(&team)] {
        assert!(
            text.contains("计票人会看到您的选择；按当地规定，每户的选择还要张贴公布"),
            "{text}"
        );
    }

    // Staff are reminded for as long as the result is on display.
    team.begin_voting();
    team.end_voting(1);
    team.empty_full_box();
    team.finish(4, &[]);
    let warnings =
        || team.person(Who::Chair).get(&team.path("road")).ok(200)["warnings"].to_string();
    assert!(warnings().contains("choices_to_post"), "{}", warnings());
    team.open.step("publish-result").ok(200);
    assert!(warnings().contains("choices_to_post"), "{}", warnings());

    let tasks = read_list(team.person(Who::Chair), &team.open.poll.community);
    let is_result =
        |task: &&Value| task["screen"].as_str().is_some_and(|to| to.ends_with("result"));
    let mut posting = tasks["tasks"].as_array().unwrap().iter().filter(is_result);
    assert!(posting.any(|task| task["hint"].to_string().contains("按房号另抄一份名单")), "{tasks}");
}

fn a_signed_election_never_mentions_envelopes_or_secrecy(server: &Server) {
    let mut team = announce(server, "jilin-changchun", &signed());
    let package = server.get(&team.open.path("package.json")).text;
    assert!(package.contains(r#""ballot":"signed""#), "{package}");

    for text in [print_ballots(&team), draft_meeting_notice(&team)] {
        assert!(
            text.contains("计票人会看到您的选择。别人从公布的合计也可能看出来。")
                && !text.contains("每户的选择"),
            "{text}"
        );
        assert_suits_signed_ballots(&text);
    }

    team.begin_voting();
    let counting = json!({ "kind": "counting" });
    let counting = team.person(Who::Chair).post(&team.path("notices"), &counting).ok(201);
    assert!(counting.to_string().contains("等，按当地规定不少于 5 名业主。"), "{counting}");

    let mut instructions = vec![team.receive(&team.serials[0], "sound")];
    team.end_voting(1);
    team.confirm(&team.seal(BOX, 4));
    for (serial, condition) in team.serials.iter().zip(["sound", "sound", "sound", "torn"]) {
        instructions.push(team.scan(BOX, serial, condition));
    }
    for answer in instructions {
        assert_suits_signed_ballots(&answer.ok(200)["said"].to_string());
    }

    team.finish(3, &["本次是记名投票", "有 1 张选票没有计入，因为已经破损"]);

    let chair = team.person(Who::Chair);
    for name in ["boxes", "minutes", "details", "summary", "whereabouts", "checklist"] {
        let sheet = chair.get(&team.path(&format!("sheets/{name}")));
        assert_eq!(sheet.status, 200, "{name}: {}", sheet.text);
        assert_suits_signed_ballots(&sheet.text);
    }

    // A named vote is not secret, so its exact areas may be posted.
    let [poster, summary] =
        ["poster", "summary"].map(|name| chair.get(&team.path(&format!("sheets/{name}"))).text);
    assert!(poster.contains("\u{a0}㎡") && !poster.contains("精确面积"), "{poster}");
    assert!(!summary.contains("不得张贴"), "{summary}");

    let record = server.folder().join("signed.zip");
    std::fs::write(&record, server.get(&team.open.path("record")).bytes).unwrap();
    let report = program(&["verify", record.to_str().unwrap()]).ok();
    assert!(report.contains("3 by a signature on the ballot"), "{report}");
    assert_suits_signed_ballots(&report);

    let public = |route: &str| server.get(&team.open.path(route));
    assert!(public("record").bytes == team.open.download_full_record());
    assert_eq!(["area.bel", "opening/area.json"].map(|route| public(route).status), [200; 2]);
    assert_eq!(
        public("certificate.jws?exact=true").text,
        chair.get(&team.path("certificate.jws")).text
    );
}

fn everybody_may_read_the_exact_areas_of_signed_ballots(server: &Server) {
    let mut team = announce(server, "jilin-changchun", &signed());
    team.begin_voting();
    team.end_voting(1);
    team.empty_full_box();
    team.finish(4, &[]);

    let result = team.open.public_result();
    assert_eq!(result["edition"], "full");
    assert_eq!(result["certified"]["items"][0]["options"][0]["both"]["area"], 32_000);
    assert_eq!(result, team.open.exact_result());

    let member = team.person(Who::Chair).add_staff(&team.open.poll.community, "member");
    member.get(&team.path("papers/totals")).ok(200);
}

fn five_tellers_can_sign_the_tally_sheet_for_secret_ballots_too(server: &Server) {
    let mut team = announce(server, "jilin-changchun", &json!({ "ballot": "secret" }));
    assert!(print_ballots(&team).contains("剪下贴在信封上"));

    team.begin_voting();
    team.end_voting(1);
    team.empty_full_box();
    team.finish(4, &[]);

    let sheet = team.person(Who::Issuer).get(&team.path("papers/sheet")).text;
    assert!(sheet.contains("计票人应有 5 至 11 名"), "{sheet}");
    assert_eq!(sheet.matches("<p>计票人").count(), 11, "{sheet}");
}

stories!(
    signed_ballots_need_a_paper_only_draft,
    a_new_poll_has_the_method_of_its_place_unless_it_asks_otherwise,
    ballots_stay_signed_until_phones_are_allowed,
    later_polls_keep_signed_ballots_unless_asked_otherwise,
    owners_are_told_if_their_choices_will_be_posted,
    a_signed_election_never_mentions_envelopes_or_secrecy,
    everybody_may_read_the_exact_areas_of_signed_ballots,
    five_tellers_can_sign_the_tally_sheet_for_secret_ballots_too,
);

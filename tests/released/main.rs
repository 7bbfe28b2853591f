//! Checks that data stored by each release can still be read and that its polls can be completed.
//! This covers databases on both engines, secrets, trustee keys, external credentials, records,
//! receipts and checkpoints. `README.md` explains where the fixtures come from.
//!
//! The tests use only HTTP and the command line, as a client of that release would.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a test may panic"
)]

mod accounts;
mod after_publication;
#[path = "../service/support/cluster.rs"]
#[expect(dead_code, reason = "other tests disturb the database")]
mod cluster;
mod community;
mod content;
mod counts;
mod envelopes;
mod erasure;
mod failed_jobs;
mod first_meetings;
mod homes;
mod json_output;
mod misdated;
mod output;
#[path = "../vectors/pack.rs"]
mod pack;
mod paper_counts;
mod paper_only;
mod poll;
mod releases;
mod restore;
mod service;
mod spreadsheets;
mod staff;
mod stages;
mod stored;
mod take_downs;
mod team;
mod ties;
#[path = "../service/support/totp.rs"]
mod totp;
mod upgrade;
#[path = "../service/support/webhook_receiver.rs"]
#[expect(dead_code, reason = "other tests script its replies")]
mod webhook_receiver;
mod webhooks;
mod wrong_clocks;

use std::io::{Cursor, Read as _};

use serde_json::{Value, json};

use crate::homes::stored_ticks_requests_and_visits_are_in_the_list_of_homes;
use crate::json_output::vote_json_output_matches_the_release;
use crate::paper_counts::{
    a_corrected_result_keeps_its_record_and_becomes_final,
    a_half_typed_paper_count_can_be_finished, a_proposed_recount_can_be_confirmed_and_held,
    a_running_recount_keeps_the_first_counters_totals,
};
use crate::service::{DAY, yepiao};
use crate::spreadsheets::spreadsheets_keep_their_headings;
use crate::ties::{
    a_count_of_signed_ballots_can_be_finished, a_tied_seat_can_be_put_to_a_new_vote,
    an_annulment_still_holds_and_can_be_revoked,
};
use crate::upgrade::opened;
use accounts::an_authenticator_app_still_guards_its_account;
use community::governance_work_continues_after_an_upgrade;
use first_meetings::only_an_unstated_first_meeting_is_taken_from_the_title;
use misdated::{
    a_final_result_with_a_misdated_recount_stays_final, a_misdated_recount_gets_a_valid_record,
    a_stuck_count_finishes_and_can_be_recounted, a_stuck_log_only_grows,
    misdated_totals_can_be_sealed, trustees_can_decrypt_a_stuck_count,
};
use paper_only::a_running_paper_only_poll_can_be_completed;
use poll::{Poll, Trustee};
use releases::{
    B8D6329, C2E1700F8, C4C015CE7, C77508635, C77508635_STAGES, CA8683CD, D4BFE4E6,
    D4BFE4E6_MISDATED, E0D8F23, RELEASES,
};
use restore::a_backup_of_an_open_poll_is_restored_with_every_row;
use stages::the_poll_elects_its_committee;
use stored::Stored;
use team::{
    advance_checks_and_the_teams_keys_still_work, the_team_reviews_waiting_nomination_forms,
};

/// The chair edits the agenda and announces the meeting, and an owner votes.
fn a_poll_with_a_published_roll_can_proceed_to_voting(stored: &Stored) {
    let service = opened(stored);
    let poll = Poll::new(&service, stored.folder());
    assert_eq!(poll.state(), "roll_published");

    let matter =
        json!({ "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" });
    poll.chair.change("PUT", &poll.path(""), &json!({ "title": "业主大会", "items": [matter] }));
    service.wait(10 * DAY);
    let [opens, closes] = [16, 24]
        .map(|days| (service.now() + jiff::SignedDuration::from_secs(days * DAY)).to_string());
    poll.chair.change("POST", &poll.path("announce"), &json!({ "opens": opens, "closes": closes }));

    poll.chair.post(
        &poll.path("voters"),
        &json!({ "made_by": "service", "because": "业主同意由系统制作" }),
    );
    poll.makes_keys(&["街道办事处", "社区居民委员会"]);
    poll.hangs_out_notice();
    poll.chair.post(&poll.path("opening"), &json!({}));
    let slips = poll.slips();
    assert_eq!(slips.len(), stored.release.voters);

    let teller = poll.tellers[0].get("/api/v1/me")["id"].as_str().unwrap().to_owned();
    poll.chair.send("PUT", &poll.path(&format!("staff/{teller}/roles/teller")), &[], b"");

    service.wait(16 * DAY + 60);
    poll.comes_to("open");
    poll.votes(slips[0]["link"].as_str().unwrap(), "new-receipt");
    assert_eq!(poll.turnout(), 1);
    // This version announced the poll, so its notice says what staff see.
    assert_eq!(poll.chair.get(&poll.path("homes/summary"))["states"]["took_part"], 1);
}

/// An owner votes with a slip that the release printed, paper ballots arrive, and the trustees
/// decrypt the totals with their old keys.
fn an_open_poll_can_be_completed_and_counted(stored: &Stored) {
    let service = opened(stored);
    let poll = Poll::new(&service, stored.folder());
    let voted = stored.release.early_turnout;
    assert_eq!((poll.state().as_str(), poll.turnout()), ("open", voted));
    poll.assert_receipt_verifies("receipt", &[]);

    let slip = stored.text("slip");
    let slips = poll.slips();
    let place = slips
        .iter()
        .position(|printed| printed["link"] == slip.trim())
        .expect("the same slips are printed again");
    poll.votes(slip.trim(), "new-receipt");
    poll.assert_receipt_verifies("new-receipt", &[]);
    assert_eq!(poll.turnout(), voted + 1);
    homes::assert_participation_is_hidden(&poll);

    // Return paper ballots from two new voters and from one who has voted online.
    let [first, second] = stored.release.absent.map(|place| &slips[place]);
    let area =
        poll.returns_papers(&[(first, "valid"), (second, "valid"), (&slips[place], "duplicate")]);

    poll.closes();
    poll.counts_papers(2, area);
    let trustees = [1, 3].map(|place| Trustee { place, key: format!("keys/trustee{place}") });
    poll.opens_sums(&trustees);

    poll.downloads_record("result.zip");
    let verified = ["verify", "result.zip", "--json", "--receipt", "receipt"];
    let verified: Value = serde_json::from_str(&yepiao(stored.folder(), &verified)).unwrap();
    let took_part = |way: &str| verified["participation"][way]["people"].as_u64().unwrap();
    assert_eq!((took_part("electronic"), took_part("paper")), (voted + 1, 2));
    assert_eq!(verified["receipt"]["fate"], "counts");
}

/// Objections are answered and the result becomes final. The record must match the copy that people
/// already downloaded.
fn a_published_result_can_be_finalised_and_filed(stored: &Stored) {
    let service = opened(stored);
    let poll = Poll::new(&service, stored.folder());
    assert_eq!((poll.state().as_str(), poll.turnout()), ("published", stored.release.turnout));
    poll.assert_receipt_verifies("receipt", &["--checkpoint", "head"]);

    let answer = json!({ "decision": "rejected", "summary": "已核对", "answer": "已核对，没有改变。",
        "disputed": { "people": 1, "area_centi_m2": 8000 } });
    let objections = poll.chair.get(&poll.path("objections"));
    for objection in objections["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|objection| objection["answer"].is_null())
    {
        let answers = poll.path(&format!("objections/{}/answer", objection["number"]));
        let etag = format!("\"{}\"", objection["version"]);
        poll.chair.request("PUT", &answers, &[("If-Match", &etag)], answer.to_string().as_bytes());
    }

    service.wait(9 * DAY);
    poll.comes_to("final");
    poll.downloads_record("today.zip");
    let seen = |record: &str| {
        let said = yepiao(stored.folder(), &["verify", record, "--json"]);
        let mut said: Value = serde_json::from_str(&said).unwrap();
        said["file"] = Value::Null;
        said
    };
    // Every file in it has the same digest.
    assert_eq!(seen("today.zip"), seen("record.zip"));

    poll.chair.change("POST", &poll.path("file"), &Value::Null);
    assert_eq!(poll.state(), "filed");
}

/// Visits, the proxy, the box opening and the correspondence with the office are unchanged. Their
/// encrypted parts appear in the bundle until they are erased.
fn a_filed_poll_can_be_exported_and_later_erased(stored: &Stored) {
    let service = opened(stored);
    let poll = Poll::new(&service, stored.folder());
    assert_eq!(poll.state(), "filed");

    let mut answers: Value = serde_json::from_str(&stored.release.output("answers.json")).unwrap();
    if let Some(doors) = answers.as_object_mut().unwrap().remove("doors") {
        homes::assert_doors_are_listed(&poll, doors);
    }
    for (path, old) in answers.as_object().unwrap() {
        let found = json_output::differences(old, &poll.chair.get(&poll.path(path)));
        assert!(found.is_empty(), "{path}:\n{}", found.join("\n"));
    }

    let mut bundle =
        zip::ZipArchive::new(Cursor::new(poll.chair.download(&poll.path("filing/bundle"))))
            .unwrap();
    let mut all = Vec::new();
    for index in 0..bundle.len() {
        bundle.by_index(index).unwrap().read_to_end(&mut all).unwrap();
    }
    let all = String::from_utf8_lossy(&all);
    for text in ["丁小雨", "M20 150L580 160", "司马代理", "见证甲", "会议正常进行"]
    {
        assert!(all.contains(text), "{text}");
    }

    // In `b8d6329` the election was final before there were terms.
    let terms = poll.community_path("terms");
    let term = service::waits("the term", || poll.chair.get(&terms)["items"].get(0).cloned());
    assert!(term["poll"] == poll.id.as_str() && term["members"][0]["unit"].is_object(), "{term}");

    erasure::years_later_only_the_result_is_left(stored, &service, &poll);
}

/// Declares a release's tests for both SQLite and PostgreSQL.
macro_rules! stories {
    ($module:ident, $release:ident: $($story:ident: $state:literal,)*) => {
        mod $module {
            $(
                mod $story {
                    use crate::{Stored, $release};

                    #[test]
                    fn sqlite() {
                        crate::$story(&Stored::on_sqlite(&$release, $state));
                    }

                    #[test]
                    #[ignore = "needs PostgreSQL"]
                    fn postgres() {
                        crate::$story(&Stored::on_postgres(&$release, $state));
                    }
                }
            )*
        }
    };
}

stories! {
    e0d8f23, E0D8F23:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
}

stories! {
    b8d6329, B8D6329:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
    a_filed_poll_can_be_exported_and_later_erased: "filed",
}

stories! {
    c2e1700f8, C2E1700F8:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
    a_filed_poll_can_be_exported_and_later_erased: "filed",
    governance_work_continues_after_an_upgrade: "estate",
}

stories! {
    c77508635, C77508635:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
    a_filed_poll_can_be_exported_and_later_erased: "filed",
    governance_work_continues_after_an_upgrade: "estate",
}

stories! { c77508635_draft, C77508635_STAGES: the_poll_elects_its_committee: "draft", }
stories! {
    c77508635_roll_published, C77508635_STAGES:
    the_poll_elects_its_committee: "roll_published",
}
stories! { c77508635_nominating, C77508635_STAGES: the_poll_elects_its_committee: "nominating", }
stories! {
    c77508635_candidates_published, C77508635_STAGES:
    the_poll_elects_its_committee: "candidates_published",
}
stories! { c77508635_announced, C77508635_STAGES: the_poll_elects_its_committee: "announced", }
stories! { c77508635_closed, C77508635_STAGES: the_poll_elects_its_committee: "closed", }
stories! { c77508635_counted, C77508635_STAGES: the_poll_elects_its_committee: "counted", }
stories! { c77508635_final, C77508635_STAGES: the_poll_elects_its_committee: "final", }

stories! {
    ca8683cd, CA8683CD:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
    a_filed_poll_can_be_exported_and_later_erased: "filed",
    governance_work_continues_after_an_upgrade: "estate",
    the_team_reviews_waiting_nomination_forms: "team_nominating",
    advance_checks_and_the_teams_keys_still_work: "team_open",
    a_running_paper_only_poll_can_be_completed: "paper_only",
    spreadsheets_keep_their_headings: "exports",
    vote_json_output_matches_the_release: "open",
}

stories! { ca8683cd_draft, CA8683CD: the_poll_elects_its_committee: "draft", }
stories! {
    ca8683cd_roll_published, CA8683CD:
    the_poll_elects_its_committee: "roll_published",
}
stories! { ca8683cd_nominating, CA8683CD: the_poll_elects_its_committee: "nominating", }
stories! {
    ca8683cd_candidates_published, CA8683CD:
    the_poll_elects_its_committee: "candidates_published",
}
stories! { ca8683cd_announced, CA8683CD: the_poll_elects_its_committee: "announced", }
stories! { ca8683cd_closed, CA8683CD: the_poll_elects_its_committee: "closed", }
stories! { ca8683cd_counted, CA8683CD: the_poll_elects_its_committee: "counted", }
stories! { ca8683cd_final, CA8683CD: the_poll_elects_its_committee: "final", }

stories! {
    d4bfe4e6, D4BFE4E6:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
    a_filed_poll_can_be_exported_and_later_erased: "filed",
    governance_work_continues_after_an_upgrade: "estate",
    the_team_reviews_waiting_nomination_forms: "team_nominating",
    advance_checks_and_the_teams_keys_still_work: "team_open",
    a_running_paper_only_poll_can_be_completed: "paper_only",
    spreadsheets_keep_their_headings: "exports",
    vote_json_output_matches_the_release: "open",
    a_half_typed_paper_count_can_be_finished: "counting",
    a_proposed_recount_can_be_confirmed_and_held: "ruling_proposed",
    a_running_recount_keeps_the_first_counters_totals: "recounting",
    a_corrected_result_keeps_its_record_and_becomes_final: "recounted",
    an_authenticator_app_still_guards_its_account: "authenticator",
}

stories! {
    d4bfe4e6_misdated, D4BFE4E6_MISDATED:
    trustees_can_decrypt_a_stuck_count: "misdated_ahead",
    a_stuck_log_only_grows: "misdated_behind",
    a_stuck_count_finishes_and_can_be_recounted: "misdated_sealed",
    misdated_totals_can_be_sealed: "misdated_unsealed",
    a_misdated_recount_gets_a_valid_record: "misdated_recount",
    a_final_result_with_a_misdated_recount_stays_final: "misdated_final",
}

stories! { d4bfe4e6_draft, D4BFE4E6: the_poll_elects_its_committee: "draft", }
stories! {
    d4bfe4e6_roll_published, D4BFE4E6:
    the_poll_elects_its_committee: "roll_published",
}
stories! { d4bfe4e6_nominating, D4BFE4E6: the_poll_elects_its_committee: "nominating", }
stories! {
    d4bfe4e6_candidates_published, D4BFE4E6:
    the_poll_elects_its_committee: "candidates_published",
}
stories! { d4bfe4e6_announced, D4BFE4E6: the_poll_elects_its_committee: "announced", }
stories! { d4bfe4e6_closed, D4BFE4E6: the_poll_elects_its_committee: "closed", }
stories! { d4bfe4e6_counted, D4BFE4E6: the_poll_elects_its_committee: "counted", }
stories! { d4bfe4e6_final, D4BFE4E6: the_poll_elects_its_committee: "final", }

stories! {
    c4c015ce7, C4C015CE7:
    an_open_poll_can_be_completed_and_counted: "open",
    a_backup_of_an_open_poll_is_restored_with_every_row: "open",
    a_poll_with_a_published_roll_can_proceed_to_voting: "roll_published",
    a_published_result_can_be_finalised_and_filed: "published",
    a_filed_poll_can_be_exported_and_later_erased: "filed",
    governance_work_continues_after_an_upgrade: "estate",
    the_team_reviews_waiting_nomination_forms: "team_nominating",
    advance_checks_and_the_teams_keys_still_work: "team_open",
    a_running_paper_only_poll_can_be_completed: "paper_only",
    spreadsheets_keep_their_headings: "exports",
    vote_json_output_matches_the_release: "open",
    a_half_typed_paper_count_can_be_finished: "counting",
    a_proposed_recount_can_be_confirmed_and_held: "ruling_proposed",
    a_running_recount_keeps_the_first_counters_totals: "recounting",
    a_corrected_result_keeps_its_record_and_becomes_final: "recounted",
    an_authenticator_app_still_guards_its_account: "authenticator",
    a_count_of_signed_ballots_can_be_finished: "signed_counting",
    a_tied_seat_can_be_put_to_a_new_vote: "tied",
    an_annulment_still_holds_and_can_be_revoked: "annulled",
}

stories! {
    c4c015ce7_draft, C4C015CE7:
    the_poll_elects_its_committee: "draft",
    only_an_unstated_first_meeting_is_taken_from_the_title: "draft",
}
stories! {
    c4c015ce7_roll_published, C4C015CE7:
    the_poll_elects_its_committee: "roll_published",
}
stories! {
    c4c015ce7_homes, C4C015CE7:
    stored_ticks_requests_and_visits_are_in_the_list_of_homes: "open",
}
stories! { c4c015ce7_nominating, C4C015CE7: the_poll_elects_its_committee: "nominating", }
stories! {
    c4c015ce7_candidates_published, C4C015CE7:
    the_poll_elects_its_committee: "candidates_published",
}
stories! { c4c015ce7_announced, C4C015CE7: the_poll_elects_its_committee: "announced", }
stories! { c4c015ce7_closed, C4C015CE7: the_poll_elects_its_committee: "closed", }
stories! { c4c015ce7_counted, C4C015CE7: the_poll_elects_its_committee: "counted", }
stories! { c4c015ce7_final, C4C015CE7: the_poll_elects_its_committee: "final", }

#[test]
fn credentials_made_outside_the_service_are_read() {
    for release in RELEASES {
        let folder = stored::unpacked(release);
        // The slips made from the authority's private list must match the public credentials given
        // to the service.
        let poll = ["--weborigin", "https://vote.example.cn", "--uuid", "UwXzmBYkGiBN1Wv6b1BfCc"];
        let private = [
            "--private",
            "authority/credentials.age",
            "--passphrase-file",
            "authority/passphrase",
            "--out",
            "slips.csv",
        ];
        yepiao(folder.path(), &[&["credentials", "slips"], poll.as_slice(), &private].concat());

        let slips = std::fs::read_to_string(folder.path().join("slips.csv")).unwrap();
        assert_eq!(slips.lines().next(), Some("room,name,serial,link"));

        let points: Value = serde_json::from_slice(
            &std::fs::read(folder.path().join("authority/points.json")).unwrap(),
        )
        .unwrap();
        let points: Vec<&str> = points["points"]
            .as_array()
            .unwrap()
            .iter()
            .map(|point| point["point"].as_str().unwrap())
            .collect();
        let links = slips.lines().skip(1).map(|slip| slip.rsplit(',').next().unwrap());
        let own: Vec<String> = links.map(poll::public_half).collect();
        assert_eq!(own, points);
    }
}

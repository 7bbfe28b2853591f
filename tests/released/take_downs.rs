//! Scripts written for 0.5.0 expect the evidence of a notice to verify after a take-down.

use serde_json::{Value, json};

use super::poll::Poll;
use super::releases::CA8683CD;
use super::service::program;
use super::stored::Stored;
use super::upgrade::opened;

#[test]
fn a_take_down_makes_evidence_incomplete_only_if_it_could_concern_a_vote() {
    let stored = Stored::on_sqlite(&CA8683CD, "estate");
    let service = opened(&stored);
    let poll = Poll::new(&service, stored.folder());
    let board = poll.community_path("board");

    for (kind, exit_code) in [("notice", 0), ("decision", 3)] {
        let entry = json!({ "kind": kind, "title": "东门钥匙", "text": "由司马先生保管。" });
        let id = poll.chair.post(&board, &entry)["id"].as_str().unwrap().to_owned();
        let take_down =
            json!({ "subject": "entry", "id": id, "ground": "personal_data", "scope": "text" });
        poll.chair.post(&poll.community_path("take-downs"), &take_down);

        let evidence = format!("{board}/{id}/evidence").replace("/v1/", "/v1/public/");
        std::fs::write(stored.folder().join("entry.zip"), service.get(&evidence)).unwrap();
        let output = program(stored.folder(), &["verify", "entry.zip", "--json"]).output().unwrap();

        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(output.status.code(), Some(exit_code), "{report}");
        assert_eq!(report["warnings"][0]["code"], "entry_omitted");
    }
}

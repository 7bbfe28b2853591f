//! Tests of proxies, envelopes from sealed boxes, and the filing bundle.

mod afterwards;
mod box_photos;
mod bundle;
mod editions;
mod mandates;
mod sealed_boxes;

use crate::builders::Desk;
use crate::prelude::*;
use crate::support::pictures::PAPER;

impl Desk<'_> {
    fn poll_path(&self, rest: &str) -> String {
        format!("{}/{rest}", self.open.poll.path)
    }

    fn upload_document(&self, person: &Person<'_>, folder: &str) -> Answer {
        person
            .request("POST", &self.poll_path(&format!("documents/{folder}")))
            .raw("application/pdf", PAPER.as_bytes())
            .send()
    }

    fn box_opening(&self) -> Value {
        json!({ "opened_at": self.server.now().to_string(), "place": "<b>活动室", "boxes": "1号箱", "witnesses": ["见证甲", "见证乙"],
            "seals_intact": true, "remark": "" })
    }

    /// Has both tellers enter and seal the tally and the trustees decrypt. Returns the verified
    /// result.
    fn count_and_decrypt(&mut self, tally: &Value) -> Value {
        for teller in 0..2 {
            self.does(teller, "tally", tally).ok(200);
        }
        self.does(1, "seal", &self.scans(0, PAPER.as_bytes()).ok(200)).ok(200);
        self.open.count_comes_to("signing");
        self.open.opens();
        self.open.verified_exact_result()
    }
}

/// Returns a copy of `body` with some fields replaced.
fn with_fields(body: &Value, changes: &Value) -> Value {
    let mut body = body.clone();
    body.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    body
}

#[track_caller]
fn assert_invalid_field(answer: &Answer, pointer: &str) {
    assert_eq!(answer.problem(422, "field_invalid")["errors"][0]["pointer"], pointer);
}

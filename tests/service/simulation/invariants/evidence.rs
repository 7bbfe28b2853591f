//! Runs the verifier, and finds particular facts in its report.

use serde_json::Value;

use crate::simulation::client::{Actor, items};
use crate::simulation::failure::Invariant;
use crate::simulation::run::Run;
use crate::support::server::program;

/// A record that has passed, and need not be verified again.
pub(in crate::simulation) struct Verified {
    record: Vec<u8>,
    report: Value,
}

impl Run<'_> {
    pub(super) fn download_record(&self) -> Vec<u8> {
        // An old record is for staff only, and its route takes an expired session for a visitor.
        self.client.get(Actor::Chair, "/api/v1/me");
        let download = self.client.get(Actor::Chair, &self.public_path("/record"));

        Invariant::ViewsAgree.require(download.is_ok(), "a result has no record", &download.body);
        download.bytes
    }

    /// Returns the output of `yepiao verify --json` for the poll's current public record.
    pub(super) fn verify_record(&mut self) -> Value {
        let record = self.download_record();
        self.verify(record)
    }

    /// Like [`Self::verify_record`], for the record with exact areas.
    pub(super) fn verify_full_record(&mut self) -> Value {
        let download = self.client.get(Actor::Chair, &self.poll_path("/record"));
        let symptom = "a result has no full record";
        Invariant::ViewsAgree.require(download.is_ok(), symptom, &download.body);

        self.verify(download.bytes)
    }

    fn verify(&mut self, record: Vec<u8>) -> Value {
        if let Some(known) = self.verified.iter().find(|known| known.record == record) {
            return known.report.clone();
        }

        let output = program(&["verify", "--json", &self.machine.save("record.zip", &record)]);
        let report: Value = serde_json::from_str(&output.out).unwrap_or_default();
        let failed = items(&report["checks"]).iter().filter(|check| check["failures"] != 0);
        let details = format!("{}{}", failed.cloned().collect::<Value>(), output.err);
        Invariant::ViewsAgree.require(output.code == Some(0), "the record is invalid", details);

        self.verified.push(Verified { record, report: report.clone() });
        report
    }
}

/// Adds up the voters in the doubts, incidents and addenda of these kinds. An entry without a
/// number counts once.
pub(super) fn count_disclosed(report: &Value, kinds: &[&str]) -> usize {
    let disclosure = &report["disclosure"];
    let facts = &disclosure["facts"];

    let doubts = kinds.iter().filter_map(|kind| facts["doubts"][kind]["people"].as_u64());
    let remarks = items(&facts["incidents"])
        .iter()
        .chain(items(&disclosure["addenda"]))
        .filter(|remark| kinds.iter().any(|kind| remark["kind"] == *kind))
        .map(|remark| {
            remark["count"].as_u64().or(remark["omitted"]["people"].as_u64()).unwrap_or(1)
        });

    doubts.chain(remarks).sum::<u64>().try_into().unwrap()
}

//! The steps from the end of voting to the result.

use std::io::{Cursor, Read as _};

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;
use yepiao::election::record::{
    AuditedRecord, PublicResult, Record, RecordStage, ToDecrypt, audit,
};

use super::{DAY, Open};
use crate::support::server::{Answer, Person, Server, program};
use crate::support::wait::retry;
use crate::tool::Tool;

/// Verifies the archive independently of `yepiao verify`. The tests can run without Belenios, but
/// CI fails if it is not installed.
pub(crate) fn verify_with_belenios(archive: &std::path::Path) {
    for tool in Tool::installed() {
        tool.agrees(archive).unwrap();
    }
}

#[track_caller]
fn to_zip(answer: Answer) -> Vec<u8> {
    let content_type = answer.header("content-type");
    assert_eq!((answer.status, content_type), (200, Some("application/zip")), "{}", answer.text);
    answer.bytes
}

#[track_caller]
fn assert_valid(record: Vec<u8>, stage: RecordStage) -> AuditedRecord {
    let audited = audit(&Record::open(Cursor::new(record)).unwrap(), &mut |_| {});

    let findings: Vec<_> = audited.report.checks.iter().flat_map(|ran| &ran.findings).collect();
    assert!(audited.report.is_valid(), "{findings:?}");
    assert_eq!(audited.report.stage, stage);
    audited
}

/// Extracts a file from a record.
pub(crate) fn read_from_record(record: &[u8], name: &str) -> Vec<u8> {
    let mut zip = zip::ZipArchive::new(Cursor::new(record)).unwrap();
    let mut bytes = Vec::new();
    zip.by_name(name).unwrap().read_to_end(&mut bytes).unwrap();
    bytes
}

#[track_caller]
fn assert_matches_public_record(result: &Value, audited: PublicResult) {
    let PublicResult { decision, area_checks } = audited;
    assert_eq!(result["certified"]["participation"], json!(decision.participation));

    for (position, item) in decision.items.into_iter().enumerate() {
        let is_annulled = result["annulled"].as_array().unwrap().contains(&position.into());
        assert_eq!(result["certified"]["items"][position], json!(item.in_force(is_annulled)));
        assert_eq!(result["items"][position]["area_check"], json!(area_checks[position]));
    }
}

impl Open<'_> {
    /// Casts a ballot for a voter whose identity is confirmed by `witness`.
    pub(crate) fn votes(&self, witness: &Person<'_>, voter: usize, choice: usize, seed: u8) {
        let voter = &self.voters[voter];
        let ballot = self.ballot(voter, choice, seed);
        let hints = self.hints(&ballot);
        self.cast(&self.token(witness, voter), &ballot, Some(&hints)).ok(201);
    }

    /// Has the first `count` voters choose the first option.
    pub(crate) fn vote_in_favour(&self, witness: &Person<'_>, count: usize) {
        for voter in 0..count {
            self.votes(witness, voter, 0, 1);
        }
    }

    /// Advances the clock past the close of voting and waits for the encrypted tally.
    pub(crate) fn ends(&mut self, beside: Option<&Server>) {
        if let Some(beside) = beside {
            beside.wait(10 * DAY);
        }
        self.poll.wait(self.server, 10 * DAY);
        self.poll.comes_to("closed");
        self.count_comes_to("signing");
    }

    /// Ends the voting, decrypts the tally and publishes the result.
    pub(crate) fn count_and_publish(&mut self) {
        self.ends(None);
        self.opens();
        self.step("publish-result").ok(200);
    }

    pub(crate) fn count(&self) -> Value {
        self.server.get(&self.path("count")).ok(200)
    }

    #[track_caller]
    pub(crate) fn count_comes_to(&self, stage: &str) {
        retry(|| {
            self.server.run_jobs_if_simulated();

            let count = self.count();
            if count["stage"] == stage { Ok(()) } else { Err(format!("not {stage}: {count}")) }
        });
    }

    pub(crate) fn full_record_path(&self) -> String {
        format!("{}/record", self.poll.path)
    }

    /// Downloads the full record as the chair.
    #[track_caller]
    pub(crate) fn download_full_record(&self) -> Vec<u8> {
        to_zip(self.poll.chair.get(&self.full_record_path()))
    }

    /// Asserts that both editions of the record pass the audit, and returns the full one's.
    #[track_caller]
    pub(crate) fn record(&self, stage: RecordStage) -> AuditedRecord {
        assert_valid(to_zip(self.server.get(&self.path("record"))), stage);
        assert_valid(self.download_full_record(), stage)
    }

    /// Derives the data to decrypt from the full record, as a trustee would.
    pub(crate) fn to_decrypt(&self, stage: RecordStage) -> ToDecrypt {
        let record = to_zip(self.trustees[0].download_record(self.server));
        assert_valid(record, stage).decryption.unwrap()
    }

    /// Has two of the three trustees sign and decrypt the tally.
    pub(crate) fn opens(&mut self) {
        let what = self.to_decrypt(RecordStage::Closed);
        let server = self.server;
        for trustee in [0, 2] {
            self.trustees[trustee].submit_signature(server, &what).ok(200);
        }

        self.count_comes_to("decrypting");
        let what = self.to_decrypt(RecordStage::Signed);
        let closing = what.closing.clone().unwrap();
        for trustee in [0, 2] {
            let share = self.trustees[trustee].compute_share(&what, &closing);
            self.trustees[trustee].gives(server, &share).ok(200);
        }
        self.count_comes_to("counted");
        self.poll.comes_to("counted");
    }

    /// Checks both archives with every available verifier, and returns their names and digests.
    pub(crate) fn verify_archives(&self) -> [(&'static str, Digest); 2] {
        let folder = tempfile::tempdir().unwrap();
        let people = self.server.get(&self.path("people.bel")).bytes;
        let area = read_from_record(&self.download_full_record(), "area.bel");

        [("people.bel", people), ("area.bel", area)].map(|(name, archive)| {
            let file = folder.path().join(name);
            std::fs::write(&file, &archive).unwrap();
            program(&["verify", file.to_str().unwrap()]).ok();
            verify_with_belenios(&file);
            (name, Digest::of(&archive))
        })
    }

    /// Returns the result after checking the record and archives with every available verifier.
    pub(crate) fn result(&self) -> Value {
        let result = self.server.get(&self.path("result")).ok(200);
        let counted = self.record(RecordStage::Counted);

        let record = self.server.get(&self.path("record")).bytes;
        assert_eq!(result["record_digest"], Digest::of(&record).to_string());
        let file = tempfile::Builder::new().suffix(".zip").tempfile().unwrap().into_temp_path();
        std::fs::write(&file, record).unwrap();
        program(&["verify", file.to_str().unwrap()]).ok();

        for (name, digest) in self.verify_archives() {
            assert_eq!(result["certified"]["files"][name], digest.to_string());
        }

        let certificate = self.server.get(&self.path("certificate.jws"));
        assert_eq!(
            result["certificate_digest"],
            Digest::of(certificate.text.as_bytes()).to_string()
        );

        let expected = counted.decision.unwrap();
        let annulled = result["annulled"].as_array().unwrap();
        let in_force: Vec<_> = (0_u64..)
            .zip(&expected.items)
            .map(|(position, item)| item.clone().in_force(annulled.contains(&position.into())))
            .collect();
        let exact = self.exact_result();
        assert_eq!(exact["certified"]["items"], serde_json::to_value(in_force).unwrap());
        assert_eq!(
            exact["certified"]["participation"],
            serde_json::to_value(expected.participation).unwrap()
        );

        if result["edition"] == "full" {
            assert_eq!(result["certified"], exact["certified"]);
        } else {
            assert_matches_public_record(&result, counted.public.unwrap());
        }
        result
    }

    /// Returns the result with its exact areas, as the chair reads it.
    #[track_caller]
    pub(crate) fn exact_result(&self) -> Value {
        self.poll.chair.get(&format!("{}/result", self.poll.path)).ok(200)
    }

    /// Returns the exact result, after checking the record as [`Self::result`] does.
    pub(crate) fn verified_exact_result(&self) -> Value {
        self.result();
        self.exact_result()
    }

    /// Asserts that a checkpoint newer than the record verifies once the later log entries are
    /// supplied.
    pub(crate) fn assert_latest_checkpoint_verifies(&self, state: &str) {
        let folder = tempfile::tempdir().unwrap();
        let download = |name: &str, path: &str| {
            let file = folder.path().join(name);
            std::fs::write(&file, self.server.get(path).bytes).unwrap();
            file.to_str().unwrap().to_owned()
        };
        let record = download("record.zip", &self.path("record"));
        let head = download("checkpoint", &self.path("log/checkpoint"));

        let alone = program(&["verify", &record, "--checkpoint", &head]);
        assert_eq!(alone.code, Some(1), "{alone:?}");
        assert!(!alone.out.contains("contradicts"), "nobody is accused: {}", alone.out);

        let address = alone
            .out
            .lines()
            .find_map(|line| line.strip_prefix("https://vote.example.cn"))
            .expect("an address");
        let later = download("later.json", address);
        let output = program(&["verify", &record, "--checkpoint", &head, "--later", &later]).ok();
        // Ignore line wrapping.
        let words = output.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(words.contains(&format!("the poll's latest state is: {state}")), "{output}");
    }

    pub(crate) fn step(&self, step: &str) -> Answer {
        let etag = self.poll.chair.get(&self.poll.path).etag();
        self.poll
            .chair
            .request("POST", &format!("{}/{step}", self.poll.path))
            .header("If-Match", &etag)
            .send()
    }
}

//! Downloads and verifies the evidence of a consultation.

use std::collections::BTreeMap;
use std::fs;
use std::io::{Cursor, Read as _};

use serde_json::Value;

use super::ListCommunity;
use crate::support::server::{Answer, program};
use crate::support::values::text;

#[track_caller]
pub(crate) fn to_zip(answer: Answer) -> Vec<u8> {
    assert_eq!(
        (answer.status, answer.header("content-type")),
        (200, Some("application/zip")),
        "{}",
        answer.text
    );
    answer.bytes
}

pub(crate) fn unpack(zip: &[u8]) -> BTreeMap<String, String> {
    let mut archive = zip::ZipArchive::new(Cursor::new(zip)).unwrap();
    let names: Vec<String> = archive.file_names().map(|name| name.unwrap().into_owned()).collect();
    let read = |name: String| {
        let mut content = String::new();
        archive.by_name(&name).unwrap().read_to_string(&mut content).unwrap();
        (name, content)
    };
    names.into_iter().map(read).collect()
}

/// Returns the `yepiao verify --json` report for a file and an optional receipt.
pub(crate) fn verify(zip: &[u8], receipt: Option<&Value>) -> Value {
    let folder = tempfile::tempdir().unwrap();
    let [file, receipt_file] = ["evidence.zip", "receipt.txt"]
        .map(|name| folder.path().join(name).to_str().unwrap().to_owned());
    fs::write(&file, zip).unwrap();

    let mut arguments = vec!["verify", &file, "--json"];
    if let Some(receipt) = receipt {
        fs::write(&receipt_file, text(&receipt["note"])).unwrap();
        arguments.extend(["--receipt", &receipt_file]);
    }

    let output = program(&arguments);
    serde_json::from_str(&output.out).unwrap_or_else(|_| panic!("{output:?}"))
}

pub(crate) fn download_public(community: &ListCommunity<'_>, list: &str) -> Vec<u8> {
    to_zip(community.server.get(&community.public(&format!("{list}/evidence.zip"))))
}

pub(crate) fn download_full(community: &ListCommunity<'_>, list: &str) -> Vec<u8> {
    to_zip(community.chair.get(&community.path(&format!("{list}/evidence.zip"))))
}

/// Verifies the public and full evidence of a list that has ended. Tests of late entry, sales and
/// corrections call this to check that the verifier raises no false alarms.
pub(crate) fn assert_evidence_passes(community: &ListCommunity<'_>, list: &str) {
    for file in [download_public(community, list), download_full(community, list)] {
        assert_eq!(verify(&file, None)["fault"], Value::Null, "{:#?}", unpack(&file));
    }
}

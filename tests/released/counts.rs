//! Tests of a release's miscounted paper poll and its corrected record.

use std::fs::File;
use std::io::{Cursor, Read as _, Write as _};

use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

use super::json_output::check_output;
use super::paper_counts::finish_count;
use super::poll::Poll;
use super::releases::D4BFE4E6;
use super::service::Service;
use super::stored::unpacked;
use super::verifier::assert_released_verifier_accepts;

#[test]
fn verify_json_output_for_a_corrected_record_matches_the_release() {
    let folder = unpacked(&D4BFE4E6);

    check_output(&D4BFE4E6, folder.path(), "verify counts/recounted.zip", 0, "verify-recount.json");
}

#[test]
#[should_panic(expected = r#""check":"certificate""#)]
fn the_released_verifier_rejects_a_new_field_in_a_ruling() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("record.zip");
    let mut record = ZipArchive::new(Cursor::new(&D4BFE4E6.files["counts/recounted.zip"])).unwrap();
    let mut altered = ZipWriter::new(File::create(&path).unwrap());

    for index in 0..record.len() {
        let mut file = record.by_index(index).unwrap();
        let name = file.name().unwrap().into_owned();
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).unwrap();
        if name == "rulings.jsonl" {
            bytes = [br#"{"a":1,"#.as_slice(), &bytes[1..]].concat();
        }

        altered.start_file(name, SimpleFileOptions::default()).unwrap();
        altered.write_all(&bytes).unwrap();
    }
    altered.finish().unwrap();

    assert_released_verifier_accepts(&path);
}

#[test]
fn a_count_can_be_finished_on_a_new_laptop_from_a_released_backup() {
    let folder = unpacked(&D4BFE4E6);
    let service = Service::restore_on_laptop(folder.path());

    finish_count(&Poll::new(&service, folder.path()));
}

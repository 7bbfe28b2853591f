//! A record carries what the log has disclosed since the count.

use std::io::Cursor;

use yepiao::election::record::{Record, RecordWriter, audit, files, write_public_record};

use super::{count_phone_votes, publish_miscount};
use crate::builders::rulings::{order, ruling};
use crate::builders::verify_record;
use crate::prelude::*;

type Download = Record<Cursor<Vec<u8>>>;

#[track_caller]
fn assert_record_agrees(open: &Open<'_>) {
    let verified = verify_record(open);
    let shown = &open.result()["disclosure"];
    assert_eq!(verified["level"], shown["level"]);
}

fn download(open: &Open<'_>) -> Download {
    Record::open(Cursor::new(open.download_full_record())).unwrap()
}

fn read_supplement(record: &Download) -> String {
    String::from_utf8(record.file(files::SUPPLEMENT).unwrap().unwrap().bytes).unwrap()
}

/// Audits the public edition of a full record, after replacing its supplement.
fn is_valid_with_supplement(record: &Download, supplement: &str) -> bool {
    let mut writer = RecordWriter::new(Cursor::new(Vec::new()));
    writer.file(files::SUPPLEMENT, supplement.as_bytes()).unwrap();
    for name in record.container().names() {
        if ![files::SUPPLEMENT, files::MANIFEST].contains(&name) {
            let mut bytes = Vec::new();
            std::io::copy(&mut record.stream(name).unwrap(), &mut bytes).unwrap();
            writer.file(name, &bytes).unwrap();
        }
    }

    let altered = Record::open(writer.finish().unwrap()).unwrap();
    let public = write_public_record(&altered, Cursor::new(Vec::new())).unwrap();
    audit(&Record::open(public).unwrap(), &mut |_| {}).report.is_valid()
}

fn the_record_carries_a_miscount_the_ruling_on_it_and_a_shortened_period(server: &Server) {
    let (desk, _) = publish_miscount(server);
    let open = &desk.open;
    let original = server.get(&open.path("record")).bytes;
    let certificate = open.public_result()["certificate_digest"].take();

    open.answer_with(open.raise_objection("result"), &json!({ "miscount": true })).ok(200);
    assert_record_agrees(open);
    open.rule(desk.tellers.each_ref(), &ruling("stands"));
    open.try_finalize().ok(200);

    assert_eq!(open.result()["certificate_digest"], certificate);
    assert!(server.get(&open.path("record?original=true")).bytes == original);
    let facts = &verify_record(open)["facts"];
    assert_eq!(facts["miscount"], true);
    assert_eq!(facts["stands"]["reason"], "已经当面核实");
    assert_eq!(facts["periods"][0]["period"], "result_comment");
}

fn a_supplement_cannot_be_altered_or_moved_to_a_later_result(server: &Server) {
    let desk = count_phone_votes(server, &[0; 6], 0);
    let open = &desk.open;
    open.step("publish-result").ok(200);
    open.answer_with(open.raise_objection("result"), &json!({ "voters": [1] })).ok(200);
    assert_record_agrees(open);

    let record = download(open);
    let supplement = read_supplement(&record);
    assert!(is_valid_with_supplement(&record, &supplement));

    open.answer_with(open.raise_objection("result"), &json!({ "voters": [2] })).ok(200);
    let newer = read_supplement(&download(open));
    let (content, _) = supplement.rsplit_once('.').unwrap();
    let (_, other_signature) = newer.rsplit_once('.').unwrap();
    assert!(!is_valid_with_supplement(&record, &format!("{content}.{other_signature}")));

    open.rule([&desk.tellers[0], &open.sign_in_operator()], &order(0));
    assert!(!is_valid_with_supplement(&download(open), &supplement));
    assert_record_agrees(open);
}

stories!(
    the_record_carries_a_miscount_the_ruling_on_it_and_a_shortened_period,
    a_supplement_cannot_be_altered_or_moved_to_a_later_result,
);

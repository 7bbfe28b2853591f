//! Annexes: uploaded by the staff, named by a poll, and open to everybody from the announcement until the record is erased.

use std::io::{Cursor, Write as _};

use serde_json::{Value, json};
use yepiao::crypto::hash::Digest;

use super::pictures::{GPS, PAPER, contains, photo};
use super::polls::{Stage, matter};
use super::server::{Answer, Person, Server};
use crate::stories;

/// `community` is a path. The type that is claimed is always that of a PDF, as for a renamed file.
fn upload(person: &Person<'_>, community: &str, file: &[u8]) -> Answer {
    person.request("POST", &format!("{community}/annexes")).raw("application/pdf", file).send()
}

/// Uploads a file, and returns the annex that names it.
pub(crate) fn attach(person: &Person<'_>, community: &str, title: &str, file: &[u8]) -> Value {
    let stored = upload(person, community, file).ok(201);
    json!({ "title": title, "sha256": stored["sha256"], "bytes": stored["bytes"] })
}

fn path_of(annex: &Value) -> String {
    format!("/annexes/{}", annex["sha256"].as_str().unwrap())
}

fn zip_of(name: &str, content: &[u8]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    zip.start_file(name, zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored)).unwrap();
    zip.write_all(content).unwrap();
    zip.finish().unwrap().into_inner()
}

fn the_digest_is_that_of_the_stored_file(server: &Server) {
    let Stage { chair, community, .. } = Stage::new(server, &[matter("是否续聘")]);
    let contract = attach(&chair, &community, "合同", PAPER.as_bytes());
    assert_eq!(contract, json!({ "title": "合同", "sha256": Digest::of(PAPER.as_bytes()).to_string(), "bytes": PAPER.len() }));
    assert_eq!(attach(&chair, &community, "合同", PAPER.as_bytes()), contract);
    assert_eq!(chair.get(&format!("{community}{}", path_of(&contract))).text, PAPER);

    let picture = attach(&chair, &community, "屋顶", &photo(60, 80));
    let stored = chair.get(&format!("{community}{}", path_of(&picture))).bytes;
    assert_eq!((&picture["sha256"], &picture["bytes"]), (&json!(Digest::of(&stored).to_string()), &json!(stored.len())));
    assert!(!contains(&stored, GPS.as_bytes()));
    let log = chair.get(&format!("{community}/audit?limit=200")).text;
    assert_eq!(log.matches("\"annex.uploaded\"").count(), 2);
}

fn a_file_that_cannot_be_an_annex_gets_its_advice(server: &Server) {
    let Stage { chair, community, .. } = Stage::new(server, &[matter("是否续聘")]);
    let office = ("annex_is_office_file", "输出为 PDF");
    let (damaged, other) = (("annex_damaged", "重新下载"), ("annex_kind", "先解压"));
    let files: [(&[u8], _); 12] = [
        (&zip_of("[Content_Types].xml", b"<Types/>"), office),
        (&zip_of("OFD.xml", b"<OFD/>"), office),
        (include_bytes!("../data/rolls/villas-1.xlsx"), office),
        // `.doc` and `.wps` have the same container.
        (include_bytes!("../data/rolls/small.xls"), office),
        (br"{\rtf1\ansi contract}", office),
        (b"\0\0\0\x18ftypheic\0\0\0\0mif1heic", ("annex_is_heic", "截屏")),
        (&PAPER.as_bytes()[..40], damaged),
        (&[PAPER.as_bytes(), b"<html></html>"].concat(), damaged),
        (b"", ("annex_empty", "空的")),
        (&zip_of("合同.pdf", PAPER.as_bytes()), other),
        (b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom", other),
        (b"<svg xmlns='http://www.w3.org/2000/svg'/>", other),
    ];
    for (file, (code, advice)) in files {
        let refusal = upload(&chair, &community, file).problem(415, code);
        assert!(refusal["title"].as_str().unwrap().contains(advice), "{refusal}");
    }
    let padded = |size: usize| [PAPER.as_bytes(), &vec![0; size - PAPER.len()]].concat();
    upload(&chair, &community, &padded(10 << 20)).ok(201);
    let refusal = upload(&chair, &community, &padded((10 << 20) + 1)).problem(413, "too_large");
    assert!(refusal["detail"].as_str().unwrap().contains("分成几份"), "{refusal}");
}

stories!(the_digest_is_that_of_the_stored_file, a_file_that_cannot_be_an_annex_gets_its_advice);

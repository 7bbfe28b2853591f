//! Tests of what is removed from a PDF before it is published.

use lopdf::{Document, EncryptionState, EncryptionVersion, Permissions};

use crate::builders::attachments::upload;
use crate::prelude::*;
use crate::support::pictures::contains;

const AUTHOR: &str = "Zhang Guilan";
const TEXT: &str = "BT (The contract) Tj ET";

fn stream(entries: &str, content: &str) -> String {
    format!("<< {entries} /Length {} >>\nstream\n{content}\nendstream", content.len())
}

/// Builds a PDF from objects that are numbered from 1. The first is the catalog, and the second
/// holds the document properties.
fn build_pdf(objects: &[String]) -> Vec<u8> {
    let size = objects.len() + 1;
    let mut file = "%PDF-1.7\n".to_owned();
    let mut table = format!("xref\n0 {size}\n0000000000 65535 f \n");
    for (number, object) in (1..).zip(objects) {
        table += &format!("{:010} 00000 n \n", file.len());
        file += &format!("{number} 0 obj\n{object}\nendobj\n");
    }

    let trailer = format!("<< /Size {size} /Root 1 0 R /Info 2 0 R /ID [(a) (a)] >>");
    format!("{file}{table}trailer\n{trailer}\nstartxref\n{}\n%%EOF\n", file.len()).into_bytes()
}

/// A page with a comment and a form field. The author is named in three places.
fn contract() -> Vec<String> {
    let comment = format!("<< /Subtype /Text /Rect [0 0 9 9] /T ({AUTHOR}) /Contents (Agreed) >>");
    let field = "<< /Subtype /Widget /Rect [0 0 9 9] /FT /Tx /T (Price) >>";
    vec![
        "<< /Type /Catalog /Pages 3 0 R /Metadata 6 0 R >>".into(),
        format!("<< /Author ({AUTHOR}) >>"),
        "<< /Type /Pages /Kids [4 0 R] /Count 1 >>".into(),
        format!("<< /Type /Page /Parent 3 0 R /Contents 5 0 R /Annots [{comment} {field}] >>"),
        stream("", TEXT),
        stream("/Type /Metadata /Subtype /XML", &format!("<dc:creator>{AUTHOR}</dc:creator>")),
    ]
}

fn encrypt(pdf: &[u8], user_password: &str) -> Vec<u8> {
    let mut document = Document::load_mem(pdf).unwrap();
    let version = EncryptionVersion::V2 {
        document: &document,
        owner_password: "owner",
        user_password,
        key_length: 128,
        permissions: Permissions::PRINTABLE,
    };
    document.encrypt(&EncryptionState::try_from(version).unwrap()).unwrap();

    let mut encrypted = Vec::new();
    document.save_to(&mut encrypted).unwrap();
    encrypted
}

/// Uploads a PDF as an attachment, and returns the file that was stored.
fn store(chair: &Person<'_>, community: &str, pdf: &[u8]) -> Vec<u8> {
    let path = format!("/api/v1/communities/{community}");
    let stored = upload(chair, &path, pdf).ok(201);
    chair.get(&format!("{path}/annexes/{}", stored["sha256"].as_str().unwrap())).bytes
}

#[test]
fn an_attached_pdf_loses_its_authors_name_and_keeps_its_content() {
    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);
    let plain = build_pdf(&contract());
    let mut compressed = Vec::new();
    Document::load_mem(&plain).unwrap().save_modern(&mut compressed).unwrap();

    for pdf in [&plain, &compressed, &encrypt(&plain, "")] {
        let stored = store(&chair, &community, pdf);
        let document = Document::load_mem(&stored).unwrap();
        assert!(!contains(&stored, AUTHOR.as_bytes()) && !document.trailer.has(b"Info"));
        assert_eq!(document.get_pages().len(), 1);
        assert!(contains(&stored, b"Agreed") && contains(&stored, b"Price"));
        assert!(contains(&stored, TEXT.as_bytes()));

        // The same upload, or the published file, must not become a second attachment.
        assert_eq!(store(&chair, &community, pdf), stored);
        assert_eq!(store(&chair, &community, &stored), stored);
    }
}

#[test]
fn a_digitally_signed_pdf_is_stored_unchanged() {
    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);
    let signature = "<< /Type /Sig /ByteRange [0 1 2 3] /Contents <00> >>".to_owned();
    let signed = build_pdf(&[contract(), vec![signature]].concat());

    assert_eq!(store(&chair, &community, &signed), signed);
}

#[test]
fn a_pdf_that_cannot_be_read_in_full_is_rejected_and_the_service_goes_on() {
    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);

    let mut broken_page = contract();
    broken_page[3] = "<< /Type /Page ] >>".into();

    // Each of 5,000 objects is the same long array, which would take gigabytes.
    let index: String = (100..5100).map(|number| format!("{number} 0 ")).collect();
    let entries = format!("/Type /ObjStm /N 5000 /First {}", index.len());
    let repeated = vec![stream(&entries, &format!("{index}[{}]", "[]".repeat(100_000)))];

    // Each stream's length is the next stream, which a parser follows by recursion.
    let chained = (8..50_000).map(|next| format!("<< /Length {next} 0 R >>\nstream\n\nendstream"));

    for pdf in [
        encrypt(&build_pdf(&contract()), "password"),
        build_pdf(&broken_page),
        build_pdf(&[contract(), repeated].concat()),
        build_pdf(&[contract(), chained.collect()].concat()),
    ] {
        upload(&chair, &format!("/api/v1/communities/{community}"), &pdf)
            .problem(415, "annex_damaged");
    }
    store(&chair, &community, &build_pdf(&contract()));
}

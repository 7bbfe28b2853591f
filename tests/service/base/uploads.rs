//! Checks that uploads are refused before they cost much. The pictures cannot be decoded, so any
//! error other than `file_unreadable` shows that the server has not tried.

use crate::builders::Held;
use crate::builders::claims::{of, submit};
use crate::builders::issues::{Raised, leak};
use crate::builders::nominations::form;
use crate::prelude::*;
use crate::support::database::execute;
use crate::support::pictures::{PAPER, photo};

const DAMAGED: &[u8] = b"\xff\xd8\xff\xe0 nothing behind it";

fn register(server: &Server) -> Held {
    let community = server.operator().create_community("湖光小区");
    submit(server, &community, &of("3-2-501", "王小明", "13904310001"))
}

fn add_to_issue(server: &Server, issue: &Raised, file: &[u8]) -> Answer {
    let request = server.request("POST", &format!("{}/photos", issue.public));
    request.header("Yepiao-Secret", &issue.secret).raw("application/octet-stream", file).send()
}

fn find_marker(jpeg: &[u8], marker: u8) -> usize {
    jpeg.windows(2).position(|pair| pair == [0xff, marker]).unwrap()
}

/// A camera's JPEG of this size, but with a comment in place of its first quantisation table.
fn jpeg(width: u16, height: u16) -> Vec<u8> {
    let mut jpeg = photo(16, 16);
    let table = find_marker(&jpeg, 0xdb);
    jpeg[table + 1] = 0xfe;

    let frame = find_marker(&jpeg, 0xc0);
    jpeg[frame + 5..frame + 7].copy_from_slice(&height.to_be_bytes());
    jpeg[frame + 7..frame + 9].copy_from_slice(&width.to_be_bytes());
    jpeg
}

fn progressive_jpeg(width: u16, height: u16) -> Vec<u8> {
    let mut jpeg = jpeg(width, height);
    let frame = find_marker(&jpeg, 0xc0);
    jpeg[frame + 1] = 0xc2;
    jpeg
}

fn jpeg_with_a_scan_per_colour(width: u16, height: u16) -> Vec<u8> {
    let mut jpeg = jpeg(width, height);
    let scan = find_marker(&jpeg, 0xda);
    jpeg.splice(scan + 2..scan + 14, [0, 8, 1, 1, 0, 0, 63, 0]);
    jpeg
}

fn chunk(name: &[u8], content: &[u8]) -> Vec<u8> {
    [name, &u32::try_from(content.len()).unwrap().to_le_bytes(), content].concat()
}

/// The headers of a square, lossless WebP.
fn webp(side: u32) -> Vec<u8> {
    let size = ((side - 1) | ((side - 1) << 14)).to_le_bytes();
    let frame = chunk(b"VP8L", &[&[0x2f][..], &size, &[0]].concat());
    chunk(b"RIFF", &[&b"WEBP"[..], &frame].concat())
}

/// The headers of a WebP of 16 × 16 pixels, whose frame has 16,383 × 16,383.
fn webp_with_oversized_frame() -> Vec<u8> {
    let canvas = chunk(b"VP8X", &[0, 0, 0, 0, 15, 0, 0, 15, 0, 0]);
    let frame = chunk(b"VP8 ", &[0x10, 0x02, 0, 0x9d, 0x01, 0x2a, 0xff, 0x3f, 0xff, 0x3f]);
    chunk(b"RIFF", &[&b"WEBP"[..], &canvas, &frame].concat())
}

#[test]
fn a_picture_is_refused_from_its_header_only_if_decoding_needs_too_much_memory() {
    let server = Server::on_sqlite();
    let claim = register(&server);

    let pictures = [
        ("12 megapixels", jpeg(4032, 3024), "file_unreadable"),
        ("48 megapixels", jpeg(8064, 6048), "file_unreadable"),
        ("50 megapixels", jpeg(8192, 6144), "file_unreadable"),
        ("108 megapixels", jpeg(12_000, 9000), "picture_too_large"),
        ("small progressive", progressive_jpeg(4032, 3024), "file_unreadable"),
        ("large progressive", progressive_jpeg(6300, 6300), "picture_too_large"),
        ("several scans", jpeg_with_a_scan_per_colour(6300, 6300), "picture_too_large"),
        ("small WebP", webp(3500), "file_unreadable"),
        ("large WebP", webp(6300), "picture_too_large"),
        ("large frame", webp_with_oversized_frame(), "picture_too_large"),
    ];
    let wrong: Vec<_> = pictures
        .into_iter()
        .filter(|(_, file, code)| {
            claim.attaches(&server, "image/jpeg", file).ok(422)["code"] != *code
        })
        .map(|(name, ..)| name)
        .collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn a_full_registration_refuses_a_picture_before_decoding() {
    let server = Server::on_sqlite();
    let claim = register(&server);
    for _ in 0..6 {
        claim.attaches(&server, "application/pdf", PAPER.as_bytes()).ok(201);
    }
    claim.attaches(&server, "image/jpeg", DAMAGED).problem(409, "files_full");

    execute(&server, &format!("UPDATE files SET bytes = {};", 100 << 20));
    claim.attaches(&server, "image/jpeg", DAMAGED).problem(409, "claim_files_full");
}

#[test]
fn a_full_community_refuses_a_picture_before_decoding() {
    let server = Server::on_sqlite();
    let community = server.operator().create_community("湖光小区");
    let claim = submit(&server, &community, &of("3-2-501", "王小明", "13904310001"));
    let issue = Raised::new(&server, &community, &leak());
    issue.add_photo(&server, 60).ok(204);

    execute(&server, &format!("UPDATE stored_bytes SET bytes = {};", 4_u64 << 30));
    claim.attaches(&server, "image/jpeg", DAMAGED).problem(507, "storage_quota");
    add_to_issue(&server, &issue, DAMAGED).problem(507, "storage_quota");

    execute(&server, &format!("UPDATE files SET bytes = {};", 256 << 20));
    add_to_issue(&server, &issue, DAMAGED).problem(409, "issue_photos_full");
}

#[test]
fn a_withdrawn_nomination_refuses_a_picture_before_decoding() {
    let server = Server::on_sqlite();
    let nominee = Election::nominating(&server).nominate("101", &form());
    nominee.asks(&server, "POST", "/withdraw").send().ok(204);

    let answer = nominee.asks(&server, "POST", "/photo").raw("image/jpeg", DAMAGED).send();
    answer.problem(409, "nomination_withdrawn");
}

#[test]
fn files_that_are_never_stored_use_up_the_quota_which_then_refuses_before_decoding() {
    let server = Server::on_sqlite();
    let community = server.operator().create_community("湖光小区");
    let issue = Raised::new(&server, &community, &leak());
    let is_over_quota =
        |file: &[u8]| add_to_issue(&server, &issue, file).text.contains("upload_quota");

    // Issues accept no PDF, but large files bring the quota near its end quickly.
    let mut paper = vec![b' '; 10 << 20];
    paper.splice(..5, *b"%PDF-");
    paper.splice(paper.len() - 5.., *b"%%EOF");
    assert!((0..25).any(|_| is_over_quota(&paper)));
    assert!((0..50).any(|_| is_over_quota(DAMAGED)));
}

#[test]
fn a_refused_upload_is_read_to_its_end_so_that_a_slow_phone_gets_the_answer() {
    let server = Server::on_sqlite();
    let stranger = Held { secret: "wrong".to_owned(), ..register(&server) };

    let answer = stranger.attaches(&server, "image/jpeg", &vec![0; 8 << 20]);
    answer.problem(404, "claim_unknown");
    // The server closes a connection whose request it has not read completely.
    assert_eq!(answer.header("connection"), None);
}

//! Unpacks a download, and masks the keys, ciphertexts, digests, nonces and ids in it.

use std::io::Read as _;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

use crate::support::exports::unzip;

const MASK: &str = "▒";
/// Every id is at least this long. No area or percentage is.
const MIN_RANDOM_LEN: usize = 20;
/// The length of a nomination's id, and of each group of digits in a printed digest.
const SHORT_CODE_LEN: usize = 8;

/// Returns the name and masked text of each file in a download.
pub(crate) fn unpack(name: &str, bytes: &[u8]) -> Vec<(String, String)> {
    if bytes.starts_with(b"PK\x03\x04") {
        let files = unzip(bytes.to_vec()).into_iter();
        return files.flat_map(|(file, bytes)| unpack(&format!("{name} {file}"), &bytes)).collect();
    }

    let is_belenios_archive = bytes.starts_with(b"BELENIOS");
    let text =
        if is_belenios_archive { untar(bytes) } else { String::from_utf8_lossy(bytes).into() };
    let text = open_signed_documents(&mask_qr_codes(&text));
    vec![(name.to_owned(), mask_fingerprints(&mask_random_words(&text)))]
}

/// Joins an archive's files. Its headers only repeat their digests and lengths.
fn untar(bytes: &[u8]) -> String {
    let mut text = String::new();
    for entry in tar::Archive::new(bytes).entries().unwrap() {
        entry.unwrap().read_to_string(&mut text).unwrap();
        text.push('\n');
    }
    text
}

/// A QR code holds an address with an id. Other drawings, such as a result's bars, stay.
fn mask_qr_codes(text: &str) -> String {
    let mask_drawing = |part: &str| match part.split_once("</svg>") {
        Some((drawing, rest)) if drawing.contains("crispEdges") => format!("{MASK}{rest}"),
        _ => part.to_owned(),
    };
    text.split("<svg").map(mask_drawing).collect::<Vec<_>>().join("<svg")
}

/// Replaces each compact JWS with its payload, which can contain further ones.
fn open_signed_documents(text: &str) -> String {
    let is_part = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    replace_words(text, is_part, |word| {
        let [header, payload, _] = word.split('.').collect::<Vec<_>>().try_into().ok()?;
        let payload = BASE64_URL_SAFE_NO_PAD.decode(payload).ok().filter(|_| is_header(header))?;
        Some(open_signed_documents(&String::from_utf8(payload).unwrap()))
    })
}

/// Whether this is a JSON object in base64, perhaps after an escaped line feed.
fn is_header(part: &str) -> bool {
    part.trim_start_matches('n').starts_with("eyJ")
}

fn mask_random_words(text: &str) -> String {
    let is_part = |c: char| c.is_ascii_alphanumeric() || "+/-_".contains(c);
    replace_words(text, is_part, |word| {
        let is_name = !word.contains(|c: char| c.is_ascii_digit() || c.is_ascii_uppercase());
        let is_short_code = word.len() == SHORT_CODE_LEN
            && (word.chars().all(|c| c.is_ascii_hexdigit())
                || word.chars().all(|c| c.is_ascii_digit() || c.is_ascii_uppercase()));
        (word.len() >= MIN_RANDOM_LEN && !is_name || is_short_code).then(|| MASK.to_owned())
    })
}

/// A key's fingerprint has five groups of four hexadecimal digits.
fn mask_fingerprints(text: &str) -> String {
    let is_part = |c: char| c == ' ' || c.is_ascii_hexdigit();
    replace_words(text, is_part, |groups| {
        groups.split_whitespace().map(str::len).eq([4; 5]).then(|| MASK.to_owned())
    })
}

fn replace_words(
    text: &str,
    is_part: impl Fn(char) -> bool,
    replace: impl Fn(&str) -> Option<String>,
) -> String {
    let mut result = String::new();
    for piece in text.split_inclusive(|c| !is_part(c)) {
        let word = piece.trim_end_matches(|c| !is_part(c));
        result.push_str(replace(word).as_deref().unwrap_or(word));
        result.push_str(&piece[word.len()..]);
    }
    result
}

#[test]
fn masking_keeps_every_figure_also_inside_a_signed_document() {
    let encode = |json: &str| BASE64_URL_SAFE_NO_PAD.encode(json);
    let payload = format!(r#"{{"area":128956,"exact":"{}"}}"#, "0f".repeat(32));
    let signed =
        format!("{}.{}.{}", encode(r#"{"alg":"EdDSA"}"#), encode(&payload), "A".repeat(86));
    let page = format!(r#"<svg><rect width="41.3%"/></svg> 1,289.56 ㎡ 0a1b2c3d "{signed}""#);

    let expected =
        r#"<svg><rect width="41.3%"/></svg> 1,289.56 ㎡ ▒ "{"area":128956,"exact":"▒"}""#;
    assert_eq!(unpack("page", page.as_bytes()), [("page".to_owned(), expected.to_owned())]);
}

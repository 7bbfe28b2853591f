//! Evidence for a community's board and its consultations (lists): what the community's key signs,
//! the file `evidence.zip`, and its audit.
//!
//! It detects later changes, but does not prove that a response (line) really came from an owner.
//! `docs/spec/evidence.md` specifies every byte. Owners keep receipts for years, so nothing that is
//! hashed or signed here may change its format.

pub mod audit;
pub mod board;
pub mod count;
pub mod disclosure;
pub mod file;
pub mod kept;
pub mod list;
pub mod marks;
pub mod question;
pub mod recount;
pub mod result;
pub mod scope;
pub mod signers;
pub mod table;

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde::Serialize;
use serde::de::DeserializeOwned;
use yepiao_crypto::hash::Digest;

use crate::count::Count;
use crate::jcs::from_jcs;
use crate::json::JsonFault;
use crate::log::note::{Note, NoteFault, NoteKey, NoteSigner};
use crate::record::container::PackError;

/// The name of the parameter in a link's fragment that holds a note.
const LINK_PARAMETER: &str = "note=";

/// Why evidence cannot be written.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    #[error(transparent)]
    Json(#[from] JsonFault),
    #[error(transparent)]
    Note(#[from] NoteFault),
    #[error(transparent)]
    Pack(#[from] PackError),
    #[error("a board without leaves")]
    EmptyBoard,
}

/// The community's fingerprint 小区印记 as it is printed: `3F2A 91C0 77BE 04D1 A9E5`.
pub fn fingerprint(key: &NoteKey) -> String {
    let Digest(bytes) = Digest::of(key.to_string().as_bytes());
    bytes.chunks(2).take(5).map(hex::encode_upper).collect::<Vec<_>>().join(" ")
}

/// `note=…`, for the fragment of a link that carries a receipt or a checkpoint.
pub fn to_link_parameter(note: &Note) -> String {
    format!("{LINK_PARAMETER}{}", URL_SAFE_NO_PAD.encode(note.to_string()))
}

/// The digest that identifies a list's signed tally in a board entry and in a timestamp.
pub fn digest_note(note: &Note) -> Digest {
    Digest::of(note.text().as_bytes())
}

fn sign_text(text: String, signer: &NoteSigner) -> Result<Note, WriteError> {
    let mut note = Note::new(text)?;
    note.sign(signer, 0);
    Ok(note)
}

/// The lines of a note's text, if there are exactly `N`.
fn split_lines<const N: usize>(text: &str) -> Option<[&str; N]> {
    text.strip_suffix('\n')?.split('\n').collect::<Vec<_>>().try_into().ok()
}

/// Reads a number without sign or leading zeros, below 2⁵³.
fn parse_number(text: &str) -> Option<i64> {
    let Count(number) = text.parse().ok()?;
    i64::try_from(number).ok().filter(|number| *number < 1 << 53)
}

fn parse_base64_digest(text: &str) -> Option<Digest> {
    STANDARD.decode(text).ok()?.try_into().ok().map(Digest)
}

/// Parses canonical JSON and rejects negative numbers. The fields are signed integers only to match
/// the service's types.
fn parse_json<T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    let mut is_in_string = false;
    let mut is_escaped = false;
    for byte in bytes {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            b'-' if !is_in_string => return None,
            _ => {}
        }
    }
    from_jcs(bytes).ok()
}

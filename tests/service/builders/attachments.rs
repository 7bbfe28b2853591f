//! Files attached to agenda items and notices.

use serde_json::{Value, json};

use crate::support::pictures::PAPER;
use crate::support::server::{Answer, Person};

/// Uploads a file to the community at the given path. The content type is always PDF, as it would
/// be for a renamed file.
pub(crate) fn upload(person: &Person<'_>, community: &str, file: &[u8]) -> Answer {
    person.request("POST", &format!("{community}/annexes")).raw("application/pdf", file).send()
}

/// Uploads a file and returns an attachment that refers to it.
pub(crate) fn attach(person: &Person<'_>, community: &str, title: &str, file: &[u8]) -> Value {
    let stored = upload(person, community, file).ok(201);
    json!({ "title": title, "sha256": stored["sha256"], "bytes": stored["bytes"] })
}

/// Builds a PDF that is made unique by `words`.
pub(crate) fn pdf(words: &str) -> Vec<u8> {
    PAPER.replace("trailer", &format!("% {words}\ntrailer")).into_bytes()
}

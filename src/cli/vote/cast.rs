//! Casts a ballot and fetches its receipt over an unreliable connection. Retrying is safe, because
//! the same ballot is only counted once.

use std::time::Duration;

use serde_json::Value;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::note::Note;
use yepiao_election::log::receipt::Receipt;

use super::Poll;
use super::report::{Outcome, Status, VoteError};
use super::session::string_field;
use crate::cli::client::{Client, RequestError};
use crate::cli::files::NewFile;
use crate::cli::prelude::*;
use crate::cli::receipt::proof;

/// The delays between attempts, in seconds.
const RETRY_DELAYS: [u64; 7] = [1, 2, 4, 8, 15, 30, 30];

/// Whether a retry may succeed, because the service was unreachable or temporarily unavailable.
fn is_transient(error: &RequestError) -> bool {
    matches!(error.code.as_str(), "" | "busy" | "cast_in_flight" | "too_many_requests" | "internal")
}

/// Fetches the receipt for a tracker. Returns `None` if the ballot is not in the log.
pub(super) fn find_receipt(client: &Client, tracker: &str) -> Result<Option<Value>, RequestError> {
    let path = format!("receipts/{}", tracker.replace('+', "-").replace('/', "_"));
    match client.request("GET", &path, &[], None) {
        Ok(answer) => client.json(&answer).map(Some),
        Err(refused) if refused.code == "not_found" => Ok(None),
        Err(refused) => Err(refused),
    }
}

/// Sends the ballot until there is a receipt, or until it is certain that there will be none.
pub(super) fn cast(
    client: &Client,
    token: &str,
    body: &Value,
    tracker: &str,
    lang: Language,
) -> Result<Value, VoteError> {
    let mut pauses = RETRY_DELAYS.into_iter();
    loop {
        let refused = match client.post("ballots", body, Some(token)) {
            Ok(receipt) => return Ok(receipt),
            Err(refused) => refused,
        };

        // The ballot may be in the log anyway, if only the response was lost.
        if let Ok(Some(receipt)) = find_receipt(client, tracker) {
            return Ok(receipt);
        }
        if !is_transient(&refused) {
            return Err(refused.into());
        }

        print_error(&refused.text);
        let Some(pause) = pauses.next() else {
            let what = lang.pick(
                "还不知道选票有没有收下。请过一会儿用同一个链接再运行一次：收下了会给您回执，没有收下可以重新投",
                "could not confirm that the ballot was accepted. Run this again later with the \
                 same link to get your receipt, or to vote if it was not accepted",
            );
            return Err(VoteError::new(what));
        };
        std::thread::sleep(Duration::from_secs(pause));
    }
}

/// Saves the receipt before anything else can fail, then verifies it.
pub(super) fn save_and_verify_receipt(
    client: &Client,
    poll: &Poll,
    answer: &Value,
    tracker: &str,
    path: Option<&Path>,
    lang: Language,
) -> Result<Outcome, CommandError> {
    let receipt = string_field(answer, "receipt");
    if let Some(path) = path {
        NewFile::with_content(path, receipt.as_bytes(), lang)?.finish()?;
    }

    let heading = lang.pick(
        "回执不对，请保留并告诉计票人",
        "the receipt is invalid; save it and report this to the tellers",
    );
    let in_log = verify_receipt(client, poll, &receipt, tracker, lang)
        .map_err(|fault| CommandError(format!("{heading}: {fault}")))?;
    Ok(Outcome { status: Status::Cast, tracker: tracker.to_owned(), receipt, in_log })
}

/// Returns whether the receipt could also be checked against the public log.
fn verify_receipt(
    client: &Client,
    poll: &Poll,
    text: &str,
    tracker: &str,
    lang: Language,
) -> Result<bool, Box<dyn std::error::Error>> {
    let note = Note::parse(text.as_bytes())?;
    let key = poll.opening.receipt_key()?;
    let receipt = Receipt::open(&note, &key, poll.election.phi())?;
    if !note.text().lines().any(|line| line == tracker) {
        return Err(lang.pick("是另一张选票的", "belongs to another ballot").into());
    }

    // The receipt is valid even if the log is unreachable, and can be checked against it later.
    let Some(head) = with_retries(|| client.get("log/checkpoint")) else { return Ok(false) };
    let head = Note::parse(head.as_bytes())?;
    let log = poll.opening.log_key()?;
    let (checkpoint, _) = Checkpoint::open(&head, &log, &[])?;

    let Some(hashes) = with_retries(|| proof(client, receipt.leaf.index, checkpoint.size)) else {
        return Ok(false);
    };
    // A malformed response is treated as an empty proof.
    receipt.verify_in(&checkpoint, &hashes.unwrap_or_default())?;
    Ok(true)
}

/// Tries a request up to three times. Returns `None` if it never succeeds.
fn with_retries<T>(request: impl Fn() -> Result<T, RequestError>) -> Option<T> {
    let mut pauses = RETRY_DELAYS.into_iter().take(2);
    loop {
        match request() {
            Ok(answer) => return Some(answer),
            Err(refused) if !is_transient(&refused) => return None,
            Err(_) => std::thread::sleep(Duration::from_secs(pauses.next()?)),
        }
    }
}

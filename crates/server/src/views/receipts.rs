//! The JSON types for the evidence of consultations and petitions.

use yepiao_flows::governance::lists::receipts::IssuedReceipt;
use yepiao_flows::governance::lists::signed_end::EndSummary;

use crate::prelude::*;

/// The signed receipt (回执) for a response or signature. The owner must keep it to be able to prove
/// what the service accepted.
#[convert(from = IssuedReceipt)]
#[response]
pub struct ListReceipt {
    /// The entry's number in the consultation or petition, starting at 1.
    number: i64,
    /// A signed note that reveals neither the answer nor the flat. You can check it with `yepiao
    /// verify --receipt` or at `/verify`.
    note: String,
    /// The community's public key, for verifying the note.
    key: String,
    /// The canonical JSON whose leaf hash is in the note. Present only if the API response already
    /// reveals the entry's content.
    line: Option<String>,
}

/// The final signed tally of a consultation or petition.
#[convert(from = EndSummary)]
#[response]
pub struct ListSignedEnd {
    /// SHA-256 of the signed text.
    #[maps_to(digest.to_string())]
    digest: String,
    /// The time from which tampering can be detected. This is the publication time, or the time of
    /// the upgrade if it was published by a version before 0.4.0.
    proved_from: Rfc3339,
}

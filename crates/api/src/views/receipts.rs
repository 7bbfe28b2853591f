//! The JSON types for the evidence of named lists and petitions.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_flows::governance::lists::receipts::IssuedReceipt;
use yepiao_flows::governance::lists::signed_end::EndSummary;

use crate::to_rfc3339;

/// The signed receipt (回执) for a line. Only a receipt that its owner keeps binds the service.
#[derive(Serialize, ToSchema)]
pub struct ListReceipt {
    /// The line's number in its list, from 1.
    number: i64,
    /// A signed note that shows no answer and no flat. `yepiao verify --receipt` and `/verify` take
    /// it.
    note: String,
    /// The estate's public key, which signed it.
    key: String,
    /// The canonical JSON whose leaf hash is in the note. Present only for a line that this reply
    /// shows anyway.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    line: Option<String>,
}

impl From<IssuedReceipt> for ListReceipt {
    fn from(IssuedReceipt { number, note, key, line }: IssuedReceipt) -> Self {
        Self { number, note, key, line }
    }
}

/// The signed tally with which a list or petition ended.
#[derive(Serialize, ToSchema)]
pub struct ListSignedEnd {
    /// SHA-256 of the signed text.
    digest: String,
    /// From when changes would show: the publication, or the upgrade if a program before 0.4.0
    /// published it.
    #[schema(format = DateTime)]
    proved_from: String,
}

impl From<EndSummary> for ListSignedEnd {
    fn from(EndSummary { digest, proved_from }: EndSummary) -> Self {
        Self { digest: digest.to_string(), proved_from: to_rfc3339(proved_from) }
    }
}

//! The JSON types for a poll's scope, attachments and offers. They have the same structure as in
//! `package.json`.

use yepiao_crypto::hash::Digest;
use yepiao_election::package;

use crate::prelude::*;

/// A whole building, or one of its stairwells.
#[convert(into = package::Part)]
#[convert(from = &package::Part)]
#[response(as = ExtentPart)]
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScopePart {
    /// The building, as written in the owner roll.
    #[schema(min_length = 1, example = "3")]
    building: String,
    /// The stairwell (单元), as written in the owner roll. Omit it to include the whole building.
    #[serde(default)]
    #[schema(min_length = 1, example = "2")]
    stair: Option<String>,
}

/// A document that belongs to a poll, a question or an offer (附件).
#[convert(into = package::Annex)]
#[convert(from = package::Annex)]
#[convert(from = &package::Annex)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Annex {
    #[schema(min_length = 1, max_length = 200, example = "物业服务合同（草案）")]
    title: String,
    /// SHA-256 of the stored file.
    #[schema(value_type = String, pattern = "^[0-9a-f]{64}$")]
    sha256: Digest,
    /// The size of the stored file.
    bytes: u64,
}

/// One of the offers among which the owners choose.
#[convert(from = &package::Offer)]
#[response]
pub struct Offer {
    /// The name as printed on the ballot.
    name: String,
    /// One text for each of the question's columns.
    cells: Vec<String>,
    /// The total cost of the offer to the owners, in fen.
    amount: Option<u64>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    annexes: Vec<Annex>,
}

/// An offer to add to a question.
#[convert(into = package::Offer)]
#[request]
pub struct NewOffer {
    /// The name as printed on the ballot.
    #[schema(min_length = 1, max_length = 60, example = "绿园物业")]
    name: String,
    /// One text for each of the question's columns.
    #[serde(default)]
    cells: Vec<String>,
    /// The total cost of the offer to the owners, in fen.
    #[schema(minimum = 1)]
    amount: Option<u64>,
    #[serde(default)]
    annexes: Vec<Annex>,
}

/// Converts a list between its JSON form and its form in the package.
pub fn convert_all<T: From<I::Item>, I: IntoIterator>(values: I) -> Vec<T> {
    values.into_iter().map(T::from).collect()
}

//! The JSON types for a poll's scope, attachments and offers. They have the same structure as in
//! `package.json`.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_crypto::hash::Digest;
use yepiao_election::package;
use yepiao_macros::{request, response};

/// A whole building, or one of its stairwells.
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

impl From<&package::Part> for ScopePart {
    fn from(part: &package::Part) -> Self {
        Self { building: part.building.clone(), stair: part.stair.clone() }
    }
}

impl From<ScopePart> for package::Part {
    fn from(ScopePart { building, stair }: ScopePart) -> Self {
        Self { building, stair }
    }
}

/// A document that belongs to a poll, a question or an offer (附件).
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

impl From<&package::Annex> for Annex {
    fn from(annex: &package::Annex) -> Self {
        Self { title: annex.title.clone(), sha256: annex.sha256, bytes: annex.bytes }
    }
}

impl From<Annex> for package::Annex {
    fn from(Annex { title, sha256, bytes }: Annex) -> Self {
        Self { title, sha256, bytes }
    }
}

/// One of the offers among which the owners choose.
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

impl From<&package::Offer> for Offer {
    fn from(offer: &package::Offer) -> Self {
        Self {
            name: offer.name.clone(),
            cells: offer.cells.clone(),
            amount: offer.amount,
            annexes: convert_all(&offer.annexes),
        }
    }
}

/// An offer to add to a question.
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

impl From<NewOffer> for package::Offer {
    fn from(NewOffer { name, cells, amount, annexes }: NewOffer) -> Self {
        Self { name, cells, amount, annexes: convert_all(annexes) }
    }
}

/// Converts a list between its JSON form and its form in the package.
pub fn convert_all<T: From<I::Item>, I: IntoIterator>(values: I) -> Vec<T> {
    values.into_iter().map(T::from).collect()
}

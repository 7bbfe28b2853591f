//! Ties (得票相同): reads the unresolved ties between candidates from a certificate. A draw or a
//! re-vote resolves them. A run-off resolves an undecided choice among offers.

mod lot;
mod revote;
mod run_off;
mod second_round;

pub use lot::{TieDrawState, TieResult, announce_lot, get_tie_draw, set_tie_draw_seed};
pub use revote::create_revote;
pub(crate) use run_off::awaits_run_off;
pub use run_off::create_run_off;
use serde::Deserialize;
use serde_json::Value;

use crate::{Result, ResultExt as _};

/// The result of an election, as stated in a certificate.
#[derive(Deserialize)]
struct ElectionResult {
    readings: Interpretations,
    /// The candidates, in the published order.
    options: Vec<NamedCandidate>,
}

#[derive(Deserialize)]
struct Interpretations {
    by_rule: Interpretation,
}

#[derive(Deserialize)]
struct Interpretation {
    #[serde(default)]
    ties: Vec<Tie>,
}

#[derive(Deserialize)]
struct NamedCandidate {
    name: String,
}

/// A tie between candidates.
#[derive(Clone, Deserialize)]
pub struct Tie {
    /// Indices of the tied candidates in the published list, ascending.
    pub candidates: Vec<usize>,
    /// Number of seats that are unfilled because of the tie.
    pub seats: u16,
    /// Number of alternate positions that are unfilled because of the tie.
    pub alternates: u16,
}

impl ElectionResult {
    /// Reads the election results from a certificate. Other questions are skipped, because they
    /// cannot have ties.
    fn from_certificate(payload: &Value) -> Result<Vec<Self>> {
        let items = payload.get("items").and_then(Value::as_array).into_iter().flatten();
        let parse_item = |item: &Value| {
            Ok(serde_json::from_value(item.clone()).or_corrupt("results.certificate")?)
        };
        items.map(parse_item).collect()
    }

    /// Returns all ties, ordered by rank.
    fn ties(&self) -> &[Tie] {
        &self.readings.by_rule.ties
    }

    /// A candidate's name as on the ballot.
    fn name(&self, candidate: usize) -> Option<&str> {
        self.options.get(candidate).map(|option| option.name.as_str())
    }
}

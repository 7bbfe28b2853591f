//! Runs our audit on an archive, and reads the totals that it should find.

use std::fs;
use std::path::Path;

use yepiao::election::audit::{Report, Stage, Totals, audit};

use crate::interop::tool::StockElection;

pub(crate) fn report(archive: &Path) -> Report {
    audit(fs::read(archive).unwrap().as_slice(), &mut |_| {})
}

/// Parses a number from an archive, where values above 2^30 − 1 are strings.
fn number(json: &serde_json::Value) -> u64 {
    json.as_u64().unwrap_or_else(|| json.as_str().unwrap().parse().unwrap())
}

pub(crate) fn rows(json: &serde_json::Value) -> Vec<Vec<u64>> {
    json.as_array()
        .unwrap()
        .iter()
        .map(|row| row.as_array().unwrap().iter().map(number).collect())
        .collect()
}

/// Checks that our audit accepts a belenios-tool election and finds the expected result.
pub(crate) fn our_audit_agrees(made: &StockElection) -> Result<(), String> {
    let report = report(&made.archive);
    if !report.is_valid() {
        return Err(format!("our audit: {:?}", report.checks));
    }

    let expected =
        rows(&serde_json::from_str::<serde_json::Value>(&made.result).unwrap()["result"]);
    let whole = matches!(report.stage, Stage::Result | Stage::Decrypting);
    match report.totals {
        Some(Totals::Published(totals) | Totals::Opened(totals)) if totals == expected => Ok(()),
        None if !whole || made.archive.ends_with("half-decrypted.bel") => Ok(()),
        totals => Err(format!("our audit: {totals:?} instead of {expected:?}")),
    }
}

//! Tests interoperability with the unmodified `belenios-tool` in both directions.
//!
//! `tool.rs` finds and runs the tool, and `archive.rs` edits archives independently of our library.
//! The `stock-election` script uses the tool to run the elections specified in `stock/`.
//! `tests/tools/get-belenios-tool` installs the tool on older Debian releases.

mod archive;
mod audit;
mod ceremony;
mod guide;
mod import;
mod joint_key;
mod ours;
mod samples;
mod tool;

use std::fs;
use std::path::{Path, PathBuf};

use samples::{flip_a_proof, mini, mini_with_invalid_second_ballot, test_path, write};
use tool::{
    Release, StockElection, Tool, independent_tool_accepts_ballot, independent_tool_agrees,
};

#[test]
#[ignore = "needs belenios-tool"]
fn accepts_the_reference_archive() {
    independent_tool_agrees(&mini()).unwrap();
}

#[test]
#[ignore = "needs belenios-tool"]
fn rejects_corrupted_proof_despite_an_intact_chain() {
    let folder = tempfile::tempdir().unwrap();
    let path = write(&folder, "flipped.bel", &mini_with_invalid_second_ballot());

    for tool in Tool::all() {
        // `election verify` ignores the results of its ballot checks and may accept this archive,
        // so run `verify-ballot` on each ballot.
        let refused = tool.verify_ballots_one_by_one(&path).unwrap_err();
        assert!(
            refused.contains("ballot 2 of 2") && refused.contains("InvalidBallot"),
            "{refused}"
        );
        assert!(independent_tool_agrees(&path).is_err());
    }
}

#[test]
#[ignore = "needs belenios-tool"]
fn rejects_duplicate_ballot_and_broken_chain() {
    let folder = tempfile::tempdir().unwrap();
    let original = fs::read(mini()).unwrap();
    let ballots = archive::ballots(&original).unwrap();
    let twice = archive::rechain(&original, |kind, body| {
        if kind == "Ballot" { ballots[0].to_vec() } else { body.to_vec() }
    })
    .unwrap();
    let twice = write(&folder, "twice.bel", &twice);

    let mut broken = original;
    let at = broken.len() / 2;
    broken[at] ^= 1;
    let broken = write(&folder, "broken.bel", &broken);

    for tool in Tool::all() {
        // Both ballots are valid individually, so only recomputing the tally detects the duplicate.
        tool.verify_ballots_one_by_one(&twice).unwrap();
        let refused = tool.recompute_tally(&twice).unwrap_err();
        assert!(refused.contains("DuplicateBallot"), "{refused}");
        assert!(tool.agrees(&broken).is_err());
    }
}

#[test]
fn rechaining_an_unmodified_archive_leaves_it_unchanged() {
    let original = fs::read(mini()).unwrap();
    assert_eq!(archive::rechain(&original, |_, body| body.to_vec()).unwrap(), original);
}

#[test]
#[ignore = "needs belenios-tool"]
fn verifies_individual_ballots() {
    let folder = tempfile::tempdir().unwrap();
    let original = fs::read(mini()).unwrap();
    let setup = write(&folder, "setup.bel", archive::setup_only(&original).unwrap());
    for ballot in archive::ballots(&original).unwrap() {
        // A full archive works as well as one with only the setup.
        for archive in [&setup, &mini()] {
            independent_tool_accepts_ballot(archive, ballot).unwrap();
        }
        if Tool::all().is_empty() {
            continue;
        }
        independent_tool_accepts_ballot(&setup, &flip_a_proof(ballot)).unwrap_err();

        // The tool only reads the first line and would accept this, so our wrapper must reject it.
        let mut line = ballot.to_vec();
        line.push(b'\n');
        independent_tool_accepts_ballot(&setup, &line).unwrap_err();
    }
}

/// Runs the checks common to all elections created by belenios-tool.
fn check_stock_election(made: &StockElection) -> Result<(), String> {
    independent_tool_agrees(&made.archive)?;
    audit::our_audit_agrees(made)?;
    let bytes = fs::read(&made.archive).map_err(|e| e.to_string())?;
    match archive::result(&bytes)? {
        Some(result) if result != made.result.as_bytes() => {
            Err(format!("the result is not the expected {}", made.result))
        }
        _ => Ok(()),
    }
}

/// Creates an election from each specification in `stock/`, alternating between releases (or using
/// both if `YEPIAO_INTEROP=all`). Both releases verify each one.
#[test]
#[ignore = "needs belenios-tool"]
fn belenios_elections_pass_both_verifiers() {
    let tools = Tool::all();
    if tools.is_empty() {
        return;
    }

    let mut specs: Vec<PathBuf> = fs::read_dir(test_path("election/interop/stock"))
        .unwrap()
        .map(|e| e.unwrap().path())
        .collect();
    specs.sort();
    let by_both = std::env::var("YEPIAO_INTEROP").is_ok_and(|v| v == "all");
    let jobs: Vec<(&Path, &Tool)> = specs
        .iter()
        .enumerate()
        .flat_map(|(i, spec)| {
            let makers =
                if by_both { tools.iter().collect() } else { vec![&tools[i % tools.len()]] };
            makers.into_iter().map(move |tool| (spec.as_path(), tool))
        })
        .collect();

    let failures = tool::run_in_parallel(&jobs, |(spec, tool)| {
        let folder = tempfile::tempdir().map_err(|e| e.to_string())?;
        tool.stock_election(spec, folder.path())
            .and_then(|made| check_stock_election(&made))
            .map_err(|e| format!("{} by {}: {e}", spec.display(), tool.release()))
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn distinguishes_belenios_releases() {
    assert_eq!(Release::of("3.0 (3.0+20250220) [debug]"), Some(Release::Debian13));
    assert_eq!(Release::of("3.3.0 (3.3.0+20260702) [debug]"), Some(Release::Newer));
    assert_eq!(Release::of("3.1"), Some(Release::Newer));
    // Version 2 does not support Ed25519, and version 4 uses a different protocol.
    for other in ["2.5.1", "4.0", "30.1", "3", "", "belenios"] {
        assert_eq!(Release::of(other), None, "{other}");
    }
}

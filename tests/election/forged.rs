//! `tests/vectors/forged.tar.zst` holds the other tests' forgeries with their `yepiao verify
//! --json` reports. The TypeScript verifier must match these reports, and this test checks that
//! they are current. `tests/tools/pack-forged` regenerates the file.

use crate::pack;

use std::process::Command;

use rayon::prelude::*;
use serde_json::Value;

const PACK: &[u8] = include_bytes!("../vectors/forged.tar.zst");

#[test]
fn stored_reports_match_the_verifier_output() {
    let files = pack::files(PACK);
    let folder = tempfile::TempDir::new().unwrap();
    let forged: Vec<(&String, &Vec<u8>)> =
        files.iter().filter(|(name, _)| !name.ends_with(".json")).collect();
    assert!(forged.len() > 450, "{}", forged.len());

    let wrong = |(name, bytes): &(&String, &Vec<u8>)| {
        std::fs::write(folder.path().join(name), bytes).unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
        let actual = command
            .env_clear()
            .current_dir(folder.path())
            .args(["verify", "--json", "--lang", "en", name])
            .output()
            .unwrap();

        let actual: Value = serde_json::from_slice(&actual.stdout).unwrap();
        let expected: Value =
            serde_json::from_slice(files.get(&format!("{name}.json")).unwrap()).unwrap();
        (actual != expected).then(|| format!("{name}: {actual}"))
    };

    let wrong: Vec<String> = forged.par_iter().filter_map(wrong).collect();
    assert!(
        wrong.is_empty(),
        "{} of {}, tests/tools/pack-forged writes them anew:\n{}",
        wrong.len(),
        forged.len(),
        wrong.join("\n")
    );
}

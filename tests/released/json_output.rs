//! Compares the `--json` output of commands with what each release printed for the same files.

use std::path::Path;

use serde_json::Value;

use crate::poll::Poll;
use crate::releases::Release;
use crate::service::program;
use crate::stored::Stored;
use crate::upgrade::opened;

/// Human-readable fields, whose wording may change.
const WORDS: [&str; 5] = ["text", "message", "says", "zh", "en"];
/// Release e0d8f23 wrongly reported the original closing time of an extended poll.
const CORRECTED: &str = "/remarks/window/until: was";
/// Release d4bfe4e6 wrongly warned about envelopes that came from a ballot box in the ordinary way.
const FALSE_ALARM: &str = "entered later by two tellers or taken from sealed boxes";
/// Version 0.8.0 no longer calculates which choices the totals expose.
const REMOVED: [&str; 4] = [
    "/remarks/unique_areas: gone",
    "/remarks/few_papers: gone",
    "/remarks/exposed: gone",
    "/remarks/exposed_voters: gone",
];

/// Reports each missing or changed value. Added fields are ignored.
fn compare(words: &[&str], at: &str, old: &Value, new: &Value, found: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            for (field, before) in old {
                match new.get(field) {
                    None => found.push(format!("{at}/{field}: gone")),
                    Some(Value::String(_))
                        if before.is_string() && words.contains(&field.as_str()) => {}
                    Some(now) => compare(words, &format!("{at}/{field}"), before, now, found),
                }
            }
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for (place, (before, now)) in old.iter().zip(new).enumerate() {
                compare(words, &format!("{at}/{place}"), before, now, found);
            }
        }
        _ if old == new => {}
        _ => found.push(format!("{at}: was {old}, is {new}")),
    }
}

/// What differs between the JSON of a release and today's.
pub(crate) fn differences(old: &Value, new: &Value) -> Vec<String> {
    differences_except(&WORDS, old, new)
}

/// Like [`differences`], but only the fields in `words` may be reworded.
pub(crate) fn differences_except(words: &[&str], old: &Value, new: &Value) -> Vec<String> {
    let mut found = Vec::new();
    compare(words, "", old, new, &mut found);
    found
}

/// Runs a command among a release's files. The file `printed` has what that release printed.
pub(crate) fn check_output(
    release: &Release,
    folder: &Path,
    command: &str,
    code: i32,
    printed: &str,
) {
    let arguments: Vec<&str> = command.split(' ').collect();
    let out = program(folder, &arguments).arg("--json").output().unwrap();
    assert_eq!(out.status.code(), Some(code), "{}", String::from_utf8_lossy(&out.stderr));

    let mut old: Value = serde_json::from_str(&release.output(printed)).unwrap();
    if let Some(Value::Array(warnings)) = old.get_mut("warnings") {
        warnings.retain(|warning| !warning["en"].to_string().contains(FALSE_ALARM));
    }

    let mut found = differences(&old, &serde_json::from_slice(&out.stdout).unwrap());
    // Remarks used to repeat their `level` in this field, which was never documented.
    found.retain(|line| !line.ends_with("/warning: gone"));
    found.retain(|line| !REMOVED.contains(&line.as_str()));
    found.retain(|line| release.commit != "e0d8f23" || !line.starts_with(CORRECTED));
    assert!(found.is_empty(), "{}, yepiao {command}:\n{}", release.commit, found.join("\n"));
}

/// The first slip has already voted, so the command returns its stored receipt.
pub(crate) fn vote_json_output_matches_the_release(stored: &Stored) {
    let service = opened(stored);
    let slips = Poll::new(&service, stored.folder()).slips();

    let command = format!("vote {} --server {}", slips[0]["link"].as_str().unwrap(), service.url());
    check_output(stored.release, stored.folder(), &command, 0, "vote.json");
}

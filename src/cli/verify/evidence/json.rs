//! The JSON report on an evidence file.

use serde_json::{Value, json};
use yepiao_election::evidence::audit::{CheckedBoard, CheckedList, Evidence};
use yepiao_election::evidence::fingerprint;
use yepiao_election::evidence::kept::{Claim, Kept, Outcome};

use super::Checked;
use super::warnings::{Warning, list_warnings};
use crate::cli::terminal::json_line;

/// The format, for `yepiao verify --help`.
pub(in crate::cli::verify) const DESCRIPTION: &str = r#"JSON (--json) for evidence.zip: one line; see docs/spec/evidence.md.
  format        "yepiao/verify-evidence/v1"
  verdict       "valid" (exit 0), "invalid" (1) or "incomplete" (3)
  fault         null, or the first failed check: {check, file, number}
  evidence      null, or {form, key, fingerprint, made_at, board, list, stamps}
  warnings      [{code, count, zh, en}], the same as in the text report
  kept          [{kind, number, time, outcome, status, line}]"#;

pub(super) fn write_object(checked: &Checked) -> String {
    let warnings = checked.audited.iter().flat_map(list_warnings).map(describe_warning);
    json_line(&json!({
        "format": "yepiao/verify-evidence/v1",
        "verdict": checked.verdict(),
        "fault": checked.audited.as_ref().err(),
        "evidence": checked.audited.as_ref().ok().map(describe_evidence),
        "warnings": warnings.collect::<Vec<_>>(),
        "kept": checked.kept.iter().map(
            |(kept, outcome)| describe_saved_proof(checked, kept, *outcome)
        ).collect::<Vec<_>>(),
    }))
}

fn describe_warning(Warning { code, count, text: [zh, en] }: Warning) -> Value {
    json!({ "code": code, "count": count, "zh": zh, "en": en })
}

fn describe_evidence(Evidence { form, key, made_at, board, list, stamps }: &Evidence) -> Value {
    let stamps = stamps
        .iter()
        .map(|(file, stamp)| json!({ "file": file, "digest": stamp.digest, "time": stamp.time }));
    json!({
        "form": form,
        "key": key.to_string(),
        "fingerprint": fingerprint(key),
        "made_at": made_at,
        "board": board.as_ref().map(describe_board),
        "list": list.as_ref().map(describe_consultation),
        "stamps": stamps.collect::<Vec<_>>(),
    })
}

fn describe_board(board: &CheckedBoard) -> Value {
    let entry = board.entry.as_ref().map(|entry| {
        json!({
            "title": entry.title,
            "text": entry.text,
            "signature": entry.signature,
            "date": entry.date
        })
    });
    json!({
        "size": board.leaves.len(),
        "proved_from": board.proved_from,
        "restores": board.list_restores(),
        "number": board.number,
        "kind": board.kind,
        "posted_at": board.posted_at,
        "digest": board.digest,
        "is_joined": board.is_joined,
        "entry": entry,
        "attachments": board.attachments,
    })
}

fn describe_consultation(
    CheckedList { opening, wording, end, digest, statuses, .. }: &CheckedList,
) -> Value {
    json!({
        "opening": opening,
        "wording": wording,
        "end": end,
        "digest": digest,
        "is_recounted": statuses.is_some()
    })
}

fn describe_saved_proof(checked: &Checked, kept: &Kept, outcome: Outcome) -> Value {
    let (line, status) = checked.find_line(kept, outcome).unzip();
    let kind = match kept.claim {
        Claim::Receipt(_) => "receipt",
        Claim::Checkpoint(_) => "checkpoint",
    };
    json!({
        "kind": kind,
        "number": kept.number(),
        "time": kept.time(),
        "outcome": outcome,
        "status": status,
        "line": line
    })
}

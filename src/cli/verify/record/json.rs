//! The JSON report on a record, in the format `yepiao/verify-record/v1`. [`DESCRIPTION`] documents
//! its fields.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;
use yepiao_election::audit::Report;
use yepiao_election::certificate::Sentence;
use yepiao_election::disclosure::{Disclosure, Level};
use yepiao_election::envelope::EnvelopeCounts;
use yepiao_election::head_counts::Shown;
use yepiao_election::log::leaf::State;
use yepiao_election::log::loss::{Loss, LostVotes};
use yepiao_election::log::replay::{Fate, LoggedVoid};
use yepiao_election::record::{Edition, RecordCheckResult, RecordComparison};
use yepiao_election::ruling::{Remedy, Ruling};

use super::json_items::{ItemObject, list_items};
use super::json_remarks::{RemarksObject, remarks};
use super::{Checked, Given, ballots, disclosure};
use crate::cli::prelude::*;
use crate::cli::terminal::json_line as line;
use crate::cli::text::{RECORD_LIMITS, record_stage_code};
use crate::cli::verify::json::{CheckObject, NotProven, check};

/// The format, for `yepiao verify --help`.
pub(in crate::cli::verify) const DESCRIPTION: &str = r#"JSON (--json) for a record, format yepiao/verify-record/v1: one line.
  format        "yepiao/verify-record/v1"
  file          the name as given
  verdict       "valid" (exit 0) or "invalid" (1); "unusable" (2) as below
  edition       "public" or "full". A public record has {people} without area
                everywhere but in entitled, took_part, total and parking
  stage         "closed", "cancelled", "signed", "decrypting", "counted"
  election      {name, uuid, fingerprint} or null
  log           {leaves, ballots, counting, papers, cosigned, voids: [{index,
                ballot, time, reason, authority}], cancelled: null or {index,
                time, reason}}; times in milliseconds since 1970. Only where
                the service was restored without its newest entries: losses:
                [{index, kept, root, size}], entries kept to size - 1 were
                signed and lost, and entry index records it; where receipts
                were handed in, lost_votes: {receipts, uncounted: {people,
                area}}. For special paper ballots: envelopes: {proxy, guardian,
                help, afterwards}, as counts
  participation {entitled, took_part, electronic, paper, assisted}, each
                {people, area}, area in 0.01 m2; or null
  items         null, or the outcome of each item, as in the certificate:
                totals by channel, readings, elected, sentences {zh, en}.
                Do not rely on these unless the verdict is "valid".
                They follow any recount. Each also has status ("annulled" or
                the verdict) and winners: [{position, name}]. Nobody is listed
                as elected if the item was annulled or no committee was
                formed. An annulled item has no sentences. If status is "tied",
                winners is incomplete: the record has no draw or re-vote.
                area_check is "verified" in a full record. In a public one it
                is "implied" by the head counts, or else "attested": possible,
                but only the full record proves it. There, each option's both
                has area_range: {least, most}
  annulled      only if there are any: the annulled items, counted from 0
  rulings       only if there are any: [{remedy: {type: "recount" | "annul" |
                "order" | "revoke", ...}, by, reason, time, supersedes}]
  disclosure    null, or for a valid result {stated, clean, level, facts:
                {doubts, periods, miscount, stands, corrections}, addenda,
                early_end and place_warnings (only if there are any),
                items: [{could_change, contested, non_voters_could_change,
                depends_on_invalid, annulled, margin}], lines: [{item, level:
                "warning" | "note" | "fact", warning, with_figures, zh, en}]}
  warnings      [{zh, en}], the warnings of the text report
  notes         [{zh, en}], irregularities that cannot change the outcome
  remarks       {rules: null or {id, name, assumed: [key]}, parking: null or
                {parking_counts, with_parking, without_parking}, window: null
                or {from, until, min_days, max_days, kept}, uncosigned,
                made_by: "authority" | "service" or null, levels: {sms,
                witness, official, digits: {people, area}}, second: null or
                {silent, items: [{title, sentences}]}}; second: with all who
                did not vote, not the result; levels includes paper voters
  statement     what the trustees sign, or null
  checks        [{check, status, examined, failures, findings: [{file,
                message}]}], always all 20 in this order: container files
                manifest rules roll package opening threshold log checkpoint
                cast pair rebuilt annex paper turnout closing strong outcome
                certificate
  archives      {people, area}: the checks of each .bel, as below; area is
                null in a public record
  files         SHA-256 of each file by its name
  against       null, or {file, holds, outcome: "continues" | "other_poll" |
                "differs" | "shorter" | "other_statement" | "withdrawn",
                leaves, index}
  checkpoint    null, or {file, holds, size, message}
  later         only with --later: {holds, entries, state, message}, entries
                added after the record, and the poll's latest state
  receipt       null, or {file, holds, index, fate: "counts" | "void" |
                "replaced" | "paper", by, message}; by: the entry that decided.
                With a full record of version 4, a counted ballot has its area.
                Both have lost_by, the entry of losses, if that explains it
  receipts      only with several --receipt: all of them, in order. Then
                receipt is the first that fails, or else the first
  stamps        only with --stamp: [{holds, of, time} or {holds, message}]
  extracts      only with --extract: [{holds, voter, flats} or the same]
  not_proven    [{code, text}]"#;

#[derive(Serialize)]
struct Object<'r> {
    format: &'static str,
    file: &'r str,
    verdict: &'static str,
    edition: Edition,
    stage: &'static str,
    election: Option<Election<'r>>,
    log: Log<'r>,
    participation: Option<Value>,
    items: Option<Vec<ItemObject<'r>>>,
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    annulled: BTreeSet<usize>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    rulings: Vec<RulingObject<'r>>,
    disclosure: Option<&'r Disclosure>,
    warnings: Vec<Sentence>,
    notes: Vec<Sentence>,
    remarks: RemarksObject<'r>,
    statement: Option<String>,
    checks: Vec<CheckObject<Finding<'r>>>,
    archives: Archives,
    files: &'r BTreeMap<String, Digest>,
    against: Option<Against>,
    checkpoint: Option<Kept<'r>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    later: Option<Since>,
    receipt: Option<&'r KeptReceipt>,
    #[serde(skip_serializing_if = "Option::is_none")]
    receipts: Option<&'r [KeptReceipt]>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    stamps: Vec<Value>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extracts: Vec<Value>,
    not_proven: Vec<NotProven>,
}

#[derive(Serialize)]
struct RulingObject<'r> {
    remedy: &'r Remedy,
    by: &'r [String],
    reason: &'r str,
    time: u64,
    supersedes: Digest,
}

#[derive(Serialize)]
struct Election<'r> {
    name: &'r str,
    uuid: &'r str,
    fingerprint: &'r str,
}

#[derive(Serialize)]
struct Log<'r> {
    leaves: u64,
    ballots: u64,
    counting: u64,
    papers: u64,
    cosigned: &'r [String],
    voids: Vec<Void<'r>>,
    cancelled: Option<Cancelled<'r>>,
    #[serde(skip_serializing_if = "<[Loss]>::is_empty")]
    losses: &'r [Loss],
    #[serde(skip_serializing_if = "Option::is_none")]
    lost_votes: Option<Shown<'r, LostVotes>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    envelopes: Option<EnvelopeCounts>,
}

#[derive(Serialize)]
struct Void<'r> {
    index: u64,
    ballot: u64,
    time: u64,
    reason: &'r str,
    authority: &'r str,
}

#[derive(Serialize)]
struct Cancelled<'r> {
    index: u64,
    time: u64,
    reason: &'r str,
}

#[derive(Serialize)]
struct Finding<'r> {
    file: &'r str,
    message: String,
}

#[derive(Serialize)]
struct Archives {
    people: Vec<CheckObject>,
    area: Option<Vec<CheckObject>>,
}

#[derive(Serialize)]
struct Against {
    file: String,
    holds: bool,
    outcome: &'static str,
    leaves: Option<u64>,
    index: Option<u64>,
}

#[derive(Serialize)]
struct Kept<'r> {
    file: Cow<'r, str>,
    holds: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    size: Option<u64>,
    message: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    lost_by: Option<u64>,
}

#[derive(Serialize)]
struct Since {
    holds: bool,
    entries: Option<u64>,
    state: Option<State>,
    message: Option<String>,
}

#[derive(Serialize)]
struct KeptReceipt {
    file: String,
    holds: bool,
    index: Option<u64>,
    fate: Option<&'static str>,
    by: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    area: Option<u64>,
    message: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    lost_by: Option<u64>,
}

/// Builds the JSON report for a checked record.
pub(super) fn object(given: &Given<'_>, checked: &Checked) -> String {
    let report = &checked.record.report;
    let people = &report.archives.people;
    let checks = |report: &Report| report.checks.iter().map(check).collect();
    let participation = match report.edition {
        Edition::Full => serde_json::to_value(report.participation),
        Edition::Public => serde_json::to_value(report.public_participation),
    };
    let receipts = list_receipts(given, checked);

    line(&Object {
        format: "yepiao/verify-record/v1",
        file: &given.path.to_string_lossy(),
        verdict: if checked.holds() { "valid" } else { "invalid" },
        edition: report.edition,
        stage: record_stage_code(report.stage),
        election: people.election.as_ref().map(|(parameters, fingerprint)| Election {
            name: &parameters.name,
            uuid: &parameters.uuid,
            fingerprint,
        }),
        log: Log {
            leaves: report.log.leaves,
            ballots: report.log.ballots,
            counting: report.log.counting,
            papers: report.log.papers,
            cosigned: &report.cosigned,
            voids: report.voids.iter().map(void).collect(),
            cancelled: report.cancelled.as_ref().map(|cancelled| Cancelled {
                index: cancelled.index,
                time: cancelled.time,
                reason: &cancelled.reason,
            }),
            losses: &checked.record.losses,
            lost_votes: checked.record.lost_votes.as_ref().map(|votes| report.edition.show(votes)),
            envelopes: EnvelopeCounts::of(&checked.record.envelopes),
        },
        participation: participation.ok(),
        items: list_items(&checked.record),
        annulled: checked.record.annulled(),
        rulings: checked.record.rulings_as_written.iter().map(ruling_object).collect(),
        disclosure: checked.disclosure.as_ref(),
        warnings: list_sentences(checked, Level::Warning),
        notes: list_sentences(checked, Level::Note),
        remarks: remarks(&checked.record),
        statement: report.statement.as_ref().map(ToString::to_string),
        checks: report.checks.iter().map(check_object).collect(),
        archives: Archives {
            people: checks(people),
            area: report.archives.area.as_ref().map(checks),
        },
        files: &report.digests,
        against: given
            .older
            .zip(checked.against)
            .map(|(file, against)| comparison_object(file.to_string_lossy().into_owned(), against)),
        checkpoint: given.checkpoint.zip(checked.checkpoint.as_ref()).map(|(file, kept)| {
            let outcome = &kept.outcome;
            let size = outcome.as_ref().ok().map(|checkpoint| checkpoint.size);
            let message = outcome.as_ref().err().map(ToString::to_string);
            let lost_by = kept.lost.map(|loss| loss.index);
            Kept { file: file.to_string_lossy(), holds: message.is_none(), size, message, lost_by }
        }),
        later: checked.later.as_ref().map(|outcome| Since {
            holds: outcome.is_ok(),
            entries: outcome.as_ref().ok().map(|grown| grown.later),
            state: outcome.as_ref().ok().and_then(|grown| grown.state),
            message: outcome.as_ref().err().map(ToString::to_string),
        }),
        receipt: receipts.iter().find(|receipt| !receipt.holds).or(receipts.first()),
        receipts: (receipts.len() > 1).then_some(receipts.as_slice()),
        stamps: checked.beside.stamps_to_json(),
        extracts: checked.beside.extracts_to_json(),
        not_proven: RECORD_LIMITS.map(NotProven::from).into(),
    })
}

fn ruling_object(ruling: &Ruling) -> RulingObject<'_> {
    let Ruling { remedy, by, reason, time, superseded, .. } = ruling;
    RulingObject { remedy, by, reason, time: *time, supersedes: Digest::of(superseded.as_bytes()) }
}

fn list_sentences(checked: &Checked, level: Level) -> Vec<Sentence> {
    let chinese = disclosure::list_at_level(checked, Language::Chinese, level);
    let english = disclosure::list_at_level(checked, Language::English, level);
    chinese.into_iter().zip(english).map(|(zh, en)| Sentence { zh, en }).collect()
}

fn list_receipts(given: &Given<'_>, checked: &Checked) -> Vec<KeptReceipt> {
    let mut receipts = Vec::new();
    for (file, kept) in given.receipts.iter().zip(&checked.receipts) {
        let index = kept.outcome.as_ref().ok().map(|receipt| receipt.leaf.index);
        let ballot = index.and_then(|index| checked.record.ballot(index));
        let (fate, by) = ballot.map(|ballot| ballot_status(ballot.fate)).unzip();

        receipts.push(KeptReceipt {
            file: file.to_string_lossy().into_owned(),
            holds: kept.outcome.is_ok(),
            index,
            fate,
            by: by.flatten(),
            area: ballot.and_then(|ballot| ballots::find_counted_area(&checked.record, ballot)),
            message: kept.outcome.as_ref().err().map(ToString::to_string),
            lost_by: kept.lost.as_ref().map(|(loss, _)| loss.index),
        });
    }
    receipts
}

fn check_object(result: &RecordCheckResult) -> CheckObject<Finding<'_>> {
    CheckObject {
        check: result.check.code(),
        status: result.status.code(),
        examined: result.examined,
        failures: result.failures,
        findings: result
            .findings
            .iter()
            .map(|finding| Finding { file: &finding.file, message: finding.fault.to_string() })
            .collect(),
    }
}

fn comparison_object(file: String, against: RecordComparison) -> Against {
    let (outcome, leaves, index) = match against {
        RecordComparison::Continues { leaves, .. } => ("continues", Some(leaves), None),
        RecordComparison::OtherPoll => ("other_poll", None, None),
        RecordComparison::Differs { index } => ("differs", None, Some(index)),
        RecordComparison::Shorter { leaves } => ("shorter", Some(leaves), None),
        RecordComparison::OtherStatement => ("other_statement", None, None),
        RecordComparison::Withdrawn => ("withdrawn", None, None),
    };
    Against { file, holds: outcome == "continues", outcome, leaves, index }
}

fn void(void: &LoggedVoid) -> Void<'_> {
    let LoggedVoid { index, time, ballot, reason, authority } = void;
    Void { index: *index, ballot: *ballot, time: *time, reason, authority }
}

/// Returns the JSON code for a ballot's status, and the index of the entry that caused it.
const fn ballot_status(fate: Fate) -> (&'static str, Option<u64>) {
    match fate {
        Fate::Counts => ("counts", None),
        Fate::Void(by) => ("void", Some(by)),
        Fate::Replaced(by) => ("replaced", Some(by)),
        Fate::Paper(by) => ("paper", Some(by)),
    }
}

//! Checks a record, with the checkpoints, receipts and older copies given beside it.

mod ballots;
mod beside;
mod human;
mod json;
mod json_remarks;
mod later;
mod remarks;
mod report;

use std::fs::File;
use std::path::Path;

pub(in crate::cli) use ballots::describe_losses;
pub(super) use json::DESCRIPTION;
pub(in crate::cli) use later::{address, entries};
pub(in crate::cli) use remarks::describe_exposure;
use yepiao_election::evidence::kept::decode_link;
use yepiao_election::language::Language;
use yepiao_election::log::checkpoint::{Checkpoint, CheckpointFault};
use yepiao_election::log::loss::Loss;
use yepiao_election::log::note::{MAX_NOTE, Note, NoteFault};
use yepiao_election::log::receipt::{Receipt, ReceiptFault};
use yepiao_election::record::{
    AuditedRecord, ContinuedLog, LaterFault, Record, RecordComparison, audit, compare,
};

use self::beside::{Beside, BesideFiles};
use super::input::{Input, Obstacle, Watched};
use super::progress::Line;
use crate::cli::files::{as_link, as_utf8};
use crate::cli::terminal::print;
use crate::cli::vault::read_small;
use crate::cli::{Exit, Unusable};

/// Opens and checks a record for another command, which goes on with it if nothing is wrong.
pub(in crate::cli) fn audited(
    path: &Path,
    lang: Language,
) -> Result<(Record<Watched<File>>, AuditedRecord), Unusable> {
    let mut line = Line::new(lang, 0);
    let record = open(path).map_err(|(path, obstacle)| Unusable(obstacle.line(path, lang)))?;
    line.of(record.size());
    let audited = audit(&record, &mut |progress| line.update(progress));
    Ok((record, audited))
}

/// A receipt, and a head that was kept, held against a whole record.
pub(in crate::cli) struct Within {
    /// Whether the record itself is valid.
    pub(in crate::cli) sound: bool,
    /// The head, if one was given.
    pub(in crate::cli) checkpoint: Option<Result<Checkpoint, CheckpointFault>>,
    /// The receipt, and in words where its ballot stands and whether it counts.
    pub(in crate::cli) receipt: Result<(Receipt, String), ReceiptFault>,
}

/// The same for another command, which asks for nothing else.
pub(in crate::cli) fn receipt_within(
    path: &Path,
    receipt: &Path,
    checkpoint: Option<&Path>,
    lang: Language,
) -> Result<Within, Unusable> {
    let trouble = |(path, obstacle): Trouble<'_>| Unusable(obstacle.line(path, lang));
    let given = Given {
        path,
        older: None,
        checkpoint,
        later: Vec::new(),
        receipt: Some(receipt),
        stamps: Vec::new(),
        extracts: Vec::new(),
    };
    let input = Input::open(path).map_err(|obstacle| trouble((path, obstacle)))?;
    let Checked { record, checkpoint, receipt, .. } =
        Checked::new(&given, input, lang).map_err(trouble)?;
    let placed = |receipt: Receipt| (ballots::found(&record, receipt.leaf.index, lang), receipt);
    // One was given.
    let receipt = receipt
        .unwrap_or(Err(ReceiptFault::Form))
        .map(placed)
        .map(|(words, receipt)| (receipt, words));
    Ok(Within { sound: record.report.is_valid(), checkpoint, receipt })
}

/// What was given on the command line.
pub(super) struct Given<'p> {
    pub(super) path: &'p Path,
    pub(super) older: Option<&'p Path>,
    pub(super) checkpoint: Option<&'p Path>,
    /// Pages of the log.
    pub(super) later: Vec<&'p Path>,
    pub(super) receipt: Option<&'p Path>,
    pub(super) stamps: Vec<&'p Path>,
    pub(super) extracts: Vec<&'p Path>,
}

/// Everything found out.
pub(super) struct Checked {
    record: AuditedRecord,
    against: Option<RecordComparison>,
    checkpoint: Option<Result<Checkpoint, CheckpointFault>>,
    later: Option<Result<ContinuedLog, LaterFault>>,
    receipt: Option<Result<Receipt, ReceiptFault>>,
    /// Why the log has not what the checkpoint or the receipt promises: the service was restored
    /// from a backup, and the log says so.
    lost: Lost,
    beside: Beside,
}

/// Losses of the log that explain what it has not.
#[derive(Default)]
struct Lost {
    checkpoint: Option<Loss>,
    receipt: Option<(Loss, Receipt)>,
}

/// The file that cannot be used, and why.
type Trouble<'p> = (&'p Path, Obstacle);

impl Checked {
    /// Checks the record and what was given beside it.
    pub(super) fn new<'p>(
        given: &Given<'p>,
        input: Input,
        lang: Language,
    ) -> Result<Self, Trouble<'p>> {
        let path = given.path;
        let mut line = Line::new(lang, 0);
        let newer = input.record().map_err(|obstacle| (path, obstacle))?;
        // What cannot be used is told before minutes are spent.
        let older = given.older.map(|older| open(older)).transpose()?;
        let checkpoint = given.checkpoint.map(note).transpose()?;
        let receipt = given.receipt.map(note).transpose()?;
        let beside_files = BesideFiles::read(given)?;
        let mut since = Vec::new();
        for &path in &given.later {
            since.extend(entries(path).map_err(|obstacle| (path, obstacle))?);
        }
        line.of(newer.size());
        let record = audit(&newer, &mut |progress| line.update(progress));
        drop(line);
        let against = match (&older, given.older) {
            (Some(older), Some(older_path)) => {
                let compared = compare(older, &newer, &record.leaf_hashes);
                Some(compared.map_err(|error| (older_path, Obstacle::System(0, error)))?)
            }
            _ => None,
        };
        if let Some(obstacle) = newer.into_inner().obstacle() {
            return Err((path, obstacle));
        }
        let later = (!given.later.is_empty()).then(|| record.grown(&since));
        let known = later.as_ref().and_then(|later| later.as_ref().ok());
        let known =
            known.map_or(record.leaf_hashes.as_slice(), |grown| grown.leaf_hashes.as_slice());
        let mut lost = Lost::default();
        let explains =
            |why: &dyn Fn(&Loss) -> bool| record.losses.iter().copied().find(|loss| why(loss));
        let checkpoint = checkpoint.map(|note| {
            let checkpoint = head(&note, &record)?;
            checkpoint.agrees_with(known).inspect_err(|_| {
                lost.checkpoint = explains(&|loss| loss.explains_checkpoint(&checkpoint));
            })?;
            Ok(checkpoint)
        });
        let receipt = receipt.map(|note| {
            let receipt = promise(&note, &record)?;
            receipt.agrees_with(&record.leaf_hashes).inspect_err(|_| {
                lost.receipt = record.find_loss(&receipt).map(|loss| (loss, receipt.clone()));
            })?;
            Ok(receipt)
        });
        let beside = beside_files.check(&record.report);
        Ok(Self { record, against, checkpoint, later, receipt, lost, beside })
    }

    /// Whether everything holds that was asked.
    pub(super) fn holds(&self) -> bool {
        self.record.report.is_valid()
            && self
                .against
                .is_none_or(|against| matches!(against, RecordComparison::Continues { .. }))
            && self.checkpoint.as_ref().is_none_or(Result::is_ok)
            && self.later.as_ref().is_none_or(Result::is_ok)
            && self.receipt.as_ref().is_none_or(Result::is_ok)
            && self.beside.holds()
    }

    /// Whether nothing is wrong but that something kept was lost in a restore, which the log
    /// declares.
    fn is_only_lost(&self) -> bool {
        (self.lost.checkpoint.is_some() || self.lost.receipt.is_some())
            && self.record.report.is_valid()
            && self
                .against
                .is_none_or(|against| matches!(against, RecordComparison::Continues { .. }))
            && (self.lost.checkpoint.is_some()
                || self.checkpoint.as_ref().is_none_or(Result::is_ok))
            && self.later.as_ref().is_none_or(Result::is_ok)
            && (self.lost.receipt.is_some() || self.receipt.as_ref().is_none_or(Result::is_ok))
            && self.beside.holds()
    }

    /// Whether the head was signed for a longer log than the record has, and nobody gave what came
    /// since: it proves nothing yet, neither for nor against the record.
    fn head_is_later(&self) -> bool {
        self.later.is_none()
            && matches!(self.checkpoint, Some(Err(CheckpointFault::Shortened { .. })))
    }

    /// Whether nothing is wrong but that a head cannot be compared yet.
    fn is_undecided(&self) -> bool {
        self.head_is_later()
            && self.record.report.is_valid()
            && self
                .against
                .is_none_or(|against| matches!(against, RecordComparison::Continues { .. }))
            && self.receipt.as_ref().is_none_or(Result::is_ok)
            && self.beside.holds()
    }

    /// Where the service shows the entries that the record has not.
    fn later_at(&self) -> Option<String> {
        address(&self.record.report.opening.as_ref()?.origin, self.record.leaf_hashes.len())
    }
}

fn open(path: &Path) -> Result<Record<Watched<File>>, Trouble<'_>> {
    Input::open(path).and_then(Input::record).map_err(|obstacle| (path, obstacle))
}

/// A signed note. What has not even the form of one says nothing about the record.
fn note(path: &Path) -> Result<Note, Trouble<'_>> {
    let bytes = match as_link(path) {
        Some(link) => link.as_bytes().to_vec(),
        None => Input::open(path)
            .and_then(|input| input.beginning(MAX_NOTE))
            .map_err(|obstacle| (path, obstacle))?,
    };
    kept_note(&bytes).map_err(|fault| (path, Obstacle::NoNote(fault)))
}

/// Reads a note that somebody kept, however it came to them. A fault is told of the file as it is.
pub(in crate::cli) fn kept_note(bytes: &[u8]) -> Result<Note, NoteFault> {
    let text = as_utf8(bytes.to_vec());
    let copy = std::str::from_utf8(&text)
        .ok()
        .filter(|_| bytes.len() <= MAX_NOTE)
        .and_then(|text| Note::parse_copy(decode_link(text).as_deref().unwrap_or(text)).ok());
    copy.map_or_else(|| Note::parse(bytes), Ok)
}

/// Reads the file or link of such a note for another command.
pub(in crate::cli) fn read_note(path: &Path, lang: Language) -> Result<Note, Unusable> {
    let bytes = match as_link(path) {
        Some(link) => link.as_bytes().to_vec(),
        None => read_small(path, u64::try_from(MAX_NOTE).unwrap_or(u64::MAX), lang)?,
    };
    kept_note(&bytes).map_err(|fault| Unusable(Obstacle::NoNote(fault).line(path, lang)))
}

/// The head that somebody kept, if the service signed it.
fn head(note: &Note, record: &AuditedRecord) -> Result<Checkpoint, CheckpointFault> {
    let keys = record
        .report
        .opening
        .as_ref()
        .and_then(|opening| Some((opening.log_key().ok()?, opening.cosigner_keys().ok()?)));
    // Without a readable opening nobody's signature can be believed.
    let (log, cosigners) = keys.ok_or(CheckpointFault::Form)?;
    let (checkpoint, _) = Checkpoint::open(note, &log, &cosigners)?;
    Ok(checkpoint)
}

/// The promise that a voter was given, if the service signed it.
fn promise(note: &Note, record: &AuditedRecord) -> Result<Receipt, ReceiptFault> {
    let opening = record.report.opening.as_ref();
    let key = opening
        .and_then(|opening| opening.receipt_key().ok())
        .ok_or(ReceiptFault::OtherElection)?;
    let [people, _] = &record.report.archives;
    let phi =
        people.election.as_ref().map(|(_, phi)| phi.as_str()).ok_or(ReceiptFault::OtherElection)?;
    Receipt::open(note, &key, phi)
}

/// Prints what was found out, and writes the one-page report to `sheet_path`.
pub(super) fn report(
    given: &Given<'_>,
    checked: &Checked,
    sheet_path: Option<&Path>,
    as_json: bool,
    lang: Language,
) -> Result<Exit, Unusable> {
    if let Some(sheet_path) = sheet_path {
        let digest = Input::open(given.path).and_then(Input::digest);
        let digest = digest.map_err(|obstacle| Unusable(obstacle.line(given.path, lang)))?;
        report::build_sheet(checked, digest, lang).save(sheet_path)?;
    }
    let text =
        if as_json { json::object(given, checked) } else { human::report(given, checked, lang) };
    print(&text, lang)?;
    Ok(if checked.holds() { Exit::Good } else { Exit::Invalid })
}

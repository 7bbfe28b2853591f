//! Checks `evidence.zip`, along with any saved receipts and checkpoint.

mod json;
mod report;
mod warnings;
mod words;

pub(super) use json::DESCRIPTION;
use yepiao_election::evidence::audit::{Evidence, EvidenceError, audit};
use yepiao_election::evidence::count::Status;
use yepiao_election::evidence::kept::{Claim, Kept, Outcome, Verdict};
use yepiao_election::evidence::list::LineLeaf;
use yepiao_election::record::container::Container;

use super::Style;
use super::input::{FileError, InputError, read_note_bytes};
use super::subject::Source;
use crate::cli::files::as_utf8;
use crate::cli::prelude::*;

/// The results of all checks.
pub(super) struct Checked {
    /// The digest of the zip, or `None` for a folder.
    digest: Option<Digest>,
    audited: Result<Evidence, EvidenceError>,
    /// The outcome for each saved receipt or checkpoint. Empty if verification failed.
    kept: Vec<(Kept, Outcome)>,
}

impl Checked {
    /// Runs the checks. An error names the unusable file and the reason.
    pub(super) fn new<'p>(
        path: &'p Path,
        container: Container<Source>,
        digest: Option<Digest>,
        kept_paths: &[&'p Path],
    ) -> Result<Self, InputError<'p>> {
        let mut notes = Vec::new();
        for &kept_path in kept_paths {
            notes.push(read_saved_proof(kept_path).map_err(|obstacle| (kept_path, obstacle))?);
        }

        let audited = audit(&container);
        if let Some(obstacle) = container.into_inner().obstacle() {
            return Err((path, obstacle));
        }

        let compare = |kept: Kept| {
            let outcome = kept.compare(audited.as_ref().ok()?);
            Some((kept, outcome))
        };
        let kept = notes.into_iter().filter_map(compare).collect();
        Ok(Self { digest, audited, kept })
    }

    fn verdict(&self) -> Verdict {
        let of_file = match &self.audited {
            Ok(evidence) if evidence.is_incomplete() => Verdict::Incomplete,
            Ok(_) => Verdict::Valid,
            Err(_) => Verdict::Invalid,
        };
        self.kept.iter().map(|(_, outcome)| outcome.verdict()).fold(of_file, Verdict::max)
    }

    /// Finds a receipt's response in a full evidence file, with its status if it was recounted.
    fn find_line(&self, kept: &Kept, outcome: Outcome) -> Option<(&LineLeaf, Option<Status>)> {
        let (Claim::Receipt(receipt), Outcome::Included) = (&kept.claim, outcome) else {
            return None;
        };
        let list = self.audited.as_ref().ok()?.list.as_ref()?;
        let line = list.lines.iter().find(|line| line.number == receipt.number)?;
        let status = list.statuses.as_ref().and_then(|statuses| statuses.get(&line.number));
        Some((line, status.copied()))
    }

    /// Prints the results, and writes the HTML report to `sheet_path`.
    pub(super) fn report(
        &self,
        sheet_path: Option<&Path>,
        style: Style,
        lang: Language,
    ) -> Result<Exit, CommandError> {
        let sheet = report::build_sheet(self, lang);
        sheet_path.map(|path| sheet.save(path)).transpose()?;

        let text = match style {
            Style::Brief => sheet.to_brief_text(),
            Style::Full => sheet.to_text(),
            Style::Json => json::write_object(self),
        };
        print(&text, lang)?;

        Ok(match self.verdict() {
            Verdict::Valid => Exit::Good,
            Verdict::Incomplete => Exit::Incomplete,
            Verdict::Invalid => Exit::Invalid,
        })
    }
}

/// Reads a saved note from a file, or from a QR code link passed instead of a file name.
fn read_saved_proof(path: &Path) -> Result<Kept, FileError> {
    let bytes = read_note_bytes(path)?;
    Kept::parse(&String::from_utf8_lossy(&as_utf8(bytes.clone())))
        .map_err(|fault| FileError::from_note_fault(fault, &bytes))
}

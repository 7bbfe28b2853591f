//! Runs the verifier's checks on what the service is about to seal or publish.
//!
//! A full audit is too slow for a request, and too late for anything that is already in the log. So
//! each part is checked before it is stored, and the whole record before it is published. The log's
//! writer and [`yepiao_election::ruling::certify`] do the same for entries and rulings.

use std::io::{self, Read, Seek, Write};

use yepiao_crypto::hash::Hasher;
use yepiao_election::paper::Sheet;
use yepiao_election::paper::check::content_faults;
use yepiao_election::record::{Record, RecordReport, audit, audit_editions};
use yepiao_store::voting::log as logs;

use crate::voting::balloting::opening;
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::OutputFiles;
use crate::voting::results::paper_count;
use crate::{Faults, write_error};

/// Checks a tally sheet and returns its signed text. Nothing else signs a sheet.
pub(crate) fn sign_sheet(ctx: &mut Context<'_>, poll: &Poll, sheet: &Sheet) -> Result<String> {
    let id = &poll.row.id;
    let election = opening::load_active_opening(ctx, poll)?.election;
    let closed_at = logs::by_poll(ctx.conn, id)?.and_then(|log| log.closed_at);
    let areas = paper_count::read_voter_areas(ctx, id)?;

    let faults =
        content_faults(sheet, &election, closed_at.map(u64::try_from).transpose()?, &areas);
    if !faults.is_empty() {
        tracing::error!(poll = %id, faults = %Faults(faults), "a tally sheet would fail verification");
        let messages = [
            "计票单和系统的记录对不上，没有封存。请点“换人计票”，再交一次票数；还是这两个人也可以",
            "The tally sheet does not match the poll's records, so it was not sealed. Discard the \
             submitted totals and submit them again",
        ];
        return Err(fields::invalid_field("scan", "impossible", messages));
    }

    let key = log::signing_key(ctx, id, log::Purpose::Paper)?;
    let bytes = sheet.sign(&key).or_corrupt("paper_counts.sheet")?;
    Ok(String::from_utf8(bytes).or_corrupt("paper_counts.sheet")?)
}

/// Audits both editions of a record just as a third party would, and returns the digest of the one
/// that the public gets. A failed audit is an internal error, and nothing is published.
pub(super) fn audit_files<F: Read + Seek + Send>(
    mut files: OutputFiles<F>,
) -> Result<(OutputFiles<F>, Digest)> {
    let full = Record::open(&mut files.full_record).map_err(write_error)?;
    match &mut files.public_record {
        Some(public) => {
            let public = Record::open(public).map_err(write_error)?;
            audit_editions(&full, &public).iter().try_for_each(check_report)?;
        }
        None => check_report(&audit(&full, &mut |_| {}).report)?,
    }
    drop(full);

    let published = files.public_record.as_mut().unwrap_or(&mut files.full_record);
    let mut hasher = HashWriter(Hasher::default());
    published.rewind().map_err(write_error)?;
    io::copy(published, &mut hasher).map_err(write_error)?;
    Ok((files, hasher.0.finish()))
}

fn check_report(report: &RecordReport) -> Result<()> {
    if report.is_valid() {
        return Ok(());
    }

    let first = report.checks.iter().flat_map(|check| &check.findings).next();
    let message =
        first.map_or_else(String::new, |finding| format!("{}: {}", finding.file, finding.fault));
    Err(write_error(format!("the audit of the own record failed: {message}")))
}

struct HashWriter(Hasher);

impl Write for HashWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.update(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

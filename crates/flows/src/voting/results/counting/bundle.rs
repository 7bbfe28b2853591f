//! Loads what a poll's record contains at each stage. The same state always gives the same bytes.

use std::io::{Read, Seek, Write};

use yepiao_election::participants::custody::Contribution;
use yepiao_election::record::Supplement;
use yepiao_election::ruling::Ruling;
use yepiao_election::tally::ElectionResult;
use yepiao_store::voting::count::{self, Count, Outcome};
use yepiao_store::voting::log as rows;

use crate::voting::convening::prelude::*;
use crate::voting::results::counting::corrections::{
    Version, parse_corrections, read_original_certificate,
};
use crate::voting::results::counting::misdated::{find_declaration, is_undeclared};
use crate::voting::results::counting::record_files::write;
use crate::voting::results::counting::result_files::Certificates;
use crate::voting::results::counting::self_check::audit_files;
use crate::voting::results::counting::source::RecordSource;
use crate::voting::results::counting::supplement::load_supplement;
use crate::voting::results::counting::{
    Context, InternalError, Refusal, assemble_closing, parse_statement,
};
use crate::voting::results::paper_count;

/// The files to which the archives and the record are written. They must be empty at first.
#[derive(Debug)]
pub struct OutputFiles<F> {
    pub people: F,
    pub area: F,
    pub full_record: F,
    /// Writing drops this file if the public gets the full record.
    pub public_record: Option<F>,
}

/// The stage of a poll's record. Writing the record again at the same stage always gives the same
/// bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordStage {
    /// The encrypted ballots have been added up. Trustees check this record and sign its closing
    /// statement.
    Closed,
    /// The closing statement is signed. The value is the number of signatures. Trustees use this
    /// record to decrypt.
    Signed(usize),
    /// The record includes the result.
    Counted,
    /// Rulings have corrected the result, or more has been disclosed about it.
    Corrected(Revision),
    /// The poll was cancelled; the record has no result.
    Cancelled,
}

/// Tells apart the versions of a record that follow the original.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Revision {
    certificate: Digest,
    supplement_size: Option<i64>,
}

/// Returns the record's current stage. Fails with [`Refusal::RecordNotReady`] until the encrypted
/// sums exist, with [`Refusal::PollCancelled`] if the poll was cancelled before voting, or
/// [`crate::Error::NotFound`] if it is not public.
pub fn current_record_stage(
    ctx: &mut Context<'_>,
    id: &PollId,
    version: Version,
) -> Result<RecordStage> {
    let (poll, _) = polls::load_public(ctx, id)?;
    if poll.phase() == Phase::Cancelled {
        return if poll.course.opening().is_some() {
            Ok(RecordStage::Cancelled)
        } else {
            Err(Refusal::PollCancelled.into())
        };
    }

    let row = count::find(ctx.conn, id)?
        .filter(|row| row.statement.is_some())
        .ok_or(Refusal::RecordNotReady)?;
    // Such a record would be invalid, and would stay in the cache after the declaration.
    if poll.phase() == Phase::Closed && is_undeclared(ctx, id)? {
        return Err(Refusal::RecordNotReady.into());
    }

    Ok(match count::outcome(ctx.conn, id)? {
        Some(outcome) if outcome.is_revised() && version == Version::Current => {
            RecordStage::Corrected(Revision {
                certificate: Digest::of(outcome.certificate.as_bytes()),
                supplement_size: outcome.supplement_size,
            })
        }
        Some(_) => RecordStage::Counted,
        None if row.signed_at.is_some() => {
            RecordStage::Signed(count::signatures(ctx.conn, id)?.len())
        }
        None => RecordStage::Closed,
    })
}

pub(super) struct RecordInputs {
    pub(super) source: RecordSource,
    /// The exact tally sheet. `None` if the poll was cancelled before its paper ballots were
    /// counted.
    pub(super) sheet: Option<String>,
    /// The encrypted sums. Always `None` for a cancelled poll, even if they were already computed.
    pub(super) row: Option<Count>,
    /// The content of `closing.json`. `None` until enough trustees have signed it.
    pub(super) closing: Option<Vec<u8>>,
    pub(super) decryption: Option<Decryption>,
}

/// What a record has only once its poll is counted.
pub(super) struct Decryption {
    /// The results by people and by area.
    pub(super) results: [ElectionResult; 2],
    /// The trustees' shares that were used to decrypt them.
    pub(super) shares: Vec<Contribution>,
    pub(super) supplement: Option<Supplement>,
    /// `None` for the original record.
    pub(super) corrected: Option<Corrected>,
}

/// A result as it is after all rulings, of which there may be none.
pub(super) struct Corrected {
    pub(super) rulings: Vec<Ruling>,
    /// The current certificate, with exact areas.
    pub(super) certificate: String,
}

/// Writes a poll's record at its current stage. It does not change the database.
pub fn write_record<F: Read + Write + Seek + Send>(
    ctx: &mut Context<'_>,
    id: &PollId,
    version: Version,
    files: OutputFiles<F>,
) -> Result<OutputFiles<F>> {
    let stage = current_record_stage(ctx, id, version)?;
    let poll = polls::load_as_system(ctx, id)?;
    if stage == RecordStage::Cancelled {
        let inputs = load_cancelled_poll_inputs(ctx, poll)?;
        return Ok(write(ctx, &inputs, files)?.0);
    }

    let row = count::find(ctx.conn, id)?.ok_or(Refusal::RecordNotReady)?;
    let sheet_index = rows::by_poll(ctx.conn, id)?.and_then(|log| log.sheet_at);
    // Trustees can verify a misdated sheet only together with its declaration.
    let last_index = find_declaration(ctx, id)?.or(sheet_index);
    let size = last_index.or_inconsistent(id, "has sums but no tally sheet")?.saturating_add(1);
    let outcome = count::outcome(ctx.conn, id)?
        .filter(|_| matches!(stage, RecordStage::Counted | RecordStage::Corrected(_)));
    let source =
        RecordSource::load(ctx, poll, outcome.as_ref().map_or(size, |outcome| outcome.size))?;
    let closing = if stage == RecordStage::Closed { None } else { Some(build_closing(ctx, &row)?) };
    let decryption = outcome.as_ref().map(|outcome| load_decryption(ctx, outcome, stage));

    let sheet = Some(row.sheet.clone());
    let decryption = decryption.transpose()?;
    let inputs = RecordInputs { source, sheet, row: Some(row), closing, decryption };
    let (files, certificates) = write(ctx, &inputs, files)?;
    drop(inputs);

    let Some(outcome) = outcome else { return Ok(files) };
    if certificates != Some(read_certificates(&outcome, stage)?) {
        // The database was tampered with.
        return Err(inconsistent(id, "now yields a certificate that differs from the signed one"));
    }

    // A corrected record's digest is stored once the record has passed its audit.
    if outcome.corrected_record.is_none() && stage != RecordStage::Counted {
        return Ok(audit_files(files)?.0);
    }
    Ok(files)
}

fn load_decryption(
    ctx: &mut Context<'_>,
    outcome: &Outcome,
    stage: RecordStage,
) -> Result<Decryption> {
    let (corrected, supplement_size) = if stage == RecordStage::Counted {
        (None, outcome.size)
    } else {
        let rulings = parse_corrections(outcome)?;
        let corrected = Corrected { rulings, certificate: outcome.certificate.clone() };
        (Some(corrected), outcome.supplement_size.unwrap_or(outcome.size))
    };

    Ok(Decryption {
        results: parse_results(outcome)?,
        shares: load_shares(ctx, &outcome.poll_id)?,
        supplement: load_supplement(ctx, &outcome.poll_id, outcome.size..supplement_size)?,
        corrected,
    })
}

/// Returns the stored certificates that writing the record at this stage must reproduce.
fn read_certificates(outcome: &Outcome, stage: RecordStage) -> Result<Certificates> {
    let public = if stage == RecordStage::Counted {
        &outcome.public_original
    } else {
        &outcome.public_certificate
    };
    Ok(Certificates { original: read_original_certificate(outcome)?, public: public.clone() })
}

/// Loads the record inputs of a poll that was cancelled after voting began: everything that was
/// fixed or logged before then. Trustees' signatures and shares are left out, because nobody should
/// sign or decrypt a cancelled poll.
fn load_cancelled_poll_inputs(ctx: &mut Context<'_>, poll: Poll) -> Result<RecordInputs> {
    let id = poll.row.id.clone();
    let size = rows::get(ctx.conn, &id)?.size;
    let source = RecordSource::load(ctx, poll, size)?;

    // Leaves out entries logged after the cancellation, such as objections, so that the record does
    // not change any more.
    let cancellation = source.history.cancelled.as_ref();
    let end = cancellation.or_inconsistent(&id, "is cancelled, but its log does not say so")?.index;
    let end = i64::try_from(end)?.saturating_add(1);
    let source = if end == size { source } else { RecordSource::load(ctx, source.poll, end)? };

    let sheet = match &source.history.sheet {
        Some(_) => Some(paper_count::load_logged_sheet(ctx, &id)?),
        None => None,
    };
    Ok(RecordInputs { source, sheet, row: None, closing: None, decryption: None })
}

/// Builds `closing.json`.
pub(super) fn build_closing(ctx: &mut Context<'_>, row: &Count) -> Result<Vec<u8>> {
    let statement = parse_statement(row.statement.as_deref().unwrap_or_default())?;
    let signatures = count::signatures(ctx.conn, &row.poll_id)?;
    Ok(assemble_closing(&row.poll_id, &statement, &signatures)?
        .to_bytes()
        .or_corrupt("closing_signatures.signature")?)
}

/// The trustees' shares, ordered by trustee number.
pub(super) fn load_shares(ctx: &mut Context<'_>, id: &PollId) -> Result<Vec<Contribution>> {
    let rows = count::shares(ctx.conn, id)?.into_iter();
    let parsed =
        rows.map(|row| Contribution::parse(row.text.as_bytes()).or_corrupt("trustee_shares.share"));
    Ok(parsed.collect::<Result<_, InternalError>>()?)
}

/// The decrypted sums of people and of area.
pub(crate) fn parse_results(outcome: &Outcome) -> Result<[ElectionResult; 2]> {
    let parse = |text: &str| column::from_json("results.people", text);
    Ok([parse(&outcome.people)?, parse(&outcome.area)?])
}

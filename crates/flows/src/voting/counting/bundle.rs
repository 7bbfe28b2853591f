//! Writes the record and both archives from the database. The same state always gives the same
//! bytes.

use std::io::{self, BufWriter, Read, Seek, SeekFrom, Write};

use yepiao_assembly::course::Phase;
use yepiao_crypto::hash::Digest;
use yepiao_election::archive::{SetupFiles, Writer};
use yepiao_election::certificate::{Decision, Sources};
use yepiao_election::channels;
use yepiao_election::channels::turnout::Participation;
use yepiao_election::count::Count as Number;
use yepiao_election::jcs::to_jcs;
use yepiao_election::json::to_canonical;
use yepiao_election::language::Text;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::loss::Loss;
use yepiao_election::log::replay::LoggedBallot;
use yepiao_election::log::tree;
use yepiao_election::package::Agenda;
use yepiao_election::paper::Sheet;
use yepiao_election::participants::custody::Contribution;
use yepiao_election::record::{
    README_EN, README_ZH, RecordWriter, Supplement, VERSION_2_NOTES, files, revised_readmes,
};
use yepiao_election::strike::{self, Strike};
use yepiao_election::tally::ElectionResult;
use yepiao_store::ids::PollId;
use yepiao_store::voting::count::{self, Count, Outcome};
use yepiao_store::voting::{envelope, log as rows, opening};

use crate::base::column;
use crate::voting::counting::corrections::{Version, read_original_certificate};
use crate::voting::counting::misdated::{find_declaration, is_undeclared};
use crate::voting::counting::self_check::audit_record_file;
use crate::voting::counting::source::RecordSource;
use crate::voting::counting::supplement::load_supplement;
use crate::voting::counting::tally::{internal_error, sum_ballots};
use crate::voting::counting::{
    Context, InternalError, Refusal, assemble_closing, parse_statement, write_error,
};
use crate::voting::opening::ParsedOpening;
use crate::voting::polls::{self, Poll};
use crate::voting::{log, paper};
use crate::{OptionExt, Result, ResultExt as _, inconsistent};

/// The empty files to which the archives and the record are written.
#[derive(Debug)]
pub struct OutputFiles<F> {
    pub people: F,
    pub area: F,
    pub record: F,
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
    /// The content of `paper.json`. `None` if the poll was cancelled before its paper ballots were
    /// counted.
    pub(super) sheet: Option<String>,
    /// The encrypted sums. Always `None` for a cancelled poll, even if they were already computed.
    pub(super) row: Option<Count>,
    /// The content of `closing.json`. `None` until enough trustees have signed it.
    pub(super) closing: Option<Vec<u8>>,
    /// The results by people and by area, and the trustees' shares that were used to decrypt them.
    pub(super) decryption: Option<([ElectionResult; 2], Vec<Contribution>)>,
    /// `None` for the original record.
    pub(super) corrected: Option<CorrectedFiles>,
}

/// The files in which a corrected record differs from the original.
pub(super) struct CorrectedFiles {
    rulings: Option<String>,
    supplement: Option<Supplement>,
    certificate: String,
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
    let results_and_shares = match &outcome {
        Some(outcome) => Some((parse_results(outcome)?, load_shares(ctx, id)?)),
        None => None,
    };
    let corrected = match outcome.as_ref().filter(|_| stage != RecordStage::Counted) {
        Some(outcome) => Some(CorrectedFiles {
            rulings: outcome.corrections.clone(),
            supplement: load_supplement(ctx, outcome)?,
            certificate: outcome.certificate.clone(),
        }),
        None => None,
    };

    let (files, certificate) = {
        let sheet = Some(row.sheet.clone());
        write(
            ctx,
            &RecordInputs {
                source,
                sheet,
                row: Some(row),
                closing,
                decryption: results_and_shares,
                corrected,
            },
            files,
        )?
    };

    // The recomputed certificate must equal the stored certificate. If it does not, the database
    // was tampered with.
    if certificate != outcome.as_ref().map(read_original_certificate).transpose()? {
        return Err(inconsistent(id, "now yields a certificate that differs from the signed one"));
    }

    // A corrected record's digest is stored once the record has passed its audit.
    let is_new = outcome.is_some_and(|outcome| outcome.corrected_record.is_none());
    if is_new && matches!(stage, RecordStage::Corrected(_)) {
        let (record, _) = audit_record_file(files.record)?;
        return Ok(OutputFiles { record, ..files });
    }
    Ok(files)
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
    let end = source
        .history
        .cancelled
        .as_ref()
        .or_inconsistent(&id, "is cancelled, but its log does not say so")?
        .index;
    let end = i64::try_from(end)?.saturating_add(1);
    let source = if end == size { source } else { RecordSource::load(ctx, source.poll, end)? };

    let sheet = match &source.history.sheet {
        Some(_) => Some(paper::load_logged_sheet(ctx, &id)?),
        None => None,
    };
    Ok(RecordInputs { source, sheet, row: None, closing: None, decryption: None, corrected: None })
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

/// Writes both archives, then the record that contains them. Returns the original certificate if
/// there is a result.
pub(super) fn write<F: Read + Write + Seek>(
    ctx: &mut Context<'_>,
    inputs: &RecordInputs,
    files: OutputFiles<F>,
) -> Result<(OutputFiles<F>, Option<String>)> {
    let OutputFiles { people, area, record } = files;
    let [mut people, mut area] = write_archives(ctx, inputs, [people, area])?;
    let source = &inputs.source;
    let opened = &inputs.source.parsed_opening;
    let mut writer = RecordWriter::new(BufWriter::new(record));

    let package = opening::get_package(ctx.conn, source.id())?;
    let [zh, en] = build_readmes(ctx, inputs, &package)?;
    writer.file(files::README_ZH, zh.as_bytes())?;
    writer.file(files::README_EN, en.as_bytes())?;

    writer.file(files::OPENING, opened.row.opening.as_bytes())?;
    writer.file(files::RULES, source.poll.row.rules.as_bytes())?;
    writer.file(files::PACKAGE, package.as_bytes())?;
    let masked = source.load_roll(ctx)?.masked;
    writer.file(files::ROLL, &to_jcs(&masked).or_corrupt("roll.json")?)?;
    let totals = masked.totals;
    drop(masked);

    writer.file(files::LOG, &source.leaves)?;
    writer.stream(files::CAST, |out| {
        source.for_each_ballot_page(ctx, |page| {
            for (_, ballot) in page {
                out.write_all(ballot.as_bytes())
                    .and_then(|()| out.write_all(b"\n"))
                    .map_err(write_error)?;
            }
            Ok(())
        })
    })?;
    let lines = source.lines(ctx)?;
    writer.file(files::CHANNELS, &channels::line::to_bytes(&lines).or_corrupt("ballots.jsonl")?)?;

    for (name, archive) in [(files::PEOPLE, &mut people), (files::AREA, &mut area)] {
        archive.seek(SeekFrom::Start(0)).map_err(write_error)?;
        writer.stream(name, |out| io::copy(archive, out).map(drop).map_err(write_error))?;
    }

    if let Some(sheet) = &inputs.sheet {
        writer.file(files::PAPER, sheet.as_bytes())?;
    }
    let strikes = source.strikes();
    if !strikes.is_empty() {
        writer.file(
            files::STRIKES,
            &strike::to_bytes(&strikes).or_corrupt("candidate_strikes.document")?,
        )?;
    }
    let notes: String =
        envelope::notes(ctx.conn, source.id())?.iter().flat_map(|note| [note, "\n"]).collect();
    if !notes.is_empty() {
        writer.file(files::ENVELOPES, notes.as_bytes())?;
    }

    let participation = Participation::of(&source.history, &lines, &source.area_credentials);
    let participation = participation.or_corrupt("turnout.json")?;
    writer.file(files::TURNOUT, &participation.to_bytes().or_corrupt("turnout.json")?)?;

    let size = u64::try_from(source.history.leaf_hashes.len()).unwrap_or(u64::MAX);
    let losses = log::losses(ctx, source.id())?.into_iter().map(|(loss, _)| loss);
    let losses: Vec<Loss> = losses.filter(|loss| loss.index < size).collect();
    if !losses.is_empty() {
        writer.file(files::LOSSES, &Loss::to_bytes(&losses).or_corrupt("losses.json")?)?;
    }
    let lost_receipts = log::lost_receipts::list(ctx, source.id(), size)?;
    if !lost_receipts.is_empty() {
        writer.file(
            files::LOST_RECEIPTS,
            &to_jcs(&lost_receipts).or_corrupt("lost-receipts.json")?,
        )?;
    }

    writer.file(files::CHECKPOINT, &sign_checkpoint(ctx, source)?)?;
    if let Some(closing) = &inputs.closing {
        writer.file(files::CLOSING, closing)?;
    }

    let mut certificate = None;
    if let Some(([people, area], shares)) = &inputs.decryption {
        for share in shares {
            let proof = to_canonical(&share.strong).or_corrupt("trustee_shares.share")?;
            writer.file(&files::strong(share.owner), &proof)?;
        }
        let package = Agenda::parse(package.as_bytes()).or_corrupt("announced_packages.package")?;
        let paper = Sheet::open(
            inputs.sheet.as_deref().unwrap_or_default().as_bytes(),
            &opened.opening.keys.paper,
        );
        let text = sign_certificate(
            ctx,
            source.id(),
            Sources {
                opening: &opened.opening,
                election: &opened.election,
                rules: &opened.rules,
                roll: totals,
                participation,
                people,
                area,
                paper: &paper.or_corrupt("counts.sheet")?,
                history: &source.history,
                files: writer.certified(),
            },
            &package,
            &strikes,
        )?;
        if let Some(CorrectedFiles { rulings: Some(rulings), .. }) = &inputs.corrected {
            writer.file(files::RULINGS, rulings.as_bytes())?;
        }
        let current = inputs.corrected.as_ref().map_or(&text, |corrected| &corrected.certificate);
        writer.file(files::CERTIFICATE, current.as_bytes())?;
        certificate = Some(text);
    }

    let record = writer.finish()?.into_inner().map_err(|error| write_error(error.into_error()))?;
    Ok((OutputFiles { people, area, record }, certificate))
}

fn build_readmes(
    ctx: &mut Context<'_>,
    inputs: &RecordInputs,
    package: &str,
) -> Result<Text<String>> {
    let id = inputs.source.id();
    // Older results keep the old README, because a record must not change after its digest is
    // published.
    let is_revised = count::outcome(ctx.conn, id)?.is_none_or(|outcome| outcome.revised_readme);
    let [zh, en] =
        if is_revised { revised_readmes() } else { [README_ZH, README_EN].map(str::to_owned) };

    let is_version_2 = Agenda::parse(package.as_bytes()).is_ok_and(|agenda| agenda.version == 2);
    let [zh_note, en_note] = if is_version_2 { VERSION_2_NOTES } else { [""; 2] };
    let readmes = [format!("{zh_note}{zh}"), format!("{en_note}{en}")];

    let Some(CorrectedFiles { supplement: Some(supplement), certificate, .. }) = &inputs.corrected
    else {
        return Ok(readmes);
    };
    let key = log::signing_key(ctx, id, log::Purpose::Certificate)?;
    let certificate = Digest::of(certificate.as_bytes());
    Ok(supplement.attach(readmes, certificate, &key).or_corrupt("log_leaves.leaf")?)
}

fn sign_certificate(
    ctx: &mut Context<'_>,
    id: &PollId,
    sources: Sources<'_>,
    package: &Agenda,
    strikes: &[Strike],
) -> Result<String> {
    let certificate = Decision::of(sources, package, strikes).map_err(write_error)?;
    let key = log::signing_key(ctx, id, log::Purpose::Certificate)?;
    let bytes = certificate.sign(&key).or_corrupt("results.certificate")?;
    Ok(String::from_utf8(bytes).or_corrupt("results.certificate")?)
}

/// Signs a checkpoint for the log entries that the record contains.
fn sign_checkpoint(ctx: &mut Context<'_>, source: &RecordSource) -> Result<Vec<u8>> {
    log::check_may_sign(ctx, source.id())?;
    let origin = &source.parsed_opening.opening.origin;
    let signer = log::note_signer(ctx, source.id(), origin, log::Purpose::Log)?;
    let hashes = &source.history.leaf_hashes;
    let size = u64::try_from(hashes.len())?;
    let head = Checkpoint { origin: origin.clone(), size, root: tree::root(hashes) };
    let note = head.sign(&signer).or_internal("a checkpoint that cannot be signed")?;
    Ok(note.to_string().into_bytes())
}

/// Writes both archives up to the poll's current state.
fn write_archives<F: Write>(
    ctx: &mut Context<'_>,
    inputs: &RecordInputs,
    out: [F; 2],
) -> Result<[F; 2]> {
    let RecordInputs { source, row, decryption, .. } = inputs;
    let Some(row) = row else {
        let [people, area] = out.map(BufWriter::new);
        let mut sums = sum_ballots(ctx, source, people, area)?;
        // If the poll was cancelled during voting, the ballots are not added up, because the sums
        // will never be decrypted.
        if source.history.closed.is_some() {
            sums.pair.close().map_err(internal_error)?;
        }
        let [people, area] = sums
            .pair
            .into_inner()
            .map(|writer| writer.into_inner().map_err(|error| write_error(error.into_error())));
        return Ok([people?, area?]);
    };

    let ParsedOpening { row: opening_row, .. } = &source.parsed_opening;
    let time = source
        .history
        .timestamp()
        .or_inconsistent(source.id(), "is closed, but its log has no end")?;
    let create_writer = |out, credentials: &str| {
        let setup = SetupFiles {
            election: opening_row.election.as_bytes(),
            trustees: opening_row.trustees.as_bytes(),
            credentials: credentials.as_bytes(),
        };
        Writer::create(BufWriter::new(out), time, setup).map_err(write_error)
    };

    let [people, area] = out;
    let mut writers = [
        create_writer(people, &source.credentials.people)?,
        create_writer(area, &source.credentials.area)?,
    ];

    source.for_each_ballot_page(ctx, |page| {
        for (index, ballot) in page {
            if source.history.ballot(*index).is_some_and(LoggedBallot::counts) {
                for writer in &mut writers {
                    writer.ballot(ballot.as_bytes()).map_err(write_error)?;
                }
            }
        }
        Ok(())
    })?;

    let to_u64 = |column: Option<i64>| column.and_then(|column| u64::try_from(column).ok());
    let [Some(ballots), Some(weight)] = [row.ballots, row.area].map(to_u64) else {
        return Err(inconsistent(source.id(), "has sums but no ballots"));
    };
    let signed_statement = parse_statement(row.statement.as_deref().unwrap_or_default())?;
    let archive_inputs = [
        (&row.people_tally, ballots, signed_statement.people),
        (&row.area_tally, weight, signed_statement.area),
    ];

    for (side, (writer, (tally, weight, event))) in
        writers.iter_mut().zip(archive_inputs).enumerate()
    {
        writer.end_ballots().map_err(write_error)?;
        let tally = tally.as_deref().unwrap_or_default().as_bytes();
        let digest: Digest =
            writer.encrypted_tally(tally, ballots, Number(weight)).map_err(write_error)?;
        if digest != event {
            return Err(inconsistent(
                source.id(),
                "has sums that differ from those that the trustees signed",
            ));
        }

        let Some((results, shares)) = decryption else { continue };
        for share in shares {
            let share_bytes = to_canonical(if side == 0 { &share.people } else { &share.area });
            let owner = u32::try_from(share.owner)?;
            writer
                .partial_decryption(&share_bytes.map_err(write_error)?, owner)
                .map_err(write_error)?;
        }
        if let Some(result) = results.get(side) {
            writer.result(&to_canonical(result).map_err(write_error)?).map_err(write_error)?;
        }
    }

    let [people, area] = writers.map(|writer| {
        writer.into_inner().into_inner().map_err(|error| write_error(error.into_error()))
    });
    Ok([people?, area?])
}

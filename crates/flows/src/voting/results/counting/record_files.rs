//! Writes the files of a full record, and copies the public record from it.

use std::io::{self, BufWriter, Read, Seek, Write};

use yepiao_election::channels::line;
use yepiao_election::jcs::to_jcs;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::loss::Loss;
use yepiao_election::log::tree;
use yepiao_election::package::Agenda;
use yepiao_election::record::{
    EDITION_READMES, Edition, README_EN, README_ZH, Record, RecordWriter, VERSION_2_NOTES, files,
    revised_readmes, write_public_record,
};
use yepiao_election::strike;
use yepiao_store::voting::{count, envelope, exact_facts, opening};

use crate::base::prelude::*;
use crate::voting::convening::log;
use crate::voting::results::counting::archives::write_archives;
use crate::voting::results::counting::bundle::{Decryption, OutputFiles, RecordInputs};
use crate::voting::results::counting::editions::{PublishingKeys, public_edition};
use crate::voting::results::counting::result_files::{Certificates, ResultSource};
use crate::voting::results::counting::source::RecordSource;
use crate::write_error;

/// Writes both archives, then the records that contain them. Returns the certificates if there is a
/// result.
pub(super) fn write<F: Read + Write + Seek>(
    ctx: &mut Context<'_>,
    inputs: &RecordInputs,
    files: OutputFiles<F>,
) -> Result<(OutputFiles<F>, Option<Certificates>)> {
    let OutputFiles { people, area, full_record, public_record } = files;
    let mut archives = write_archives(ctx, inputs, [people, area])?;

    let mut writer = RecordWriter::new(BufWriter::new(full_record));
    let certificates = write_full_record(ctx, inputs, &mut archives, &mut writer)?;
    let mut full_record = flush(writer.finish()?)?;

    let public_record = match (public_edition(ctx, &inputs.source.poll)?, public_record) {
        (Edition::Public, Some(out)) => {
            let full = Record::open(&mut full_record).map_err(write_error)?;
            Some(flush(write_public_record(&full, BufWriter::new(out)).map_err(write_error)?)?)
        }
        (Edition::Public, None) => return Err(write_error("no file for the public record")),
        (Edition::Full, _) => None,
    };

    let [people, area] = archives;
    Ok((OutputFiles { people, area, full_record, public_record }, certificates))
}

pub(super) fn flush<F: Write>(out: BufWriter<F>) -> Result<F> {
    out.into_inner().map_err(|error| write_error(error.into_error()))
}

fn write_full_record<W: Write + Seek>(
    ctx: &mut Context<'_>,
    inputs: &RecordInputs,
    archives: &mut [impl Read + Seek; 2],
    writer: &mut RecordWriter<W>,
) -> Result<Option<Certificates>> {
    let source = &inputs.source;
    let keys = PublishingKeys::find(ctx, source.id())?;
    let mut publisher = keys.as_ref().map(PublishingKeys::publisher);

    let package = opening::get_package(ctx.conn, source.id())?;
    let [zh, en] = match publisher {
        Some(_) => EDITION_READMES.map(str::to_owned),
        None => build_older_readmes(ctx, inputs, &package)?,
    };
    writer.file(files::README_ZH, zh.as_bytes())?;
    writer.file(files::README_EN, en.as_bytes())?;

    writer.file(files::OPENING, source.parsed_opening.row.opening.as_bytes())?;
    writer.file(files::RULES, source.poll.row.rules.as_bytes())?;
    writer.file(files::PACKAGE, package.as_bytes())?;
    let masked = source.load_roll(ctx)?.masked;
    writer.file(files::ROLL, &to_jcs(&masked).or_corrupt("roll.json")?)?;
    let roll = masked.totals;
    drop(masked);

    writer.file(files::LOG, &source.leaves)?;
    write_cast_ballots(ctx, source, writer)?;

    let lines = source.lines(ctx)?;
    let participation = source.participation(&lines)?;
    let channels = match &publisher {
        Some(publisher) => {
            writer.file(files::APPROVALS, publisher.approvals(&lines)?.as_bytes())?;
            line::to_public_bytes(&lines)
        }
        None => line::to_bytes(&lines),
    };
    writer.file(files::CHANNELS, &channels.or_corrupt("ballots.jsonl")?)?;

    for (name, archive) in [files::PEOPLE, files::AREA].into_iter().zip(archives) {
        archive.rewind().map_err(write_error)?;
        writer.stream(name, |out| io::copy(archive, out).map(drop).map_err(write_error))?;
    }

    match (&inputs.sheet, &mut publisher) {
        (Some(exact), Some(publisher)) => {
            writer.file(files::PAPER, publisher.sheet(exact)?.as_bytes())?;
        }
        (Some(exact), None) => writer.file(files::PAPER, exact.as_bytes())?,
        (None, _) => {}
    }
    write_strikes_and_notes(ctx, source, writer)?;

    let turnout = match publisher {
        Some(_) => source.public_turnout(participation).to_bytes(),
        None => participation.to_bytes(),
    };
    writer.file(files::TURNOUT, &turnout.or_corrupt("turnout.json")?)?;
    write_losses(ctx, source, writer)?;

    writer.file(files::CHECKPOINT, &sign_checkpoint(ctx, source)?)?;
    if let Some(closing) = &inputs.closing {
        writer.file(files::CLOSING, closing)?;
    }

    let mut certificates = None;
    if let Some(decryption) = &inputs.decryption {
        let result = ResultSource { inputs, decryption, package: &package, roll, participation };
        certificates = Some(match &mut publisher {
            Some(publisher) => result.write_editions(ctx, writer, publisher)?,
            None => result.write_older(ctx, writer)?,
        });
    }

    if let Some(mut publisher) = publisher.filter(|_| inputs.sheet.is_some()) {
        let size = i64::try_from(source.history.leaf_hashes.len())?;
        for document in exact_facts::list(ctx.conn, source.id(), size)? {
            publisher.keep(document);
        }
        writer.file(files::DOCUMENTS, publisher.into_documents().as_bytes())?;
    }
    Ok(certificates)
}

fn write_cast_ballots<W: Write + Seek>(
    ctx: &mut Context<'_>,
    source: &RecordSource,
    writer: &mut RecordWriter<W>,
) -> Result<()> {
    writer.stream(files::CAST, |out| {
        source.for_each_ballot_page(ctx, |page| {
            for (_, ballot) in page {
                out.write_all(ballot.as_bytes())
                    .and_then(|()| out.write_all(b"\n"))
                    .map_err(write_error)?;
            }
            Ok(())
        })
    })
}

fn write_strikes_and_notes<W: Write + Seek>(
    ctx: &mut Context<'_>,
    source: &RecordSource,
    writer: &mut RecordWriter<W>,
) -> Result<()> {
    let strikes = source.strikes();
    if !strikes.is_empty() {
        let bytes = strike::to_bytes(&strikes).or_corrupt("candidate_strikes.document")?;
        writer.file(files::STRIKES, &bytes)?;
    }

    let notes: String =
        envelope::notes(ctx.conn, source.id())?.iter().flat_map(|note| [note, "\n"]).collect();
    if !notes.is_empty() {
        writer.file(files::ENVELOPES, notes.as_bytes())?;
    }
    Ok(())
}

fn write_losses<W: Write + Seek>(
    ctx: &mut Context<'_>,
    source: &RecordSource,
    writer: &mut RecordWriter<W>,
) -> Result<()> {
    let size = u64::try_from(source.history.leaf_hashes.len())?;
    let losses = log::losses(ctx, source.id())?.into_iter().map(|(loss, _)| loss);
    let losses: Vec<Loss> = losses.filter(|loss| loss.index < size).collect();
    if !losses.is_empty() {
        writer.file(files::LOSSES, &Loss::to_bytes(&losses).or_corrupt("losses.json")?)?;
    }

    let receipts = log::lost_receipts::list(ctx, source.id(), size)?;
    if !receipts.is_empty() {
        writer.file(files::LOST_RECEIPTS, &to_jcs(&receipts).or_corrupt("lost-receipts.json")?)?;
    }
    Ok(())
}

/// Returns the READMEs of a record without editions, which also carry its supplement.
fn build_older_readmes(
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

    let Some(Decryption { supplement: Some(supplement), corrected: Some(corrected), .. }) =
        &inputs.decryption
    else {
        return Ok(readmes);
    };
    let key = log::signing_key(ctx, id, log::Purpose::Certificate)?;
    let certificate = Digest::of(corrected.certificate.as_bytes());
    Ok(supplement.attach(readmes, certificate, &key).or_corrupt("log_leaves.leaf")?)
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

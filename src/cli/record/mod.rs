//! `yepiao record`: adds the trustees' signatures and decryption shares to a record. The service
//! does the same by itself.

use std::error::Error;
use std::fs::File;
use std::io::{self, BufWriter, Read, Seek, Write as _};

use yepiao_election::archive::{Reader, Tip, Writer};
use yepiao_election::json;
use yepiao_election::log::closing::Closing;
use yepiao_election::participants::custody::Contribution;
use yepiao_election::record::{
    Record, RecordFormat, RecordStage, RecordWriter, ToDecrypt, files as names,
};
use yepiao_election::tally::PartialDecryption;

use super::text::Chinese as _;
use super::trustee::{record_argument, signatures};
use super::verify::{audited, refuse_public_record};
use super::{files, vault};
use crate::cli::args::{group, list_paths, output_option, required_path};
use crate::cli::prelude::*;

/// The size limit for a partial decryption.
const MAX_DECRYPTION_BYTES: u64 = 16 << 20;

pub(super) fn command(lang: Language) -> Command {
    let add =
        Command::new("add")
            .about(lang.pick(
                "核对档案和收到的文件，写成新的一份；旧的不动",
                "verify trustees' files and write a new record that includes them",
            ))
            .arg(record_argument(lang))
            .arg(path_option("signature", "FILE").action(ArgAction::Append).help(
                lang.pick("保管人的签名文件，可以写多次", "a trustee's signature (repeatable)"),
            ))
            .arg(path_option("part", "FILE").action(ArgAction::Append).help(lang.pick(
                "保管人的开票数据，可以写多次",
                "a trustee's partial decryption (repeatable)",
            )))
            .arg(output_option(lang.pick("新的档案写到此文件", "write the new record here")));

    group("record")
        .about(lang.pick(
            "把保管人的签名和开票数据收进档案",
            "add trustees' signatures and decryptions to a record",
        ))
        .subcommand(add)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    match matches.subcommand() {
        Some(("add", matches)) => add(matches, lang),
        _ => Ok(Exit::Good),
    }
}

fn add(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let old = required_path(matches, "record")?;
    let new = required_path(matches, "out")?;
    let unusable = |text: &str| CommandError::at(old, text);
    let (record, audited) = audited(old, lang)?;
    refuse_public_record(old, &audited, lang)?;
    let request = audited.decryption.filter(|_| audited.report.stage < RecordStage::Counted);
    let request =
        request.filter(|_| audited.report.stage != RecordStage::Cancelled).ok_or_else(|| {
            unusable(lang.pick(
                "档案没有通过核对，或者已经开票、已经取消，不能再加；请看 yepiao verify",
                "the record is invalid, already counted or cancelled; run yepiao verify for \
                 details",
            ))
        })?;

    let mismatch = lang.pick("签的是另一份声明", "this signature is for a different statement");
    let closing = signatures::collect(matches, &request, mismatch, lang)?;
    let parts = read_partial_decryptions(matches, &request, lang)?;
    if let Some(part) =
        parts.iter().find(|part| record.container().lists(&names::strong(part.owner)))
    {
        let text = lang.pick(
            "这位保管人的开票数据已经在档案里",
            "this trustee's partial decryption is already in the record",
        );
        return Err(unusable(&format!("{text} ({})", part.owner)));
    }

    if !parts.is_empty() || request.closing.is_some() || matches.contains_id("signature") {
        let heading = lang.pick("签名还不够", "not enough signatures");
        signatures::check_enough(&closing, &request, heading, lang)?;
    }

    let mut out = files::NewFile::create(new, lang)?;
    let written = write(&record, request.format, &closing, &parts, out.file());
    written.map_err(|why| CommandError::at(new, printable(&why.to_string(), 300)))?;
    out.finish()?;

    let signed = closing.signatures.len();
    let opened = parts.len();
    let name = shown(new);
    let text = lang.select([
        format!("{name}：{signed} 人签名，新收 {opened} 份开票数据\n"),
        format!("{name}: {signed} signatures, {opened} new partial decryptions\n"),
    ]);
    print(&text, lang)?;
    Ok(Exit::Good)
}

/// Reads and verifies the partial decryptions, and sorts them by trustee.
fn read_partial_decryptions(
    matches: &ArgMatches,
    request: &ToDecrypt,
    lang: Language,
) -> Result<Vec<Contribution>, CommandError> {
    let mut parts: Vec<Contribution> = Vec::new();
    for path in list_paths(matches, "part") {
        let part: Contribution = vault::read_canonical(path, MAX_DECRYPTION_BYTES, lang)?;
        part.check(request).map_err(|fault| fault.in_file(path, lang))?;
        if parts.iter().any(|known| known.owner == part.owner) {
            let text = lang.pick(
                "这位保管人的数据写了两次",
                "this trustee's partial decryption was given twice",
            );
            return Err(CommandError::at(path, text));
        }
        parts.push(part);
    }
    parts.sort_by_key(|part| part.owner);
    Ok(parts)
}

/// Copies the record's files in order, appending the new partial decryptions to the archives. Then
/// adds the signatures and the strong proofs.
fn write<R: Read + Seek + Send>(
    record: &Record<R>,
    format: RecordFormat,
    closing: &Closing,
    parts: &[Contribution],
    out: &mut File,
) -> Result<(), Box<dyn Error>> {
    let mut writer = RecordWriter::new(BufWriter::new(out));
    let old: Vec<String> = record.container().names().map(str::to_owned).collect();
    let is_kept = |name: &str| name != names::MANIFEST && name != names::CLOSING;
    for name in old.iter().filter(|name| is_kept(name)) {
        let share: Option<fn(&Contribution) -> &PartialDecryption> = match name.as_str() {
            names::PEOPLE => Some(|part| &part.people),
            names::AREA => Some(|part| &part.area),
            _ => None,
        };
        let stream = || record.stream(name).ok_or_else(|| name.clone());
        let tip = match share {
            Some(_) => Some(read_archive_tip(stream()?).ok_or_else(|| name.clone())?),
            None => None,
        };

        let mut stream = stream()?;
        writer.stream(name, |mut out| -> Result<(), Box<dyn Error>> {
            io::copy(&mut stream, &mut out)?;
            let (Some(share), Some(tip)) = (share, tip) else { return Ok(()) };
            let mut archive = Writer::resume(&mut out, tip);
            for part in parts {
                let owner = u32::try_from(part.owner)?;
                let share = json::to_canonical(share(part))?;
                archive.partial_decryption(&share, owner)?;
            }
            Ok(())
        })?;
    }

    if !closing.signatures.is_empty() {
        let bytes = closing.to_bytes()?;
        writer.file(names::CLOSING, &bytes)?;
    }
    for part in parts {
        let proofs = match (format, &part.strong_people) {
            (RecordFormat::TwoEditions, Some(people)) => vec![
                (names::strong(part.owner), people),
                (names::exact_strong(part.owner), &part.strong),
            ],
            _ => vec![(names::strong(part.owner), &part.strong)],
        };
        for (name, proof) in proofs {
            let bytes = json::to_canonical(proof)?;
            writer.file(&name, &bytes)?;
        }
    }

    Ok(writer.finish()?.flush()?)
}

/// Finds the end of an archive, where new events are appended.
fn read_archive_tip(archive: impl Read) -> Option<Tip> {
    let mut reader = Reader::new(archive);
    (&mut reader).for_each(drop);
    reader.tip()
}

//! `yepiao record`: adds the trustees' signatures and decryption shares to a record. The service
//! does the same by itself.

use std::fs::File;
use std::io::{self, BufWriter, Read, Seek, Write as _};
use std::path::Path;

use yepiao_election::archive::{Reader, Tip, Writer};
use yepiao_election::json;
use yepiao_election::log::closing::Closing;
use yepiao_election::participants::custody::{Contribution, SignedStatement};
use yepiao_election::record::{
    Record, RecordFormat, RecordStage, RecordWriter, ToDecrypt, files as names,
};
use yepiao_election::tally::PartialDecryption;

use super::text::Chinese as _;
use super::trustee::record_argument;
use super::verify::{audited, refuse_public_record};
use super::{files, vault};
use crate::cli::args::{group, list_paths, path_option, required_path};
use crate::cli::prelude::*;

/// The size limits for a signature and for a partial decryption.
const MAX_SIGNATURE_BYTES: u64 = 4096;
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
            .arg(
                path_option("out", "FILE")
                    .required(true)
                    .help(lang.pick("新的档案写到此文件", "write the new record here")),
            );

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

    let closing = read_signatures(matches, &request, lang)?;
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
        let faults = closing.faults(&request.trustees, &request.statement);
        if !faults.is_empty() {
            let why = faults
                .iter()
                .map(|fault| fault.say(lang))
                .collect::<Vec<_>>()
                .join(lang.pick("；", "; "));
            return Err(CommandError(format!(
                "{}: {why}",
                lang.pick("签名还不够", "not enough signatures")
            )));
        }
    }

    let mut out = files::NewFile::create(new, lang)?;
    let written = write(&record, request.format, &closing, &parts, out.file());
    written.map_err(|why| CommandError::at(new, printable(&why, 300)))?;
    out.finish()?;

    let signed = closing.signatures.len();
    let opened = parts.len();
    let name = shown(new);
    let text = match lang {
        Language::Chinese => format!("{name}：{signed} 人签名，新收 {opened} 份开票数据\n"),
        Language::English => {
            format!("{name}: {signed} signatures, {opened} new partial decryptions\n")
        }
    };
    print(&text, lang)?;
    Ok(Exit::Good)
}

/// Merges the record's signatures with the new ones, keeping one per trustee.
fn read_signatures(
    matches: &ArgMatches,
    request: &ToDecrypt,
    lang: Language,
) -> Result<Closing, CommandError> {
    let mut all: Vec<_> =
        request.closing.iter().flat_map(|closing| closing.signatures.clone()).collect();
    for path in list_paths(matches, "signature") {
        let signed: SignedStatement = read(path, MAX_SIGNATURE_BYTES, lang)?;
        if signed.statement != request.statement.to_string() {
            let text = lang.pick("签的是另一份声明", "this signature is for a different statement");
            return Err(CommandError::at(path, text));
        }
        let checked = request.statement.verify(&request.trustees, &signed.signature);
        checked.map_err(|fault| fault.in_file(path, lang))?;
        if all.iter().all(|known| known.owner != signed.signature.owner) {
            all.push(signed.signature);
        }
    }
    Ok(Closing::new(&request.statement, all))
}

/// Reads and verifies the partial decryptions, and sorts them by trustee.
fn read_partial_decryptions(
    matches: &ArgMatches,
    request: &ToDecrypt,
    lang: Language,
) -> Result<Vec<Contribution>, CommandError> {
    let mut parts: Vec<Contribution> = Vec::new();
    for path in list_paths(matches, "part") {
        let part: Contribution = read(path, MAX_DECRYPTION_BYTES, lang)?;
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

fn read<T: serde::Serialize + serde::de::DeserializeOwned>(
    path: &Path,
    max_bytes: u64,
    lang: Language,
) -> Result<T, CommandError> {
    let bytes = files::as_utf8(vault::read_small(path, max_bytes, lang)?);
    json::from_canonical(bytes.trim_ascii_end()).map_err(|fault| fault.in_file(path, lang))
}

/// Copies the record's files in order, appending the new partial decryptions to the archives. Then
/// adds the signatures and the strong proofs.
fn write<R: Read + Seek + Send>(
    record: &Record<R>,
    format: RecordFormat,
    closing: &Closing,
    parts: &[Contribution],
    out: &mut File,
) -> Result<(), String> {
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
        let copied = writer.stream(name, |mut out| {
            io::copy(&mut stream, &mut out).map_err(|error| Failed(error.to_string()))?;
            let (Some(share), Some(tip)) = (share, tip) else { return Ok(()) };
            let mut archive = Writer::resume(&mut out, tip);
            for part in parts {
                let owner = u32::try_from(part.owner).map_err(|error| Failed(error.to_string()))?;
                let share =
                    json::to_canonical(share(part)).map_err(|error| Failed(error.to_string()))?;
                archive
                    .partial_decryption(&share, owner)
                    .map_err(|error| Failed(error.to_string()))?;
            }
            Ok(())
        });
        copied.map_err(|Failed(why)| why)?;
    }

    if !closing.signatures.is_empty() {
        let bytes = closing.to_bytes().map_err(|error| error.to_string())?;
        writer.file(names::CLOSING, &bytes).map_err(|error| error.to_string())?;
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
            let bytes = json::to_canonical(proof).map_err(|error| error.to_string())?;
            writer.file(&name, &bytes).map_err(|error| error.to_string())?;
        }
    }

    writer.finish().map_err(|error| error.to_string())?.flush().map_err(|error| error.to_string())
}

struct Failed(String);

impl From<yepiao_election::record::RecordError> for Failed {
    fn from(error: yepiao_election::record::RecordError) -> Self {
        Self(error.to_string())
    }
}

/// Finds the end of an archive, where new events are appended.
fn read_archive_tip(archive: impl Read) -> Option<Tip> {
    let mut reader = Reader::new(archive);
    (&mut reader).for_each(drop);
    reader.tip()
}

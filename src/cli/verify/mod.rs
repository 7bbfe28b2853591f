//! `yepiao verify`: checks a record, an archive or an evidence file, and prints a report.
//!
//! A zip that contains `evidence.json` is treated as evidence. See `docs/spec/evidence.md` for its
//! exit codes.
//!
//! A readable zip that contains `manifest.json` is treated as a record. The exit code is 1 if the
//! record is invalid, or if `--against`, `--checkpoint`, `--later` or `--receipt` fails.
//!
//! A file that starts with `BELENIOS` and a NUL byte is treated as an archive. The exit code is 1
//! if the archive is invalid, or if the older copy is not a prefix of it or ends in the middle of
//! an event. It is 2 if the older copy is not an archive.
//!
//! Unrecognised files, read errors and invalid arguments also exit with 2.
//!
//! Verification uses only the `election` and `crypto` crates, so an auditor does not have to read
//! the service's code.

mod against;
mod evidence;
mod figures;
mod folder;
mod human;
mod input;
mod json;
mod link;
mod progress;
mod record;
mod sheet;
mod subject;
mod totals;

use std::io::{self, BufReader, IsTerminal as _};

use against::Against;
pub(super) use human::{check, write_conclusion};
use input::{ErrorTracker, InputError};
pub(super) use input::{FileError, Input};
use progress::Line;
pub(super) use record::{
    OTHER_POLL, ReceiptAudit, address, audit_receipt, audited, describe_losses,
    describe_matching_checkpoint, entries, names_other_poll, parse_saved_note, read_note,
    refuse_public_record,
};
use subject::{Contents, Subject};
use yepiao_election::audit::{Report, audit};

use super::files::as_link;
use super::vault::ensure_absent;
use crate::cli::args::{list_paths, optional_path, path_argument, required_path};
use crate::cli::prelude::*;

/// The format of the report on standard output.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    /// The verdict, the warnings and the result, for a terminal.
    Brief,
    Full,
    Json,
}

impl Style {
    fn choose(matches: &ArgMatches) -> Self {
        if matches.get_flag("json") {
            Self::Json
        } else if matches.get_flag("verbose") || !io::stdout().is_terminal() {
            Self::Full
        } else {
            Self::Brief
        }
    }
}

pub(super) fn command(lang: Language) -> Command {
    let file = lang.pick("文件", "FILE");
    let about = lang.pick(
        "检查选举档案（record.zip）、.bel 或证据文件（evidence.zip）",
        "verify a record.zip, an evidence.zip or a .bel archive",
    );
    let exits = lang.pick(
        "退出码：\n  0  通过：各项检查都通过\n  1  不通过：是选举文件，但有任何一处不对；或与旧文件、防改码、回执对不上\n  2  无法检查：不是选举文件，读不出来，或参数有误\n  3  只用于证据文件：缺少内容，或找不到回执、防改码，原因无法证实\n选举文件：含有 manifest.json 的 zip（record.zip），或开头是 BELENIOS 的 .bel。\n含有 evidence.json 的 zip 是证据文件，退出码相同。\n旧文件自己不是选举文件，或读不出来，也是 2；在一条记录中间断了，是 1。\n也接受重新压缩的文件和解压后的文件夹，不接受管道和设备。",
        "Exit codes:\n\
         \x20 0  valid: every check passed\n\
         \x20 1  invalid: a check failed, or the file does not match the older copy,\n\
         \x20    checkpoint or receipt\n\
         \x20 2  unusable: unrecognised or unreadable file, or invalid arguments\n\
         \x20 3  evidence files only: the file lacks a part, the receipt or the checkpoint,\n\
         \x20    and the reason cannot be confirmed\n\
         A record is a zip that contains manifest.json, and an evidence file is a zip\n\
         that contains evidence.json. An archive begins with BELENIOS.\n\
         An unrecognised or unreadable older copy gives exit code 2, and one that is\n\
         truncated in the middle of an event gives 1. Repacked files and unpacked\n\
         folders are accepted, but pipes and devices are not.",
    );
    Command::new("verify")
        .about(about)
        .arg(path_argument("file", file).required(true).help(lang.pick(
            "record.zip、evidence.zip、.bel、解压后的文件夹或公开页的网址",
            "record.zip, evidence.zip, a .bel, an unpacked folder or a poll's URL",
        )))
        .arg(path_option("against", lang.pick("旧文件", "OLDER")).help(lang.pick(
            "您以前保存的旧文件：证明它原样是这份文件的开头",
            "check that this file extends an older copy",
        )))
        .arg(path_option("checkpoint", file).help(lang.pick(
            "公告栏上或别人保存的防改码：证明公开记录没有改过",
            "check the log against a saved checkpoint",
        )))
        .arg(later_option(file, lang))
        .arg(path_option("receipt", file).action(ArgAction::Append).help(lang.pick(
            "您的回执：证明选票或答复在里面；可写多次",
            "a receipt to look for; can be repeated",
        )))
        .arg(
            path_option("extract", file).action(ArgAction::Append).help(
                lang.pick("一户的参加证明；可写多次", "a flat's signed proof of participation"),
            ),
        )
        .arg(path_option("stamp", file).action(ArgAction::Append).help(
            lang.pick("选举档案的时间戳（.tsr）；可写多次", "a time stamp (.tsr) for the record"),
        ))
        .arg(path_option("report", file).help(
            lang.pick("另存可以打印的核验报告（.html）", "also write a report to print (.html)"),
        ))
        .arg(flag("exact").help(lang.pick(
            "列出完整档案里的精确面积；不得张贴",
            "show a full record's exact areas; do not post them",
        )))
        .arg(flag("verbose").help(
            lang.pick("在终端上也列出全部检查和数字", "print the full report, even on a terminal"),
        ))
        .arg(flag("json").help(
            lang.pick("给程序读的 JSON（格式见 --help）", "print JSON (see --help for the fields)"),
        ))
        .after_help(exits)
        .after_long_help(format!(
            "{exits}\n\n{}{}\n\n{}\n\n{}",
            lang.pick("以下是 JSON 的格式，供写程序的人看。\n", ""),
            record::DESCRIPTION,
            json::DESCRIPTION,
            evidence::DESCRIPTION
        ))
}

/// `--later`, for a command that also takes `--checkpoint`.
pub(super) fn later_option(value_name: &'static str, lang: Language) -> Arg {
    let help = lang
        .pick("防改码比档案新时：其后的公开记录；可写多次", "log entries added later (repeatable)");
    path_option("later", value_name).action(ArgAction::Append).requires("checkpoint").help(help)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let argument = required_path(matches, "file")?;
    let url = as_link(argument);
    let path = url.map_or(argument, |url| Path::new(link::without_fragment(url)));
    let older = optional_path(matches, "against");
    let style = Style::choose(matches);
    let as_json = style == Style::Json;

    let [checkpoint, sheet] = ["checkpoint", "report"].map(|name| optional_path(matches, name));
    let [mut receipts, later, stamps, extracts] =
        ["receipt", "later", "stamp", "extract"].map(|name| list_paths(matches, name));
    // The link on a receipt names the poll and also carries the receipt.
    if url.is_some_and(|url| parse_saved_note(url.as_bytes()).is_ok()) {
        receipts.push(argument);
    }

    // Check the output path now, because verification can take minutes.
    sheet.map(|sheet| ensure_absent(sheet, lang)).transpose()?;

    let unusable = |(culprit, obstacle): InputError<'_>| {
        let json =
            json::unusable(&path.to_string_lossy(), &obstacle.line(culprit, Language::English));
        let print_failure = if as_json { print(&json, lang).err() } else { None };
        print_failure.unwrap_or_else(|| CommandError(obstacle.line(culprit, lang)))
    };
    let in_subject = |obstacle| unusable((path, obstacle));

    let Subject { contents, zip } = Subject::open_or_download(path, lang).map_err(in_subject)?;
    // Only hash a record if the printable report needs its digest, since it can reach a gigabyte.
    let needs_digest = sheet.is_some() || matches!(contents, Contents::Evidence(_));
    let digest = zip.filter(|_| needs_digest).map(Input::digest).transpose().map_err(in_subject)?;

    match contents {
        Contents::Evidence(container) => {
            refuse_options(matches, &["against", "later", "stamp", "extract"], lang)?;
            let kept: Vec<&Path> = receipts.into_iter().chain(checkpoint).collect();
            let checked = evidence::Checked::new(path, container, digest, &kept);
            return checked.map_err(unusable)?.report(sheet, style, lang);
        }
        Contents::Record(opened) => {
            let given =
                record::Given { path, older, checkpoint, later, receipts, stamps, extracts };
            let mut checked = record::Checked::new(&given, opened, lang).map_err(unusable)?;
            if matches.get_flag("exact") {
                checked = checked.with_exact_areas();
            }
            return record::report(&given, checked, digest, sheet, style, lang);
        }
        Contents::Archive => {}
    }

    if checkpoint.is_some() || !receipts.is_empty() {
        return Err(CommandError::new(lang.pick(
            "--checkpoint、--receipt: 只能与选举档案 record.zip 一起用，.bel 里没有公开记录",
            "--checkpoint, --receipt: these need a record.zip, because a .bel file has no log",
        )));
    }
    refuse_options(matches, &["stamp", "extract", "report"], lang)?;

    let (report, against) = &check_archive(path, older, lang).map_err(unusable)?;
    let valid = report.is_valid() && against.as_ref().is_none_or(Against::holds);

    let text = if as_json {
        let older = older.map(Path::to_string_lossy);
        json::object(&path.to_string_lossy(), report, older.as_deref().zip(against.as_ref()), valid)
    } else {
        let older = older.map(shown);
        human::report(&shown(path), report, older.as_deref().zip(against.as_ref()), lang)
    };
    print(&text, lang)?;
    Ok(if valid { Exit::Good } else { Exit::Invalid })
}

/// Rejects options that do not apply to this kind of file. Ignoring one would make its check appear
/// to pass.
fn refuse_options(
    matches: &ArgMatches,
    names: &[&str],
    lang: Language,
) -> Result<(), CommandError> {
    let Some(name) = names.iter().find(|name| matches.contains_id(name)) else { return Ok(()) };
    Err(CommandError(lang.select([
        format!("--{name}：不能用于这种文件；请去掉它，或改为检查选举档案 record.zip"),
        format!("--{name}: not supported for this kind of file; omit it, or check a record.zip"),
    ])))
}

/// Checks the archive at `path`. An error names the unusable file and the reason.
fn check_archive<'p>(
    path: &'p Path,
    older: Option<&'p Path>,
    lang: Language,
) -> Result<(Report, Option<Against>), InputError<'p>> {
    let mut newer = Input::archive(path).map_err(|obstacle| (path, obstacle))?;
    // Compare first, so that an unreadable copy is reported before the slow audit starts.
    let against = older.map(|older| Against::compare(older, path, &mut newer)).transpose()?;

    let mut line = Line::new(lang, newer.length);
    let mut watched = ErrorTracker::new(newer.read().map_err(|obstacle| (path, obstacle))?);
    let report = audit(BufReader::new(&mut watched), &mut |progress| line.update(progress));
    drop(line);

    match watched.obstacle() {
        Some(obstacle) => Err((path, obstacle)),
        None => Ok((report, against)),
    }
}

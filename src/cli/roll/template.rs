//! `yepiao roll template`: writes an empty roll to fill in.

use std::path::{Path, PathBuf};

use clap::{Arg, ArgMatches, Command, value_parser};
use yepiao_assembly::roll_import::template;
use yepiao_election::language::Language;

use crate::cli::files::NewFile;
use crate::cli::terminal::{print, shown};
use crate::cli::{CommandError, Exit};

pub(super) fn command(lang: Language) -> Command {
    Command::new("template")
        .about(
            lang.pick("写出一份空白的名册模板（.xlsx）", "write an empty roll (.xlsx) to fill in"),
        )
        .arg(
            Arg::new("out")
                .long("out")
                .value_name(lang.pick("文件.xlsx", "FILE.xlsx"))
                .required(true)
                .value_parser(value_parser!(PathBuf))
                .help(lang.pick(
                    "要写的文件；已有的不会覆盖",
                    "the output file, which must not exist yet",
                )),
        )
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let path =
        matches.get_one::<PathBuf>("out").map_or(Path::new("template.xlsx"), PathBuf::as_path);
    let bytes = template().map_err(|fault| CommandError(format!("{}: {fault}", shown(path))))?;
    NewFile::with_content(path, &bytes, lang)?.finish()?;
    print(&format!("{}\n", shown(path)), lang)?;
    Ok(Exit::Good)
}

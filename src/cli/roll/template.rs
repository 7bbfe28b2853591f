//! `yepiao roll template`: writes an empty roll to fill in.

use yepiao_assembly::roll_import::template;

use crate::cli::args::required_path;
use crate::cli::files::NewFile;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    Command::new("template")
        .about(
            lang.pick("写出一份空白的名册模板（.xlsx）", "write an empty roll (.xlsx) to fill in"),
        )
        .arg(path_option("out", lang.pick("文件.xlsx", "FILE.xlsx")).required(true).help(
            lang.pick("要写的文件；已有的不会覆盖", "the output file, which must not exist yet"),
        ))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let path = required_path(matches, "out")?;
    let bytes = template().map_err(|fault| CommandError::at(path, fault))?;
    NewFile::with_content(path, &bytes, lang)?.finish()?;
    print(&format!("{}\n", shown(path)), lang)?;
    Ok(Exit::Good)
}

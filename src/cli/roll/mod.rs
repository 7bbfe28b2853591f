//! `yepiao roll`: checks an owners' roll 业主名册 offline, or writes an empty one to fill in.

mod check;
mod human;
mod json;
mod template;

use crate::cli::args::group;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    group("roll")
        .about(lang.pick(
            "检查业主名册，或取一份空白模板",
            "check an owners' roll, or get an empty template",
        ))
        .subcommand(check::command(lang))
        .subcommand(template::command(lang))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    match matches.subcommand() {
        Some(("check", matches)) => check::run(matches, lang),
        Some(("template", matches)) => template::run(matches, lang),
        _ => Ok(Exit::Good),
    }
}

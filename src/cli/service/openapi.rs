//! `yepiao openapi`: prints the OpenAPI document, generated from the routes.

use clap::Command;
use yepiao_election::language::Language;

use crate::cli::terminal::print;
use crate::cli::{CommandError, Exit};

pub(super) fn command(lang: Language) -> Command {
    Command::new("openapi").about(
        lang.pick("打印 REST 接口的 OpenAPI 说明", "print the REST service's OpenAPI document"),
    )
}

pub(super) fn run(lang: Language) -> Result<Exit, CommandError> {
    print(&yepiao_api::openapi().map_err(CommandError)?, lang)?;
    Ok(Exit::Good)
}

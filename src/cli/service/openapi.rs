//! `yepiao openapi`: prints the OpenAPI document, generated from the routes.

use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    let election = flag("election").help(
        lang.pick("只打印一次选举用到的接口", "print only the operations that an election needs"),
    );
    Command::new("openapi")
        .about(
            lang.pick("打印 REST 接口的 OpenAPI 说明", "print the REST service's OpenAPI document"),
        )
        .arg(election)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let describe = if matches.get_flag("election") {
        yepiao_api::election_openapi
    } else {
        yepiao_api::openapi
    };
    print(&describe().map_err(CommandError)?, lang)?;
    Ok(Exit::Good)
}

//! Stands in for `yepiao setup` on Windows and macOS, which have no systemd to configure.

use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    // Accept any options, so that a command copied from the manual gets the explanation too.
    let options = Arg::new("options").num_args(0..).allow_hyphen_values(true).hide(true);

    Command::new("setup")
        .about(lang.pick("设置服务器（只用于 Linux）", "set up a server (Linux only)"))
        .arg(options)
}

pub(super) fn run(_: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let message = lang.pick(
        "yepiao setup 只用于 Linux 服务器。在这台电脑上不用设置，请运行 yepiao serve",
        "yepiao setup is only for Linux servers. This computer needs no setup: run yepiao serve",
    );

    Err(CommandError::new(message))
}

//! Tells the operator of a new installation how to create the first account.

use std::io::IsTerminal as _;

use yepiao_platform::shell::{self, quote};
use yepiao_server::{Service, StartFault};

use crate::cli::prelude::*;
use crate::cli::service::{first_start, serve};

const INVITE_ARGUMENTS: &str = "admin invite --role operator";

pub(super) fn admin_command_arg(lang: Language) -> Arg {
    option("admin-command", "TEXT").env("YEPIAO_ADMIN_COMMAND").hide_short_help(true).help(
        lang.pick(
            "用本服务的设置运行 yepiao 的命令，例如 sudo yepiaoctl；只用于日志里的提示",
            "the command that log messages tell the operator to run, e.g. sudo yepiaoctl",
        ),
    )
}

/// Prints an invitation link if there is no account yet. Logs are stored and shared, so they get
/// only the command that creates a link.
pub(super) fn announce(
    service: &Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<(), StartFault> {
    if service.has_operator()? {
        service.remember_operator();
        return Ok(());
    }

    if !std::io::stderr().is_terminal() {
        let advice = lang.pick(
            "还没有账号。请运行下面的命令，再打开它给出的链接：",
            "There are no accounts yet. Run this command, and open the link that it prints:",
        );
        serve::tell_operator(&format!("{advice}\n  {}", invite_command(matches)), matches);
    } else if let Some(link) = service.invite_first_operator()? {
        let advice = lang.pick(
            "请用浏览器打开下面的链接，建立第一个账号。它只能用一次，7 天内有效，重新启动就会换新的。不要给别人：",
            "Open this link to create the first account. It works once, within 7 days, and a restart replaces it:",
        );
        print_error(&format!("\n{advice}\n\n  {}\n", *link));
    }

    Ok(())
}

/// A shell command that invites an operator to this service, from any folder.
fn invite_command(matches: &ArgMatches) -> String {
    if let Some(wrapper) = matches.get_one::<String>("admin-command")
        && !wrapper.is_empty()
    {
        return format!("{wrapper} {INVITE_ARGUMENTS}");
    }

    let program = std::env::current_exe().unwrap_or_else(|_| "yepiao".into());
    let database = match first_start::database_file(matches) {
        Some(path) => quote(&format!("sqlite:{}", shown(&path))),
        // A PostgreSQL URL can contain a password.
        None => shell::variable("YEPIAO_DATABASE"),
    };
    let mut command =
        format!("{} {INVITE_ARGUMENTS} --database {database}", shell::program(&shown(&program)));

    if let Some(path) = matches.get_one::<PathBuf>("secrets-file") {
        let path = std::path::absolute(path).unwrap_or_else(|_| path.clone());
        command.push_str(&format!(" --secrets-file {}", quote(&shown(&path))));
    }

    command
}

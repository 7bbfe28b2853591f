//! Replaces `service` in a build without that feature. Each service command tells the user to run
//! the full binary.

use crate::cli::prelude::*;

/// The commands of the service.
const NAMES: [&str; 17] = [
    "tour",
    "demo",
    "vote",
    "setup",
    "serve",
    "desktop",
    "migrate",
    "openapi",
    "pages",
    "doctor",
    "secrets",
    "admin",
    "backup",
    "restore",
    "move",
    "completions",
    "man",
];

/// Accepts each command with any arguments, and does not list it in the help.
pub(super) fn commands(_: Language) -> [Command; 17] {
    NAMES.map(|name| {
        let rest = Arg::new("rest")
            .num_args(0..)
            .trailing_var_arg(true)
            .allow_hyphen_values(true)
            .hide(true);
        Command::new(name).hide(true).disable_help_flag(true).arg(rest)
    })
}

/// Rejects the command `name`. Returns `None` if it is not a service command.
pub(super) fn run(
    name: &str,
    _: &ArgMatches,
    lang: Language,
) -> Option<Result<Exit, CommandError>> {
    NAMES.contains(&name).then(|| Err(full_binary_required(&format!("yepiao {name}"), lang)))
}

/// The error for a feature that requires the full binary.
pub(super) fn full_binary_required(what: &str, lang: Language) -> CommandError {
    let text = lang.pick(
        "本程序是单独的核验程序，没有这项功能；请用完整的 yepiao（编译：cargo build --release）",
        "not available in the standalone verifier; use the full yepiao (to build it: cargo build \
         --release)",
    );
    CommandError(format!("{what}: {text}"))
}

#[cfg(all(test, feature = "service"))]
mod tests {
    use super::*;

    #[test]
    fn exactly_the_commands_of_the_service_are_refused() {
        let full = crate::cli::service::commands(Language::English);
        assert_eq!(full.each_ref().map(Command::get_name), NAMES);
        for command in commands(Language::English) {
            let name = command.get_name().to_owned();
            let matches = command.try_get_matches_from([&name, "--port", "0", "file"]).unwrap();
            let Some(Err(CommandError(message))) = run(&name, &matches, Language::English) else {
                panic!("{name} was not refused")
            };
            assert!(
                message.starts_with(&format!("yepiao {name}: "))
                    && message.contains("cargo build --release"),
                "{message}"
            );
        }
        assert!(run("verify", &ArgMatches::default(), Language::English).is_none());
    }
}

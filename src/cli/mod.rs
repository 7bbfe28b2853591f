//! The command line: commands read files, print to the terminal, and take options from the
//! environment.
//!
//! Commands exit with 0 on success, 1 if the input is invalid, and 2 if they cannot run because of
//! bad arguments or unusable files. `verify` exits with 3 if an evidence file omits a part or
//! cannot confirm a saved receipt or checkpoint. Errors are one line on standard error: `file:
//! place: what is wrong; what to do`.

#[cfg(any(test, not(feature = "service")))]
mod absent;
mod args;
mod ballot;
#[cfg(feature = "service")]
mod client;
mod confirm;
mod credentials;
#[cfg(feature = "service")]
mod demo;
mod files;
mod help;
mod passphrase;
mod prelude;
#[cfg(feature = "service")]
mod qr;
mod receipt;
mod record;
mod roll;
#[cfg(feature = "service")]
mod service;
mod simulate;
mod status_line;
mod terminal;
mod text;
mod trustee;
mod usage;
mod vault;
mod verify;
mod version;
#[cfg(feature = "service")]
mod vote;

use std::ffi::OsString;
use std::fmt::Display;
use std::path::Path;
use std::process::ExitCode;
use std::time::{SystemTime, UNIX_EPOCH};

#[cfg(not(feature = "service"))]
use absent as service;
use chacha20::ChaCha20Rng;
use clap::error::ErrorKind;
use clap::{ArgMatches, Command};
use rand_core::SeedableRng as _;
use yepiao_election::language::Language;
use yepiao_platform::desktop;

use crate::cli::args::{choice_option, group};

/// How a command ended.
pub(crate) enum Exit {
    /// The command succeeded, or the input is valid.
    Good,
    /// The input failed verification.
    Invalid,
    /// The evidence omits a part, or cannot confirm a saved receipt or checkpoint.
    Incomplete,
}

/// The reason why a command could not run. It is one line in the user's language, without a
/// trailing newline.
pub(crate) struct CommandError(pub(crate) String);

impl CommandError {
    fn new(message: &str) -> Self {
        Self(message.to_owned())
    }

    /// An error that begins with the name of the file or folder.
    fn at(path: &Path, message: impl Display) -> Self {
        Self(format!("{}: {message}", terminal::shown(path)))
    }
}

/// Runs the program with its arguments, the first of which is its name.
pub fn main(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let mut arguments: Vec<OsString> = arguments.into_iter().collect();
    if cfg!(feature = "service") && arguments.len() == 1 && desktop::was_double_clicked() {
        desktop::keep_console_running();
        arguments.push("desktop".into());
    }

    let lang = language(&arguments);
    let outcome = match command(lang).try_get_matches_from(&arguments) {
        Ok(matches) => run(&matches, lang),
        Err(error) => explain(&error, &arguments, lang),
    };

    match outcome {
        Ok(Exit::Good) => ExitCode::SUCCESS,
        Ok(Exit::Invalid) => ExitCode::from(1),
        Ok(Exit::Incomplete) => ExitCode::from(3),
        Err(CommandError(message)) => {
            terminal::print_error(&message);
            ExitCode::from(2)
        }
    }
}

/// Like [`main`], for a program that was built from this git commit. It is shown beside the
/// version, unless it is empty or not hexadecimal.
pub fn main_with_commit(arguments: impl IntoIterator<Item = OsString>, commit: &str) -> ExitCode {
    version::set_commit(commit);
    main(arguments)
}

/// Prints the help or version that clap returned, or fails with its usage error.
fn explain(
    error: &clap::Error,
    arguments: &[OsString],
    lang: Language,
) -> Result<Exit, CommandError> {
    let rendered = error.render().to_string();
    let text = match (lang, error.kind()) {
        (Language::English, _) | (_, ErrorKind::DisplayVersion) => rendered,
        (
            Language::Chinese,
            ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand,
        ) => usage::help(&rendered),
        (Language::Chinese, _) => usage::error(error, &command_line(arguments, lang)),
    };

    if error.use_stderr() {
        return Err(CommandError::new(text.trim_end()));
    }
    terminal::print(&text, lang)?;
    Ok(Exit::Good)
}

/// The full name of the subcommand in `arguments`, used to point the user to its help.
fn command_line(arguments: &[OsString], lang: Language) -> String {
    let all = command(lang);
    let mut line = all.get_name().to_owned();
    let mut known = &all;
    for argument in arguments {
        if let Some(named) = known.find_subcommand(argument) {
            line = format!("{line} {}", named.get_name());
            known = named;
        }
    }
    line
}

fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    match matches.subcommand() {
        Some(("verify", matches)) => verify::run(matches, lang),
        Some(("ballot", matches)) => ballot::run(matches, lang),
        Some(("roll", matches)) => roll::run(matches, lang),
        Some(("credentials", matches)) => credentials::run(matches, lang),
        Some(("record", matches)) => record::run(matches, lang),
        Some(("trustee", matches)) => trustee::run(matches, lang),
        Some(("receipt", matches)) => receipt::run(matches, lang),
        Some(("simulate", matches)) => simulate::run(matches, lang),
        Some((name, matches)) => service::run(name, matches, lang).unwrap_or(Ok(Exit::Good)),
        None => Ok(Exit::Good),
    }
}

fn command(lang: Language) -> Command {
    let language = choice_option("lang", &["zh", "en"])
        .global(true)
        // After each command's own options, and before --help.
        .display_order(900)
        .help(lang.pick("显示语言；默认随系统", "display language (default: system)"));

    let root = group("yepiao")
        .version(version::label())
        .about(lang.pick("业票：可核验的业主表决", "Yepiao: verifiable voting for homeowners"))
        .arg(language)
        .subcommand(verify::command(lang))
        .subcommand(ballot::command(lang))
        .subcommand(roll::command(lang))
        .subcommand(credentials::command(lang))
        .subcommand(trustee::command(lang))
        .subcommand(record::command(lang))
        .subcommand(receipt::command(lang))
        .subcommand(simulate::command(lang))
        .subcommands(service::commands(lang));

    help::lay_out(root, lang)
}

/// The language has to be known before the arguments are parsed, because the help texts are in it.
fn language(arguments: &[OsString]) -> Language {
    let mut rest = arguments.iter().map(|argument| argument.to_string_lossy());
    while let Some(argument) = rest.next().filter(|argument| argument != "--") {
        let value = match argument.strip_prefix("--lang") {
            Some("") => rest.next().map(std::borrow::Cow::into_owned),
            Some(value) => value.strip_prefix('=').map(str::to_owned),
            None => None,
        };
        match value.as_deref() {
            Some("zh") => return Language::Chinese,
            Some("en") => return Language::English,
            _ => {}
        }
    }

    match std::env::var("YEPIAO_LANG").as_deref() {
        Ok("zh") => Language::Chinese,
        Ok("en") => Language::English,
        // Cloud servers default to an English locale even when the operator only reads Chinese.
        _ if arguments.get(1).is_some_and(|command| command == "setup") => Language::Chinese,
        // sys-locale ignores an empty LC_ALL or LANG.
        _ if sys_locale::get_locale()
            .is_some_and(|locale| locale.to_lowercase().starts_with("zh")) =>
        {
            Language::Chinese
        }
        _ => Language::English,
    }
}

/// Creates a random number generator seeded by the operating system.
fn random(lang: Language) -> Result<ChaCha20Rng, CommandError> {
    let mut seed = zeroize::Zeroizing::new([0; 32]);
    let text = lang.pick("系统没有给出随机数", "the system gives no random numbers");
    getrandom::fill(seed.as_mut_slice())
        .map_err(|error| CommandError(format!("{text}（{error}）")))?;
    Ok(ChaCha20Rng::from_seed(*seed))
}

/// Returns the current Unix time in seconds.
fn unix_seconds(lang: Language) -> Result<u64, CommandError> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).map(|time| time.as_secs());
    now.map_err(|_| clock_error(lang))
}

fn clock_error(lang: Language) -> CommandError {
    CommandError::new(lang.pick("系统时间不对", "the system's clock is wrong"))
}

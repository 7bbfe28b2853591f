//! Defines and reads the kinds of arguments that many commands have.

use clap::value_parser;

use crate::cli::prelude::*;

/// A command that only holds subcommands.
pub(super) fn group(name: &'static str) -> Command {
    Command::new(name).subcommand_required(true).arg_required_else_help(true)
}

/// `--name`, without a value.
pub(super) fn flag(name: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue)
}

/// `--name VALUE`.
pub(super) fn option(name: &'static str, value_name: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value_name)
}

/// `--name a|b`.
pub(super) fn choice_option(name: &'static str, values: &[&'static str]) -> Arg {
    let option = Arg::new(name).long(name).value_name(values.join("|"));
    option.value_parser(values.to_vec()).hide_possible_values(true)
}

/// An option that names a file or a folder.
pub(super) fn path_option(name: &'static str, value_name: &'static str) -> Arg {
    path_argument(name, value_name).long(name)
}

/// `--out FILE`, which is required.
pub(super) fn output_option(help: &'static str) -> Arg {
    path_option("out", "FILE").required(true).help(help)
}

/// A positional argument that names a file or a folder.
pub(super) fn path_argument(name: &'static str, value_name: &'static str) -> Arg {
    Arg::new(name).value_name(value_name).value_parser(value_parser!(PathBuf))
}

pub(super) fn optional_text<'m>(matches: &'m ArgMatches, name: &str) -> Option<&'m str> {
    matches.get_one::<String>(name).map(String::as_str)
}

pub(super) fn optional_path<'m>(matches: &'m ArgMatches, name: &str) -> Option<&'m Path> {
    matches.get_one::<PathBuf>(name).map(PathBuf::as_path)
}

/// The path passed for an argument that clap requires.
pub(super) fn required_path<'m>(
    matches: &'m ArgMatches,
    name: &str,
) -> Result<&'m Path, CommandError> {
    optional_path(matches, name).ok_or_else(|| CommandError(format!("--{name}")))
}

/// The paths passed for an argument that can be repeated.
pub(super) fn list_paths<'m>(matches: &'m ArgMatches, name: &str) -> Vec<&'m Path> {
    matches.get_many::<PathBuf>(name).into_iter().flatten().map(PathBuf::as_path).collect()
}

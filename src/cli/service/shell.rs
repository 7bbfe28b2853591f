//! `yepiao completions` and `yepiao man`: generate shell completions and man pages.

use clap::value_parser;
use clap_complete::Shell;

use crate::cli;
use crate::cli::files::cannot_write;
use crate::cli::prelude::*;

pub(super) fn completions_command(lang: Language) -> Command {
    let shell =
        Arg::new("shell").value_name("SHELL").required(true).value_parser(value_parser!(Shell));

    Command::new("completions")
        .about(lang.pick("打印命令补全脚本", "print a shell completion script"))
        .arg(shell)
}

pub(super) fn man_command(lang: Language) -> Command {
    let out = path_option("out", "DIR")
        .required(true)
        .help(lang.pick("写到哪个文件夹", "the output folder"));

    Command::new("man").about(lang.pick("生成 man 手册", "write the man pages")).arg(out)
}

pub(super) fn print_completions(
    matches: &ArgMatches,
    lang: Language,
) -> Result<Exit, CommandError> {
    let shell = matches.get_one::<Shell>("shell").copied().unwrap_or(Shell::Bash);

    let mut command = remove_colons(cli::command(lang));

    // The generator panics if it cannot write, so it gets a buffer instead of a pipe.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, "yepiao", &mut script);

    print(&String::from_utf8_lossy(&script), lang)?;
    Ok(Exit::Good)
}

/// Zsh would run whatever follows the colon in a value name such as `HOST:PORT`, because the
/// generator does not escape it.
fn remove_colons(command: Command) -> Command {
    command.mut_subcommands(remove_colons).mut_args(|arg| {
        let has_colon =
            arg.get_value_names().unwrap_or_default().iter().any(|name| name.contains(':'));

        if has_colon { arg.value_name("VALUE") } else { arg }
    })
}

pub(super) fn write_man_pages(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let folder = matches.get_one::<PathBuf>("out").cloned().unwrap_or_default();

    std::fs::create_dir_all(&folder)
        .and_then(|()| clap_mangen::generate_to(cli::command(lang), &folder))
        .map_err(|error| cannot_write(&folder, &error, lang))?;
    Ok(Exit::Good)
}

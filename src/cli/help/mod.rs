//! Lays out `--help`: commands are grouped by who uses them, and every page has an example.

mod examples;

use crate::cli::prelude::*;
use crate::cli::terminal::wrap_hanging;

const GROUPS: [(Text, &[&str]); 5] = [
    (["从这里开始：", "Start here:"], &["tour", "demo", "serve", "verify"]),
    (["业主和工作人员：", "Owners and staff:"], &["desktop", "vote", "receipt", "roll"]),
    (
        ["保管人和资格码制作方：", "Trustees and credential authorities:"],
        &["trustee", "credentials", "record", "pages"],
    ),
    (
        ["系统管理员：", "Operators:"],
        &["setup", "doctor", "admin", "backup", "restore", "secrets", "migrate", "move"],
    ),
    (["开发者：", "Developers:"], &["openapi", "simulate", "ballot", "completions", "man"]),
];

/// Adds the groups and examples to the finished tree of commands.
pub(super) fn lay_out(root: Command, lang: Language) -> Command {
    // clap cannot group subcommands, so the list is part of the template.
    let groups = list_groups(&root, lang);
    let template = format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{groups}Options:\n{{options}}{{after-help}}"
    );
    let hint = lang.pick(
        "每条命令的选项和例子：yepiao 命令 -h",
        "Run `yepiao COMMAND -h` for a command's options and an example.",
    );

    root.help_template(template)
        .after_help(hint)
        .mut_subcommands(|command| examples::add(command, "yepiao", lang))
}

fn list_groups(root: &Command, lang: Language) -> String {
    // The standalone verifier hides the service's commands.
    let describe = |name: &&str| {
        let command = root.find_subcommand(name).filter(|command| !command.is_hide_set())?;
        Some(wrap_hanging(&format!("  {name:<13}"), &command.get_about()?.to_string()))
    };

    let mut text = String::new();
    for (heading, names) in GROUPS {
        let lines: String = names.iter().filter_map(describe).collect();
        if !lines.is_empty() {
            text.push_str(&format!("{}\n{lines}\n", lang.select(heading)));
        }
    }
    text
}

//! The examples on each command's help page.

use clap::builder::StyledStr;

use crate::cli::prelude::*;

/// A command with subcommands shows only the first few of their examples.
const MAX_EXAMPLES: usize = 2;

const EXAMPLES: &[&str] = &[
    "yepiao tour",
    "yepiao serve",
    "yepiao serve --public-url https://vote.example.cn --proxies 1",
    "yepiao verify record.zip",
    "yepiao vote 'https://vote.example.cn/v/POLL#SECRET' --receipt receipt.txt",
    "yepiao tour --listen",
    "yepiao demo",
    "yepiao demo --empty",
    "yepiao desktop",
    "yepiao receipt receipt.txt --poll record.zip",
    "yepiao roll check owners.xlsx",
    "yepiao roll template --out owners.xlsx",
    "yepiao trustee keygen --key my.key --out public.json",
    "yepiao trustee ceremony --key my.key --folder shared \\\n    --member 1 --members 3 --threshold 2",
    "yepiao trustee import --key my.key --privkey belenios.privkey",
    "yepiao trustee check full-record.zip",
    "yepiao trustee sign full-record.zip --key my.key --out my.sig",
    "yepiao trustee decrypt signed.zip --key my.key --out my.part",
    "yepiao credentials generate --voters voters.json --out credentials",
    "yepiao credentials slips --private credentials.age --out slips.csv",
    "yepiao record add full-record.zip --signature my.sig --out signed.zip",
    "yepiao pages --out offline",
    "yepiao setup",
    "yepiao doctor --online",
    "yepiao admin invite --role operator",
    "yepiao admin reset-password wangli",
    "yepiao admin second-factor on",
    "yepiao admin sign-in-code wangli",
    "yepiao admin set-phone wangli",
    "yepiao admin remove-authenticator wangli",
    "yepiao admin reseal",
    "yepiao admin sms-templates --sms-provider aliyun --sms-templates 4-no-link",
    "yepiao admin sms-test",
    "yepiao admin alert-test",
    "yepiao admin resume checkpoint.txt",
    "yepiao admin confirm-clock",
    "yepiao admin erase-community COMMUNITY_ID",
    "yepiao backup copy.db",
    "yepiao backup --rotate --backup-dir backups",
    "yepiao restore copy.db",
    "yepiao restore backups --replace",
    "yepiao secrets --out secrets.toml",
    "yepiao migrate --database sqlite:yepiao.db",
    "yepiao move --to postgres://yepiao@localhost/yepiao",
    "yepiao openapi --election > openapi.yaml",
    "yepiao simulate",
    "yepiao simulate --voters 2000 --trustees 2-of-3 --out large",
    "yepiao ballot make --election election.json --credential credential.txt \\\n    --choices choices.json --out ballot.json",
    "yepiao ballot check ballot.json --election election.json",
    "yepiao completions bash > ~/.local/share/bash-completion/completions/yepiao",
    "yepiao man --out ~/.local/share/man/man1",
];

/// Adds examples to a command and its subcommands. `parent` is what is typed before its name.
pub(super) fn add(command: Command, parent: &str, lang: Language) -> Command {
    let path = format!("{parent} {}", command.get_name());
    let prefix = format!("{path} ");
    let examples = EXAMPLES.iter().filter(|line| **line == path || line.starts_with(&prefix));

    let mut section = lang.pick("例子：", "Examples:").to_owned();
    for example in examples.take(MAX_EXAMPLES) {
        section.push_str(&format!("\n  {example}"));
    }

    let prepend = |notes: &StyledStr| format!("{section}\n\n{notes}");
    let long_help = command.get_after_long_help().map(prepend);
    let short_help = command.get_after_help().map(prepend).unwrap_or(section);

    let mut command = command.after_help(short_help);
    if let Some(long_help) = long_help {
        command = command.after_long_help(long_help);
    }
    command.mut_subcommands(|subcommand| add(subcommand, &path, lang))
}

#[cfg(all(test, feature = "service"))]
mod tests {
    use super::*;

    #[test]
    fn every_example_is_a_valid_command_line() {
        for example in EXAMPLES {
            let words = example.split_whitespace().filter(|word| *word != "\\");
            let arguments = words.take_while(|word| *word != ">");

            if let Err(error) =
                crate::cli::command(Language::English).try_get_matches_from(arguments)
            {
                panic!("{example}: {error}");
            }
        }
    }
}

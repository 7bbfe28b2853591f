//! Formats commands that the user can paste into their shell.

/// Quotes an argument, if necessary.
pub fn quote(word: &str) -> String {
    Shell::current().quote(word)
}

/// Quotes the first word of a command, if necessary.
pub fn program(path: &str) -> String {
    Shell::current().program(path)
}

/// An argument that expands to the value of an environment variable.
pub fn variable(name: &str) -> String {
    match Shell::current() {
        // The shell complains if the variable is not set.
        Shell::Posix => format!("\"${{{name}:?}}\""),
        Shell::Pwsh => format!("$env:{name}"),
        Shell::Cmd => format!("\"%{name}%\""),
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Shell {
    Posix,
    /// Any version of PowerShell.
    Pwsh,
    Cmd,
}

impl Shell {
    fn current() -> Self {
        let is_set = |name| std::env::var_os(name).is_some();

        // Git Bash sets MSYSTEM, and cmd.exe sets PROMPT.
        if cfg!(unix) || is_set("MSYSTEM") {
            Self::Posix
        } else if is_set("PROMPT") {
            Self::Cmd
        } else {
            Self::Pwsh
        }
    }

    fn quote(self, word: &str) -> String {
        let punctuation = if self == Self::Posix { "/:._-" } else { r"\/:._-" };
        let is_plain =
            |character: char| character.is_alphanumeric() || punctuation.contains(character);
        if !word.is_empty() && word.chars().all(is_plain) {
            return word.to_owned();
        }

        match self {
            Self::Posix => format!("'{}'", word.replace('\'', r"'\''")),
            Self::Pwsh => {
                // PowerShell also ends a string at the quotes that a Chinese keyboard types.
                let escaped = ["'", "‘", "’", "‚", "‛"]
                    .into_iter()
                    .fold(word.to_owned(), |text, mark| text.replace(mark, &mark.repeat(2)));
                format!("'{escaped}'")
            }
            Self::Cmd => {
                // A backslash would escape the closing quote, so trailing ones go after it.
                let stem = word.trim_end_matches('\\');
                let backslashes = word.strip_prefix(stem).unwrap_or_default();
                format!("\"{}\"{backslashes}", stem.replace('"', "\"\""))
            }
        }
    }

    fn program(self, path: &str) -> String {
        let quoted = self.quote(path);

        // PowerShell would treat a quoted path as a string instead of running it.
        if self == Self::Pwsh && quoted != path { format!("& {quoted}") } else { quoted }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_shell_gets_its_own_quotes() {
        for (shell, word, expected) in [
            (Shell::Posix, "sqlite:/业票/a.db", "sqlite:/业票/a.db"),
            (Shell::Posix, "Li's $x", r"'Li'\''s $x'"),
            (Shell::Posix, r"a\b", r"'a\b'"),
            (Shell::Posix, "", "''"),
            (Shell::Pwsh, r"C:\业票\a.db", r"C:\业票\a.db"),
            (Shell::Pwsh, "Li's ‘票’ $x", "'Li''s ‘‘票’’ $x'"),
            (Shell::Cmd, r"C:\A & B\", r#""C:\A & B"\"#),
        ] {
            assert_eq!(shell.quote(word), expected);
        }
    }

    #[test]
    fn only_powershell_needs_an_operator_to_run_a_quoted_program() {
        assert_eq!(Shell::Pwsh.program(r"C:\yepiao (1).exe"), r"& 'C:\yepiao (1).exe'");
        assert_eq!(Shell::Pwsh.program(r"C:\yepiao.exe"), r"C:\yepiao.exe");
        assert_eq!(Shell::Cmd.program(r"C:\yepiao (1).exe"), r#""C:\yepiao (1).exe""#);
    }
}

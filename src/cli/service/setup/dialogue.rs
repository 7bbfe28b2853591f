//! Gets each answer from its command-line flag or from the terminal. With `--yes`, a missing flag
//! keeps the previous setting.

use std::io::{self, BufRead as _, Read as _};

use yepiao_assembly::roll_import::typed::half_width;

use crate::cli::files::cannot_read;
use crate::cli::prelude::*;
use crate::cli::terminal::{wrap_hanging, wrap_prose};

/// The longest line that is read, in bytes.
const MAX_LINE_BYTES: u64 = 4096;
/// The input that clears the previous answer. An empty line keeps the previous answer.
const CLEAR_INPUT: &str = "-";

pub(super) fn parse_yes_or_no(answer: &str) -> Option<bool> {
    match half_width(answer).to_lowercase().as_str() {
        "y" | "yes" | "是" | "好" => Some(true),
        "n" | "no" | "否" | "不" => Some(false),
        _ => None,
    }
}

/// Prompts the operator and reads the answers.
pub(super) struct Dialogue<'m> {
    pub(super) matches: &'m ArgMatches,
    pub(super) is_interactive: bool,
    pub(super) lang: Language,
}

impl Dialogue<'_> {
    pub(super) fn flag(&self, name: &str) -> Option<&str> {
        self.matches.try_get_one::<String>(name).ok().flatten().map(String::as_str)
    }

    /// The text in the operator's language.
    pub(super) fn pick<T>(&self, text: Text<T>) -> T {
        self.lang.select(text)
    }

    pub(super) fn say(&self, words: Text<&str>) -> Result<(), CommandError> {
        print(&wrap_prose(self.pick(words)), self.lang)
    }

    /// Prints an explanation, but only in interactive mode.
    pub(super) fn explain(&self, words: Text<&str>) -> Result<(), CommandError> {
        if self.is_interactive { self.say(words) } else { Ok(()) }
    }

    pub(super) fn warn(&self, words: Text<&str>) -> Result<(), CommandError> {
        let warning = printable(self.pick(words), 1000);
        print(&wrap_hanging(self.lang.pick("注意  ", "NOTE  "), &warning), self.lang)
    }

    pub(super) fn cancellation_error(&self) -> CommandError {
        CommandError::new(
            self.lang.pick("\n已退出，什么都没有改。", "\nStopped; nothing was changed."),
        )
    }

    /// Reads a line. `None` at the end of the input.
    pub(super) fn read_line(&self, prompt: &str) -> Result<Option<String>, CommandError> {
        print(prompt, self.lang)?;
        let mut line = Vec::new();
        let length = io::stdin().lock().take(MAX_LINE_BYTES).read_until(b'\n', &mut line);
        let length = length.map_err(|error| CommandError(error.to_string()))?;
        Ok((length > 0).then(|| String::from_utf8_lossy(&line).trim().to_owned()))
    }

    /// Gets an answer that `parse` accepts. After an invalid answer, asks again; an invalid flag or
    /// non-interactive answer is an error.
    pub(super) fn ask<T>(
        &self,
        flag: &str,
        label: Text<&str>,
        previous_answer: &str,
        parse: impl Fn(&str) -> Result<T, CommandError>,
    ) -> Result<T, CommandError> {
        if let Some(given_answer) =
            self.flag(flag).or((!self.is_interactive).then_some(previous_answer))
        {
            return parse(given_answer)
                .map_err(|CommandError(why)| CommandError(format!("--{flag}: {why}")));
        }

        let offer = if previous_answer.is_empty() {
            String::new()
        } else {
            format!(" [{}]", printable(previous_answer, 200))
        };
        let prompt = format!("{}{offer}{}", self.pick(label), self.lang.pick("：", ": "));

        loop {
            let line = self.read_line(&prompt)?.ok_or_else(|| self.cancellation_error())?;
            let answer = match half_width(&line).as_str() {
                // Invalid UTF-8 comes from a terminal with another encoding, or from a backspace
                // that deleted only part of a character.
                _ if line.contains(char::REPLACEMENT_CHARACTER) => Err(CommandError::new(self.lang
                        .pick(
                            "有认不出的字。请重新输入或粘贴，不要用退格键；终端的编码要设为 UTF-8",
                            "some characters cannot be read. Type or paste it again without backspace; the terminal has to use UTF-8",
                        ))),
                "" => parse(previous_answer),
                CLEAR_INPUT => parse(""),
                _ => parse(&line),
            };

            match answer {
                Ok(answer) => return Ok(answer),
                Err(CommandError(why)) => {
                    print(&wrap_hanging(self.lang.pick("不对  ", "WRONG "), &why), self.lang)?;
                }
            }
        }
    }

    /// Asks the operator to choose by number. Each of `choices` is a flag value with its
    /// description.
    pub(super) fn choose(
        &self,
        flag: &str,
        choices: &[(&'static str, Text<&str>)],
        previous_answer: &str,
    ) -> Result<&'static str, CommandError> {
        let numbered_choices = || (1..=u8::MAX).map(|number| number.to_string()).zip(choices);
        let is_asked = self.is_interactive && self.flag(flag).is_none();
        for (number, (_, description)) in numbered_choices().filter(|_| is_asked) {
            print(&wrap_hanging(&format!("  {number}  "), self.pick(*description)), self.lang)?;
        }

        let previous_answer = numbered_choices()
            .find(|(_, (word, _))| *word == previous_answer)
            .map_or_default(|(number, _)| number);
        self.ask(flag, ["请输入序号", "Number"], &previous_answer, |typed_answer| {
            let typed_answer = half_width(typed_answer);
            let chosen_entry = numbered_choices().find(|(number, (word, _))| {
                *number == typed_answer.trim_end_matches('.') || *word == typed_answer
            });
            chosen_entry.map(|(_, (word, _))| *word).ok_or_else(|| {
                let allowed_answers: Vec<String> = numbered_choices()
                    .map(|(number, (word, _))| if is_asked { number } else { (*word).into() })
                    .collect();
                let advice = self.lang.pick("请选其中一个：", "choose one of: ");
                CommandError(format!("{advice}{}", allowed_answers.join(", ")))
            })
        })
    }

    /// Asks a yes/no question. In non-interactive mode, returns `default`.
    pub(super) fn confirm(
        &self,
        question: Text<&str>,
        default: bool,
    ) -> Result<bool, CommandError> {
        self.ask("", question, if default { "y" } else { "n" }, |typed_answer| {
            parse_yes_or_no(typed_answer).ok_or_else(|| {
                CommandError::new(self.lang.pick("请输入 y（是）或 n（否）", "type y or n"))
            })
        })
    }

    /// Reads a line without echoing it to the terminal.
    pub(super) fn read_hidden(&self, label: &str) -> Result<Zeroizing<String>, CommandError> {
        let hint = self
            .lang
            .pick("（不显示，粘贴后按回车）：", " (not shown; paste it and press Enter): ");
        let prompt = format!("{label}{hint}");
        rpassword::prompt_password(prompt).map(Zeroizing::new).map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof | io::ErrorKind::Interrupted => self.cancellation_error(),
            _ => cannot_read("/dev/tty".as_ref(), &error, self.lang),
        })
    }
}

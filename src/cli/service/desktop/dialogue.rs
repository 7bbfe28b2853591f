//! Questions that are answered with a number, because letters would open a Chinese input method.

use std::io::{self, BufRead as _, IsTerminal as _};

use yepiao_platform as platform;

use crate::cli::prelude::*;
use crate::cli::terminal::{wrap_hanging, wrap_prose};

/// What pressing Enter without a number does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OnEnter {
    ChooseFirst,
    GoBack,
}

#[derive(Clone, Copy)]
pub(super) struct Dialogue {
    pub(super) lang: Language,
    pub(super) opens_browser: bool,
}

impl Dialogue {
    /// Errors are ignored, because the service must keep running even if its window is unusable.
    pub(super) fn write(self, text: &str) {
        drop(print(text, self.lang));
    }

    /// Prints a paragraph.
    pub(super) fn say(self, text: Text<impl AsRef<str>>) {
        self.write(&format!("\n{}", wrap_prose(self.lang.select(text).as_ref())));
    }

    pub(super) fn report(self, CommandError(message): &CommandError) {
        self.say([format!("【没有办成】{message}"), format!("FAILED: {message}")]);
    }

    pub(super) fn open_link(self, link: &str) {
        if self.opens_browser && platform::desktop::open(link).is_ok() {
            self.say([
                "请到浏览器里接着办。浏览器没有自己打开的话，请打开这个网址：",
                "Continue in your browser. If it does not open, go to this address:",
            ]);
        } else {
            self.say(["请用浏览器打开这个网址：", "Open this address in your browser:"]);
        }

        self.write(&format!("  {link}\n"));
    }

    pub(super) fn wait_before_closing(self) {
        self.wait_for_enter([
            "按回车键（Enter）关闭这个窗口。",
            "Press Enter to close this window.",
        ]);
    }

    pub(super) fn wait_for_enter(self, prompt: Text) {
        self.say(prompt);
        read_line();
    }

    /// Prints numbered choices, starting at 1.
    pub(super) fn list(self, labels: &[impl AsRef<str>]) {
        self.write("\n");
        for (number, label) in (1_usize..).zip(labels) {
            self.write(&wrap_hanging(&format!("  {number}  "), label.as_ref()));
        }
    }

    /// Asks for a number up to `max`. Returns `None` if the input has ended.
    pub(super) fn ask_number(self, max: usize, default: usize) -> Option<usize> {
        loop {
            self.write(&self.lang.select([
                format!("\n请输入数字，再按回车键（只按回车就是 {default}）> "),
                format!("\nType a number and press Enter (default: {default})> "),
            ]));

            let line = to_ascii_digits(read_line()?.trim());
            let number = if line.is_empty() { Some(default) } else { line.parse().ok() };
            if number.is_some_and(|number| number <= max) {
                return number;
            }

            self.say(["没有这一项。", "That is not one of the choices."]);
        }
    }

    /// Returns `None` if the user goes back.
    pub(super) fn ask_password(self) -> Option<Zeroizing<String>> {
        self.write(self.lang.pick(
            "\n请输入密码，再按回车键（只按回车就是返回）> ",
            "\nType the password and press Enter (Enter alone cancels)> ",
        ));

        // Without the stars, she would think that the keyboard does not work.
        let masked = io::stdin().is_terminal().then(|| {
            let config = rpassword::ConfigBuilder::new().password_feedback_mask('*').build();
            rpassword::read_password_with_config(config).ok().map(Zeroizing::new)
        });
        masked.flatten().or_else(read_line).filter(|password| !password.is_empty())
    }

    /// Returns the digits without any separators, or `None` if the user goes back.
    pub(super) fn ask_recovery_code(self) -> Option<Zeroizing<String>> {
        self.write(self.lang.pick(
            "\n请输入恢复码，横线可以不输，再按回车键（只按回车就是返回）> ",
            "\nType the recovery code and press Enter (Enter alone cancels)> ",
        ));

        let mut code = to_ascii_digits(&read_line().filter(|line| !line.is_empty())?);
        code.retain(|character| character.is_ascii_digit());
        Some(code)
    }

    /// Returns the chosen item, or `None` if the user goes back.
    pub(super) fn choose<T>(
        self,
        items: Vec<T>,
        label: impl Fn(&T) -> String,
        on_enter: OnEnter,
    ) -> Option<T> {
        self.list(&items.iter().map(label).collect::<Vec<String>>());
        self.write(self.lang.pick("  0  不办了，返回\n", "  0  Cancel\n"));

        let default = usize::from(on_enter == OnEnter::ChooseFirst);
        let chosen = self.ask_number(items.len(), default)?.checked_sub(1);
        if chosen.is_none() {
            self.say(["已经返回，这件事没有办。", "Cancelled."]);
        }

        items.into_iter().nth(chosen?)
    }

    pub(super) fn confirm(self, action: Text, on_enter: OnEnter) -> bool {
        self.choose(vec![action], |action| self.lang.select(*action).into(), on_enter).is_some()
    }
}

fn read_line() -> Option<Zeroizing<String>> {
    let mut line = Zeroizing::new(Vec::new());
    let length = io::stdin().lock().read_until(b'\n', &mut line).ok()?;

    (length > 0)
        .then(|| String::from_utf8_lossy(&line).trim_end_matches(['\n', '\r']).to_owned().into())
}

/// Converts the full-width digits of Chinese input methods.
fn to_ascii_digits(text: &str) -> Zeroizing<String> {
    let to_ascii = |character: char| {
        let digit = ('０'..='９').zip('0'..='9').find(|(wide, _)| *wide == character);
        digit.map_or(character, |(_, ascii)| ascii)
    };

    Zeroizing::new(text.chars().map(to_ascii).collect())
}

//! Reads passphrases from a hidden prompt or a private file. They are never accepted as arguments,
//! which other users of the machine can see.

use super::vault;
use crate::cli::args::optional_path;
use crate::cli::prelude::*;

/// The minimum length of a new passphrase, since scrypt only slows guessing down.
const MIN_CHARS: usize = 8;

/// Keyboard sequences and popular passwords.
const COMMON: [&str; 12] = [
    "1234567890",
    "0987654321",
    "abcdefghijklmnopqrstuvwxyz",
    "qwertyuiopasdfghjklzxcvbnm",
    "qazwsxedcrfv",
    "qweasdzxc",
    "password",
    "iloveyou",
    "woaini",
    "mima",
    "admin",
    "yepiao",
];

pub(super) fn argument(lang: Language) -> Arg {
    path_option("passphrase-file", "FILE").help(lang.pick(
        "口令所在的文件（权限 600）；不写则在终端输入",
        "read the passphrase from a file (mode 600)",
    ))
}

fn file(matches: &ArgMatches) -> Option<&Path> {
    optional_path(matches, "passphrase-file")
}

/// Gets the passphrase for an existing file.
pub(super) fn ask(
    matches: &ArgMatches,
    protected_file: &Path,
    lang: Language,
) -> Result<Zeroizing<String>, CommandError> {
    match file(matches) {
        Some(path) => vault::read_secret(path, lang),
        None => prompt_hidden(
            &format!("{} {}: ", lang.pick("请输入口令", "Passphrase for"), shown(protected_file)),
            lang,
        ),
    }
}

/// Gets a passphrase for a new file. At a prompt, the user must type it twice.
pub(super) fn choose(
    matches: &ArgMatches,
    protected_file: &Path,
    lang: Language,
) -> Result<Zeroizing<String>, CommandError> {
    let passphrase = match file(matches) {
        Some(path) => vault::read_secret(path, lang)?,
        None => {
            let label = lang.pick("请设定口令", "New passphrase for");
            let first = prompt_hidden(&format!("{label} {}: ", shown(protected_file)), lang)?;
            let second =
                prompt_hidden(lang.pick("请再输入一遍: ", "Repeat the passphrase: "), lang)?;
            if *first != *second {
                return Err(CommandError::new(lang.pick(
                    "两次输入的口令不一样；请重来",
                    "the passphrases do not match; try again",
                )));
            }
            first
        }
    };

    if passphrase.chars().count() < MIN_CHARS {
        let text = lang.pick(
            "口令太短：至少 8 个字；最好用四五个互不相干的词",
            "the passphrase is too short: use at least 8 characters, ideally four or five \
             unrelated words",
        );
        return Err(CommandError::new(text));
    }
    if is_trivial(&passphrase) {
        let text = lang.pick(
            "口令太容易猜：不要用生日、电话、连着的数字或字母；最好用四五个互不相干的词",
            "the passphrase is too easy to guess: avoid birthdays, phone numbers and keyboard \
             patterns. Try four or five unrelated words",
        );
        return Err(CommandError::new(text));
    }
    Ok(passphrase)
}

/// Whether the passphrase is easy to guess: a few repeated characters, a keyboard sequence or a
/// common word. Adding digits or punctuation only helps if the result is long. The web app applies
/// the same rule.
fn is_trivial(passphrase: &str) -> bool {
    let folded = Zeroizing::new(passphrase.to_lowercase());
    let letters = Zeroizing::new(
        folded
            .chars()
            .filter(|one| !one.is_ascii() || one.is_ascii_alphabetic())
            .collect::<String>(),
    );
    let is_common = |text: &str| COMMON.iter().any(|run| run.repeat(text.len()).contains(text));
    let distinct_chars =
        folded.char_indices().filter(|(at, one)| folded.find(*one) == Some(*at)).count();

    distinct_chars < 5 || is_common(&folded) || (folded.chars().count() < 20 && is_common(&letters))
}

fn prompt_hidden(prompt: &str, lang: Language) -> Result<Zeroizing<String>, CommandError> {
    rpassword::prompt_password(prompt).map(Zeroizing::new).map_err(|error| {
        let text = lang.pick(
            "这里不能输入口令；请在终端运行，或用 --passphrase-file",
            "cannot prompt for a passphrase; run this in a terminal, or use --passphrase-file",
        );
        CommandError(format!("{text}: {}", printable(&error.to_string(), 200)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trivial_passphrase_detection_matches_the_vectors() {
        let vectors: [Vec<String>; 2] =
            serde_json::from_str(include_str!("../../tests/vectors/passphrases-v1.json")).unwrap();
        for (passphrases, expected) in vectors.iter().zip([true, false]) {
            passphrases.iter().for_each(|passphrase| {
                assert_eq!(is_trivial(passphrase), expected, "{passphrase}");
            });
        }
    }
}

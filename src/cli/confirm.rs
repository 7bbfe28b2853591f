//! Asks the user to confirm a value before an irreversible action, such as digits read out over the
//! phone or an address printed on a notice.
//!
//! The value must be passed as an argument or typed in. Reading it from one of the command's own
//! files would prove nothing.

use std::io::{self, BufRead as _, IsTerminal as _, Write as _};

use crate::cli::prelude::*;

/// The maximum length of an input line.
const MAX_LINE_BYTES: u64 = 4096;

/// The number of attempts that the user gets.
const ATTEMPTS: usize = 3;

/// Prompts on the terminal. Returns `None` if there is no terminal or the input has ended.
fn ask(prompt: &str, lang: Language) -> Result<Option<String>, CommandError> {
    let input = io::stdin();
    let mut out = io::stderr();
    if !input.is_terminal() {
        return Ok(None);
    }

    let mut line = String::new();
    let asked = write!(out, "{prompt}").and_then(|()| out.flush());
    match asked.and_then(|()| io::Read::take(input.lock(), MAX_LINE_BYTES).read_line(&mut line)) {
        Ok(0) => Ok(None),
        Ok(_) => Ok(Some(line.trim().to_owned())),
        Err(error) => {
            let text = lang.pick("不能输入", "cannot prompt for input here");
            Err(CommandError(format!("{text}: {}", printable(&error.to_string(), 200))))
        }
    }
}

/// Checks the `given` value, or prompts for one. `describe_mismatch` returns an error message if
/// the value is incorrect, which is printed. Fails with `missing` if prompting is impossible.
pub(super) fn confirm_value(
    given: Option<&str>,
    prompt: &str,
    missing: &str,
    describe_mismatch: impl Fn(&str) -> Option<String>,
    lang: Language,
) -> Result<bool, CommandError> {
    let is_right =
        |value: &str| describe_mismatch(value).inspect(|fault| print_error(fault)).is_none();
    if let Some(given) = given {
        return Ok(is_right(given));
    }

    for _ in 0..ATTEMPTS {
        if is_right(&ask(prompt, lang)?.ok_or_else(|| CommandError::new(missing))?) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The digest that trustee number `speaker` reads out from the trustee page. It differs for each
/// trustee, so nobody can just copy the digits from their own screen (protocol.md Part I, 7).
fn digest_of_speaker(digest: Digest, speaker: u8) -> Digest {
    Digest::of(format!("yepiao/spoken/v1|{digest}|{speaker}").as_bytes())
}

/// Returns `None` if the digits match the digest as shown by the CLI or on any trustee's page.
/// Otherwise returns the [`first_difference`] from the closest match.
pub(super) fn find_digit_mismatch(digest: Digest, heard: &str) -> Option<usize> {
    let accepted = (1..=u8::MAX).map(|speaker| digest_of_speaker(digest, speaker)).chain([digest]);
    accepted
        .map(|digest| first_difference(digest, heard))
        .try_fold(0, |latest, group| Some(latest.max(group?)))
}

/// Returns the 1-based number of the first group that differs from [`Digest::spoken`], or `Some(0)`
/// if the input is malformed. Spaces, hyphens and full-width digits are accepted.
fn first_difference(digest: Digest, heard: &str) -> Option<usize> {
    let digit = |character: char| match character {
        '0'..='9' => Some(character),
        '０'..='９' => char::from_digit(u32::from(character).checked_sub(u32::from('０'))?, 10),
        _ => None,
    };
    let plain = |text: &str| text.chars().filter_map(digit).collect::<Vec<char>>();
    let is_allowed =
        |character: char| digit(character).is_some() || " \u{3000}\t-－·,，".contains(character);

    let own = plain(&digest.spoken());
    let theirs = plain(heard);
    if theirs.len() != own.len() || !heard.chars().all(is_allowed) {
        return Some(0);
    }

    let mut groups = own.chunks(3).zip(theirs.chunks(3));
    groups.position(|(own, theirs)| own != theirs).map(|group| group.saturating_add(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digit_comparison_ignores_separators_and_character_width() {
        let digest = Digest([0x5a; 32]);
        let spoken = digest.spoken();
        let wide: String = spoken
            .chars()
            .map(|c| c.to_digit(10).map_or('　', |d| char::from_u32(0xff10 + d).unwrap()))
            .collect();
        for same in [spoken.clone(), spoken.replace(' ', ""), spoken.replace(' ', "-"), wide] {
            assert_eq!(find_digit_mismatch(digest, &same), None, "{same}");
        }

        // The digits on the second trustee's page, from `participants.test.ts`. They must not match
        // another digest.
        let of_page = "133 209 259 129 819 327 645 858 863 505 507 684 076";
        assert_eq!(find_digit_mismatch(digest, of_page), None);
        assert!(find_digit_mismatch(Digest([0x5b; 32]), of_page).is_some());

        let flip = |at: usize| {
            let digit = if &spoken[at..=at] == "7" { "8" } else { "7" };
            format!("{}{digit}{}", &spoken[..at], &spoken[at + 1..])
        };
        assert_eq!(first_difference(digest, &flip(0)), Some(1));
        assert_eq!(find_digit_mismatch(digest, &flip(spoken.len() - 1)), Some(13));
        for malformed in ["", &spoken[..47], &format!("{spoken} 1"), &format!("{spoken}x"), "same"]
        {
            assert_eq!(find_digit_mismatch(digest, malformed), Some(0), "{malformed}");
        }
    }
}

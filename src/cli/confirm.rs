//! Asks a person to confirm a comparison before something irrevocable happens: digits heard by
//! telephone, or an address printed on a notice.
//!
//! The value is an argument or is typed on the terminal. The program never reads it from a file of
//! its own, because that would prove nothing.

use std::io::{self, BufRead as _, IsTerminal as _, Write as _};

use yepiao_crypto::hash::Digest;
use yepiao_election::language::Language;

use super::Unusable;
use super::terminal::printable;

/// The longest line that is read.
const LONGEST: u64 = 4096;

/// How often somebody may mistype.
const ATTEMPTS: usize = 3;

/// Asks on the terminal. `None` where nobody can answer: no terminal, or the end of the input.
fn ask(prompt: &str, lang: Language) -> Result<Option<String>, Unusable> {
    let input = io::stdin();
    let mut out = io::stderr();
    if !input.is_terminal() {
        return Ok(None);
    }
    let mut line = String::new();
    let asked = write!(out, "{prompt}").and_then(|()| out.flush());
    match asked.and_then(|()| io::Read::take(input.lock(), LONGEST).read_line(&mut line)) {
        Ok(0) => Ok(None),
        Ok(_) => Ok(Some(line.trim().to_owned())),
        Err(error) => {
            let text = lang.pick("不能输入", "nothing can be typed here");
            Err(Unusable(format!("{text}: {}", printable(&error.to_string(), 200))))
        }
    }
}

/// Whether what was stated is right.
pub(super) enum Stated {
    Right,
    /// Said already; the command goes no further.
    Wrong,
    /// Nothing was given, and there is nobody to ask.
    Nothing,
}

/// Holds what is `given`, or typed after `prompt`, against what it must be; `wrong` says in what it
/// differs, if it does.
pub(super) fn stated(
    given: Option<&str>,
    prompt: &str,
    wrong: impl Fn(&str) -> Option<String>,
    lang: Language,
) -> Result<Stated, Unusable> {
    if let Some(given) = given {
        let fault = wrong(given);
        return Ok(fault.map_or(Stated::Right, |fault| {
            super::terminal::complain(&fault);
            Stated::Wrong
        }));
    }
    for _ in 0..ATTEMPTS {
        let Some(typed) = ask(prompt, lang)? else { return Ok(Stated::Nothing) };
        let Some(fault) = wrong(&typed) else { return Ok(Stated::Right) };
        super::terminal::complain(&fault);
    }
    Ok(Stated::Wrong)
}

/// What the trustee with this number reads out on the trustees' page. Each has other digits there,
/// so that nobody can type those on the own screen (protocol.md Part I, 7).
fn digest_of_speaker(digest: Digest, speaker: u8) -> Digest {
    Digest::of(format!("yepiao/spoken/v1|{digest}|{speaker}").as_bytes())
}

/// `None` if the digits are those of the digest, as this program shows them, or those of any
/// trustee on the page. Otherwise [`first_difference`] from the most similar of these.
pub(super) fn heard_otherwise(digest: Digest, heard: &str) -> Option<usize> {
    let accepted = (1..=u8::MAX).map(|speaker| digest_of_speaker(digest, speaker)).chain([digest]);
    accepted
        .map(|digest| first_difference(digest, heard))
        .try_fold(0, |latest, group| Some(latest.max(group?)))
}

/// In what the digits that somebody read out differ from those of a digest ([`Digest::spoken`]):
/// the first group, from 1, or `Some(0)` if there are not as many. Spaces, hyphens and full-width
/// digits are as good.
fn first_difference(digest: Digest, heard: &str) -> Option<usize> {
    let digit = |character: char| match character {
        '0'..='9' => Some(character),
        '０'..='９' => char::from_digit(u32::from(character).checked_sub(u32::from('０'))?, 10),
        _ => None,
    };
    let plain = |text: &str| text.chars().filter_map(digit).collect::<Vec<char>>();
    let between =
        |character: char| digit(character).is_some() || " \u{3000}\t-－·,，".contains(character);
    let own = plain(&digest.spoken());
    let theirs = plain(heard);
    if theirs.len() != own.len() || !heard.chars().all(between) {
        return Some(0);
    }
    own.chunks(3)
        .zip(theirs.chunks(3))
        .position(|(own, theirs)| own != theirs)
        .map(|group| group.saturating_add(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_are_compared_however_they_are_written() {
        let digest = Digest([0x5a; 32]);
        let spoken = digest.spoken();
        let wide: String = spoken
            .chars()
            .map(|c| c.to_digit(10).map_or('　', |d| char::from_u32(0xff10 + d).unwrap()))
            .collect();
        for same in [spoken.clone(), spoken.replace(' ', ""), spoken.replace(' ', "-"), wide] {
            assert_eq!(heard_otherwise(digest, &same), None, "{same}");
        }
        // The page's digits of the second trustee, as `participants.test.ts` has them; and those of
        // another digest.
        let of_page = "133 209 259 129 819 327 645 858 863 505 507 684 076";
        assert_eq!(heard_otherwise(digest, of_page), None);
        assert!(heard_otherwise(Digest([0x5b; 32]), of_page).is_some());
        let flip = |at: usize| {
            let digit = if &spoken[at..=at] == "7" { "8" } else { "7" };
            format!("{}{digit}{}", &spoken[..at], &spoken[at + 1..])
        };
        assert_eq!(first_difference(digest, &flip(0)), Some(1));
        assert_eq!(heard_otherwise(digest, &flip(spoken.len() - 1)), Some(13));
        for wrong in ["", &spoken[..47], &format!("{spoken} 1"), &format!("{spoken}x"), "same"] {
            assert_eq!(heard_otherwise(digest, wrong), Some(0), "{wrong}");
        }
    }
}

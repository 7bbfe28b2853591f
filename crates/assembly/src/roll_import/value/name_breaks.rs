//! Decides whether a line break or comma separates two owners or falls within one name.

use super::owner::{self, DOTS, is_han, is_organisation};
use super::surname;
use super::width::plain_name;
use crate::roll_import::doubt::Topic;

const SEPARATORS: [char; 8] = ['、', ',', ';', '/', '\\', '|', '&', '+'];

/// The words that end a company's name in Latin letters.
const LEGAL_FORMS: [&str; 10] =
    ["ltd", "limited", "inc", "llc", "llp", "plc", "corp", "corporation", "company", "gmbh"];
/// No part of these is a name on its own.
const CHINESE_LEGAL_FORMS: [&str; 4] =
    ["集团股份有限公司", "集团有限责任公司", "集团有限公司", "集团公司"];
const BRANCHES: [&str; 4] = ["分公司", "分行", "支行", "营业部"];

/// No name is longer than this many bytes, which also bounds the work for one cell.
const MAX_NAME: usize = 300;

/// A second way to read a cell of names.
pub(in crate::roll_import) struct OtherReading {
    pub(in crate::roll_import) topic: Topic,
    pub(in crate::roll_import) names: Vec<String>,
}

/// Whether a line break or separator falls within a name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Break {
    Joins,
    ProbablyJoins,
    ProbablySeparates,
    Separates,
}

/// Normalises a cell, with `、` for each line break that probably separates two names.
pub(super) fn unwrap_lines(text: &str) -> String {
    join_lines(text, &[Break::Joins, Break::ProbablyJoins])
}

/// Returns the less likely reading of a cell that was read as `names`, if there is room for doubt.
pub(in crate::roll_import) fn find_other_reading(
    text: &str,
    names: &[String],
) -> Option<OtherReading> {
    let read = |topic, text: String| {
        let other = owner::owners(&text).into_names()?;
        (other.len() != names.len()).then_some(OtherReading { topic, names: other })
    };

    if names.iter().any(|name| name.contains([',', '&']) && !name.contains(is_han)) {
        let parts = names.iter().flat_map(|name| split(name, Break::Joins));
        if let Some(other) = read(Topic::NameComma, parts.collect::<Vec<_>>().join("、")) {
            return Some(other);
        }
    }
    if !text.contains(['\n', '\r']) {
        return None;
    }

    let all_doubtful = [Break::Joins, Break::ProbablyJoins, Break::ProbablySeparates];
    read(Topic::NameLines, join_lines(text, &[Break::Joins]))
        .or_else(|| read(Topic::NameLines, join_lines(text, &all_doubtful)))
}

fn join_lines(text: &str, joined: &[Break]) -> String {
    let mut lines = text.rsplit(['\n', '\r']).map(plain_name).filter(|line| !line.is_empty());

    // Work backwards, because it is the end of a name that identifies a company.
    let last = lines.next().unwrap_or_default();
    lines.fold(last, |rest, line| {
        let before = line.rsplit(SEPARATORS).next().unwrap_or_default().trim();
        let after = rest.split(SEPARATORS).next().unwrap_or_default().trim();

        let link = if !joined.contains(&classify_break(before, after)) {
            "、"
        } else if line.ends_with(is_han) || rest.starts_with(is_han) {
            ""
        } else {
            " "
        };
        format!("{line}{link}{rest}")
    })
}

fn classify_break(before: &str, after: &str) -> Break {
    // One side is empty if the line break is next to a separator, which then decides.
    if before.is_empty() || after.is_empty() {
        let is_chinese = before.contains(is_han) || after.contains(is_han);
        return if is_chinese { Break::Separates } else { Break::Joins };
    }
    if after.len() > MAX_NAME {
        return Break::Separates;
    }

    let is_unfinished = before.matches('(').count() > before.matches(')').count()
        || (before.ends_with(DOTS) && !before.ends_with('.'));
    let is_continuation = after.starts_with(DOTS)
        || after.starts_with('(')
        || CHINESE_LEGAL_FORMS.iter().any(|form| form.ends_with(after))
        || is_legal_form(after);
    if is_unfinished || is_continuation {
        return Break::Joins;
    }

    // 小明 alone is a nickname, but not after 欧阳.
    let is_given_name = surname::is_double(before) && owner::is_nickname(after);
    if !is_given_name && [before, after].into_iter().any(owner::is_not_a_name) {
        return Break::Separates;
    }
    if is_organisation(after) || is_latin_company(after) {
        return classify_break_before_company(&owner::strip_annotations(before), after);
    }

    let sides = [before, after].map(owner::strip_annotations);
    let is_short = |name: &String| (2..=3).contains(&name.chars().count());
    let is_chinese_name = |name: &String| surname::is_full_name(name) && !surname::is_double(name);
    let is_foreign_name = |name: &String| name.contains(DOTS) || name.contains(' ');
    let [first, second] = &sides;

    if first.contains(is_han) != second.contains(is_han) || surname::is_double(first) {
        Break::ProbablyJoins
    } else if sides.iter().all(|name| is_chinese_name(name) || is_organisation(name))
        || (sides.iter().all(is_short) && sides.iter().any(is_chinese_name))
    {
        Break::Separates
    } else if sides.iter().all(is_foreign_name)
        || (sides.iter().any(is_chinese_name) && sides.iter().all(|name| name.chars().count() > 1))
    {
        Break::ProbablySeparates
    } else {
        Break::ProbablyJoins
    }
}

fn classify_break_before_company(before: &str, company: &str) -> Break {
    if BRANCHES.iter().any(|branch| company.ends_with(branch)) && !surname::is_full_name(before) {
        Break::ProbablyJoins
    } else if before.ends_with("公司") || is_latin_company(before) {
        Break::Separates
    } else if surname::is_full_name(before) && company.chars().count() >= 8 {
        // Brands such as 万科 look like personal names, so even this is not certain.
        Break::ProbablySeparates
    } else {
        Break::ProbablyJoins
    }
}

/// Splits a normalised cell into names, keeping `Lee, David` and `SMITH & SONS, LTD` whole.
pub(super) fn split_names(text: &str) -> Vec<String> {
    split(text, Break::ProbablyJoins)
}

/// Splits at every separator, except those that are certainly within a name or of the `kept` kind.
fn split(text: &str, kept: Break) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for piece in text.split_inclusive(SEPARATORS).rev() {
        match names.last_mut() {
            Some(name) if [Break::Joins, kept].contains(&classify_separator(piece, name)) => {
                name.insert_str(0, piece);
            }
            _ => names.push(piece.trim_end_matches(SEPARATORS).to_owned()),
        }
    }

    let names = names.iter().rev().map(|name| name.trim().to_owned());
    names.filter(|name| !name.is_empty()).collect()
}

/// Classifies the separator with which `before` ends.
fn classify_separator(before: &str, after: &str) -> Break {
    let is_latin = |text: &str| text.contains(char::is_alphabetic) && !text.contains(is_han);

    let may_join = before.ends_with([',', '&']) && after.len() <= MAX_NAME;
    if !may_join || !is_latin(before) || !is_latin(after) {
        Break::Separates
    } else if is_legal_form(after) {
        Break::Joins
    } else if before.ends_with(',') || is_latin_company(after) {
        Break::ProbablyJoins
    } else {
        Break::Separates
    }
}

fn list_words(text: &str) -> impl DoubleEndedIterator<Item = String> {
    let words = text.split(|character: char| !character.is_alphabetic());
    words.filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// Whether a text is only the end of a company's name, such as `Co., Ltd.`.
fn is_legal_form(text: &str) -> bool {
    text.contains(char::is_alphabetic)
        && list_words(text).all(|word| word == "co" || LEGAL_FORMS.contains(&word.as_str()))
}

fn is_latin_company(name: &str) -> bool {
    list_words(name).next_back().is_some_and(|word| is_legal_form(&word))
}

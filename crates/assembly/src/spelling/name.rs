//! Compares names without regard to script, case, blanks and dots. It is meant for the few owners
//! of one flat: in a whole estate, names that fold alike can be different people.

use super::fold::fold_character;
#[cfg(feature = "service")]
use super::width;

/// No name contains one of these.
#[cfg(feature = "service")]
const SEPARATORS: [char; 8] = ['、', ',', ';', '/', '\\', '|', '&', '+'];
/// These stand between names, but also in some.
#[cfg(feature = "service")]
const CONJUNCTIONS: [char; 4] = ['和', '与', '及', '跟'];
/// How many of the typed names are tried. Each is a guess at who owns a flat.
#[cfg(feature = "service")]
const MAX_TYPED_NAMES: usize = 4;

/// The characters by which a name is compared. The stars of a masked name are among them.
pub(crate) fn list_characters(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter_map(fold_character).filter(|character| {
        character.is_alphanumeric() || *character == '*' || is_private(*character)
    })
}

/// Old systems keep rare characters of names under private codes.
const fn is_private(character: char) -> bool {
    matches!(character, '\u{e000}'..='\u{f8ff}')
}

/// `陳 國華` → `陈国华`, `Anna BERG` → `annaberg`.
pub fn to_key(name: &str) -> String {
    list_characters(name).collect()
}

#[cfg(feature = "service")]
pub fn is_same(one: &str, other: &str) -> bool {
    list_characters(one).next().is_some() && list_characters(one).eq(list_characters(other))
}

/// The position of the only name that is meant. One that is written exactly so wins over those that
/// only fold alike.
#[cfg(feature = "service")]
pub fn find(typed: &str, names: &[String]) -> Option<usize> {
    let list = |is_meant: &dyn Fn(&str) -> bool| -> Vec<usize> {
        names
            .iter()
            .enumerate()
            .filter(|(_, name)| is_meant(name))
            .map(|(position, _)| position)
            .collect()
    };
    let exact = list(&|name| width::plain(name) == width::plain(typed));
    match if exact.is_empty() { list(&|name| is_same(name, typed)) } else { exact }.as_slice() {
        [only] => Some(*only),
        _ => None,
    }
}

/// Like [`find`], for a text that may have several names, as a title deed has. The positions are in
/// the order of the text.
#[cfg(feature = "service")]
pub fn find_several(typed: &str, names: &[String]) -> Vec<usize> {
    if let Some(position) = find(typed, names) {
        return vec![position];
    }

    let typed = width::plain(typed);
    let divide = |is_between: &dyn Fn(char) -> bool| -> Vec<usize> {
        let parts = typed.split(is_between).filter(|part| !part.trim().is_empty());
        parts.take(MAX_TYPED_NAMES).filter_map(|part| find(part, names)).collect()
    };

    let readings = [
        divide(&|sign| SEPARATORS.contains(&sign)),
        split_joined(&to_key(&typed), names).unwrap_or_default(),
        divide(&|sign| SEPARATORS.contains(&sign) || sign == ' '),
        divide(&|sign| CONJUNCTIONS.contains(&sign)),
    ];
    readings.into_iter().find(|found| !found.is_empty()).unwrap_or_default()
}

/// `鲁大为宋美琴`. All of it has to be names of the flat, because 王小 is also the beginning of
/// 王小明.
#[cfg(feature = "service")]
fn split_joined(key: &str, names: &[String]) -> Option<Vec<usize>> {
    let mut rest = key;
    let mut found = Vec::new();
    while !rest.is_empty() {
        let starts = [rest, rest.trim_start_matches(CONJUNCTIONS), rest.trim_start_matches("and")];
        let rests = names.iter().filter_map(|name| {
            Some((name, starts.iter().find_map(|start| start.strip_prefix(&to_key(name)))?))
        });
        let (name, behind) = rests
            .min_by_key(|(_, behind)| behind.len())
            .filter(|(_, behind)| behind.len() < rest.len())?;
        found.push(find(name, names)?);
        rest = behind;
    }
    Some(found)
}

/// The key of the first of several names.
#[cfg(feature = "service")]
pub fn to_first_key(typed: &str) -> String {
    width::plain(typed)
        .split(SEPARATORS)
        .map(to_key)
        .find(|key| !key.is_empty())
        .unwrap_or_default()
}

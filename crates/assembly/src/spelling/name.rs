//! Compares names, ignoring script, case, spaces and dots. Use this only among one flat's owners,
//! since different people in a community can have matching names.

use super::fold::fold_character;
#[cfg(feature = "service")]
use super::width;
use crate::roll_import::typed::is_organisation;

/// No name contains one of these.
#[cfg(feature = "service")]
const SEPARATORS: [char; 8] = ['、', ',', ';', '/', '\\', '|', '&', '+'];
/// Conjunctions, which can separate names but also occur within them.
#[cfg(feature = "service")]
const CONJUNCTIONS: [char; 4] = ['和', '与', '及', '跟'];
/// The maximum number of names tried, which limits guessing at a flat's owner.
#[cfg(feature = "service")]
const MAX_TYPED_NAMES: usize = 4;

/// The characters used to compare names, including the asterisks of a masked name.
pub(crate) fn list_characters(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter_map(fold_character).filter(|character| {
        character.is_alphanumeric() || *character == '*' || is_private(*character)
    })
}

/// Legacy systems store rare name characters as private-use code points.
const fn is_private(character: char) -> bool {
    matches!(character, '\u{e000}'..='\u{f8ff}')
}

/// `陳 國華` → `陈国华`, `Anna BERG` → `annaberg`.
pub fn to_key(name: &str) -> String {
    list_characters(name).collect()
}

/// Returns the keys of both halves of a person's name such as `李大卫 David Lee`, Chinese first.
pub(crate) fn split_bilingual(name: &str) -> Option<[String; 2]> {
    if !name.contains(|character: char| character.is_ascii_alphabetic())
        || name.contains('、')
        || is_organisation(name)
    {
        return None;
    }

    let is_latin = |character: &char| character.is_lowercase();
    let key: Vec<char> = list_characters(name).collect();
    let mut halves: Vec<&[char]> =
        key.chunk_by(|one, next| is_latin(one) == is_latin(next)).collect();
    halves.sort_by_key(|half| half.iter().any(is_latin));

    // The A in 王伟A only tells namesakes apart.
    let [chinese, latin] = <[&[char]; 2]>::try_from(halves).ok()?;
    (chinese.len() >= 2 && latin.len() >= 3).then(|| [chinese, latin].map(String::from_iter))
}

/// The keys under which a name is indexed. Names that [match](is_same) share at least one. The
/// roll's index stores their digests, so a change here needs a migration that rebuilds it.
#[cfg(feature = "service")]
pub fn list_keys(name: &str) -> Vec<String> {
    std::iter::once(to_key(name)).chain(split_bilingual(name).into_iter().flatten()).collect()
}

/// Whether two names match. A name in both Chinese and Latin letters also matches either half.
#[cfg(feature = "service")]
pub fn is_same(one: &str, other: &str) -> bool {
    has_same_key(one, other)
        || match (split_bilingual(one), split_bilingual(other)) {
            (Some(halves), Some(other_halves)) => halves == other_halves,
            (Some(halves), None) => halves.contains(&to_key(other)),
            (None, Some(halves)) => halves.contains(&to_key(one)),
            (None, None) => false,
        }
}

#[cfg(feature = "service")]
fn has_same_key(one: &str, other: &str) -> bool {
    list_characters(one).next().is_some() && list_characters(one).eq(list_characters(other))
}

/// Returns the index of the only matching name. Exact matches take precedence over normalised ones.
#[cfg(feature = "service")]
pub fn find(typed: &str, names: &[String]) -> Option<usize> {
    let list = |is_match: &dyn Fn(&str) -> bool| -> Vec<usize> {
        let matching = names.iter().enumerate().filter(|(_, name)| is_match(name));
        matching.map(|(position, _)| position).collect()
    };

    let matches = [
        list(&|name| width::plain(name) == width::plain(typed)),
        list(&|name| has_same_key(name, typed)),
        list(&|name| split_bilingual(name).is_some() && is_same(name, typed)),
    ];
    match matches.iter().find(|positions| !positions.is_empty())?.as_slice() {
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
        divide(&|character| SEPARATORS.contains(&character)),
        split_joined(&to_key(&typed), names).unwrap_or_default(),
        divide(&|character| SEPARATORS.contains(&character) || character == ' '),
        divide(&|character| CONJUNCTIONS.contains(&character)),
    ];
    readings.into_iter().find(|found| !found.is_empty()).unwrap_or_default()
}

/// Splits concatenated names such as `鲁大为宋美琴`. The whole input must match, because 王小 is also a
/// prefix of 王小明.
#[cfg(feature = "service")]
fn split_joined(key: &str, names: &[String]) -> Option<Vec<usize>> {
    let mut rest = key;
    let mut found = Vec::new();
    while !rest.is_empty() {
        let starts = [rest, rest.trim_start_matches(CONJUNCTIONS), rest.trim_start_matches("and")];
        let rests = names.iter().filter_map(|name| {
            Some((name, starts.iter().find_map(|start| start.strip_prefix(&to_key(name)))?))
        });
        let (name, following) = rests
            .min_by_key(|(_, following)| following.len())
            .filter(|(_, following)| following.len() < rest.len())?;
        found.push(find(name, names)?);
        rest = following;
    }
    Some(found)
}

/// The key of the first of several names.
#[cfg(feature = "service")]
pub fn to_first_key(typed: &str) -> String {
    let plain = width::plain(typed);
    plain.split(SEPARATORS).map(to_key).find(|key| !key.is_empty()).unwrap_or_default()
}

//! Searches for communities by approximate name. For example, 南湖小区 finds 南湖花园, and 春暉里2期 finds
//! 春晖里（二期）.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::fold::{fold, fold_for_search};
use yepiao_store::accounts::community::{self, Filter};
use yepiao_store::base::search::Pattern;

use crate::base::prelude::*;

/// Characters that are treated as word separators.
const PUNCTUATION: [char; 9] = ['(', ')', '·', '•', '.', ',', '、', '-', '/'];
/// Generic words that people append to any community's name.
const GENERIC_WORDS: [&str; 2] = ["小区", "社区"];
/// Name suffixes that people confuse. If one contains another, the longer one comes first.
const NAME_SUFFIXES: [&str; 14] = [
    "花园", "家园", "花苑", "公寓", "公馆", "新村", "大厦", "苑", "园", "村", "城", "府", "庭",
    "院",
];
/// Minimum length of a fuzzy query. A single character would match much of a city.
const MIN_FUZZY_QUERY_LEN: usize = 2;
/// Maximum number of matches under other spellings. Finding the rest takes a longer query.
const MAX_FUZZY_MATCHES: usize = 500;

/// Returns the variants of a query to try, strictest first. There is always at least one.
fn list_query_variants(search: &str) -> Vec<String> {
    let remove = |text: &str, words: &[&str]| {
        words.iter().fold(text.to_owned(), |rest, word| rest.replace(word, " "))
    };
    let exact = typed::half_width(search).replace(PUNCTUATION, " ");
    let name = remove(&exact, &GENERIC_WORDS);
    let stem = remove(&name, &NAME_SUFFIXES);
    let characters: String = stem.chars().flat_map(|character| [character, ' ']).collect();

    let is_long_enough = |variant: &String| {
        variant.chars().filter(|character| *character != ' ').count() >= MIN_FUZZY_QUERY_LEN
    };
    let mut variants = vec![exact];
    variants.extend([name, stem, characters].into_iter().filter(is_long_enough));
    variants.dedup();
    variants
}

fn has_words_in_order(mut text: &str, words: &[String]) -> bool {
    words.iter().all(|word| text.split_once(word.as_str()).map(|(_, rest)| text = rest).is_some())
}

/// Limits a filter to the communities that match the strictest interpretation of `search` that has
/// any results, so that an exact match is not buried among similar names. The same interpretation
/// is used for every page.
pub(crate) fn narrow_filter(
    ctx: &mut Context<'_>,
    mut filter: Filter,
    search: Option<&str>,
) -> Result<Filter> {
    let Some(search) = fields::query("q", search)? else { return Ok(filter) };
    let as_typed = list_query_variants(&search);
    filter.search = as_typed.first().and_then(|variant| Pattern::new(variant));
    if filter.search.is_none() || !community::page(ctx.conn, &filter, "", 1)?.is_empty() {
        return Ok(filter);
    }

    // SQL cannot normalise Chinese scripts and numerals, so the looser variants are matched here.
    filter.search = None;
    let to_key = |text: &str| fold_for_search(text).replace(PUNCTUATION, "");
    let communities = community::page(ctx.conn, &filter, "", i64::MAX)?.into_iter();
    let communities: Vec<_> = communities
        .map(|community| ([to_key(&community.name), to_key(&community.address)], community.id))
        .collect();

    for variant in list_query_variants(&fold(&search)) {
        let words: Vec<String> = variant.split_whitespace().map(fold_for_search).collect();
        let found = communities
            .iter()
            .filter(|(texts, _)| texts.iter().any(|text| has_words_in_order(text, &words)));
        let ids: Vec<CommunityId> =
            found.take(MAX_FUZZY_MATCHES).map(|(_, id)| id.clone()).collect();
        if !ids.is_empty() {
            filter.search = Pattern::new(&variant).map(|pattern| pattern.with_communities(ids));
            return Ok(filter);
        }
    }

    filter.search = as_typed.last().and_then(|variant| Pattern::new(variant));
    Ok(filter)
}

/// Builds a filter for the communities that have a public page and match `search`.
pub(crate) fn build_public_filter(ctx: &mut Context<'_>, search: Option<&str>) -> Result<Filter> {
    narrow_filter(ctx, Filter { without_rehearsals: true, ..Filter::default() }, search)
}

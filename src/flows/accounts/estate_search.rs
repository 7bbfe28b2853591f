//! Finds estates by a name as people say it: 南湖小区 for 南湖花园, or 春晖里二期 for 春晖里（二期）.

use crate::assembly::roll_import::typed;
use crate::flows::base::fields;
use crate::flows::{Context, Result};
use crate::store::accounts::community::{self, Filter};
use crate::store::base::search::Pattern;

/// These divide words as a space does.
const PUNCTUATION: [char; 9] = ['(', ')', '·', '•', '.', ',', '、', '-', '/'];
/// What people add to any estate's name.
const ADDED_WORDS: [&str; 2] = ["小区", "社区"];
/// The endings of names, which people mix up. One that is part of another comes after it.
const ENDINGS: [&str; 14] = ["花园", "家园", "花苑", "公寓", "公馆", "新村", "大厦", "苑", "园", "村", "城", "府", "庭", "院"];
/// A single character would find a large part of a city.
const MIN_LOOSE_LEN: usize = 2;

/// The ways to read a search, the strictest first. There is at least one.
fn list_readings(search: &str) -> Vec<String> {
    let remove = |text: &str, words: &[&str]| words.iter().fold(text.to_owned(), |rest, word| rest.replace(word, " "));
    let exact = typed::plain_text(search).replace(PUNCTUATION, " ");
    let name = remove(&exact, &ADDED_WORDS);
    let stem = remove(&name, &ENDINGS);
    let characters: String = stem.chars().flat_map(|character| [character, ' ']).collect();
    let is_long_enough = |reading: &String| reading.chars().filter(|character| *character != ' ').count() >= MIN_LOOSE_LEN;
    let mut readings = vec![exact];
    readings.extend([name, stem, characters].into_iter().filter(is_long_enough));
    readings.dedup();
    readings
}

/// Limits a filter to the estates that `search` means: those of the strictest reading that finds any. So a name that is typed
/// exactly is not buried among similar ones. The choice does not depend on the page.
pub(crate) fn narrow_filter(ctx: &mut Context<'_>, mut filter: Filter, search: Option<&str>) -> Result<Filter> {
    let Some(search) = fields::query("q", search)? else { return Ok(filter) };
    let mut readings = list_readings(&search).into_iter().peekable();
    while let Some(reading) = readings.next() {
        filter.search = Pattern::new(&reading);
        if readings.peek().is_some() && !community::page(ctx.conn, &filter, "", 1)?.is_empty() {
            break;
        }
    }
    Ok(filter)
}

/// The filter for the estates with a public page that `search` means.
pub(crate) fn build_public_filter(ctx: &mut Context<'_>, search: Option<&str>) -> Result<Filter> {
    narrow_filter(ctx, Filter { without_rehearsals: true, ..Filter::default() }, search)
}

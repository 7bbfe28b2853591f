//! Parses a community's phase or zone (期, 区, 组团, 苑). Building numbers restart in each part, so the
//! part is included in a building's name.

use super::place;
use super::width::tight;

/// Suffixes of phase and zone names.
const ZONE_SUFFIXES: [&str; 18] = [
    "期", "区", "组团", "地块", "苑", "园", "庭", "阁", "里", "府", "院", "居", "轩", "湾", "城",
    "新村", "村", "公馆",
];
/// Suffixes of the street and community names that precede a zone.
const LOCATION_SUFFIXES: [&str; 14] = [
    "市", "县", "镇", "路", "街", "大道", "弄", "号", "小区", "社区", "花园", "家园", "新村",
    "公馆",
];

pub(crate) fn is_part(text: &str) -> bool {
    (2..=12).contains(&text.chars().count()) && ZONE_SUFFIXES.iter().any(|end| text.ends_with(end))
}

/// Extracts and normalises a trailing zone, so `湖光路8号湖光小区第2期` gives `二期`. Empty if there is none.
pub(crate) fn at_end(text: &str) -> String {
    let text = tight(text).to_uppercase().replace(['第', '(', ')', '·', '-'], "");
    let rests =
        LOCATION_SUFFIXES.iter().filter_map(|end| text.rsplit_once(end)).map(|(_, rest)| rest);
    let zone = rests
        .chain([text.as_str()])
        .filter(|rest| is_part(rest) && !ZONE_SUFFIXES.contains(rest))
        .min_by_key(|rest| rest.len());

    let piece = |piece: &str| {
        let (front, number) = place::split_number(piece.strip_suffix(['期', '区'])?);
        let word = "零一二三四五六七八九十".chars().nth(number.parse().ok()?)?;
        Some(format!("{front}{word}{}", piece.chars().last()?))
    };
    zone.unwrap_or_default()
        .split_inclusive(['期', '区'])
        .map(|zone| piece(zone).unwrap_or_else(|| zone.to_owned()))
        .collect()
}

/// Extracts the zone from a title, ignoring the community's own name.
pub(crate) fn in_title(title: &str) -> String {
    let front = [
        "业主",
        "住户",
        "住宅",
        "花名册",
        "明细",
        "台账",
        "清册",
        "信息",
        "名册",
        "名单",
        "登记",
        "(",
    ]
    .iter()
    .fold(title, |front, word| front.split(word).next().unwrap_or(front));

    let part = at_end(front);
    let is_community = LOCATION_SUFFIXES.iter().any(|end| part.ends_with(end))
        || part.ends_with("日期")
        || part.contains(':');
    let is_certain = part.ends_with(['期', '区', '团', '块', '苑']) || part == title;
    if is_certain && !is_community { part } else { String::new() }
}

/// Parses a zone column's value. For example, `2` under `期数` is `二期`.
pub(crate) fn in_column(heading: &str, text: &str) -> String {
    let text = tight(text).to_uppercase();
    if !text.contains(char::is_alphanumeric) || text == "无" || place::is_ditto(&text) {
        return String::new();
    }

    let end =
        ZONE_SUFFIXES.iter().chain(&["弄"]).find(|end| heading.contains(**end)).unwrap_or(&"区");
    let is_number = text.is_ascii() || text.chars().count() == 1;
    Some(at_end(&if is_number { format!("{text}{end}") } else { text.clone() }))
        .filter(|part| !part.is_empty())
        .unwrap_or(text)
}

/// Splits `二期3栋101` into the zone and the rest. Returns `None` if no zone precedes a building
/// number.
pub(crate) fn split(text: &str) -> Option<(String, String)> {
    if text.is_ascii() {
        return None;
    }

    let text = tight(text);
    let text_before = |end: &&str| text.rfind(end)?.checked_add(end.len());
    let (front, rest) =
        text.split_at_checked(ZONE_SUFFIXES.iter().filter_map(text_before).max()?)?;
    let part = at_end(front);
    let rest = rest.trim_start_matches(['-', '·', ')', '第']);
    (!part.is_empty() && rest.starts_with(place::is_numeral)).then(|| (part, rest.to_owned()))
}

/// Formats a building's name with its zone, as in `二期3栋`.
pub(crate) fn building_name(part: &str, building: &str) -> String {
    let is_number = building.ends_with(|last: char| last.is_ascii_alphanumeric());
    format!("{part}{building}{}", if is_number && !part.is_empty() { "栋" } else { "" })
}

//! Derives row defaults from a title or sheet name, such as `二期`, `3号楼2单元业主名册` or `地下车位登记`.

use yepiao_election::roll::UnitUse;

use super::sheet::Line;
use super::value::width::tight;
use super::value::{part, place, word};

/// The default location and use for a section's rows. Unknown parts are empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Section {
    pub(super) part: String,
    pub(super) building: String,
    pub(super) stair: String,
    pub(super) purpose: Option<UnitUse>,
}

impl Section {
    pub(super) fn of_sheet(name: &str) -> Self {
        Self::of_title(name).unwrap_or_default()
    }

    /// Parses a title line. Returns `None` unless it is a title that gives a location or use.
    pub(super) fn of_line(line: &Line) -> Option<Self> {
        let filled = line.cells.iter().filter(|cell| cell.is_filled());
        let texts: Vec<&str> = filled.map(|cell| cell.text.as_str()).collect();
        let is_sentence = |text: &&str| {
            text.chars().count() > 40
                || text.split(['（', '(']).take(1).any(|front| front.contains(['，', ',', '。']))
                || text.starts_with(['注', '备', '说'])
        };
        if texts.len() > 3 || texts.iter().any(is_sentence) {
            return None;
        }

        let mut titles = texts.into_iter().filter_map(Self::of_title);
        let mut first = titles.next()?;
        for next in titles {
            first.apply_title(next);
        }
        Some(first)
    }

    fn of_title(text: &str) -> Option<Self> {
        let text = tight(text);
        // Strip list numbering, as in `一、1幢`.
        let counted = text.split_once('、').filter(|(count, rest)| {
            "一二三四五六七八九十".contains(count)
                && !rest.starts_with(|first| "二三四五六七八九十".contains(first))
        });
        let text = counted.map_or(text.as_str(), |(_, rest)| rest);

        if text.chars().count() == 2
            && text.ends_with(['楼', '栋', '幢', '座'])
            && !text.starts_with(place::is_numeral)
            && place::building(text) != text
        {
            return Some(Self { building: place::building(text), ..Self::default() });
        }

        let (front, building, rest) =
            place::building_in(text).unwrap_or((text, String::new(), text));
        let (stair, rest) =
            split_stair(rest, !building.is_empty()).unwrap_or((String::new(), rest));
        // `3栋501` is a flat, and `1-6号楼` and `1栋、2栋` are several buildings.
        let address_continues =
            rest.trim_start_matches('-').trim_end_matches(['室', '号']).parse::<u32>().is_ok()
                || place::building_in(rest).is_some();
        if address_continues
            || (!building.is_empty()
                && front.ends_with(['-', '~', '、', '至', '到', '共'])
                && !part::is_part(front.trim_end_matches('-')))
        {
            return None;
        }

        let section = Self {
            part: part::in_title(front),
            building,
            stair,
            purpose: word::purpose_of_title(rest),
        };
        (section != Self::default()).then_some(section)
    }

    /// Updates the section from the next title. A new zone resets the building, and a new building
    /// resets the stairwell and use.
    pub(super) fn apply_title(&mut self, title: Self) {
        if !title.part.is_empty() && title.part != self.part {
            *self = Self {
                part: title.part,
                ..if self.part.is_empty() { self.clone() } else { Self::default() }
            };
        }
        if !title.building.is_empty() && title.building != self.building {
            self.purpose = self.purpose.filter(|_| self.building.is_empty());
            self.building = title.building;
            self.stair = String::new();
        }
        if !title.stair.is_empty() {
            self.stair = title.stair;
        }
        self.purpose = title.purpose.or(self.purpose);
    }
}

/// Splits a title into its stairwell and the remaining text. Accepts `2单元` and `东单元`, and after a
/// building also `2门` and `A座`.
fn split_stair(text: &str, has_building: bool) -> Option<(String, &str)> {
    let short = text.split_once(['门', '座']).filter(|(front, _)| {
        has_building && !front.is_empty() && front.chars().all(place::is_numeral)
    });
    let (front, rest) = text.split_once("单元").or(short)?;
    let is_word = front.chars().count() == 1 && "东南西北中甲乙丙丁".contains(front);
    Some((place::stair(if is_word { front } else { place::split_number(front).1 }), rest))
}

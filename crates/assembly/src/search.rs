//! Matches a staff member's search query against addresses, name prefixes and reference numbers.

use yepiao_election::roll::UnitAddress;

use super::roll_import::typed;
use super::spelling::fold::{fold, fold_for_search};
use super::spelling::{address, name};

/// A search query, normalised once for matching many rows.
#[derive(Debug)]
pub struct Search {
    /// The normalised query, without spaces.
    text: String,
    /// The query with Chinese numerals as digits. `None` for a single character, because 一 would
    /// match every 1.
    text_in_digits: Option<String>,
    /// Address patterns, in which empty parts match anything.
    addresses: Vec<UnitAddress>,
    /// Every interpretation of the query as a full address.
    whole: Vec<UnitAddress>,
    /// The query as a name prefix, or `None` if it contains a digit and so is an address or number.
    name: Option<String>,
}

fn normalise(text: &str) -> String {
    fold(text).replace(' ', "")
}

/// Whether two parts of an address differ at most in leading zeros and script.
fn is_same_part(query: &str, actual: &str) -> bool {
    query.trim_start_matches('0') == actual.trim_start_matches('0')
        || (!query.is_ascii() && !actual.is_ascii() && fold(query) == fold(actual))
}

impl Search {
    /// Parses a query.
    pub fn new(words: &str) -> Self {
        let mut addresses = address::partial_addresses(words);
        addresses.retain(|unit| {
            [&unit.building, &unit.stair, &unit.room].iter().any(|part| !part.is_empty())
        });

        let name = name::to_key(&typed::name(words));
        let name = Some(name).filter(|name| {
            !name.is_empty() && !name.contains(|character: char| character.is_ascii_digit())
        });

        let as_room =
            UnitAddress { building: String::new(), stair: String::new(), room: words.to_owned() };
        let whole = address::exact_addresses(&as_room);

        let text = normalise(words);
        let text_in_digits = (text.chars().count() > 1).then(|| fold_for_search(words));
        Self { text, text_in_digits, addresses, whole, name }
    }

    /// Whether the query matches this unit.
    pub fn is_unit(&self, unit: &UnitAddress) -> bool {
        let fits = |query: &str, actual: &str| {
            query.is_empty() || (!actual.is_empty() && is_same_part(query, actual))
        };
        let meant = |query: &UnitAddress| {
            fits(&query.room, &unit.room)
                && fits(&query.stair, &unit.stair)
                && (fits(&query.building, &unit.building)
                    || address::may_mean_building(&query.building, &unit.building))
        };
        self.addresses.iter().any(meant) || self.whole.contains(unit)
    }

    /// Whether a name, or either half of a bilingual one, starts with the query, ignoring script and
    /// case.
    pub fn is_name(&self, name: &str) -> bool {
        let Some(query) = &self.name else { return false };

        let mut characters = name::list_characters(name);
        if query.chars().all(|character| characters.next() == Some(character)) {
            return true;
        }

        // A masked name shows nothing of its second half, so one letter must not find it.
        self.unmasks_names()
            && name::split_bilingual(name).iter().flatten().any(|half| half.starts_with(query))
    }

    /// Whether the query could be a name.
    pub const fn is_for_name(&self) -> bool {
        self.name.is_some()
    }

    /// Whether the query could reveal more of a name than the first character, which masking leaves
    /// visible.
    pub fn unmasks_names(&self) -> bool {
        self.name.as_ref().is_some_and(|own| own.chars().count() > 1)
    }

    /// Whether the query matches a reference number such as `17`, or a prefix of a serial such as
    /// `K7P4-92XD`.
    pub fn is_number(&self, number: &str) -> bool {
        let strip = |text: &str| text.replace('-', "").to_lowercase();
        let query = strip(&self.text);
        let number = strip(number);
        query == number || (query.len() >= 4 && number.starts_with(&query))
    }

    /// Whether the text contains the query.
    pub fn is_in(&self, text: &str) -> bool {
        normalise(text).contains(&self.text)
            || self
                .text_in_digits
                .as_ref()
                .is_some_and(|words| fold_for_search(text).contains(words))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unit(building: &str, stair: &str, room: &str) -> UnitAddress {
        UnitAddress { building: building.into(), stair: stair.into(), room: room.into() }
    }

    #[test]
    fn a_room_is_found_in_any_spelling() {
        let home = unit("3", "2", "501");
        for words in [
            "3-2-501",
            "3栋2单元501",
            "３号楼二单元501室",
            "湖光小区3栋2单元501",
            "501",
            "501室",
            "3栋",
            "3-2",
            "3栋2单元",
            "2单元501",
            "3栋501",
            " 3 - 501 ",
            "3-2-0501",
            "3號樓 2 501",
            "叁栋二单元五楼一号",
        ] {
            assert!(Search::new(words).is_unit(&home), "{words}");
        }

        for words in [
            "502",
            "五栋2单元501",
            "2栋501",
            "4-2-501",
            "3-1-501",
            "3-1",
            "4栋",
            "2栋",
            "1单元501",
            "王",
            "50",
            "栋",
            "-",
            "室",
        ] {
            assert!(!Search::new(words).is_unit(&home), "{words}");
        }

        for words in ["商业", "商业-101", "商业101号铺"] {
            assert!(Search::new(words).is_unit(&unit("商业", "", "101")), "{words}");
        }
        assert!(Search::new("b001").is_unit(&unit("地库", "", "B001")));
    }

    #[test]
    fn names_match_by_prefix() {
        for words in ["王", "王小", "王小明", " 王　小明 ", "王·小"] {
            assert!(Search::new(words).is_name("王小明"), "{words}");
        }
        for words in ["小明", "王大", "王小明明", "501", "3栋"] {
            assert!(!Search::new(words).is_name("王小明"), "{words}");
        }
        assert!(
            Search::new("陳國").is_name("陈国华") && Search::new("anna b").is_name("ANNA BERG")
        );
        assert!(
            !Search::new("王").unmasks_names()
                && Search::new("王小").unmasks_names()
                && !Search::new("501").unmasks_names()
        );
    }

    #[test]
    fn matches_reference_numbers_and_substrings() {
        for (words, number) in [
            ("17", "17"),
            ("k7p4-92xd", "K7P492XD"),
            ("K7P4 92XD", "K7P4-92XD"),
            ("K7P4", "K7P492XD"),
        ] {
            assert!(Search::new(words).is_number(number), "{words}");
        }
        assert!(!Search::new("1").is_number("17") && !Search::new("K7").is_number("K7P492XD"));
        assert!(
            Search::new("业主 大会").is_in("湖光小区首次业主大会")
                && Search::new("WANG").is_in("wang.ming")
        );
        assert!(Search::new("花園2期").is_in("南湖花园二期") && !Search::new("一").is_in("1号门"));
    }
}

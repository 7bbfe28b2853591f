//! Parses a person's relation to a unit, for files that list all residents.

use super::width::tight;

/// Whether somebody owns the unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::roll_import) enum Relation {
    Owner,
    /// A relative, a tenant or a former owner.
    Other,
}

const OWNERS: [&str; 9] =
    ["业主", "产权", "权利人", "所有", "户主", "房主", "房东", "本人", "owner"];
const OTHERS: [&str; 38] = [
    "房客",
    "爱人",
    "老伴",
    "婆",
    "老公",
    "婿",
    "侄",
    "员工",
    "家属",
    "家人",
    "成员",
    "亲",
    "租",
    "配偶",
    "夫",
    "妻",
    "子",
    "女",
    "父",
    "母",
    "孙",
    "媳",
    "兄",
    "弟",
    "姐",
    "妹",
    "友",
    "保姆",
    "同住",
    "借住",
    "住户",
    "使用人",
    "非",
    "原",
    "前",
    "其他",
    "tenant",
    "family",
];

/// Words that describe owners even though they contain one of [`OTHERS`].
const OF_OWNERS: [&str; 6] = ["出租", "非常住", "非自住", "女业主", "会成员", "原住户"];

/// Parses a relation, or returns `None` if it is unclear. `是` and `否` apply under a heading such as
/// `是否业主`.
pub(in crate::roll_import) fn relation(heading: &str, text: &str) -> Option<Relation> {
    let text = tight(text).to_lowercase();
    let has = |text: &str, words: &[&str]| words.iter().any(|word| text.contains(word));
    match text.as_str() {
        "是" | "y" | "√" if has(heading, &OWNERS) => Some(Relation::Owner),
        "否" | "n" | "×" if has(heading, &OWNERS) => Some(Relation::Other),
        text if text.contains("共有") => Some(Relation::Owner),
        text if has(
            &OF_OWNERS.iter().fold(text.to_owned(), |rest, word| rest.replace(word, "")),
            &OTHERS,
        ) =>
        {
            Some(Relation::Other)
        }
        text => has(text, &OWNERS).then_some(Relation::Owner),
    }
}

//! Unifies traditional, simplified and regional variants of Chinese characters, using OpenCC's
//! tables.

use std::collections::HashMap;
use std::sync::LazyLock;

/// Each line has a character, a tab, and its other forms. The traditional table comes first, so
/// that simplified forms win.
const TABLES: [&str; 4] = [
    include_str!("opencc/TSCharacters.txt"),
    include_str!("opencc/TWVariants.txt"),
    include_str!("opencc/HKVariants.txt"),
    include_str!("opencc/CJK_Compatibility_Ideographs.txt"),
];

/// Links each variant towards its canonical form. There are no cycles, because only the ends of
/// chains are linked.
static LINKS: LazyLock<HashMap<char, char>> = LazyLock::new(|| {
    let mut links = HashMap::new();
    for line in TABLES.iter().flat_map(|table| table.lines()).filter(|line| !line.starts_with('#'))
    {
        let forms: Vec<char> =
            line.chars().filter(|character| !character.is_whitespace()).collect();
        let Some(&first) = forms.first() else { continue };
        let preferred = if links.contains_key(&first) {
            Some(&first)
        } else {
            forms.iter().find(|form| **form != first)
        };

        let target = follow_links(&links, *preferred.unwrap_or(&first));
        for form in forms {
            let end = follow_links(&links, form);
            if end != target {
                links.insert(end, target);
            }
        }
    }
    links
});

fn follow_links(links: &HashMap<char, char>, mut character: char) -> char {
    while let Some(next) = links.get(&character) {
        character = *next;
    }
    character
}

/// Simplifies a character (陳 → 陈). Distinct characters can merge (鍾, 鐘, 锺), so use the result only
/// for comparison.
pub(super) fn simplify(character: char) -> char {
    if character.is_ascii() { character } else { follow_links(&LINKS, character) }
}

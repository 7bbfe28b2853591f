//! The built-in rule sets of each jurisdiction.
//!
//! Each file in this folder has only the rules that differ from the national ones. It inherits the
//! rest, and the holidays. The comment at its top names the sources that were read. Change that
//! comment with every correction, because it is used to detect drafts with outdated rules.
//!
//! Register a new jurisdiction both here and in `src/web/src/desk/office/places.ts`. After a
//! correction, update the year in that file and the expected values in the tests.

#[cfg(feature = "service")]
pub(super) mod update;

use std::sync::LazyLock;

use super::BuiltIn;
use super::adjust::replaced;

/// The jurisdictions that are missing from [`BuiltIn`], which cannot gain variants.
const DIFFERENCES: [&str; 7] = [
    include_str!("beijing.toml"),
    include_str!("chongqing.toml"),
    include_str!("henan-zhengzhou.toml"),
    include_str!("shaanxi-xian.toml"),
    include_str!("shandong.toml"),
    include_str!("shanghai.toml"),
    include_str!("tianjin.toml"),
];

static TEXTS: LazyLock<Vec<String>> = LazyLock::new(|| {
    BuiltIn::ALL
        .map(|set| set.text().to_owned())
        .into_iter()
        .chain(DIFFERENCES.map(merge_with_national))
        .collect()
});

/// Returns the complete text of a jurisdiction's rule set.
pub fn find_place(id: &str) -> Option<&'static str> {
    let line = format!("id = \"{id}\"");
    TEXTS.iter().map(String::as_str).find(|text| head(text).lines().any(|other| other == line))
}

/// The rule set texts of all jurisdictions.
#[cfg(feature = "service")]
pub fn list_places() -> &'static [String] {
    &TEXTS
}

/// Everything before the first rule.
fn head(text: &str) -> &str {
    text.split_once("\n[").map_or(text, |(head, _)| head)
}

fn merge_with_national(differences: &str) -> String {
    let national = BuiltIn::National.text();
    let mut text = national.replacen(head(national), head(differences), 1);
    for section in differences.split("\n[").skip(1) {
        let key = section.split_once(']').map_or(section, |(key, _)| key);
        text = replaced(&text, key, &format!("[{section}"));
    }
    text
}

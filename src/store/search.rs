//! Searches in names that are stored in clear, with the same result on both engines.

use diesel::sql_types::Text;

/// The escape character of a [`Pattern`].
pub(super) const ESCAPE: char = '!';

diesel::define_sql_function! {
    /// `LIKE` ignores case on SQLite and not on PostgreSQL, so both of its sides go through this.
    fn lower(text: Text) -> Text;
}

/// A `LIKE` pattern for texts that contain some words in their order.
#[derive(Debug)]
pub(crate) struct Pattern(pub(super) String);

impl Pattern {
    /// `None` if there are no words.
    pub(crate) fn new(words: &str) -> Option<Self> {
        let escape = |word: &str| word.replace(ESCAPE, "!!").replace('%', "!%").replace('_', "!_");
        let words: Vec<String> = words.split_whitespace().map(escape).collect();
        (!words.is_empty()).then(|| Self(format!("%{}%", words.join("%"))))
    }
}

/// The condition that a column matches a [`Pattern`].
macro_rules! matches_pattern {
    ($column:expr, $pattern:expr) => {
        $crate::store::search::lower($column)
            .like($crate::store::search::lower($pattern.0.as_str()))
            .escape($crate::store::search::ESCAPE)
    };
}
pub(super) use matches_pattern;

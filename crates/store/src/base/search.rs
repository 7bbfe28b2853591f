//! Searches unencrypted names, with the same results on both engines.

use crate::ids::CommunityId;
use diesel::sql_types::Text;

/// The escape character of a [`Pattern`].
pub(crate) const ESCAPE: char = '!';

diesel::define_sql_function! {
    /// `LIKE` ignores case on SQLite and not on PostgreSQL, so both of its sides go through this.
    fn lower(text: Text) -> Text;
}

/// `LIKE` patterns that match text containing the search words in order.
#[derive(Debug)]
pub struct Pattern {
    pub(crate) half_width: String,
    /// Names are stored as they were typed, and a Chinese keyboard may give `Ａ区` and `１号院`.
    pub(crate) full_width: String,
    /// The ids of additional communities that match under a different spelling.
    pub(crate) communities: Vec<CommunityId>,
}

fn widen_character(character: char) -> char {
    let wide = char::from_u32(u32::from(character.to_ascii_uppercase()).saturating_add(0xfee0));
    wide.filter(|_| character.is_ascii_alphanumeric()).unwrap_or(character)
}

impl Pattern {
    /// `None` if there are no words.
    pub fn new(words: &str) -> Option<Self> {
        let escape = |word: &str| word.replace(ESCAPE, "!!").replace('%', "!%").replace('_', "!_");
        let words: Vec<String> = words.split_whitespace().map(escape).collect();
        let half_width = format!("%{}%", words.join("%"));
        let full_width = half_width.chars().map(widen_character).collect();
        (!words.is_empty()).then_some(Self { half_width, full_width, communities: Vec::new() })
    }

    pub fn with_communities(self, communities: Vec<CommunityId>) -> Self {
        Self { communities, ..self }
    }
}

/// The condition that a column matches a [`Pattern`].
macro_rules! matches_pattern {
    ($column:expr, $pattern:expr) => {{
        use $crate::base::search::{ESCAPE, lower};
        let half_width = lower($column).like(lower($pattern.half_width.as_str())).escape(ESCAPE);
        half_width.or(lower($column).like(lower($pattern.full_width.as_str())).escape(ESCAPE))
    }};
}
pub(crate) use matches_pattern;

//! The two supported languages, and bilingual text.

/// A text in both languages: `[chinese, english]`. `Text<String>` is for texts that contain values.
pub type Text<S = &'static str> = [S; 2];

/// A supported language. In an announced result, the Chinese text is authoritative.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Language {
    /// Chinese.
    Chinese,
    /// English.
    English,
}

impl Language {
    /// Returns the version of a text in this language.
    pub fn select<S>(self, [chinese, english]: Text<S>) -> S {
        match self {
            Self::Chinese => chinese,
            Self::English => english,
        }
    }

    /// Like [`Self::select`], for two literals.
    pub const fn pick(self, chinese: &'static str, english: &'static str) -> &'static str {
        match self {
            Self::Chinese => chinese,
            Self::English => english,
        }
    }

    /// The language tag (BCP 47), as HTTP and HTML use it.
    #[cfg(feature = "service")]
    pub const fn tag(self) -> &'static str {
        self.pick("zh-CN", "en")
    }
}

//! The two languages of the program, and texts that exist in both.

/// A text in both languages: `[chinese, english]`. `Text<String>` is for texts that contain values.
///
/// It is an array and not a struct, because released functions of the library return such arrays.
pub type Text<S = &'static str> = [S; 2];

/// The language of a text. Where a result is announced, the Chinese text is the one that counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Language {
    /// 中文.
    Chinese,
    /// English.
    English,
}

impl Language {
    /// Returns this language's half of a text.
    #[doc(hidden)]
    pub fn select<S>(self, [chinese, english]: Text<S>) -> S {
        match self {
            Self::Chinese => chinese,
            Self::English => english,
        }
    }

    /// Like [`Self::select`], for two literals.
    #[doc(hidden)]
    pub const fn pick(self, chinese: &'static str, english: &'static str) -> &'static str {
        match self {
            Self::Chinese => chinese,
            Self::English => english,
        }
    }

    /// The language tag (BCP 47), as HTTP and HTML use it.
    #[cfg(feature = "service")]
    #[doc(hidden)]
    pub const fn tag(self) -> &'static str {
        self.pick("zh-CN", "en")
    }
}

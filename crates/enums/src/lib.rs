//! Enums that are strings in the database and in the API.
//!
//! Rust's orphan rule lets only the crate that defines an enum implement diesel's and utoipa's
//! traits for it. Each layer does that with these macros, in its own `enums.rs`.

pub mod column;
pub mod schema;

/// An enum with one stable string for each variant, used in the database and in the API.
pub trait TextEnum: Copy + 'static {
    /// All values.
    const ALL: &'static [Self];

    /// The variant's string form.
    fn as_str(self) -> &'static str;

    /// Parses a variant from its string form.
    fn parse(text: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|value| value.as_str() == text)
    }
}

/// Defines a [`TextEnum`] that can be a JSON field. A variant's string is its name in snake case,
/// unless it is set with `Variant = "text"`.
#[macro_export]
macro_rules! text_enum {
    (
        $(#[$meta:meta])* $vis:vis enum $name:ident {
            $($(#[$doc:meta])* $variant:ident $(= $word:literal)?),
            + $(,)?
        }
    ) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[derive(strum::IntoStaticStr, strum::VariantArray)]
        #[serde(rename_all = "snake_case")]
        #[strum(serialize_all = "snake_case")]
        $vis enum $name {
            $($(#[$doc])* $(#[serde(rename = $word)] #[strum(serialize = $word)])? $variant),+
        }

        impl $name {
            /// The variant's string form.
            $vis fn as_str(self) -> &'static str {
                self.into()
            }
        }

        impl $crate::TextEnum for $name {
            const ALL: &'static [Self] = <Self as strum::VariantArray>::VARIANTS;

            fn as_str(self) -> &'static str {
                Self::as_str(self)
            }
        }
    };
}

/// Implements [`TextEnum`] for an existing enum, using its `ALL` and `word()` or the strings passed
/// to the macro.
#[macro_export]
macro_rules! impl_text_enum {
    ($name:ty) => {
        impl $crate::TextEnum for $name {
            const ALL: &'static [Self] = &<$name>::ALL;

            fn as_str(self) -> &'static str {
                self.word()
            }
        }
    };
    ($name:ty { $($variant:ident = $word:literal),+ }) => {
        impl $crate::TextEnum for $name {
            const ALL: &'static [Self] = &[$(Self::$variant),+];

            fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $word),+
                }
            }
        }
    };
}

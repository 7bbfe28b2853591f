//! Enums whose variants have a name in the text of a plan.

pub(super) trait Named: Copy + 'static {
    const ALL: &'static [Self];

    fn name(self) -> &'static str;

    #[track_caller]
    fn parse(word: &str) -> Self {
        let found = Self::ALL.iter().find(|known| known.name() == word);

        *found.unwrap_or_else(|| panic!("`{word}` is not a {}", std::any::type_name::<Self>()))
    }
}

macro_rules! named_enum {
    ($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $word:literal,)+ }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum $name {
            $($(#[$doc])* $variant,)+
        }

        impl $crate::simulation::names::Named for $name {
            const ALL: &'static [Self] = &[$(Self::$variant,)+];

            fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                }
            }
        }
    };
}

pub(super) use named_enum;
